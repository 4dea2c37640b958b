# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scan a pool's drives for objects, nested objects, uploads and settings.

Runs on the nodes: standard library only.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from . import xl_meta

SYSTEM = ".minio.sys"
# Directories on a drive that hold IAM data, server configuration and bucket settings.
SETTINGS = (f"{SYSTEM}/config", f"{SYSTEM}/buckets")
UPLOADS = f"{SYSTEM}/multipart"
# Maximum number of object names in each list of the pool_content_info module's result.
NAMES = 200
_DIRECTORY = "__XLDIR__"
# Matches MinIO's internal state files, which it rewrites constantly and recreates if missing.
_OWN = re.compile(r"/(\.usage|\.bloomcycle|\.background-heal|\.tracker|\.heal|\.metacache/)")


class Unreadable(Exception):
    """A drive cannot be read."""


@dataclass
class Names:
    """A counter of objects that also keeps the first object names, as examples for the user."""

    count: int = 0
    names: list[str] = field(default_factory=list)

    def add(self, name: str) -> None:
        self.count += 1
        if len(self.names) < NAMES:
            self.names.append(name)


def folders(drives: Sequence[str]) -> list[str]:
    """Return the drive paths without trailing slashes. Fail if a drive has no format.json."""
    for drive in drives:
        if not os.path.isfile(os.path.join(drive, SYSTEM, "format.json")):
            raise Unreadable(
                f"{drive} has no {SYSTEM}/format.json: it is not mounted, or not a drive of "
                "this server"
            )
    return [drive.rstrip("/") for drive in drives]


def walk(top: str) -> Iterator[tuple[str, str]]:
    """Walk a directory on a MinIO drive, and yield (key, parent key) for each object in it.

    `parent` is the object whose key is a path prefix of this one, or "".
    """
    waiting = [("", "")]
    while waiting:
        relative, above = waiting.pop()
        try:
            with os.scandir(os.path.join(top, relative)) as entries:
                names = [(entry.name, entry.is_dir(follow_symlinks=False)) for entry in entries]
        except FileNotFoundError:
            # The directory was moved or deleted during the scan.
            continue
        is_object = any(name == xl_meta.NAME and not folder for name, folder in names)
        if is_object:
            yield relative, above
        for name, folder in names:
            # Descend into every subdirectory, even one named like a UUID. MinIO names its data
            # directories that way, but a part of an object key can be a UUID too.
            if folder:
                waiting.append((os.path.join(relative, name), relative if is_object else above))


def buckets(drive: str) -> list[str]:
    return sorted(
        name
        for name in os.listdir(drive)
        if not name.startswith(".")
        and name != "lost+found"
        and os.path.isdir(os.path.join(drive, name))
    )


def objects(drives: Sequence[str]) -> tuple[Names, Names]:
    """Count all objects on the drives, and separately the nested objects.

    An object "a/b" is nested if "a" is also an object.
    """
    found, nested = Names(), Names()
    for drive in drives:
        for bucket in buckets(drive):
            for key, above in walk(os.path.join(drive, bucket)):
                found.add(shown(f"{bucket}/{key}"))
                if above:
                    nested.add(shown(f"{bucket}/{key}"))
    return found, nested


def uploads(drives: Sequence[str]) -> int:
    """Count the incomplete multipart uploads."""
    return len({key for drive in drives for key, _above in walk(os.path.join(drive, UPLOADS))})


def settings(drives: Sequence[str]) -> dict[str, int]:
    """Return when each of MinIO's IAM, configuration and bucket settings files last changed.

    Times are Unix milliseconds, from the newest copy on these drives.
    """
    found: dict[str, int] = {}
    for drive in drives:
        for top in SETTINGS:
            for key, _above in walk(os.path.join(drive, top)):
                path = f"{top}/{key}"
                if not _OWN.search(path):
                    found[path] = max([found.get(path, 0), *read(drive, path)])
    return found


def read(drive: str, path: str) -> list[int]:
    """Return the times of an object's versions on a drive, or [] if the drive lacks the object.

    Raises Unreadable if xl.meta has an unknown format.
    """
    name = os.path.join(drive, path, xl_meta.NAME)
    try:
        with open(name, "rb") as file:
            return xl_meta.versions(file.read())
    except (FileNotFoundError, NotADirectoryError):
        return []
    except ValueError as error:
        raise Unreadable(f"{name}: {error}") from None


def survey(drives: Sequence[str]) -> dict[str, Any]:
    """Scan the drives of a pool, and return the result of the pool_content_info module."""
    found, nested = objects(drives)
    return {
        "drives": len(drives),
        "objects": vars(found),
        "nested": vars(nested),
        "uploads": uploads(drives),
        "settings": settings(drives),
    }


def shown(path: str) -> str:
    """Convert a path on the drive to bucket/key as S3 clients see it."""
    return path[: -len(_DIRECTORY)] + "/" if path.endswith(_DIRECTORY) else path
