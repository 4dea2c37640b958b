# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the controller's state: its libraries, its addresses, and its way to an endpoint."""

from __future__ import annotations

import contextlib
import importlib
import socket
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import urlsplit

# What the modules import. minio.crypto needs all of that library's own requirements.
LIBRARIES = ("minio", "minio.crypto", "cryptography")
# Leaves time for a lost SYN packet to be resent twice, after 1 s and 3 s.
TIMEOUT = 5


def library_error() -> str:
    """Return why a library cannot be imported, or ""."""
    try:
        for name in LIBRARIES:
            importlib.import_module(name)
    except ImportError as error:
        return str(error)
    return ""


def is_own(address: str) -> bool:
    """Return whether this machine has the IP address: it is then its own source address."""
    with contextlib.suppress(OSError):
        family, *_rest, target = socket.getaddrinfo(address, 9, flags=socket.AI_NUMERICHOST)[0]
        return _source(family, target) == target[0]
    return False


def _source(family: socket.AddressFamily, target: Any) -> str:
    # Connecting a UDP socket chooses the route, and sends nothing.
    with socket.socket(family, socket.SOCK_DGRAM) as probe:
        probe.connect(target)
        return str(probe.getsockname()[0])


def ways(urls: Sequence[str]) -> list[dict[str, Any]]:
    """Try the way to each URL, in parallel."""
    with ThreadPoolExecutor(max(len(urls), 1)) as pool:
        return list(pool.map(_way, urls))


def _way(url: str) -> dict[str, Any]:
    found: dict[str, Any] = {"host": "", "address": "", "source": "", "answers": False}
    found["place"] = url.rpartition("@")[2].rpartition("://")[2]
    try:
        parts = urlsplit(url)
        found["host"] = parts.hostname or ""
        if not parts.hostname:
            raise ValueError("a URL has the form https://HOST:PORT")
        port = parts.port or (80 if parts.scheme == "http" else 443)
        targets = socket.getaddrinfo(found["host"], port, type=socket.SOCK_STREAM)
    except (OSError, ValueError) as error:
        return {**found, "error": getattr(error, "strerror", None) or str(error)}
    reason = ""
    for family, *_rest, target in targets:
        try:
            route = {"address": target[0], "source": _source(family, target), "error": ""}
        except OSError as error:
            reason = error.strerror or str(error)
            continue
        if _answers(family, target):
            return {**found, **route, "answers": True}
        found = found if found["source"] else {**found, **route}
    return {"error": reason, **found}


def _answers(family: socket.AddressFamily, target: Any) -> bool:
    with socket.socket(family, socket.SOCK_STREAM) as probe:
        probe.settimeout(TIMEOUT)
        try:
            probe.connect(target)
        except OSError as error:
            return isinstance(error, ConnectionError)
    return True
