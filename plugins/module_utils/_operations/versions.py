# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a bucket's object versions as a stream, and their tags, locks and bytes."""

from __future__ import annotations

import hashlib
import itertools
import re
import threading
from collections import deque
from collections.abc import Generator, Iterable, Iterator, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Callable, NamedTuple
from urllib.parse import unquote_plus
from xml.etree.ElementTree import Element

from .._api.client import Answer, Client
from .._api.errors import Rejected

# Versions per listing request, bytes per read request, and concurrent requests.
PAGE = 1000
CHUNK = 2 << 20
WORKERS = 8
# Maximum number of objects that a result lists, and that a message names.
LISTED = 1000
SHOWN = 5
CIPHERTEXT: dict[str, Any] = {"x-minio-ciphertext": "true"}
USER_METADATA = re.compile(rb"<[Xx]-(?i:amz|minio)-[Mm]eta-[^>]*>[^<]*</[^>]*>")
OWNER = re.compile(rb"<Owner><ID>\w*</ID><DisplayName>\w*</DisplayName></Owner>")


class Labels(NamedTuple):
    """What a listing with metadata says about a version. `tags` is a query string."""

    tags: str
    retained_until: str
    hold: bool
    customer_key: bool
    mode: str = ""

    @property
    def lock(self) -> str:
        parts = [f"{self.mode} until {self.retained_until}"] * bool(self.retained_until)
        return " and ".join(parts + ["legal hold"] * self.hold) or "no lock"


class Version(NamedTuple):
    """An object version or delete marker. `modified` is like 2026-01-31T13:55:00.000Z."""

    key: str
    id: str
    marker: bool
    size: int
    etag: str
    modified: str
    replication: str = ""
    labels: Labels | None = None
    encryption: str = ""
    storage_class: str = ""


