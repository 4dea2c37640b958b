# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery with site replication. The standby has the accounts, but a new primary must join."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from .._api.errors import NotPossible, Problem, Unfinished
from .._engine.action import until
from .._operations.versions import Bucket, some
from .._resources.bucket.resource import BUCKET
from .._resources.site_replication import membership
from .conflicts import Copies
from .sites import PATIENCE, Sites, answers, buckets, deployment, desired, filled, present


def other_site(link: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the standby from the manifest's entry of site_replication."""
    sites = present(link.get("sites"))
    others = [site for site in sites if site["name"] != link["name"]]
    if (
        len(others) != 1
        or not others[0].get("secret_key")
        or not all(site.get("endpoint") for site in sites)
    ):
        raise NotPossible(
            "site_replication in the manifest must have exactly two sites with their endpoints, "
            "and the access_key and secret_key of the other one"
        )
    return others[0]


class Peer:
    """The interface is that of Replica."""

    def __init__(self, sites: Sites, link: Mapping[str, Any]) -> None:
        self.sites, self._link, self._is_new = sites, link, False
        self._own = next(site for site in link["sites"] if site["name"] == link["name"])
        self.endpoint = self._own["endpoint"]
        self.buckets = {name: name for name in buckets(sites.standby)}

    def turned(self) -> Peer:
        """Return the same sites, as the other one's inventory would describe them."""
        sites, other = self.sites, other_site(self._link)
        link = {**self._link, "name": other["name"], "sites": [other, self._with_login()]}
        return Peer(replace(sites, primary=sites.standby, standby=sites.primary, manifest={}), link)

    def _with_login(self) -> dict[str, Any]:
        primary = self.sites.primary
        return {**self._own, "access_key": primary.access_key, "secret_key": primary.secret_key}

    def _is_linked(self) -> bool:
        pairs = (self.sites.primary, self.sites.standby), (self.sites.standby, self.sites.primary)
        return all(
            deployment(one)
            in [site["deploymentID"] for site in membership(other).get("sites") or []]
            for one, other in pairs
        )

    def is_lost(self) -> bool:
        primary = self.sites.primary
        return not membership(primary).get("enabled") and not filled(primary, buckets(primary))

    def has_lost_standby(self) -> bool:
        standby = self.sites.standby
        return not membership(standby).get("enabled") and not filled(standby, self.buckets)

    def serves(self) -> bool:
        """Both sites serve at all times, so no failover is ever in progress."""
        return False

    def copies(self) -> list[Copies]:
        primary, standby = self.sites.primary, self.sites.standby
        return [Copies(Bucket(primary, name), Bucket(standby, name)) for name in buckets(primary)]

    def fall_back(self) -> str:
        """Name the site that lacks fewer of the other's versions."""
        both = {"primary": self.sites.primary, "standby": self.sites.standby}
        up = [name for name, site in both.items() if answers(site) and filled(site, buckets(site))]
        if len(up) < 2:
            return "".join(up)
        if not self._is_linked():  # The new site has no replication.
            return "standby" if membership(self.sites.standby).get("enabled") else "primary"
        ours, theirs = (
            peer.sites.comparison(peer.buckets, (), 0).counts["missing"]
            for peer in (self, self.turned())
        )
        stays = "primary" if self.sites.params["action"] == "failover" else "standby"
        return stays if ours == theirs else "primary" if ours < theirs else "standby"

    def check_source(self) -> None:
        if self.has_lost_standby():
            raise NotPossible(
                f"{self.sites.url} is empty and not linked. When {self._link['name']} is up with "
                "its objects, rebuild.yml with this inventory links and fills that site"
            )

    def ask(self) -> None:
        """Fail unless the sites are linked, or the primary can join."""
        if not self._is_linked() and not self.is_lost():
            used = filled(self.sites.primary, buckets(self.sites.primary))
            reason = f"has objects in {some(used, len(used))}" if used else "has other sites"
            raise NotPossible(
                f"{self._link['name']} is not linked to {self.sites.url}, and {reason}. Only an "
                "empty site can join, and either site may hold the only copy of an object. "
                "docs/replication.md#both-sites-have-objects says how to merge them"
            )

    def disputed(self) -> str:
        """Site replication passes on every removal, so no key is in dispute."""
        return ""

    def settle(self) -> None:
        """See `disputed`."""

    def check_return(self) -> None:
        """The link gives both sites the same buckets."""

    def check_accounts(self) -> None:
        """The standby serves the same accounts already."""

    def fail_over(self) -> None:
        """See `check_accounts`."""

    def join(self) -> None:
        """Replace the lost primary with the new one in the standby's site replication."""
        sites, standby = self.sites, other_site(self._link)
        if self._is_linked():
            return
        self._is_new = True
        # Only a site without buckets can join. A run of site.yml may have made empty ones.
        absent = [{"name": name, "state": "absent"} for name in BUCKET.names(sites.primary)]
        sites.apply(sites.primary, desired({"buckets": absent}))
        unlinked = desired({"site_replication": [{"name": standby["name"], "state": "absent"}]})
        # The first try ends the replication, and fails because the lost site does not confirm it.
        with contextlib.suppress(Problem):
            sites.apply(sites.standby, unlinked)
        sites.apply(sites.standby, unlinked)
        link = {**self._link, "name": standby["name"], "sites": [standby, self._with_login()]}

        def obstacle() -> str:
            """The standby takes the address for offline until its next health check."""
            try:
                sites.apply(sites.standby, desired({"site_replication": [link]}))
            except Problem as problem:
                if "is offline" not in problem.reason:
                    raise
                return problem.reason
            return ""

        until(obstacle, lambda found: not found, PATIENCE, "link the sites", str, sites.lines.tell)

    def copy_back(self) -> int:
        """Fill both sites: after an interruption, nothing says which of them was lost."""
        both = self, self.turned()
        for peer in () if self._is_new else both:
            # A resync would bring back a version whose removal is still on its way.
            with contextlib.suppress(Unfinished):
                peer.sites.await_backlog(peer.buckets)
        for peer in both:
            if peer.sites.comparison(peer.buckets, ("tags", "locks"), 0).counts:
                peer.sites.resync(peer.buckets, peer.endpoint)
        return self.sites.compare(self.buckets, ("tags", "locks"))

    def check_failback(self) -> None:
        if not self._is_linked():
            raise NotPossible("the sites are not linked; run rebuild.yml")

    def fail_back(self) -> int:
        self.sites.await_backlog(self.buckets)
        return self.sites.compare(self.buckets)
