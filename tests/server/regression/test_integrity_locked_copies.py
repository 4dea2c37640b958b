# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No record of a deletion overrides a lock, and deleted content does not linger."""

from __future__ import annotations

import os
import time

import pytest

from tests.server.regression.test_integrity_lifecycle import (
    EXPIRE_NONCURRENT,
    LATER,
    LOCKS,
    entries,
    set_rule,
)
from tests.server.regression.test_integrity_listings import FORCE, LONG_AGO
from tests.server.regression.test_integrity_set_aside import (
    SET_ASIDE,
    SIZES,
    Expected,
    reported,
    set_aside,
    swap_disks,
    take_snapshots,
    wrong,
)
from tests.support.drives import differing, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import LEGAL_HOLD, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ORDERS = pytest.mark.parametrize("steps", [[(2,), (3,)], [(2, 3)]], ids=["in turn", "together"])


def fill(nodes: Nodes, prefix: str, **headers: str) -> Expected:
    contents = {f"{prefix}{size}": os.urandom(size) for size in SIZES}
    return {
        (key, must(nodes.put(1, key, body, **headers)).version): body
        for key, body in contents.items()
    }


def recover(nodes: Nodes, steps: list[tuple[int, ...]]) -> None:
    """Give the hosts their current disks back, as docs/rare_failures.md says."""
    for hosts in steps:
        swap_disks(nodes, *hosts)
        nodes.await_repairs()
        nodes.heal()
    nodes.await_repairs()


@ORDERS
@fixed_by("deleted-bucket-stays-deleted", fails_on="1.3.0", own=True)
def test_bucket_that_looked_empty_on_old_disks_comes_back_whole(nodes: Nodes, steps) -> None:
    locked, plain = nodes.bucket(locked=True), nodes.bucket()
    take_snapshots(nodes, 2, 3)
    late = nodes.bucket(locked=True)
    expected = fill(nodes, f"{plain}/")
    for bucket in (locked, late):
        expected |= fill(nodes, f"{bucket}/", **LOCKS["compliance"])
    swap_disks(nodes, 2, 3)
    for bucket in (locked, plain):
        must(nodes.delete(2, bucket))
    nodes.request(2, "DELETE", late, None, FORCE)
    kept = set_aside(nodes)
    recover(nodes, steps)
    assert wrong(nodes, expected) == {}
    assert kept >= {f"{locked}/{size}" for size in SIZES}
    assert [name for each in (locked, plain, late) for name in differing(nodes, each)] == []
    for node in nodes.all:
        assert (
            nodes.request(node, "GET", locked, {"object-lock": ""}).one("ObjectLockEnabled")
            == "Enabled"
        )


@ORDERS
@fixed_by("set-aside", fails_on="1.3.0", own=True)
def test_versions_deleted_on_disks_older_than_their_hold_come_back(nodes: Nodes, steps) -> None:
    bucket = nodes.bucket(locked=True)
    expired = fill(nodes, f"{bucket}/expired", **LONG_AGO)
    current = fill(nodes, f"{bucket}/expired", **LATER)
    single, bulk = fill(nodes, f"{bucket}/single"), fill(nodes, f"{bucket}/bulk")
    held = expired | single | bulk
    take_snapshots(nodes, 2, 3)
    for key, version in held:
        must(nodes.set(1, key, "legal-hold", LEGAL_HOLD, versionId=version))
    swap_disks(nodes, 2, 3)
    for key, version in single:
        must(nodes.delete(2, key, versionId=version))
    must(nodes.delete_all(2, bucket, [(key.split("/")[2], version) for key, version in bulk]))
    set_rule(nodes, bucket, EXPIRE_NONCURRENT)
    until("the expiry", lambda: len(entries(nodes, bucket, "VersionId")) == len(current))
    shards = list(nodes.file(1, SET_ASIDE).glob("objects/*/*/part.1"))
    recover(nodes, steps)
    assert wrong(nodes, held | current) == {}
    assert len(shards) >= 3 and differing(nodes, bucket) == []
    assert {nodes.delete(1, key, versionId=version).status for key, version in held} == {400}
    assert eventually(lambda: not any(key.startswith(bucket) for key in set_aside(nodes)), 60)


@fixed_by("set-aside", fails_on="1.3.0", environment={"ORACLE1_SET_ASIDE_DAYS": "2"})
def test_set_aside_data_expires_after_the_set_days_unless_it_is_locked(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    with missed(nodes, bucket, 2, 3):
        for name, lock in LOCKS.items():
            must(nodes.put(1, f"{bucket}/{name}", b"x", **lock))
    nodes.heal(bucket)
    until("the count", lambda: reported(nodes, 1) >= len(LOCKS))
    for entry in nodes.file(1, SET_ASIDE).glob("objects/*"):
        os.utime(entry, (0, time.time() - 2 * 86400))
    assert eventually(lambda: reported(nodes, 1) < len(LOCKS), 20)
    assert set_aside(nodes) == {f"{bucket}/{name}" for name, lock in LOCKS.items() if lock}


@fixed_by("deleted-bucket-stays-deleted", fails_on="1.3.0", own=True)
def test_objects_deleted_before_their_bucket_leave_no_leftovers(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    objects = fill(nodes, f"{bucket}/folder/")
    nodes.await_repairs()
    nodes.stop(3)
    for path in (*(key for key, _version in objects), bucket):
        must(nodes.delete(1, path))
    nodes.start(3)
    nodes.await_repairs()
    assert not nodes.file(3, bucket).exists()
    assert list(nodes.file(3, SET_ASIDE).glob("**/folder/*")) == []
