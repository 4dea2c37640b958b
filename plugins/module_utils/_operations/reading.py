# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Download versions to find damage. A listing shows a version whose data is lost, too."""

from __future__ import annotations

import heapq
import time
import zlib
from collections.abc import Iterable, Iterator
from functools import partial

from .._api.errors import Rejected, Unreachable
from .versions import Bucket, Version, concurrently

# Versions in the sample of a bucket, and the most bytes that are read of each.
SAMPLE = 100
WINDOW = 8 << 20


def damage(bucket: Bucket, version: Version, window: int = 0) -> str:
    """Say why a listed version cannot be read, or return "". Raises if the site does not answer.

    window: read at most this many bytes.
    """
    start, end = 0, version.size
    if 0 < window < version.size:
        start = _lot(version) % -(-version.size // window) * window
        end = min(start + window, end)
    try:
        if not end:
            bucket.read("HEAD", version)
        all(bucket.chunks(version, start, end))
    except Rejected as error:
        # SSE-C needs the client's key, and an archive class needs a restore.
        if error.status == 400 or error.code == "InvalidObjectState":
            return ""
        reason = str(error)
    except Unreachable:
        reason = "the server breaks off the download"
    else:
        return ""
    return reason if any(item.id == version.id for item in bucket.history(version.key)) else ""


def damaged(
    bucket: Bucket, versions: Iterable[Version], window: int = 0
) -> Iterator[tuple[Version, str]]:
    """Yield each version with its damage, which is "" for a sound one."""
    check = partial(damage, impatient(bucket), window=window)
    return concurrently(lambda version: (version, check(version)), versions)


def impatient(bucket: Bucket) -> Bucket:
    """Return the bucket with one retry. More would cost seconds for each damaged version."""
    return Bucket(bucket.client.like(retries=1), bucket.name)


def _lot(version: Version) -> int:
    """A number that changes daily, so that a second run finds the damage of the first."""
    digest = zlib.crc32(f"{version.key}{version.id}".encode())
    return hash((digest, int(time.time() // 86400)))


class Sample:
    """A random choice from a stream of versions."""

    def __init__(self) -> None:
        self._heap: list[tuple[int, Version]] = []

    def offer(self, history: Iterable[Version]) -> None:
        for version in history:
            if not version.marker:
                push = heapq.heappush if len(self._heap) < SAMPLE else heapq.heappushpop
                push(self._heap, (_lot(version), version))

    @property
    def versions(self) -> list[Version]:
        return sorted(version for _number, version in self._heap)
