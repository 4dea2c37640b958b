# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches for listings, for nested keys (both "a" and "a/b"), and for bucket creation and deletion."""

from __future__ import annotations

import hashlib
import json
import random
import shutil
import tempfile
import time
import uuid
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from tests.support.drives import differing, missed
from tests.support.integrity import fixed_by
from tests.support.load import repeating
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import Response, must, receive
from tests.support.waiting import eventually, until

FAST_SCANNER = {"MINIO_SCANNER_SPEED": "fastest"}
NO_SCANNER = {"_MINIO_SCANNER": "off"}
# A header that backdates an object. MinIO accepts it from root, because replication uses it.
LONG_AGO = {"x_minio_source_mtime": "2020-01-01T00:00:00Z"}
FORCE = {"x-minio-force-delete": "true"}
EXPIRE_TAGGED = (
    b"<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status>"
    b"<Filter><Tag><Key>old</Key><Value>yes</Value></Tag></Filter><Expiration><Days>1</Days>"
    b"<ExpiredObjectAllVersions>true</ExpiredObjectAllVersions></Expiration></Rule>"
    b"</LifecycleConfiguration>"
)
# Object keys that could confuse a listing: some look like MinIO's internal data directories (UUIDs), and some sort between "a"
# and "a/".
LIKE_DATA = [f"a/{uuid.UUID(int=1)}", f"a/{uuid.UUID(int=2)}/x", f"a/{'f' * 32}"]
NESTED = sorted(["a", "a-1", "a-1/z", "a.txt", "a/b", "a/b/c", "a/d/e", "a0", "b", *LIKE_DATA])


def fill(nodes: Nodes, bucket: str, keys: list[str], body: bytes = b"x") -> None:
    node = min(nodes.processes)
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda key: must(nodes.put(node, f"{bucket}/{key}", body)), keys))


def prefixes(page: Response) -> list[str]:
    return [
        text.removeprefix("<Prefix>").removesuffix("</Prefix>")
        for text in page.all("CommonPrefixes")
    ]


def pages(nodes: Nodes, node: int, bucket: str, size: int, **query: str) -> Iterator[Response]:
    """Yield the pages of a listing until the last page or the first error."""
    query["max-keys"] = str(size)
    while True:
        yield (page := nodes.list(node, bucket, **query))
        if page.one("IsTruncated") != "true":
            return
        query["continuation-token"] = page.one("NextContinuationToken")


def listed(nodes: Nodes, bucket: str, size: int = 1000, **query: str) -> list[str]:
    """Return the keys and common prefixes of all pages. A failed page adds its error code."""
    return [
        name
        for page in pages(nodes, min(nodes.processes), bucket, size, **query)
        for name in (
            sorted(page.all("Key") + prefixes(page)) if page.status == 200 else [page.one("Code")]
        )
    ]


def bucket_names(nodes: Nodes, node: int) -> list[str]:
    return [f"/{name}" for name in must(nodes.get(node, "/")).all("Name")]


def decommission(nodes: Nodes) -> None:
    def first_pool() -> Any:
        return json.loads(must(nodes.get(1, "/minio/admin/v3/pools/list")).body)[0]

    pool = {"pool": first_pool()["cmdline"]}
    must(nodes.request(1, "POST", "/minio/admin/v3/pools/decommission", pool))
    until("the decommission", lambda: first_pool()["decommissionInfo"]["complete"], 120)


@fixed_by("listings-by-quorum", fails_on="1.2.0")
def test_listing_omits_no_key_if_one_drive_is_offline_and_the_other_two_disagree(
    nodes: Nodes,
) -> None:
    buckets = {kind: nodes.bucket() for kind in ("deleted", "replaced", "created", "equal")}
    buckets["marked"] = nodes.bucket(versioned=True)
    for bucket in buckets.values():
        fill(nodes, bucket, ["dir/key"])
    late = nodes.bucket()
    fill(nodes, late, [f"{number:02}" for number in range(30)])
    for bucket, key, method in (
        (buckets["deleted"], "dir/key", "DELETE"),
        (buckets["marked"], "dir/key", "DELETE"),
        (buckets["replaced"], "dir/key", "PUT"),
        (buckets["created"], "dir/new", "PUT"),
        (late, "25", "DELETE"),
    ):
        with missed(nodes, bucket, 3):
            must(nodes.request(1, method, f"{bucket}/{key}"))
    nodes.kill(1)
    for kind, bucket in buckets.items():
        keys = ["dir/key", "dir/new"] if kind == "created" else ["dir/key"]
        assert listed(nodes, bucket) == keys, kind
        assert listed(nodes, bucket, delimiter="/") == ["dir/"], kind
        assert nodes.get(3, bucket, versions="").all("Key") == keys * (2 if kind == "marked" else 1)
        assert nodes.get(2, f"{bucket}/{keys[-1]}").status == (200 if kind == "equal" else 503)
    assert nodes.list(2, buckets["replaced"]).one("Size") == "0"
    # A walk that deletes does not guess.
    assert nodes.delete(2, buckets["deleted"]).status == 503
    assert listed(nodes, late, prefix="1") == [str(number) for number in range(10, 20)]
    # Repeat the listing in small pages, which MinIO serves from a cache.
    for size in (3, 16):
        assert listed(nodes, late, size) == [f"{number:02}" for number in range(30)]


