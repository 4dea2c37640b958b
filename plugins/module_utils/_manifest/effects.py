# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a manifest's changes in the manifest's own terms, the risky ones first."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from .._api.errors import Problem
from .._common.basics import join
from .._engine.lists import removed_entries
from .._engine.model import Outcome
from .._resources.bucket.resource import CANNED, canned
from .grants import LEVELS, OPTION, written_as
from .powers import Rights, administers
from .snapshot import Snapshot

RISKS = DELETION, LOST, PUBLIC, ADMIN = (
    "Deletion",
    "Lost rights",
    "Public access",
    "New administrator",
)
GRANT, CHANGE = "Grant", "Change"
VERBS = {
    "read-only": "read",
    "write-only": "write",
    "read-write": "read and write",
    "append-only": "read and append to",
}
_GENERATED = re.compile("buckets-(user|group)-(.+)")
_HOLDERS = ("user", "group", "policy_attachment")

Effect = tuple[str, str]
Policy = Mapping[str, Any]


def short_diff(outcome: Outcome) -> dict[str, Any]:
    """Show a generated policy as the option `buckets`, unless it was edited manually."""
    diff, written = outcome.diff, _grants(outcome)
    for side, places in zip(("before", "after"), written or ()):
        if diff[side].pop("policy", None):
            diff[side][OPTION] = places
    return diff


def _grants(outcome: Outcome) -> tuple[dict[str, str], dict[str, str]] | None:
    sides = [side.get("policy") for side in (outcome.plan.before, outcome.plan.after)]
    if outcome.wanted.resource.kind == "bucket" or not any(sides):
        return None
    before, after = map(written_as, sides)
    return None if before is None or after is None else (before, after)


class Effects:
    """`source` is None if the cluster is assumed to be empty."""

    def __init__(self, source: Snapshot | None, outcomes: Sequence[Outcome]) -> None:
        self._source, self._outcomes = source, outcomes
        self._files = (source.identities if source else None) or {}

    def listed(self) -> list[dict[str, str]]:
        order = (*RISKS, GRANT, CHANGE)
        found = [effect for one in self._outcomes if one.plan.changed for effect in self._of(one)]
        found.sort(key=lambda effect: order.index(effect[0]))
        return [{"type": kind, "text": text} for kind, text in found]

    def _of(self, outcome: Outcome) -> Iterator[Effect]:
        wanted, before, after = outcome.wanted, outcome.plan.before, outcome.plan.after
        kind = wanted.resource.kind
        subject = f"{kind.replace('_', ' ')} {wanted.name}"
        generated = _GENERATED.fullmatch(wanted.name) if kind == "policy" else None
        if (written := _grants(outcome)) and (generated or wanted.present):
            yield from _of_grants(
                f"{generated[1]} {generated[2]}" if generated else subject, *written
            )
            if generated:
                return
        if not after:
            is_forced = kind == "bucket" and wanted.options.get("force")
            yield DELETION, subject + ", with all its objects" * bool(is_forced)
            return
        if kind == "bucket":
            yield from _of_bucket(
                subject, *(_anonymous(one, wanted.name) for one in (before, after))
            )
        elif before and not written:
            yield from _of_policy(subject, before.get("policy"), after.get("policy"))
        yield from _of_account(outcome, subject)
        try:
            yield from ((ADMIN, text) for text in self._administrators(outcome, subject))
        except Problem as problem:
            yield ADMIN, f"perhaps {subject}, whose permissions cannot be read: {problem}"
        options = [name for name in after if before.get(name) != after[name]]
        yield (
            CHANGE,
            f"{subject} is new" if not before else f"{subject}: {join(options) or 'updated'}",
        )

    @cached_property
    def _policies(self) -> dict[str, Any]:
        """The documents after the run, as far as the account may read them."""
        listed = (one.wanted for one in self._outcomes if one.wanted.resource.kind == "policy")
        own = {wanted.name: wanted.values.get("policy") for wanted in listed}
        return {**self._files.get("policies.json", {}), **own}

    @cached_property
    def _rights(self) -> Rights | None:
        return (
            Rights(self._source, self._files, self._outcomes)
            if self._source and self._files
            else None
        )

    def _administrators(self, outcome: Outcome, subject: str) -> Iterator[str]:
        wanted, before, after = outcome.wanted, outcome.plan.before, outcome.plan.after
        kind = wanted.resource.kind

        def gained(option: str) -> list[str]:
            return [name for name in after.get(option) or () if name not in before.get(option, ())]

        def powerful(names: Sequence[str]) -> list[str]:
            return [n for n in names if n == "consoleAdmin" or administers(self._policies.get(n))]

        if names := powerful(gained("policies") + gained("role_policy")):
            yield f"{subject} gets {join(names)}"
        held = after.get(
            "policies", outcome.observed.values.get("policies") if outcome.observed else ()
        )
        if kind == "group" and gained("members") and (names := powerful(held or ())):
            yield f"{join(gained('members'))} in {subject}, which has {join(names)}"
        # A new policy grants nothing until it is attached.
        if (
            kind == "policy"
            and before
            and administers(after.get("policy")) > administers(before.get("policy"))
        ):
            yield f"everybody with the {subject}"
        if kind == "service_account" and (
            not before or before.get("policy") != after.get("policy")
        ):
            if self._rights:
                is_powerful = any(map(administers, self._rights.of(wanted)))
            else:
                own = wanted.values.get("policy")
                is_powerful = administers(own) if own else not wanted.values.get("user")
            if is_powerful:
                yield subject


