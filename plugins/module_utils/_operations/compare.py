# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare buckets on two servers, by merging their version listings."""

from __future__ import annotations

import itertools
import time
from collections import Counter
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Callable, ClassVar, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Rejected, Unreachable, about
from .._engine.action import Step
from .._engine.progress import Lines
from .reading import Sample
from .versions import LISTED, Bucket, Version, concurrently, same, side_by_side, some

ACCOUNT: dict[str, dict[str, Any]] = {
    "access_key": {"type": "str", "required": True, "no_log": False},
    "secret_key": {"type": "str", "required": True, "no_log": True},
    "ca_content": {"type": "str"},
    "bucket": {"type": "str"},
}
_NAMES: dict[str, Any] = {"type": "list", "elements": "str", "default": []}
SPEC: dict[str, dict[str, Any]] = {
    "target": {
        "type": "dict",
        "required": True,
        "options": {
            "endpoint": {"type": "list", "elements": "str", "required": True},
            "proxy_command": {"type": "str"},
            **ACCOUNT,
        },
    },
    "buckets": _NAMES,
    "prefix": {"type": "str", "default": ""},
    "include": {**_NAMES, "choices": ["tags", "locks", "content"]},
    "ignore": {**_NAMES, "choices": ["extra", "etag"]},
    "wait_timeout": {"type": "int", "default": 0},
    "progress_path": {"type": "path"},
}
# Number of differing keys that are collected before they are read again.
BATCH = 500


class Difference(NamedTuple):
    """An entry of the module's result `differences`."""

    bucket: str
    key: str
    version_id: str
    reason: str
    detail: str = ""

    def __str__(self) -> str:
        return f"{self.bucket}/{self.key} ({self.reason}: {self.detail})"


@dataclass
class Pair:
    """A bucket and its copy. `expected` says whether a version belongs in the copy."""

    source: Bucket
    target: Bucket
    include: Collection[str] = ()
    ignore: Collection[str] = ()
    expected: Callable[[Version], bool] | None = None
    # The target's versions that a caller can read afterwards.
    sample: Sample = field(default_factory=Sample)
    # Whether the listings include the versions' labels.
    labelled: ClassVar[bool] = False

    def is_suspect(self, ours: list[Version], theirs: list[Version]) -> bool:
        """Called once for each key. False if the listings prove its histories equal."""
        self.sample.offer(theirs)
        return bool(self.include) or _essence(ours) != _essence(theirs)

    def differences(self, ours: list[Version], theirs: list[Version]) -> list[Difference]:
        """Compare the histories of one key."""
        copies, ids = {item.id: item for item in theirs}, {item.id for item in ours}
        found = [(item, *self._judge(item, copies.get(item.id))) for item in ours]
        if "extra" not in self.ignore:
            found += [(item, "extra", _kind(item)) for item in theirs if item.id not in ids]
        newest = next((item for item in ours if item.id in copies), None)
        if newest and newest.id != next(item.id for item in theirs if item.id in ids):
            found.append((newest, "order", "an older version comes first on the target"))
        return [
            Difference(self.source.name, item.key, item.id, reason, detail)
            for item, reason, detail in found
            if reason
        ]

    def remaining(self, earlier: list[Difference]) -> list[Difference]:
        """Compare a key again. Versions that were written meanwhile do not count."""
        key, ids = earlier[0].key, {item.version_id for item in earlier}
        now = self.differences(
            *(site.history(key, self.labelled) for site in (self.source, self.target))
        )
        return [item for item in now if item.version_id in ids or item.reason == "order"]

    def _judge(self, version: Version, copy: Version | None) -> tuple[str, str]:
        try:
            reason, detail = self._mismatch(version, copy)
            if reason and self.expected and not self.expected(version):
                return "", ""
        except Rejected as error:
            return "unreadable", str(error)
        except Unreachable:
            for site in (self.source, self.target):
                site.history(version.key)  # Raises if the site is down.
            return "unreadable", "a server breaks off the download"
        return reason, detail

    def _mismatch(self, version: Version, copy: Version | None) -> tuple[str, str]:
        if copy is None or copy.marker != version.marker:
            return "missing", _kind(version)
        if version.marker:
            return "", ""
        for reason, ours, theirs in self._properties(version, copy):
            if ours != theirs:
                return reason, f"{ours} on the source, {theirs} on the target"
        read = "content" in self.include or version.etag != copy.etag
        if read and not same(self.source.digests(version), self.target.digests(copy)):
            return "content", "other bytes"
        return "", ""

    def _properties(self, version: Version, copy: Version) -> Iterator[tuple[str, Any, Any]]:
        yield "size", version.size, copy.size
        if "etag" not in self.ignore:
            yield "etag", version.etag, copy.etag
        if "locks" in self.include:
            yield "locks", self.source.lock(version), self.target.lock(copy)
        if "tags" in self.include:
            yield "tags", self.source.tags(version), self.target.tags(copy)


