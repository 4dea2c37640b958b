# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Find out whether a drive would be mounted at the next boot. Changes nothing."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
from collections.abc import Mapping
from typing import Any

from .system import read_text

Facts = Mapping[str, Any]
FIELDS = ("source", "point", "type", "options", "dump", "passno")
UNITS = ("/etc/systemd/system", "/usr/local/lib/systemd/system", "/usr/lib/systemd/system")
TRIAL_SECONDS = 30
_TAG = re.compile(r"(UUID|LABEL|PARTUUID|PARTLABEL|ID)=[\"']?(.*?)[\"']?")


def unescape(text: str) -> str:
    """Decode the octal escapes of fstab and of the mount table."""
    return re.sub(r"\\([0-7]{3})", lambda match: chr(int(match[1], 8)), text)


def lines(path: str, fstab: str) -> list[dict[str, str]]:
    """Return the lines of fstab for a mount point. A line has only the fields that it names."""
    rows = (re.sub(r"(^|\s)#.*", "", line).split() for line in fstab.splitlines())
    found = [dict(zip(FIELDS, map(unescape, words))) for words in rows if len(words) > 1]
    return [line for line in found if os.path.normpath(line["point"]) == path]


def names(source: str, device: str, tags: Facts) -> bool | None:
    """Whether a source of fstab stands for the device. None if it names no device at all.

    `tags`: the `uuid` and `label` of the device's file system, with the escapes of blkid.
    """
    if tag := _TAG.fullmatch(source):
        kind, value = tag[1].lower(), tag[2]
        source = f"/dev/disk/by-{kind}/{value}"
        # The link tells which of two equal labels wins. Without udev, there is none.
        if kind in ("uuid", "label") and not os.path.exists(source):
            return re.sub(r"\\(.)", r"\1", tags[kind]) == value
    if not source.startswith("/dev/"):
        return None
    try:
        return os.stat(source).st_rdev == os.stat(device).st_rdev
    except OSError:
        return False


def is_container() -> bool:
    with contextlib.suppress(OSError):
        command = ["systemd-detect-virt", "--container", "--quiet"]
        return not subprocess.run(command, check=False).returncode
    return False


def has_other_mounter(mount: Facts) -> bool:
    """Whether ZFS, a container's manager or a mount unit mounts this without a line in fstab."""
    where = re.compile(rf"(?m)^Where=\s*{re.escape(mount['point'])}/?\s*$")
    return (
        mount["fstype"] == "zfs"
        or is_container()
        or any(
            where.search(read_text(os.path.join(folder, name)))
            for folder in filter(os.path.isdir, UNITS)
            for name in os.listdir(folder)
            if name.endswith(".mount")
        )
    )


def state(path: str, mount: Facts | None, device: str, tags: Facts) -> dict[str, Any]:
    """Return the fact `boot` of a drive. `device` is mounted there, or is about to be."""
    found = lines(path, read_text("/etc/fstab"))
    return {
        "lines": found,
        "names_drive": names(found[0]["source"], device, tags) if found else None,
        "uuid": tags["uuid"],
        # The UUID does not stand for a subvolume, or for one of several clones.
        "by_uuid": bool(tags["uuid"] and names(f"UUID={tags['uuid']}", device, tags))
        and (not mount or (mount["subtree"] == "/" and "nouuid" not in mount["fs_options"])),
        "other_mounter": bool(mount) and not found and has_other_mounter(mount or {}),
    }


def malformed(found: Facts) -> str:
    """Return why the lines of fstab cannot be used or repaired, or "". `found`: from `state`."""
    if len(found["lines"]) > 1:
        return f"/etc/fstab has {len(found['lines'])} lines for it; delete all but one"
    if found["lines"] and "options" not in found["lines"][0]:
        return "its line in /etc/fstab lacks the type or the options; complete it"
    return ""


def fault(drive: Facts) -> str:
    """Return why a mounted drive would not be mounted at the next boot, with the fix, or ""."""
    found, mount = drive["boot"], drive["mount"]
    # A failed drive has a check of its own, and its device may not tell its UUID.
    if drive["format_error"]:
        return ""
    if not found["lines"]:
        return "" if found["other_mounter"] else "/etc/fstab has no line for it; run site.yml"
    line = found["lines"][0]
    if problem := malformed(found):
        return problem
    if found["names_drive"] is None:
        return ""
    if not found["names_drive"]:
        return (
            f"/etc/fstab names {line['source']}, but the drive is {mount['source']}; run site.yml"
        )
    if not has_type(line, mount["fstype"]):
        return f"/etc/fstab says {line['type']}, but the drive has {mount['fstype']}; run site.yml"
    return trial(line)


def has_type(line: Facts, fstype: str) -> bool:
    return bool({fstype, "auto"} & set(line["type"].split(",")))


def trial(line: Facts) -> str:
    """Mount a mounted file system once more, in a namespace that ends at once. Return the fault.

    The kernel checks the options, and then shares the running file system instead of opening it.
    """
    mount = ["mount", "--no-mtab", "--types", line["type"], "--options", line["options"]]
    unknown = "a trial mount"
    try:
        done = subprocess.run(
            ["unshare", "--mount", "--propagation=private", *mount, line["source"], "/tmp"],
            capture_output=True,
            text=True,
            timeout=TRIAL_SECONDS,
            check=False,
            env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C"},
        )
    except subprocess.TimeoutExpired:
        return f"{unknown} hangs; look for the drive's errors in `dmesg`"
    except OSError as error:
        return f"{unknown} cannot start ({error}); install util-linux"
    said = done.stderr.partition("\n")[0].removeprefix("mount: /tmp: ").rstrip(".")
    # 32 is a failed mount. With any other status, nothing was tried.
    if done.returncode == 32:
        return f"mount rejects the options {line['options']} ({said}); correct them in /etc/fstab"
    return f"{unknown} cannot start ({said})" if done.returncode else ""
