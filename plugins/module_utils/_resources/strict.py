# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find IAM policies that lose permissions when security patches make MinIO as strict as AWS."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from fnmatch import fnmatchcase
from typing import Any

from .._engine import canonical

# IDs of the security advisories whose patches make MinIO evaluate IAM policies more strictly.
CLOSED = ("SN-2026-004", "SN-2026-010", "ORACLE1-2027-009")
# Bucket-level S3 actions. Unpatched MinIO wrongly allows them even if a policy grants them only on
# `bucket/*`. Patched MinIO requires the bucket's own ARN.
_CHANGES = (
    "DeleteBucket ForceDeleteBucket PutBucketPolicy DeleteBucketPolicy PutBucketVersioning "
    "PutBucketObjectLockConfiguration PutLifecycleConfiguration PutReplicationConfiguration "
    "PutBucketCORS DeleteBucketCORS"
).split()


def _allows(statement: Mapping[str, Any], action: str) -> bool:
    return canonical.covers(statement, f"s3:{action}")


def read_more_strictly(
    policies: Mapping[str, Mapping[str, Any]], closed: Collection[str]
) -> list[str]:
    """Return a warning, with the fix, for each permission that a patched server would deny."""
    found = []
    for name, document in sorted(policies.items()):
        statements = canonical.policy(document, principals=False).get("Statement", [])
        allowed = [statement for statement in statements if statement["Effect"] == "Allow"]
        deletes = any(_allows(statement, "DeleteObject") for statement in allowed)
        versions = any(_allows(statement, "DeleteObjectVersion") for statement in allowed)
        if "SN-2026-010" in closed and deletes and not versions:
            found.append(
                f"policy {name} no longer allows deleting object versions: add "
                "s3:DeleteObjectVersion to allow it"
            )
        if "SN-2026-004" in closed and (buckets := _changed_by_their_objects(allowed)):
            found.append(
                f"policy {name} no longer allows changing the settings of {', '.join(buckets)}: to "
                "allow it, add the bucket's own ARN to Resource"
            )
        if "ORACLE1-2027-009" in closed and any(map(_was_unlimited, allowed)):
            found.append(
                f'policy {name} now allows the action "*" only on its Resource, and no longer on '
                "all buckets and the admin API: add what its accounts need"
            )
    return found


def _was_unlimited(statement: Mapping[str, Any]) -> bool:
    """Whether it names every action, but not every bucket. Unpatched MinIO ignores the latter."""
    resources = statement.get("Resource") or ["*"]
    everywhere = any(fnmatchcase("/", one.removeprefix("arn:aws:s3:::")) for one in resources)
    return "*" in statement.get("Action", ()) and (not everywhere or "NotResource" in statement)


def _changed_by_their_objects(allowed: Iterable[Mapping[str, Any]]) -> list[str]:
    """List the buckets whose bucket-level actions are granted only through `bucket/*`."""
    resources = [
        {resource.removeprefix("arn:aws:s3:::") for resource in statement.get("Resource", [])}
        for statement in allowed
        if any(_allows(statement, action) for action in _CHANGES)
    ]
    named = set().union(*resources)
    return sorted(
        bucket
        for bucket in (name.removesuffix("/*") for name in named if name.endswith("/*"))
        if "/" not in bucket and not any(fnmatchcase(bucket, other) for other in named)
    )
