# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a Deny before the rights that it limits, and withhold these rights if it fails."""

from __future__ import annotations

import contextlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._api.errors import NotPossible, Problem
from .._common import denies
from .._engine.model import Outcome, Plan, everything_of, existing
from .._engine.plan import plan
from .._engine.resource import Resource
from .._engine.source import Source
from .._engine.write import observe
from .._resources.bucket.resource import BUCKET
from .._resources.group import GROUP
from .._resources.iam import BEYOND
from .._resources.policy import POLICY
from .._resources.policy_attachment import POLICY_ATTACHMENT
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from .grants import NO_BUCKETS

_HOLDERS = (USER, GROUP, POLICY_ATTACHMENT)
# No user has these names. MinIO does not tell who is in an LDAP group, so all its users are one.
_EVERYBODY, _DIRECTORY = ",everybody", ",directory"


class Denials:
    """Reorders the writes of planned outcomes.

    A prerequisite is a change without which a Deny does not bind a user: a policy, its attachment,
    a membership or a bucket policy.
    """

    def __init__(self, source: Source, outcomes: Sequence[Outcome]) -> None:
        self._source = source
        self._planned = {(one.wanted.resource, one.wanted.name): one for one in outcomes}
        self._denying: dict[str, bool] = {}
        self._listed: dict[str, list[str]] | None = None
        # Outcomes by id: those that have had their turn, and those that will not get it.
        self._written: set[int] = set()
        self._held: set[int] = set()
        changing = (one for one in outcomes if one.plan.changed or one.error)
        self._prerequisites = [
            (one, self._users(one)) for one in changing if self._is_prerequisite(one)
        ]
        # Each waiting change, with its first plan, and the part of it that grants nothing.
        self._waiting: list[tuple[Outcome, Plan, Outcome | None]] = []

    def first(self, due: Iterable[Outcome]) -> list[Outcome]:
        """Return what to write now of these changes. Their new rights may have to wait."""
        prerequisites = {id(prerequisite) for prerequisite, _users in self._prerequisites}
        now = []
        for outcome in due:
            # Prerequisites wait only for a failed one. A user's own
            # policies arrive together, so it can wait.
            leads = id(outcome) in prerequisites and outcome.wanted.resource is not USER
            if self._prerequisites and self._grants(outcome) and self._missing(outcome, not leads):
                part = self._without_grants(outcome)
                self._waiting.append((outcome, outcome.plan, part))
                now += [part] if part and part.plan.changed else []
            else:
                now.append(outcome)
        self._written.update(map(id, now))
        return now

    def rest(self, leading: bool) -> list[Outcome]:
        """Return the waiting changes whose Deny is in place now, or arrives with them.

        leading: only the prerequisites among them, or only the others.
        """
        for outcome, _plan, part in self._waiting:
            if part and part.error:
                outcome.plan, outcome.error = part.plan, part.error
        free = [outcome for outcome, _plan, _part in self._waiting if not outcome.error]
        # A prerequisite that goes on waiting keeps others waiting.
        while held := {id(outcome) for outcome in free if self._missing(outcome, False)}:
            self._held |= held
            free = [outcome for outcome in free if id(outcome) not in held]
        prerequisites = {id(prerequisite) for prerequisite, _users in self._prerequisites}
        free = [outcome for outcome in free if (id(outcome) in prerequisites) is leading]
        self._written.update(map(id, free))
        return free

    def report(self) -> None:
        """Give each change that has waited its whole diff, or an error if it still waits."""
        for outcome, first, part in self._waiting:
            if id(outcome) in self._written:
                outcome.plan = replace(outcome.plan, before=first.before)
            elif not outcome.error:
                outcome.plan = part.plan if part else Plan(first.before, first.before)
                outcome.error = NotPossible(
                    "its new rights are withheld, because the Deny of "
                    f"{', '.join(self._missing(outcome, False))} is not in place",
                    subject=outcome.wanted.subject,
                )

    def _missing(self, outcome: Outcome, unwritten: bool) -> list[str]:
        """Name the other failed prerequisites that bind a user whom this change affects.

        unwritten: also name those whose turn has not come.
        """
        others = [
            (prerequisite, bound)
            for prerequisite, bound in self._prerequisites
            if prerequisite is not outcome
            if prerequisite.error
            or id(prerequisite) in self._held
            or (unwritten and id(prerequisite) not in self._written)
        ]
        users = self._users(outcome) if others else set()
        return [
            prerequisite.wanted.subject
            for prerequisite, bound in others
            if users and (_EVERYBODY in bound or not bound.isdisjoint(users))
        ]

    def _is_prerequisite(self, outcome: Outcome) -> bool:
        wanted, before = outcome.wanted, _before(outcome)
        if not wanted.present:
            return False
        if wanted.resource in (POLICY, BUCKET):
            find = denies.binding if wanted.resource is BUCKET else _denials
            there = find(before.get("policy") or {})
            return any(one not in there for one in find(wanted.values.get("policy") or {}))
        if wanted.resource not in _HOLDERS:
            return False
        names = _added(wanted.values, before, "policies")
        if _added(wanted.values, before, "members"):
            attachment = self._planned.get((POLICY_ATTACHMENT, f"group:{wanted.name}"))
            names += before.get("policies", ())
            names += attachment.wanted.values.get("policies", ()) if attachment else ()
        return any(map(self._denies, names))

    def _grants(self, outcome: Outcome) -> bool:
        resource, before, after = outcome.wanted.resource, _before(outcome), outcome.plan.after
        if not outcome.wanted.present:
            return resource in (GROUP, POLICY_ATTACHMENT) and any(
                map(self._denies, before.get("policies", ()))
            )
        if resource in (POLICY, SERVICE_ACCOUNT):
            # A new policy has no holder yet, and a new key has no more rights than its user.
            return bool(before) and (outcome.plan.changes("policy") or _enables(outcome))
        if resource not in _HOLDERS:
            return False
        safe = self._safe(outcome)
        return _enables(outcome) or any(safe[name] != after[name] for name in safe)

    def _safe(self, outcome: Outcome) -> dict[str, list[str]]:
        """Return the planned lists without new entries, and with those that bring a Deny."""
        before, after = _before(outcome), outcome.plan.after
        policies = before.get("policies", ())
        safe = {}
        if "policies" in after:
            safe["policies"] = [
                name for name in policies if name in after["policies"] or self._denies(name)
            ]
        if "members" in after:
            binds = any(map(self._denies, policies))
            members = before.get("members", ())
            safe["members"] = [name for name in members if name in after["members"] or binds]
        return safe

    def _without_grants(self, outcome: Outcome) -> Outcome | None:
        """Keep the rest of a change, such as a new secret key or a revocation."""
        wanted = outcome.wanted
        if wanted.resource is POLICY or not wanted.present:
            return None
        waiting = {"policy", "guard", *(["status"] if _enables(outcome) else [])}
        values = {name: value for name, value in wanted.values.items() if name not in waiting}
        options = {name: value for name, value in wanted.options.items() if name != "join"}
        part = replace(wanted, values={**values, **self._safe(outcome)}, options=options)
        return Outcome(part, plan(part, outcome.observed), observed=outcome.observed)

    def _denies(self, policy: str) -> bool:
        if policy not in self._denying:
            planned = self._planned.get((POLICY, policy))
            document = planned.wanted.values.get("policy") if planned else None
            document = document or self._stored(POLICY, policy).get("policy")
            self._denying[policy] = bool(_denials(document or {}))
        return self._denying[policy]

    def _stored(self, resource: Resource, name: str) -> Mapping[str, Any]:
        with contextlib.suppress(Problem):
            if observed := observe(self._source, everything_of(resource, name)):
                return observed.values
        return {}

    def _users(self, outcome: Outcome) -> set[str]:
        """Return the users whose rights an object affects, before or after the run."""
        wanted = outcome.wanted
        if wanted.resource is BUCKET:
            return {_EVERYBODY}
        if wanted.resource is SERVICE_ACCOUNT:
            user = _before(outcome).get("user", "")
            return {_DIRECTORY if "=" in user else user}
        if wanted.resource is not POLICY:
            return self._of_holder(_holder(outcome))
        holders = set(self._holders().get(wanted.name, ()))
        if existing(outcome.observed) or outcome.error:
            try:
                holders.update(POLICY.holders(self._source, wanted))
            except Problem:
                return {_EVERYBODY}
        return {user for holder in holders for user in self._of_holder(holder)}

    def _holders(self) -> Mapping[str, Sequence[str]]:
        """Map each policy to the accounts that the manifest gives it to."""
        if self._listed is None:
            self._listed = {}
            for outcome in self._planned.values():
                if outcome.wanted.resource in _HOLDERS:
                    for name in outcome.wanted.values.get("policies", ()):
                        self._listed.setdefault(name, []).append(_holder(outcome))
        return self._listed

    def _of_holder(self, holder: str) -> set[str]:
        kind, _colon, name = holder.partition(":")
        if kind != "group":
            return {name if kind == "user" else _DIRECTORY}
        planned = self._planned.get((GROUP, name))
        there = _before(planned) if planned else self._stored(GROUP, name)
        listed = planned.wanted.values.get("members", ()) if planned else ()
        return {*there.get("members", ()), *listed}


def _before(outcome: Outcome) -> Mapping[str, Any]:
    observed = existing(outcome.observed)
    return observed.values if observed else {}


def _added(values: Mapping[str, Any], before: Mapping[str, Any], name: str) -> list[str]:
    return sorted(set(values.get(name, ())).difference(before.get(name, ())))


def _enables(outcome: Outcome) -> bool:
    was_disabled = _before(outcome).get("status") == "disabled"
    return was_disabled and outcome.plan.after.get("status") == "enabled"


def _holder(outcome: Outcome) -> str:
    kind, name = outcome.wanted.resource.kind, outcome.wanted.name
    return name if outcome.wanted.resource is POLICY_ATTACHMENT else f"{kind}:{name}"


def _denials(document: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the Deny statements of an IAM policy, but not the collection's own."""
    return [
        one
        for one in document.get("Statement", ())
        if one["Effect"] == "Deny" and one != BEYOND and one.get("Sid") != NO_BUCKETS["Sid"]
    ]
