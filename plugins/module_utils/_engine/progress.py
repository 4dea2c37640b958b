# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write progress lines for long operations to a file: one at the start, then every few seconds."""

from __future__ import annotations

import contextlib
import threading
import time
from collections import deque
from typing import Any, Callable

from .._api.errors import NotPossible
from .._common.basics import size

# Seconds between progress lines.
INTERVAL = 3.0
# Maximum seconds between progress lines. The interval grows as an operation runs longer.
LONGEST_INTERVAL = 60.0
INTERVAL_SHARE = 0.05
# Seconds over which the transfer rate is averaged.
WINDOW = 60.0


class Progress:
    """Counts objects and writes lines like `300 of 1000 objects written` to an optional file.

    Thread-safe.
    """

    def __init__(self, path: str | None) -> None:
        self._path = path
        self._lock = threading.Lock()
        self._what, self._total, self._done, self._told = "", 0, 0, time.monotonic()

    def begin(self, what: str, total: int) -> None:
        """Reset the progress counter for a new phase, such as "read" or "written" (`what`).

        Raises NotPossible if the file cannot be written.
        """
        self._what, self._total, self._done = what, total, 0
        try:
            self._tell()
        except OSError as error:
            raise NotPossible(
                f"{error.strerror}: {error.filename}", attempt="write to progress_path"
            ) from None

    def counted(self, function: Callable[[Any], None]) -> Callable[[Any], None]:
        """Wrap the function, so that each completed call advances the progress counter by one."""

        def call(item: Any) -> None:
            function(item)
            self._count()

        return call

    def _count(self) -> None:
        with self._lock:
            self._done += 1
            if time.monotonic() - self._told >= INTERVAL:
                # A failure to write the progress file must not abort work that has already started.
                with contextlib.suppress(OSError):
                    self._tell()

    def _tell(self) -> None:
        self._told = time.monotonic()
        if self._path is not None and self._total:
            with open(self._path, "a", encoding="utf-8") as file:
                file.write(f"{self._done} of {self._total} objects {self._what}\n")


class Lines:
    """Appends progress lines to a file, if one is given, and drops lines that come too soon."""

    def __init__(self, path: str | None, clock: Callable[[], float] = time.monotonic) -> None:
        self._path, self._clock = path, clock
        self._began = clock()
        self._next = self._began

    def announce(self, text: str) -> None:
        """Append a line that the operator needs after an interruption, and let it be displayed."""
        self._next = self._began
        self.tell(text)
        if self._path is not None:
            time.sleep(1)

    def tell(self, text: str) -> None:
        """Append a progress line to the file, unless the previous line was written too recently.

        Raises NotPossible if the first line cannot be written. Later write errors are ignored.
        """
        now = self._clock()
        if self._path is None or now < self._next:
            return
        try:
            with open(self._path, "a", encoding="utf-8") as file:
                file.write(f"{text}\n")
        except OSError as error:
            if self._next == self._began:
                raise NotPossible(
                    f"{error.strerror}: {error.filename}", attempt="write to progress_path"
                ) from None
        self._next = now + min(
            max(INTERVAL, (now - self._began) * INTERVAL_SHARE), LONGEST_INTERVAL
        )


class Pace:
    """Estimates the percentage, rate and remaining time of a transfer. `unit` formats an amount."""

    def __init__(
        self, clock: Callable[[], float] = time.monotonic, unit: Callable[[float], str] = size
    ) -> None:
        self._clock, self._unit = clock, unit
        self._seen: deque[tuple[float, int]] = deque()

    def text(self, done: int, total: int) -> str:
        """Format progress as `43 %, 1.2 GiB of 2.8 GiB, 23.1 MiB/s, 1 min 10 s left`.

        Unknown parts are omitted.
        """
        now, unit = self._clock(), self._unit
        while len(self._seen) > 1 and now - self._seen[0][0] > WINDOW:
            self._seen.popleft()
        self._seen.append((now, done))
        # The estimated total size can be too low: raise it to the bytes done so far. The percentage
        # is capped at 99, because only MinIO knows when the transfer is complete.
        total = max(total, done) if total else 0
        parts = (
            [f"{min(done * 100 // total, 99)} %", f"{unit(done)} of {unit(total)}"]
            if total
            else [unit(done)]
        )
        before, less = self._seen[0]
        rate = (done - less) / (now - before) if now - before >= 1 else 0.0
        if rate > 0:
            parts.append(f"{unit(rate)}/s")
            if total:
                parts.append(f"{duration((total - done) / rate)} left")
        return ", ".join(parts)


def duration(seconds: float) -> str:
    """Format seconds with the two largest units, such as "1 min 10 s"."""
    whole = int(seconds + 0.5)
    units = ((86400, "d"), (3600, "h"), (60, "min"), (1, "s"))
    first = next((place for place, (worth, _name) in enumerate(units) if whole >= worth), 3)
    parts = []
    for worth, name in units[first : first + 2]:
        parts.append(f"{whole // worth} {name}")
        whole %= worth
    return " ".join(
        part for place, part in enumerate(parts) if place == 0 or not part.startswith("0 ")
    )
