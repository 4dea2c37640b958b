# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After an account's secret key has ended, fail until nothing is left that it can have made.

The server does not know who has made a user, a public bucket or a target. So all access that the
manifest does not grant is named, as far as the account could grant it. The cluster records an open
review, which therefore outlasts an interruption.
"""

from __future__ import annotations

import hashlib
import json
import shlex
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from urllib.parse import quote, unquote

from .._api.client import Client
from .._api.errors import Problem, Rejected
from .._engine.model import SENT, UNSEEN, Observed, Outcome, Plan, Wanted
from .._engine.plan import want
from .._resources import exports, records
from .._resources.account import DIFFERS, Account
from .._resources.given import Given, who
from .._resources.iam import root_name
from .._resources.rotation import is_replaced
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from . import leftovers
from .powers import EVERYTHING, PUBLIC, scopes
from .snapshot import Snapshot
from .unlisted import ALIAS, Finding, Unlisted

REVIEW = {
    "answer": {"type": "str", "default": ""},
    "alias": {"type": "str", "required": True},
    "root_password": {"type": "str", "required": True, "no_log": True},
    "own": {"type": "dict", "required": True, "no_log": True},
}
START = "start"
_MC = "sudo /usr/local/bin/mc"
_KIND, _ROOT = "review", "root"
# Further entries of the record: another site has asked for a review of what sites do not share,
# and a site has a copy of a key.
_UNSHARED, _COPY = "unshared", "copy/"
_WIDE = frozenset((EVERYTHING, _UNSHARED))


@dataclass
class Review:
    """What the role minio_configure knows of the cluster.

    answer: START, or the code of the findings that the operator accepts.
    alias: mc's name for the cluster. own: the secret key of each account of the other roles.
    """

    answer: str
    alias: str
    root_password: str = field(repr=False)
    own: Mapping[str, str] = field(repr=False)
    findings: list[Finding] = field(default_factory=list, init=False)
    _open: set[str] = field(default_factory=set, init=False)
    # Root's rotation, if it has a new password.
    rotated: list[Outcome] = field(default_factory=list, init=False)
    _name: str = field(default="", init=False)
    _recorded: set[str] = field(default_factory=set, init=False)
    # The record of root's password if that is due, and root's name if the password has changed.
    _root_record: tuple[str, list[str]] | None = field(default=None, init=False)
    _new_root: str = field(default="", init=False)

    def read(self, source: Snapshot) -> None:
        """Find the open review, and notice a new root password."""
        self._name = records.own_name(source, _KIND)
        self._recorded = records.read(source, _KIND).get(self._name, set())
        self._open = self._recorded | ({EVERYTHING} if self.answer == START else set())
        if not self._name:
            return
        name = records.own_name(source, _ROOT)
        entry = records.slow_hash(self.root_password, name)
        known = records.read(source, name).get(name)
        if known == {entry}:
            return
        root = root_name(source)
        # The inventory may be one that only applies a manifest, or the hosts have yet to follow it.
        if root and _answer(source.like(), root, self.root_password) != "SignatureDoesNotMatch":
            self._root_record = name, [entry]
            self._new_root = root if known else ""
            self._open |= {EVERYTHING} if known else set()

    def begin(self, source: Snapshot, outcomes: Sequence[Outcome], given: Given) -> list[Wanted]:
        """After the plan: open a review if it needs one. Return the own accounts to remove.

        Their roles create them again.
        """
        ending = [one for one in outcomes if _ends(one)]
        if ending and source.identities is None:
            source.take_identities()
        self._open |= {scope for one in ending for scope in scopes(source, one)}
        if any(is_replaced(one) and given.has_other_master(who(one.wanted)) for one in ending):
            # The old master secret also derives the keys of accounts that have left the manifest.
            self._open.add(EVERYTHING)
        keys = [one.wanted.name for one in ending if one.wanted.resource is SERVICE_ACCOUNT]
        if not keys and not self._open & _WIDE:
            return []
        accounts = exports.accounts(source) or {}
        self._open |= set(_copies(source, {key: accounts[key] for key in keys if key in accounts}))
        if self._new_root:
            own = [
                name for name in self.own if accounts.get(name, {}).get("parent") == self._new_root
            ]
            self.rotated = [_rotation(self._new_root, own)]
        stale = [
            name
            for name, secret in self.own.items()
            if self._open & _WIDE and accounts.get(name, {}).get("secretKey", secret) != secret
        ]
        resources = [SERVICE_ACCOUNT if "parent" in accounts[name] else USER for name in stale]
        return [
            want(one, {one.key: name, "state": "absent"}) for one, name in zip(resources, stale)
        ]

    def record(self, client: Client) -> None:
        """Call this before the writes."""
        if not self._name or self._open == self._recorded:
            return
        if EVERYTHING in self._open - self._recorded:
            for site in leftovers.other_sites(client):
                records.write(client, records.name_in(site["deploymentID"], _KIND), [_UNSHARED])
        records.write(client, self._name, self._open)

    def finish(self, client: Client, outcomes: Sequence[Outcome], check: bool) -> None:
        """After the writes: fill `findings`, and close the review if there are none."""
        if self._root_record and not check and not any(one.error for one in self.rotated):
            records.write(client, *self._root_record)
        if not self._open:
            return
        source = Snapshot(client)
        source.take_buckets()
        source.take_identities()
        self.findings = list(self._find(source, outcomes))
        if self.answer == self.code:
            self.findings = []
        # A failed write may leave access that the manifest takes away.
        failed = any(one.error for one in (*outcomes, *self.rotated))
        if not self.findings and not failed and not check and self._name:
            records.remove(client, self._name)

    def _find(self, source: Snapshot, outcomes: Sequence[Outcome]) -> Iterator[Finding]:
        patterns = [one.removeprefix(PUBLIC) for one in self._open if one.startswith(PUBLIC)]
        only_public = len(patterns) == len(self._open)
        sites = [] if only_public else leftovers.other_sites(source)
        unlisted = Unlisted(source, outcomes, ())
        if EVERYTHING not in self._open:
            for one in unlisted.findings(["buckets"] * bool(patterns)):
                if any(fnmatchcase(one.name, pattern) for pattern in patterns):
                    yield one
        if self._open & _WIDE:
            # Each site checks its own accounts. In check mode, those that go still exist.
            others = [
                f"oracle1-{role}-{site['name']}"
                for role in ("prometheus", "backup")
                for site in sites
            ]
            spared = {(USER.kind, name) for name in (*self.own, *others)}
            spared |= {
                (SERVICE_ACCOUNT.kind, name)
                for name in (*self.own, *_going(source, [*outcomes, *self.rotated]))
            }
            found = unlisted.findings() if EVERYTHING in self._open else _of_root(source, unlisted)
            yield from (one for one in found if (one.kind, one.name) not in spared)
            yield from leftovers.other_secrets(source, outcomes)
            yield from leftovers.rules(source, outcomes, sites, EVERYTHING in self._open)
            yield from leftovers.settings(source, outcomes)
        if EVERYTHING in self._open:
            yield from leftovers.links(outcomes, sites)
        for site in sites:
            yield from self._on_site(source, site, outcomes)

    def _on_site(
        self, source: Snapshot, site: Mapping[str, str], outcomes: Sequence[Outcome]
    ) -> Iterator[Finding]:
        name = records.name_in(site["deploymentID"], _KIND)
        is_new = EVERYTHING not in self._recorded
        if EVERYTHING in self._open and (is_new or name in records.read(source, name)):
            said = "has settings and keys of its own: run configure.yml with its inventory"
            yield Finding("site", site["name"], said, [])
        start = f"{_COPY}{quote(site['name'], '')}/"
        secrets = {one.wanted.name: one.wanted.secret for one in outcomes if _is_key(one)}
        for key in sorted(
            unquote(one[len(start) :]) for one in self._open if one.startswith(start)
        ):
            code = _answer(
                source.like(endpoint=[site["endpoint"]]), key, secrets.get(key) or "-" * 8
            )
            if code not in ("", "InvalidAccessKeyId"):
                command = ("admin", "user", "svcacct", "rm", "--", site["name"], key)
                said = f"the site {site['name']} still has this key of root: run the command there"
                yield Finding(SERVICE_ACCOUNT.kind, key, said, [command])

    @property
    def code(self) -> str:
        text = json.dumps([[one.kind, one.name, one.access] for one in self.findings])
        return "accept-" + hashlib.sha256(text.encode()).hexdigest()[:10]

    def result(self) -> list[dict[str, object]]:
        return [{**one.described(), "commands": self._commands(one)} for one in self.findings]

    def _commands(self, finding: Finding) -> list[str]:
        return [
            " ".join([_MC, *(_quoted(word.replace(ALIAS, self.alias)) for word in command)])
            for command in finding.commands
        ]

    @property
    def failure(self) -> str:
        lines = [
            f"- {one.kind} {_printable(one.name)}: {_printable(one.access)}"
            + "".join(f"\n    {command}" for command in self._commands(one))
            for one in self.findings
        ]
        return "\n".join(
            [
                "An account whose secret key has ended could grant access, and the manifest does "
                "not list this:",
                *lines,
                "Run each command on a node, or add the object to the manifest, and run again. To "
                f"keep exactly these, add -e minio_configure_review={self.code}",
            ]
            * bool(lines)
        )


def _rotation(root: str, kept: Sequence[str]) -> Outcome:
    """To rotating(), root is a user whose secret key is replaced."""
    wanted = Wanted(USER, root, present=True, values={}, options={"keep_access_keys": kept})
    before, after = ({"name": root, "secret_key": mark} for mark in (UNSEEN, SENT))
    return Outcome(wanted, Plan(before, after, True), observed=Observed({}, {DIFFERS: True}))


def _copies(source: Snapshot, keys: Mapping[str, Mapping[str, str]]) -> Iterator[str]:
    """Linked sites do not share the changes of root's keys, which with LDAP are all users."""
    sites = leftovers.other_sites(source) if keys else []
    root = root_name(source) if sites else ""
    for name, key in keys.items():
        for site in sites if key["parent"] == root else ():
            code = _answer(source.like(endpoint=[site["endpoint"]]), name, key["secretKey"])
            if code not in ("SignatureDoesNotMatch", "InvalidAccessKeyId"):
                yield f"{_COPY}{quote(site['name'], '')}/{quote(name, '')}"


