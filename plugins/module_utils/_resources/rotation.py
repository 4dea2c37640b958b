# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End what an account's old secret key has made, when the key is replaced or the account removed.

MinIO keeps a user's access keys and temporary credentials when its secret key changes. It also
keeps the temporary credentials of a removed user, which work again for a new user of that name.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timezone
from functools import partial
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._engine import canonical
from .._engine.model import Outcome, Plan
from .._engine.plan import plan
from . import exports, retired
from .account import DIFFERS, Account
from .given import Given, who
from .iam import look_up
from .service_account import SERVICE_ACCOUNT, SITE_REPLICATOR
from .user import USER


@contextlib.contextmanager
def changing_account(
    client: Client, outcomes: Sequence[Outcome], check_mode: bool
) -> Iterator[None]:
    """Surround the write of the modules user and service_account."""
    given = Given(client)
    with given.guarding(outcomes, check_mode), rotating(client, outcomes, check_mode, given):
        yield


@contextlib.contextmanager
def rotating(
    client: Client,
    outcomes: Sequence[Outcome],
    check_mode: bool,
    given: Given,
    each: Callable[..., Iterable[Any]] = map,
) -> Iterator[None]:
    """Surround the writes of these plans. Afterwards the outcomes have their notes and errors.

    each: a map() that may work in parallel.
    """
    due = [one for one in outcomes if isinstance(one.wanted.resource, Account) and not one.error]
    users = [one for one in due if one.wanted.resource is USER and is_replaced(one)]
    removed = [one for one in due if one.plan.action == "removed"]
    if not any(map(is_replaced, due)) and (check_mode or not removed):
        yield
        return
    rotation = _Rotation(client, users, outcomes, given)
    for user in users:
        rotation.check_kept(user)
        rotation.compare_listed(user)
    replaced = [one for one in due if is_replaced(one)]
    if not check_mode:
        # Before the writes, because the next run could not see what an interrupted one has left.
        rotation.retire(replaced, removed)
        gone = [one.wanted.name for one in removed if one.wanted.resource is USER]
        list(each(partial(revoke_tokens, client), gone))
        list(each(rotation.revoke, users))
    yield
    if not check_mode and users:
        # Until now, the old secret key could make more.
        rotation.look(written=True)
        done = [one for one in users if not one.error]
        for outcome, problem in zip(done, each(rotation.revoke, done)):
            outcome.error = problem
    for outcome in replaced:
        if not outcome.error:
            outcome.notes = {**outcome.notes, "rotated": True, **rotation.notes(outcome)}


def is_replaced(outcome: Outcome) -> bool:
    differs = outcome.observed is not None and outcome.observed.facts.get(DIFFERS)
    return bool(differs) and outcome.plan.send_secret


