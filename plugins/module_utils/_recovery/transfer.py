# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replace a replica's unreadable version. The controller copies: that account starts no job."""

from __future__ import annotations

import mmap
import tempfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from urllib.parse import quote, urlencode

from .._api.client import Answer
from .._api.errors import NotPossible, Rejected
from .._operations.version_copy import ENCRYPTION, METADATA, RETAGGED, head, in_parts, only
from .._operations.versions import Bucket, Version

LEAST_PART = 5 << 20


def transfer(source: Bucket, target: Bucket, version: Version) -> None:
    """Send it with its ID, time, tags and locks. With its ETag, the target would ignore it."""
    query = {"versionId": version.id}
    headers = {
        "x-amz-replication-status": "REPLICA",
        "x-minio-source-replication-request": "true",
        "x-minio-source-mtime": version.modified,
    }
    if version.marker:
        headers["x-minio-source-deletemarker"] = "true"
        target.client.object("DELETE", target.name, version.key, query, headers)
        return
    old = head(source, version)
    headers |= {**only(old, *METADATA), RETAGGED: "true"}
    if old.get("x-amz-storage-class") == "REDUCED_REDUNDANCY":
        headers |= only(old, "x-amz-storage-class")
    if target.has_object_lock:
        # HEAD silently omits locks that the account may not read. This fails instead.
        source.lock(version)
        headers |= only(old, "x-amz-object-lock-")
    if ENCRYPTION in old:  # Without the name of the key: each site has its own.
        headers[ENCRYPTION] = old[ENCRYPTION]
    if tags := source.tags(version):
        headers["x-amz-tagging"] = urlencode(tags, quote_via=quote)
    if "-" in version.etag:
        in_parts(target, version.key, query, headers, _parts(source, version))
    else:
        put = partial(target.client.object, "PUT", target.name, version.key, query, headers)
        _send(source.chunks(version, 0, version.size), put)


def _parts(source: Bucket, version: Version) -> Iterator[Callable[..., str]]:
    """Keep the parts' sizes. After a gap in their numbers, divide the rest evenly."""
    start, number, even = 0, 0, 0
    while start < version.size or not number:
        number += 1
        rest = version.size - start
        try:
            size = min(even, rest) or int(
                source.read("HEAD", version, {"partNumber": str(number)}).headers["Content-Length"]
            )
        except Rejected as error:
            if error.status != 416:
                raise
            left = max(int(version.etag.rpartition("-")[2]) - number + 1, 1)
            even = max(-(-rest // left), LEAST_PART)
            size = min(even, rest)
        yield partial(_send, source.chunks(version, start, start + size))
        start += size


def _send(chunks: Iterable[bytes], put: Callable[..., Answer]) -> str:
    """Upload from a temporary file, because a part can be larger than memory. Return the ETag."""
    with tempfile.TemporaryFile() as file:
        try:
            file.writelines(chunks)
            file.flush()
        except OSError as error:
            raise NotPossible(f"{error.strerror}; set TMPDIR to a directory with room") from None
        body = memoryview(mmap.mmap(file.fileno(), 0)) if file.tell() else b""
        return put(body=body).headers["ETag"]
