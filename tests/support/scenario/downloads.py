# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A download that lasts as long as a test needs it, and is never retried."""

from __future__ import annotations

import contextlib
import os
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

MIB = 2**20
# The kernels buffer up to 20 MiB between the node and the client. More must be left when the test ends, or a cut would go unnoticed.
SIZE, LEFT = 96 * MIB, 32 * MIB


@contextlib.contextmanager
def long_download(s3, bucket: str) -> Iterator[Callable[[], None]]:
    """Read an object at 64 KiB/s, and then the rest at full speed. Assert that it is complete.

    The slow part ends with the block, or when the yielded function is called.
    """
    content, hurry = os.urandom(SIZE), threading.Event()
    s3.put_object(Bucket=bucket, Key="long", Body=content)
    body = s3.get_object(Bucket=bucket, Key="long")["Body"]

    def read() -> bytes:
        begin = bytearray()
        while not hurry.wait(0.25):
            begin += body.read(16384)
        assert len(begin) < SIZE - LEFT, "the test took longer than its download"
        return bytes(begin) + body.read()

    with ThreadPoolExecutor(1) as pool:
        reading = pool.submit(read)
        try:
            yield hurry.set
        finally:
            hurry.set()
    is_complete = reading.result() == content
    assert is_complete
