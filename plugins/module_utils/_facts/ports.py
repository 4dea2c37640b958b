# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Test the ports between hosts with real TCP connections. Standard library only.

A refused connection does not tell a firewall from a service that is not installed yet. So a
temporary listener takes the place of such a service.
"""

from __future__ import annotations

import contextlib
import socket
import subprocess
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from .system import addresses, runs

# The transient unit of the listeners. systemd ends it after SECONDS if the run is interrupted.
UNIT, SECONDS = "minio-port-probe.service", 300
# Leaves time for a lost SYN packet to be resent twice, after 1 s and 3 s.
TIMEOUT = 5
# The watchdog's packet mark. Its fence around a hung server lets these packets pass.
MARK = 0x6D696E
# Takes "ADDRESS,PORT" arguments, and forks when it listens. A port in use has its real service.
LISTENER = """
import contextlib, os, select, socket, sys
servers = []
for address, port in (place.split(",") for place in sys.argv[1:]):
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with contextlib.suppress(OSError):
        servers.append(socket.create_server((address, int(port)), family=family))
if os.fork():
    sys.exit()
while True:
    for server in select.select(servers, [], [])[0]:
        with contextlib.suppress(OSError):
            server.accept()[0].close()
"""


def listen(ports: Sequence[int]) -> None:
    """Ensure listeners on those of the ports that are free. Without ports, end the listeners."""
    if bool(ports) == runs(UNIT):
        return
    start = [
        *("systemd-run", f"--unit={UNIT}", "--collect", "--service-type=forking"),
        "--description=Listeners for the test of MinIO's ports",
        *(f"--property=RuntimeMaxSec={SECONDS}", "/usr/bin/python3", "-c", LISTENER),
        *(f"{address},{port}" for address in addresses() for port in ports),
    ]
    command = start if ports else ["systemctl", "stop", UNIT]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise OSError(f"{command[0]} failed for {UNIT}: {done.stderr.strip()}")


def closed(
    source: str, targets: Sequence[Mapping[str, Any]], hosts: Mapping[str, Sequence[str]]
) -> dict[str, list[str]]:
    """Connect to the targets in parallel. Describe each failure, in `required` or `optional`.

    `targets`: each has hosts, port, service and required.
    `hosts`: the addresses of the hosts to test. One address that accepts is enough.
    """
    probes = [
        (host, target)
        for target in targets
        for host in target["hosts"]
        if host in hosts and host != source
    ]
    with ThreadPoolExecutor(len(probes) or 1) as pool:
        errors = pool.map(lambda probe: connect(hosts[probe[0]], probe[1]["port"]), probes)
    found: dict[str, list[str]] = {"required": [], "optional": []}
    for (host, target), error in zip(probes, errors):
        if error:
            found["required" if target["required"] else "optional"].append(
                f"{source} cannot connect to {host} on port {target['port']} "
                f"({target['service']}): {error}"
            )
    return found


def connect(places: Sequence[str], port: int) -> str:
    """Return "" if one of the addresses accepts a connection, or else the errors."""
    errors = []
    for address in places:
        try:
            with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET) as link:
                with contextlib.suppress(OSError):
                    link.setsockopt(socket.SOL_SOCKET, socket.SO_MARK, MARK)
                link.settimeout(TIMEOUT)
                link.connect((address, port))
            return ""
        except OSError as error:
            errors.append(f"{error.strerror or error} at {address}")
    return ", ".join(errors) or "its name does not resolve"
