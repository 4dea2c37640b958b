# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make client requests wait while all nodes restart at once.

    minio_lb_hold.py SWITCH PORT SECONDS

While the file SWITCH exists, nginx sends an auth_request to 127.0.0.1:PORT before it forwards a request. This script responds with 204
when it is stopped, or after SECONDS. If it is killed, nothing listens on the port and nginx does not wait.
Standard library only.
"""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import socket
import sys

YES = b"HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n"


def ready() -> None:
    """Tell systemd that the service is ready, so that nginx pauses new requests from now on."""
    address = os.environ.get("NOTIFY_SOCKET", "")
    if address:
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as stream:
            stream.sendto(b"READY=1", address.replace("@", "\0", 1))


async def hold(switch: str, port: int, seconds: float) -> None:
    over, asking = asyncio.Event(), set()
    for number in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(number, over.set)

    async def answer(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        asking.add(asyncio.current_task())
        with contextlib.suppress(OSError, asyncio.IncompleteReadError, asyncio.LimitOverrunError):
            await reader.readuntil(b"\r\n\r\n")
            await over.wait()
            writer.write(YES)
            await writer.drain()
        writer.close()

    server = await asyncio.start_server(answer, "127.0.0.1", port, backlog=4096)
    with open(switch, "w", encoding="utf-8"):
        ready()
    with contextlib.suppress(asyncio.TimeoutError):
        await asyncio.wait_for(over.wait(), seconds)
    # nginx pauses new requests only while the file `switch` exists. After deleting it, keep listening briefly for requests that have already seen the file.
    os.unlink(switch)
    over.set()
    await asyncio.sleep(0.2)
    server.close()
    if asking:
        await asyncio.wait(asking, timeout=5)


if __name__ == "__main__":
    asyncio.run(hold(sys.argv[1], int(sys.argv[2]), float(sys.argv[3])))
