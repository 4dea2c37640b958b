# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preconditions, response headers, and requests that are slow or end early."""

from __future__ import annotations

import contextlib
import hashlib
import hmac
import json
import select
import socket
import time
from typing import Any

import pytest
import requests
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.server.regression.test_integrity_requests import chunked
from tests.server.regression.test_s3_uploads import crc32
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, Texts, must, receive
from tests.support.waiting import until

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}
PAST, FUTURE = "Sat, 01 Jan 2000 00:00:00 GMT", "Fri, 01 Jan 2100 00:00:00 GMT"
COMPRESSING = {"MINIO_COMPRESSION_ENABLE": "on", "MINIO_COMPRESSION_EXTENSIONS": ".txt"}


def public_bucket(nodes: Nodes) -> str:
    bucket = nodes.bucket()
    anybody = {"Effect": "Allow", "Principal": "*", "Action": ["s3:GetObject", "s3:PutObject"]}
    statement = anybody | {"Resource": f"arn:aws:s3:::{bucket[1:]}/*"}
    document = json.dumps({"Version": "2012-10-17", "Statement": [statement]})
    must(nodes.set(1, bucket, "policy", document.encode()))
    return bucket


@fixed_by("etag-conditions", **ONE)
def test_condition_matches_any_etag_of_its_list(nodes: Nodes) -> None:
    key, wrong = f"{nodes.bucket()}/key", []
    etag = must(nodes.put(1, key, b"x")).etag
    # Whether the value names the object: by the strong comparison, and by the weak one.
    for value, strong, weak in (
        (etag, True, True),
        (etag.strip('"'), True, True),
        ("*", True, True),
        (f'"a", {etag}', True, True),
        (f'{etag},"a"', True, True),
        (f'"a", W/{etag}', False, True),
        ('"a", "b"', False, False),
        (f'"a,{etag[1:]}', False, False),
    ):
        source = {"x-amz-copy-source": key}
        for method, path, name, more, status in (
            ("GET", key, "if-match", {}, 200 if strong else 412),
            ("HEAD", key, "if-none-match", {}, 304 if weak else 200),
            ("PUT", key, "if-match", {}, 200 if strong else 412),
            ("PUT", key, "if-none-match", {}, 412 if weak else 200),
            ("PUT", f"{key}2", "x-amz-copy-source-if-match", source, 200 if strong else 412),
            ("PUT", f"{key}2", "x-amz-copy-source-if-none-match", source, 412 if weak else 200),
            ("DELETE", key, "if-match", {}, 204 if strong else 412),
        ):
            body = b"x" if (method, path) == ("PUT", key) else b""
            if nodes.request(1, method, path, None, more | {name: value}, body).status != status:
                wrong.append((method, name, value))
        must(nodes.put(1, key, b"x"))
    assert not wrong


