# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Users in MinIO's built-in identity store."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._api import limits
from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine import canonical
from .._engine.lists import AUTHORITATIVE
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.source import Source
from .account import DIFFERS, Account, differs
from .iam import (
    FROM_LDAP,
    NAMES,
    STATUS,
    attach,
    look_up,
    misnamed,
    new_names,
    replacing,
    set_status,
)


def _policies(names: Any) -> list[str]:
    """Normalize policy names as MinIO does, so that they match the manifest's policy names."""
    return sorted({canonical.stored_name(name) for name in canonical.names(names)})


class User(Account):
    """A user with a secret key and attached policies."""

    kind = "user"
    fields = (
        Field("status", STATUS),
        Field("policies", NAMES, _policies, replacing("policies_authoritative")),
    )
    options = {
        "policies_authoritative": AUTHORITATIVE,
        "keep_access_keys": {**NAMES, "no_log": False},
    }
    renamed = {"secret_key": "user_secret_key"}
    unlocked = True
    after = ("policy",)

    def canonical_name(self, name: str) -> str:
        return canonical.stored_name(name)

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        query = {"accessKey": wanted.name}
        user = look_up(source, "user-info", query, ["XMinioAdminNoSuchUser"])
        if user is None:
            return None
        if not user.get("status"):
            raise NotPossible(FROM_LDAP, attempt="read it")
        policies = filter(None, (user.get("policyName") or "").split(","))
        return Observed(
            {"status": user["status"], "policies": sorted(policies)},
            {DIFFERS: differs(source, wanted, user)},
        )

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after:
            return None
        problem = None
        if observed is None:
            problem = misnamed("user", wanted.name) or limits.USER_NAME.problem(wanted.name)
        if wanted.secret is not None:
            problem = problem or limits.USER_SECRET.problem(wanted.secret)
        return problem

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        return new_names("policy", "policies", before, after)

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        there = set(observed.values["policies"]) if observed else set()
        desired = set(plan.after.get("policies", there))
        now = observed.values["status"] if observed else "enabled"
        status = plan.after.get("status", now)
        # The policies of a disabled user need a further permission, so enable first and disable
        # last.
        if secret is not None:
            now = "enabled" if desired != there and now == "enabled" else status
            attempt = "set its secret key" if observed else "create it"
            _set_secret(client, wanted.name, secret, now, attempt)
        elif now != status == "enabled":
            set_status(client, "user", wanted.name, status)
            now = status
        attach(client, "user", wanted.name, there, desired, now)
        if now != status:
            set_status(client, "user", wanted.name, status)

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        query = {"accessKey": wanted.name}
        client.admin("DELETE", "remove-user", query, attempt="remove it")

    def names(self, source: Source) -> list[str]:
        answer = source.admin("GET", "list-users", decrypted=True, attempt="list the users")
        return sorted(answer.json() or {})


def _set_secret(client: Client, name: str, secret: str, status: str, attempt: str) -> None:
    """Create a user, or change the user's secret key."""
    query, body = {"accessKey": name}, {"secretKey": secret, "status": status}
    try:
        client.admin("PUT", "add-user", query, body, encrypted=True, attempt=attempt)
    except Rejected as error:
        if error.code != "XMinioIAMActionNotAllowed":
            raise
        raise Rejected(FROM_LDAP, error.code, error.status, attempt) from None


USER = User()
