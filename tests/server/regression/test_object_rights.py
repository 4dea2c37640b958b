# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tags, locks and encryption of an object need their permissions, on whichever way they are read or set."""

from __future__ import annotations

import base64
import io
import zipfile
from datetime import UTC, datetime, timedelta
from functools import partialmethod
from urllib.parse import parse_qsl, urlsplit

import pytest
import requests
from botocore.auth import S3SigV4Auth, S3SigV4QueryAuth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.server.regression import ways
from tests.server.regression.names import admin
from tests.server.regression.test_policies import document
from tests.server.regression.test_write_policies import LOCK, ONE, account, statement
from tests.server.regression.ways import CLASS, ENCRYPTION, Write, customer_key
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import DEFAULT_RETENTION, must

pytestmark = pytest.mark.nightly
EVERYTHING = statement("Allow", "s3:*", "/*")


def copy(nodes: Nodes, keys, source: str, target: str, **headers: str) -> int:
    headers = {name.replace("_", "-"): value for name, value in headers.items()}
    headers["x-amz-copy-source"] = source
    return nodes.request(1, "PUT", target, None, headers, keys=keys).status


@fixed_by("one-check-for-every-way", **ONE)
def test_copy_takes_tags_along_only_for_who_may_read_them(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, tagged := f"{bucket}/tagged", b"x", x_amz_tagging="level=secret"))
    must(nodes.put(1, f"{bucket}/plain", b"x"))
    keys = account(nodes, bucket, [statement("Allow", ["s3:GetObject", "s3:PutObject"], "/*")])
    reader = account(nodes, nodes.bucket(), [EVERYTHING])
    assert [
        copy(nodes, keys, tagged, f"{bucket}/new"),
        copy(nodes, keys, tagged, f"{bucket}/new", x_amz_tagging_directive="REPLACE"),
        copy(nodes, keys, tagged, tagged, x_amz_metadata_directive="REPLACE"),
        copy(nodes, keys, f"{bucket}/plain", f"{bucket}/new"),
        copy(nodes, reader, tagged, f"{bucket}/new"),
    ] == [403, 200, 200, 200, 200]


@fixed_by("one-check-for-every-way", **ONE)
def test_copy_without_a_storage_class_counts_as_standard(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, source := f"{bucket}/key", b"x"))
    denial = statement("Deny", "s3:PutObject", "/*", StringEquals={f"s3:{CLASS}": "STANDARD"})
    keys = account(nodes, bucket, [EVERYTHING, denial])
    assert [
        copy(nodes, keys, source, f"{bucket}/new"),
        copy(nodes, keys, source, f"{bucket}/new", x_amz_storage_class="REDUCED_REDUNDANCY"),
        copy(nodes, keys, source, source, x_amz_metadata_directive="REPLACE"),
    ] == [403, 200, 200]


@fixed_by("one-check-for-every-way", **ONE)
def test_listing_shows_a_lock_or_a_version_only_to_who_may_read_it(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.request(1, "PUT", f"{bucket}/key", None, LOCK | {"x-amz-meta-note": "a"}, b"x"))
    marks = ("GOVERNANCE", "2090", ">ON<", "Meta-Note")

    def shown(denied: str, kind: str) -> list[str]:
        keys = account(nodes, bucket, [EVERYTHING, statement("Deny", denied, "/*")])
        query = {"metadata": "true", kind: "2" * (kind == "list-type")}
        text = must(nodes.request(1, "GET", bucket, query, keys=keys)).body.decode()
        return [mark for mark in marks if mark in text.partition("<UserMetadata>")[2]]

    for kind in ("list-type", "versions"):
        assert shown("s3:PutObject", kind) == list(marks)
        assert shown("s3:GetObjectRetention", kind) == [">ON<", "Meta-Note"]
        assert shown("s3:GetObjectLegalHold", kind) == ["GOVERNANCE", "2090", "Meta-Note"]
    version = nodes.request(1, "HEAD", f"{bucket}/key").version
    denial = statement("Deny", "s3:GetObject", "/*", StringEquals={"s3:versionid": version})
    keys = account(nodes, bucket, [EVERYTHING, denial])
    listed = nodes.request(1, "GET", bucket, {"metadata": "true", "versions": ""}, keys=keys)
    assert b"Meta-Note" not in must(listed).body


