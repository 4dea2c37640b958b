# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches for conditional requests, the order of versions, and chunked uploads. All nodes are up."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import time
import zlib
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest

from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import DEFAULT_RETENTION, Response, must, receive
from tests.support.server import running
from tests.support.waiting import until

WRONG = f'"{"0" * 32}"'
EITHER = pytest.mark.parametrize("versioned", [False, True], ids=["unversioned", "versioned"])


@EITHER
@fixed_by("conditional-delete-and-copy")
def test_delete_object_honours_the_if_match_header(nodes: Nodes, versioned: bool) -> None:
    bucket = nodes.bucket(versioned=versioned)
    for key, body in ((f"{bucket}/key", b"precious"), (f"{bucket}/folder/", b"")):
        etag = must(nodes.put(1, key, body)).etag
        statuses = [
            nodes.request(2, "DELETE", key, headers={"If-Match": tag}).status
            for tag in (WRONG, etag, etag)
        ]
        assert statuses == [412, 204, 412] and nodes.get(3, key).status == 404


@EITHER
@fixed_by("conditional-delete-and-copy")
def test_copy_object_honours_if_match_and_if_none_match_on_the_destination(
    nodes: Nodes, versioned: bool
) -> None:
    bucket = nodes.bucket(versioned=versioned)
    etag = must(nodes.put(1, f"{bucket}/source", b"source")).etag
    steps = [
        ({"if_match": WRONG}, 404),
        ({"if_none_match": "*"}, 200),
        ({"if_none_match": "*"}, 412),
        ({"if_match": WRONG}, 412),
        ({"if_match": etag}, 200),
        ({}, 200),
    ]
    for condition, status in steps:
        copy = nodes.put(2, f"{bucket}/key", b"", x_amz_copy_source=f"{bucket}/source", **condition)
        assert copy.status == status, condition


@EITHER
@fixed_by("conditional-delete-and-copy")
def test_bulk_delete_skips_objects_whose_etag_size_or_time_condition_fails(
    nodes: Nodes, versioned: bool
) -> None:
    bucket, s3 = nodes.bucket(versioned=versioned), nodes.s3(2)
    etag, long_ago = must(nodes.put(1, f"{bucket}/plain", b"x")).etag, datetime(2020, 1, 1)
    kept = {"etag": {"ETag": WRONG}, "size": {"Size": 2}, "time": {"LastModifiedTime": long_ago}}
    deleted = {"right": {"ETag": etag, "Size": 1}, "plain": {}}
    for name in (*kept, *deleted):
        must(nodes.put(1, f"{bucket}/{name}", b"x"))
    modified = s3.head_object(Bucket=bucket[1:], Key="right")["LastModified"]
    deleted["right"]["LastModifiedTime"] = modified
    objects = [{"Key": name, **condition} for name, condition in (kept | deleted).items()]
    response = s3.delete_objects(Bucket=bucket[1:], Delete={"Objects": objects})
    assert nodes.list(3, bucket).all("Key") == list(kept)
    assert [item["Key"] for item in response["Deleted"]] == list(deleted)
    errors = {item["Key"]: item["Code"] for item in response["Errors"]}
    assert errors == dict.fromkeys(kept, "PreconditionFailed")


@fixed_by("conditional-delete-and-copy")
def test_delete_object_honours_conditions_on_size_and_modification_time(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"x"))
    modified = nodes.get(1, key).headers["last-modified"]
    statuses = [
        nodes.request(2, "DELETE", key, headers=condition).status
        for condition in (
            {"X-Amz-If-Match-Size": "2"},
            {"X-Amz-If-Match-Last-Modified-Time": "Wed, 01 Jan 2020 00:00:00 GMT"},
            {"X-Amz-If-Match-Size": "1", "X-Amz-If-Match-Last-Modified-Time": modified},
        )
    ]
    assert statuses == [412, 412, 204]


