"""Tests of the hosts' firewall. The controller connects from an allowed IP address, and another container acts as an untrusted client."""

from __future__ import annotations

import subprocess
import sys

import pytest

from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import (
    API,
    BALANCER,
    LAB,
    NODES,
    PATIENCE,
    SCENARIO,
    container,
    ssh,
)
from tests.support.scenario.playbooks import play

SUBNET = LAB[NODES[0]]["ansible_host"].rpartition(".")[0]
STRANGER = f"{SUBNET}.250"
CLIENT = f"molecule-{SCENARIO}-untrusted"
# Prints whether the port accepts a connection. The firewall must reject: a timeout is an error.
CONNECT = f"""
import socket, sys
try:
    socket.create_connection(tuple(sys.argv[1:]), timeout={10 * PATIENCE}).close()
    print("open")
except ConnectionRefusedError:
    print("closed")
"""


def output(*argv: str) -> str:
    return subprocess.check_output(argv, text=True).strip()


def reaches(host: str, port: int, client: str = "") -> bool:
    """Return whether the container `client`, or else the controller, can connect to the port."""
    python = ["docker", "exec", client, "python3"] if client else [sys.executable]
    return output(*python, "-c", CONNECT, LAB[host]["ansible_host"], str(port)) == "open"


@pytest.fixture(scope="module")
def stranger():
    """A container in the hosts' subnet that the firewall does not allow to reach MinIO."""
    image = output("docker", "inspect", "--format", "{{.Image}}", container(NODES[0]))
    options = [f"--name={CLIENT}", f"--network=oracle1-molecule-{SCENARIO}", f"--ip={STRANGER}"]
    # `cat` ends with its input, so the container is removed even if pytest is killed.
    with subprocess.Popen(
        ["docker", "run", "--rm", "-i", *options, image, "sh", "-c", "echo started; cat"],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
    ) as process:
        assert process.stdout.readline() == b"started\n"
        yield CLIENT


def test_untrusted_client_reaches_the_load_balancer_but_no_node(stranger):
    assert reaches(BALANCER, 9000, stranger)
    for node in NODES:
        assert not reaches(node, API, stranger) and not reaches(node, 9011, stranger)
        # Control: the controller's own address is on the allow list, so it reaches the node.
        assert reaches(node, API)


def test_firewall_leaves_ssh_open(stranger):
    assert reaches(NODES[0], 22, stranger)


def test_firewall_rules_are_restored_after_nftables_is_flushed(stranger):
    dns = ssh(NODES[0], "nft", "list table ip nat").stdout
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
    # Later tests need Docker's DNS rules, and firewalld, which the start of nftables.service has stopped.
    ssh(NODES[0], "nft", "-f", "-", stdin=dns)
    ssh(NODES[0], "sh", "-c", "systemctl -q is-enabled firewalld && systemctl start firewalld")


@pytest.mark.nightly
def test_firewall_in_log_only_mode_reports_untrusted_clients_without_blocking_them(stranger):
    assert play("deploy", "--tags", "tls", "-e", "minio_firewall=record").status == 0
    assert reaches(NODES[0], API, stranger)
    said = play("preflight", "-e", "minio_firewall=record").text
    assert f"{STRANGER} to port {API}" in said
    assert play("deploy", "--tags", "tls").status == 0
    assert not reaches(NODES[0], API, stranger)
