# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run in which the versioned buckets replicate to a second site that has outages."""

from __future__ import annotations

import time

from tests.support.nodes import Nodes
from tests.support.replicas import backlog, replicate
from tests.support.waiting import eventually

from .driver import Driver
from .model import Bucket
from .run import Run


class ReplicatedRun(Run):
    """Lifecycle expiry is not replicated, so such a run has none."""

    def __init__(self, driver: Driver, seed: int, site: Nodes) -> None:
        super().__init__(driver, seed)
        self.replica = Driver(site, driver.tier, driver.seconds)
        self.buckets = [bucket for bucket in self.buckets if bucket.versioning]
        self.keys = ("a", "a/b", "log.txt")
        for bucket in self.buckets:
            replicate(driver.nodes, site, bucket.path, bucket.object_lock)

    def _check_replica(self, step: str, bucket: Bucket) -> None:
        """Wait only for the backlog: once that is empty, everything must be there."""

        def waiting() -> int:
            time.sleep(0.5)
            return backlog(self.driver.nodes, bucket.path)["versions"]

        assert eventually(lambda: not waiting(), 120), f"after {step}: {bucket.path} has a backlog"
        wanted = [(v.key, v.id) for v in sorted(bucket.versions, key=lambda version: version.key)]
        found = [(entry.key, entry.id) for entry in self.replica.listing(bucket.path)]
        assert found == wanted, (
            f"after {step}: the replica of {bucket.path} has {found}, not {wanted}"
        )
        self.read_all(f"{step}, on the replica", self.replica, bucket)
        self.done["replica"] += len(wanted)

    def compare(self, step: str) -> None:
        # A deleted version keeps its object in the tier until the delete is replicated.
        if self.replica.nodes.processes:
            for bucket in self.buckets:
                self._check_replica(step, bucket)
            super().compare(step)


def replica_fails(run: ReplicatedRun) -> None:
    run.replica.nodes.kill(1)


def source_node_crashes(run: ReplicatedRun) -> None:
    node = run.random.choice(run.driver.nodes.all)
    run.driver.nodes.kill(node)
    run.driver.nodes.start(node)
    run.driver.nodes.await_repairs()


def replica_returns(run: ReplicatedRun) -> None:
    run.replica.nodes.start(1)
