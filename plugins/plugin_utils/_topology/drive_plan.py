# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which drives to format and mount, from the host's facts. Pure functions, no I/O."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from . import fstab

Facts = Mapping[str, Any]


def mount_unit(path: str) -> str:
    """The systemd unit that mounts a path, as `systemd-escape --path --suffix=mount` names it."""
    words = re.sub("/+", "/", path).strip("/")
    escaped = re.sub(
        r"[^\w:./]|^\.",
        lambda found: "".join(f"\\x{byte:02x}" for byte in found[0].encode()),
        words,
        flags=re.ASCII,
    )
    return (escaped.replace("/", "-") or "-") + ".mount"


def plan_drives(drives: Sequence[Facts], found: Sequence[Facts]) -> dict[str, Any]:
    """Decide for each entry of minio_server_drives whether it must be formatted or mounted.

    `found`: the drives' facts from the module host_facts.
    Returns `problems`, each with its fix, and `drives`, each with:
    - `path`, `device`, and `src` and `uuid`, which are empty until the device is formatted
    - `line`: its line in fstab, or empty if something else mounts it
    - `mounted`: it is mounted now
    - `mount`: the role manages the mount
    - `due`: it must be mounted, or its fstab line must be written
    - `make`: a file system must be created
    """
    result = []
    problems = []
    facts = {drive["path"]: drive for drive in found}
    for given in drives:
        drive = {**given, "format": boolean(given.get("format"), strict=False)}
        path = drive["path"].rstrip("/")
        seen = facts[path]
        entry, problem = _plan_drive(drive, seen)
        problem = problem or fstab.problem(seen, entry["mount"])
        source = "UUID=unknown-before-it-is-made" if entry["make"] else entry["src"]
        line = {} if problem else fstab.plan(seen, source)
        due = not entry["mounted"] or not fstab.is_written(line, seen)
        result.append(
            {"path": path, **entry, "uuid": seen["boot"]["uuid"], "line": line, "due": due}
        )
        if problem:
            problems.append(f"drive {path}: {problem}")
    return {"drives": result, "problems": problems}


def _plan_drive(drive: Facts, found: Facts) -> tuple[dict[str, Any], str]:
    named = [key for key in ("device", "uuid", "label") if drive.get(key)]
    entry: dict[str, Any] = {
        "device": drive.get("device") or "",
        "src": "",
        "mounted": found["mounted"],
        "mount": bool(named),
        "make": False,
    }
    if len(named) > 1:
        return entry, f"the drive's entry has {' and '.join(named)}; set only one of them"
    if drive["format"] and named != ["device"]:
        return (
            entry,
            "the drive's entry has format: true without a device; add the key `device`",
        )
    if not named:
        missing = (
            "the drive's path is not a mount point; mount a file system there, or set `device`, "
            "`uuid` or `label`"
        )
        return entry, "" if found["mounted"] else missing
    if named != ["device"]:
        entry["src"] = f"{named[0].upper()}={drive[named[0]]}"
        return entry, ""
    if (found.get("mount") or {}).get("uuid") and fstab.may_change(drive["device"]):
        entry["src"] = f"UUID={found['mount']['uuid']}"
        return entry, ""
    return entry, _plan_device(drive, found, entry)


def _plan_device(drive: Facts, found: Facts, entry: dict[str, Any]) -> str:
    """Plan a drive that is named by its device path, and store the result in `entry`.

    Returns an error message, or "".
    """
    device, path = found["device"], drive["device"]
    signature = device["signature"]
    if signature is None:
        return (
            f"the drive uses {path}, which "
            f"{'cannot be read' if device['exists'] else 'does not exist'}"
        )
    is_unexpected = signature != "xfs" and drive["format"] and not found["mounted"]
    if signature and (is_unexpected or not device["fstype"]):
        return (
            f"the drive uses {path}, which holds {signature} instead of XFS and is never "
            f"overwritten. If its data is not needed, clear it with wipefs --all {path}"
        )
    if not signature and not drive["format"]:
        return (
            f"the drive uses {path}, which has no file system; create XFS on it, or set format: "
            "true"
        )
    elsewhere = [point for point in device["mounted_at"] if point != found["path"]]
    if elsewhere:
        return (
            f"the drive uses {path}, which is mounted on {', '.join(elsewhere)}; unmount it there"
        )
    entry["make"] = not signature
    entry["src"] = f"UUID={device['uuid']}" if signature else ""
    return ""


def new_drives(pools: Sequence[Facts], seen: Mapping[str, Sequence[Facts]], host: str) -> list[str]:
    """Paths of the host's drives that belong to pools which have never held data.

    `seen`: the drive facts of each host, from host_facts. A pool counts as new only if there are
    facts for all its drives, and all are empty.
    """
    empty = {
        (name, drive["path"])
        for name, found in seen.items()
        for drive in found
        if not drive["format_json"]
    }
    return [
        path
        for pool in pools
        if host in pool["hosts"]
        and empty.issuperset((name, path) for name in pool["hosts"] for path in pool["drives"])
        for path in pool["drives"]
    ]
