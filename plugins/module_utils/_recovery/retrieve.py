# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copy versions back from a replica through the controller, with their IDs, times, tags and locks.

It needs only the account of the replication rule, and never writes to the replica.
"""

from __future__ import annotations

import mmap
import tempfile
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import NamedTuple
from urllib.parse import quote, urlencode

from .._api.client import Answer
from .._api.errors import NotPossible, Rejected, Unreachable
from .._operations.version_copy import ENCRYPTION, METADATA, head, in_parts, only
from .._operations.versions import Bucket, Version, joined, served, side_by_side
from .conflicts import Copies


class Loss(NamedTuple):
    """The versions of a key to copy. `damaged` are the IDs that the primary cannot read."""

    versions: list[Version]
    damaged: set[str]
    replaces: bool
    hidden: bool


def losses(copies: Copies, path: str) -> Iterator[Loss]:
    """`path` is empty, a prefix with a slash at its end, or a key, whose versions are also read."""
    primary, standby, single = copies.primary, copies.standby, path[-1:] not in ("", "/")
    for ours, theirs in (
        [(primary.history(path), standby.history(path))]
        if single
        else side_by_side(primary, standby, path)
    ):
        listed = {item.id for item in ours}
        damaged = {item.id for item in theirs if single and _is_damaged(primary, item)}
        versions = [item for item in theirs if item.id in damaged or item.id not in listed]
        after = joined(ours, theirs)
        if versions and not all(item.marker for item in after):
            yield Loss(
                versions, damaged, served(ours) not in ("", served(after)), not served(after)
            )


def _is_damaged(bucket: Bucket, version: Version) -> bool:
    try:
        bucket.read("HEAD", version)
        all(bucket.chunks(version, 0, version.size))
    except Rejected as error:
        return error.status >= 500
    except Unreachable:  # The server breaks off a download at a lost part.
        return True
    return False


def restore(copies: Copies, loss: Loss) -> str:
    """Return the first error, or "". The key's other versions are copied anyway."""
    # The newest comes first, so that no older one is served. A delete marker needs the key.
    first = [item for item in loss.versions if not item.marker][:1]
    errors = []
    for version in dict.fromkeys(first + loss.versions):
        try:
            copy = partial(_copy, copies.standby, copies.primary, version)
            try:
                copy(version.id in loss.damaged)
            except Rejected as error:
                if error.status != 405:
                    raise
                # The primary hides the version, and waits for the replica to remove it, too.
                copy(True)
        except (NotPossible, Rejected) as problem:
            errors.append(f"{copies.primary.name}/{version.key}: {problem}")
    return errors[0] if errors else ""


def _copy(source: Bucket, target: Bucket, version: Version, damaged: bool) -> None:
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
    # HEAD silently omits locks that the account may not read. This fails instead.
    source.lock(version)
    # Without the name of the key: each site has its own.
    headers |= only(old, *METADATA, "x-amz-object-lock-")
    headers |= {ENCRYPTION: old[ENCRYPTION]} if ENCRYPTION in old else {}
    if tags := source.tags(version):
        headers["x-amz-tagging"] = urlencode(tags, quote_via=quote)
    if not damaged:  # The server would take the version for one that has already arrived.
        headers["x-minio-source-etag"] = version.etag
    if "-" in version.etag:
        in_parts(target, version.key, query, headers, _parts(source, version))
    else:
        put = partial(target.client.object, "PUT", target.name, version.key, query, headers)
        _send(source.chunks(version, 0, version.size), put)


def _parts(source: Bucket, version: Version) -> Iterator[Callable[..., str]]:
    start, number = 0, 0
    while start < version.size or not number:
        number += 1
        size = int(
            source.read("HEAD", version, {"partNumber": str(number)}).headers["Content-Length"]
        )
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
