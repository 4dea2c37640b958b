# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find missing distribution packages, and choose the apt options to install them.

Standard library only.
"""

from __future__ import annotations

import shutil
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any, Callable

QUERIES = (
    ["dpkg-query", "--show", "--showformat", "${binary:Package} ${db:Status-Status}\n"],
    ["rpm", "--query", "--queryformat", "%{NAME} installed\n"],
)
LISTS = Path("/var/lib/apt/lists")
UPDATED = Path("/var/lib/apt/periodic/update-success-stamp")
DAY = 86400


def missing(run: Callable[[list[str]], str], names: Sequence[str]) -> list[str]:
    """Return the packages that are not installed. A virtual package counts as missing.

    `run` returns a command's output regardless of its exit status.
    """
    left = list(names)
    for query in QUERIES:
        if left and shutil.which(query[0]):
            has = installed(run([*query, *left]))
            left = [name for name in left if name not in has]
    return left


def installed(text: str) -> set[str]:
    """Parse the output of dpkg-query or rpm into installed package names, without `:amd64` etc."""
    found = (line.split() for line in text.splitlines())
    return {
        words[0].partition(":")[0] for words in found if len(words) == 2 and words[1] == "installed"
    }


def for_apt() -> dict[str, Any]:
    """Return options for Ansible's apt module: a lock timeout, and a cache update if needed.

    The package lists are updated if they are missing or more than a day old. The apt module's
    `cache_valid_time` is not enough: it checks a timestamp, but not whether the lists exist.
    """
    if not LISTS.is_dir():
        return {}
    updated = max(path.stat().st_mtime for path in (LISTS, UPDATED) if path.exists())
    if any("_Packages" in path.name for path in LISTS.iterdir()) and time.time() - updated < DAY:
        return {"lock_timeout": 600}
    return {"lock_timeout": 600, "update_cache": True, "cache_valid_time": 0}
