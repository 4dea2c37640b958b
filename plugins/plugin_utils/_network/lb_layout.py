# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Values for a load balancer's nginx and keepalived configuration. Pure functions, no I/O."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from typing import Any

from .addresses import bracketed, peer_address


def layout(
    servers: Sequence[str],
    hostvars: Mapping[str, Mapping[str, Any]],
    drained: Sequence[str] = (),
) -> dict[str, Any]:
    """Plan nginx's upstream groups: one for each set of nodes that might be drained.

    With these groups in place, draining needs no nginx reload.
    Returns `addresses` by node (IPv6 in brackets) and the upstream `groups`. Each group has its
    `drained` nodes and the `suffix` of its name in nginx.conf. The first group drains no node.

    `servers`: the nodes, in the order of MinIO's volume arguments.
    `drained`: an additional set of nodes that needs a group.
    """
    sets = groups(servers)
    if drained and set(drained) not in [set(group) for group in sets]:
        sets.append([name for name in servers if name in drained])
    return {
        "addresses": {name: bracketed(peer_address(hostvars[name])) for name in servers},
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


def node_status(
    nodes: Sequence[str], down: Container[str], hostvars: Mapping[str, Mapping[str, Any]]
) -> dict[str, list[str]]:
    """Select the nodes whose MinIO release determines which CVEs nginx must block.

    up: the nodes that are not down, or all nodes if all are down. A node that is down does not
    count, because it can only rejoin with the release of the others.
    unchecked: the nodes in `up` without preflight facts, for example because of --limit.
    """
    up = [node for node in nodes if node not in down] or list(nodes)
    return {
        "up": up,
        "unchecked": [
            node
            for node in up
            if "facts" not in (hostvars[node].get("__minio_preflight_host") or {})
        ],
    }


def vrrp(
    host: str, balancers: Sequence[str], hostvars: Mapping[str, Mapping[str, Any]]
) -> dict[str, Any]:
    """Return one load balancer's VRRP `address`, `peers` and `priority` for keepalived.

    The addresses are the hosts' real ones, even if the VPN is enabled.
    """
    addresses = {name: peer_address(hostvars[name], outside=True) for name in balancers}
    return {
        "address": addresses[host],
        "peers": [address for name, address in addresses.items() if name != host],
        "priority": 100 + len(balancers) - balancers.index(host),
    }
