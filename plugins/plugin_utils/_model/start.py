# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that a role needs before its first task, unless this run has made them."""

from __future__ import annotations

from dataclasses import dataclass

from .._preflight.names import ACCEPTED, is_refused
from .._preflight.specs import entry_points
from .cluster import Cluster
from .variables import Data

# These roles need all hosts locked. The value says whether they need the hosts' addresses, too.
NEEDS_PREFLIGHT = {
    "minio_host": False,
    "minio_tls": False,
    "minio_server": True,
    "minio_lb": True,
    "minio_watchdog": True,
    "minio_prometheus": True,
}


@dataclass
class Start:
    cluster: Cluster

    @property
    def names_are_checked(self) -> bool:
        """Whether the run's first check has passed, and no unknown name has appeared since."""
        cluster = self.cluster
        has_passed = cluster.own.has_checked_names or cluster.on("localhost").has_checked_names
        unknown = filter(is_refused, cluster.var)
        return has_passed and all(name in (cluster.var.get(ACCEPTED) or ()) for name in unknown)

    @property
    def is_alone(self) -> bool:
        """Whether no earlier play has locked this play's hosts, or resolved their names.

        The first host answers for all, so that they run the same tasks.
        """
        cluster, role = self.cluster, self.cluster.var["__minio_role"]
        if role not in NEEDS_PREFLIGHT:
            return False
        first = cluster.on(cluster.playing[0])
        is_locked = set(cluster.playing) <= set(first.run.get("hosts", ()))
        is_locked = is_locked and first.run["needs"] not in ("", "api")
        lacks_addresses = NEEDS_PREFLIGHT[role] and not (first.preflight or first.state)
        return (not is_locked or lacks_addresses) and cluster.var["__minio_prepares"]

    @property
    def values_are_checked(self) -> bool:
        """Preflight checks the values of all roles, except those that depend on facts."""
        collected = self.cluster.own.secrets
        return bool(collected) and not collected["options"]["unresolved"]

    @property
    def argument_spec(self) -> Data:
        return entry_points(self.cluster.var["__minio_role"])["main"]["options"]
