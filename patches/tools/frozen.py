# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The frozen sets of the released versions: write them, keep their files, and check them."""

from __future__ import annotations

import dataclasses
import filecmp
import os
import re
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError
from plugins.module_utils._release import catalogue, patches
from plugins.plugin_utils._server import patch_sets, releases
from plugins.plugin_utils._server.patch_sets import PatchSet

ROOT = Path(__file__).resolve().parents[2]
CURRENT, VERSIONS = ROOT / "patches/current", ROOT / "patches/versions.yml"


def write(path: Path, text: str) -> None:
    """Write a file whole or not at all. The next write takes over an interrupted one."""
    temporary = path.with_name(f".{path.name}.partial")
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary.write_text(text, encoding="utf-8")
    os.replace(temporary, path)


def versions() -> dict[str, dict[str, str]]:
    """Return the record of each version of the collection, oldest first."""
    return yaml.safe_load(VERSIONS.read_text(encoding="utf-8"))


def is_released(record: dict[str, str]) -> bool:
    """Return False for the record of an interrupted `make release`."""
    return "content" in record or "commit" in record


def server(wanted: str) -> catalogue.Entry:
    """Return the build that `all` or a version selects."""
    release = patch_sets.read(CURRENT if wanted == "all" else CURRENT.with_name(wanted)).release
    known: Any = yaml.safe_load((ROOT / "roles/minio_cluster/files/releases.yml").read_text())
    built = releases.builds(known["catalogue"], release, [wanted])
    return catalogue.resolve(catalogue.parse(built["entries"]), "server", built["release"])


def write_series(folder: Path, frozen: PatchSet) -> None:
    lines = [
        f"# Frozen: the server of collection {folder.name}. Generated, see ../README.md.",
        f"release: {frozen.release}",
        f"go: {frozen.pins['go']}",
        *(f"library: {name} {version}" for name, version in frozen.pins["libraries"].items()),
        *(os.path.relpath(file, folder) for file in frozen.files),
    ]
    write(folder / "series", "\n".join([*lines, ""]))


def _code(file: Path) -> patches.Patch | None:
    """Return what a build and its advisories take from a patch file."""
    return dataclasses.replace(patches.read.__wrapped__(file), tests={}) if file.exists() else None


def _parts(file: Path) -> list[Path]:
    """Return a patch file and the files that it adds, except the Go tests."""
    added = re.findall(r"^add (.+)", patches.stored(file).read_text(encoding="utf-8"), re.MULTILINE)
    tests = patches.read.__wrapped__(file).tests.values()
    return [file, *(path for name in added if (path := file.parent / name) not in tests)]


def save(current: Path, new: Path) -> None:
    """Save each file of `current` that a frozen set needs, and that `new` changes or lacks.

    A changed patch moves to the oldest set that lists it. That folder gets only the files that
    differ; `patches.stored` finds the others.
    """
    sets = {folder: patch_sets.read(folder) for folder in patches.frozen_sets(current.parent)}
    moved: dict[Path, Path] = {}
    for folder, frozen in sets.items():
        for file in (file for file in frozen.files if file.is_relative_to(current)):
            if file not in moved and _code(file) != _code(new / file.relative_to(current)):
                moved[file] = folder / file.relative_to(current)
    listed = {
        folder: tuple(moved.get(file, file) for file in frozen.files)
        for folder, frozen in sets.items()
    }
    # Newest first, so that one copy serves the older sets, too.
    for folder in reversed(sets):
        own = [file for file in listed[folder] if file.is_relative_to(folder)]
        for part in [part for file in own for part in _parts(file)]:
            source, changed = patches.stored(part), new / part.relative_to(folder)
            if source.is_relative_to(current) and not (
                changed.exists() and filecmp.cmp(source, changed, shallow=False)
            ):
                write(part, source.read_text(encoding="utf-8"))
    for folder, frozen in sets.items():
        if listed[folder] != frozen.files:
            write_series(folder, dataclasses.replace(frozen, files=listed[folder]))


def redundant(folder: Path) -> list[Path]:
    """Return the files of the frozen sets that equal their next form, as after a revert."""
    files = (path for one in patches.frozen_sets(folder) for path in one.glob("*/**/*"))
    forms = {path: patches.next_form(path) for path in files if path.is_file()}
    return [path for path, form in forms.items() if form != path and filecmp.cmp(path, form, False)]


def require_unchanged(recorded: dict[str, dict[str, str]]) -> None:
    """Fail unless the set of each of these versions gives its recorded build."""
    for version, record in recorded.items():
        if "build" not in record:
            continue
        try:
            if (found := server(version).release) == record["build"]:
                continue
            problem = f"The frozen patch set {version} gives {found} instead of {record['build']}"
        except (ReleaseError, FileNotFoundError) as error:
            problem = f"A patch set cannot be read: {str(error).partition('. ')[0]}"
        raise SystemExit(
            f"{problem}. Undo your edit in patches/ (`git diff patches`). Make it in the work tree "
            "of `make server-tree`: `make server-patches` saves the released files first"
        )
