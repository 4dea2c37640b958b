# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lock holds against each request, and a bucket that is said to have object lock has it."""

from __future__ import annotations

import io
import json
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from tests.server.regression.test_s3_uploads import crc32
from tests.server.regression.ways import ADMIN, REPLICA
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import DEFAULT_RETENTION, LEGAL_HOLD, must

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"]}
MODE, UNTIL = "x-amz-object-lock-mode", "x-amz-object-lock-retain-until-date"
GOVERNED = {MODE: "GOVERNANCE", UNTIL: "2090-01-01T00:00:00Z"}
WITH_LOCK = {"x-amz-bucket-object-lock-enabled": "true"}


def add_account(nodes: Nodes, name: str, statements: Any) -> tuple[str, str]:
    document = json.dumps({"Version": "2012-10-17", "Statement": statements}).encode()
    must(nodes.request(1, "PUT", f"{ADMIN}/add-canned-policy", {"name": name}, body=document))
    nodes.mc(1, "--insecure", "admin", "user", "add", "s3", name, "a-long-secret")
    nodes.mc(1, "--insecure", "admin", "policy", "attach", "s3", name, "--user", name)
    return name, "a-long-secret"


def replicator(nodes: Nodes, name: str, *denied: str) -> tuple[str, str]:
    statements = [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}]
    statements += [statements[0] | {"Effect": "Deny", "Action": [action]} for action in denied]
    return add_account(nodes, name, statements)


@fixed_by("locks-guard-removals", fails_on="2.0.0", **ONE)
def test_replication_lifts_governance_only_with_the_bypass_permission(nodes: Nodes) -> None:
    bucket, lifted = nodes.bucket(locked=True), {}
    accounts = {
        "bound": replicator(nodes, "bound", "s3:BypassGovernanceRetention"),
        "free": replicator(nodes, "free"),
    }
    written = REPLICA | {"x-minio-source-mtime": "2026-01-01T00:00:00Z"}
    stamp = {"x-minio-source-replication-retention-timestamp": "2080-01-01T00:00:00Z"}
    shorter = GOVERNED | {UNTIL: "2085-01-01T00:00:00Z"}
    for name, keys in accounts.items():
        for way in ("delete", "shorten", "clear", "compliance", "resend", "parts", "extend"):
            key = f"{bucket}/{name}-{way}"
            version = must(nodes.request(1, "PUT", key, None, written | GOVERNED, b"x")).version
            query = {"versionId": version}
            update = {
                "x-amz-copy-source": f"{key}?versionId={version}",
                "x-amz-tagging-directive": "REPLACE",
                **REPLICA,
                **stamp,
            }
            if way == "delete":
                nodes.request(1, "DELETE", key, query, REPLICA, keys=keys)
            elif way == "resend":
                nodes.request(1, "PUT", key, query, written | stamp | shorter, b"x", keys=keys)
            elif way == "parts":
                asked = query | {"uploads": ""}
                headers = written | stamp | shorter
                begun = must(nodes.request(1, "POST", key, asked, headers, keys=keys))
                part = must(nodes.upload_part(1, key, begun.one("UploadId"), 1, b"x"))
                listed = f"<Part><PartNumber>1</PartNumber><ETag>{part.etag}</ETag></Part>"
                body = f"<CompleteMultipartUpload>{listed}</CompleteMultipartUpload>".encode()
                upload = {"uploadId": begun.one("UploadId")}
                nodes.request(1, "POST", key, upload, written, body, keys=keys)
            else:
                lock = {
                    "shorten": shorter,
                    "clear": dict.fromkeys(GOVERNED, ""),
                    "compliance": shorter | {MODE: "COMPLIANCE"},
                    "extend": GOVERNED | {UNTIL: "2095-01-01T00:00:00Z"},
                }[way]
                must(nodes.request(1, "PUT", key, query, update | lock, keys=keys))
            until = nodes.get(1, key).headers.get(UNTIL, "")[:4]
            if way == "extend":
                assert until == "2095"
            elif way == "compliance":
                # The longer date is stored beside it, and governs afterwards.
                stored = (nodes.file(1, key) / "xl.meta").read_bytes()
                lifted[name, way] = b"2090-01-01" not in stored
            else:
                lifted[name, way] = until != "2090"
    assert lifted == {(name, way): name == "free" for name, way in lifted}


