# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for connections through a proxy command such as `ssh -W %h:%p host`."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any, Callable

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Unreachable

RELAY = f"{sys.executable} {Path(__file__).parents[2] / 'support/collection/relay.py'} %h %p"


def through(command: str, url: str, **options: object) -> Client:
    port = url.rpartition(":")[2]
    endpoint = f"{url.partition(':')[0]}://inside.example.com:{port}"
    return Client(
        Connection([endpoint], "key", "secret", proxy_command=command, retries=0, **options)
    )


def test_requests_go_through_the_proxy_command(serve: Callable[..., Any]) -> None:
    url, lines = serve(lambda line: (200, b"{}"))
    client = through(RELAY, url)
    for _request in range(2):
        assert client.admin("GET", "info").json() == {}
    assert len(lines) == 2


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        ("sh -c 'echo no way to %h >&2; exit 3'", "status 3: no way to inside.example.com"),
        ("no-such-program %h", "no-such-program: No such file"),
    ],
)
def test_failed_proxy_command_reports_its_error(command: str, reason: str) -> None:
    with pytest.raises(Unreachable, match=reason):
        through(command, "https://x:9000").admin("GET", "info")
