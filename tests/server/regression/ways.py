# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each way to write an object, behind one signature. test_write_rules.py and test_write_policies.py cross them with the rules."""

from __future__ import annotations

import base64
import functools
import hashlib
import io
import json
import tarfile
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import parse_qsl

import requests

from tests.server.regression.background.driver import crc32
from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import Response, Texts, must
from tests.support.waiting import until

ADMIN = "/minio/admin/v3"
REPLICA = {
    "x-amz-replication-status": "REPLICA",
    "x-minio-source-replication-request": "true",
    "x-minio-source-mtime": "2089-01-01T00:00:00Z",
}
# The status of a batch job that has started, and has failed.
JOB_FAILED = -1
TAGGING, CLASS, ENCRYPTION = "x-amz-tagging", "x-amz-storage-class", "x-amz-server-side-encryption"
UNPACK = {"x-amz-meta-snowball-auto-extract": "true"}
# The default session of boto3 is not thread-safe.
_NEW_CLIENT = threading.Lock()


@dataclass
class Write:
    """A write of `body` to an existing key. With `version`, it tries to replace that version."""

    nodes: Nodes
    bucket: str
    key: str
    body: bytes
    # A bucket without restrictions, for the sources of copies.
    sources: str
    version: str = ""
    keys: tuple[str, str] = ROOT_USER
    # The headers with which a PUT would ask for tags, a lock and so on. Each way has its own place for them.
    asks: Texts = field(default_factory=dict)
    # Such headers, for the places where a way's request can have them without an effect on the object.
    decoy: Texts = field(default_factory=dict)
    old_etag: str = field(init=False)

    def __post_init__(self) -> None:
        self.old_etag = must(self.nodes.request(1, "HEAD", self.path)).etag
        query = {"versionId": self.version} if self.version else {}
        must(self.nodes.request(1, "PUT", self.source, query, self.asks, self.body))

    @property
    def path(self) -> str:
        return f"{self.bucket}/{self.key}"

    @property
    def source(self) -> str:
        return f"{self.sources}/{self.key}"

    def send(self, method: str, query: Any, headers: Any = None, body: bytes = b"") -> Response:
        return self.nodes.request(1, method, self.path, query, headers, body, keys=self.keys)

    def begin(self, method: str, query: Any, headers: Any, body: bytes = b"") -> Response:
        """Send the request that names the version. Only replication may do that."""
        if self.version:
            query, headers = {"versionId": self.version, **query}, REPLICA | headers
        return self.send(method, query, headers, body)


def customer_key(key: bytes) -> dict[str, str]:
    """Return the headers of SSE-C."""
    return {
        f"{ENCRYPTION}-customer-algorithm": "AES256",
        f"{ENCRYPTION}-customer-key": base64.b64encode(key).decode(),
        f"{ENCRYPTION}-customer-key-md5": base64.b64encode(hashlib.md5(key).digest()).decode(),
    }


def put(write: Write) -> int:
    headers = {"x-amz-checksum-crc32": crc32(write.body), **write.asks}
    return write.begin("PUT", {}, headers, write.body).status


def _hoisted(write: Write) -> tuple[Texts, Texts]:
    """Return a query and headers. SDKs move tags, metadata and the storage class into the query of a presigned URL."""
    moved = (TAGGING, CLASS, "x-amz-meta-")
    query = {name.title(): value for name, value in write.asks.items() if name.startswith(moved)}
    return query, {name: value for name, value in write.asks.items() if name.title() not in query}


def put_with_query(write: Write) -> int:
    return write.begin("PUT", *_hoisted(write), write.body).status


def conditional_put(write: Write) -> int:
    return write.begin("PUT", {}, {"If-Match": write.old_etag, **write.asks}, write.body).status


@functools.cache
def _signer(nodes: Nodes, keys: tuple[str, str]) -> Any:
    with _NEW_CLIENT:
        return nodes.endpoint().boto3(*keys, signature_version="s3v4")


