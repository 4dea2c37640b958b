# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan drive and node replacements, and compute the remaining fault tolerance. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any
from urllib.parse import urlsplit

Facts = Mapping[str, Any]


def plan_replacement(
    drive: Facts, host: str, plan: Facts, info: Facts, healthy: bool = False
) -> dict[str, Any]:
    """Plan the replacement of a drive.

    `drive`: a drive from oracle1.minio.host_facts.
    `plan`: the result of topology.plan.
    `info`: the return value `cluster` of oracle1.minio.cluster_info.

    Returns:
    - `problems`, each with its fix, and a `note` that describes the plan
    - `margin`: the fault tolerance of the erasure set, as lines of text
    - `action`: "watch" if the new drive is mounted already, "mount" if nothing is mounted at the
      path, "swap" if a different drive is mounted there
    - `unmount`: whether the old drive must be unmounted first
    - `inspect`: the device whose content must be checked before it is used, and its `fstype`
    """
    name, path, device = f"{host}:{drive['path']}", drive["path"], drive["device"]
    state = states(info).get(name, "offline")
    problems: list[str] = []
    sets = margins(plan, info, [name])
    problems += [
        f"{name}: {item['text']}; this drive's data cannot be rebuilt until the other drives are "
        "back online; start a stopped node with start.yml"
        for item in sets
        if item["online_without"] < item["read_quorum"]
    ]
    result: dict[str, Any] = {
        "action": "mount",
        "unmount": False,
        "inspect": "",
        "problems": problems,
        "margin": [i["text"] for i in sets],
    }
    other = drive["mounted"] and device["block"] and device["number"] != drive["mount"]["number"]
    if drive["mounted"] and not other:
        result["action"] = "watch"
        if drive["format_error"]:
            problems.append(
                f"{name}: the drive has failed ({drive['format_error']}), but minio_server_drives "
                f"of {host} still lists it; set the device, uuid or label of the new drive, or, "
                f"if it has the same device name, run `umount --lazy {path}` on {host}"
            )
        result["note"] = (
            f"{path} is in use (MinIO reports: {state})"
            if drive["format_json"]
            else f"{path} is mounted and empty"
        )
        return result
    if other:
        result.update(action="swap", unmount=True)
        if drive["format_json"] and not healthy:
            problems.append(
                f"{name} on {drive['mount']['source']} is readable and holds this cluster's data "
                f"(MinIO reports: {state}); a healthy drive is not replaced by default. Correct "
                f"minio_server_drives of {host}, or, to replace it anyway, pass -e "
                "minio_topology_healthy=true"
            )
        problems += [
            f"{name}: {item['text']}; removing this drive would lose write quorum"
            for item in sets
            if item["online_without"] < item["write_quorum"] and drive["format_json"]
        ]
    if device["signature"]:
        result.update(inspect=device["path"], fstype=device["signature"])
    what = (
        f"keeps the file system of {device['path']}"
        if device["signature"]
        else f"creates XFS on {device['path']}, which is blank"
    )
    left = f"unmounts {drive['mount']['source']} ({state}) from {path}; " if other else ""
    result["note"] = f"{left}{what}, and mounts it at {path}"
    return result


def check_content(drive: Facts, name: str, expected: Any, deployment: Any) -> list[str]:
    """Check that a replacement drive is empty, or holds the data of the drive that it replaces.

    `name`: the mount point, as host:path.
    `expected`, `deployment`: the IDs of the drive and the deployment. Alternatively the plan and
    the results of oracle1.minio.host_facts by host, from which the IDs are read.
    """
    if isinstance(expected, Mapping):
        deployment, expected = _identity(expected, deployment, name)
    held = drive["format_json"]
    if drive["format_error"]:
        return [f"{name}: {drive['format_error']}; the new drive cannot be read"]
    if held and held["deployment_id"] != deployment:
        return [
            f"{name}: the new drive holds data of another deployment ({held['deployment_id']}); "
            "if that data is not needed, clear the drive with wipefs -a"
        ]
    if held and held["this"] != expected:
        return [
            f"{name}: the new drive is another drive of this cluster (drive ID {held['this']}, "
            f"expected {expected}); mount it where it belongs, at its original host and path"
        ]
    if not held and drive["content"]:
        return [
            f"{name}: the new drive holds files ({', '.join(drive['content'])}); if they are not "
            "needed, clear the drive with wipefs -a"
        ]
    return []


def _identity(plan: Facts, hosts: Mapping[str, Facts], name: str) -> tuple[str, str]:
    """Return the deployment ID and drive ID that MinIO expects of the drive `name` (host:path).

    The IDs are read from the format.json of the pool's other drives.
    Both are empty if no other drive of the pool has a format.json.
    """
    formats = {
        f"{host}:{drive['path']}": drive["format_json"]
        for host, facts in hosts.items()
        for drive in facts["drives"]
    }
    for pool in plan["pools"]:
        places = [
            [f"{place['host']}:{place['drive']}" for place in layout] for layout in pool["layout"]
        ]
        held = next(
            (
                formats[other]
                for row in places
                for other in row
                if other != name and formats.get(other)
            ),
            None,
        )
        for i, row in enumerate(places):
            if name in row and held:
                return held["deployment_id"], held["sets"][i][row.index(name)]
    return "", ""


def margins(plan: Facts, info: Facts, without: Sequence[str] = ()) -> list[dict[str, Any]]:
    """Compute how many more drives each erasure set can lose once the drives `without` are gone.

    `spare` is the number of further drive failures that keep write quorum, and `text` is a summary.
    A drive counts as online if MinIO reports it as ok and it is not healing.

    `without`: drives as host:path. Only their sets are listed, or all sets if it is empty.
    """
    known = states(info)
    found = []
    for number, pool in enumerate(plan["pools"], 1):
        for index, layout in enumerate(pool["layout"], 1):
            names = [f"{place['host']}:{place['drive']}" for place in layout]
            gone = [name for name in names if name in without]
            if without and not gone:
                continue
            if not any(name in known for name in names):
                # Skip an erasure set whose drives MinIO does not know: its pool is not added yet.
                continue
            online = [name for name in names if known.get(name) == "ok"]
            left = [name for name in online if name not in gone]
            where = (
                f"pool {number}, set {index}"
                if len(pool["layout"]) > 1 or len(plan["pools"]) > 1
                else "set 1"
            )
            spare = len(left) - pool["write_quorum"]
            said = f"{spare} may be lost" if spare >= 0 else "writes fail"
            beside = f" other than {', '.join(gone)}" if gone else ""
            found.append(
                {
                    "pool": number,
                    "set": index,
                    "online": len(online),
                    "online_without": len(left),
                    "read_quorum": pool["read_quorum"],
                    "write_quorum": pool["write_quorum"],
                    "spare": spare,
                    "may_be_rebuilt": len(left) >= pool["read_quorum"],
                    "text": (
                        f"{where}: {len(left)} of {len(names) - len(gone)} drives{beside} are "
                        f"online, write quorum {pool['write_quorum']}, {said}"
                    ),
                }
            )
    return found


def states(info: Facts) -> dict[str, str]:
    """The state of each drive as MinIO reports it, by host:path: ok, healing or an error state."""
    return {
        drive_name(drive["endpoint"]): "healing"
        if drive["healing"] and drive["state"] == "ok"
        else drive["state"]
        for drive in info["drives"]
    }


def drive_name(endpoint: str) -> str:
    parts = urlsplit(endpoint)
    return f"{parts.hostname}:{parts.path}" if parts.hostname else endpoint
