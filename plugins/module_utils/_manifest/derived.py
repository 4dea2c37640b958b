# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse to give an account a derived secret key that the cluster has retired."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine.model import Outcome, Plan, Wanted
from .._engine.source import Source
from .._resources import exports, retired
from .._resources.account import Account
from .._resources.given import Given, who


@dataclass
class Derived:
    """What the action plugin knows of the derived secret keys, as fingerprints.

    names: the credential's name, such as user:ocr, of each secret that the manifest does not give.
    implied: those of them whose entry leaves update_secret to the action plugin.
    raised: those of them that have a key version above 1.
    superseded: the secrets that the inventory has replaced, such as earlier key versions.
    exposed: the secrets of previous master secrets. has_previous: whether the inventory has any.
    key: derived from the master secret, for the record of the secret keys that accounts were given.
    """

    names: Mapping[str, str] = field(default_factory=dict)
    implied: Collection[str] = ()
    raised: Collection[str] = ()
    superseded: Collection[str] = ()
    exposed: Collection[str] = ()
    has_previous: bool = False
    key: str = field(default="", repr=False)
    # Whether an account still has such a secret, as after the restore of an old backup.
    finds_exposed: bool = field(default=False, init=False)
    _retired: set[str] = field(default_factory=set, init=False)
    _refused: dict[str, str] = field(default_factory=dict, init=False)

    def read(
        self, source: Source, outcomes: Sequence[Outcome], given: Given, has_new_master: bool
    ) -> None:
        """Before the plan: choose the secrets that are compared in spite of on_create.

        These are the retired ones, those of accounts that still have an earlier key version, and
        those of accounts that are not adopted, but got their secret key from a master secret.
        After a new master secret it is all of them, because the old one could export any key.
        """
        if self.names or self.superseded:
            self._retired = retired.read(source)
        implied, raised, superseded = map(set, (self.implied, self.raised, self.superseded))
        exposed = set(self.exposed)
        accounts = (exports.accounts(source) if raised - implied or exposed else None) or {}
        for outcome in outcomes if self.names else ():
            wanted = outcome.wanted
            mark, there = _fingerprint(wanted), accounts.get(wanted.name, {}).get("secretKey", "")
            is_exposed = exports.fingerprint(there) in exposed
            self.finds_exposed |= is_exposed and mark in self.names
            if mark in self.names and (has_new_master or is_exposed):
                compares = wanted.options.get("update_secret") != "always"
            elif mark in implied:
                compares = (
                    mark in self._retired
                    or given.has_other_master(who(wanted))
                    or given.gave(who(wanted), wanted.secret)
                )
            else:
                is_kept = mark in raised and not wanted.compares_secret
                compares = is_kept and exports.fingerprint(there) in superseded
            if compares:
                options = {**wanted.options, "update_secret": "when_different"}
                outcome.wanted = replace(wanted, options=options)

    def is_raised(self, wanted: Wanted) -> bool:
        return _fingerprint(wanted) in self.raised

    def credential(self, wanted: Wanted) -> str:
        """Return the name of a refused account's derived secret, or "". result() will have it."""
        name = self.names.get(_fingerprint(wanted), "")
        if name:
            self._refused[name] = wanted.name
        return name

    def refuse(self, outcomes: Sequence[Outcome]) -> None:
        """After the plan: fail each account that would get a retired secret."""
        for outcome in (one for one in outcomes if one.plan.send_secret):
            mark = _fingerprint(outcome.wanted)
            if mark in self._retired and mark in self.names:
                self._refused[self.names[mark]] = outcome.wanted.name
                outcome.plan = Plan(outcome.plan.before, outcome.plan.before)
                keep = (
                    ". update_secret: on_create keeps its present key" if outcome.observed else ""
                )
                outcome.error = NotPossible(
                    "its derived secret key is retired, because the account had a higher key "
                    f"version or a secret_key, or was removed: raise {self.names[mark]} in "
                    f"minio_secret_generations for a new key, or set secret_key{keep}",
                    subject=outcome.wanted.subject,
                )

    def record(self, client: Client) -> None:
        """Retire the superseded secrets, also those that an earlier release has replaced."""
        retired.add(client, set(self.superseded) - self._retired)

    def result(self, client: Client) -> dict[str, Any]:
        """Return what the action plugin needs to name a key version for each refused account."""
        if not self._refused:
            return {}
        accounts = exports.accounts(client) or {}
        current = {
            name: retired.if_derived(accounts.get(key, {}).get("secretKey", ""))
            for name, key in self._refused.items()
        }
        return {"refused": {"current": current, "retired": sorted(self._retired)}}


def _fingerprint(wanted: Wanted) -> str:
    has_key = isinstance(wanted.resource, Account) and wanted.secret is not None
    return exports.fingerprint(wanted.secret) if has_key else ""
