# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The locks and the Deny statements that would stop a restore into a bucket."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable, Iterator
from datetime import datetime, timezone
from functools import cached_property

from .._api.errors import Rejected
from .._common import denies
from .._operations.rewind_times import listed_time
from .._operations.versions import PAGE, Bucket, Tally, Version
from .retrieve_job import denied


class Obstacles:
    """Collects them from the versions that would come. Not thread-safe."""

    def __init__(self, bucket: Bucket) -> None:
        self._bucket, self._now = bucket, listed_time(datetime.now(timezone.utc))
        self._locked, self._denied = Tally(), Tally()
        self._unasked: list[tuple[Version, bool]] = []

    def add_locks(self, versions: Iterable[Version]) -> None:
        """Add the versions of one key."""
        for version in versions:
            labels = version.labels
            if labels and (labels.hold or labels.retained_until > self._now):
                self._locked.add(f"{self._bucket.name}/{version.key}")
                return

    def add_write(self, version: Version, is_own: bool = False) -> None:
        # A listing does not name the KMS key that the copy of an own version keeps.
        if self._has_deny and not version.marker and not (is_own and "kms" in version.encryption):
            self._unasked.append((version, is_own))
        if len(self._unasked) == PAGE:
            self._ask()

    @cached_property
    def _has_deny(self) -> bool:
        with contextlib.suppress(Rejected):  # The account need not be allowed to read the policy.
            policy = self._bucket.setting("policy")
            return bool(policy and denies.binding(policy.json()))
        return False

    def _ask(self) -> None:
        for key in dict.fromkeys(denied(self._bucket, self._unasked) if self._unasked else ()):
            self._denied.add(f"{self._bucket.name}/{key}")
        self._unasked = []

    def found(self) -> Iterator[str]:
        name, locked = self._bucket.name, self._locked
        if locked and not self._bucket.has_object_lock:
            yield (
                f"{locked.count} keys would lose their locks ({locked}), because {name} has no "
                "object lock. If nobody wants these locks, release them on the replica. If the "
                "bucket is empty, remove it with `mc rb`, give it `object_lock: true` in the "
                "manifest, and run configure.yml. Otherwise give a path without these keys, and "
                "copy them from the replica with `mc cp`"
            )
        self._ask()
        if self._denied:
            yield (
                f"A Deny in the policy of {name} forbids s3:PutObject for {self._denied.count} "
                f"keys ({self._denied}). Exempt {self._bucket.client.access_key} from it "
                "(docs/buckets.md#deny-something-to-everybody), or give the bucket the default "
                "encryption that it demands, and run configure.yml"
            )
