# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write a planned change to MinIO and verify it. Retry if another client overwrites the change."""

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
# Seconds to wait before verifying a write to a resource that MinIO updates without locking. The
# wait lets concurrent writers finish, so that an overwritten change is detected.
MOMENT = 0.5
# Maximum number of write attempts when other clients keep overwriting the change.
TRIES = 10
# Backoff step in seconds: retry N waits a random time of up to N * APART.
APART = 0.2


def observe(source: Source, wanted: Wanted) -> Observed | None:
    """Read a resource's current state from MinIO. Errors are prefixed with the resource's name."""
    with about(wanted.subject):
        return wanted.resource.read(source, wanted)


def missing_reference(
    source: Source, wanted: Wanted, planned: Plan, promised: Collection[tuple[str, str]]
) -> NotPossible | None:
    """Return an error if the change refers to a missing resource, such as an unknown policy.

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
    """Return an error if a resource to remove is still in use, such as an attached policy.

    released: users and groups that do not block the removal, because this run detaches them first.
    Each is a name such as "user:alice", normalized with dn.comparable().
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
    """Create, update or remove one resource, such as a bucket, while holding its file lock.

    Return the resource's state before the write, and the final plan.
    Raises Problem.
    """
    with turn(wanted.resource.record(wanted.name)), about(wanted.subject):
        if existing(observed) is not None:
            # Read the resource again now that the file lock is held: a parallel task can have
            # changed it since the first read.
            observed = wanted.resource.read(client, replace(wanted, earlier=observed))
            planned = plan(wanted, observed)
        if not planned.changed:
            return observed, planned
        try:
            _send(client, wanted, observed, planned)
        except Rejected as error:
            if error.status >= 500:
                raise
            # MinIO rejected the write, but the resource can already be in the desired state: a
            # parallel task made the same change, or a retried request arrived twice. Read the
            # resource again to find out.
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


def settle(desired: Iterable[Wanted]) -> None:
    """Pause before verifying writes, if MinIO updates any of these resources without locking.

    The pause lets concurrent writers finish, so that an overwritten change is detected.
    """
    if any(wanted.resource.unlocked for wanted in desired):
        time.sleep(MOMENT)


def verify(
    source: Source, client: Client, wanted: Wanted, observed: Observed | None, planned: Plan
) -> Plan:
    """Read the resource back to verify that a write took effect. Return the actual change.

    Call settle() first. The first read uses `source`, and later reads use `client`. If a concurrent
    writer overwrote the change, plan and write again from the new state. Raises NotKept if the
    change is missing after all retries, and Problem for other failures.
    """
    expected, unlocked, alone = planned, wanted.resource.unlocked, True
    shown: Plan | None = None
    overwritten: list[NotKept] = []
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
            shown, alone = None, False
            overwritten.append(problem)
            continue
        unchanged = unmarked(shown.after) == unmarked(expected.after)
        if not unlocked or (unchanged and alone):
            break
        # Another client is changing the same resource and could still overwrite this change. Keep
        # checking until the resource stops changing.
        expected, alone = shown, unchanged
    if shown is not None:
        # If the first write attempt set a secret, keep "(not shown, newly set)" in the diff, even
        # if a retry did not send the secret again.
        after = {**shown.after, **_secret_mark(wanted, planned)}
        return Plan(planned.before, after, planned.send_secret or shown.send_secret)
    lost = overwritten[-1]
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
    # Derive default values from the state that was read before the write, because another client
    # can have removed the resource since then.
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
            # The desired settings are in place, but another client also changed the resource. Show
            # both changes in the diff.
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
