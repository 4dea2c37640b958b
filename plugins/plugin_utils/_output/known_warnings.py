# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell the warnings of preflight that an earlier run has shown from the new ones."""

from __future__ import annotations

import contextlib
import json
import re
from collections.abc import Sequence
from pathlib import Path

from .folders import ignored_folder

FILE = "warnings.json"
# A warning that begins with this is about a change that is still to come, so it stays new.
IMMINENT = "this run "


def _kind(warning: str) -> str:
    """A warning stays the same when a measured value in it changes, but not when a host does."""
    return re.sub(r"(?<![\w.-])\d+(\.\d+)?(?![\w.])", "N", warning)


def new(folder: Path, warnings: Sequence[str]) -> list[str]:
    known = []
    with contextlib.suppress(OSError, ValueError):
        known = json.loads((folder / FILE).read_text(encoding="utf-8"))
    return [warning for warning in warnings if _kind(warning) not in known]


def remember(folder: Path, warnings: Sequence[str]) -> None:
    """Where the folder cannot be written, every warning stays new."""
    with contextlib.suppress(OSError):
        text = json.dumps([_kind(one) for one in warnings if not one.startswith(IMMINENT)])
        (ignored_folder(folder) / FILE).write_text(text, encoding="utf-8")
