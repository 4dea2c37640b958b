# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a server has the key from that seals objects, accounts and settings on its drives.

Source: internal/kms/config.go of the server. Standard library only.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping
from typing import Any, Callable

STATIC, STATIC_FILE = "MINIO_KMS_SECRET_KEY", "MINIO_KMS_SECRET_KEY_FILE"
# By the variables without which the server does not use them.
SERVICES = {
    "a static key": (STATIC, STATIC_FILE),
    "KES": ("MINIO_KMS_KES_ENDPOINT",),
    "MinIO KMS": ("MINIO_KMS_SERVER",),
}


def services(environment: Mapping[str, Any]) -> list[str]:
    """Those of SERVICES that the variables name."""
    return [
        service
        for service, names in SERVICES.items()
        if any(environment.get(name) for name in names)
    ]


def digest(key: str) -> str:
    """By which a static key is known again. It has 32 random bytes, so nobody can guess it."""
    return hashlib.sha256(key.strip().encode()).hexdigest()[:16]


def found(environment: Mapping[str, str], read: Callable[[str], str]) -> dict[str, str]:
    """The `service` of a server, the `digest` of a static key, and the `file` that holds it.

    All are empty where nothing is encrypted. `read` returns the text of a file, empty for one that
    is not there, without which the server goes on as if it were not named.
    """
    service = next(iter(services(environment)), "")
    file = "" if environment.get(STATIC) else environment.get(STATIC_FILE, "")
    key = read(file) if file else environment.get(STATIC, "")
    if file and not key:
        service = file = ""
    return {"service": service, "digest": digest(key) if key else "", "file": file}