@fixed_by("one-check-for-every-way", **ONE)
def test_attributes_of_a_missing_key_get_404_for_who_may_list_the_bucket(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    reads, found = statement("Allow", "s3:GetObject*", f"{bucket}/*"), []
    for more in ([], [statement("Allow", "s3:ListBucket", bucket)]):
        keys, asks = account(nodes, bucket, [reads, *more]), {"x-amz-object-attributes": "ETag"}
        answer = nodes.request(1, "GET", f"{bucket}/none", {"attributes": ""}, asks, keys=keys)
        found.append(answer.status)
    assert found == [403, 404]


@fixed_by("one-check-for-every-way", **ONE)
def test_no_way_takes_an_encryption_that_it_does_not_apply(
    nodes: Nodes, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = nodes.directory / "tls"
    trusting = partialmethod(requests.Session.post, verify=str(folder / "certs/public.crt"))
    monkeypatch.setattr(requests.Session, "post", trusting)
    options = {"certs": self_signed(folder / "certs"), "standalone": ["drive"]}
    with Nodes(folder, 1, 1, 1, nodes.executable, nodes.environment, **options) as server:
        bucket, sources = server.bucket(), server.bucket()
        context = {f"{ENCRYPTION}-context": base64.b64encode(b'{"a":"\xff"}').decode()}
        cases = {
            "plain": {ENCRYPTION: "AES256"},
            "unknown": {ENCRYPTION: "other"},
            "both": {ENCRYPTION: "AES256"} | customer_key(b"k" * 32),
            "context": {ENCRYPTION: "aws:kms"} | context,
        }
        stored = set()
        for way in ("put", "copy", "archive", "post_form"):
            for case, asks in cases.items():
                must(server.put(1, f"{bucket}/{way}-{case}", b"old"))
                write = Write(server, bucket, f"{way}-{case}", b"new", sources)
                write.asks = asks
                ways.ALL_WAYS[way](write)
                if server.request(1, "HEAD", write.path).etag != write.old_etag:
                    stored.add(write.key)
        assert stored == {f"{way}-plain" for way in ("put", "copy", "archive", "post_form")}


@fixed_by("conditions-see-used-values", **ONE)
def test_request_without_a_signature_has_no_payload_hash(nodes: Nodes) -> None:
    bucket, claimed = nodes.bucket(), {"x-amz-content-sha256": "0" * 64}
    must(nodes.put(1, f"{bucket}/key", b"x"))
    hashed = {"s3:x-amz-content-sha256": "0" * 64}
    found = []
    for operator in ("StringEquals", "StringNotEquals"):
        allowed = statement("Allow", "s3:GetObject", f"{bucket}/*", **{operator: hashed})
        must(nodes.set(1, bucket, "policy", document({"Principal": "*"} | allowed)))
        found.append(nodes.request(1, "GET", f"{bucket}/key", None, claimed, keys=None).status)
    assert found == [403, 200]


@fixed_by("signed-requests", **ONE)
def test_signing_key_of_another_day_signs_nothing(nodes: Nodes) -> None:
    def status(signer, days: int) -> int:
        day = f"{datetime.now(UTC) - timedelta(days):%Y%m%d}"

        class Dated(signer):
            def scope(self, request):
                return f"{ROOT_USER[0]}/{self.credential_scope(request)}"

            def credential_scope(self, _request):
                return f"{day}/us-east-1/s3/aws4_request"

            def signature(self, text, request):
                request.context["timestamp"] = day
                return super().signature(text, request)

        request = AWSRequest("GET", f"{nodes.url(1)}/")
        Dated(Credentials(*ROOT_USER), "s3", "us-east-1").add_auth(request)
        query = dict(parse_qsl(urlsplit(request.url).query))
        return nodes.request(1, "GET", "/", query, dict(request.headers), keys=None).status

    for signer in (S3SigV4Auth, S3SigV4QueryAuth):
        assert [status(signer, days) for days in (0, 30)] == [200, 403], signer


@fixed_by("locks-guard-removals", **ONE)
def test_import_excludes_no_prefix_of_a_locked_bucket_from_versioning(nodes: Nodes) -> None:
    setting = (
        "<VersioningConfiguration><Status>Enabled</Status>"
        "<ExcludedPrefixes><Prefix>a/</Prefix></ExcludedPrefixes></VersioningConfiguration>"
    )
    buckets = nodes.bucket(locked=True), nodes.bucket(versioned=True), nodes.bucket(versioned=True)
    must(nodes.set(1, buckets[0], "object-lock", DEFAULT_RETENTION))
    # A replicated bucket may exclude prefixes, so its backup must load.
    remote = nodes.url(1).replace("://", "://{}:{}@".format(*ROOT_USER)) + buckets[1]
    nodes.mc(1, "replicate", "add", f"s3{buckets[2]}", f"--remote-bucket={remote}")
    with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
        for bucket in buckets:
            archive.writestr(f"{bucket[1:]}/versioning.xml", setting)
    must(admin(nodes, "PUT", "import-bucket-metadata", backup.getvalue()))
    found = [nodes.get(1, each, versioning="").all("Prefix") for each in buckets]
    assert found == [[], ["a/"], ["a/"]]
