# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a host into addresses. No other file chooses one.

ssh_address: what Ansible connects to.
peer_address: the name or IP address that the other hosts connect to.
host_addresses: the IP addresses behind it, for firewalls and for services that take no names.
entry_address: the name or IP address that the controller connects to.
client_addresses: the IP addresses that clients may connect to.
"""

from __future__ import annotations

import functools
import ipaddress
import re
import socket
from collections import Counter
from collections.abc import Container, Iterable, Mapping, Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from . import interfaces, vpn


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


def names_to_resolve(
    hosts: Iterable[str], hostvars: Mapping[str, Mapping[str, Any]], nodes: Iterable[str] = ()
) -> list[str]:
    """The names whose DNS results `host_addresses` needs. MinIO uses the nodes' inventory names."""
    peers = (peer_address(hostvars[host], outside=True) for host in hosts)
    return list(dict.fromkeys([*nodes, *(name for name in peers if not is_ip(name))]))


def host_addresses(
    hosts: Iterable[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    answers: Iterable[Mapping[str, Any]],
    written: Container[str] = (),
    vip: str = "",
    recorded: Mapping[str, Mapping[str, Any]] | None = None,
    routes: Mapping[str, Mapping[str, str]] | None = None,
    sources: bool = True,
) -> dict[str, list[str]]:
    """The IP addresses of each host within the cluster. Empty if they are unknown.

    The first is the host's peer address without the VPN. Then come the other addresses of its
    names, those that it connects from (unless `sources` is false), and its VPN address.

    `answers`: DNS results, as in `peers` of the module host_facts, from any number of hosts.
    `written`: hosts whose inventory name is in /etc/hosts, or is added later in this run.
    `recorded`: the members as the last run has recorded them. A run that lacks the facts of a host,
    because it is down or outside --limit, neither drops nor reorders a recorded address.
    `routes`: `sources` of the module host_facts, by host.
    """
    resolved: dict[str, list[str]] = {}
    for answer in answers:
        resolved.setdefault(answer["name"], []).extend(answer["addresses"])
    variables = {host: hostvars[host] for host in hosts}
    facts = {host: variables[host].get("ansible_facts") or {} for host in variables}
    links = {host: interfaces.links(facts[host]) for host in variables}
    kept: dict[str, list[str]] = dict.fromkeys(variables, [])
    for host, record in (recorded or {}).items() if not all(links.values()) else ():
        if host in variables and record.get("address") == peer_address(variables[host], True):
            has = [link.ip for link in links[host]]
            kept[host] = [one for one in record.get("ips", []) if not has or same_ip(one, has)]
    reached = {}
    for host, its in variables.items():
        guess = kept[host] or [one["address"] for one in interfaces.defaults(facts[host])]
        found = kept[host][:1] + _reached(host, its, guess[:1], resolved, host in written)
        reached[host] = [one for one in without_vpn(its, found) if one != vip]
    result = {}
    for host, own in reached.items():
        if own and sources:
            targets = [one for other in variables if other != host for one in reached[other]]
            own = kept[host] + own
            chosen = (routes or {}).get(host, {})
            real = [link for link in links[host] if not vip or not same_ip(link.ip, [vip])]
            own = _with_sources(own, [vip] * bool(vip) + targets, real, facts[host], chosen)
        inside = [peer_address(variables[host])] if own and _in_vpn(variables[host]) else []
        result[host] = list(dict.fromkeys(own + inside))
    return result


def _in_vpn(variables: Mapping[str, Any]) -> bool:
    return peer_address(variables) != peer_address(variables, True)


def _reached(
    host: str,
    variables: Mapping[str, Any],
    guess: list[str],
    resolved: Mapping[str, Sequence[str]],
    is_written: bool,
) -> list[str]:
    """The IP addresses that other hosts connect to. `guess` serves where DNS does not decide."""
    peer, is_ours = peer_address(variables, True), is_written or _in_vpn(variables)
    if is_ip(peer):
        found = [peer]
    elif peer == host and is_ours:
        found = guess + _ranked(resolved.get(peer, []))
    elif not resolved.get(peer):
        return []
    else:
        # Perhaps only the host itself was asked, whose own name can stand for 127.0.1.1.
        found = _ranked(resolved.get(peer, [])) or guess
    return found + ([] if is_ours else _ranked(resolved.get(host, [])))


def _ranked(answers: Iterable[str]) -> list[str]:
    """Order the DNS results of a name: what most hosts get comes first, then IPv4."""
    votes = Counter(ipaddress.ip_address(one.partition("%")[0]) for one in answers)
    usable = [one for one in votes if not one.is_loopback and not one.is_link_local]
    return [str(one) for one in sorted(usable, key=lambda one: (-votes[one], one.version, one))]


def _with_sources(
    own: list[str],
    targets: Iterable[str],
    links: list[interfaces.Link],
    facts: Mapping[str, Any],
    routes: Mapping[str, str],
) -> list[str]:
    """Add the addresses from which a host connects to the targets.

    `routes`: the source that the host's kernel chooses today, by target. Within the target's subnet
    it may choose another one after a boot, so all of the host's addresses there count.
    """
    found = list(own)
    is_direct = same_ip(own[0], [link.ip for link in links])
    routed = [one["address"] for one in interfaces.defaults(facts)]
    for target in targets:
        possible = [link.ip for link in interfaces.towards(links, target)]
        # Behind NAT, a host on the internet never sees the address of the default route.
        if possible or is_direct or not ipaddress.ip_address(target).is_global:
            chosen = [link.ip for link in links if link.ip == routes.get(target)]
            default = [one for one in routed if links and (":" in one) == (":" in target)]
            possible = [*chosen, *possible] or default
        found += [one for one in dict.fromkeys(possible) if not same_ip(one, found)]
    return found


def same_ip(address: str, others: Iterable[str]) -> bool:
    """Whether the IP address is one of the others, in any spelling."""
    return ipaddress.ip_address(address) in map(ipaddress.ip_address, others)


def peer_ip(variables: Mapping[str, Any], addresses: Sequence[str]) -> str:
    """`peer_address` as an IP address, or "". `addresses`: the host's from `host_addresses`."""
    address = peer_address(variables)
    return address if is_ip(address) else next(iter(addresses), "")


def without_vpn(variables: Mapping[str, Any], addresses: Iterable[str]) -> list[str]:
    """A host's addresses from `host_addresses`, except its VPN address."""
    inside = peer_address(variables) if _in_vpn(variables) else ""
    return [one for one in addresses if one != inside]


def vpn_hosts(
    hosts: Iterable[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    secrets: Iterable[str],
    addresses: Mapping[str, Sequence[str]] | None = None,
) -> list[dict[str, str]]:
    """List each host's name, addresses, and the secret from which its WireGuard key is derived.

    `addresses`: the result of `host_addresses`. An endpoint must be an IP address, because node
    names resolve to VPN addresses. Raises ValueError if a host's IP address is unknown.
    """
    names, found = list(hosts), []
    addresses = addresses or host_addresses(names, hostvars, [])
    for host, secret in zip(names, secrets):
        if not addresses[host]:
            raise ValueError(
                f"minio_vpn needs an address of {host}: set its variable minio_address"
            )
        inside, outside = peer_address(hostvars[host]), addresses[host][0]
        found.append({"name": host, "address": inside, "endpoint": outside, "secret": secret})
    return found


def ssh_address(variables: Mapping[str, Any]) -> str:
    """The address for SSH to a host after it has left the inventory, and so lost its variables."""
    reached = str(variables.get("ansible_host") or variables["inventory_hostname"])
    # With a port of its own, the address may be that of a gateway, or of the controller.
    is_shared = is_loopback(reached) or variables.get("ansible_port")
    return peer_address(variables, True) if is_shared else reached


def entry_address(variables: Mapping[str, Any]) -> str:
    """The address at which the controller reaches a host's services, such as the MinIO API.

    The first of ansible_host, minio_address and the inventory name that the controller can resolve:
    ansible_host can be an alias of the SSH configuration. If it is a forwarded local port,
    minio_address is preferred.
    """
    reached, own = (str(variables.get(name) or "") for name in ("ansible_host", "minio_address"))
    names = [own * is_loopback(reached), reached, own, str(variables["inventory_hostname"])]
    names = list(dict.fromkeys(filter(None, names)))
    if len(names) == 1:
        return names[0]
    return next((name for name in names if is_ip(name) or _resolves(name)), names[0])


@functools.cache
def _resolves(name: str) -> bool:
    try:
        return bool(socket.getaddrinfo(name, None))
    except (OSError, UnicodeError):
        return False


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
        for default in interfaces.defaults(facts)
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
    ip = [one for one in parsed if isinstance(one, ipaddress.IPv4Network)]
    ip6 = [one for one in parsed if isinstance(one, ipaddress.IPv6Network)]
    found = {"ip": ipaddress.collapse_addresses(ip), "ip6": ipaddress.collapse_addresses(ip6)}
    texts = {family: [str(one) for one in members] for family, members in found.items()}
    return {family: members for family, members in texts.items() if members}


def bracketed(address: str) -> str:
    """The address for use in host:port, with IPv6 in brackets."""
    return f"[{address}]" if ":" in address else address


def url(address: str, scheme: str, port: int | str) -> str:
    return f"{scheme}://{bracketed(str(address))}:{port}"
