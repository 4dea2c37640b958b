"""Planned shutdown: stopped nodes stay stopped after a reboot, clients get 503, alerts are silenced and no data is
lost.
"""

from __future__ import annotations

import json
import time

import pytest
import urllib3

from tests.support.collection.credentials import secret
from tests.support.scenario.changes import MACHINES, switched_off
from tests.support.scenario.health import drained, wait_until
from tests.support.scenario.hosts import GROUPS, LAB, MONITOR, NODES, ssh
from tests.support.scenario.playbooks import play

pytestmark = pytest.mark.nightly


def unit(node: str) -> list[str]:
    return ssh(
        node, "systemctl", "show", "minio", "-p", "ActiveState", "-p", "UnitFileState", "--value"
    ).stdout.split()


def reboot(host: str) -> None:
    with switched_off(host):
        pass


def alerts(silenced: bool) -> set[str]:
    """Return the names of Alertmanager's silenced alerts, or of its active alerts."""
    done = ssh(
        MONITOR,
        "curl",
        "-sSf",
        "--cacert",
        "/etc/minio/certs/CAs/ca.crt",
        "-u",
        f"oracle1:{secret('prometheus')}",
        f"https://127.0.0.1:9093/api/v2/alerts?active={str(not silenced).lower()}&silenced={str(silenced).lower()}",
    )
    return {alert["labels"]["alertname"] for alert in json.loads(done.stdout)}


def test_stopping_one_host_causes_no_failed_requests():
    # Let the clients retry, because the stopped host may hold the VIP, and a failover breaks open connections.
    with MACHINES.load(rate=15, retries=True) as load:
        run = play("stop", "--limit", "minio2")
        assert run.status == 0, run.text[-3000:]
        assert unit("minio2") == ["inactive", "disabled"] and drained() == {"minio2"}

        # With minio2 stopped, stop.yml must reject a second node (quorum would be lost), and other playbooks must not
        # start minio2.
        refused = play("stop", "--limit", "minio1", "-e", "__minio_server_guard_timeout=5")
        assert refused.status != 0 and "lose write quorum" in refused.text, refused.text[-3000:]
        refused = play("preflight")
        assert (
            refused.status != 0
            and "minio2: MinIO was stopped with playbooks/stop.yml" in refused.text
        )
        assert unit("minio1") == ["active", "enabled"]

        reboot("minio2")
        assert unit("minio2") == ["inactive", "disabled"]
        run = play("start", "--limit", "minio2")
        assert run.status == 0, run.text[-3000:]
    assert unit("minio2") == ["active", "enabled"] and not drained()
    problems = load.report().problems()
    assert problems == [], "\n".join(problems)
    load.remove()


def test_cluster_stop_and_start_lose_no_data(cluster):
    before = [unit(node) for node in NODES]
    planned = play("stop", "--check")
    assert planned.status == 0 and planned.changed(), planned.text[-3000:]
    assert [unit(node) for node in NODES] == before

    pool = urllib3.PoolManager(ca_certs=cluster.ca)
    with MACHINES.load(rate=15) as load:
        run = play("stop")
        assert run.status == 0, run.text[-3000:]
        for balancer in GROUPS["minio_lb"]:
            address = f"https://{LAB[balancer]['ansible_host']}:9000/oracle1-models/x"
            answer = pool.request("GET", address, retries=False)
            assert (answer.status, answer.headers["Retry-After"]) == (503, "60")
            assert b"<Code>ServiceUnavailable</Code>" in answer.data
    assert play("stop").changed() == []

    if MONITOR:
        wait_until("alerts are silent", lambda: "MinioNodeDown" in alerts(silenced=True))
        time.sleep(10)
        assert alerts(silenced=False) == set()
    reboot("minio1")
    assert [unit(node) for node in NODES] == [["inactive", "disabled"]] * 3

    run = play("start")
    assert run.status == 0, run.text[-3000:]
    assert [unit(node) for node in NODES] == [["active", "enabled"]] * 3
    # Requests failed while the cluster was stopped, but all acknowledged writes must be there.
    problems = load.report().problems(failed=None)
    assert problems == [], "\n".join(problems)
    load.remove()
    assert play("start").changed() == []
