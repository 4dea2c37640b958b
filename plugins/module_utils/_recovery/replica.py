# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery with bucket replication. The standby has only objects, and nothing flows back."""

from __future__ import annotations

import secrets
from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._engine.model import Wanted
from .._operations.versions import Bucket, served, some
from .._resources.bucket import rebuilt, replication
from .._resources.bucket.replication import RETURN
from .._resources.group import GROUP
from .._resources.iam import IDENTITIES
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from .conflicts import QUESTION, Conflict, Copies, question
from .sites import Manifest, Sites, answers, buckets, desired, filled, present, same_server

# An empty group on the primary, from the first copy into its empty buckets until it is complete.
REFILL = "oracle1-refill"
FROM_BACKUP = "To bring a cluster back from a backup site, run recover.yml (docs/restore.md)"


def _beside_others(bucket: str, rule: Mapping[str, Any]) -> dict[str, Any]:
    """Return the manifest entry that changes one rule, and keeps the standby's own rules."""
    return {"name": bucket, "replication": [rule], "replication_authoritative": False}


class Replica:
    """`buckets` has the primary's name for each replicated bucket of the standby."""

    def __init__(self, sites: Sites) -> None:
        self.sites, url = sites, sites.standby.connection.endpoint[0]
        self.endpoint = (
            sites.params["standby"]["primary_endpoint"] or sites.primary.connection.endpoint[0]
        )
        targets = [
            (bucket["name"], rule["target"])
            for bucket in present(sites.manifest.get("buckets"))
            for rule in present(bucket.get("replication"))
        ]
        self.buckets = {
            target["bucket"]: name
            for name, target in targets
            if same_server(target["endpoint"], url)
        }
        if not self.buckets:
            known = ", ".join(sorted({target["endpoint"] for _name, target in targets}))
            raise NotPossible(
                f"minio_standby.endpoint is {url}, but no bucket of the manifest replicates to it; "
                f"use the endpoint of a replication target ({known or 'there is none'}). "
                f"{FROM_BACKUP}"
            )
        # An empty group on the standby says that the manifest's accounts there are the primary's.
        self._mark = f"standby-for-{sites.params['cluster']}"
        # This one exists from a failover until the failback.
        self._serving = f"serving-for-{sites.params['cluster']}"
        self._own = {sites.standby.access_key} | {
            target.get("access_key") for _name, target in targets
        }

    def _accounts(self) -> list[Wanted]:
        manifest = dict(self.sites.manifest)
        for key in ("users", "service_accounts"):
            manifest[key] = [
                {"status": "enabled", **entry, "update_secret": "when_different"}
                for entry in manifest.get(key, ())
            ]
        return [item for item in desired(manifest) if item.resource.kind in IDENTITIES]

    def _has_served(self) -> bool:
        return self._mark in GROUP.names(self.sites.standby)

    def serves(self) -> bool:
        return self._serving in GROUP.names(self.sites.standby)

    def _set_group(self, site: Client, name: str, state: str = "present") -> None:
        self.sites.apply(site, desired({"groups": [{"name": name, "state": state}]}))

    def copies(self) -> list[Copies]:
        """Return the replicated buckets that both sites have."""
        primary, standby = self.sites.primary, self.sites.standby
        ours, theirs = buckets(primary), buckets(standby)
        return [
            Copies(Bucket(primary, here), Bucket(standby, there))
            for there, here in self.buckets.items()
            if here in ours and there in theirs
        ]

    def is_lost(self) -> bool:
        """Whether the primary is new, or a rebuild is still filling it."""
        primary = self.sites.primary
        return REFILL in GROUP.names(primary) or not filled(primary, self.buckets.values())

    def _conflicts(self) -> Iterator[Conflict]:
        for copies in [] if self.is_lost() else self.copies():
            yield from copies.conflicts(self.sites.lines)

    def disputed(self) -> str:
        """Name the keys that need the operator's answer, unless it is given."""
        # With the way back open, the operator has accepted the standby's writes.
        accepted = RETURN in USER.names(self.sites.primary)
        found = () if self.sites.params["keep"] else self._conflicts()
        return question(one for one in found if one.revives or one.overrides and not accepted)

    def ask(self) -> None:
        if keys := self.disputed():
            raise NotPossible(f"{keys}. {QUESTION}")

    def settle(self) -> None:
        keep = self.sites.params["keep"]
        for listed in self._conflicts() if keep else ():
            # A client may have written the key since the listing.
            conflict = listed.copies.conflict(listed.key)
            if conflict and conflict.settle(keep):
                self.sites.changes.append(f"kept {keep}: {conflict}")

    def fall_back(self) -> str:
        """After a failure: let the applications in on the standby if it is their site."""
        sites = self.sites
        if not answers(sites.standby):
            return "primary" if answers(sites.primary) and not self.is_lost() else ""
        if self.serves() and not sites.standby.is_read_only:
            sites.apply(sites.standby, self._accounts())
        if self.serves():
            return "standby"
        whole = answers(sites.primary) and not (
            self.is_lost() and filled(sites.standby, self.buckets)
        )
        return "primary" if whole else ""

    def check_source(self) -> None:
        """Fail if the standby is the site that was lost."""
        sites = self.sites
        absent = self.buckets.keys() - buckets(sites.standby)
        emptied = not filled(sites.standby, self.buckets) and not self.serves()
        if (
            len(absent) == len(self.buckets)
            or emptied
            and sites.primary_answers
            and not self.is_lost()
        ):
            raise NotPossible(
                f"{sites.url} has none of the replicated objects. If that site was lost, run "
                "site.yml with its inventory, and then resync.yml with this one"
            )

    def check_return(self) -> None:
        """Fail if the standby cannot replicate to the primary that the manifest describes."""
        sites = self.sites
        entries = {entry["name"]: entry for entry in sites.manifest["buckets"]}
        unlocked = [
            here
            for there, here in self.buckets.items()
            if Bucket(sites.standby, there).has_object_lock
            and not entries[here].get("object_lock")
            and not (sites.primary_answers and Bucket(sites.primary, here).has_object_lock)
        ]
        if unlocked:
            raise NotPossible(
                f"{sites.url} has object lock for {some(unlocked, len(unlocked))}, and the "
                "manifest has not, so that site cannot replicate back. Nothing was changed. "
                f"{FROM_BACKUP}. For a standby, give these buckets object_lock: true"
            )

    def check_accounts(self) -> None:
        outcomes = self.sites.apply(self.sites.standby, self._accounts(), check=True)
        if not self._has_served():
            taken = [
                outcome.wanted.subject
                for outcome in outcomes
                if outcome.plan.action in ("updated", "removed")
            ]
            if taken:
                raise NotPossible(
                    f"the standby has its own {', '.join(taken)}, with other settings or secrets. "
                    f"Rename them. To overwrite them, add `groups: [{{name: {self._mark}}}]` "
                    "to the standby's manifest"
                )

    def fail_over(self) -> None:
        self._set_group(self.sites.standby, self._mark)
        self._set_group(self.sites.standby, self._serving)
        self.sites.apply(self.sites.standby, self._accounts())

    def join(self) -> None:
        if self.is_lost():
            self._set_group(self.sites.primary, REFILL)

    def copy_back(self) -> int:
        sites = self.sites
        self.settle()
        try:
            self._open_return()
        except Problem:
            # Nothing can have been copied, so no failback is due.
            if not any(map(self._returns, self.buckets)) and not filled(
                sites.primary, self.buckets.values()
            ):
                self._close_return()
                self._set_group(sites.primary, REFILL, "absent")
                rebuilt.end(sites.primary)
            raise
        sites.resync(self.buckets, self.endpoint)
        versions = sites.compare(self.buckets, ("tags", "locks"))
        self._set_group(sites.primary, REFILL, "absent")
        return versions

    def _open_return(self) -> None:
        """Let the standby replicate to the primary."""
        sites, secret = self.sites, secrets.token_hex(20)
        places = [
            f"arn:aws:s3:::{name}{keys}" for name in self.buckets.values() for keys in ("", "/*")
        ]
        allowed = {"Effect": "Allow", "Action": ["s3:*", "s3:ReplicateObject"], "Resource": places}
        login = {"secret_key": secret, "update_secret": "always"}
        account: dict[str, Any] = {
            "policies": [{"name": RETURN, "policy": {"Statement": [allowed]}}],
            "users": [{"name": RETURN, "policies": [RETURN], **login}],
        }
        sites.apply(sites.primary, desired(account))
        target = {"endpoint": self.endpoint, "access_key": RETURN, **login}
        rules = [
            _beside_others(there, self._rule(there, {**target, "bucket": here}))
            for there, here in self.buckets.items()
        ]
        sites.apply(
            sites.standby,
            desired({"buckets": [item for item in rules if item["replication"][0]]}),
        )

    def _rule(self, bucket: str, target: Mapping[str, Any]) -> dict[str, Any]:
        """Return nothing if another rule targets the primary: both would share one account."""
        rules = replication.read(self.sites.standby, bucket, False).rules()
        others = [rule for rule in rules if rule["id"] != RETURN]
        if any(same_server(rule["target"].get("endpoint", ""), self.endpoint) for rule in others):
            return {}
        priority = 1 + max((rule["priority"] for rule in others), default=0)
        return {"id": RETURN, "priority": priority, "deletes": False, "target": target}

    def _lock_out(self) -> Manifest:
        """Return the manifest that disables the applications' enabled accounts on the standby."""
        accounts = self._accounts() if self._has_served() else []
        outcomes = self.sites.apply(self.sites.standby, accounts, check=True)
        return {
            key: [
                {resource.key: one.wanted.name, "status": "disabled"}
                for one in outcomes
                if one.wanted.resource is resource
                and one.plan.before.get("status") == "enabled"
                and one.wanted.name not in self._own
            ]
            for key, resource in (("users", USER), ("service_accounts", SERVICE_ACCOUNT))
        }

    def _returns(self, bucket: str) -> bool:
        rules = replication.read(self.sites.standby, bucket, False).rules()
        return any(same_server(rule["target"].get("endpoint", ""), self.endpoint) for rule in rules)

    def _is_over(self) -> bool:
        """Whether a failback has ended, and nothing has happened on the standby since."""
        if self.serves() or any(map(self._returns, self.buckets)) or self.is_lost():
            return False
        copies = self.copies()
        return (
            len(copies) == len(self.buckets)
            and not any(one.is_lost() for one in copies)
            and all(served(one.last) == served(one.primary) for one in self._conflicts())
            and not any(self._lock_out().values())
        )

    def check_failback(self) -> None:
        """Without a way back, a failback works only if nothing has to come back."""
        if self._is_over():
            return
        if self.is_lost() and filled(self.sites.standby, self.buckets):
            raise NotPossible("the primary does not have the objects yet; run rebuild.yml")
        closed = {there: here for there, here in self.buckets.items() if not self._returns(there)}
        if lacking := self.sites.comparison(closed, (), 0).failure:
            raise NotPossible(f"nothing replicates to the primary, and {lacking}. Run rebuild.yml")
        self.ask()

    def fail_back(self) -> int:
        """Lock the applications out of the standby, so that no write follows the comparison."""
        sites, versions = self.sites, 0
        if not self._is_over():
            self.settle()
            sites.compare(self.buckets)
            sites.lines.announce(
                "The primary has the objects. The standby now locks the applications out: "
                "if this run is interrupted, use the primary, and run failback.yml again"
            )
            if any((accounts := self._lock_out()).values()):
                # A failover of 1.3.0 has not left this group, by which an error lets them in again.
                self._set_group(sites.standby, self._serving)
                sites.apply(sites.standby, desired(accounts))
            sites.await_backlog(self.buckets)
            versions = sites.compare(self.buckets)
            self._set_group(sites.standby, self._serving, "absent")
        self._close_return()
        return versions

    def _close_return(self) -> None:
        sites, gone = self.sites, {"state": "absent"}
        rules = [_beside_others(name, {"id": RETURN, **gone}) for name in self.buckets]
        sites.apply(sites.standby, desired({"buckets": rules}))
        account = dict.fromkeys(("users", "policies"), [{"name": RETURN, **gone}])
        sites.apply(sites.primary, desired(account))