def _of_root(source: Snapshot, unlisted: Unlisted) -> Iterator[Finding]:
    keys, root = (source.identities or {}).get("svcaccts.json", {}), root_name(source)
    for one in unlisted.findings(["service_accounts"]):
        if keys.get(one.name, {}).get("parent", root) == root:
            yield one


def _is_key(outcome: Outcome) -> bool:
    return outcome.wanted.resource is SERVICE_ACCOUNT and outcome.wanted.present


def _ends(outcome: Outcome) -> bool:
    is_account = isinstance(outcome.wanted.resource, Account) and not outcome.error
    return is_account and (is_replaced(outcome) or outcome.plan.action == "removed")


def _going(source: Snapshot, outcomes: Sequence[Outcome]) -> set[str]:
    """Return the access keys that go with a user or with its secret key."""
    removed = {one.wanted.name for one in outcomes if one.wanted.resource is USER and _ends(one)}
    removed -= {one.wanted.name for one in outcomes if one.wanted.present}
    keys = (source.identities or {}).get("svcaccts.json", {})
    going = {name for name, key in keys.items() if key["parent"] in removed}
    return going.union(*(one.notes.get("removed_access_keys", ()) for one in outcomes))


def _answer(client: Client, access_key: str, secret_key: str) -> str:
    """Sign a request. Return "" if the server takes the keys, or else what it responds."""
    account = client.like(access_key=access_key, secret_key=secret_key, session_token=None)
    try:
        account.s3("GET", attempt="try a secret key")
    except Rejected as error:
        return "" if error.code == "AccessDenied" else error.code
    except Problem as problem:
        return type(problem).__name__
    return ""


def _printable(text: str) -> str:
    return text if text.isprintable() else json.dumps(text)


def _quoted(word: str) -> str:
    """Quote for bash. An intruder chooses the names, so no control character reaches the screen."""
    if word.isprintable():
        return shlex.quote(word)
    return "$'" + "".join(f"\\x{octet:02x}" for octet in word.encode()) + "'"
