# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the maintenance playbooks on a loopback cluster, with the waits of the module server_restart.

Clients write while each node is down. Every step checks that the node has those writes when its wait ends.
"""

from __future__ import annotations

import itertools
import shutil
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._node import control, readiness
from tests.support.collection.modules import account, execute, module
from tests.support.drives import fill
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import until

# All nodes have this name, so a list with it means "the other nodes".
HOST = "127.0.0.1"


class Maintenance:
    """Restarts the nodes of a cluster as the playbooks do, and counts the servers' work across restarts."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes, self._ended, self._buckets = nodes, Counter[str](), itertools.count(1)

    def end(self, node: int, how: Callable[[int], None]) -> None:
        self._ended += self.nodes.work(node)
        how(node)

    def work(self) -> Counter[str]:
        return self._ended + self.nodes.work()

    def order(self, node: int, **more: Any) -> control.Order:
        peers = [other for pool in self.nodes.pools for other in pool if other != node]
        own, *others = (self.nodes.url(number) for number in (node, *peers))
        keys = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        return control.Order("", own, None, "", "", None, 60, 60, others, **keys, **more)

    def step(self, node: int, writer: int, serves: bool = True, **more: Any) -> None:
        """Restart a node. With `writer`, a client creates a bucket and objects through that node meanwhile."""
        self.end(node, self.nodes.stop)
        paths = []
        if writer:
            bucket = f"/missed-{next(self._buckets)}"
            until("a bucket", lambda: self.nodes.put(writer, bucket, b"").status in (200, 409))
            paths = [f"{bucket}/{number}" for number in range(30)]
        for path in paths:
            must(self.nodes.put(writer, path, b"written while a node was down"))
        self.nodes.start(node, wait=False)
        order = self.order(node, **more)
        ready = order.node.cluster if serves else order.node.live
        until("the node", lambda: ready().status == 200, 120)
        if not order.behind:
            readiness.check_use(
                order, "serving" if serves else "joined", "own" if serves else "all"
            )
        assert readiness.restore_redundancy(order, 120) == ""
        assert all((self.nodes.file(node, path) / "xl.meta").exists() for path in paths)


def rolling_restart(cluster: Maintenance) -> None:
    for node in cluster.nodes.all:
        cluster.step(node, writer=node % len(cluster.nodes.all) + 1)


def restart_while_a_node_is_away(cluster: Maintenance) -> None:
    """This needs five nodes."""
    cluster.end(5, cluster.nodes.kill)
    for node in cluster.nodes.all[:4]:
        cluster.step(node, writer=node % 4 + 1, allow_down=True)
    cluster.nodes.start(5)
    cluster.nodes.await_repairs()


def update(cluster: Maintenance) -> None:
    """Another binary makes the first node wait for the second."""
    changed = cluster.nodes.directory / "minio"
    shutil.copy(cluster.nodes.executable, changed)
    with changed.open("ab") as file:
        file.write(b"another checksum")
    cluster.nodes.executable = str(changed)
    cluster.step(1, writer=2, serves=False)
    cluster.step(2, writer=0, waiting=[HOST])
    until("node 1", lambda: cluster.order(1).node.cluster().status == 200)
    cluster.step(3, writer=1)


def expansion(cluster: Maintenance) -> None:
    cluster.nodes.pools.append(cluster.nodes.spare)
    cluster.nodes.start(*cluster.nodes.spare, wait=False)
    cluster.step(1, writer=2, serves=False, behind=[HOST])
    cluster.step(2, writer=0, behind=[HOST], pools_differ=True)
    until("node 1", lambda: cluster.order(1).node.cluster().status == 200)
    module(cluster.nodes, "heal", recursive=False)
    cluster.step(3, writer=0, pools_differ=True)
    until("the new pool", lambda: control.all_serve(cluster.order(1)), 120)
    cluster.nodes.await_repairs()


def verify(cluster: Maintenance) -> None:
    expected = {"nodes": [HOST], "drives": 3, "write_quorum": 2, "release": "any"}
    checks = execute("verify", {**account(cluster.nodes), **expected}, False)["checks"]
    assert [check["ok"] for check in checks if check["name"] == "S3 round trip"] == [True]
    for node in cluster.nodes.all:
        module(cluster.nodes, "redundancy_info", drives=[str(cluster.nodes.drive(node))])


# Each operation, with the number of nodes that it needs.
OPERATIONS: dict[str, tuple[Callable[[Maintenance], None], int]] = {
    "restart": (rolling_restart, 3),
    "restart, a node away": (restart_while_a_node_is_away, 5),
    "update": (update, 3),
    "expansion": (expansion, 3),
    "verify": (verify, 3),
}


def measure(directory: Path, operation: str, stored: int) -> tuple[Counter[str], bool]:
    """Return the servers' work for an operation, and whether they walked the stored objects.

    One object lacks a shard that no journal names. Only a walk finds and repairs it.
    """
    run, count = OPERATIONS[operation]
    with Nodes(directory, count, environment=NO_SCANNER, spare=count) as nodes:
        cluster = Maintenance(nodes)
        bucket = nodes.bucket()
        nodes.await_repairs()
        fill(nodes, bucket, range(stored))
        bait = nodes.file(2, f"{bucket}/stored/0/1")
        shutil.rmtree(bait)
        before = cluster.work()
        run(cluster)
        return cluster.work() - before, bait.exists()
