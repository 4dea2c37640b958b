# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients keep writing and listing while a decommission empties a pool."""

from __future__ import annotations

import base64
import contextlib
import itertools
import json
import time
from concurrent.futures import ThreadPoolExecutor, wait

import pytest

from tests.server.regression.background.driver import crc32
from tests.server.regression.test_integrity_listings import decommission
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import SetupError, eventually, until

POOLS = {"fails_on": "1.3.0", "pools": 2, "environment": NO_SCANNER}
# MinIO picks a pool at random. So many keys all avoid the first pool once in a million runs.
KEYS = [f"{number:02}" for number in range(20)]


def in_first_pool(nodes, bucket):
    return sorted({meta.parent.name for meta in nodes.directory.glob(f"pool1-*{bucket}/*/xl.meta")})


def filled(nodes, keys=KEYS, versioned=False, body=b"x"):
    bucket = nodes.bucket(versioned)
    for key in keys:
        must(nodes.put(1, f"{bucket}/{key}", body, x_amz_checksum_crc32=crc32(body)))
    return bucket


@contextlib.contextmanager
def paused_decommission(nodes, bucket):
    """Hold the move at the bucket's first key. Yield the other keys of the pool, and the lock."""
    first, *others = in_first_pool(nodes, bucket)

    def started():
        pools = json.loads(must(nodes.get(2, "/minio/admin/v3/pools/list")).body)
        return pools[0]["decommissionInfo"]["startSize"]

    with ThreadPoolExecutor() as threads:
        with nodes.hold_lock(f"{bucket}/{first}") as lock:
            running = threads.submit(decommission, nodes)
            until("the start of the decommission", started)
            yield others, lock
        running.result()


@fixed_by("verified-moves", **POOLS)
def test_multipart_uploads_outlive_the_decommission_of_their_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    uploads = {f"{bucket}/{key}": nodes.begin_upload(1, f"{bucket}/{key}") for key in KEYS}
    decommission(nodes)
    for path, upload in uploads.items():
        part = nodes.upload_part(2, path, upload, 1, PROBE)
        assert part.status == 200, part.body
        assert nodes.complete_upload(3, path, upload, part.etag).status == 200
        assert in_first_pool(nodes, bucket) == []
        assert nodes.complete_upload(1, path, upload, part.etag).status == 200
        assert nodes.get(1, path).body == PROBE
    assert nodes.get(1, bucket, versions="").all("Key") == KEYS


@pytest.mark.nightly
@fixed_by("verified-moves", **POOLS)
def test_slow_put_leaves_nothing_in_a_decommissioned_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    puts = [
        nodes.send(2, "PUT", f"{bucket}/{key}", None, headers, PROBE, only=1)
        for key, headers in zip(KEYS, itertools.cycle([{}, {"If-None-Match": "*"}]))
    ]
    nodes.await_lock(f"{bucket}/{KEYS[1]}")
    with ThreadPoolExecutor() as threads:
        running, sent = threads.submit(decommission, nodes), 1
        while wait([running], 1).not_done:
            sent += min(put.send(PROBE[:1]) for put in puts)
        running.result()
    for put in puts:
        put.sendall(PROBE[sent:])
        assert (response := receive(put, "PUT")).status == 200, response.body
    assert in_first_pool(nodes, bucket) == []
    assert {nodes.get(1, f"{bucket}/{key}").body for key in KEYS} == {PROBE}


@pytest.mark.nightly
@fixed_by("verified-moves", **POOLS)
def test_bulk_delete_adds_one_marker_to_a_key_in_two_pools(nodes: Nodes) -> None:
    bucket = filled(nodes, versioned=True)
    with paused_decommission(nodes, bucket) as (keys, _lock):
        for key in keys:
            must(nodes.put(2, f"{bucket}/{key}", b"in the second pool"))
        deleted = must(nodes.delete_all(1, bucket, [(key, "") for key in keys]))
    assert nodes.list(2, bucket).all("Key") == sorted(set(KEYS) - set(keys))
    must(nodes.delete_all(1, bucket, zip(deleted.all("Key"), deleted.all("DeleteMarkerVersionId"))))
    assert nodes.list(2, bucket).all("Key") == KEYS


@pytest.mark.nightly
@fixed_by("verified-moves", **POOLS)
def test_metadata_can_be_replaced_while_the_object_waits_for_its_move(nodes: Nodes) -> None:
    """Only a copy of an object with a checksum keeps its data."""
    bucket = filled(nodes, body=PROBE)
    change = {"x_amz_metadata_directive": "REPLACE", "x_amz_meta_state": "new"}
    with paused_decommission(nodes, bucket) as (keys, _lock):
        for path in (f"{bucket}/{key}" for key in keys):
            assert nodes.put(2, path, b"", x_amz_copy_source=path, **change).status == 200
    for key in keys:
        got = nodes.get(3, f"{bucket}/{key}")
        assert (got.body, got.headers["x-amz-meta-state"]) == (PROBE, "new")


@pytest.mark.nightly
@fixed_by("verified-moves", **POOLS)
def test_heal_repairs_the_pool_that_is_being_decommissioned(nodes: Nodes) -> None:
    bucket, other = filled(nodes), filled(nodes)
    with paused_decommission(nodes, min(bucket, other)):
        later = max(bucket, other)
        lost = nodes.file(3, f"{later}/{in_first_pool(nodes, later)[0]}/xl.meta")
        lost.unlink()
        nodes.heal(later)
        assert eventually(lost.exists, 5)


