# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class for MinIO resource types (bucket, user, ...), and the desired state of a resource.

See _resources/policy.py for an example. `make module NAME=...` generates a new kind.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._api.client import Client
from .references import EXISTS
from .source import Source
from .state import Field, Observed, Plan, filled

UPDATE_SECRET: dict[str, Any] = {
    "type": "str",
    "choices": ["on_create", "when_different", "always"],
    "default": "when_different",
    "no_log": False,
}


@dataclass(frozen=True)
class Wanted:
    """The desired state of one resource, such as a bucket.

    values: the normalized values of the options that the user set.
    all_fields: no change is requested, and every field should be read from the server.
    earlier: what this run has already read, if the resource is read again before a write.
    """

    resource: Resource
    name: str
    present: bool
    values: Mapping[str, Any]
    options: Mapping[str, Any]
    secret: Any = field(default=None, repr=False)
    all_fields: bool = False
    earlier: Observed | None = field(default=None, repr=False, compare=False)

    @property
    def subject(self) -> str:
        """The resource's type and name for use in messages, for example "bucket logs"."""
        return f"{self.resource.kind} {self.name}"

    @property
    def compares_secret(self) -> bool:
        """Whether a secret is given that must replace another one on the server."""
        replaces = self.options.get("update_secret") != "on_create"
        return self.present and self.secret is not None and replaces

    def reads(self, name: str) -> bool:
        """Whether to read this setting from MinIO: the user set it, or all settings are read."""
        return self.all_fields or name in self.values


class Resource:
    """Base class for a resource type, such as bucket: its settings and its API calls.

    A subclass sets kind and fields, and implements read, write, remove and names. Everything else
    has a default. The engine handles comparison, planning, results and check mode.
    """

    # -- declaration -------------------------------------------------------------------------------

    # Name of the resource type in results and messages, for example "policy".
    kind: str
    # The settings that this resource type manages, such as a bucket's quota and tags.
    fields: Sequence[Field] = ()
    # Name of the module option that identifies a resource.
    key: str = "name"
    # Overrides for the argument spec of the identifying option, such as a default name.
    key_spec: Mapping[str, Any] = {}
    # Argument specs of options that control the run and are not stored in MinIO, such as `force`.
    options: Mapping[str, dict[str, Any]] = {}
    # Options that have a different name in the module than in a manifest, because the manifest's
    # name would clash with a connection option. Example: {"endpoint": "tier_endpoint"}.
    renamed: Mapping[str, str] = {}
    # Resource types to write before this type when a manifest is applied. For example, policies
    # come before users.
    after: Sequence[str] = ()
    # True if MinIO updates this resource type without locking, so that concurrent writes can
    # overwrite each other. Each write is then checked after a short delay, and repeated if it was
    # lost.
    unlocked: bool = False

    # -- secret (optional) -------------------------------------------------------------------------

    # Name of the option that holds the resource's secret, such as "secret_key".
    secret: str | None = None
    # Argument spec of the option that holds the secret.
    secret_spec: Mapping[str, Any] = {"type": "str"}
    # Whether creating the resource requires its secret, such as a user's secret key.
    secret_needed: bool = True

    # -- required methods --------------------------------------------------------------------------

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        """Read the resource's current state from MinIO. Return None if it does not exist.

        Fields for which wanted.reads(name) is false may be omitted.
        """
        raise NotImplementedError

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        """Create the resource if its current state (`observed`) is None, otherwise update it.

        plan.after is the target state, and plan.changes(name) tells whether a field differs. secret
        is None unless it must be sent.
        """
        raise NotImplementedError

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        """Delete the resource from the server."""
        raise NotImplementedError

    def names(self, source: Source) -> list[str]:
        """List the names of all resources of this type on the server."""
        raise NotImplementedError

    # -- optional methods --------------------------------------------------------------------------

    def canonical_name(self, name: str) -> str:
        """Normalize a resource name, so that names that MinIO treats as equal compare equal."""
        return name

    def record(self, name: str) -> str:
        """Return the name of the lock to hold while this resource is written.

        Resources with the same lock name are written one at a time.
        """
        return f"{self.kind} {name}"

    def warnings(self, client: Client, wanted: Wanted) -> Sequence[str]:
        """Name the values that the server accepts, but that do less than they seem to."""
        return ()

    def has_expired(self, wanted: Wanted) -> bool:
        """Whether the resource's time is over, so that it is not created."""
        return False

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        """Return the settings that the user gave, plus defaults and values derived from them."""
        return wanted.values

    def problem(self, values: Mapping[str, Any]) -> str | None:
        """Validate the user's settings without querying MinIO. Return an error or None.

        Fields that the user did not set are missing from values.
        """
        return None

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        """Return why the planned change is not possible, or None if it is possible.

        after: the planned settings, or {} for a removal.
        """
        return None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        """Return (type, name) of each resource that this one needs, such as a user's policies."""
        return ()

    def finds(self, source: Source, kind: str, name: str) -> bool:
        """Whether a resource that this one needs, such as a policy, exists on the server."""
        return EXISTS[kind](source, name)

    def holders(self, source: Source, wanted: Wanted) -> Sequence[str]:
        """List the resources that block this resource's removal, because they still use it.

        Each entry has the form kind:name, such as user:alice.
        """
        return ()

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        """Whether the server's secret differs from the desired secret, or may differ."""
        return False

    def notes(
        self, source: Source, wanted: Wanted, observed: Observed | None, plan: Plan
    ) -> Mapping[str, Any]:
        """Return extra keys for the module's result, such as restart_needed.

        The keys must also be returned in check mode.
        """
        return {}

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        """Convert the resource's current state to a manifest entry, or None to skip its export."""
        return filled(observed.values)

    def withheld(self, observed: Observed) -> Sequence[str]:
        """List the options that are left out of an exported manifest because they hold secrets."""
        return ()

    # -- derived from the declaration --------------------------------------------------------------

    def spec(self, renamed: bool = False) -> dict[str, dict[str, Any]]:
        """Return the Ansible argument spec for this resource type.

        renamed: use the module's option names instead of the manifest's.
        """
        result: dict[str, dict[str, Any]] = {
            self.key: {"type": "str", "required": True, "no_log": False, **self.key_spec},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            **{item.name: item.spec for item in self.fields},
            **self.options,
        }
        if self.secret:
            result[self.secret] = {**self.secret_spec, "no_log": True}
            result["update_secret"] = dict(UPDATE_SECRET)
        names = self.renamed if renamed else {}
        return {names.get(name, name): spec for name, spec in result.items()}