def _of_grants(who: str, before: Mapping[str, str], after: Mapping[str, str]) -> Iterator[Effect]:
    for place in sorted(before.keys() | after.keys()):
        old, new = before.get(place), after.get(place)
        if not new:
            yield LOST, f"{who} may no longer {VERBS[before[place]]} {place}"
        elif old and not set(LEVELS[old].objects) <= set(LEVELS[new].objects):
            yield LOST, f"{who} may now only {VERBS[new]} {place}"
        elif old != new:
            yield GRANT, f"{who} may now {VERBS[new]} {place}"


def _of_account(outcome: Outcome, subject: str) -> Iterator[Effect]:
    before, after = outcome.plan.before, outcome.plan.after
    if before.get("status") == "enabled" and after.get("status") == "disabled":
        yield LOST, f"{subject} is disabled"
    if outcome.wanted.resource.kind in _HOLDERS:
        for option, names in removed_entries(outcome.plan).items():
            yield LOST, f"{subject} loses the {option} {join(names)}"


def _of_policy(subject: str, before: Policy | None, after: Policy | None) -> Iterator[Effect]:
    if gone := _added(after, before, "Allow"):
        yield LOST, f"{subject} no longer allows {gone}"
    if denied := _added(before, after, "Deny"):
        yield LOST, f"{subject} now denies {denied}"


def _of_bucket(subject: str, before: Policy | None, after: Policy | None) -> Iterator[Effect]:
    if opened := _added(before, after, "Allow"):
        yield PUBLIC, f"{subject} now allows everybody {opened}"
    if lifted := _added(after, before, "Deny"):
        yield PUBLIC, f"{subject} no longer denies {lifted}"
    yield from _of_policy(subject, before, after)


def _anonymous(values: Mapping[str, Any], bucket: str) -> Policy | None:
    return (
        canned(values["access"], bucket) if values.get("access") in CANNED else values.get("policy")
    )


def _added(before: Policy | None, after: Policy | None, effect: str) -> str:
    """Name the actions and resources that only `after` has, or has with another condition."""

    def rules(policy: Policy | None) -> set[tuple[str, str, str]]:
        return {
            (resource, action, json.dumps([one.get("Condition"), one.get("NotResource")]))
            for one in (policy or {}).get("Statement", ())
            if one["Effect"] == effect
            for action in one.get("Action", ())
            for resource in one.get("Resource") or ["*"]
        }

    actions: dict[str, dict[str, None]] = {}
    for resource, action, _condition in sorted(rules(after) - rules(before)):
        actions.setdefault(resource.removeprefix("arn:aws:s3:::"), {})[action] = None
    return "; ".join(f"{join(names)} on {resource}" for resource, names in actions.items())
