# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: after an outage, MinIO heals the missed writes correctly and by itself."""

from __future__ import annotations

import os
import resource
import shutil
import time
from collections.abc import Iterable

import pytest

from tests.support.builds import unpatched
from tests.support.drives import data_directories, differing, empty, injected, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import SetupError, eventually, until

# Seconds within which MinIO must have healed the 300 changes that a node missed while it was down.
PROMISE = 60
INLINE_BLOCK = "MINIO_STORAGE_CLASS_INLINE_BLOCK"
JOURNAL = "/.minio.sys/repair"
POOL_FILE = "/.minio.sys/pool.bin/xl.meta"


def hot_swap_drive_of_node_3(nodes: Nodes) -> str:
    """Write an object, empty the drive while MinIO runs, and wait until the object is back on it. Return the object's path."""
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"content"))
    nodes.await_repairs()
    # Unpatched MinIO does not report its repairs. One of pool.bin can follow a second after the start.
    time.sleep(4)
    empty(nodes.drive(3))
    until("the heal of the drive", nodes.file(3, f"{key}/xl.meta").exists, 120)
    return key


def delete_many(nodes: Nodes, bucket: str, names: Iterable[str]) -> None:
    listed = "".join(f"<Object><Key>{name}</Key></Object>" for name in names)
    body = f"<Delete><Quiet>true</Quiet>{listed}</Delete>".encode()
    must(nodes.request(2, "POST", bucket, {"delete": ""}, body=body))


def miss_changes(nodes: Nodes, bucket: str, count: int = 100) -> dict[str, bytes | None]:
    """Kill node 1, so that it misses `count` creates, `count` overwrites and `count` deletes.

    Return each key's expected content.
    """
    created, replaced, deleted = (
        [f"prefix/{kind}{number}" for number in range(count)]
        for kind in ("created", "replaced", "deleted")
    )
    for name in replaced + deleted:
        must(nodes.put(2, f"{bucket}/{name}", b"old"))
    nodes.await_repairs()
    nodes.kill(1)
    for name in deleted[::2]:
        must(nodes.delete(2, f"{bucket}/{name}"))
    delete_many(nodes, bucket, deleted[1::2])
    written = {f"{bucket}/{name}": os.urandom(3000) for name in created + replaced}
    for key, body in written.items():
        must(nodes.put(2, key, body))
    return {**written, **{f"{bucket}/{name}": None for name in deleted}}


def assert_repaired(nodes: Nodes, bucket: str, held: dict[str, bytes | None]) -> None:
    """Assert that all drives are identical once MinIO reports no pending repair, and that the objects are readable without node 3."""
    deadline = time.monotonic() + PROMISE
    while True:
        reported = all(nodes.pending(node) == 0 for node in nodes.all)
        rest = differing(nodes, bucket)
        if reported or time.monotonic() > deadline:
            break
        time.sleep(0.5)
    assert not rest, f"{len(rest)} files differ, such as {rest[0]}; reported as done: {reported}"
    assert reported, [nodes.pending(node) for node in nodes.all]
    nodes.settle()
    nodes.kill(3)
    read = {key: nodes.get(1, key) for key in held}
    wrong = {
        key: got
        for key, got in read.items()
        if (None if got.status == 404 else got.body) != held[key]
    }
    assert wrong == {}


@pytest.mark.parametrize(
    "versioned",
    [False, pytest.param(True, marks=pytest.mark.nightly)],
    ids=["unversioned", "versioned"],
)
@fixed_by("repair-journal")
def test_300_changes_that_a_node_missed_are_healed_within_a_minute_of_its_return(
    nodes: Nodes, versioned: bool
) -> None:
    bucket = nodes.bucket(versioned=versioned)
    held = miss_changes(nodes, bucket)
    nodes.start(1, wait=False)
    assert_repaired(nodes, bucket, held)


@pytest.mark.nightly
@pytest.mark.parametrize("fate", ["stopped", "killed", "killed-while-repairing", "journal-lost"])
@fixed_by("repair-journal", own=True)
def test_writes_that_a_node_missed_are_healed_even_if_the_node_that_accepted_them_restarts(
    nodes: Nodes, fate: str
) -> None:
    bucket = nodes.bucket()
    held = miss_changes(nodes, bucket)
    if fate == "killed-while-repairing":
        before = differing(nodes, bucket)
        nodes.start(1, wait=False)
        assert eventually(lambda: differing(nodes, bucket) != before, PROMISE)
    (nodes.stop if fate == "stopped" else nodes.kill)(2)
    if fate == "journal-lost":
        shutil.rmtree(nodes.file(2, JOURNAL), ignore_errors=True)
    nodes.start(*set(nodes.all) - set(nodes.processes), wait=False)
    assert_repaired(nodes, bucket, held)