@fixed_by("listings-by-quorum")
def test_listing_is_served_when_one_drive_lacks_the_bucket(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["dir/key", "key"])
    shutil.rmtree(nodes.file(3, bucket))
    assert listed(nodes, bucket) == ["dir/key", "key"]
    assert listed(nodes, bucket, delimiter="/") == ["dir/", "key"]


@fixed_by("listings-by-quorum")
def test_leftovers_of_deleted_objects_on_single_drives_do_not_affect_listings(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["kept"])
    for stale in (1, 2):
        keys = [f"dir/{stale}-{number}" for number in range(8)]
        fill(nodes, bucket, keys)
        with missed(nodes, f"{bucket}/dir", stale):
            for key in keys:
                must(nodes.delete(3, f"{bucket}/{key}"))
    assert listed(nodes, bucket, 2) == ["kept"]
    assert listed(nodes, bucket, delimiter="/") == ["kept"]
    assert nodes.delete(1, bucket).one("Code") == "BucketNotEmpty"


@fixed_by("listings-by-quorum")
def test_listing_with_start_after_does_not_end_early_after_many_skipped_keys(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, [*(f"a-{number}" for number in range(10)), "a/1", "a/2", "b"])
    assert listed(nodes, bucket, 2, **{"start-after": "a/1"}) == ["a/2", "b"]


@pytest.mark.nightly
@pytest.mark.parametrize("versioned", [False, True], ids=["unversioned", "versioned"])
@fixed_by("listings-by-quorum", passes_unpatched=True)
def test_listing_is_served_during_writes_with_a_node_down(nodes: Nodes, versioned: bool) -> None:
    bucket, keys = nodes.bucket(versioned=versioned), ["dir/key", "key"]
    fill(nodes, bucket, keys)
    nodes.kill(3)
    with repeating(lambda key: must(nodes.put(2, f"{bucket}/{key}", b"again")), keys):
        seen = Counter(tuple(listed(nodes, bucket)) for _round in range(150))
    assert list(seen) == [tuple(keys)]


@pytest.mark.nightly
@fixed_by("listings-by-quorum", fails_on="1.2.0", count=4, drives=2, environment=NO_SCANNER)
def test_listing_on_eight_drives_omits_no_key_unless_four_drives_agree(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["deleted", "kept"])
    stale = [nodes.drive(node, drive) / bucket[1:] for node, drive in ((2, 1), (2, 2), (3, 1))]
    for drive in stale:
        shutil.copytree(drive / "deleted", drive.with_name(f".saved-{drive.name}"))
    must(nodes.delete(1, f"{bucket}/deleted"))
    for drive in stale:
        drive.with_name(f".saved-{drive.name}").rename(drive / "deleted")
    assert listed(nodes, bucket) == ["kept"]
    nodes.kill(4)
    assert listed(nodes, bucket) == ["deleted", "kept"]
    assert listed(nodes, bucket, prefix="k") == ["kept"]


def check_nested(nodes: Nodes) -> str:
    bucket = nodes.bucket()
    fill(nodes, bucket, NESTED)
    for size in (1000, 2):
        assert listed(nodes, bucket, size) == NESTED
        top = listed(nodes, bucket, size, delimiter="/")
        assert top == ["a", "a-1", "a-1/", "a.txt", "a/", "a0", "b"]
    assert listed(nodes, bucket, prefix="a/") == [key for key in NESTED if key.startswith("a/")]
    assert listed(nodes, bucket, prefix="a/b", delimiter="/") == ["a/b", "a/b/"]
    assert len(listed(nodes, bucket, prefix="a/", delimiter="/")) == len(LIKE_DATA) + 3
    assert nodes.get(1, bucket, versions="").all("Key") == NESTED
    return bucket


@fixed_by("objects-below-objects")
def test_objects_whose_prefix_is_also_an_object_are_listed_in_order(nodes: Nodes) -> None:
    bucket = check_nested(nodes)
    must(nodes.put(1, f"{bucket}/a", b"again"))
    must(nodes.delete(1, f"{bucket}/a"))
    assert listed(nodes, bucket) == NESTED[1:]