@fixed_by("refused-delete-keeps-tier", own=True)
def test_bulk_delete_blocked_by_a_legal_hold_keeps_the_data_on_the_remote_tier(
    nodes: Nodes, tmp_path: Path
) -> None:
    bucket, s3 = nodes.bucket(locked=True), nodes.s3()
    with running(tmp_path) as remote:
        remote.boto3().create_bucket(Bucket="cold")
        account = ("--access-key", ROOT_USER[0], "--secret-key", ROOT_USER[1])
        tier = ("minio", "s3", "COLD", "--endpoint", remote.url, "--bucket", "cold")
        nodes.mc(1, "ilm", "tier", "add", *tier, *account)
        rule = ("--transition-days", "0", "--transition-tier", "COLD")
        nodes.mc(1, "ilm", "rule", "add", f"s3{bucket}", *rule)
        versions = [
            {"Key": hold, "VersionId": must(put).version}
            for hold in ("ON", "OFF")
            for put in [nodes.put(1, f"{bucket}/{hold}", PROBE, x_amz_object_lock_legal_hold=hold)]
        ]
        until("the transition", lambda: nodes.list(1, bucket).all("StorageClass") == ["COLD"] * 2)
        s3.delete_objects(Bucket=bucket[1:], Delete={"Objects": versions})
        cold = remote.boto3()
        until("the tier's cleanup", lambda: cold.list_objects_v2(Bucket="cold")["KeyCount"] < 2)
        time.sleep(1)
        assert nodes.get(2, f"{bucket}/ON").body == PROBE


@fixed_by("damaged-inline-shard", environment={"MINIO_STORAGE_CLASS_INLINE_BLOCK": None})
def test_small_object_is_readable_although_its_shard_on_one_drive_is_corrupt(nodes: Nodes) -> None:
    bucket, content, unreadable = nodes.bucket(), os.urandom(4000), []
    for number in range(15):
        key, node = f"{bucket}/{number}", nodes.all[number % 3]
        must(nodes.put(1, key, content))
        metadata = nodes.file(node, f"{key}/xl.meta")
        metadata.write_bytes(metadata.read_bytes()[:-100] + bytes(100))
        if nodes.get(node, key).body != content:
            unreadable.append(key)
    assert unreadable == []


@fixed_by("version-order", environment={"ORACLE1_INLINE_OBJECTS": None})
def test_put_that_waited_for_a_concurrent_put_becomes_the_latest_version(nodes: Nodes) -> None:
    key = f"{nodes.bucket(versioned=True)}/key"
    etag = must(nodes.put(1, key, b"first")).etag

    def staged() -> list[int]:
        # Ignore files that vanish, because MinIO deletes its temporary files while this directory is being read.
        with contextlib.suppress(FileNotFoundError):
            parts = nodes.file(2, "/.minio.sys/tmp").glob("[!.]*/*/part.1")
            return [part.stat().st_size for part in parts]
        return []

    waiter = nodes.send(2, "PUT", key, body=b"third", only=1)
    until("the plain PUT to begin", staged)
    # Take the object's write lock: a conditional PUT holds it until its body has arrived.
    holder = nodes.send(1, "PUT", key, None, {"If-Match": etag}, b"second", only=1)
    nodes.await_lock(key)
    waiter.sendall(b"hird")
    until("the plain PUT to be written", lambda: any(staged()))
    time.sleep(1)
    holder.sendall(b"econd")
    must(receive(holder))
    must(receive(waiter))
    assert nodes.get(3, key).body == b"third"


@pytest.mark.parametrize("write", ["put", "copy", "multipart", "delete"])
@fixed_by("version-order")
def test_write_through_a_node_whose_clock_is_behind_still_becomes_the_latest_version(
    nodes: Nodes, write: str
) -> None:
    """To simulate clock skew, the first version gets a timestamp one minute in the future."""
    bucket = nodes.bucket(versioned=True)
    key, ahead = f"{bucket}/key", datetime.now(timezone.utc) + timedelta(minutes=1)
    must(nodes.put(1, key, b"first", x_minio_source_mtime=ahead.isoformat()))
    if write == "put":
        must(nodes.put(2, key, b"second"))
    elif write == "copy":
        must(nodes.put(2, f"{bucket}/source", b"second"))
        must(nodes.put(2, key, b"", x_amz_copy_source=f"{bucket}/source"))
    elif write == "multipart":
        upload = nodes.begin_upload(2, key)
        etag = must(nodes.upload_part(2, key, upload, 1, b"second")).etag
        must(nodes.complete_upload(2, key, upload, etag))
    else:
        must(nodes.delete(2, key))
    now = nodes.get(3, key)
    assert now.status == 404 if write == "delete" else now.body == b"second", now


