# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that referenced objects, such as policies, users and tiers, exist on the server."""

from __future__ import annotations

from typing import Callable

from .._api.errors import NotPossible, Rejected
from .source import Source


def _answered(
    command: str, option: str, absent: str, **query: str
) -> Callable[[Source, str], bool]:
    """Build a function that looks up a name with an admin API command, to see if it exists.

    absent: the error code that means "not found".
    """

    def exists(source: Source, name: str) -> bool:
        try:
            source.admin("GET", command, {option: name, **query}, attempt=f"look up {name}")
        except Rejected as error:
            if error.code == absent:
                return False
            raise
        return True

    return exists


def _tier_exists(source: Source, name: str) -> bool:
    tiers = source.admin("GET", "tier", attempt="list the tiers").json() or []
    return any(tier.get("Name") == name for tier in tiers)


def _bucket_exists(source: Source, name: str) -> bool:
    try:
        source.s3("HEAD", name, attempt=f"look up bucket {name}")
    except Rejected as error:
        if error.status == 404:
            return False
        raise
    return True


def _notification_target_exists(source: Source, name: str) -> bool:
    info = source.admin("GET", "info", attempt="list the notification targets").json()
    for arn in info.get("sqsARN") or []:
        parts = arn.split(":")
        # Blank the ARN's region, because notification targets are compared without it.
        parts[3] = ""
        if ":".join(parts) == name:
            return True
    return False


def _kms_key_exists(source: Source, name: str) -> bool:
    """Whether the KMS has this key. An empty name means the default key."""
    query = {"key-id": name} if name else {}
    try:
        answer = source.admin("GET", "kms/key/status", query, attempt=f"test the KMS key {name}")
    except Rejected as error:
        if error.code == "NotImplemented":
            raise NotPossible(
                "this server has no KMS: deploy it with minio_server_encryption: buckets, or set "
                "MINIO_KMS_SECRET_KEY, MINIO_KMS_KES_ENDPOINT or MINIO_KMS_SERVER",
                attempt="enable encryption",
            ) from None
        raise
    status = answer.json()
    return not status.get("encryption-error") and not status.get("decryption-error")


# For each resource type, the function that checks whether a resource exists on the server.
EXISTS: dict[str, Callable[[Source, str], bool]] = {
    "policy": _answered("info-canned-policy", "name", "XMinioAdminNoSuchPolicy", v="2"),
    "user": _answered("user-info", "accessKey", "XMinioAdminNoSuchUser"),
    "group": _answered("group", "group", "XMinioAdminNoSuchGroup"),
    "ldap_user": _answered(
        "idp/ldap/list-access-keys", "userDN", "XMinioAdminNoSuchUser", listType="svcacc-only"
    ),
    "tier": _tier_exists,
    "bucket": _bucket_exists,
    "notification_target": _notification_target_exists,
    "kms_key": _kms_key_exists,
}


def demand(source: Source, kind: str, name: str, attempt: str) -> None:
    """Raise NotPossible if the named resource, such as a bucket, does not exist on the server."""
    if not EXISTS[kind](source, name):
        raise NotPossible(f"{kind} {name} does not exist", attempt=attempt)
