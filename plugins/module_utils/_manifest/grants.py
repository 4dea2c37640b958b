# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest's shorthand for permissions: `buckets: {backups: read-write}`.

The shorthand is expanded into ordinary IAM policies before planning, so diff, check mode, prune and
LDAP need no special handling. tests/clients runs real clients against these policies.
"""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Collection, Container, Mapping, Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Any

from .._api.errors import NotPossible
from .._engine import canonical
from .._engine.lists import is_whole
from .._engine.model import Wanted
from .._engine.validation import MAX_NAME
from .._resources.generated import policy_name

OPTION = "buckets"
# Manifest sections in which an entry's `buckets` option becomes a separate, attached policy.
ATTACHING = ("users", "groups")
# Manifest sections in which an entry's `buckets` option becomes the entry's own policy document.
EMBEDDING = ("policies", "service_accounts")
KEYS = (*ATTACHING, *EMBEDDING)
SHAPE = (
    f"{OPTION} must map bucket names to access levels, as in "
    f"{{backups: read-write, logs/app: write-only}}"
)
ARN = "arn:aws:s3:::"


@dataclass(frozen=True)
class Access:
    """The S3 actions that an access level such as read-only allows, without the "s3:" prefix.

    whole_bucket: actions that reveal object keys and cannot be limited to a prefix.
    """

    objects: Sequence[str]
    whole_bucket: Sequence[str] = ()
    lists: bool = True


_READ = (
    "GetObject",
    "GetObjectAttributes",
    "GetObjectLegalHold",
    "GetObjectRetention",
    "GetObjectTagging",
    "GetObjectVersion",
    "GetObjectVersionAttributes",
)
_WRITE = ("AbortMultipartUpload", "ListMultipartUploadParts", "PutObject")
# S3 actions that can destroy data. They include tagging, because a tag can make a lifecycle
# rule expire an object.
_CHANGE = ("DeleteObject", "DeleteObjectTagging", "PutObjectTagging")
_WATCH, _UPLOADS = "ListenBucketNotification", "ListBucketMultipartUploads"
# S3 actions that every access level allows, because clients use them at startup to check a bucket.
# With HeadBucket allowed, a client needs no ListBucket on the whole bucket for that check.
_PROBE = (
    "GetBucketLocation",
    "GetBucketObjectLockConfiguration",
    "GetBucketVersioning",
    "HeadBucket",
)
LEVELS = {
    "read-only": Access(_READ, (_WATCH,)),
    "write-only": Access(_WRITE, lists=False),
    "read-write": Access((*_READ, *_WRITE, *_CHANGE), (_WATCH, _UPLOADS)),
    "append-only": Access((*_READ, *_WRITE), (_WATCH, _UPLOADS)),
}
# Placeholder statement for an account that is granted no buckets, because a policy cannot be empty.
# It denies only the object key "..", which this collection's policies deny anyway.
NO_BUCKETS = {"Sid": "NoBuckets", "Effect": "Deny", "Action": "s3:*", "Resource": f"{ARN}*/.."}
# A longer policy of a service account needs its 4 KiB for the grants themselves.
_CROWDED = 3500
# The search for the nearest name reads all names, so it is done for so many grants only.
_MOST_UNKNOWN = 10
_BUCKET = re.compile("[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]")


@dataclass(frozen=True)
class Grant:
    """Access, such as read-only, to a bucket or to one folder in it.

    prefix is empty, or a folder with a trailing slash.
    """

    bucket: str
    prefix: str
    level: str


def parse(written: Mapping[str, Any]) -> list[Grant]:
    """Parse a `buckets` option, such as {backups: read-write}, into one Grant per entry.

    Raises NotPossible.
    """
    return [_grant(str(place), level) for place, level in written.items()]


def _grant(place: str, level: Any) -> Grant:
    bucket, *folders = place.removesuffix("/*").removesuffix("/").split("/")
    if not _BUCKET.fullmatch(bucket):
        problem = (
            "expected BUCKET or BUCKET/PREFIX, where the bucket name has 3 to 63 lowercase "
            "letters, digits, dots and hyphens"
        )
    elif re.search(r"[*?]|\$\{", "/".join(folders)):
        problem = (
            "a prefix must not contain wildcards or variables: name a folder, or write an IAM "
            "policy"
        )
    elif {"", ".", ".."} & set(folders):
        problem = "a prefix must not contain an empty, . or .. path segment: remove the segment"
    elif not isinstance(level, str) or level not in LEVELS:
        problem = f"{level!r} is not an access level: use one of {', '.join(LEVELS)}"
    else:
        return Grant(bucket, "".join(f"{folder}/" for folder in folders), level)
    raise NotPossible(f"{OPTION}: {place[:MAX_NAME]!r}: {problem}")


def document(grants: Sequence[Grant], folder_keys: bool = True) -> dict[str, Any]:
    """Build one IAM policy that gives the listed access levels on buckets and folders.

    Resources with the same actions share a statement, because service account policies are limited
    to 4 KiB.
    """
    resources: dict[tuple[Sequence[str], str], list[str]] = {}
    for grant in grants:
        access, bucket = LEVELS[grant.level], ARN + grant.bucket
        needed = [(_PROBE, "", bucket), (access.objects, "", f"{bucket}/{grant.prefix}*")]
        if access.lists:
            further = () if grant.prefix else access.whole_bucket
            needed.append((("ListBucket", *further), grant.prefix, bucket))
        if folder_keys and access.lists and grant.prefix:
            # pyarrow and s3fs first ask whether the folder is a file, and give up on a 403.
            needed.append((("GetObject",), "", f"{bucket}/{grant.prefix[:-1]}"))
        for actions, prefix, resource in needed:
            resources.setdefault((actions, prefix), []).append(resource)
    statements = [
        {
            "Effect": "Allow",
            "Action": [f"s3:{action}" for action in actions],
            "Resource": sorted(set(named)),
            **({"Condition": {"StringLike": {"s3:prefix": f"{prefix}*"}}} if prefix else {}),
        }
        for (actions, prefix), named in resources.items()
    ]
    return {"Statement": statements or [NO_BUCKETS]}


def expand(
    key: str, kind: str, entry: Mapping[str, Any]
) -> tuple[Mapping[str, Any], dict[str, Any] | None]:
    """Convert a manifest entry's `buckets` option, such as {logs: read-only}, to an IAM policy.

    Return the changed entry, and the policy if it is a separate resource.
    Raises NotPossible.
    """
    if entry.get(OPTION) is None:
        return entry, None
    policy = document(parse(entry[OPTION]))
    if key == "service_accounts" and len(json.dumps(policy)) > _CROWDED:
        policy = document(parse(entry[OPTION]), folder_keys=False)
    if key in EMBEDDING:
        if entry.get("policy") is not None:
            raise NotPossible(f"policy and {OPTION} are mutually exclusive: remove one of them")
        return {**entry, "policy": policy}, None
    name = policy_name(kind, entry["name"])
    attached = {**entry, "policies": [*(entry.get("policies") or []), name]}
    shared = {} if is_whole(entry, "policies_authoritative") else {"join": _joined}
    return attached, {"name": name, "state": entry.get("state"), "policy": policy, **shared}


def granted_by(policy: Mapping[str, Any]) -> dict[str, str]:
    """Return the `buckets` option from which a policy was generated."""
    levels = {
        frozenset(f"s3:{one}" for one in access.objects): name for name, access in LEVELS.items()
    }
    return {
        resource.removeprefix(ARN).removesuffix("/*"): levels[frozenset(statement["Action"])]
        for statement in policy.get("Statement", ())
        if statement["Effect"] == "Allow" and "Condition" not in statement
        if frozenset(statement.get("Action", ())) in levels
        for resource in statement.get("Resource", ())
        if resource.endswith("/*")
    }


def written_as(policy: Mapping[str, Any] | None) -> dict[str, str] | None:
    """Return the `buckets` option that generates exactly this policy, or None."""
    places = granted_by(policy or {})
    with contextlib.suppress(NotPossible):
        forms = (document(parse(places), folder_keys) for folder_keys in (True, False))
        if not policy or any(canonical.policy(one, principals=False) == policy for one in forms):
            return places
    return None


def _joined(stored: Mapping[str, Any], values: Mapping[str, Any]) -> Mapping[str, Any]:
    """Keep the grants on the buckets and folders that the entry does not name."""
    places = {**granted_by(stored["policy"]), **granted_by(values["policy"])}
    return {**values, "policy": canonical.policy(document(parse(places)), principals=False)}


def unprotected(entry: Mapping[str, Any], versioned: Container[str]) -> list[str]:
    """Return an error for each bucket with append-only access that is not fully versioned.

    Without versioning, a client could destroy an object by overwriting it.
    """
    if entry.get("state") == "absent":
        return []
    appended = {
        grant.bucket for grant in parse(entry.get(OPTION) or {}) if grant.level == "append-only"
    }
    return [
        f"{OPTION}: append-only on {bucket} needs versioning, because otherwise an overwrite would "
        f"destroy an object: add {{name: {bucket}, versioning: enabled}} to the manifest's "
        "buckets, without versioning_excluded_prefixes"
        for bucket in sorted(appended)
        if bucket not in versioned
    ]


def keeps_versions(wanted: Wanted) -> bool:
    values = wanted.values
    return (
        wanted.resource.kind == "bucket"
        and wanted.present
        and (values.get("versioning") == "enabled" or bool(values.get("object_lock")))
        and not values.get("versioning_excluded_prefixes")
    )


def granted(manifest: Mapping[str, Any]) -> dict[str, str]:
    """Map each bucket that a valid manifest grants to the place of its first grant."""
    found: dict[str, str] = {}
    for key in KEYS:
        for entry in manifest.get(key) or ():
            name = entry.get("name") if key != "service_accounts" else entry["access_key"]
            for grant in parse(entry.get(OPTION) or {}) if entry.get("state") != "absent" else ():
                found.setdefault(grant.bucket, f"{key}: {name}")
    return found


def unknown(places: Mapping[str, str], buckets: Collection[str]) -> list[str]:
    """Return a warning for each bucket of granted() that is not among `buckets`."""
    missing = [bucket for bucket in places if bucket not in buckets]
    warnings = []
    for bucket in missing[:_MOST_UNKNOWN]:
        nearest = get_close_matches(bucket, buckets, n=1)
        warnings.append(
            f"{places[bucket]}: {OPTION} grants {bucket}, but neither the manifest nor the cluster "
            f"has this bucket{f' (did you mean {nearest[0]}?)' if nearest else ''}: correct the "
            "name, or add the bucket to the manifest"
        )
    if more := missing[_MOST_UNKNOWN:]:
        warnings.append(f"These granted buckets do not exist either: {', '.join(more)}")
    return warnings
