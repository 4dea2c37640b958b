# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remember which secret key the collection has last given each account.

If the manifest still has that secret, but the cluster does not, an administrator or the owner has
changed or removed the account, perhaps after a leak. The secret must not return by itself.
"""

from __future__ import annotations

import contextlib
import hashlib
import hmac
import time
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cached_property

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine.model import Outcome, Plan, Wanted
from .._engine.plan import plan
from .._engine.source import Source
from . import records
from .account import DIFFERS, Account

# An account's kind and name.
Who = tuple[str, str]
_KIND = "given"
# This many entries fit into a policy of 20 KiB.
_MOST = 250
# An entry begins with so many digits of a hash of the account's name.
_DIGITS = 12
# The first letter of a key's ID: the key comes from a master secret, or from the caller's secret.
_MASTER, _CALLER = "m", "c"
# The collection's own accounts, and their names in minio_secret_generations.
_OWN = {"oracle1-prometheus-": "user:prometheus", "oracle1-backup-": "user:oracle1-backup"}


def who(wanted: Wanted) -> Who:
    return wanted.resource.kind, wanted.name


class Given:
    """The record of one cluster. It stays empty for an account that may not keep one.

    key: a random secret that the entries are hashed with, so that a reader cannot test guesses.
    Without one, the caller's secret key serves.
    """

    def __init__(self, client: Client, source: Source | None = None, key: str = "") -> None:
        self._client, self._source, self._secret = client, source or client, key

    @cached_property
    def _name(self) -> str:
        # Temporary credentials have another secret key each time.
        lasts = self._secret or not self._client.connection.session_token
        return records.own_name(self._source, _KIND) if lasts else ""

    @cached_property
    def _key(self) -> bytes:
        return (self._secret or records.slow_hash(self._client.secret_key, self._name)).encode()

    @cached_property
    def _entries(self) -> dict[str, set[str]]:
        """By the hash of the account. Only parallel runs leave it more than one."""
        found: dict[str, set[str]] = {}
        parts = records.read(self._source, self._name).values() if self._name else ()
        for entry in (one for part in parts for one in part):
            found.setdefault(entry[:_DIGITS], set()).add(entry)
        return found

    def _hash(self, text: str) -> str:
        return hmac.new(self._key, text.encode(), "sha256").hexdigest()

    @cached_property
    def _key_id(self) -> str:
        return (_MASTER if self._secret else _CALLER) + self._hash("")[:6]

    def _entry(self, account: Who, secret: str) -> str:
        name = _hashed(account)
        return f"{name}.{self._key_id}.{self._hash(f'{name} {secret}')[:12]}"

    def _valid(self, account: Who) -> set[str]:
        """Return the entries of an account. The server itself removes a key that has expired."""
        split = (entry.split(".") for entry in self._entries.get(_hashed(account), ()))
        return {".".join(one[:3]) for one in split if not one[3:] or int(one[3]) > time.time()}

    def has(self, account: Who) -> bool:
        return bool(self._valid(account))

    def gave(self, account: Who, secret: str) -> bool:
        return self.has(account) and self._entry(account, secret) in self._valid(account)

    def _key_ids(self, account: Who) -> set[str]:
        return {entry.split(".")[1] for entry in self._valid(account)}

    def is_readable(self, account: Who) -> bool:
        """Whether the account's entry was written with this run's key."""
        return self.has(account) and self._key_id in self._key_ids(account)

    def has_other_master(self, account: Who) -> bool:
        """Whether the account's entry was written under a master secret that this run lacks."""
        found = self._key_ids(account)
        return any(one.startswith(_MASTER) for one in found) and self._key_id not in found

    def save(self, secrets: Mapping[Who, str], expiries: Mapping[Who, str] | None = None) -> None:
        """Record secrets that the accounts have now. expiries: as in a manifest."""
        if not secrets or not self._name:
            return
        wanted = {}
        for account, secret in secrets.items():
            entry, end = self._entry(account, secret), (expiries or {}).get(account)
            if end:
                entry += f".{datetime.fromisoformat(end.replace('Z', '+00:00')).timestamp():.0f}"
            wanted[_hashed(account)] = {entry}
        self._replace(wanted)

    def forget(self, accounts: Iterable[Who]) -> None:
        """Call this before the collection itself removes accounts."""
        self._replace({_hashed(account): set() for account in accounts})

    def _replace(self, wanted: Mapping[str, set[str]]) -> None:
        changed = {
            name: new for name, new in wanted.items() if new != self._entries.get(name, set())
        }
        if changed:
            added = [entry for new in changed.values() for entry in new]
            records.change(
                self._client, f"{self._name}-", _MOST, added, lambda old: old[:_DIGITS] in changed
            )
            self._entries.update(changed)

    @contextlib.contextmanager
    def guarding(
        self,
        outcomes: Sequence[Outcome],
        check_mode: bool,
        credential: Callable[[Wanted], str] = lambda _wanted: "",
    ) -> Iterator[None]:
        """Surround the writes of these plans. An account that would get its old secret fails.

        Its other changes are written, because they may disable it.
        credential: returns the name of a derived secret in minio_secret_generations, or "".
        """
        accounts = [
            outcome
            for outcome in outcomes
            if isinstance(outcome.wanted.resource, Account) and outcome.wanted.secret is not None
        ]
        again = [outcome for outcome in accounts if self._would_return(outcome)]
        # If the server does not tell whether the secret key differs, it is only left alone.
        refused = [one for one in again if not one.observed or one.observed.facts[DIFFERS]]
        for outcome in again:
            _withhold(outcome)
        yield
        for outcome in refused:
            outcome.error = outcome.error or _refusal(outcome, credential(outcome.wanted))
        if not check_mode:
            # Afterwards, because an interrupted run must not take a missing account for removed.
            current = [one for one in accounts if self._is_recordable(one)]
            self.save(
                {who(one.wanted): one.wanted.secret for one in current},
                {who(one.wanted): _expiry(one) for one in current},
            )

    def _is_recordable(self, outcome: Outcome) -> bool:
        if outcome.error or not outcome.plan.after:
            return False
        if outcome.plan.send_secret:
            return True
        is_equal = outcome.observed is not None and outcome.observed.facts[DIFFERS] is False
        # An entry of the master secret is the better one, because it outlasts the caller's secret.
        return is_equal and bool(self._secret or not self.has_other_master(who(outcome.wanted)))

    def _would_return(self, outcome: Outcome) -> bool:
        wanted = outcome.wanted
        return (
            outcome.plan.send_secret
            and wanted.options.get("update_secret") != "always"
            and self.gave(who(wanted), wanted.secret)
        )


