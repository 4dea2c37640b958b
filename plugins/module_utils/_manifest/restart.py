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


def hold_back(source: Source, outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Skip a bucket's notification rules in this run if their target needs a MinIO restart.

    Returns these buckets. The next run after the restart writes their rules.
    """
    planned = [outcome for outcome in outcomes if outcome.wanted.present and not outcome.error]
    awaited = {
        ("notification_target", target_arn(outcome.wanted.name))
        for outcome in planned
        if _awaits_restart(source, outcome)
    }
    waiting = [
        outcome
        for outcome in planned
        if awaited
        and outcome.wanted.resource is BUCKET
        and awaited.intersection(BUCKET.references(outcome.plan.before, outcome.plan.after))
    ]
    for outcome in waiting:
        values = dict(outcome.wanted.values)
        del values["notification"]
        outcome.wanted = replace(outcome.wanted, values=values)
        outcome.plan = plan(outcome.wanted, outcome.observed)
    return waiting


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
