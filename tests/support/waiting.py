# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait for a condition."""

from __future__ import annotations

import time
from typing import Any, Callable


def eventually(look: Callable[[], bool], seconds: float = 30) -> bool:
    """Poll until `look` returns true. Return False on timeout."""
    deadline = time.monotonic() + seconds
    while not look():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


class SetupError(RuntimeError):
    """The test's setup failed, so the test says nothing about the server."""


def until(what: str, look: Callable[[], Any], seconds: float = 90) -> None:
    """Wait until a precondition of the test holds. Raise SetupError on timeout."""
    if not eventually(look, seconds):
        raise SetupError(f"timed out waiting for {what}")
