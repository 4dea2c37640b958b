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


def unpatched_nodes(results: Mapping[str, Result]) -> list[str]:
    """The reachable nodes if all of them run MinIO without our patches, else an empty list.

    A node is patched if its result of redundancy_info has `source: server`, which means that MinIO
    itself tracks its pending repairs.
    """
    sources = {
        host: result["redundancy"]["source"]
        for host, result in results.items()
        if "redundancy" in result
    }
    return [] if "server" in sources.values() else list(sources)


def heal_report(
    results: Sequence[Result],
    buckets: Sequence[str],
    settings: Result | None = None,
    hidden: Iterable[str] = (),
) -> dict[str, Any]:
    """Build the final report of heal.yml from its task results.

    `results`: of the module heal, one for each of `buckets`, or one for the whole cluster.
    Only unpatched nodes have `settings`, the result of heal_bucket_settings, and `hidden`, the keys
    that they cannot heal because they are below another key: the object x hides x/y.
    """
    heals = [result["heal"] for result in results]
    problems = [problem for heal in heals for problem in heal["problems"]]
    names = {name.lower(): name for name in reversed(list(hidden))}
    not_checked = {"reason": UNPATCHED, "hidden_objects": sorted(names.values(), key=str.lower)}
    return {
        "buckets": heals if buckets else heals[0]["buckets"],
        "bucket_settings": (settings or {}).get("repaired", []),
        "problems": [*problems, *(settings or {}).get("problems", [])],
        "advice": advice(problems),
        "not_checked": {} if settings is None else not_checked,
    }


def fixed_faults(entries: Sequence[Result], running: Iterable[str]) -> list[str]:
    """IDs of the data integrity bugs that all these releases fix. An unknown build fixes none."""
    fixed = {
        entry["release"]: entry.get("fixed_faults", [])
        for entry in entries
        if entry["component"] == "server"
    }
    return sorted(set.intersection(*(set(fixed.get(release, [])) for release in running)))
