# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that merge and validate a manifest, whose parts come from variables and files."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError

from ansible_collections.oracle1.minio.plugins.module_utils._engine.canonical import (
    stored_name,
    text,
)
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import manifest
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.escapes import unescaped
from ansible_collections.oracle1.minio.plugins.module_utils._operations.versions import some

from .as_written import as_written
from .manifest_file import parse


def merged(parts: Mapping[str, Any]) -> dict[str, Any]:
    """Merge a manifest's variables and file texts. See read() for the input format."""
    texts = {name: part for name, part in parts.items() if isinstance(part, str)}
    return manifest.merge({**parts, **read(texts)})


def plain(value: Any) -> Any:
    """Convert Ansible's lazy containers to plain dictionaries and lists.

    Copying a lazy container would also copy every variable that it could refer to.
    """
    if isinstance(value, Mapping):
        return {text(key): plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [plain(item) for item in value]
    return str(value) if isinstance(value, str) else value


def read(parts: Mapping[str, Any]) -> dict[str, Any]:
    """Convert the sources of a manifest (variables and file texts) to plain data, by source name.

    A part is a variable's value, or the text of a manifest file with its path as the name.
    """
    return {
        name: parse(part, name) if isinstance(part, str) else part
        for name, part in plain(parts).items()
    }


def _unreplicated(whole: Mapping[str, Any]) -> list[str]:
    def active(entries: Any) -> list[Any]:
        listed = [item for item in entries or [] if isinstance(item, Mapping)]
        return [
            item
            for item in listed
            if item.get("state") != "absent" and item.get("enabled") is not False
        ]

    if active(whole.get("site_replication")):
        return []
    names = [
        str(bucket.get("name"))
        for bucket in active(whole.get("buckets"))
        if not active(bucket.get("replication"))
        and any(
            "transition" in key.lower() for rule in active(bucket.get("lifecycle")) for key in rule
        )
    ]
    warning = (
        f"{some(names, len(names))}: tiered, but not replicated. If this cluster is lost, nobody "
        "can read its objects in the tier; replicate these buckets (docs/replication.md)"
    )
    return [warning] if names else []


def problems(parts: Mapping[str, Any], warnings: bool = False) -> list[str]:
    """Return all validation errors of a manifest, given as variables and file texts by name.

    With `warnings`, return the risks of a valid manifest instead.
    """
    try:
        if warnings:
            return _unreplicated(merged(read(parts)))
        return manifest.problems_of(read(as_written(parts)))
    except AnsibleError as error:
        return [str(error)]


def accounts(parts: Mapping[str, Any]) -> dict[str, dict[str, str]]:
    """Map each account in the manifest to its access key, and its explicit secret key or "".

    A removed account has neither.
    Accounts are named as in the lookup oracle1.minio.secret. See read() for the input format.
    """
    whole = merged(read(parts))
    found = {f"user:{entry.get('name')}": entry for entry in whole.get("users") or []}
    found |= {
        f"service_account:{entry.get('access_key')}": entry
        for entry in whole.get("service_accounts") or []
    }
    return {
        unescaped(name): {
            "access_key": stored_name(unescaped(name).partition(":")[2]),
            "secret_key": str(entry.get("secret_key") or ""),
        }
        if entry.get("state") != "absent"
        else {}
        for name, entry in found.items()
    }
