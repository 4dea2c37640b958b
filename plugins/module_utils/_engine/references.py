# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that referenced objects, such as policies, users and tiers, exist on the server."""

from __future__ import annotations

from collections.abc import Collection
from typing import Callable

from .._api.errors import NotPossible, Rejected, about
from .canonical import stored_name
from .dn import comparable
from .model import Plan, Wanted
from .source import Source


def _answered(
    command: str, option: str, absent: str, **query: str
) -> Callable[[Source, str], bool]:
    """Build an existence check from an admin command and its "not found" error code."""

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
        # Target ARNs are compared without the server's region.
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


# The existence check for each kind of object that can be referenced.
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
    """Raise NotPossible if an object that an operation requires does not exist."""
    if not EXISTS[kind](source, name):
        raise NotPossible(f"{kind} {name} does not exist", attempt=attempt)


def missing_reference(
    source: Source, wanted: Wanted, planned: Plan, promised: Collection[tuple[str, str]]
) -> NotPossible | None:
    """Return an error if a planned write references an object that does not exist.

    promised: (kind, name) of the objects that the same manifest creates.
    """
    if not planned.changed or not planned.after:
        return None
    with about(wanted.subject):
        for kind, name in wanted.resource.references(planned.before, planned.after):
            made = (kind, stored_name(name)) in promised
            if not made and not wanted.resource.finds(source, kind, name):
                reason = f"{kind.replace('_', ' ')} {name} does not exist"
                return NotPossible(reason, subject=wanted.subject, attempt="resolve a reference")
    return None


def blocked_removal(
    source: Source, wanted: Wanted, planned: Plan, released: Collection[str] = ()
) -> NotPossible | None:
    """Return an error if an object that is planned for removal is still in use.

    released: users of the object that the same run detaches first, as kind:name in the form of
    dn.comparable().
    """
    if not planned.changed or planned.after:
        return None
    holders = [
        name for name in wanted.resource.holders(source, wanted) if comparable(name) not in released
    ]
    if not holders:
        return None
    reason = f"it is attached to {', '.join(holders)}: detach it first"
    return NotPossible(reason, subject=wanted.subject, attempt="remove it")