def signed_form(write: Write, key: str | None, fields: Texts) -> dict[str, Any]:
    """Sign a key and fields. Without a key, sign what minio-java signs for a fan-out."""
    client, fields = _signer(write.nodes, write.keys), dict(fields)
    if tags := parse_qsl(fields.pop(TAGGING, "")):
        listed = "".join(
            f"<Tag><Key>{name}</Key><Value>{value}</Value></Tag>" for name, value in tags
        )
        fields["tagging"] = f"<Tagging><TagSet>{listed}</TagSet></Tagging>"
    conditions = [{name: value} for name, value in fields.items()]
    key = key or f"fan-out-3k9vq1b-{time.time_ns() // 10**6}"
    return client.generate_presigned_post(write.bucket[1:], key, fields, conditions, 900)


def send_form(write: Write, form: dict[str, Any], *entries: dict[str, Any]) -> int:
    """With entries, the form fans out. An entry that has failed counts as 400."""
    listed = {"x-minio-fanout-list": "\n".join(map(json.dumps, entries))} if entries else {}
    query = {name: value for name, value in write.decoy.items() if name == CLASS}
    with requests.Session() as session:
        session.trust_env = False
        sent = session.post(
            form["url"], form["fields"] | listed, files={"file": write.body}, params=query
        )
    return (400 if '"error"' in sent.text else 200) if sent.ok else sent.status_code


def post_form(write: Write) -> int:
    return send_form(write, signed_form(write, write.key, write.asks))


def fan_out(write: Write) -> int:
    """The request of an SDK. Its entry has all but the encryption."""
    metadata = dict(write.asks)
    fields = {ENCRYPTION: metadata.pop(ENCRYPTION)} if ENCRYPTION in metadata else {}
    entry = {"key": write.key, "tags": dict(parse_qsl(metadata.pop(TAGGING, "")))}
    entry |= {"contentType": metadata.pop("content-type", ""), "metadata": metadata}
    return send_form(write, signed_form(write, None, fields), entry)


def fan_out_form(write: Write) -> int:
    """A form that is signed for a prefix. Its fields apply to each entry."""
    form = signed_form(write, write.key + "${filename}", write.asks)
    return send_form(write, form, {"key": write.key})


def _replacing(write: Write) -> Texts:
    directives = {"x-amz-metadata-directive": "REPLACE", "x-amz-tagging-directive": "REPLACE"}
    return {**directives, **write.asks} if write.asks else {}


def copy(write: Write) -> int:
    return write.begin("PUT", {}, {"x-amz-copy-source": write.source, **_replacing(write)}).status


def inheriting_copy(write: Write) -> int:
    """Takes all from its source but the lock and the encryption."""
    own = ("x-amz-object-lock-", ENCRYPTION)
    headers = {name: value for name, value in write.asks.items() if name.startswith(own)}
    headers |= {name: value for name, value in write.decoy.items() if name == TAGGING}
    return write.begin("PUT", {}, {"x-amz-copy-source": write.source, **headers}).status


def copy_onto_itself(write: Write) -> int:
    """Keeps the key's bytes. Only an object with a checksum also keeps its data on the drives."""
    headers = {"x-amz-copy-source": write.path, "x-amz-metadata-directive": "REPLACE"}
    return write.begin("PUT", {}, {**headers, **_replacing(write)}).status


def _in_parts(write: Write, headers: dict[str, str], body: bytes, hoists: bool = False) -> int:
    query, asks = _hoisted(write) if hoists else ({}, write.asks)
    if (begun := write.begin("POST", {"uploads": "", **query}, asks)).status != 200:
        return begun.status
    upload = {"uploadId": begun.one("UploadId")}
    if (part := write.send("PUT", upload | {"partNumber": "1"}, headers, body)).status != 200:
        return part.status
    listed = f"<Part><PartNumber>1</PartNumber><ETag>{part.one('ETag') or part.etag}</ETag></Part>"
    text = f"<CompleteMultipartUpload>{listed}</CompleteMultipartUpload>"
    return write.send("POST", upload, REPLICA if write.version else {}, text.encode()).status


def multipart(write: Write) -> int:
    return _in_parts(write, {}, write.body)


def multipart_with_query(write: Write) -> int:
    return _in_parts(write, {}, write.body, hoists=True)


def part_copy(write: Write) -> int:
    return _in_parts(write, {"x-amz-copy-source": write.source}, b"")


