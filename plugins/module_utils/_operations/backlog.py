# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read how many versions have not reached their replicas. Only the default build counts them."""

from __future__ import annotations

import re
from typing import Any

from .._api.client import Client

# Seconds after which a backlog gets a warning.
LATE = 900
SAMPLE = re.compile(
    r'^minio_node_replication_backlog_(\w+)\{bucket="([^"]+)".* (\S+)$', re.MULTILINE
)


def read(client: Client) -> list[dict[str, Any]]:
    """Return {bucket, versions, age} for each replicated bucket, over the nodes that are online."""
    found: dict[str, dict[str, Any]] = {}
    for kind, bucket, value in SAMPLE.findall(client.metrics()):
        entry = found.setdefault(bucket, {"bucket": bucket, "versions": 0, "age": 0})
        if kind == "versions":
            entry["versions"] += int(float(value))
        else:
            entry["age"] = max(entry["age"], int(float(value)))
    return [found[bucket] for bucket in sorted(found)]


def describe(entries: list[dict[str, Any]]) -> str:
    """Name the buckets with the oldest backlog, or return "" if nothing waits."""
    waiting = sorted((item for item in entries if item["versions"]), key=lambda item: -item["age"])
    return ", ".join(
        f"{item['bucket']} ({item['versions']} versions, the oldest for {item['age']} s)"
        for item in waiting[:5]
    ) + (f" and {len(waiting) - 5} more" if waiting[5:] else "")
