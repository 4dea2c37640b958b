# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values for a load balancer's nginx and keepalived configuration. Pure functions, no I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from . import interfaces
from .addresses import bracketed, host_addresses, peer_address, peer_ip, same_ip, without_vpn


def layout(
    servers: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    drained: Sequence[str] = (),
    ips: Mapping[str, Sequence[str]] | None = None,
) -> dict[str, Any]:
    """Plan nginx's upstream groups: one for each set of nodes that might be drained.

    With these groups in place, draining needs no nginx reload.
    Returns `addresses` by node (IPv6 in brackets) and the upstream `groups`. Each group has its
    `drained` nodes and the `suffix` of its name in nginx.conf. The first group drains no node.

    `servers`: the nodes, in the order of MinIO's volume arguments.
    `drained`: an additional set of nodes that needs a group.
    `ips`: the result of `host_addresses`. With a name, nginx cannot start while DNS lacks it.
    """
    sets = groups(servers)
    if drained and set(drained) not in [set(group) for group in sets]:
        sets.append([name for name in servers if name in drained])
    return {
        "addresses": {
            name: bracketed(
                peer_ip(hostvars[name], (ips or {}).get(name, [])) or peer_address(hostvars[name])
            )
            for name in servers
        },
        "groups": [
            {"suffix": "".join(f"-{servers.index(name) + 1}" for name in group), "drained": group}
            for group in [[], *sets]
        ],
    }


def groups(servers: Sequence[str]) -> list[list[str]]:
    """List every set of nodes that a rolling restart might drain at the same time.

    The sets are:
    - Each node, and each pair of neighbours.
    - The first N nodes, up to half of the nodes plus one. A node with new settings stays drained
      until half of the other nodes have them too.
    - The last N nodes. When a pool is added or removed, the first half of the nodes restarts first.
      The rest are then drained, and return to service one per step.

    The number of sets grows linearly with the number of nodes.
    """
    count = len(servers)
    found = [{index} for index in range(count)]
    found += [{index, (index + 1) % count} for index in range(count)]
    found += [set(range(size)) for size in range(3, (count - 1) // 2 + 2)]
    found += [set(range(start, count)) for start in range(max(count // 2, 1), count)]
    unique = [
        group
        for number, group in enumerate(found)
        if group not in found[:number] and len(group) < count
    ]
    return [[servers[index] for index in sorted(group)] for group in unique]


def up_to(limit: int) -> str:
    """A regex for the integers from 0 to `limit`, because nginx cannot compare numbers."""
    digits = str(int(limit))
    smaller = [rf"[0-9]{{1,{len(digits) - 1}}}"] if len(digits) > 1 else []
    for place, digit in enumerate(digits):
        least = 1 if place == 0 and len(digits) > 1 else 0
        if int(digit) > least:
            smaller.append(
                f"{digits[:place]}[{least}-{int(digit) - 1}]" + "[0-9]" * (len(digits) - place - 1)
            )
    return f"(?:{'|'.join([*smaller, digits])})"


def vrrp(
    host: str,
    balancers: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    addresses: Mapping[str, Sequence[str]] | None = None,
    vip: str = "",
    interface: str = "",
) -> dict[str, Any]:
    """Return one load balancer's settings for keepalived.

    address, peers: the hosts' real addresses in the VIP's IP version, even if the VPN is enabled.
    An unknown address is "".
    interface: for VRRP; the one that has `address`. vip_interface: the one in the VIP's subnet.
    Where the facts show no such interface, it is the argument `interface`, which also breaks ties.

    `addresses`: the result of `host_addresses`.
    """
    addresses = addresses or host_addresses(balancers, hostvars, [], vip=vip)
    chosen = {}
    for name in balancers:
        real = without_vpn(hostvars[name], addresses[name])
        chosen[name] = next((one for one in real if (":" in one) == (":" in (vip or one))), "")
    links = interfaces.links(hostvars[host].get("ansible_facts") or {})

    def device(found: Sequence[interfaces.Link]) -> str:
        names = [link.device for link in found]
        return names[0] if names and interface not in names else interface or ""

    own = [link for link in links if chosen[host] and same_ip(chosen[host], [link.ip])]
    return {
        "address": chosen[host],
        "peers": [address for name, address in chosen.items() if name != host],
        "priority": 100 + len(balancers) - balancers.index(host),
        "interface": device(own),
        "vip_interface": device(interfaces.towards(links, vip) if vip else []),
    }
