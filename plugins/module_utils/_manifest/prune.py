# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the server has and the manifest does not: what of it may go, and what is still needed.

Only kinds whose objects belong to somebody. The server's own configuration, its keys and its links
to other sites are reset or removed by name.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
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
from .._resources.policy import BUILT_IN
from .manifest import IDENTITIES, MANIFEST

PRUNABLE = (
    "tiers",
    "policies",
    "users",
    "groups",
    "policy_attachments",
    "service_accounts",
    "buckets",
)
# For some of them, the kinds whose objects may need one of them.
_NEEDED_BY: Mapping[str, Sequence[str]] = {
    "policies": ("users", "groups", "policy_attachments", "openid", "config"),
    "users": ("service_accounts", "groups", "policy_attachments"),
    "groups": ("policy_attachments",),
    "tiers": ("buckets",),
}
# The only subsystem of config that names policies.
_PLUGIN = "identity_plugin"
# A kind and a name.
Object = tuple[str, str]


@dataclass
class Pruning:
    """What should be removed of the server's objects because the manifest does not hold it.

    kinds: keys of the manifest; empty: those of which it may hold nothing; force: buckets go with
    what is in them; keep: names of what stays. kept is filled with what else stays, as kind, name
    and reason.
    """

    kinds: Sequence[str]
    empty: Sequence[str] = ()
    force: bool = False
    keep: Sequence[str] = ()
    kept: list[dict[str, str]] = field(default_factory=list)

    def check(self, wishes: Iterable[Wanted], session_token: str | None) -> None:
        """Raise NotPossible for what would more likely be a mistake than a wish."""
        if self.kinds and session_token:
            raise NotPossible(
                "with a session_token it cannot be told which account this is, whose own rights "
                "must stay: use an account with keys of its own",
                subject="prune",
            )
        held = {wanted.resource.kind for wanted in wishes if wanted.present}
        bare = [
            key for key in self.kinds if MANIFEST[key].kind not in held and key not in self.empty
        ]
        if bare:
            raise NotPossible(
                f"the manifest holds no {', no '.join(bare)}, so that all of the server's would "
                "go: take it out of prune, or name it in prune_empty, too, if that is what you "
                "want",
                subject="prune",
            )

    def unlisted(
        self,
        source: Source,
        client: Client,
        outcomes: Sequence[Outcome],
        each: Callable[..., Iterable[Any]],
    ) -> list[Wanted]:
        """Wishes for the absence of all that goes.

        outcomes: what is planned for the manifest; each: a map, for reading at the same time.
        """
        own = _own(client, self.kinds)
        self.kept.clear()
        planned = {
            (outcome.wanted.resource.kind, outcome.wanted.name): outcome for outcome in outcomes
        }
        goes = self._candidates(source, planned)
        for candidate in [who for who in goes if _is_own(source, goes[who], own)]:
            reason = "it is the account that runs this, or has that account"
            if candidate[0] == "group":
                reason = "the account that runs this may have its rights from it"
            self._keep(goes, candidate, reason)
        failed = {_loosely(who): who[1] for who, outcome in planned.items() if outcome.error}
        for candidate in [who for who in goes if _loosely(who) in failed]:
            name = failed[_loosely(candidate)]
            self._keep(goes, candidate, f"the manifest's {name!r} has failed, and may mean it")
        needs = self._needs(source, planned, each)
        while True:
            # What stays may need something, which then stays as well, and so on.
            needed_by = {
                needed: needy
                for needy in sorted(needs)
                if needy not in goes
                for needed in needs[needy] & goes.keys()
            }
            if not needed_by:
                return list(goes.values())
            for needed, (kind, name) in needed_by.items():
                self._keep(goes, needed, f"{kind} {name} needs it")

    def _candidates(
        self, source: Source, planned: Mapping[Object, Outcome]
    ) -> dict[Object, Wanted]:
        """What the server has of these kinds and the manifest does not."""
        result = {}
        keep = {*map(comparable, self.keep), *map(stored_name, self.keep)}
        for key in [key for key in MANIFEST if key in self.kinds]:
            for name in _names(source, key, planned):
                wanted = self._absent(key, name)
                candidate = wanted.resource.kind, wanted.name
                built_in = key == "policies" and wanted.name in BUILT_IN
                stays = built_in or comparable(wanted.name) in keep
                if candidate not in planned and not stays:
                    result[candidate] = wanted
        return result

    def _needs(
        self,
        source: Source,
        planned: Mapping[Object, Outcome],
        each: Callable[..., Iterable[set[Object]]],
    ) -> dict[Object, set[Object]]:
        """For each object that may need something of these kinds, what it needs."""
        keys = {needy for key in self.kinds for needy in _NEEDED_BY.get(key, ())}
        asked = [(key, name) for key in keys for name in _all_names(source, key, planned)]
        needs = each(lambda item: _needs(source, item[0], item[1], planned), asked)
        result = {
            (MANIFEST[key].kind, name): {(kind, stored_name(needed)) for kind, needed in found}
            for (key, name), found in zip(asked, needs)
        }
        for who, outcome in planned.items():
            # With LDAP, a user's access key is built from its policies in every run.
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
    """An object without the case of its name and the spaces around it."""
    return who[0], who[1].strip().casefold()


