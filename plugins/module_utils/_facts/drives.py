# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Read the state of a node's drives: mounts, devices, signatures and MinIO's format.json.

Read-only.
"""

from __future__ import annotations

import errno
import json
import os
import stat
import subprocess
from collections.abc import Iterable, Mapping
from typing import Any

from . import boot
from .boot import unescape
from .system import read_text

_NOTHING_FOUND = 2
_AMBIVALENT = 8

FS_MODE = "the drive is in FS mode, which MinIO no longer supports"


def mounts(text: str | None = None) -> dict[str, dict[str, Any]]:
    """Parse the mount table into a dict by mount point. The last mount on a path wins.

    `text` is the content of /proc/self/mountinfo.
    """
    found = {}
    for line in (read_text("/proc/self/mountinfo") if text is None else text).splitlines():
        left, _dash, right = line.partition(" - ")
        fields, source = left.split(), right.split()
        if len(fields) < 6 or len(source) < 2:
            continue
        point = unescape(fields[4])
        found[point] = {
            "point": point,
            "source": unescape(source[1]),
            "fstype": source[0],
            "options": fields[5].split(","),
            "fs_options": source[-1].split(","),
            "number": fields[2],
            "subtree": unescape(fields[3]),
        }
    return found


def _number(device: int) -> str:
    return f"{os.major(device)}:{os.minor(device)}"


def _existing(path: str) -> str:
    while not os.path.exists(path) and path != "/":
        path = os.path.dirname(path)
    return path


def disk_of(number: str) -> str:
    """Return the name of the whole disk behind a block device, given as "major:minor".

    A logical volume resolves to its underlying disk, unless it spans several.
    """
    directory = os.path.realpath(f"/sys/dev/block/{number}")
    below = os.path.join(directory, "slaves")
    parts = os.listdir(below) if os.path.isdir(below) else []
    if len(parts) == 1:
        return disk_of(read_text(os.path.join(below, parts[0], "dev")).strip())
    if os.path.exists(os.path.join(directory, "partition")):
        directory = os.path.dirname(directory)
    return os.path.basename(directory) if os.path.isdir(directory) else ""


def blkid(*arguments: str) -> tuple[int, str]:
    """Run blkid without its cache. Return (exit status, output), or (-1, "") if it cannot run."""
    path = os.pathsep.join((os.environ.get("PATH", ""), "/usr/sbin", "/sbin"))
    try:
        done = subprocess.run(
            ["blkid", "-c", os.devnull, *arguments],
            capture_output=True,
            text=True,
            timeout=5,
            check=False,
            env={"PATH": path, "LC_ALL": "C", "BLKID_FILE": os.devnull},
        )
    except (OSError, subprocess.TimeoutExpired):
        return -1, ""
    return done.returncode, done.stdout


def find_device(spec: Mapping[str, Any]) -> tuple[str, str]:
    """Find the block device of a configured drive.

    Returns its path ("" if not found) and the key that selected it: device, uuid, label or "".
    """
    for key, tag in (("device", ""), ("uuid", "UUID"), ("label", "LABEL")):
        value = spec.get(key)
        if not value:
            continue
        if not tag:
            return os.path.realpath(value), key
        link = f"/dev/disk/by-{key}/{value}"
        if os.path.exists(link):
            return os.path.realpath(link), key
        # Without udev, /dev/disk/by-uuid and by-label do not exist, so search with blkid.
        status, output = blkid("-l", "-o", "device", "-t", f"{tag}={value}")
        return (
            (os.path.realpath(output.strip()), key) if status == 0 and output.strip() else ("", key)
        )
    return "", ""


def probe(path: str) -> dict[str, Any]:
    """Return the file system type, UUID, label and partition table of a block device.

    `signature` is None if blkid could not tell.
    """
    status, output = blkid("-p", "-o", "export", path)
    tags = dict(line.split("=", 1) for line in output.splitlines() if "=" in line)
    signature: str | None = tags.get("TYPE") or tags.get("PTTYPE") or ""
    if status == _AMBIVALENT:
        signature = "ambivalent"
    elif status not in (0, _NOTHING_FOUND):
        signature = None
    return {
        "signature": signature,
        "fstype": tags.get("TYPE", ""),
        "uuid": tags.get("UUID", ""),
        "label": tags.get("LABEL", ""),
        "partition_table": tags.get("PTTYPE", ""),
    }


def _device(spec: Mapping[str, Any], mounted: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    path, by = find_device(spec)
    result: dict[str, Any] = {
        "named_by": by,
        "path": path,
        "exists": False,
        "block": False,
        "number": "",
        "disk": "",
        "size": 0,
        "mounted_at": [],
        "signature": None,
        "fstype": "",
        "uuid": "",
        "label": "",
        "partition_table": "",
        "busy": False,
    }
    try:
        status = os.stat(path) if path else None
    except OSError:
        status = None
    if status is None:
        return result
    result["exists"] = True
    if not stat.S_ISBLK(status.st_mode):
        return result
    number = _number(status.st_rdev)
    result.update(
        block=True,
        number=number,
        disk=disk_of(number),
        size=int(read_text(f"/sys/dev/block/{number}/size").strip() or 0) * 512,
        mounted_at=sorted(point for point, mount in mounted.items() if mount["number"] == number),
        busy=_busy(path),
        **probe(path),
    )
    return result


def _busy(path: str) -> bool:
    """Whether the device is in use: mounted in any namespace, or part of RAID, LVM or swap."""
    try:
        os.close(os.open(path, os.O_RDONLY | os.O_EXCL))
    except OSError as error:
        return error.errno == errno.EBUSY
    return False


def read_format(path: str) -> tuple[dict[str, Any] | None, str]:
    """Read a drive's format.json. Return (content, ""), or (None, error) if it is unreadable.

    The content has the deployment id, this drive's id, and the drive ids of each erasure set.
    """
    name = os.path.join(path, ".minio.sys", "format.json")
    try:
        with open(name, encoding="utf-8") as handle:
            data = json.load(handle)
        if "fs" in data:
            return None, f"{name}: {FS_MODE}"
        erasure = data["xl"]
        return {
            "deployment_id": str(data["id"]),
            "backend": str(data["format"]),
            "this": str(erasure["this"]),
            "sets": [[str(drive) for drive in drives] for drives in erasure["sets"]],
        }, ""
    except (FileNotFoundError, NotADirectoryError):
        return None, ""
    except OSError as error:
        return None, f"{name}: {error.strerror}"
    except (ValueError, KeyError, TypeError) as error:
        return None, f"{name}: cannot be parsed ({type(error).__name__})"


def _content(path: str) -> list[str]:
    """Return up to five top-level names on a drive, other than .minio.sys and lost+found."""
    try:
        names = sorted(
            name for name in os.listdir(path) if name not in (".minio.sys", "lost+found")
        )
    except OSError:
        return []
    return names[:5]


def drive(spec: Mapping[str, Any], mounted: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
    """Return the mount, device, size and content of one MinIO drive, for the preflight checks."""
    path = str(spec["path"]).rstrip("/") or "/"
    mount = mounted.get(path)
    exists = os.path.isdir(path)
    place = _existing(path)
    # Get the major:minor number of the drive's device. If the drive is mounted but broken, stat()
    # fails, so take the number from the mount table.
    number = mount["number"] if mount and place != path else _number(os.stat(place).st_dev)
    held = max(
        (p for p in mounted if place == p or place.startswith(p.rstrip("/") + "/")),
        key=len,
        default="/",
    )
    format_json, format_error = read_format(path) if exists else (None, "")
    size = free = 0
    if exists or mount:
        try:
            space = os.statvfs(path)
            size, free = space.f_blocks * space.f_frsize, space.f_bavail * space.f_frsize
            os.listdir(path)
        except OSError as error:
            format_error = format_error or f"{path}: {error.strerror}"
    device = _device(spec, mounted)
    source, tags = device["path"], device
    if mount and device["number"] != mount["number"]:
        source, tags = mount["source"], probe(mount["source"])
        mount = {**mount, "uuid": tags["uuid"]} if device["named_by"] else mount
    return {
        "path": path,
        "exists": exists,
        "symlink": os.path.islink(path),
        "mounted": mount is not None,
        "mount": dict(mount) if mount else None,
        "boot": boot.state(path, mount, source, tags),
        "held_by": held,
        "number": number,
        "disk": disk_of(number),
        "on_root": number == _number(os.stat("/").st_dev),
        "submounts": sorted(point for point in mounted if point.startswith(path.rstrip("/") + "/")),
        "size": size,
        "free": free,
        "device": device,
        "content": _content(path) if exists else [],
        "format_json": format_json,
        "format_error": format_error,
    }


def drives(specs: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    mounted = mounts()
    return [drive(spec, mounted) for spec in specs]