@pytest.mark.nightly
@fixed_by("repair-journal", environment={"_MINIO_REPAIR_LIMIT": "50"})
def test_writes_that_a_node_missed_are_healed_even_if_the_repair_queue_overflows(
    nodes: Nodes,
) -> None:
    bucket = nodes.bucket()
    held = miss_changes(nodes, bucket)
    nodes.start(1, wait=False)
    assert_repaired(nodes, bucket, held)


@pytest.mark.nightly
@fixed_by("repair-journal", passes_unpatched=True, environment={"_MINIO_REPAIR_LIMIT": "50"})
def test_comparison_of_the_drives_gets_past_unreadable_directories(nodes: Nodes) -> None:
    bucket, rule = nodes.bucket(), "getdents64:error=EIO"
    must(nodes.put(1, f"{bucket}/folder/key", b"x"))
    miss_changes(nodes, bucket, 30)
    with (
        injected(nodes, 2, rule, nodes.file(2, f"{bucket}/folder")),
        injected(nodes, 3, rule, nodes.file(3, bucket)),
    ):
        nodes.start(1, wait=False)
        assert eventually(lambda: all(nodes.pending(node) == 0 for node in nodes.all), PROMISE)
        assert differing(nodes, bucket) == []


@pytest.mark.nightly
@fixed_by("repair-journal", own=True)
def test_hot_swapped_drive_lets_the_cluster_start_with_one_node_down(
    nodes: Nodes,
) -> None:
    """A node needs MinIO's metadata file pool.bin to start.

    Unpatched MinIO omits that file when it heals a new drive.
    """
    key = hot_swap_drive_of_node_3(nodes)
    assert eventually(nodes.file(3, POOL_FILE).exists, PROMISE)
    nodes.await_repairs()
    nodes.stop(1, 2, 3)
    nodes.start(2, 3)
    assert nodes.get(3, key).body == b"content"


@pytest.mark.nightly
@pytest.mark.extended
def test_restart_of_unpatched_minio_restores_pool_metadata_on_a_hot_swapped_drive(tmp_path) -> None:
    """docs/reference/build_differences.md recommends this workaround for the bug DATA-28."""
    with Nodes(tmp_path, executable=unpatched()) as nodes:
        hot_swap_drive_of_node_3(nodes)
        nodes.heal()
        assert not nodes.file(3, POOL_FILE).exists()
        for node in nodes.all:
            nodes.stop(node)
            nodes.start(node)
        assert eventually(nodes.file(3, POOL_FILE).exists, PROMISE)


@fixed_by("repair-journal")
def test_minio_health_endpoints_report_missed_writes_that_are_not_healed_yet(nodes: Nodes) -> None:
    def may_stop(node: int) -> int:
        return nodes.get(node, "/minio/health/cluster", maintenance="true").status

    bucket = nodes.bucket()
    nodes.await_repairs()
    nodes.kill(1)
    must(nodes.put(2, f"{bucket}/key", b"x"))
    live = nodes.get(2, "/minio/health/live").headers
    assert int(live.get("x-minio-repair-pending", 0)) > 0 and live.get("x-minio-repair-since")
    # Block the repair with a regular file at the path of the object's directory.
    obstacle = nodes.file(1, f"{bucket}/key")
    obstacle.touch()
    nodes.start(1)
    if not obstacle.is_file():
        raise SetupError("the server has removed the obstacle")
    until("node 1 to load its accounts and buckets", lambda: may_stop(1) != 503)
    assert [may_stop(node) for node in nodes.all] == [412] * 3
    ignoring = nodes.get(2, "/minio/health/cluster", maintenance="true", repairs="ignore")
    assert ignoring.status == 200
    obstacle.unlink()
    assert eventually(lambda: all(may_stop(node) == 200 for node in nodes.all), 120)
    assert differing(nodes, bucket) == [] and nodes.pending(2) == 0


def replace_inline_objects(nodes: Nodes, bucket: str) -> dict[str, bytes]:
    """Overwrite small objects, whose data is inside their metadata file, with objects that have separate data files. Node 3 misses the writes."""
    sizes = [3000, 9000, 600_000] * 3
    new = {f"{bucket}/{number}": os.urandom(size) for number, size in enumerate(sizes)}
    for key in new:
        must(nodes.put(1, key, os.urandom(3000)))
    nodes.stop(*nodes.all)
    nodes.environment |= {INLINE_BLOCK: "0", "ORACLE1_INLINE_OBJECTS": "off"}
    nodes.start(*nodes.all)
    nodes.await_repairs()
    with missed(nodes, bucket, 3):
        for key, body in new.items():
            must(nodes.put(1, key, body))
    return new


