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

from .._api.client import Client
from .._engine.model import Outcome, Wanted
from .._engine.plan import want
from .._resources import exports, records
from .._resources.account import DIFFERS, Account
from .._resources.given import Given, who
from .._resources.iam import IDENTITIES, root_name
from .._resources.rotation import is_replaced
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from . import leftovers, sites
from .backup_site import BackupSite
from .derived import Derived
from .encryption import encrypt_settings
from .powers import EVERYTHING, PUBLIC, scopes
from .root import Root, lock
from .sessions import end_sessions
from .snapshot import Snapshot
from .unlisted import ALIAS, Finding, Unlisted

REVIEW = {
    "answer": {"type": "str", "default": ""},
    "alias": {"type": "str", "required": True},
    "root_password": {"type": "str", "required": True, "no_log": True},
    "encryption": {"type": "str", "default": ""},
    "own": {"type": "dict", "required": True, "no_log": True},
}
START = "start"
_MC = "sudo /usr/local/bin/mc"
_KIND = "review"
# A further entry of the record: another site has asked for a review of what sites do not share.
_UNSHARED = "unshared"
_WIDE = frozenset((EVERYTHING, _UNSHARED))


@dataclass
class Review:
    """What the role minio_configure knows of the cluster.

    answer: START, or the code of the findings that the operator accepts.
    alias: mc's name for the cluster. own: the secret key of each account of the other roles.
    encryption: identifies the encryption key, if there are previous ones.
    """

    answer: str
    alias: str
    root_password: str = field(repr=False)
    encryption: str
    own: Mapping[str, str] = field(repr=False)
    backup_site: BackupSite = field(default_factory=BackupSite, init=False)
    findings: list[Finding] = field(default_factory=list, init=False)
    root: Root = field(init=False)
    _name: str = field(default="", init=False)
    _recorded: set[str] = field(default_factory=set, init=False)
    _open: set[str] = field(default_factory=set, init=False)
    _link: list[Finding] = field(default_factory=list, init=False)
    # The accounts that get random secret keys in place of their new ones.
    _locked: list[Outcome] = field(default_factory=list, init=False)

    def read(self, source: Snapshot, master: str) -> None:
        """Find the open review, and notice a new root password or master secret."""
        self._name = records.own_name(source, _KIND)
        self._recorded = records.read(source, _KIND).get(self._name, set())
        self._open = self._recorded | ({EVERYTHING} if self.answer == START else set())
        self.root = Root(self.root_password, master)
        self.root.read(source)

    def begin(
        self, source: Snapshot, outcomes: Sequence[Outcome], given: Given, derived: Derived
    ) -> list[Wanted]:
        """After the plan: open a review if it needs one. Return the own accounts to remove.

        Their roles create them again.
        """
        ending = [one for one in outcomes if _ends(one) or _has_ended(one, given, derived)]
        if ending and source.identities is None:
            source.take_identities()
        self._open |= scopes(source, ending, outcomes) if ending else set()
        # The old master secret also derives the keys of accounts that have left the manifest.
        replaced = (who(one.wanted) for one in ending if is_replaced(one))
        if derived.finds_exposed or any(map(given.has_other_master, replaced)):
            self._open.add(EVERYTHING)
        # Of linked sites, the one whose manifest has the accounts reviews them.
        follows = _UNSHARED in self._open and all(
            one.wanted.resource.kind not in IDENTITIES for one in outcomes
        )
        if self.root.changed and not follows:
            self._open.add(EVERYTHING)
        keys = [one.wanted.name for one in ending if one.wanted.resource is SERVICE_ACCOUNT]
        if not keys and not self._open & _WIDE:
            return []
        accounts = exports.accounts(source) or {}
        self._open.update(
            sites.copies(source, {one: accounts[one] for one in keys if one in accounts})
        )
        self.root.rotate(accounts, list(self.own))
        stale = [
            name
            for name, secret in self.own.items()
            if self._open & _WIDE and accounts.get(name, {}).get("secretKey", secret) != secret
        ]
        resources = [SERVICE_ACCOUNT if "parent" in accounts[name] else USER for name in stale]
        return [
            want(one, {one.key: name, "state": "absent"}) for one, name in zip(resources, stale)
        ]

    def prepare(self, client: Client, outcomes: Sequence[Outcome]) -> None:
        """Before the writes: record the review, and keep new secret keys from the old holders."""
        if self.encryption:
            encrypt_settings(client, self.encryption)
        linked = sites.other_sites(client) if EVERYTHING in self._open else []
        if linked:
            self._link = sites.renew_link(client)
        if self._name and self._open != self._recorded:
            for site in linked if EVERYTHING not in self._recorded else ():
                name = records.name_in(site["deploymentID"], _KIND)
                records.write(client, name, {_UNSHARED, *records.read(client, name).get(name, ())})
            records.write(client, self._name, self._open)
        if self._open & _WIDE:
            end_sessions(client)
        if self.root.has_new_master and self._look(client, outcomes, planned=True):
            self._locked = lock(outcomes)

    def finish(self, client: Client, outcomes: Sequence[Outcome], check: bool) -> None:
        """After the writes: fill `findings`, and close the review if there are none."""
        if not check:
            self.root.record(client, outcomes, bool(self._locked))
        for outcome in self._locked:
            outcome.notes = {**outcome.notes, "locked": True}
        if not self._open:
            return
        self.findings = self._look(client, outcomes, planned=check)
        # A failed write may leave access that the manifest takes away.
        failed = self._locked or any(one.error for one in (*outcomes, *self.root.outcomes))
        if not self.findings and not failed and not check and self._name:
            records.remove(client, self._name)

    def _look(self, client: Client, outcomes: Sequence[Outcome], planned: bool) -> list[Finding]:
        """Return the findings, unless they are accepted. planned: nothing is written yet."""
        source = Snapshot(client)
        source.take_buckets()
        source.take_identities()
        going = _going(source, [*outcomes, *self.root.outcomes]) if planned else set()
        findings = [*self._find(source, outcomes, going), *self._link]
        # The commands must work in this order: a user's removal takes its keys and memberships.
        findings.sort(key=lambda one: one.kind == USER.kind)
        return [] if self.answer == _code(findings) else findings

    def _find(
        self, source: Snapshot, outcomes: Sequence[Outcome], going: set[str]
    ) -> Iterator[Finding]:
        patterns = [one.removeprefix(PUBLIC) for one in self._open if one.startswith(PUBLIC)]
        only_public = len(patterns) == len(self._open)
        linked = [] if only_public else sites.other_sites(source)
        unlisted = Unlisted(source, outcomes, ())
        if EVERYTHING not in self._open:
            for one in unlisted.findings(["buckets"] * bool(patterns)):
                if any(fnmatchcase(one.name, pattern) for pattern in patterns):
                    yield one
        if self._open & _WIDE:
            # Each site checks its own accounts.
            others = [
                f"oracle1-{role}-{site['name']}"
                for role in ("prometheus", "backup")
                for site in linked
            ]
            spared = {(USER.kind, name) for name in (*self.own, *others)}
            spared |= {(SERVICE_ACCOUNT.kind, name) for name in (*self.own, *going)}
            found = unlisted.findings() if EVERYTHING in self._open else _of_root(source, unlisted)
            yield from (one for one in found if (one.kind, one.name) not in spared)
            yield from leftovers.other_secrets(source, outcomes)
            yield from leftovers.other_owners(outcomes)
            shared = EVERYTHING in self._open
            yield from leftovers.rules(source, outcomes, linked, shared, self.backup_site)
            yield from leftovers.settings(source, outcomes)
        if EVERYTHING in self._open:
            yield from leftovers.links(outcomes, linked)
        secrets = {one.wanted.name: one.wanted.secret for one in outcomes if _is_key(one)}
        for site in linked:
            if self._awaits(source, site):
                said = "has settings and keys of its own: run configure.yml with its inventory"
                yield Finding("site", site["name"], said, [])
            yield from sites.remaining_copies(source, site, self._open, secrets)

    def _awaits(self, source: Snapshot, site: sites.Site) -> bool:
        """Two sites that both review everything do not wait for each other."""
        name = records.name_in(site["deploymentID"], _KIND)
        theirs = records.read(source, name).get(name, set())
        is_asked = EVERYTHING not in self._recorded or _UNSHARED in theirs
        return EVERYTHING in self._open and is_asked and EVERYTHING not in theirs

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
        heading = (
            "After a leak or a departure, any access may be an intruder's. The manifest does not "
            "list this:"
        )
        if self.answer not in ("", START):
            heading = f"{self.answer} is not the code of the present list. {heading}"
        locked = (
            "The old master secret could read the secret key of every account, so remove unlisted "
            "accounts, or add them to the manifest. Until the review has passed, neither the old "
            "keys of the manifest's accounts work nor those that credentials.yml shows."
        )
        advice = (
            "Run each command on a node, or add the object to the manifest, and run again. To "
            f"keep exactly these, add -e minio_configure_review={_code(self.findings)}"
        )
        if not lines:
            return "The old secret keys no longer work: run again to set the new ones" * bool(
                self._locked
            )
        return "\n".join([heading, *lines, *[locked] * bool(self._locked), advice])


