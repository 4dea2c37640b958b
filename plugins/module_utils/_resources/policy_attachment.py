# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attach IAM policies to users and groups, either MinIO's own or from LDAP."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Rejected
from .._engine import canonical, dn
from .._engine.lists import AUTHORITATIVE
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from .group import GROUP
from .iam import NAMES, attach, attached, attachments, new_names, replacing
from .user import USER

ENTITIES = ("user", "group", "ldap_user", "ldap_group")
NO_LDAP = (
    "LDAP is not enabled on this server, or the server has not been restarted since it was enabled"
)


def entity(written: str) -> str:
    """Validate and normalize the `entity` option, such as user:alice or ldap_group:DN.

    The type is included because a user and a group can have the same name. DN values keep their
    case, so compare names with dn.comparable().
    """
    kind, _colon, name = written.partition(":")
    if kind not in ENTITIES or not name.strip():
        forms = ", ".join(f"{item}:NAME" for item in ENTITIES)
        raise NotPossible(f"entity must have one of the forms {forms}")
    return f"{kind}:{dn.normal(name)}" if kind.startswith("ldap_") else written


def _parts(wanted: Wanted) -> tuple[str, str]:
    kind, _colon, name = wanted.name.partition(":")
    return kind, name


class PolicyAttachment(Resource):
    """The policies of one user or group."""

    kind = "policy_attachment"
    key = "entity"
    fields = (Field("policies", NAMES, canonical.names, replacing("authoritative")),)
    options = {"authoritative": AUTHORITATIVE}
    unlocked = True
    after = ("policy", "user", "group")

    def record(self, name: str) -> str:
        """Use the same lock as the `user` or `group` module, which also attaches policies."""
        return name.replace(":", " ", 1)

    def canonical_name(self, name: str) -> str:
        return entity(name)

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        """Read the policies attached to the user or group.

        With state: absent and a `policies` option, return only the policies listed there.
        """
        kind, name = _parts(wanted)
        status = "enabled"
        if kind in ("user", "group"):
            resource = USER if kind == "user" else GROUP
            holder = resource.read(source, replace(wanted, name=name))
            policies = holder.values["policies"] if holder else []
            status = holder.values["status"] if holder else status
        else:
            policies = _of_ldap(source, kind, name)
        facts = {"status": status, "attached": policies}
        if not wanted.present:
            named = wanted.values.get("policies", policies)
            policies = [policy for policy in policies if policy in named]
            if not policies:
                return None
        return Observed({"policies": policies}, facts)

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        return "policies is required" if after and "policies" not in after else None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        kind, _colon, name = after["entity"].partition(":")
        policies = new_names("policy", "policies", before, after)
        # Do not check that an LDAP group exists: MinIO has no API for that. If the group is
        # missing, the attach request fails.
        return policies if kind == "ldap_group" else [(kind, name), *policies]

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        there = set(observed.values["policies"]) if observed else set()
        status = observed.facts["status"] if observed else "enabled"
        kind, name = _parts(wanted)
        try:
            attach(client, kind, name, there, set(plan.after["policies"]), status)
        except Rejected as error:
            if kind == "ldap_group" and error.code == "XMinioAdminNoSuchGroup":
                error.reason = "the group does not exist in LDAP under group_search_base_dn"
            raise

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        there = set(observed.facts["attached"])
        staying = there - set(observed.values["policies"])
        attach(client, *_parts(wanted), there, staying, observed.facts["status"])

    def names(self, source: Source) -> list[str]:
        """List the LDAP users and groups that have policies attached.

        Built-in users and groups are left out, because they have their own `policies` option.
        """
        return [name for name in attachments(source) if name.startswith("ldap_")]


def _of_ldap(source: Source, kind: str, name: str) -> list[str]:
    try:
        return attached(source, kind, name)
    except Rejected as error:
        if error.code == "XMinioIAMActionNotAllowed":
            raise NotPossible(NO_LDAP, attempt="read it") from None
        raise


POLICY_ATTACHMENT = PolicyAttachment()
