# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The static keys for encryption at rest: the current one, and those that only decrypt."""

from __future__ import annotations

import base64
from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._facts import encryption

from .derive import Secrets

CHOICE, KEY = "minio_server_encryption", "minio_server_encryption_key"
PREVIOUS_KEYS = "minio_server_previous_encryption_keys"


def derived(secrets: Secrets) -> str:
    """The default of minio_server_encryption_key."""
    return "minio:" + base64.b64encode(secrets.get("encryption", 32).encode()).decode()


def are_used(values: Mapping[str, Any]) -> bool:
    """Whether the nodes get the keys. minio_server_settings may configure others."""
    settings = values.get("minio_server_settings")
    others = encryption.services(settings) if isinstance(settings, Mapping) else []
    return values.get(CHOICE, "none") != "none" and not others


def keys(values: Mapping[str, Any], secrets: Secrets | None) -> list[str]:
    """Return the current key, and then the previous ones.

    A key of the user's own does not change with the master secret.
    """
    current, listed = str(values.get(KEY) or "").strip(), values.get(PREVIOUS_KEYS)
    previous = {str(one).strip() for one in listed} if isinstance(listed, list) else set()
    if secrets and current == derived(secrets):
        previous.update(map(derived, secrets.previous))
    return [current, *sorted(previous - {current})]
