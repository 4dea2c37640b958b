# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Would a restore give the same bucket? Adds tags, locks, gaps and reads to a replica's audit."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from urllib.parse import parse_qsl

from .._api.errors import NotPossible, Rejected, Unreachable
from .._engine.progress import Lines
from .._operations.compare import Difference
from .._operations.reading import WINDOW, damage, damaged, impatient
from .._operations.versions import LISTED, Bucket, Tally, Version, served
from .audit import Replicated
from .conflicts import Copies
from .replicas import is_key
from .transfer import transfer


@dataclass
class Findings:
    """The keys of all buckets that a restore would not give back as they are."""

    unversioned: Tally = field(default_factory=Tally)
    unreadable: Tally = field(default_factory=Tally)
    # These do not fail a comparison.
    left_out: Tally = field(default_factory=Tally)
    extra: Tally = field(default_factory=Tally)
    folders: Tally = field(default_factory=Tally)
    expired: Tally = field(default_factory=Tally)
    sealed: Tally = field(default_factory=Tally)
    beyond_repair: Tally = field(default_factory=Tally)
    repaired: Tally = field(default_factory=Tally)
    read: int = 0


class Restorable(Replicated):
    labelled = True

    def __init__(self, copies: Copies, rules: list[Any], findings: Findings) -> None:
        super().__init__(copies, rules, ())
        self._findings = findings
        self._suspects: list[Version] = []
        # The versions of keys whose metadata the replica cannot read.
        self._unlisted: dict[str, list[Version]] = {}
        self._probes = itertools.count()

    def _name(self, version: Version) -> str:
        return f"{self.source.name}/{version.key}"

    def is_suspect(self, ours: list[Version], theirs: list[Version]) -> bool:
        if not ours and served(theirs):
            is_folder = theirs[0].key.endswith("/") and not theirs[0].size
            tally = self._findings.folders if is_folder else self._findings.extra
            tally.add(self._name(theirs[0]))
        if any(item.labels and item.labels.customer_key for item in ours):
            self._findings.sealed.add(self._name(ours[0]))
        differs = super().is_suspect(ours, theirs)
        return differs or [item.labels for item in ours] != [item.labels for item in theirs]

    def _properties(self, version: Version, copy: Version) -> Iterator[tuple[str, Any, Any]]:
        yield from super()._properties(version, copy)
        ours, theirs = version.labels, copy.labels
        if ours and theirs:
            yield "tags", dict(parse_qsl(ours.tags, True)), dict(parse_qsl(theirs.tags, True))
            # A backup site keeps a lock that the source has shortened.
            if ours.hold > theirs.hold or ours.retained_until > theirs.retained_until:
                yield "locks", ours.lock, theirs.lock

    def _judge(self, version: Version, copy: Version | None) -> tuple[str, str]:
        reason, detail = super()._judge(version, copy)
        if reason == "unreadable" and copy and damage(self._impatient, copy):
            self._suspects.append(copy)  # Bytes are compared where the ETags differ.
            return "", ""
        return reason, detail

    def _has_lost_metadata(self, version: Version) -> bool:
        """A listing omits such a key, and a resync cannot write it."""
        if next(self._probes) > LISTED:  # A new replica lacks millions of keys.
            return False
        try:
            self._impatient.read("HEAD", version)
        except Rejected as error:
            return error.status >= 500
        return False

    @cached_property
    def _impatient(self) -> Bucket:
        return impatient(self.target)

    def differences(self, ours: list[Version], theirs: list[Version]) -> list[Difference]:
        found = super().differences(ours, theirs)
        if found and not theirs and self._has_lost_metadata(ours[0]):
            self._unlisted[ours[0].key] = [item for item in ours if self.is_due(item)]
            return []
        if found or not ours or served(ours) == served(theirs):
            return found
        newest = ours[0]
        if self.has_expired(newest, ours, theirs):
            self._findings.expired.add(self._name(newest))
            return []
        if self.is_due(newest) and newest.marker:
            detail = "the replica serves this deleted key"
            return [Difference(self.source.name, newest.key, newest.id, "current", detail)]
        wanted = any(newest.key.startswith(rule.get("prefix", "")) for rule in self.rules)
        unversioned = wanted and self.source.excludes(newest.key) and newest.key[-1] != "/"
        tally = self._findings.unversioned if unversioned else self._findings.left_out
        tally.add(self._name(newest))
        return []

    def read(self, path: str | None, repair: bool, lines: Lines) -> None:
        """Download the replica's sample, and all of `path`: "", a prefix with a slash, or a key."""
        findings = self._findings

        def chosen(key: str) -> bool:
            return path is not None and (key == path if is_key(path) else key.startswith(path))

        suspects = {one[:2]: one for one in self._suspects if not chosen(one.key)}
        sample = [
            one for one in self.sample.versions if not chosen(one.key) and one[:2] not in suspects
        ]
        histories = () if path is None else self.target.histories(path)
        listed = (one for history in histories for one in history if not one.marker)
        whole = itertools.chain(suspects.values(), (one for one in listed if chosen(one.key)))
        for versions, window in ((sample, WINDOW), (whole, 0)):
            for version, reason in damaged(self.target, versions, window):
                findings.read += 1
                lines.tell(f"{findings.read} versions read, now in {self.source.name}")
                if reason:
                    self._record(version, reason, repair)
        for history in self._unlisted.values():
            # Only data replaces the damaged file, so delete markers come last.
            for version in sorted(history, key=lambda item: item.marker):
                findings.read += 1
                self._record(version, "its metadata is damaged", repair)

    def _record(self, copy: Version, reason: str, repair: bool) -> None:
        name = f"{self._name(copy)} (version {copy.id})"
        version = next((one for one in self.source.history(copy.key) if one.id == copy.id), None)
        if version is None:
            self._findings.beyond_repair.add(name)
            return
        if repair:
            try:
                transfer(impatient(self.source), self.target, version, True)
                reason = "" if copy.marker else damage(self.target, copy)
            except (NotPossible, Rejected, Unreachable) as problem:
                reason = f"its repair has failed: {problem}"
                if own := damage(impatient(self.source), version):
                    reason = f"this cluster's copy is damaged, too: {own}"
        if reason:
            self._findings.unreadable.add(f"{name}: {reason}")
        else:
            self._findings.repaired.add(name)
