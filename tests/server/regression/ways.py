# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each way to write an object, behind one signature. test_write_rules.py crosses them with the rules."""

from __future__ import annotations

import io
import json
import tarfile
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import requests

from tests.server.regression.background.driver import crc32
from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import until

ADMIN = "/minio/admin/v3"
REPLICA = {
    "x-amz-replication-status": "REPLICA",
    "x-minio-source-replication-request": "true",
    "x-minio-source-mtime": "2089-01-01T00:00:00Z",
}
# The status of a batch job that has started, and has failed.
JOB_FAILED = -1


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
    old_etag: str = field(init=False)

    def __post_init__(self) -> None:
        self.old_etag = must(self.nodes.request(1, "HEAD", self.path)).etag
        query = {"versionId": self.version} if self.version else {}
        must(self.nodes.request(1, "PUT", self.source, query, body=self.body))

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


def put(write: Write) -> int:
    return write.begin("PUT", {}, {"x-amz-checksum-crc32": crc32(write.body)}, write.body).status


def conditional_put(write: Write) -> int:
    return write.begin("PUT", {}, {"If-Match": write.old_etag}, write.body).status


def post_form(write: Write) -> int:
    client = write.nodes.endpoint().boto3(*write.keys, signature_version="s3v4")
    form = client.generate_presigned_post(write.bucket[1:], write.key)
    with requests.Session() as session:
        session.trust_env = False
        status = session.post(form["url"], form["fields"], files={"file": write.body}).status_code
    return 200 if status == 204 else status


def copy(write: Write) -> int:
    return write.begin("PUT", {}, {"x-amz-copy-source": write.source}).status


def copy_onto_itself(write: Write) -> int:
    """Keeps the key's bytes. Only an object with a checksum also keeps its data on the drives."""
    headers = {"x-amz-copy-source": write.path, "x-amz-metadata-directive": "REPLACE"}
    return write.begin("PUT", {}, headers).status


def _in_parts(write: Write, headers: dict[str, str], body: bytes) -> int:
    if (begun := write.begin("POST", {"uploads": ""}, {})).status != 200:
        return begun.status
    upload = {"uploadId": begun.one("UploadId")}
    if (part := write.send("PUT", upload | {"partNumber": "1"}, headers, body)).status != 200:
        return part.status
    listed = f"<Part><PartNumber>1</PartNumber><ETag>{part.one('ETag') or part.etag}</ETag></Part>"
    text = f"<CompleteMultipartUpload>{listed}</CompleteMultipartUpload>"
    return write.send("POST", upload, REPLICA if write.version else {}, text.encode()).status


def multipart(write: Write) -> int:
    return _in_parts(write, {}, write.body)


def part_copy(write: Write) -> int:
    return _in_parts(write, {"x-amz-copy-source": write.source}, b"")


def archive(write: Write) -> int:
    member = tarfile.TarInfo(write.key)
    member.size = len(write.body)
    with tarfile.open(fileobj=(packed := io.BytesIO()), mode="w") as tar:
        tar.addfile(member, io.BytesIO(write.body))
    unpack = {"x-amz-meta-snowball-auto-extract": "true"}
    return write.begin("PUT", {}, unpack, packed.getvalue()).status


def replication(write: Write) -> int:
    """The request of a source, for its version of the key."""
    version = must(write.nodes.request(1, "HEAD", write.source)).version
    return write.send("PUT", {"versionId": version}, REPLICA, write.body).status


def batch_job(write: Write) -> int:
    """Pull the key from the other bucket, through the S3 API."""
    account = dict(zip(("accessKey", "secretKey"), ROOT_USER))
    remote = {"endpoint": write.nodes.url(1), "credentials": account, "prefix": write.key}
    job = {
        "apiVersion": "v1",
        "source": {"type": "minio", "bucket": write.sources[1:], **remote},
        "target": {"type": "minio", "bucket": write.bucket[1:]},
        "flags": {"retry": {"attempts": 1, "delay": "10ms"}},
    }
    text = json.dumps({"replicate": job}).encode()
    begun = write.nodes.request(1, "POST", f"{ADMIN}/start-job", body=text, keys=write.keys)
    if begun.status != 200:
        return begun.status

    def status() -> Any:
        answer = write.nodes.get(1, f"{ADMIN}/status-job", jobId=json.loads(begun.body)["id"])
        return json.loads(answer.body).get("LastMetric", {})

    until("the job", lambda: any(map(status().get, ("complete", "failed"))), 60)
    return 200 if status()["complete"] else JOB_FAILED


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
