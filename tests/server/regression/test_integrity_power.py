# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: acknowledged writes survive a power loss on all hosts. They must run as root.

Each drive is an XFS image file. To simulate power loss, XFS is shut down without flushing its log.
"""

from __future__ import annotations

import contextlib
import os
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.s3 import LEGAL_HOLD, TAGS, VERSIONING, Response, must
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly
KEYS = [f"{number % 4}/{number}" for number in range(200)]
MANY = f"<Delete>{''.join(f'<Object><Key>{key}</Key></Object>' for key in KEYS)}</Delete>".encode()


def versioned_keys(nodes: Nodes) -> str:
    bucket = nodes.bucket(versioned=True)
    for key in KEYS:
        must(nodes.put(1, f"{bucket}/{key}", b"x"))
    return bucket


def flushes(drive: Path) -> int:
    """Return how many cache flushes the drive's block device has served."""
    device = drive.stat().st_dev
    return int(
        Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat").read_text().split()[15]
    )


def mount(nodes: Nodes) -> None:
    for drive in map(nodes.drive, nodes.all):
        subprocess.run(["mount", "-o", "loop,noatime", f"{drive}.img", drive], check=True)


def unmount(nodes: Nodes) -> None:
    nodes.kill(*nodes.processes)
    for drive in map(nodes.drive, nodes.all):
        # Check /proc/mounts to see if the drive is mounted, because stat() fails on an XFS file system after a simulated power
        # loss.
        if f" {drive} " in Path("/proc/mounts").read_text():
            subprocess.run(["umount", drive], check=True)


@contextlib.contextmanager
def on_xfs(nodes: Nodes) -> Iterator[None]:
    nodes.stop(*nodes.all)
    drives = [nodes.drive(node) for node in nodes.all]
    for drive in drives:
        drive.rename(f"{drive}.old")
        drive.mkdir()
        with open(f"{drive}.img", "wb") as image:
            image.truncate(4 << 30)
        mkfs = program("xfsprogs", "mkfs.xfs")
        subprocess.run([mkfs, "-q", "-l", "size=64m", image.name], check=True)
    try:
        mount(nodes)
        for drive in drives:
            shutil.copytree(f"{drive}.old", drive, dirs_exist_ok=True)
            subprocess.run(["sync", "--file-system", drive], check=True)
        nodes.start(*nodes.all)
        yield
    finally:
        unmount(nodes)
        for drive in drives:
            drive.with_suffix(".img").unlink()


def lose_power(nodes: Nodes, xfs_io: str) -> None:
    for node in nodes.all:
        nodes.freeze(node)
    for node in nodes.all:
        subprocess.run([xfs_io, "-x", "-c", "shutdown", nodes.drive(node)], check=True)
    unmount(nodes)
    mount(nodes)
    try:
        nodes.start(*nodes.all)
    except SetupError as error:
        raise AssertionError(
            f"the cluster does not recover from the power loss: {error}"
        ) from error


@fixed_by("sync-before-answer", own=True)
def test_last_acknowledged_change_survives_power_loss(nodes: Nodes) -> None:
    """The test cuts the power after every single change, because the fsync of a later change would hide a missing fsync."""
    plain, locked, empty = nodes.bucket(), nodes.bucket(locked=True), nodes.bucket()
    key, held, parts = f"{plain}/deep/below/key", f"{locked}/key", f"{plain}/parts"
    bulk = b"<Delete><Object><Key>parts</Key></Object></Delete>"
    many = versioned_keys(nodes)
    must(nodes.put(1, held, b"evidence"))
    upload = nodes.begin_upload(1, parts)
    etag = must(nodes.upload_part(1, parts, upload, 1, b"part")).etag
    changes: dict[str, tuple[Callable[[], Response], Callable[[], bool]]] = {
        "PUT": (lambda: nodes.put(1, key, b"first"), lambda: nodes.get(2, key).body == b"first"),
        "overwrite": (
            lambda: nodes.put(1, key, b"next"),
            lambda: nodes.get(2, key).body == b"next",
        ),
        "tags": (
            lambda: nodes.set(1, held, "tagging", TAGS % b"kept"),
            lambda: nodes.get(2, held, tagging="").one("Value") == "kept",
        ),
        "legal hold": (
            lambda: nodes.set(1, held, "legal-hold", LEGAL_HOLD),
            lambda: nodes.get(2, held, **{"legal-hold": ""}).one("Status") == "ON",
        ),
        "multipart upload": (
            lambda: nodes.complete_upload(1, parts, upload, etag),
            lambda: nodes.get(2, parts).body == b"part",
        ),
        "DELETE": (lambda: nodes.delete(1, key), lambda: nodes.get(2, key).status == 404),
        "bulk delete": (
            lambda: nodes.request(1, "POST", plain, {"delete": ""}, body=bulk),
            lambda: nodes.get(2, parts).status == 404,
        ),
        "delete marker": (lambda: nodes.delete(1, held), lambda: nodes.get(2, held).status == 404),
        "bulk delete of versions": (
            lambda: nodes.request(1, "POST", many, {"delete": ""}, body=MANY),
            lambda: nodes.list(2, many).all("Key") == [],
        ),
        "new bucket": (
            lambda: nodes.put(1, "/new", b"", x_amz_bucket_object_lock_enabled="true"),
            lambda: nodes.get(2, "/new", **{"object-lock": ""}).status == 200,
        ),
        "bucket setting": (
            lambda: nodes.set(1, plain, "versioning", VERSIONING % b"Enabled"),
            lambda: nodes.get(2, plain, versioning="").one("Status") == "Enabled",
        ),
        "deleted bucket": (
            lambda: nodes.delete(1, empty),
            lambda: nodes.list(2, empty).status == 404,
        ),
    }
    xfs_io, lost = program("xfsprogs", "xfs_io"), []
    with on_xfs(nodes):
        for name, (change, is_kept) in changes.items():
            must(change())
            lose_power(nodes, xfs_io)
            if not is_kept():
                lost.append(name)
    assert lost == []


@fixed_by("sync-before-answer", fails_on="1.2.0", own=True)
def test_keys_of_a_bulk_delete_share_flushes(nodes: Nodes) -> None:
    with on_xfs(nodes):
        bucket = versioned_keys(nodes)
        before = flushes(nodes.drive(2))
        must(nodes.request(1, "POST", bucket, {"delete": ""}, body=MANY))
        count = flushes(nodes.drive(2)) - before
    print(f"{count / len(KEYS):.2f} flushes for each key")
    assert 0 < count < 1.5 * len(KEYS)


@fixed_by("repair-journal", own=True)
def test_bucket_deleted_during_a_drive_failure_is_removed_from_that_drive_after_recovery(
    nodes: Nodes,
) -> None:
    """The test breaks the file system of node 3 but leaves MinIO running there, so the other nodes consider that drive online."""
    bucket, drive = nodes.bucket(), nodes.drive(3)
    with on_xfs(nodes):
        nodes.await_repairs()
        subprocess.run([program("xfsprogs", "xfs_io"), "-x", "-c", "shutdown", drive], check=True)
        must(nodes.delete(1, bucket))
        # Give MinIO time to try the delete on the failed drive. A buggy server would take the I/O error for success and never
        # retry.
        time.sleep(3)
        nodes.kill(3)
        subprocess.run(["umount", drive], check=True)
        subprocess.run(["mount", "-o", "loop,noatime", f"{drive}.img", drive], check=True)
        nodes.start(3)
        nodes.await_repairs()
        remains = nodes.file(3, bucket).exists()
        assert not remains