def unreadable_without_node_1(nodes: Nodes, held: dict[str, bytes]) -> dict[str, int]:
    nodes.kill(1)
    read = {key: nodes.get(2, key) for key in held}
    return {key: got.status for key, got in read.items() if got.body != held[key]}


@pytest.mark.nightly
@fixed_by("stale-inline-data", environment={INLINE_BLOCK: None})
def test_heal_removes_the_old_content_of_an_overwritten_small_object_from_its_metadata(
    nodes: Nodes,
) -> None:
    bucket = nodes.bucket()
    held = replace_inline_objects(nodes, bucket)
    nodes.heal(bucket)
    assert unreadable_without_node_1(nodes, held) == {}


@pytest.mark.nightly
@pytest.mark.parametrize("heal", [False, True], ids=["as-found", "healed"])
@fixed_by("stale-inline-data", environment={INLINE_BLOCK: None})
def test_objects_that_an_unpatched_server_healed_incorrectly_are_still_readable(
    nodes: Nodes, heal: bool
) -> None:
    def restart_with(executable: str) -> None:
        nodes.stop(*nodes.all)
        nodes.executable = executable
        nodes.start(*nodes.all)

    bucket, under_test = nodes.bucket(), nodes.executable
    restart_with(unpatched())
    held = replace_inline_objects(nodes, bucket)
    nodes.heal(bucket)
    restart_with(under_test)
    if heal:
        nodes.heal(bucket)
    assert unreadable_without_node_1(nodes, held) == {}


@fixed_by("shard-write-errors", own=True)
def test_heal_does_not_commit_an_object_if_the_end_of_a_part_cannot_be_written(
    nodes: Nodes,
) -> None:
    key, parts = f"{nodes.bucket()}/key", [os.urandom(5 << 20), b"last part"]
    with missed(nodes, key, 3):
        upload = nodes.begin_upload(1, key)
        etags = [
            must(nodes.upload_part(1, key, upload, number, part)).etag
            for number, part in enumerate(parts, 1)
        ]
        must(nodes.complete_upload(1, key, upload, *etags))
    shard = data_directories(nodes.file(1, key))[0] / "part.1"

    # Limit the file size, to simulate a drive that fails or fills up at the shard's last byte.
    server, unlimited = nodes.processes[3].pid, resource.RLIM_INFINITY
    resource.prlimit(server, resource.RLIMIT_FSIZE, (shard.stat().st_size - 1, unlimited))
    nodes.heal()
    assert not nodes.file(3, f"{key}/xl.meta").exists()

    resource.prlimit(server, resource.RLIMIT_FSIZE, (unlimited, unlimited))
    nodes.heal()
    nodes.stop(1)
    assert nodes.get(2, key).body == b"".join(parts)


@pytest.mark.nightly
@fixed_by("shard-write-errors", own=True)
def test_heal_logs_an_unrecoverable_object(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, os.urandom(1 << 20)))
    for node in (2, 3):
        shutil.rmtree(data_directories(nodes.file(node, key))[0])
    nodes.heal()
    assert f"{key[1:]} is lost, because" in "".join(map(nodes.log, nodes.all))


@pytest.mark.nightly
@fixed_by("repair-journal", count=4, environment={"MINIO_STORAGE_CLASS_STANDARD": "EC:1"})
def test_list_parts_works_after_a_failed_part_upload(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    # Simulate a failed UploadPart: MinIO's rollback leaves an empty directory on each drive that
    # had stored the part.
    for node in (1, 2):
        (metadata,) = nodes.file(node, "/.minio.sys/multipart").glob("*/*/xl.meta")
        data_directories(metadata.parent)[0].mkdir()
    listing = nodes.get(1, key, uploadId=upload)
    assert (listing.status, listing.all("PartNumber")) == (200, [])


@fixed_by("repair-journal", fails_on="1.3.0")
def test_repair_of_an_empty_bucket_stays_pending_until_a_full_drive_has_it(nodes: Nodes) -> None:
    bucket = "/created-while-full"
    nodes.await_repairs()
    with injected(nodes, 3, "mkdirat:error=ENOSPC", nodes.file(3, bucket)) as trace:
        must(nodes.put(1, bucket, b""))
        until("a repair that fails", lambda: trace.read_text().count("ENOSPC") > 1, 30)
        time.sleep(2)
        assert not nodes.file(3, bucket).exists()
        assert nodes.pending(1), "the repair is reported as done"
    nodes.await_repairs()
    assert nodes.file(3, bucket).is_dir()
