# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All patches of a build as one unified diff, for auditors.

Paths are a/MODULE@VERSION/PATH: `patch -p1` applies it to a copy of Go's module cache.
"""

from __future__ import annotations

import difflib

NAME = "patches.diff"


def _lines(text: str) -> list[str]:
    """Split text at newlines only, and keep them. str.splitlines would also split at form feeds."""
    *whole, rest = text.split("\n")
    return [f"{line}\n" for line in whole] + ([rest] if rest else [])


def unified(place: str, before: str | None, after: str) -> str:
    """The diff of one file; `before` is None for a file that the patches add."""
    source = "/dev/null" if before is None else f"a/{place}"
    lines = difflib.unified_diff(_lines(before or ""), _lines(after), source, f"b/{place}")
    return "".join(
        line if line.endswith("\n") else f"{line}\n\\ No newline at end of file\n" for line in lines
    )
