# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients that pause for longer than the default timeouts of MinIO and nginx."""

from __future__ import annotations

import contextlib
import http.client
import os
import time
from pathlib import Path

import pytest

from tests.modules.test_balancer import signed
from tests.releases import installed
from tests.support.collection.deployment import deployed, environment
from tests.support.server import Server

pytestmark = pytest.mark.nightly
PAUSE = 45
# The size of the test object in bytes. It exceeds all buffers between drive and client, so a paused client really stalls the
# transfer.
SIZE = 96 << 20


def begin(balancer: Server, method: str, key: str, **headers: str) -> http.client.HTTPConnection:
    address = f"127.0.0.1:{balancer.port}"
    url = signed(balancer, f"{method.lower()}_object", address, Bucket="slow", Key=key)
    client = http.client.HTTPConnection(address, timeout=120)
    client.request(method, url.partition(address)[2], headers=headers)
    return client


def test_uploads_and_downloads_survive_a_client_pause_of_45_seconds(tmp_path: Path) -> None:
    """To save time, three transfers pause at once: an upload, a download, and an upload that MinIO has already rejected."""
    content = os.urandom(SIZE)
    first, rest = content[: SIZE // 16], content[SIZE // 16 :]
    length = {"Content-Length": str(SIZE)}
    with deployed(tmp_path, 3, installed()) as balancer, contextlib.ExitStack() as clients:
        s3 = balancer.boto3()
        s3.create_bucket(Bucket="slow")
        for key, body in (("down", content), ("taken", b"x")):
            s3.put_object(Bucket="slow", Key=key, Body=body)
        up, rejected, down = (
            clients.enter_context(contextlib.closing(client))
            for client in (
                begin(balancer, "PUT", "up", **length),
                begin(balancer, "PUT", "taken", **length, **{"If-None-Match": "*"}),
                begin(balancer, "GET", "down"),
            )
        )
        up.send(first)
        rejected.send(first)
        download = down.getresponse()
        assert download.read(len(first)) == first

        time.sleep(PAUSE)

        assert download.read() == rest
        up.send(rest)
        assert up.getresponse().status == 200
        assert s3.get_object(Bucket="slow", Key="up")["Body"].read() == content
        rejected.send(rest)
        assert rejected.getresponse().status == 412


def test_idle_timeout_from_the_inventory_overrides_the_roles_default(tmp_path: Path) -> None:
    settings = {"MINIO_IDLE_TIMEOUT": "5m"}
    assert environment(tmp_path, minio_server_settings=settings) == settings
