# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write what differs, and see that the server keeps it, also where others write as well."""

from __future__ import annotations

import random
import time
from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any

from .._api.client import Client
from .._api.errors import NotKept, Rejected, about
from .file_lock import turn
from .model import SENT, Observed, Plan, Wanted, existing, unmarked
from .plan import plan
from .references import blocked_removal
from .source import Source

# Seconds before each look after a write: a node behind a load balancer may learn of it later than
# its peer.
LOOKS = (0, 0.1, 0.3, 0.6, 1, 2)
# Seconds until the look after a write without a lock. Whoever had read what was there before has
# written by then, and ours may be gone.
MOMENT = 0.5
# How often it is written then; seconds by which writers who meet move apart, more each time.
TRIES = 10
APART = 0.2


def observe(source: Source, wanted: Wanted) -> Observed | None:
    """The object as it is. Raises Problem."""
    with about(wanted.subject):
        return wanted.resource.read(source, wanted)


def write(
    client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> tuple[Observed | None, Plan]:
    """Create, change or remove the object; returns what it was right before, and what was planned.

    Raises Problem.
    """
    with turn(wanted.resource.record(wanted.name)), about(wanted.subject):
        if existing(observed) is not None:
            # Another run may have changed it since.
            observed = wanted.resource.read(client, wanted)
            planned = plan(wanted, observed)
        if not planned.changed:
            return observed, planned
        try:
            _send(client, wanted, observed, planned)
        except Rejected as error:
            if error.status >= 500:
                raise
            # Another run was faster, or the answer to an earlier try was lost.
            now = wanted.resource.read(client, wanted)
            again = plan(wanted, now)
            if again == planned:
                raise
            if again.changed:
                _send(client, wanted, now, again)
            return now, Plan(planned.before, again.after, planned.send_secret)
    return observed, planned


def _send(client: Client, wanted: Wanted, observed: Observed | None, planned: Plan) -> None:
    observed = existing(observed)
    if planned.after or observed is None:
        secret = wanted.secret if planned.send_secret else None
        wanted.resource.write(client, wanted, observed, planned, secret)
        return
    obstacle = blocked_removal(client, wanted, planned)
    if obstacle:
        raise obstacle
    wanted.resource.remove(client, wanted, observed)


def settle(wishes: Iterable[Wanted]) -> None:
    """After these were written, wait until it can be told whether they stay."""
    if any(wanted.resource.unlocked for wanted in wishes):
        time.sleep(MOMENT)


def verify(
    source: Source, client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> Plan:
    """See that the server shows what was written, and return what happened. settle() comes before.

    Looks at source first, then at client. Where somebody else wrote in the meantime, it plans and
    writes again upon what they left. Raises Problem; NotKept when the server shows otherwise.
    """
    expected, unlocked, alone = planned, wanted.resource.unlocked, True
    shown: Plan | None = None
    for tried in range(TRIES if unlocked else 2):
        if tried:
            source = client
            if shown is None:
                time.sleep(random.uniform(0, APART * tried) if unlocked else 0)
                observed = observe(client, wanted)
                observed, expected = write(client, wanted, observed, plan(wanted, observed))
            settle([wanted])
        try:
            shown = wait_until_shown(source, client, wanted, observed, expected)
        except NotKept as problem:
            shown, alone, lost = None, False, problem
            continue
        unchanged = unmarked(shown.after) == unmarked(expected.after)
        if not unlocked or (unchanged and alone):
            break
        # Others write as well, perhaps upon what they saw before: look until nothing changes.
        expected, alone = shown, unchanged
    if shown is not None:
        # The credential may have gone with the first write only.
        after = {**shown.after, **_secret_mark(wanted, planned)}
        return Plan(planned.before, after, planned.send_secret or shown.send_secret)
    if unlocked:
        lost.reason += (
            ". If others write to it at the same time, let them do so one after the other "
            "(throttle: 1), or let one host write for all"
        )
    raise lost


def wait_until_shown(
    source: Source, client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> Plan:
    """Look until the server shows what was planned, and return what happened.

    Raises NotKept when it does not in time.
    """
    resource = wanted.resource
    # Complete from the first read; the object may be gone now.
    values = resource.complete(wanted, existing(observed))
    options = {**wanted.options, "update_secret": "on_create"}
    expected = replace(wanted, values=values, options=options)
    left = planned
    for pause in LOOKS[:1] if resource.unlocked else LOOKS:
        time.sleep(pause)
        seen = observe(source if pause == 0 else client, expected)
        missing = wanted.present and seen is None
        if not missing:
            left = plan(expected, seen)
        if not missing and unmarked(left.before) == unmarked(left.after):
            if unmarked(left.after) == unmarked(planned.after):
                return planned
            # Others have changed it too, which is reported.
            after = {**left.after, **_secret_mark(wanted, planned)}
            return Plan(planned.before, after, planned.send_secret)
    raise NotKept(
        f"the server accepted the change and still shows {_difference(left)}",
        subject=wanted.subject,
        attempt="see the change",
    )


def _secret_mark(wanted: Wanted, planned: Plan) -> dict[str, str]:
    secret = wanted.resource.secret
    return {secret: SENT} if secret and planned.send_secret else {}


def _difference(left: Plan) -> Mapping[str, Any] | str:
    """What the server still shows where it should show something else."""
    if not left.after:
        return "it"
    return {name: left.before.get(name) for name in left.after if left.changes(name)} or "nothing"