def _essence(history: list[Version]) -> list[tuple[str, bool, int, str]]:
    return [(item.id, item.marker, item.size, item.etag) for item in history]


def _kind(version: Version) -> str:
    return f"{'delete marker' if version.marker else 'version'} of {version.modified}"


@dataclass
class Comparison:
    """The result for any number of buckets. `patience`: seconds for replication to catch up."""

    lines: Lines
    patience: float
    # Receives every difference. `listed` has only the first ones.
    notice: Callable[[Difference], None] = lambda _difference: None
    versions: int = 0
    counts: Counter[str] = field(default_factory=Counter)
    listed: list[Difference] = field(default_factory=list)

    def add(self, pair: Pair, prefix: str = "") -> None:
        self._tell(pair)
        try:
            found = concurrently(lambda both: pair.differences(*both), self._suspects(pair, prefix))
            differing = filter(None, found)
            while batch := list(itertools.islice(differing, BATCH)):
                for differences in self._settled(pair, batch):
                    self._record(differences)
        except Rejected as error:
            if error.code != "NoSuchBucket" or pair.source.setting("versioning") is None:
                raise
            self._record([Difference(pair.source.name, "", "", "missing", "the whole bucket")])

    def _suspects(self, pair: Pair, prefix: str) -> Iterator[tuple[list[Version], list[Version]]]:
        """Yield both histories of each key, unless the listings prove them equal."""
        for ours, theirs in side_by_side(pair.source, pair.target, prefix, pair.labelled):
            self.versions += len(ours)
            self._tell(pair)
            if pair.is_suspect(ours, theirs):
                yield ours, theirs

    def _settled(self, pair: Pair, batch: list[list[Difference]]) -> list[list[Difference]]:
        """Drop differences that come from concurrent writes, while the verdict is still open."""
        deadline, pause = time.monotonic() + self.patience, 0.25
        while not self.counts:
            batch = list(filter(None, concurrently(pair.remaining, batch)))
            left = deadline - time.monotonic()
            if not batch or left <= 0:
                break
            self.lines.tell(f"{pair.source.name}: waiting for {len(batch)} keys that differ")
            pause *= 2
            time.sleep(min(pause, left, 30))
        return batch

    def _record(self, differences: list[Difference]) -> None:
        self.counts.update(item.reason for item in differences)
        self.listed += differences[: LISTED - len(self.listed)]
        for difference in differences:
            self.notice(difference)

    def _tell(self, pair: Pair) -> None:
        self.lines.tell(f"{self.versions} versions compared, now in {pair.source.name}")

    @property
    def summary(self) -> str:
        counts = ", ".join(f"{reason}: {count}" for reason, count in sorted(self.counts.items()))
        return f"the target differs ({counts})"

    @property
    def failure(self) -> str:
        """The differences as one sentence, or "" if there are none."""
        if not self.counts:
            return ""
        names = [str(item) for item in self.listed]
        return f"{self.summary}: {some(names, sum(self.counts.values()))}"


def connect(client: Client, target: Mapping[str, Any]) -> Client:
    """Return a client for the other server. Options that are not set are those of `client`."""
    names = ("endpoint", "access_key", "secret_key", "proxy_command", "ca_content")
    changes = {name: target[name] for name in names if target.get(name) is not None}
    if "ca_content" in changes:
        changes["ca_path"] = None
    with about("target"):
        return client.like(session_token=None, **changes)


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    names, renamed = params["buckets"], params["target"]["bucket"]
    if renamed and len(names) != 1:
        raise NotPossible(f"target.bucket is {renamed}, so list exactly one bucket in buckets")
    other = connect(client, params["target"])
    shared = set(client.connection.endpoint) & set(other.connection.endpoint)
    if shared and (not renamed or renamed in names):
        raise NotPossible(
            f"target.endpoint {min(shared)} is the source; set the other server's URL"
        )
    if not names:
        root = client.s3("GET", attempt="list the buckets").xml("ListAllMyBucketsResult")
        names = [bucket.findtext("Name", "") for bucket in root.iter("Bucket")]
        # `verify` creates and deletes it, and site replication can bring it back on one site.
        names = [name for name in names if name != "oracle1-verify"]
    result = Comparison(Lines(params["progress_path"]), params["wait_timeout"])
    for name in names:
        source, target = Bucket(client, name), Bucket(other, renamed or name)
        result.add(Pair(source, target, params["include"], params["ignore"]), params["prefix"])
    value = {
        "equal": not result.counts,
        "buckets": names,
        "versions": result.versions,
        "counts": dict(result.counts),
        "differences": [item._asdict() for item in result.listed],
    }
    unmatched = params["prefix"] and not result.versions
    warnings = [f"No key has the prefix {params['prefix']!r}."] if unmatched else []
    return Step(False, value, failure=lambda _value: result.failure, warnings=warnings)
