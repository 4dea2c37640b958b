# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the controller: its Python libraries, and its way to the cluster's API."""

from __future__ import annotations

import importlib.util
import ipaddress
import shlex
import sys
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._facts.system import outside

from .model import Check, Cluster, Facts, Findings

REQUIREMENTS = Path(__file__).resolve().parents[3] / "requirements.txt"
_TUNNEL = 'set minio_api_proxy_command (docs/hosts.md, "If you reach the hosts by SSH only")'


def check_libraries(cluster: Cluster, found: Findings) -> None:
    controller = cluster.options["controller"]
    missing = {controller["python"]: controller["library_error"]} if controller else {}
    # Filters run in Ansible's own Python, which need not be that of the modules.
    if cluster.groups.get("minio_monitoring") and not importlib.util.find_spec("bcrypt"):
        missing[sys.executable] = missing.get(sys.executable) or "No module named 'bcrypt'"
    for python, error in missing.items():
        if error:
            install = shlex.join([python, "-m", "pip", "install", "-r", str(REQUIREMENTS)])
            _blocking(cluster, found).append(
                f"the controller's Python {python} lacks a library ({error}); run: {install}"
            )


def check_way_to_endpoint(cluster: Cluster, found: Findings) -> None:
    """Check that the controller can connect to an endpoint, even if nothing listens there yet."""
    controller = cluster.options["controller"]
    ways = controller["endpoints"] if controller else []
    routed = [way for way in ways if not way["error"]]
    if ways and not routed:
        _blocking(cluster, found).append(
            f"the controller cannot connect to {ways[0]['place']} ({ways[0]['error']}), where it "
            "would use the cluster's API; set minio_api_endpoint, or minio_address of each host, "
            f"to an address that the controller can reach, or {_TUNNEL}"
        )
    if not routed or any(way["answers"] for way in routed):
        return
    tried, entries = routed, _entry_hosts(cluster)
    if any(way["address"] == cluster.options["shared_address"] for way in routed):
        # Before the installation no host has the VIP, but the way to its subnet is the same.
        tried = controller["neighbours"]
    if not tried or any(way["answers"] for way in tried):
        return
    # site.yml opens these firewalls, and another load balancer may wait for its first backend.
    is_certain = any(_is_ours(cluster, way) for way in routed) and entries
    if any(facts["firewalld"] or facts["ufw_enabled"] for facts in entries.values()):
        is_certain = False
    (_blocking(cluster, found) if is_certain else found.warnings).append(
        f"the controller needs the cluster's API at {routed[0]['place']}, but its connections to "
        f"{join(way['place'] for way in tried)} get no response; allow them in the network's "
        f"routes and firewalls, or {_TUNNEL}"
    )


def check_admin_networks(cluster: Cluster, found: Findings) -> None:
    for name, facts in _entry_hosts(cluster).items():
        if refused := _refused_source(cluster, facts):
            found.problems.append(
                f"{name} would reject admin API requests from the controller ({refused}); add the "
                "controller's network to minio_admin_networks, or set minio_api_proxy_command"
            )


def _refused_source(cluster: Cluster, facts: Facts) -> str:
    """The controller's address as a host's nginx would see it, if that address is not allowed."""
    controller = cluster.options["controller"]
    ways = [way for way in controller.get("endpoints", []) if way["source"]]
    ways = [way for way in ways if way["address"] in facts["addresses"]] or [
        way for way in ways if _is_ours(cluster, way) and not _owners(cluster, way)
    ]
    # Behind NAT or a jump host, the source of the SSH connection is the best guess.
    is_direct = facts.get("ssh_client") in controller.get("own", [])
    if not (ways and is_direct and facts["admin_networks"] and cluster.groups.get("minio_lb")):
        return str(facts["refused_client"])
    source = ways[0]["source"]
    if ipaddress.ip_address(source).is_loopback:
        return ""
    return outside(source, facts["admin_networks"])


def _owners(cluster: Cluster, way: Facts) -> list[str]:
    """The hosts whose own address an endpoint is. The VIP is nobody's."""
    if way["address"] == cluster.options["shared_address"]:
        return []
    return [name for name, facts in cluster.hosts.items() if way["address"] in facts["addresses"]]


def _is_ours(cluster: Cluster, way: Facts) -> bool:
    """Whether an endpoint is a host of the cluster or the VIP, rather than the user's proxy."""
    known = [*cluster.options["entries"], cluster.options["shared_address"]]
    return way["host"] in known or way["address"] in known or bool(_owners(cluster, way))


def _entry_hosts(cluster: Cluster) -> dict[str, Facts]:
    names = cluster.groups.get("minio_lb") or cluster.groups["minio_server"]
    return {name: facts for name, facts in cluster.hosts.items() if name in names}


def _blocking(cluster: Cluster, found: Findings) -> list[str]:
    """A playbook such as restart.yml works without the API, so it only warns."""
    return found.problems if cluster.options["uses_api"] else found.warnings


CHECKS: tuple[Check, ...] = (check_libraries, check_way_to_endpoint, check_admin_networks)
