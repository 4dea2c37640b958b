# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's variables as plain data. Each is evaluated at most once."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

from ansible.errors import AnsibleUndefinedVariable
from ansible.plugins.filter.core import to_bool
from ansible.template import Templar
from jinja2 import Undefined, UndefinedError
from jinja2.filters import do_int

type Data = Mapping[str, Any]


class Missing(AnsibleUndefinedVariable):
    """Ansible evaluates the loop of a skipped task, too, and forgives only this error."""


class Variables(Mapping[str, Any]):
    """The variables of a task or a host. `written` has them with their templates."""

    def __init__(self, written: Data, templar: Templar) -> None:
        self.written, self._outer = written, templar
        self._values: dict[str, Any] = {}

    @cached_property
    def templar(self) -> Templar:
        return self._outer.copy_with_new_env(available_variables=self.written)

    def __getitem__(self, name: str) -> Any:
        if name not in self._values:
            if name not in self.written:
                raise Missing(f"'{name}' is undefined")
            value = self.written[name]
            # Facts are large, and have no templates.
            is_final = name == "ansible_facts" or not _may_have_template(value)
            self._values[name] = value if is_final else _plain(self.templar.template(value))
        return self._values[name]

    def get(self, key: str, default: Any = None) -> Any:
        return self[key] if key in self.written else default

    def __contains__(self, name: object) -> bool:
        return name in self.written

    def __iter__(self) -> Iterator[str]:
        return iter(self.written)

    def __len__(self) -> int:
        return len(self.written)

    def optional(self, name: str, default: Any = None) -> Any:
        """As Jinja's `default`: for a variable of a role that this play may not have loaded."""
        try:
            return self.get(name, default)
        except AnsibleUndefinedVariable, UndefinedError:
            return default

    def flag(self, name: str, default: bool | None = None) -> bool:
        """As Jinja's `bool`, because -e and surveys pass strings."""
        return to_bool(self[name] if default is None else self.optional(name, default))

    def number(self, name: str, default: int | None = None) -> int:
        return do_int(self[name] if default is None else self.optional(name, default))


class Inventory(dict[str, Variables]):
    """`hostvars`, which has no role defaults. Ansible would collect them again at each access."""

    def __init__(self, hostvars: Any, templar: Templar) -> None:
        super().__init__()
        self._hostvars, self._templar = hostvars, templar

    def __contains__(self, host: object) -> bool:
        return host in self._hostvars

    def __missing__(self, host: str) -> Variables:
        if host not in self:
            raise Missing(f"the inventory has no host {host}")
        return self.setdefault(host, Variables(self._hostvars.raw_get(host), self._templar))


def _may_have_template(value: Any) -> bool:
    if isinstance(value, str):
        return "{" in value
    return not isinstance(value, int | float | None)


def _plain(value: Any) -> Any:
    """Inside a template, Ansible evaluates containers lazily, and returns errors as values."""
    match value:
        case Undefined():
            return str(value)  # Raises its error.
        case dict():
            return {key: _plain(item) for key, item in value.items()}
        case list() | tuple():
            return [_plain(item) for item in value]
    return value
