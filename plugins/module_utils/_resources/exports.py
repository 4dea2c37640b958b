# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the secrets that MinIO reveals to an administrator only in its exports."""

from __future__ import annotations

import hashlib
import io
import json
import zipfile
import zlib
from collections.abc import Mapping
from typing import Any

from .._api.errors import Rejected
from .._engine.source import Source


def fingerprint(secret: str) -> str:
    """Return a hash by which secret keys are compared. It does not protect a weak secret.

    Clusters store these hashes (retired.py), so the function must never change.
    """
    return hashlib.sha256(b"oracle1.minio/1 " + secret.encode()).hexdigest()[:16]


def files(source: Source, command: str, query: Mapping[str, str] | None = None) -> dict[str, bytes]:
    """Return the files of an export by base name, or {} if it is forbidden or damaged."""
    try:
        answer = source.admin("GET", command, query, attempt="read the export")
        with zipfile.ZipFile(io.BytesIO(answer.body)) as archive:
            return {name.rpartition("/")[2]: archive.read(name) for name in archive.namelist()}
    except Rejected as error:
        if error.status == 503:
            raise
        return {}
    except (zipfile.BadZipFile, zlib.error):
        return {}


def accounts(source: Source) -> dict[str, dict[str, Any]] | None:
    """Return all users and service accounts by access key, or None if there is no export.

    Each has `secretKey`, and a service account has `parent`.
    """
    found = files(source, "export-iam")
    if "svcaccts.json" not in found:
        return None
    users, keys = (json.loads(found[name]) or {} for name in ("users.json", "svcaccts.json"))
    return {**users, **keys}
