# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What verify.yml and status.yml ask of each host, and the answers of all."""

from __future__ import annotations

from dataclasses import dataclass
from urllib.parse import urlsplit

from ansible import context

from .._network.addresses import url
from .cluster import Cluster
from .variables import Data
lazy from .._output.changes import Changes
lazy from .._output.failures import command
lazy from .._output.summary import markdown

# The checks of verify.yml that only warn in a run that has not set up their part.
CHECKS = {"monitoring": "monitoring", "VIP failover": "balancer", "public names": "public names"}


@dataclass
class Report:
    cluster: Cluster

    @property
    def probe_url(self) -> str:
        """MinIO's health check on a node, and nginx's on any other host."""
        cluster, var = self.cluster, self.cluster.var
        if cluster.is_server:
            return f"{cluster.node_url(cluster.host)}/minio/health/cluster"
        return url("127.0.0.1", cluster.scheme, var["minio_lb_port"]) + var["minio_lb_health_path"]

    def _among(self, hosts: list[str]) -> list[str]:
        return [host for host in self.cluster.selected if host in hosts]

    @property
    def probed(self) -> list[str]:
        """The hosts with a health check: all but those that only monitor."""
        cluster = self.cluster
        silent = set(cluster.monitors) - {*cluster.servers, *cluster.balancers}
        return [host for host in cluster.selected if host not in silent]

    @property
    def units(self) -> list[str]:
        """The units that this host must run. MinIO itself has the check `health`."""
        cluster, var = self.cluster, self.cluster.var
        heals = cluster.is_server and var.flag("minio_server_auto_heal", True)
        renews = (
            var["minio_tls_source"] == "private_ca" and var.number("minio_tls_renew_years", 5) > 0
        )
        has_vip = cluster.is_balancer and cluster.vip
        wanted = {
            "minio-healer.service": heals and cluster.topology["drives"] > 1,
            "minio-watchdog.service": var.flag("minio_watchdog_enabled", True),
            "minio-firewall.service": var["minio_firewall"] != "none",
            "minio-renew.timer": renews,
            "nginx.service": cluster.is_balancer,
            "minio-lb-address.service": has_vip,
            "minio-lb-clients.service": has_vip,
            "minio-lb-watch.service": has_vip,
            "minio-lb-disk.timer": cluster.is_balancer,
            "minio-lb-acme.timer": self.acme,
            "prometheus-node-exporter.service": cluster.has_exporters,
            "oracle1-minio-collect.timer": cluster.has_exporters,
        }
        return [name for name, is_wanted in wanted.items() if is_wanted]

    @property
    def acme(self) -> Data:
        var = self.cluster.var
        if not (self.cluster.is_balancer and var["minio_lb_acme_names"]):
            return {}
        return {
            "names": var["minio_lb_acme_names"],
            "port": var.number("minio_lb_port"),
            "directory": var["__minio_lb_acme_dir"],
        }

    @property
    def all_serve(self) -> bool:
        cluster = self.cluster
        probes = (cluster.on(host).verify_probe for host in self._among(cluster.servers))
        return not cluster.down and all(probe.get("ok") for probe in probes)

    @property
    def verify_probes(self) -> dict[str, Data]:
        return {host: self.cluster.on(host).verify_probe for host in self.probed}

    @property
    def status_probes(self) -> dict[str, Data]:
        return {host: self.cluster.on(host).status_probe for host in self.probed}

    @property
    def scrape_targets(self) -> dict[str, Data]:
        monitors = self._among(self.cluster.monitors)
        return {host: self.cluster.on(host).scrape_targets for host in monitors}

    @property
    def repairs(self) -> dict[str, Data]:
        return {
            host: self.cluster.on(host).redundancy for host in self._among(self.cluster.servers)
        }

    @property
    def warn_only(self) -> list[str]:
        """A run that changes the cluster only warns of a part that it has not set up."""
        cluster = self.cluster
        if not (cluster.own.run and cluster.changing_tags):
            return []

        def has_set_up(part: str) -> bool:
            return any(cluster.on(host).has_set_up(part) for host in cluster.selected)

        has_all_tags = (
            "all" in cluster.var["ansible_run_tags"] and not cluster.var["ansible_skip_tags"]
        )
        checks = [check for check, part in CHECKS.items() if not has_set_up(part)]
        return checks if has_all_tags and has_set_up("backup") else [*checks, "services"]

    @property
    def prometheus_url(self) -> str:
        """That of the first monitor, unless only another one has answered."""
        cluster = self.cluster
        if not cluster.monitors:
            return ""
        up = (host for host in cluster.monitors if "ok" in cluster.on(host).status_probe)
        host = next(up, cluster.monitors[0])
        address = (
            cluster.peer(host) if cluster.var["minio_api_proxy_command"] else cluster.entry(host)
        )
        external = cluster.inventory[host].optional("minio_prometheus_external_url") or ""
        base = url(address, cluster.scheme, cluster.var["minio_prometheus_port"])
        return base + urlsplit(external).path.rstrip("/")

    @property
    def _changes(self) -> Changes:
        cluster = self.cluster
        results = {node: cluster.on(node).changes for node in cluster.servers}
        return Changes(cluster.var["minio_diagnose_object"], results)

    @property
    def first_deletions(self) -> list[str]:
        return list(self._changes.deletions.values())

    @property
    def change_lines(self) -> list[str]:
        earlier = [self.cluster.on(node).earlier_changes for node in self.cluster.servers]
        return self._changes.lines(earlier, command("retrieve", context.CLIARGS))

    @property
    def plan(self) -> str:
        return markdown(self.cluster.own.applied["plan"], self.cluster.var["minio_cluster_name"])
