# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the collection's systemd units that are missing, stopped or disabled on this host.

Standard library only.
"""

from __future__ import annotations

import contextlib
import json
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from .._facts import membership
from . import units

BACKUP_SETTINGS = Path("/etc/minio/backup/settings.json")


def state(run: units.Run, names: Sequence[str]) -> dict[str, Any]:
    """Return the result `services` of the module endpoint_info."""
    job = membership.BACKUP_TIMER.replace(".timer", ".service")
    *found, timer, backup = units.show(run, [*names, membership.BACKUP_TIMER, job])
    return {
        "faults": {name: _fault(one) for name, one in zip(names, found) if _fault(one)},
        "backup_host": membership.backup()["host"],
        "backup_timer": _fault(timer),
        "backup": {"created": _last_backup(), "failed": backup["ActiveState"] == "failed"},
    }


def _last_backup() -> float:
    """Return when the newest backup on this host was made, or 0."""
    times = [0.0]
    with contextlib.suppress(OSError, ValueError, LookupError):
        folder = Path(json.loads(BACKUP_SETTINGS.read_bytes())["directory"])
        for path in folder.glob("*.json"):
            with contextlib.suppress(OSError, ValueError, LookupError, TypeError):
                about = json.loads(path.read_bytes())
                times += [about["created"]] * (folder / about["archive"]).exists()
    return max(times)


def _fault(unit: units.State) -> str:
    if not unit["UnitFileState"]:
        return "not installed"
    if not units.is_up(unit):
        return "not running"
    return "" if unit["UnitFileState"] in units.ENABLED else "disabled"
