"""Tests of the hosts' firewall. The controller connects from an allowed IP address, and from a second address that acts as an untrusted client."""

from __future__ import annotations

import contextlib
import json
import socket
import subprocess

import pytest
from conftest import API, BALANCER, LAB, NODES, PATIENCE, play, ssh, wait_until

SUBNET = LAB[NODES[0]]["ansible_host"].rpartition(".")[0]
STRANGER = f"{SUBNET}.250"


def reaches(host: str, port: int, source: str = "") -> bool:
    with contextlib.suppress(ConnectionRefusedError):
        socket.create_connection(
            (LAB[host]["ansible_host"], port), timeout=10 * PATIENCE, source_address=(source, 0)
        ).close()
        return True
    return False


@pytest.fixture(scope="module")
def stranger():
    """An IP address in the hosts' subnet that the firewall does not allow to reach MinIO."""
    links = json.loads(
        subprocess.run(
            ["ip", "-json", "address"], capture_output=True, text=True, check=True
        ).stdout
    )
    bridge = next(
        link["ifname"]
        for link in links
        if any(address["local"] == f"{SUBNET}.1" for address in link["addr_info"])
    )
    subprocess.run(["ip", "address", "add", f"{STRANGER}/32", "dev", bridge], check=True)
    yield STRANGER
    subprocess.run(["ip", "address", "delete", f"{STRANGER}/32", "dev", bridge], check=True)


def test_untrusted_client_reaches_the_load_balancer_but_no_node(stranger):
    assert reaches(BALANCER, 9000, stranger)
    for node in NODES:
        assert not reaches(node, API, stranger) and not reaches(node, 9011, stranger)
        # Control: the controller's own address is on the allow list, so it reaches the node.
        assert reaches(node, API)


def test_firewall_leaves_ssh_open(stranger):
    assert reaches(NODES[0], 22, stranger)


def test_firewall_rules_are_restored_after_nftables_is_flushed(stranger):
    ssh(NODES[0], "systemctl", "start", "nftables")
    ssh(NODES[0], "systemctl", "reload", "nftables")
    wait_until(
        "the nftables table is restored",
        lambda: not reaches(NODES[0], API, stranger),
        10 * PATIENCE,
    )
    ssh(NODES[0], "systemctl", "stop", "nftables")
    wait_until(
        "the nftables table is restored",
        lambda: not reaches(NODES[0], API, stranger),
        10 * PATIENCE,
    )


@pytest.mark.nightly
def test_firewall_in_log_only_mode_reports_untrusted_clients_without_blocking_them(stranger):
    assert play("deploy", "--tags", "tls", "-e", "minio_firewall=record").status == 0
    assert reaches(NODES[0], API, stranger)
    said = play("preflight", "-e", "minio_firewall=record").text
    assert f"{stranger} to port {API}" in said
    assert play("deploy", "--tags", "tls").status == 0
    assert not reaches(NODES[0], API, stranger)
