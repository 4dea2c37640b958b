# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep empty or replaced drives away from MinIO until it has started, so that it does not load empty settings from them. Runs as root.

    minio_drives.py before USER GROUP PATH...   before the server starts (run by the unit)
    minio_drives.py after  USER GROUP PATH...   when the server is ready (run by the unit)
    minio_drives.py now    USER GROUP PATH...   hand new drives to a running server (run by the role)
    minio_drives.py dead   PATH...              unmount the drives that have failed (run before the unit)
    minio_drives.py late   INDEX PATH...        mount the drive PATH[INDEX], which has just appeared (run by udev)

MinIO may trust an empty drive at startup. Buckets then lose their versioning, policies and
lifecycle rules, and the cluster's configuration is overwritten with defaults. So a drive without
these settings is owned by root until MinIO has read them from its peers. Then MinIO gets
the drive and heals it.

In a new pool all drives are empty. The role minio_server lists them in the file new-drives, next to this script.
"""

from __future__ import annotations

import collections
import contextlib
import errno
import os
import re
import shutil
import subprocess
import sys

NEW = os.path.join(os.path.dirname(os.path.abspath(__file__)), "new-drives")
# Marker file that exists while playbooks/move.yml copies another cluster's data to this node.
MOVING = os.path.join(os.path.dirname(NEW), "moving")
FORMAT = ".minio.sys/format.json"
HEALING = ".minio.sys/buckets/.healing.bin"
BUCKET = re.compile(r"[a-z0-9][a-z0-9.-]+")
UNIT = "minio.service"


def mounts(mountinfo: str) -> dict[str, str]:
    """Parse mountinfo into device numbers by mount point. Of stacked mounts, the topmost wins."""
    found = {}
    for line in mountinfo.splitlines():
        _id, _parent, number, _subtree, point = line.split()[:5]
        found[re.sub(r"\\([0-7]{3})", lambda octal: chr(int(octal[1], 8)), point)] = number
    return found


def new_drives() -> list[str]:
    """The mount points of a new pool's drives, which MinIO is allowed to use at startup although they are empty."""
    try:
        with open(NEW, encoding="utf-8") as file:
            return file.read().splitlines()
    except FileNotFoundError:
        return []


def has_settings(tracker: bytes) -> bool:
    """Whether a healing drive already has the bucket and cluster settings, which MinIO heals first.

    `tracker`: MinIO's heal progress file, in MessagePack. It stays on the drive after the heal.
    """
    healed = tracker.partition(b"HealedBuckets")[2].partition(b"HealID")[0]
    return (
        # A progress file without the list HealedBuckets has an unknown format. Assume that the drive has the settings, so that MinIO can use it.
        not healed
        or b"Finished\xc3" in tracker
        # If RetryAttempts is not 0 (the byte \x00), MinIO has finished its first pass over the drive.
        or b"RetryAttempts\x00" not in tracker
        or (b".minio.sys/config" in healed and b".minio.sys/buckets" in healed)
    )


def is_healing(path: str) -> bool:
    """Whether MinIO has started to heal the drive, but has not yet restored the bucket and cluster settings on it."""
    try:
        with open(os.path.join(path, HEALING), "rb") as file:
            return not has_settings(file.read())
    except FileNotFoundError:
        return False


def give(path: str, user: str, group: str) -> None:
    """Hand the drive to the MinIO user, so that the server can use it."""
    shutil.chown(path, user, group)
    os.chmod(path, 0o750)


def withhold(path: str) -> None:
    """Make root the drive's owner, so that the server sees the drive but cannot use it."""
    os.chown(path, 0, 0)
    os.chmod(path, 0o700)


def fail_fast(number: str) -> None:
    """Make XFS report errors of a failing drive at once. By default it retries some forever."""
    device = os.path.basename(os.path.realpath(f"/sys/dev/block/{number}"))
    errors = f"/sys/fs/xfs/{device}/error/metadata"
    for kind in os.listdir(errors) if os.path.isdir(errors) else []:
        retries = os.path.join(errors, kind, "max_retries")
        if os.access(retries, os.W_OK):
            with open(retries, "w", encoding="ascii") as file:
                file.write("0")


def is_dead(point: str) -> bool:
    """Whether a mounted file system has shut down, as XFS does after an error of its device."""
    try:
        os.stat(point)
    except OSError as error:
        return error.errno == errno.EIO
    return False


def dead(*paths: str) -> None:
    """Unmount the dead file systems that hold these paths. systemd cannot build the unit's sandbox around one."""
    for point in sorted(read_mounts(), reverse=True):
        if any(f"{path}/".startswith(f"{point}/") for path in paths) and is_dead(point):
            print(f"drive {point} has failed, and is unmounted", flush=True)
            subprocess.run(["umount", "--lazy", "--no-canonicalize", point], check=False)


