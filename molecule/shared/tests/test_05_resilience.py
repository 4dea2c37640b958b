"""An upgrade while clients write, and rows of the table in docs/resilience.md."""

from __future__ import annotations

import dataclasses
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import pytest
from conftest import NODES, ROOT, SCENARIO, STATE, interrupt, play, wait_until

sys.path.insert(0, str(ROOT))

from tests.resilience.cluster import Cluster  # noqa: E402
from tests.resilience.rows import NEW, OLD, ROWS  # noqa: E402
from tests.resilience.runner import run  # noqa: E402

# Rows that no other test does: the scenario operations has a restart, an upgrade to its end and a damaged file.
SHORT = ["kill", "wipe"]
# A third of the requests: what they leave is read four times afterwards.
LAB = Cluster(
    f"molecule-{SCENARIO}",
    (str(ROOT / "molecule/inventory"),),
    (f"@{ROOT / 'molecule' / SCENARIO / 'vars.yml'}",),
    STATE,
    rate=20,
)


def releases() -> list[str]:
    """What the nodes' live processes are."""
    return [LAB.release(node) for node in NODES]


def test_no_client_notices_an_upgrade(request):
    """At night the first run is killed halfway, and the next one finishes its work."""
    if set(releases()) == {NEW}:
        # Other scenarios than `default` have converged at it.
        LAB.move(OLD)
    before = releases()[0]
    LAB.wait_whole()
    wanted = ["-e", f"minio_release={NEW}"]
    # More would take a processor from the playbook. `make resilience` has more.
    with LAB.load(rate=15) as load:
        began = time.time()
        if "not nightly" not in request.config.option.markexpr:
            interrupt(
                "upgrade",
                lambda titles: sum("Show which node is next" in title for title in titles) == 2,
                *wanted,
            )
            assert set(releases()) == {before, NEW}
        last = play("upgrade", *wanted)
    assert last.status == 0, last.text[-3000:]
    assert releases() == [NEW] * 3
    # A load balancer keeps its rules, and nodes that wait stay drained, until the rounds are over.
    changed = last.changed()
    assert not any("Drain the nodes" in name for name in changed)
    rounds = max(number for number, name in enumerate(changed) if "minio_server :" in name)
    assert not any("Reload nginx" in name for name in changed[:rounds])
    # The reload closes idle connections, which a client may be about to use.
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
    # They tell whether a load balancer ended, or lost the shared address.
    journals = (
        [
            LAB.on(node, "journalctl", "-n", "40", "-u", "nginx", "-u", "minio-lb*", ok=False)
            for node in LAB.nodes
        ]
        if problems
        else []
    )
    assert problems == [], "\n".join(problems + journals)
    load.remove()


@pytest.mark.nightly
def test_a_host_that_wakes_does_not_finish_writes_that_others_have_repeated():
    """Their objects may have been deleted since, and would come back."""
    load, keys = LAB.load(workers=12), [f"write-{number}" for number in range(24)]
    victim = next(node for node in reversed(LAB.nodes) if node != LAB.balancer)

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
    with LAB.fencing():
        LAB.wait_whole()
        # The load balancer now has open connections to all nodes.
        write()
        LAB.docker("pause", victim)
        try:
            write()
            for key in keys:
                load.client.delete_object(Bucket=load.bucket, Key=key)
        finally:
            LAB.docker("unpause", victim)
        wait_until(
            "the host's own watchdog has ended its server",
            lambda: (
                "may have old writes"
                in LAB.on(victim, "journalctl", "-u", "minio-watchdog", "--since", "-60s")
            ),
            30,
        )
        LAB.wait_whole()
    assert load.client.list_objects_v2(Bucket=load.bucket)["KeyCount"] == 0
    load.remove()


@pytest.mark.nightly
@pytest.mark.parametrize(
    "row", [row for row in ROWS if row.name in SHORT], ids=lambda row: row.name
)
def test_nothing_is_lost_all_is_healed_and_no_more_fails_than_is_known(row):
    assert run(LAB, dataclasses.replace(row, failed=row.known))["problems"] == []
