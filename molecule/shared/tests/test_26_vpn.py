"""With minio_vpn, all MinIO traffic between hosts goes through the WireGuard tunnel."""

from __future__ import annotations

import ipaddress
import json

from tests.support.scenario.hosts import NODES, ssh


def test_nodes_and_load_balancers_connect_only_through_the_wireguard_tunnel():
    inside = {}
    for node in NODES:
        shown = json.loads(ssh(node, "ip", "-json", "address", "show", "dev", "minio").stdout)
        (inside[node],) = {
            entry["local"] for entry in shown[0]["addr_info"] if entry["scope"] == "global"
        }
    for node in NODES:
        # List the host's outgoing connections to MinIO's port on any node, whichever service opened them.
        lines = ssh(
            node, "ss", "-Htn", "state", "established", "dport", "=", ":9001"
        ).stdout.splitlines()
        peers = {
            ipaddress.ip_address(line.split()[3].rpartition(":")[0].strip("[]")) for line in lines
        }
        others = {ipaddress.ip_address(address) for name, address in inside.items() if name != node}
        assert others <= peers, f"{node} is connected to {peers}, expected all of {others}"
        assert all(
            peer in others or peer.is_loopback or str(peer) == inside[node] for peer in peers
        ), f"{node} has connections outside the tunnel: {peers}"
