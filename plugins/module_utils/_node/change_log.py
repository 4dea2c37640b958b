# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search a node's change log. Standard library only."""

from __future__ import annotations

import contextlib
import heapq
import json
import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any

# The number of entries to show, newest last.
MOST = 100
# These events stand for every key below their `object`, or for any key.
WHOLESALE, LOST = ("ObjectRemoved:Prefix", "BucketRemoved"), "EntriesLost"


def _matches(folder: Path, path: str) -> Iterator[dict[str, Any]]:
    path = path.lstrip("/")
    path = path if "/" in path else f"{path}/"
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
    """Search for BUCKET/KEY, BUCKET/PREFIX/ or BUCKET.

    Returns the newest `entries`, and `groups` that count all of them by account and event.
    """
    newest: list[tuple[str, int, dict[str, Any]]] = []
    groups: dict[tuple[str, str], dict[str, Any]] = {}
    for number, entry in enumerate(_matches(folder, path)):
        time, account, event = entry["time"], entry.get("account", ""), entry["event"]
        add = heapq.heappush if len(newest) < MOST else heapq.heappushpop
        add(newest, (time, number, entry))
        empty = {"account": account, "event": event, "count": 0, "first": time, "last": time}
        group = groups.setdefault((account, event), empty)
        group.update(
            count=group["count"] + 1, first=min(group["first"], time), last=max(group["last"], time)
        )
    return {"entries": [entry for *_order, entry in sorted(newest)], "groups": [*groups.values()]}


def latest_before(folder: Path, path: str, times: Sequence[str]) -> dict[str, str]:
    """For each time, that of the last earlier entry, or ""."""
    found = sorted(entry["time"] for entry in _matches(folder, path))
    return {time: ["", *found][bisect_left(found, time)] for time in times}
