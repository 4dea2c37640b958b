# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inputs of preflight's checks, which are in the package _preflight, and their results."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from .._network.addresses import names_to_resolve
from .._preflight import addresses, hosts, variables
from .._preflight.specs import specs
from .._server import releases
from .._topology import members
from .cluster import Cluster, unique
from .release import Release
from .variables import Data

# The error about a port in use names its variable.
PORTS = (
    "minio_server_api_port",
    "minio_server_console_port",
    "minio_lb_port",
    "minio_lb_console_port",
    "minio_watchdog_vote_port",
    "minio_prometheus_port",
    "minio_prometheus_alertmanager_port",
    "minio_prometheus_node_port",
    "minio_grafana_port",
)


@dataclass
class Preflight:
    cluster: Cluster
    release: Release

    # The variables

    @property
    def inputs(self) -> Data:
        """This host's inputs for the host checks. They have no secret."""
        var = self.cluster.var
        return {
            "host": self.cluster.host,
            "cluster_name": var["minio_cluster_name"],
            "tls_source": var["minio_tls_source"],
            "drives": var.optional("minio_server_drives") or [],
            "firewall_zones": var["minio_firewall_zones"],
            "manage_hosts_file": self.cluster.names_are_written,
        }

    def _checked(self, pools: Data | None = None) -> Data:
        cluster = self.cluster
        return variables.check_all(
            [cluster.on(host).inputs for host in cluster.playing],
            [cluster.on(host).secrets for host in cluster.playing],
            cluster.groups,
            cluster.var.flag("minio_preflight_allow_node_loss_unsafe"),
            pools,
        )

    @cached_property
    def variables(self) -> Data:
        """The problems and warnings of the inventory, and the erasure sets that it plans."""
        return self._checked()

    @property
    def growth_problems(self) -> list[str]:
        """The problems of the inventory, with the exact fix that the running pools give."""
        cluster = self.cluster
        return self._checked({host: cluster.on(host).running_pools for host in cluster.playing})[
            "problems"
        ]

    # The release

    @property
    def _accepted(self) -> list[str]:
        return self.cluster.var["minio_preflight_accept_advisories"]

    @property
    def advisories(self) -> Data:
        var, release = self.cluster.var, self.release
        return releases.advisories(
            release.entries,
            "server",
            release.name,
            release.known["advisories"],
            self._accepted,
            list(var.optional("minio_lb_exceptions", {})),
            whole=var["ansible_verbosity"] > 0,
        )

    @property
    def faults(self) -> Data:
        release, whole = self.release, self.cluster.var["ansible_verbosity"] > 0
        described = release.known["integrity_faults"]
        return releases.integrity_faults(
            release.entries, release.name, described, self._accepted, whole
        )

    # The members

    @property
    def needs(self) -> str:
        """The hosts that must be reachable. Only a playbook that makes changes says so."""
        return self.cluster.var.get("__minio_needs", "all")

    @property
    def _only_checks(self) -> bool:
        return "__minio_needs" not in self.cluster.var

    @property
    def is_due(self) -> bool:
        """Whether to find the reachable hosts now.

        The first playbook of a run does that. If it only reads or calls the API, a later one that
        changes hosts does it again. So does one that has changed the members.
        """
        var, run = self.cluster.var, self.cluster.own.run
        # A change through the API can restart the nodes, so a drill always checks whose they are.
        if self.needs == "api" and not (var.flag("minio_lock") or var.flag("minio_drill")):
            return False
        if not run or "__minio_members_changed" in var:
            return True
        return not self._only_checks and run["needs"] not in ("all", "quorum", "any", self.needs)

    @property
    def changes(self) -> bool:
        """Whether this run can change hosts, and so must lock the cluster."""
        is_dry = self._only_checks or self.cluster.var["ansible_check_mode"]
        return not is_dry and bool(self.cluster.changing_tags)

    @property
    def has_waited(self) -> bool:
        """Whether another run held the lock, and so may have changed the hosts."""
        return any(lock.get("waited") for lock in self.cluster.own.locks)

    @property
    def members(self) -> Data:
        cluster, var = self.cluster, self.cluster.var
        return members.survey(
            {host: cluster.on(host).survey for host in cluster.playing},
            cluster.inventory,
            cluster.groups,
            cluster.own.outsiders,
            cluster=var["minio_cluster_name"],
            needs=self.needs,
            survives=cluster.topology["survives_nodes"] if self.needs == "quorum" else 0,
            forget=var["minio_forget_hosts"],
            allow_outage="__minio_destroys" in var or var.flag("minio_server_allow_outage", False),
            drill=var.flag("minio_drill"),
            vip=var["minio_lb_address"],
        )

    # The hosts

    @property
    def vip(self) -> str:
        """The VIP that no other machine may use. A leaving load balancer may hold it."""
        leaving = self.cluster.own.run["leaving"].values()
        is_held = any("load_balancer" in host["parts"] for host in leaving)
        return "" if is_held else self.cluster.var["minio_lb_address"]

    @property
    def ports(self) -> list[int]:
        """The ports that must be free on this host. The user's own Grafana keeps its port."""
        cluster, var = self.cluster, self.cluster.var
        kept = None if var.flag("minio_grafana_install", True) else var.number("minio_grafana_port")
        own = [var["__minio_lb_status_port"], var["__minio_lb_hold_port"]] * cluster.is_balancer
        return unique(port for port in cluster.open_ports if port != kept) + own

    @property
    def peers(self) -> Data:
        cluster, var = self.cluster, self.cluster.var
        return addresses.peers(
            cluster.groups["minio_server"],
            cluster.inventory,
            cluster.playing,
            [var["minio_server_api_port"], var["minio_watchdog_vote_port"]],
            var.flag("minio_vpn"),
        )

    @property
    def _facts(self) -> dict[str, Data]:
        return {host: self.cluster.on(host).preflight for host in self.cluster.playing}

    @property
    def certificates(self) -> dict[str, Data]:
        return {host: facts["certificates"] for host, facts in self._facts.items()}

    @property
    def ssh_clients(self) -> list[str]:
        """The addresses from which the hosts see the controller connect."""
        return unique(filter(None, (facts["ssh_client"] for facts in self._facts.values())))

    @property
    def addresses(self) -> Data:
        cluster = self.cluster
        return addresses.check_facts(
            cluster.groups,
            cluster.inventory,
            cluster.var["minio_lb_address"],
            cluster.names_are_written,
            cluster.addresses,
            {host: found.get("member", {}) for host, found in cluster.own.outsiders.items()},
        )

    @property
    def _options(self) -> Data:
        """hosts.RUN_OPTIONS describes them."""
        cluster, var, release = self.cluster, self.cluster.var, self.release
        inventory = cluster.inventory
        # Only the current patches switch any off.
        is_current = "all" in var["minio_release_corrections"] and release.is_patched
        api_tags = {"all", "preflight", "configure", "monitoring", "verify"}
        return {
            "firewall": var["minio_firewall"],
            "os_families": {host: cluster.on(host).system["os_family"] for host in cluster.playing},
            "manage_hosts_file": cluster.names_are_written,
            "pools_change": var.optional("__minio_preflight_pools_change", ""),
            "replaced_drives": var.optional("__minio_preflight_replaced_drives", []),
            **{name: self.variables[name] for name in ("layout", "stray", "encryption")},
            "reads_previous_keys": release.fixes("ORACLE1-2027-032"),
            "release": var["minio_release"],
            "optional_apis": var["minio_server_optional_apis"]
            if is_current
            else ["select", "fanout", "zip"],
            # migrate_to_silo.yml may switch to another distribution, and to an older release.
            "releases": [] if var.get("__minio_upgrade_migrate") else release.catalogue,
            "allow_downgrade": var.flag("minio_upgrade_allow_downgrade", False),
            "shared_address": self.vip,
            "renamed": cluster.own.run["renamed"],
            "unmarked": cluster.own.run["unmarked"],
            "vpn": var.flag("minio_vpn"),
            "down_names": names_to_resolve(cluster.down, inventory, cluster.down),
            "controller": cluster.own.controller,
            "entries": cluster.entries,
            "uses_api": ("__minio_is_site" in var or self._only_checks)
            and not api_tags.isdisjoint(var["ansible_run_tags"]),
            "allow_outage": var.flag("minio_server_allow_outage", False),
            "node_at": self.peers["node_at"],
            "router_id": inventory[cluster.balancers[0]].number("minio_lb_router_id", 51)
            if cluster.balancers
            else 0,
            "adopted": var["__minio_is_adopted"],
            "inventory_variables": list(inventory[cluster.groups["minio_server"][0]]),
            "grafana_install": [
                inventory[host].optional("minio_grafana_install", True) for host in cluster.monitors
            ],
            "ports": {name: var[name] for name in PORTS},
        }

    @property
    def _unheard(self) -> list[str]:
        monitors = self.cluster.monitors
        if not monitors:
            return []
        first = self.cluster.inventory[monitors[0]]
        if not first.optional("minio_prometheus_receivers"):
            return [
                "alerts are sent to nobody; set minio_prometheus_receivers (docs/monitoring.md)"
            ]
        if len(monitors) > 1 or first.optional("minio_prometheus_heartbeat"):
            return []
        return [
            f"if {monitors[0]} fails, no alert is sent, because it is the only monitor; add a host "
            "to minio_monitoring, or set minio_prometheus_heartbeat (docs/monitoring.md)"
        ]

    def report(
        self,
        manifest_warnings: Sequence[str],
        duplicates: Sequence[str],
        ca_problems: Sequence[str],
    ) -> Data:
        """Run the checks of the hosts. Returns `problems`, `warnings` and the `lines` to print."""
        cluster, var, release = self.cluster, self.cluster.var, self.release
        results = [{"facts": facts} for facts in self._facts.values()]
        is_as_written = cluster.pools == var["minio_server_pools"]
        compared = hosts.check(
            results,
            [cluster.on(host).inputs for host in cluster.playing],
            cluster.groups,
            self.variables["plan"] if is_as_written else cluster.topology,
            self._options,
            {name: var[name] for name in specs()["minio_preflight"]},
        )
        return hosts.report(
            compared,
            self.addresses,
            var["minio_release"],
            [*self.variables["warnings"], *manifest_warnings, *self._unheard, *duplicates],
            releases.lacking_fixes(
                results, release.entries, release.name, release.known, self._accepted
            ),
            ca_problems,
            wants_plan=self._only_checks
            or not cluster.changing_tags
            or var["ansible_verbosity"] > 0,
        )
