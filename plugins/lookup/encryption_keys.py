# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lookup oracle1.minio.encryption_keys, which describes the nodes' key file."""

from __future__ import annotations

DOCUMENTATION = r"""
name: encryption_keys
short_description: Internal. The keys for encryption at rest
version_added: 3.0.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - The result contains secrets.
"""

EXAMPLES = r"""
- name: Show where the nodes keep their keys
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.encryption_keys').file }}"
"""

RETURN = r"""
_raw:
  description: One dictionary.
  type: list
  elements: dict
  contains:
    text:
      description: The content of the key file, with the current key in its first line.
      type: str
    file:
      description:
        - The file's name. It changes with the keys, so no key is overwritten, and a node with other
          keys than its peers does not start.
      type: str
    check:
      description: If there are previous keys, the value by which the server recognizes the current
        one. Otherwise it is empty.
      type: str
"""

import base64
import hmac
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.module_utils._facts.encryption import digest
from ansible_collections.oracle1.minio.plugins.plugin_utils._secrets import derive, encryption_keys

NAMES = (
    encryption_keys.CHOICE,
    encryption_keys.KEY,
    encryption_keys.PREVIOUS_KEYS,
    "minio_server_settings",
)


class LookupModule(LookupBase):
    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[dict[str, str]]:
        variables = variables or {}
        values = {name: self._templar.template(variables.get(name)) for name in NAMES}
        try:
            secrets = derive.from_variables(variables, self._templar, self._loader)
            current, *previous = encryption_keys.keys(values, secrets)
            text = "".join(f"{key}\n" for key in (current, *previous))
            if not previous or not encryption_keys.are_used(values):
                return [{"text": text, "file": "encryption.key", "check": ""}]
            key = base64.b64decode(current.partition(":")[2])
        except ValueError as error:
            raise AnsibleError(str(error)) from None
        check = hmac.new(key, b"encrypt-settings", "sha256").hexdigest()
        return [{"text": text, "file": f"encryption-{digest(text)}.keys", "check": check}]
