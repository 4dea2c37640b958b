# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The console applies all of a request or refuses it, and keeps nothing of a message that it does not know."""

from __future__ import annotations

import contextlib
import json
import struct

import pytest

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_write_policies import account, statement
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "standalone": ["drive"], "consoles": True, "fails_on": "2.0.0"}


@fixed_by("console-websocket-limit", **ONE)
def test_unknown_websocket_message_closes_the_connection(nodes: Nodes) -> None:
    """Each one stayed in memory, also without a login."""
    message, received = json.dumps({"mode": "other", "request_id": 1}).encode(), None
    with (
        Console(nodes).websocket("objectManager") as (link, _status),
        contextlib.suppress(TimeoutError),
    ):
        link.sendall(struct.pack("!BBI", 0x81, 0x80 | len(message), 0) + message)
        received = link.recv(1)
    assert received in (b"", b"\x88")


@fixed_by("console-dialogs", **ONE)
def test_new_bucket_has_all_of_its_settings_or_is_not_created(nodes: Nodes) -> None:
    console = Console(nodes)
    quota = {"quota": {"enabled": True, "quota_type": "hard", "amount": 1 << 30}}
    retention = {"retention": {"mode": "governance", "unit": "days", "validity": 1}}

    def create(name: str, settings: dict) -> tuple[bool, int]:
        answer = console.call("POST", "buckets", {"name": name, **settings})
        return answer.ok, nodes.request(1, "HEAD", f"/{name}").status

    assert create("negative", {"quota": quota["quota"] | {"amount": -1}}) == (False, 404)
    assert create("whole", quota | retention) == (True, 200)
    assert nodes.get(1, "/whole", **{"object-lock": ""}).one("Mode") == "GOVERNANCE"
    assert console.call("GET", "buckets/whole/quota").json()["quota"] == 1 << 30
    name, secret = account(nodes, nodes.bucket(), [statement("Allow", "s3:*", "/*")])
    console.call("POST", "login", {"accessKey": name, "secretKey": secret}).raise_for_status()
    assert create("forbidden", quota) == (False, 404)


@fixed_by("console-dialogs", **ONE)
def test_retired_field_does_not_change_the_allowed_origins(nodes: Nodes) -> None:
    console, origin = Console(nodes), "https://app.example"

    def save(workers: str) -> bool:
        fields = {"cors_allow_origin": origin, "replication_workers": workers}
        listed = [{"key": key, "value": value} for key, value in fields.items()]
        return console.call("PUT", "configs/api", {"key_values": listed}).ok

    assert (save(""), save("8")) == (True, False)
    shown = console.call("GET", "configs/api").json()[0]["key_values"]
    assert {"key": "cors_allow_origin", "value": origin} in shown
