# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The buckets that a rebuild has copied. They get no expiry before the failback compares them."""

from __future__ import annotations

import contextlib
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._api.client import Client
from ..._api.errors import NotPossible, Rejected
from ..._engine.model import Outcome
from ..._engine.plan import plan
from .. import records
from . import lifecycle
from .resource import BUCKET

_KIND = "rebuild"


def begin(primary: Client, copied: Collection[str]) -> None:
    records.write(primary, records.own_name(primary, _KIND), copied)


def end(primary: Client) -> None:
    if name := _record(primary)[0]:
        records.remove(primary, name)


@contextlib.contextmanager
def expiry_held_back(
    client: Client, outcomes: Sequence[Outcome], _check_mode: bool = False
) -> Iterator[None]:
    """Surround the writes. A copied bucket gets its other settings, and then fails.

    Accounts and bucket policies are still written, because they may be the answer to a leak.
    """
    due = [one for one in outcomes if _adds_expiry(one)]
    name, copied = _record(client) if due else ("", set())
    early = [one for one in due if one.wanted.name in copied]
    for one in early:
        values = {key: value for key, value in one.wanted.values.items() if key != "lifecycle"}
        one.wanted = replace(one.wanted, values=values)
        one.plan = plan(one.wanted, one.observed)
    yield
    for one in early:
        one.error = one.error or _refusal(name, one.wanted.subject, "Only they were left out")


def refuse_import(client: Client, buckets: Mapping[str, Mapping[str, bytes]]) -> None:
    """Fail if an export of bucket metadata has an expiry for a copied bucket."""
    name, copied = _record(client)
    for bucket in sorted(copied.intersection(buckets)):
        if any(map(_expires, lifecycle.decode(buckets[bucket].get("lifecycle.xml")))):
            raise _refusal(name, f"bucket {bucket} of the backup", "Nothing was restored")


def _refusal(record: str, subject: str, result: str) -> NotPossible:
    return NotPossible(
        "the rebuild of this site has had no failback, and the lifecycle rules would expire "
        f"objects before the last comparison. {result}. Run failback.yml. If the other site is "
        f"lost for good, run `mc admin policy rm ALIAS {records.PREFIX}{record}`",
        subject=subject,
    )


def _expires(rule: Mapping[str, Any]) -> bool:
    return rule["enabled"] and any("expire" in option for option in rule)


def _adds_expiry(one: Outcome) -> bool:
    if one.wanted.resource is not BUCKET or one.error or one.observed is None:
        return False
    there = one.plan.before.get("lifecycle") or []
    return any(_expires(new) for new in one.plan.after.get("lifecycle") or [] if new not in there)


def _record(client: Client) -> tuple[str, set[str]]:
    """Return the name and the buckets of this cluster's record, if it has one."""
    try:
        found = records.read(client, _KIND)
    except Rejected as error:
        # Lifecycle rules need only the S3 API, and a load balancer may close the admin API.
        if error.status != 403:
            raise
        found = {}
    name = records.own_name(client, _KIND) if found else ""
    return (name, found[name]) if name in found else ("", set())
