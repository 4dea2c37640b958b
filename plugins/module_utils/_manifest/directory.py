# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate and adapt a manifest for servers that use LDAP or Keycloak for SSO.

With LDAP, MinIO has no built-in users. So each user in the manifest (typically an application)
becomes an access key of the administrator, with the user's name, secret key and permissions.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from .._api.errors import NotPossible, Problem, Rejected
from .._engine import canonical, dn
from .._engine.lists import is_whole
from .._engine.model import Outcome, Plan, Wanted, everything_of
from .._engine.plan import plan, want
from .._engine.resource import Resource
from .._engine.source import Source
from .._engine.write import observe
from .._resources.account import differs
from .._resources.group import GROUP
from .._resources.iam import BEYOND, guarded, look_up, unguarded
from .._resources.identity import LDAP, OPENID
from .._resources.policy import POLICY
from .._resources.policy_attachment import POLICY_ATTACHMENT
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from . import shared_keys
from .shared_keys import NOTHING

# IAM policy variables that hold the user's name. For a request with an access key, MinIO fills in
# the name of the key's owner.
_NAME_KEYS = ("aws:username", "aws:userid", "ldap:username")
_TYPE_KEY = "aws:principaltype"
_BASES = {"ldap_user": "user_dn_search_base_dn", "ldap_group": "group_search_base_dn"}
_INSTEAD = "remove the service account, and add a user in its place"
_DELETED = (
    "with the OpenID setting `vendor: keycloak` the server deletes user {user}, because it has the "
    "service_account {account}: " + _INSTEAD
)
Statements = list[Mapping[str, Any]]


def _enables(wanted: Wanted) -> bool:
    return wanted.resource is LDAP and wanted.present and wanted.values.get("enabled", True)


def _purges(openid: Mapping[str, Any]) -> bool:
    """Whether these OpenID settings make MinIO delete users that Keycloak does not know.

    MinIO checks each user that owns an access key against Keycloak, even a built-in MinIO user.
    """
    return bool(
        openid.get("vendor") and openid.get("enabled", True) and not openid.get("role_policy")
    )


def contradictions(desired: Sequence[Wanted]) -> list[str]:
    """Return an error for each manifest entry that conflicts with the manifest's LDAP or OpenID.

    Sends no requests.
    """
    present = [wanted for wanted in desired if wanted.present]
    users = {wanted.name for wanted in present if wanted.resource is USER}
    problems = _spelt_twice(desired) + _harmed_by_lookup(present, users)
    ldap = next(filter(_enables, desired), None)
    if ldap is None:
        return problems
    policies = _policies(desired)
    for wanted in present:
        remedy = None
        if wanted.resource is USER:
            # Substitute a dummy for a missing secret key. This validation also runs in the
            # preflight checks, before secret keys are derived from the master secret.
            known = replace(wanted, secret=wanted.secret or "a derived secret")
            problems += _unfit(known, policies, lambda _name: [])
        elif wanted.resource is POLICY_ATTACHMENT and wanted.name.startswith("ldap_"):
            problems += _out_of_reach(wanted, ldap)
        elif wanted.resource in (GROUP, POLICY_ATTACHMENT):
            remedy = (
                "list the policies under each user in the manifest, or attach the policies to an "
                "LDAP group (entity ldap_group:DN)"
            )
        elif wanted.resource is SERVICE_ACCOUNT and wanted.values.get("user") in users:
            remedy = (
                "list the service account under users in the manifest, because with LDAP the "
                "manifest's users are themselves created as access keys"
            )
        if remedy:
            problems.append(f"{wanted.subject}: not supported with ldap: {remedy}")
    return problems


def _harmed_by_lookup(present: Sequence[Wanted], users: Collection[str]) -> list[str]:
    """Return errors for Keycloak settings that make MinIO delete users or crash.

    Both happen when MinIO looks up its users in Keycloak, which it does every hour.
    """
    providers = [
        wanted
        for wanted in present
        if wanted.resource is OPENID and wanted.values.get("enabled", True)
    ]
    problems = [
        f"{provider.subject}: " + _DELETED.format(account=wanted.name, user=wanted.values["user"])
        for provider in providers
        if _purges(provider.values)
        for wanted in present
        if wanted.resource is SERVICE_ACCOUNT and wanted.values.get("user") in users
    ]
    others = [provider.name for provider in providers if not provider.values.get("vendor")]
    if 0 < len(others) < len(providers):
        problems.append(
            f"openid {', '.join(others)}: the server crashes when only some providers have "
            "`vendor: keycloak`; set it for all of them, or for none"
        )
    return problems