@fixed_by("SN-2026-020", fails_on="1.2.0")
def test_bulk_delete_of_a_key_with_two_slashes_deletes_no_other_key(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for key in ("a/b", "c"):
        must(nodes.put(1, f"{bucket}/{key}", b"precious"))
    body = b"<Delete><Object><Key>a//b</Key></Object><Object><Key>c</Key></Object></Delete>"
    done = must(nodes.request(1, "POST", bucket, {"delete": ""}, body=body))
    assert done.all("Code") == ["XMinioInvalidObjectName"]
    assert [nodes.get(2, f"{bucket}/{key}").status for key in ("a/b", "c")] == [200, 404]


@fixed_by("default-retention-with-hold")
def test_upload_with_a_legal_hold_header_gets_the_default_retention(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
    for hold in ("OFF", "ON"):
        must(nodes.put(1, f"{bucket}/{hold}", b"x", x_amz_object_lock_legal_hold=hold))
        assert nodes.get(2, f"{bucket}/{hold}", retention="").one("Mode") == "COMPLIANCE"
        assert nodes.get(2, f"{bucket}/{hold}", **{"legal-hold": ""}).one("Status") == hold


@fixed_by("flush-responses")
def test_client_listening_for_bucket_notifications_receives_events(nodes: Nodes) -> None:
    bucket, heard = nodes.bucket(), b""
    query = {"events": "s3:ObjectCreated:*", "ping": "1", "prefix": "", "suffix": ""}
    with nodes.send(1, "GET", bucket, query, timeout=20) as stream:
        # Wait for MinIO's first keep-alive message on the event stream, so that the listener is registered before the PUT.
        with contextlib.suppress(TimeoutError):
            heard = stream.recv(65536)
            must(nodes.put(1, f"{bucket}/key", b"x"))
            for _ping in range(30):
                heard += stream.recv(65536)
                if b"ObjectCreated" in heard:
                    break
    assert b"ObjectCreated" in heard


def chunked(data: bytes, size: int, checksum_of: bytes | None = None) -> bytes:
    crc = zlib.crc32(data if checksum_of is None else checksum_of).to_bytes(4, "big")
    pieces = (data[at : at + size] for at in range(0, len(data), size))
    chunks = b"".join(b"%x\r\n%s\r\n" % (len(piece), piece) for piece in pieces)
    return chunks + b"0\r\nx-amz-checksum-crc32:" + base64.b64encode(crc) + b"\r\n\r\n"


def upload_chunks(nodes: Nodes, body: bytes, size: int) -> tuple[Response, Response]:
    """Upload unsigned chunks anonymously, then GET the object. Return both responses."""
    bucket = nodes.bucket()
    anybody = {"Effect": "Allow", "Principal": "*", "Action": "s3:PutObject"}
    policy = {
        "Version": "2012-10-17",
        "Statement": [{**anybody, "Resource": f"arn:aws:s3:::{bucket[1:]}/*"}],
    }
    must(nodes.set(1, bucket, "policy", json.dumps(policy).encode()))
    headers = {
        "Content-Encoding": "aws-chunked",
        "X-Amz-Content-Sha256": "STREAMING-UNSIGNED-PAYLOAD-TRAILER",
        "X-Amz-Trailer": "x-amz-checksum-crc32",
        "X-Amz-Decoded-Content-Length": str(size),
    }
    put = nodes.request(1, "PUT", f"{bucket}/key", None, headers, body, keys=None)
    return put, nodes.get(2, f"{bucket}/key")


@fixed_by("large-unsigned-chunk")
def test_upload_with_an_unsigned_chunk_larger_than_16_mib_is_accepted(nodes: Nodes) -> None:
    data = os.urandom(17 << 20)
    put, stored = upload_chunks(nodes, chunked(data, len(data)), len(data))
    assert put.status == 200 and stored == Response(200, stored.headers, data)


@fixed_by("large-unsigned-chunk", passes_unpatched=True)
def test_malformed_upload_with_unsigned_chunks_stores_no_object(nodes: Nodes) -> None:
    data = os.urandom(5000)
    for good, size in ((data, 1), (data, 4096), (b"", 1)):
        put, stored = upload_chunks(nodes, chunked(good, size), len(good))
        assert (put.status, stored.body) == (200, good)
    body = chunked(data, len(data))
    end = body.index(data) + len(data)
    malformed = {
        "wrong checksum": chunked(data, len(data), b"other"),
        "cut within the chunk": body[:3000],
        "cut after the chunk": body[:end],
        "no line end after the chunk": body[:end] + b"xx" + body[end + 2 :],
        "longer than announced": b"1\r\nx\r\n" + body,
        "size beyond 64 bits": b"f" * 20 + body,
    }
    for what, bad in malformed.items():
        put, stored = upload_chunks(nodes, bad, len(data))
        assert put.status != 200 and stored.status == 404, what