def _own(client: Client, kinds: Sequence[str]) -> set[str]:
    """The access key that this runs with, and the account behind it, where identities may go."""
    if not {MANIFEST[key].kind for key in kinds} & IDENTITIES:
        return set()
    answer = client.admin("GET", "accountinfo", attempt="ask which account this is")
    account = answer.json()["AccountName"]
    if "=" in account and "policy_attachments" in kinds:
        raise NotPossible(
            f"{account} runs this, and the server does not tell which groups of LDAP give it its "
            "rights: leave out policy_attachments, or use an account of the server's own",
            subject="prune",
        )
    return {stored_name(client.access_key), stored_name(account)}


def _is_own(source: Source, wanted: Wanted, own: set[str]) -> bool:
    """Whether the account that runs this is the object, or a member of the group."""
    if wanted.resource.kind == "group" and own:
        observed = observe(source, everything_of(wanted.resource, wanted.name))
        return observed is not None and bool(own & set(observed.values["members"]))
    return wanted.resource.kind in ("user", "service_account") and wanted.name in own


def _names(source: Source, key: str, planned: Mapping[Object, Outcome]) -> list[str]:
    """The names of the server's objects of a kind, spelt as in the manifest where it has them."""
    resource = MANIFEST[key]
    spelt = {comparable(name): name for kind, name in planned if kind == resource.kind}
    return [spelt.get(comparable(name), name) for name in resource.names(source)]


def _all_names(source: Source, key: str, planned: Mapping[Object, Outcome]) -> list[str]:
    """The names of all objects of a kind, on the server and in the manifest."""
    resource = MANIFEST[key]
    listed = [_PLUGIN] if key == "config" else _names(source, key, planned)
    there = map(resource.canonical_name, listed)
    return sorted({*there, *(name for kind, name in planned if kind == resource.kind)})


def _needs(source: Source, key: str, name: str, planned: Mapping[Object, Outcome]) -> set[Object]:
    """What an object will need when the manifest has been applied."""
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
    # Of a group's members the manifest needs only those that it names. Another one just leaves the
    # group.
    named = outcome.wanted.values.get("members") or [] if outcome is not None else []
    return needed | {("user", member) for member in named}


def _policies(
    there: Mapping[str, Any], after: Mapping[str, Any], attachment: Outcome | None
) -> set[str]:
    """The policies that somebody will have. attachment: another entry of the manifest for them."""
    plans = [after, attachment.plan.after if attachment is not None else {}]
    told = [plan["policies"] for plan in plans if "policies" in plan]
    policies = set().union(*told) if told else set(there.get("policies") or [])
    if attachment is not None and not attachment.wanted.present:
        policies -= set(attachment.wanted.values.get("policies", policies))
    return policies
