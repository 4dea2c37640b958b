# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Would a restore give the same bucket? Adds tags, locks, gaps and reads to a replica's audit."""

from __future__ import annotations

import contextlib
import itertools
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import datetime, timezone
from functools import cached_property
from typing import Any
from urllib.parse import parse_qsl

from .._api.errors import Problem, Rejected
from .._common.basics import size
from .._engine.progress import Lines
from .._operations.compare import Difference
from .._operations.reading import (
    WINDOW,
    Cause,
    Fault,
    cause_of,
    damage,
    faults,
    has_lost_metadata,
    impatient,
)
from .._operations.versions import LISTED, Bucket, Labels, Tally, Version, served
from .._resources.bucket.facets import read_quota
from .audit import Replicated
from .conflicts import Copies
from .erasures import is_erased
from .obstacles import Obstacles
from .replicas import is_key

LOST_METADATA = Fault(Cause.DATA, "its metadata is damaged")
REMEDIES = {
    Cause.DATA: "run resync.yml with minio_resync_damaged=/, or with a shorter path",
    Cause.SSE_C_DATA: "a copy with SSE-C cannot be replaced. Delete that version as the replica's "
    "administrator, and run resync.yml. If it is locked, upload the object again",
    Cause.KEY: "the data is not damaged, but that site cannot decrypt it. Give the site its former "
    "encryption key (its vault, or its KMS). If the key is lost, install the site again with "
    "empty drives, and run resync.yml",
    Cause.SSE_C: "these versions have SSE-C, and the replica's build cannot give them back. "
    "Update that site",
    Cause.ARCHIVE: "restore them from their archive class on the replica",
    Cause.REFUSED: "the replica refuses the download. Check the policy of the rule's account, "
    "and that site's log",
}


@dataclass
class Findings:
    """The keys of all buckets that a restore would not give back as they are."""

    unversioned: Tally = field(default_factory=Tally)
    unreadable: dict[Cause, Tally] = field(default_factory=lambda: defaultdict(Tally))
    beyond_repair: Tally = field(default_factory=Tally)
    # These do not fail a comparison, but the replica is not complete.
    outlived: Tally = field(default_factory=Tally)
    archived: Tally = field(default_factory=Tally)
    left_out: Tally = field(default_factory=Tally)
    # The replica has more than the cluster.
    extra: Tally = field(default_factory=Tally)
    erased: Tally = field(default_factory=Tally)
    folders: Tally = field(default_factory=Tally)
    expired: Tally = field(default_factory=Tally)
    tried: int = 0
    read: int = 0


@contextlib.contextmanager
def explaining_keys() -> Iterator[None]:
    """Add the remedy if a site cannot even list, because it cannot decrypt the ETags of SSE-S3."""
    try:
        yield
    except Rejected as error:
        if cause_of(error) is not Cause.KEY:
            raise
        raise Problem(f"{error}. Remedy: {REMEDIES[Cause.KEY]}") from None


def is_weaker(theirs: Labels, ours: Labels) -> bool:
    """A replica's lock may be stricter or longer, because a backup site shortens none."""
    if ours.hold > theirs.hold or ours.retained_until > theirs.retained_until:
        return True
    in_force = ours.retained_until > datetime.now(timezone.utc).isoformat()
    return in_force and ours.mode == "COMPLIANCE" != theirs.mode


