# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether something exists that an object refers to, or that an action needs."""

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
    """A question that the server rejects with this code when there is nothing of that name."""

    def exists(source: Source, name: str) -> bool:
        try:
            source.admin("GET", command, {option: name, **query}, attempt=f"look for {name}")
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
        source.s3("HEAD", name, attempt=f"look for bucket {name}")
    except Rejected as error:
        if error.status == 404:
            return False
        raise
    return True


def _notification_target_exists(source: Source, name: str) -> bool:
    info = source.admin("GET", "info", attempt="list the targets of notifications").json()
    for arn in info.get("sqsARN") or []:
        parts = arn.split(":")
        # The names of targets are written without the server's region.
        parts[3] = ""
        if ":".join(parts) == name:
            return True
    return False


def _kms_key_exists(source: Source, name: str) -> bool:
    """Whether the KMS has this key; the empty name stands for its default key."""
    query = {"key-id": name} if name else {}
    try:
        answer = source.admin("GET", "kms/key/status", query, attempt=f"try the KMS key {name}")
    except Rejected as error:
        if error.code == "NotImplemented":
            raise NotPossible(
                "this server has no KMS: deploy it with minio_server_encryption: buckets, or set "
                "MINIO_KMS_SECRET_KEY, MINIO_KMS_KES_ENDPOINT or MINIO_KMS_SERVER",
                attempt="encrypt it",
            ) from None
        raise
    status = answer.json()
    return not status.get("encryption-error") and not status.get("decryption-error")


# For each kind that can be referred to, how the server is asked for one of that name.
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
    """Raise NotPossible when the server lacks an object that an action needs."""
    if not EXISTS[kind](source, name):
        raise NotPossible(f"{kind} {name} does not exist", attempt=attempt)


def missing_reference(
    source: Source, wanted: Wanted, planned: Plan, promised: Collection[tuple[str, str]]
) -> NotPossible | None:
    """What the object refers to and does not exist, if the object is to be written.

    promised: kinds and names of what the same manifest makes.
    """
    if not planned.changed or not planned.after:
        return None
    with about(wanted.subject):
        for kind, name in wanted.resource.references(planned.before, planned.after):
            made = (kind, stored_name(name)) in promised
            if not made and not wanted.resource.finds(source, kind, name):
                reason = f"{kind.replace('_', ' ')} {name} does not exist"
                return NotPossible(reason, subject=wanted.subject, attempt="refer to it")
    return None


def blocked_removal(
    source: Source, wanted: Wanted, planned: Plan, released: Collection[str] = ()
) -> NotPossible | None:
    """What still uses an object that is to be removed, if anything does.

    released: what will no longer use it by then, as kind:name, and comparable.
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
