# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: data that other drives lack is destroyed only if its deletion is recorded."""

from __future__ import annotations

import json
import os
import shutil
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.drives import data_directories, differing, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, must
from tests.support.waiting import eventually, until

FORCE = {"x-minio-force-delete": "true"}
SET_ASIDE = "/.minio.sys/set-aside"
# The first is stored inside its xl.meta, and the second in a part file.
SIZES = (3000, 400_000)
# Maps a path and a version ID to the content, or to None if the version must not exist.
Expected = dict[tuple[str, str], bytes | None]


def take_snapshots(nodes: Nodes, *hosts: int) -> None:
    nodes.await_repairs()
    nodes.kill(*hosts)
    for node in hosts:
        shutil.copytree(nodes.drive(node), nodes.directory / f"pool-spare-drive{node}")
    nodes.start(*hosts)


def swap_disks(nodes: Nodes, *hosts: int) -> None:
    """Restart the hosts from their snapshots, or, the second time, from their current disks."""
    nodes.await_repairs()
    nodes.kill(*hosts)
    for node in hosts:
        spare = nodes.directory / f"pool-spare-drive{node}"
        removed = nodes.drive(node).rename(nodes.directory / "removed")
        spare.rename(nodes.drive(node))
        removed.rename(spare)
    nodes.start(*hosts)


def upload(nodes: Nodes, path: str, size: int = SIZES[1]) -> Expected:
    content = os.urandom(size)
    return {(path, must(nodes.put(1, path, content)).version): content}


def delete(nodes: Nodes, path: str, version: str = "") -> Expected:
    must(nodes.request(1, "DELETE", path, {"versionId": version} if version else None))
    return {(path, version): None}


def wrong(nodes: Nodes, expected: Expected) -> dict[tuple[str, str], int]:
    """Read every version. Return the status of each wrong response."""
    found = {}
    for (path, version), content in expected.items():
        read = nodes.request(1, "GET", path, {"versionId": version} if version else None)
        if read.status != 404 if content is None else read.body != content:
            found[path, version] = read.status
    return found


def set_aside(nodes: Nodes) -> set[str]:
    """Return the objects that any drive has set aside, except the test cluster's probes."""
    files = nodes.directory.glob(f"pool1-*{SET_ASIDE}/objects/*/*.json")
    records = (json.loads(file.read_text()) for file in files)
    return {"/{bucket}/{object}".format(**each) for each in records if each["bucket"] != "probe"}


def reported(nodes: Nodes, node: int, header: str = "x-minio-set-aside") -> int:
    return int(nodes.request(node, "GET", "/minio/health/live", keys=None).headers.get(header, 0))


def logged(nodes: Nodes, text: str) -> bool:
    return any(text in nodes.log(node) for node in nodes.all)


def buckets(nodes: Nodes, node: int = 1) -> set[str]:
    return {f"/{name}" for name in nodes.get(node, "/").all("Name")}


