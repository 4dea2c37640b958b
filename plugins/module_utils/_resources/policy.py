# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read, write and remove IAM policies on a MinIO server."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._api import limits
from .._api.client import Client
from .._api.errors import NotPossible
from .._engine import canonical
from .._engine.model import Field, Observed, Plan, Wanted
from .._engine.resource import Resource
from .._engine.source import Source
from . import records, vocabulary
from .iam import (
    attachments,
    completed,
    guarded,
    look_up,
    misnamed,
    too_large,
    unguarded,
    without_guard,
)

# MinIO's built-in policies: name -> the list of actions in each of the policy's statements.
BUILT_IN = {
    "consoleAdmin": (["admin:*"], ["kms:*"], ["s3:*"]),
    "diagnostics": (
        [
            "admin:OBDInfo",
            "admin:BandwidthMonitor",
            "admin:Prometheus",
            "admin:Profiling",
            "admin:ServerTrace",
            "admin:ConsoleLog",
            "admin:ServerInfo",
            "admin:TopLocksInfo",
        ],
    ),
    "readonly": (["s3:GetBucketLocation", "s3:GetObject"],),
    "readwrite": (["s3:*"],),
    "writeonly": (["s3:PutObject"],),
}


def _document(document: Mapping[str, Any]) -> dict[str, Any]:
    if not document:
        raise NotPossible("a policy needs a Statement")
    return canonical.wanted_policy(document, principals=False)


class Policy(Resource):
    """A named IAM policy stored on the server."""

    kind = "policy"
    fields = (
        Field("policy", {"type": "dict"}, _document, needed=True),
        Field("guard", {"type": "bool"}),
    )

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        return completed(wanted, observed)

    def canonical_name(self, name: str) -> str:
        # Strip surrounding whitespace, as MinIO does when it looks up a policy by name.
        return canonical.stored_name(name.strip())

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        vocabulary.check(source, wanted)
        query = {"name": wanted.name, "v": "2"}
        answer = look_up(source, "info-canned-policy", query, ["XMinioAdminNoSuchPolicy"])
        if answer is None:
            return None
        return Observed(unguarded(canonical.policy(answer["Policy"], principals=False)))

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        if not after and wanted.name in BUILT_IN:
            return "this is a built-in policy, which the server would recreate on its next start"
        there = observed.values if observed else {}
        values = {**there, **after}
        if guarded(values) == guarded(there):
            return None
        problem = None if observed else misnamed("policy", wanted.name)
        return problem or too_large(limits.POLICY, values)

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        there = observed.values if observed else {}
        query, document = {"name": wanted.name}, guarded({**there, **plan.after})
        client.admin("PUT", "add-canned-policy", query, document, attempt="write it")

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        query = {"name": wanted.name}
        client.admin("DELETE", "remove-canned-policy", query, attempt="remove it")

    def holders(self, source: Source, wanted: Wanted) -> Sequence[str]:
        return sorted(attachments(source, wanted.name))

    def names(self, source: Source) -> list[str]:
        listed = source.admin("GET", "list-canned-policies", attempt="list the policies").json()
        return sorted(name for name in listed or {} if not name.startswith(records.PREFIX))

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        """Return the policy's manifest entry, or None for an unmodified built-in policy."""
        statements = observed.values["policy"].get("Statement", ())
        actions = sorted(sorted(statement.get("Action", ())) for statement in statements)
        if name in BUILT_IN and actions == sorted(map(sorted, BUILT_IN[name])):
            return None
        return without_guard(observed.values)


POLICY = Policy()
