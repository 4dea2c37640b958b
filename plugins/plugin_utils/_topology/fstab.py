# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide a drive's line in /etc/fstab, from the host's facts. Pure functions, no I/O."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._facts import boot

Facts = Mapping[str, Any]
DEFAULTS = ["defaults", "noatime"]
# Without nofail, a dead drive stops the boot. Without the timeout, a missing one delays MinIO by 90
# seconds. A udev rule mounts a drive that appears later.
NOFAIL, TIMEOUT = "nofail", "x-systemd.device-timeout=10s"
# The options that also fit another type of file system.
_GENERIC = re.compile(r"defaults|_netdev|[xX]-.*|no(fail|dev|suid|exec)|\w+atime|discard")
# The options of a live mount that are not the kernel's defaults.
_CHOSEN = re.compile(r"no(dev|suid|exec|uuid)|discard|(log|rt)dev=.*|(usr|grp|prj)quota")


def may_change(device: str) -> bool:
    """Whether this is a kernel device name, such as /dev/sdb, that can change at each boot."""
    return bool(re.fullmatch(r"/dev/(sd|hd|vd|xvd|nvme|mmcblk|dm-|md|pmem)[^/]*", device))


def problem(found: Facts, is_named: bool) -> str:
    """Return why no line can be planned for a drive, with the fix, or "".

    `is_named`: its entry in minio_server_drives has a device, uuid or label.
    """
    state, mount = found["boot"], found["mount"]
    if text := boot.malformed(state):
        return text
    if is_named or not mount or state["other_mounter"] or found["format_error"]:
        return ""
    if state["names_drive"] is False:
        return (
            f"it is mounted from {mount['source']}, but /etc/fstab names "
            f"{state['lines'][0]['source']}, so the next boot would not mount it; correct that "
            "line, or set uuid in minio_server_drives"
        )
    if not state["lines"] and not state["by_uuid"]:
        return "nothing would mount it at the next boot; give it a line in /etc/fstab"
    return ""


def plan(found: Facts, source: str) -> dict[str, str]:
    """Return the drive's line, which keeps what the user has written. Empty if it needs none.

    `source`: the device as minio_server_drives names it, or "" if the user mounts the drive.
    """
    state, mount = found["boot"], found["mount"]
    old = state["lines"][0] if state["lines"] else {}
    if not source and (state["other_mounter"] or found["format_error"]):
        return {}
    fstype = mount["fstype"] if mount else found["device"]["fstype"] or "xfs"
    line = {"point": found["path"], "type": fstype, "dump": "0", "passno": "0", **old}
    if old:
        options = old["options"].split(",")
    else:
        shown = [*mount["options"], *mount["fs_options"]] if mount else []
        options = DEFAULTS + list(filter(_CHOSEN.fullmatch, shown))
    # A line that names no device, such as a bind mount, gets only nofail.
    if source or not old or state["names_drive"] is not None:
        if not state["names_drive"] or may_change(old["source"]):
            line["source"] = source or (
                f"UUID={state['uuid']}" if state["by_uuid"] else old["source"]
            )
        if not boot.has_type(line, fstype):
            line["type"] = fstype
            options = options if state["names_drive"] else list(filter(_GENERIC.fullmatch, options))
        if not any(one.startswith("x-systemd.device-timeout=") for one in options):
            options += [NOFAIL, TIMEOUT]
    return {**line, "options": ",".join(dict.fromkeys([*options, NOFAIL]))}


def is_written(line: Facts, found: Facts) -> bool:
    return not line or [line] == [
        {"dump": "0", "passno": "0", **old} for old in found["boot"]["lines"]
    ]
