# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice a new root password or master secret, and end what root has made with the old one."""

from __future__ import annotations

import secrets
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._api.client import Client
from .._engine.model import SENT, UNSEEN, Observed, Outcome, Plan, Wanted
from .._engine.source import Source
from .._resources import records
from .._resources.account import DIFFERS, Account, log_in
from .._resources.iam import root_name
from .._resources.user import USER

_ROOT, _MASTER = "root", "master"


@dataclass
class Root:
    """master: a secret from the master secret, if the inventory has previous ones."""

    password: str = field(repr=False)
    master: str = field(repr=False)
    # Root's name, if its password or the master secret has changed.
    changed: str = field(default="", init=False)
    has_new_master: bool = field(default=False, init=False)
    # The rotation of root, for rotating().
    outcomes: list[Outcome] = field(default_factory=list, init=False)
    _record: tuple[str, list[str]] | None = field(default=None, init=False)

    @property
    def _master_record(self) -> str:
        """An intruder may delete records, but cannot guess this name. A backup brings it along."""
        return records.name_in(self.master, _MASTER)

    def read(self, source: Source) -> None:
        name = records.own_name(source, _ROOT)
        if not name:
            return
        entry = records.slow_hash(self.password, name)
        known = records.read(source, name).get(name)
        self.has_new_master = bool(self.master) and not records.read(source, self._master_record)
        differs = known != {entry}
        root = root_name(source) if differs or self.has_new_master else ""
        # The inventory may be one that only applies a manifest, or the hosts have yet to follow it.
        if root and differs and log_in(source, root, self.password) != "SignatureDoesNotMatch":
            self._record = name, [entry]
        if self.has_new_master or (known and self._record):
            self.changed = root

    def rotate(self, accounts: Mapping[str, Mapping[str, Any]], own: Sequence[str]) -> None:
        """To rotating(), root is a user whose secret key is replaced. own: the keys that stay."""
        if not self.changed:
            return
        kept = [name for name in own if accounts.get(name, {}).get("parent") == self.changed]
        wanted = Wanted(USER, self.changed, True, values={}, options={"keep_access_keys": kept})
        before, after = ({"name": self.changed, "secret_key": mark} for mark in (UNSEEN, SENT))
        observed = Observed({}, {DIFFERS: True})
        self.outcomes = [Outcome(wanted, Plan(before, after, True), observed=observed)]

    def reported(self) -> list[Outcome]:
        """A repeated run has news only if it removes further keys."""
        return [
            one
            for one in self.outcomes
            if self._record or one.error or one.notes.get("removed_access_keys")
        ]

    def record(self, client: Client, outcomes: Sequence[Outcome], locked: bool) -> None:
        """After the writes. locked: whether accounts still wait for their secret keys."""
        if any(one.error for one in self.outcomes):
            return
        if self._record:
            records.write(client, *self._record)
        failed = any(one.error for one in outcomes if isinstance(one.wanted.resource, Account))
        if self.has_new_master and not locked and not failed:
            records.write(client, self._master_record, ["done"])


def lock(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Plan a random secret key in place of each new one. Return these accounts.

    The old keys end at once, and an intruder who is still an administrator learns no new one.
    """
    due = [
        one
        for one in outcomes
        if isinstance(one.wanted.resource, Account)
        and one.plan.send_secret
        and one.wanted.compares_secret
    ]
    for outcome in due:
        outcome.wanted = replace(outcome.wanted, secret=secrets.token_hex(20))
    return due
