# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of the role minio_lb."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from ansible.module_utils.common.yaml import yaml_load

from .._network import lb_layout
from .._server import releases
from .cluster import Cluster, flat
from .files import Reads, Unit
from .release import Release
from .variables import Data

UNITS = "/etc/systemd/system"
VIP_UNITS = ("minio-lb-watch.service", "minio-lb-address.service", "minio-lb-clients.service")


@dataclass
class Balancer:
    cluster: Cluster
    release: Release

    @property
    def has_vip(self) -> bool:
        return bool(self.cluster.var["minio_lb_address"])

    @property
    def has_public_names(self) -> bool:
        return bool(self.cluster.var["minio_lb_acme_names"])

    @property
    def has_selinux(self) -> bool:
        return (self.cluster.own.system.get("selinux") or {}).get("status") == "enabled"

    @property
    def fears_needrestart(self) -> bool:
        """needrestart comes with Ubuntu, and can be installed on Debian at any time."""
        return self.has_vip and self.cluster.own.system["os_family"] == "Debian"

    @property
    def is_unusable(self) -> bool:
        """Whether no node would get requests, or the VIP lacks an address or an interface."""
        nodes, drained = set(self.cluster.nodes), set(self.cluster.var["minio_lb_drained"])
        return not drained < nodes or (self.has_vip and "" in flat(self.vrrp.values()))

    @cached_property
    def layout(self) -> Data:
        cluster = self.cluster
        drained = cluster.var["minio_lb_drained"]
        return lb_layout.layout(cluster.nodes, cluster.inventory, drained, cluster.addresses)

    @property
    def balancer_addresses(self) -> list[str]:
        cluster = self.cluster
        found = lb_layout.layout(cluster.balancers, cluster.inventory, ips=cluster.addresses)
        return list(found["addresses"].values())

    @cached_property
    def vrrp(self) -> Data:
        cluster = self.cluster
        return lb_layout.vrrp(
            cluster.host,
            cluster.balancers,
            cluster.inventory,
            cluster.addresses,
            cluster.var["minio_lb_address"],
            cluster.var["minio_lb_interface"],
        )

    @cached_property
    def listens(self) -> list[str]:
        """nginx's addresses. They include 127.0.0.1, for the requests of the roles."""
        given = self.cluster.var["minio_lb_listen_addresses"]
        return given if {"0.0.0.0", "127.0.0.1"} & set(given) else [*given, "127.0.0.1"]

    @property
    def domains(self) -> list[str]:
        """The base domains of virtual-host style requests."""
        names = self.cluster.settings.get("MINIO_DOMAIN") or self.cluster.var["minio_domain"] or ""
        return [name for name in names.split(",") if name]

    @property
    def open_files(self) -> int:
        """Every client connection also needs a connection to a node."""
        return 2 * self.cluster.var.number("minio_lb_worker_connections") + 384

    @property
    def _counted(self) -> list[str]:
        """A node that is down does not count: it can only rejoin with the release of the others."""
        nodes = self.cluster.nodes
        return [node for node in nodes if node not in self.cluster.down] or nodes

    @property
    def unchecked(self) -> list[str]:
        """The nodes whose release preflight has not read, for example because of --limit."""
        return [node for node in self._counted if not self.cluster.on(node).preflight]

    @cached_property
    def _releases(self) -> set[str]:
        """The release to install, and those of the nodes. An unknown one is ""."""
        found, paths = {self.release.name}, self.cluster.own.binary_paths
        for node in self._counted:
            seen = self.cluster.on(node)
            found |= releases.of_node(seen.process, seen.preflight, paths.get(node, []))
        return found

    def _needed(self, rules: Sequence[Data]) -> list[Data]:
        return releases.rules(rules, self.release.entries, self._releases)

    @property
    def rules(self) -> list[Data]:
        """The exploit-blocking rules that one of these releases needs."""
        return self._needed(
            yaml_load(self.cluster.role_file("files", self.cluster.var["__minio_lb_rules_file"]))
        )

    @property
    def ignores_client_abort(self) -> bool:
        """Whether a cancelled write can destroy the object that it overwrites (DATA-1)."""
        return bool(self._needed([{"closes": ["DATA-1"]}]))

    @property
    def settings(self) -> Data:
        """What the module lb_drain and minio_lb_disk.py read on the load balancer."""
        var = self.cluster.var
        return {
            "directory": var["__minio_lb_drained_dir"],
            "port": var.number("minio_server_api_port"),
            "addresses": self.layout["addresses"],
            "groups": [group["drained"] for group in self.layout["groups"][1:]],
            "hold": "minio-lb-hold.service",
            "stopped": var["__minio_lb_stopped_mark"],
            "logs": [
                log for log in (var["minio_lb_access_log"], "/var/log/nginx/error.log") if log
            ],
            "log_mib": var.number("minio_lb_log_mib"),
            "disk_full": var["__minio_lb_disk_full_mark"],
        }

    @property
    def packages(self) -> list[str]:
        return [
            "nginx",
            *(["keepalived", "nftables"] if self.has_vip else []),
            *(["certbot"] if self.has_public_names else []),
        ]

    @property
    def units(self) -> list[Unit]:
        """Each unit with the files that it reads, and the file that it touches when it has."""
        var = self.cluster.var
        config = ["/etc/nginx/nginx.conf"]
        if self.cluster.tls:
            config += [var["minio_lb_certificate"], var["minio_lb_certificate_key"]]
            config += [self.cluster.ca_file]
        nginx: list[Reads] = [
            {"files": config, "stamp": var["__minio_lb_stamp"], "state": "reloaded"},
            {"files": [f"{UNITS}/nginx.service.d/minio_lb.conf"]},
            {
                "files": [f"{UNITS}/minio-lb.socket"],
                "stamp": var["__minio_lb_listening_stamp"],
                "unit": "minio-lb.socket",
            },
        ]
        return [
            {"name": "nginx.service", "reads": nginx},
            {"name": "minio-lb-disk.timer"},
            {
                "name": "minio-lb-acme.timer",
                "state": "started" if self.has_public_names else "stopped",
            },
            *(self.vip_units if self.has_vip else _stopped(*VIP_UNITS)),
        ]

    @property
    def stale(self) -> list[Data]:
        """The units that run with outdated files, for the handlers."""
        return self.cluster.own.stale_balancer_units

    @property
    def vip_units(self) -> list[Unit]:
        watch, address, clients = VIP_UNITS
        keepalived: Reads = {
            "files": ["/etc/keepalived/minio_lb.conf"],
            "stamp": self.cluster.var["__minio_lb_address_stamp"],
            "state": "reloaded",
        }
        code = [f"/usr/local/lib/minio-lb-watch/{name}.py" for name in ("minio_lb_watch", "vrrp")]
        return [
            {"name": address, "reads": [keepalived]},
            {
                "name": clients,
                "reads": [{"files": ["/usr/local/lib/minio_lb_clients.py", f"{UNITS}/{clients}"]}],
            },
            {"name": watch, "reads": [{"files": [*code, f"{UNITS}/{watch}"]}]},
        ]

    @property
    def stopped_units(self) -> list[Unit]:
        """nginx stops with its socket."""
        return _stopped(*VIP_UNITS, "minio-lb.socket", "minio-lb-disk.timer", "minio-lb-acme.timer")

    @property
    def nodes_without_proxies(self) -> list[str]:
        """The nodes to which the role minio_server has not named the trusted proxies."""
        up = (node for node in self.cluster.servers if node not in self.cluster.down)
        return [node for node in up if not self.cluster.on(node).has_server_files]


def _stopped(*names: str) -> list[Unit]:
    return [{"name": name, "state": "stopped"} for name in names]
