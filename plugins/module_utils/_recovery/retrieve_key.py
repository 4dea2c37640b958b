# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One key of a restore: what the sites have of it, and what the plan does with it."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping
from enum import Enum
from typing import Any, NamedTuple

from .._operations.versions import Labels, Version, joined, served

OWN = -1


class Remark(Enum):
    """Why a key, or a part of it, rightly stays as it is."""

    DISPUTED = "have a newer version on a replica"
    DELETED_THERE = "are deleted on a replica, and stay because this cluster serves them"
    DELETED = "are deleted. retrieve.yml with their path and a minio_retrieve_time returns them"
    ERASED = "were erased with all their versions, and stay erased"
    EXPIRED = "have expired by the bucket's lifecycle rules, and do not come back"
    LATER = "did not exist at that time, and stay"


class Content(NamedTuple):
    """What a key serves. Each site can have its own ETag for it, and an absent key has none."""

    size: int
    etags: list[str]

    def is_served_by(self, history: list[Version]) -> bool:
        if not served(history):
            return not self.etags
        return history[0].size == self.size and history[0].etag in self.etags


ABSENT = Content(0, [])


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
            "etag": first.etag,
            "parts": parts.isdigit() and int(parts),
            "marker": version.marker,
            "damaged": self.kind == "damaged",
            "retained": labels and bool(labels.retained_until),
            "held": labels and labels.hold,
        }
        return {name: value for name, value in request.items() if value}


class Key:
    """All lists are newest first. `history` has the versions of all sites.

    replaced: the place and ID of each replica's version under whose ID the cluster has another.
    Versions never change, so the cluster's was overwritten. It stays out of `history`.
    """

    def __init__(
        self,
        name: str,
        listed: Mapping[int, list[Version]],
        replaced: Collection[tuple[int, str]] = (),
    ) -> None:
        self.name, self.listed, self.ours = name, listed, listed.get(OWN, [])
        self.places = {version.id: {OWN: version} for version in self.ours}
        theirs = {place: history for place, history in listed.items() if place != OWN}
        self.replaced = {*replaced} | {
            (place, version.id)
            for place, history in theirs.items()
            for version in history
            if version.id in self.places and _differs(self.places[version.id][OWN], version)
        }
        self.overwritten = {version for _place, version in self.replaced}
        self.history = [version for version in self.ours if version.id not in self.overwritten]
        for place, history in theirs.items():
            self._add(place, history)

        self.copies: list[Copy] = []
        self.hides = False
        # The places and IDs of the erasures' markers that go before the copies come.
        self.erasures: list[tuple[int, str]] = []
        # The version whose content the key is to serve, and that content. None if any will do.
        self.wanted: Version | None = None
        self.expected: Content | None = None
        self.remark: Remark | None = None
        # Why the key, or a version of it, cannot come back.
        self.failures: list[str] = []

    def _add(self, place: int, history: list[Version]) -> None:
        named = []
        for listed in history:
            if listed.id not in self.overwritten or (place, listed.id) in self.replaced:
                named.append(self._renamed(listed))
                self.places.setdefault(named[-1].id, {})[place] = listed
        self.history = joined(self.history, named) if self.history else named

    def _renamed(self, version: Version) -> Version:
        """A replica's version needs an ID of its own if the cluster has given its ID to another."""
        if version.id in self.overwritten:
            return version._replace(id=_named(f"{version.key} {version.id}"))
        if version.id != "null" or self.name.endswith("/"):
            return version
        name = _named(f"{version.key} {version.modified}")
        others = (item for item in self.ours if item.id in ("null", name))
        differs = any(item.id == name or item.modified != version.modified for item in others)
        return version._replace(id=name) if differs else version

    def has(self, version: Version) -> bool:
        return OWN in self.places[version.id]

    def replicas_of(self, version: Version) -> dict[int, Version]:
        places = self.places[version.id]
        return places if version.marker else {one: places[one] for one in places if one != OWN}

    def expect(self, version: Version) -> None:
        etags = [listed.etag for listed in self.places[version.id].values()]
        self.wanted, self.expected = version, Content(version.size, etags)

    def as_request(self) -> dict[str, Any]:
        versions = [copy.as_request() for copy in self.copies]
        ours = [version for version in self.ours if (OWN, version.id) not in self.erasures]
        top, serves = self.copies[0], served(ours)
        is_newest = not ours or top.version.modified[:-1] > ours[0].modified[:-1]
        if top.kind == "again" or top.kind == "lost" and is_newest:
            serves = "" if top.version.marker else versions[0]["id"]
        return {
            "key": self.name,
            "newest": ours[0].id if ours else "",
            "served": bool(served(ours)),
            "serves": serves,
            "versions": versions,
            "erasures": self.erasures,
        }


def _differs(ours: Version, theirs: Version) -> bool:
    """Whether two listings show other versions under one ID. ETags vary with the encryption."""
    if ours.id == "null" and ours.modified != theirs.modified:
        return False  # Each write without versioning has that ID.
    if ours.marker or theirs.marker:
        return ours.marker != theirs.marker
    return (ours.size, ours.modified) != (theirs.size, theirs.modified)


def _named(text: str) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_URL, text))


def _lock(version: Version) -> tuple[bool, bool, str]:
    """Sorts stricter locks last."""
    labels = version.labels or Labels("", "", False, False)
    return labels.hold, labels.mode == "COMPLIANCE", labels.retained_until
