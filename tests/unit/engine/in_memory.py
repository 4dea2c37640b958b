# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A made-up resource type and a fake in-memory server that can simulate faults, for testing the modules' shared logic."""

from __future__ import annotations

import contextlib
import io
from collections.abc import Mapping
from typing import Any, Callable

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible, Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import (
    Field,
    Observed,
    Plan,
    Wanted,
)
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import want
from ansible_collections.oracle1.minio.plugins.module_utils._engine.resource import Resource
from tests.support.collection.modules import result_of

SECRET = "a-secret-nobody-may-see"
NOWHERE = {
    "endpoint": ["http://127.0.0.1:1"],
    "access_key": "access",
    "secret_key": "the-secret-key",
    "retries": 0,
}


def colour(value: str) -> str:
    if value == "invisible":
        raise NotPossible("there is no such colour")
    return value.lower()


def together(
    observed: list[str] | None, wanted: list[str], options: Mapping[str, Any]
) -> list[str]:
    """Add the wanted labels to the existing ones. With the option `all_labels`, replace the existing ones instead."""
    return sorted({*wanted, *([] if options.get("all_labels") else observed or [])})


FIELDS = (
    Field("size", {"type": "int"}),
    Field("colour", {"type": "str"}, colour),
    Field("labels", {"type": "list", "elements": "str"}, sorted, together),
    Field("shape", {"type": "str"}, fixed=True),
    Field("box", {"type": "str"}),
)
OWNER = Field("owner", {"type": "str"}, needed=True)


class Thing(Resource):
    """A made-up resource type for tests, stored in memory. Keyword arguments override its attributes and methods."""

    kind = "thing"
    fields = FIELDS
    options = {"all_labels": {"type": "bool"}}

    def __init__(self, memory: Memory, **changes: Any) -> None:
        self.memory = memory
        for name, part in changes.items():
            assert hasattr(Resource, name) or name == "kind", name
            setattr(self, name, part)

    def read(self, source: Any, wanted: Wanted) -> Observed | None:
        self.memory.calls.append(("look", wanted.name))
        if self.memory.before_looks:
            self.memory.before_looks.pop(0)()
        found = self.memory.things.get(wanted.name)
        if found is None:
            return None
        return Observed({item.name: found.get(item.name) for item in self.fields})

    def write(
        self, client: Any, wanted: Wanted, observed: Observed | None, plan: Plan, secret: Any
    ) -> None:
        memory = self.memory
        memory.calls.append(("write", wanted.name))
        names = [item.name for item in self.fields if plan.changes(item.name)]
        keep = memory.writes.pop(0) if memory.writes else memory.keep
        keep(wanted.name, {name: plan.after[name] for name in names})
        if secret is not None:
            memory.secrets[wanted.name] = secret

    def remove(self, client: Any, wanted: Wanted, observed: Observed) -> None:
        self.memory.calls.append(("remove", wanted.name))
        drop = self.memory.removals.pop(0) if self.memory.removals else self.memory.drop
        drop(wanted.name, {})

    def names(self, source: Any) -> list[str]:
        return []


class Memory:
    """A fake server that stores the test resources in a dict.

    before_looks, writes and removals are queues of callbacks that simulate faults in the next
    reads, writes and removals.
    """

    def __init__(self) -> None:
        self.things: dict[str, dict[str, Any]] = {}
        self.secrets: dict[str, Any] = {}
        self.calls: list[tuple[str, str]] = []
        self.before_looks: list[Callable[[], None]] = []
        self.writes: list[Callable[[str, Mapping[str, Any]], None]] = []
        self.removals: list[Callable[[str, Mapping[str, Any]], None]] = []

    def kind(self, kind: str = "thing", **changes: Any) -> Thing:
        """Return the made-up resource type `Thing`, with the given attributes or methods overridden."""
        return Thing(self, kind=kind, **changes)

    def secretive(self, **changes: Any) -> Thing:
        """Return a made-up resource type that has a secret key, as a user account does."""
        credential = {"secret": "secret_key", "renamed": {"secret_key": "thing_secret_key"}}
        return self.kind(**{**credential, **changes})

    @property
    def written(self) -> list[tuple[str, str]]:
        return [call for call in self.calls if call[0] != "look"]

    def keep(self, name: str, values: Mapping[str, Any]) -> None:
        """Simulate a successful write: store the values."""
        self.things.setdefault(name, {}).update(values)

    def drop(self, name: str, values: Mapping[str, Any]) -> None:
        self.things.pop(name)

    def forget(self, name: str, values: Mapping[str, Any]) -> None:
        """Simulate a server that accepts a write but stores nothing."""

    def round_up(self, name: str, values: Mapping[str, Any]) -> None:
        """Simulate a server that accepts a write but always stores 1000 as the `size`."""
        self.keep(name, {**values, "size": 1000})

    def keep_half(self, name: str, values: Mapping[str, Any]) -> None:
        """Simulate a write that stores only its first field and then fails."""
        self.keep(name, dict(list(values.items())[:1]))
        raise Rejected("the drive is full", "XMinioStorageFull", 507, "set the rest")

    def keep_late(self, looks: int) -> Callable[[str, Mapping[str, Any]], None]:
        """Return a simulated write whose change becomes visible only after the given number of reads."""

        def write(name: str, values: Mapping[str, Any]) -> None:
            self.before_looks += [_nothing] * looks + [lambda: self.keep(name, values)]

        return write

    def overtaken(
        self, other: Mapping[str, Any] | None
    ) -> Callable[[str, Mapping[str, Any]], None]:
        """Return a simulated write after which another client stores the values `other`, or deletes the resource if `other` is None."""

        def write(name: str, values: Mapping[str, Any]) -> None:
            self.keep(name, values)
            self.drop(name, {}) if other is None else self.things[name].update(other)

        return write


def _nothing() -> None:
    """Do nothing. Queued before a delayed write, so that the write stays invisible for one more read."""


def unreadable() -> None:
    raise Rejected("try later", "SlowDown", 503, "read it")


def desired(resource: Resource, name: str = "a", **params: Any) -> Wanted:
    return want(resource, {"name": name, **params})


def execute(
    call: Callable[[], None], params: Mapping[str, Any], check: bool = False, diff: bool = True
) -> dict[str, Any]:
    """Run a module as Ansible would, and return its result."""
    from ansible.module_utils.testing import patch_module_args

    output = io.StringIO()
    told = {"_ansible_check_mode": check, "_ansible_diff": diff}
    with (
        patch_module_args({**NOWHERE, **params, **told}),
        contextlib.redirect_stdout(output),
        contextlib.suppress(SystemExit),
    ):
        call()
    return result_of(output.getvalue())
