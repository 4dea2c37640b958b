# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A key has versions or copies in two pools, as during a move or after one pool was full."""

from __future__ import annotations

import contextlib
import json
import shutil
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from tests.server.regression.background.driver import crc32
from tests.server.regression.test_integrity_lifecycle import (
    EXPIRE,
    LATER,
    LOCKS,
    add_cold_tier,
    entries,
    place_in_first_pool,
    put_tiered,
    set_rule,
)
from tests.server.regression.test_integrity_listings import FAST_SCANNER, LONG_AGO, decommission
from tests.server.regression.test_integrity_moves import paused_decommission
from tests.support.drives import mounted
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, must
from tests.support.server import Server
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

ADMIN = "/minio/admin/v3"
DRIVES = (1, 2, 3, 4)
POOLS: dict[str, Any] = {
    "count": 1,
    "drives": len(DRIVES),
    "standalone": ["first", "second"],
    "environment": NO_SCANNER,
}
NEW = POOLS | {"fails_on": "2.0.0"}


def folders(nodes: Nodes, key: str, pool: int) -> list[Path]:
    return [nodes.drive(1, drive, pool) / key[1:] for drive in DRIVES]


def holders(nodes: Nodes, key: str) -> list[int]:
    return [pool for pool in (1, 2) if (folders(nodes, key, pool)[0] / "xl.meta").exists()]


@contextlib.contextmanager
def kept_for(nodes: Nodes, key: str, pool: int) -> Iterator[None]:
    """Take the key off the drives, and afterwards put it into this pool. What the block writes goes to the other."""

    def move(sources: list[Path], targets: list[Path]) -> None:
        for source, target in zip(sources, targets, strict=True):
            source.rename(target)

    aside = [nodes.directory / f"aside{drive}" for drive in DRIVES]
    move(folders(nodes, key, *holders(nodes, key)), aside)
    yield
    if pool in holders(nodes, key):
        move(folders(nodes, key, pool), folders(nodes, key, 3 - pool))
    move(aside, folders(nodes, key, pool))


def place(nodes: Nodes, key: str, pool: int) -> None:
    with kept_for(nodes, key, pool):
        pass


def split(nodes: Nodes, key: str, old_pool: int, **old_headers: str) -> tuple[str, str]:
    """Write `old` to this pool and `new` to the other, and return their version IDs."""
    old = must(nodes.put(1, key, b"old", **old_headers)).version
    with kept_for(nodes, key, old_pool):
        new = must(nodes.put(1, key, b"new")).version
    return old, new


def duplicate(nodes: Nodes, key: str) -> None:
    """Leave what an interrupted move does."""
    place(nodes, key, 1)
    for source, target in zip(folders(nodes, key, 1), folders(nodes, key, 2), strict=True):
        shutil.copytree(source, target)


@contextlib.contextmanager
def offline(nodes: Nodes, pool: int, count: int) -> Iterator[None]:
    away = [nodes.drive(1, drive, pool) for drive in DRIVES[-count:]]
    for drive in away:
        drive.rename(f"{drive}-away")

    def noticed() -> bool:
        drives = json.loads(must(nodes.get(1, f"{ADMIN}/storageinfo")).body)["Disks"]
        return sum(drive["state"] != "ok" for drive in drives) == count

    until("the loss of the drives", noticed)
    yield
    nodes.kill(1)
    for drive in away:
        shutil.rmtree(drive, ignore_errors=True)
        Path(f"{drive}-away").rename(drive)
    nodes.start(1)


def pool_states(nodes: Nodes, node: int = 1) -> list[dict[str, Any]]:
    return list(json.loads(must(nodes.get(node, f"{ADMIN}/pools/list")).body))


def begin_decommission(nodes: Nodes, *pools: int, node: int = 1) -> int:
    names = ",".join(pool_states(nodes, node)[pool - 1]["cmdline"] for pool in pools)
    return nodes.request(node, "POST", f"{ADMIN}/pools/decommission", {"pool": names}).status


