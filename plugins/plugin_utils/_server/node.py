# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decisions of the role minio_server: which binary to install, empty drives, and restart checks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from .._topology import drive_plan

EARLIER_RELEASES = 2


def majority_binary(checked: Iterable[Mapping[str, Mapping[str, Any]]]) -> dict[str, Any]:
    """Find the MinIO binary that most nodes have, by comparing the nodes' checksums.

    Returns its `checksum` as a line of sha256sum, and the nodes that have it as `holders`. Both are
    empty if no node has an intact binary. In a tie, every host picks the highest checksum.
    `checked`: for each host of the play, its results of sha256sum by node.
    """
    holders: dict[str, list[str]] = {}
    for results in checked:
        for host, result in results.items():
            # An unreachable node has no `rc`.
            if result.get("rc") == 0:
                holders.setdefault(result["stdout"], []).append(host)
    checksum = max(holders, key=lambda line: (len(holders[line]), line), default="")
    return {"checksum": checksum, "holders": holders.get(checksum, [])}


def old_releases(
    checksums: Iterable[Mapping[str, Any]], new: str, in_use: Mapping[str, Any]
) -> list[str]:
    """List the directories of old MinIO releases to delete from a node after `new` is copied.

    Keeps the release in use and, for a rollback, the most recently copied old releases.
    EARLIER_RELEASES says how many.

    `checksums`: the releases' checksum files, from the module find. `in_use`: from server_info.
    """
    newest_first = sorted(checksums, key=lambda file: file["mtime"], reverse=True)
    folders = [Path(file["path"]).parent for file in newest_first]
    earlier = [folder for folder in folders if folder != Path(new)]
    needed = {in_use.get("release"), in_use.get("running_release")}
    return [str(folder) for folder in earlier[EARLIER_RELEASES:] if folder.name not in needed]


def empty_drives(
    seen: Mapping[str, Sequence[Mapping[str, Any]]], pools: Sequence[Mapping[str, Any]], host: str
) -> dict[str, list[str]]:
    """The paths of a node's drives that MinIO has not formatted yet.

    `mounted` has those that are mounted. `new` has those in a pool that has never held data: only
    they may be empty when the server starts.

    `seen`: each node's drives, as host_facts returns them.
    """
    empty = [drive for drive in seen[host] if not drive["format_json"]]
    return {
        "mounted": [drive["path"] for drive in empty if drive["mounted"]],
        "new": drive_plan.new_drives(pools, seen, host),
    }


def drive_files(
    empty: Mapping[str, Sequence[str]],
    list_path: str,
    buckets: Sequence[str],
    owner: str,
    group: str,
) -> list[dict[str, str]]:
    """List the files and directories that a node needs before MinIO starts with empty drives.

    The result is in the format of the option `files` of oracle1.minio.host.
    The file at `list_path` names the new drives for files/minio_drives.py. Each empty drive also
    gets a directory for each bucket, because MinIO would otherwise answer NoSuchBucket.

    `empty`: the result of `empty_drives`.
    """
    listing = {
        "path": list_path,
        "state": "file" if empty["new"] else "absent",
        "content": "".join(f"{path}\n" for path in empty["new"]),
    }
    directory = {"state": "directory", "mode": "0750", "owner": owner, "group": group}
    paths = [f"{drive}/{bucket}" for drive in empty["mounted"] for bucket in buckets]
    return [listing, *({"path": path, **directory} for path in paths)]


def restart_checks(step: Mapping[str, Any], action: str, repeated: bool) -> dict[str, bool]:
    """Decide which safety checks, such as quorum and healing, run when a node is restarted.

    `guard`: check that the cluster keeps write quorum without the node.
    `trial`: smoke-test the new settings before anything is restarted.
    `settle`: wait until every node uses all drives.
    `heal`: wait until missed writes are healed.

    `step`: a step of the restart plan, possibly with only some keys. `repeated`: whether the
    safe-to-stop check (action `spared`) has already run for this node.
    """
    kind = step.get("kind", "alone")
    first_check = action == "spared" and not repeated
    # Wait for drives and healing. The safe-to-stop check (action "spared") waits only before the
    # run's first restart: before later restarts, the previous node has just finished healing.
    settle = action != "spared" or (first_check and step.get("first", True))
    return {
        "guard": step.get("guard", kind != "together"),
        "trial": first_check and step.get("trial", False),
        "settle": settle,
        "heal": settle and kind == "alone",
    }


def routing_is_current(states: Sequence[Mapping[str, Any] | None], drained: Sequence[str]) -> bool:
    """Whether all load balancers already drain exactly the given nodes, and pause no requests."""
    return bool(states) and all(state == {"drained": drained, "held": False} for state in states)
