"""A load balancer rejoins after its interface was deleted and created again, as a restart of a bond or VLAN does."""

from __future__ import annotations

import time
from collections.abc import Iterator

import pytest

from tests.support.scenario.health import wait_until, whole
from tests.support.scenario.hosts import GROUPS, LAB, ssh

VIP, UNIT, COLLECTOR = "198.18.20.10", "minio-lb-address", "oracle1-minio-collect"
METRICS = "cat $(grep -o '/[^ ]*\\.prom' /etc/systemd/system/oracle1-minio-collect.service)"


def run(host: str, script: str) -> str:
    done = ssh(host, "sh", "-ec", script)
    assert done.returncode == 0, done
    return done.stdout


def holders() -> list[str]:
    return [host for host in GROUPS["minio_lb"] if run(host, f"ip -oneline address show to {VIP}")]


def is_ready(host: str) -> bool:
    """Return the metric on which the alert MinioVipNotReady rests."""
    # systemd refuses the sixth start within ten seconds, unless its counter is reset.
    start = f"systemctl reset-failed {COLLECTOR}; systemctl start {COLLECTOR}"
    text = run(host, f"{start}; {METRICS}")
    assert "\noracle1_minio_balancer_vip_ready " in text
    return "\noracle1_minio_balancer_vip_ready 1\n" in text


def configure(host: str) -> str:
    address = LAB[host]["ansible_host"]
    return f"ip link set eth0 up; ip address add {address}/24 dev eth0; ip route add default via 198.18.20.1"


def create_bridge(host: str) -> None:
    hardware = "$(cat /sys/class/net/port/address)"
    bridge = f"ip link add eth0 address {hardware} type bridge; ip link set port master eth0 up"
    run(host, f"{bridge}; {configure(host)}")


@pytest.fixture
def standby() -> Iterator[str]:
    """A standby whose eth0 is a bridge, because a container's kernel may lack bonds."""
    host = next(one for one in GROUPS["minio_lb"] if one not in holders())
    run(host, "ip address flush eth0; ip link set eth0 down; ip link set eth0 name port")
    create_bridge(host)
    run(host, f"systemctl restart {UNIT}")
    yield host
    for one in GROUPS["minio_lb"]:
        run(one, f"systemctl {'stop' if one == host else 'start'} {UNIT}")
    run(host, "ip link delete eth0 || true; ip link set port down; ip link set port name eth0")
    run(host, f"{configure(host)}; systemctl start {UNIT}")
    wait_until("one host holds the VIP", lambda: len(holders()) == 1, seconds=30)
    wait_until("the cluster is healthy", whole)


@pytest.mark.parametrize("is_late", [False, pytest.param(True, marks=pytest.mark.nightly)])
def test_standby_takes_the_vip_after_its_interface_returns(standby, is_late):
    wait_until("the standby is ready", lambda: is_ready(standby), seconds=30)
    run(standby, "ip link delete eth0")
    if is_late:
        # As at a boot. systemd would give up on keepalived after five starts.
        ssh(standby, "systemctl", "restart", UNIT)
        time.sleep(12)
    assert not is_ready(standby)
    create_bridge(standby)
    wait_until("the standby is ready", lambda: is_ready(standby), seconds=30)
    for host in GROUPS["minio_lb"]:
        if host != standby:
            run(host, f"systemctl stop {UNIT}")
    wait_until("the standby holds the VIP", lambda: holders() == [standby], seconds=30)
