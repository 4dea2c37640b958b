# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The frozen sets of the released versions: write, keep, check and delete them."""

from __future__ import annotations

import dataclasses
import os
import re
import shutil
import textwrap
from collections.abc import Iterable
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import ReleaseError
from plugins.module_utils._release import catalogue, patches
from plugins.plugin_utils._server import patch_sets, releases
from plugins.plugin_utils._server.patch_sets import PatchSet

ROOT = Path(__file__).resolve().parents[2]
CURRENT, VERSIONS = ROOT / "patches/current", ROOT / "patches/versions.yml"
RELEASES = ROOT / "roles/minio_cluster/files/releases.yml"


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
    known: Any = yaml.safe_load(RELEASES.read_text(encoding="utf-8"))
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
    added = re.findall(r"^add (.+)", file.read_text(encoding="utf-8"), re.MULTILINE)
    tests = patches.read.__wrapped__(file).tests.values()
    return [file, *(path for name in added if (path := file.parent / name) not in tests)]


def save(current: Path, new: Path) -> None:
    """Copy each patch of `current` that `new` changes or lacks into the sets that list it."""
    for folder in (path.parent for path in current.parent.glob("[0-9]*/series")):
        frozen = patch_sets.read(folder)
        files = list(frozen.files)
        for index, file in enumerate(files):
            if file.is_relative_to(current) and _code(file) != _code(
                new / file.relative_to(current)
            ):
                for part in _parts(file):
                    write(folder / part.relative_to(current), part.read_text(encoding="utf-8"))
                files[index] = folder / file.relative_to(current)
        if tuple(files) != frozen.files:
            write_series(folder, dataclasses.replace(frozen, files=tuple(files)))


def _listed(key: str, values: Iterable[str]) -> str:
    start = f"    {key}: ["
    ordered = sorted(set(values), key=lambda name: re.sub(r"\d+", lambda n: n[0].zfill(9), name))
    text = f"{start}{', '.join(ordered)}]"
    return textwrap.fill(text, 140, subsequent_indent=" " * len(start), break_on_hyphens=False)


def retire(version: str) -> None:
    """Delete the set of a version. First add it to `former_builds`, the end of releases.yml."""
    folder, text = CURRENT.with_name(version), RELEASES.read_text(encoding="utf-8")
    heading = f"  - version: {version}\n"
    if (folder / "series").exists() and heading not in text:
        frozen = patch_sets.read(folder)
        found = [patches.read(file) for file in frozen.files]
        # With an entry in minio_release_extra, the name leaves out Go and the libraries.
        hashes = (patch_sets.digest(frozen.files, pins) for pins in (frozen.pins, {}))
        lines = [
            _listed("names", (frozen.release + patches.MARK + one for one in hashes)),
            _listed("closes", (name for one in found for name in one.closes)),
            _listed("causes", (name for one in found for name in one.causes)),
        ]
        write(RELEASES, text + heading + "\n".join([*lines, ""]))
    # Without its series, a half-deleted folder is no set.
    (folder / "series").unlink(missing_ok=True)
    shutil.rmtree(folder, ignore_errors=True)


def require_unchanged(recorded: dict[str, dict[str, str]]) -> None:
    """Fail unless the last of these versions has a set, and each set gives its recorded build."""
    for version, record in recorded.items():
        if version != list(recorded)[-1] and not (CURRENT.with_name(version) / "series").exists():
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
