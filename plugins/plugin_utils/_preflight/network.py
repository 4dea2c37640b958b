# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Host checks of the network: firewalls, HTTP proxy, name resolution and the VIP."""

from __future__ import annotations

import difflib
import ipaddress

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join
from ansible_collections.oracle1.minio.plugins.module_utils._common.names import misresolved
from ansible_collections.oracle1.minio.plugins.module_utils._facts.vip import OURS

from .model import Check, Cluster, Findings


def check_recorded_clients(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if cluster.options["firewall"] == "record" and facts["firewall"]["strangers"]:
            found.warnings.append(
                f"minio_firewall is `record`, which blocks nothing; with `enforce`, {name} would "
                f"block: {join(facts['firewall']['strangers'])}. To allow a client, add it to "
                "minio_server_networks or minio_admin_networks"
            )


def check_http_proxy(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.nodes.items():
        if proxied := [one for one in facts["proxied"] if one in cluster.groups["minio_server"]]:
            found.problems.append(
                f"{name}: MinIO would reach {join(proxied)} through the HTTP proxy set "
                "in systemd's environment (systemctl show-environment); add the nodes to "
                "no_proxy there"
            )


def check_hosts_file(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        if facts.get("only_in_block"):
            found.warnings.append(
                f"minio_server_manage_hosts_file is false, but {name} resolves "
                f"{join(facts['only_in_block'])} only through the collection's block of lines in "
                "/etc/hosts; that block is not removed until these names are in DNS"
            )
        nodes = cluster.groups["minio_server"] if name in cluster.nodes else []
        text = "in /etc/hosts, which cloud-init overwrites at each boot (manage_etc_hosts)"
        if lost := [one for one in facts["lost_at_boot"] if one in nodes]:
            _bad_resolution(
                cluster,
                found,
                f"{name} has {join(lost)} {text}; move these names to DNS, or set "
                "minio_server_manage_hosts_file: true",
            )
        if lost := [one for one in facts["lost_at_boot"] if one not in nodes]:
            found.warnings.append(f"{name} has {join(lost)} {text}; move these names to DNS")


def check_name_resolution(cluster: Cluster, found: Findings) -> None:
    """Check that each node's name resolves to that node, and that no two share an address."""
    for name, facts in cluster.nodes.items():
        own = set(facts["addresses"])
        by_address: dict[str, list[str]] = {}
        for peer in facts["peers"]:
            other = peer["name"]
            if other not in cluster.groups["minio_server"]:
                continue
            if peer["error"]:
                if other in cluster.options["down_names"]:
                    found.warnings.append(_gone(name, other))
                elif not cluster.options["manage_hosts_file"]:
                    found.problems.append(
                        f"{name} cannot resolve {other} ({peer['error']}); add it to DNS, or set "
                        "minio_server_manage_hosts_file: true"
                    )
                continue
            addresses = [address for address in peer["addresses"] if not _ip(address).is_loopback]
            if other == name:
                if addresses and not own & set(addresses):
                    routable = sorted(address for address in own if not is_link_local(address))
                    _bad_resolution(
                        cluster,
                        found,
                        f"{name} resolves its own name to {join(addresses)}, but its addresses "
                        f"are {join(routable)}; correct DNS or /etc/hosts",
                    )
            elif not addresses or own & set(addresses):
                _bad_resolution(
                    cluster,
                    found,
                    f"{name} resolves {other} to {join(peer['addresses'])}, which is {name} "
                    "itself; correct DNS or /etc/hosts",
                )
            else:
                for address in addresses:
                    by_address.setdefault(address, []).append(other)
        for address, others in by_address.items():
            if len(others) > 1:
                _bad_resolution(
                    cluster,
                    found,
                    f"{name} resolves {join(others)} to the same address {address}; give each "
                    "node its own address",
                )


def check_peer_names(cluster: Cluster, found: Findings) -> None:
    """Check the names beyond the nodes' own: those of and for load balancers and monitors."""
    nodes, monitors = cluster.groups["minio_server"], cluster.groups.get("minio_monitoring") or []
    for name, facts in cluster.hosts.items():
        for peer in facts["peers"]:
            other = peer["name"]
            if not peer["error"] or (name in nodes and other in nodes):
                continue
            # With the VPN, no service connects to a name.
            if cluster.options["vpn"] and other in cluster.hosts:
                continue
            if other in cluster.options["down_names"]:
                found.warnings.append(_gone(name, other))
                continue
            is_needed = other in nodes or name in monitors or cluster.options["firewall"] != "none"
            (found.problems if is_needed else found.warnings).append(
                f"{name} cannot resolve {other} ({peer['error']}); add it to DNS, or set "
                "minio_address of that host to its IP address"
            )


def check_peer_addresses(cluster: Cluster, found: Findings) -> None:
    """Report node names that resolve to another machine, unless an earlier check has failed.

    An earlier problem often explains the wrong address better.
    """
    for text in [] if found.problems else misresolved(cluster.nodes):
        _bad_resolution(cluster, found, text)


def check_blocked_ports(cluster: Cluster, found: Findings) -> None:
    """Report node ports that other hosts cannot reach because a firewall drops the connections.

    It is a warning where firewalld or ufw may be the cause. The role minio_host opens the ports
    there, and then tests them with listeners.
    """
    blocked: dict[str, dict[str, set[str]]] = {}
    for name, facts in cluster.hosts.items():
        for probe in facts["silent"]:
            address, port = probe.split()
            node = cluster.options["node_at"][address]
            entry = blocked.setdefault(node, {"ports": set(), "from": set()})
            entry["ports"].add(port)
            entry["from"].add(name)
    for node, entry in blocked.items():
        facts = cluster.hosts[node]
        text = (
            f"connections from {join(sorted(entry['from']))} to {node} fail on port "
            f"{join(sorted(entry['ports']))}"
        )
        if facts["firewalld"] or facts["ufw_enabled"]:
            found.warnings.append(
                f"{text}; site.yml opens the ports in its "
                f"{'firewalld' if facts['firewalld'] else 'ufw'}, and stops if they stay closed"
            )
        else:
            found.problems.append(
                f"{text}: a host or network firewall drops them; allow traffic between the "
                "cluster's hosts (docs/firewall.md lists the ports)"
            )


def check_firewalld_zones(cluster: Cluster, found: Findings) -> None:
    for name, facts in cluster.hosts.items():
        for zone in cluster.inputs[name]["firewall_zones"] if facts["firewalld"] else []:
            if zone not in facts["firewalld_zones"]["known"]:
                found.problems.append(
                    f"minio_firewall_zones has {zone}, but firewalld on {name} has no such zone; "
                    f"create it, or choose from {join(facts['firewalld_zones']['known'])}"
                )


def check_vip(cluster: Cluster, found: Findings) -> None:
    """Reject a VIP or a VRRP router ID that another machine or keepalived already uses.

    The check is skipped unless there are facts for all load balancers.
    """
    vip, router_id = cluster.options["shared_address"], cluster.options["router_id"]
    balancers = cluster.groups.get("minio_lb") or []
    if vip and not balancers:
        near = difflib.get_close_matches("minio_lb", set(cluster.groups) - {"minio_lb"}, 1, 0.8)
        fix = f"rename the group {near[0]} to minio_lb" if near else "add hosts to that group"
        # A running cluster has worked without the VIP.
        is_new = not any(facts["cluster"] for facts in cluster.nodes.values())
        (found.problems if is_new else found.warnings).append(
            f"minio_lb_address is {vip}, but the group minio_lb has no hosts, so no host would "
            f"hold this VIP; {fix}, or remove the variable"
        )
    if not vip or not set(balancers) <= set(cluster.hosts):
        return
    for name in balancers:
        if router_id in cluster.hosts[name]["router_ids"]:
            found.problems.append(
                f"{name} has another keepalived with virtual_router_id {router_id}; set "
                "minio_lb_router_id to a VRRP router ID that is unused on that network"
            )
    holders = {cluster.hosts[name]["shared_address"] for name in balancers} - {""}
    if holders and OURS not in holders:
        found.problems.append(
            f"minio_lb_address {vip} is in use by another machine ({join(sorted(holders))}); "
            "choose a free address in the load balancers' network"
        )


def _gone(name: str, other: str) -> str:
    """A cloud removes the DNS record of a stopped host. Runs go on with its recorded address."""
    return f"{name} cannot resolve {other}, which is down; restore its DNS record before it returns"


def _bad_resolution(cluster: Cluster, found: Findings, text: str) -> None:
    """Report a name resolution error. It is only a warning if the run will write /etc/hosts."""
    if cluster.options["manage_hosts_file"]:
        found.warnings.append(f"{text}; the role will write /etc/hosts")
    else:
        found.problems.append(text)


def is_link_local(address: str) -> bool:
    return _ip(address).is_link_local


def _ip(address: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address:
    return ipaddress.ip_address(address.partition("%")[0])


CHECKS: tuple[Check, ...] = (
    check_recorded_clients,
    check_http_proxy,
    check_hosts_file,
    check_name_resolution,
    check_peer_names,
    check_peer_addresses,
    check_blocked_ports,
    check_firewalld_zones,
    check_vip,
)
