# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the collection's systemd units that are missing, stopped or disabled on this host.

Standard library only.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .._facts import membership
from . import units


def state(run: units.Run, names: Sequence[str]) -> dict[str, Any]:
    """Return the result `services` of the module endpoint_info."""
    *found, timer = units.show(run, [*names, membership.BACKUP_TIMER])
    return {
        "faults": {name: _fault(one) for name, one in zip(names, found) if _fault(one)},
        "backup_host": membership.backup()["host"],
        "backup_timer": _fault(timer),
    }


def _fault(unit: units.State) -> str:
    if not unit["UnitFileState"]:
        return "not installed"
    if not units.is_up(unit):
        return "not running"
    return "" if unit["UnitFileState"] in units.ENABLED else "disabled"
