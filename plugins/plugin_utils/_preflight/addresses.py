# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where hosts are reached: by Ansible, by each other, and by clients. Pure functions, no I/O."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import join

from .._addresses import peer_address

OWN, FLOATING, REACHED, PROXY = (
    "minio_address",
    "minio_lb_address",
    "ansible_host",
    "minio_api_proxy_command",
)
_NAME = re.compile(r"(?![\d.]+$)[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?")
# What ssh's own configuration may call a host.
_ALIAS = re.compile(r"[^\[\]/]+")

Told = Mapping[str, Any]


def judge(told: Mapping[str, Told]) -> list[str]:
    """Problems. `told`: values by variable, for each host."""
    problems: list[str] = []
    places: dict[str, list[str]] = {}
    for host, values in told.items():
        _judge_written(host, values, problems)
        places.setdefault(_place(host, values), []).append(host)
    for place, hosts in places.items():
        if place and len(hosts) > 1 and not told[hosts[0]].get(PROXY):
            problems.append(_shared(place, hosts))
    for floating in dict.fromkeys(str(values.get(FLOATING) or "") for values in told.values()):
        owners = [
            host
            for host, values in told.items()
            if _ip(floating)
            and _ip(floating) in (_ip(values.get(OWN)), _ip(values.get(REACHED)), _ip(host))
        ]
        if owners:
            problems.append(_taken(floating, owners))
    return problems


def judge_found(
    groups: Mapping[str, Sequence[str]],
    hostvars: Mapping[str, Told],
    floating: str = "",
    names_are_written: bool = False,
) -> dict[str, list[str]]:
    """What the hosts' facts say about their addresses: problems and warnings.

    `names_are_written`: /etc/hosts gets the own address of each node that is known by a name.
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
            f"{FLOATING} {floating} is in no network of {join(outside)}; clients reach it there "
            "only if their router knows the way"
        ]
        if outside
        else [],
    }


def _facts(hostvars: Mapping[str, Told], host: str) -> Told:
    return (hostvars[host].get("ansible_facts") if host in hostvars else None) or {}


def _interfaces(facts: Told) -> list[ipaddress.IPv4Interface | ipaddress.IPv6Interface]:
    """The host's addresses with their networks, without those that are a network alone.

    A shared address is such a one, on the host that holds it.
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


def _judge_written(host: str, values: Told, problems: list[str]) -> None:
    problems += [
        f"{host}: {variable} is {values[variable]!r}; give the address of this host alone, without "
        "brackets, port or network, for example 192.0.2.11 or 2001:db8::11"
        for variable, possible in ((OWN, _NAME), (REACHED, _ALIAS))
        if values.get(variable)
        # nginx and nftables take no zone, as in fe80::1%eth0.
        and (not _ip(values[variable]) or "%" in str(values[variable]))
        and not possible.fullmatch(str(values[variable]))
    ]


def _place(host: str, values: Told) -> str:
    """The address by which other hosts know this one; empty for a name, which they look up."""
    written = str(values.get(OWN) or values.get(REACHED) or host)
    address = _ip(written)
    if written == "localhost" or (address and address.is_loopback):
        return "127.0.0.1"
    return str(address) if address else ""


def _taken(floating: str, owners: list[str]) -> str:
    return (
        f"{FLOATING} is {floating}, the address of {join(owners)} itself, which would lose it to "
        "another load balancer; give an address of the same network that no host has"
    )


def _shared(place: str, hosts: list[str]) -> str:
    if place == "127.0.0.1":
        return (
            f"Ansible reaches {join(hosts)} at {place}, where they do not find each other; set "
            f"{OWN} of each host to its own address in their network"
        )
    return (
        f"{join(hosts)} have the same address {place}; give a machine one name in all groups, or "
        f"set {OWN} of each host to its own address in their network"
    )
