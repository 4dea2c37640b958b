# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: a full drive refuses a write, and a refused change leaves the object as it was."""

from __future__ import annotations

import contextlib
import os
import random
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator

import pytest

from tests.support.drives import differing, missed, mounted, use_up
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.packages import program
from tests.support.s3 import LEGAL_HOLD, TAGS, VERSIONING, Response, must

pytestmark = pytest.mark.nightly
OLD = {"fails_on": "1.5.0", "environment": NO_SCANNER}
SIZES = (0, 4000, 300_000, 6 << 20)
RETENTION = b"<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>2090-01-01T00:00:00Z</RetainUntilDate></Retention>"
MKFS = {"xfs": ("xfsprogs", "mkfs.xfs", "-q"), "ext4": ("e2fsprogs", "mkfs.ext4", "-q", "-m0")}
either_file_system = pytest.mark.parametrize("kind", MKFS)


def content(size: int) -> bytes:
    return random.Random(size).randbytes(size)


@contextlib.contextmanager
def small_drives(nodes: Nodes, kind: str) -> Iterator[None]:
    """Restart the nodes with the first pool on file systems of 320 MiB, which have free inodes as after many deletes."""
    nodes.stop(*nodes.all)
    package, mkfs, *options = MKFS[kind]
    with contextlib.ExitStack() as stack:
        for drive in map(nodes.drive, nodes.all):
            saved, image = drive.rename(f"{drive}-saved"), drive.with_suffix(".image")
            image.touch()
            stack.callback(image.unlink)
            os.truncate(image, 320 << 20)
            subprocess.run([program(package, mkfs), *options, image], check=True)
            stack.enter_context(mounted(drive, "-oloop", image))
            shutil.copytree(saved, drive, dirs_exist_ok=True, copy_function=shutil.copyfile)
            (aged := drive / ".minio.sys/aged").mkdir()
            for number in range(2400):
                (aged / str(number)).touch()
            for number in filter(lambda number: number % 8, range(2400)):
                (aged / str(number)).unlink()
        stack.callback(lambda: nodes.kill(*nodes.processes))
        nodes.start(*nodes.all)
        yield


def with_room(nodes: Nodes) -> None:
    """Give all drives room, and wait until all nodes know it."""
    for node in nodes.all:
        (nodes.drive(node) / ".minio.sys/ballast").unlink(missing_ok=True)
    time.sleep(2.5)
    nodes.settle()


def keep_full(nodes: Nodes, *full: int) -> None:
    """Fill drives for longer than XFS frees blocks in the background, and the server caches the free space."""
    for _round in range(6):
        for node in full:
            use_up(nodes.drive(node))
        time.sleep(0.5)


def holders(nodes: Nodes, path: str, etag: str) -> int:
    """The number of drives whose xl.meta has this ETag."""
    files = nodes.directory.glob(f"pool?-node?-drive1{path}/xl.meta")
    return sum(etag.strip('"').encode() in file.read_bytes() for file in files)


def in_parts(nodes: Nodes, node: int, path: str, body: bytes) -> Response:
    if (begun := nodes.request(node, "POST", path, {"uploads": ""})).status != 200:
        return begun
    if (part := nodes.upload_part(node, path, begun.one("UploadId"), 1, body)).status != 200:
        return part
    return nodes.complete_upload(node, path, begun.one("UploadId"), part.etag)


def check_write(nodes: Nodes, path: str, body: bytes, answer: Response, old: bytes) -> None:
    got = nodes.get(2, path)
    if answer.status == 200:
        assert (got.body == body, holders(nodes, path, got.etag)) == (True, 3), path
    else:
        assert (answer.status, got.body == old, holders(nodes, path, got.etag)) == (507, True, 3)


@either_file_system
@fixed_by("full-drive-refuses", **OLD)
def test_write_just_after_a_drive_has_filled_has_parity_or_changes_nothing(nodes: Nodes, kind):
    with small_drives(nodes, kind):
        bucket = nodes.bucket()
        for size in SIZES:
            writes = [(n, w) for n in (1, 3) for w in (Nodes.put, in_parts)]
            paths = [f"{bucket}/{size}-{number}" for number in range(len(writes))]
            with_room(nodes)
            for path, (node, _write) in zip(paths, writes):
                must(nodes.put(node, path, b"old"))
            answers = []
            for path, (node, write) in zip(paths, writes):
                use_up(nodes.drive(3))
                answers.append(write(nodes, node, path, content(size)))
            for path, answer in zip(paths, answers):
                check_write(nodes, path, content(size), answer, b"old")


@fixed_by("full-drive-refuses", pools=2, **OLD)
def test_small_objects_leave_a_pool_with_a_full_xfs_drive(nodes: Nodes) -> None:
    with small_drives(nodes, "xfs"):
        bucket = nodes.bucket()
        # The second pool is far larger, so the keys are put into the first one behind the server's back.
        paths = [f"{bucket}/{size}" for size in SIZES]
        for path in paths:
            must(nodes.put(1, path, b"old"))
            for node in nodes.all:
                if (other := nodes.drive(node, pool=2) / path[1:]).exists():
                    shutil.move(other, nodes.file(node, path))
        keep_full(nodes, 3)
        for path, size in zip(paths, SIZES):
            answer = nodes.put(2, path, content(size))
            assert answer.status == 200
            check_write(nodes, path, content(size), answer, b"old")


