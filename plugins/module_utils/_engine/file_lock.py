# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of one machine write to the same record one after the other.

The server has no condition for a write such as "if it is still what I have read". Ansible starts a
module once for each host, most often on the controller, and there a lock on a file does it.
"""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import os
import random
import tempfile
import time
from collections.abc import Iterator

# Seconds to wait for the others, who may wait for a server that hangs.
PATIENCE = 30.0


@contextlib.contextmanager
def turn(record: str) -> Iterator[None]:
    """Hold the record, whichever cluster it is in, or go on without it when nobody gives it back.

    A lock ends with its process. Its file is removed by whoever held it.
    """
    digest = hashlib.sha256(record.encode("utf-8", "replace")).hexdigest()[:16]
    path = os.path.join(tempfile.gettempdir(), f"oracle1.minio-{digest}.lock")
    deadline, held = time.monotonic() + PATIENCE, None
    with contextlib.suppress(OSError):  # Another user's lock, or no place for files.
        while (held := _take(path)) is None and time.monotonic() < deadline:
            time.sleep(random.uniform(0.005, 0.02))
    try:
        yield
    finally:
        if held is not None:
            with contextlib.suppress(OSError):
                os.unlink(path)
            os.close(held)


def _take(path: str) -> int | None:
    """The descriptor of the locked file, None while somebody else has it."""
    file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
    with contextlib.suppress(BlockingIOError, FileNotFoundError):
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        # Whoever had it may have removed the file meanwhile.
        if os.path.samestat(os.fstat(file), os.stat(path)):
            return file
    os.close(file)
    return None
