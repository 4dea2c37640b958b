"""The load balancers' VIP: exactly one host holds it, and failover causes no failed request."""

from __future__ import annotations

import time

import pytest
import yaml

from tests.resilience.rows import ROWS
from tests.resilience.runner import run
from tests.support import ROOT
from tests.support.load import Load
from tests.support.scenario.changes import MACHINES
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import GROUPS, SCENARIO, ssh
from tests.support.scenario.playbooks import play

ADDRESS = (yaml.safe_load((ROOT / "molecule" / SCENARIO / "vars.yml").read_text()) or {}).get(
    "minio_lb_address", ""
)
UNIT = "minio-lb-address"


def holders() -> list[str]:
    return [
        host
        for host in GROUPS["minio_lb"]
        if f" {ADDRESS}/" in ssh(host, "ip", "-o", "address").stdout
    ]


@pytest.fixture(name="load")
def fixture_load(cluster):
    """S3 clients that send requests to the VIP during the test, with SDK retries."""
    with Load(
        f"https://{ADDRESS}:9000",
        cluster.access_key,
        cluster.secret_key,
        ca=cluster.ca,
        rate=20,
        retries=True,
    ) as load:
        yield load
    # Check for failed requests, but not for how long clients stalled: the failover time depends on the test machine's load.
    assert load.report().problems() == []
    load.remove()


def test_vip_fails_over_on_shutdown_without_failed_requests(load):
    (first,) = holders()
    ssh(first, "systemctl", "stop", UNIT)
    wait_until("another host holds the VIP", lambda: holders() not in ([], [first]), seconds=10)
    ssh(first, "systemctl", "start", UNIT)
    (second,) = holders()
    assert second != first
    # The log of the stopped host must show an orderly release of the VIP, after its clients' requests finished.
    assert f"gives {ADDRESS} up" in ssh(first, "journalctl", "-u", UNIT, "--since", "-60s").stdout


@pytest.mark.nightly
def test_host_that_pauses_for_a_second_keeps_the_vip():
    """Snapshots and live migration pause a virtual machine briefly, which must not trigger a failover.

    A needless failover would fail the in-flight requests.
    """
    (first,) = holders()
    with MACHINES.load() as load:
        for _time in range(5):
            MACHINES.docker("pause", first)
            time.sleep(1)
            MACHINES.docker("unpause", first)
            time.sleep(3)
            assert holders() == [first]
    assert load.report().problems() == []
    load.remove()


def test_vip_fails_over_when_nginx_stops():
    (first,) = holders()
    ssh(first, "systemctl", "stop", "minio-lb.socket")
    try:
        wait_until("another host holds the VIP", lambda: holders() not in ([], [first]), seconds=10)
    finally:
        ssh(first, "systemctl", "start", "minio-lb.socket", "nginx")


@pytest.mark.nightly
def test_frozen_nginx_loses_the_vip_only_after_a_grace_period():
    (first,) = holders()
    ssh(first, "systemctl", "kill", "--signal=STOP", "nginx")
    try:
        time.sleep(6)
        assert holders() == [first]
        wait_until("another host holds the VIP", lambda: holders() not in ([], [first]), seconds=10)
    finally:
        ssh(first, "systemctl", "kill", "--signal=CONT", "nginx")


@pytest.mark.parametrize("unit", [UNIT, "minio-lb-clients", "minio-lb-watch"])
def test_systemd_services_that_manage_the_vip_are_hardened(unit):
    analysis = ssh(
        GROUPS["minio_lb"][0],
        "systemd-analyze",
        "security",
        "--no-pager",
        "--threshold=27",
        f"{unit}.service",
    )
    assert analysis.returncode == 0, analysis.stdout[-3000:] + analysis.stderr


@pytest.mark.nightly
@pytest.mark.parametrize(
    "row", [row for row in ROWS if row.name in ("entrance", "reboots")], ids=lambda row: row.name
)
def test_clients_with_retries_survive_the_loss_of_any_host(row):
    assert run(MACHINES, row, retries=True)["problems"] == []


@pytest.mark.nightly
def test_verify_playbook_names_both_holders_of_the_vip_if_a_firewall_drops_vrrp():
    (first,) = holders()
    deaf = next(host for host in GROUPS["minio_lb"] if host != first)
    chains = (
        f"chain {hook} {{ type filter hook {hook} priority 0; ip protocol 112 drop; }};"
        for hook in ("input", "output")
    )
    assert ssh(deaf, "nft", f"table inet cloud {{ {' '.join(chains)} }}").returncode == 0
    try:
        wait_until("two hosts hold the VIP", lambda: len(holders()) == 2, seconds=30)
        run = play("verify")
    finally:
        ssh(deaf, "nft", "delete table inet cloud")
    wait_until("one host holds the VIP again", lambda: len(holders()) == 1, seconds=30)
    both = " and ".join(sorted((first, deaf)))
    assert run.status != 0 and f"{both} hold the VIP at the same time; allow VRRP" in run.text
