# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to a cluster that has a second MinIO as its tier."""

from __future__ import annotations

import base64
import contextlib
import itertools
import json
import re
import shutil
import zlib
from collections.abc import Callable, Iterator
from datetime import datetime, timedelta, timezone
from typing import Any, NamedTuple

from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, Response, Texts, must
from tests.support.server import Server, running
from tests.support.waiting import eventually, until

from .model import EXPIRE, EXPIRE_NONCURRENT, NULL, SCRATCH, TRANSITION, Content

ADMIN = "/minio/admin/v3"
ENVIRONMENT = {
    "MINIO_KMS_SECRET_KEY": "test:" + "A" * 43 + "=",
    "MINIO_SCANNER_SPEED": "fastest",
    "MINIO_COMPRESSION_ENABLE": "on",
    "MINIO_COMPRESSION_ALLOW_ENCRYPTION": "on",
    "MINIO_COMPRESSION_EXTENSIONS": ".txt",
    "MINIO_COMPRESSION_MIME_TYPES": "text/plain",
}
PART_SIZE = 5 << 20
RETAIN_UNTIL = "2099-01-01T00:00:00.000Z"
TAG = "<Tag><Key>{}</Key><Value>yes</Value></Tag>"
LIFECYCLE = {
    TAG.format(TRANSITION): "<Transition><Days>0</Days><StorageClass>COLD</StorageClass></Transition>"
    "<NoncurrentVersionTransition><NoncurrentDays>0</NoncurrentDays><StorageClass>COLD</StorageClass></NoncurrentVersionTransition>",
    TAG.format(EXPIRE): "<Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>",
    TAG.format(EXPIRE_NONCURRENT): "<NoncurrentVersionExpiration><NoncurrentDays>30</NoncurrentDays></NoncurrentVersionExpiration>",
    f"<Prefix>{SCRATCH}</Prefix>": "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>",
}  # fmt: skip


class Listed(NamedTuple):
    """An entry of ListObjectVersions. A delete marker has no storage class."""

    key: str
    id: str
    storage_class: str
    current: bool


def crc32(body: bytes) -> str:
    return base64.b64encode(zlib.crc32(body).to_bytes(4, "big")).decode()


def _etag(response: Response) -> str:
    return re.sub('"|&#34;|&quot;', "", response.one("ETag") or response.etag)