@fixed_by("full-drive-refuses", **OLD)
def test_refused_upload_leaves_a_null_delete_marker(nodes: Nodes) -> None:
    with small_drives(nodes, "xfs"):
        bucket = nodes.bucket(versioned=True)
        must(nodes.put(1, f"{bucket}/key", b"deleted"))
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
        for _attempt in range(5):  # XFS may free blocks in the background.
            with_room(nodes)
            must(nodes.delete(1, f"{bucket}/key"))
            use_up(nodes.drive(3))
            if (answer := nodes.put(1, f"{bucket}/key", content(20_000))).status != 200:
                break
            assert holders(nodes, f"{bucket}/key", answer.etag) == 3
        assert answer.status == 507
        assert nodes.get(2, f"{bucket}/key").status == 404
        assert differing(nodes, f"{bucket}/key") == []


def changes(nodes: Nodes) -> dict[str, Callable[[str], Response]]:
    replace = {"x_amz_metadata_directive": "REPLACE", "x_amz_meta_owner": "me"}
    return {
        "copy": lambda path: nodes.put(1, path, b"", x_amz_copy_source=path, **replace),
        "tags": lambda path: nodes.set(1, path, "tagging", TAGS % b"new"),
        "retention": lambda path: nodes.set(1, path, "retention", RETENTION),
        "hold": lambda path: nodes.set(1, path, "legal-hold", LEGAL_HOLD),
    }


def seen(nodes: Nodes, path: str) -> tuple[object, ...]:
    got = nodes.get(2, path)
    changed = ("x-amz-meta", "x-amz-tagging", "x-amz-object-lock", "x-amz-version")
    return got.status, got.body, {k: v for k, v in got.headers.items() if k.startswith(changed)}


def lose_reserve(nodes: Nodes, *drives: int) -> None:
    for node in drives:
        os.truncate(nodes.drive(node) / ".minio.sys/reserve", 0)
        use_up(nodes.drive(node))


@pytest.mark.parametrize("degraded", [False, True], ids=["whole", "degraded"])
@fixed_by("full-drive-refuses", **OLD)
def test_refused_change_of_metadata_leaves_the_object_as_it_was(nodes: Nodes, degraded) -> None:
    with small_drives(nodes, "xfs"):
        plain, locked = nodes.bucket(), nodes.bucket(locked=True)
        cases = [(plain, "copy"), *((locked, name) for name in changes(nodes))]
        paths = {f"{b}/{name}-{size}": name for b, name in cases for size in (4000, 300_000)}
        s3 = nodes.s3()  # With its checksum, a copy onto the same key keeps the data.
        for path in paths:
            with missed(nodes, path, *[3] * degraded):
                bucket, key = path[1:].split("/")
                s3.put_object(Bucket=bucket, Key=key, Body=content(int(key.partition("-")[2])))
        if degraded:
            keep_full(nodes, 3)  # So that no read repairs it.
        before = {path: seen(nodes, path) for path in paths}
        if not degraded:
            must(nodes.put(1, "/probe/room", b"The node caches the free space."))
        answers = {}
        for path, name in paths.items():
            lose_reserve(nodes, 2)
            answers[path] = changes(nodes)[name](path).status
        refused = [path for path in paths if answers[path] != 200]
        assert [path for path in refused if seen(nodes, path) != before[path]] == []
        assert len(refused) > len(paths) / 2 and set(answers.values()) <= {200, 507}
        if not degraded:
            assert [path for path in paths if differing(nodes, path)] == []


@fixed_by("full-drive-refuses", **OLD)
def test_full_drives_take_tags_and_locks_from_their_reserve(nodes: Nodes) -> None:
    with small_drives(nodes, "ext4"):  # XFS has a few blocks to spare by itself.
        path = f"{nodes.bucket(locked=True)}/key"
        must(nodes.put(1, path, content(4000)))
        keep_full(nodes, *nodes.all)
        answers = {name: change(path).status for name, change in changes(nodes).items()}
        assert answers == {"copy": 507, "tags": 200, "retention": 200, "hold": 200}
        assert differing(nodes, path) == []


@either_file_system
@fixed_by("full-drive-refuses", **OLD)
def test_delete_without_a_reserve_removes_its_version_or_leaves_it_readable(nodes: Nodes, kind):
    with small_drives(nodes, kind):
        path = f"{nodes.bucket(versioned=True)}/key"
        # The small versions make xl.meta larger than a shard of the first size.
        for _number in range(20):
            must(nodes.put(1, path, content(30_000)))
        versions = {
            size: must(nodes.put(1, path, content(size))).version for size in (90_000, 4 << 20)
        }
        must(nodes.put(1, path, b"current"))
        lose_reserve(nodes, *nodes.all)
        keep_full(nodes, *nodes.all)
        found = {}
        for size, version in versions.items():
            status = nodes.delete(1, path, versionId=version).status
            found[size] = status == 204, nodes.get(2, path, versionId=version).status
        # XFS can have a few blocks to spare, which are enough for the new xl.meta.
        assert found[90_000] in [(False, 200), *[(True, 404)] * (kind == "xfs")]
        assert found[4 << 20] == (True, 404)
        assert nodes.get(3, path).body == b"current"
