# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight checks of the drives: mounts, devices, sizes, and MinIO's format.json."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._topology import fstab
from . import growth
from . import pools as pool_list
from .model import Check, Cluster, Facts, Findings, Place

# Signatures that blkid reports for a device with no mountable file system, such as an LVM or RAID
# member.
CONTAINERS = frozenset(
    "LVM2_member linux_raid_member crypto_LUKS swap zfs_member ceph_bluestore ambivalent".split()
)
UNFIT = frozenset("tmpfs ramfs overlay nfs nfs4 cifs smb3 fuse.sshfs 9p vfat squashfs".split())


def size(drive: Facts) -> int:
    """Size in bytes of the drive's file system, or of its device if it is not mounted."""
    return drive["size"] if drive["mounted"] else drive["device"]["size"]


def _device_size(drive: Facts) -> int:
    return drive["device"]["size"] or size(drive)


def state(drive: Facts, may_format: bool) -> str:
    """The drive's state for preflight's output, such as "empty" or "will be formatted"."""
    if drive["mounted"]:
        return f"with {gb(drive['free'])} free" if drive["format_json"] else "empty"
    if not drive["device"]["block"]:
        return "missing"
    return (
        "will be mounted"
        if drive["device"]["signature"]
        else "will be formatted"
        if may_format
        else "no file system"
    )


def specs(cluster: Cluster, host: str) -> dict[str, Facts]:
    """The host's entries of minio_server_drives, by path."""
    return {
        str(drive["path"]).rstrip("/"): {
            **drive,
            "format": boolean(drive.get("format"), strict=False),
        }
        for drive in cluster.inputs[host].get("drives") or []
    }


def by_place(cluster: Cluster) -> dict[Place, Facts]:
    """The facts of every drive in the cluster, keyed by (host name, mount point)."""
    return {
        (name, drive["path"]): drive
        for name, facts in cluster.nodes.items()
        for drive in facts["drives"]
    }


def without_replaced(host: str, facts: Facts, replaced: Sequence[str]) -> Facts:
    """Return a node's facts without the errors of the drives that are being replaced.

    `replaced`: those drives, as host:path.
    replace_drive.yml checks the old drive itself.
    """
    drives = [
        _as_replaced(drive) if f"{host}:{drive['path']}" in replaced and drive["mounted"] else drive
        for drive in facts["drives"]
    ]
    return {**facts, "drives": drives}


def _as_replaced(drive: Facts) -> Facts:
    if drive["device"]["number"] == drive["mount"]["number"]:
        return {**drive, "format_error": ""}
    return {
        **drive,
        "mounted": False,
        "mount": None,
        "format_json": None,
        "format_error": "",
        "content": [],
        "on_root": True,
    }


def check_drives(cluster: Cluster, found: Findings) -> None:
    """Check the mount and the device of each drive."""
    for host, facts in cluster.nodes.items():
        wanted = specs(cluster, host)
        for drive in facts["drives"]:
            name = f"{host}:{drive['path']}"
            if drive["symlink"]:
                found.problems.append(
                    f"{name} is a symbolic link, not a mount point; use the real path"
                )
            check = _check_mounted if drive["mounted"] else _check_unmounted
            check(name, drive, wanted.get(drive["path"], {}), found.problems, found.warnings)
            if problem := fstab.problem(drive, bool(drive["device"]["named_by"])):
                found.problems.append(f"{name}: {problem}")
            if drive["format_error"]:
                found.problems.append(
                    f"{name}: {drive['format_error']}; repair or replace the drive "
                    "(playbooks/replace_drive.yml) before MinIO uses it"
                )
        _check_shared_devices(host, facts["drives"], found.problems, found.warnings)


