# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An error of a drive never counts as a finished repair, heal or move. TestSweep, in Go, tries each call."""

from __future__ import annotations

import json
import os
import time
import zlib

import pytest

from tests.support.builds import unpatched
from tests.support.drives import differing, injected
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly


@fixed_by("unknown-is-not-ok", fails_on="1.3.0")
def test_repair_stays_pending_while_a_drive_cannot_check_its_part(nodes: Nodes) -> None:
    # A read misses only a data shard. MinIO places the shards by the checksum of the path.
    bucket = nodes.bucket()
    paths = (f"{bucket}/{number}" for number in range(99))
    key = next(path for path in paths if zlib.crc32(path[1:].encode()) % 3 == 0)
    must(nodes.put(1, key, os.urandom(600_000)))
    nodes.await_repairs()
    (shard,) = nodes.file(3, key).glob("*/part.1")
    shard.unlink()
    with injected(nodes, 3, "newfstatat:error=EIO", shard) as trace:
        must(nodes.get(3, key))
        until("the repair to check the part", lambda: "EIO" in trace.read_text(), 30)
        assert not eventually(lambda: nodes.pending(3) == 0, 4)
    nodes.await_repairs()
    assert shard.exists()


@pytest.mark.parametrize("call", ["read", "openat"])
@fixed_by("unknown-is-not-ok", fails_on="1.3.0")
def test_deep_heal_rewrites_a_shard_that_gives_an_io_error(nodes: Nodes, call: str) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", os.urandom(600_000)))
    (shard,) = nodes.file(3, bucket).glob("key/*/part.1")
    os.link(shard, bad := nodes.directory / call)
    with injected(nodes, 3, f"{call}:error=EIO", shard):
        nodes.heal(bucket, deep=True)
    assert not shard.samefile(bad) and shard.read_bytes() == bad.read_bytes()


@fixed_by("repair-journal", fails_on="1.3.0", environment=NO_SCANNER)
def test_writes_missed_under_another_build_are_repaired_after_the_update(nodes: Nodes) -> None:
    bucket, ours = nodes.bucket(), nodes.executable
    nodes.await_repairs()
    nodes.restart(unpatched())
    nodes.stop(3)
    for number in range(20):
        must(nodes.put(1, f"{bucket}/{number}", b"x"))
    time.sleep(8)  # That build tries one heal, and then forgets the write.
    nodes.restart(ours)
    nodes.await_repairs()
    assert differing(nodes, bucket) == []


@fixed_by("verified-moves", fails_on="1.3.0", pools=2)
def test_decommission_keeps_its_source_until_each_drive_has_the_copy(nodes: Nodes) -> None:
    def first_pool() -> dict:
        return json.loads(must(nodes.get(1, "/minio/admin/v3/pools/list")).body)[0]

    def stored(node: int, pool: int) -> int:
        return len(list(nodes.drive(node, pool=pool).glob(f"{bucket[1:]}/*/*/part.1")))

    bucket = nodes.bucket()
    for number in range(20):
        must(nodes.put(1, f"{bucket}/{number}", bytes(400_000)))
    nodes.await_repairs()
    sources = stored(1, 1)
    nodes.stop(3)
    pool = {"pool": first_pool()["cmdline"]}
    must(nodes.request(1, "POST", "/minio/admin/v3/pools/decommission", pool))
    assert eventually(lambda: "waits for an offline drive" in nodes.log(1))
    assert stored(1, 1) == sources
    nodes.start(3)
    assert eventually(lambda: first_pool()["decommissionInfo"]["complete"], 120), first_pool()
    assert [stored(node, 2) for node in nodes.all] == [20] * 3
