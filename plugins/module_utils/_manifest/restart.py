# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Defer a bucket's notification rules until MinIO has restarted and loaded their new target."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from .._api.errors import Problem
from .._engine.model import Outcome
from .._engine.plan import plan
from .._engine.source import Source
from .._resources.bucket.notification import target_arn
from .._resources.bucket.resource import BUCKET
from .._resources.config.resource import CONFIG


def awaited(source: Source, outcomes: Sequence[Outcome]) -> set[tuple[str, str]]:
    """Return the kind and name of each notification target that exists only after a restart."""
    return {
        ("notification_target", target_arn(outcome.wanted.name))
        for outcome in outcomes
        if outcome.wanted.present and not outcome.error and _awaits_restart(source, outcome)
    }


def waiting_for(targets: set[tuple[str, str]], outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Return the buckets that get a rule for one of these targets."""
    return [
        outcome
        for outcome in outcomes
        if targets
        and outcome.wanted.resource is BUCKET
        and targets.intersection(BUCKET.references(outcome.plan.before, outcome.plan.after))
    ]


def hold_back(waiting: Sequence[Outcome]) -> None:
    """Skip these buckets' notification rules. The next run after the restart writes them."""
    for outcome in waiting:
        values = dict(outcome.wanted.values)
        del values["notification"]
        outcome.wanted = replace(outcome.wanted, values=values)
        outcome.plan = plan(outcome.wanted, outcome.observed)


def _awaits_restart(source: Source, outcome: Outcome) -> bool:
    """Whether the manifest entry is a notification target that MinIO loads only after a restart."""
    wanted = outcome.wanted
    if wanted.resource is not CONFIG or not wanted.name.startswith("notify_"):
        return False
    if not CONFIG.notes(source, wanted, outcome.observed, outcome.plan)["restart_needed"]:
        return False
    try:
        return not BUCKET.finds(source, "notification_target", target_arn(wanted.name))
    except Problem:
        # The lookup of the notification target failed. Ignore that here: the lookup is repeated for
        # each bucket that uses the target, and the error is reported on the bucket.
        return False
