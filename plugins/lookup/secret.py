# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.secret, which derives credentials from the master secret."""

from __future__ import annotations

DOCUMENTATION = r"""
name: secret
short_description: A credential of the cluster, derived from its master secret
version_added: 1.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Every controller derives the same secret from the same name, so none has to store it. The lookup
    reads the variables C(minio_master_secret), C(minio_cluster_name) and
    C(minio_secret_generations).
  - To rotate a secret, increase its key version in C(minio_secret_generations).
  - A secret that release 0.1.0 left in C(.secrets) next to the inventory counts as the first key
    version.
options:
  _terms:
    description: Names of credentials, such as V(root), V(user:ocr) for a user or
      V(service_account:device-1) for a service account.
    type: list
    elements: str
    required: true
  length:
    description: Length of the secret, which consists of letters and digits.
    type: int
    default: 40
"""

EXAMPLES = r"""
- name: Write a user's secret key to a file
  ansible.builtin.copy:
    content: "{{ lookup('oracle1.minio.secret', 'user:ocr') }}"
    dest: /etc/ocr/secret-key
    mode: "0600"
"""

RETURN = r"""
_raw:
  description: One secret for each name.
  type: list
  elements: str
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[str]:
        self.set_options(var_options=variables, direct=kwargs)
        try:
            secrets = derive.from_variables(variables or {}, self._templar, self._loader)
        except ValueError as error:
            raise AnsibleError(str(error)) from None
        return [secrets.get(str(name), int(self.get_option("length"))) for name in terms]
