# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a bucket with its replica, knowing what the rules of both sites leave out."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta, timezone
from functools import cached_property
from typing import Any
from urllib.parse import urlsplit

from .._api.errors import Rejected
from .._engine.progress import Lines
from .._operations.compare import Comparison, Difference, Pair
from .._operations.resync import rules_for, selected
from .._operations.versions import Version, served
from .conflicts import Copies


class Replicated(Pair):
    """Accepts what either site has expired, and versions that only the replica keeps."""

    def __init__(self, copies: Copies, rules: list[Any], ignore: Sequence[str]) -> None:
        super().__init__(
            copies.primary, copies.standby, (), ("extra", "etag", *ignore), self._is_due
        )
        self._rules = rules

    def _is_due(self, version: Version) -> bool:
        # Without a status, it is the delete marker of an expiry, or older than the rule.
        optional = version.marker or not all(rule["existing_objects"] for rule in self._rules)
        return selected(self.source, self._rules, version) and (
            not optional or bool(self.source.status(version))
        )

    @cached_property
    def _expiries(self) -> list[tuple[str, str]]:
        """For each rule of the replica: its prefix, and since when it keeps noncurrent versions."""
        try:
            answer = self.target.setting("lifecycle")
        except Rejected as error:
            if error.status != 403:
                raise
            return []
        now = datetime.now(timezone.utc)
        return [
            (rule.findtext(".//Prefix", ""), (now - timedelta(int(days))).isoformat())
            for rule in (answer.xml("LifecycleConfiguration").iter("Rule") if answer else ())
            if rule.findtext("Status") == "Enabled"
            and (days := rule.findtext("NoncurrentVersionExpiration/NoncurrentDays"))
        ]

    def differences(self, ours: list[Version], theirs: list[Version]) -> list[Difference]:
        # A delete marker hides nothing on a replica that lacks the key.
        spared = {item.id for item in ours if item.marker and not theirs} | {
            older.id
            for newer, older in zip(ours, ours[1:])
            for prefix, since in self._expiries
            if older.key.startswith(prefix) and newer.modified < since
        }
        found = [
            item
            for item in super().differences(ours, theirs)
            if item.reason != "missing" or item.version_id not in spared
        ]
        hidden = "current" not in self.ignore and served(ours) not in ("", served(theirs))
        if hidden and not found and self._is_due(ours[0]):
            detail = "the replica has a newer version or delete marker"
            found.append(Difference(self.source.name, ours[0].key, ours[0].id, "current", detail))
        return found


def audit(
    buckets: Iterable[Copies], lines: Lines, patience: float, ignore: Sequence[str] = ()
) -> tuple[int, list[str]]:
    """Return the number of the primary's versions, and what is wrong with their replicas."""
    result, problems = Comparison(lines, patience), []
    for copies in buckets:
        name, url = copies.primary.name, copies.standby.client.connection.endpoint[0]
        rules = rules_for(copies.primary, f"{urlsplit(url).netloc}/{copies.standby.name}")
        if not rules:
            problems.append(f"{name} has no rule that replicates to {url}; run configure.yml")
        problems += [paused(name, rule) for rule in rules if not rule["enabled"]]
        result.add(Replicated(copies, rules, ignore))
    if result.counts:
        remedies = {
            "after an undo, run compare.yml with minio_recovery_keep=primary, and after writes on "
            "the replica, rebuild.yml"
            if reason == "current"
            else "resync.yml sends the objects again"
            for reason in result.counts
        }
        problems.append(f"{result.failure}. Remedy: {'; '.join(sorted(remedies))}")
    return result.versions, problems


def paused(bucket: str, rule: Mapping[str, Any]) -> str:
    return f"the rule {rule['id']} of {bucket} is paused; enable it, and run resync.yml"
