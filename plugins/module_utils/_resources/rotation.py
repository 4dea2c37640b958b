# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End what an account's old secret key has made, when the key is replaced or the account removed.

MinIO keeps a user's access keys and temporary credentials when its secret key changes. It also
keeps the temporary credentials of a removed user, which work again for a new user of that name.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._engine import canonical
from .._engine.model import Outcome
from . import exports, retired
from .account import DIFFERS, Account
from .iam import look_up
from .service_account import SERVICE_ACCOUNT, SITE_REPLICATOR
from .user import USER


@contextlib.contextmanager
def rotating(
    client: Client,
    outcomes: Sequence[Outcome],
    check_mode: bool,
    keep: Container[str] = (),
    each: Callable[..., Iterable[Any]] = map,
) -> Iterator[None]:
    """Surround the writes of these plans. Afterwards the outcomes have their notes and errors.

    keep: access keys that other tasks manage. each: a map() that may work in parallel.
    """
    due = [one for one in outcomes if isinstance(one.wanted.resource, Account) and not one.error]
    replaced = [one for one in due if _is_replaced(one)]
    removed = [one for one in due if one.plan.action == "removed"]
    if not replaced and (check_mode or not removed):
        yield
        return
    listed = {one.wanted.name for one in outcomes if one.wanted.resource is SERVICE_ACCOUNT}
    users = [one for one in replaced if one.wanted.resource is USER]
    rotation = _Rotation(client, users, {*listed, client.access_key, SITE_REPLICATOR}, keep)
    for user in users:
        rotation.check_kept(user)
    if not check_mode:
        # Before the writes, because the next run could not see what an interrupted one has left.
        retired.add(client, rotation.fingerprints(replaced, removed))
        gone = [one.wanted.name for one in removed if one.wanted.resource is USER]
        list(each(rotation.revoke_tokens, gone))
        list(each(rotation.revoke, users))
    yield
    if not check_mode and users:
        # Until now, the old secret key could make more.
        rotation.look()
        done = [one for one in users if not one.error]
        for outcome, problem in zip(done, each(rotation.revoke, done)):
            outcome.error = problem
    for outcome in replaced:
        if not outcome.error:
            outcome.notes = {**outcome.notes, "rotated": True, **rotation.notes(outcome)}


def _is_replaced(outcome: Outcome) -> bool:
    differs = outcome.observed is not None and outcome.observed.facts.get(DIFFERS)
    return bool(differs) and outcome.plan.send_secret


class _Rotation:
    """Finds and revokes the access keys and temporary credentials of the rotated users."""

    def __init__(
        self, client: Client, users: Sequence[Outcome], needed: set[str], keep: Container[str]
    ) -> None:
        self._client, self._needed, self._keep = client, needed, keep
        self._tokens = _tokens(client) if users else {}
        self._removed: dict[str, set[str]] = {}
        self.look()

    def look(self) -> None:
        self._accounts = exports.accounts(self._client)
        self._owned: dict[str, list[str]] = {}
        for name, account in (self._accounts or {}).items():
            self._owned.setdefault(account.get("parent", ""), []).append(name)

    def fingerprints(self, replaced: Sequence[Outcome], removed: Sequence[Outcome]) -> set[str]:
        """Return the fingerprints of the derived secret keys that stop working."""
        if self._accounts is None:
            return set()
        names = [one.wanted.name for one in (*replaced, *removed)]
        names += [key for one in replaced for key in self._unlisted(one)]
        names += [key for one in removed for key in self._owned.get(one.wanted.name, ())]
        secrets = [self._accounts[name]["secretKey"] for name in names if name in self._accounts]
        return set(map(retired.if_derived, secrets)) - {""}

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

    def _of(self, user: str) -> list[str]:
        return _keys(self._client, user) if self._accounts is None else self._owned.get(user, [])

    def _unlisted(self, outcome: Outcome) -> list[str]:
        kept = {*self._needed, *(outcome.wanted.options.get("keep_access_keys") or ())}
        keys = self._of(outcome.wanted.name)
        return [key for key in keys if key not in self._keep and key not in kept]

    def revoke_tokens(self, user: str) -> Problem | None:
        query = {"user": user, "fullRevoke": "true"}
        attempt = "revoke its temporary credentials"
        try:
            self._client.admin("POST", "revoke-tokens/builtin", query, attempt=attempt)
        except Problem as problem:
            return problem
        return None

    def revoke(self, outcome: Outcome) -> Problem | None:
        """Revoke what a user has made. Return an error if something may still work."""
        user = outcome.wanted.name
        problem = self.revoke_tokens(user)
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
