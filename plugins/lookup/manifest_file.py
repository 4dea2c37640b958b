# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
name: manifest_file
short_description: Internal. Read a manifest file, unless it is too large
version_added: 1.2.0
author:
  - The oracle1.minio maintainers (@oracle1)
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Finds and decrypts a file as P(ansible.builtin.file#lookup) does, but checks its size first.
options:
  _terms:
    description: Paths of manifest files.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show a manifest file
  ansible.builtin.debug:
    msg: "{{ lookup('oracle1.minio.manifest_file', 'manifest.yml') }}"
"""

RETURN = r"""
_raw:
  description: The text of each file.
  type: list
  elements: str
"""

import os
from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ansible_collections.oracle1.minio.plugins.module_utils._engine.documents import MAX_BYTES
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.manifest_file import TOO_LARGE

_VAULT = b"$ANSIBLE_VAULT"
# Factor by which ansible-vault enlarges a file, because it hex-encodes twice and adds line breaks.
# The size limit for an encrypted manifest file is raised by this factor.
_VAULT_GROWTH = 4.1


class LookupModule(LookupBase):
    """Read the manifest file with Ansible's loader, which decrypts vault files."""

    def run(
        self, terms: Any, variables: Mapping[str, Any] | None = None, **kwargs: Any
    ) -> list[str]:
        return [self._text(str(path), variables or {}) for path in terms]

    def _text(self, path: str, variables: Mapping[str, Any]) -> str:
        found = self.find_file_in_search_path(variables, "files", path, ignore_missing=True)
        if not found or not os.path.isfile(found):
            raise AnsibleError(f"the manifest file {path} does not exist: check its path")
        with open(found, "rb") as file:
            growth = _VAULT_GROWTH if file.read(len(_VAULT)) == _VAULT else 1
        if os.path.getsize(found) > MAX_BYTES * growth:
            raise AnsibleError(f"{path}: {TOO_LARGE}")
        # Ansible's loader returns text. Decoding and encoding as Latin-1 recovers the file's exact
        # bytes, even if it is not UTF-8.
        content = self._loader.get_text_file_contents(found, encoding="latin-1").encode("latin-1")
        return content.decode("utf-8", "surrogateescape")
