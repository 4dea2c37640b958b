# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which drives a MinIO server may use while it starts. Runs as root on the node.

    minio_drives.py before USER GROUP PATH...   before the server starts (by the unit)
    minio_drives.py after  USER GROUP PATH...   when the server is ready (by the unit)
    minio_drives.py now    USER GROUP PATH...   give new drives to a server that is ready (by the role)

A server that starts with an empty drive may believe it: buckets lose their versioning, policies and
lifecycle rules, and the cluster's configuration is overwritten with defaults. So a drive without
these settings belongs to root until the server has read them from its peers. Then the server gets
the drive and heals it by itself.

In a new pool all drives are empty. The role minio_server names them in the file NEW.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import subprocess
import sys

NEW = os.path.join(os.path.dirname(os.path.abspath(__file__)), "new-drives")
# There while playbooks/move.yml copies another cluster's data to this node.
MOVING = os.path.join(os.path.dirname(NEW), "moving")
FORMAT = ".minio.sys/format.json"
HEALING = ".minio.sys/buckets/.healing.bin"
UNIT = "minio.service"


def mounts(mountinfo: str) -> dict[str, str]:
    """Device number by mount point, from the text of /proc/self/mountinfo; the topmost mount counts."""
    found = {}
    for line in mountinfo.splitlines():
        _id, _parent, number, _subtree, point = line.split()[:5]
        found[re.sub(r"\\([0-7]{3})", lambda octal: chr(int(octal[1], 8)), point)] = number
    return found


def new_drives() -> list[str]:
    """Drives of pools that have never held data."""
    try:
        with open(NEW, encoding="utf-8") as file:
            return file.read().splitlines()
    except FileNotFoundError:
        return []


def has_settings(tracker: bytes) -> bool:
    """Whether a drive that is being healed holds the settings of buckets and cluster; they are healed first.

    `tracker`: the server's record of the heal, in MessagePack. It stays on the drive afterwards.
    """
    healed = tracker.partition(b"HealedBuckets")[2].partition(b"HealID")[0]
    return (
        # A format that is not known.
        not healed
        or b"Finished\xc3" in tracker
        # In the second round all has been healed once.
        or b"RetryAttempts\x00" not in tracker
        or (b".minio.sys/config" in healed and b".minio.sys/buckets" in healed)
    )


def is_healing(path: str) -> bool:
    """Whether the server has begun to heal the drive, and has not brought the settings to it yet."""
    try:
        with open(os.path.join(path, HEALING), "rb") as file:
            return not has_settings(file.read())
    except FileNotFoundError:
        return False


def give(path: str, user: str, group: str) -> None:
    """Let the server use the drive."""
    shutil.chown(path, user, group)
    os.chmod(path, 0o750)


def withhold(path: str) -> None:
    """Let the server see that there is a drive, but not use it."""
    os.chown(path, 0, 0)
    os.chmod(path, 0o700)


def fail_fast(number: str) -> None:
    """Let XFS report the errors of a failing drive at once; by default it repeats some for ever."""
    device = os.path.basename(os.path.realpath(f"/sys/dev/block/{number}"))
    errors = f"/sys/fs/xfs/{device}/error/metadata"
    for kind in os.listdir(errors) if os.path.isdir(errors) else []:
        retries = os.path.join(errors, kind, "max_retries")
        if os.access(retries, os.W_OK):
            with open(retries, "w", encoding="ascii") as file:
                file.write("0")


def before(path: str, number: str | None, user: str, group: str) -> str:
    """Prepare a drive for a start; `number` is its device, None when nothing is mounted there.

    Returns what an operator should know, empty when there is nothing.
    """
    if number is None:
        # What the server wrote here would fill the root file system, and hide below the drive.
        # The role has made the directory immutable, where the file system can do that.
        with contextlib.suppress(PermissionError):
            withhold(path)
        return "is not mounted: the server starts without it"
    fail_fast(number)
    if not os.path.exists(os.path.join(path, FORMAT)):
        if path not in new_drives():
            withhold(path)
            return (
                "is empty: the server gets it after it has started from its peers. "
                "If the whole cluster is new, start it with playbooks/deploy.yml"
            )
    elif is_healing(path):
        withhold(path)
        return "has no settings yet: the server gets it after it has started from its peers"
    give(path, user, group)
    return ""


def after(path: str, number: str | None, user: str, group: str) -> str:
    """Give a drive to a server that is ready."""
    if number is None or os.stat(path).st_uid:
        return ""
    give(path, user, group)
    return "is the server's now, which heals it"


def main(action: str, user: str, group: str, *paths: str) -> None:
    if (
        action == "now"
        and subprocess.run(["systemctl", "is-active", "--quiet", UNIT], check=False).returncode
    ):
        # The start decides.
        return
    if action == "before" and os.path.exists(MOVING):
        sys.exit(
            f"The drives have only a part of the old cluster's data. playbooks/move.yml with -e minio_move_switch=true copies the rest "
            f"and starts the server. To do without that data, empty the drives and remove {MOVING}."
        )
    # Not our own mounts: in the unit's sandbox, ReadWritePaths= makes every drive a mount point.
    with open("/proc/1/mountinfo", encoding="utf-8") as file:
        mounted = mounts(file.read())
    for path in paths:
        try:
            said = (before if action == "before" else after)(path, mounted.get(path), user, group)
        except OSError as error:
            # A dead drive, or a mount point that is closed to root, too.
            said = f"is left as it is: {error.strerror}"
        if said:
            print(f"{path} {said}", flush=True)
    if action == "after" and os.path.exists(NEW):
        os.unlink(NEW)


if __name__ == "__main__":
    main(*sys.argv[1:])
