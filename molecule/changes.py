"""Other inventories for a scenario's hosts, hosts that die, and a client that counts failures."""

from __future__ import annotations

import contextlib
import json
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path

import yaml
from conftest import (
    GROUPS,
    INVENTORIES,
    LAB,
    ROOT,
    SCENARIO,
    STATE,
    VARIABLES,
    Run,
    play,
    ssh,
    wait_until,
)

sys.path.insert(0, str(ROOT))

from tests.resilience.cluster import Cluster  # noqa: E402

VIP = (yaml.safe_load(VARIABLES) or {}).get("minio_lb_address", "")
MACHINES = Cluster(
    f"molecule-{SCENARIO}",
    (str(ROOT / "molecule/inventory"),),
    (f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",),
    STATE,
)


def inventory(
    folder: Path, renamed: dict[str, str] | None = None, **groups: Sequence[str]
) -> tuple[Path, Path]:
    """The scenario's inventory with other members in these groups. It has no host without a group."""
    renamed = renamed or {}
    members = {**GROUPS, **groups}
    hosts = {renamed.get(host, host): LAB[host] for names in members.values() for host in names}
    children = {
        group: {"hosts": {renamed.get(host, host): {} for host in names}}
        for group, names in members.items()
    }
    path = folder / f"hosts-{len(list(folder.iterdir()))}.json"
    path.write_text(json.dumps({"all": {"hosts": hosts, "children": children}}))
    return INVENTORIES[0], path


def succeeds(playbook: str, *arguments: str, **options: object) -> Run:
    run = play(playbook, *arguments, **options)
    assert run.status == 0, run.text[-3000:]
    return run


def holders() -> list[str]:
    return [host for host in LAB if f" {VIP}/" in ssh(host, "ip", "-o", "address").stdout]


def footprint(host: str) -> set[str]:
    """What the host does: units that start at boot or run, ports, firewall tables and secrets."""
    script = """
        systemctl list-unit-files --no-legend --state=enabled | cut -d' ' -f1 | grep -E 'minio|nginx|prometheus|grafana'
        systemctl list-units --no-legend --plain --state=running,waiting,listening | cut -d' ' -f1 | grep -E 'minio|nginx|prometheus|grafana'
        ss -Hltn | awk '{print $4}' | grep -oE ':(9[0-9]{3}|3001)$'
        nft list tables | grep minio
        ls -d /etc/minio/certs /etc/prometheus/secrets /etc/nginx/minio_lb.json /etc/oracle1-minio-members.json
    """
    # The short runs of timers come and go.
    passing = {"oracle1-minio-collect.service", "minio-lb-disk.service"}
    return set(ssh(host, "sh", "-c", script).stdout.splitlines()) - passing


@contextlib.contextmanager
def clients() -> Iterator[None]:
    """Clients of the VIP with the SDK's retries. None of their requests may fail."""
    with MACHINES.load(rate=5, retries=True) as load:
        yield
    assert load.report().problems() == []
    load.remove()


def boot(host: str) -> None:
    MACHINES.docker("start", host)
    # systemd mounts no devices of fstab in a container.
    MACHINES.on(host, "mount", "-a")
    wait_until(
        f"{host} has booted",
        lambda: (
            ssh(host, "systemctl", "is-system-running").stdout.strip() in ("running", "degraded")
        ),
    )


@contextlib.contextmanager
def switched_off(host: str) -> Iterator[None]:
    MACHINES.on(host, "systemctl", "poweroff", ok=False)
    MACHINES.docker("wait", host)
    try:
        yield
    finally:
        boot(host)
