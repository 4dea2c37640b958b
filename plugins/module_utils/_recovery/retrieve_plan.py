# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from the listings which versions a restore brings back, and from where. It only reads."""

from __future__ import annotations

import heapq
import itertools
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from .._api.errors import NotPossible, Rejected, Unreachable
from .._operations.reading import Cause, fault_of, impatient
from .._operations.version_copy import ENCRYPTION, METADATA, head, only
from .._operations.versions import Bucket, Version, same, served
from .erasures import is_erased, is_erasure
from .expiry import Expiry
from .replicas import is_key
from .retrieve_key import ABSENT, OWN, Content, Copy, Key, Remark

EXCLUDED = (
    "its prefix is excluded from versioning, so a restore would destroy it. Remove the prefix "
    "from versioning_excluded_prefixes, or give a path without it"
)
UNVERSIONED = (
    "it was written without versioning, so its earlier state is unknown. To go by the versions "
    "that it has, restore this key alone"
)


class Wish(NamedTuple):
    """time: as in listings, or empty. hides: whether the keys that are newer than it go.

    erased: whether keys come back that a client has erased with all their versions.
    """

    time: str
    hides: bool = False
    history: bool = False
    newer: str = ""
    erased: bool = True


@dataclass
class Planner:
    """`path` is a prefix, or with `is_key` one key.

    read: the keys to download, to find damage. A key, a prefix with a slash at its end, or None.
    is_new: whether a version was written since the restore began.
    """

    bucket: Bucket
    replicas: list[Bucket]
    path: str
    is_key: bool
    wish: Wish
    read: str | None
    is_new: Callable[[Version], bool]

    def listed(self) -> Iterator[Key]:
        if self.is_key:
            yield from (key for key in [self._fresh(self.path)] if key.history)
            return
        streams = (
            zip(itertools.repeat(place), bucket.histories(self.path, status=True))
            for place, bucket in self.sites.items()
        )
        merged = heapq.merge(*streams, key=lambda found: found[1][0].key)
        for name, found in itertools.groupby(merged, lambda found: found[1][0].key):
            yield Key(name, dict(found))

    @cached_property
    def sites(self) -> dict[int, Bucket]:
        return {OWN: self.bucket, **dict(enumerate(self.replicas))}

    def _fresh(self, name: str) -> Key:
        # The cluster is read last, so that it has what a replica has just received.
        places = reversed(self.sites.items())
        return Key(name, {place: site.history(name, True) for place, site in places})

    def decide(self, key: Key) -> Key:
        if key.ours and key.history[0].id != key.ours[0].id and not self.is_key:
            key = self._fresh(key.name)
        if not key.history:
            return key
        decide = self._at_time if self.wish.time else self._as_now
        decide(key)
        verdicts = self._compare_bytes(key)
        if replaced := {found for found, is_same in verdicts.items() if is_same is False}:
            key = Key(key.name, key.listed, key.replaced | replaced)
            decide(key)
        if self._reads(key.name):
            self._add_damaged(key, {found[1] for found, is_same in verdicts.items() if is_same})
        return key

    def _compare_bytes(self, key: Key) -> dict[tuple[int, str], bool | None]:
        """In case of doubt, compare the cluster's wanted version with its replicas."""
        places = key.places[key.wanted.id] if key.wanted else {}
        return {
            (place, listed.id): self._has_bytes_of(places[OWN], place, listed)
            for place, listed in places.items()
            if OWN in places and place != OWN
            if self._reads(key.name) or listed.etag != places[OWN].etag
        }

    def _has_bytes_of(self, ours: Version, place: int, theirs: Version) -> bool | None:
        """Return None if either cannot be read."""
        try:
            return same(self._impatient[OWN].digests(ours), self._impatient[place].digests(theirs))
        except (Rejected, Unreachable):
            return None

    def _as_now(self, key: Key) -> None:
        ours, history = key.ours, key.history
        if erasures := [item for item in history if is_erasure(item)]:
            ours = [item for item in ours if not is_erasure(item)]
            history = [item for item in history if not is_erasure(item)]
            if not self.wish.erased:
                if is_erased(key.history):
                    key.remark = Remark.DELETED_THERE if served(ours) else Remark.ERASED
                history = key.history[: key.history.index(erasures[0])]
        if not history:
            return
        if ours and ours[0].id in key.overwritten and served(history):
            self._bring_again(key, history[0])
        elif ours and served(history) != served(ours):
            newer = "restore" if self.is_key and not self.wish.newer else self.wish.newer
            if history[0].marker or newer != "restore":
                key.remark = Remark.DELETED_THERE if history[0].marker else Remark.DISPUTED
                history = list(itertools.dropwhile(lambda item: not key.has(item), history))
        elif served(ours):
            key.wanted = history[0]
        if self.wish.history or not key.expected:
            self._add_lost(key, history)
        if erasures and key.copies:
            oldest = [item.id for item in key.history].index(key.copies[-1].version.id)
            above = filter(is_erasure, key.history[:oldest])
            key.erasures = [(place, item.id) for item in above for place in key.places[item.id]]

    def _add_lost(self, key: Key, history: list[Version]) -> None:
        if all(item.marker for item in history):  # Delete markers alone would hide nothing.
            return
        lost = [one for one in history[: None if self.wish.history else 1] if not key.has(one)]
        has_expired = bool(lost and served(history)) and self._has_expired(key, history[0])
        if not self.wish.history and (has_expired or not served(history)):
            key.remark = key.remark or (Remark.EXPIRED if has_expired else Remark.DELETED)
            return
        if not lost:
            return
        # A lifecycle rule can remove a lone delete marker before the versions below it arrive.
        if all(item.marker for item in key.ours) and history[0].marker and key.has(history[0]):
            lost.insert(0, history[0])
        dated = _in_order(history)
        key.copies += [Copy("lost", dated[item.id], key.replicas_of(item)) for item in lost]
        if not served(history):
            key.expected = ABSENT
        elif not has_expired:
            key.expect(history[0])

    def _at_time(self, key: Key) -> None:
        then = next((item for item in key.history if item.modified <= self.wish.time), None)
        then = None if then is None or then.marker else then
        if key.name.endswith("/") and (key.ours or not then):
            return  # A folder marker has no history.
        if failure := self._unknown_past(key, then):
            key.failures.append(failure)
        elif not then and self.wish.hides:
            serves = served(key.ours or key.history)
            key.expected, key.hides = ABSENT, bool(serves) and not self._has_changed(key)
        elif not then:
            key.remark = Remark.LATER if served(key.ours) else None
        elif served(key.ours) == then.id:
            key.expect(then)
        # An expiry is not replicated. Where the cluster has the key, its history tells.
        elif not key.ours and self._has_expired(key, then, self.wish.time):
            key.remark = Remark.EXPIRED
        elif self._comes_with_its_id(key, then):
            key.copies = [Copy("lost", _in_order(key.history)[then.id], key.places[then.id])]
            key.expect(then)
        else:
            self._bring_again(key, then)

    def _unknown_past(self, key: Key, then: Version | None) -> str:
        differs = key.ours and served(key.ours) != (then.id if then else "")
        if differs and self.bucket.excludes(key.name):
            return EXCLUDED
        if self.is_key or then and any(one.id == "null" for one in key.places[then.id].values()):
            return ""
        is_later = (item.id == "null" and item.modified > self.wish.time for item in key.ours)
        return UNVERSIONED if any(is_later) else ""

    def _comes_with_its_id(self, key: Key, then: Version) -> bool:
        is_on_top = then is key.history[0] and not key.overwritten and not self._has_changed(key)
        return is_on_top and not self._has_expired(key, then)

    def _has_changed(self, key: Key) -> bool:
        """Such a key stays as the client left it. The comparison at the end names it."""
        return bool(key.ours) and self.is_new(key.ours[0])

    def _bring_again(self, key: Key, version: Version) -> None:
        key.expect(version)
        if self._serves_its_copy(key, version):
            key.expected = Content(version.size, [key.ours[0].etag])
        elif not self._has_changed(key):
            key.copies = [Copy("again", version, key.places[version.id])]

    @cached_property
    def _expiry(self) -> Expiry:
        return Expiry(self.bucket)

    def _has_expired(self, key: Key, version: Version, time: str = "") -> bool:
        place, listed = next(iter(key.places[version.id].items()))
        return self._expiry.hides(listed, self.sites[place], time)

    def _serves_its_copy(self, key: Key, then: Version) -> bool:
        now = key.ours[0] if served(key.ours) else None
        if not now or now.size != then.size or now.id in key.overwritten:
            return False
        places = key.places[then.id]
        place = next((one for one in places if places[one].etag == now.etag), next(iter(places)))
        listed = places[place]
        if now.labels and listed.labels and now.labels.tags != listed.labels.tags:
            return False
        try:
            ours, theirs = head(self.bucket, now), head(self.sites[place], listed)
        except NotPossible:  # Nobody else has the ETag of an SSE-C version.
            return now.etag == listed.etag
        except Rejected:
            return False
        if only(ours, *METADATA) != only(theirs, *METADATA):
            return False
        if now.etag == listed.etag and not self._reads(key.name):
            return True
        # A copy in parts, or of an encrypted version, can have another ETag.
        may_be_copy = "-" in now.etag + listed.etag or ENCRYPTION in {**ours, **theirs}
        return (may_be_copy or now.etag == listed.etag) and bool(
            self._has_bytes_of(now, place, listed)
        )

    def _reads(self, name: str) -> bool:
        if self.read is None:
            return False
        return name == self.read if is_key(self.read) else name.startswith(self.read)

    @cached_property
    def _impatient(self) -> dict[int, Bucket]:
        return {place: impatient(site) for place, site in self.sites.items()}

    def _add_damaged(self, key: Key, sound: set[str]) -> None:
        stays = [] if key.copies or key.hides else key.ours[:1]
        for version in key.ours if self.wish.history else stays:
            is_due = not (version.marker or version.id in sound or version.id in key.overwritten)
            fault = fault_of(self._impatient[OWN], version) if is_due else None
            if not fault or fault.cause is Cause.GONE:
                continue
            places, name = key.replicas_of(version), f"version {version.id}"
            if fault.cause not in (Cause.DATA, Cause.SSE_C_DATA):
                key.failures.append(f"{name}: {fault.text}, which is no damage of its data")
            elif not places:
                key.failures.append(f"{name}: no replica has it, and {fault.text}")
            else:
                key.copies.append(Copy("damaged", version, places))
                if key.expected and version is key.ours[0]:
                    key.expect(version)


def _in_order(history: list[Version]) -> dict[str, Version]:
    """Date each version after the one below it. A listing has only milliseconds."""
    dated = {}
    for _time, group in itertools.groupby(reversed(history), lambda item: item.modified):
        for number, item in enumerate(group):
            later = f"{item.modified[:-1]}999{min(number, 999):03}Z"
            dated[item.id] = item._replace(modified=later) if number else item
    return dated
