# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the scrape targets of the Prometheus on this host. Standard library only."""

from __future__ import annotations

import base64
import time
from collections.abc import Collection, Mapping
from typing import Any
from urllib.parse import urlsplit

from .._api.errors import Problem
from .health import Node

# The scrape jobs of the role minio_prometheus. Preflight rejects these names for other jobs.
JOBS = (
    *(f"minio-{name}" for name in "cluster bucket usage node resource bucket-requests".split()),
    "minio-drive-latency",
    "node",
    "prometheus",
    "alertmanager",
)
# Seconds in which a failure may stem from a restart. Prometheus also takes five seconds to apply
# a new list of targets.
GRACE = 10.0


def settled(
    server: Node, user: str, password: str, hosts: Collection[str], wait_timeout: float
) -> dict[str, Any]:
    """Return the result `prometheus` of the module endpoint_info.

    Waits up to `wait_timeout` seconds until each required target is up, or fails after GRACE.
    """
    login = {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}
    path = f"{urlsplit(server.endpoint).path}/api/v1/targets?state=active"
    started = time.monotonic()
    # The time of each target's last scrape within GRACE.
    early: dict[tuple[str, str], str] = {}
    while True:
        answer, waited = server.get(path, login), time.monotonic() - started
        try:
            active = answer.json()["data"]["activeTargets"]
        except (Problem, ValueError, KeyError, TypeError):
            error = "the response is no list of targets" if answer.status == 200 else answer.text
            found: dict[str, Any] = {"error": error, "targets": [], "missing": []}
            # Prometheus responds with 503 while it replays its write-ahead log.
            pending = answer.status == 503 or (not answer.status and waited < GRACE)
        else:
            found = _summary(active, hosts)
            scrapes = {
                (one["scrapePool"], one["scrapeUrl"]): one["lastScrape"]
                for one, target in zip(active, found["targets"])
                if target["required"] and target["health"] != "up"
            }
            early = scrapes if waited < GRACE else early
            pending = (bool(found["missing"]) and waited < GRACE) or any(
                # The zero time means that it was never scraped.
                last == early.get(key) or last.startswith("0001-")
                for key, last in scrapes.items()
            )
        if not pending or waited >= wait_timeout:
            return found
        time.sleep(1)


def _summary(active: list[Mapping[str, Any]], hosts: Collection[str]) -> dict[str, Any]:
    targets = []
    for one in active:
        job, node = one["scrapePool"], one["labels"].get("node")
        targets.append(
            {
                "job": job,
                "host": node or one["labels"].get("instance", ""),
                "health": one["health"],
                "error": one["lastError"],
                # The cluster-wide jobs have no node.
                "required": job in JOBS and (node is None or node in hosts),
            }
        )
    scraped = {target["host"] for target in targets if target["job"] == "node"}
    return {"error": "", "targets": targets, "missing": sorted(set(hosts) - scraped)}
