# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the access that a manifest does not grant, and that applying it would leave."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from typing import Any

from .._api.errors import NotPossible, Rejected
from .._engine.dn import comparable
from .._engine.model import Outcome, everything_of
from .._engine.source import Source
from .._engine.write import observe
from .._resources.iam import FROM_LDAP
from .manifest import MANIFEST


class Unlisted:
    """keep: names of the accounts and policies that other tasks manage."""

    def __init__(self, source: Source, outcomes: Sequence[Outcome], keep: Container[str]) -> None:
        self._source, self._keep = source, keep
        self._planned = {
            (outcome.wanted.resource.kind, comparable(outcome.wanted.name)): outcome
            for outcome in outcomes
            if outcome.wanted.present or not outcome.error
        }
        self._granted = {name for one in outcomes for name in _listed(one, "policies")}

    def __iter__(self) -> Iterator[dict[str, str]]:
        accounts = ("users", "groups", "service_accounts", "policy_attachments")
        looks = {
            **dict.fromkeys(accounts, self._account),
            "policies": self._policy,
            "buckets": self._bucket,
        }
        for key, look in looks.items():
            resource = MANIFEST[key]
            try:
                for name in resource.names(self._source):
                    outcome = self._planned.get((resource.kind, comparable(name)))
                    # An attachment with `state: absent` can leave other policies attached.
                    goes = outcome and not outcome.wanted.present and key != "policy_attachments"
                    if not goes and (access := look(key, name, outcome)):
                        yield {"kind": resource.kind, "name": name, "access": access}
            except Rejected as error:
                if error.status != 403:
                    raise
                yield {"kind": resource.kind, "name": "*", "access": f"unknown: {error}"}

    def _account(self, key: str, name: str, outcome: Outcome | None) -> str:
        resource = MANIFEST[key]
        try:
            observed = observe(self._source, everything_of(resource, name))
        except NotPossible as problem:
            if problem.reason != FROM_LDAP:
                raise
            return ""  # It is among the attachments.
        if observed is None:
            return ""
        there: Mapping[str, Any] = {**observed.values, **(outcome.plan.after if outcome else {})}
        attachment = self._planned.get(("policy_attachment", comparable(f"{resource.kind}:{name}")))
        known = self._keep if name in self._keep else ()
        said = []
        if not outcome and not known:
            said.append(f"a key of {there['user']}" if there.get("user") else "exists")
        for option in ("policies", "members"):
            granted = {*_listed(outcome, option), *_listed(attachment, option)}
            held = {one for one in there.get(option) or () if one not in known}
            if extra := sorted(held - granted):
                said.append(f"{option}: {', '.join(extra)}")
        return "; ".join(said)

    def _policy(self, key: str, name: str, outcome: Outcome | None) -> str:
        if outcome or name not in self._granted or name in self._keep:
            return ""
        observed = observe(self._source, everything_of(MANIFEST[key], name))
        own = observed and MANIFEST[key].describe(name, observed)
        return "the manifest attaches it, but does not define its statements" if own else ""

    def _bucket(self, key: str, name: str, outcome: Outcome | None) -> str:
        if outcome and {"access", "policy"} & outcome.wanted.values.keys():
            return ""
        observed = observe(self._source, everything_of(MANIFEST[key], name))
        statements = observed.values["policy"].get("Statement", ()) if observed else ()
        if observed and any(statement["Effect"] == "Allow" for statement in statements):
            return f"anonymous access: {observed.values['access']}"
        return ""


def _listed(outcome: Outcome | None, option: str) -> Sequence[str]:
    return (outcome.wanted.values.get(option) or ()) if outcome and outcome.wanted.present else ()
