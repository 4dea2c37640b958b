# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The patches of the admin console, by the requests of its pages. Also sharing by a presigned POST."""

from __future__ import annotations

import contextlib
import json
import socket
import struct
from collections.abc import Iterator
from datetime import datetime, timedelta, timezone
from typing import Any

import pytest
import requests

from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.network import listens
from tests.support.nodes import Nodes
from tests.support.waiting import until


class Console:
    """A session at the console of the first node."""

    def __init__(self, nodes: Nodes, keys: tuple[str, str] = ROOT_USER) -> None:
        self.address, self.web = nodes.consoles[1], requests.Session()
        self.web.trust_env = False
        login = {"accessKey": keys[0], "secretKey": keys[1]}
        until("the login", lambda: listens(self.address) and self.call("POST", "login", login).ok)

    def call(self, method: str, path: str, body: Any = None, **options: Any) -> requests.Response:
        url = f"http://{self.address}/api/v1/{path}"
        return self.web.request(method, url, json=body, timeout=60, **options)

    @contextlib.contextmanager
    def websocket(self, path: str) -> Iterator[tuple[socket.socket, bytes]]:
        """Connect without a session. Yield the connection and the HTTP status."""
        host, _colon, port = self.address.partition(":")
        with socket.create_connection((host, int(port)), timeout=10) as link:
            link.sendall(
                f"GET /ws/{path} HTTP/1.1\r\nHost: {self.address}\r\nUpgrade: websocket\r\n"
                "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n".encode()
            )
            yield link, link.recv(4096).split()[1]


@fixed_by("console-share-link", count=1, drives=4, consoles=True)
def test_share_link_is_a_presigned_download_of_the_chosen_version(nodes: Nodes) -> None:
    console, bucket, key = Console(nodes), nodes.bucket(versioned=True).strip("/"), "ä b+%/x.html"
    version = nodes.s3().put_object(Bucket=bucket, Key=key, Body=b"first")["VersionId"]
    nodes.s3().put_object(Bucket=bucket, Key=key, Body=b"second")

    def share(**headers: str) -> str:
        query, path = {"prefix": key, "version_id": version}, f"buckets/{bucket}/objects/share"
        return str(console.call("GET", path, params=query, headers=headers).json())

    assert share().startswith(f"http://{nodes.address(1)}/{bucket}/")
    download = requests.get(share(), timeout=60)
    assert download.content == b"first"
    assert download.headers["Content-Disposition"] == "attachment; filename=x.html"
    balanced = {"Host": "[2001:db8::10]:9010", "X-Minio-S3-Port": "9000"}
    cookie = f"token={console.web.cookies['token']}"
    assert share(Cookie=cookie, **balanced).startswith("http://[2001:db8::10]:9000/")
    assert share(Cookie=cookie, Host="example.com").startswith("http://example.com/api/v1/")


@fixed_by("console-admin-guards", count=1, drives=4, consoles=True)
def test_console_rejects_other_origins_and_anonymous_admin_requests(nodes: Nodes) -> None:
    console = Console(nodes)
    for origin, status in ((nodes.address(1), 403), (console.address, 200)):
        headers = {"Origin": f"http://{origin}"}
        assert (
            console.call("POST", "buckets", {"name": "new"}, headers=headers).status_code == status
        )
    assert "unpkg" not in console.call("GET", "session").headers["Content-Security-Policy"]
    console.web.cookies.clear()
    target = {"accessKey": ROOT_USER[0], "secretKey": ROOT_USER[1], "useTLS": False}
    target["targetURL"] = f"http://{nodes.address(1)}"
    assert console.call("POST", "list-external-buckets", target).status_code == 403
    assert console.call("GET", "admin/info/widgets/1").status_code == 403
    with console.websocket("console") as (_link, refused):
        assert refused == b"401"


@pytest.mark.nightly
@fixed_by("console-websocket-limit", count=1, drives=4, consoles=True)
def test_large_websocket_message_closes_the_connection(nodes: Nodes) -> None:
    with (
        Console(nodes).websocket("objectManager") as (link, status),
        contextlib.suppress(TimeoutError),
    ):
        # The header of a masked text frame of 1 MiB.
        link.sendall(struct.pack("!BBQI", 0x81, 0xFF, 1 << 20, 0))
        status += link.recv(4)
    # Close code 1009: the message is too big.
    assert status == b"101" + struct.pack("!BBH", 0x88, 2, 1009)


@pytest.mark.nightly
@fixed_by("SN-2026-025", count=1, drives=4, consoles=True)
def test_disabling_an_access_key_leaves_its_policy_alone(nodes: Nodes) -> None:
    console = Console(nodes)

    def policy(buckets: int) -> str:
        resources = [f"arn:aws:s3:::bucket-{number}/*" for number in range(buckets)]
        allowed = {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": resources}
        return json.dumps({"Version": "2012-10-17", "Statement": [allowed]})

    # The parent's policy is larger than an access key's may be.
    assert console.call("POST", "policies", {"name": "large", "policy": policy(300)}).ok
    user = {"accessKey": "owner", "secretKey": ROOT_USER[1], "groups": [], "policies": ["large"]}
    assert console.call("POST", "users", user).ok
    for own in ("", policy(1)):
        # The server accepts no expiry within 15 minutes, and this one gets there during the test.
        expiry = datetime.now(timezone.utc) + timedelta(minutes=15, seconds=10)
        wanted = {"policy": own, "expiry": expiry.isoformat(timespec="seconds")}
        key = console.call("POST", "user/owner/service-accounts", wanted).json()
        assert key["url"] == f"http://{nodes.address(1)}"
        path = f"service-accounts/{key['accessKey']}"
        shown = console.call("GET", path).json()
        until("the expiry", lambda: expiry - datetime.now(timezone.utc) < timedelta(minutes=15))
        saved = {"policy": shown.get("policy", ""), "expiry": shown["expiration"], "status": "off"}
        assert console.call("PUT", path, saved).ok
        assert console.call("GET", path).json() == {**shown, "accountStatus": "off"}
        assert shown.get("impliedPolicy", False) == (not own)


@fixed_by("post-policy-tagging", count=1, drives=4)
def test_presigned_post_may_allow_any_tags(nodes: Nodes) -> None:
    s3, bucket = nodes.s3(signature_version="s3v4"), nodes.bucket().strip("/")
    tags = "<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>"
    for start, status in (("", 204), ("<Other", 403)):
        form = s3.generate_presigned_post(
            bucket, "k", Conditions=[["starts-with", "$tagging", start]]
        )
        fields = {**form["fields"], "tagging": tags}
        assert (
            requests.post(form["url"], fields, files={"file": b"x"}, timeout=60).status_code
            == status
        )
    assert s3.get_object_tagging(Bucket=bucket, Key="k")["TagSet"] == [{"Key": "a", "Value": "b"}]