def _spelt_twice(desired: Sequence[Wanted]) -> list[str]:
    """Return errors for policy attachments that spell the same LDAP DN in two ways.

    Only pairs in which one entry would detach the other's policies are errors.
    """
    problems = []
    seen: dict[str, Wanted] = {}
    for wanted in (wanted for wanted in desired if wanted.resource is POLICY_ATTACHMENT):
        first = seen.setdefault(dn.comparable(wanted.name), wanted)
        detaches = any(
            not one.present or is_whole(one.options, "authoritative") for one in (first, wanted)
        )
        if first.name != wanted.name and detaches:
            problems.append(
                f"{wanted.subject}: same DN as {first.name}, spelled differently: merge the two "
                "entries in the manifest"
            )
    return problems


def _out_of_reach(attachment: Wanted, ldap: Wanted) -> list[str]:
    """Return an error if a policy is attached to a DN outside the configured LDAP search bases.

    The server would only report that the user or group does not exist.
    """
    kind, _colon, name = attachment.name.partition(":")
    bases = ldap.values.get(_BASES[kind])
    # Skip the check if a search base is not a valid DN: the server reports that error.
    with contextlib.suppress(NotPossible):
        if bases and not dn.is_below(name, bases):
            return [
                f"{attachment.subject}: it is not below {_BASES[kind]} ({'; '.join(bases)}): "
                "correct the DN, or add a base DN to that LDAP setting"
            ]
    return []


# -- users as access keys --------------------------------------------------------------------------


def translate(source: Source, outcomes: Iterable[Outcome]) -> None:
    """With LDAP, MinIO has no built-in users: convert the manifest's users to access keys.

    The keys belong to the account that runs the task. Without LDAP, nothing changes.
    """
    outcomes = list(outcomes)
    users = [outcome for outcome in outcomes if outcome.wanted.resource is USER]
    if not users or not _has_directory(source):
        return
    answer = source.admin("GET", "accountinfo", attempt="identify the calling account")
    owner = answer.json()["AccountName"]
    policies = _policies(_with_others(source, outcome.wanted) for outcome in outcomes)
    for outcome in users:
        try:
            outcome.wanted = _access_key(outcome.wanted, owner, policies, partial(_stored, source))
        except Problem as problem:
            problem.subject = outcome.wanted.subject
            outcome.error = problem


def _with_others(source: Source, wanted: Wanted) -> Wanted:
    """Give a shared policy the grants that it will have."""
    if wanted.resource is not POLICY or "join" not in wanted.options:
        return wanted
    return replace(wanted, values=POLICY.complete(wanted, observe(source, wanted)))


def _has_directory(source: Source) -> bool:
    try:
        source.admin("GET", "idp/ldap/policy-entities", decrypted=True, attempt="read the accounts")
    except Rejected as error:
        if error.code == "XMinioIAMActionNotAllowed":
            return False
        raise
    return True


def _policies(desired: Iterable[Wanted]) -> dict[str, Statements]:
    """Map each policy in the manifest to its statements.

    They include the Deny statements that this collection adds against known vulnerabilities.
    """
    return {
        wanted.name: guarded({"guard": True, **wanted.values})["Statement"]
        for wanted in desired
        if wanted.resource is POLICY and wanted.present and wanted.values.get("policy")
    }


def _stored(source: Source, name: str) -> Statements:
    """Read the statements of a policy that is on the server but not in the manifest."""
    query = {"name": name, "v": "2"}
    answer = look_up(source, "info-canned-policy", query, ["XMinioAdminNoSuchPolicy"])
    if answer is None:
        raise NotPossible(f"policy {name} does not exist", attempt="resolve a reference")
    # Append the Deny statement (BEYOND) for object keys such as ../other/key, through which a bulk
    # delete could reach another bucket.
    return [*canonical.policy(answer["Policy"], principals=False)["Statement"], BEYOND]


