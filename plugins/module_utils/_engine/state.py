# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data types for all MinIO resource types: a setting, the current state and a planned change."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Callable

# Placeholder that diffs show for an existing secret.
UNSEEN = "(not shown)"
# Placeholder that diffs show for a secret that this run sets.
SENT = "(not shown, newly set)"


def unmarked(value: Any) -> Any:
    """Drop placeholders such as "(not shown)" from a nested value, so that it can be compared.

    The server's state never contains these placeholders for secrets.
    """
    if isinstance(value, Mapping):
        return {
            name: unmarked(content)
            for name, content in value.items()
            if content not in (UNSEEN, SENT)
        }
    return [unmarked(item) for item in value] if isinstance(value, list) else value


def filled(values: Mapping[str, Any]) -> dict[str, Any]:
    """Drop the entries whose value is None, zero, false or empty."""
    return {name: value for name, value in values.items() if value not in (None, "", 0, [], {})}


def _unchanged(value: Any) -> Any:
    return value


def _wanted(observed: Any, wanted: Any, options: Mapping[str, Any]) -> Any:
    return wanted


@dataclass(frozen=True)
class Field:
    """One setting of a resource, such as a bucket's quota.

    Its name is the module option, and the key in the diff, the result and the manifest.
    translate: converts other tools' formats, before argument spec validation.
    canonical: normalizes the value for comparison.
    merge(observed, wanted, options): returns the target value, for additive fields.
    fixed: the field can only be set at creation.
    needed: the field is required at creation.
    """

    name: str
    spec: dict[str, Any]
    canonical: Callable[[Any], Any] = _unchanged
    merge: Callable[[Any, Any, Mapping[str, Any]], Any] = _wanted
    fixed: bool = False
    needed: bool = False
    translate: Callable[[Any], Any] = _unchanged


@dataclass(frozen=True)
class Observed:
    """The current state of a resource, such as a bucket, as read from MinIO.

    values: its normalized settings. facts: other data that is needed to validate or write it.
    gone: the object does not exist, and only the facts are meaningful.
    """

    values: Mapping[str, Any]
    facts: Mapping[str, Any] = field(default_factory=dict)
    gone: bool = False


def existing(observed: Observed | None) -> Observed | None:
    """Return the current state, or None if the object does not exist."""
    return None if observed is None or observed.gone else observed


@dataclass(frozen=True)
class Plan:
    """A resource's settings before and after the run, as shown in the diff. {} means absent."""

    before: Mapping[str, Any]
    after: Mapping[str, Any]
    send_secret: bool = False

    @property
    def changed(self) -> bool:
        return self.before != self.after

    def changes(self, name: str) -> bool:
        """Whether the plan changes the named setting."""
        return name in self.after and self.after[name] != self.before.get(name)

    @property
    def action(self) -> str:
        """The reported action: created, updated, removed or unchanged."""
        if not self.changed:
            return "unchanged"
        if not self.after:
            return "removed"
        return "updated" if self.before else "created"
