# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class for all kinds of objects (bucket, user, policy, ...), and their desired state.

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


@dataclass(frozen=True)
class Wanted:
    """The desired state of one object. values holds the canonical values of the given fields.

    all_fields: no change is requested, and every field should be read from the server.
    """

    resource: Resource
    name: str
    present: bool
    values: Mapping[str, Any]
    options: Mapping[str, Any]
    secret: Any = field(default=None, repr=False)
    all_fields: bool = False

    @property
    def subject(self) -> str:
        """The object's name in messages, for example "bucket logs"."""
        return f"{self.resource.kind} {self.name}"

    def reads(self, name: str) -> bool:
        """Whether this field must be read from the server."""
        return self.all_fields or name in self.values


class Resource:
    """Defines one kind of object: its managed fields, and the API calls that read and write it.

    A subclass sets kind and fields, and implements read, write, remove and names. Everything else
    has a default. The engine handles comparison, planning, results and check mode.
    """

    # -- declaration -------------------------------------------------------------------------------

    # Name of the kind in results and messages, for example "policy".
    kind: str
    # The managed properties of an object.
    fields: Sequence[Field] = ()
    # The option that holds the object's name, and extra argument spec settings for that option.
    key: str = "name"
    key_spec: Mapping[str, Any] = {}
    # Argument specs of options that control the run and are not stored on the object.
    options: Mapping[str, dict[str, Any]] = {}
    # Maps a manifest option to its name in the module, where the manifest's name would clash with a
    # connection option (endpoint becomes tier_endpoint).
    renamed: Mapping[str, str] = {}
    # Kinds that must be written before this kind when a manifest is applied.
    after: Sequence[str] = ()
    # True if the server updates this kind without a lock, so concurrent writes can be lost. The
    # engine then reads the object again after a short delay, and rewrites it if necessary.
    unlocked: bool = False

    # -- secret (optional) -------------------------------------------------------------------------

    # The option that holds the secret, and its argument spec.
    secret: str | None = None
    secret_spec: Mapping[str, Any] = {"type": "str"}
    # Whether the secret is required to create the object.
    secret_needed: bool = True
    # Choices for update_secret. Add "when_different" only if read() can test the secret.
    secret_sent: Sequence[str] = ("on_create", "always")

    # -- required methods --------------------------------------------------------------------------

    def read(self, source: Source, wanted: Wanted) -> Observed | None:
        """Return the object's current state, or None if it does not exist.

        Fields for which wanted.reads(name) is false may be omitted.
        """
        raise NotImplementedError

    def write(
        self, client: Client, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        """Create the object if observed is None, otherwise update it.

        plan.after is the target state, and plan.changes(name) tells whether a field differs. secret
        is None unless it must be sent.
        """
        raise NotImplementedError

    def remove(self, client: Client, wanted: Wanted, observed: Observed) -> None:
        """Remove the object."""
        raise NotImplementedError

    def names(self, source: Source) -> list[str]:
        """List the names of all objects of this kind, for export and pruning."""
        raise NotImplementedError

    # -- optional methods --------------------------------------------------------------------------

    def canonical_name(self, name: str) -> str:
        """Return one canonical spelling for object names that the server treats as equal."""
        return name

    def record(self, name: str) -> str:
        """Return the lock name for this object. Objects with one lock name are written in turn."""
        return f"{self.kind} {name}"

    def complete(self, wanted: Wanted, observed: Observed | None) -> Mapping[str, Any]:
        """Return the desired field values, plus values that follow from them, such as defaults."""
        return wanted.values

    def problem(self, values: Mapping[str, Any]) -> str | None:
        """Validate the desired fields without the current state. Return an error or None.

        Fields that the user did not set are missing from values.
        """
        return None

    def refuse(
        self, wanted: Wanted, observed: Observed | None, after: Mapping[str, Any]
    ) -> str | None:
        """Return why the planned change is not possible, or None. after is {} for a removal."""
        return None

    def references(
        self, before: Mapping[str, Any], after: Mapping[str, Any]
    ) -> Sequence[tuple[str, str]]:
        """Return (kind, name) of each object that must exist first, such as a user's policies."""
        return ()

    def finds(self, source: Source, kind: str, name: str) -> bool:
        """Whether a referenced object exists on the server."""
        return EXISTS[kind](source, name)

    def holders(self, source: Source, wanted: Wanted) -> Sequence[str]:
        """List the objects that use this object and so block its removal, as kind:name."""
        return ()

    def secret_due(self, wanted: Wanted, observed: Observed) -> bool:
        """Whether the server's secret is known to differ from the desired secret."""
        return False

    def notes(
        self, source: Source, wanted: Wanted, observed: Observed | None, plan: Plan
    ) -> Mapping[str, Any]:
        """Return extra result keys, such as restart_needed. Check mode must return them too."""
        return {}

    def describe(self, name: str, observed: Observed) -> Mapping[str, Any] | None:
        """Return the object as a manifest entry for export, or None to omit it."""
        return filled(observed.values)

    def withheld(self, observed: Observed) -> Sequence[str]:
        """List the options that an export omits because they hold secrets."""
        return ()

    # -- derived from the declaration --------------------------------------------------------------

    def spec(self, renamed: bool = False) -> dict[str, dict[str, Any]]:
        """Return the argument spec for one object. renamed: use the module's option names."""
        result: dict[str, dict[str, Any]] = {
            self.key: {"type": "str", "required": True, "no_log": False, **self.key_spec},
            "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
            **{item.name: item.spec for item in self.fields},
            **self.options,
        }
        if self.secret:
            result[self.secret] = {**self.secret_spec, "no_log": True}
            result["update_secret"] = {
                "type": "str",
                "choices": [*self.secret_sent],
                "default": "on_create",
                "no_log": False,
            }
        names = self.renamed if renamed else {}
        return {names.get(name, name): spec for name, spec in result.items()}
