# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from the listings which versions a restore brings back, and from where. It only reads."""

from __future__ import annotations

import heapq
import itertools
import uuid
from collections.abc import Iterator
from dataclasses import dataclass, field
from enum import Enum
from functools import cached_property
from typing import Any, NamedTuple

from .._api.errors import NotPossible, Rejected
from .._operations.reading import Cause, damage, fault_of, impatient
from .._operations.version_copy import METADATA, head, only
from .._operations.versions import Bucket, Labels, Version, joined, served
from .expiry import Expiry
from .replicas import is_key

OWN = -1


class Remark(Enum):
    """Why a key, or a part of it, stays as it is."""

    DISPUTED = "have a newer version on a replica"
    DELETED_THERE = "are deleted on a replica, and stay because this cluster serves them"
    DELETED = "are deleted. To bring them back, add -e minio_retrieve_time=TIME"
    EXPIRED = "have expired by the bucket's lifecycle rules, and do not come back"
    LATER = "did not exist at that time, and stay. rewind.yml hides such keys"
    UNVERSIONED = "are excluded from versioning, and stay because a copy would destroy them"
    CHANGED = "were changed by clients meanwhile, and stay as the clients left them"


class Wish(NamedTuple):
    """`time` and `began` have the format of listings. `began`: the start of the restore."""

    time: str
    history: bool
    newer: str
    began: str


class Copy(NamedTuple):
    """A version to store. `places` has it: OWN, or the position of a replica.

    kind: "lost" keeps its ID and time, "damaged" replaces itself, and "again" is a new version.
    """

    kind: str
    version: Version
    places: dict[int, Version]

    def as_request(self) -> dict[str, Any]:
        # The job takes the first place that can be read.
        order = sorted(
            self.places, key=lambda one: (one == OWN, _lock(self.places[one])), reverse=True
        )
        version, first = self.version, self.places[order[0]]
        parts, labels = first.etag.partition("-")[2], first.labels
        request = {
            "id": str(uuid.uuid4()) if self.kind == "again" else version.id,
            "time": self.kind != "again" and version.modified,
            "from": first.id,
            "own": OWN in self.places,
            "replicas": [place for place in order if place != OWN],
            "size": version.size,
            "parts": parts.isdigit() and int(parts),
            "marker": version.marker,
            "damaged": self.kind == "damaged",
            "retained": labels and bool(labels.retained_until),
            "held": labels and labels.hold,
        }
        return {name: value for name, value in request.items() if value}


@dataclass
class Key:
    """What the sites have of a key, and the decision. All lists are newest first."""

    name: str
    ours: list[Version] = field(default_factory=list)
    history: list[Version] = field(default_factory=list)
    places: dict[str, dict[int, Version]] = field(default_factory=dict)
    copies: list[Copy] = field(default_factory=list)
    remark: Remark | None = None
    # The unreadable versions that stay, with their errors.
    beyond_repair: dict[str, str] = field(default_factory=dict)

    def add(self, place: int, history: list[Version]) -> None:
        """The cluster's own history comes first."""
        if place == OWN:
            self.ours = self.history = history
        for listed in history:
            version = self._renamed(listed) if listed.id == "null" and place != OWN else listed
            self.places.setdefault(version.id, {})[place] = listed
            if version is not listed:
                history = [version if item is listed else item for item in history]
        if place != OWN:
            self.history = joined(self.history, history) if self.history else history

    def _renamed(self, null: Version) -> Version:
        """A key has one null version. If the cluster's is another object, this one needs an ID."""
        name = str(uuid.uuid5(uuid.NAMESPACE_URL, f"{null.key} {null.modified}"))
        others = (item for item in self.ours if item.id in ("null", name))
        differs = any(item.id == name or item.modified != null.modified for item in others)
        return null._replace(id=name) if differs and not self.name.endswith("/") else null

    def has(self, version: Version) -> bool:
        return OWN in self.places[version.id]

    def as_request(self) -> dict[str, Any]:
        versions = [copy.as_request() for copy in self.copies]
        top, serves = self.copies[0], served(self.ours)
        is_newest = not self.ours or top.version.modified[:-1] > self.ours[0].modified[:-1]
        if top.kind == "again" or top.kind == "lost" and is_newest:
            serves = "" if top.version.marker else versions[0]["id"]
        return {
            "key": self.name,
            "newest": self.ours[0].id if self.ours else "",
            "served": bool(served(self.ours)),
            "serves": serves,
            "versions": versions,
        }


