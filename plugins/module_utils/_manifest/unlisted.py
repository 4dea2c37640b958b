# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the access that a manifest does not grant, and that applying it would leave."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from .._api.errors import NotPossible, Rejected
from .._engine.dn import comparable
from .._engine.model import Outcome, everything_of
from .._engine.source import Source
from .._engine.write import observe
from .._resources.iam import FROM_LDAP
from .grants import granted_by
from .manifest import MANIFEST

# Stands for mc's name of the cluster in a command.
ALIAS = "\0"
_ACCOUNTS = ("users", "groups", "service_accounts", "policy_attachments")
Command = Sequence[str]
# A description of access, and the commands that remove it.
Access = tuple[str, Sequence[Command]]
_NONE: Access = "", ()


@dataclass(frozen=True)
class Finding:
    """commands: the arguments with which mc removes the access."""

    kind: str
    name: str
    access: str
    commands: Sequence[Command] = ()

    def described(self) -> dict[str, str]:
        return {"kind": self.kind, "name": self.name, "access": self.access}


class Unlisted:
    """keep: names of the accounts and policies that other tasks manage.
    spoofed: the access keys among them that another user owns."""

    def __init__(
        self,
        source: Source,
        outcomes: Sequence[Outcome],
        keep: Container[str],
        spoofed: Container[str] = (),
    ) -> None:
        self._source, self._keep, self._spoofed = source, keep, spoofed
        self._planned = {
            (outcome.wanted.resource.kind, comparable(outcome.wanted.name)): outcome
            for outcome in outcomes
            if outcome.wanted.present or not outcome.error
        }
        self._granted = {name for one in outcomes for name in _listed(one, "policies")}

    def findings(
        self, keys: Sequence[str] = (*_ACCOUNTS, "policies", "buckets")
    ) -> Iterator[Finding]:
        looks = {
            **dict.fromkeys(_ACCOUNTS, self._account),
            "policies": self._policy,
            "buckets": self._bucket,
        }
        for key in keys:
            resource = MANIFEST[key]
            try:
                for name in resource.names(self._source):
                    outcome = self._planned.get((resource.kind, comparable(name)))
                    # An attachment with `state: absent` can leave other policies attached.
                    goes = outcome and not outcome.wanted.present and key != "policy_attachments"
                    access, commands = _NONE if goes else looks[key](key, name, outcome)
                    if access:
                        yield Finding(resource.kind, name, access, commands)
            except Rejected as error:
                if error.status != 403:
                    raise
                yield Finding(resource.kind, "*", f"unknown: {error}")

    def _account(self, key: str, name: str, outcome: Outcome | None) -> Access:
        resource = MANIFEST[key]
        try:
            observed = observe(self._source, everything_of(resource, name))
        except NotPossible as problem:
            if problem.reason != FROM_LDAP:
                raise
            return _NONE  # It is among the attachments.
        if observed is None:
            return _NONE
        there: Mapping[str, Any] = {**observed.values, **(outcome.plan.after if outcome else {})}
        attachment = self._planned.get(("policy_attachment", comparable(f"{resource.kind}:{name}")))
        is_spoofed = key == "service_accounts" and name in self._spoofed
        known = self._keep if name in self._keep and not is_spoofed else ()
        said, extras = [], {}
        if not outcome and not known:
            said.append(f"a key of {there['user']}" if there.get("user") else "exists")
        for option in ("policies", "members"):
            granted = {*_listed(outcome, option), *_listed(attachment, option)}
            held = {one for one in there.get(option) or () if one not in known}
            if extra := sorted(held - granted):
                said.append(f"{option}: {', '.join(extra)}")
                extras[option] = extra
        return "; ".join(said), list(_removals(resource.kind, name, extras, whole=not outcome))

    def _policy(self, key: str, name: str, outcome: Outcome | None) -> Access:
        if outcome and "join" in outcome.wanted.options and not outcome.error:
            listed = granted_by(outcome.wanted.values["policy"])
            held = granted_by(outcome.plan.after["policy"])
            others = [f"{place}: {held[place]}" for place in sorted(held.keys() - listed.keys())]
            return f"buckets: {', '.join(others)}" * bool(others), ()
        if outcome or name not in self._granted or name in self._keep:
            return _NONE
        observed = observe(self._source, everything_of(MANIFEST[key], name))
        own = observed and MANIFEST[key].describe(name, observed)
        return "the manifest attaches it, but does not define its statements" * bool(own), ()

    def _bucket(self, key: str, name: str, outcome: Outcome | None) -> Access:
        if outcome and {"access", "policy"} & outcome.wanted.values.keys():
            return _NONE
        observed = observe(self._source, everything_of(MANIFEST[key], name))
        statements = observed.values["policy"].get("Statement", ()) if observed else ()
        if observed and any(statement["Effect"] == "Allow" for statement in statements):
            command = ("anonymous", "set", "none", f"{ALIAS}/{name}")
            return f"anonymous access: {observed.values['access']}", [command]
        return _NONE


def _listed(outcome: Outcome | None, option: str) -> Sequence[str]:
    return (outcome.wanted.values.get(option) or ()) if outcome and outcome.wanted.present else ()


def _removals(
    kind: str, name: str, extras: Mapping[str, Sequence[str]], whole: bool
) -> Iterator[Command]:
    """extras: the unlisted policies and members. whole: whether the object itself is unlisted."""
    policies = extras.get("policies")
    if kind == "service_account":
        yield from [("admin", "user", "svcacct", "rm", "--", ALIAS, name)] * whole
    elif kind == "policy_attachment":
        holder, _colon, dn = name.removeprefix("ldap_").partition(":")
        if policies:
            yield ("idp", "ldap", "policy", "detach", f"--{holder}={dn}", "--", ALIAS, *policies)
    elif kind == "user" and whole:
        yield ("admin", "user", "rm", "--", ALIAS, name)
    else:
        if members := extras.get("members"):
            yield ("admin", "group", "rm", "--", ALIAS, name, *members)
        if whole:
            yield ("admin", "group", "rm", "--", ALIAS, name)
        elif policies:
            yield ("admin", "policy", "detach", f"--{kind}={name}", "--", ALIAS, *policies)
