# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merge the key versions of all inventory files. Ansible would use those of one file only."""

from __future__ import annotations

import math
from collections.abc import Container, Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError

from .._common.levels import hosts_file, vars_files

GENERATIONS = "minio_secret_generations"


def merged(variables: Mapping[str, Any], templar: Any, loader: Any) -> Any:
    """Return the highest key version that a file gives each credential.

    A value that is no dictionary is returned as it is, for the caller's error.
    """
    written = [variables.get(GENERATIONS), *_in_files(variables, loader)]
    found: dict[str, Any] = {}
    for versions in (templar.template(one) or {} for one in written):
        if not isinstance(versions, Mapping):
            return versions
        for name, version in versions.items():
            found[name] = max(version, found.get(name, version), key=_rank)
    return found


def _rank(version: Any) -> float:
    """What is no number wins, so that it gets its error."""
    return int(version) if str(version).isdecimal() else math.inf


def _in_files(variables: Mapping[str, Any], loader: Any) -> Iterator[Any]:
    groups = variables.get("groups", {})
    nodes = set(groups.get("minio_server", ()))
    names = [name for name in groups if name == "all" or nodes.intersection(groups[name])]
    for path in hosts_file(variables):
        yield from _in_groups(_content(loader, path), names)
    for files in vars_files(loader, variables, "group_vars", names):
        yield from (_content(loader, path).get(GENERATIONS) for path in files)


def _in_groups(groups: Any, names: Container[str]) -> Iterator[Any]:
    for name, group in groups.items() if isinstance(groups, Mapping) else ():
        if name in names and isinstance(group, Mapping):
            yield (group.get("vars") or {}).get(GENERATIONS)
            yield from _in_groups(group.get("children"), names)


def _content(loader: Any, path: str) -> Mapping[str, Any]:
    """Ansible has usually cached the file, with these arguments."""
    try:
        content = loader.load_from_file(path, cache="all", unsafe=True, trusted_as_template=True)
    except AnsibleError:
        return {}  # Ansible reports it if a host needs the file.
    return content if isinstance(content, Mapping) else {}