@fixed_by("one-pool-per-object", **NEW)
def test_replicated_marker_replaces_no_locked_version_in_another_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    marker = {"x-minio-source-deletemarker": "true", "x-minio-source-replication-request": "true"}
    for pool in (1, 2):
        key = f"{bucket}/key{pool}"
        locked, _new = split(nodes, key, pool, **LOCKS["compliance"])
        nodes.request(1, "DELETE", key, {"versionId": locked}, marker)
        assert nodes.get(1, key, versionId=locked).body == b"old"
        assert nodes.get(1, key).body == b"new"
        unused = "11111111-2222-4333-8444-555555555555"
        assert nodes.request(1, "DELETE", key, {"versionId": unused}, marker).status == 204
        assert nodes.get(1, key).status == 404


@fixed_by("one-pool-per-object", **NEW)
def test_hold_and_tags_go_to_no_older_version_while_a_pool_is_offline(nodes: Nodes) -> None:
    key = f"{nodes.bucket(locked=True)}/key"
    old, _new = split(nodes, key, 1)
    with offline(nodes, 2, 3):
        assert nodes.set(1, key, "legal-hold", LEGAL_HOLD).status == 503
        assert nodes.set(1, key, "tagging", TAGS % b"x").status == 503
        assert nodes.set(1, key, "legal-hold", LEGAL_HOLD, versionId=old).status == 200


@fixed_by("one-pool-per-object", **NEW)
def test_failed_delete_uncovers_no_older_copy(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for name in ("single", "bulk"):
        split(nodes, f"{bucket}/{name}", 2)
    with offline(nodes, 2, 2):
        assert nodes.delete(1, f"{bucket}/single").status == 503
        assert nodes.delete_all(1, bucket, [("bulk", "")]).all("Error")
    assert [nodes.get(1, f"{bucket}/{name}").body for name in ("single", "bulk")] == [b"new"] * 2
    assert not must(nodes.delete_all(1, bucket, [("bulk", ""), ("single", "")])).all("Error")
    assert holders(nodes, f"{bucket}/bulk") == holders(nodes, f"{bucket}/single") == []


@fixed_by("one-pool-per-object", **NEW)
def test_delete_marker_needs_only_the_pool_of_the_current_version(nodes: Nodes) -> None:
    key = f"{nodes.bucket(versioned=True)}/key"
    split(nodes, key, 1)
    with offline(nodes, 1, 2):
        assert nodes.delete(1, key).status == 204
    assert nodes.get(1, key).status == 404


@fixed_by("one-pool-per-object", **NEW)
def test_delete_counts_although_an_older_marker_is_all_that_can_be_read(nodes: Nodes) -> None:
    key = f"{nodes.bucket(versioned=True)}/key"
    must(nodes.put(1, key, b"old"))
    must(nodes.delete(1, key))
    with kept_for(nodes, key, 1):
        must(nodes.put(1, key, b"new"))
    with offline(nodes, 2, 3):
        assert nodes.delete(1, key).status == 204
    assert nodes.get(1, key).status == 404


@fixed_by("one-pool-per-object", **NEW)
def test_overwrite_is_readable_although_the_drives_of_another_pool_disagree(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"first"))
    with kept_for(nodes, key, 1):
        # Each drive of the second pool keeps the metadata of another write.
        metas = []
        for drive in range(len(DRIVES)):
            must(nodes.put(1, key, b"write %d" % drive))
            metas.append(
                (folders(nodes, key, *holders(nodes, key))[drive] / "xl.meta").read_bytes()
            )
    for folder, meta in zip(folders(nodes, key, 2), metas, strict=True):
        (folder / "xl.meta").write_bytes(meta)
    assert nodes.put(1, key, b"last").status == 200
    assert nodes.get(1, key).body == b"last"


@fixed_by("one-pool-per-object", **NEW)
def test_condition_of_a_new_upload_sees_the_object_in_another_pool(nodes: Nodes) -> None:
    """A new upload goes to the pool of one that is open."""
    key = f"{nodes.bucket()}/key"
    nodes.begin_upload(1, key)
    etag = must(nodes.put(1, key, b"x")).etag
    for pool in (1, 2):
        place(nodes, key, pool)
        for condition, status in ({"If-None-Match": "*"}, 412), ({"If-Match": etag}, 200):
            assert nodes.request(1, "POST", key, {"uploads": ""}, condition).status == status