def _access_key(
    wanted: Wanted,
    owner: str,
    policies: Mapping[str, Statements],
    stored: Callable[[str], Statements],
) -> Wanted:
    """Convert a manifest user to an access key with the same name, secret key and permissions.

    stored: reads a policy from the server if it is not in `policies`.
    """
    entry: dict[str, Any] = {"access_key": wanted.name, "secret_key": wanted.secret}
    if not wanted.present:
        key = want(SERVICE_ACCOUNT, {**entry, "state": "absent"})
        return replace(key, options={**key.options, "built_from": ()})
    names = wanted.values.get("policies", ())
    shared = "policies" not in wanted.values or not is_whole(
        wanted.options, "policies_authoritative"
    )
    statements = [
        _personal(shared_keys.marked(statement, name) if shared else statement, wanted.name, name)
        for name in names
        for statement in policies.get(name) or stored(name)
    ]
    document = canonical.policy({"Statement": statements or [NOTHING, BEYOND]}, principals=False)
    key = want(
        SERVICE_ACCOUNT,
        {
            **entry,
            **unguarded(document),
            "user": owner,
            "status": wanted.values.get("status"),
            "update_secret": wanted.options.get("update_secret"),
        },
    )
    options = {**key.options, "built_from": names}
    if shared:
        earlier = [one for name in names for one in _as_stored(stored, name, wanted.name)]
        options["join"] = partial(shared_keys.joined, names, earlier)
    return replace(key, options=options)


def _as_stored(stored: Callable[[str], Statements], policy: str, user: str) -> Statements:
    """Return what a policy has given a user until now. A new one has given nothing."""
    with contextlib.suppress(NotPossible):
        return [_personal(statement, user, policy) for statement in stored(policy)]
    return []


def _personal(statement: Mapping[str, Any], user: str, policy: str) -> dict[str, Any]:
    """Replace policy variables such as ${aws:username} with their values for this user."""
    known = {**dict.fromkeys(_NAME_KEYS, user), _TYPE_KEY: "User"}
    for tests in statement.get("Condition", {}).values():
        for key in sorted(known.keys() & tests.keys()):
            raise NotPossible(
                f"policy {policy} has a condition on {key}, but with LDAP the user becomes an "
                "access key, so the condition would test the key's owner: give the user a policy "
                "without this condition"
            )

    def filled(value: Any) -> Any:
        if isinstance(value, Mapping):
            return {name: filled(item) for name, item in value.items()}
        if isinstance(value, list):
            return [filled(item) for item in value]
        for key, content in known.items():
            value = value.replace(f"${{{key}}}", content)
        return value

    return dict(filled(statement))


def _unfit(
    user: Wanted, policies: Mapping[str, Statements], stored: Callable[[str], Statements]
) -> list[str]:
    """Return an error if the user cannot be converted to an access key, which LDAP requires."""
    try:
        if user.secret is None:
            raise NotPossible("an access key requires a secret_key")
        plan(_access_key(user, "", policies, stored), None)
    except NotPossible as problem:
        return [f"{user.subject}: with ldap it becomes an access key, and {problem.reason}"]
    return []


# -- switching SSO on ------------------------------------------------------------------------------


def guard_switch(source: Source, outcomes: Sequence[Outcome], keep: Container[str]) -> None:
    """Fail the step that enables LDAP or Keycloak if an existing account would lose access.

    outcomes: the planned changes, including pruning. keep: accounts that other tasks manage.
    """
    for outcome in (outcome for outcome in outcomes if outcome.wanted.resource in (LDAP, OPENID)):
        before, losses = outcome.plan.before, []
        there = outcome.observed.values if outcome.observed else {}
        try:
            if not outcome.error and _enables(outcome.wanted) and not _has_directory(source):
                losses = list(_losses(source, outcomes, keep))
            elif _purges({**there, **outcome.plan.after}) and not _purges(there):
                losses = [] if _has_directory(source) else list(_deletions(source, outcomes))
            if losses:
                raise NotPossible("; ".join(losses), attempt="switch it on")
        except Problem as problem:
            problem.subject = outcome.wanted.subject
            outcome.plan, outcome.error = Plan(before, before), problem


