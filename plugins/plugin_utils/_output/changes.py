# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Merge what the nodes have found in their change logs: who has written and deleted what."""

from __future__ import annotations

import json
import re
import shlex
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import astuple, dataclass, fields
from datetime import datetime, timedelta
from functools import cached_property
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable
from ansible_collections.oracle1.minio.plugins.module_utils._node.change_log import MOST

COLUMNS = ("time", "event", "account", "access_key", "address", "version", "object")
# A node logs a delete when the request ends. No request is expected to take longer.
LONGEST_DELETE = timedelta(minutes=1)


@dataclass
class Group:
    account: str
    event: str
    count: int
    first: str
    last: str

    @property
    def is_deletion(self) -> bool:
        """Of a client. What a lifecycle rule has expired does not come back."""
        return bool(self.account) and self.event.startswith(("ObjectRemoved", "BucketRemoved"))


@dataclass
class Changes:
    """`results` are those of change_log_info, by node."""

    path: str
    results: Mapping[str, Mapping[str, Any]]

    @property
    def _found(self) -> dict[str, Mapping[str, Any]]:
        return {node: one["changes"] for node, one in self.results.items() if one.get("changes")}

    @cached_property
    def groups(self) -> list[Group]:
        merged: dict[tuple[str, str], Group] = {}
        for one in (Group(**group) for found in self._found.values() for group in found["groups"]):
            if known := merged.get((one.account, one.event)):
                one.count += known.count
                one.first, one.last = min(one.first, known.first), max(one.last, known.last)
            merged[one.account, one.event] = one
        return sorted(merged.values(), key=lambda group: group.first)

    @property
    def deletions(self) -> dict[str, str]:
        """The time of each account's first deletion."""
        return {one.account: one.first for one in reversed(self.groups) if one.is_deletion}

    def lines(self, earlier: Iterable[Mapping[str, str]], retrieve: str) -> list[str]:
        """`earlier` has each node's last entry before the deletions. `retrieve` is a command."""
        lines = [*self._entries(), *self._unsearched()]
        if self.groups:
            names = [field.name for field in fields(Group)]
            lines += ["", *_table(names, map(astuple, self.groups))]
        earlier = list(earlier)
        for account, first in sorted(self.deletions.items(), key=lambda pair: pair[1]):
            # As early as possible, but without undoing the change before it.
            start = datetime.fromisoformat(first) - LONGEST_DELETE
            times = [f"{start:%FT%T.%f}"[:-3] + "Z", *(one.get(first, "") for one in earlier)]
            lines += [
                "",
                f"To return {printable(self.path)} to its state before the first deletion by "
                f"{printable(account)} (--check shows the plan):",
                f"  {retrieve} {self._arguments(max(times))}",
            ]
        return lines

    def _arguments(self, time: str) -> str:
        given = {"minio_retrieve_path": self.path.lstrip("/"), "minio_retrieve_time": time}
        if re.fullmatch(r"[\w./-]+", self.path, re.ASCII):
            return " ".join(f"-e {name}={value}" for name, value in given.items())
        return f"-e {shlex.quote(json.dumps(given))}"

    def _entries(self) -> list[str]:
        entries = [entry for one in self._found.values() for entry in one["entries"]]
        if not entries:
            hint = " To search a folder, end its name with a slash." * (not self.path.endswith("/"))
            return [f"The logs that were searched have no change of {printable(self.path)}.{hint}"]
        entries = sorted(entries, key=lambda entry: entry["time"])[-MOST:]
        columns = [name for name in COLUMNS if any(name in entry for entry in entries)]
        lines = _table(columns, ([entry.get(name) for name in columns] for entry in entries))
        if older := sum(group.count for group in self.groups) - len(entries):
            lines.append(f"{older} older entries are left out. The next table counts all.")
        return lines

    def _unsearched(self) -> list[str]:
        return [
            f"Not searched: {node} "
            + ("has no change log." if "changes" in one else "is unreachable.")
            for node, one in self.results.items()
            if not one.get("changes")
        ]


def _table(columns: Sequence[str], values: Iterable[Sequence[Any]]) -> list[str]:
    rows = [columns, *([printable(str(value or "-")) for value in row] for row in values)]
    widths = [max(map(len, column)) for column in zip(*rows)]
    return ["  ".join(map(str.ljust, row, widths)).rstrip() for row in rows]