def survives_rollback(nodes: Nodes, steps: list[tuple[int, ...]]) -> None:
    """Run all hosts but the first from snapshots, with reads and heals. Return their disks in these steps."""
    plain, locked = nodes.bucket(), nodes.bucket(locked=True)
    removed, again = nodes.bucket(), nodes.bucket()
    expected: Expected = {}
    for size in SIZES:
        for name in ("kept", "overwritten", "deleted", "both", "deleted-late", "overwritten-late"):
            expected |= upload(nodes, f"{plain}/{name}{size}", size)
        expected |= upload(nodes, f"{locked}/key{size}", size)
    for path in (f"{removed}/old", f"{again}/old", f"{plain}/prefix/old"):
        expected |= dict.fromkeys(upload(nodes, path))
    expected |= upload(nodes, f"{locked}/held") | upload(nodes, f"{locked}/marked")
    (old_version,) = upload(nodes, f"{locked}/deleted")
    nodes.mc(1, "admin", "user", "add", "s3", "former", "some-password")
    take_snapshots(nodes, *nodes.all[1:])

    nodes.mc(1, "admin", "user", "rm", "s3", "former")
    nodes.mc(1, "admin", "user", "add", "s3", "recent", "some-password")
    new, empty = nodes.bucket(locked=True), nodes.bucket()
    for path in (removed, again, f"{plain}/prefix/"):
        must(nodes.request(1, "DELETE", path, None, FORCE))
    must(nodes.put(1, again, b""))
    for size in SIZES:
        for name in ("new", "new-late", "overwritten", "both", "deleted-late", "overwritten-late"):
            expected |= upload(nodes, f"{plain}/{name}{size}", size)
        for bucket in (locked, new, again):
            expected |= upload(nodes, f"{bucket}/key{size}", size)
        expected |= delete(nodes, f"{plain}/deleted{size}") | delete(nodes, f"{plain}/both{size}")
    expected |= delete(nodes, *old_version) | delete(nodes, f"{locked}/marked")
    must(nodes.set(1, f"{locked}/held", "legal-hold", LEGAL_HOLD))
    must(nodes.set(1, f"{plain}/kept3000", "tagging", TAGS % b"new"))

    for number, hosts in enumerate([nodes.all[1:], *steps]):
        swap_disks(nodes, *hosts)
        wrong(nodes, expected)
        nodes.put(1, new, b"")  # Many applications create their bucket when they start.
        nodes.await_repairs()
        nodes.heal()
        # Changes made meanwhile reach the current disks only if those return one at a time.
        for size in SIZES if number == 0 and len(steps) > 1 else ():
            expected |= delete(nodes, f"{plain}/new-late{size}")
            expected |= delete(nodes, f"{plain}/deleted-late{size}")
            expected |= upload(nodes, f"{plain}/overwritten-late{size}", size)
    nodes.await_repairs()

    assert wrong(nodes, expected) == {}
    assert buckets(nodes) == {"/probe", plain, locked, again, new, empty}
    assert nodes.request(1, "GET", f"{locked}/held", {"legal-hold": ""}).one("Status") == "ON"
    assert nodes.get(1, f"{plain}/kept3000", tagging="").one("Value") == "new"
    assert nodes.request(1, "GET", new, {"object-lock": ""}).one("ObjectLockEnabled") == "Enabled"
    assert [name for each in (plain, locked, again, new) for name in differing(nodes, each)] == []
    for user, code in (("former", "InvalidAccessKeyId"), ("recent", "AccessDenied")):
        assert nodes.request(1, "GET", plain, keys=(user, "some-password")).one("Code") == code
    assert eventually(lambda: not set_aside(nodes), 40), set_aside(nodes)


@fixed_by("set-aside", fails_on="1.2.0", own=True)
def test_nothing_is_lost_or_revived_when_current_disks_return_one_at_a_time(nodes: Nodes) -> None:
    survives_rollback(nodes, [(2,), (3,)])


@pytest.mark.nightly
@fixed_by("set-aside", fails_on="1.2.0", count=4)
def test_rollback_of_three_of_four_hosts_is_undone(nodes: Nodes) -> None:
    survives_rollback(nodes, [(2,), (3,), (4,)])


@pytest.mark.nightly
@fixed_by("set-aside", passes_unpatched=True, own=True)
def test_nothing_stays_set_aside_when_current_disks_return_together(nodes: Nodes) -> None:
    survives_rollback(nodes, [(2, 3)])


@pytest.mark.nightly
@fixed_by("set-aside", passes_unpatched=True, own=True)
def test_deletes_missed_in_an_outage_raise_no_alert(nodes: Nodes) -> None:
    plain, versioned = nodes.bucket(), nodes.bucket(versioned=True)
    removed, again = nodes.bucket(), nodes.bucket(versioned=True)
    for name in ("single", "bulk", "both", "prefix/key"):
        upload(nodes, f"{plain}/{name}")
    for bucket in (removed, again, again):
        upload(nodes, f"{bucket}/key")
    (version,) = upload(nodes, f"{versioned}/key")
    marker = must(nodes.delete(1, f"{versioned}/key")).version
    nodes.mc(1, "admin", "user", "add", "s3", "someone", "some-password")
    nodes.await_repairs()
    nodes.kill(3)
    upload(nodes, f"{plain}/both")
    for target in ((f"{plain}/single",), (f"{plain}/both",), version, (version[0], marker)):
        delete(nodes, *target)
    nodes.mc(1, "rm", f"s3{plain}/bulk")
    nodes.mc(1, "admin", "user", "rm", "s3", "someone")
    for path in (removed, again, f"{plain}/prefix/"):
        must(nodes.request(1, "DELETE", path, None, FORCE))
    must(nodes.put(1, again, b""))
    nodes.start(3)
    nodes.await_repairs()
    nodes.heal()
    assert list(nodes.drive(3).glob("bucket-*/**/xl.meta")) == []
    assert set_aside(nodes) == set()
    assert not logged(nodes, "no deletion is recorded")


