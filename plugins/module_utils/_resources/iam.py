# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared code for IAM resources: policies, users, groups, service accounts and attachments."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Collection, Mapping, Sequence
from typing import Any, Callable

from .._api import limits
from .._api.client import Client, as_json
from .._api.errors import Problem, Rejected
from .._engine import canonical, dn
from .._engine.lists import is_whole
from .._engine.model import Observed, Wanted
from .._engine.source import Source

# The IAM resource types.
IDENTITIES = frozenset(("policy", "user", "group", "policy_attachment", "service_account"))
STATUS = {"type": "str", "choices": ["enabled", "disabled"]}
NAMES = {"type": "list", "elements": "str"}
FLAG = {"type": "bool", "default": False}
FROM_LDAP = (
    "this server gets its users and groups from LDAP: use policy_attachment to attach policies "
    "to their distinguished names"
)


def look_up(
    source: Source,
    command: str,
    query: Mapping[str, str],
    absent: Sequence[str],
    attempt: str = "read it",
    decrypted: bool = False,
) -> Any:
    """Send an admin API GET and return its JSON, or None if the error code is in `absent`."""
    try:
        return source.admin("GET", command, query, decrypted=decrypted, attempt=attempt).json()
    except Rejected as error:
        if error.code in absent:
            return None
        raise


def replacing(authoritative: str) -> Callable[[Any, Any, Mapping[str, Any]], list[str]]:
    """Build the function that replaces a list of names, such as a group's members.

    If the option named by `authoritative` is false, the existing names stay.
    """

    def merge(observed: Any, wanted: list[str], options: Mapping[str, Any]) -> list[str]:
        there = observed or []
        # If a desired name equals an existing one after normalization (/team and team), keep the
        # existing spelling, so that no change is reported.
        spelt = {canonical.stored_name(name): name for name in there}
        names = {spelt.get(name, name) for name in map(canonical.stored_name, wanted)}
        return sorted(names if is_whole(options, authoritative) else names.union(there))

    return merge


def new_names(
    kind: str, field: str, before: Mapping[str, Any], after: Mapping[str, Any]
) -> list[tuple[str, str]]:
    """Return (kind, name) for each name that a change adds to a list, such as a user's policies."""
    there = before.get(field) or []
    return [(kind, name) for name in after.get(field) or [] if name not in there]


def misnamed(kind: str, name: str) -> str | None:
    """Return an error if MinIO would reject this name for a user, group or policy."""
    if not name or name != name.strip() or set(name) & set("," if kind == "policy" else "=,"):
        equals = "" if kind == "policy" else "an equals sign or "
        return f"a {kind} name must not contain {equals}a comma, or start or end with a space"
    return limits.NAMES[kind].problem(max(name.split("/"), key=len))


# -- policy documents ------------------------------------------------------------------------------

# Two Deny statements that the `guard` option adds to policies, against known vulnerabilities.
# BEYOND denies object keys such as ../other/key, through which a bulk delete can reach other
# buckets in MinIO, and in its fork Silo before 2026-11 (security advisory SN-2026-020). No
# legitimate request uses such a key.
# REPLICAS denies s3:ReplicateObject where only a wildcard such as `s3:*` grants it. That action
# lets a client replace a locked object version (security advisory SN-2026-016).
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


def _replicas(statements: Sequence[Mapping[str, Any]], alone: bool) -> list[Mapping[str, Any]]:
    """Return the Deny of replication for a policy that allows it only by a wildcard.

    A Deny overrides the account's other policies, too. So it names only the resources of that
    wildcard, unless the policy stands `alone`, as that of a service account does.
    """
    allowed = [item for item in statements if item["Effect"] == "Allow"]
    giving = [item for item in allowed if canonical.covers(item, "s3:ReplicateObject")]
    actions = (action for item in allowed for action in item.get("Action", ()))
    if not giving or any(action.startswith("s3:Replicate") for action in actions):
        return []
    resources = {name for item in giving for name in item.get("Resource", REPLICAS["Resource"])}
    # The server rejects an action on objects without a resource for objects.
    narrow = {**REPLICAS, "Resource": sorted(name for name in resources if set(name) & set("*/"))}
    own = [item for item in statements if item not in (BEYOND, REPLICAS, narrow)]
    document = {"Version": "2012-10-17", "Statement": [*own, BEYOND, narrow]}
    too_long = limits.POLICY.problem(as_json(document))
    return [REPLICAS] if alone or too_long else [narrow] * bool(narrow["Resource"])


