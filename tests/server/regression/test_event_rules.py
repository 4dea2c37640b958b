# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bucket's rules and a target's settings lose no event."""

from __future__ import annotations

import contextlib
import io
import socketserver
import threading
import zipfile
from collections.abc import Iterator

import pytest

from tests.server.regression.test_events import ONE, RULE, subscribe
from tests.server.regression.ways import ADMIN
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly


@fixed_by("durable-events", fails_on="2.0.0", **ONE)
def test_reading_the_rules_keeps_those_of_an_absent_target(nodes: Nodes) -> None:
    bucket, _receiver = subscribe(nodes)
    nodes.environment = {k: v for k, v in nodes.environment.items() if "NOTIFY" not in k}
    nodes.restart()
    until("the settings", lambda: nodes.get(1, bucket, notification="").status == 200)
    assert nodes.get(1, bucket, notification="").all("Queue") == []
    export = must(nodes.get(1, f"{ADMIN}/export-bucket-metadata", bucket=bucket[1:])).body
    assert b"OCR:webhook" in zipfile.ZipFile(io.BytesIO(export)).read(
        f"{bucket[1:]}/notification.xml"
    )


@fixed_by("durable-events", **ONE)
def test_first_writes_of_a_starting_server_send_their_events(nodes: Nodes) -> None:
    bucket, receiver = subscribe(nodes)
    for number in range(30):  # Their settings load first.
        must(nodes.put(1, f"/a-{number}", b""))
    nodes.stop(1)
    nodes.start(1, wait=False)
    keys: set[str] = set()

    def written() -> bool:
        for _attempt in range(200):
            if len(keys) < 5 and nodes.put(1, key := f"{bucket}/{len(keys)}", b"x").status == 200:
                keys.add(key)
        return len(keys) == 5

    until("five writes", written)
    assert eventually(lambda: receiver.objects() == keys, 15)


@fixed_by("durable-events", **ONE)
def test_rules_that_were_unreadable_at_the_start_apply_once_they_are_read(nodes: Nodes) -> None:
    bucket, receiver = subscribe(nodes)
    nodes.stop(1)
    file = nodes.file(1, f".minio.sys/buckets{bucket}/.metadata.bin/xl.meta")
    content = file.read_bytes()
    file.write_bytes(content[:-20] + bytes(20))
    nodes.start(1)
    until("the failed load", lambda: "Unable to load bucket metadata" in nodes.log(1), 20)
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(content)
    until("a write", lambda: nodes.put(1, f"{bucket}/key", b"x").status == 200, 20)
    assert eventually(lambda: receiver.objects() == {f"{bucket}/key"}, 15)


@contextlib.contextmanager
def redis() -> Iterator[tuple[str, list[bytes]]]:
    """Yield the address of a stand-in for Redis, and the names of the commands that it gets."""
    heard: list[bytes] = []

    class Handler(socketserver.StreamRequestHandler):
        def handle(self) -> None:
            while count := self.rfile.readline():
                words = [
                    self.rfile.read(int(self.rfile.readline()[1:]) + 2)[:-2]
                    for _word in range(int(count[1:]))
                ]
                heard.append(words[0])
                self.wfile.write(b"+none\r\n" if words[0] == b"TYPE" else b"+OK\r\n")

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"127.0.0.1:{server.server_address[1]}", heard
        finally:
            server.shutdown()


@pytest.mark.parametrize(("spelling", "command"), [("Access", b"RPUSH"), (" ", b"HSET")])
@fixed_by("durable-events", fails_on="2.0.0", **ONE)
def test_target_gets_events_with_any_accepted_format(
    nodes: Nodes, spelling: str, command: bytes
) -> None:
    with redis() as (address, heard):
        settings = {"ENABLE": "on", "ADDRESS": address, "KEY": "events", "FORMAT": spelling}
        nodes.environment |= {f"MINIO_NOTIFY_REDIS_{k}_APP": v for k, v in settings.items()}
        nodes.restart()
        bucket, rule = nodes.bucket(), RULE.format("APP").replace(":webhook", ":redis")
        must(nodes.set(1, bucket, "notification", rule.encode()))
        must(nodes.put(1, f"{bucket}/key", b"x"))
        assert eventually(lambda: command in heard, 10)
