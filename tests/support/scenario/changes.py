# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test helpers that move hosts between inventory groups, power hosts off, and count failed client requests."""

from __future__ import annotations

import contextlib
import json
from collections.abc import Iterator, Sequence
from pathlib import Path

import yaml

from tests.resilience.cluster import Cluster
from tests.support import ROOT
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import GROUPS, INVENTORIES, LAB, SCENARIO, STATE, VARIABLES, ssh

VIP = (yaml.safe_load(VARIABLES) or {}).get("minio_lb_address", "")
# The clients send a third of the default request rate, because the final check reads each object four times.
MACHINES = Cluster(
    f"molecule-{SCENARIO}",
    (str(ROOT / "molecule/inventory"),),
    (f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",),
    STATE,
    rate=20,
)


def inventory(
    folder: Path, renamed: dict[str, str] | None = None, **groups: Sequence[str]
) -> tuple[Path, Path]:
    """Return the scenario's inventory with new members for the given groups. Hosts in no group are dropped."""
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


def holders() -> list[str]:
    return [host for host in LAB if f" {VIP}/" in ssh(host, "ip", "-o", "address").stdout]


def footprint(host: str) -> set[str]:
    """Return what the collection may have left on a host: enabled and running systemd units, open ports, nftables tables and secrets."""
    script = """
        systemctl list-unit-files --no-legend --state=enabled | cut -d' ' -f1 | grep -E 'minio|nginx|prometheus|grafana'
        systemctl list-units --no-legend --plain --state=running,waiting,listening | cut -d' ' -f1 | grep -E 'minio|nginx|prometheus|grafana'
        ss -Hltn | awk '{print $4}' | grep -oE ':(9[0-9]{3}|3001)$'
        nft list tables | grep minio
        ls -d /etc/minio/certs /etc/prometheus/secrets /etc/nginx/minio_lb.json /etc/oracle1-minio-members.json
    """
    # Services to ignore: systemd timers start them briefly, so they would appear in the result at random.
    passing = {"oracle1-minio-collect.service", "minio-lb-disk.service"}
    return set(ssh(host, "sh", "-c", script).stdout.splitlines()) - passing


@contextlib.contextmanager
def clients() -> Iterator[None]:
    """Run clients against the VIP with SDK retries, and assert that no request fails."""
    with MACHINES.load(rate=5, retries=True) as load:
        yield
    assert load.report().problems() == []
    load.remove()


def boot(host: str) -> None:
    MACHINES.docker("start", host)
    # Mount the drives, because systemd in a container does not mount the devices in fstab.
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
