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
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError

PATCHES = Path(__file__).parents[3] / "patches"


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
    return _hash([_edits_hash(files), pins]) if pins else _edits_hash(files)


def sets(release: str) -> dict[str, PatchSet]:
    """Map `all` and the version of each frozen set to its patches for a MinIO release."""
    found = {"all": PatchSet(release)}
    for folder in sorted(path.parent for path in PATCHES.glob("*/series")):
        if (one := read(folder)).release == release:
            found["all" if folder.name == "current" else folder.name] = one
    return found


def _own(path: Path) -> tuple[Path, ...]:
    """Return a user's patch file, or the patch files in a user's folder."""
    files = tuple(sorted(path.glob("*.txt"))) if path.is_dir() else (path,)
    if not files and ((path / "series").exists() or any(path.rglob("*.go"))):
        raise ReleaseError(
            f"minio_release_corrections: the folder {path} has no patch file (*.txt). Name a patch "
            "file or its folder. For a set of the collection, give 'all' or its version"
        )
    return files


def chosen(release: str, wanted: Sequence[str]) -> PatchSet:
    """Resolve the entries of minio_release_corrections to MinIO patch files.

    An entry is `all`, the version of a frozen set, or a path. Without `all`, the first frozen set
    decides Go's version and the libraries.
    """
    shipped = sets(release)
    found: list[PatchSet] = []
    for name in map(str, wanted):
        if name in shipped:
            # The current patches supersede their released forms.
            found.append(shipped["all" if "all" in wanted else name])
        elif (path := Path(name).expanduser()).exists():
            found.append(PatchSet(release, _own(path)))
        else:
            raise ReleaseError(
                f"minio_release_corrections: '{name}' is neither a file nor a patch set of "
                f"{release}. Older sets and single patches cannot be selected. Replace it with "
                f"{' or '.join(map(repr, shipped))}, or with the path of your own patch file"
            )
    files = dict.fromkeys(file for one in found for file in one.files)
    return PatchSet(release, tuple(files), next((one.pins for one in found if one.pins), {}))
