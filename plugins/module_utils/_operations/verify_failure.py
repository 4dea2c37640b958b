# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The message of a failed verification: the likeliest cause first, and the next step. No I/O."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping, Sequence
from textwrap import shorten
from typing import Any

from .heal import drive_name
from .verify import FULL

Facts = Mapping[str, Any]
Probes = Mapping[str, "Facts | None"]

# A fault that one of these checks finds also fails those after it. Other checks follow them.
CAUSES = ("network", "nodes", "drives", "services", "load balancers", "settings", "admin API")
CONSEQUENCES = ("health", "redundancy", "monitoring")
STEPS = {
    "network": "open the port or correct the route or name, and run verify.yml",
    "nodes": "run start.yml",
    "release": "run upgrade.yml",
    "redundancy": "to follow the repairs, run status.yml",
    "monitoring": "run monitoring.yml",
    **dict.fromkeys(("services", "certificates", "parity"), "run site.yml"),
}


def silent_hosts(probes: Probes) -> list[str]:
    return [host for host, seen in probes.items() if (seen or {}).get("status", 0) <= 0]


def failure(checks: Sequence[Facts], probes: Probes, info: Facts, nodes: Collection[str]) -> str:
    """Return "" if all checks passed. `info` is the admin API's server info, or empty."""
    silent = silent_hosts(probes)
    # A host that answers, but not with 200, suffers from a fault of the others.
    first = ("health", *CAUSES) if silent else CAUSES

    def rank(item: Facts) -> int:
        if item["name"] in first:
            return first.index(item["name"])
        return len(first) + (item["name"] in CONSEQUENCES)

    bad = sorted((item for item in checks if not item["ok"]), key=rank)
    if not bad:
        return ""
    logs = [
        f"last log lines of {host}:\n  " + "\n  ".join(_messages(seen["journal"])[-8:])
        for host, seen in probes.items()
        # Beside a silent host, the logs of the others show only its absence.
        if seen and seen.get("journal") and (host in silent or not silent)
    ]
    step = _host_step(silent[0], probes, nodes) if silent else _step(bad[0], info)
    findings = [f"{item['name']}: {item['detail']}" for item in bad]
    steps = [f"Next: {step}"] if step else []
    return "\n".join(["The cluster failed verification.", *findings, *logs, *steps])


def _messages(journal: Sequence[str]) -> list[str]:
    """Return each message once, without the JSON and the stack trace that MinIO logs around it."""
    found = []
    for line in journal:
        try:
            entry = json.loads(line)
            said = f"{entry['level']} {(entry.get('error') or entry)['message']}"
        except (ValueError, LookupError, TypeError):
            said = line
        found.append(shorten(said, 300))
    return list(dict.fromkeys(reversed(found)))[::-1]


def _host_step(host: str, probes: Probes, nodes: Collection[str]) -> str:
    if "status" not in (probes[host] or {}):
        return f"bring {host} back (docs/emergencies.md#a-host-is-dead), and run verify.yml"
    if "SSL" in (probes[host] or {})["error"]:
        return "run site.yml"
    return (
        f"correct what the log of {host} shows, and run {'start' if host in nodes else 'site'}.yml"
    )


def _step(cause: Facts, info: Facts) -> str:
    if FULL in cause["detail"]:
        return "to see the largest buckets, run status.yml"
    if cause["name"] != "drives":
        return STEPS.get(cause["name"], "")
    drives = [drive for server in info["servers"] for drive in server.get("drives") or []]
    dead = [drive_name(drive["endpoint"]) for drive in drives if drive["state"] != "ok"]
    if len(dead) == 1 and ":" in dead[0]:
        host, _colon, path = dead[0].rpartition(":")
        return (
            "if the drive is only unmounted, site.yml mounts it. If it is dead, put in an empty "
            f"one, and run replace_drive.yml -e minio_topology_host={host} "
            f"-e minio_topology_drive={path}"
        )
    # Several dead drives may hold the only copies, so no command that wipes one is offered.
    return "" if dead else STEPS["redundancy"]
