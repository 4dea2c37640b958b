# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and apply our patches for a release that upstream no longer maintains.

patches/README.md describes the format.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
import shutil
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from operator import attrgetter
from pathlib import Path
from typing import Any

from . import diff
from .catalogue import ReleaseError

# Separator in the release name of a patched build: UPSTREAM_RELEASE.oracle1.HASH_OF_THE_PATCHES.
MARK = ".oracle1."
_HEADER = re.compile(r"([a-z0-9]+): (.+)")
_EDIT = re.compile(r"(after|replace) (\d+)(?:-(\d+))?(?: #(\d+))?")
_KEPT = re.compile(r"=(\d+)(?:-(\d+))?(?: ([+-]\d+))?")
_NO_FILE = hashlib.sha256(b"").hexdigest()
_PLACE = re.compile(r"(?P<module>[^@]+)@(?P<version>[^/]+)/(?P<path>.+)")
# Modules that patches may take back to an older version: the last console with the admin pages.
# A patch names the version itself. Keep an entry while a frozen set needs it.
DOWNGRADES = [("github.com/minio/console", "v1.7.6")]


@dataclass(frozen=True)
class Edit:
    """Replace source lines `first` to `last` with `text`. If last < first, insert at `first`.

    `rank` orders the insertions of several patches at one line.
    """

    first: int
    last: int
    text: tuple[str, ...]
    origin: str
    rank: int = 0


@dataclass(frozen=True)
class Patch:
    """One parsed patch file: its edits to MinIO's source, and the ids of the bugs that it fixes.

    `edits` is keyed by (source file, checksum). `closes` leaves out bugs that are only partly
    fixed. `tests` has the Go test files by their place in the source. A build ignores them.
    """

    name: str
    closes: tuple[str, ...]
    edits: Mapping[tuple[str, str], list[Edit]] = field(default_factory=dict)
    causes: tuple[str, ...] = ()
    tests: Mapping[str, Path] = field(default_factory=dict)


def _items(header: str) -> tuple[str, ...]:
    return tuple(item.strip() for item in header.split(",") if item.strip())