def unguarded(document: Mapping[str, Any], alone: bool = False) -> dict[str, Any]:
    """Convert a policy read from MinIO to the module options `policy` and `guard`.

    `guard: true` adds Deny statements against known vulnerabilities. If the policy has exactly the
    expected ones, they are removed and `guard` is true. Otherwise the policy is returned unchanged
    and `guard` is false. For example, earlier versions of this collection added other ones.
    """
    statements = document.get("Statement", [])
    guards = [BEYOND, *_replicas(statements, alone)]
    if any(guard not in statements for guard in guards):
        return {"policy": dict(document), "guard": False}
    kept = [statement for statement in statements if statement not in guards]
    return {"policy": {**document, "Statement": kept}, "guard": True}


def guarded(values: Mapping[str, Any], alone: bool = False) -> dict[str, Any]:
    """Return the policy to send to MinIO.

    If the `guard` option is true, Deny statements against known vulnerabilities are appended.
    """
    document = dict(values.get("policy") or {})
    if document and values.get("guard"):
        statements = document["Statement"]
        document["Statement"] = [*statements, BEYOND, *_replicas(statements, alone)]
    return document


def too_large(
    limit: limits.Limit,
    values: Mapping[str, Any],
    written: Callable[[Any], bytes] = as_json,
    alone: bool = False,
) -> str | None:
    """Return an error if the policy exceeds the size limit, counting the added Deny statements."""
    problem = limit.problem(written(guarded(values, alone)))
    if problem and not limit.problem(written(guarded({**values, "guard": False}))):
        problem += (
            " including the guard statements (Deny statements that this collection adds): shorten "
            "it, or set guard: false"
        )
    return problem


def with_guard(values: Mapping[str, Any], alone: bool = False) -> Mapping[str, Any]:
    """Default the `guard` option (extra Deny statements against vulnerabilities) to true.

    The user's policy may already contain these statements. So normalize it like a policy read from
    MinIO, to make the two comparable.
    """
    if "policy" not in values:
        return values
    document = guarded({"guard": True, **values}, alone)
    return {**values, **unguarded(canonical.policy(document, principals=False), alone)}


def completed(wanted: Wanted, observed: Observed | None, alone: bool = False) -> Mapping[str, Any]:
    """Return the values to write. For a shared list of a manifest, the internal option `join`
    adds what others have granted."""
    join = wanted.options.get("join")
    return with_guard(
        join(observed.values, wanted.values) if join and observed else wanted.values, alone
    )


def without_guard(values: Mapping[str, Any]) -> dict[str, Any]:
    """Drop the `guard` option from an exported entry if it is true (the default) or unused.

    The option adds Deny statements to a policy, so it is unused without a policy.
    """
    if values["guard"] or not values["policy"]:
        return {name: value for name, value in values.items() if name != "guard"}
    return dict(values)


# -- accounts --------------------------------------------------------------------------------------


def everybody(source: Source) -> Collection[str]:
    """List all users, including the root user, which MinIO's list-users API omits."""
    query = {"listType": "users-only", "all": "true"}
    return look_up(source, "list-access-keys-bulk", query, (), "list the users", decrypted=True)


def root_name(source: Source) -> str:
    """Return the name of the root user, or "" if the caller may not find it out."""
    try:
        users = look_up(source, "list-users", {}, (), "list the users", decrypted=True) or ()
        others = set(everybody(source)).difference(users)
    except Rejected as error:
        if error.status != 403:
            raise
        return ""
    # A user that was created between the two requests is among them.
    return others.pop() if len(others) == 1 else ""


def set_status(client: Client, kind: str, name: str, status: str) -> None:
    """Enable or disable a user or a group."""
    option = {"user": "accessKey", "group": "group"}[kind]
    query = {option: name, "status": status}
    client.admin("PUT", f"set-{kind}-status", query, attempt=f"set its status to {status}")


