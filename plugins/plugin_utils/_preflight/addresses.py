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

from .._network.addresses import peer_address

OWN, FLOATING, REACHED, PROXY = (
    "minio_address",
    "minio_lb_address",
    "ansible_host",
    "minio_api_proxy_command",
)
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
) -> dict[str, list[str]]:
    """Check the VIP and the node addresses against the hosts' network facts.

    Returns `problems` and `warnings`.
    `floating`: the VIP.
    `names_are_written`: whether the role writes the default IPv4 address of each node to
    /etc/hosts. It does so for nodes that have no IP address in the inventory.
    """
    problems: list[str] = []
    places: dict[str, list[str]] = {}
    for host in groups.get("minio_server") or []:
        default = (_facts(hostvars, host).get("default_ipv4") or {}).get("address")
        if names_are_written and default and not _ip(peer_address(hostvars[host], True)):
            places.setdefault(default, []).append(host)
    problems += [_shared(place, hosts) for place, hosts in places.items() if len(hosts) > 1]
    outside = []
    for host in groups.get("minio_lb") or [] if floating else []:
        found = _interfaces(_facts(hostvars, host))
        if ipaddress.ip_address(floating) in [one.ip for one in found]:
            problems.append(_taken(floating, [host]))
        elif found and not any(ipaddress.ip_address(floating) in one.network for one in found):
            outside.append(host)
    return {
        "problems": problems,
        "warnings": [
            f"{FLOATING} {floating} (the VIP) is outside the subnets of {join(outside)}; clients "
            "can reach the VIP on those hosts only if their router has a route to it"
        ]
        if outside
        else [],
    }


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


def _interfaces(facts: Values) -> list[ipaddress.IPv4Interface | ipaddress.IPv6Interface]:
    """The host's addresses with their subnets, except /32 and /128 addresses.

    This leaves out the VIP, which keepalived adds as a /32 or /128.
    """
    entries = [
        entry
        for link in facts.values()
        if isinstance(link, Mapping) and "device" in link
        for part in (link.get("ipv4"), link.get("ipv4_secondaries"), link.get("ipv6"))
        for entry in (part if isinstance(part, list) else [part])
        if entry and entry.get("prefix")
    ]
    found = [ipaddress.ip_interface(f"{one['address']}/{one['prefix']}") for one in entries]
    return [one for one in found if one.network.num_addresses > 1]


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
