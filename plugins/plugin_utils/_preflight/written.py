# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read variables as their files have them, to find what Ansible has overridden or converted."""

from __future__ import annotations

import io
import os
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

import yaml
from ansible import constants
from ansible.errors import AnsibleError

from .._common.levels import hosts_file, vars_files
from .._manifest.manifest_file import Loader
from .._secrets.generations import GENERATIONS
from .specs import MANIFEST

# The keys that lead to a value, and where the last one is written.
Definition = tuple[tuple[str, ...], str]
# An ignored definition of these leaves a key or an account that should go.
_ON_ACCESS = frozenset((GENERATIONS, "minio_configure_prune"))


def _compose(loader: Any, path: str) -> yaml.Node | None:
    try:
        return yaml.compose(io.StringIO(loader.get_text_file_contents(path)), Loader)
    except (AnsibleError, yaml.YAMLError):
        return None  # Ansible reports it if a host needs the file.


def _entries(node: yaml.Node | None) -> list[tuple[yaml.Node, yaml.Node]]:
    pairs = node.value if isinstance(node, yaml.MappingNode) else []
    return [
        pair for pair in pairs if isinstance(pair[0], yaml.ScalarNode) and pair[0].value != "<<"
    ]


def definitions(loader: Any, path: str) -> Iterator[Definition]:
    pending: list[tuple[tuple[str, ...], yaml.Node | None]] = [((), _compose(loader, path))]
    seen = set()
    # The list grows meanwhile. `seen` keeps aliases from multiplying it.
    for keys, node in pending:
        if (visit := (id(node), _variable(keys))) in seen:
            continue
        seen.add(visit)
        if isinstance(node, yaml.SequenceNode):
            pending += [((*keys, str(n)), item) for n, item in enumerate(node.value, 1)]
        for key, value in _entries(node):
            pending.append(((*keys, key.value), value))
            merges = constants.DEFAULT_HASH_BEHAVIOUR == "merge" and _entries(value)
            if not merges:
                yield (*keys, key.value), f"{path}:{key.start_mark.line + 1}"


def _variable(keys: Iterable[str]) -> str:
    """Return the manifest variable among the keys. In a hosts file, groups come before it."""
    return next((key for key in keys if key.startswith(MANIFEST)), "")


def _levels(loader: Any, variables: Mapping[str, Any]) -> Iterator[list[str]]:
    groups = variables.get("groups", {})
    yield hosts_file(variables)
    yield from vars_files(loader, variables, "group_vars", groups)
    yield from vars_files(loader, variables, "host_vars", groups.get("all", ()))


def _is_overridden(keys: tuple[str, ...], places: list[str]) -> bool:
    """The key versions of different files are merged."""
    files = {place.rpartition(":")[0] for place in places}
    return len(places) > (len(files) if keys[0] == GENERATIONS else 1)


def duplicates(loader: Any, variables: Mapping[str, Any]) -> dict[str, list[str]]:
    """Find what one level defines twice: `problems` if that can leave access, else `warnings`."""
    found: dict[str, list[str]] = {"problems": [], "warnings": []}
    for files in _levels(loader, variables):
        places = defaultdict(list)
        for keys, place in (one for path in files for one in definitions(loader, path)):
            places[keys].append(place)
        twice = {keys for keys in places if _is_overridden(keys, places[keys])}
        for keys in sorted(twice):
            if any(keys[:length] in twice for length in range(len(keys))):
                continue
            fault = (
                f"{'.'.join(keys)} is defined in {' and '.join(places[keys])}, and Ansible uses "
                "only one of them; merge them"
            )
            if keys[-1] == _variable(keys) != f"{MANIFEST}_file":
                found["problems"].append(f"{fault}, or rename one, such as {keys[-1]}_team")
            elif _variable(keys) or _ON_ACCESS.intersection(keys):
                found["problems"].append(fault)
            elif any(key.startswith("minio_") for key in keys):
                found["warnings"].append(fault)
    return found


def answer(loader: Any, extra_vars: Iterable[str], name: str, value: Any) -> Any:
    """Return a survey's answer as it was typed, or else the variable's value.

    AWX writes !unsafe '0042', which ansible-core reads as the octal number 34.
    """
    if isinstance(value, (str, list)):
        return value
    for path in reversed([one[1:] for one in extra_vars if one.startswith("@")]):
        for key, node in _entries(_compose(loader, os.path.abspath(path))):
            if key.value == name and node.tag == "!unsafe" and isinstance(node.value, str):
                # A later -e can have overridden the answer.
                return node.value if yaml.safe_load(node.value) == value else value
    return value
