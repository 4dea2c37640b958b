# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: an account that may not remove versions has no other way to destroy one."""

from __future__ import annotations

import io
import json
import tarfile
import uuid

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import VERSIONING, must
from tests.support.waiting import until

KEYS = ("sender", "the-senders-secret")
REPLICA = {"x-amz-replication-status": "REPLICA", "x-minio-source-replication-request": "true"}
MARKER = {"x-minio-source-deletemarker": "true"}
SITE = {
    "count": 1,
    "drives": 2,
    "environment": {"MINIO_KEEP_VERSIONS": "on", "MINIO_SCANNER_CYCLE": "2s"},
}


def sender(nodes: Nodes):
    statements = [
        {"Effect": effect, "Action": action, "Resource": "arn:aws:s3:::*"}
        for effect, action in (("Allow", "s3:*"), ("Deny", "s3:DeleteObjectVersion"))
    ]
    (file := nodes.directory / "policy").write_text(
        json.dumps({"Version": "2012-10-17", "Statement": statements})
    )
    nodes.mc(1, "admin", "policy", "create", "s3", "add", str(file))
    nodes.mc(1, "admin", "user", "add", "s3", *KEYS)
    nodes.mc(1, "admin", "policy", "attach", "s3", "add", "--user", KEYS[0])
    return lambda *request: nodes.request(1, *request, keys=KEYS)


@fixed_by("forced-delete-needs-permission", count=1, drives=2, fails_on="1.3.0")
def test_forced_delete_needs_the_permission_to_remove_versions(nodes: Nodes) -> None:
    send, versioned, plain = sender(nodes), nodes.bucket(True), nodes.bucket()
    for bucket, statuses in ((versioned, (403, 200)), (plain, (204, 404))):
        must(nodes.put(1, f"{bucket}/dir/key", b"x"))
        forced = send("DELETE", f"{bucket}/dir", None, {"x-minio-force-delete": "true"})
        assert (forced.status, nodes.get(1, f"{bucket}/dir/key").status) == statuses


def archive(version: str) -> bytes:
    member, packed = tarfile.TarInfo("key"), io.BytesIO()
    member.size, member.pax_headers = 4, {"minio.versionId": version}
    with tarfile.open(fileobj=packed, mode="w") as tar:
        tar.addfile(member, io.BytesIO(b"evil"))
    return packed.getvalue()


@pytest.mark.parametrize("null", [False, True])
@fixed_by("keep-versions", fails_on="1.3.0", **SITE)
def test_no_write_of_a_replication_account_destroys_a_version(nodes: Nodes, null: bool) -> None:
    send, bucket = sender(nodes), nodes.bucket(not null)
    version = (
        must(nodes.put(1, key := f"{bucket}/key", b"good", x_amz_meta_by="me")).version or "null"
    )
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    newer = must(send("PUT", key, None, None, b"evil")).version
    for name in (version, str(uuid.UUID(int=0)) if null else version.upper()):
        same = {"versionId": name}
        for headers in ({}, REPLICA):
            # Another spelling of the ID begins no upload.
            begun = send("POST", key, {"uploads": "", "versionId": version}, headers)
            upload = must(begun).one("UploadId")
            etag = must(nodes.upload_part(1, key, upload, 1, b"evil")).etag
            parts = f"<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>{etag}</ETag></Part></CompleteMultipartUpload>"
            listed = (
                f"<Delete><Object><Key>key</Key><VersionId>{name}</VersionId></Object></Delete>"
            )
            copy = {**headers, "x-amz-metadata-directive": "REPLACE"}
            for request in (
                ("PUT", key, same, headers, b"evil"),
                ("POST", key, {"uploadId": upload}, headers, parts.encode()),
                *(
                    ("PUT", key, same, {**copy, "x-amz-copy-source": f"{key}?versionId={one}"})
                    for one in (name, newer)
                ),
                (
                    "PUT",
                    f"{bucket}/a.tar",
                    None,
                    {**headers, "x-amz-meta-snowball-auto-extract": "true"},
                    archive(name),
                ),
                ("DELETE", key, same, headers),
                ("DELETE", key, same, headers | MARKER),
                ("POST", bucket, {"delete": ""}, headers | MARKER, listed.encode()),
            ):
                send(*request)
                kept = nodes.get(1, key, versionId=version)
                assert (kept.body, kept.headers.get("x-amz-meta-by")) == (b"good", "me"), request
    assert send("DELETE", key, {"versionId": str(uuid.uuid4())}, REPLICA | MARKER).status == 204
    assert nodes.get(1, key).status == 404


@pytest.mark.nightly
@fixed_by("keep-versions", fails_on="1.3.0", **SITE)
def test_backdated_successor_does_not_expire_a_version(nodes: Nodes) -> None:
    send, bucket = sender(nodes), nodes.bucket(True)
    old, later = ({"x-minio-source-mtime": f"2020-01-0{day}T00:00:00Z"} for day in (1, 2))
    successors = [
        ("PUT", REPLICA),
        ("PUT", {}),
        ("DELETE", REPLICA | MARKER),
        ("DELETE", REPLICA),
        ("DELETE", {}),
    ]
    kept = {}
    for number, (method, headers) in enumerate(successors):
        key = f"{bucket}/{number}"
        kept[key] = must(send("PUT", key, None, REPLICA | old, b"good")).version
        send(
            method,
            key,
            {"versionId": str(uuid.uuid4())} if MARKER.items() <= headers.items() else None,
            headers | later,
        )
    # The control has no time of arrival, so it counts from 2020.
    nodes.environment["MINIO_KEEP_VERSIONS"] = "off"
    nodes.restart()
    control, _newer = (
        must(send("PUT", f"{bucket}/z", None, time, b"x")).version for time in (old, later)
    )
    nodes.environment["MINIO_KEEP_VERSIONS"] = "on"
    nodes.restart()
    nodes.mc(1, "ilm", "rule", "add", f"s3{bucket}", "--noncurrent-expire-days", "90")
    until("the expiry of the control", lambda: control not in version_ids(nodes, bucket), 240)
    assert set(kept.values()) <= set(version_ids(nodes, bucket))
    assert {nodes.get(1, key, versionId=version).body for key, version in kept.items()} == {b"good"}


@fixed_by("keep-versions", fails_on="1.3.0", **SITE)
def test_source_can_only_extend_a_retention(nodes: Nodes) -> None:
    send, key, date = (
        sender(nodes),
        f"{nodes.bucket(locked=True)}/key",
        "x-amz-object-lock-retain-until-date",
    )
    lock = {"x-amz-object-lock-mode": "GOVERNANCE", date: "2090-01-01T00:00:00Z"}
    version = must(send("PUT", key, None, REPLICA | lock, b"x")).version
    update = {
        "x-amz-copy-source": f"{key}?versionId={version}",
        "x-amz-tagging-directive": "REPLACE",
        "x-minio-source-replication-retention-timestamp": "2080-01-01T00:00:00Z",
    }
    for change, year in (
        ({date: "2085-01-01T00:00:00Z"}, "2090"),
        (dict.fromkeys(lock, ""), "2090"),
        ({date: "2095-01-01T00:00:00Z"}, "2095"),
    ):
        must(send("PUT", key, {"versionId": version}, REPLICA | update | lock | change))
        assert nodes.get(1, key).headers.get(date, "")[:4] == year
