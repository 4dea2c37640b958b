# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run one resilience test: start S3 clients, inject a fault, wait for healing, check the result.

The cluster must heal by itself. A read can trigger a repair, so the runner compares the drives
before it reads the objects back.
"""

from __future__ import annotations

import contextlib
import time
from typing import Any

from tests.resilience import results
from tests.resilience.cluster import DRIVE, Cluster
from tests.resilience.rows import Row

# Seconds for which the clients send requests before the fault (LEAD) and after it (TAIL).
LEAD, TAIL = 3, 3


def run(
    cluster: Cluster, row: Row, retries: bool = False, audit_patience: float = 60
) -> dict[str, Any]:
    """Run one fault test, and return its measurements for the results file. Times are in seconds.

    In the result, "whole" is the time from the end of the fault until every node is healthy and has
    reconnected to its peers. "healed" is the time from then until no repairs are pending.
    "problems" describes each failed check.
    """
    cluster.move(row.release)
    with (
        cluster.fencing()
        if row.fenced
        else cluster.movable_clock()
        if row.clock
        else contextlib.nullcontext()
    ):
        return measure(cluster, row, retries, audit_patience)


def measure(cluster: Cluster, row: Row, retries: bool, audit_patience: float) -> dict[str, Any]:
    cluster.wait_whole()
    cluster.wait_repaired()
    with cluster.load(retries=retries) as load:
        time.sleep(LEAD)
        begin = time.monotonic()
        act = row.act(cluster, load)
        next(act)
        ended = time.monotonic()
        cluster.wait_whole()
        whole = time.monotonic()
        time.sleep(TAIL)
    waited = time.monotonic() - whole
    healed = cluster.wait_repaired()
    first, *others = [cluster.copies(node, load.bucket) for node in cluster.nodes]
    lost, returned = set(), set()
    for node in cluster.nodes:
        with cluster.without(node):
            found = load.report(audit_patience)
        lost.update(found.lost)
        returned.update(found.returned)
    next(act, None)
    report = load.report(audit_patience)
    report.lost, report.returned = (
        sorted({*report.lost, *lost}),
        sorted({*report.returned, *returned}),
    )
    load.remove()
    problems = report.problems(row.retried if retries else row.failed, None if retries else row.gap)
    if healed is None:
        problems.append("repairs are still pending after three minutes")
    # The keys whose write failed. Such a write can be on one drive only, so these keys are skipped when the drives are compared.
    doubtful = {
        f"{DRIVE}/{load.bucket}/{key}/xl.meta" for worker in load.workers for key in worker.doubtful
    }
    if differ := {name for other in others for name in first ^ other} - doubtful:
        problems.append(f"{len(differ)} objects are on some drives only: {sorted(differ)[:5]}")
    return results.result(
        row,
        load,
        report,
        problems,
        took=ended - begin,
        whole=whole - ended,
        healed=None if healed is None else waited + healed,
        shared=cluster.shared,
    )
