# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Service accounts: access keys that act on behalf of a user."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta, timezone
from typing import Any

from .._api import limits
from .._api.client import Client, as_json
from .._api.errors import Rejected
from .._engine import canonical
from .._engine.model import Field, Observed, Plan, Wanted, filled
from .._engine.source import Source
from .._engine.validation import FILLED, VALUE
from . import vocabulary
from .account import DIFFERS, Account, differs
from .iam import STATUS, completed, everybody, guarded, look_up, too_large, unguarded, without_guard

# The expiration date that tells MinIO, in an update request, that a service account never expires.
NEVER = "1970-01-01T00:00:00Z"
# Access key of the service account that MinIO itself creates for site replication.
SITE_REPLICATOR = "site-replicator-0"
_NAME = re.compile("[A-Za-z]")
_LONGEST = {"name": limits.ACCOUNT_NAME, "description": limits.ACCOUNT_DESCRIPTION}


def _document(document: Mapping[str, Any]) -> dict[str, Any]:
    return canonical.wanted_policy(document, principals=False)


def _user(name: str) -> str:
    """Drop redundant slashes from a user name, as MinIO does. An LDAP DN is left unchanged."""
    return name if "=" in name else canonical.stored_name(name)


class ServiceAccount(Account):
    """A user's access key. An optional embedded policy restricts the user's permissions."""

    kind = "service_account"
    key = "access_key"
    fields = (
        Field("user", {"type": "str", **FILLED}, _user, fixed=True),
        Field("name", {"type": "str"}),
        Field("description", {"type": "str"}),
        Field("status", STATUS),
        Field("policy", {"type": "dict"}, _document),
        Field("guard", {"type": "bool"}),
        Field("expiration", {"type": VALUE}, canonical.moment),
    )
    renamed = {"access_key": "account_access_key", "secret_key": "account_secret_key"}
    after = ("user",)

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        return completed(wanted, observed, alone=True)

    def canonical_name(self, name: str) -> str:
        return canonical.stored_name(name)

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        vocabulary.check(source, wanted)
        account = look_up(
            source,
            "info-service-account",
            {"accessKey": wanted.name},
            ["XMinioInvalidIAMCredentials", "XMinioAdminServiceAccountNotFound"],
            decrypted=True,
        )
        if account is None:
            return None
        inherits = account.get("impliedPolicy")
        embedded = {} if inherits else json.loads(account.get("policy") or "{}")
        return Observed(
            {
                "user": _parent(source, wanted, account.get("parentUser", "")),
                "name": account.get("name") or "",
                "description": account.get("description") or "",
                "status": "enabled" if account.get("accountStatus") == "on" else "disabled",
                **unguarded(canonical.policy(embedded, principals=False), alone=True),
                "expiration": canonical.moment(account.get("expiration") or ""),
            },
            {DIFFERS: differs(source, wanted, account)},
        )

    def has_expired(self, wanted: Wanted) -> bool:
        # The server creates no key that expires within 15 minutes.
        soon = (datetime.now(timezone.utc) + timedelta(minutes=15)).isoformat()
        return (wanted.values.get("expiration") or soon) < soon

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after:
            return None
        if observed is None and "=" in after.get("user", ""):
            return (
                "for a new service account, user must be the LDAP login name, not a "
                "distinguished name"
            )
        there = observed.values if observed else {}
        problem = _refuse_size(wanted, there, after)
        if problem:
            return problem
        for name in ("name", "description"):
            if after.get(name) == "" and there.get(name):
                return (
                    f"the server cannot clear the {name} of a service account: set another {name}, "
                    "or remove the account and create it again"
                )
        expiration = after.get("expiration")
        if expiration and expiration != there.get("expiration") and not _is_possible(expiration):
            return f"expiration {expiration} must be between 15 minutes and 365 days from now"
        return None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        return [("user", after["user"])] if "user" in after and not before else []

    def finds(self, source: Source, kind: str, name: str) -> bool:
        """Whether the service account's owner exists, as a built-in, root or LDAP user.

        The server treats a disabled user as missing. If the caller may not query users, return true
        and let the server validate the write.
        """
        attempt = f"look up {name}"
        try:
            user = look_up(
                source, "user-info", {"accessKey": name}, ["XMinioAdminNoSuchUser"], attempt
            )
            if user is not None and user.get("status"):
                return user["status"] == "enabled"
            return name in everybody(source) or _in_directory(source, name) is not None
        except Rejected as error:
            if error.code == "AccessDenied":
                return True
            raise

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        after = plan.after
        if observed is None:
            _create(client, wanted.name, after, secret)
            # New accounts always start enabled, so disabling takes a second request.
            if after.get("status") == "disabled":
                _update(client, wanted.name, {"newStatus": "off"}, guarded(after, alone=True))
            return
        changes: dict[str, Any] = {}
        if plan.changes("name"):
            changes["newName"] = after["name"]
        if plan.changes("description"):
            changes["newDescription"] = after["description"]
        if plan.changes("status"):
            changes["newStatus"] = "on" if after["status"] == "enabled" else "off"
        if plan.changes("expiration"):
            changes["newExpiration"] = after["expiration"] or NEVER
        if secret is not None:
            changes["newSecretKey"] = secret
        _update(client, wanted.name, changes, guarded({**observed.values, **after}, alone=True))

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        query = {"accessKey": wanted.name}
        client.admin("DELETE", "delete-service-account", query, attempt="remove it")

    def names(self, source: Source) -> list[str]:
        """List the service accounts of all users, including the root user."""
        answer = source.admin(
            "GET",
            "list-access-keys-bulk",
            {"listType": "svcacc-only", "all": "true"},
            decrypted=True,
            attempt="list the service accounts",
        )
        listed = [
            account["accessKey"]
            for user in (answer.json() or {}).values()
            for account in user.get("serviceAccounts") or []
        ]
        return sorted({*listed} - {SITE_REPLICATOR})

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        values = without_guard(observed.values)
        return {**filled(values), **({"guard": False} if "guard" in values else {})}


