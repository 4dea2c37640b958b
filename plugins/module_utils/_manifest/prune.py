# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pruning: remove buckets, users and other resources that the manifest does not list.

A user goes with its access keys. Other resources that are still in use are kept, and fail the run.

Only the kinds in PRUNABLE are pruned. Server configuration, KMS keys and site replication must be
reset or removed by name.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Callable

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine.canonical import stored_name
from .._engine.dn import comparable
from .._engine.model import Outcome, Wanted, everything_of
from .._engine.plan import want
from .._engine.source import Source
from .._engine.write import observe
from .._resources.bucket.resource import tiers_of
from .._resources.iam import IDENTITIES
from .._resources.policy import BUILT_IN
from .foreign import spoofed
from .manifest import MANIFEST

PRUNABLE = (
    "tiers",
    "policies",
    "users",
    "groups",
    "policy_attachments",
    "service_accounts",
    "buckets",
)
# For each resource type that can be pruned, the types that can use it. A resource that is still in
# use, such as a user's policy, is not pruned.
_NEEDED_BY: Mapping[str, Sequence[str]] = {
    "policies": ("users", "groups", "policy_attachments", "openid", "config"),
    "users": ("service_accounts", "groups", "policy_attachments"),
    "groups": ("policy_attachments",),
    "tiers": ("buckets",),
}
# The one `config` subsystem that can refer to IAM policies. Those policies must not be pruned.
_PLUGIN = "identity_plugin"
# Identifies a resource by type and name, such as ("user", "alice").
Object = tuple[str, str]


