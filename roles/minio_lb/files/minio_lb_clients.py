# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reset the client connections of a failed load balancer after a VIP failover.

    minio_lb_clients.py ADDRESS PORT OWN OTHER...

If a load balancer loses power, its clients wait for a response until their own timeout, 60 seconds in the S3 SDKs. To avoid that, the
holder of the VIP (ADDRESS) sends its list of connections to each OTHER load balancer, by UDP to PORT. After a failover, the new holder
sends each client an out-of-window TCP ACK. The client's kernel replies, and the local kernel resets the unknown connection. The client
then retries its request.
Standard library only.
"""

from __future__ import annotations

import contextlib
import ipaddress
import socket
import struct
import sys
import time
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

INTERVAL = 0.5
# Seconds for which a client connection is remembered after another load balancer last reported it.
FRESH = 5.0
# How many times to try resetting each client connection after a failover. Once is not enough,
# because the network can briefly keep routing the VIP to the failed load balancer.
TIMES = 4
ESTABLISHED = "01"
# Number of client connections that are reported to another load balancer in one UDP datagram. It is small enough to avoid IP fragmentation.
CONNECTIONS = 15


class Connection(NamedTuple):
    """A client connection: the load balancer's port, and the client's address and port."""

    own: int
    client: str
    port: int


def holds(address: str) -> bool:
    """Whether this host currently has the IP address. If so, a socket that connects to the address gets it as its source address too."""
    with socket.socket(family(address), socket.SOCK_DGRAM) as probe, contextlib.suppress(OSError):
        probe.connect((address, 9))
        return ipaddress.ip_address(probe.getsockname()[0]) == ipaddress.ip_address(address)
    return False


def family(address: str) -> socket.AddressFamily:
    return socket.AF_INET6 if ":" in address else socket.AF_INET


def connections(address: str) -> list[Connection]:
    """Established connections to the address. Read from /proc, because starting a process for each poll is too expensive."""
    packed = ipaddress.ip_address(address).packed
    own = "".join(f"{word:08X}" for (word,) in struct.iter_unpack("=I", packed)) + ":"
    found = []
    with open(f"/proc/self/net/{'tcp6' if ':' in address else 'tcp'}", encoding="ascii") as table:
        for line in table:
            if own in line:
                _number, here, there, state = line.split()[:4]
                if here.startswith(own) and state == ESTABLISHED:
                    client, port = there.split(":")
                    words = (
                        int(client[first : first + 8], 16) for first in range(0, len(client), 8)
                    )
                    found.append(
                        Connection(
                            int(here[len(own) :], 16),
                            str(ipaddress.ip_address(struct.pack(f"={len(packed) // 4}I", *words))),
                            int(port, 16),
                        )
                    )
    return found


def read(lines: Iterable[str]) -> Iterator[Connection]:
    """Parse lines of the form "VIP:port client:port". Malformed lines are skipped."""
    for line in lines:
        with contextlib.suppress(ValueError):
            (_address, own), (client, port) = (part.rsplit(":", 1) for part in line.split())
            yield Connection(int(own), str(ipaddress.ip_address(client.strip("[]"))), int(port))


def datagrams(address: str, found: list[Connection]) -> Iterator[bytes]:
    lines = [f"{address}:{own} {client}:{port}" for own, client, port in found]
    for first in range(0, len(lines), CONNECTIONS):
        yield "\n".join(lines[first : first + CONNECTIONS]).encode()


def hear(link: socket.socket, others: Collection[str]) -> Iterator[Connection]:
    """The client connections that other load balancers have reported over UDP since the last call."""
    with contextlib.suppress(BlockingIOError):
        while True:
            text, sender = link.recvfrom(65535, socket.MSG_DONTWAIT)
            if sender[0] in others:
                yield from read(text.decode("ascii", "replace").splitlines())


def segment(address: str, connection: Connection) -> bytes:
    """Build a TCP ACK with a sequence number outside the client's window. The client's reply makes the local kernel reset the connection."""
    header = struct.pack("!HHLLBBHHH", connection.own, connection.port, 0, 0, 5 << 4, 0x10, 0, 0, 0)
    covered = (
        b"".join(ipaddress.ip_address(end).packed for end in (address, connection.client)) + header
    )
    total = sum(struct.unpack(f"!{len(covered) // 2}H", covered)) + socket.IPPROTO_TCP + len(header)
    total = (total & 0xFFFF) + (total >> 16)
    return header[:16] + struct.pack("!H", ~(total + (total >> 16)) & 0xFFFF) + header[18:]


def remind(address: str, known: Collection[Connection]) -> None:
    with socket.socket(family(address), socket.SOCK_RAW, socket.IPPROTO_TCP) as raw:
        raw.bind((address, 0))
        for connection in known:
            # Ignore a send error, so that one unreachable client does not keep the other clients' connections from being reset.
            with contextlib.suppress(OSError):
                raw.sendto(segment(address, connection), (connection.client, 0))


def main() -> None:
    address, port, own, others = sys.argv[1], int(sys.argv[2]), sys.argv[3], sys.argv[4:]
    known: dict[Connection, float] = {}
    held, times = holds(address), 0
    with socket.socket(family(address), socket.SOCK_DGRAM) as link:
        link.bind((own, port))
        while True:
            now = time.monotonic()
            known = {
                connection: heard for connection, heard in known.items() if heard > now - FRESH
            }
            known.update(dict.fromkeys(hear(link, others), now))
            before, held = held, holds(address)
            if held and not before:
                times = TIMES
                print(
                    f"took over the VIP {address}: resetting {len(known)} client connections of the load balancer that held it before",
                    flush=True,
                )
            if held and times:
                remind(address, known)
                times -= 1
            elif held:
                for text in datagrams(address, connections(address)):
                    for other in others:
                        # Ignore a send error, so that a short network outage does not end this service. The list of connections
                        # is sent again in the next cycle.
                        with contextlib.suppress(OSError):
                            link.sendto(text, (other, port))
            time.sleep(INTERVAL)


if __name__ == "__main__":
    main()
