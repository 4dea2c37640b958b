# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: objects stay consistent during and after the outage of one node."""

from __future__ import annotations

import json
import os
import time
import uuid
from datetime import datetime, timedelta, timezone

import pytest

from tests.support.drives import differing, missed
from tests.support.integrity import fixed_by
from tests.support.load import repeating
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, Response, must
from tests.support.waiting import eventually, until


def protect(nodes: Nodes, key: str, version: str) -> dict[str, tuple[str, str]]:
    """Set tags, a legal hold and retention on an object. Return the XML element and value that a read of each should show."""
    date = (datetime.now(timezone.utc) + timedelta(days=1)).strftime("%Y-%m-%dT%H:%M:%SZ")
    retention = (
        f"<Retention><Mode>COMPLIANCE</Mode><RetainUntilDate>{date}</RetainUntilDate></Retention>"
    )
    bodies = {"tagging": TAGS % b"keep", "legal-hold": LEGAL_HOLD, "retention": retention.encode()}
    for what, body in bodies.items():
        must(nodes.set(2, key, what, body, versionId=version))
    return {
        "tagging": ("Value", "keep"),
        "legal-hold": ("Status", "ON"),
        "retention": ("Mode", "COMPLIANCE"),
    }


@fixed_by("locks-and-tags-by-majority")
def test_object_lock_and_tags_apply_even_if_one_drive_missed_the_update(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    for stale in nodes.all:
        key = f"{bucket}/missed-by-{stale}"
        version = must(nodes.put(2, key, b"evidence")).version
        with missed(nodes, key, stale):
            expected = protect(nodes, key, version)
        assert nodes.delete(stale, key, versionId=version).status != 204
        for what, (element, value) in expected.items():
            assert nodes.get(stale, key, versionId=version, **{what: ""}).one(element) == value


@fixed_by("locks-and-tags-by-majority")
def test_heal_updates_a_drive_that_has_outdated_object_lock_and_tags(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    key = f"{bucket}/key"
    version = must(nodes.put(2, key, b"evidence")).version
    with missed(nodes, key, 1):
        protect(nodes, key, version)
    nodes.heal(bucket)
    assert differing(nodes, bucket) == []
    assert nodes.get(1, key, **{"legal-hold": ""}).one("Status") == "ON"


@fixed_by("multipart-parts-by-majority")
def test_multipart_upload_ignores_an_outdated_copy_of_a_part_on_one_drive(nodes: Nodes) -> None:
    bucket, old, new = nodes.bucket(), os.urandom(1 << 20), os.urandom(1 << 20)
    # Upload several objects, so that the parity shard lands on different drives: MinIO picks that drive from the object's key.
    uploads = {key: nodes.begin_upload(1, key) for key in (f"{bucket}/{n}" for n in range(6))}
    for key, upload in uploads.items():
        must(nodes.upload_part(1, key, upload, 1, old))
    with missed(nodes, "/.minio.sys/multipart", 3):
        etags = {key: must(nodes.upload_part(1, key, uploads[key], 1, new)).etag for key in uploads}
    for key, upload in uploads.items():
        must(nodes.complete_upload(1, key, upload, etags[key]))
    wrong = [
        (node, key) for key in uploads for node in nodes.all if nodes.get(node, key).body != new
    ]
    assert wrong == []


@pytest.mark.nightly
@fixed_by("multipart-parts-by-majority")
def test_multipart_upload_that_spans_a_rolling_restart_ends_with_full_redundancy(
    nodes: Nodes,
) -> None:
    key = f"{nodes.bucket()}/key"
    upload, parts, etags = nodes.begin_upload(1, key), [], []
    for away in nodes.all:
        nodes.stop(away)
        parts.append(os.urandom(5 << 20))
        etags.append(must(nodes.upload_part(away % 3 + 1, key, upload, away, parts[-1])).etag)
        nodes.start(away)
        nodes.await_repairs()
    assert nodes.complete_upload(1, key, upload, *etags).status == 200
    nodes.await_repairs()
    assert differing(nodes, key) == []
    nodes.stop(1)
    intact = nodes.get(2, key).body == b"".join(parts)
    assert intact


@fixed_by("repair-journal")
def test_multipart_upload_completes_although_two_nodes_go_down_one_after_the_other(
    nodes: Nodes,
) -> None:
    """Node 1 misses the upload of the parts. It must get them by healing, because they are needed once node 2 goes down."""
    bucket = nodes.bucket()
    # The two parts of each upload. The second part's size varies, down to empty. The different keys also spread the parity over
    # all drives.
    contents = {
        f"{bucket}/{size}": [os.urandom((5 << 20) + 7), os.urandom(size)]
        for size in (0, 1, 1000, 1 << 20, (1 << 20) + 1)
    }
    replaced = f"{bucket}/1000"
    uploads = {replaced: nodes.begin_upload(1, replaced)}
    must(nodes.upload_part(1, replaced, uploads[replaced], 2, os.urandom(1000)))
    nodes.stop(1)
    uploads |= {key: nodes.begin_upload(2, key) for key in contents if key != replaced}
    etags = {
        key: [
            must(nodes.upload_part(number + 1, key, uploads[key], number, part)).etag
            for number, part in enumerate(parts, 1)
        ]
        for key, parts in contents.items()
    }
    nodes.start(1)
    nodes.await_repairs()
    nodes.stop(2)
    completed = {nodes.complete_upload(3, key, uploads[key], *etags[key]).status for key in uploads}
    assert completed == {200}
    wrong = [key for key, parts in contents.items() if nodes.get(1, key).body != b"".join(parts)]
    assert wrong == []


@fixed_by("silent-drive-no-guess")
def test_get_never_returns_stale_data_if_one_drive_is_offline_and_another_is_outdated(
    nodes: Nodes,
) -> None:
    buckets, first = [nodes.bucket(), nodes.bucket(versioned=True)], {}
    for bucket in buckets:
        first[bucket] = must(nodes.put(1, f"{bucket}/replaced", b"old")).etag
        must(nodes.put(1, f"{bucket}/deleted", b"old"))
        with missed(nodes, bucket, 3):
            must(nodes.put(1, f"{bucket}/created", b"new", if_none_match="*"))
            must(nodes.put(1, f"{bucket}/replaced", b"new", if_match=first[bucket]))
            must(nodes.delete(1, f"{bucket}/deleted"))
    nodes.kill(1)
    for bucket in buckets:
        for name in ("created", "replaced"):
            read = nodes.get(2, f"{bucket}/{name}")
            assert read.status == 503 or read.body == b"new", (name, read)
        assert nodes.get(2, f"{bucket}/deleted").status in (404, 503)
        assert nodes.put(2, f"{bucket}/created", b"x", if_none_match="*").status in (412, 503)
        assert nodes.put(2, f"{bucket}/replaced", b"x", if_match=first[bucket]).status in (412, 503)
    nodes.start(1)
    for bucket in buckets:
        assert [nodes.get(3, f"{bucket}/{name}").body for name in ("created", "replaced")] == [
            b"new"
        ] * 2


@fixed_by("silent-drive-no-guess")
def test_version_is_not_deleted_while_two_drives_disagree_on_its_legal_hold(nodes: Nodes) -> None:
    key = f"{nodes.bucket(locked=True)}/key"
    version = must(nodes.put(2, key, b"evidence")).version
    with missed(nodes, key, 1):
        must(nodes.set(2, key, "legal-hold", LEGAL_HOLD, versionId=version))
    nodes.kill(3)
    for query in ({"versionId": version}, {}):
        hold = nodes.get(1, key, **{"legal-hold": ""}, **query)
        assert hold.status == 503 or hold.one("Status") == "ON", hold
    # Node 1 missed the legal hold. Setting tags through it must not overwrite node 2's metadata,
    # which has the hold.
    nodes.set(1, key, "tagging", TAGS % b"later", versionId=version)
    assert nodes.delete(1, key, versionId=version).status != 204
    nodes.start(3)
    assert nodes.get(1, key, **{"legal-hold": ""}).one("Status") == "ON"


def serves_everything(nodes: Nodes, bucket: str, turn: int) -> None:
    """Assert that each type of S3 request succeeds on the two running nodes. `turn` is the number of the current outage, from 1."""
    one, other = nodes.processes
    kept, gone, now = f"{bucket}/kept", f"{bucket}/gone{turn}", b"%d" % turn

    def expect(response: Response, status: int, body: bytes | None = None) -> Response:
        assert response.status == status and body in (None, response.body), response
        return response

    for name in ("never", "never/below", *(f"gone{before}" for before in range(1, turn))):
        expect(nodes.get(one, f"{bucket}/{name}"), 404)
        expect(nodes.request(other, "HEAD", f"{bucket}/{name}"), 404)
    expect(nodes.get(one, kept, versionId="11111111-1111-4111-8111-111111111111"), 404)
    expect(nodes.set(one, f"{bucket}/never", "tagging", TAGS % now), 404)
    expect(nodes.put(one, f"{bucket}/never", b"x", if_match='"0"'), 404)
    expect(nodes.delete(one, f"{bucket}/absent{turn}"), 204)
    etag = expect(nodes.get(one, kept), 200, b"%d" % (turn - 1)).etag
    expect(nodes.put(one, kept, now, if_match=etag), 200)
    expect(nodes.put(other, kept, b"x", if_match=etag), 412)
    expect(nodes.set(one, kept, "tagging", TAGS % now), 200)
    expect(nodes.get(other, kept), 200, now)
    expect(nodes.put(one, gone, b"x", if_none_match="*"), 200)
    expect(nodes.delete(other, gone), 204)
    expect(nodes.get(one, gone), 404)
    copy, parts = f"{bucket}/copy", f"{bucket}/parts"
    expect(nodes.put(one, copy, b"", x_amz_copy_source=kept), 200)
    expect(
        nodes.put(one, copy, b"", x_amz_copy_source=copy, x_amz_metadata_directive="REPLACE"), 200
    )
    upload = nodes.begin_upload(one, parts)
    etag = expect(nodes.upload_part(other, parts, upload, 1, now), 200).etag
    expect(nodes.complete_upload(one, parts, upload, etag), 200)
    expect(nodes.get(other, parts), 200, now)
    expect(nodes.get(one, parts, uploadId=upload), 404)
    assert expect(nodes.list(one, bucket), 200).all("Key") == ["copy", "kept", "parts"]
    assert expect(nodes.list(one, bucket, prefix="never/"), 200).all("Key") == []
    expect(nodes.set(one, bucket, "tagging", TAGS % now), 200)
    expect(nodes.get(one, "/absent/key"), 404)
    expect(nodes.list(one, "/absent"), 404)
    expect(nodes.put(other, f"{nodes.bucket()}/key", now), 200)


@pytest.mark.nightly
@fixed_by("silent-drive-no-guess", passes_unpatched=True, own=True)
def test_common_s3_requests_succeed_while_any_one_node_is_down(nodes: Nodes) -> None:
    buckets = [nodes.bucket(), nodes.bucket(versioned=True)]
    for bucket in buckets:
        must(nodes.put(1, f"{bucket}/kept", b"0"))
    for away in nodes.all:
        nodes.await_repairs()
        nodes.kill(away)
        for bucket in buckets:
            serves_everything(nodes, bucket, away)
        nodes.start(away)


@pytest.mark.nightly
@fixed_by("connect-all-drives")
def test_first_write_through_a_restarted_node_reaches_all_drives(nodes: Nodes) -> None:
    """The test restarts each node in turn, because nodes reconnect differently depending on the order of their names."""
    bucket = nodes.bucket()
    for away in nodes.all * 2:
        key = f"{bucket}/{os.urandom(4).hex()}"
        nodes.stop(away)
        nodes.settle()
        nodes.start(away, wait=False)
        until("the first write", lambda: nodes.put(away, key, PROBE).status == 200)
        assert differing(nodes, key) == []
        nodes.settle()


@pytest.mark.parametrize("restarted", [False, pytest.param(True, marks=pytest.mark.nightly)])
@fixed_by("dead-node-locks")
def test_write_lock_held_by_a_killed_node_is_released_within_30_seconds(
    nodes: Nodes, restarted: bool
) -> None:
    """Unpatched MinIO keeps a dead node's lock for one to two minutes."""
    key = f"{nodes.bucket()}/key"
    # Take the object's write lock: a conditional PUT holds it until its body has arrived.
    with nodes.send(1, "PUT", key, None, {"If-None-Match": "*"}, b"never whole", only=1):
        nodes.await_lock(key)
        nodes.kill(1)
    if restarted:
        nodes.start(1)
    assert nodes.request(2, "PUT", key, body=b"next", timeout=30).status == 200


@pytest.mark.nightly
@fixed_by("dead-node-locks", own=True)
def test_node_that_resumes_after_a_freeze_releases_the_locks_of_timed_out_requests(
    nodes: Nodes,
) -> None:
    """Unpatched MinIO keeps such orphaned locks for one to two minutes. If another node fails in that time, the locked objects are unavailable."""
    bucket = nodes.bucket()

    def write(node: int) -> None:
        nodes.request(node, "PUT", f"{bucket}/{uuid.uuid4()}", body=b"x", timeout=1.5)

    def locked() -> list[str]:
        locks = must(nodes.get(1, "/minio/admin/v3/top/locks", stale="true", count="1000"))
        return [
            lock["resource"]
            for lock in json.loads(locks.body) or ()
            if lock["resource"].startswith(bucket[1:])
        ]

    with repeating(write, nodes.all * 4, pause=0.02):
        time.sleep(2)
        nodes.freeze(3)
        # Wait until the other nodes have closed their connections to the frozen node.
        time.sleep(33)
        nodes.thaw(3)
        time.sleep(3)
    assert eventually(lambda: not locked(), 40), locked()