@pytest.mark.nightly
@fixed_by("set-aside", fails_on="1.2.0")
def test_last_shard_is_logged_counted_and_kept_for_seven_days(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    with missed(nodes, key, 2, 3):
        upload(nodes, key)
    # A read ends after two drives lack the key, so not every read notices the third copy.
    meta = nodes.file(1, f"{key}/xl.meta")
    until("the repair", lambda: must(nodes.get(2, key), 404) and not meta.exists())
    assert logged(nodes, f"{key[1:]} (version null) is set aside")
    assert eventually(lambda: reported(nodes, 1), 20)
    (shard,) = nodes.file(1, SET_ASIDE).glob("objects/*/*/part.1")
    os.utime(shard.parents[1], (0, time.time() - 7 * 86400))
    assert eventually(lambda: not shard.exists() and not reported(nodes, 1), 20)


@pytest.mark.nightly
@fixed_by("set-aside", fails_on="1.2.0")
def test_unreferenced_data_directory_is_set_aside(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload(nodes, key)
    (used,) = data_directories(nodes.file(1, key))
    unused = shutil.copytree(used, used.with_name("11111111-2222-4333-8444-555555555555"))
    nodes.heal()
    assert not unused.exists()
    assert any(nodes.file(1, SET_ASIDE).glob(f"leftovers/*/{unused.name}/part.1"))
    assert eventually(lambda: reported(nodes, 1, "x-minio-leftovers"), 20)


@pytest.mark.nightly
@fixed_by("repair-journal", fails_on="1.2.0", own=True)
def test_lost_object_is_still_reported_after_a_restart(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    nodes.await_repairs()
    with missed(nodes, key, 3):
        upload(nodes, key)
        with missed(nodes, key, 2):
            upload(nodes, key)
    must(nodes.get(2, key), 503)
    until("the failed repair", lambda: reported(nodes, 2, "x-minio-repair-failed"))
    nodes.stop(2)
    nodes.start(2)
    nodes.await_repairs()
    assert reported(nodes, 2, "x-minio-repair-failed") == 1
    assert nodes.file(1, f"{key}/xl.meta").exists()


@pytest.mark.nightly
@fixed_by("deleted-bucket-stays-deleted", fails_on="1.2.0", own=True)
def test_bucket_that_most_drives_lack_is_kept_despite_an_earlier_deletion(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.delete(1, bucket))
    nodes.await_repairs()
    with missed(nodes, bucket, 2, 3), missed(nodes, f"/.minio.sys/buckets{bucket}", 2, 3):
        must(nodes.put(1, bucket, b""))
        upload(nodes, f"{bucket}/key")
    assert bucket not in buckets(nodes)
    nodes.await_repairs()
    assert nodes.file(1, f"{bucket}/key/xl.meta").exists()
    assert logged(nodes, f"the directory {bucket[1:]} is set aside")
    assert reported(nodes, 1) == 1
    assert nodes.put(2, bucket, b"").one("Code") == "BucketAlreadyOwnedByYou"
    assert nodes.request(2, "DELETE", bucket, None, FORCE).status == 204
    assert any(nodes.file(1, SET_ASIDE).glob(f"leftovers/*{bucket}/key/xl.meta"))
    assert nodes.put(2, bucket, b"").status == 200
    assert bucket in buckets(nodes)
    assert reported(nodes, 1) == 0


@fixed_by("deleted-bucket-stays-deleted", fails_on="1.2.0")
def test_list_buckets_omits_a_stray_directory_while_a_node_is_down(nodes: Nodes) -> None:
    bucket, stray = nodes.bucket(), nodes.file(1, "/fio/result.txt")
    stray.parent.mkdir()
    stray.touch()
    nodes.kill(3)
    for node in (1, 2):
        assert buckets(nodes, node) & {bucket, "/fio"} == {bucket}
    assert stray.exists()


@pytest.mark.nightly
@fixed_by("stream-keeps-error", passes_unpatched=True, own=True)
def test_listing_never_takes_a_failed_walk_for_an_empty_drive(nodes: Nodes) -> None:
    """The race is too rare to fail here. The Go test of the patch forces it."""
    bucket = nodes.bucket()
    nodes.await_repairs()
    nodes.kill(1)
    shutil.rmtree(nodes.file(3, bucket))
    with ThreadPoolExecutor(16) as clients:
        statuses = Counter(clients.map(lambda _: nodes.list(2, bucket).status, range(1000)))
    assert set(statuses) == {503}, statuses
