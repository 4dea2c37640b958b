# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of the role minio_prometheus."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TypedDict

from .._host.files import files_in
from .._monitoring import plan, prometheus
from .._monitoring.grafana import prometheus_url
from .._network.addresses import peer_address, url
from .cluster import Cluster
from .variables import Data

CONFIG = "/etc/prometheus"
SECRETS = f"{CONFIG}/secrets"
RULES = f"{CONFIG}/oracle1_minio.rules.yml"


class Service(TypedDict):
    """The input of drop-in.conf.j2."""

    name: str
    binary: str
    arguments: list[str]
    # The writable directory. Without one, the unit has no ProtectSystem=strict.
    writes: str


@dataclass
class Monitoring:
    cluster: Cluster

    @property
    def is_packaged(self) -> bool:
        return (
            self.cluster.own.system["os_family"] in self.cluster.var["__minio_prometheus_packages"]
        )

    @property
    def only_exports(self) -> bool:
        """Whether this host needs only the packaged exporter, and a monitor checks the rest."""
        cluster = self.cluster
        return self.is_packaged and bool(cluster.monitors) and not cluster.is_monitor

    @property
    def bin(self) -> str:
        return "/usr/bin" if self.is_packaged else "/usr/local/lib/oracle1-minio/bin"

    @cached_property
    def plan(self) -> Data:
        """The packages or archives, and the units."""
        var = self.cluster.var
        paths = {
            "config": CONFIG,
            "rules": RULES,
            "stamps": var["__minio_prometheus_stamps"],
            "versions": var["__minio_prometheus_versions"],
        }
        return plan.plan(
            self.cluster.own.system,
            self.cluster.is_monitor,
            var["__minio_prometheus_packages"],
            [] if self.is_packaged else var["__minio_prometheus_archives"],
            paths,
        )

    @property
    def has_secrets_inside(self) -> bool:
        """Whether Alertmanager is too old to read all secrets from files (on Ubuntu 22.04)."""
        return self.plan["secrets_inside"]

    @cached_property
    def targets(self) -> Data:
        cluster = self.cluster
        groups = cluster.servers, cluster.balancers, cluster.monitors
        return plan.targets(cluster.host, cluster.inventory, *groups, cluster.addresses)

    def link(self, port: int | str) -> str:
        """The URL in notifications.

        A browser may not resolve a short inventory name, so prefer the IP address in ansible_host,
        unless the user's own certificate may lack it.
        """
        cluster, host = self.cluster, self.cluster.host
        if "." not in host and cluster.var["minio_tls_source"] != "files":
            ssh = cluster.var.optional("ansible_host", "")
            host = peer_address({"inventory_hostname": host, "ansible_host": ssh})
        return url(host, cluster.scheme, port)

    def local_url(self, service: str = "prometheus", host: str = "", verified: bool = True) -> str:
        """The URL at which a monitor reaches its own Prometheus or Alertmanager.

        Other roles ask, too, so this role's defaults may be missing. Unless the certificate is
        `verified`, the URL need not have a name that a user's certificate covers.
        """
        cluster = self.cluster
        its = cluster.inventory[host] if host else cluster.var
        prefix = {
            "prometheus": "minio_prometheus",
            "alertmanager": "minio_prometheus_alertmanager",
        }[service]
        return prometheus_url(
            cluster.inventory[host or cluster.host],
            cluster.var["minio_tls_source"] if verified or not cluster.tls else "private_ca",
            its.optional("minio_prometheus_listen_address", ""),
            cluster.var[f"{prefix}_port"],
            its.optional(f"{prefix}_external_url", ""),
        )

    @cached_property
    def _inputs(self) -> Data:
        cluster, var = self.cluster, self.cluster.var
        return {
            "host": cluster.host,
            "listen_address": var["minio_prometheus_listen_address"],
            "external_urls": {
                "prometheus": var["minio_prometheus_external_url"],
                "alertmanager": var["minio_prometheus_alertmanager_external_url"],
            },
            "cluster": var["minio_cluster_name"],
            "pace": var["minio_prometheus_pace"],
            "interval": var["minio_prometheus_interval"],
            "servers": cluster.servers,
            "monitors": cluster.monitors,
            "addresses": self.targets["addresses"],
            "cluster_hosts": self.targets["cluster_hosts"],
            "monitor_ips": self.targets["monitor_ips"],
            "ports": {
                "minio": var["minio_server_api_port"],
                "cluster": cluster.entry_port,
                "node": var["minio_prometheus_node_port"],
                "prometheus": var["minio_prometheus_port"],
                "alertmanager": var["minio_prometheus_alertmanager_port"],
                "gossip": var["__minio_gossip_port"],
            },
            "tls": cluster.tls,
            "ca_file": cluster.ca_file,
            "server_name": var["minio_tls_shared_name"],
            "token_file": var["__minio_prometheus_token_file"],
            "web_tls": cluster.tls,
            "web_user": var["minio_prometheus_web_user"],
            "web_password_file": var["__minio_prometheus_web_password_file"],
            "buckets": var["minio_prometheus_buckets"],
            "remote_write": var["minio_prometheus_remote_write"],
            "rule_files": [RULES, *var["minio_prometheus_extra_rule_files"]],
            "extra_scrape_configs": var["minio_prometheus_extra_scrape_configs"],
        }

    @property
    def config(self) -> Data:
        return prometheus.config(self._inputs)

    @property
    def scrape_config(self) -> Data:
        """The jobs for a Prometheus that the user runs."""
        return prometheus.config(self._inputs, external=True)

    @cached_property
    def alertmanager(self) -> Data:
        """Its `config`, and the `secrets` that it reads from files."""
        names = "receivers routes heartbeat pace group_wait group_interval repeat_interval".split()
        given = {name: self.cluster.var[f"minio_prometheus_{name}"] for name in names}
        return prometheus.alertmanager(
            {**given, "secrets_dir": SECRETS, "secrets_inside": self.has_secrets_inside}
        )

    @property
    def secret_files(self) -> list[dict[str, str]]:
        password = self.cluster.var["minio_prometheus_web_password"]
        texts = {"web-password": password, **self.alertmanager["secrets"]}
        return files_in(texts, SECRETS, "secret", "0640")

    @property
    def web_config(self) -> Data:
        var = self.cluster.var
        users = {
            "basic_auth_users": {
                var["minio_prometheus_web_user"]: var["__minio_prometheus_web_hash"]
            }
        }
        folder = var["minio_tls_dir"]
        tls = {"cert_file": f"{folder}/public.crt", "key_file": f"{folder}/private.key"}
        return {**users, "tls_server_config": tls} if self.cluster.tls else users

    @property
    def collector(self) -> Data:
        """The configuration of files/collect.py."""
        cluster, var = self.cluster, self.cluster.var
        public = f"{var['__minio_lb_acme_dir']}/public.crt"
        return plan.collector(
            {
                "listen": {
                    "minio": var.optional("minio_server_listen_address", ""),
                    "prometheus": var["minio_prometheus_listen_address"],
                },
                "is_server": cluster.is_server,
                "is_balancer": cluster.is_balancer,
                "is_monitor": cluster.is_monitor,
                "tls": cluster.tls,
                "servers": cluster.servers,
                "addresses": self.targets["addresses"],
                "ca_file": cluster.ca_file,
                "server_name": var["minio_tls_shared_name"],
                "acme_file": public if var["minio_lb_acme_names"] else "",
                "health_path": var["minio_lb_health_path"],
                "vip": var["minio_lb_address"],
                "timed": cluster.timed,
                "healer_dir": var["__minio_healer_state_dir"],
                "ports": {
                    "minio": var["minio_server_api_port"],
                    "balancer": var["minio_lb_port"],
                    "prometheus": var["minio_prometheus_port"],
                    "nginx_status": var["__minio_lb_status_port"],
                },
            }
        )

    def _web(self, prefix: str) -> list[str]:
        var = self.cluster.var
        listen = var["minio_prometheus_listen_address"] or ""
        return [
            f"--web.config.file={CONFIG}/web.yml",
            f"--web.listen-address={listen}:{var[f'{prefix}_port']}",
            f"--web.external-url={var[f'{prefix}_external_url'] or ''}",
        ]

    @property
    def prometheus_service(self) -> Service:
        var = self.cluster.var
        size = var["minio_prometheus_retention_size"]
        return {
            "name": "prometheus",
            "binary": "prometheus",
            "arguments": [
                f"--config.file={CONFIG}/prometheus.yml",
                *self._web("minio_prometheus"),
                f"--web.user-assets={CONFIG}/oracle1_minio_assets",
                "--storage.tsdb.path=/var/lib/prometheus/metrics2",
                f"--storage.tsdb.retention.time={var['minio_prometheus_retention_time']}",
                *([f"--storage.tsdb.retention.size={size}"] if size else []),
            ],
            "writes": "/var/lib/prometheus",
        }

    @property
    def alertmanager_service(self) -> Service:
        return {
            "name": "prometheus-alertmanager",
            "binary": "prometheus-alertmanager" if self.is_packaged else "alertmanager",
            "arguments": [
                f"--config.file={CONFIG}/alertmanager.yml",
                *self._web("minio_prometheus_alertmanager"),
                "--storage.path=/var/lib/prometheus/alertmanager",
                *prometheus.gossip(self._inputs),
            ],
            "writes": "/var/lib/prometheus",
        }

    @property
    def exporter_service(self) -> Service:
        var = self.cluster.var
        return {
            "name": "prometheus-node-exporter",
            "binary": "prometheus-node-exporter" if self.is_packaged else "node_exporter",
            "arguments": [
                f"--web.listen-address=:{var['minio_prometheus_node_port']}",
                f"--collector.textfile.directory={var['__minio_prometheus_textfiles']}",
                # Debian enables it. It takes most of the scrape's time, and nothing uses it.
                "--no-collector.systemd",
            ],
            # With ProtectSystem=strict, it would report every file system as read-only.
            "writes": "",
        }
