"""The sample's two monitors report the loss of any one host, once."""

from __future__ import annotations

import time

import pytest

from tests.support.collection.credentials import secret
from tests.support.scenario.changes import MACHINES, boot
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import LAB, MONITOR, MONITORS, NODES, ssh
from tests.support.scenario.monitoring import load, prometheus, receiver  # noqa: F401 fixtures
from tests.support.scenario.playbooks import play

pytestmark = pytest.mark.nightly
# Twelve minutes at the scenario's pace: longer than any alert for a symptom takes.
WATCH = 72


def test_only_monitors_reach_the_gossip():
    connect = f"exec 3<>/dev/tcp/{LAB[MONITOR]['ansible_host']}/9148"
    for host in LAB:
        done = ssh(host, "timeout", "5", "bash", "-c", connect)
        # 124 is the timeout of a dropped packet. A failed login has another status.
        assert done.returncode == (0 if host in MONITORS else 124), (host, done.stderr)
    assert "{ tcp, udp } th dport 9148 drop" in ssh(MONITOR, "nft", "list", "ruleset").stdout


@pytest.mark.parametrize("host", NODES)
def test_host_that_loses_power_sends_one_message(host, prometheus, receiver, tmp_path):
    prometheus.wait_until_quiet(240)
    # The webhook was down until these tests began. Both monitors must resolve that alert before they restart, or
    # Alertmanager keeps it for four minutes.
    wait_until("alerts arrive", lambda: "AlertmanagerNotDelivering" not in prometheus.firing(), 120)
    time.sleep(10)
    # For 15 minutes at any pace, Prometheus repeats that the last host is back. That would update this host's message.
    for monitor in MONITORS:
        ssh(monitor, "systemctl", "restart", "prometheus")
    time.sleep(WATCH / 2)
    receiver.seen.clear()
    MACHINES.docker("kill", host)
    try:
        receiver.wait_for({"MinioNodeDown"}, "firing", 120)
        time.sleep(WATCH)
        assert [name for name, status in receiver.seen if status == "firing"] == ["MinioNodeDown"]
        if host == MONITORS[0]:
            play("report", "-e", f"minio_report_path={tmp_path}/report.html")
            assert "MinioNodeDown" in (tmp_path / "report.html").read_text()
    finally:
        boot(host)
        MACHINES.wait_whole()
    receiver.wait_for({"MinioNodeDown"}, "resolved", 120)
    assert receiver.tokens == {f"Bearer {secret('webhook')}"}
