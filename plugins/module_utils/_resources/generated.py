# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The policy that the manifest's `buckets` generates for a user or group goes with that grant."""

from __future__ import annotations

from collections.abc import Sequence

from .._api.errors import Rejected
from .._engine.dn import comparable
from .._engine.model import Outcome, Wanted
from .._engine.plan import want
from .._engine.source import Source
from .policy import POLICY


def policy_name(kind: str, name: str) -> str:
    return f"buckets-{kind}-{name}"


def detached(outcomes: Sequence[Outcome]) -> dict[str, set[str]]:
    """Map each policy to the holders, such as user:alice, from which these plans detach it."""
    found: dict[str, set[str]] = {}
    for outcome in (one for one in outcomes if one.plan.changed and not one.error):
        kind, name = outcome.wanted.resource.kind, outcome.wanted.name
        # An attachment's name already has the form "user:alice".
        holder = comparable(name) if kind == "policy_attachment" else f"{kind}:{name}"
        before = outcome.observed.values.get("policies", ()) if outcome.observed else ()
        after = outcome.plan.after.get("policies", before) if outcome.plan.after else ()
        for policy in set(before) - set(after):
            found.setdefault(policy, set()).add(holder)
    return found


def leftovers(source: Source, outcomes: Sequence[Outcome]) -> list[Wanted]:
    """Return the removal of each generated policy that nobody has after these plans."""
    released = detached(outcomes)
    names, needed = set(), set()
    for outcome in outcomes:
        wanted = outcome.wanted
        if wanted.resource is POLICY:
            needed.add(wanted.name)
        elif wanted.present:
            needed.update(wanted.values.get("policies", ()), wanted.options.get("built_from", ()))
        # With LDAP, a user of the manifest is an access key.
        kind = "user" if "built_from" in wanted.options else wanted.resource.kind
        name = policy_name(kind, wanted.name)
        goes = not wanted.present or name in released
        if kind in ("user", "group") and goes and not outcome.error:
            names.add(name)
    if not names - needed:
        return []
    try:
        unlisted = sorted((names - needed).intersection(POLICY.names(source)))
    except Rejected as error:
        # An account may manage users without the permission to see policies.
        if error.status == 403:
            return []
        raise
    removals = [want(POLICY, {"name": name, "state": "absent"}) for name in unlisted]
    return [
        removal
        for removal in removals
        if set(map(comparable, POLICY.holders(source, removal)))
        <= released.get(removal.name, set())
    ]
