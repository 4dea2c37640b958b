# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests with very large bodies, and what each costs the first node in memory."""

from __future__ import annotations

import contextlib
import re
import resource
import select
import socket
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.support.nodes import Nodes
from tests.support.s3 import Response, Texts, receive

MIB = 1 << 20
# The key derivation of an encrypted admin request takes 64 MiB, and that of its response again.
ALLOWED = 160 * MIB
CAP = 3 << 30


@dataclass(frozen=True)
class Body:
    """`start`, and then `unit` again and again, to about `size` bytes."""

    name: str
    size: int
    start: bytes
    unit: bytes
    content_type: str = "application/x-www-form-urlencoded"
    chunked: bool = False

    def blocks(self) -> list[bytes]:
        block = self.unit * max(1, 60_000 // len(self.unit))
        return [self.start or self.unit, *[block] * (self.size // len(block) - 1)]


class _UnsignedPayload(S3SigV4Auth):
    def payload(self, request: AWSRequest) -> str:
        return str(request.context["payload"])


def signed(
    method: str, url: str, headers: Texts, keys: tuple[str, str], payload: str = "UNSIGNED-PAYLOAD"
) -> dict[str, str]:
    """Return the headers with a signature that does not depend on the body."""
    request = AWSRequest(method, url, dict(headers))
    request.context["payload"] = payload
    _UnsignedPayload(Credentials(*keys), "s3", "us-east-1").add_auth(request)
    return dict(request.headers)


class Meter:
    """Collects the cases that end the first node, or that raise its memory by more than ALLOWED."""

    def __init__(self, nodes: Nodes) -> None:
        self.nodes, self.faults, self._before = nodes, list[str](), 0

    def _memory(self, field: str) -> int:
        status = Path(f"/proc/{self.nodes.processes[1].pid}/status").read_text()
        found = re.search(rf"{field}:\s*(\d+)", status)
        return int(found[1]) << 10 if found else CAP

    def _too_much(self) -> bool:
        return self._memory("VmHWM") - self._before > ALLOWED

    def holds(self, case: str, action: Callable[[], object]) -> bool:
        """Run one case. After a fault the node is started anew, because Go keeps freed memory."""
        process = self.nodes.processes[1]
        resource.prlimit(process.pid, resource.RLIMIT_DATA, (CAP, CAP))
        Path(f"/proc/{process.pid}/clear_refs").write_text("5")  # Resets the peak.
        self._before = self._memory("VmRSS")
        action()
        if not self._too_much():
            return True
        growth = (self._memory("VmHWM") - self._before) // MIB
        self.faults.append(
            f"{case}: {'ended' if self._memory('VmHWM') == CAP else f'{growth} MiB'}"
        )
        self.nodes.kill(1)
        self.nodes.start(1)
        return False

    def send(self, address: str, method: str, target: str, headers: Texts, body: Body) -> Response:
        """Send until the body ends, the server responds, or its memory has grown too much."""
        blocks = body.blocks()
        length = f"Content-Length: {sum(map(len, blocks))}"
        lines = [f"{method} {target} HTTP/1.1", f"Host: {address}", "Connection: close"]
        lines += ["Transfer-Encoding: chunked" if body.chunked else length]
        lines += [f"{name}: {value}" for name, value in headers.items()]

        def framed() -> Iterator[bytes]:
            yield "\r\n".join([*lines, "", ""]).encode()
            for block in [*blocks, b""]:
                yield b"%x\r\n%s\r\n" % (len(block), block) if body.chunked else block

        host, _colon, port = address.partition(":")
        link = socket.create_connection((host, int(port)), 60)
        with contextlib.suppress(ConnectionError):
            for number, block in enumerate(framed(), 1):
                if select.select([link], [link], [], 60)[0]:
                    break
                if number % 64 == 0 and self._too_much():
                    link.close()
                    return Response(0, {}, b"")
                link.sendall(block)
        return receive(link, method)