# -- policies of users and groups ------------------------------------------------------------------


def _provider(kind: str, name: str) -> tuple[str, str, str]:
    """Split a type such as ldap_user into the API's provider ("ldap") and holder ("user").

    Also return the name in the form that the API expects.
    kind: user, group, ldap_user or ldap_group.
    """
    if kind.startswith("ldap_"):
        return "ldap", kind[len("ldap_") :], dn.stored(name)
    return "builtin", kind, name


def attached(source: Source, kind: str, name: str) -> list[str]:
    """List the policies that are attached directly to a user or group."""
    provider, holder, name = _provider(kind, name)
    answer = source.admin(
        "GET",
        f"idp/{provider}/policy-entities",
        {holder: name},
        decrypted=True,
        attempt="list its attached policies",
    ).json()
    mappings = answer.get(f"{holder}Mappings") or []
    return sorted({policy for mapping in mappings for policy in mapping.get("policies") or []})


def attachments(source: Source, policy: str | None = None) -> dict[str, list[str]]:
    """Map each user and group to its attached policies, as in {"user:edge": ["readonly"]}.

    policy: only list attachments of this policy. The keys are policy_attachment entity names.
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
            "list the policy attachments",
            decrypted=True,
        )
        for mapping in (answer or {}).get("policyMappings") or []:
            for kind in ("user", "group"):
                for name in mapping.get(f"{kind}s") or []:
                    entity = _entity(source, prefix + kind, name)
                    result.setdefault(entity, set()).add(mapping["policy"])
    return {entity: sorted(policies) for entity, policies in sorted(result.items())}


def _entity(source: Source, kind: str, listed: str) -> str:
    """Return "kind:name", such as "user:alice", for a user or group name from a MinIO listing.

    MinIO lists LDAP DNs without their escapes, so a name could mean several DNs. Choose the DN that
    has policies attached.
    """
    names = dn.readings(listed) if kind.startswith("ldap_") else [listed]
    found = (name for name in names if len(names) == 1 or attached(source, kind, name))
    return f"{kind}:{next(found, names[0])}"


def reaching_further(source: Source) -> list[str]:
    """List the users and groups whose bulk deletes could reach other buckets via ../ in a key.

    They are allowed to delete objects in some buckets, and none of their policies denies such keys.
    The vulnerability is advisory SN-2026-020.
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
    """Whether the statement allows deleting objects in some buckets, but not in all."""
    return (
        statement["Effect"] == "Allow"
        and canonical.covers(statement, "s3:DeleteObject")
        and "arn:aws:s3:::*" not in statement.get("Resource", [])
    )


def _import_policies(client: Client, kind: str, name: str, policies: set[str]) -> None:
    """Set the policies of a disabled user or group, which only the IAM import accepts.

    Enabling the account for a moment would let a leaked key in.
    """
    archive, attempt = io.BytesIO(), f"set the policies of a disabled {kind} (admin:ImportIAM)"
    with zipfile.ZipFile(archive, "w") as files:
        mapping = {name: {"version": 1, "policy": ",".join(sorted(policies))}}
        files.writestr(f"iam-assets/{kind}_mappings.json", as_json(mapping))
    answer = client.admin("PUT", "import-iam-v2", body=archive.getvalue(), attempt=attempt)
    if any(((answer.json() or {}).get("failed") or {}).values()):
        raise Problem(f"the server rejects {', '.join(sorted(policies))}", attempt=attempt)


def attach(
    client: Client, kind: str, name: str, there: set[str], desired: set[str], status: str
) -> None:
    """Attach the missing policies to a user or group, and detach the unwanted ones.

    status: whether the user or group is enabled or disabled at this moment.
    """
    if status == "disabled" and there != desired:
        _import_policies(client, kind, name, desired)
        return
    provider, holder, name = _provider(kind, name)
    for operation, policies in (
        ("attach", sorted(desired - there)),
        ("detach", sorted(there - desired)),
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
            # Ignore "already applied": a parallel task attached or detached the same policies, or a
            # retried request had already succeeded.
            if error.code != "XMinioAdminPolicyChangeAlreadyApplied":
                raise
