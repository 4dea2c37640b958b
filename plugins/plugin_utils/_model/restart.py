# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which nodes start or restart, and what each step checks."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import Self

from .._server import node, restart_plan
from .cluster import Cluster
from .variables import Data


@dataclass(frozen=True, kw_only=True)
class Request:
    """What a caller wants of the rolling restart. It passes __minio_server_request."""

    # Also restart the nodes that do not need it.
    restart_all: bool = False
    # --limit chooses the nodes.
    is_maintenance: bool = False
    # The reason to restart all nodes at once.
    together: str = ""
    # The nodes of new pools, or [] if a pool is removed. Allows a pool change without downtime.
    added: list[str] | None = None
    # The release to go back to. Hosts that have failed take part, too.
    release: str = ""

    @classmethod
    def of(cls, cluster: Cluster) -> Self:
        return cls(**cluster.var.get("__minio_server_request", {}))


@dataclass
class Restart:
    cluster: Cluster

    @cached_property
    def request(self) -> Request:
        return Request.of(self.cluster)

    @cached_property
    def nodes(self) -> list[str]:
        """The nodes that take part. After a failure, ansible_play_hosts has only the first host."""
        present = self.cluster.selected if self.request.release else self.cluster.playing
        return [host for host in self.cluster.nodes if host in present]

    @cached_property
    def plan(self) -> Data:
        cluster, request = self.cluster, self.request
        return restart_plan.plan(
            {host: cluster.on(host).process for host in self.nodes},
            cluster.nodes,
            cluster.topology,
            added=request.added if cluster.balancers else None,
            drained=cluster.drained,
            restart_all=request.restart_all,
            together=request.together,
            allow_down=cluster.var.flag("minio_server_allow_down"),
            allow_outage=not request.restart_all or cluster.var.flag("minio_server_allow_outage"),
            defer=cluster.is_frozen,
            excluded=[
                host for host in cluster.nodes if host not in (*cluster.selected, *cluster.down)
            ],
            is_maintenance=request.is_maintenance,
        )

    @property
    def blocked(self) -> list[str]:
        """This node's changes that need a restart of every node."""
        return restart_plan.blocking(self.cluster.own.process["reasons"])

    @property
    def must_resume(self) -> bool:
        """Whether the load balancers must be told to drain only what the inventory drains."""
        cluster = self.cluster
        up = (host for host in cluster.balancers if host not in cluster.down)
        states = [cluster.on(host).preflight.get("load_balancer") for host in up]
        return bool(self.plan["rounds"]) or not node.routing_is_current(states, cluster.drained)

    @property
    def _would_change(self) -> list[str]:
        """In check mode, the files that a real run would have written before it restarts."""
        return self.cluster.own.changed_paths if self.cluster.var["ansible_check_mode"] else []

    @property
    def pending(self) -> list[str]:
        changes = {
            "binary": "/usr/local/bin/minio" in self._would_change
            or self.cluster.own.would_copy_binary,
            "unit": "/etc/systemd/system/minio.service" in self._would_change,
        }
        return [name for name, is_due in changes.items() if is_due]

    @property
    def pending_environment(self) -> str:
        is_due = "/etc/default/minio" in self._would_change
        return self.cluster.template("environment.j2") if is_due else ""

    @cached_property
    def checks(self) -> Data:
        """The checks of one call of node.yml, as options of the module server_restart."""
        var = self.cluster.var
        due = node.restart_checks(
            var.get("__minio_server_round", {}),
            var["__minio_server_action"],
            repeated=var.flag("__minio_server_again", False),
        )
        return {
            "guard": due["guard"],
            "trial": [pool["set_size"] for pool in self.cluster.topology["pools"]]
            if due["trial"]
            else [],
            "settle": var["__minio_server_settle_seconds"] if due["settle"] else 0,
            "heal_timeout": var["minio_server_heal_timeout"] if due["heal"] else 0,
        }
