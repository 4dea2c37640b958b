# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out what an account could have made that outlasts its secret key and its access keys."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from .._engine import canonical
from .._engine.model import Outcome, Wanted
from .._resources.group import GROUP
from .._resources.iam import look_up, root_name
from .._resources.policy import POLICY
from .._resources.policy_attachment import POLICY_ATTACHMENT
from .._resources.user import USER
from .snapshot import Snapshot

EVERYTHING, PUBLIC = "everything", "public/"
_LASTING = (
    "CreateUser EnableUser CreateServiceAccount UpdateServiceAccount AddUserToGroup EnableGroup "
    "RemoveUserFromGroup CreatePolicy AttachUserOrGroupPolicy UpdatePolicyAssociation ImportIAM "
    "ConfigUpdate SetBucketTarget SetTier ImportBucketMetadata SiteReplicationAdd "
    "SiteReplicationOperation"
).split()
_ALL = {"Statement": [{"Effect": "Allow", "Action": ["admin:*"]}]}


def scopes(source: Snapshot, ending: Sequence[Outcome], outcomes: Sequence[Outcome]) -> set[str]:
    """Return EVERYTHING for an administrator, and PUBLIC with each pattern of buckets that the
    accounts can open. A Deny or a condition may narrow that, which is ignored."""
    if source.identities is None:
        return {EVERYTHING}
    found, rights = set(), Rights(source, source.identities, outcomes)
    for document in (one for outcome in ending for one in rights.of(outcome.wanted)):
        if administers(document):
            return {EVERYTHING}
        for statement in _allowing(document):
            if canonical.covers(statement, "s3:PutBucketPolicy"):
                found |= {PUBLIC + _buckets(name) for name in statement.get("Resource") or ["*"]}
    return found


def administers(document: Any) -> bool:
    """Whether an IAM policy lets its holder change accounts or settings."""
    actions = [f"admin:{action}" for action in _LASTING]
    return any(canonical.covers(one, action) for one in _allowing(document) for action in actions)


def _allowing(document: Any) -> list[Mapping[str, Any]]:
    statements = canonical.policy(document, principals=False).get("Statement", ())
    return [statement for statement in statements if statement["Effect"] == "Allow"]


def _buckets(resource: str) -> str:
    pattern = re.sub(r"\$\{.*?\}", "*", resource.removeprefix("arn:aws:s3:::"))
    return pattern.partition("/")[0]


class Rights:
    """The policies of the cluster and of the manifest. An intruder may have given up its own."""

    def __init__(
        self, source: Snapshot, files: Mapping[str, Any], outcomes: Sequence[Outcome]
    ) -> None:
        self._source, self._files = source, files
        self._listed = {
            (one.wanted.resource, one.wanted.name): one.wanted.values for one in outcomes
        }
        self._groups: dict[str, set[str]] = {}
        listed = [(name, one) for (kind, name), one in self._listed.items() if kind is GROUP]
        for name, group in (*files["groups.json"].items(), *listed):
            for member in group.get("members") or ():
                self._groups.setdefault(member, set()).add(name)

    @cached_property
    def _root(self) -> str:
        return root_name(self._source)

    def of(self, wanted: Wanted) -> Iterator[Any]:
        if wanted.resource is USER:
            yield from self._of_user(wanted.name)
            return
        key = self._files["svcaccts.json"].get(wanted.name)
        states = [(key.get("sessionPolicy"), key["parent"])] if key else []
        if wanted.present:
            owner = wanted.values.get("user") or (key["parent"] if key else self._root)
            states.append((wanted.values.get("policy"), owner))
        for policy, user in states:
            if policy:
                yield policy
            elif user in self._files["users.json"] or (USER, user) in self._listed:
                yield from self._of_user(user)
            elif user == self._root or not key:
                yield _ALL
            else:
                # Only the server knows the rights of a user of LDAP or OpenID.
                query = {"accessKey": wanted.name}
                client = self._source.client
                answer = look_up(client, "info-service-account", query, (), decrypted=True)
                yield json.loads(answer.get("policy") or "{}")

    def _of_user(self, user: str) -> Iterator[Any]:
        names: set[str] = set()
        for kind, name in ((USER, user), *((GROUP, one) for one in self._groups.get(user, ()))):
            mapping = self._files[f"{kind.kind}_mappings.json"].get(name)
            names.update(mapping["policy"].split(",") if mapping else ())
            for place in ((kind, name), (POLICY_ATTACHMENT, f"{kind.kind}:{name}")):
                names.update(self._listed.get(place, {}).get("policies") or ())
        for name in names:
            stored, listed = self._files["policies.json"], self._listed.get((POLICY, name), {})
            yield from filter(None, (stored.get(name), listed.get("policy")))