def _losses(source: Source, outcomes: Sequence[Outcome], keep: Container[str]) -> Iterator[str]:
    """Yield an error, with the fix, for each account that would lose access under LDAP."""
    planned = {(outcome.wanted.resource, outcome.wanted.name): outcome for outcome in outcomes}
    policies = _policies(outcome.wanted for outcome in outcomes)
    users = _working(source, outcomes, USER)
    for name in sorted(name for name in users if name not in keep):
        if (USER, name) not in planned:
            yield (
                f"user {name} would be locked out by enabling LDAP: add the user to the manifest, "
                "or disable or remove the user"
            )
    for outcome in outcomes:
        user = outcome.wanted
        if user.resource is USER and user.present:
            yield from _unfit(user, policies, partial(_stored, source))
        if user.resource is not USER or user.name not in users:
            continue
        lost = sorted({*users[user.name]["policies"]} - {*user.values.get("policies", ())})
        if lost:
            yield (
                f"{user.subject} would lose {', '.join(lost)} when LDAP is enabled: list each lost "
                "policy under the user in the manifest"
            )
        asking = replace(user, options={"update_secret": "when_different"})
        if not outcome.plan.send_secret and differs(source, asking, {}):
            yield (
                f"{user.subject} would get another secret key when LDAP is enabled: set secret_key "
                "to the user's current secret key"
            )
    for name, group in _working(source, outcomes, GROUP).items():
        for member in (member for member in group["members"] if member in users):
            held = planned[USER, member].wanted.values if (USER, member) in planned else group
            lost = sorted({*group["policies"]} - {*held.get("policies", ())})
            if lost:
                yield (
                    f"user {member} would lose {', '.join(lost)}, from group {name}, when LDAP is "
                    "enabled: list each lost policy under the user in the manifest"
                )
    for name, owner in _owned(source, outcomes, users).items():
        yield (
            f"service_account {name} of user {owner} would stop working when LDAP is enabled: "
            f"{_INSTEAD}"
        )


def _deletions(source: Source, outcomes: Sequence[Outcome]) -> Iterator[str]:
    """Yield an error for each built-in user that MinIO would delete once Keycloak is enabled."""
    for name, owner in _owned(source, outcomes, _remaining(source, outcomes, USER)).items():
        yield _DELETED.format(account=name, user=owner)


def _remaining(
    source: Source, outcomes: Sequence[Outcome], resource: Resource
) -> dict[str, Mapping[str, Any]]:
    """Return the existing resources of one type, such as users, that this run does not remove.

    Each name maps to the settings that the resource will have after the run.
    """
    planned = {item.wanted.name: item for item in outcomes if item.wanted.resource is resource}
    found: dict[str, Mapping[str, Any]] = {}
    for name in resource.names(source):
        observed, outcome = observe(source, everything_of(resource, name)), planned.get(name)
        if observed and (outcome is None or outcome.wanted.present):
            found[name] = {**observed.values, **(outcome.plan.after if outcome else {})}
    return found


def _working(
    source: Source, outcomes: Sequence[Outcome], resource: Resource
) -> dict[str, Mapping[str, Any]]:
    remaining = _remaining(source, outcomes, resource)
    return {name: values for name, values in remaining.items() if values["status"] == "enabled"}


def _owned(source: Source, outcomes: Sequence[Outcome], users: Collection[str]) -> dict[str, str]:
    """Map each service account of these users to the user who owns it."""
    accounts = _remaining(source, outcomes, SERVICE_ACCOUNT)
    return {name: values["user"] for name, values in accounts.items() if values["user"] in users}


def postpone(outcomes: Sequence[Outcome]) -> None:
    """Turn errors into restart_needed if LDAP is configured but MinIO has not restarted yet.

    Only policy attachments and service accounts are affected, because they can need LDAP.
    """
    if not any(
        outcome.wanted.resource is LDAP
        and outcome.wanted.present
        and outcome.wanted.values.get("enabled", True)
        and outcome.notes.get("restart_needed")
        for outcome in outcomes
    ):
        return
    for outcome in outcomes:
        if outcome.error and outcome.wanted.resource in (POLICY_ATTACHMENT, SERVICE_ACCOUNT):
            outcome.error, outcome.notes = None, {"restart_needed": True}
