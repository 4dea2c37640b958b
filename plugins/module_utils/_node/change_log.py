# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search a node's change log, and merge the results of all nodes. Standard library only."""

from __future__ import annotations

import contextlib
import heapq
import json
import re
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

# The number of entries to show, newest last.
MOST = 100
# These events stand for every key below their `object`, or for any key.
WHOLESALE, LOST = ("ObjectRemoved:Prefix", "BucketRemoved"), "EntriesLost"
COLUMNS = ("time", "event", "account", "access_key", "address", "version", "object")


def _matches(folder: Path, path: str) -> Iterator[dict[str, Any]]:
    # Go escapes these two characters, and Python does not.
    text = json.dumps(path, ensure_ascii=False).replace("\u2028", r"\u2028")
    named = '"object":' + text.replace("\u2029", r"\u2029")[: -1 if path.endswith("/") else None]
    events = (f'"event":"{event}"' for event in (*WHOLESALE, LOST))
    likely = re.compile("|".join(map(re.escape, (named, *events))))
    for file in folder.glob("*.log*"):
        with file.open(encoding="utf-8", errors="replace", newline="\n") as lines:
            for line in filter(likely.search, lines):
                # A node that has lost power leaves half a line.
                with contextlib.suppress(ValueError):
                    entry = json.loads(line)
                    if named in line or path.startswith(entry.get("object", "")):
                        yield entry


def search(folder: Path, path: str) -> dict[str, Any]:
    """Return the newest `entries` for BUCKET/KEY, BUCKET/PREFIX/ or BUCKET, and their `total`."""
    path = path.lstrip("/")
    newest: list[tuple[str, int, dict[str, Any]]] = []
    total = 0
    for total, entry in enumerate(_matches(folder, path if "/" in path else f"{path}/"), 1):
        add = heapq.heappush if len(newest) < MOST else heapq.heappushpop
        add(newest, (entry["time"], total, entry))
    return {"entries": [entry for *_order, entry in sorted(newest)], "total": total}


def _cell(value: Any) -> str:
    """A key can contain line breaks and the control sequences of a terminal."""
    text = str(value or "-")
    return text if text.isprintable() else json.dumps(text)


def table(results: Mapping[str, Mapping[str, Any]], path: str) -> list[str]:
    """Format the results of change_log_info, by node, as one table that is sorted by time."""
    found = {node: one["changes"] for node, one in results.items() if one.get("changes")}
    entries = [entry for one in found.values() for entry in one["entries"]]
    entries = sorted(entries, key=lambda entry: entry["time"])[-MOST:]
    columns = [name for name in COLUMNS if any(name in entry for entry in entries)]
    rows = [columns, *([_cell(entry.get(name)) for name in columns] for entry in entries)]
    widths = [max(map(len, column)) for column in zip(*rows)]
    lines = ["  ".join(map(str.ljust, row, widths)).rstrip() for row in rows if row]
    if older := sum(one["total"] for one in found.values()) - len(entries):
        lines.append(f"{older} older entries are left out. To see them, name a longer prefix.")
    if not entries:
        hint = " To search a folder, end its name with a slash." * (not path.endswith("/"))
        lines.append(f"The logs that were searched have no change of {_cell(path)}.{hint}")
    return lines + [
        f"Not searched: {node} "
        + ("is unreachable." if one.get("unreachable") else "has no change log.")
        for node, one in results.items()
        if node not in found
    ]