class Restorable(Replicated):
    labelled = True

    def __init__(self, copies: Copies, rules: list[Any], findings: Findings) -> None:
        super().__init__(copies, rules, ())
        self._findings = findings
        self._suspects: list[Version] = []
        # The versions of keys whose metadata the replica cannot read.
        self._unlisted: dict[str, list[Version]] = {}
        self._probes = itertools.count()
        # What a restore of the lost cluster would have to store.
        self._obstacles, self._bytes = Obstacles(self.source), 0

    def _name(self, version: Version) -> str:
        return f"{self.source.name}/{version.key}"

    def is_suspect(self, ours: list[Version], theirs: list[Version]) -> bool:
        if not ours and served(theirs):
            newest, found = theirs[0], self._findings
            tally = found.folders if newest.key.endswith("/") and not newest.size else found.extra
            tally = found.expired if self._our_expiry.hides(newest, self.target) else tally
            tally.add(self._name(newest))
        if not served(ours) and is_erased(theirs):
            self._findings.erased.add(self._name(theirs[0]))
        self._obstacles.add_locks(theirs)
        if served(theirs) and (served(ours) or not self._our_expiry.hides(theirs[0], self.target)):
            self._obstacles.add_write(theirs[0])
            self._bytes += theirs[0].size
        differs = super().is_suspect(ours, theirs)
        return differs or [item.labels for item in ours] != [item.labels for item in theirs]

    def obstacles(self) -> Iterator[str]:
        """After the comparison, say what would stop a restore."""
        name, stored = self.source.name, read_quota(self.source.client, self.source.name)
        quota = stored.get("size") or stored.get("quota")
        if quota and self._bytes > quota:
            yield (
                f"The replica of {name} serves {size(self._bytes)}, which exceeds the bucket's "
                f"quota of {size(quota)}: raise the quota"
            )
        yield from self._obstacles.found()

    def _properties(self, version: Version, copy: Version) -> Iterator[tuple[str, Any, Any]]:
        yield from super()._properties(version, copy)
        ours, theirs = version.labels, copy.labels
        if ours and theirs:
            yield "tags", dict(parse_qsl(ours.tags, True)), dict(parse_qsl(theirs.tags, True))
            if is_weaker(theirs, ours):
                yield "locks", ours.lock, theirs.lock

    def _judge(self, version: Version, copy: Version | None) -> tuple[str, str]:
        reason, detail = super()._judge(version, copy)
        if reason == "unreadable" and copy and damage(self._impatient, copy):
            self._suspects.append(copy)  # Bytes are compared where the ETags differ.
            return "", ""
        return reason, detail

    @cached_property
    def _impatient(self) -> Bucket:
        return impatient(self.target)

    def differences(self, ours: list[Version], theirs: list[Version]) -> list[Difference]:
        found = super().differences(ours, theirs)
        # A new replica lacks millions of keys, so only the first ones are probed.
        probes = found and not theirs and next(self._probes) <= LISTED
        if probes and has_lost_metadata(self._impatient, ours[0]):
            self._unlisted[ours[0].key] = [item for item in ours if self.is_due(item)]
            return []
        if found or not ours:
            return found
        self._note_outlived(ours, theirs)
        if served(ours) == served(theirs):
            return []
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

    def _note_outlived(self, ours: list[Version], theirs: list[Version]) -> None:
        """Name the versions that have expired on the replica, and that the cluster keeps."""
        copied = {item.id for item in theirs}
        for item in ours:
            if item.marker or item.id in copied or not self.is_removed(item, ours, theirs):
                continue
            if not self._our_expiry.removes(item, ours, self.source) and self.is_due(item):
                self._findings.outlived.add(f"{self._name(item)} (version {item.id})")

    def read(self, path: str | None, lines: Lines) -> None:
        """Download the replica's sample, and all of `path`: "", a prefix with a slash, or a key."""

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
            for version, fault in faults(self.target, versions, window):
                self._record(version, fault)
                lines.tell(f"{self._findings.read} versions read, now in {self.source.name}")
        for version in itertools.chain(*self._unlisted.values()):
            self._record(version, LOST_METADATA)

    def _record(self, copy: Version, fault: Fault | None) -> None:
        found = self._findings
        if fault and fault.cause is Cause.GONE:
            return
        found.tried += 1
        if fault is None:
            found.read += 1
            return
        name = f"{self._name(copy)} (version {copy.id})"
        is_rot = fault.cause in (Cause.DATA, Cause.SSE_C_DATA)
        if fault.cause is Cause.ARCHIVE:
            found.archived.add(name)
        elif is_rot and all(one.id != copy.id for one in self.source.history(copy.key)):
            found.beyond_repair.add(name)
        else:
            found.unreadable[fault.cause].add(f"{name}: {fault.text}")