def before(path: str, number: str | None, user: str, group: str) -> str:
    """Before MinIO starts, give it the drive, unless the drive is unmounted or lacks the cluster's settings. Return a log message or "".

    `number`: the device number, or None if the drive is not mounted.
    """
    if number is None:
        # Keep MinIO from writing into the bare mount point, which would fill the root file system. This fails harmlessly if the
        # role has already made the directory immutable.
        with contextlib.suppress(PermissionError):
            withhold(path)
        return "is not mounted, so MinIO starts without this drive"
    fail_fast(number)
    if not os.path.exists(os.path.join(path, FORMAT)):
        if path not in new_drives():
            withhold(path)
            return (
                "is empty, so MinIO may use this drive only after loading the cluster's settings from the other nodes. "
                "If the whole cluster is new, start it with playbooks/deploy.yml"
            )
    elif is_healing(path):
        withhold(path)
        return "has no settings yet because it is still healing, so MinIO may use this drive only after loading the cluster's settings from the other nodes"
    give(path, user, group)
    return ""


def copy_buckets(paths: list[str], user: str, group: str) -> None:
    """Give a new pool's drives the buckets of this host's other drives. MinIO hides a bucket that fewer than half of a host's drives have."""
    used = [path for path in paths if os.path.exists(os.path.join(path, FORMAT))]
    if not used or not (empty := set(paths).intersection(new_drives()).difference(used)):
        return
    seen = collections.Counter(
        entry.name for path in used for entry in os.scandir(path) if entry.is_dir()
    )
    buckets = {
        name for name, count in seen.items() if BUCKET.fullmatch(name) and count >= len(used) // 2
    }
    for path in empty:
        there = set(filter(BUCKET.fullmatch, os.listdir(path)))
        for name in buckets - there:
            os.mkdir(os.path.join(path, name))
            give(os.path.join(path, name), user, group)
        # A client has deleted these since the role prepared the drive.
        for name in there - buckets:
            os.rmdir(os.path.join(path, name))


def after(path: str, number: str | None, user: str, group: str) -> str:
    """Give the running server a drive that was kept from it during startup. Return a log message or ""."""
    if number is None or os.stat(path).st_uid:
        return ""
    give(path, user, group)
    return "was handed to the server, so MinIO can now use and heal this drive"


def read_mounts() -> dict[str, str]:
    """Read the mounts of PID 1. In the unit's sandbox, ReadWritePaths= makes every drive path look mounted."""
    with open("/proc/1/mountinfo", encoding="utf-8") as file:
        return mounts(file.read())


def late(index: str, *paths: str) -> None:
    """Mount a drive that the boot has stopped waiting for."""
    path = paths[int(index)]
    if path in read_mounts():
        return
    state = subprocess.run(
        ["systemctl", "is-active", UNIT], capture_output=True, text=True, check=False
    ).stdout.strip()
    if state == "activating":
        # A starting server must not see a drive that `before` has not checked. Its unit mounts the drive.
        subprocess.run(["systemctl", "restart", "--no-block", UNIT], check=True)
        return
    subprocess.run(["systemctl", "start", path], check=True)
    fail_fast(read_mounts()[path])


def main(action: str, user: str, group: str, *paths: str) -> None:
    if (
        action == "now"
        and subprocess.run(["systemctl", "is-active", "--quiet", UNIT], check=False).returncode
    ):
        # MinIO is not running, so there is nothing to do: its systemd unit runs this script again at the next start.
        return
    if action == "before" and os.path.exists(MOVING):
        sys.exit(
            f"MinIO does not start during a migration: the drives have only a part of the old cluster's data. "
            f"Run playbooks/move.yml -e minio_move_switch=true to copy the rest and start MinIO. To discard that data, empty the drives and remove {MOVING}."
        )
    mounted = read_mounts()
    for path in paths:
        try:
            said = (before if action == "before" else after)(path, mounted.get(path), user, group)
        except OSError as error:
            # Log the error and go on with the other drives. This drive has failed, or its mount point is immutable.
            said = f"was skipped: {error.strerror}"
        if said:
            print(f"drive {path} {said}", flush=True)
    if action == "before":
        try:
            copy_buckets([path for path in paths if path in mounted], user, group)
        except OSError as error:
            print(f"the new drives may lack buckets: {error}", flush=True)
    if action == "after" and os.path.exists(NEW):
        os.unlink(NEW)


if __name__ == "__main__":
    if sys.argv[1] in ("dead", "late"):
        (dead if sys.argv[1] == "dead" else late)(*sys.argv[2:])
    else:
        main(*sys.argv[1:])