def _refuse_size(wanted: Wanted, there: Mapping[str, Any], after: Mapping[str, Any]) -> str | None:
    """Return an error if a value to be written violates the server's length or name rules."""
    measured = [
        limits.ACCOUNT_KEY.problem(wanted.name) if not there else None,
        limits.ACCOUNT_SECRET.problem(wanted.secret) if wanted.secret is not None else None,
    ]
    due = {name: value for name, value in after.items() if value and value != there.get(name)}
    measured += [limit.problem(due[name]) for name, limit in _LONGEST.items() if name in due]
    if "name" in due and not _NAME.match(due["name"]):
        measured.append("the name of a service account must start with a letter from A to Z")
    values = {**there, **after}
    if guarded(values, alone=True) != guarded(there, alone=True):
        measured.append(too_large(limits.ACCOUNT_POLICY, values, _stored, alone=True))
    return next(filter(None, measured), None)


def _stored(document: Mapping[str, Any]) -> bytes:
    """Return the policy as JSON, padded to the size that MinIO counts against its limit.

    Go's JSON encoder escapes each of <, > and & to 6 bytes.
    """
    return re.sub("[<>&\u2028\u2029]", "......", as_json(document).decode()).encode()


def _is_possible(expiration: str) -> bool:
    now = datetime.now(timezone.utc)
    moment = datetime.fromisoformat(expiration.replace("Z", "+00:00"))
    return now + timedelta(minutes=15) <= moment <= now + timedelta(days=365)


def _parent(source: Source, wanted: Wanted, shown: str) -> str:
    """Return the service account's owner, in a form that can be compared with the `user` option.

    MinIO reports an LDAP owner as a DN (`shown`), but the option holds a login name. If both mean
    the same LDAP user, return the login name.
    """
    short = wanted.values.get("user", shown)
    if "=" not in shown or short == shown:
        return shown
    accounts = (_in_directory(source, short) or {}).get("serviceAccounts") or []
    return short if any(account["accessKey"] == wanted.name for account in accounts) else shown


def _in_directory(source: Source, name: str) -> dict[str, Any] | None:
    """Return an LDAP user's access keys, or None if the user does not exist or LDAP is off."""
    try:
        return look_up(
            source,
            "idp/ldap/list-access-keys",
            {"userDN": name, "listType": "svcacc-only"},
            ["XMinioAdminNoSuchUser", "XMinioIAMActionNotAllowed"],
            f"look up {name} in LDAP",
            decrypted=True,
        )
    except Rejected as error:
        if "LDAP is not configured" in error.reason:
            return None
        raise


def _create(client: Client, name: str, after: Mapping[str, Any], secret: str) -> None:
    body = {
        "accessKey": name,
        "secretKey": secret,
        "targetUser": after.get("user"),
        "name": after.get("name"),
        "description": after.get("description"),
        "policy": guarded(after, alone=True) or None,
        "expiration": after.get("expiration") or None,
    }
    client.admin(
        "PUT",
        "add-service-account",
        body={key: value for key, value in body.items() if value is not None},
        encrypted=True,
        attempt="create it",
    )


def _update(
    client: Client, name: str, changes: Mapping[str, Any], policy: Mapping[str, Any] | None
) -> None:
    # Always send the service account's policy, even if unchanged. If an update omits it, MinIO
    # removes the policy, and the account gains all permissions of its owner (the fork Silo keeps
    # the policy). An empty statement list means "no policy".
    body = {**changes, "newPolicy": policy or {"Statement": []}}
    query = {"accessKey": name}
    client.admin("POST", "update-service-account", query, body, encrypted=True, attempt="change it")


SERVICE_ACCOUNT = ServiceAccount()
