# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches for slow or stalled transfers, and for the number of drive operations that small objects need."""

from __future__ import annotations

import json
import os
import random
import select
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.support.drives import missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import until

pytestmark = pytest.mark.nightly


@fixed_by("slow-transfers", environment={"MINIO_IDLE_TIMEOUT": "2s"})
def test_slow_but_steady_upload_does_not_hit_the_idle_timeout(nodes: Nodes) -> None:
    key, content, piece = f"{nodes.bucket()}/key", os.urandom(1 << 20), 1 << 16
    connection = nodes.send(1, "PUT", key, body=content, only=0)
    for at in range(0, len(content), piece):
        time.sleep(0.25)
        connection.sendall(content[at : at + piece])
    assert receive(connection).status == 200 and nodes.get(2, key).body == content


@fixed_by("lost-peer-ends-streams", own=True)
def test_upload_goes_on_without_a_frozen_node_and_is_repaired(nodes: Nodes) -> None:
    key, content = f"{nodes.bucket()}/key", os.urandom(3 << 20)
    upload = nodes.send(1, "PUT", key, None, {"If-None-Match": "*"}, content, timeout=75, only=-1)
    until("the shard", lambda: any(nodes.drive(3).glob(".minio.sys/tmp/*/*/part.1")))
    nodes.freeze(3)
    upload.sendall(content[-1:])
    assert receive(upload).status == 200
    began = time.monotonic()
    for number in range(6):
        must(nodes.put(1, f"{key}-{number}", content[: 1 << 20]))
    assert time.monotonic() - began < 12, "later uploads wait for the frozen node"
    nodes.thaw(3)
    nodes.await_repairs()
    nodes.kill(1)
    assert nodes.get(3, key).body == content
    assert nodes.get(3, f"{key}-5").body == content[: 1 << 20]


@fixed_by("lost-peer-ends-streams", own=True)
def test_downloads_go_on_without_a_frozen_node(nodes: Nodes) -> None:
    """A download uses two of the three drives. Several keys and nodes make some use the third."""
    bucket, content = nodes.bucket(), os.urandom(48 << 20)
    keys = [f"{bucket}/{number}" for number in range(3)]
    for key in keys:
        must(nodes.put(1, key, content))
    downloads = [nodes.send(node, "GET", key, timeout=75) for key in keys for node in (1, 2)]
    until("the responses", lambda: select.select(downloads, [], [], 1)[0] == downloads)
    nodes.freeze(3)
    with ThreadPoolExecutor(len(downloads)) as pool:
        assert all(pool.map(lambda download: receive(download).body == content, downloads))


def drive_calls(nodes: Nodes, call: str) -> int:
    """Return how often MinIO has made this kind of drive operation, summed over all drives. MinIO's counter lags by a few seconds."""
    info = json.loads(must(nodes.get(1, "/minio/admin/v3/storageinfo")).body)
    return sum(drive["metrics"]["apiCalls"].get(call, 0) for drive in info["Disks"])


@fixed_by("small-objects", environment={"_MINIO_SCANNER": "off"})
def test_put_of_a_new_key_needs_no_extra_reads_or_deletes_on_the_drives(nodes: Nodes) -> None:
    bucket, count = nodes.bucket(), 100
    before = {call: drive_calls(nodes, call) for call in ("RenameData", "ReadXL", "Delete")}
    for number in range(count):
        must(nodes.put(1, f"{bucket}/{number}", b"x"))
    until(
        "the counters", lambda: drive_calls(nodes, "RenameData") >= before["RenameData"] + 3 * count
    )
    assert drive_calls(nodes, "ReadXL") - before["ReadXL"] < 3 * count
    assert drive_calls(nodes, "Delete") - before["Delete"] < 3 * count


