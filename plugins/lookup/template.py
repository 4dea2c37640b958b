# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.template, a faster wrapper around ansible.builtin.template."""

from __future__ import annotations

DOCUMENTATION = r"""
name: template
short_description: Internal. Render a template without copying all variables
version_added: 1.1.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Works like P(ansible.builtin.template#lookup), but skips that lookup's deep copy of all
    variables.
  - A template must not change values in place, such as with C(append) on a variable's list.
options:
  _terms:
    description: Names of templates.
    type: list
    elements: str
    required: true
  template_vars:
    description: Additional variables for this template only.
    type: dict
    default: {}
seealso:
  - plugin: ansible.builtin.template
    plugin_type: lookup
"""

EXAMPLES = r"""
- name: Show a template of this role
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.template', 'nginx.conf.j2') }}"
"""

RETURN = r"""
_raw:
  description: The text of each template.
  type: list
  elements: str
"""

from collections.abc import Mapping
from typing import Any

from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase


class _Variables(dict[str, Any]):
    """A dict that turns deepcopy into a shallow copy, to speed up Ansible's template lookup.

    That lookup deep-copies all the variables that it is given.
    """

    def __deepcopy__(self, memo: object) -> dict[str, Any]:
        return dict(self)


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[str]:
        ansible = lookup_loader.get(
            "ansible.builtin.template", loader=self._loader, templar=self._templar
        )
        return ansible.run(terms, _Variables(variables or {}), **kwargs)