@dataclass
class Planner:
    """`path` and `read` are empty, a prefix with a slash at its end, or a key.

    read: the cluster's keys to download, to find damage. None for none.
    """

    bucket: Bucket
    replicas: list[Bucket]
    path: str
    read: str | None
    wish: Wish

    def listed(self) -> Iterator[Key]:
        if is_key(self.path):
            yield from (key for key in [self._fresh(self.path)] if key.history)
            return
        streams = (
            zip(itertools.repeat(place), bucket.histories(self.path, status=True))
            for place, bucket in self._sites.items()
        )
        merged = heapq.merge(*streams, key=lambda found: found[1][0].key)
        for name, found in itertools.groupby(merged, lambda found: found[1][0].key):
            key = Key(name)
            for place, history in found:
                key.add(place, history)
            yield key

    @cached_property
    def _sites(self) -> dict[int, Bucket]:
        return {OWN: self.bucket, **dict(enumerate(self.replicas))}

    def _fresh(self, name: str) -> Key:
        # The cluster is read last, so that it has what a replica has just received.
        found = {place: site.history(name, True) for place, site in reversed(self._sites.items())}
        key = Key(name)
        for place in self._sites:
            key.add(place, found[place])
        return key

    def decide(self, key: Key) -> Key:
        if key.ours and key.history[0].id != key.ours[0].id and not is_key(self.path):
            key = self._fresh(key.name)
        if not key.history:
            return key
        if self.wish.time:
            self._at_time(key)
        else:
            self._as_now(key)
        if self._reads(key.name):
            self._add_damaged(key)
        return key

    def _as_now(self, key: Key) -> None:
        history = key.history
        if key.ours and served(history) != served(key.ours):
            newer = "restore" if is_key(self.path) and not self.wish.newer else self.wish.newer
            if history[0].marker or newer != "restore":
                key.remark = Remark.DELETED_THERE if history[0].marker else Remark.DISPUTED
                history = list(itertools.dropwhile(lambda item: not key.has(item), history))
        if not self.wish.history:
            if not served(history) and not all(item.marker for item in history):
                key.remark = key.remark or Remark.DELETED
            if not served(history) or key.has(history[0]):
                return
            if self._has_expired(key, history[0]):
                key.remark = Remark.EXPIRED
                return
        dated = _in_order(history)
        wanted = history if self.wish.history else history[:1]
        lost = [item for item in wanted if not key.has(item)]
        # Delete markers alone would hide nothing.
        if lost and not all(item.marker for item in history):
            # A lifecycle rule can remove a lone delete marker before the versions below it arrive.
            if all(item.marker for item in key.ours) and history[0].marker and key.has(history[0]):
                lost.insert(0, history[0])
            key.copies = [Copy("lost", dated[item.id], _replicas(key, item)) for item in lost]

    def _at_time(self, key: Key) -> None:
        then = next((item for item in key.history if item.modified <= self.wish.time), None)
        if then is None or then.marker:
            key.remark = Remark.LATER if served(key.ours) else None
        elif served(key.ours) == then.id or key.ours and key.name.endswith("/"):
            pass
        elif key.ours and self.bucket.excludes(key.name):
            key.remark = Remark.UNVERSIONED
        elif self._serves_its_copy(key, then):
            pass
        elif key.ours and key.ours[0].modified > self.wish.began:
            key.remark = Remark.CHANGED
        # An expiry is not replicated. Where the cluster has the key, its history tells.
        elif not key.ours and self._has_expired(key, then, self.wish.time):
            key.remark = Remark.EXPIRED
        elif then is key.history[0] and not self._has_expired(key, then):
            key.copies = [Copy("lost", _in_order(key.history)[then.id], key.places[then.id])]
        else:
            key.copies = [Copy("again", then, key.places[then.id])]

    @cached_property
    def _expiry(self) -> Expiry:
        return Expiry(self.bucket)

    def _has_expired(self, key: Key, version: Version, time: str = "") -> bool:
        place, listed = next(iter(key.places[version.id].items()))
        return self._expiry.hides(listed, self._sites[place], time)

    def _serves_its_copy(self, key: Key, then: Version) -> bool:
        """A copy keeps the ETag that its source has."""
        now = key.ours[0] if served(key.ours) else None
        for place, listed in key.places[then.id].items():
            if not now or (now.size, now.etag) != (listed.size, listed.etag):
                continue
            if now.labels and listed.labels and now.labels.tags != listed.labels.tags:
                return False
            if self._reads(key.name) and damage(self._impatient, now):
                return False
            try:
                ours, theirs = head(self.bucket, now), head(self._sites[place], listed)
            except NotPossible:  # Nobody else has the ETag of an SSE-C version.
                return True
            except Rejected:
                return False
            return only(ours, *METADATA) == only(theirs, *METADATA)
        return False

    def _reads(self, name: str) -> bool:
        if self.read is None:
            return False
        return name == self.read if is_key(self.read) else name.startswith(self.read)

    @cached_property
    def _impatient(self) -> Bucket:
        return impatient(self.bucket)

    def _add_damaged(self, key: Key) -> None:
        stays = [] if key.copies else key.ours[:1]
        for version in key.ours if self.wish.history else stays:
            fault = None if version.marker else fault_of(self._impatient, version)
            if not fault or fault.cause is Cause.GONE:
                continue
            places = _replicas(key, version)
            if fault.cause not in (Cause.DATA, Cause.SSE_C_DATA):
                key.beyond_repair[version.id] = f"{fault.text}, which is no damage of its data"
            elif not places:
                key.beyond_repair[version.id] = f"no replica has it, and {fault.text}"
            else:
                key.copies.append(Copy("damaged", version, places))


def _lock(version: Version) -> tuple[bool, bool, str]:
    """Sorts stricter locks last."""
    labels = version.labels or Labels("", "", False, False)
    return labels.hold, labels.mode == "COMPLIANCE", labels.retained_until


def _replicas(key: Key, version: Version) -> dict[int, Version]:
    places = key.places[version.id]
    return places if version.marker else {one: places[one] for one in places if one != OWN}


def _in_order(history: list[Version]) -> dict[str, Version]:
    """Date each version after the one below it. A listing has only milliseconds."""
    dated = {}
    for _time, group in itertools.groupby(reversed(history), lambda item: item.modified):
        for number, item in enumerate(group):
            later = f"{item.modified[:-1]}999{min(number, 999):03}Z"
            dated[item.id] = item._replace(modified=later) if number else item
    return dated
