# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Import accounts and policies, with their secret keys, through MinIO's IAM import."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._engine.plan import want
from .._engine.progress import Progress
from .._manifest.apply import reconcile
from .._resources import given
from .._resources.group import GROUP
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER


def load(client: Client, archive: bytes) -> list[str]:
    """Import a zip archive in the format of export-iam. Return the problems."""
    given.forget_all(client)
    answer = (
        client.admin("PUT", "import-iam-v2", body=archive, attempt="restore the identities").json()
        or {}
    )
    problems = []
    for outcome in ("skipped", "failed"):
        for kind, entries in (answer.get(outcome) or {}).items():
            problems += [
                f"{kind} {json.dumps(entry, sort_keys=True)}: {outcome}" for entry in entries or []
            ]
    return problems


def is_enabled(entry: Mapping[str, Any]) -> bool:
    return entry["status"] in ("enabled", "on")


def set_statuses(client: Client, identities: Mapping[str, Any]) -> list[str]:
    """Set each user, group and service account to enabled or disabled, as in the archive.

    MinIO's IAM import enables all groups and service accounts.

    This only compares the archive with the server, so a second run completes an interrupted one.
    """
    desired = []
    for file, resource in (("users", USER), ("groups", GROUP), ("svcaccts", SERVICE_ACCOUNT)):
        for name, entry in identities.get(f"{file}.json", {}).items():
            status = "enabled" if is_enabled(entry) else "disabled"
            desired.append(want(resource, {resource.key: name, "status": status}))
    outcomes, _source = reconcile(
        client, desired, "auto", check_mode=False, concurrency=8, progress=Progress(None)
    )
    return [str(outcome.error) for outcome in outcomes if outcome.error]
