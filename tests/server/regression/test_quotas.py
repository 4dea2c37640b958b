# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: a quota counts each write and delete at once, on all nodes."""

from __future__ import annotations

import hashlib
import json
import random
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.server.regression.ways import ADMIN, JOB_FAILED, WAYS, Write
from tests.support.builds import released
from tests.support.drives import fill, injected
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
OLD, NEW = {"fails_on": "1.5.0"}, {"fails_on": "2.0.0"}
KB, MIB = 1000, 1 << 20
PART = bytes(5 * MIB)
PART_ETAG = hashlib.md5(PART, usedforsecurity=False).hexdigest()
# What a node has seen of the others is at most this many seconds old.
LAG = 1


def limit(nodes: Nodes, bucket: str, size: int) -> str:
    body = json.dumps({"size": size, "quota": size, "quotatype": "hard"}).encode()
    must(nodes.request(1, "PUT", f"{ADMIN}/set-bucket-quota", {"bucket": bucket[1:]}, body=body))
    return bucket


def used(nodes: Nodes, bucket: str) -> int:
    pages = (
        nodes.s3(min(nodes.processes))
        .get_paginator("list_object_versions")
        .paginate(Bucket=bucket[1:])
    )
    return sum(version["Size"] for page in pages for version in page.get("Versions", ()))


def room_is(nodes: Nodes, bucket: str, size: int, node: int = 2) -> bool:
    """Whether the bucket takes exactly this many bytes more."""
    path = f"{bucket}/measure"
    if (over := nodes.put(node, path, bytes(size + 1))).status == 200:
        must(nodes.delete(node, path, versionId=over.version or "null"))
        return False
    if (exact := nodes.put(node, path, bytes(size))).status == 200:
        must(nodes.delete(node, path, versionId=exact.version or "null"))
    return (over.one("Code"), exact.status) == ("XMinioAdminBucketQuotaExceeded", 200)


@fixed_by("exact-quotas", **OLD)
def test_each_way_to_write_fills_the_quota_and_then_is_refused(nodes: Nodes) -> None:
    body, sources, found = bytes(100 * KB), nodes.bucket(versioned=True), {}
    for name, way in WAYS.items():
        bucket = limit(nodes, nodes.bucket(versioned=True), 250 * KB)
        must(nodes.put(1, f"{bucket}/{name}", body))
        statuses = [
            way(
                Write(
                    nodes,
                    bucket,
                    name,
                    body,
                    nodes.bucket(versioned=True) if "batch" in name else sources,
                )
            )
            for _ in range(2)
        ]
        found[name] = statuses, used(nodes, bucket)
    assert found == {
        name: ([200, JOB_FAILED if "batch" in name else 400], 200 * KB) for name in WAYS
    }


def send_parts(nodes: Nodes, path: str, upload: str, count: int) -> list[int]:
    """Send parts of 5 MiB, each through the next node, and return their statuses."""
    return [
        nodes.upload_part(1 + number % 3, path, upload, number, PART).status
        for number in range(1, count + 1)
    ]


@fixed_by("exact-quotas", **NEW)
def test_upload_is_refused_at_the_first_part_that_cannot_fit(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 16 * MIB)
    must(nodes.put(1, f"{bucket}/stored", bytes(4 * MIB)))
    time.sleep(LAG)  # Until then, each node takes a part for its share of an empty bucket.
    upload = nodes.begin_upload(1, path := f"{bucket}/large")
    assert send_parts(nodes, path, upload, 3) == [200, 200, 400]
    # A client retries a part through any node.
    assert [nodes.upload_part(node, path, upload, 1, PART).status for node in nodes.all] == [
        200
    ] * 3
    assert room_is(nodes, bucket, 12 * MIB)
    assert nodes.complete_upload(3, path, upload, PART_ETAG, PART_ETAG).status == 200
    assert room_is(nodes, bucket, 2 * MIB)


@fixed_by("exact-quotas", **OLD)
def test_unfinished_uploads_together_stay_below_the_quota(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 16 * MIB)
    first, second = ((f"{bucket}/{key}", nodes.begin_upload(1, f"{bucket}/{key}")) for key in "ab")
    assert send_parts(nodes, *first, 2) + send_parts(nodes, *second, 2) == [200, 200, 200, 400]
    must(nodes.delete(3, first[0], uploadId=first[1]))
    assert send_parts(nodes, *second, 3) == [200] * 3


