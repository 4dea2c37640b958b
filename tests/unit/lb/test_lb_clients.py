"""After a VIP failover, the new VIP holder resets the failed load balancer's client connections."""

from __future__ import annotations

import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from roles.minio_lb.files import minio_lb_clients as clients

PROGRAM = Path(__file__).parents[3] / "roles/minio_lb/files/minio_lb_clients.py"

SERVER = """import socket, sys, time
server = socket.create_server((sys.argv[1], 9000), family=socket.AF_INET6 if ":" in sys.argv[1] else socket.AF_INET)
print("listens", flush=True)
link, _address = server.accept()
time.sleep(99)"""
CLIENT = """import socket, sys
link = socket.create_connection((sys.argv[1], 9000), 20)
link.sendall(b"a request")
print("asked", flush=True)
try:
    print(link.recv(1))
except OSError as error:
    print(type(error).__name__)"""


class Host:
    """A simulated host: a process in its own network namespace. The first host also runs the bridge to which the others connect."""

    def __init__(self, number: int, switch: Host | None = None) -> None:
        new = ["unshare", "--net"] if switch else ["unshare", "--user", "--map-root-user", "--net"]
        self.started = [
            subprocess.Popen(
                [*(switch.enter if switch else []), *new, "sh", "-c", "echo; exec sleep 99"],
                stdout=subprocess.PIPE,
            )
        ]
        self.started[0].stdout.readline()
        self.enter = [
            "nsenter",
            f"--target={self.started[0].pid}",
            "--user",
            "--net",
            "--preserve-credentials",
        ]
        port = "switch"
        if switch:
            port = "cable"
            switch.ip(
                "link",
                "add",
                f"port{number}",
                "type",
                "veth",
                "peer",
                "name",
                port,
                "netns",
                str(self.started[0].pid),
            )
            switch.ip("link", "set", f"port{number}", "master", "switch", "up")
        else:
            self.ip("link", "add", port, "type", "bridge")
        for address in (f"192.0.2.{number}/24", f"2001:db8::{number}/64"):
            self.ip("address", "add", address, "dev", port, *(["nodad"] if ":" in address else []))
        for device in ("lo", port):
            self.ip("link", "set", device, "up")

    def ip(self, *arguments: str) -> None:
        subprocess.run([*self.enter, "ip", *arguments], check=True)

    def start(self, *arguments: object) -> subprocess.Popen:
        self.started.append(
            subprocess.Popen(
                [*self.enter, sys.executable, *map(str, arguments)],
                stdout=subprocess.PIPE,
                text=True,
            )
        )
        return self.started[-1]


@pytest.fixture
def hosts() -> Iterator[list[Host]]:
    """Create three simulated hosts on one network: a client and two load balancers."""
    found = [Host(1)]
    found += [Host(number, found[0]) for number in (2, 3)]
    yield found
    for process in [process for host in reversed(found) for process in reversed(host.started)]:
        process.kill()
        process.wait()


@pytest.mark.parametrize("pattern", ["192.0.2.{}", "2001:db8::{}"])
def test_open_client_connection_is_reset_after_vip_failover(hosts, pattern):
    client, first, second = hosts
    address, one, other = (pattern.format(number) for number in (10, 2, 3))
    shared = [address, "dev", "cable", *(["nodad"] if ":" in address else [])]
    first.ip("address", "add", *shared)
    assert first.start("-c", SERVER, address).stdout.readline() == "listens\n"
    first.start(PROGRAM, address, 9145, one, other)
    taking = second.start(PROGRAM, address, 9145, other, one)
    waiting = client.start("-c", CLIENT, address)
    assert waiting.stdout.readline() == "asked\n"
    time.sleep(3 * clients.INTERVAL)
    first.ip("link", "set", "cable", "down")
    second.ip("address", "add", *shared)
    # Flush the client's ARP cache, to simulate keepalived's gratuitous ARP after a failover.
    client.ip("neighbour", "flush", "dev", "switch")
    assert (
        taking.stdout.readline()
        == f"took over the VIP {address}: resetting 1 client connections of the load balancer that held it before\n"
    )
    assert waiting.stdout.readline() == "ConnectionResetError\n"


def test_long_client_connection_list_is_sent_to_peers_in_several_udp_packets():
    found = [clients.Connection(9000, "192.0.2.7", port) for port in range(40)] + [
        clients.Connection(9010, "2001:db8::7", 41)
    ]
    with (
        socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as link,
        socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as sender,
    ):
        link.bind(("127.0.0.1", 0))
        texts = list(clients.datagrams("192.0.2.10", found))
        for text in (b"\xff\xff", b"7", b"a:b c:d", *texts):
            sender.sendto(text, link.getsockname())
        assert (
            len(texts) == 3
            and max(map(len, texts)) < 1200
            and list(clients.hear(link, ["127.0.0.1"])) == found
        )
        sender.sendto(texts[0], link.getsockname())
        assert list(clients.hear(link, ["192.0.2.3"])) == []


def test_host_counts_as_vip_holder_only_if_the_address_is_assigned_locally():
    assert [clients.holds(address) for address in ("127.0.0.1", "192.0.2.1", "2001:db8::1")] == [
        True,
        False,
        False,
    ]
