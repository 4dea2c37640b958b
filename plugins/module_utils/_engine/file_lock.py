# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""File lock that keeps parallel Ansible tasks from writing the same MinIO resource at once.

The server has no conditional writes (compare-and-swap) for its configuration. Ansible starts one
module process per host, usually all on the controller, so a local lock prevents lost updates.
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

# Maximum seconds to wait for the lock. The wait is limited because the process that holds the lock
# can be stuck on an unresponsive server.
PATIENCE = 30.0


@contextlib.contextmanager
def turn(record: str) -> Iterator[None]:
    """Hold a local file lock, named after the MinIO resource to write, during a `with` block.

    Resources with the same name share a lock, even on different clusters. On timeout, the block
    runs without the lock. The lock is released if its process dies. The holder deletes the file.
    """
    digest = hashlib.sha256(record.encode("utf-8", "replace")).hexdigest()[:16]
    path = os.path.join(tempfile.gettempdir(), f"oracle1.minio-{digest}.lock")
    deadline, held = time.monotonic() + PATIENCE, None
    with contextlib.suppress(OSError):  # Another user's lock file, or no writable temp directory.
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
    """Try to lock the file. Return its descriptor, or None if another process holds the lock."""
    file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600)
    with contextlib.suppress(BlockingIOError, FileNotFoundError):
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        # The previous lock holder may have deleted the file since we opened it. Check that `path`
        # still refers to the file that we locked.
        if os.path.samestat(os.fstat(file), os.stat(path)):
            return file
    os.close(file)
    return None