@fixed_by("locks-guard-removals", fails_on="2.0.0", **ONE)
def test_copy_onto_a_locked_version_keeps_its_lock(nodes: Nodes) -> None:
    key = f"{nodes.bucket(locked=True)}/key"
    # With a checksum, the copy changes only metadata.
    lock = GOVERNED | {MODE: "COMPLIANCE", "x-amz-checksum-crc32": crc32(b"x")}
    version = must(nodes.request(1, "PUT", key, None, lock, b"x")).version
    for directive in ("COPY", "REPLACE"):
        source = {"x-amz-copy-source": f"{key}?versionId={version}"}
        headers = REPLICA | source | {"x-amz-metadata-directive": directive}
        nodes.request(1, "PUT", key, {"versionId": version}, headers)
        assert nodes.delete(1, key, versionId=version).status == 400


@fixed_by("locks-guard-removals", **ONE)
def test_replicated_marker_replaces_no_locked_version(nodes: Nodes) -> None:
    key = f"{nodes.bucket(locked=True)}/key"
    version = must(nodes.put(1, key, b"x", **GOVERNED | {MODE: "COMPLIANCE"})).version
    marker = REPLICA | {"x-minio-source-deletemarker": "true"}
    nodes.request(1, "DELETE", key, {"versionId": version}, marker)
    assert nodes.get(1, key, versionId=version).body == b"x"


@fixed_by("locks-guard-removals", **ONE)
def test_bulk_delete_keeps_a_locked_folder_marker(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.put(1, f"{bucket}/folder/", b"", x_amz_object_lock_legal_hold="ON"))
    assert nodes.delete_all(1, bucket, [("folder/", "")]).all("Error")
    assert nodes.get(1, f"{bucket}/folder/").status == 200