@pytest.mark.nightly
@fixed_by("objects-below-objects", pools=2)
def test_objects_whose_prefix_is_also_an_object_are_listed_across_pools(nodes: Nodes) -> None:
    for _round in range(4):
        check_nested(nodes)


@pytest.mark.nightly
@fixed_by("objects-below-objects", passes_unpatched=True)
def test_objects_whose_prefix_is_also_an_object_are_listed_on_tmpfs_drives(nodes: Nodes) -> None:
    with tempfile.TemporaryDirectory(dir="/dev/shm") as tmpfs:
        with Nodes(Path(tmpfs), executable=nodes.executable) as other:
            check_nested(other)


@fixed_by("objects-below-objects")
def test_minios_internal_data_directories_do_not_appear_as_prefixes_in_listings(
    nodes: Nodes,
) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["leftover", "without-data", "without-data/key"])
    must(nodes.put(1, f"{bucket}/without-data", PROBE))
    for node in nodes.all:
        for key in ("leftover", "interrupted"):
            data = nodes.file(node, f"{bucket}/{key}/{uuid.uuid4()}")
            data.mkdir(parents=True)
            (data / "part.1").touch()
        for part in nodes.file(node, f"{bucket}/without-data").glob("*/part.1"):
            shutil.rmtree(part.parent)
    assert listed(nodes, bucket, delimiter="/") == ["leftover", "without-data", "without-data/"]


@fixed_by("objects-below-objects")
def test_object_with_large_metadata_does_not_hide_objects_under_its_key_from_listings(
    nodes: Nodes,
) -> None:
    bucket, keys = nodes.bucket(versioned=True), ["a"] * 8 + ["a/b", "b/xl.meta"]
    for key in keys:
        must(nodes.put(1, f"{bucket}/{key}", b"x", x_amz_meta_note="x" * 1000))
    assert nodes.get(1, bucket, versions="").all("Key") == keys


@fixed_by("objects-below-objects")
def test_heal_restores_objects_whose_prefix_is_also_an_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["a"])
    with missed(nodes, bucket, 3):
        fill(nodes, bucket, NESTED[1:])
    leftover = nodes.file(1, f"{bucket}/a/{uuid.uuid4()}")
    leftover.mkdir()
    (leftover / "part.1").touch()
    nodes.heal(bucket)
    assert differing(nodes, bucket) == []
    assert [key for key in NESTED if nodes.get(1, f"{bucket}/{key}").status != 200] == []


@pytest.mark.nightly
@fixed_by("objects-below-objects", own=True)
def test_healing_a_new_drive_includes_objects_whose_prefix_is_also_an_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, NESTED)
    nodes.stop(3)
    shutil.rmtree(nodes.drive(3))
    nodes.start(3)
    until("the heal of the drive", nodes.file(3, f"{bucket}/b/xl.meta").exists, 120)
    assert eventually(lambda: not differing(nodes, bucket), 15)


@pytest.mark.nightly
@fixed_by("objects-below-objects", environment=FAST_SCANNER)
def test_bucket_usage_counts_objects_whose_prefix_is_also_an_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, NESTED)

    def counted() -> int:
        usage = json.loads(must(nodes.get(1, "/minio/admin/v3/datausageinfo")).body)
        return (usage.get("bucketsUsageInfo") or {}).get(bucket[1:], {}).get("objectsCount", 0)

    until("the scanner", counted, 150)
    assert eventually(lambda: counted() == len(NESTED), 60), counted()


@fixed_by("expire-exact-key")
def test_lifecycle_expiry_of_an_object_keeps_objects_that_have_its_key_as_prefix(
    nodes: Nodes,
) -> None:
    bucket = nodes.bucket(versioned=True)
    for _version in range(2):
        must(nodes.put(1, f"{bucket}/report", b"old", x_amz_tagging="old=yes", **LONG_AGO))
    fill(nodes, bucket, ["report/page"])
    must(nodes.set(1, bucket, "lifecycle", EXPIRE_TAGGED))

    def versions() -> list[str]:
        """List the object versions. Listing also applies lifecycle rules, so tests need not wait for MinIO's scanner."""
        return must(nodes.get(1, bucket, versions="")).all("Key")

    until("the expiry", lambda: "report" not in versions())
    assert nodes.get(1, f"{bucket}/report/page").status == 200


