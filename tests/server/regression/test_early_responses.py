# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node responds before the end of a request's body. tests/modules/test_rejected_uploads.py adds nginx, TLS and more clients."""

from __future__ import annotations

import contextlib
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_quotas import limit
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import receive
from tests.support.waiting import eventually

ONE = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}
# It exceeds the socket buffers.
BODY = bytes(16 << 20)


@fixed_by("lingering-close", environment={"MINIO_API_REQUESTS_MAX": "4"}, **ONE)
def test_rejected_clients_finish_their_bodies_without_a_request_slot(nodes: Nodes) -> None:
    bucket = nodes.bucket()

    def free_slots() -> str:
        return nodes.get(1, bucket, location="").headers.get("x-ratelimit-remaining", "")

    with contextlib.ExitStack() as stack:
        uploads = []
        for _number in range(6):
            upload = nodes.send(1, "PUT", f"{bucket}/key", body=BODY, keys=None, only=0)
            uploads.append(stack.enter_context(upload))
            time.sleep(0.1)
        time.sleep(1)  # Go's HTTP server closes the connection after half a second.
        assert eventually(lambda: free_slots() == "4")
        for upload in uploads:
            try:
                upload.sendall(BODY)
            except ConnectionError as error:
                raise AssertionError("the node has reset the connection") from error
            assert receive(upload).one("Code") == "AccessDenied"


@pytest.mark.nightly
@pytest.mark.parametrize("case", ["quota", "anonymous", "wrong size"])
@fixed_by("console-uploads", consoles=True, **ONE)
def test_console_upload_that_ends_early_does_not_crash_the_node(nodes: Nodes, case: str) -> None:
    console, bucket = Console(nodes), limit(nodes, nodes.bucket(), 1_000_000)
    url = f"http://{console.address}/api/v1/buckets{bucket}/objects/upload"
    files = {str(1000 if case == "wrong size" else len(BODY)): ("key", BODY)}
    session = (
        {"headers": {"X-Anonymous": "1"}}
        if case == "anonymous"
        else {"cookies": console.web.cookies}
    )

    def upload(_number: int) -> int:
        with contextlib.suppress(requests.ConnectionError), requests.Session() as web:
            web.trust_env = False
            return web.post(f"{url}?prefix=key", files=files, timeout=60, **session).status_code
        return 0

    with ThreadPoolExecutor(4) as pool:
        statuses = set(pool.map(upload, range(60)))
    assert nodes.processes[1].poll() is None, nodes.log(1)[-3000:]
    assert statuses <= {"quota": {400}, "anonymous": {403}, "wrong size": {400, 500}}[case]
