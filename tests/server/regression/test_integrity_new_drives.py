# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: the server heals each drive that it formats."""

from __future__ import annotations

import time
from contextlib import nullcontext
from pathlib import Path

import pytest

from tests.support.drives import empty, injected
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until

TRACKER = ".minio.sys/buckets/.healing.bin"
LAYOUT = {"pools": 2, "environment": NO_SCANNER}


def fill(nodes: Nodes, drive: Path) -> list[Path]:
    """Write objects, which spread over the pools. Return their files on this drive."""
    bucket = nodes.bucket()
    for number in range(40):
        must(nodes.put(1, f"{bucket}/{number}", b"content"))
    nodes.await_repairs()
    files = list(drive.glob(f"{bucket[1:]}/*/xl.meta"))
    assert files
    return files


def assert_healed(nodes: Nodes, drive: Path, files: list[Path]) -> None:
    until("the drive's format", (drive / ".minio.sys/format.json").exists, 90)
    assert eventually(lambda: all(map(Path.exists, files)), 60), (
        f"the drive lacks objects, and {nodes.pending(3)} repairs are pending"
    )
    assert eventually(lambda: b"Finished\xc3" in (drive / TRACKER).read_bytes(), 60)
    nodes.await_repairs()


@pytest.mark.nightly
@fixed_by("heal-every-new-drive", fails_on="1.3.0", **LAYOUT)
def test_drive_that_is_replaced_just_after_another_one_is_healed(nodes: Nodes) -> None:
    """The server formats all empty drives 10 seconds after its start, and looks for further ones after 15."""
    early, late = nodes.drive(3, pool=1), nodes.drive(3, pool=2)
    files = fill(nodes, late)
    nodes.stop(3)
    empty(early)
    nodes.start(3, wait=False)
    until("the node", lambda: nodes.get(3, "/").status == 200)
    time.sleep(2)
    empty(late)
    assert_healed(nodes, late, files)


@fixed_by("heal-every-new-drive", **LAYOUT)
def test_drive_is_healed_after_a_crash_during_its_format(nodes: Nodes) -> None:
    drive = nodes.drive(3, pool=2)
    files = fill(nodes, drive)
    with injected(nodes, 3, "write:error=EIO:signal=KILL", drive / TRACKER):
        empty(drive)
        until("the crash", lambda: nodes.processes[3].poll() is not None, 90)
    nodes.kill(3)
    nodes.start(3)
    assert_healed(nodes, drive, files)


@pytest.mark.nightly
@pytest.mark.parametrize("journal_fails", [False, True])
@fixed_by("heal-every-new-drive", **LAYOUT)
def test_drive_is_filled_after_a_crash_has_truncated_its_tracker(
    nodes: Nodes, journal_fails: bool
) -> None:
    drive = nodes.drive(3, pool=2)
    files, tracker = fill(nodes, drive), drive / TRACKER
    journals = [
        nodes.drive(3, pool=pool) / ".minio.sys/repair" / name
        for pool in (1, 2)
        for name in ("journal", "journal.new")
    ]
    with injected(nodes, 3, "openat:error=EIO", *journals) if journal_fails else nullcontext():
        empty(drive)
        until("the heal", lambda: tracker.exists() and b"probe" in tracker.read_bytes(), 90)
        nodes.kill(3)
    tracker.write_bytes(b"")
    for file in files:
        file.unlink(missing_ok=True)
    nodes.start(3)
    assert eventually(lambda: all(map(Path.exists, files)), 60)
