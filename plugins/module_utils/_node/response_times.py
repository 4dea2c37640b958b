# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time the responses of the other nodes' servers. A lossy link and a lack of CPU both delay them.

The metrics collector runs a copy of this file, so it imports only the standard library.
"""

from __future__ import annotations

import contextlib
import http.client
import socket
import ssl
import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

# Each node times the next few, so that the cost for a node does not grow with the cluster.
WATCHED = 3
# Enough requests to meet several lost packets. The pause spreads them over the scheduler's periods.
REQUESTS, PAUSE = 40, 0.01
# No request begins after this many seconds, and none waits longer.
SECONDS = 3


def mean(url: str) -> float | None:
    """Return the mean seconds of a TCP handshake and a request, or None if the server is down."""
    parts = urlsplit(url)
    link = http.client.HTTPConnection(parts.netloc, timeout=SECONDS)
    if parts.scheme == "https":
        # The request has no secret, and the response is not used.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        link = http.client.HTTPSConnection(parts.netloc, timeout=SECONDS, context=context)
    times: list[float] = []
    with contextlib.closing(link), contextlib.suppress(OSError, http.client.HTTPException):
        link.connect()
        address, end = link.sock.getpeername()[:2], time.monotonic() + SECONDS
        while len(times) < REQUESTS and (began := time.monotonic()) < end:
            try:
                # A lost SYN costs a second, which lifts a lossy link far above the noise.
                with contextlib.suppress(socket.timeout):
                    socket.create_connection(address, SECONDS).close()
                link.request("GET", "/minio/health/live")
                link.getresponse().read()
            finally:
                times.append(time.monotonic() - began)
            time.sleep(PAUSE)
    return sum(times) / len(times) if times else None


def measure(own: str, urls: Mapping[str, str]) -> dict[str, float]:
    """Return the seconds of each node that the node `own` watches. `urls` has all nodes."""
    names = sorted(urls, key=lambda name: (name < own, name))
    watched = [name for name in names if name != own][:WATCHED]
    with ThreadPoolExecutor(WATCHED) as pool:
        means = pool.map(mean, [urls[name] for name in watched])
    return {name: seconds for name, seconds in zip(watched, means) if seconds is not None}