class _Rotation:
    """Finds and revokes the access keys and temporary credentials of the rotated users."""

    def __init__(
        self, client: Client, users: Sequence[Outcome], outcomes: Sequence[Outcome], given: Given
    ) -> None:
        self._client, self._given = client, given
        self._listed = {
            one.wanted.name: one for one in outcomes if one.wanted.resource is SERVICE_ACCOUNT
        }
        self._tokens = _tokens(client) if users else {}
        self._removed: dict[str, set[str]] = {}
        self.look(written=False)

    def look(self, written: bool) -> None:
        self._written = written
        self._accounts = exports.accounts(self._client)
        self._owned: dict[str, list[str]] = {}
        for name, account in (self._accounts or {}).items():
            self._owned.setdefault(account.get("parent", ""), []).append(name)

    def retire(self, replaced: Sequence[Outcome], removed: Sequence[Outcome]) -> None:
        """Record the derived secret keys that stop working, and the accounts that go."""
        keys = [key for one in removed for key in self._owned.get(one.wanted.name, ())]
        accounts = self._accounts or {}
        keys += [key for one in replaced if accounts for key in self._unlisted(one)]
        names = [one.wanted.name for one in (*replaced, *removed)] + keys
        secrets = [accounts[name]["secretKey"] for name in names if name in accounts]
        retired.add(self._client, set(map(retired.if_derived, secrets)) - {""})
        # A listed or kept key goes because it was changed outside, which stays on record.
        kept = {key for one in replaced for key in one.wanted.options.get("keep_access_keys") or ()}
        unlisted = [(SERVICE_ACCOUNT.kind, key) for key in set(keys) - kept - self._listed.keys()]
        self._given.forget([*(who(one.wanted) for one in removed), *unlisted])

    def check_kept(self, outcome: Outcome) -> None:
        """Raise NotPossible if a key that goes may be the one that keep_access_keys means."""
        kept = outcome.wanted.options.get("keep_access_keys")
        unknown = sorted(set(kept).difference(self._of(outcome.wanted.name))) if kept else []
        if unknown and (going := self._unlisted(outcome)):
            raise NotPossible(
                f"keep_access_keys has {', '.join(unknown)}, which is none of its access keys, and "
                f"its new secret key would remove {', '.join(sorted(going))}: correct the list",
                subject=outcome.wanted.subject,
            )

    def compare_listed(self, user: Outcome) -> None:
        """The user could have replaced its listed keys, so each needs the manifest's secret."""
        for key in filter(self._listed.__contains__, self._owned.get(user.wanted.name, ())):
            outcome = self._listed[key]
            wanted, observed = outcome.wanted, outcome.observed
            if outcome.plan.send_secret or not observed or self._stays(key, kept=True):
                continue
            if (
                outcome.error
                or wanted.secret is None
                or self._given.gave(who(wanted), wanted.secret)
            ):
                outcome.observed, outcome.plan = None, Plan(outcome.plan.before, {})
                outcome.error = outcome.error or NotPossible(
                    "it is removed with the old secret key of its user, because its own was "
                    "changed outside the manifest: change its secret_key, or raise its key version",
                    subject=wanted.subject,
                )
                continue
            options = {**wanted.options, "update_secret": "when_different"}
            outcome.wanted = replace(wanted, options=options)
            outcome.observed = replace(observed, facts={**observed.facts, DIFFERS: True})
            outcome.plan = plan(outcome.wanted, outcome.observed)

    def _of(self, user: str) -> list[str]:
        return _keys(self._client, user) if self._accounts is None else self._owned.get(user, [])

    def _stays(self, key: str, kept: bool) -> bool:
        """kept: whether keep_access_keys names it."""
        listed = self._listed.get(key)
        if key in (self._client.access_key, SITE_REPLICATOR):
            return True
        if self._accounts is None or not (listed or kept):
            return bool(listed or kept)
        secret = self._accounts[key]["secretKey"]
        if listed and not listed.wanted.present:
            return True  # Its own entry removes it.
        if listed and listed.wanted.secret is not None:
            return secret == listed.wanted.secret or (listed.plan.send_secret and not self._written)
        account = SERVICE_ACCOUNT.kind, key
        return not self._given.is_readable(account) or self._given.gave(account, secret)

    def _unlisted(self, outcome: Outcome) -> list[str]:
        kept = outcome.wanted.options.get("keep_access_keys") or ()
        return [key for key in self._of(outcome.wanted.name) if not self._stays(key, key in kept)]

    def revoke(self, outcome: Outcome) -> Problem | None:
        """Revoke what a user has made. Return an error if something may still work."""
        user = outcome.wanted.name
        problem = revoke_tokens(self._client, user)
        # Old releases of MinIO cannot revoke, which matters only if there is something to revoke.
        if isinstance(problem, Rejected) and problem.status != 500 and not self._tokens.get(user):
            problem = None
        try:
            for key in self._unlisted(outcome):
                self._remove(user, key)
                self._removed.setdefault(user, set()).add(key)
        except Problem as error:
            problem = error
        return problem and NotPossible(
            "its secret key is replaced, but its access keys or temporary credentials may still "
            f"work: remove them with mc, or disable the user ({problem})",
            subject=outcome.wanted.subject,
        )

    def _remove(self, user: str, key: str) -> None:
        attempt = f"remove its access key {key}"
        try:
            self._client.admin(
                "DELETE", "delete-service-account", {"accessKey": key}, attempt=attempt
            )
        except Rejected as error:
            # The server also answers "not found" to a caller that lacks the permission.
            if error.status != 404 or key in _keys(self._client, user):
                raise

    def notes(self, outcome: Outcome) -> Mapping[str, Any]:
        if outcome.wanted.resource is not USER:
            return {}
        user = outcome.wanted.name
        keys = self._removed.get(user, set())
        with contextlib.suppress(Rejected):
            keys = keys.union(self._unlisted(outcome))
        return {"removed_access_keys": sorted(keys), "revoked_tokens": self._tokens.get(user, [])}


def revoke_tokens(client: Client, user: str) -> Problem | None:
    query, attempt = {"user": user, "fullRevoke": "true"}, "revoke its temporary credentials"
    try:
        client.admin("POST", "revoke-tokens/builtin", query, attempt=attempt)
    except Problem as problem:
        return problem
    return None


def _keys(client: Client, user: str) -> list[str]:
    query, attempt = {"user": user}, "list its access keys"
    answer = look_up(client, "list-service-accounts", query, (), attempt, decrypted=True)
    return [account["accessKey"] for account in answer.get("accounts") or ()]


def _tokens(client: Client) -> dict[str, list[str]]:
    """Return the access keys of each user's temporary credentials that the node has seen."""
    query = {"listType": "sts-only", "all": "true"}
    attempt = "list the temporary credentials"
    try:
        users = look_up(client, "list-access-keys-bulk", query, (), attempt, decrypted=True)
    except Rejected:
        return {}
    now = canonical.moment(datetime.now(timezone.utc).isoformat())
    return {
        user: sorted(
            token["accessKey"]
            for token in keys.get("stsKeys") or ()
            if canonical.moment(token["expiration"]) > now
        )
        for user, keys in (users or {}).items()
    }
