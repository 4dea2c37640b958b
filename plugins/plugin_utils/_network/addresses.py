# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that choose the address at which other hosts or the controller reach a host."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Container, Iterable, Mapping
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from . import vpn


def is_ip(address: str) -> bool:
    """Whether this is an IP address rather than a host name."""
    return bool(re.match(r"[0-9.]+$|.*:", address))


def peer_address(variables: Mapping[str, Any], outside: bool = False) -> str:
    """The address at which the other hosts reach a host, chosen from that host's variables.

    The first that applies: the VPN address (unless `outside`), minio_address, ansible_host if it
    is a non-loopback IP address, the inventory name.
    """
    if boolean(variables.get("minio_vpn") or False) and not outside:
        cluster = str(variables.get("minio_cluster_name") or "oracle1")
        return vpn.address(cluster, str(variables["inventory_hostname"]))
    if variables.get("minio_address"):
        return str(variables["minio_address"])
    host = str(variables.get("ansible_host") or "")
    return (
        host
        if is_ip(host) and not re.match(r"127\.|::1$", host)
        else str(variables["inventory_hostname"])
    )


def host_addresses(
    hosts: Iterable[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    answers: Iterable[Mapping[str, Any]],
    written: Container[str] = (),
) -> dict[str, list[str]]:
    """The IP addresses that each host connects from, for firewall rules. Empty if unknown.

    `answers`: one host's DNS results, as in `peers` of the module host_facts.
    `written`: hosts whose default address is in /etc/hosts, or is added later in this run.
    """
    resolved = {answer["name"]: answer["addresses"] for answer in answers}
    found = {}
    for host in hosts:
        variables = hostvars[host]
        outside, inside = peer_address(variables, True), peer_address(variables)
        addresses = [outside] if is_ip(outside) else list(resolved.get(outside, []))
        if host in written and not is_ip(outside):
            facts = variables.get("ansible_facts") or {}
            addresses += [default["address"] for default in _defaults(facts)[:1]]
        if addresses and inside != outside:
            addresses.append(inside)
        found[host] = list(dict.fromkeys(addresses))
    return found


def vpn_hosts(
    hosts: Iterable[str], hostvars: Mapping[str, Mapping[str, Any]], secrets: Iterable[str]
) -> list[dict[str, str]]:
    """List each host's name, addresses, and the secret from which its WireGuard key is derived.

    An endpoint must be an IP address, because node names resolve to VPN addresses. Raises
    ValueError if a host's IP address is unknown.
    """
    found = []
    for host, secret in zip(hosts, secrets):
        variables = hostvars[host]
        inside, outside = peer_address(variables), peer_address(variables, True)
        if not is_ip(outside):
            defaults = _defaults(variables.get("ansible_facts") or {})
            if not defaults:
                raise ValueError(
                    f"minio_vpn needs an address of {host}: set its variable minio_address"
                )
            outside = defaults[0]["address"]
        found.append({"name": host, "address": inside, "endpoint": outside, "secret": secret})
    return found


def _defaults(facts: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """The host's default_ipv4 and default_ipv6 facts, in that order, if they have an address."""
    found = [facts.get("default_ipv4") or {}, facts.get("default_ipv6") or {}]
    return [default for default in found if default.get("address")]


def entry_address(variables: Mapping[str, Any]) -> str:
    """The address at which the controller reaches a host's services, such as the MinIO API.

    That is ansible_host. If ansible_host is a forwarded local port, minio_address is preferred.
    """
    reached, own = (str(variables.get(name) or "") for name in ("ansible_host", "minio_address"))
    forwarded = is_loopback(reached)
    return (own if forwarded else "") or reached or own or str(variables["inventory_hostname"])


def is_loopback(address: str) -> bool:
    return bool(re.match(r"127\.|(::1|localhost)$", address))


def local_address(listen_address: str | None) -> str:
    """The address at which a host reaches its own service that listens on `listen_address`."""
    address = str(listen_address or "").strip("[]")
    return "127.0.0.1" if address in ("", "0.0.0.0", "::") else address


def route_prefix(external_url: str | None) -> str:
    """The path below which Prometheus or Alertmanager serves: that of its external URL."""
    return re.sub(r"^[a-z]+://[^/]*|[?#].*", "", str(external_url or "")).rstrip("/")


def own_networks(facts: Mapping[str, Any]) -> list[str]:
    """The subnets of the host's default IPv4 and IPv6 addresses, such as 198.51.100.0/24."""
    return [
        str(ipaddress.ip_network(f"{default['address']}/{default['prefix']}", strict=False))
        for default in _defaults(facts)
        if default.get("prefix")
    ]


def client_addresses(facts: Mapping[str, Any]) -> list[str]:
    """The host's IPv4 addresses, without those of container networks.

    A container network is a bridge without a physical interface. Such networks come and go.
    """
    inside = {
        entry.get("address")
        for link in facts.values()
        if isinstance(link, Mapping) and link.get("type") == "bridge"
        if all(re.match("veth|vnet|tap", name) for name in link.get("interfaces") or [])
        for entry in [link.get("ipv4") or {}, *(link.get("ipv4_secondaries") or [])]
    }
    return [one for one in facts.get("all_ipv4_addresses") or [] if one not in inside]


def by_family(networks: Iterable[str]) -> dict[str, list[str]]:
    """Group addresses and CIDRs into nftables' families `ip` and `ip6`, and merge overlaps.

    An empty family is omitted. Raises ValueError for an invalid address.
    """
    parsed = [ipaddress.ip_network(str(network), strict=False) for network in networks]
    found = {
        "ip": ipaddress.collapse_addresses(one for one in parsed if one.version == 4),
        "ip6": ipaddress.collapse_addresses(one for one in parsed if one.version == 6),
    }
    texts = {family: [str(one) for one in members] for family, members in found.items()}
    return {family: members for family, members in texts.items() if members}


def bracketed(address: str) -> str:
    """The address for use in host:port, with IPv6 in brackets."""
    return f"[{address}]" if ":" in address else address


def url(address: str, scheme: str, port: int | str) -> str:
    return f"{scheme}://{bracketed(str(address))}:{port}"
