# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scan a pool's drives for objects that a decommission or rebalance would lose or resurrect.

MinIO moves each object of a pool without checking the destination pool (decommissionObject and
rebalanceObject in cmd/erasure-server-pool-*.go). That is unsafe in three cases:

- An overwrite may land in any pool (getPoolIdx). Moving the old copy restores the old content.
- An object under another object's key (a/b under a) is deleted together with it (deletePrefix).
- A delete marker that is the object's only version in its pool is not moved.

Runs on the nodes: standard library only.
"""

from __future__ import annotations

import calendar
import os
import re
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from typing import Any
from urllib.parse import unquote_plus
from xml.etree import ElementTree

from . import xl_meta
from .health import Node

SYSTEM = ".minio.sys"
# Directories on a drive that hold IAM data, server configuration and bucket settings.
SETTINGS = (f"{SYSTEM}/config", f"{SYSTEM}/buckets")
UPLOADS = f"{SYSTEM}/multipart"
# Directory on each drive to which we move outdated copies of objects, so that a decommission cannot
# bring them back. MinIO ignores this directory.
ASIDE = f"{SYSTEM}/superseded"
# Maximum number of object names in each list of the pool_content_info module's result.
NAMES = 200
_DIRECTORY = "__XLDIR__"
# Matches MinIO's internal state files, which it rewrites constantly and recreates if missing.
_OWN = re.compile(r"/(\.usage|\.bloomcycle|\.background-heal|\.tracker|\.heal|\.metacache/)")


class Unreadable(Exception):
    """A drive cannot be read, or the server cannot be queried."""


@dataclass
class Listed:
    """An object version from an S3 listing."""

    key: str
    null: bool
    milliseconds: int
    marker: bool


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
                    found[path] = max(
                        [
                            found.get(path, 0),
                            *(version.milliseconds for version in read(drive, path)),
                        ]
                    )
    return found


def read(drive: str, path: str) -> list[xl_meta.Version]:
    """Return an object's versions on a drive, or [] if the drive does not have the object.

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


class Server:
    """An S3 client that lists buckets and object versions through one MinIO node."""

    def __init__(self, node: Node, access_key: str, secret_key: str) -> None:
        self._node, self._keys = node, (access_key, secret_key)

    def _get(self, path: str, query: Mapping[str, str]) -> ElementTree.Element:
        answer = self._node.s3("GET", path.lstrip("/"), query, self._keys)
        if answer.status != 200:
            raise Unreadable(f"{self._node.endpoint}{path}: {answer.text}")
        root = ElementTree.fromstring(answer.body)
        for element in root.iter():
            element.tag = element.tag.rpartition("}")[2]
        return root

    def buckets(self) -> list[str]:
        return [name.text or "" for name in self._get("/", {}).iter("Name")]

    def versions(self, bucket: str) -> Iterator[Listed]:
        """Yield all versions and delete markers of a bucket, in key order."""
        query = {"versions": "", "encoding-type": "url", "max-keys": "1000"}
        while True:
            page = self._get(f"/{bucket}", query)
            for item in page:
                if item.tag in ("Version", "DeleteMarker"):
                    yield Listed(
                        unquote_plus(item.findtext("Key") or ""),
                        item.findtext("VersionId") == "null",
                        milliseconds(item.findtext("LastModified") or ""),
                        item.tag == "DeleteMarker",
                    )
            if page.findtext("IsTruncated") != "true":
                return
            query["key-marker"] = unquote_plus(page.findtext("NextKeyMarker") or "")
            query["version-id-marker"] = page.findtext("NextVersionIdMarker") or ""


def milliseconds(stamp: str) -> int:
    """Convert an S3 timestamp, such as 2026-02-12T20:18:48.123Z, to Unix milliseconds."""
    whole, _dot, fraction = stamp.rstrip("Z").partition(".")
    return calendar.timegm(time.strptime(whole, "%Y-%m-%dT%H:%M:%S")) * 1000 + int(
        (fraction + "000")[:3]
    )


def fault(held: Sequence[xl_meta.Version], listed: Sequence[Listed]) -> str:
    """Check whether moving an object to another pool would change what clients see.

    `held` are the object's versions on one drive. `listed` are its versions in the S3 listing.

    Returns "superseded" if moving them would restore old content, "marker" if it would lose the
    delete marker, and "" if the move is safe.
    """
    newest = max((version.milliseconds for version in listed if version.null), default=0)
    if any(version.null and version.milliseconds < newest for version in held):
        return "superseded"
    latest = max(listed, key=lambda version: version.milliseconds)
    if (
        len(held) == 1
        and held[0].marker
        and latest.marker
        and held[0].milliseconds == latest.milliseconds
        and len(listed) > 1
    ):
        return "marker"
    return ""


def faults(drives: Sequence[str], server: Server) -> Iterator[tuple[str, str, str]]:
    """Yield (kind of problem, drive, path) for each object that a decommission would corrupt.

    `fault` describes the kinds.

    Raises Unreadable.
    """
    for bucket in server.buckets():
        there = [drive for drive in drives if os.path.isdir(os.path.join(drive, bucket))]
        for key, group in groupby(server.versions(bucket), key=lambda version: version.key):
            path, listed = f"{bucket}/{_stored(key)}", list(group)
            for drive in there:
                held = read(drive, path)
                found = fault(held, listed) if held else ""
                if found:
                    yield found, drive, path


def survey(
    drives: Sequence[str], server: Server | None, wanted: Sequence[str] = (), act: bool = False
) -> dict[str, Any]:
    """Scan the drives of a pool, and return the result of the pool_content_info module.

    server: used to find outdated copies of objects. If None, that check is skipped.
    act: whether to move the outdated copies to .minio.sys/superseded. If false, nothing is moved.
    wanted: paths of MinIO's IAM, configuration or bucket settings files to move there too.
    """
    found, nested = objects(drives)
    result = {
        "drives": len(drives),
        "objects": vars(found),
        "nested": vars(nested),
        "uploads": uploads(drives),
        "settings": settings(drives),
    }
    kinds = {kind: Names() for kind in ("superseded", "stuck", "markers")}
    run = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())
    todo = [(drive, path) for drive in drives for path in wanted if read(drive, path)]
    for kind, drive, path in faults(drives, server) if server else ():
        if kind == "marker":
            kinds["markers"].add(shown(path))
        elif may_be_set_aside(drive, path):
            kinds["superseded"].add(shown(path))
            todo.append((drive, path))
        else:
            kinds["stuck"].add(shown(path))
    for drive, path in todo if act else ():
        set_aside(drive, path, run)
    return {**result, "due": len(todo), **{kind: vars(names) for kind, names in kinds.items()}}


def may_be_set_aside(drive: str, path: str) -> bool:
    """Whether an object's directory can be moved away: it has one version and no nested objects."""
    return len(read(drive, path)) == 1 and not any(
        key for key, _above in walk(os.path.join(drive, path))
    )


def set_aside(drive: str, path: str, run: str) -> None:
    """Move an object's directory to .minio.sys/superseded, where MinIO does not see it."""
    goal = os.path.join(drive, ASIDE, run, path)
    os.makedirs(os.path.dirname(goal), mode=0o700, exist_ok=True)
    os.rename(os.path.join(drive, path), goal)


def shown(path: str) -> str:
    """Convert a path on the drive to bucket/key as S3 clients see it."""
    return path[: -len(_DIRECTORY)] + "/" if path.endswith(_DIRECTORY) else path


def _stored(key: str) -> str:
    return key[:-1] + _DIRECTORY if key.endswith("/") else key
