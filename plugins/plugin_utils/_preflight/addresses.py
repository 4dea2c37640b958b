# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the addresses at which Ansible, other hosts and clients reach each host."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._network import interfaces
from .._network.addresses import host_addresses, peer_address, same_ip
from .._network.lb_layout import vrrp

OWN, FLOATING, REACHED, PROXY = (
    "minio_address",
    "minio_lb_address",
    "ansible_host",
    "minio_api_proxy_command",
)
INTERFACE = "minio_lb_interface"
_NAME = re.compile(r"(?![\d.]+$)[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?")
# Matches a Host alias from the SSH configuration, which is also a valid ansible_host.
_ALIAS = re.compile(r"[^\[\]/]+")

Values = Mapping[str, Any]


def check(configured: Mapping[str, Values]) -> list[str]:
    """Report malformed or duplicate host addresses, and a VIP that is a host's own address.

    `configured`: the inventory's variables by host.
    """
    problems: list[str] = []
    places: dict[str, list[str]] = {}
    for host, values in configured.items():
        _check_syntax(host, values, problems)
        places.setdefault(_place(host, values), []).append(host)
    for place, hosts in places.items():
        if place and len(hosts) > 1 and not configured[hosts[0]].get(PROXY):
            problems.append(_shared(place, hosts))
    for floating in dict.fromkeys(
        str(values.get(FLOATING) or "") for values in configured.values()
    ):
        owners = [
            host
            for host, values in configured.items()
            if _ip(floating)
            and _ip(floating) in (_ip(values.get(OWN)), _ip(values.get(REACHED)), _ip(host))
        ]
        if owners:
            problems.append(_taken(floating, owners))
    return problems


def check_facts(
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Values],
    floating: str = "",
    names_are_written: bool = False,
    ips: Mapping[str, Sequence[str]] | None = None,
    excluded: Mapping[str, Values] | None = None,
) -> dict[str, list[str]]:
    """Check the VIP and the node addresses against the hosts' network facts.

    Returns `problems`, `warnings`, and `beside_vip`: the load balancers' addresses in its subnet.
    `floating`: the VIP.
    `names_are_written`: whether the role writes the default IPv4 address of each node to
    /etc/hosts. It does so for nodes that have no IP address in the inventory.
    `ips`: the result of `host_addresses`.
    `excluded`: `member` of member_info for each host outside --limit, or {} if it is down.
    """
    nodes = list(groups.get("minio_server") or [])
    balancers = sorted(groups.get("minio_lb") or []) if floating else []
    ips = ips or host_addresses([*nodes, *balancers], hostvars, [], nodes * names_are_written)
    problems: list[str] = []
    places: dict[str, list[str]] = {}
    for host in nodes * names_are_written:
        if not ips[host]:
            problems.append(
                f"the IP address of {host} for /etc/hosts is unknown; set its {OWN}, or run the "
                "playbook on all hosts"
            )
        elif not _ip(peer_address(hostvars[host], True)):
            places.setdefault(ips[host][0], []).append(host)
    problems += [_shared(place, hosts) for place, hosts in places.items() if len(hosts) > 1]
    outside, beside = [], []
    reserved: dict[str, str] = {}
    for host in balancers:
        links = interfaces.links(_facts(hostvars, host))
        near = [link.ip for link in interfaces.towards(links, floating)]
        reserved |= _reserved(floating, links)
        beside += near[:1]
        if same_ip(floating, near):
            problems.append(_taken(floating, [host]))
        elif links and not near:
            outside.append(host)
    for host in [] if problems else balancers:
        problems += _check_vrrp(host, balancers, hostvars, ips, floating)
    problems += _check_limit(floating, balancers, excluded or {})
    warnings = (
        [
            f"{FLOATING} {floating} (the VIP) is outside the subnets of {join(outside)}; clients "
            "can reach the VIP on those hosts only if their router has a route to it"
        ]
        if outside
        else []
    )
    for kind, network in reserved.items():
        # Linux can use a subnet's first address, but some clients and routers cannot.
        (problems if kind == "broadcast" else warnings).append(
            f"{FLOATING} {floating} is the {kind} address of {network}; choose a free host "
            "address in that network"
        )
    return {"problems": problems, "beside_vip": beside, "warnings": warnings}


def _reserved(vip: str, links: list[interfaces.Link]) -> dict[str, str]:
    """Return {"network" or "broadcast": subnet} if the VIP is such an address of its subnet."""
    networks = [link.address.network for link in interfaces.towards(links, vip)]
    return {
        kind: str(network)
        for network in networks
        if network.version == 4 and network.num_addresses > 2
        for kind, address in (("network", network[0]), ("broadcast", network[-1]))
        if address == _ip(vip)
    }


def _check_limit(vip: str, balancers: Sequence[str], excluded: Mapping[str, Values]) -> list[str]:
    """Reject a --limit after which the load balancers would disagree on the VIP or their peers."""
    playing = [name for name in balancers if name not in excluded]
    for name in balancers if playing else []:
        member = excluded.get(name, {})
        if not member.get("vip"):
            continue
        fix = f"but --limit excludes {name}; run site.yml on all hosts"
        if _ip(member["vip"]) != _ip(vip):
            return [
                f"{FLOATING} changes from {member['vip']} to {vip} on every load balancer, {fix}"
            ]
        known = member["record"].get("members") or {}
        new = [one for one in playing if "load_balancer" not in known.get(one, {}).get("parts", [])]
        if known and new:
            return [
                f"every load balancer must accept VRRP from {join(new)}, or several would hold "
                f"the VIP, {fix}"
            ]
    return []


