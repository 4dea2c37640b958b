# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""MinIO's history of configuration changes, which shows what is saved but not yet loaded."""

from __future__ import annotations

from collections.abc import Collection
from datetime import datetime, timedelta
from email.utils import parsedate_to_datetime
from typing import Any

from ..._engine import canonical
from ..._engine.source import Source
from .notation import understood

# MinIO's start time is only known to the second.
SECOND = timedelta(seconds=1)


def history(source: Source) -> list[dict[str, Any]]:
    """Return MinIO's history of configuration changes."""
    query, attempt = {"count": "0"}, "read the configuration history"
    answer = source.admin("GET", "list-config-history-kv", query, decrypted=True, attempt=attempt)
    return answer.json() or []


def changes(
    source: Source, name: str, keys: Collection[str]
) -> list[tuple[datetime, dict[str, str]]]:
    """Return (time, settings) for each past change to a subsystem or target, oldest first."""
    found = []
    for entry in history(source):
        # Python before 3.11 parses no nanoseconds, so the text orders changes within a second.
        written = entry["createTime"]
        moment = datetime.fromisoformat(canonical.moment(written).replace("Z", "+00:00"))
        for line in entry.get("data", "").splitlines():
            subject, _blank, rest = line.partition(" ")
            if subject in (name, f"{name}:_"):
                found.append((moment, written.rstrip("Z"), understood(rest, keys)))
    return [(moment, values) for moment, _text, values in sorted(found, key=lambda one: one[:2])]


def started(source: Source) -> datetime:
    """Return the start time of the node with the longest uptime."""
    info = source.admin("GET", "info", attempt="read the server's uptime")
    servers = info.json().get("servers") or []
    uptime = max((server.get("uptime") or 0 for server in servers), default=0)
    return parsedate_to_datetime(info.headers["Date"]) - timedelta(seconds=uptime)
