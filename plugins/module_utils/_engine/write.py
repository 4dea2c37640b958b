# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check, write and verify planned changes, retrying if a concurrent writer overwrites them."""

from __future__ import annotations

import random
import time
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from typing import Any

from .._api.client import Client
from .._api.errors import NotKept, NotPossible, Rejected, about
from .canonical import stored_name
from .dn import comparable
from .file_lock import turn
from .model import SENT, Observed, Plan, Wanted, existing, unmarked
from .plan import plan
from .source import Source

# Delays in seconds between the reads that verify a write. Behind a load balancer, a read may reach
# a node that has not seen the write yet.
LOOKS = (0, 0.1, 0.3, 0.6, 1, 2)
# Seconds to wait before verifying a write that the server does not lock. By then, a concurrent
# writer that read the old state has finished, and may have overwritten our change.
MOMENT = 0.5
# TRIES: maximum write attempts when concurrent writers keep overwriting our change. APART: the
# step, in seconds, of the random backoff between attempts.
TRIES = 10
APART = 0.2


def observe(source: Source, wanted: Wanted) -> Observed | None:
    """Read the object's current state. Raises Problem."""
    with about(wanted.subject):
        return wanted.resource.read(source, wanted)


def missing_reference(
    source: Source, wanted: Wanted, planned: Plan, promised: Collection[tuple[str, str]]
) -> NotPossible | None:
    """Return an error if a planned write references an object that does not exist.

    promised: (kind, name) of the objects that the same manifest creates.
    """
    if not planned.changed or not planned.after:
        return None
    with about(wanted.subject):
        for kind, name in wanted.resource.references(planned.before, planned.after):
            made = (kind, stored_name(name)) in promised
            if not made and not wanted.resource.finds(source, kind, name):
                reason = f"{kind.replace('_', ' ')} {name} does not exist"
                return NotPossible(reason, subject=wanted.subject, attempt="resolve a reference")
    return None


def blocked_removal(
    source: Source, wanted: Wanted, planned: Plan, released: Collection[str] = ()
) -> NotPossible | None:
    """Return an error if an object that is planned for removal is still in use.

    released: users of the object that the same run detaches first, as kind:name in the form of
    dn.comparable().
    """
    if not planned.changed or planned.after:
        return None
    holders = [
        name for name in wanted.resource.holders(source, wanted) if comparable(name) not in released
    ]
    if not holders:
        return None
    reason = f"it is attached to {', '.join(holders)}: detach it first"
    return NotPossible(reason, subject=wanted.subject, attempt="remove it")


def write(
    client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> tuple[Observed | None, Plan]:
    """Create, update or remove the object. Return its state before the write, and the final plan.

    Raises Problem.
    """
    with turn(wanted.resource.record(wanted.name)), about(wanted.subject):
        if existing(observed) is not None:
            # Read again under the lock: another run may have changed the object.
            observed = wanted.resource.read(client, wanted)
            planned = plan(wanted, observed)
        if not planned.changed:
            return observed, planned
        try:
            _send(client, wanted, observed, planned)
        except Rejected as error:
            if error.status >= 500:
                raise
            # The write failed, but the object may be correct anyway: a concurrent run may have made
            # the change, or a retried request was applied twice. So read it again.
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
    """If the server updates any of these objects without a lock, wait for other writers."""
    if any(wanted.resource.unlocked for wanted in wishes):
        time.sleep(MOMENT)


def verify(
    source: Source, client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> Plan:
    """Verify that the write took effect, and return the actual change. Call settle() first.

    The first read uses source, later reads use client. If a concurrent writer overwrote the change,
    plan and write again from the new state. Raises NotKept if the server still shows a different
    state, or another Problem.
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
        # A concurrent writer can still overwrite our change, so check again until the object stays
        # unchanged.
        expected, alone = shown, unchanged
    if shown is not None:
        # Keep the secret's placeholder in the diff, even if only the first attempt sent the secret.
        after = {**shown.after, **_secret_mark(wanted, planned)}
        return Plan(planned.before, after, planned.send_secret or shown.send_secret)
    if unlocked:
        lost.reason += (
            ". If several hosts write to this object at the same time, set throttle: 1 on the "
            "task, or run it on one host only"
        )
    raise lost


def wait_until_shown(
    source: Source, client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> Plan:
    """Poll until the server shows the planned state, and return the actual change.

    Raises NotKept on timeout.
    """
    resource = wanted.resource
    # Fill in the desired values from the state before the write, because the object may have been
    # removed since.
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
            # A concurrent writer also changed the object. Report the combined result.
            after = {**left.after, **_secret_mark(wanted, planned)}
            return Plan(planned.before, after, planned.send_secret)
    raise NotKept(
        f"the server accepted the change but still shows {_difference(left)}",
        subject=wanted.subject,
        attempt="verify the change",
    )


def _secret_mark(wanted: Wanted, planned: Plan) -> dict[str, str]:
    secret = wanted.resource.secret
    return {secret: SENT} if secret and planned.send_secret else {}


def _difference(left: Plan) -> Mapping[str, Any] | str:
    """Describe how the server's state still differs from the plan, for an error message."""
    if not left.after:
        return "it"
    return {name: left.before.get(name) for name in left.after if left.changes(name)} or "nothing"