class Driver:
    """Sends each request to the next node. `seconds` limits each wait for background work."""

    def __init__(self, nodes: Nodes, tier: Server, seconds: float) -> None:
        self.nodes, self.tier, self.seconds = nodes, tier, seconds
        self._cold = tier.boto3()
        self._turns = itertools.cycle(nodes.all)
        self._past = datetime.now(timezone.utc) - timedelta(days=400)

    def request(self, method: str, path: str, *arguments: Any, **options: Any) -> Response:
        node = next(node for node in self._turns if node in self.nodes.processes)
        return self.nodes.request(node, method, path, *arguments, timeout=self.seconds, **options)

    def _set(self, path: str, what: str, body: str, **query: str) -> None:
        must(self.request("PUT", path, {what: "", **query}, body=body.encode()))

    def _admin(self, method: str, path: str, body: str = "", **query: str) -> Any:
        response = must(self.request(method, f"{ADMIN}/{path}", query, body=body.encode()))
        return json.loads(response.body or "{}")

    def _date(self, backdated: bool) -> Texts:
        self._past += timedelta(minutes=1)
        return {"x-minio-source-mtime": self._past.isoformat()} if backdated else {}

    def _headers(self, content: Content, backdated: bool) -> dict[str, str]:
        headers = {
            "x-amz-tagging": "&".join(f"{tag}=yes" for tag in sorted(content.tags)),
            "x-amz-meta-note": content.metadata,
            "x-amz-object-lock-legal-hold": "ON" if content.hold else "",
            "x-amz-object-lock-mode": content.retention,
            "x-amz-object-lock-retain-until-date": content.retention and RETAIN_UNTIL,
            "x-amz-server-side-encryption": content.encryption,
            **self._date(backdated),
        }
        return {name: value for name, value in headers.items() if value}

    def bucket(self, versioned: bool = False, locked: bool = False) -> str:
        """Create a bucket with the model's lifecycle rules, and return its path."""
        path = self.nodes.bucket(versioned, locked)
        rules = "".join(
            f"<Rule><Status>Enabled</Status><Filter>{selector}</Filter>{action}</Rule>"
            for selector, action in LIFECYCLE.items()
        )
        body = f"<LifecycleConfiguration>{rules}</LifecycleConfiguration>"
        must(self.nodes.set(1, path, "lifecycle", body.encode()))
        return path

    def set_versioning(self, bucket: str, status: str) -> None:
        self._set(bucket, "versioning", VERSIONING.decode() % status)

    def put(self, path: str, content: Content, backdated: bool = False) -> tuple[str, str]:
        """Return the version ID and the ETag, as `multipart` and `copy` do."""
        headers = self._headers(content, backdated)
        if content.checksum:
            headers["x-amz-checksum-crc32"] = content.checksum
        done = must(self.request("PUT", path, None, headers, content.body))
        return done.version or NULL, _etag(done)

    def multipart(
        self, path: str, content: Content, backdated: bool = False, source: str = ""
    ) -> tuple[str, str]:
        """Upload in parts. With `source`, UploadPartCopy supplies the only part."""
        begun = must(self.request("POST", path, {"uploads": ""}, self._headers(content, False)))
        upload, parts = {"uploadId": begun.one("UploadId")}, ""
        headers, body = ({"x-amz-copy-source": source}, b"") if source else ({}, content.body)
        for number, at in enumerate(range(0, len(body) or 1, PART_SIZE), 1):
            query = {**upload, "partNumber": str(number)}
            part = must(self.request("PUT", path, query, headers, body[at : at + PART_SIZE]))
            parts += f"<Part><PartNumber>{number}</PartNumber><ETag>{_etag(part)}</ETag></Part>"
        listed = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
        done = must(self.request("POST", path, upload, self._date(backdated), listed))
        return done.version or NULL, _etag(done)

    def copy(
        self, path: str, content: Content, backdated: bool = False, source: str = ""
    ) -> tuple[str, str]:
        """CopyObject. It keeps the source's metadata if `content` has none."""
        headers = {
            **self._headers(content, backdated),
            "x-amz-copy-source": source,
            "x-amz-tagging-directive": "REPLACE",
            "x-amz-metadata-directive": "REPLACE" if content.metadata else "COPY",
        }
        done = must(self.request("PUT", path, None, headers))
        return done.version or NULL, _etag(done)

    def delete(self, path: str, backdated: bool = False) -> str:
        """Return the delete marker's version ID."""
        return must(self.request("DELETE", path, None, self._date(backdated))).version

    def delete_version(self, path: str, version: str, bulk: bool = False) -> bool:
        """Return whether the server allowed it."""
        if not bulk:
            return (
                must(self.request("DELETE", path, {"versionId": version}), 204, 400).status == 204
            )
        bucket, key = path[1:].split("/", 1)
        body = f"<Delete><Object><Key>{key}</Key><VersionId>{version}</VersionId></Object></Delete>"
        done = must(self.request("POST", f"/{bucket}", {"delete": ""}, body=body.encode()))
        return not done.all("Error")

    def set_tags(self, path: str, version: str, tags: frozenset[str]) -> None:
        listed = "".join(map(TAG.format, sorted(tags)))
        self._set(
            path, "tagging", f"<Tagging><TagSet>{listed}</TagSet></Tagging>", versionId=version
        )

    def set_hold(self, path: str, version: str, hold: bool) -> None:
        body = f"<LegalHold><Status>{'ON' if hold else 'OFF'}</Status></LegalHold>"
        self._set(path, "legal-hold", body, versionId=version)

    def set_retention(self, path: str, version: str, mode: str) -> None:
        body = f"<Retention><Mode>{mode}</Mode><RetainUntilDate>{RETAIN_UNTIL}</RetainUntilDate></Retention>"
        self._set(path, "retention", body, versionId=version)

    def listing(self, bucket: str) -> list[Listed]:
        """List all versions. The server also starts the expiry of those that are due."""
        page = must(self.request("GET", bucket, {"versions": ""}))
        entries = [Response(200, {}, xml.encode()) for xml in page.all("(?:Version|DeleteMarker)")]
        kinds = re.findall(rb"<(Version|DeleteMarker)>", page.body)
        return [
            Listed(
                entry.one("Key"),
                entry.one("VersionId"),
                entry.one("StorageClass") if kind == b"Version" else "",
                entry.one("IsLatest") == "true",
            )
            for kind, entry in zip(kinds, entries)
        ]

    def read(self, path: str, version: str) -> Content:
        query = {"versionId": version}
        got = self.request("GET", path, query, {"x-amz-checksum-mode": "ENABLED"})
        assert got.status == 200, f"{path} {version} is unreadable: {got}"
        retained = got.headers.get("x-amz-object-lock-retain-until-date") == RETAIN_UNTIL
        return Content(
            body=got.body,
            tags=frozenset(must(self.request("GET", path, {"tagging": "", **query})).all("Key")),
            metadata=got.headers.get("x-amz-meta-note", ""),
            hold=got.headers.get("x-amz-object-lock-legal-hold") == "ON",
            retention=got.headers.get("x-amz-object-lock-mode", "") if retained else "",
            encryption=got.headers.get("x-amz-server-side-encryption", ""),
            etag=got.etag.strip('"'),
            checksum=got.headers.get("x-amz-checksum-crc32", ""),
        )

    def header(self, path: str, version: str, name: str) -> str:
        return self.request("HEAD", path, {"versionId": version}).headers.get(name, "")

    def tier_objects(self) -> int:
        return self._cold.list_objects_v2(Bucket="cold")["KeyCount"]

    def rescan(self, bucket: str) -> None:
        """Drop the scanner's cache, so that its next cycle visits every key, not one in 16."""
        for cache in self.nodes.directory.glob(f"pool*/.minio.sys/buckets{bucket}/.usage-cache.*"):
            shutil.rmtree(cache, ignore_errors=True)

    def restore(self, path: str, version: str, days: int = 2) -> None:
        """Send RestoreObject. With -1 days, the period of a restored copy is over."""
        body = f'<RestoreRequest xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Days>{days}</Days></RestoreRequest>'
        query = {"restore": "", "versionId": version}
        must(self.request("POST", path, query, body=body.encode()), 200, 202)

    def await_restore(self, path: str, version: str) -> None:
        done = eventually(
            lambda: "false" in self.header(path, version, "x-amz-restore"), self.seconds
        )
        assert done, f"{path} {version} is not restored"

    def rotate_keys(self, bucket: str, context: str = "") -> int:
        """Run a batch job, and return the number of versions that it rotated."""
        encryption = {"type": "sse-kms", "key": "test", "context": context}
        job = {"keyrotate": {"apiVersion": "v1", "bucket": bucket[1:], "encryption": encryption}}
        query = {"jobId": self._admin("POST", "start-job", json.dumps(job))["id"]}

        def status() -> Any:
            return json.loads(self.request("GET", f"{ADMIN}/status-job", query).body).get(
                "LastMetric", {}
            )

        until("the rotation", lambda: any(map(status().get, ("complete", "failed"))), self.seconds)
        assert status()["complete"], f"the rotation failed: {status()}"
        return status()["rotation"]["objects"]

    def stored(self, path: str, pool: int) -> bool:
        """Whether a drive of this pool has the key."""
        return any(self.nodes.directory.glob(f"pool{pool}-*{path}/xl.meta"))

    def wipe(self, bucket: str, node: int | str = "*", pool: int | str = "*") -> None:
        """Remove a bucket's objects from the drives of this node or pool."""
        for folder in self.nodes.directory.glob(f"pool{pool}-node{node}-drive*{bucket}/*"):
            shutil.rmtree(folder, ignore_errors=True)

    @contextlib.contextmanager
    def decommission(self) -> Iterator[Callable[[], bool]]:
        """Decommission the first pool. Yield a test for its end, and then wait for the end."""
        pool = self._admin("GET", "pools/list")[0]["cmdline"]
        self._admin("POST", "pools/decommission", pool=pool)

        def status() -> Any:
            response = must(self.nodes.get(1, f"{ADMIN}/pools/status", pool=pool))
            return json.loads(response.body)["decommissionInfo"]

        def ended() -> bool:
            return any(map(status().get, ("complete", "failed")))

        yield ended
        until("the decommission", ended, 600)
        assert status()["complete"], f"the decommission failed: {status()}"


@contextlib.contextmanager
def with_tier(nodes: Nodes, seconds: float = 120) -> Iterator[Driver]:
    """Start a second MinIO, and add it as the tier COLD. The nodes need ENVIRONMENT."""
    directory = nodes.directory / "tier"
    directory.mkdir()
    try:
        with running(directory) as tier:
            tier.boto3().create_bucket(Bucket="cold")
            account = ("--access-key", ROOT_USER[0], "--secret-key", ROOT_USER[1])
            target = ("--endpoint", tier.url, "--bucket", "cold")
            nodes.mc(1, "ilm", "tier", "add", "minio", "s3", "COLD", *target, *account)
            yield Driver(nodes, tier, seconds)
    finally:
        shutil.rmtree(directory, ignore_errors=True)
