# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host checks for conflicts with software that this collection did not install."""

from __future__ import annotations

from ansible.plugins.filter.core import to_bool

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._facts.ports import UNIT as PORT_PROBE

from .._topology.members import has_exporters
from .model import Check, Cluster, Facts, Findings

# The systemd units that this collection runs, by inventory group. Ports that these units listen on
# are not reported as conflicts.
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
ANOTHER_MONITOR = "put a different host in the group minio_monitoring, or leave the group empty"
# Message texts for a service on a host that this collection did not install: service ->
# (description, fix).
REMEDIES = {
    "minio": (
        "a MinIO server that this collection did not install",
        "to adopt the existing MinIO server with its data and settings, see docs/migrate.md. If "
        "that server is no longer needed, remove the listed files",
    ),
    "nginx": (
        "an nginx that serves other sites",
        "remove the host from the group minio_lb, or move the other nginx sites to another host",
    ),
    "prometheus": ("another Prometheus", ANOTHER_MONITOR),
    "prometheus-alertmanager": ("another Alertmanager", ANOTHER_MONITOR),
    EXPORTER: (
        "another node exporter",
        "remove the package of the other node exporter. This collection's exporter has the same "
        "metrics, and minio_server_networks sets who may scrape them",
    ),
    "grafana-server": (
        "another Grafana",
        "set minio_grafana_install: false to add only the data source and the dashboards to the "
        "existing Grafana, or " + ANOTHER_MONITOR,
    ),
}


def check_foreign_services(cluster: Cluster, found: Findings) -> None:
    """Reject a host whose nginx, Prometheus or similar service was set up for another purpose."""
    allowed = {
        "minio": cluster.options["adopted"],
        "grafana-server": not any(to_bool(one) for one in cluster.options["grafana_install"]),
    }
    for name, facts in cluster.hosts.items():
        units = _units(cluster, name)
        for service, (description, fix) in REMEDIES.items():
            used = facts["programs"].get(service, {}).get("used")
            if used and f"{service}.service" in units and not allowed.get(service):
                found.problems.append(f"{name} has {description} ({join(used)}); {fix}")


def check_ports_in_use(cluster: Cluster, found: Findings) -> None:
    variables = {int(port): variable for variable, port in cluster.options["ports"].items()}
    for name, facts in cluster.hosts.items():
        # An interrupted run leaves the listeners of the port test behind. The next run ends them.
        units = [*_units(cluster, name), PORT_PROBE]
        # The ports that other programs listen on. Skip units that the roles manage: if such a unit
        # was installed by someone else, check_foreign_services reports it.
        foreign = {one["port"]: one for one in facts["ports"] if one["unit"] not in units}
        for port, listener in foreign.items():
            variable = variables.get(port)
            found.problems.append(
                f"{name}: port {port} is taken by {_owner(listener)}; stop it or choose another "
                "port" + (f" ({variable})" if variable else "")
            )


def check_other_mc(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.nodes.items():
        if facts["hidden_client"]:
            found.warnings.append(
                f"{name} has another command named mc, perhaps Midnight Commander. `mc` will run "
                f"the MinIO client; start the other one as {facts['hidden_client']}"
            )


def _units(cluster: Cluster, host: str) -> list[str]:
    """The systemd units that the roles manage on this host."""
    groups = cluster.groups
    units = [unit for group in UNITS if host in (groups.get(group) or []) for unit in UNITS[group]]
    return [*units, f"{EXPORTER}.service"] if has_exporters(groups) else units


def _owner(listener: Facts) -> str:
    process, unit = listener["process"], listener["unit"]
    if process is None:
        return "an unknown process (run as root to see its name)"
    if process == "docker-proxy":
        return f"a container (docker ps --filter publish={listener['port']})"
    return unit if process == "systemd" and unit else process


CHECKS: tuple[Check, ...] = (check_foreign_services, check_ports_in_use, check_other_mc)
