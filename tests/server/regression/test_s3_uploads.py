# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches for checksums and multipart uploads, as current S3 SDKs send them."""

from __future__ import annotations

import base64
import hashlib
import os
import zlib

import pytest

from tests.support.builds import released, updates_from
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import TAGS, Response, must

CONTENT = b"abc"
# The expected checksums by algorithm. The XXHASH values were computed with xxhsum.
CHECKSUMS = {
    "sha512": hashlib.sha512(CONTENT).digest(),
    "md5": hashlib.md5(CONTENT).digest(),
    "xxhash64": bytes.fromhex("44bc2cf5ad770999"),
    "xxhash3": bytes.fromhex("78af5f94892f3950"),
    "xxhash128": bytes.fromhex("06b05ab6733a618578af5f94892f3950"),
    "sha256": hashlib.sha256(CONTENT).digest(),
}
COMPRESSED = {"MINIO_COMPRESSION_ENABLE": "on", "MINIO_COMPRESSION_EXTENSIONS": ".txt"}


def encoded(checksum: bytes) -> str:
    return base64.b64encode(checksum).decode()


def crc32(content: bytes) -> str:
    return encoded(zlib.crc32(content).to_bytes(4, "big"))


def complete(nodes: Nodes, key: str, upload: str, parts: str, **headers: str) -> Response:
    body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
    named = {name.replace("_", "-"): value for name, value in headers.items()}
    return nodes.request(2, "POST", key, {"uploadId": upload}, named, body)


def part(response: Response, number: int = 1) -> str:
    return f"<Part><PartNumber>{number}</PartNumber><ETag>{must(response).etag}</ETag></Part>"