def _code(findings: Sequence[Finding]) -> str:
    text = json.dumps([[one.kind, one.name, one.access] for one in findings])
    return "accept-" + hashlib.sha256(text.encode()).hexdigest()[:10]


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


def _has_ended(outcome: Outcome, given: Given, derived: Derived) -> bool:
    """Whether a rotation finds its account removed, or replaced by one that it cannot change."""
    wanted, observed = outcome.wanted, outcome.observed
    if not isinstance(wanted.resource, Account) or wanted.secret is None:
        return False
    is_gone = bool(outcome.error and observed.facts.get(DIFFERS)) if observed else not outcome.error
    account = who(wanted)
    return is_gone and (
        derived.is_raised(wanted)
        or (given.is_readable(account) and not given.gave(account, wanted.secret))
    )


def _going(source: Snapshot, outcomes: Sequence[Outcome]) -> set[str]:
    """Return the access keys that go with a user or with its secret key."""
    kept = {
        one.wanted.name: one.wanted.options.get("keep_access_keys") or ()
        for one in outcomes
        if one.wanted.resource is USER and _ends(one)
    }
    keys = (source.identities or {}).get("svcaccts.json", {})
    return {name for name, key in keys.items() if name not in kept.get(key["parent"], (name,))}


def _printable(text: str) -> str:
    return text if text.isprintable() else json.dumps(text)


def _quoted(word: str) -> str:
    """Quote for bash. An intruder chooses the names, so no control character reaches the screen."""
    if word.isprintable():
        return shlex.quote(word)
    return "$'" + "".join(f"\\x{octet:02x}" for octet in word.encode()) + "'"
