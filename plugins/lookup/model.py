# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.model, which builds the model of the cluster for one expression."""

from __future__ import annotations

DOCUMENTATION = r"""
name: model
short_description: Internal. The model of the cluster
version_added: 3.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns an object whose attributes are derived from the task's variables when they are read.
    Only an attribute can be stored or passed to a module, not the object.
"""

EXAMPLES = r"""
- name: Show the nodes in MinIO's order
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.model').nodes }}"
"""

RETURN = r"""
_raw:
  description: One object.
  type: list
  elements: raw
"""

from collections.abc import Mapping
from typing import Any

from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._model.model import Model


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[Model]:
        return [Model(variables or {}, self._templar)]
