# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decisions of the role minio_prometheus: scrape targets, packages and units of a host. No I/O."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import Any

from .._network.addresses import host_addresses, local_address, peer_address, peer_ip, url

Data = Mapping[str, Any]

UNITS_DIR = "/etc/systemd/system"
DATA_DIR = "/var/lib/prometheus"
TIMER = "oracle1-minio-collect.timer"
SERVICES = ("prometheus", "prometheus-alertmanager", "prometheus-node-exporter")
LOOPBACK = "127.0.0.1"


def targets(
    host: str,
    hostvars: Mapping[str, Data],
    servers: Sequence[str],
    balancers: Sequence[str],
    monitors: Sequence[str],
    ips: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """The addresses that the Prometheus on `host` scrapes, and those of all Prometheus hosts.

    addresses: the address of every host, by name.
    cluster_hosts: where cluster-wide metrics are scraped. That is one load balancer, preferably
    `host`. Without a load balancer it is every node, and the rules deduplicate the series.
    scraper_ips: the addresses that the monitors connect from. IPAddressAllow= takes no names.
    monitor_ips: one IP address of each monitor, by name, or "".

    `ips`: the result of `host_addresses`.
    """
    ips = ips or host_addresses(monitors, hostvars, [])
    monitor_ips = {name: peer_ip(hostvars[name], ips[name]) for name in monitors}
    in_vpn = peer_address(hostvars[host]) != peer_address(hostvars[host], True)
    addresses = {name: peer_address(hostvars[name]) for name in (*servers, *balancers, *monitors)}
    return {
        "addresses": addresses,
        "cluster_hosts": [host] if host in balancers else list(balancers[:1] or servers),
        "scraper_ips": [
            one for name in monitors for one in ([monitor_ips[name]] if in_vpn else ips[name])
        ],
        "monitor_ips": monitor_ips,
    }


def plan(
    facts: Data,
    is_monitor: bool,
    packages: Data,
    archives: Sequence[Data],
    paths: Data,
) -> dict[str, Any]:
    """List the monitoring packages or archives to install on a host, and the units to run.

    `packages`: package names by OS family, then by "monitor" (monitoring hosts) or "host" (all
    hosts). An OS family that is not listed installs `archives` instead.
    `paths`: config, rules, stamps, versions.

    Returns packages, archives, units (for the module `host`) and secrets_inside: whether
    Alertmanager is too old to read all of its secrets from files.
    """
    parts = ("monitor", "host") if is_monitor else ("host",)
    packaged = facts["os_family"] in packages
    by_part = packages[facts["os_family"]] if packaged else {}
    # When installing from archives, restart the services if the `versions` file changes, because
    # new binaries were then unpacked.
    binaries = [] if packaged else [paths["versions"]]

    def unit(name: str, *reloaded_for: str) -> dict[str, Any]:
        drop_in, stamp = f"{UNITS_DIR}/{name}.service.d", f"{paths['stamps']}/{name}"
        reads: list[dict[str, Any]] = [
            {"files": [f"{drop_in}/oracle1_minio.conf", *binaries], "stamp": f"{stamp}.started"}
        ]
        if reloaded_for:
            reads.append(
                {"files": list(reloaded_for), "stamp": f"{stamp}.loaded", "state": "reloaded"}
            )
        return {"name": f"{name}.service", "reads": reads}

    units = [{"name": TIMER}, unit("prometheus-node-exporter")]
    if is_monitor:
        units += [
            unit("prometheus", f"{paths['config']}/prometheus.yml", paths["rules"]),
            unit("prometheus-alertmanager", f"{paths['config']}/alertmanager.yml"),
        ]
    return {
        "packages": [name for part in parts for name in by_part.get(part, [])],
        "archives": [] if packaged else [one for one in archives if one["part"] in parts],
        "units": units,
        "secrets_inside": packaged and _has_alertmanager_0_23(facts),
    }


def _has_alertmanager_0_23(facts: Data) -> bool:
    if facts["distribution"] != "Ubuntu":
        return False
    return [int(part) for part in re.findall(r"\d+", str(facts["distribution_version"]))] < [22, 10]


def collector(inputs: Data) -> dict[str, Any]:
    """Build the configuration of the metrics script roles/minio_prometheus/files/collect.py.

    That script's docstring describes the keys.
    `inputs`: is_server, is_balancer, is_monitor, tls, servers, addresses (by name), ca_file,
    server_name, health_path, healer_dir, ports (minio, balancer, prometheus, nginx_status),
    listen (the listen addresses of minio and prometheus), acme_file, vip and timed (or empty).
    """
    server, balancer, tls = inputs["is_server"], inputs["is_balancer"], inputs["tls"]
    ports, scheme = inputs["ports"], "https" if tls else "http"
    runs = {"minio": server, "balancer": balancer, "prometheus": inputs["is_monitor"]}
    public = {"public": inputs["acme_file"]} if balancer and inputs.get("acme_file") else {}
    local = {name: local_address(inputs.get("listen", {}).get(name)) for name in runs}
    vip = inputs.get("vip") if balancer else ""
    return {
        **({"vip": f"{vip}:{ports['balancer']}", "vrrp": True} if vip else {}),
        **({"timed": inputs["timed"]} if server and inputs.get("timed") else {}),
        "served": {name: f"{local[name]}:{ports[name]}" for name in runs if runs[name] and tls},
        "files": {"ca": inputs["ca_file"], **public} if tls else {},
        "upstreams": {
            node: url(inputs["addresses"][node], scheme, ports["minio"]) + "/minio/health/live"
            for node in (inputs["servers"] if balancer else [])
        },
        "health": (
            f"{url(LOOPBACK, scheme, ports['balancer'])}{inputs['health_path']}" if balancer else ""
        ),
        "nginx": url(LOOPBACK, "http", ports["nginx_status"]) + "/status" if balancer else "",
        "minio": url(local["minio"], scheme, ports["minio"]) + "/" if server else "",
        "ca_file": inputs["ca_file"] if tls else "",
        "server_name": inputs["server_name"],
        "unit": "minio.service" if server else "",
        "healer": f"{inputs['healer_dir']}/status.json" if server else "",
    }


def removal(programs: Data, os_family: str, packages: Data, paths: Sequence[str]) -> dict[str, Any]:
    """Plan uninstalling the monitoring stack: units to stop, and packages and files to remove.

    `programs`: as the module `host_facts` returns them. A service that was installed before this
    collection keeps its package, and then the data directory stays too.
    `paths`: the role's own files and directories.
    """
    kept = {name for name in SERVICES if programs.get(name, {}).get("before")}
    by_part = packages.get(os_family, {})
    # Services to stop explicitly: only those installed from tarballs. A service from an OS package
    # stops when its package is removed.
    services = [] if os_family in packages else [f"{name}.service" for name in SERVICES]
    unit_files = [f"{UNITS_DIR}/{name}.service{end}" for name in SERVICES for end in (".d", "")]
    removed = [*([] if kept else [DATA_DIR]), *paths, *unit_files]
    return {
        "units": [{"name": name, "state": "stopped"} for name in (TIMER, *services)],
        "packages": [name for names in by_part.values() for name in names if name not in kept],
        "files": [{"path": path, "state": "absent"} for path in removed],
    }
