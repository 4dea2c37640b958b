# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the file and line that an error is about."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    MANIFEST,
    subject,
)

from .._preflight.written import definitions

Keys = tuple[str, ...]


class Places:
    """`parts` are the manifest's, by the name of their variable or by their file's path."""

    def __init__(self, loader: Any, files: Iterable[str], parts: Mapping[str, Any]) -> None:
        # The keys below each variable, and below each entry of the manifest.
        self._below: dict[Keys, dict[Keys, str]] = defaultdict(dict)
        # Of the files of one group, Ansible uses the last.
        for path in sorted(files, reverse=True):
            for keys, place in definitions(loader, path):
                if part := next((name for name in parts if path.endswith(name)), ""):
                    keys = (part, *keys)
                # In a hosts file, groups such as minio_server come before the variable.
                for at in {0, *(at for at, key in enumerate(keys) if key.startswith("minio_"))}:
                    for length in (1, 3):
                        root, rest = keys[at : at + length], keys[at + length :]
                        self._below[root].setdefault(rest, place)
        self._entries: dict[str, list[Keys]] = defaultdict(list)
        for name, part in parts.items():
            for key, entries in part.items() if isinstance(part, Mapping) else ():
                listed = entries if key in MANIFEST and isinstance(entries, list) else ()
                for number, entry in enumerate(listed, 1):
                    if isinstance(entry, Mapping):
                        self._entries[subject(key, entry)].append((name, key, str(number)))

    def of(self, problem: str) -> str:
        """Return FILE:LINE of the deepest key that the error names, or "" if it names none."""
        said = re.split("; |: (?:use|did you mean) ", problem)[0]
        words = re.findall(r"[\w./*-]*\w", said)
        roots = self._entries.get(problem.partition(": ")[0]) or [
            (word,) for word in words if "_" in word or "." in word if (word,) in self._below
        ]
        named = {*words, *(part for word in words for part in word.split("."))}
        best, depth = "", -1
        for root in roots:
            for keys, place in self._below[root].items():
                # An error does not always give the number of a list's entry.
                is_named = all(key in named or key.isdigit() for key in keys)
                count = sum(key in named for key in keys) if is_named else 0
                if count > depth:
                    best, depth = place, count
            if len(root) == 1:
                break
        return best