def _content(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8")
    except OSError as error:
        raise ReleaseError(
            f"{path}: {error.strerror}. Correct minio_release_corrections"
        ) from error


def _new_text(path: Path, rest: Iterator[tuple[int, str]]) -> Iterator[str]:
    """Yield the text of one edit. A line with only a dot ends it."""
    for number, line in rest:
        if line == ".":
            return
        if _EDIT.fullmatch(line):
            raise ReleaseError(
                f"{path}, line {number}: {line!r} is inside the previous edit. End that edit with "
                "a line that has only a dot"
            )
        yield line


@cache
def read(path: Path) -> Patch:
    said: dict[str, str] = {}
    edits: dict[tuple[str, str], list[Edit]] = defaultdict(list)
    tests: dict[str, Path] = {}
    rest = enumerate(_content(path).splitlines(), start=1)
    for number, line in rest:
        place = said.get("file", "")
        if edit := _EDIT.fullmatch(line):
            first, last = int(edit[2]), int(edit[3] or edit[2])
            if edit[1] == "after":
                first, last = first + 1, first
            edits[place, said.get("sha256", "")].append(
                Edit(first, last, tuple(_new_text(path, rest)), path.name, int(edit[4] or 0))
            )
        elif line.startswith("add "):
            added = path.parent / line.removeprefix("add ")
            if place.endswith("_test.go") or "/testdata/" in place:
                tests[place] = added
            else:
                text = tuple(_content(added).removesuffix("\n").split("\n"))
                edits[place, _NO_FILE].append(Edit(1, 0, text, path.name))
        elif header := _HEADER.fullmatch(line):
            said[header[1]] = header[2]
        elif line and not line.startswith("  "):
            raise ReleaseError(
                f"{path}, line {number}: expected a header, "
                f"'after N' or 'replace N-M', got {line!r}"
            )
    if not edits or any(not _PLACE.fullmatch(place) for place, _checksum in edits):
        raise ReleaseError(
            f"the patch file {path} patches nothing: it needs an edit and a header 'file: "
            "MODULE@VERSION/PATH'"
        )
    closes = tuple(name for name in _items(said.get("closes", "")) if " " not in name)
    return Patch(path.stem, closes, edits, _items(said.get("causes", "")), tests)


def digest(patches: Iterable[Patch]) -> str:
    """Return a short hash of the patches' edits. Descriptions and patch order do not affect it."""
    edits = sorted(
        [place, checksum, edit.first, edit.last, edit.text, *([edit.rank] if edit.rank else [])]
        for patch in patches
        for (place, checksum), found in patch.edits.items()
        for edit in found
    )
    return hashlib.sha256(json.dumps(edits).encode()).hexdigest()[:8]


def upstream(release: str) -> str:
    """Return the upstream release name, without the suffix of a patched build."""
    return release.partition(MARK)[0]


def indented(line: str, tabs: int) -> str:
    """Add leading tabs to a line, or remove them if `tabs` is negative."""
    return line and "\t" * tabs + line.removeprefix("\t" * -tabs)


def patched(source: Sequence[str], edits: Iterable[Edit]) -> list[str]:
    """Apply a patch's edits to source lines. Work bottom-up, so that line numbers stay valid."""
    made, before = list(source), len(source) + 1
    for edit in sorted(edits, key=attrgetter("first", "last", "rank", "text"), reverse=True):
        if not 0 < edit.first <= edit.last + 1 <= before:
            raise ReleaseError(
                f"{edit.origin}: lines {edit.first}-{edit.last} overlap another edit or are "
                "outside the source file to patch"
            )
        text: list[str] = []
        for line in edit.text:
            if kept := _KEPT.fullmatch(line):
                copied = source[int(kept[1]) - 1 : int(kept[2] or kept[1])]
                text += [indented(one, int(kept[3] or 0)) for one in copied]
            else:
                text.append(line)
        made[edit.first - 1 : edit.last] = text
        before = edit.first
    return made


def modules(patches: Iterable[Patch]) -> dict[str, str]:
    """Return the Go modules that the patches change, with their versions. A downgrade wins."""
    places = (_PLACE.fullmatch(place) for one in patches for place, _checksum in one.edits)
    named = [(place["module"], place["version"]) for place in places if place]
    return {**dict(named), **dict(pair for pair in DOWNGRADES if pair in named)}


def copy_module(module: str, source: Path, work: Path) -> Path:
    """Make a writable copy of a module in `work`. Go's module cache is read-only."""
    copy = work / module.replace("/", "_")
    shutil.copytree(source, copy, copy_function=shutil.copyfile)
    for folder, _folders, _files in os.walk(copy):
        os.chmod(folder, 0o755)
    return copy


def apply(patches: Sequence[Patch], sources: Mapping[str, Path], work: Path) -> list[str]:
    """Copy the Go modules into `work` and patch them. Return `replace` lines for go.mod.

    `sources` maps each module to its directory. The replace paths are relative, because Go embeds
    them in the binary. All changes are also written to `work` as a unified diff.
    """
    edits: dict[tuple[str, str], list[Edit]] = defaultdict(list)
    versions = modules(patches)
    for patch in patches:
        for (place, checksum), found in patch.edits.items():
            # A patch for the version before a downgrade still applies to the files that are equal.
            named: Any = _PLACE.fullmatch(place)
            module = named["module"]
            edits[f"{module}@{versions[module]}/{named['path']}", checksum] += found
    copies: dict[str, Path] = {}
    changes = []
    for (place, checksum), found in sorted(edits.items()):
        match: Any = _PLACE.fullmatch(place)
        module = match["module"]
        if module not in copies:
            copies[module] = copy_module(module, sources[module], work)
        target = copies[module] / match["path"]
        original = sources[module] / match["path"]
        source = original.read_bytes() if original.is_file() else b""
        if hashlib.sha256(source).hexdigest() != checksum:
            raise ReleaseError(
                f"{found[0].origin}: the source file {place} does not have the sha256 that the "
                "patch expects. Remove the patch from minio_release_corrections, or adapt it"
            )
        text = "\n".join(patched(source.decode().split("\n"), found))
        changes.append(diff.unified(place, source.decode() if target.is_file() else None, text))
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(text, encoding="utf-8")
    (work / diff.NAME).write_text("".join(changes), encoding="utf-8")
    return [f"replace {module} => ./{copy.name}" for module, copy in copies.items()]