@dataclass
class Pruning:
    """Selects the resources to remove because the manifest does not list them.

    kinds: the manifest sections to prune, such as "users".
    empty: sections that may be pruned even if they have no entries in the manifest.
    force: also remove buckets that contain objects.
    keep: names that are never pruned.
    kept: filled by unlisted() with the kind, name and reason of each resource that is unsafe to
    prune, such as a policy in use.
    """

    kinds: Sequence[str]
    empty: Sequence[str] = ()
    force: bool = False
    keep: Container[str] = ()
    kept: list[dict[str, str]] = field(default_factory=list)
    _spoofed: Container[str] = field(default=(), init=False)

    @property
    def failure(self) -> str:
        """The error that names the kept resources, or "" if there are none."""
        named = "; ".join(f"{one['kind']} {one['name']} ({one['reason']})" for one in self.kept)
        return named and (
            f"prune must keep what the manifest does not list: {named}. Add each of them to the "
            "manifest, or remove what needs it"
        )

    def check(self, desired: Iterable[Wanted], session_token: str | None) -> None:
        """Raise NotPossible if pruning could lock out the caller, or remove a whole resource type.

        Removing all resources of a type must be confirmed with prune_empty.
        """
        if self.kinds and session_token:
            raise NotPossible(
                "with a session_token the account that runs this task cannot be identified, so "
                "prune could remove its permissions: use an account with its own access key and "
                "secret key",
                subject="prune",
            )
        held = {wanted.resource.kind for wanted in desired if wanted.present}
        bare = [
            key for key in self.kinds if MANIFEST[key].kind not in held and key not in self.empty
        ]
        if bare:
            raise NotPossible(
                f"the manifest has no {', no '.join(bare)}, so all of them would be removed from "
                "the server: remove the kind from prune, or add it to prune_empty to confirm",
                subject="prune",
            )

    def unlisted(
        self,
        source: Source,
        client: Client,
        outcomes: Sequence[Outcome],
        each: Callable[..., Iterable[Any]],
    ) -> list[Wanted]:
        """Return the resources to prune, each as a desired state with `state: absent`.

        outcomes: the plans for the manifest's objects.
        each: a map() function that runs the reads in parallel.
        """
        own = _own(client, self.kinds)
        self.kept.clear()
        if {"users", "service_accounts"} & set(self.kinds):
            self._spoofed = spoofed(source, self.keep)
        planned = {
            (outcome.wanted.resource.kind, outcome.wanted.name): outcome for outcome in outcomes
        }
        goes = self._candidates(source, planned)
        for candidate in [who for who in goes if _is_own(source, goes[who], own)]:
            reason = "this account runs the task, or owns the service account that runs the task"
            if candidate[0] == "group":
                reason = "the account that runs the task may get its permissions from this group"
            self._keep(goes, candidate, reason)
        failed = {_loosely(who): who[1] for who, outcome in planned.items() if outcome.error}
        for candidate in [who for who in goes if _loosely(who) in failed]:
            name = failed[_loosely(candidate)]
            self._keep(
                goes,
                candidate,
                f"the failed manifest entry {name!r} may refer to this object: the names "
                "differ at most in case or spaces",
            )
        needs = self._needs(source, planned, each)
        # The access keys that nothing protects do not keep their user, but go with it.
        protected = {*planned, *((one["kind"], one["name"]) for one in self.kept)}
        keys = {
            who: needs.pop(who)
            for who in sorted(needs.keys() - protected)
            if who[0] == "service_account" and not self._is_foreign(who)
        }
        while True:
            # Do not prune a resource that a remaining resource needs, such as a user's policy.
            # Repeat, because each resource that is kept can need others.
            needed_by = {
                needed: needy
                for needy in sorted(needs)
                if needy not in goes
                for needed in sorted(needs[needy])
                if needed in goes
            }
            if not needed_by:
                break
            for needed, (kind, name) in needed_by.items():
                self._keep(goes, needed, f"{kind} {name} needs it")
        for key, owners in keys.items():
            if any(owner in goes for owner in owners):
                goes[key] = self._absent("service_accounts", key[1])
        return list(goes.values())

    def _is_foreign(self, who: Object) -> bool:
        kind, name = who
        return name in self.keep and not (kind == "service_account" and name in self._spoofed)

    def _candidates(
        self, source: Source, planned: Mapping[Object, Outcome]
    ) -> dict[Object, Wanted]:
        """Return the resources that exist on the server but not in the manifest.

        Only the types selected for pruning are listed.
        """
        result = {}
        for key in [key for key in MANIFEST if key in self.kinds]:
            for name in _names(source, key, planned):
                wanted = self._absent(key, name)
                candidate = wanted.resource.kind, wanted.name
                built_in = key == "policies" and wanted.name in BUILT_IN
                stays = built_in or self._is_foreign(candidate)
                if candidate not in planned and not stays:
                    result[candidate] = wanted
        return result

    def _needs(
        self,
        source: Source,
        planned: Mapping[Object, Outcome],
        each: Callable[..., Iterable[set[Object]]],
    ) -> dict[Object, set[Object]]:
        """Map each resource to the resources that it needs, such as a user to its policies.

        Reads only the types that matter for this run. For example, pruning tiers reads buckets.
        """
        keys = {needy for key in self.kinds for needy in _NEEDED_BY.get(key, ())}
        asked = [(key, name) for key in keys for name in _all_names(source, key, planned)]
        needs = each(lambda item: _needs(source, item[0], item[1], planned), asked)
        result = {
            (MANIFEST[key].kind, name): {(kind, stored_name(needed)) for kind, needed in found}
            for (key, name), found in zip(asked, needs)
        }
        for who, outcome in planned.items():
            # Do not prune the policies of a manifest user that was converted to an access key for
            # LDAP: every run rebuilds the key's embedded policy from those policies.
            for policy in outcome.wanted.options.get("built_from", ()):
                result.setdefault(who, set()).add(("policy", policy))
        return result

    def _absent(self, key: str, name: str) -> Wanted:
        resource = MANIFEST[key]
        force = key == "groups" or (key == "buckets" and self.force)
        wanted = want(resource, {resource.key: name, "state": "absent", "force": force})
        return replace(wanted, options={**wanted.options, "pruned": True})

    def _keep(self, goes: dict[Object, Wanted], who: Object, reason: str) -> None:
        del goes[who]
        self.kept.append({"kind": who[0], "name": who[1], "reason": reason})


def _loosely(who: Object) -> Object:
    """Normalize a (type, name) pair for comparison: ignore case and surrounding spaces."""
    return who[0], who[1].strip().casefold()


