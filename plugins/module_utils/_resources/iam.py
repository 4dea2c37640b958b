# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the kinds of the server's own identity store share.

Policies, users, groups, service accounts, and what is attached to whom.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from typing import Any, Callable

from .._api import limits
from .._api.client import Client, as_json
from .._api.errors import Rejected
from .._engine import canonical, dn
from .._engine.model import Observed, Wanted
from .._engine.source import Source

STATUS = {"type": "str", "choices": ["enabled", "disabled"]}
NAMES = {"type": "list", "elements": "str"}
FLAG = {"type": "bool", "default": False}
FROM_LDAP = (
    "this server takes its users and groups from LDAP: attach policies to their distinguished "
    "names, with policy_attachment"
)


def look_up(
    source: Source,
    command: str,
    query: Mapping[str, str],
    absent: Sequence[str],
    attempt: str = "read it",
    decrypted: bool = False,
) -> Any:
    """The answer of the admin API; None when its error code is one of these."""
    try:
        return source.admin("GET", command, query, decrypted=decrypted, attempt=attempt).json()
    except Rejected as error:
        if error.code in absent:
            return None
        raise


def adding(authoritative: str) -> Callable[[Any, Any, Mapping[str, Any]], list[str]]:
    """The merge of a Field with names, which a wish adds to those that are there.

    Where the option authoritative is true, the names of the wish are all that should exist.
    """

    def merge(observed: Any, wanted: list[str], options: Mapping[str, Any]) -> list[str]:
        there = observed or []
        # A name that the server lists in another spelling keeps that spelling.
        spelt = {canonical.stored_name(name): name for name in there}
        names = {spelt.get(name, name) for name in map(canonical.stored_name, wanted)}
        return sorted(names if options.get(authoritative) else names.union(there))

    return merge


def new_names(
    kind: str, field: str, before: Mapping[str, Any], after: Mapping[str, Any]
) -> list[tuple[str, str]]:
    """References to the names that a change adds to a field."""
    there = before.get(field) or []
    return [(kind, name) for name in after.get(field) or [] if name not in there]


def misnamed(kind: str, name: str) -> str | None:
    """Why the server makes nothing of this name, if that is so. It stores it under a path."""
    if not name or name != name.strip() or set(name) & set("," if kind == "policy" else "=,"):
        equals = "" if kind == "policy" else "no = and "
        return f"a {kind}'s name has {equals}no comma, and no space at its ends"
    return limits.NAMES[kind].problem(max(name.split("/"), key=len))


# -- documents of policies -------------------------------------------------------------------------

# What the guard denies. Servers up to the fork's release of 2026-11 let a bulk delete reach other
# buckets by keys such as ../other/key (SN-2026-020). Nothing honest has such a key.
# Who may replicate may say that an upload is a replica, which can replace a locked version
# (SN-2026-016). `s3:*` is not meant to give that right, so a policy has it only by name.
BEYOND, REPLICAS = canonical.policy(
    {
        "Statement": [
            {
                "Effect": "Deny",
                "Action": "s3:*",
                "Resource": ["arn:aws:s3:::*/..", "arn:aws:s3:::*/../*"],
            },
            {"Effect": "Deny", "Action": "s3:ReplicateObject", "Resource": "arn:aws:s3:::*"},
        ]
    },
    principals=False,
)["Statement"]


