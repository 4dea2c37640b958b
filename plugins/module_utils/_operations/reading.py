# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Download versions to find damage. A listing shows a version whose data is lost, too."""

from __future__ import annotations

import heapq
import time
import zlib
from collections.abc import Iterable, Iterator
from enum import Enum, auto
from functools import partial
from typing import NamedTuple

from .._api.errors import Rejected, Unreachable
from .versions import Bucket, Version, concurrently

# Versions in the sample of a bucket, and the most bytes that are read of each.
SAMPLE = 100
WINDOW = 8 << 20


class Cause(Enum):
    """Why a listed version cannot be read."""

    DATA = auto()
    SSE_C_DATA = auto()
    KEY = auto()
    # The server gives no SSE-C version without the client's key.
    SSE_C = auto()
    ARCHIVE = auto()
    REFUSED = auto()
    # The version has been removed since the listing.
    GONE = auto()


class Fault(NamedTuple):
    cause: Cause
    text: str


def cause_of(error: Rejected) -> Cause:
    if error.code.startswith("kms:") or "KMS" in error.reason:
        return Cause.KEY
    if error.code == "InvalidObjectState":
        return Cause.ARCHIVE
    if error.code == "InvalidRequest" and "Server Side Encryption" in error.reason:
        return Cause.SSE_C
    return Cause.DATA if error.status >= 500 or error.status == 404 else Cause.REFUSED


def fault_of(bucket: Bucket, version: Version, window: int = 0) -> Fault | None:
    """Download a version. Return None only if that worked. Raises if the site does not answer.

    window: read at most this many bytes.
    """
    start, end = 0, version.size
    if 0 < window < version.size:
        start = _lot(version, _today()) % -(-version.size // window) * window
        end = min(start + window, end)
    try:
        for _chunk in bucket.chunks(version, start, end):
            pass
    except Rejected as error:
        cause, text = cause_of(error), str(error)
    except Unreachable:
        cause, text = Cause.DATA, "the server breaks off the download"
    else:
        return None
    now = next((item for item in bucket.history(version.key, True) if item.id == version.id), None)
    if now is None:
        return Fault(Cause.GONE, "")
    has_sse_c = now.labels and now.labels.customer_key
    return Fault(Cause.SSE_C_DATA if has_sse_c and cause is Cause.DATA else cause, text)


def damage(bucket: Bucket, version: Version, window: int = 0) -> str:
    """Say why a version that is still listed cannot be read, or return ""."""
    fault = fault_of(bucket, version, window)
    return fault.text if fault else ""


def faults(
    bucket: Bucket, versions: Iterable[Version], window: int = 0
) -> Iterator[tuple[Version, Fault | None]]:
    """Download the versions, and yield each with its fault."""
    check = partial(fault_of, impatient(bucket), window=window)
    return concurrently(lambda version: (version, check(version)), versions)


def has_lost_metadata(bucket: Bucket, version: Version) -> bool:
    """For a key that the bucket does not list. A resync cannot write over its damaged file."""
    try:
        bucket.read("HEAD", version)
    except Rejected as error:
        return error.status >= 500
    return False


def impatient(bucket: Bucket) -> Bucket:
    """Return the bucket with one retry. More would cost seconds for each damaged version."""
    return Bucket(bucket.client.like(retries=1), bucket.name)


def _today() -> int:
    return int(time.time() // 86400)


def _lot(version: Version, day: int) -> int:
    """A number that changes daily, so that a second run finds the damage of the first."""
    return hash((zlib.crc32(f"{version.key}{version.id}".encode()), day))


class Sample:
    """A random choice from a stream of versions."""

    def __init__(self) -> None:
        self._heap: list[tuple[int, Version]] = []
        self._day = _today()

    def offer(self, history: Iterable[Version]) -> None:
        for version in history:
            if not version.marker:
                push = heapq.heappush if len(self._heap) < SAMPLE else heapq.heappushpop
                push(self._heap, (_lot(version, self._day), version))

    @property
    def versions(self) -> list[Version]:
        return sorted(version for _number, version in self._heap)