@fixed_by("exact-quotas", **NEW)
def test_abandoned_upload_does_not_block_its_retry(nodes: Nodes) -> None:
    path = f"{limit(nodes, nodes.bucket(), 16 * MIB)}/key"
    attempts = [send_parts(nodes, path, nodes.begin_upload(1, path), count) for count in (2, 3, 2)]
    assert attempts == [[200, 200], [200, 200, 200], [200, 400]]


@fixed_by("exact-quotas", **NEW)
def test_parallel_overwrites_in_parts_need_room_only_for_their_growth(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 21 * MIB)
    uploads = {path: nodes.begin_upload(1, path) for path in (f"{bucket}/a", f"{bucket}/b")}
    for path in uploads:
        must(nodes.put(1, path, PART * 2))
    assert [send_parts(nodes, *upload, 2) for upload in uploads.items()] == [[200, 200]] * 2
    assert room_is(nodes, bucket, MIB)
    for path, upload in uploads.items():
        assert nodes.complete_upload(2, path, upload, PART_ETAG, PART_ETAG).status == 200


@fixed_by("exact-quotas", **NEW)
def test_uploads_that_fill_the_quota_complete_side_by_side(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 3 * len(PART))

    def upload(node: int, pause: float) -> int:
        upload = nodes.begin_upload(node, path := f"{bucket}/{node}")
        sent = nodes.upload_part(node, path, upload, 1, PART)
        together.wait()
        time.sleep(pause * node)
        return max(sent.status, nodes.complete_upload(node, path, upload, PART_ETAG).status)

    together = threading.Barrier(3, timeout=60)
    with ThreadPoolExecutor(3) as pool:
        for turn in range(15):
            assert list(pool.map(upload, nodes.all, [0.004 * (turn % 5)] * 3)) == [200] * 3
            must(nodes.delete_all(1, bucket, [(str(node), "") for node in nodes.all]))


@fixed_by("exact-quotas", **NEW)
def test_write_waits_for_a_slow_commit_and_is_refused_only_without_room(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 300 * KB)
    for name, size, status in (("fits", 100 * KB, 200), ("too-large", 100 * KB + 1, 400)):
        # Two drives have the version, and its commit still runs.
        with (
            injected(
                nodes,
                3,
                "mkdirat,renameat,renameat2:delay_enter=4s",
                nodes.file(3, f"{bucket}/slow"),
            ),
            ThreadPoolExecutor() as pool,
        ):
            running = pool.submit(nodes.put, 1, f"{bucket}/slow", bytes(200 * KB))
            until("the commit", nodes.file(1, f"{bucket}/slow/xl.meta").exists)
            assert nodes.put(2, f"{bucket}/{name}", bytes(size)).status == status
            must(running.result())
        must(nodes.delete_all(1, bucket, [("slow", ""), (name, "")]))


@fixed_by("exact-quotas", **NEW)
def test_unlisted_upload_of_a_replica_takes_no_room(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 12 * MIB)
    path, replica = f"{bucket}/key", {"x-minio-source-etag": "0" * 32}
    for _attempt in range(2):
        begun = must(nodes.request(1, "POST", path, {"uploads": ""}, replica))
        assert send_parts(nodes, path, begun.one("UploadId"), 2) == [200, 200]
    assert nodes.get(1, bucket, uploads="").all("UploadId") == []
    assert room_is(nodes, bucket, 12 * MIB)
    assert send_parts(nodes, path, nodes.begin_upload(1, path), 3) == [200, 200, 400]


@fixed_by("exact-quotas", **NEW)
def test_new_bucket_does_not_pay_for_the_parts_of_its_predecessor(nodes: Nodes) -> None:
    path = f"{(bucket := nodes.bucket())}/key"
    for _life in range(2):
        limit(nodes, bucket, 12 * MIB)
        assert send_parts(nodes, path, nodes.begin_upload(1, path), 3) == [200, 200, 400]
        must(nodes.delete(1, bucket))
        must(nodes.put(1, bucket, b""))


