# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect which KMS or static key MinIO uses to encrypt objects, IAM data and settings.

Source: MinIO's internal/kms/config.go. Standard library only.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any, Callable

STATIC, STATIC_FILE = "MINIO_KMS_SECRET_KEY", "MINIO_KMS_SECRET_KEY_FILE"
# The sources from which MinIO can get its encryption key, each with the environment variables that
# enable it.
SERVICES = {
    "a static key": (STATIC, STATIC_FILE),
    "KES": ("MINIO_KMS_KES_ENDPOINT",),
    "MinIO KMS": ("MINIO_KMS_SERVER",),
}


def services(environment: Mapping[str, Any]) -> list[str]:
    """Return the key sources (KMS or static key) that these environment variables enable."""
    return [
        service
        for service, names in SERVICES.items()
        if any(environment.get(name) for name in names)
    ]


def digest(key: str) -> str:
    """Return a fingerprint of a static key. The key is 32 random bytes, so this is safe to show."""
    return hashlib.sha256(key.strip().encode()).hexdigest()[:16]


def found(environment: Mapping[str, str], read: Callable[[str], str]) -> dict[str, Any]:
    """Return where a MinIO server with this environment gets its encryption key from.

    `service` is a KMS or a static key. For a static key, `digest` is its fingerprint, `previous`
    has those of the keys that only decrypt, and `file` is the file that holds them.

    All are empty if encryption is off. `read` returns a file's text, or "" if the file is
    missing. MinIO treats a missing key file as no key.

    `plain` says whether a server is installed, and configured without a key.
    """
    service = next(iter(services(environment)), "")
    plain = bool(environment) and not service
    file = "" if environment.get(STATIC) else environment.get(STATIC_FILE, "")
    key = read(file) if file else environment.get(STATIC, "")
    if file and not key:
        service = file = ""
    current, *previous = [digest(line) for line in key.splitlines() if line.strip()] or [""]
    return {
        "service": service,
        "digest": current,
        "previous": previous,
        "file": file,
        "plain": plain,
    }
