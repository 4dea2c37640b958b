# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a bucket with its replica, knowing what the rules of both sites leave out."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

from .._engine.progress import Lines
from .._operations.compare import Comparison, Difference, Pair
from .._operations.key_list import KeyList
from .._operations.resync import rules_for, selected
from .._operations.versions import Version, joined, served
from .conflicts import Copies
from .expiry import Expiry

REMEDIES = {
    "current": "if this cluster has lost a key's newer version, run retrieve.yml for that key; if "
    "you have undone it on purpose, resync.yml with minio_resync_undone=BUCKET/KEY; after writes "
    "on the replica, rebuild.yml",
    "locks": "resync.yml sends the locks again. A backup site with an older build can keep a "
    "weaker mode, so update that site first",
    "null": "a replica keeps its first null version of a key, so copy such an object onto itself, "
    "and delete its null version",
    **dict.fromkeys(
        ("size", "content"),
        "a client has overwritten such a version under its ID. retrieve.yml for that key makes "
        "the replica's content current; then delete the overwritten version on this cluster",
    ),
    "unreadable": "retrieve.yml replaces a key that this cluster cannot read",
}


class Replicated(Pair):
    """Accepts what either site has expired, and versions that only the replica keeps."""

    def __init__(self, copies: Copies, rules: list[Any], ignore: Sequence[str] = ()) -> None:
        super().__init__(
            copies.primary, copies.standby, (), ("extra", "etag", *ignore), self.is_due
        )
        self.rules = rules
        self._our_expiry, self._their_expiry = Expiry(self.source), Expiry(self.target)

    def is_due(self, version: Version) -> bool:
        # Without a status, it is older than the rule.
        optional = not all(rule["existing_objects"] for rule in self.rules)
        return selected(self.source, self.rules, version) and (
            not optional or bool(self.source.status(version))
        )

    def has_expired(self, marker: Version, ours: list[Version], theirs: list[Version]) -> bool:
        """Whether a lifecycle rule has written this delete marker, and would after a restore."""
        if not marker.marker or any(item.id == marker.id for item in theirs):
            return False
        history = joined(ours, theirs)
        below = next(iter(history[history.index(marker) + 1 :]), None)
        if below is None or below.marker:
            return not served(theirs)  # It hides nothing.
        holder = self.target if any(item.id == below.id for item in theirs) else self.source
        return self._our_expiry.hides(below, holder) and not self.source.status(marker)

    def is_removed(self, version: Version, ours: list[Version], theirs: list[Version]) -> bool:
        """Whether the replica's lifecycle rules explain why it lacks this version."""
        return version != ours[0] and self._their_expiry.removes(
            version, joined(ours, theirs), self.source
        )

    def differences(self, ours: list[Version], theirs: list[Version]) -> list[Difference]:
        found = super().differences(ours, theirs)
        missing = {item.version_id for item in found if item.reason == "missing"}
        # A delete marker hides nothing on a replica that lacks the key. No rule sends a null one.
        spared = {
            item.id
            for item in ours
            if item.marker
            and item.id in missing
            and (not theirs or item.id == "null" or self.has_expired(item, ours, theirs))
        } | {item.id for item in ours if item.id in missing and self.is_removed(item, ours, theirs)}
        found = [
            item for item in found if item.reason != "missing" or item.version_id not in spared
        ]
        hidden = "current" not in self.ignore and served(ours) not in ("", served(theirs))
        if hidden and not found and self.is_due(ours[0]):
            detail = "the replica has a newer version or delete marker"
            found.append(Difference(self.source.name, ours[0].key, ours[0].id, "current", detail))
        return found


def rules_of(copies: Copies) -> list[Any]:
    """Return the primary's rules that replicate to this replica."""
    url = copies.standby.client.connection.endpoint[0]
    return rules_for(copies.primary, f"{urlsplit(url).netloc}/{copies.standby.name}")


def audit(
    buckets: Iterable[Copies], lines: Lines, patience: float, ignore: Sequence[str] = ()
) -> list[str]:
    """Return what is wrong with the replicas of these buckets."""
    pairs = (Replicated(copies, rules_of(copies), ignore) for copies in buckets)
    return compare_all(pairs, lines, patience)[1]


def compare_all(
    pairs: Iterable[Replicated], lines: Lines, patience: float
) -> tuple[int, list[str]]:
    """Return the number of the primary's versions, and what is wrong with their replicas."""
    keys, remedies, problems = KeyList("differences"), set(), []

    def notice(item: Difference) -> None:
        keys.add(str(item))
        is_null = item.version_id == "null" and item.reason in ("size", "content")
        kind = "null" if is_null else item.reason
        remedies.add(REMEDIES.get(kind, "resync.yml sends the objects again"))

    result = Comparison(lines, patience, notice)
    for pair in pairs:
        name, url = pair.source.name, pair.target.client.connection.endpoint[0]
        if not pair.rules:
            problems.append(f"{name} has no rule that replicates to {url}; run configure.yml")
        problems += [paused(name, rule) for rule in pair.rules if not rule["enabled"]]
        result.add(pair)
    if keys:
        listed = "; ".join(keys.close())
        problems.append(f"{result.summary}: {listed}. Remedy: {'; '.join(sorted(remedies))}")
    return result.versions, problems


def paused(bucket: str, rule: Mapping[str, Any]) -> str:
    return f"the rule {rule['id']} of {bucket} is paused; enable it, and run resync.yml"
