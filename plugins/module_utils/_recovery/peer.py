# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery with site replication. The standby has the accounts, but a new primary must join."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import Any

from .._api.errors import NotPossible, Problem
from .._engine.action import until
from .._operations.versions import Bucket, some
from .._resources.bucket.resource import BUCKET
from .._resources.site_replication import membership
from .sites import PATIENCE, Sites, deployment, desired, present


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
        self.sites, self._link = sites, link
        self._own = next(site for site in link["sites"] if site["name"] == link["name"])
        self.endpoint = self._own["endpoint"]
        self.buckets = {name: name for name in BUCKET.names(sites.standby)}

    def check_failover(self) -> list[str]:
        names = [bucket["name"] for bucket in present(self.sites.manifest.get("buckets"))]
        return [name for name in names if name not in self.buckets]

    def fail_over(self) -> None:
        """The standby serves the same accounts already."""

    def _is_linked(self) -> bool:
        members = membership(self.sites.standby).get("sites") or []
        return deployment(self.sites.primary) in [site["deploymentID"] for site in members]

    def join(self) -> None:
        """Replace the lost primary with the new one in the standby's site replication."""
        sites, standby = self.sites, other_site(self._link)
        if self._is_linked():
            return
        self._empty_primary()
        unlinked = desired({"site_replication": [{"name": standby["name"], "state": "absent"}]})
        # The first try ends the replication, and fails because the lost site does not confirm it.
        with contextlib.suppress(Problem):
            sites.apply(sites.standby, unlinked)
        sites.apply(sites.standby, unlinked)
        login = {"access_key": sites.primary.access_key, "secret_key": sites.primary.secret_key}
        link = {**self._link, "name": standby["name"], "sites": [standby, {**self._own, **login}]}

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

    def _empty_primary(self) -> None:
        """Only a site without buckets can join. A run of site.yml may have made empty ones."""
        primary = self.sites.primary
        names = BUCKET.names(primary)
        used = [name for name in names if next(Bucket(primary, name).histories(), None)]
        if used or membership(primary).get("enabled"):
            reason = f"has objects in {some(used, len(used))}" if used else "has other sites"
            raise NotPossible(
                f"the primary is not linked to the standby, and {reason}. Only an empty cluster "
                "can join: save what you need, run destroy.yml, and then rebuild.yml again"
            )
        absent = [{"name": name, "state": "absent"} for name in names]
        self.sites.apply(primary, desired({"buckets": absent}))

    def open_return(self) -> None:
        """Site replication works in both directions."""

    def fail_back(self) -> int:
        if not self._is_linked():
            raise NotPossible("the primary is not linked to the standby; run rebuild.yml")
        return self.sites.compare(self.buckets)
