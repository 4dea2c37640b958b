# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Track which patch adds or removes each line of an upstream file, and write that as edits."""

from __future__ import annotations

import re
import subprocess
import tempfile
from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path

from plugins.module_utils._release.patches import indented

_HUNK = re.compile(r"^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@", re.MULTILINE)
# Text with fewer characters, such as `if err != nil { return err }`, is Go's idiom and no copy.
_IDIOM = 32


@dataclass
class Line:
    """Upstream's lines have a `number`. `patch` removes such a line, and adds any other."""

    text: str
    number: int = 0
    patch: str = ""

    @property
    def removed(self) -> bool:
        return bool(self.number and self.patch)


def _hunks(old: Sequence[str], new: Sequence[str]) -> Iterator[tuple[int, int, Sequence[str]]]:
    """Yield each difference: the start and end of its old lines, and its new lines."""
    with tempfile.TemporaryDirectory() as folder:
        for name, lines in (("old", old), ("new", new)):
            Path(folder, name).write_text("\n".join([*lines, ""]), encoding="utf-8")
        options = "--no-index --no-color --no-ext-diff --histogram -U0 --inter-hunk-context=0"
        command = ["git", "diff", *options.split(), "old", "new"]
        diff = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, check=False).stdout
    for hunk in _HUNK.findall(diff.decode()):
        start, removed, first, added = (int(number or 1) for number in hunk)
        start -= bool(removed)
        yield start, start + removed, new[first - 1 : first - 1 + added]


def _span(first: int, last: int) -> str:
    return f"{first}-{last}" if last > first else str(first)


class PatchedFile:
    """An upstream file with the lines of all patches, the removed ones included."""

    def __init__(self, source: Sequence[str]) -> None:
        self.source = source
        self.lines = [Line(text, number) for number, text in enumerate(source, start=1)]

    def change(self, patch: str, new: Sequence[str]) -> None:
        """Record that `patch` gives the file this content. Replaced lines of any patch vanish."""
        at = [index for index, line in enumerate(self.lines) if not line.removed]
        old = [self.lines[index].text for index in at]
        for start, end, added in reversed(list(_hunks(old, new))):
            place = at[end - 1] + 1 if end else 0
            self.lines[place:place] = [Line(text, patch=patch) for text in added]
            for index in reversed(at[start:end]):
                if self.lines[index].number:
                    self.lines[index].patch = patch
                else:
                    del self.lines[index]

    def _content(self, patches: Collection[str]) -> list[str]:
        return [line.text for line in self.lines if (line.patch in patches) != bool(line.number)]

    def squashed(self, series: Sequence[str]) -> PatchedFile:
        """Return the file as if each patch had changed it once, so that undone edits vanish."""
        result, present = PatchedFile(self.source), {line.patch for line in self.lines}
        for count, patch in enumerate(series, start=1):
            if patch in present:
                result.change(patch, self._content(set(series[:count])))
        return result

    def _longest_copy(self, text: Sequence[str]) -> tuple[int, int, int]:
        """Find the start of `text` in the source. Return the length, line number and added tabs."""
        best, wanted = (0, 0, 0), text[0].lstrip("\t")
        for index, line in enumerate(self.source):
            if wanted and line.lstrip("\t") == wanted:
                tabs, length = len(text[0]) - len(line), 0
                for theirs, ours in zip(self.source[index:], text):
                    if indented(theirs, tabs) != ours:
                        break
                    length += 1
                if length > best[0]:
                    best = length, index + 1, tabs
        return best

    def _without_copies(self, text: Sequence[str]) -> Iterator[str]:
        """Yield the lines of `text`, with references in place of upstream's lines."""
        while text:
            length, first, tabs = self._longest_copy(text)
            if sum(len(line.strip()) for line in text[:length]) < _IDIOM:
                yield text[0]
                length = 1
            else:
                yield f"={_span(first, first + length - 1)}" + (f" {tabs:+}" if tabs else "")
            text = text[length:]

    def edits(self) -> dict[str, list[str]]:
        """Return the lines for each patch's file."""
        found: dict[str, list[str]] = defaultdict(list)
        last = rank = 0
        for patch, group in groupby(self.lines, lambda line: line.patch):
            lines = list(group)
            if numbers := [line.number for line in lines if line.number]:
                last, rank = numbers[-1], 0
                command = f"replace {_span(numbers[0], last)}"
            else:
                rank += 1
                command = f"after {last}" + (f" #{rank}" if rank > 1 else "")
            if patch:
                text = [line.text for line in lines if not line.number]
                found[patch] += [command, *self._without_copies(text), "."]
        return found
