# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Small helpers to hash and read files, and to format sizes and lists."""

from __future__ import annotations

import hashlib
import os
from collections.abc import Iterable


def sha256(path: str | os.PathLike[str]) -> str:
    """Return a file's SHA-256. Reads in chunks, so the file may be larger than memory."""
    digest = hashlib.sha256()
    with open(path, "rb") as stream:
        while block := stream.read(1 << 20):
            digest.update(block)
    return digest.hexdigest()


def read_file(path: str) -> str:
    """Return the content of a text file, or "" if the file does not exist."""
    try:
        with open(path, encoding="utf-8", errors="surrogateescape") as stream:
            return stream.read()
    except FileNotFoundError:
        return ""


def size(count: float) -> str:
    """Format a byte count with about three digits, such as "1.5 KiB"."""
    units = ("B", "KiB", "MiB", "GiB", "TiB", "PiB")
    power = 0
    while abs(count) >= 1024 and power < len(units) - 1:
        count /= 1024
        power += 1
    written = f"{count:.0f}" if power == 0 or count >= 100 else f"{count:.3g}"
    return f"{written} {units[power]}"


def join(items: Iterable[object]) -> str:
    """Join items with commas, for use in a message."""
    return ", ".join(str(item) for item in items)


def printable(text: str) -> str:
    """Spell out line breaks and a terminal's control characters, which a user's name can have."""
    if text.isprintable():
        return text
    return "".join(one if one.isprintable() else ascii(one)[1:-1] for one in text)