@pytest.mark.nightly
@fixed_by("expire-exact-key", environment=NO_SCANNER)
def test_lifecycle_expiry_keeps_a_version_written_after_the_expiry_was_queued(nodes: Nodes) -> None:
    """The test locks the object. The lifecycle expiry and a new PUT then both queue for that lock."""
    bucket = nodes.bucket(versioned=True)
    keys = [f"{bucket}/{number}" for number in range(10)]
    for key in keys:
        must(nodes.put(1, key, b"old", x_amz_tagging="old=yes", **LONG_AGO))
    locks = [nodes.hold_lock(key) for key in keys]
    must(nodes.set(1, bucket, "lifecycle", EXPIRE_TAGGED))
    must(nodes.get(1, bucket, versions=""))
    with ThreadPoolExecutor(len(keys)) as pool:
        puts = [pool.submit(nodes.put, 2, key, b"new") for key in keys]
        for lock in locks:
            lock.close()
    for put in puts:
        must(put.result())
    assert not eventually(lambda: len(listed(nodes, bucket)) < len(keys), 5)


@fixed_by("expire-exact-key")
def test_batch_expiry_of_an_object_keeps_objects_that_have_its_key_as_prefix(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    fill(nodes, bucket, ["report", "report", "report/page"])
    rule = {"type": "object", "name": "report", "purge": {"retainVersions": 0}}
    job = {"expire": {"apiVersion": "v1", "bucket": bucket[1:], "rules": [rule]}}
    must(nodes.request(1, "POST", "/minio/admin/v3/start-job", body=json.dumps(job).encode()))
    until("the expiry", lambda: "report" not in nodes.get(1, bucket, versions="").all("Key"))
    assert nodes.get(1, f"{bucket}/report/page").status == 200


@pytest.mark.nightly
@fixed_by("expire-exact-key", pools=2)
def test_pool_decommission_moves_objects_whose_prefix_is_also_an_object(nodes: Nodes) -> None:
    keys = sorted(f"{number}{below}" for number in range(20) for below in ("", "/b", "/b/c/"))
    buckets = [nodes.bucket(), nodes.bucket(versioned=True)]
    for bucket in buckets:
        fill(nodes, bucket, keys, b"")
    decommission(nodes)
    for bucket in buckets:
        assert [key for key in keys if nodes.get(1, f"{bucket}/{key}").status != 200] == []
        assert list(nodes.directory.glob(f"pool1-*{bucket}/**/xl.meta")) == []


@pytest.mark.nightly
@fixed_by("verified-moves", pools=2)
def test_pool_decommission_keeps_object_tags_and_the_expires_header(nodes: Nodes) -> None:
    bucket, expires = nodes.bucket(), "Tue, 01 Jan 2030 00:00:00 GMT"
    headers = {"x-amz-tagging": "tag=kept", "expires": expires}
    keys = [f"{bucket}/{number}" for number in range(24)]
    for key in keys[::2]:
        must(nodes.request(1, "PUT", key, None, headers, b"x"))
    for key in keys[1::2]:
        upload = must(nodes.request(1, "POST", key, {"uploads": ""}, headers)).one("UploadId")
        must(nodes.upload_part(1, key, upload, 1, b"x"))
        must(nodes.complete_upload(1, key, upload, hashlib.md5(b"x").hexdigest()))
    decommission(nodes)
    for key in keys:
        assert nodes.get(1, key, tagging="").one("Value") == "kept"
        assert nodes.get(1, key).headers.get("expires") == expires


@fixed_by("deleted-bucket-stays-deleted")
def test_bucket_deleted_during_an_outage_stays_deleted(nodes: Nodes) -> None:
    deleted, again = nodes.bucket(), nodes.bucket()
    for bucket in (deleted, again):
        fill(nodes, bucket, ["old"])
    nodes.kill(3)
    for bucket in (deleted, again):
        must(nodes.request(1, "DELETE", bucket, None, FORCE))
    must(nodes.put(1, again, b""))
    created = nodes.bucket()
    nodes.start(3)
    assert deleted not in bucket_names(nodes, 3)
    nodes.await_repairs()
    nodes.kill(1)
    assert nodes.list(2, deleted).one("Code") == "NoSuchBucket"
    assert listed(nodes, again) == listed(nodes, created) == []
    assert {deleted, again, created} & set(bucket_names(nodes, 2)) == {again, created}


@pytest.mark.nightly
@fixed_by("deleted-bucket-stays-deleted", own=True)
def test_bucket_requests_get_503_if_one_node_is_down_and_the_other_two_disagree(
    nodes: Nodes,
) -> None:
    created, deleted, equal = nodes.bucket(), nodes.bucket(), nodes.bucket()
    with missed(nodes, deleted, 3):
        must(nodes.delete(1, deleted))
    nodes.kill(1)
    shutil.rmtree(nodes.file(3, created))
    for bucket in (created, deleted):
        for method, headers in (("HEAD", {}), ("GET", {}), ("PUT", {}), ("DELETE", FORCE)):
            assert nodes.request(2, method, bucket, None, headers).status == 503, (bucket, method)
    assert {created, deleted, equal} & set(bucket_names(nodes, 2)) == {created, equal}
    for _attempt in range(10):
        assert nodes.get(2, f"{created}/key").one("Code") != "NoSuchBucket"
    assert nodes.request(2, "HEAD", equal).status == 200
    assert nodes.request(2, "HEAD", "/never-made").status == 404
    nodes.start(1)
    assert {created, deleted} & set(bucket_names(nodes, 2)) == {created}
    assert eventually(lambda: nodes.file(3, created).exists(), 30)
    assert eventually(lambda: not nodes.file(3, deleted).exists(), 30)


@pytest.mark.nightly
@fixed_by("deleted-bucket-stays-deleted")
def test_concurrent_put_object_and_delete_bucket_never_both_succeed(nodes: Nodes) -> None:
    seen = Counter[tuple[int, int]]()
    for number in range(100):
        bucket = nodes.bucket()
        both = (2, "PUT", f"{bucket}/key", None, None, b"x"), (1, "DELETE", bucket)
        sent = {}
        for request in both if number % 2 else both[::-1]:
            sent[request[1]] = nodes.send(*request)
            time.sleep(number % 10 / 2000)
        seen[receive(sent["PUT"]).status, receive(sent["DELETE"]).status] += 1
    assert (200, 204) not in seen, seen


@fixed_by("deleted-bucket-stays-deleted", passes_unpatched=True)
def test_automatic_repair_does_not_delete_a_non_minio_directory_on_a_drive(nodes: Nodes) -> None:
    foreign = nodes.file(1, "/operators-notes/file")
    foreign.parent.mkdir()
    foreign.touch()
    bucket = nodes.bucket()
    fill(nodes, bucket, ["key"])
    # Let pending repairs finish first. They never could after the test has deleted two of the
    # object's three shards.
    nodes.await_repairs()
    for node in (2, 3):
        shutil.rmtree(nodes.file(node, bucket))
    assert {"/operators-notes", bucket} & set(bucket_names(nodes, 1)) == set()
    nodes.await_repairs()
    assert foreign.exists()
    assert nodes.file(1, f"{bucket}/key/xl.meta").exists()
    for path in (foreign.parent, nodes.file(1, bucket)):
        shutil.rmtree(path)


@pytest.mark.nightly
@fixed_by("deleted-bucket-stays-deleted", count=4, drives=2, pools=2)
def test_buckets_created_or_deleted_during_an_outage_are_synced_to_all_drives_of_two_pools(
    nodes: Nodes,
) -> None:
    deleted = nodes.bucket()
    fill(nodes, deleted, [f"old-{number}" for number in range(8)])
    nodes.kill(3)
    must(nodes.request(1, "DELETE", deleted, None, FORCE))
    created = nodes.bucket()
    nodes.start(3)
    nodes.await_repairs()
    assert list(nodes.directory.glob(f"pool*{deleted}")) == []
    assert len(list(nodes.directory.glob(f"pool*{created}"))) == 16


@pytest.mark.nightly
@fixed_by("random-call-ids", environment=NO_SCANNER)
def test_abandoned_listings_on_one_node_do_not_fail_requests_on_another(nodes: Nodes) -> None:
    """On unpatched MinIO, cancelling an internode call can abort an unrelated one.

    Both ends of a connection count their call IDs from 1, so the IDs can collide.
    """
    bucket, written = nodes.bucket(), nodes.bucket()
    fill(nodes, bucket, [f"{number}/key" for number in range(40)])

    def ask(node: int) -> list[int]:
        with nodes.send(node, "GET", bucket):
            time.sleep(random.uniform(0, 0.05))
        write = nodes.put(node, f"{written}/{uuid.uuid4()}", b"x")
        return [write.status, nodes.list(node, bucket).status]

    # Alternate which node gets more requests, so that the two nodes' call IDs collide repeatedly.
    order = [node for turn in range(2, 8) for node in [2, 3, 2 + turn % 2] * 2**turn]
    # A collision is a matter of chance. Each restart resets the IDs.
    for _attempt in range(3):
        nodes.stop(*nodes.processes)
        nodes.start(2, 3)
        with ThreadPoolExecutor(24) as pool:
            statuses = Counter(status for found in pool.map(ask, order) for status in found)
        assert set(statuses) == {200}, statuses