def packed(key: str, body: bytes, headers: Texts | None = None, time: float = 0) -> bytes:
    """Return a tar file with one member."""
    member = tarfile.TarInfo(key)
    member.size, member.mtime = len(body), int(time)
    member.pax_headers = {
        f"minio.metadata.{name}": value for name, value in (headers or {}).items()
    }
    with tarfile.open(fileobj=(buffer := io.BytesIO()), mode="w") as tar:
        tar.addfile(member, io.BytesIO(body))
    return buffer.getvalue()


def archive(write: Write) -> int:
    return write.begin("PUT", {}, {**UNPACK, **write.asks}, packed(write.key, write.body)).status


def archive_member(write: Write) -> int:
    """The member has all but the encryption. The archive has another name, and asks to ignore errors."""
    headers = {name: value for name, value in write.decoy.items() if name in (TAGGING, CLASS)}
    headers |= {name: value for name, value in write.asks.items() if name == ENCRYPTION}
    headers |= UNPACK | {"x-amz-meta-minio-snowball-ignore-errors": "true"}
    body = packed(write.key, write.body, write.asks)
    return write.nodes.request(
        1, "PUT", f"{write.bucket}/all.tar", None, headers, body, keys=write.keys
    ).status


def replication(write: Write) -> int:
    """The request of a source, for its version of the key."""
    version = must(write.nodes.request(1, "HEAD", write.source)).version
    return write.send("PUT", {"versionId": version}, {**REPLICA, **write.asks}, write.body).status


def copy_by_job(
    nodes: Nodes,
    source: str,
    target: str,
    prefix: str,
    remote: str,
    keys: tuple[str, str] = ROOT_USER,
    headers: Texts | None = None,
) -> int:
    """Run a batch job between two buckets. It reaches the `remote` one, "source" or "target", through the S3 API."""
    job: dict[str, Any] = {
        "apiVersion": "v1",
        "source": {"type": "minio", "bucket": source[1:], "prefix": prefix},
        "target": {"type": "minio", "bucket": target[1:]},
        "flags": {"retry": {"attempts": 1, "delay": "10ms"}},
    }
    account = dict(zip(("accessKey", "secretKey"), ROOT_USER))
    job[remote] |= {"endpoint": nodes.url(1), "credentials": account}
    text = json.dumps({"replicate": job}).encode()
    begun = nodes.request(1, "POST", f"{ADMIN}/start-job", None, headers, text, keys=keys)
    if begun.status != 200:
        return begun.status

    def status() -> Any:
        answer = nodes.get(1, f"{ADMIN}/status-job", jobId=json.loads(begun.body)["id"])
        return json.loads(answer.body).get("LastMetric", {})

    until("the job", lambda: any(map(status().get, ("complete", "failed"))), 60)
    return 200 if status()["complete"] else JOB_FAILED


def batch_job(write: Write) -> int:
    """Pull the key from the other bucket."""
    return copy_by_job(
        write.nodes, write.sources, write.bucket, write.key, "source", write.keys, write.decoy
    )


def batch_job_in_parts(write: Write) -> int:
    """The job copies a multipart source part by part."""
    nodes, first = write.nodes, must(write.nodes.request(1, "HEAD", write.source)).version
    must(nodes.delete(1, write.source, versionId=first))
    query = {"uploads": "", "versionId": first}
    upload = must(nodes.request(1, "POST", write.source, query)).one("UploadId")
    etag = must(nodes.upload_part(1, write.source, upload, 1, write.body)).etag
    must(nodes.complete_upload(1, write.source, upload, etag))
    return batch_job(write)


WAYS: dict[str, Callable[[Write], int]] = {
    way.__name__: way
    for way in (
        *(put, conditional_put, post_form, copy, copy_onto_itself, multipart, part_copy),
        *(archive, replication, batch_job, batch_job_in_parts),
    )
}
# The server needs OPTIONAL_APIS for a fan-out.
ALL_WAYS = WAYS | {"fan_out": fan_out}
# These differ from a way above only in the place where they have Write.asks.
VARIANTS = {
    way.__name__: way
    for way in (put_with_query, multipart_with_query, fan_out_form, inheriting_copy, archive_member)
}
