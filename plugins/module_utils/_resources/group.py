# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups in MinIO's built-in identity store."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine import canonical
from .._engine.lists import AUTHORITATIVE
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from .iam import (
    FLAG,
    FROM_LDAP,
    NAMES,
    STATUS,
    attach,
    attached,
    look_up,
    misnamed,
    new_names,
    replacing,
    set_status,
)


class Group(Resource):
    """A group with its members and attached policies."""

    kind = "group"
    fields = (
        Field("status", STATUS),
        Field("members", NAMES, canonical.names, replacing("members_authoritative")),
        Field("policies", NAMES, canonical.names, replacing("policies_authoritative")),
    )
    options = {
        "members_authoritative": AUTHORITATIVE,
        "policies_authoritative": AUTHORITATIVE,
        "force": FLAG,
    }
    unlocked = True
    after = ("policy", "user")

    def canonical_name(self, name: str) -> str:
        return canonical.stored_name(name)

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        group = look_up(source, "group", {"group": wanted.name}, ["XMinioAdminNoSuchGroup"])
        if group is None:
            return None
        if not group.get("status"):
            raise NotPossible(FROM_LDAP, attempt="read it")
        policies = sorted(filter(None, (group.get("policy") or "").split(",")))
        if group["status"] == "disabled":
            # MinIO's response for a disabled group omits its policies, so query them separately.
            policies = attached(source, "group", wanted.name)
        members = sorted(group.get("members") or [])
        return Observed({"status": group["status"], "members": members, "policies": policies})

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after:
            if observed is None or not observed.values["members"] or wanted.options.get("force"):
                return None
            members = ", ".join(observed.values["members"])
            return (
                f"the group has the members {members}: set force: true to remove them from it first"
            )
        return misnamed("group", wanted.name) if observed is None else None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        return [
            *new_names("user", "members", before, after),
            *new_names("policy", "policies", before, after),
        ]

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        name, created = wanted.name, {"status": "enabled", "members": [], "policies": []}
        before = observed.values if observed else created
        after = {**before, **plan.after}
        there, desired = set(before["members"]), set(after["members"])
        if desired - there or observed is None:
            _add(client, name, sorted(desired - there))
        if there - desired:
            _take_out(client, name, sorted(there - desired))
        # A disabled group's policies need a further permission, so enable first and disable last.
        if after["status"] != before["status"] == "disabled":
            set_status(client, "group", name, "enabled")
        now = "enabled" if "enabled" in (before["status"], after["status"]) else "disabled"
        attach(client, "group", name, set(before["policies"]), set(after["policies"]), now)
        if after["status"] != before["status"] == "enabled":
            set_status(client, "group", name, "disabled")

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        if observed.values["members"]:
            _take_out(client, wanted.name, observed.values["members"])
        # The API deletes a group when asked to remove an empty list of members.
        _update(client, wanted.name, [], remove=True, attempt="remove it")

    def names(self, source: Source) -> list[str]:
        return sorted(source.admin("GET", "groups", attempt="list the groups").json() or [])


def _add(client: Client, name: str, members: list[str]) -> None:
    """Add members to the group, which creates the group if necessary."""
    _update(client, name, members, remove=False, attempt=f"add {', '.join(members) or 'it'}")


def _take_out(client: Client, name: str, members: list[str]) -> None:
    _update(
        client, name, members, remove=True, attempt=f"remove {', '.join(members)} from the group"
    )


def _update(client: Client, name: str, members: list[str], remove: bool, attempt: str) -> None:
    body = {"group": name, "members": members, "isRemove": remove}
    client.admin("PUT", "update-group-members", body=body, attempt=attempt)


GROUP = Group()
