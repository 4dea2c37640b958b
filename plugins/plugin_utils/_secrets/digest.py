# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The digest by which rotate_credentials.yml finds that a host needs no deployment."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from .derive import GENERATIONS, MASTER

# The collection's own accounts, whose keys the hosts store.
OWN_ACCOUNTS = ("user:prometheus", "user:oracle1-backup")
# Prefixes of the variables that only calls of MinIO's API read.
API_ONLY = ("minio_accounts", "minio_configure_review", "minio_secret_update")


def digest(
    found: Mapping[str, Any], groups: Mapping[str, Sequence[str]], skipped_tags: Iterable[str]
) -> str:
    """Hash all that a host's credentials depend on. Return "" if some of it is unknown.

    `found` has the host's evaluated variables, so an account's key counts where a variable looks
    it up. The master secret is part of the input, so the digest does not help to guess a password.
    """
    values = {name: one for name, one in found["values"].items() if not name.startswith(API_ONLY)}
    generations = values.pop(GENERATIONS, {})
    if found["unresolved"] or not values.get(MASTER) or not isinstance(generations, Mapping):
        return ""
    stored = {name: one for name, one in generations.items() if not _is_users_account(name)}
    members = {name: list(hosts) for name, hosts in groups.items() if name.startswith("minio_")}
    text = json.dumps([values, stored, members, sorted(skipped_tags)], sort_keys=True, default=str)
    return hashlib.sha256(text.encode()).hexdigest()


def _is_users_account(name: str) -> bool:
    return name.startswith(("user:", "service_account:")) and name not in OWN_ACCOUNTS