@fixed_by("locks-guard-removals", own=True)
def test_bulk_delete_sees_a_hold_that_is_set_while_it_waits(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    targets = [(key, must(nodes.put(1, f"{bucket}/{key}", b"x")).version) for key in ("a", "b")]
    with ThreadPoolExecutor(1) as threads:
        with nodes.hold_lock(f"{bucket}/b"):
            deleting = threads.submit(nodes.delete_all, 1, bucket, targets)
            time.sleep(1)  # Until it has read "a", and waits for "b".
            must(nodes.set(2, f"{bucket}/a", "legal-hold", LEGAL_HOLD))
        must(deleting.result())
    assert nodes.get(1, f"{bucket}/a").status == 200


@fixed_by("settings-lock", fails_on="2.0.0", **ONE)
def test_repeated_creation_does_not_pass_for_a_bucket_with_lock(nodes: Nodes) -> None:
    """Clients take BucketAlreadyOwnedByYou for a success."""
    plain, locked = nodes.bucket(), nodes.bucket(locked=True)
    codes = [nodes.put(1, bucket, b"", **WITH_LOCK).one("Code") for bucket in (plain, locked)]
    assert codes == ["InvalidBucketState", "BucketAlreadyOwnedByYou"]
    assert nodes.put(1, locked, b"").one("Code") == "BucketAlreadyOwnedByYou"


@fixed_by("settings-lock", **ONE)
def test_forced_creation_with_lock_keeps_the_default_retention(nodes: Nodes) -> None:
    plain, locked = nodes.bucket(), nodes.bucket(locked=True)
    must(nodes.set(1, locked, "object-lock", DEFAULT_RETENTION))
    for bucket, mode in ((locked, "COMPLIANCE"), (plain, "")):
        must(nodes.put(1, bucket, b"", **WITH_LOCK, x_minio_force_create="true"))
        stored = nodes.get(1, bucket, **{"object-lock": ""})
        assert (stored.one("ObjectLockEnabled"), stored.one("Mode")) == ("Enabled", mode)


@fixed_by("settings-lock", fails_on="2.0.0", **ONE)
def test_lock_with_a_default_retention_versions_every_key(nodes: Nodes) -> None:
    bucket, archive = nodes.bucket(), io.BytesIO()
    nodes.mc(1, "version", "enable", f"s3{bucket}", "--excluded-prefixes", "tmp/")
    with zipfile.ZipFile(archive, "w") as files:
        files.writestr(f"{bucket[1:]}/object-lock.xml", DEFAULT_RETENTION)
    must(nodes.request(1, "PUT", f"{ADMIN}/import-bucket-metadata", body=archive.getvalue()))
    must(nodes.get(1, bucket, **{"object-lock": ""}))
    assert nodes.put(1, f"{bucket}/tmp/key", b"x").version


@fixed_by(
    "replica-keeps-metadata",
    fails_on="2.0.0",
    environment={"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="},
    **ONE,
)
def test_version_that_arrives_again_weakens_no_newer_lock(nodes: Nodes) -> None:
    bucket, hold = nodes.bucket(locked=True), "x-amz-object-lock-legal-hold"

    def send(way: str, version: str, year: int, lock: dict[str, str]) -> tuple[str, str]:
        key, query = f"{bucket}/{way}", {"versionId": version}
        written = REPLICA | {"x-minio-source-mtime": "2020-01-01T00:00:00Z"}
        headers = written | lock
        for kind in ("retention", "legalhold"):
            headers[f"x-minio-source-replication-{kind}-timestamp"] = f"{year}-01-01T00:00:00Z"
        if way == "kms":
            headers["x-amz-server-side-encryption"] = "aws:kms"
        if way == "parts":
            begun = must(nodes.request(1, "POST", key, query | {"uploads": ""}, headers))
            part = must(nodes.upload_part(1, key, begun.one("UploadId"), 1, b"x"))
            listed = f"<Part><PartNumber>1</PartNumber><ETag>{part.etag}</ETag></Part>"
            body = f"<CompleteMultipartUpload>{listed}</CompleteMultipartUpload>".encode()
            nodes.request(1, "POST", key, {"uploadId": begun.one("UploadId")}, written, body)
        else:
            nodes.request(1, "PUT", key, query, headers, b"x")
        found = must(nodes.get(1, key)).headers
        return found[hold], found[UNTIL][:4]

    strong, weak = GOVERNED | {hold: "ON"}, GOVERNED | {hold: "OFF", UNTIL: "2085-01-01T00:00:00Z"}
    changes = (2022, strong), (2021, weak), (2023, weak), (2025, strong), (2024, weak)
    version = "7b0c5f0e-5f3a-4d0b-9a53-2f1c6d1e8a44"
    found = {
        way: [send(way, version, *change) for change in changes]
        for way in ("plain", "kms", "parts")
    }
    kept, lifted = ("ON", "2090"), ("OFF", "2085")
    assert found == {way: [kept, kept, lifted, kept, kept] for way in found}


@fixed_by("SN-2026-015", fails_on="2.0.0", **ONE)
def test_denied_retention_change_reveals_neither_the_key_nor_its_date(nodes: Nodes) -> None:
    def status(key: str, year: int, keys: tuple[str, str] | None) -> int:
        date = f"<RetainUntilDate>{year}-01-01T00:00:00Z</RetainUntilDate>"
        body = f"<Retention><Mode>GOVERNANCE</Mode>{date}</Retention>".encode()
        digest = {} if keys else {"x-amz-checksum-crc32": crc32(body)}
        path = f"{bucket}/{key}"
        return nodes.request(1, "PUT", path, {"retention": ""}, digest, body, keys=keys).status

    bucket = nodes.bucket(locked=True)
    must(nodes.put(1, f"{bucket}/key", b"x", **GOVERNED))
    cases = (("absent", 2080), ("key", 2080), ("key", 2095))
    for keys in (replicator(nodes, "denied", "s3:PutObjectRetention"), None):
        assert [status(*case, keys) for case in cases] == [403, 403, 403]
    allowed = replicator(nodes, "allowed")
    assert [status(*case, allowed) for case in cases] == [404, 400, 200]
