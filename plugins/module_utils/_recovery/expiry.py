# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a bucket's lifecycle rules expire. An expiry is not replicated, so the sites may differ."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from functools import cached_property
from xml.etree.ElementTree import Element

from .._api.errors import Rejected
from .._operations.versions import Bucket, Version


class Expiry:
    def __init__(self, bucket: Bucket) -> None:
        self._bucket = bucket

    @cached_property
    def _rules(self) -> list[Element]:
        try:
            answer = self._bucket.setting("lifecycle")
        except Rejected as error:
            if error.status != 403:
                raise
            return []
        rules = answer.xml("LifecycleConfiguration").iter("Rule") if answer else ()
        return [rule for rule in rules if rule.findtext("Status") == "Enabled"]

    def _for(self, key: str) -> Iterator[Element]:
        return (rule for rule in self._rules if key.startswith(rule.findtext(".//Prefix", "")))

    def removes(self, version: Version, history: list[Version], holder: Bucket) -> bool:
        """Whether a version of this history is noncurrent and due. `holder` has its tags."""
        position = [item.id for item in history].index(version.id)
        for rule in self._for(version.key) if position else ():
            days, newer = (
                int(rule.findtext(f"NoncurrentVersionExpiration/{name}") or 0)
                for name in ("NoncurrentDays", "NewerNoncurrentVersions")
            )
            is_due = position > newer and history[position - 1].modified < _ago(days)
            if (days or newer) and is_due and _selects(rule, version, holder):
                return True
        return False

    def hides(self, version: Version, holder: Bucket, time: str = "") -> bool:
        """Whether the version, if current, has expired now or at `time`. `holder` has its tags."""
        for rule in self._for(version.key):
            days, date = rule.findtext("Expiration/Days"), rule.findtext("Expiration/Date")
            # The days end at the next midnight in UTC.
            is_old = days and version.modified[:10] < _ago(int(days), time)[:10]
            if (is_old or date and date < _ago(0, time)) and _selects(rule, version, holder):
                return True
        return False


def _selects(rule: Element, version: Version, holder: Bucket) -> bool:
    above = int(rule.findtext(".//ObjectSizeGreaterThan") or 0) or -1
    below = int(rule.findtext(".//ObjectSizeLessThan") or 0) or version.size + 1
    tags = {(tag.findtext("Key"), tag.findtext("Value")) for tag in rule.iter("Tag")}
    return above < version.size < below and (
        not tags or not version.marker and tags <= holder.tags(version).items()
    )


def _ago(days: int, time: str = "") -> str:
    """Count back to the year 1 at most. A stored rule can have any number of days."""
    now = datetime.fromisoformat(time[:23]) if time else datetime.now(timezone.utc)
    return (now - timedelta(min(days, now.toordinal() - 1))).isoformat()
