# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A proxy that records requests."""

from __future__ import annotations

import contextlib
import re
import socket
import threading

READING = (b"GET", b"HEAD")
# The path of an admin API request that uses POST but only reads, so it does not count as a write.
READ_ONLY_POST = b"/minio/admin/v3/background-heal/status"


class Wire:
    """A TCP proxy in front of the server that records the method and path of each request."""

    LINE = re.compile(rb"\A(GET|HEAD|PUT|POST|DELETE) (\S+) HTTP/1\.1\r\n")

    def __init__(self, target: int) -> None:
        self.requests: list[tuple[bytes, bytes]] = []
        # Set this attribute to an empty set to make the proxy drop the first response to each write request. The set then
        # collects the requests that the client has not retried yet. None disables this.
        self.lost: set[tuple[bytes, bytes]] | None = None
        self._cut: set[socket.socket] = set()
        self._target = target
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    @property
    def writes(self) -> list[tuple[bytes, bytes]]:
        return [
            request
            for request in self.requests
            if request[0] not in READING and request[1] != READ_ONLY_POST
        ]

    def _accept(self) -> None:
        while True:
            client, _address = self._listener.accept()
            try:
                server = socket.create_connection(("127.0.0.1", self._target))
            except OSError:
                # The server is restarting, so close the client's connection.
                client.close()
                continue
            for source, sink, watched in ((client, server, True), (server, client, False)):
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                threading.Thread(
                    target=self._pump, args=(source, sink, watched), daemon=True
                ).start()

    def _pump(self, source: socket.socket, sink: socket.socket, watched: bool) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                line = self.LINE.match(data) if watched else None
                if line:
                    request = (line[1], line[2])
                    self.requests.append(request)
                    if self.lost is not None and request in self.lost:
                        self.lost.remove(request)
                    elif self.lost is not None and request[0] not in READING:
                        self.lost.add(request)
                        self._cut.add(sink)
                if source in self._cut:
                    break
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_WR)