@fixed_by("exact-quotas", **NEW)
def test_delete_frees_its_room_before_it_is_replicated(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = limit(nodes, replicate(nodes, site), 100 * KB)
        version = must(nodes.put(1, f"{bucket}/key", bytes(90 * KB))).version
        until("the replica", lambda: site.get(1, f"{bucket}/key").status == 200)
        site.kill(1)
        must(nodes.delete(1, f"{bucket}/key", versionId=version))
        assert room_is(nodes, bucket, 100 * KB)


@fixed_by("exact-quotas", **OLD)
def test_completion_is_refused_until_the_file_fits(nodes: Nodes) -> None:
    path = f"{(bucket := nodes.bucket())}/large"
    upload = nodes.begin_upload(1, path)
    etags = [must(nodes.upload_part(1, path, upload, n, bytes(5 * MIB))).etag for n in (1, 2)]
    limit(nodes, bucket, 8 * MIB)
    assert nodes.complete_upload(2, path, upload, *etags).status == 400
    limit(nodes, bucket, 10 * MIB)
    assert nodes.complete_upload(2, path, upload, *etags).status == 200


@pytest.mark.parametrize("size", [20 * KB, 900 * KB])
@fixed_by("exact-quotas", **OLD)
def test_burst_over_all_nodes_stops_at_the_quota(nodes: Nodes, size: int) -> None:
    quota = 2000 * KB
    bucket = limit(nodes, nodes.bucket(), quota)

    def put(number: int) -> tuple[int, float]:
        return nodes.put(1 + number % 3, f"{bucket}/{number}", bytes(size)).status, time.monotonic()

    with ThreadPoolExecutor(12) as pool:
        answers = list(pool.map(put, range(max(12, 3 * quota // size))))
    assert {status for status, _time in answers} == {200, 400}
    taken = sorted(when for status, when in answers if status == 200)
    print(f"{used(nodes, bucket)} of {quota} bytes")
    assert quota - size < used(nodes, bucket) < quota * 5 / 3
    assert taken[-1] - taken[quota // size - 1] < LAG


@pytest.mark.parametrize("versioned", [False, True], ids=["plain", "versioned"])
@fixed_by("exact-quotas", **OLD)
def test_room_is_exact_after_each_change(nodes: Nodes, versioned: bool) -> None:
    rng, quota = random.Random(5), 3000 * KB
    bucket = limit(nodes, nodes.bucket(versioned=versioned), quota)
    keys = ["a", "a/b", "folder/", "c/d"]

    def stored() -> list[tuple[str, str]]:
        listed = nodes.s3().list_object_versions(Bucket=bucket[1:]).get("Versions", ())
        return [(version["Key"], version["VersionId"]) for version in listed]

    def put() -> None:
        for key in rng.sample(keys, 3):
            size = 0 if key.endswith("/") else rng.choice((10, 4 * KB, 200 * KB))
            must(nodes.put(rng.choice(nodes.all), f"{bucket}/{key}", bytes(size)))

    def delete_version() -> None:
        key, version = rng.choice(stored())
        must(nodes.delete(1, f"{bucket}/{key}", versionId=version))

    def expire() -> None:
        job = {"apiVersion": "v1", "bucket": bucket[1:], "rules": [{"type": "object"}]}
        must(
            nodes.request(
                1, "POST", f"{ADMIN}/start-job", body=json.dumps({"expire": job}).encode()
            )
        )
        until("the expiry", lambda: not nodes.list(1, bucket).all("Key"))

    def force() -> None:
        must(nodes.put(1, f"{bucket}/c/d", bytes(KB)))
        must(nodes.request(1, "DELETE", f"{bucket}/c/", None, {"x-minio-force-delete": "true"}))

    for change in (
        *(put, lambda: must(nodes.delete(3, f"{bucket}/a")), delete_version, force, expire),
        lambda: must(nodes.delete_all(3, bucket, stored()[:3])),
    ):
        put()
        change()
        time.sleep(LAG)
        assert room_is(nodes, bucket, quota - used(nodes, bucket)), change


@fixed_by("exact-quotas", **OLD)
def test_full_bucket_takes_an_overwrite_and_an_upload_right_after_a_delete(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 100 * KB)
    must(nodes.put(1, f"{bucket}/first", bytes(90 * KB)))
    assert nodes.put(2, f"{bucket}/second", bytes(90 * KB)).status == 400
    assert nodes.put(3, f"{bucket}/first", bytes(100 * KB)).status == 200
    limit(nodes, bucket, 90 * KB)
    assert nodes.put(3, f"{bucket}/first", bytes(95 * KB)).status == 200
    must(nodes.delete(1, f"{bucket}/first"))
    assert nodes.put(2, f"{bucket}/second", bytes(90 * KB)).status == 200


@fixed_by("exact-quotas", **OLD)
def test_new_quota_counts_a_bucket_that_clients_are_changing(nodes: Nodes) -> None:
    bucket, quota = nodes.bucket(), 15_000 * KB
    fill(nodes, bucket, range(12_000))
    deadline = time.monotonic() + 6

    def churn(node: int) -> None:
        rng = random.Random(node)
        while time.monotonic() < deadline:
            number = rng.randrange(4000) * 3 + node - 1
            path = f"{bucket}/stored/{number // 1000}/{number}"
            must(nodes.delete(node, path))
            must(nodes.put(node, path + rng.choice(("", "-new")), bytes(rng.randrange(2000))))

    with ThreadPoolExecutor(3) as pool:
        clients = pool.map(churn, nodes.all)
        time.sleep(0.5)
        limit(nodes, bucket, quota)
        list(clients)
    room = quota - used(nodes, bucket)
    assert eventually(lambda: room_is(nodes, bucket, room), 30)


@fixed_by("exact-quotas", environment=NO_SCANNER, pools=2, **OLD)
def test_room_survives_an_outage_a_restart_and_a_new_bucket(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), 500 * KB)
    must(nodes.put(1, f"{bucket}/first", bytes(200 * KB)))
    nodes.kill(1)
    until("a write", lambda: nodes.put(3, f"{bucket}/second", bytes(200 * KB)).status == 200)
    assert room_is(nodes, bucket, 100 * KB)
    nodes.start(1)
    assert room_is(nodes, bucket, 100 * KB, node=1)
    nodes.restart()
    assert room_is(nodes, bucket, 100 * KB)
    limit(nodes, bucket, 0)
    must(nodes.delete(1, f"{bucket}/first"))
    assert room_is(nodes, limit(nodes, bucket, 500 * KB), 300 * KB)
    must(nodes.request(1, "DELETE", bucket, None, {"x-minio-force-delete": "true"}))
    must(nodes.put(1, bucket, b""))
    assert room_is(nodes, limit(nodes, bucket, 500 * KB), 500 * KB)


@fixed_by("exact-quotas", own=True, passes_unpatched=True)
def test_quota_counts_the_writes_of_an_older_node(nodes: Nodes) -> None:
    current = nodes.executable
    nodes.restart(released("1.5.0"))
    nodes.stop(2, 3)  # A node starts only beside another one of its build.
    nodes.executable = current
    nodes.start(2, 3)
    bucket = limit(nodes, nodes.bucket(), 500 * KB)
    must(nodes.put(1, f"{bucket}/first", bytes(200 * KB)))
    assert room_is(nodes, bucket, 300 * KB)


@fixed_by("exact-quotas", own=True, passes_unpatched=True)
def test_nodes_of_the_last_release_and_of_this_build_share_a_quota(nodes: Nodes) -> None:
    current = nodes.executable
    nodes.restart(released("2.0.0"))
    nodes.stop(2, 3)
    nodes.executable = current
    nodes.start(2, 3)
    bucket = limit(nodes, nodes.bucket(), 17 * MIB)
    upload = nodes.begin_upload(1, path := f"{bucket}/large")
    assert send_parts(nodes, path, upload, 4) == [200, 200, 200, 400]
    assert nodes.upload_part(1, path, upload, 4, PART).status == 400
    assert nodes.complete_upload(2, path, upload, *[PART_ETAG] * 3).status == 200
    assert all(room_is(nodes, bucket, 2 * MIB, node) for node in nodes.all)