@fixed_by("verify-all-checksums")
def test_upload_checksum_is_verified_for_every_supported_algorithm(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for name, checksum in CHECKSUMS.items():
        key, header = f"{bucket}/{name}", {f"x-amz-checksum-{name}": encoded(checksum)}
        query = {"uploadId": nodes.begin_upload(1, key), "partNumber": "1"}
        for content, status in ((b"abd", 400), (CONTENT, 200)):
            assert nodes.request(1, "PUT", key, query, header, content).status == status, name
            assert nodes.request(1, "PUT", key, None, header, content).status == status, name
            assert nodes.get(2, key).status == (404 if status == 400 else 200)


@fixed_by("verify-all-checksums")
def test_upload_checksum_in_an_http_trailer_is_verified(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    policy = (
        '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Principal": "*", '
        f'"Action": "s3:PutObject", "Resource": "arn:aws:s3:::{key[1:]}"}}]}}'
    )
    must(nodes.set(1, key.removesuffix("/key"), "policy", policy.encode()))
    headers = {
        "Content-Encoding": "aws-chunked",
        "X-Amz-Content-Sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
        "X-Amz-Trailer": "x-amz-checksum-sha512",
        "X-Amz-Decoded-Content-Length": "3",
    }
    end = f"\r\n0\r\nx-amz-checksum-sha512:{encoded(CHECKSUMS['sha512'])}\r\n\r\n".encode()
    statuses = [
        nodes.request(1, "PUT", key, None, headers, b"3\r\n" + content + end, keys=None).status
        for content in (b"abd", CONTENT)
    ]
    assert statuses == [400, 200]


@fixed_by("verify-all-checksums")
def test_wrong_or_unsupported_checksum_is_rejected_instead_of_ignored(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, CONTENT))
    upload, wrong = nodes.begin_upload(1, key), {"x-amz-checksum-crc32": crc32(b"other")}
    parts = part(nodes.upload_part(1, key, upload, 1, CONTENT))
    responses = {
        "unknown": nodes.put(1, key, CONTENT, x_amz_checksum_future="AAAA"),
        "second": nodes.put(1, key, CONTENT, x_amz_checksum_algorithm="SHA1", **wrong),
        "of a setting": nodes.request(1, "PUT", key, {"tagging": ""}, wrong, TAGS % b"x"),
        "of a copy": nodes.put(
            1, f"{key}-copy", b"", x_amz_copy_source=key, x_amz_checksum_algorithm="SHA512"
        ),
        "size": complete(nodes, key, upload, parts, x_amz_mp_object_size="4"),
        "of all parts": complete(nodes, key, upload, parts, x_amz_checksum_md5="AAAA"),
    }
    assert {what: got.status for what, got in responses.items()} == dict.fromkeys(responses, 400)
    assert complete(nodes, key, upload, parts, x_amz_mp_object_size="3").status == 200


@pytest.mark.parametrize("sent", [False, True], ids=["parts-without", "parts-with"])
@fixed_by("computed-checksums")
def test_full_object_checksum_is_verified_with_or_without_part_checksums(
    nodes: Nodes, sent: bool
) -> None:
    key, contents = f"{nodes.bucket()}/key", (os.urandom(5 << 20), b"end")
    kind = {"x-amz-checksum-algorithm": "CRC32", "x-amz-checksum-type": "FULL_OBJECT"}
    upload = must(nodes.request(1, "POST", key, {"uploads": ""}, kind)).one("UploadId")
    parts = ""
    for number, content in enumerate(contents, 1):
        header = {"x-amz-checksum-crc32": crc32(content)} if sent else {}
        query = {"uploadId": upload, "partNumber": str(number)}
        response = nodes.request(1, "PUT", key, query, header, content)
        assert response.headers.get("x-amz-checksum-crc32") == crc32(content)
        parts += part(response, number)
    wrong, right = (
        complete(nodes, key, upload, parts, x_amz_checksum_crc32=crc32(content))
        for content in (b"other", b"".join(contents))
    )
    assert (wrong.status, right.status, right.one("ChecksumType")) == (400, 200, "FULL_OBJECT")


@pytest.mark.nightly
@fixed_by("computed-checksums", environment=COMPRESSED)
def test_copied_objects_get_the_checksum_of_their_content(nodes: Nodes) -> None:
    bucket, s3, content = nodes.bucket()[1:], nodes.s3(), b"text " * (2 << 20)
    must(nodes.put(1, f"/{bucket}/source", content))
    source, algorithm = {"Bucket": bucket, "Key": "source"}, {"ChecksumAlgorithm": "CRC32"}
    s3.copy_object(Bucket=bucket, Key="whole.txt", CopySource=source, **algorithm)
    stored = s3.head_object(Bucket=bucket, Key="whole.txt", ChecksumMode="ENABLED")
    assert stored["ChecksumCRC32"] == crc32(content)
    for key in ("parts", "parts.txt"):
        s3.copy(source, bucket, key, ExtraArgs=algorithm)
        first = s3.get_object(Bucket=bucket, Key=key, PartNumber=1, ChecksumMode="ENABLED")
        assert first["ChecksumCRC32"] == crc32(first["Body"].read()) == crc32(content[: 8 << 20])


@pytest.mark.parametrize("condition", [{}, {"if_none_match": "*"}], ids=["plain", "conditional"])
@fixed_by("repeated-complete")
def test_retried_complete_multipart_upload_gets_the_same_response(
    nodes: Nodes, condition: dict
) -> None:
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    ours, rival = nodes.begin_upload(1, key), nodes.begin_upload(1, key)
    parts = part(nodes.upload_part(1, key, ours, 1, CONTENT))
    must(nodes.upload_part(1, key, rival, 1, CONTENT))
    first = must(complete(nodes, key, ours, parts, **condition))
    again = complete(nodes, key, ours, parts, **condition)
    assert (again.status, again.body, again.version) == (200, first.body, first.version)
    assert len(nodes.get(3, bucket, versions="").all("Version")) == 1
    assert not any("upload" in name for name in nodes.get(3, key).headers)
    # Completing a different upload with the same content must fail its If-None-Match condition, and not count as a retry.
    assert complete(nodes, key, rival, parts, if_none_match="*").status == 412
    must(nodes.delete(1, key, uploadId=rival))
    assert complete(nodes, key, rival, parts).status == 404


@fixed_by("repeated-complete")
def test_complete_multipart_upload_rejects_a_duplicate_part(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    upload = nodes.begin_upload(1, key)
    parts = part(nodes.upload_part(1, key, upload, 1, bytes(5 << 20)))
    assert complete(nodes, key, upload, parts * 2).one("Code") == "InvalidPartOrder"


@fixed_by("list-uploads-by-prefix")
def test_unfinished_uploads_are_listed_by_every_node_after_a_restart(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    keys = ["a", "a", "a/b", "dir/one", "dir/sub/two", "other/x", "z z"]
    uploads = [(key, nodes.begin_upload(1, f"{bucket}/{key}")) for key in keys]
    must(nodes.upload_part(1, f"{bucket}/a", uploads[0][1], 1, CONTENT))
    nodes.begin_upload(1, f"{nodes.bucket()}/dir/foreign")
    must(nodes.delete(2, f"{bucket}/aborted", uploadId=nodes.begin_upload(1, f"{bucket}/aborted")))
    nodes.stop(1)

    def listed(**query: str) -> list:
        pages = nodes.s3(2).get_paginator("list_multipart_uploads")
        found = []
        for page in pages.paginate(Bucket=bucket[1:], PaginationConfig={"PageSize": 1}, **query):
            found += [(item["Key"], item["UploadId"]) for item in page.get("Uploads", [])]
            found += [item["Prefix"] for item in page.get("CommonPrefixes", [])]
        return found

    assert listed() == uploads
    assert listed(Prefix="dir/") == uploads[3:5]
    assert listed(Delimiter="/") == [*uploads[:2], "a/", "dir/", "other/", uploads[6]]
    assert nodes.get(2, "/absent", uploads="").status == 404


@pytest.mark.nightly
@fixed_by("list-uploads-by-prefix", fails_on="1.2.0", environment={"_MINIO_SCANNER": "off"})
def test_listing_reads_no_uploads_of_other_buckets_and_sees_each_change(nodes: Nodes) -> None:
    bucket, other = nodes.bucket(), nodes.bucket()
    for number in range(300):
        nodes.begin_upload(1, f"{other}/{number}")

    def listed(node: int = 2) -> list[str]:
        return must(nodes.get(node, bucket, uploads="", prefix="blob")).all("UploadId")

    assert listed() == []
    first, second = (nodes.begin_upload(1, f"{bucket}/blob/{name}") for name in "ab")
    before = nodes.work()["reads"]
    assert [listed() for _ in range(5)] == [[first, second]] * 5
    assert nodes.work()["reads"] - before < 5 * 300
    must(nodes.delete(3, f"{bucket}/blob/a", uploadId=first))
    nodes.stop(3)
    third = nodes.begin_upload(1, f"{bucket}/blob/b")
    assert listed() == [second, third]
    assert len(must(nodes.get(2, other, uploads="")).all("Key")) == 300


@pytest.mark.nightly
@fixed_by("list-uploads-by-prefix", fails_on="2.0.0", environment={"_MINIO_SCANNER": "off"})
def test_listing_of_one_key_does_not_grow_with_other_uploads(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    upload = nodes.begin_upload(1, f"{bucket}/blob")

    def work() -> dict[str, int]:
        """Take the least of several listings, because the servers also work in the background."""
        counts = []
        for _ in range(10):
            before = nodes.work()
            assert must(nodes.get(2, bucket, uploads="", prefix="blob")).all("UploadId") == [upload]
            counts.append(nodes.work() - before)
        return {name: min(count[name] for count in counts) for name in ("reads", "read_bytes")}

    alone = work()
    for number in range(500):
        nodes.begin_upload(1, f"{bucket}/other/{number}")
    beside = work()
    nodes.restart()
    restarted = work()
    for name, count in alone.items():
        assert max(beside[name], restarted[name]) < 1.5 * count, name
    assert len(must(nodes.get(3, bucket, uploads="", prefix="other")).all("Key")) == 500


@updates_from("2.0.0")
@fixed_by("list-uploads-by-prefix", own=True, passes_unpatched=True)
def test_uploads_are_listed_beside_nodes_of_2_0_0(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), []
    nodes.begin_upload(1, f"{bucket}/b")
    for executable, *switched in ((released("2.0.0"), 2, 3), (nodes.executable, 1, 2)):
        nodes.switch(executable, *switched)
        for node, key in zip(nodes.all, ("a", "ab", "a/b")):
            nodes.begin_upload(node, f"{bucket}/{key}")
            keys = sorted([*keys, key])
            for asked in nodes.all:
                assert must(nodes.get(asked, bucket, uploads="", prefix="a")).all("Key") == keys
