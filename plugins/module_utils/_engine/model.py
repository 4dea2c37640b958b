# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Re-exports the engine's data types, so that other code imports them from one place."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .._api.errors import Problem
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
    """Build a desired state that changes nothing, but makes read() fetch every field."""
    return Wanted(resource, name, present=True, values={}, options={}, all_fields=True)


@dataclass
class Outcome:
    """The result for one object. notes are extra result keys, such as restart_needed."""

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
            "before_header": self.wanted.subject,
            "after_header": self.wanted.subject,
        }

    @property
    def value(self) -> dict[str, Any]:
        """The object's managed fields after the run, without its secret."""
        secret = self.wanted.resource.secret
        return {name: content for name, content in self.plan.after.items() if name != secret}
