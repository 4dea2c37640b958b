# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a cluster has on its backup site: its buckets, and the backups of its settings."""

from __future__ import annotations

import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, about
from .._manifest.backup_site import ARCHIVES, RECORDS, BackupSite
from .._operations.reading import damage, impatient
from .._operations.versions import Bucket, Version, concurrently, served
from .sites import buckets, reach


class Archives:
    def __init__(self, client: Client, params: Mapping[str, Any]) -> None:
        site, self._cluster = BackupSite(**params["backup_site"]), params["cluster"]
        self.bucket = Bucket(reach(client, site.account, params), ARCHIVES)

    def _key(self, deployment: str) -> str:
        """Each installation of a cluster overwrites one key."""
        return f"{self._cluster}/{deployment}.tar.cms"

    def _listed(self) -> list[Version]:
        """Return the backups of this cluster's name, newest first."""
        try:
            histories = list(self.bucket.histories(f"{self._cluster}/"))
        except Rejected as error:
            if error.code != "NoSuchBucket":
                raise
            histories = []
        found = (version for history in histories for version in history if not version.marker)
        return sorted(found, key=lambda version: version.modified, reverse=True)

    def sources(self) -> dict[str, dict[str, Any]]:
        """Return the record of each bucket that the site has of this cluster, and `since` when."""
        site = Bucket(self.bucket.client, RECORDS)
        with about("minio_backup_site"):
            newest = (history[0] for history in site.histories() if served(history))
            found = concurrently(lambda one: (one, site.read("GET", one).json()), newest)
            return {
                one.key: {**record, "since": one.modified}
                for one, record in found
                if (record.get("cluster"), record.get("bucket")) == (self._cluster, one.key)
            }

    def download(self, deployment: str, time: str, folder: str) -> str:
        """Save the newest backup up to that time, still encrypted. Return its path, or "".

        `deployment` is the new cluster's. Its own backups have none of the lost settings.
        """
        others = (one for one in self._listed() if one.key != self._key(deployment))
        version = next((one for one in others if not time or one.modified <= time), None)
        if version is None:
            return ""
        path = Path(folder, "newest.tar.cms")
        content = self.bucket.read("GET", version).body
        try:
            os.makedirs(folder, 0o700, exist_ok=True)
            path.write_bytes(content)
        except OSError as error:
            raise NotPossible(f"{error.strerror}: {path}", attempt="save the backup") from None
        return str(path)

    def checked(self, deployment: str) -> str:
        """Return the time of this cluster's newest backup. Raises unless it can be read."""
        newest = next((one for one in self._listed() if one.key == self._key(deployment)), None)
        if newest is None:
            raise NotPossible("the backup site has no backup of the settings: run backup.yml")
        if fault := damage(impatient(self.bucket), newest):
            raise NotPossible(f"the backup of the settings is unreadable ({fault}): run backup.yml")
        return newest.modified


def create_buckets(client: Client, names: list[str], params: Mapping[str, Any]) -> list[str]:
    """Give the backup site the buckets that it lacks. Return the changes."""
    site = BackupSite(**params["backup_site"])
    try:
        there = reach(client.like(timeout=5, retries=1), site.account, params)
        lacking = sorted({*names, ARCHIVES} - {*buckets(there)})
    except Problem:  # The claim has made sure that no bucket needs a new rule.
        return []
    # Object lock lets a bucket receive locked versions, and nobody suspend its versioning.
    lock = {"x-amz-bucket-object-lock-enabled": "true"}
    for name in () if client.is_read_only else lacking:
        try:
            there.s3("PUT", name, headers=lock, attempt=f"create {name} on {site.endpoint}")
        except Rejected as error:
            if error.status != 403:
                raise
            raise NotPossible(
                f"{error}. Add s3:CreateBucket to the policy of {site.access_key} in the backup "
                "site's manifest, and run site.yml with that inventory, which also updates it"
            ) from None
    return [f"{site.endpoint}: bucket {name} created" for name in lacking]