def _check_mounted(
    name: str, drive: Facts, spec: Facts, problems: list[str], warnings: list[str]
) -> None:
    mount, device = drive["mount"], drive["device"]
    if drive["on_root"]:
        problems.append(
            f"{name} is on the root file system, which MinIO rejects; mount a dedicated drive there"
        )
        return
    if mount["fstype"] in UNFIT:
        problems.append(
            f"the file system of {name} is {mount['fstype']}; use a local XFS file system"
        )
    elif mount["fstype"] != "xfs":
        warnings.append(f"the file system of {name} is {mount['fstype']}; MinIO is tested on XFS")
    if "ro" in mount["options"]:
        problems.append(
            f"{name} is mounted read-only; mount it read-write (look for I/O errors in the "
            "kernel's log first)"
        )
    if drive["submounts"]:
        problems.append(
            f"{name} has other mounts below it ({join(drive['submounts'])}), which MinIO rejects; "
            "unmount them"
        )
    if mount.get("uuid") and fstab.may_change(str(spec.get("device"))):
        warnings.append(
            f"drive {name} stays mounted from {mount['source']}, although minio_server_drives "
            f"names {spec['device']}. Such device names can change at each boot; identify the "
            "drive by uuid, label or a link in /dev/disk/by-id"
        )
    elif device["named_by"] and not device["exists"]:
        problems.append(
            f"drive {name} is mounted from {mount['source']}, but the {device['named_by']} in "
            "minio_server_drives matches no device; correct it, or the drive will not be mounted "
            "after a reboot"
        )
    elif (
        device["block"]
        and device["number"] != mount["number"]
        and not mount["number"].startswith("0:")
    ):
        problems.append(
            f"{name} is mounted from {mount['source']}, but minio_server_drives names "
            f"{device['path']}; correct the variable or mount the right device"
        )
    # Warn if the file system does not fill its device. A gap of up to 10 % or 1 GiB is normal
    # overhead.
    if device["size"] - drive["size"] > max(device["size"] // 10, 2**30):
        warnings.append(
            f"{name} has a file system of {gb(drive['size'])} on a device of "
            f"{gb(device['size'])}; grow it with `xfs_growfs {drive['path']}` "
            "(docs/topology.md)"
        )
    if drive["content"] and not drive["format_json"]:
        warnings.append(
            f"{name} contains files that MinIO did not write ({join(drive['content'])}); MinIO "
            "would show them as buckets"
        )


def _check_unmounted(
    name: str, drive: Facts, spec: Facts, problems: list[str], warnings: list[str]
) -> None:
    device = drive["device"]
    if drive["format_json"]:
        problems.append(
            f"{name} is not mounted, but the directory contains MinIO data, stored on "
            f"{drive['held_by']}; move that data away, then mount the drive"
        )
    elif drive["content"]:
        warnings.append(
            f"{name} is not mounted and the directory contains files ({join(drive['content'])}), "
            "which the mount will hide"
        )
    if not device["named_by"]:
        problems.append(
            f"{name} is not a mount point and has no device configured; mount it, or set device, "
            "uuid or label in minio_server_drives"
        )
    elif not device["exists"]:
        key = device["named_by"]
        what = (
            device["path"] if key == "device" else f"a file system with the {key} {spec.get(key)}"
        )
        problems.append(
            f"{name}: {what} does not exist; attach the drive or correct minio_server_drives"
        )
    elif not device["block"]:
        problems.append(
            f"{name}: {device['path']} is not a block device; correct the device in "
            "minio_server_drives"
        )
    elif device["mounted_at"]:
        problems.append(
            f"{name}: {device['path']} is already mounted at {join(device['mounted_at'])}; "
            "unmount it or choose another device"
        )
    elif device["signature"] is None:
        problems.append(
            f"{name}: the signature of {device['path']} could not be read. If the drive is dead, "
            "see docs/emergencies.md#a-drive-is-dead; else run as root and install blkid "
            "(util-linux)"
        )
    else:
        _check_signature(name, device, spec.get("format", False), problems, warnings)


def _check_signature(
    name: str, device: Facts, may_format: bool, problems: list[str], warnings: list[str]
) -> None:
    signature, path = device["signature"], device["path"]
    if device["busy"]:
        problems.append(
            f"{name}: {path} is in use (RAID, LVM, multipath or another mount); choose a free "
            "device"
        )
    elif not signature and not may_format:
        problems.append(
            f"{name}: {path} has no file system and `format` is false; create one (mkfs.xfs "
            f"{path}), or set format: true in minio_server_drives"
        )
    elif signature and not device["fstype"]:
        problems.append(
            f"{name}: {path} has a partition table ({signature}), so it will not be formatted; "
            f"use one of its partitions, or erase it with wipefs -a {path} if its data is not "
            "needed"
        )
    elif signature in CONTAINERS or signature in UNFIT:
        problems.append(
            f"{name}: {path} contains {signature}, which MinIO cannot use, and will not be "
            f"formatted; choose another device, or erase it with wipefs -a {path} if its data is "
            "not needed"
        )
    elif signature and signature != "xfs" and may_format:
        problems.append(
            f"{name}: {path} contains {signature}, so it will not be formatted; remove `format` to "
            f"use it as it is, or erase it with wipefs -a {path} if its data is not needed"
        )
    elif signature and signature != "xfs":
        warnings.append(f"{name}: {path} keeps its {signature} file system; MinIO is tested on XFS")


def _check_shared_devices(
    host: str, drives: Sequence[Facts], problems: list[str], warnings: list[str]
) -> None:
    numbers: dict[str, list[str]] = {}
    disks: dict[str, list[str]] = {}
    for drive in drives:
        source = drive if drive["mounted"] else drive["device"]
        if source["number"] and not (drive["mounted"] and drive["on_root"]):
            numbers.setdefault(source["number"], []).append(drive["path"])
            disks.setdefault(source["disk"], []).append(drive["path"])
    for number, paths in numbers.items():
        if len(paths) > 1:
            problems.append(
                f"{host}: {join(paths)} are on the same device ({number}); each drive needs its "
                "own device"
            )
    for disk, paths in disks.items():
        if disk and len(paths) > 1 and paths not in numbers.values():
            warnings.append(
                f"{host}: {join(paths)} are partitions of one disk ({disk}), so they would fail "
                "together"
            )


def check_sizes(cluster: Cluster, found: Findings) -> None:
    """Warn about unequal drives: MinIO treats each drive of a pool as the size of the smallest."""
    drives = by_place(cluster)
    for number, pool in enumerate(cluster.plan["pools"], 1):
        mine = {place: drives[place] for place in _places(pool) if place in drives}
        # Compare file system sizes if all drives are mounted, and device sizes otherwise. Mixing
        # the two would show false differences, because a file system is smaller than its device.
        measure = size if all(drive["mounted"] for drive in mine.values()) else _device_size
        known = {place: measure(drive) for place, drive in mine.items() if measure(drive)}
        if not known:
            continue
        least, most = min(known, key=known.__getitem__), max(known, key=known.__getitem__)
        spread = 100 * (known[most] - known[least]) / known[most]
        if spread > cluster.options["drive_size_tolerance"]:
            found.warnings.append(
                f"pool {number}: drive sizes differ by {spread:.0f} % ({_name(least)} has "
                f"{gb(known[least])}, {_name(most)} has {gb(known[most])}); MinIO limits each "
                "drive to the size of the smallest"
            )


def check_pools(cluster: Cluster, found: Findings) -> None:
    """Check that the inventory's pools match those on the drives and in MinIO's configuration."""
    options, pools, drives = cluster.options, cluster.plan["pools"], by_place(cluster)
    running = pool_list.running(cluster.nodes)
    freed = _freed(running, drives)
    blank = {place: {**drives[place], "format_json": None} for place in freed}
    problems, warnings = compare_format(pools, {**drives, **blank})
    # Old drives can rejoin as they are, but only as the complete pool that they were.
    must_wipe = freed and compare_format(pools, drives) != (problems, warnings)
    advice = growth.advice(growth.Layout(**options["layout"]), running) if options["layout"] else ""
    if advice:
        problems, warnings = [advice], []
    found.warnings.extend(warnings)
    nodes = {
        host: {**facts, "drives": [blank.get((host, one["path"]), one) for one in facts["drives"]]}
        for host, facts in cluster.nodes.items()
    }
    # Compare the pools with MinIO's configuration only if the drives' format.json showed no
    # problem. A changed pool would fail both checks, and the format.json message is more exact.
    found.problems.extend(
        problems
        or pool_list.compare(
            cluster.plan,
            nodes,
            options["pools_change"],
            options["renamed"],
            options["allow_outage"],
        )
    )
    if must_wipe:
        commands = "; ".join(
            f"on {join(host for host, one in freed if one == path)}: `sudo find {path} -xdev "
            "-mindepth 1 -delete`"
            for path in dict.fromkeys(path for _host, path in freed)
        )
        found.problems.append(
            f"{_names(freed)} {_are(freed)} left from a removed pool, whose format does not fit "
            "the new one. Save any files that you still need from there, such as objects that "
            f"decommission.yml has set aside. Then wipe the drives: {commands}"
        )


def _freed(running: Sequence[Facts], drives: Mapping[Place, Facts]) -> list[Place]:
    """Return the drives that this cluster has formatted, but that none of its pools lists.

    Drive IDs decide, so a drive under a new path or host name is never among them. Returns []
    unless a format.json of every running pool is known.
    """
    held = _held(drives)
    members = [[held[place] for place in growth.places([pool]) & held.keys()] for pool in running]
    if not members or not all(members):
        return []
    formats = [content for pool in members for content in pool]
    listed = {drive for content in formats for ids in content["sets"] for drive in ids}
    deployments, used = {content["deployment_id"] for content in formats}, growth.places(running)
    return [
        place
        for place, content in held.items()
        if place not in used
        and content["this"] not in listed
        and deployments == {content["deployment_id"]}
    ]


def _held(drives: Mapping[Place, Facts]) -> dict[Place, Facts]:
    return {
        place: drive["format_json"]
        for place, drive in drives.items()
        if drive["mounted"] and drive["format_json"]
    }


def compare_format(
    pools: Sequence[Facts], drives: Mapping[Place, Facts]
) -> tuple[list[str], list[str]]:
    """Compare the inventory's pools with each drive's format.json. Return problems and warnings.

    MinIO does not allow the number or the order of a pool's drives to change.
    """
    problems: list[str] = []
    warnings: list[str] = []
    held = _held(drives)
    _check_deployments(held, problems)
    _check_clones(held, problems)
    for number, pool in enumerate(pools, 1):
        mine = {place: held[place] for place in _places(pool) if place in held}
        if mine and _check_layout(number, pool, mine, problems):
            _check_drive_order(number, pool, mine, problems)
            _check_empty_drives(number, pool, mine, drives, problems, warnings)
    return problems, warnings


def _check_deployments(held: Mapping[Place, Facts], problems: list[str]) -> None:
    by_id: dict[str, list[Place]] = {}
    for place, content in held.items():
        by_id.setdefault(content["deployment_id"], []).append(place)
    if len(by_id) > 1:
        said = "; ".join(
            f"{deployment} on {_names(places)}" for deployment, places in by_id.items()
        )
        problems.append(
            f"the drives belong to {len(by_id)} different deployments ({said}); remove or wipe "
            "the drives of the other cluster"
        )


def _check_clones(held: Mapping[Place, Facts], problems: list[str]) -> None:
    by_drive: dict[str, list[Place]] = {}
    for place, content in held.items():
        by_drive.setdefault(content["this"], []).append(place)
    for places in by_drive.values():
        if len(places) > 1:
            problems.append(
                f"{_names(places)} have the same drive ID, so one is a clone; wipe the clone and "
                "let MinIO heal it"
            )


def _check_layout(
    number: int, pool: Facts, held: Mapping[Place, Facts], problems: list[str]
) -> bool:
    shape = {
        place: (len(content["sets"]), len(content["sets"][0]) if content["sets"] else 0)
        for place, content in held.items()
    }
    wanted = (pool["sets"], pool["set_size"])
    for (sets, size_), _count in Counter(shape.values()).most_common():
        if (sets, size_) != wanted:
            where = [place for place in held if shape[place] == (sets, size_)]
            problems.append(
                f"pool {number}: the drives ({_names(where)}) were formatted as "
                f"{_shape(sets, size_)} ({sets * size_} drives), but the inventory describes "
                f"{_shape(*wanted)} ({wanted[0] * wanted[1]} drives). A pool cannot be resized; "
                "restore its hosts and drives, append a pool to minio_server_pools, and run "
                "playbooks/expand.yml. Only drives of a removed pool may be wiped "
                "(docs/topology.md#remove-a-pool)"
            )
            return False
    if len({str(content["sets"]) for content in held.values()}) > 1:
        problems.append(
            f"pool {number}: its drives were formatted for different pools; restore the previous "
            "pools in minio_server_pools"
        )
        return False
    return True


def _shape(sets: int, size_: int) -> str:
    return f"{sets} {'set' if sets == 1 else 'sets'} of {size_}"


def _check_drive_order(
    number: int, pool: Facts, held: Mapping[Place, Facts], problems: list[str]
) -> None:
    expected = {place: at for place, at in _positions(pool).items() if place in held}
    moved = []
    for place, at in expected.items():
        content = held[place]
        found = next(
            (
                (i, j)
                for i, ids in enumerate(content["sets"])
                for j, drive in enumerate(ids)
                if drive == content["this"]
            ),
            None,
        )
        if found is None:
            problems.append(
                f"{_name(place)}: its format.json does not list its own drive ID in any erasure "
                "set; wipe the drive and let MinIO heal it"
            )
        elif found != at:
            moved.append(
                f"{_name(place)} was drive {found[1] + 1} of set {found[0] + 1}, but is now drive "
                f"{at[1] + 1} of set {at[0] + 1}"
            )
    if moved:
        problems.append(
            f"pool {number}: the order of hosts or drives has changed ({'; '.join(moved)}), which "
            "MinIO rejects; restore the order in minio_server_pools, or mount the drives at "
            "their previous paths"
        )


def _check_empty_drives(
    number: int,
    pool: Facts,
    held: Mapping[Place, Facts],
    drives: Mapping[Place, Facts],
    problems: list[str],
    warnings: list[str],
) -> None:
    for index, layout in enumerate(pool["layout"], 1):
        places = [(drive["host"], drive["drive"]) for drive in layout]
        new = [
            place
            for place in places
            if place in drives and place not in held and _is_empty(drives[place])
        ]
        spare = pool["set_size"] - pool["write_quorum"]
        if not new:
            continue
        if len(new) > spare:
            problems.append(
                f"pool {number}: {_names(new)} {_are(new)} empty while other drives contain data, "
                f"and erasure set {index} can lose only {spare} of its drives; mount the correct "
                "drives"
            )
        else:
            warnings.append(
                f"pool {number}: {_names(new)} {_are(new)} empty while other drives contain data; "
                "MinIO will assume a drive replacement and heal. If no drive was replaced, stop "
                "and mount the correct drive"
            )


def _is_empty(drive: Facts) -> bool:
    return drive["mounted"] or drive["device"]["signature"] == ""


def _positions(pool: Facts) -> dict[Place, tuple[int, int]]:
    return {
        (drive["host"], drive["drive"]): (i, j)
        for i, layout in enumerate(pool["layout"])
        for j, drive in enumerate(layout)
    }


def _places(pool: Facts) -> list[Place]:
    return list(_positions(pool))


def _name(place: Place) -> str:
    return f"{place[0]}:{place[1]}"


def _names(places: Sequence[Place]) -> str:
    shown = [_name(place) for place in places[:6]]
    return join(shown) + (f" and {len(places) - 6} more" if len(places) > 6 else "")


def _are(items: Sequence[Any]) -> str:
    return "is" if len(items) == 1 else "are"


def gb(count: float) -> str:
    """Format a size in decimal units, as drive vendors do."""
    for unit, factor in (("PB", 1e15), ("TB", 1e12), ("GB", 1e9)):
        if count >= factor:
            return f"{count / factor:.1f} {unit}"
    return f"{count / 1e6:.0f} MB"


CHECKS: tuple[Check, ...] = (check_drives, check_sizes, check_pools)
