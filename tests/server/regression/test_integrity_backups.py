# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: the way to a backup site and back loses and revives nothing."""

from __future__ import annotations

import json
import os
import uuid
from typing import Any

import pytest

from tests.server.regression.background.driver import RETAIN_UNTIL
from tests.server.regression.ways import ADMIN, REPLICA
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import TAGS, VERSIONING, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
KMS = {"MINIO_KMS_SECRET_KEY": f"key:{'k' * 42}A="}
ONE: dict[str, Any] = {"count": 1, "drives": 2, "fails_on": "1.4.0", "environment": KMS}
COMPRESSION = ("admin", "config", "set", "s3", "compression", "enable=on", "allow_encryption=on")
LOCK = {"x_amz_object_lock_mode": "COMPLIANCE", "x_amz_object_lock_retain_until_date": RETAIN_UNTIL}


def start_pull(nodes: Nodes, source: str, target: str) -> str:
    login = {"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}
    job = {
        "apiVersion": "v1",
        "source": {
            "type": "minio",
            "bucket": source[1:],
            "endpoint": nodes.url(1),
            "credentials": login,
        },
        "target": {"type": "minio", "bucket": target[1:]},
        "flags": {"retry": {"attempts": 1, "delay": "10ms"}},
    }
    begun = nodes.request(
        1, "POST", f"{ADMIN}/start-job", body=json.dumps({"replicate": job}).encode()
    )
    assert begun.status == 200, begun.body
    return json.loads(begun.body)["id"]


def pull(nodes: Nodes, *arguments: str) -> bool:
    """Return whether the job is complete."""
    name = start_pull(nodes, *arguments)

    def status() -> Any:
        return json.loads(nodes.get(1, f"{ADMIN}/status-job", jobId=name).body).get(
            "LastMetric", {}
        )

    until("the job", lambda: any(map(status().get, ("complete", "failed"))), 60)
    return bool(status()["complete"])


@fixed_by("pull-by-key", **ONE)
def test_pull_keeps_the_order_of_versions_within_a_millisecond(nodes: Nodes) -> None:
    source, target = nodes.bucket(True), nodes.bucket(True)
    for number in range(8):
        dated = REPLICA | {"x-minio-source-mtime": f"2026-01-01T00:00:00.0001{number}Z"}
        dated |= {"x-minio-source-deletemarker": "true"} if number == 7 else {}
        method, body = ("DELETE", b"") if number == 7 else ("PUT", b"x")
        must(
            nodes.request(1, method, f"{source}/key", {"versionId": str(uuid.uuid4())}, dated, body)
        )
    assert pull(nodes, source, target)
    assert version_ids(nodes, target) == version_ids(nodes, source)
    assert nodes.get(1, f"{target}/key").status == 404


@fixed_by("pull-by-key", **ONE)
def test_pull_keeps_the_null_version_of_a_versioned_bucket(nodes: Nodes) -> None:
    source, target = nodes.bucket(), nodes.bucket()
    for bucket, body in ((target, b"own"), (source, b"pulled")):
        must(nodes.put(1, f"{bucket}/key", body))
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    assert pull(nodes, source, target) and pull(nodes, source, target)
    found = [
        nodes.get(1, f"{target}/key", versionId=one).body for one in version_ids(nodes, target)
    ]
    assert found == [b"pulled", b"own"]


@pytest.mark.parametrize("cipher", [{}, {"ServerSideEncryption": "aws:kms"}], ids=["plain", "kms"])
@fixed_by("pull-by-key", **ONE)
def test_pull_compresses_and_keeps_expires_and_parts_with_gaps(nodes: Nodes, cipher: Any) -> None:
    source, target = nodes.bucket(True), nodes.bucket(True)
    s3 = nodes.s3(request_checksum_calculation="when_required")
    parts = {1: b"a" * (5 << 20), 3: b"b" * (6 << 20), 7: b"end"}
    whole, where = b"".join(parts.values()), {"Bucket": source[1:], "Key": "parts.txt"}
    described = {"Expires": "2040-01-01", **cipher}
    where["UploadId"] = s3.create_multipart_upload(**where, **described)["UploadId"]
    done = [
        {
            "PartNumber": number,
            "ETag": s3.upload_part(**where, PartNumber=number, Body=body)["ETag"],
        }
        for number, body in parts.items()
    ]
    s3.complete_multipart_upload(**where, MultipartUpload={"Parts": done})
    s3.put_object(Bucket=source[1:], Key="single.txt", Body=whole, **described)
    nodes.mc(1, *COMPRESSION)
    assert pull(nodes, source, target)
    for key in ("parts.txt", "single.txt"):
        ours, theirs = (nodes.get(1, f"{bucket}/{key}") for bucket in (target, source))
        assert ours.body == whole
        for name in ("etag", "expires", "x-amz-server-side-encryption"):
            assert ours.headers.get(name) == theirs.headers.get(name)
        tail = nodes.request(1, "GET", f"{target}/{key}", None, {"range": "bytes=-5"})
        assert tail.body == b"bbend"
    assert sum(part.stat().st_size for part in nodes.file(1, target).rglob("part.*")) < 1 << 20


@fixed_by("pull-by-key", **ONE)
def test_description_of_a_pull_hides_the_secret_key(nodes: Nodes) -> None:
    name = start_pull(nodes, nodes.bucket(True), nodes.bucket(True))
    described = must(nodes.get(1, f"{ADMIN}/describe-job", jobId=name)).body.decode()
    assert "secretKey" in described and f"secretKey: {SECRET_KEY}" not in described


@fixed_by("replicate-old-markers", **ONE)
def test_new_rule_sends_old_delete_markers_unless_the_key_expires(nodes: Nodes) -> None:
    bucket = nodes.bucket(True)
    for key in ("deleted", "logs/expired"):
        must(nodes.put(1, f"{bucket}/{key}", b"x"))
        must(nodes.delete(1, f"{bucket}/{key}"))
    nodes.mc(1, "ilm", "rule", "add", "--prefix=logs/", "--expire-days=30", f"s3{bucket}")
    with other_site(nodes) as site:
        replicate(nodes, site, bucket, without="delete")
        assert eventually(
            lambda: version_ids(nodes, bucket)[:2] == version_ids(site, bucket)[:2], 30
        )
        until("the other key", lambda: len(version_ids(site, bucket)) >= 3)
        assert not eventually(lambda: site.list(1, bucket).all("Key") != ["logs/expired"], 2)


@fixed_by("replicate-old-markers", **ONE)
def test_delete_marker_that_arrives_first_is_a_replica(nodes: Nodes) -> None:
    key, same = f"{nodes.bucket(True)}/key", {"versionId": str(uuid.uuid4())}
    must(nodes.request(1, "DELETE", key, same, REPLICA | {"x-minio-source-deletemarker": "true"}))
    found = nodes.request(1, "HEAD", key, same).headers
    assert found.get("x-minio-replication-deletemarker-status") == "REPLICA"


@pytest.mark.parametrize("lost", ["*/part.1", "xl.meta"])
@fixed_by("replica-repairs-damage", **ONE | {"environment": {"MINIO_KEEP_VERSIONS": "on"}})
def test_replica_replaces_a_locked_version_only_if_no_drive_has_it(nodes: Nodes, lost: str) -> None:
    key, body = f"{nodes.bucket(locked=True)}/key", os.urandom(1 << 20)
    same = {"versionId": str(uuid.uuid4())}
    locked = REPLICA | {name.replace("_", "-"): value for name, value in LOCK.items()}
    must(nodes.request(1, "PUT", key, same, locked, body))
    files = [next((nodes.drive(1, drive) / key[1:]).glob(lost)) for drive in (1, 2)]
    files[0].write_bytes(b"rot")
    assert nodes.request(1, "PUT", key, same, REPLICA, b"other").status != 200
    for file in files:  # The refused write may have started a heal.
        file.write_bytes(b"rot")
    assert nodes.request(1, "PUT", key, same, {}, b"other").status != 200
    assert (
        nodes.request(1, "PUT", key, same, locked if lost == "xl.meta" else REPLICA, body).status
        == 200
    )
    got = nodes.get(1, key)
    assert (got.body, got.headers["x-amz-object-lock-mode"]) == (body, "COMPLIANCE")


@pytest.mark.parametrize("cipher", ["AES256", "aws:kms"])
@fixed_by("keep-versions", **ONE)
def test_new_tag_of_an_encrypted_version_reaches_a_backup_site(nodes: Nodes, cipher: str) -> None:
    with other_site(nodes, MINIO_KEEP_VERSIONS="on") as site:
        for side in (nodes, site):  # The ETags then differ, so the source sends the data again.
            side.mc(1, *COMPRESSION)
        key = f"{replicate(nodes, site)}/key.txt"
        must(nodes.put(1, key, b"x" * 300_000, x_amz_server_side_encryption=cipher))
        until("the replica", lambda: site.get(1, key).status == 200)
        must(nodes.set(1, key, "tagging", TAGS % b"new"))
        assert eventually(lambda: site.get(1, key, tagging="").one("Value") == "new", 15)
