# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data types for the desired state, current state, plan and result of a MinIO resource.

Most are defined in other files and re-exported here, so that callers need only one import.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .._api.errors import Problem
from .._common.basics import printable
from .resource import Resource, Wanted
from .state import SENT, UNSEEN, Field, Observed, Plan, existing, filled, unmarked

__all__ = [
    "SENT",
    "UNSEEN",
    "Field",
    "Observed",
    "Outcome",
    "Plan",
    "Wanted",
    "everything_of",
    "existing",
    "filled",
    "unmarked",
]


def everything_of(resource: Resource, name: str) -> Wanted:
    """Build the argument for Resource.read() that fetches all settings of the named resource.

    It is a desired state that requests no change.
    """
    return Wanted(resource, name, present=True, values={}, options={}, all_fields=True)


@dataclass
class Outcome:
    """The plan and result for one resource, such as a bucket.

    notes: extra result keys, such as restart_needed.
    """

    wanted: Wanted
    plan: Plan
    error: Problem | None = None
    observed: Observed | None = None
    notes: Mapping[str, Any] = field(default_factory=dict)

    @property
    def diff(self) -> dict[str, Any]:
        return {
            "before": dict(self.plan.before),
            "after": dict(self.plan.after),
            "before_header": printable(self.wanted.subject),
            "after_header": printable(self.wanted.subject),
        }

    @property
    def value(self) -> dict[str, Any]:
        """The resource's settings after the run, without its secret, for the module's result."""
        secret = self.wanted.resource.secret
        return {name: content for name, content in self.plan.after.items() if name != secret}
