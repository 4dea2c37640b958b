# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the sets of MinIO patches in the folder patches, and select the files for a build.

patches/README.md describes a set.
"""

from __future__ import annotations

import hashlib
import json
import os.path
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError

PATCHES = Path(__file__).parents[3] / "patches"
# The set from which users select patches by name. Later sets compile only as a whole.
_BY_NAME = "1.2.0"
# The hash of the Go version and libraries of the sets 1.1.0 to 1.3.0. Their names leave it out.
_UNNAMED_PINS = "52fad565"


@dataclass(frozen=True)
class PatchSet:
    """Patch files for a MinIO release.

    `pins`: `go` and `libraries` of a frozen set. They replace those of the catalogue's entry.
    """

    release: str
    files: tuple[Path, ...] = ()
    pins: Mapping[str, Any] = field(default_factory=dict)


def read(folder: Path) -> PatchSet:
    return _parsed(folder, (folder / "series").read_text(encoding="utf-8"))


@cache
def _parsed(folder: Path, text: str) -> PatchSet:
    lines = [line for line in text.splitlines() if line and not line.startswith("#")]
    headers = [line.split(": ", 1) for line in lines if ": " in line]
    files = tuple(Path(os.path.normpath(folder / line)) for line in lines if ": " not in line)
    said = dict(headers)
    libraries = dict(value.split() for name, value in headers if name == "library")
    pins = {"go": said["go"], "libraries": libraries} if "go" in said else {}
    return PatchSet(said["release"], files, pins)


def _hash(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:8]


@cache
def _edits_hash(files: tuple[Path, ...]) -> str:
    return patches.digest(map(patches.read, files))


def digest(files: tuple[Path, ...], pins: Mapping[str, Any]) -> str:
    """Return the hash in the name of a patched build. Most tasks of a node need that name.

    Nodes install only a build with a new name, so it also covers Go's version and the libraries.
    """
    if not pins or _hash(pins) == _UNNAMED_PINS:
        return _edits_hash(files)
    return _hash([_edits_hash(files), pins])


def sets(release: str) -> dict[str, PatchSet]:
    """Map `all` and each version of this collection to its set for a MinIO release."""
    found = {"all": PatchSet(release)}
    for folder in sorted(path.parent for path in PATCHES.glob("*/series")):
        if (one := read(folder)).release == release:
            found["all" if folder.name == "current" else folder.name] = one
    return found


def _with_needed(chosen: Iterable[Path], own: Mapping[str, Path]) -> tuple[Path, ...]:
    """Return the chosen MinIO patch files, plus all the patches that they depend on."""
    found = list(dict.fromkeys(chosen))
    unread = list(found)
    while unread:
        path = unread.pop(0)
        for name in patches.read(path).needs:
            if any(other.stem == name for other in found):
                continue
            if name not in own:
                raise ReleaseError(
                    f"the patch file {path.name} needs the patch '{name}', which the collection "
                    "does not have for this release. Add the file of the missing patch to "
                    "minio_release_corrections"
                )
            found.append(own[name])
            unread.append(own[name])
    return tuple(found)


def _at(release: str, path: Path) -> PatchSet | None:
    """Resolve a user's path. A frozen set's folder also has the patches that it only lists."""
    path = path.resolve() if path.is_symlink() and path.is_dir() else path
    for folder in (path, path.parent, path.parent.parent):
        series = folder / "series"
        # Users' folders can have a file of that name, too.
        if os.path.isfile(series) and b"\ngo: " in series.read_bytes():
            frozen = read(folder.resolve())
            names = ("{}", "{}.txt", "{0}/{0}.txt")
            files = tuple(
                file
                for file in frozen.files
                if path in (folder, *(folder / name.format(file.stem) for name in names))
            )
            if files:
                return PatchSet(release, files, frozen.pins if frozen.release == release else {})
    if not path.exists():
        return None
    files = tuple(sorted(path.glob("*.txt"))) if path.is_dir() else (path,)
    if not files and any(path.rglob("*.go")):
        raise ReleaseError(
            f"minio_release_corrections: {path} has Go files, but no patch file (*.txt). A frozen "
            "set's folder is complete only in its place, so name its path in the collection"
        )
    return PatchSet(release, files)


def chosen(release: str, wanted: Sequence[str]) -> PatchSet:
    """Resolve the entries of minio_release_corrections to MinIO patch files.

    An entry is `all`, a version of this collection, the name of a patch, or a path. Without `all`,
    the first entry from a frozen set decides Go's version and the libraries.
    """
    shipped = sets(release)
    named = shipped.get(_BY_NAME, PatchSet(release))
    own = {path.stem: path for path in named.files}
    known = shipped | {name: PatchSet(release, (path,), named.pins) for name, path in own.items()}
    # A later release may have merged a patch into another.
    current = {path.stem for one in shipped.values() for path in one.files}
    found: list[PatchSet] = []
    for name in wanted:
        if "all" in wanted and name in {*known, *current}:
            # The current patches supersede their released forms.
            found.append(shipped["all"])
        elif one := known.get(name) or _at(release, Path(name).expanduser()):
            found.append(one)
        elif name in current:
            raise ReleaseError(
                f"minio_release_corrections: the patch '{name}' works only together with the "
                "other current patches. Replace it with 'all'"
            )
        else:
            raise ReleaseError(
                f"minio_release_corrections: '{name}' is neither a file nor a patch of {release}. "
                f"The patches of that release are: {', '.join(known) if own else 'none'}"
            )
    pins = next((one.pins for one in found if one.pins and "all" not in wanted), {})
    return PatchSet(release, _with_needed((file for one in found for file in one.files), own), pins)