@fixed_by("etag-conditions", **ONE)
def test_conditions_apply_in_their_order(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    etag = must(nodes.put(1, key, b"x")).etag
    cases = [
        ({"if-match": '"a"', "if-none-match": etag}, 412),
        ({"if-match": '"a"', "if-modified-since": FUTURE}, 412),
        ({"if-unmodified-since": PAST, "if-none-match": etag}, 412),
        ({"if-match": etag, "if-unmodified-since": PAST}, 200),
        ({"if-match": etag, "if-none-match": etag}, 304),
        ({"if-none-match": etag, "if-modified-since": PAST}, 304),
        ({"if-modified-since": FUTURE}, 304),
    ]
    assert [(one, nodes.request(1, "GET", key, None, one).status) for one, _ in cases] == cases
    old = {"x-amz-copy-source": key, "x-amz-copy-source-if-unmodified-since": PAST}
    assert nodes.put(1, f"{key}2", b"", **old).status == 412
    assert nodes.put(1, f"{key}2", b"", **old, x_amz_copy_source_if_match=etag).status == 200


@fixed_by("etag-conditions", **ONE)
def test_refused_write_does_not_describe_the_object(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", b"x"))
    refused = must(nodes.put(1, key, b"y", if_none_match="*"), 412)
    assert not refused.headers.keys() & {"etag", "last-modified"}


@fixed_by("signed-response-headers", **ONE)
def test_only_a_signed_read_chooses_its_response_headers(nodes: Nodes) -> None:
    key = f"{public_bucket(nodes)}/key"
    must(
        nodes.put(1, key, b"<script>", content_type="text/plain", content_disposition="attachment")
    )
    query = {"response-content-type": "text/html", "response-content-disposition": "inline"}
    for method in ("GET", "HEAD"):
        for keys, seen in ((None, ["text/plain", "attachment"]), (ROOT_USER, [*query.values()])):
            headers = must(nodes.request(1, method, key, query, keys=keys)).headers
            assert [headers["content-type"], headers["content-disposition"]] == seen
    for version in ("s3", "s3v4"):
        place = {"Bucket": key.split("/")[1], "Key": "key"}
        sign = nodes.s3(signature_version=version).generate_presigned_url
        link = sign("get_object", place | {"ResponseContentType": "a/b"})
        assert requests.get(link, timeout=30).headers["content-type"] == "a/b"
        added = sign("get_object", place) + "&Response-Content-Type=text/html"
        assert requests.get(added, timeout=30).headers["content-type"] != "text/html"


@fixed_by("incomplete-bodies", environment=COMPRESSING, **ONE)
def test_body_that_ends_early_replaces_nothing(nodes: Nodes) -> None:
    bucket, data, wrong = public_bucket(nodes), b"text " * 4000, []
    headers = {
        "X-Amz-Content-Sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
        "X-Amz-Decoded-Content-Length": str(len(data)),
    }
    trailer = headers | {"X-Amz-Trailer": "x-amz-checksum-crc32"}
    whole = chunked(data, 5000, b"other")
    end = whole.index(b"\r\n0\r\n") + 5
    for key in (f"{bucket}/plain", f"{bucket}/compressed.txt"):
        for size in (7000, end - 3, end, end + 10, len(whole) - 2):
            must(nodes.put(1, key, b"old"))
            sent = nodes.request(1, "PUT", key, None, trailer, whole[:size], keys=None)
            if (sent.status, nodes.get(1, key).body) != (400, b"old"):
                wrong.append((key, size, sent))
        # Without a declared trailer, an empty line ends the body.
        sent = nodes.request(1, "PUT", key, None, headers, whole[:end] + b"\r\n", keys=None)
        if (sent.status, nodes.get(1, key).body) != (200, data):
            wrong.append((key, sent))
    assert not wrong


def put_signed_chunks(nodes: Nodes, key: str, data: bytes, headers: Texts) -> Response:
    """Upload in signed chunks without a trailer."""

    class Streaming(S3SigV4Auth):
        def payload(self, _request: AWSRequest) -> str:
            return "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"

    length = {"x-amz-decoded-content-length": str(len(data)), "Host": nodes.address(1)}
    request = AWSRequest("PUT", nodes.url(1) + key, {**headers, **length})
    signer = Streaming(Credentials(*ROOT_USER), "s3", nodes.endpoint().region)
    signer.add_auth(request)
    scope, secret = signer.credential_scope(request), f"AWS4{ROOT_USER[1]}".encode()
    for step in scope.split("/"):
        secret = hmac.digest(secret, step.encode(), "sha256")
    signature, body = request.headers["Authorization"][-64:], b""
    for chunk in (data, b""):
        digests = [hashlib.sha256(each).hexdigest() for each in (b"", chunk)]
        lines = "AWS4-HMAC-SHA256-PAYLOAD", request.context["timestamp"], scope, signature, *digests
        signature = hmac.digest(secret, "\n".join(lines).encode(), "sha256").hex()
        body += b"%x;chunk-signature=%s\r\n%s\r\n" % (len(chunk), signature.encode(), chunk)
    return nodes.request(1, "PUT", key, None, dict(request.headers), body, keys=None)


@fixed_by("verify-all-checksums", **ONE)
def test_checksum_in_a_header_counts_if_its_announced_trailer_cannot_come(nodes: Nodes) -> None:
    """The AWS SDK for Java sends this."""
    key, name = f"{nodes.bucket()}/key", "x-amz-checksum-crc32"
    must(put_signed_chunks(nodes, key, b"data", {}))
    for given, status in (({}, 400), ({name: crc32(b"other")}, 400), ({name: crc32(b"data")}, 200)):
        sent = put_signed_chunks(nodes, key, b"data", given | {"x-amz-trailer": name})
        assert sent.status == status
    stored = nodes.request(1, "GET", key, None, {"x-amz-checksum-mode": "ENABLED"})
    assert stored.headers.get(name) == sent.headers.get(name) == crc32(b"data")


@fixed_by("parts-by-number", **ONE)
def test_first_part_of_a_plain_upload_has_its_checksum(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", b"x", x_amz_checksum_crc32=crc32(b"x")))
    part = nodes.request(1, "GET", key, {"partNumber": "1"}, {"x-amz-checksum-mode": "ENABLED"})
    assert part.headers.get("x-amz-checksum-crc32") == crc32(b"x")


@fixed_by("s3-details", **ONE)
def test_details_of_empty_objects_encodings_and_invalid_keys(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", b"", content_encoding="gzip, AWS-Chunked"))
    sizes = [
        nodes.request(1, "GET", key, {"attributes": ""}, {"x-amz-object-attributes": name})
        for name in ("ObjectSize", "ETag")
    ]
    suffix = nodes.request(1, "GET", key, None, {"range": "bytes=-1"})
    assert (
        [answer.all("ObjectSize") for answer in sizes],
        nodes.request(1, "HEAD", key).headers["content-encoding"],
        suffix.status in (200, 416),
        nodes.request(1, "HEAD", f"{key}__XLDIR__").headers.get("x-minio-error-code"),
    ) == ([["0"], []], "gzip", True, "XMinioInvalidObjectName")


@fixed_by(
    "slow-requests",
    environment={"MINIO_IDLE_TIMEOUT": "2s", "MINIO_READ_HEADER_TIMEOUT": "1s"},
    **ONE,
)
def test_header_has_a_deadline_and_a_body_has_none(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    host, port = nodes.address(1).split(":")
    request = b"GET /minio/health/live HTTP/1.1\r\nHost: a\r\n"
    with (
        socket.create_connection((host, int(port)), 30) as fresh,
        socket.create_connection((host, int(port)), 30) as reused,
    ):
        reused.sendall(request + b"\r\n")
        reused.recv(65536)
        upload = nodes.send(1, "PUT", key, body=bytes(20), only=0)
        for piece in (request + b"A: ", *[b"a"] * 19):
            upload.sendall(b"\0")
            for connection in (fresh, reused):
                with contextlib.suppress(ConnectionError):
                    connection.sendall(piece)
            time.sleep(0.25)
        assert len(select.select([fresh, reused], [], [], 0)[0]) == 2
    assert receive(upload).status == 200


@fixed_by("slow-requests", environment={"MINIO_API_REQUESTS_MAX": "4"}, **ONE)
def test_strangers_with_slow_bodies_leave_room_for_accounts(nodes: Nodes) -> None:
    bucket = public_bucket(nodes)
    form = {"Content-Type": "multipart/form-data; boundary=b"}
    wrong_secret, checksum = (ROOT_USER[0], "a-wrong-secret"), {"Content-MD5": "A" * 22 + "=="}

    def free_slots() -> int:
        return int(nodes.get(1, bucket, location="").headers["x-ratelimit-remaining"])

    for method, path, query, headers, keys in (
        ("POST", bucket, None, form, None),
        ("POST", bucket, None, form, ROOT_USER),  # The header does not sign a form.
        ("PUT", f"{bucket}/key", None, None, None),
        ("POST", bucket, {"delete": ""}, checksum, None),
        ("POST", bucket, {"delete": ""}, None, wrong_secret),
    ):
        until("free slots", lambda: free_slots() == 4)
        with contextlib.ExitStack() as stack:
            for _ in range(6):
                slow = nodes.send(1, method, path, query, headers, b"-" * 99, keys=keys, only=1)
                stack.enter_context(slow)
                time.sleep(0.05)
            statuses = [
                nodes.put(1, f"{bucket}/other", b"x").status,
                nodes.delete_all(1, bucket, [("other", "")]).status,
                nodes.request(1, "GET", f"{bucket}/other", keys=None).status,
            ]
            assert statuses == [200, 200, 404], (method, query, keys)
    until("free slots", lambda: free_slots() == 4)
    # Once its signature has arrived, a form is no stranger's.
    signed = nodes.s3(signature_version="s3v4").generate_presigned_post(bucket[1:], "form")
    files = {"file": bytes(3_000_000)}
    post = requests.Request("POST", signed["url"], data=signed["fields"], files=files).prepare()
    kind, uploads = {"Content-Type": post.headers["Content-Type"]}, []
    for held in (1, 2, 3):
        uploads.append(nodes.send(1, "POST", bucket, None, kind, post.body, keys=None, only=50_000))
        until("the upload", lambda n=held: free_slots() == 4 - n, 10)
        time.sleep(0.2)
    for upload in uploads:
        upload.sendall(post.body[50_000:])
        assert receive(upload).status == 204


@fixed_by("bounded-requests", environment={"MINIO_KMS_SECRET_KEY": f"key:{'A' * 43}="}, **ONE)
def test_negative_length_is_not_taken_for_an_unknown_one(nodes: Nodes) -> None:
    key, found = f"{public_bucket(nodes)}/key", {}
    sealed = {"X-Amz-Server-Side-Encryption": "AES256"}
    upload = must(nodes.request(1, "POST", key, {"uploads": ""}, sealed)).one("UploadId")
    for length in ("-2", "4"):
        header = {
            "X-Amz-Content-Sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
            "X-Amz-Decoded-Content-Length": length,
        }
        body = b"4\r\ndata\r\n0\r\n\r\n"
        found[length] = [
            nodes.request(1, "PUT", key, query, header | more, body, keys=None).status
            for query, more in ((None, sealed), ({"uploadId": upload, "partNumber": "1"}, {}))
        ]
    assert found == {"-2": [411, 411], "4": [200, 200]}
