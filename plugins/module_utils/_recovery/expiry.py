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

    def covers(self, key: str) -> bool:
        """Whether a rule can expire some version of the key."""
        return any("Expiration" in part.tag for rule in self._for(key) for part in rule)

    def removes_below(self, successor: Version) -> bool:
        """Whether the noncurrent version below this one is due."""
        ages = (
            rule.findtext("NoncurrentVersionExpiration/NoncurrentDays")
            for rule in self._for(successor.key)
        )
        return any(days and successor.modified < _ago(int(days)) for days in ages)

    def hides(self, version: Version, holder: Bucket) -> bool:
        """Whether the version would expire if it were current. `holder` has it, and its tags."""
        for rule in self._for(version.key):
            days, date = rule.findtext("Expiration/Days"), rule.findtext("Expiration/Date")
            if not (days and version.modified < _ago(int(days)) or date and date < _ago(0)):
                continue
            above = int(rule.findtext(".//ObjectSizeGreaterThan") or 0) or -1
            below = int(rule.findtext(".//ObjectSizeLessThan") or 0) or version.size + 1
            tags = {(tag.findtext("Key"), tag.findtext("Value")) for tag in rule.iter("Tag")}
            if above < version.size < below and (not tags or tags <= holder.tags(version).items()):
                return True
        return False


def _ago(days: int) -> str:
    return (datetime.now(timezone.utc) - timedelta(days)).isoformat()