@fixed_by("one-pool-per-object", **POOLS)
def test_condition_of_a_completion_sees_the_object_in_another_pool(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    etag = must(nodes.upload_part(1, key, upload, 1, b"part")).etag
    part = f"<Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part>"
    body = f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode()
    must(nodes.put(1, key, b"kept"))
    for pool in (1, 2):
        place(nodes, key, pool)
        sent = nodes.request(1, "POST", key, {"uploadId": upload}, {"If-None-Match": "*"}, body)
        assert (sent.status, nodes.get(1, key).body) == (412, b"kept")


@fixed_by("one-pool-per-object", **POOLS)
def test_settings_are_rewritten_in_their_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for turn in range(20):
        must(nodes.set(1, bucket, "tagging", TAGS % b"%d" % turn))
    assert len(holders(nodes, f"/.minio.sys/buckets{bucket}/.metadata.bin")) == 1


@fixed_by("one-pool-per-object", **NEW | {"environment": FAST_SCANNER})
def test_unreadable_usage_is_not_taken_for_none(nodes: Nodes) -> None:
    usage = "/.minio.sys/buckets/.usage.json"
    must(nodes.put(1, f"{nodes.bucket()}/key", b"x"))
    until("the scanner", lambda: holders(nodes, usage), 90)
    nodes.stop(1)
    for backup in nodes.directory.glob(f"*{usage}.bkp"):
        shutil.rmtree(backup)
    for folder in folders(nodes, usage, holders(nodes, usage)[0])[1:]:
        (folder / "xl.meta").write_bytes(b"damaged")
    nodes.environment.update(NO_SCANNER)
    nodes.start(1)
    assert nodes.get(1, f"{ADMIN}/datausageinfo").status >= 500


@fixed_by("one-pool-per-object", **NEW | {"environment": FAST_SCANNER})
def test_noncurrent_version_in_another_pool_goes_to_the_tier(nodes: Nodes, second: Server) -> None:
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    must(nodes.put(1, key, PROBE))
    split(nodes, key, 1)
    tiered = add_cold_tier(nodes, bucket, second)
    tier = must(nodes.get(1, bucket, lifecycle="")).one("StorageClass")
    when = f"<NoncurrentDays>0</NoncurrentDays><StorageClass>{tier}</StorageClass>"
    set_rule(nodes, bucket, f"<NoncurrentVersionTransition>{when}</NoncurrentVersionTransition>")
    assert eventually(tiered, 60)


@fixed_by("verified-moves", **POOLS)
def test_delete_of_a_version_removes_its_copy_in_each_pool(nodes: Nodes) -> None:
    key = f"{nodes.bucket(versioned=True)}/key"
    version = must(nodes.put(1, key, b"x")).version
    duplicate(nodes, key)
    must(nodes.delete(1, key, versionId=version))
    assert nodes.get(1, key, versionId=version).status == 404


@fixed_by("verified-moves", **POOLS)
def test_old_version_in_another_pool_can_be_copied_onto_its_key(nodes: Nodes) -> None:
    """Only a copy of an object with a checksum keeps its data."""
    bucket = nodes.bucket(versioned=True)
    for number in range(12):
        key = f"{bucket}/key{number}"
        old, new = split(nodes, key, number % 2 + 1, x_amz_checksum_crc32=crc32(b"old"))
        assert nodes.put(1, key, b"", x_amz_copy_source=f"{key}?versionId={old}").status == 200
        assert (nodes.get(1, key).body, nodes.get(1, key, versionId=new).body) == (b"old", b"new")


@fixed_by("verified-moves", passes_unpatched=True, **POOLS)
def test_decommission_continues_after_the_source_has_lost_its_shards(nodes: Nodes) -> None:
    """A crash has interrupted the removal of the source."""
    key, body = f"{nodes.bucket()}/key", PROBE * 4
    must(nodes.put(1, key, body))
    duplicate(nodes, key)
    for shard in [shard for top in folders(nodes, key, 1) for shard in top.glob("*/part.1")]:
        shutil.rmtree(shard.parent)
    decommission(nodes)
    assert (holders(nodes, key), nodes.get(1, key).body) == ([2], body)


@fixed_by("verified-moves", pools=2, environment=NO_SCANNER)
def test_tiered_version_keeps_a_hold_that_it_gets_during_a_decommission(
    nodes: Nodes, second: Server
) -> None:
    bucket = nodes.bucket(locked=True)
    add_cold_tier(nodes, bucket, second)
    for name in "abc":
        put_tiered(nodes, f"{bucket}/{name}")
        place_in_first_pool(nodes, f"{bucket}/{name}")
    with paused_decommission(nodes, bucket) as (waiting, _lock):
        until(
            "the bucket",
            lambda: not any(nodes.drive(1).glob(".minio.sys/buckets/bucket-*/.meta*.bin/xl.meta")),
        )
        for name in waiting:
            must(nodes.set(2, f"{bucket}/{name}", "legal-hold", LEGAL_HOLD))
    for name in waiting:
        assert nodes.get(3, f"{bucket}/{name}", **{"legal-hold": ""}).all("Status") == ["ON"]


@fixed_by("verified-moves", **POOLS)
def test_rebalance_moves_a_version_whose_expiry_is_due(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    version = must(nodes.put(1, key := f"{bucket}/key", PROBE, **LONG_AGO)).version
    place(nodes, key, 1)
    set_rule(nodes, bucket, EXPIRE)
    nodes.stop(1)
    with contextlib.ExitStack() as stack:
        for pool, ballast in (1, 4 << 20), (2, 0):
            for drive in (nodes.drive(1, number, pool) for number in DRIVES):
                saved = drive.rename(f"{drive}-saved")
                stack.enter_context(mounted(drive, "-ttmpfs", "-osize=16m", "tmpfs"))
                shutil.copytree(saved, drive, dirs_exist_ok=True)
                (drive / ".minio.sys/ballast").write_bytes(bytes(ballast))
        stack.callback(lambda: nodes.kill(*nodes.processes))
        nodes.start(1)
        must(nodes.request(1, "POST", f"{ADMIN}/rebalance/start"))
        assert eventually(lambda: holders(nodes, key) == [2], 20)
        assert nodes.get(1, key, versionId=version).body == PROBE


@fixed_by("expiry-under-lock", **NEW)
def test_version_is_readable_although_its_own_pool_takes_it_for_expired(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    old, _new = split(nodes, f"{bucket}/key", 1, **LONG_AGO)
    due = must(nodes.put(1, f"{bucket}/due", b"x", **LATER)).version
    everything = "<ExpiredObjectAllVersions>true</ExpiredObjectAllVersions>"
    set_rule(nodes, bucket, f"<Expiration><Days>1</Days>{everything}</Expiration>")
    for method in ("GET", "HEAD"):
        assert nodes.request(1, method, f"{bucket}/key", {"versionId": old}).status == 200
        assert nodes.request(1, method, f"{bucket}/due", {"versionId": due}).status == 404
    assert old in entries(nodes, bucket, "VersionId")


@fixed_by("pool-changes-resume", **NEW)
def test_last_pool_cannot_be_decommissioned(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    assert begin_decommission(nodes, 1, 2) == 400
    decommission(nodes)
    assert begin_decommission(nodes, 2) == 400
    assert nodes.put(1, f"{bucket}/key", b"x").status == 200


@fixed_by("pool-changes-resume", fails_on="2.0.0", count=2, drives=2, pools=2)
def test_two_nodes_do_not_each_begin_a_decommission(nodes: Nodes) -> None:
    """The first node of a pool runs its decommission."""
    nodes.kill(1, 2)
    for drive in nodes.directory.glob("pool*-drive*"):
        shutil.rmtree(drive)
    nodes.pools[1] = (2, 1)
    nodes.start(1, 2, wait=False)
    until("the first bucket", lambda: nodes.request(1, "PUT", "/probe").status in (200, 409))
    nodes.settle()
    with ThreadPoolExecutor() as threads:
        statuses = threads.map(lambda pool: begin_decommission(nodes, pool, node=pool), (1, 2))
        assert sorted(statuses) == [200, 400]
    assert nodes.put(1, "/probe/key", b"x").status == 200


@fixed_by("pool-changes-resume", **NEW)
def test_stop_of_a_rebalance_that_never_ran_does_not_panic(nodes: Nodes) -> None:
    nodes.request(1, "POST", f"{ADMIN}/rebalance/stop")
    assert not eventually(lambda: "panic" in nodes.log(1), 1)


@fixed_by("metrics-show-causes", **NEW | {"environment": {"MINIO_PROMETHEUS_AUTH_TYPE": "public"}})
def test_set_without_any_drive_reports_that_none_is_online(nodes: Nodes) -> None:
    with offline(nodes, 2, len(DRIVES)):
        page = must(nodes.request(1, "GET", "/minio/metrics/v3/cluster/erasure-set", keys=None))
        assert b'online_drives_count{pool_id="1",set_id="0"} 0' in page.body


@fixed_by("locks-guard-removals", **NEW)
def test_hold_of_a_resent_replica_counts_although_its_data_goes_to_another_pool(
    nodes: Nodes,
) -> None:
    """A source sends an encrypted version again with each change of its lock."""
    bucket = nodes.bucket(locked=True)
    replica = {
        "x-amz-replication-status": "REPLICA",
        "x-minio-source-replication-request": "true",
        "x-minio-source-mtime": "2020-01-01T00:00:00Z",
    }
    held, versions = replica | {"x-amz-object-lock-legal-hold": "ON"}, {}
    for way, pool in ("put", 1), ("put", 2), ("parts", 1):
        key = f"{bucket}/{way}{pool}"
        query = versions[key] = {"versionId": split(nodes, key, pool, **replica)[0]}
        if way == "put":
            must(nodes.request(1, "PUT", key, query, held, b"old"))
            continue
        upload = must(nodes.request(1, "POST", key, query | {"uploads": ""}, held)).one("UploadId")
        etag = must(nodes.upload_part(1, key, upload, 1, b"old")).etag
        part = f"<Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part>"
        body = f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode()
        must(nodes.request(1, "POST", key, {"uploadId": upload}, replica, body))

    def unprotected() -> list[str]:
        read = {key: must(nodes.get(1, key, **query)) for key, query in versions.items()}
        return [
            key
            for key, got in read.items()
            if (got.body, got.headers.get("x-amz-object-lock-legal-hold")) != (b"old", "ON")
        ]

    assert not unprotected()
    decommission(nodes)
    assert not unprotected()


@fixed_by(
    "locks-guard-removals",
    **NEW | {"environment": NO_SCANNER | {"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="}},
)
def test_encrypted_replica_that_arrives_again_in_another_pool_has_its_tags_and_moves(
    nodes: Nodes,
) -> None:
    """The second pool leaves. Each write of the version has its own ETag and sealed key."""
    replica = {
        "x-amz-replication-status": "REPLICA",
        "x-minio-source-replication-request": "true",
        "x-minio-source-mtime": "2020-01-01T00:00:00Z",
        "x-amz-server-side-encryption": "AES256",
    }
    versions = {}
    for bucket in nodes.bucket(versioned=True), nodes.bucket(locked=True):
        for pool in 1, 2:
            key = f"{bucket}/key{pool}"
            query = versions[key] = {"versionId": split(nodes, key, pool, **replica)[0]}
            must(nodes.request(1, "PUT", key, query, replica | {"x-amz-tagging": "a=new"}, b"old"))
    held = f"{bucket}/key2"
    must(nodes.set(1, held, "legal-hold", LEGAL_HOLD, **versions[held]))

    def check() -> None:
        for key, query in versions.items():
            assert nodes.get(1, key, tagging="", **query).one("Value") == "new", key
            assert nodes.get(1, key, **query).body == b"old", key
        assert nodes.get(1, held, **versions[held]).headers["x-amz-object-lock-legal-hold"] == "ON"

    def second_pool() -> Any:
        return json.loads(must(nodes.get(1, f"{ADMIN}/pools/list")).body)[1]

    check()
    pool = {"pool": second_pool()["cmdline"]}
    must(nodes.request(1, "POST", f"{ADMIN}/pools/decommission", pool))
    assert eventually(lambda: second_pool()["decommissionInfo"]["complete"], 90)
    assert [holders(nodes, key) for key in versions] == [[1]] * len(versions)
    check()
