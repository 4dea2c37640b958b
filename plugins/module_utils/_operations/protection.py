# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find faults that do not affect requests yet, but reduce the planned fault tolerance. No I/O.

Each function returns messages with the cause and the fix. `probes` are the results of endpoint_info
by host, and `info` is the admin API's server info.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from .._common.names import misresolved

Probes = Mapping[str, Mapping[str, Any]]


def cut_off(info: Mapping[str, Any], probes: Probes) -> list[str]:
    """Return a message for each node that answers on its host, but is offline for the others."""
    return [
        f"MinIO answers on {host}, but the other nodes cannot reach {server['endpoint']}; check "
        "the firewall and the route, and that MinIO has finished its start"
        for server in info.get("servers", [])
        if server["state"] == "offline"
        and probes.get(host := server["endpoint"].rsplit(":", 1)[0], {}).get("status", 0) > 0
    ]


def links(info: Mapping[str, Any]) -> list[str]:
    """Return a message for each online node that cannot reach another online node."""
    online = {one["endpoint"]: one for one in info.get("servers", []) if one["state"] == "online"}
    return [
        f"node {name} cannot reach {peer}, so its writes store no shards on the unreachable node; "
        "check the firewall and the route between the two nodes"
        for name, server in online.items()
        for peer, state in (server.get("network") or {}).items()
        if state != "online" and peer in online
    ]


def names(probes: Probes, nodes: Collection[str]) -> list[str]:
    seen = {name: probe for name, probe in probes.items() if name in nodes and "peers" in probe}
    return misresolved(seen) + [
        f"{name} cannot resolve {peer['name']} ({peer['error']}); correct DNS or /etc/hosts"
        for name, probe in seen.items()
        for peer in probe["peers"]
        if peer["error"]
    ]


def parity(info: Mapping[str, Any], planned: int) -> list[str]:
    found = (info.get("backend") or {}).get("standardSCParity", planned)
    if found == planned:
        return []
    return [
        f"new objects are written with EC:{found}, but the planned parity is EC:{planned}; run "
        "site.yml to set the parity, then rewrite the objects that were written in the meantime"
    ]


def no_holder(probes: Mapping[str, Mapping[str, Any] | None]) -> list[str]:
    """The likely cause if the API does not respond. A host outside --limit may hold the VIP."""
    seen = {name: probe for name, probe in probes.items() if probe and "vip_interfaces" in probe}
    if not seen or any("vip_rivals" in probe for probe in seen.values()):
        return []
    return [
        f"none of {', '.join(seen)} holds the VIP; run site.yml, which starts keepalived, or read "
        "`journalctl -u minio-lb-address` there"
    ]


def vip(probes: Probes) -> list[str]:
    holders = {name: probe["vip_rivals"] for name, probe in probes.items() if "vip_rivals" in probe}
    if len(holders) > 1:
        return [
            f"{' and '.join(holders)} hold the VIP at the same time; allow VRRP (IP protocol 112) "
            "between them, check that they reach each other on VRRP's interface, and run site.yml, "
            "which gives all of them the same peers"
        ]
    misplaced = [
        f"{name} holds the VIP on {', '.join(found['holding'])}, but its subnet is on "
        f"{', '.join(found['subnet'])}, so clients would not learn of a failover; run site.yml"
        for name, probe in probes.items()
        # A VIP outside all subnets is routed to the host, and may be on any interface.
        if (found := probe.get("vip_interfaces", {})).get("subnet")
        and not set(found["holding"]) <= set(found["subnet"])
    ]
    return misplaced + [
        f"{name} holds the VIP, and so does the machine {', '.join(rivals)}; if that machine is a "
        "former load balancer, log in to it and run `systemctl disable --now minio-lb-address`"
        for name, rivals in holders.items()
        if rivals
    ]


def drained(probes: Probes, wanted: Collection[str]) -> list[str]:
    found = []
    for name, probe in probes.items():
        state = probe.get("load_balancer") or {"drained": [], "stopped": False}
        left = [node for node in state["drained"] if node not in wanted]
        if state["stopped"]:
            found.append(f"{name} rejects all requests; run start.yml")
        elif left:
            found.append(
                f"load balancer {name} sends no requests to {', '.join(left)}; if no maintenance "
                "is in progress, run site.yml, or start.yml if you ran stop.yml"
            )
    return found