@pytest.mark.nightly
@fixed_by("verified-moves", passes_unpatched=True, **POOLS)
def test_page_is_full_although_markers_in_another_pool_hide_keys(nodes: Nodes) -> None:
    keys = [f"{number:02}" for number in range(60)]
    bucket = filled(nodes, keys, versioned=True)
    with paused_decommission(nodes, bucket) as (waiting, _lock):
        for key in keys:
            if key > waiting[0] and key != waiting[-1]:
                must(nodes.put(2, f"{bucket}/{key}", b"in the second pool"))
                must(nodes.delete_all(2, bucket, [(key, "")]))
        page = nodes.list(3, bucket, **{"max-keys": "1", "start-after": waiting[0]})
        assert page.all("Key") == waiting[-1:]


@pytest.mark.nightly
@fixed_by("verified-moves", **POOLS)
def test_listing_misses_no_key_that_leaves_a_slow_pool(nodes: Nodes) -> None:
    bucket = filled(nodes)
    with paused_decommission(nodes, bucket) as (_keys, lock):
        until(
            "the mover",
            lambda: (
                not any(nodes.directory.glob(f"pool1-*/.minio.sys/buckets{bucket}/.metadata.bin"))
            ),
        )
        time.sleep(5)  # The mover reads its list.
        # Empty folders slow down the walk of the first pool.
        for node, number in itertools.product(nodes.all, range(2000)):
            nodes.file(node, f"{bucket}/-{number}").mkdir()
        lock.close()
        for _listing in range(100):
            assert must(nodes.list(2, bucket)).all("Key") == KEYS
            if not in_first_pool(nodes, bucket):
                break


@pytest.mark.nightly
@fixed_by("verified-moves", passes_unpatched=True, **POOLS)
def test_pages_have_each_key_once_while_keys_move(nodes: Nodes) -> None:
    keys = [f"{number:03}" for number in range(600)]
    bucket, client, listings = filled(nodes, keys), nodes.s3(2), 0
    with ThreadPoolExecutor() as threads:
        running = threads.submit(decommission, nodes)
        while not running.done():
            size = {"PageSize": (1000, 70)[listings % 2]}
            pages = client.get_paginator("list_objects_v2").paginate(
                Bucket=bucket[1:], PaginationConfig=size
            )
            assert list(pages.search("Contents[].Key")) == keys
            listings += 1
        running.result()
    assert listings > 1


@pytest.mark.nightly
@fixed_by("verified-moves", passes_unpatched=True, **POOLS)
def test_bucket_does_not_count_as_empty_while_its_first_keys_are_deleted(nodes: Nodes) -> None:
    keys = [f"{number:03}" for number in range(150)]
    bucket = filled(nodes, [*keys, "kept"])
    decommission(nodes)
    with ThreadPoolExecutor(3) as threads:
        deletes = [threads.submit(nodes.delete, 1, f"{bucket}/{key}") for key in keys]
        while not deletes[-1].done():
            assert nodes.delete(2, bucket).status == 409
    assert nodes.list(3, bucket).all("Key") == ["kept"]


@fixed_by("verified-moves", **POOLS | {"fails_on": "1.4.0"})
def test_client_neither_sees_nor_completes_the_upload_of_a_move(nodes: Nodes) -> None:
    """The moving node dies, and leaves its upload. Its ID is read from the drives."""
    bucket, s3, part = nodes.bucket(locked=True), nodes.s3(), bytes(5 << 20)
    lock = {"ObjectLockMode": "COMPLIANCE", "ObjectLockRetainUntilDate": "2090-01-01T00:00:00Z"}
    while not in_first_pool(nodes, bucket):
        path = f"{bucket}/{(key := str(time.time_ns()))}"
        upload = s3.create_multipart_upload(Bucket=bucket[1:], Key=key, **lock)["UploadId"]
        etags = [must(nodes.upload_part(1, path, upload, n, part)).etag for n in range(1, 9)]
        version = must(nodes.complete_upload(1, path, upload, *etags)).version
    pool = json.loads(must(nodes.get(1, "/minio/admin/v3/pools/list")).body)[0]["cmdline"]
    must(nodes.request(1, "POST", "/minio/admin/v3/pools/decommission", {"pool": pool}))
    uploads, deadline = nodes.drive(2, pool=2) / ".minio.sys/multipart", time.monotonic() + 90
    while not (parts := list(uploads.glob("*/*/*/part.2"))):
        if time.monotonic() > deadline:
            raise SetupError("the move was not seen")
        time.sleep(0.01)
    nodes.kill(1)
    until("the other nodes", lambda: nodes.request(2, "HEAD", path).status == 200)

    assert must(nodes.get(2, bucket, uploads="", prefix=key)).all("UploadId") == []
    upload = (
        base64.urlsafe_b64encode(f"id.{parts[0].parents[1].name}".encode()).decode().rstrip("=")
    )
    etag = nodes.upload_part(2, path, upload, 1, b"other").etag
    assert nodes.complete_upload(2, path, upload, etag).one("Code") == "NoSuchUpload"
    assert nodes.get(2, path, versionId=version).body == part * 8