def forget_all(client: Client) -> None:
    """A restore gives the accounts the secret keys of the backup, and brings its own record."""
    name = records.own_name(client, _KIND)
    for part in records.read(client, name) if name else ():
        records.remove(client, part)


def _withhold(outcome: Outcome) -> None:
    """Take the secret key out of an account's plan."""
    options = {**outcome.wanted.options, "update_secret": "on_create"}
    outcome.wanted = replace(outcome.wanted, options=options)
    outcome.plan = plan(outcome.wanted, outcome.observed) if outcome.observed else Plan({}, {})


def _hashed(account: Who) -> str:
    return hashlib.sha256(" ".join(account).encode()).hexdigest()[:_DIGITS]


def _expiry(outcome: Outcome) -> str:
    there = outcome.observed.values if outcome.observed else {}
    return str({**there, **outcome.plan.after}.get("expiration") or "")


def _refusal(outcome: Outcome, credential: str) -> NotPossible:
    name = outcome.wanted.name
    credential = next((own for start, own in _OWN.items() if name.startswith(start)), credential)
    change = (
        f"raise {credential} in minio_secret_generations" if credential else "change secret_key"
    )
    if outcome.observed:
        cause = "its secret key was changed outside the manifest"
        other = "keep the present one with `update_secret: on_create`"
    else:
        cause, other = "it was removed outside the manifest", "write `state: absent`"
    return NotPossible(
        f"{cause}, so the old secret key may have leaked, and is not set again: {change}, or "
        f"{other}. `update_secret: always` sets the old one",
        subject=outcome.wanted.subject,
    )
