# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the module tests: a fake in-memory server, an HTTP server on loopback, and a time.sleep that returns at once."""

from __future__ import annotations

import http.server
import ssl
import threading
import time
from collections.abc import Iterator
from typing import Any, Callable

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api import client as client_module
from tests.unit.engine.in_memory import Memory


@pytest.fixture
def memory() -> Memory:
    return Memory()


@pytest.fixture(autouse=True)
def no_waiting(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(time, "sleep", lambda seconds: None)


class Server(http.server.ThreadingHTTPServer):
    def handle_error(self, request: Any, client_address: Any) -> None:
        """Suppress the test server's tracebacks: some tests make the client reject its TLS certificate on purpose."""


@pytest.fixture
def serve() -> Iterator[Callable[..., tuple[str, list[str]]]]:
    """Return a function that starts a local HTTP server, and returns the server's URL and the list of requests that it receives.

    answer(line) returns the status and body. Status 0 closes the connection without a response.
    """
    servers = []

    def make(
        answer: Callable[[str], tuple[int, bytes]], tls: ssl.SSLContext | None = None
    ) -> tuple[str, list[str]]:
        seen: list[str] = []

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def respond(self) -> None:
                line = f"{self.command} {self.path}"
                seen.append(line)
                self.rfile.read(int(self.headers.get("Content-Length") or 0))
                status, body = answer(line)
                if not status:
                    self.close_connection = True
                    return
                self.send_response(status)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                if self.command != "HEAD":
                    self.wfile.write(body)

            do_GET = do_HEAD = do_PUT = do_POST = do_DELETE = respond

            def log_message(self, *arguments: Any) -> None:
                """Suppress the access log."""

        server = Server(("127.0.0.1", 0), Handler)
        if tls:
            server.socket = tls.wrap_socket(
                server.socket, server_side=True, do_handshake_on_connect=False
            )
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        servers.append(server)
        return f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}", seen

    yield make
    for server in servers:
        server.shutdown()
        server.server_close()


@pytest.fixture
def answers(
    serve: Callable[..., tuple[str, list[str]]],
) -> Callable[..., tuple[client_module.Client, list[str]]]:
    """Return a function that takes HTTP status codes, and returns a client whose requests get those codes in turn, plus the list of its requests."""

    def make(
        *statuses: int, body: bytes = b"{}", retries: int = 3
    ) -> tuple[client_module.Client, list[str]]:
        left = list(statuses)
        url, seen = serve(lambda line: (left.pop(0), body))
        return client_module.Client(
            client_module.Connection([url], "access", "the-secret", timeout=5, retries=retries)
        ), seen

    return make