def _check_vrrp(
    host: str,
    balancers: Sequence[str],
    hostvars: Mapping[str, Values],
    ips: Mapping[str, Sequence[str]],
    vip: str,
) -> list[str]:
    """Report why keepalived on a host could not hear the others, or could not place the VIP."""
    facts = _facts(hostvars, host)
    links, named = interfaces.links(facts), hostvars[host].get(INTERFACE)
    default = [one.get("interface", "") for one in interfaces.defaults(facts)]
    plan = vrrp(host, balancers, hostvars, ips, vip, str(named or next(iter(default), "")))
    own, fix = plan["address"], f"set {OWN} of each load balancer to its address in one network"
    if not own:
        return [
            f"{FLOATING} is {vip}, but no IPv{6 if ':' in vip else 4} address of {host} is known "
            f"for VRRP; give the host an address in the VIP's subnet, or {fix}"
        ]
    if not links:
        return []
    if not same_ip(own, [link.ip for link in links] + _on_loopback(facts)):
        return [
            f"the other hosts reach {host} at {own}, which is on none of its interfaces, so it "
            f"cannot use that address for the VIP's VRRP; {fix}, or remove {FLOATING}"
        ]
    for device in (plan["interface"], plan["vip_interface"]):
        if not device or device not in facts.get("interfaces", [device]):
            return [
                f"{FLOATING} {vip} is outside the subnets of {host}, and {INTERFACE} is "
                f"{device!r}; set it to one of {join(sorted({link.device for link in links}))}"
            ]
    for peer in filter(None, plan["peers"]):
        devices = [link.device for link in interfaces.towards(links, peer)]
        if same_ip(peer, [own]):
            return [f"{host} and another load balancer have the same address {own}; {fix}"]
        if devices and plan["interface"] not in devices:
            return [
                f"{host} would send VRRP from {own} on {plan['interface']}, but it reaches the "
                f"load balancer at {peer} on {devices[0]}; {fix}"
            ]
    return []


def _on_loopback(facts: Values) -> list[str]:
    """A host in a routed network has its address on `lo`."""
    link = facts.get("lo") or {}
    return [one["address"] for one in [*link.get("ipv4_secondaries", []), *link.get("ipv6", [])]]


def peers(
    nodes: Sequence[str],
    hostvars: Mapping[str, Values],
    in_play: Sequence[str],
    ports: Sequence[int | str],
    vpn: bool = False,
) -> dict[str, Any]:
    """List the nodes' addresses and ports, so that preflight can test that each host reaches them.

    The result is empty if the VPN is enabled, because the traffic then goes through its tunnel.
    Returns `node_at`, node names by address, and `probes`, "ADDRESS PORT" strings for host_facts.
    """
    node_at = {
        peer_address(hostvars[node], True): node for node in nodes if node in in_play and not vpn
    }
    return {
        "node_at": node_at,
        "probes": [f"{address} {port}" for address in node_at for port in ports],
    }


def _facts(hostvars: Mapping[str, Values], host: str) -> Values:
    return (hostvars[host].get("ansible_facts") if host in hostvars else None) or {}


def _ip(value: Any) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(str(value or "").partition("%")[0])
    except ValueError:
        return None


def _check_syntax(host: str, values: Values, problems: list[str]) -> None:
    problems += [
        f"{host}: {variable} is {values[variable]!r}; use a plain address without brackets, port "
        "or prefix length, for example 192.0.2.11 or 2001:db8::11"
        for variable, possible in ((OWN, _NAME), (REACHED, _ALIAS))
        if values.get(variable)
        # Reject an IPv6 address with a zone, such as fe80::1%eth0: nginx and nftables do not accept
        # it.
        and (not _ip(values[variable]) or "%" in str(values[variable]))
        and not possible.fullmatch(str(values[variable]))
    ]


def _place(host: str, values: Values) -> str:
    """The IP address at which other hosts reach this host, or "" if they use a DNS name."""
    written = str(values.get(OWN) or values.get(REACHED) or host)
    address = _ip(written)
    if written == "localhost" or (address and address.is_loopback):
        return "127.0.0.1"
    return str(address) if address else ""


def _taken(floating: str, owners: list[str]) -> str:
    return (
        f"{FLOATING} is {floating}, the host address of {join(owners)}, and a failover would move "
        "it to another load balancer; choose a free address in the same network"
    )


def _shared(place: str, hosts: list[str]) -> str:
    if place == "127.0.0.1":
        return (
            f"Ansible reaches {join(hosts)} at {place}, but the hosts cannot reach each other at "
            f"that address; set {OWN} of each host to its address in their common network"
        )
    return (
        f"{join(hosts)} have the same address {place}; use one inventory name per machine in all "
        f"groups, or set {OWN} of each host to its address in their common network"
    )
