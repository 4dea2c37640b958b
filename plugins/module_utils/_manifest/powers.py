# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out what an account could have made that outlasts its secret key and its access keys."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping
from typing import Any

from .._engine import canonical
from .._engine.model import Outcome
from .._resources.iam import look_up
from .._resources.user import USER
from .snapshot import Snapshot

EVERYTHING, PUBLIC = "everything", "public/"
_LASTING = (
    "CreateUser EnableUser CreateServiceAccount UpdateServiceAccount AddUserToGroup EnableGroup "
    "RemoveUserFromGroup CreatePolicy AttachUserOrGroupPolicy UpdatePolicyAssociation ImportIAM "
    "ConfigUpdate SetBucketTarget SetTier ImportBucketMetadata SiteReplicationAdd "
    "SiteReplicationOperation"
).split()


def scopes(source: Snapshot, outcome: Outcome) -> set[str]:
    """Return EVERYTHING for an administrator, and PUBLIC with each pattern of buckets that the
    account can open. A Deny or a condition may narrow that, which is ignored."""
    if source.identities is None:
        return {EVERYTHING}
    found = set()
    for document in _policies(source, source.identities, outcome):
        for statement in canonical.policy(document, principals=False).get("Statement", ()):
            if statement["Effect"] != "Allow":
                continue
            if any(canonical.covers(statement, f"admin:{action}") for action in _LASTING):
                return {EVERYTHING}
            if canonical.covers(statement, "s3:PutBucketPolicy"):
                found |= {PUBLIC + _buckets(name) for name in statement.get("Resource") or ["*"]}
    return found


def _buckets(resource: str) -> str:
    pattern = re.sub(r"\$\{.*?\}", "*", resource.removeprefix("arn:aws:s3:::"))
    return pattern.partition("/")[0]


def _policies(source: Snapshot, files: Mapping[str, Any], outcome: Outcome) -> Iterator[Any]:
    user = outcome.wanted.name
    if outcome.wanted.resource is not USER:
        key = files["svcaccts.json"].get(user, {})
        if key.get("sessionPolicy"):
            yield key["sessionPolicy"]
            return
        if key.get("parent") not in files["users.json"]:
            # Root, or a user of LDAP or OpenID. Only the server knows their rights.
            query = {"accessKey": user}
            answer = look_up(source.client, "info-service-account", query, (), decrypted=True)
            yield json.loads(answer.get("policy") or "{}")
            return
        user = key["parent"]
    groups = [
        name for name, group in files["groups.json"].items() if user in (group["members"] or ())
    ]
    mappings = [
        files["user_mappings.json"].get(user),
        *map(files["group_mappings.json"].get, groups),
    ]
    for mapping in filter(None, mappings):
        yield from map(files["policies.json"].get, mapping["policy"].split(","))
