# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports on loopback."""

from __future__ import annotations

import contextlib
import itertools
import os
import socket

# Yields the TCP ports for test servers. Each pytest-xdist worker has its own range of 1000, so that parallel tests do not
# collide.
PORTS = itertools.count(
    20000 + 1000 * int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
)


def free_port() -> int:
    """Return a free port from this worker's range, which lies below the kernel's ephemeral ports."""
    while True:
        port = next(PORTS)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port


def listens(address: str) -> bool:
    """Return whether HOST:PORT accepts connections."""
    host, _colon, port = address.partition(":")
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


def _reserve_port() -> socket.socket:
    """Reserve a TCP port for a MinIO node, so that other tests cannot take it while the node is stopped.

    The node's server can still bind the port.
    """
    while True:
        holder = socket.socket()
        try:
            holder.bind(("127.0.0.1", free_port()))
        except OSError:
            holder.close()
            continue
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return holder