@dataclass
class Bucket:
    """A bucket on one server. No read is proxied to another site."""

    client: Client
    name: str

    def histories(self, prefix: str = "", status: bool = False) -> Generator[list[Version]]:
        """Yield the versions of each key, newest first. Keys are in ascending order.

        status: also read each version's replication status and labels.
        """
        query = {
            "prefix": prefix,
            "max-keys": str(PAGE),
            **({"metadata": "true"} if status else {}),
        }
        for _key, group in itertools.groupby(self._versions(query), lambda version: version.key):
            yield _once(group)

    def history(self, key: str, status: bool = False) -> list[Version]:
        """Return the versions of one key, newest first."""
        found: list[Version] = []
        query = {"prefix": key, "max-keys": "100", **({"metadata": "true"} if status else {})}
        while query:
            page, query = self._page(query)
            found += [version for version in page if version.key == key]
            if page and page[-1].key > key:
                break
        return _once(found)

    def _versions(self, query: dict[str, str]) -> Iterator[Version]:
        # The server prepares the next page while the caller works on this one.
        with ThreadPoolExecutor(1) as pool:
            coming = pool.submit(self._page, query)
            while query:
                page, query = coming.result()
                if query:
                    coming = pool.submit(self._page, query)
                yield from page

    def _page(self, query: Mapping[str, str]) -> tuple[list[Version], dict[str, str]]:
        """Return one page, and the query for the next, which is empty after the last."""
        sent = {**query, "versions": "", "encoding-type": "url"}
        attempt = f"list {self.name} on {self.client.connection.endpoint[0]}"
        answer = self.client.object("GET", self.name, "", sent, attempt=attempt)
        if "metadata" in query:  # The names of user metadata need not be valid in XML.
            answer = replace(answer, body=USER_METADATA.sub(b"", answer.body))
        if owner := OWNER.search(answer.body):  # It is a quarter of the elements, and never needed.
            answer = replace(answer, body=answer.body.replace(owner[0], b""))
        root = answer.xml("ListVersionsResult")
        page = [_version(item) for item in root if item.tag in ("Version", "DeleteMarker")]
        if root.findtext("IsTruncated") != "true":
            return page, {}
        marker = unquote_plus(root.findtext("NextKeyMarker", ""))
        # An unpatched server skips the next key if a version marker's key is deleted meanwhile
        # (DATA-90). So the next page begins with the last key again, unless that key fills a page.
        whole = [version for version in page if version.key != page[-1].key]
        if whole and marker.startswith(page[-1].key):
            # MinIO appends the ID of its cache to the key.
            marker = whole[-1].key + marker.removeprefix(page[-1].key)
            kept = {name: value for name, value in query.items() if name != "version-id-marker"}
            return whole, {**kept, "key-marker": marker}
        # MinIO omits the ID of a null version, and would then skip the key's older versions.
        version_id = root.findtext("NextVersionIdMarker") or "null"
        return page, {**query, "key-marker": marker, "version-id-marker": version_id}

    def read(
        self, method: str, version: Version, query: Mapping[str, str] | None = None, **headers: str
    ) -> Answer:
        sent = {**(query or {}), "versionId": version.id}
        return self.client.object(method, self.name, version.key, sent, headers)

    def status(self, version: Version) -> str:
        """Return the replication status, such as PENDING or REPLICA, or "" if no rule applied."""
        if not version.marker:
            listed = self.history(version.key, status=True)
            return next((item.replication for item in listed if item.id == version.id), "")
        try:
            headers = self.read("HEAD", version).headers
        except Rejected as error:
            if error.status not in (404, 405):
                raise
            headers = error.headers
        return headers.get("X-Minio-Replication-DeleteMarker-Status", "")

    def is_empty(self) -> bool:
        """Whether the bucket has no version, or does not exist."""
        try:
            return not self._page({"max-keys": "1"})[0]
        except Rejected as error:
            if error.code != "NoSuchBucket":
                raise
        return True

    def tags(self, version: Version) -> dict[str, str]:
        root = self.read("GET", version, {"tagging": ""}).xml("Tagging")
        return {tag.findtext("Key", ""): tag.findtext("Value", "") for tag in root.iter("Tag")}

    def lock(self, version: Version) -> str:
        """Describe the retention, in whole seconds, and the legal hold."""
        if not self.has_object_lock:
            return "no lock"
        # Not by HEAD, which silently omits locks that the account may not read.
        retention = self._lock_part(version, "retention", "Retention")
        hold = self._lock_part(version, "legal-hold", "LegalHold")
        mode = retention.findtext("Mode", "")
        parts = [f"{mode} until {retention.findtext('RetainUntilDate', '')[:19]}"] if mode else []
        if hold.findtext("Status") == "ON":
            parts.append("legal hold")
        return " and ".join(parts) or "no lock"

    def _lock_part(self, version: Version, name: str, root: str) -> Element:
        try:
            return self.read("GET", version, {name: ""}).xml(root)
        except Rejected as error:
            if error.code != "NoSuchObjectLockConfiguration":
                raise
        return Element(root)

    @cached_property
    def has_object_lock(self) -> bool:
        return self.setting("object-lock") is not None

    def setting(self, name: str) -> Answer | None:
        """Read a bucket sub-resource. Return None if it or the bucket does not exist."""
        try:
            attempt = f"read the {name} of {self.name} on {self.client.connection.endpoint[0]}"
            return self.client.s3("GET", self.name, {name: ""}, attempt=attempt)
        except Rejected as error:
            if error.status != 404:
                raise
        return None

    @cached_property
    def versioning(self) -> Element:
        answer = self.client.s3("GET", self.name, {"versioning": ""}, attempt="read the versioning")
        return answer.xml("VersioningConfiguration")

    def excludes(self, key: str) -> bool:
        """Whether the key is excluded from versioning, and therefore from replication."""
        if key.endswith("/") and self.versioning.findtext("ExcludeFolders") == "true":
            return True
        patterns = (re.escape(prefix.text or "") for prefix in self.versioning.iter("Prefix"))
        return any(
            re.match(pattern.replace(r"\*", ".*").replace(r"\?", "."), key, re.DOTALL)
            for pattern in patterns
        )

    def chunks(self, version: Version, start: int, end: int) -> Iterator[bytes]:
        """Download from `start` up to `end`. SSE-C gives its ciphertext, which is longer."""
        if not version.size:  # It has no range, but its read can fail, too.
            yield self.read("GET", version, **CIPHERTEXT).body
        for first in range(start, end, CHUNK):
            stop = min(first + CHUNK, end)
            span = f"bytes={first}-{stop - 1 if stop < version.size else ''}"
            yield self.read("GET", version, range=span, **CIPHERTEXT).body

    def digests(self, version: Version) -> Iterator[bytes]:
        """Download the version chunk by chunk, and yield each chunk's SHA-256."""
        return (hashlib.sha256(chunk).digest() for chunk in self.chunks(version, 0, version.size))


