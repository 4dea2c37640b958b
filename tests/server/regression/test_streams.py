# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stream of events, traces, logs or metrics shows only what its caller may see now."""

from __future__ import annotations

import contextlib
import re
import socket
import threading
from collections.abc import Iterator
from typing import Any

import pytest

from tests.server.regression.test_deny import deny
from tests.server.regression.test_integrity_accounts import SECRET, add_access_key, add_user, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.server.regression.ways import ADMIN
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly
CREATED = {"events": "s3:ObjectCreated:*", "ping": "1"}
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"]}


class Stream:
    """Collects a response that does not end by itself."""

    def __init__(self, connection: socket.socket) -> None:
        self.connection, self.heard = connection, b""
        threading.Thread(target=self._read, daemon=True).start()

    def _read(self) -> None:
        with contextlib.suppress(OSError):
            while piece := self.connection.recv(65536):
                self.heard += piece

    def ended(self) -> bool:
        return self.heard.endswith(b"\r\n0\r\n\r\n")

    def events(self) -> int:
        return re.sub(rb"\r\n[0-9a-f]+\r\n", b"", self.heard).count(b'"eventName"')

    def close(self) -> None:
        with contextlib.suppress(OSError), self.connection:
            self.connection.shutdown(socket.SHUT_RDWR)


@contextlib.contextmanager
def opened(nodes: Nodes, requests: dict[Any, tuple[str, dict, Any]]) -> Iterator[dict[Any, Stream]]:
    """Open a stream for each path, query and keys, in this order."""
    streams = {}
    try:
        for name, (path, query, keys) in requests.items():
            options = {} if keys == "root" else {"keys": keys}
            streams[name] = Stream(nodes.send(1, "GET", path, query, timeout=120, **options))
        until("the streams", lambda: all(b" 200 " in one.heard[:20] for one in streams.values()))
        yield streams
    finally:
        for stream in streams.values():
            stream.close()


@fixed_by("streams-follow-access", fails_on="2.0.0")
def test_stream_ends_when_its_caller_loses_the_access(nodes: Nodes) -> None:
    bucket, public, denied = nodes.bucket(), nodes.bucket(), nodes.bucket()
    listen = {"Effect": "Allow", "Principal": "*", "Action": "s3:ListenBucketNotification"}
    must(nodes.set(1, public, "policy", document(listen | {"Resource": ARN + public[1:]})))
    users = ["kept", "removed", "disabled", "demoted", "rekeyed"]
    for user in users:
        add_user(nodes, user)
        attach(nodes, "consoleAdmin", user)
    users += [add_access_key(nodes, "kept"), add_access_key(nodes, "disabled")]
    kinds = {
        bucket: CREATED,
        "/": CREATED,
        f"{ADMIN}/trace": {"healing": "true"},
        f"{ADMIN}/log": {},
        f"{ADMIN}/metrics": {"types": "1", "interval": "2s"},
    }
    requests: dict[Any, Any] = {
        (user, path): (path, query, (user, SECRET))
        for user in users
        for path, query in kinds.items()
    }
    requests["anonymous", public] = (public, CREATED, None)
    requests["root", denied] = (denied, CREATED, "root")
    with opened(nodes, requests) as streams:
        assert not eventually(lambda: any(one.ended() for one in streams.values()), 2)
        must(nodes.delete(2, f"{ADMIN}/remove-user", accessKey="removed"))
        nodes.mc(2, "admin", "user", "disable", "s3", "disabled")
        attach(nodes, "writeonly", "demoted")
        nodes.mc(2, "admin", "user", "add", "s3", "rekeyed", "another-secret")
        must(nodes.delete(2, public, policy=""))
        deny(nodes, denied, "s3:ListenBucketNotification", "")
        kept = {name for name in streams if name[0].endswith("kept")}

        def running() -> set[Any]:
            return {name for name, stream in streams.items() if not stream.ended()}

        assert eventually(lambda: running() == kept, 15), running() ^ kept
        must(nodes.put(2, f"{bucket}/later", b"x"))
        assert eventually(lambda: b"later" in streams["key-kept", bucket].heard)


