# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records of recoveries that have begun. They are on the cluster, so every controller sees them."""

from __future__ import annotations

import hashlib
from collections.abc import Collection

from .._api.client import Client
from .._api.errors import NotPossible
from .._resources import records
from .sites import Manifest, deployment, present


class _Record:
    def __init__(self, client: Client, kind: str, scope: str = "") -> None:
        # Linked sites share their policies, and a drill gets those of a backup.
        digest = hashlib.sha256(f"{deployment(client)} {scope}".encode()).hexdigest()
        self._client, self.name = client, f"{kind}-{digest[:16]}"

    def read(self) -> set[str]:
        return records.read(self._client, self.name).get(self.name, set())

    def write(self, entries: Collection[str]) -> None:
        records.write(self._client, self.name, entries)

    def remove(self) -> None:
        if self.read():
            records.remove(self._client, self.name)


class Restore:
    """A restore of a path to a time. It keeps its first start, so a rerun buries no newer change.

    `began` is that start, or empty. A restore to another time replaces the record.
    """

    def __init__(self, client: Client, path: str, time: str) -> None:
        self._record, self._time = _Record(client, "restore", path), time
        self.began = dict(entry.split("/") for entry in self._record.read()).get(time, "")

    def begin(self, began: str) -> None:
        self._record.write([f"{self._time}/{began}"])

    def end(self) -> None:
        self._record.remove()


def _expiring(manifest: Manifest) -> set[str]:
    return {
        bucket["name"]
        for bucket in present(manifest.get("buckets"))
        for rule in present(bucket.get("lifecycle"))
        if any(value for name, value in rule.items() if "expire" in name)
    }


def begin_rebuild(primary: Client, copied: Collection[str]) -> None:
    _Record(primary, "rebuild").write(copied)


def end_rebuild(primary: Client) -> None:
    _Record(primary, "rebuild").remove()


def refuse_early_expiry(primary: Client, manifest: Manifest) -> None:
    """Fail if the manifest would expire objects that the failback still has to compare."""
    if not (expiring := _expiring(manifest)):
        return
    record = _Record(primary, "rebuild")
    if early := expiring & record.read():
        raise NotPossible(
            f"the rebuild of this site has had no failback, and the lifecycle rules of "
            f"{', '.join(sorted(early))} would expire objects before the last comparison. The "
            "manifest was not applied. Run failback.yml. Until then, rebuild.yml applies it "
            "without these rules. If the other site is lost for good, run "
            f"`mc admin policy rm ALIAS {records.PREFIX}{record.name}`"
        )
