# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keys whose current version differs between two sites, in a way that a copy would decide wrongly.

A rule with `deletes: false` does not pass on `mc undo`. The other site then keeps a removed version
on top, and a copy back would make it current again. The remedy removes nothing: it adds a copy of
the right version, or a delete marker, which is newer than both.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from .._api.errors import Rejected, about
from .._engine.progress import Lines
from .._operations.version_copy import COPY_TIMEOUT, promote
from .._operations.versions import Bucket, Version, concurrently, joined, served, side_by_side
from .._resources.bucket.replication import RETURN, targets

# Number of keys that the question names.
NAMED = 50
QUESTION = (
    "Add -e minio_recovery_keep=ANSWER: `primary` keeps what the primary serves (after a drill), "
    "`standby` what the standby serves, and `both` the last change on either site (after a "
    "failover). No answer removes a version"
)


class Conflict(NamedTuple):
    """`last` is the history without the versions that either site has removed."""

    copies: Copies
    key: str
    primary: list[Version]
    standby: list[Version]
    last: list[Version]

    def __str__(self) -> str:
        ours, theirs = (
            f"version of {history[0].modified}" if served(history) else "absent"
            for history in (self.primary, self.standby)
        )
        return f"{self.copies.primary.name}/{self.key} (primary: {ours}, standby: {theirs})"

    @property
    def revives(self) -> bool:
        """Whether a copy would make a removed version or delete marker current."""
        return served(self.last) != served(joined(self.primary, self.standby))

    @property
    def overrides(self) -> bool:
        """Whether a change on the standby replaces or deletes an object of the primary."""
        return served(self.primary) not in ("", served(self.last))

    def settle(self, keep: str) -> bool:
        """Make the chosen state the newest. Return whether that took a write."""
        chosen = {"primary": self.primary, "standby": self.standby, "both": self.last}[keep]
        newest = joined(self.primary, self.standby)
        # Folder markers have no versions, so a delete would remove them.
        if served(chosen) == served(newest) or self.key.endswith("/"):
            return False
        version = chosen[0] if served(chosen) else newest[0]
        on_primary = any(item.id == version.id for item in self.primary)
        site = self.copies.primary if on_primary else self.copies.standby
        with about(f"{site.name}/{self.key}"):
            if served(chosen):
                promote(Bucket(site.client.like(timeout=COPY_TIMEOUT), site.name), version)
            else:
                site.client.object("DELETE", site.name, self.key)
        return True


@dataclass
class Copies:
    """A bucket on both sites."""

    primary: Bucket
    standby: Bucket

    def conflicts(self, lines: Lines, prefix: str = "") -> Iterator[Conflict]:
        def differing() -> Iterator[str]:
            both = side_by_side(self.primary, self.standby, prefix)
            for number, (ours, theirs) in enumerate(both):
                lines.tell(f"{number} keys of {self.primary.name} read on both sites")
                # A key that the standby lacks stays: the standby may have lost or expired it.
                # A key that is older than the primary's bucket was lost with it, and comes back.
                known = theirs and (ours or theirs[0].modified > self._created)
                if known and served(ours) != served(theirs):
                    yield theirs[0].key

        return filter(None, concurrently(self.conflict, () if self.is_lost() else differing()))

    def is_lost(self) -> bool:
        return self.primary.is_empty() and not self.standby.is_empty()

    @cached_property
    def _created(self) -> str:
        root = self.primary.client.s3("GET", attempt="list the buckets").xml(
            "ListAllMyBucketsResult"
        )
        return root.findtext(f".//Bucket[Name='{self.primary.name}']/CreationDate", "")

    def conflict(self, key: str) -> Conflict | None:
        """Read a key until it holds still, so that a version in transit does not look removed."""
        now = self.primary.history(key), self.standby.history(key)
        for _attempt in range(5):
            ours, theirs = now
            if not theirs or served(ours) == served(theirs):
                break
            last = joined(ours, theirs)
            while last and self._was_removed(last[0], ours, theirs):
                del last[0]
            now = self.primary.history(key), self.standby.history(key)
            if now == (ours, theirs):
                return Conflict(self, key, ours, theirs, last)
        # A client keeps writing the key, and its next version will be the newest.
        return None

    def _was_removed(self, version: Version, ours: list[Version], theirs: list[Version]) -> bool:
        here, there = (any(item.id == version.id for item in one) for one in (ours, theirs))
        if here and there:
            return False
        status = (self.primary if here else self.standby).status(version)
        # COMPLETED can also mean that the standby has sent it to a third site.
        return status == "REPLICA" or status == "COMPLETED" and (here or not self._forwards)

    @cached_property
    def _forwards(self) -> bool:
        try:
            found = targets(self.standby.client, self.standby.name)
        except Rejected as error:
            if error.status != 403:
                raise
            return True
        return any(one["credentials"]["accessKey"] != RETURN for one in found)


def question(conflicts: Iterable[Conflict]) -> str:
    """Name the conflicts, or return "" if there is none."""
    names, count, absent = [], 0, 0
    for count, conflict in enumerate(conflicts, 1):
        names += [str(conflict)] * (count <= NAMED)
        absent += not conflict.primary and not served(conflict.last)
    more = f"; and {count - NAMED} more" * (count > NAMED)
    if absent:
        more += (
            f". The primary has no version of {absent} of them. If it has lost them, `primary` and "
            "`both` would hide the only copy: run retrieve.yml first"
        )
    return f"the sites serve {count} keys differently: {'; '.join(names)}{more}" if count else ""
