# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy an old version onto its own key, on the server, so that it becomes the current one."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from urllib.parse import quote, urlencode

from .._api.client import Answer
from .._api.errors import NotPossible, Problem, Rejected
from .versions import Bucket, Version

# Larger objects are copied in parts. 10,000 such parts exceed the largest object, 5 TiB.
PART = 528 << 20
# Prefixes of the headers that describe an object, and of those that select its encryption.
METADATA = (
    "x-amz-meta-",
    "x-minio-meta-",
    "cache-control",
    "content-disposition",
    "content-encoding",
    "content-language",
    "content-type",
    "expires",
)
ENCRYPTION = "x-amz-server-side-encryption"
VERSION = "x-amz-version-id"
# A version may have lost the tags that a policy demands of its upload.
RETAGGED = "x-minio-source-retagged"
# Seconds to wait for one copy request. The server sends nothing until it is done.
COPY_TIMEOUT = 900
SSE_C = "not readable; with SSE-C, copy it with a client that has the key"
LOCAL_CLASSES = ("STANDARD", "REDUCED_REDUNDANCY")


def head(bucket: Bucket, version: Version) -> dict[str, str]:
    """Return a version's headers, with names in lower case."""
    try:
        headers = bucket.read("HEAD", version).headers
    except Rejected as error:
        if error.status == 400:
            raise NotPossible(SSE_C) from None
        raise
    return {
        name.lower(): value.encode("latin-1").decode("utf-8", "replace")
        for name, value in headers.items()
    }


def only(headers: Mapping[str, str], *prefixes: str) -> dict[str, str]:
    return {name: value for name, value in headers.items() if name.startswith(prefixes)}


def promote(bucket: Bucket, version: Version) -> str:
    """Add a version with the bytes, metadata, tags and encryption of this one. Return its ID."""
    old = head(bucket, version)
    path = quote(f"/{bucket.name}/{version.key}")
    source = {"x-amz-copy-source": f"{path}?versionId={version.id}"}
    local = old.get("x-amz-storage-class", "STANDARD") in LOCAL_CLASSES
    headers = only(old, ENCRYPTION, "x-amz-storage-class") if local else only(old, ENCRYPTION)
    # On an unpatched server, CopyObject shares the tier's data, which is lost with either version.
    if local and version.size <= PART and "-" not in version.etag:
        if "expires" in old:  # CopyObject would drop it.
            headers |= {**only(old, *METADATA), "x-amz-metadata-directive": "REPLACE"}
        answer = bucket.client.object("PUT", bucket.name, version.key, None, {**headers, **source})
        answer.xml("CopyObjectResult")
        return answer.headers.get(VERSION, "")
    if tags := bucket.tags(version):
        headers["x-amz-tagging"] = urlencode(tags, quote_via=quote)

    def copy(span: Mapping[str, str], put: Callable[..., Answer]) -> str:
        return put(headers={**source, **span}).xml("CopyPartResult").findtext("ETag", "")

    parts = (partial(copy, span) for span in _ranges(bucket, version))
    return in_parts(bucket, version.key, {}, {**headers, **only(old, *METADATA)}, parts)


def in_parts(
    bucket: Bucket,
    key: str,
    query: Mapping[str, str],
    headers: Mapping[str, str],
    senders: Iterable[Callable[[Callable[..., Answer]], str]],
) -> str:
    """Run a multipart upload, and return the version's ID.

    Each sender gets the request for its part, and returns the ETag.
    """
    send = partial(bucket.client.object, bucket=bucket.name, key=key)
    begun = send("POST", query={**query, "uploads": ""}, headers=headers)
    upload = {"uploadId": begun.xml("InitiateMultipartUploadResult").findtext("UploadId", "")}
    try:
        parts = ""
        for number, sender in enumerate(senders, 1):
            part = {**upload, "partNumber": str(number)}
            etag = sender(partial(send, "PUT", query=part, headers=only(headers, RETAGGED)))
            parts += f"<Part><PartNumber>{number}</PartNumber><ETag>{etag}</ETag></Part>"
        body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
        dated = only(headers, "x-minio-source-mtime", "x-amz-replication-status")
        answer = send("POST", query=upload, headers=dated, body=body)
        answer.xml("CompleteMultipartUploadResult")
        return answer.headers.get(VERSION, "")
    except Problem:
        with contextlib.suppress(Problem):
            send("DELETE", query=upload)
        raise


def _ranges(bucket: Bucket, version: Version) -> Iterator[dict[str, str]]:
    """Yield each part's range header. Parts of the original size keep the ETag."""
    step, count = PART, version.etag.partition("-")[2]
    if count.isdigit() and int(count) > 1:
        with contextlib.suppress(Rejected):
            first = int(bucket.read("HEAD", version, {"partNumber": "1"}).headers["Content-Length"])
            if first * (int(count) - 1) < version.size <= first * int(count):
                step = first
    if version.size <= step:
        yield {}
        return
    for start in range(0, version.size, step):
        yield {"x-amz-copy-source-range": f"bytes={start}-{min(start + step, version.size) - 1}"}