@fixed_by("streams-follow-access", fails_on="2.0.0")
def test_listener_of_all_buckets_hears_none_that_a_policy_withholds(nodes: Nodes) -> None:
    shown, *hidden = (nodes.bucket() for _bucket in range(4))
    statements = (
        {"Effect": "Allow", "Action": "s3:ListenNotification", "Resource": f"{ARN}*"},
        {"Effect": "Deny", "Action": "s3:*", "Resource": ARN + hidden[0][1:]},
        {
            "Effect": "Deny",
            "Action": "s3:ListenBucketNotification",
            "Resource": ARN + hidden[1][1:],
        },
    )
    must(add_policy(nodes, "watch", document(*statements)))
    add_user(nodes, "watcher")
    attach(nodes, "watch", "watcher")
    deny(nodes, hidden[2], "s3:ListenBucketNotification", "")
    with opened(nodes, {"all": ("/", CREATED, ("watcher", SECRET))}) as streams:
        for node in (1, 2):
            for bucket in hidden:
                must(nodes.put(node, f"{bucket}/secret", b"x"))
            must(nodes.put(node, f"{shown}/through-{node}", b"x"))
            assert eventually(lambda node=node: b"through-%d" % node in streams["all"].heard)
        assert b"secret" not in streams["all"].heard


@fixed_by("flush-responses", fails_on="2.0.0", **ONE)
def test_listener_keeps_its_events_when_another_leaves(nodes: Nodes) -> None:
    bucket, removed = nodes.bucket(), CREATED | {"events": "s3:ObjectRemoved:*"}
    with (
        opened(nodes, {0: (bucket, removed, "root")}) as first,
        opened(nodes, {0: (bucket, CREATED, "root")}) as second,
        opened(nodes, {0: (bucket, removed, "root")}),
    ):
        first[0].close()
        pings = second[0].heard.count(b"Records")
        until("two pings", lambda: second[0].heard.count(b"Records") > pings + 1)
        must(nodes.put(1, f"{bucket}/later", b"x"))
        assert eventually(lambda: b"later" in second[0].heard, 10)


def go_metric(nodes: Nodes, name: str) -> float:
    text = nodes.request(1, "GET", "/minio/metrics/v3/debug/go", keys=None).body.decode()
    return float(re.findall(rf"(?m)^go_{name}(?:{{.*}})? (\S+)$", text)[0])


@pytest.mark.parametrize("most", ["4", "500000"])
@fixed_by("bounded-requests", fails_on="2.0.0", **ONE)
def test_buffer_of_a_listener_does_not_follow_the_limit_of_requests(
    nodes: Nodes, most: str
) -> None:
    nodes.environment |= {"MINIO_API_REQUESTS_MAX": most, "MINIO_PROMETHEUS_AUTH_TYPE": "public"}
    nodes.restart()
    bucket, before = nodes.bucket(versioned=True), go_metric(nodes, "memstats_alloc_bytes_total")
    with opened(
        nodes, {0: (bucket, CREATED | {"events": "s3:ObjectRemoved:*"}, "root")}
    ) as streams:
        assert go_metric(nodes, "memstats_alloc_bytes_total") - before < 100e6
        must(nodes.delete_all(1, bucket, [(str(number), "") for number in range(1000)]))
        assert eventually(lambda: streams[0].events() == 1000, 10), streams[0].events()


@fixed_by("audit-on-every-node", fails_on="2.0.0", **ONE)
def test_request_whose_client_has_left_is_audited(nodes: Nodes) -> None:
    receiver = Receiver()
    settings = {"ENABLE": "on", "ENDPOINT": receiver.url}
    nodes.environment |= {f"MINIO_AUDIT_WEBHOOK_{k}_SIEM": v for k, v in settings.items()}
    nodes.restart()
    with opened(nodes, dict.fromkeys(range(20), (nodes.bucket(), CREATED, "root"))):
        pass

    def audited() -> int:
        return sum("Listen" in entry.get("api", {}).get("name", "") for entry in receiver.events)

    assert eventually(lambda: audited() == 20, 10), audited()