def _own(client: Client, kinds: Sequence[str]) -> set[str]:
    """Return the access key that runs this task and the key's owner, which must not be pruned.

    Returns an empty set if no IAM resources are pruned.
    """
    if not {MANIFEST[key].kind for key in kinds} & IDENTITIES:
        return set()
    answer = client.admin("GET", "accountinfo", attempt="identify the calling account")
    account = answer.json()["AccountName"]
    if "=" in account and "policy_attachments" in kinds:
        raise NotPossible(
            f"the calling account {account} is an LDAP user, and the server does not report which "
            "LDAP groups grant its permissions, so pruning could lock it out: remove "
            "policy_attachments from prune, or use a built-in MinIO account",
            subject="prune",
        )
    return {stored_name(client.access_key), stored_name(account)}


def _is_own(source: Source, wanted: Wanted, own: set[str]) -> bool:
    """Whether the resource is the account that runs this task, or one of that account's groups."""
    if wanted.resource.kind == "group" and own:
        observed = observe(source, everything_of(wanted.resource, wanted.name))
        return observed is not None and bool(own & set(observed.values["members"]))
    return wanted.resource.kind in ("user", "service_account") and wanted.name in own


def _names(source: Source, key: str, planned: Mapping[Object, Outcome]) -> list[str]:
    """List the names of the server's resources of one type, such as all users.

    An LDAP DN that is also in the manifest gets the manifest's spelling.
    """
    resource = MANIFEST[key]
    spelt = {comparable(name): name for kind, name in planned if kind == resource.kind}
    return [spelt.get(comparable(name), name) for name in resource.names(source)]


def _all_names(source: Source, key: str, planned: Mapping[Object, Outcome]) -> list[str]:
    """List the names of all resources of one type that are on the server or in the manifest."""
    resource = MANIFEST[key]
    listed = [_PLUGIN] if key == "config" else _names(source, key, planned)
    there = map(resource.canonical_name, listed)
    return sorted({*there, *(name for kind, name in planned if kind == resource.kind)})


def _needs(source: Source, key: str, name: str, planned: Mapping[Object, Outcome]) -> set[Object]:
    """Return what a resource will need after the run, such as a user's policies."""
    resource = MANIFEST[key]
    outcome = planned.get((resource.kind, name))
    if outcome is not None and not outcome.wanted.present:
        return set()
    observed = observe(source, everything_of(resource, name))
    there = observed.values if observed is not None else {}
    after = outcome.plan.after if outcome is not None else {}
    whole = {**there, **after}
    if key == "service_accounts":
        return {("user", whole.get("user", ""))}
    if key == "buckets":
        return {("tier", tier) for tier in tiers_of(whole.get("lifecycle") or [])}
    if key == "openid":
        return {("policy", policy) for policy in whole.get("role_policy") or []}
    if key == "config":
        settings = {**there.get("settings", {}), **after.get("settings", {})}
        return {("policy", policy) for policy in settings.get("role_policy", "").split(",")}
    attachment = planned.get(("policy_attachment", f"{resource.kind}:{name}"))
    needed = {("policy", policy) for policy in _policies(there, after, attachment)}
    if key == "policy_attachments":
        kind, _colon, holder = name.partition(":")
        return needed | {(kind, holder)}
    # A group's members are protected from pruning only if the manifest lists them under the group.
    # Members that exist only on the server can be pruned.
    named = outcome.wanted.values.get("members") or [] if outcome is not None else []
    return needed | {("user", member) for member in named}


def _policies(
    there: Mapping[str, Any], after: Mapping[str, Any], attachment: Outcome | None
) -> set[str]:
    """Return the policies that a user or group will have after the run.

    attachment: the manifest's policy_attachments entry for the same user or group, if any.
    """
    plans = [after, attachment.plan.after if attachment is not None else {}]
    told = [plan["policies"] for plan in plans if "policies" in plan]
    policies = set().union(*told) if told else set(there.get("policies") or [])
    if attachment is not None and not attachment.wanted.present:
        policies -= set(attachment.wanted.values.get("policies", policies))
    return policies
