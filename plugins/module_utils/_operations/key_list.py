# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List every key of a plan: in the report if they are few, and else in a file on the controller."""

from __future__ import annotations

import os
import tempfile
import time
from typing import TextIO

from .._api.errors import NotPossible

# Number of lines that a report shows.
SHOWN = 50
FOLDER = "~/.cache/oracle1.minio/lists"


class KeyList:
    """Its memory does not grow with the lines. `title` begins the file's name. Not thread-safe."""

    def __init__(self, title: str) -> None:
        self.count, self._title, self._path = 0, title, ""
        self._first: list[str] = []
        self._file: TextIO | None = None

    def add(self, line: str) -> None:
        # A key can contain a line break, or an escape sequence for the terminal.
        line = line if line.isprintable() else repr(line)[1:-1]
        self.count += 1
        if self.count <= SHOWN:
            self._first.append(line)
            return
        try:
            self._file = self._file or self._open()
            self._file.write(f"{line}\n")
        except OSError as error:
            raise NotPossible(error.strerror or "", attempt=f"list the keys in {FOLDER}") from None

    def _open(self) -> TextIO:
        os.makedirs(folder := os.path.expanduser(FOLDER), exist_ok=True)
        name = f"{self._title}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}-"
        descriptor, self._path = tempfile.mkstemp(".txt", name, folder)
        file = os.fdopen(descriptor, "w", encoding="utf-8")
        file.writelines(f"{line}\n" for line in self._first)
        return file

    def __bool__(self) -> bool:
        return self.count > 0

    def close(self) -> list[str]:
        """End the list, and return its lines for the report."""
        if self._file is None:
            return self._first
        self._file.close()
        return [*self._first, f"All {self.count} are listed in {self._path}"]
