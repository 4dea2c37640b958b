# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.preflight_options, which collects a host's variables for validation."""

from __future__ import annotations

DOCUMENTATION = r"""
name: preflight_options
short_description: Internal. Collect a host's variables for the preflight checks
version_added: 1.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Evaluates the host's C(minio_*) variables and C(ansible_host).
  - The result contains secrets, so a task that uses it needs C(no_log).
options:
  duplicates:
    description: Return only C(problems) and C(warnings) about variables that one level of the
      inventory defines twice.
    type: bool
    version_added: 1.4.0
  answer:
    description: Return only this variable. The answer to a survey in AWX stays text.
    type: str
    version_added: 1.4.0
"""

EXAMPLES = r"""
- name: Collect the host's variables
  ansible.builtin.set_fact:
    collected: "{{ lookup('oracle1.minio.preflight_options') }}"
  no_log: true
"""

RETURN = r"""
_raw:
  description:
    - One dictionary. C(values) maps variable names to values.
    - C(unresolved) maps each variable that could not be evaluated to the undefined name that it
      refers to, or to an empty string.
    - C(default) lists the shared variables that the inventory does not set.
  type: list
  elements: dict
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ansible import context
from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.options import collect
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.written import (
    answer,
    duplicates,
)
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import generations
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets.digest import digest


class Resolved(Mapping[str, Any]):
    """A view of Ansible variables that evaluates a variable's Jinja template when it is read."""

    def __init__(self, variables: Mapping[str, Any], templar: Any) -> None:
        self.variables, self.templar = variables, templar

    def __getitem__(self, name: str) -> Any:
        return self.templar.template(self.variables[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self.variables)

    def __len__(self) -> int:
        return len(self.variables)


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[Any]:
        written = variables or {}
        resolved = Resolved(written, self._templar)
        if kwargs.get("duplicates"):
            return [duplicates(self._loader, written)]
        if name := kwargs.get("answer"):
            return [
                answer(self._loader, context.CLIARGS.get("extra_vars", ()), name, resolved[name])
            ]
        found = collect(resolved, written)
        if generations.GENERATIONS in found["values"]:
            merged = generations.merged(written, self._templar, self._loader)
            found["values"][generations.GENERATIONS] = merged
        groups, skipped = written.get("groups", {}), written.get("ansible_skip_tags", ())
        return [{**found, "digest": digest(found, groups, skipped)}]
