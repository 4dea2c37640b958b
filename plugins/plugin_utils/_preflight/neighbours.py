# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What others have on the hosts that the cluster would take: programs, ports and an
address. No I/O.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._facts.vip import OURS

Facts = Mapping[str, Any]

# The units that serve on a host of each group. systemd keeps the load balancer's ports.
UNITS = {
    "minio_server": ("minio.service", "minio-watchdog.service"),
    "minio_lb": ("nginx.service", "minio-lb.socket", "minio-lb-hold.service"),
    "minio_monitoring": (
        "prometheus.service",
        "prometheus-alertmanager.service",
        "grafana-server.service",
    ),
}
EXPORTER = "prometheus-node-exporter"
ANOTHER_MONITOR = "name another host in the group minio_monitoring, or none"
# What a host has that is not ours, and the way out.
REMEDIES = {
    "minio": (
        "a MinIO that others installed",
        "docs/migrate.md shows how to take it over with its data and settings. If nobody needs "
        "it, remove these files",
    ),
    "nginx": (
        "an nginx with other sites",
        "take the host out of the group minio_lb, or move these sites to another host",
    ),
    "prometheus": ("another Prometheus", ANOTHER_MONITOR),
    "prometheus-alertmanager": ("another Alertmanager", ANOTHER_MONITOR),
    EXPORTER: (
        "another node exporter",
        "remove its package; ours has the same metrics, and minio_server_networks says who may "
        "read them",
    ),
    "grafana-server": (
        "another Grafana",
        "set minio_grafana_install: false to give it only data source and dashboards, or "
        + ANOTHER_MONITOR,
    ),
}


def judge(name: str, facts: Facts, groups: Mapping[str, Sequence[str]], wanted: Facts) -> list[str]:
    """Why the cluster cannot be installed beside what is on the host, each with the way out.

    `wanted`: `ports` by the variables that say them, whether the MinIO that is there is `adopted`,
    and whether `grafana` is to be installed.
    """
    units = [unit for group in UNITS if name in (groups.get(group) or []) for unit in UNITS[group]]
    if groups.get("minio_monitoring"):
        units.append(f"{EXPORTER}.service")
    taken = {
        program
        for program, found in facts["programs"].items()
        if f"{program}.service" in units
        and found["used"]
        and not (program == "minio" and wanted["adopted"])
        and not (program == "grafana-server" and not wanted["grafana"])
    }
    problems = [
        f"{name} has {what} ({join(facts['programs'][program]['used'])}); {way}"
        for program, (what, way) in REMEDIES.items()
        if program in taken
    ]
    variables = {int(port): variable for variable, port in wanted["ports"].items()}
    foreign = {
        listener["port"]: listener
        for listener in facts["ports"]
        # What is told already need not be told again.
        if listener["unit"] not in units
    }
    for port, listener in foreign.items():
        variable = variables.get(port)
        problems.append(
            f"{name}: port {port} is taken by {_owner(listener)}; stop it or choose another port"
            + (f" ({variable})" if variable else "")
        )
    return problems


def judge_ways(known: Mapping[str, Facts], node_at: Mapping[str, str]) -> list[str]:
    """Which ports of which nodes a firewall closes that our roles do not open.

    `node_at`: nodes by the address at which others reach them.
    """
    closed: dict[str, dict[str, set[str]]] = {}
    for name, facts in known.items():
        for place in facts["silent"]:
            address, port = place.split()
            node = known[node_at[address]]
            if not node["firewalld"] and node["ufw"] is None:
                ways = closed.setdefault(node_at[address], {"ports": set(), "from": set()})
                ways["ports"].add(port)
                ways["from"].add(name)
    return [
        f"{node} does not answer {join(sorted(ways['from']))} on port "
        f"{join(sorted(ways['ports']))}: a firewall on the host or in the network drops such "
        "requests; let the cluster's hosts through (docs/firewall.md has the ports)"
        for node, ways in closed.items()
    ]


def judge_address(
    known: Mapping[str, Facts], balancers: Sequence[str], address: str, router_id: int
) -> list[str]:
    """Who else has the shared address, or speaks for the load balancers' group of routers."""
    if not address or not set(balancers) <= set(known):
        return []
    problems = [
        f"{name} has a keepalived with virtual_router_id {router_id}; set minio_lb_router_id to a "
        "number that no other group of routers on that network has"
        for name in balancers
        if router_id in known[name]["router_ids"]
    ]
    holders = {known[name]["shared_address"] for name in balancers} - {""}
    if holders and OURS not in holders:
        problems.append(
            f"another machine ({join(sorted(holders))}) has minio_lb_address {address} already; "
            "give an address of the load balancers' network that nobody has"
        )
    return problems


def _owner(listener: Facts) -> str:
    process, unit = listener["process"], listener["unit"]
    if process is None:
        return "a process that cannot be seen (run as root)"
    if process == "docker-proxy":
        return f"a container (docker ps --filter publish={listener['port']})"
    return unit if process == "systemd" and unit else process