@fixed_by("small-objects", passes_unpatched=True)
def test_overwrites_of_any_size_leave_no_orphaned_data_directories(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    for size in (1, 0, 200_000, 300_000, 0, 5000, 1):
        content = os.urandom(size)
        must(nodes.put(1, key, content))
        assert nodes.get(2, key).body == content
    for node in nodes.all:
        assert [path.name for path in nodes.file(node, key).iterdir()] == ["xl.meta"]
    assert nodes.put(1, "/absent/key", b"x").one("Code") == "NoSuchBucket"


@fixed_by("small-objects", passes_unpatched=True)
def test_parallel_uploads_that_reuse_buffers_keep_their_own_bytes(nodes: Nodes) -> None:
    bucket = nodes.bucket()

    def stays_whole(seed: int) -> bool:
        generator = random.Random(seed)
        content = generator.randbytes(generator.randrange(60_000, 400_000))
        must(nodes.put(1 + seed % 3, f"{bucket}/{seed}", content))
        return all(nodes.get(node, f"{bucket}/{seed}").body == content for node in nodes.all)

    with ThreadPoolExecutor(9) as pool:
        assert all(pool.map(stays_whole, range(90)))


@fixed_by("small-objects", passes_unpatched=True)
def test_object_with_many_small_versions_stored_in_its_metadata_file_is_readable(
    nodes: Nodes,
) -> None:
    """Many small versions make the object's metadata file larger than the messages that MinIO's nodes can normally exchange."""
    key = f"{nodes.bucket(versioned=True)}/key"
    for _version in range(12):
        must(nodes.put(1, key, content := os.urandom(30_000)))
    assert nodes.file(1, f"{key}/xl.meta").stat().st_size > 150_000
    assert nodes.get(2, key).body == content


@fixed_by("inline-read-one-call", fails_on="1.2.0", environment={"_MINIO_SCANNER": "off"})
def test_get_of_an_inline_object_needs_one_call_to_each_peer(nodes: Nodes) -> None:
    """Counts write calls, because the RPC metrics leave out the messages about locks."""
    key, count = f"{nodes.bucket()}/key", 200
    must(nodes.put(1, key, b"small"))
    before = nodes.work(3)["writes"]
    assert {nodes.get(2, key).body for _number in range(count)} == {b"small"}
    # With a lock and its release, a peer responds three times. Go's wake-ups add some writes.
    assert count <= nodes.work(3)["writes"] - before < 3 * count


@fixed_by("inline-read-one-call", passes_unpatched=True)
def test_get_of_an_inline_object_waits_for_its_writer(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    etag = must(nodes.put(1, key, b"first")).etag
    # A conditional PUT holds the write lock until its body has arrived.
    writer = nodes.send(1, "PUT", key, None, {"If-Match": etag}, b"second", only=1)
    nodes.await_lock(key)
    readers = [nodes.send(node, "GET", key) for node in nodes.all]
    assert select.select(readers, [], [], 2)[0] == []
    writer.sendall(b"econd")
    must(receive(writer))
    assert [receive(reader).body for reader in readers] == [b"second"] * 3


class TwoSets(Nodes):
    """Six nodes, of which 1 to 3 and 4 to 6 form an erasure set each."""

    def __init__(self, directory: Path) -> None:
        super().__init__(directory, count=6, environment={"MINIO_ERASURE_SET_DRIVE_COUNT": "3"})

    def reaches_all(self, node: int) -> bool:
        key = f"/probe/{os.urandom(8).hex()}"
        return self.put(node, key, b"probe").status == 200 and all(
            self.file(other, key).exists() for other in (4, 5, 6)
        )


def test_get_of_an_inline_object_waits_for_a_lock_on_other_nodes(tmp_path: Path) -> None:
    """The nodes of the first erasure set hold the locks of all sets."""
    with TwoSets(tmp_path) as nodes:
        bucket = nodes.bucket()
        etags = {
            key: must(nodes.put(1, key, b"first")).etag
            for key in (f"{bucket}/{number}" for number in range(30))
        }
        key = next(key for key in etags if nodes.file(5, key).exists())
        writer = nodes.send(1, "PUT", key, None, {"If-Match": etags[key]}, b"second", only=1)
        nodes.await_lock(key)
        reader = nodes.send(5, "GET", key)
        waits = select.select([reader], [], [], 2)[0] == []
        writer.sendall(b"econd")
        must(receive(writer))
        assert (receive(reader).body, waits) == (b"second", True)


@pytest.mark.parametrize("versioned", [False, True])
@fixed_by("inline-read-one-call", passes_unpatched=True)
def test_node_with_an_old_inline_copy_serves_the_current_one(nodes: Nodes, versioned: bool) -> None:
    bucket = nodes.bucket(versioned)
    for key in ("overwritten", "deleted"):
        must(nodes.put(1, f"{bucket}/{key}", b"old"))
    with missed(nodes, f"{bucket}/overwritten", 3), missed(nodes, f"{bucket}/deleted", 3):
        must(nodes.put(1, f"{bucket}/overwritten", b"new"))
        must(nodes.delete(1, f"{bucket}/deleted"))
    assert nodes.get(3, f"{bucket}/overwritten").body == b"new"
    assert nodes.get(3, f"{bucket}/deleted").status == 404


@pytest.mark.nightly
@fixed_by("fewer-copies", fails_on="1.3.0", own=True)
def test_large_object_travels_in_large_writes(nodes: Nodes) -> None:
    path, body = f"{nodes.bucket()}/large", bytes(range(256)) * (1 << 18)
    before = nodes.work()
    must(nodes.put(1, path, body))
    assert nodes.get(2, path).body == body
    used = nodes.work() - before
    assert used["written_bytes"] / used["writes"] > 100_000, used
