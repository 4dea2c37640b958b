# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.preflight_options."""

from __future__ import annotations

DOCUMENTATION = r"""
name: preflight_options
short_description: Collect what a host's variables give the roles of this collection
version_added: 1.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Picks the host's variables whose name begins with the name of a role, and C(ansible_host).
  - Holds secrets, so a task that uses it needs C(no_log).
  - Made for the role P(oracle1.minio.minio_preflight#role), which hands the result to
    P(oracle1.minio.preflight_variables#filter).
options: {}
seealso:
  - plugin: oracle1.minio.preflight_variables
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Collect what the host is told
  ansible.builtin.set_fact:
    told: "{{ lookup('oracle1.minio.preflight_options') }}"
  no_log: true
"""

RETURN = r"""
_raw:
  description:
    - One dictionary. C(values) holds values by the variable's name, C(former) the same of variables
      that only release 0.1.0 had, C(unknown) names that no release reads.
    - C(unresolved) holds variables that refer to something that is not there (yet), each with the
      name of what is not defined, or an empty text.
    - C(default) names shared variables that the inventory does not set.
  type: list
  elements: dict
"""

from collections.abc import Iterator, Mapping
from typing import Any

from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.options import collect


class Resolved(Mapping[str, Any]):
    """Variables whose templates are resolved when they are asked for."""

    def __init__(self, variables: Mapping[str, Any], templar: Any) -> None:
        self.variables, self.templar = variables, templar

    def __getitem__(self, name: str) -> Any:
        return self.templar.template(self.variables[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self.variables)

    def __len__(self) -> int:
        return len(self.variables)


class LookupModule(LookupBase):
    """Collect what the roles are told."""

    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[dict[str, Any]]:
        written = variables or {}
        return [collect(Resolved(written, self._templar), written)]