def _guard(statements: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """The statements that guard a policy with these."""
    allowed = [
        action for item in statements if item["Effect"] == "Allow" for action in item["Action"]
    ]
    given = any(fnmatchcase("s3:ReplicateObject", action) for action in allowed)
    named = any(action.startswith("s3:Replicate") for action in allowed)
    return [BEYOND, REPLICAS] if given and not named else [BEYOND]


def unguarded(document: Mapping[str, Any]) -> dict[str, Any]:
    """The fields policy and guard of a canonical document that the server has.

    Statements that are less than its guard, as those of version 1.0.0, stay in the policy.
    """
    statements = document.get("Statement", [])
    kept = [statement for statement in statements if statement not in (BEYOND, REPLICAS)]
    if [item for item in statements if item not in kept] != _guard(kept):
        return {"policy": dict(document), "guard": False}
    return {"policy": {**document, "Statement": kept}, "guard": True}


def guarded(values: Mapping[str, Any]) -> dict[str, Any]:
    """The document of these fields, as the server gets it."""
    document = dict(values.get("policy") or {})
    if document and values.get("guard"):
        document["Statement"] = [*document["Statement"], *_guard(document["Statement"])]
    return document


def too_large(
    limit: limits.Limit, values: Mapping[str, Any], written: Callable[[Any], bytes] = as_json
) -> str | None:
    """Why the server refuses the policy of these fields for its size, which counts the guard."""
    problem = limit.problem(written(guarded(values)))
    if problem and not limit.problem(written(guarded({**values, "guard": False}))):
        problem += " with its guard: shorten it, or set guard: false"
    return problem


def with_guard(values: Mapping[str, Any]) -> Mapping[str, Any]:
    """The wish, which wants a guard for its policy unless it says otherwise.

    As the server will answer it, since a policy may have statements of the guard itself.
    """
    if "policy" not in values:
        return values
    document = guarded({"guard": True, **values})
    return {**values, **unguarded(canonical.policy(document, principals=False))}


def without_guard(values: Mapping[str, Any]) -> dict[str, Any]:
    """The fields as a manifest has them: what is there by default needs no word."""
    if values["guard"] or not values["policy"]:
        return {name: value for name, value in values.items() if name != "guard"}
    return dict(values)


# -- accounts --------------------------------------------------------------------------------------


# For accounts: sent when they are made, when the server refuses it, or in every run.
SECRET_SENT = ("on_create", "when_different", "always")


def refuses_secret(source: Source, wanted: Wanted) -> bool:
    """Whether the server refuses an account's secret key, which it never shows.

    Signs in with it, and only where the wish asks for that. A disabled account cannot tell.
    """
    if wanted.secret is None or wanted.options.get("update_secret") != "when_different":
        return False
    account = source.like(access_key=wanted.name, secret_key=wanted.secret, session_token=None)
    try:
        account.s3("GET", attempt="sign in with its secret key")
    except Rejected as error:
        return error.code == "SignatureDoesNotMatch"
    return False


def set_status(client: Client, kind: str, name: str, status: str) -> None:
    """Enable or disable a user or a group."""
    option = {"user": "accessKey", "group": "group"}[kind]
    query = {option: name, "status": status}
    client.admin("PUT", f"set-{kind}-status", query, attempt=f"make it {status}")


# -- policies of users and groups ------------------------------------------------------------------


def stays_disabled(kind: str, observed: Observed | None, after: Mapping[str, Any]) -> str | None:
    """Why the policies of a disabled user or group cannot change, if they are to change."""
    if observed is None or observed.values["status"] != "disabled":
        return None
    policies = observed.values["policies"]
    if after.get("status") == "enabled" or after.get("policies", policies) == policies:
        return None
    return disabled(kind)


def disabled(kind: str) -> str:
    return (
        f"this server does not change the policies of a disabled {kind}: set status: enabled, and "
        "disable it in a later run"
    )


def _provider(kind: str, name: str) -> tuple[str, str, str]:
    """Who knows the entity, and its kind and name there. kind: [ldap_]user or [ldap_]group."""
    if kind.startswith("ldap_"):
        return "ldap", kind[len("ldap_") :], dn.stored(name)
    return "builtin", kind, name


def attached(source: Source, kind: str, name: str) -> list[str]:
    """The policies that are attached to one entity itself."""
    provider, holder, name = _provider(kind, name)
    answer = source.admin(
        "GET",
        f"idp/{provider}/policy-entities",
        {holder: name},
        decrypted=True,
        attempt="list what is attached to it",
    ).json()
    mappings = answer.get(f"{holder}Mappings") or []
    return sorted({policy for mapping in mappings for policy in mapping.get("policies") or []})


def attachments(source: Source, policy: str | None = None) -> dict[str, list[str]]:
    """The policies of every entity that has some, for example {"user:edge": ["readonly"]}.

    policy: only this one. Entities are named as the kind policy_attachment names them.
    """
    result: dict[str, set[str]] = {}
    for provider, prefix, absent in (
        ("builtin", "", ()),
        ("ldap", "ldap_", ("XMinioIAMActionNotAllowed",)),
    ):
        answer = look_up(
            source,
            f"idp/{provider}/policy-entities",
            {"policy": policy} if policy else {},
            absent,
            "list what is attached",
            decrypted=True,
        )
        for mapping in (answer or {}).get("policyMappings") or []:
            for kind in ("user", "group"):
                for name in mapping.get(f"{kind}s") or []:
                    entity = _entity(source, prefix + kind, name)
                    result.setdefault(entity, set()).add(mapping["policy"])
    return {entity: sorted(policies) for entity, policies in sorted(result.items())}


def _entity(source: Source, kind: str, listed: str) -> str:
    """The entity behind a name in the server's listing, which drops the escapes of LDAP."""
    names = dn.readings(listed) if kind.startswith("ldap_") else [listed]
    found = (name for name in names if len(names) == 1 or attached(source, kind, name))
    return f"{kind}:{next(found, names[0])}"


def reaching_further(source: Source) -> list[str]:
    """Entities whose bulk deletes would reach buckets beyond those of their policies.

    Their policies let them delete in some buckets, and none of them has the guard.
    """
    documents = source.admin("GET", "list-canned-policies", attempt="list the policies").json()
    statements = {
        name: canonical.policy(document, principals=False).get("Statement", [])
        for name, document in (documents or {}).items()
    }
    found = []
    for entity, policies in attachments(source).items():
        held = [statement for name in policies for statement in statements.get(name, [])]
        if BEYOND not in held and any(map(_deletes_in_some, held)):
            found.append(entity)
    return found


def _deletes_in_some(statement: Mapping[str, Any]) -> bool:
    """Whether it allows to delete objects, but not those of all buckets."""
    return (
        statement["Effect"] == "Allow"
        and any(fnmatchcase("s3:DeleteObject", action) for action in statement.get("Action", []))
        and "arn:aws:s3:::*" not in statement.get("Resource", [])
    )


def attach(client: Client, kind: str, name: str, there: set[str], wished: set[str]) -> None:
    """Attach the policies that an entity lacks, and detach those that it should not have."""
    provider, holder, name = _provider(kind, name)
    for operation, policies in (
        ("attach", sorted(wished - there)),
        ("detach", sorted(there - wished)),
    ):
        if not policies:
            continue
        try:
            client.admin(
                "POST",
                f"idp/{provider}/policy/{operation}",
                body={"policies": policies, holder: name},
                encrypted=True,
                attempt=f"{operation} {', '.join(policies)}",
            )
        except Rejected as error:
            # Another run was faster, or the answer to an earlier try was lost.
            if error.code != "XMinioAdminPolicyChangeAlreadyApplied":
                raise