def side_by_side(
    one: Bucket, other: Bucket, prefix: str = "", status: bool = False
) -> Iterator[tuple[list[Version], list[Version]]]:
    """Yield both histories of each key that either bucket has."""
    source, target = one.histories(prefix, status), other.histories(prefix, status)
    # If one listing fails, the other is still reading ahead.
    with closing(source), closing(target):
        with ThreadPoolExecutor(1) as pool:  # Both servers begin at once.
            first = pool.submit(lambda: next(target, []))
            left, right = next(source, []), first.result()
        while left or right:
            ours = left if left and (not right or left[0].key <= right[0].key) else []
            theirs = right if right and (not left or right[0].key <= left[0].key) else []
            if ours:
                left = next(source, [])
            if theirs:
                right = next(target, [])
            yield ours, theirs


def served(history: list[Version]) -> str:
    """Return the ID of the version that a GET of the key returns, or "" if there is none."""
    return history[0].id if history and not history[0].marker else ""


def joined(one: list[Version], other: list[Version]) -> list[Version]:
    """Return the history that a key has when each site has the other's versions."""
    # Listings have milliseconds. Within one, the longer history knows the order.
    both = [*one, *other] if len(one) >= len(other) else [*other, *one]
    distinct = {item.id: item for item in both}.values()
    return sorted(distinct, key=lambda item: item.modified, reverse=True)


def _once(history: Iterable[Version]) -> list[Version]:
    """If a page's last version is deleted, the next page repeats the key's newer versions."""
    listed = list(history)
    return listed if len(listed) < 2 else list({item.id: item for item in listed}.values())


def _version(item: Element) -> Version:
    metadata = item.find("UserMetadata")
    return Version(
        unquote_plus(item.findtext("Key", "")),
        item.findtext("VersionId") or "null",
        item.tag == "DeleteMarker",
        int(item.findtext("Size") or 0),
        item.findtext("ETag", "").strip('"'),
        item.findtext("LastModified", ""),
        "" if metadata is None else metadata.findtext("X-Amz-Replication-Status", ""),
        None if metadata is None or item.tag == "DeleteMarker" else _labels(item, metadata),
        "" if metadata is None else metadata.findtext("X-Amz-Server-Side-Encryption", ""),
        "" if metadata is None else item.findtext("StorageClass", ""),
    )


def _labels(item: Element, metadata: Element) -> Labels:
    values = {entry.tag.lower(): entry.text or "" for entry in metadata}
    return Labels(
        item.findtext("UserTags", ""),
        values.get("x-amz-object-lock-retain-until-date", "")[:19],
        values.get("x-amz-object-lock-legal-hold") == "ON",
        "x-amz-server-side-encryption-customer-algorithm" in values,
        values.get("x-amz-object-lock-mode", "").upper(),
    )


def same(ours: Iterable[bytes], theirs: Iterable[bytes]) -> bool:
    """Compare two streams of digests, up to the first difference."""
    return all(one == other for one, other in itertools.zip_longest(ours, theirs))


def concurrently(function: Callable[[Any], Any], items: Iterable[Any]) -> Iterator[Any]:
    """Like map(), in threads. Unlike Executor.map(), it reads only a few items ahead."""
    running: deque[Future[Any]] = deque()
    pool = ThreadPoolExecutor(WORKERS)
    try:
        for item in items:
            running.append(pool.submit(function, item))
            if len(running) > 4 * WORKERS:
                yield running.popleft().result()
        while running:
            yield running.popleft().result()
    finally:
        pool.shutdown(cancel_futures=True)


class Tally:
    """Counts names, and keeps the first ones. Thread-safe."""

    def __init__(self) -> None:
        self.count = 0
        self.names: list[str] = []
        self._lock = threading.Lock()

    def add(self, name: str) -> None:
        with self._lock:
            self.count += 1
            if len(self.names) < LISTED:
                self.names.append(name)

    def __bool__(self) -> bool:
        return self.count > 0

    def __str__(self) -> str:
        return some(self.names, self.count)

    def close(self) -> list[str]:
        """Return the names, as a KeyList does."""
        return self.names


def some(names: list[str], total: int, shown: int = SHOWN) -> str:
    """Join the first few of `total` names, for a message."""
    return "; ".join(names[:shown] + [f"and {total - shown} more"] * (total > shown))
