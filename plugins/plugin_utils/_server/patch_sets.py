# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the sets of MinIO patches in the folder patches, and select the files for a build."""

from __future__ import annotations

import os.path
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._release import patches
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError

PATCHES = Path(__file__).parents[3] / "patches"
# The set from which users select patches by name. Later sets compile only as a whole.
_BY_NAME = "1.2.0"


def series(folder: Path) -> tuple[str, list[Path]]:
    """Return the MinIO release that a set is for, and its patch files."""
    release, paths = _parsed(folder, (folder / "series").read_text(encoding="utf-8"))
    return release, list(paths)


@cache
def _parsed(folder: Path, text: str) -> tuple[str, list[Path]]:
    lines = text.splitlines()
    release, *files = (line for line in lines if line and not line.startswith("#"))
    paths = [Path(os.path.normpath(folder / name)) for name in files]
    return release.removeprefix("release: "), paths


@cache
def digest(*files: Path) -> str:
    """Return the hash in the name of a patched build. Most tasks of a node need that name."""
    return patches.digest(map(patches.read, files))


def sets(release: str) -> dict[str, list[Path]]:
    """Map `all` and each version of this collection to its patch files for a MinIO release."""
    found: dict[str, list[Path]] = {"all": []}
    for folder in sorted(path.parent for path in PATCHES.glob("*/series")):
        patched, files = series(folder)
        if patched == release:
            found["all" if folder.name == "current" else folder.name] = files
    return found


def _with_needed(chosen: Iterable[Path], own: Mapping[str, Path]) -> list[Path]:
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
    return found


def chosen(release: str, wanted: Sequence[str]) -> list[Path]:
    """Resolve the entries of minio_release_corrections to MinIO patch files.

    An entry is `all`, a version of this collection, the name of a patch, or a path.
    """
    shipped = sets(release)
    own = {path.stem: path for path in shipped.get(_BY_NAME, ())}
    known = {**shipped, **{name: [path] for name, path in own.items()}}
    current = {path.stem for path in shipped["all"]}
    found: list[Path] = []
    for name in wanted:
        path = Path(name).expanduser()
        if "all" in wanted and name in {*known, *current}:
            # The current patches supersede their released forms.
            found += shipped["all"]
        elif name in known:
            found += known[name]
        elif path.exists():
            found += sorted(path.glob("*.txt")) if path.is_dir() else [path]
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
    return _with_needed(found, own)
