# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An in-memory test resource with simulated write failures."""

from __future__ import annotations

import contextlib
import io
import json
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
    """Merge labels: keep the existing ones unless all_labels is set."""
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
    """The test resource. Keyword arguments override its attributes and methods."""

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
    """In-memory object store that stands in for the server.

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
        """Return a test resource with these attributes or methods overridden."""
        return Thing(self, kind=kind, **changes)

    def secretive(self, **changes: Any) -> Thing:
        """Return a test resource that has a secret."""
        credential = {"secret": "secret_key", "renamed": {"secret_key": "thing_secret_key"}}
        return self.kind(**{**credential, **changes})

    @property
    def written(self) -> list[tuple[str, str]]:
        return [call for call in self.calls if call[0] != "look"]

    def keep(self, name: str, values: Mapping[str, Any]) -> None:
        """Store the values, as a healthy server does."""
        self.things.setdefault(name, {}).update(values)

    def drop(self, name: str, values: Mapping[str, Any]) -> None:
        self.things.pop(name)

    def forget(self, name: str, values: Mapping[str, Any]) -> None:
        """Accept the write but store nothing."""

    def round_up(self, name: str, values: Mapping[str, Any]) -> None:
        """Accept the write but store a different size."""
        self.keep(name, {**values, "size": 1000})

    def keep_half(self, name: str, values: Mapping[str, Any]) -> None:
        """Store only the first value, then fail."""
        self.keep(name, dict(list(values.items())[:1]))
        raise Rejected("the drive is full", "XMinioStorageFull", 507, "set the rest")

    def keep_late(self, looks: int) -> Callable[[str, Mapping[str, Any]], None]:
        """Return a write that only becomes visible after this many reads."""

        def write(name: str, values: Mapping[str, Any]) -> None:
            self.before_looks += [_nothing] * looks + [lambda: self.keep(name, values)]

        return write

    def overtaken(
        self, other: Mapping[str, Any] | None
    ) -> Callable[[str, Mapping[str, Any]], None]:
        """Return a write after which a concurrent writer stores `other`, or deletes if None."""

        def write(name: str, values: Mapping[str, Any]) -> None:
            self.keep(name, values)
            self.drop(name, {}) if other is None else self.things[name].update(other)

        return write


def _nothing() -> None:
    """Placeholder for a read without a side effect."""


def unreadable() -> None:
    raise Rejected("try later", "SlowDown", 503, "read it")


def wish(resource: Resource, name: str = "a", **params: Any) -> Wanted:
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
    return json.loads(output.getvalue())
