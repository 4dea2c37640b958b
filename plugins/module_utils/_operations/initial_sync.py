# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Complete the initial sync of a replicated site.

MinIO runs it once, while the site is added, and stops at the first error or when the caller
disconnects. Site healing then links the remaining buckets. But it never sends root's service
accounts, and on an unpatched server no disabled account.
"""

from __future__ import annotations

import io
import json
import zipfile
from collections.abc import Callable, Collection
from typing import Any

from .._api.client import Client
from .._api.errors import Problem, Rejected
from .._engine.action import until
from .._manifest.snapshot import Incomplete, unpack
from .._resources.bucket import replication
from .._resources.bucket.resource import Bucket
from .._resources.site_replication import INITIAL_SYNC_SECONDS
from . import iam_import
from .versions import some

# The files of export-iam that hold secret keys. A manifest cannot restore these.
FOLDER, USERS, KEYS = "iam-assets", "users.json", "svcaccts.json"
Accounts = dict[str, dict[str, Any]]


class InitialSync:
    """The buckets and accounts of `source` that the site `target` lacks.

    `ids`: the deployment IDs of the source and the target.
    """

    def __init__(self, source: Client, target: Client, ids: tuple[str, str]) -> None:
        self._source, self._target, self._ids = source, target, ids
        self._linked: set[str] = set()

    def is_complete(self) -> bool:
        return not self._unlinked_buckets() and not any(self._due_accounts())

    def complete(self, seconds: float, tell: Callable[[str], None]) -> None:
        """Copy the missing accounts, and wait until every bucket replicates in both directions."""
        missing, revoked = self._due_accounts()
        problems = iam_import.set_statuses(self._target, {KEYS: revoked}) if revoked else []
        if missing:
            tell(f"initial sync: copying {sum(map(len, missing.values()))} accounts")
            problems += self._copy(missing)
        if problems:
            raise Problem(
                f"{some(problems, len(problems))}. Create these accounts again on the source",
                attempt="copy the accounts that the initial sync has left out",
            )
        until(
            self._unlinked_buckets,
            lambda left: not left,
            min(seconds, INITIAL_SYNC_SECONDS),
            "complete the initial sync",
            lambda left: f"site healing has not linked {some(left, len(left))} yet",
            tell,
            progress=len,
        )

    def _unlinked_buckets(self) -> list[str]:
        left = set(Bucket().names(self._source)) - self._linked
        self._linked |= {
            bucket
            for bucket in left
            if _replicates(self._source, bucket, self._ids[1])
            and _replicates(self._target, bucket, self._ids[0])
        }
        return sorted(left - self._linked)

    def _due_accounts(self) -> tuple[Accounts, dict[str, Any]]:
        """Return the missing accounts, and the disabled service accounts that work on the target.

        The import enables every service account, so an interrupted copy can leave the latter.
        """
        # Read the source last, so that an account that is deleted meanwhile does not come back.
        there, wanted = _accounts(self._target), _accounts(self._source)
        missing = {file: _without(wanted[file], there[file]) for file in wanted}
        revoked = {
            name: entry
            for name, entry in wanted[KEYS].items()
            if name in there[KEYS]
            and iam_import.is_enabled(there[KEYS][name])
            and not iam_import.is_enabled(entry)
        }
        return {file: entries for file, entries in missing.items() if entries}, revoked

    def _copy(self, accounts: Accounts) -> list[str]:
        archive = io.BytesIO()
        with zipfile.ZipFile(archive, "w") as files:
            for file, entries in accounts.items():
                files.writestr(f"{FOLDER}/{file}", json.dumps(entries))
        problems = iam_import.load(self._target, archive.getvalue())
        return problems + iam_import.set_statuses(self._target, accounts)


def _without(entries: dict[str, Any], names: Collection[str]) -> dict[str, Any]:
    return {name: entry for name, entry in entries.items() if name not in names}


def _accounts(client: Client) -> Accounts:
    files = unpack(client.admin("GET", "export-iam", attempt="export the accounts").body)
    try:
        return {file: json.loads(files[f"{FOLDER}/{file}"]) or {} for file in (USERS, KEYS)}
    except KeyError as name:
        raise Incomplete(f"the export of the accounts lacks {name}") from None


def _replicates(client: Client, bucket: str, site: str) -> bool:
    """Whether the bucket has the rule for this deployment ID, and the rule's target exists."""
    try:
        rules = replication.read(client, bucket, False).rules()
    except Rejected as error:
        if error.status != 404:
            raise
        return False
    return any(
        rule["id"] == replication.RULE_PREFIX + site and "endpoint" in rule["target"]
        for rule in rules
    )
