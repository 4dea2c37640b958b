# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Corrections of our own for a release that its publisher no longer corrects.

A correction is a text file: lines of the form "name: value" that say what it closes and why, and
then for each file of the source

    file: MODULE@VERSION/PATH
    sha256: OF THAT FILE
    after N | replace N | replace N-M
        what comes there; "=N" or "=N-M" alone on a line stands for those lines of the source
    .

All numbers are those of the untouched source, so that the order of patches does not matter.
`go mod download -json MODULE@VERSION` says where that is. A wrong checksum stops the build. A new
file has the checksum of no bytes, and the edit "after 0".

Two headers are read; both are lists with commas:

    closes: ids of advisories and integrity faults. "part of ID" leaves that one open
    needs: names of patches without which this one does not compile or is not safe
"""

from __future__ import annotations

import hashlib
import json
import re
import shutil
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any

from . import diff
from .catalogue import ReleaseError

# A release that is built with corrections has another name: this, and what tells them apart.
MARK = ".oracle1."
_HEADER = re.compile(r"([a-z0-9]+): (.+)")
_EDIT = re.compile(r"(after|replace) (\d+)(?:-(\d+))?")
_KEPT = re.compile(r"=(\d+)(?:-(\d+))?")
_PLACE = re.compile(r"(?P<module>[^@]+)@(?P<version>[^/]+)/(?P<path>.+)")


@dataclass(frozen=True, order=True)
class Edit:
    """Lines first to last of the source give way to the text; last < first inserts before first."""

    first: int
    last: int
    text: tuple[str, ...]
    origin: str


@dataclass(frozen=True)
class Correction:
    """What a file says: ids that it closes whole, and edits by place and checksum."""

    name: str
    closes: tuple[str, ...]
    edits: Mapping[tuple[str, str], list[Edit]] = field(default_factory=dict)
    needs: tuple[str, ...] = ()


def _items(header: str) -> tuple[str, ...]:
    return tuple(item.strip() for item in header.split(",") if item.strip())


@cache
def read(path: Path) -> Correction:
    try:
        lines = path.read_text(encoding="utf-8").splitlines()
    except OSError as error:
        raise ReleaseError(
            f"{path}: {error.strerror}. Correct minio_release_corrections"
        ) from error
    said: dict[str, str] = {}
    edits: dict[tuple[str, str], list[Edit]] = defaultdict(list)
    rest = iter(lines)
    for number, line in enumerate(rest, start=1):
        if edit := _EDIT.fullmatch(line):
            first, last = int(edit[2]), int(edit[3] or edit[2])
            if edit[1] == "after":
                first, last = first + 1, first
            # Up to the line with nothing but a dot.
            text = tuple(iter(lambda: next(rest, "."), "."))
            edits[said.get("file", ""), said.get("sha256", "")].append(
                Edit(first, last, text, path.name)
            )
        elif header := _HEADER.fullmatch(line):
            said[header[1]] = header[2]
        elif line and not line.startswith("  "):
            raise ReleaseError(f"{path}, line {number} of what is no text: {line!r} is no edit")
    if not edits or any(not _PLACE.fullmatch(place) for place, _checksum in edits):
        raise ReleaseError(f"{path} corrects nothing: name a file as MODULE@VERSION/PATH")
    closes = tuple(name for name in _items(said.get("closes", "")) if " " not in name)
    return Correction(path.stem, closes, edits, _items(said.get("needs", "")))


def digest(corrections: Iterable[Correction]) -> str:
    """Tells one set of corrections from another, whatever else their files say."""
    edits = sorted(
        [place, checksum, edit.first, edit.last, edit.text]
        for correction in corrections
        for (place, checksum), found in correction.edits.items()
        for edit in found
    )
    return hashlib.sha256(json.dumps(edits).encode()).hexdigest()[:8]


def upstream(release: str) -> str:
    """The release that was corrected, or the same name."""
    return release.partition(MARK)[0]


def corrected(source: Sequence[str], edits: Iterable[Edit]) -> list[str]:
    """The source with all edits, from its end to its beginning."""
    made, before = list(source), len(source) + 1
    for edit in sorted(edits, reverse=True):
        if not 0 < edit.first <= edit.last + 1 <= before:
            raise ReleaseError(f"{edit.origin}: lines {edit.first}-{edit.last} are not free")
        text: list[str] = []
        for line in edit.text:
            if kept := _KEPT.fullmatch(line):
                text += source[int(kept[1]) - 1 : int(kept[2] or kept[1])]
            else:
                text.append(line)
        made[edit.first - 1 : edit.last] = text
        before = edit.first
    return made


def modules(corrections: Iterable[Correction]) -> dict[str, str]:
    """The modules that are corrected, with their versions."""
    places = (_PLACE.fullmatch(place) for one in corrections for place, _checksum in one.edits)
    return {place["module"]: place["version"] for place in places if place}


def apply(corrections: Iterable[Correction], sources: Mapping[str, Path], work: Path) -> list[str]:
    """Correct copies of the modules, and say in go.mod's words that they are to be used.

    `sources`: where each module is. The copies' paths are relative, since Go writes them into the
    binary. What was changed is written into `work` as a unified diff.
    """
    edits: dict[tuple[str, str], list[Edit]] = defaultdict(list)
    for correction in corrections:
        for key, found in correction.edits.items():
            edits[key] += found
    copies: dict[str, str] = {}
    changes = []
    for (place, checksum), found in sorted(edits.items()):
        match: Any = _PLACE.fullmatch(place)
        module, copy = match["module"], match["module"].replace("/", "_")
        if module not in copies:
            # Without the modes of Go's cache, which is read-only.
            shutil.copytree(sources[module], work / copy, copy_function=shutil.copyfile)
            copies[module] = copy
        target = work / copy / match["path"]
        source = target.read_bytes() if target.is_file() else b""
        if hashlib.sha256(source).hexdigest() != checksum:
            raise ReleaseError(
                f"{found[0].origin}: {place} is not the file that it corrects. Leave it out in "
                "minio_release_corrections, or adapt it"
            )
        text = "\n".join(corrected(source.decode().split("\n"), found))
        changes.append(diff.unified(place, source.decode() if target.is_file() else None, text))
        # copytree keeps the modes of folders, and a patch may add a file.
        target.parent.chmod(0o755)
        target.write_text(text, encoding="utf-8")
    (work / diff.NAME).write_text("".join(changes), encoding="utf-8")
    return [f"replace {module} => ./{copy}" for module, copy in copies.items()]
