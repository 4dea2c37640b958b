# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A manifest that is split into parts: merged, and judged before anything is touched."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ansible_collections.oracle1.minio.plugins.module_utils._engine.canonical import text
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import manifest
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.escapes import unescaped
from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest_file import parse

merged = manifest.merge


def plain(value: Any) -> Any:
    """The same mappings and lists without Ansible's lazy ones.

    Whoever copies a lazy one copies everything that it could refer to.
    """
    if isinstance(value, Mapping):
        return {text(key): plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    return str(value) if isinstance(value, str) else value


def read(parts: Mapping[str, Any]) -> dict[str, Any]:
    """The parts as data. One that is a text is the content of a file, by its path."""
    return {
        name: parse(part, name) if isinstance(part, str) else part
        for name, part in plain(parts).items()
    }


def problems(parts: Mapping[str, Any]) -> list[str]:
    """Everything that is wrong with a manifest of these parts.

    A part that is a text is the content of a file, by its path.
    """
    try:
        return manifest.problems_of(read(parts))
    except AnsibleError as error:
        return [str(error)]


def accounts(parts: Mapping[str, Any]) -> dict[str, str]:
    """Accounts of the manifest, with the secret key that the manifest itself gives.

    They are named as the lookup oracle1.minio.secret names them. A part that is a text is the
    content of a file, by its path.
    """
    whole = merged(read(parts))
    found = {f"user:{entry.get('name')}": entry for entry in whole.get("users") or []}
    found |= {
        f"service_account:{entry.get('access_key')}": entry
        for entry in whole.get("service_accounts") or []
    }
    return {unescaped(name): str(entry.get("secret_key") or "") for name, entry in found.items()}
