# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bucket's default retention (object lock) and default encryption for new objects.

An empty dictionary means "not configured". The validation follows the server's
internal/bucket/object/lock and internal/bucket/encryption.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._api.errors import NotPossible
from ..._api.limits import RETENTION as SPANS
from .rules import elements, inner, tag

RETENTION: dict[str, dict[str, Any]] = {
    "mode": {"type": "str", "choices": ["governance", "compliance"]},
    "days": {"type": "int"},
    "years": {"type": "int"},
}
ENCRYPTION: dict[str, dict[str, Any]] = {
    "algorithm": {"type": "str", "choices": ["sse-s3", "sse-kms"]},
    "kms_key_id": {"type": "str", "no_log": False},
}
_ALGORITHMS = {"sse-s3": "AES256", "sse-kms": "aws:kms"}
_KEY_PREFIX = "arn:aws:kms:"


def retention(value: Mapping[str, Any]) -> dict[str, Any]:
    """Validate the default_retention option and return its canonical form."""
    result = {name: value[name] for name in RETENTION if value.get(name) is not None}
    spans = [name for name in SPANS if name in result]
    if result and ("mode" not in result or len(spans) != 1):
        raise NotPossible("a default retention needs a mode, and either days or years")
    for name in spans:
        problem = SPANS[name].problem(result[name])
        if problem:
            raise NotPossible(problem)
    return result


def decode_lock(document: bytes | None) -> tuple[bool, dict[str, Any]]:
    """Parse object lock XML. Return whether object lock is enabled, and the default retention."""
    if document is None:
        return False, {}
    root = elements(document)
    rule = root.find("Rule/DefaultRetention")
    found: dict[str, Any] = {}
    if rule is not None:
        found["mode"] = inner(rule, "Mode").lower()
        for name in SPANS:
            span = inner(rule, name.capitalize())
            if span:
                found[name] = int(span)
    return inner(root, "ObjectLockEnabled") == "Enabled", found


def encode_lock(value: Mapping[str, Any], there: bytes | None) -> bytes:
    """Serialize an enabled object lock configuration with this default retention."""
    content = tag("ObjectLockEnabled", "Enabled")
    if value:
        spans = "".join(tag(name.capitalize(), value[name]) for name in SPANS if name in value)
        mode = tag("Mode", value["mode"].upper())
        content += f"<Rule><DefaultRetention>{mode}{spans}</DefaultRetention></Rule>"
    return f"<ObjectLockConfiguration>{content}</ObjectLockConfiguration>".encode()


def encryption(value: Mapping[str, Any]) -> dict[str, Any]:
    """Validate the encryption option and return its canonical form."""
    result = {name: value[name] for name in ENCRYPTION if value.get(name)}
    if result and (result.get("algorithm") == "sse-kms") != ("kms_key_id" in result):
        raise NotPossible(
            "kms_key_id is required with algorithm: sse-kms, and not allowed otherwise"
        )
    if "kms_key_id" in result:
        result["kms_key_id"] = result["kms_key_id"].strip().removeprefix(_KEY_PREFIX)
    return result


def decode_encryption(document: bytes | None) -> dict[str, Any]:
    """Parse the bucket encryption XML into canonical form."""
    if document is None:
        return {}
    rule = elements(document).find("Rule/ApplyServerSideEncryptionByDefault")
    names = {algorithm: name for name, algorithm in _ALGORITHMS.items()}
    algorithm = inner(rule, "SSEAlgorithm")
    found = {
        "algorithm": names.get(algorithm, algorithm),
        "kms_key_id": inner(rule, "KMSMasterKeyID").removeprefix(_KEY_PREFIX),
    }
    return {name: content for name, content in found.items() if content}


def encode_encryption(value: Mapping[str, Any], there: bytes | None) -> bytes:
    """Serialize a non-empty encryption option as XML."""
    content = tag("SSEAlgorithm", _ALGORITHMS[value["algorithm"]])
    if "kms_key_id" in value:
        content += tag("KMSMasterKeyID", value["kms_key_id"])
    for name in (
        "ApplyServerSideEncryptionByDefault",
        "Rule",
        "ServerSideEncryptionConfiguration",
    ):
        content = f"<{name}>{content}</{name}>"
    return content.encode()
