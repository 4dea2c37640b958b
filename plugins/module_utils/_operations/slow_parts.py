# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the hosts and drives that are much slower than their peers, for verify and benchmark.

The alert MinioSlowerThanPeers applies the same rule to the same measurements.
tests/unit/prometheus/test_slow_parts.py holds both to one table.
"""

from __future__ import annotations

import statistics
from collections import defaultdict
from collections.abc import Mapping
from typing import Any

from .._api.client import Client

# A part is slow if it takes FACTOR times the median of its group, and more than its floor.
FACTOR = 5
# Seconds. Below them, a difference is noise or costs clients little.
HOST_FLOOR, DRIVE_FLOOR = 0.005, 0.02
# The last step of each write. Unlike CreateFile, it waits for neither the client nor the network.
COMMIT = "RenameData"
# The median of fewer parts cannot single one out.
GROUP = 3
ADVICE = "docs/emergencies.md#the-cluster-is-slow"

Probes = Mapping[str, Any]


def server_info(client: Client) -> dict[str, Any]:
    """Return the admin API's server info, with each drive's calls of the last minute."""
    return client.admin(
        "GET", "info", {"metrics": "true"}, attempt="read the cluster's state"
    ).json()


def _host_seconds(probes: Probes) -> dict[str, float]:
    """A slow host sees all others as slow, so the best time that any node measured counts."""
    best: dict[str, float] = {}
    for probe in probes.values():
        for host, seconds in (probe or {}).get("response_times", {}).items():
            best[host] = min(seconds, best.get(host, seconds))
    return best


def _drive_seconds(info: Mapping[str, Any]) -> list[dict[tuple[str, str], float]]:
    """For each erasure set, the mean commit by host and path. A healing drive is busy, not ill."""
    sets: dict[tuple[int, int], dict[tuple[str, str], float]] = defaultdict(dict)
    for server in info.get("servers", []):
        host = server["endpoint"].rsplit(":", 1)[0]
        for drive in server.get("drives") or []:
            calls = ((drive.get("metrics") or {}).get("lastMinute") or {}).get(COMMIT, {})
            if calls.get("count") and drive["state"] == "ok" and not drive.get("healing"):
                seconds = calls["acc_time_ns"] / calls["count"] / 1e9
                sets[drive["pool_index"], drive["set_index"]][host, drive["path"]] = seconds
    return list(sets.values())


def _slow(group: Mapping[Any, float], floor: float) -> dict[Any, str]:
    usual = statistics.median(group.values()) if group else 0
    return {
        part: f"{seconds * 1000:.0f} ms, and its peers {usual * 1000:.1f} ms"
        for part, seconds in group.items()
        if seconds > max(floor, FACTOR * usual)
    }


def find(info: Mapping[str, Any], probes: Probes) -> list[str]:
    """Name each slow part. `probes` has the result of endpoint_info by host."""
    hosts = _slow(_host_seconds(probes), HOST_FLOOR)
    return [
        f"host {host} is slow: a response takes {times}; check its network and CPU ({ADVICE})"
        for host, times in hosts.items()
    ] + [
        f"drive {path} on {host} is slow: a write takes {times} ({ADVICE})"
        for drives in _drive_seconds(info)
        for (host, path), times in _slow(drives, DRIVE_FLOOR).items()
        # A lack of CPU delays the host's drives, too.
        if host not in hosts
    ]


def compared(info: Mapping[str, Any], probes: Probes) -> str:
    """Say how many parts had enough measured peers, for a cluster without a slow one."""
    sizes = [len(_host_seconds(probes)), *map(len, _drive_seconds(info))]
    hosts, *sets = (size if size >= GROUP else 0 for size in sizes)
    if not hosts and not any(sets):
        return f"not compared, because fewer than {GROUP} hosts or drives were measured"
    return (
        f"compared {hosts} hosts, and {sum(sets)} drives with writes in the last minute: "
        "none is slow"
    )
