# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts on loopback whose pools can change, each drive with a file system of its own. Needs root."""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

from tests.support.collection.modules import account, execute
from tests.support.nodes import NO_SCANNER, Nodes, takes_writes
from tests.support.waiting import eventually

# By pool, in MiB. XFS needs 300, and a multipart upload needs a GiB in its set if there are several pools.
SIZES = {1: 48, 2: 700, 3: 2000, 4: 4000}
SMALLEST_XFS = 320


def host(node: int) -> str:
    return f"127.0.0.{node}"


def number(name: str) -> int:
    return int(name.rpartition(".")[2])


class Hosts(Nodes):
    """A pool keeps its number for good, and has one drive on each of its three hosts.

    inventory: the pools that the operator has listed.
    configured, loaded: the pools in each host's environment file, and in its running server.
    balanced, drained: the load balancer's nodes.
    held: a key that is locked when a move starts, so that an interruption finds the servers at work.
    xfs: the pool with XFS, which can be filled. The others are in memory.
    """

    def __init__(self, directory: Path, shared: bool, xfs: int) -> None:
        environment = {**NO_SCANNER, "MINIO_STORAGE_CLASS_STANDARD": "EC:1"}
        super().__init__(directory, environment=environment, own_addresses=True, spare=3)
        self.members = {1: self.all, **dict.fromkeys((2, 3, 4), self.all if shared else self.spare)}
        self.inventory, self.balanced, self.drained = [1], list(self.all), []
        self.configured, self.loaded = {node: [1] for node in self.all}, {}
        self.held = "/kept/held"
        self._xfs, self._mounts, self._turn = xfs, [], itertools.count()

    def __enter__(self) -> Hosts:
        self.prepare(1)
        return super().__enter__()

    def __exit__(self, *error: object) -> None:
        super().__exit__(*error)
        for place in reversed(self._mounts):
            subprocess.run(["umount", "-l", place], check=True)
        for image in self.directory.glob("*.img"):
            image.unlink()

    def hosts_of(self, pools: list[int]) -> list[int]:
        return sorted({node for pool in pools for node in self.members[pool]})

    def prepare(self, pool: int) -> None:
        for node in self.members[pool]:
            if self.drive(node, 1, pool) not in self._mounts:
                self.mount_new_drive(node, pool)

    def mount_new_drive(self, node: int, pool: int) -> None:
        """It covers the old drive, so the server never sees the bare mount point."""
        place = self.drive(node, 1, pool)
        place.mkdir(parents=True, exist_ok=True)
        source = ["-ttmpfs", f"-osize={SIZES[pool]}m", "tmpfs"]
        if pool == self._xfs:
            image = self.directory / f"{len(self._mounts)}.img"
            image.touch()
            os.truncate(image, max(SIZES[pool], SMALLEST_XFS) << 20)
            subprocess.run(["mkfs.xfs", "-q", image], check=True)
            source = ["-oloop", image]
        subprocess.run(["mount", *source, place], check=True)
        self._mounts.append(place)

    def fill(self, node: int, pool: int) -> None:
        """Take a drive to its last block. The files stand for the objects of years."""
        folder = self.drive(node, 1, pool) / ".minio.sys/ballast"
        folder.mkdir(parents=True)
        with open(folder / "data", "wb") as file:
            os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(folder).free - (1 << 20))
        with contextlib.suppress(OSError):
            for name in itertools.count():
                (folder / str(name)).write_bytes(b"x")

    def _volumes(self, node: int) -> list[str]:
        self.loaded[node] = self.configured[node]
        pools = [
            [f"{self.url(other)}{self.drive(other, 1, pool)}" for other in self.members[pool]]
            for pool in self.loaded[node]
        ]
        path = self.directory / f"pools{node}.yml"
        path.write_text(
            json.dumps({"version": "v1", "address": self.address(node), "pools": pools})
        )
        return ["--config", str(path)]

    def restart_nodes(self, *nodes: int) -> None:
        self.stop(*(node for node in nodes if node in self.processes))
        self.start(*nodes, wait=False)

    def serves(self, node: int) -> bool:
        assert self.processes[node].poll() is None, f"node {node} exited: {self.log(node)[-600:]}"
        return takes_writes(self.url(node))

    def entry(self) -> int:
        """Return the node to which the load balancer sends the next request."""
        nodes = [n for n in self.balanced if n in self.processes and n not in self.drained]
        nodes = nodes or [n for n in self.balanced if n in self.processes]
        eventually(lambda: any(map(self.serves, nodes)), 10)
        nodes = list(filter(self.serves, nodes)) or nodes
        return nodes[next(self._turn) % len(nodes)]

    def module(self, name: str, node: int = 0, /, **params) -> dict:
        endpoint = self.url(node or self.entry())
        return execute(name, {**account(self), "endpoint": endpoint, **params}, False)


def as_on_hosts(result: dict) -> dict:
    """Give a pool's drives one path on all hosts, as the inventory does."""
    return json.loads(re.sub(r"/[a-z][\w/.-]*/pool(\d)-node\d-drive1", r"/d\1", json.dumps(result)))
