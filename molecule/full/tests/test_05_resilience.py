"""Upgrade MinIO while clients write, and inject some of the faults that docs/reference/downtime.md lists."""

from __future__ import annotations

import dataclasses
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest

from tests.resilience.rows import NEW, ROWS
from tests.resilience.runner import run
from tests.support.scenario.changes import MACHINES
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import NODES
from tests.support.scenario.playbooks import interrupt, play

# The faults that this file injects: "kill" kills a MinIO server, and "wipe" empties a drive.
SHORT = ["kill", "wipe"]


def releases() -> list[str]:
    """Return the release that each node is running."""
    return [MACHINES.release(node) for node in NODES]


@pytest.mark.nightly
def test_upgrade_under_load_causes_no_failed_requests():
    """The first upgrade run is killed midway, and a second run finishes the upgrade."""
    # Create fake MinIO releases "2020" and "2021", and an unrelated directory "theirs". Of these
    # three, the upgrade must delete only "2020".
    for year in ("2020", "2021"):
        plant = f"mkdir /opt/minio/{year} && touch -d {year}-01-01 /opt/minio/{year}/minio.sha256"
        MACHINES.on(NODES[0], "sh", "-c", f"{plant} && mkdir -p /opt/minio/theirs")
    before = releases()[0]
    assert before != NEW, "test_01_first_steps.py must install the unpatched build"
    MACHINES.wait_whole()
    wanted = ["-e", f"minio_release={NEW}"]
    # Send only 15 requests per second, because more would take CPU from the playbook. `make resilience` tests higher rates.
    with MACHINES.load(rate=15) as load:
        began = time.time()
        interrupt(
            "upgrade",
            lambda titles: sum("Show which node is next" in title for title in titles) == 2,
            *wanted,
        )
        assert set(releases()) == {before, NEW}
        last = play("upgrade", *wanted)
    assert last.status == 0, last.text[-3000:]
    assert releases() == [NEW] * 3
    installed = set(MACHINES.on(NODES[0], "ls", "/opt/minio").split())
    MACHINES.on(NODES[0], "rm", "-rf", "/opt/minio/2021", "/opt/minio/theirs")
    assert {before, "2021", "theirs"} <= installed and "2020" not in installed
    # The upgrade must not change which nodes are drained. It must also not reload nginx before the last node has restarted,
    # because unpatched nodes still need nginx's rules that block exploits.
    changed = last.changed()
    assert not any("Drain the nodes" in name for name in changed)
    rounds = max(number for number, name in enumerate(changed) if "minio_server :" in name)
    assert not any("Reload nginx" in name for name in changed[:rounds])
    # Find the nginx reloads: each closes idle connections, so it can fail a request that a client is about to send.
    reloads = [
        datetime.fromisoformat(task["task"]["duration"]["start"]).timestamp() - began
        for task in last.tasks
        if task["task"]["name"].endswith("Reload nginx")
    ]
    report = load.report()
    closed = sum(
        failure.kind in ("SSLError", "ConnectionClosedError")
        and any(failure.at > at - 1 for at in reloads)
        for failure in report.failures
    )
    problems = report.problems(failed=min(closed, len(load.workers)))
    # Collect the load balancers' logs for the failure message: they show whether nginx exited or a host lost the VIP.
    journals = (
        [
            MACHINES.on(node, "journalctl", "-n", "40", "-u", "nginx", "-u", "minio-lb*", ok=False)
            for node in MACHINES.nodes
        ]
        if problems
        else []
    )
    assert problems == [], "\n".join(problems + journals)
    load.remove()


@pytest.mark.nightly
def test_frozen_host_does_not_commit_stale_writes_when_it_resumes():
    """A paused host still has unfinished writes. If it completed them after resuming, objects that were deleted in the meantime would reappear."""
    load, keys = MACHINES.load(workers=12), [f"write-{number}" for number in range(24)]
    victim = next(node for node in reversed(MACHINES.nodes) if node != MACHINES.balancer)

    def write() -> None:
        with ThreadPoolExecutor(12) as pool:
            list(
                pool.map(
                    lambda key: load.client.put_object(
                        Bucket=load.bucket, Key=key, Body=bytes(30_000)
                    ),
                    keys,
                )
            )

    load.client.create_bucket(Bucket=load.bucket)
    with MACHINES.fencing():
        MACHINES.wait_whole()
        # Write first, so that the load balancer has open connections to all nodes.
        write()
        MACHINES.docker("pause", victim)
        try:
            write()
            for key in keys:
                load.client.delete_object(Bucket=load.bucket, Key=key)
        finally:
            MACHINES.docker("unpause", victim)
        wait_until(
            "the host's own watchdog has ended its server",
            lambda: (
                "may have old writes"
                in MACHINES.on(victim, "journalctl", "-u", "minio-watchdog", "--since", "-60s")
            ),
            30,
        )
        MACHINES.wait_whole()
    assert load.client.list_objects_v2(Bucket=load.bucket)["KeyCount"] == 0
    load.remove()


@pytest.mark.nightly
@pytest.mark.parametrize(
    "row", [row for row in ROWS if row.name in SHORT], ids=lambda row: row.name
)
def test_fault_loses_no_data_and_stays_within_its_limit_of_failed_requests(row):
    assert run(MACHINES, dataclasses.replace(row, failed=row.known))["problems"] == []
