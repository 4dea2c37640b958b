# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the sequential speed of a drive, past the page cache."""

from __future__ import annotations

import mmap
import os
import shutil
import time
from typing import Any

BLOCK = 4 << 20
# The test ends after this many bytes or seconds, and takes at most a tenth of the free space.
SIZE, SECONDS = 1 << 30, 5


def measure(path: str) -> dict[str, Any]:
    """Return the path, and the bytes per second of `write` and `read`. Raises OSError."""
    size = min(SIZE, shutil.disk_usage(path).free // 10)
    # The file has no name, so even a killed run leaves nothing.
    handle = os.open(path, os.O_TMPFILE | os.O_RDWR | os.O_DIRECT, 0o600)
    found: dict[str, Any] = {"path": path}
    with open(handle, "rb", buffering=0), mmap.mmap(-1, BLOCK) as aligned:
        aligned.write(os.urandom(BLOCK))
        for name, transfer in (("write", os.pwritev), ("read", os.preadv)):
            began, done = time.monotonic(), 0
            while not done or done < size and time.monotonic() - began < SECONDS:
                done += transfer(handle, [aligned], done)
            os.fdatasync(handle)
            found[name], size = done / (time.monotonic() - began), done
    return found
