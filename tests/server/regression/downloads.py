# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads that last as long as a test needs."""

from __future__ import annotations

import contextlib
import http.client
import shutil
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes


@contextlib.contextmanager
def slow_download(
    nodes: Nodes,
    key: str,
    expected: bytes,
    rate: int = 160_000,
    keys: tuple[str, str] | None = ROOT_USER,
    **headers: str,
) -> Iterator[threading.Event]:
    """Read through node 1 at `rate` bytes a second, and the rest when the block ends or sets the event.

    The server would drop a reader that pauses.
    """
    with (
        nodes.send(1, "GET", key, None, headers, keys=keys, timeout=90) as connection,
        ThreadPoolExecutor(1) as pool,
    ):
        response, hurry = http.client.HTTPResponse(connection), threading.Event()
        response.begin()

        def read() -> bytes:
            pieces = []
            while not hurry.wait(0.2):
                pieces.append(response.read(rate // 5))
            try:
                return b"".join(pieces) + response.read()
            except http.client.IncompleteRead:
                return b""

        body = pool.submit(read)
        try:
            yield hurry
        finally:
            hurry.set()
        whole = body.result() == expected
        assert whole, "the download was cut, or has other bytes"


@contextlib.contextmanager
def without_kept_parts(nodes: Nodes, *unable: int) -> Iterator[None]:
    """Let these nodes, or all, fail to keep a download's parts, as full drives do. The download then holds its key."""
    places = [nodes.file(node, "/.minio.sys/downloads") for node in unable or nodes.all]
    for place in places:
        shutil.rmtree(place, ignore_errors=True)
        place.touch()
    try:
        yield
    finally:
        for place in places:
            place.unlink()
