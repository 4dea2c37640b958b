# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery with bucket replication. The standby has only objects, and nothing flows back."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from typing import Any

from .._api.errors import NotPossible, Problem
from .._engine.model import Wanted
from .._resources.bucket import replication
from .._resources.group import GROUP
from .._resources.iam import IDENTITIES
from .._resources.service_account import SERVICE_ACCOUNT
from .._resources.user import USER
from .sites import Sites, desired, present

# The standby's rule for the way back, and its account and policy on the primary.
RETURN = "oracle1-failback"


def _same_server(one: str, other: str) -> bool:
    return one.lower().rstrip("/") == other.lower().rstrip("/")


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
            if _same_server(target["endpoint"], url)
        }
        if not self.buckets:
            known = ", ".join(sorted({target["endpoint"] for _name, target in targets}))
            raise NotPossible(
                f"minio_standby.endpoint is {url}, but no bucket of the manifest replicates to it; "
                f"use the endpoint of a replication target ({known or 'there is none'})"
            )
        # An empty group on the standby says that the manifest's accounts there are the primary's.
        self._mark = f"standby-for-{sites.params['cluster']}"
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

    def check_failover(self) -> list[str]:
        """Return the buckets that the standby cannot serve. Fail if its accounts conflict."""
        if not self._has_served():
            outcomes = self.sites.apply(self.sites.standby, self._accounts(), check=True)
            taken = [
                outcome.wanted.subject
                for outcome in outcomes
                if outcome.plan.action in ("updated", "removed")
            ]
            if taken:
                raise NotPossible(
                    f"the standby has its own {', '.join(taken)}, with other settings or secrets. "
                    f"Rename them, or create the group {self._mark} there to allow overwriting them"
                )
        names = [bucket["name"] for bucket in present(self.sites.manifest.get("buckets"))]
        return [name for name in names if self.buckets.get(name) != name]

    def fail_over(self) -> None:
        self.sites.apply(self.sites.standby, desired({"groups": [{"name": self._mark}]}))
        self.sites.apply(self.sites.standby, self._accounts())

    def join(self) -> None:
        """Nothing is needed before the primary has its buckets."""

    def open_return(self) -> None:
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
        target = {"endpoint": self.endpoint, "access_key": RETURN, "proxy": False, **login}
        buckets = [
            {"name": there, "replication": [self._rule(there, {**target, "bucket": here})]}
            for there, here in self.buckets.items()
        ]
        sites.apply(
            sites.standby,
            desired({"buckets": [item for item in buckets if item["replication"][0]]}),
        )

    def _rule(self, bucket: str, target: Mapping[str, Any]) -> dict[str, Any]:
        """Return nothing if another rule targets the primary: both would share one account."""
        rules = replication.read(self.sites.standby, bucket, False).rules()
        others = [rule for rule in rules if rule["id"] != RETURN]
        if any(_same_server(rule["target"].get("endpoint", ""), self.endpoint) for rule in others):
            return {}
        priority = 1 + max((rule["priority"] for rule in others), default=0)
        return {"id": RETURN, "priority": priority, "deletes": False, "target": target}

    def _set_status(self, accounts: list[Wanted], status: str) -> None:
        manifest = {
            key: [
                {resource.key: item.name, "status": status}
                for item in accounts
                if item.resource is resource
            ]
            for key, resource in (("users", USER), ("service_accounts", SERVICE_ACCOUNT))
        }
        self.sites.apply(self.sites.standby, desired(manifest))

    def fail_back(self) -> int:
        """Lock the applications out of the standby, so that no write follows the comparison."""
        sites = self.sites
        accounts = (
            sites.apply(sites.standby, self._accounts(), check=True) if self._has_served() else []
        )
        enabled = [
            outcome.wanted
            for outcome in accounts
            if outcome.plan.before.get("status") == "enabled"
            and outcome.wanted.name not in self._own
        ]
        try:
            self._set_status(enabled, "disabled")
            sites.await_backlog(self.buckets)
            versions = sites.compare(self.buckets)
        except Problem as problem:
            self._set_status(enabled, "enabled")
            raise Problem(f"{problem}. The accounts on the standby are as they were") from None
        gone = {"state": "absent"}
        rules = [{"name": name, "replication": [{"id": RETURN, **gone}]} for name in self.buckets]
        sites.apply(sites.standby, desired({"buckets": rules}))
        account = dict.fromkeys(("users", "policies"), [{"name": RETURN, **gone}])
        sites.apply(sites.primary, desired(account))
        return versions
