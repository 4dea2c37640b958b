# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the maintenance playbooks on a loopback cluster, with the waits of the module server_restart.

Clients write while each node is down. Every step checks that the node has those writes when its wait ends.
"""

from __future__ import annotations

import json
import os
import shutil
import signal
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._node import control, readiness
from tests.support.collection.modules import account, execute, module
from tests.support.nodes import Nodes, must
from tests.support.server import ACCESS_KEY, SECRET_KEY
from tests.support.waiting import until

# Stored objects for each key prefix. Keep this below the file system's limit of links per file.
FOLDER = 1000
# All nodes have this name, so a list with it means "the other nodes".
HOST = "127.0.0.1"
# Without the scanner, whose reads have nothing to do with maintenance.
QUIET = {"_MINIO_SCANNER": "off"}


def fill(nodes: Nodes, bucket: str, numbers: range) -> None:
    """Store objects in seconds: the first of each prefix is uploaded, and the rest are hard links to it."""
    for number in numbers:
        folder = f"{bucket}/stored/{number // FOLDER}"
        if number == numbers.start or number % FOLDER == 0:
            original = f"{folder}/{number}"
            must(nodes.put(1, original, os.urandom(1000)))
            continue
        for node in nodes.all:
            copy = nodes.file(node, f"{folder}/{number}")
            copy.mkdir()
            os.link(nodes.file(node, original) / "xl.meta", copy / "xl.meta")
    must(nodes.get(2, f"{bucket}/stored/{numbers[-1] // FOLDER}/{numbers[-1]}"))


def _work(pid: int) -> Counter[str]:
    counters = dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())
    ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return Counter(
        reads=int(counters["syscr"]),
        writes=int(counters["syscw"]),
        read_bytes=int(counters["rchar"]),
        written_bytes=int(counters["wchar"]),
        cpu_ms=sum(map(int, ticks)) * 1000 // os.sysconf("SC_CLK_TCK"),
    )


def work(nodes: Nodes, *only: int) -> Counter[str]:
    """Return the read and write calls, bytes and CPU time of the running servers since their start."""
    return sum((_work(nodes.processes[node].pid) for node in only or nodes.processes), Counter())


class Cluster(Nodes):
    """One pool of `count` nodes, and as many spare nodes for a second one. It counts the servers' work across restarts."""

    def __init__(self, directory: Path, count: int = 3, **more: Any) -> None:
        super().__init__(directory, 2 * count, environment=QUIET, **more)
        self.all, self.spare = self.all[:count], self.all[count:]
        self.pools, self._ended = [self.all], Counter[str]()

    def _volumes(self, node: int) -> list[str]:
        pools = [[f"http://{self.address(n)}{self.drive(n)}" for n in pool] for pool in self.pools]
        path = self.directory / f"pools{node}.yml"
        path.write_text(
            json.dumps({"version": "v1", "address": self.address(node), "pools": pools})
        )
        return ["--config", str(path)]

    def _end(self, nodes: tuple[int, ...], how: signal.Signals) -> None:
        if nodes:
            self._ended += work(self, *nodes)
        super()._end(nodes, how)

    def work(self) -> Counter[str]:
        return self._ended + work(self)

    def order(self, node: int, **more: Any) -> control.Order:
        peers = [other for pool in self.pools for other in pool if other != node]
        own, *others = (f"http://{self.address(number)}" for number in (node, *peers))
        keys = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        return control.Order("", own, None, "", "", None, 60, 60, others, **keys, **more)

    def step(self, node: int, writer: int, serves: bool = True, **more: Any) -> None:
        """Restart a node. With `writer`, a client creates a bucket and objects through that node meanwhile."""
        self.stop(node)
        paths = []
        if writer:
            bucket = f"/missed-{next(self._numbers)}"
            until("a bucket", lambda: self.put(writer, bucket, b"").status in (200, 409))
            paths = [f"{bucket}/{number}" for number in range(30)]
        for path in paths:
            must(self.put(writer, path, b"written while a node was down"))
        self.start(node, wait=False)
        order = self.order(node, **more)
        ready = order.node.cluster if serves else order.node.live
        until("the node", lambda: ready().status == 200, 120)
        if not order.behind:
            readiness.check_use(
                order, "serving" if serves else "joined", "own" if serves else "all"
            )
        assert readiness.restore_redundancy(order, 120) == ""
        assert all((self.file(node, path) / "xl.meta").exists() for path in paths)


def rolling_restart(cluster: Cluster) -> None:
    for node in cluster.all:
        cluster.step(node, writer=node % len(cluster.all) + 1)


def restart_while_a_node_is_away(cluster: Cluster) -> None:
    """This needs five nodes."""
    cluster.kill(5)
    for node in cluster.all[:4]:
        cluster.step(node, writer=node % 4 + 1, allow_down=True)
    cluster.start(5)
    cluster.await_repairs()


def update(cluster: Cluster) -> None:
    """Another binary makes the first node wait for the second."""
    changed = cluster.directory / "minio"
    shutil.copy(cluster.executable, changed)
    with changed.open("ab") as file:
        file.write(b"another checksum")
    cluster.executable = str(changed)
    cluster.step(1, writer=2, serves=False)
    cluster.step(2, writer=0, waiting=[HOST])
    until("node 1", lambda: cluster.order(1).node.cluster().status == 200)
    cluster.step(3, writer=1)


def expansion(cluster: Cluster) -> None:
    cluster.pools.append(cluster.spare)
    cluster.start(*cluster.spare, wait=False)
    cluster.step(1, writer=2, serves=False, behind=[HOST])
    cluster.step(2, writer=0, behind=[HOST], pools_differ=True)
    until("node 1", lambda: cluster.order(1).node.cluster().status == 200)
    module(cluster, "heal", recursive=False)
    cluster.step(3, writer=0, pools_differ=True)
    until("the new pool", lambda: control.all_serve(cluster.order(1)), 120)
    cluster.await_repairs()


def verify(cluster: Cluster) -> None:
    expected = {"nodes": [HOST], "drives": 3, "write_quorum": 2, "release": "any"}
    checks = execute("verify", {**account(cluster), **expected}, False)["checks"]
    assert [check["ok"] for check in checks if check["name"] == "S3 round trip"] == [True]
    for node in cluster.all:
        module(cluster, "redundancy_info", drives=[str(cluster.drive(node))])


# Each operation, with the number of nodes that it needs.
OPERATIONS: dict[str, tuple[Callable[[Cluster], None], int]] = {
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
    with Cluster(directory, count) as cluster:
        bucket = cluster.bucket()
        cluster.await_repairs()
        fill(cluster, bucket, range(stored))
        bait = cluster.file(2, f"{bucket}/stored/0/1")
        shutil.rmtree(bait)
        before = cluster.work()
        run(cluster)
        return cluster.work() - before, bait.exists()
