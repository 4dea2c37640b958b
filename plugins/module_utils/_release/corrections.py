# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and apply our patches for a release that upstream no longer maintains.

A patch is a text file. It starts with "name: value" headers that say what it fixes and why. Then,
for each source file:

    file: MODULE@VERSION/PATH
    sha256: OF THAT FILE
    after N | replace N | replace N-M
        the new text; a line "=N" or "=N-M" copies those lines of the original file
    .

Line numbers refer to the unpatched source, so the order of patches does not matter.
`go mod download -json MODULE@VERSION` prints the directory of that source. A wrong checksum stops
the build. A new file has the checksum of an empty file, and the edit "after 0".

Two headers are evaluated. Both are comma-separated lists:

    closes: ids of advisories and data loss bugs. "part of ID" does not count as a fix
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

# Separator in the release name of a patched build: UPSTREAM_RELEASE.oracle1.HASH_OF_THE_PATCHES.
MARK = ".oracle1."
_HEADER = re.compile(r"([a-z0-9]+): (.+)")
_EDIT = re.compile(r"(after|replace) (\d+)(?:-(\d+))?")
_KEPT = re.compile(r"=(\d+)(?:-(\d+))?")
_PLACE = re.compile(r"(?P<module>[^@]+)@(?P<version>[^/]+)/(?P<path>.+)")


@dataclass(frozen=True, order=True)
class Edit:
    """Replace source lines `first` to `last` with `text`. If last < first, insert at `first`."""

    first: int
    last: int
    text: tuple[str, ...]
    origin: str


@dataclass(frozen=True)
class Correction:
    """One parsed patch file: its edits to MinIO's source, and the ids of the bugs that it fixes.

    `edits` is keyed by (source file, checksum). `closes` leaves out bugs that are only partly
    fixed.
    """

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
    rest = enumerate(lines, start=1)
    for number, line in rest:
        if edit := _EDIT.fullmatch(line):
            first, last = int(edit[2]), int(edit[3] or edit[2])
            if edit[1] == "after":
                first, last = first + 1, first
            # Read the lines that the patch inserts here. A line with only a dot ends them.
            text = tuple(iter(lambda: next(rest, (0, "."))[1], "."))
            edits[said.get("file", ""), said.get("sha256", "")].append(
                Edit(first, last, text, path.name)
            )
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
    return Correction(path.stem, closes, edits, _items(said.get("needs", "")))


def digest(corrections: Iterable[Correction]) -> str:
    """Return a short hash of the patches' edits. Descriptions and patch order do not affect it."""
    edits = sorted(
        [place, checksum, edit.first, edit.last, edit.text]
        for correction in corrections
        for (place, checksum), found in correction.edits.items()
        for edit in found
    )
    return hashlib.sha256(json.dumps(edits).encode()).hexdigest()[:8]


def upstream(release: str) -> str:
    """Return the upstream release name, without the suffix of a patched build."""
    return release.partition(MARK)[0]


def corrected(source: Sequence[str], edits: Iterable[Edit]) -> list[str]:
    """Apply a patch's edits to source lines. Work bottom-up, so that line numbers stay valid."""
    made, before = list(source), len(source) + 1
    for edit in sorted(edits, reverse=True):
        if not 0 < edit.first <= edit.last + 1 <= before:
            raise ReleaseError(
                f"{edit.origin}: lines {edit.first}-{edit.last} overlap another edit or are "
                "outside the source file to patch"
            )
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
    """Return the Go modules that the patches change, with their versions."""
    places = (_PLACE.fullmatch(place) for one in corrections for place, _checksum in one.edits)
    return {place["module"]: place["version"] for place in places if place}


def apply(corrections: Iterable[Correction], sources: Mapping[str, Path], work: Path) -> list[str]:
    """Copy the Go modules into `work` and patch them. Return `replace` lines for go.mod.

    `sources` maps each module to its directory. The replace paths are relative, because Go embeds
    them in the binary. All changes are also written to `work` as a unified diff.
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
            # Copy with copyfile, which drops the file modes: the files in Go's module cache are
            # read-only, and the copies must be writable.
            shutil.copytree(sources[module], work / copy, copy_function=shutil.copyfile)
            copies[module] = copy
        target = work / copy / match["path"]
        source = target.read_bytes() if target.is_file() else b""
        if hashlib.sha256(source).hexdigest() != checksum:
            raise ReleaseError(
                f"{found[0].origin}: the source file {place} does not have the sha256 that the "
                "patch expects. Remove the patch from minio_release_corrections, or adapt it"
            )
        text = "\n".join(corrected(source.decode().split("\n"), found))
        changes.append(diff.unified(place, source.decode() if target.is_file() else None, text))
        # Make the directory writable, because a patch may add a file to it. It was copied with the
        # read-only mode that it has in Go's module cache.
        target.parent.chmod(0o755)
        target.write_text(text, encoding="utf-8")
    (work / diff.NAME).write_text("".join(changes), encoding="utf-8")
    return [f"replace {module} => ./{copy}" for module, copy in copies.items()]
