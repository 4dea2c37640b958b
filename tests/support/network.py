# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ports and certificates for servers on loopback."""

from __future__ import annotations

import contextlib
import itertools
import os
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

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


def reserve_port(host: str) -> socket.socket:
    """Hold a port, so that other tests cannot take it while its server is stopped. The server can still bind it."""
    while True:
        holder = socket.socket()
        try:
            holder.bind((host, free_port()))
        except OSError:
            holder.close()
            continue
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return holder


@contextlib.contextmanager
def black_hole(host: str) -> Iterator[str]:
    """Yield a HOST:PORT that does not respond to connections, because its accept queue is full."""
    with socket.create_server((host, 0), backlog=0) as server:
        with socket.create_connection(server.getsockname()):
            yield f"{host}:{server.getsockname()[1]}"


def self_signed(folder: Path) -> Path:
    """Make `folder` a --certs-dir of MinIO, with a certificate for localhost and 127.0.0.1. Return the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    command = (
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=localhost"
        " -addext subjectAltName=DNS:localhost,IP:127.0.0.1 -keyout private.key -out public.crt"
    )
    subprocess.run(command.split(), cwd=folder, check=True, capture_output=True)
    return folder
