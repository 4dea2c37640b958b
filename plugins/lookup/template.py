# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.template, which renders a template without copying all variables."""

from __future__ import annotations

DOCUMENTATION = r"""
name: template
short_description: Internal. Render a template of a role
version_added: 2.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Gives the same text as P(ansible.builtin.template#lookup), which makes a deep copy of all
    variables for each template. A template must therefore not change a variable.
options:
  _terms:
    description: Paths of templates, relative to the role's directory C(templates).
    type: list
    elements: str
    required: true
  template_vars:
    description: Further variables for the templates.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Show the unit
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.template', 'minio.service.j2') }}"
"""

RETURN = r"""
_raw:
  description: The text of each template.
  type: list
  elements: str
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase
from ansible.template import trust_as_template


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[Any]:
        given = {**(variables or {}), **kwargs.get("template_vars", {})}
        return [self._render(term, given) for term in terms]

    def _render(self, name: str, variables: dict[str, Any]) -> Any:
        found = self.find_file_in_search_path(variables, "templates", name)
        if not found:
            raise AnsibleError(f"the template {name} was not found")
        path = Path(found)
        templar = self._templar.copy_with_new_env(
            available_variables=variables, searchpath=[str(path.parent)]
        )
        text = trust_as_template(path.read_text(encoding="utf-8"))
        return templar.template(text, escape_backslashes=False)
