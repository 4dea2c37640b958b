"""Rolling restarts and upgrades while clients write: no request fails and no data is lost."""

from __future__ import annotations

import contextlib
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from tests.releases import installed
from tests.support import ROOT
from tests.support.load import Load
from tests.support.scenario.health import drained, invocation, settled, wait_until
from tests.support.scenario.hosts import BALANCER, LAB, NODES, SCENARIO, ssh
from tests.support.scenario.playbooks import environment, play, succeeds

LOG = "/var/log/nginx/minio_access.log"
OLD, NEW = "RELEASE.2025-09-07T16-13-09Z", installed()


def drain(*nodes: str) -> None:
    """Make all load balancers stop sending requests to the given nodes."""
    subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible")),
            "localhost",
            "-i",
            str(ROOT / "molecule/inventory"),
            "-i",
            str(ROOT / "build/lab" / f"molecule-{SCENARIO}" / "hosts.json"),
            "-e",
            f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",
            "-m",
            "ansible.builtin.include_role",
            "-a",
            "name=oracle1.minio.minio_lb tasks_from=drain",
            "-e",
            json.dumps({"minio_lb_drained": nodes}),
        ],
        cwd=ROOT,
        env=environment(),
        check=True,
        capture_output=True,
        timeout=120,
    )


def served_by() -> set[str]:
    """Return the addresses of the nodes that receive requests in the next seconds, from nginx's access log."""
    time.sleep(2.5)  # nginx flushes its log every two seconds
    ssh(BALANCER, "truncate", "-s0", LOG)
    time.sleep(5)
    rows = [json.loads(line) for line in ssh(BALANCER, "cat", LOG).stdout.splitlines()]
    return {
        address.rpartition(":")[0] for row in rows for address in row["node"].split(", ") if address
    }


def running(node: str) -> str:
    """Return the release of the running MinIO process."""
    return ssh(
        node, "sh", "-c", "readlink /proc/$(systemctl show minio -p MainPID --value)/exe"
    ).stdout.split("/")[3]


@contextlib.contextmanager
def refusing(node: str, condition: str) -> Iterator[None]:
    """Prevent MinIO from starting on the node while the shell condition is true."""
    folder = "/run/systemd/system/minio.service.d"
    try:
        ssh(node, "mkdir", "-p", folder)
        ssh(
            node,
            "tee",
            f"{folder}/refuse.conf",
            stdin=f"[Service]\nExecStartPre=/bin/sh -c '! {condition}'\n",
        )
        ssh(node, "systemctl", "daemon-reload")
        yield
    finally:
        ssh(node, "rm", "-r", folder)
        ssh(node, "systemctl", "daemon-reload")


def clients(cluster) -> Load:
    """Return a load generator that writes, reads and deletes objects through the load balancer, and records each acknowledged write."""
    return Load(cluster.endpoint, cluster.access_key, cluster.secret_key, ca=cluster.ca, rate=15)


def closed_by_reloads(load: Load) -> int:
    """Count the requests that lost their connection within two seconds of an nginx reload, at most one per client."""
    journal = ssh(BALANCER, "journalctl", "-o", "json", "UNIT=nginx.service", "JOB_TYPE=reload")
    # Containers share the controller's monotonic clock.
    reloads = [
        int(json.loads(line)["__MONOTONIC_TIMESTAMP"]) / 1e6 - load.started
        for line in journal.stdout.splitlines()
    ]
    closed = sum(
        failure.kind in ("SSLError", "ConnectionClosedError")
        and any(abs(failure.at - at) < 2 for at in reloads)
        for failure in load.failures
    )
    return min(closed, len(load.workers))


def unnoticed(load: Load, other_release: bool = False) -> None:
    """Assert that there were no failed requests, wrong responses or lost objects. Then delete the test objects.

    Another release needs other nginx rules, and the reload closes idle connections (docs/other_builds.md).
    """
    problems = load.report().problems(failed=closed_by_reloads(load) if other_release else 0)
    assert problems == [], "\n".join(problems)
    # Delete the test objects, because leftovers would slow down healing in later tests.
    load.remove()


def test_node_drained_from_the_load_balancer_gets_no_requests(cluster):
    addresses = {node: LAB[node]["ansible_host"] for node in NODES}
    with clients(cluster) as load:
        try:
            for nodes in (["minio1"], ["minio3"], ["minio2", "minio3"]):
                drain(*nodes)
                assert served_by() == {addresses[node] for node in NODES if node not in nodes}
        finally:
            drain()
        assert served_by() == set(addresses.values())
    unnoticed(load)


def test_check_mode_lists_pending_restarts_without_performing_them():
    before = {node: invocation(node) for node in NODES}
    run = play("restart", "--check")
    assert run.status == 0, run.text[-3000:]
    assert "3 of 3" in run.text and any(
        name.endswith("Stop or resume requests to nodes") for name in run.changed()
    )
    assert {node: invocation(node) for node in NODES} == before and not drained()


def test_rolling_restart_is_rejected_while_a_node_is_down():
    before = [invocation(node) for node in NODES[:2]]
    try:
        with refusing("minio3", "true"):
            ssh("minio3", "systemctl", "stop", "minio")
            run = play(
                "restart",
                "-e",
                "__minio_server_guard_timeout=5",
                "-e",
                "minio_server_allow_down=true",
            )
        assert run.status != 0 and "would lose write quorum" in run.text, run.text[-3000:]
        assert [invocation(node) for node in NODES[:2]] == before and not drained()
    finally:
        ssh("minio3", "systemctl", "restart", "minio")
    wait_until("minio3 uses all drives", lambda: settled("minio3"))


def test_minio_downgrade_is_rejected_by_default_before_any_change():
    run = play("upgrade", "-e", f"minio_release={OLD}")
    assert run.status != 0 and "minio_upgrade_allow_downgrade" in run.text
    assert {running(node) for node in NODES} == {NEW}


def test_release_that_fails_to_start_is_rolled_back_under_load(cluster):
    with (
        refusing("minio2", f"readlink /usr/local/bin/minio | grep -q {OLD}"),
        clients(cluster) as load,
    ):
        run = play(
            "upgrade", "-e", f"minio_release={OLD}", "-e", "minio_upgrade_allow_downgrade=true"
        )
    assert run.status != 0 and f"every node runs {NEW} again" in run.text, run.text[-3000:]
    assert {running(node) for node in NODES} == {NEW} and not drained()
    unnoticed(load, other_release=True)


def test_downgrade_works_under_load(cluster):
    """The scenario `full` tests the upgrade, and `default` the rolling restart."""
    with clients(cluster) as load:
        succeeds(
            "upgrade", "-e", f"minio_release={OLD}", "-e", "minio_upgrade_allow_downgrade=true"
        )
    assert {running(node) for node in NODES} == {OLD}
    unnoticed(load, other_release=True)


def test_switching_all_nodes_to_another_minio_release_at_once_loses_no_data(cluster):
    """Tests the procedure for migrating to a MinIO fork. Another build of MinIO itself stands in for the fork."""
    assert {running(node) for node in NODES} == {OLD}
    with clients(cluster) as load:
        run = succeeds("migrate_to_silo", "-e", f"minio_release={NEW}")
    assert "different distributions cannot form a cluster" in run.text
    assert {running(node) for node in NODES} == {NEW}
    unnoticed(load, other_release=True)
