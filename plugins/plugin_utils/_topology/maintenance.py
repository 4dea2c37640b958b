# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evaluate the task results of heal.yml, decommission.yml and rebalance.yml. No I/O."""

from __future__ import annotations

import base64
import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._operations.losses import advice

Result = Mapping[str, Any]
HostVars = Mapping[str, Mapping[str, Any]]

UNPATCHED = (
    "This MinIO release lacks the integrity patches. Its healing cannot find or repair three "
    "kinds of damage: changes to tags, retention and legal holds that a drive missed; outdated "
    "inline data (small objects); and hidden objects, whose keys are nested under another "
    "object's key (a/b under a). Update to the patched build."
)


def split_names(given: Any) -> list[str]:
    """Turn "a, b c" into a list of names. AWX forms and -e pass a list as one string."""
    if isinstance(given, (list, tuple)):
        return [name for value in given for name in split_names(value)]
    return [] if given is None else re.findall(r"[^\s,]+", str(given))


def same_mount(tables: Iterable[Result], path: str) -> bool:
    """Whether all given /proc mountinfo files show the same device mounted at `path`.

    `tables`: results of the module slurp.
    """
    devices = set()
    for table in tables:
        text = base64.b64decode(table["content"]).decode(errors="replace")
        rows = [line.split(" ") for line in text.splitlines()]
        # The last mount at a path hides the earlier ones.
        mounts = {row[4].replace(r"\040", " "): row[2] for row in rows}
        devices.add(mounts.get(path.rstrip("/")))
    return len(devices) == 1


def unpatched_nodes(hosts: Sequence[str], hostvars: HostVars) -> list[str]:
    """The reachable nodes if all of them run MinIO without our patches, else an empty list.

    A node is patched if redundancy_info returns `source: server`, which means that MinIO itself
    tracks its pending repairs.
    """
    results = {host: hostvars[host].get("__minio_report_redundancy", {}) for host in hosts}
    sources = {
        host: result["redundancy"]["source"]
        for host, result in results.items()
        if "redundancy" in result
    }
    return [] if "server" in sources.values() else list(sources)


def heal_report(
    results: Sequence[Result], buckets: Sequence[str], unpatched: Sequence[str], hostvars: HostVars
) -> dict[str, Any]:
    """Build the final report of heal.yml from its task results.

    Returns `buckets`, `bucket_settings`, `problems`, `advice` and `not_checked`.
    `results`: of the module heal, one for each of `buckets`, or one for the whole cluster.
    `unpatched`: the nodes that ran heal_unpatched.yml. The first one repaired the bucket settings.
    """
    heals = [result["heal"] for result in results]
    settings = hostvars[unpatched[0]].get("__minio_heal_settings", {}) if unpatched else {}
    problems = [problem for heal in heals for problem in heal["problems"]]
    return {
        "buckets": heals if buckets else heals[0]["buckets"],
        "bucket_settings": settings.get("repaired", []),
        "problems": [*problems, *settings.get("problems", [])],
        "advice": advice(problems),
        "not_checked": (
            {"reason": UNPATCHED, "hidden_objects": _hidden_objects(unpatched, hostvars)}
            if unpatched
            else {}
        ),
    }


def _hidden_objects(nodes: Sequence[str], hostvars: HostVars) -> list[str]:
    """List the object keys that unpatched MinIO cannot heal because they are below another key.

    For example, the object x hides the object x/y. Sorted and deduplicated ignoring case.
    """
    names: dict[str, str] = {}
    for node in nodes:
        # The result of the drive scan has no key `content` if a drive of the node is missing.
        content = hostvars[node].get("__minio_heal_content", {}).get("content", {})
        for name in content.get("nested", {}).get("names", []):
            names.setdefault(name.lower(), name)
    return sorted(names.values(), key=str.lower)


def fixed_faults(entries: Sequence[Result], hosts: Sequence[str], hostvars: HostVars) -> list[str]:
    """IDs of the data integrity bugs that are fixed on every node. An unknown build fixes none."""
    fixed = {
        entry["release"]: entry.get("fixed_faults", [])
        for entry in entries
        if entry["component"] == "server"
    }
    running = [
        hostvars[host].get("__minio_topology_server", {}).get("running_release") for host in hosts
    ]
    return sorted(set.intersection(*(set(fixed.get(release, [])) for release in running)))
