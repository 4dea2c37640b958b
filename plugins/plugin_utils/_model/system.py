# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of the roles minio_host, minio_tls and minio_watchdog, which all hosts get."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass
from functools import cached_property

from .._host import plan
from .._network.addresses import by_family, client_addresses, vpn_hosts
from .._topology import members
from .cluster import Cluster, flat
from .variables import Data
lazy from .._tls.issuing import subject_alt_names

# The ports by the names that plan.services uses.
PORTS = {
    "api": "minio_server_api_port",
    "console": "minio_server_console_port",
    "vote": "minio_watchdog_vote_port",
    "exporter": "minio_prometheus_node_port",
    "lb": "minio_lb_port",
    "lb_console": "minio_lb_console_port",
    "lb_status": "__minio_lb_status_port",
    "prometheus": "minio_prometheus_port",
    "alertmanager": "minio_prometheus_alertmanager_port",
    "gossip": "__minio_gossip_port",
    "grafana": "minio_grafana_port",
    "vpn": "minio_vpn_port",
}


@dataclass
class System:
    cluster: Cluster

    @cached_property
    def query(self) -> Data:
        """Options of the module host_facts. The host's state needs their results."""
        cluster = self.cluster
        nodes = cluster.servers if cluster.is_server else []
        return plan.facts_query(cluster.hosts, cluster.inventory, cluster.own.preflight, nodes)

    @cached_property
    def services(self) -> Data:
        cluster, var = self.cluster, self.cluster.var
        return plan.services(
            {
                "is_server": cluster.is_server,
                "is_balancer": cluster.is_balancer,
                "is_monitor": cluster.is_monitor,
                "servers": cluster.servers,
                "balancers": cluster.balancers,
                "monitors": cluster.monitors,
                "has_exporters": cluster.has_exporters,
                "exporting": [
                    host
                    for host in cluster.playing
                    if "exporter" in cluster.on(host).member.get("parts", ())
                ],
                "watchdog": var.flag("minio_watchdog_enabled", True),
                "vpn": var.flag("minio_vpn"),
                "vip": var["minio_lb_address"],
                "open_ports": cluster.open_ports,
                "ports": {name: var[variable] for name, variable in PORTS.items()},
            }
        )

    @property
    def probed(self) -> dict[str, list[str]]:
        """The addresses at which this host must reach each host of the play."""
        cluster = self.cluster
        if cluster.var.flag("minio_vpn"):
            return {host: [cluster.peer(host)] for host in cluster.playing}
        return cluster.ips(
            [host for host in cluster.hosts if host in cluster.playing], sources=False
        )

    @property
    def all_ports_are_open(self) -> bool:
        return all(self.cluster.on(host).reaches_all for host in self.cluster.playing)

    @cached_property
    def firewall(self) -> Data:
        """The allow rules, and the hosts whose address is unknown."""
        var = self.cluster.var
        networks = var["minio_server_networks"], var["minio_admin_networks"]
        return plan.firewall(
            self.cluster.addresses, self.services, var["minio_lb_address"], *networks
        )

    def networks(self, hosts: list[str]) -> dict[str, list[str]]:
        """The addresses of these hosts, by nftables' family."""
        return by_family(flat(self.cluster.addresses[host] for host in hosts))

    @cached_property
    def _rule_set(self) -> tuple[str, str]:
        """The rules, and a name with their checksum."""
        rules, unit = map(self.cluster.template, ("firewall.nft.j2", "firewall.service.j2"))
        return rules, f"rules_{hashlib.sha1((rules + unit).encode()).hexdigest()}"

    @property
    def firewall_text(self) -> str:
        """The name of an empty chain shows later runs which rules the kernel has loaded."""
        rules, name = self._rule_set
        return f"{rules}table inet oracle1_minio {{ chain {name} {{ }}; }}\n"

    def vpn_hosts(self, secrets: list[str]) -> list[dict[str, str]]:
        return vpn_hosts(
            self.cluster.hosts, self.cluster.inventory, secrets, self.cluster.addresses
        )

    @property
    def record(self) -> Data:
        """The cluster's hosts, so that a later run finds those that have left the inventory."""
        cluster = self.cluster
        name = cluster.var["minio_cluster_name"]
        return members.record(
            cluster.own.run, cluster.inventory, cluster.host, name, cluster.addresses, cluster.left
        )

    @property
    def due(self) -> list[str]:
        """The task files of the role minio_host that have something to change."""
        var, own = self.cluster.var, self.cluster.own
        state = own.needed("state")
        desired = {
            "services": self.services,
            "record_outdated": bool(own.member) and own.member["record"] != self.record,
            "bundle": var["minio_packages"],
            "os_family": own.system["os_family"],
            "check_mode": var["ansible_check_mode"],
            "vpn": var.flag("minio_vpn"),
            "firewall": "" if var["minio_firewall"] == "none" else self._rule_set[1],
        }
        return plan.due_tasks(state, desired)

    @property
    def certificate_names(self) -> list[str]:
        cluster, var, host = self.cluster, self.cluster.var, self.cluster.host
        names = [host, var["inventory_hostname_short"], var.optional("ansible_host", host)]
        return subject_alt_names(
            [*names, cluster.peer(host), cluster.entry(host), "localhost", "127.0.0.1"],
            client_addresses(cluster.own.system),
            is_server=cluster.is_server,
            is_balancer=cluster.is_balancer,
            shared_name=var["minio_tls_shared_name"],
            vip=var["minio_lb_address"],
            domain=var["minio_domain"],
            extra=var["minio_tls_extra_names"],
        )

    @property
    def watched(self) -> dict[str, Data]:
        """The servers that the watchdog probes."""
        cluster = self.cluster
        ports = {
            "port": cluster.var.number("minio_server_api_port"),
            "vote_port": cluster.var.number("minio_watchdog_vote_port"),
        }
        return {host: {"address": cluster.peer(host), **ports} for host in cluster.servers}
