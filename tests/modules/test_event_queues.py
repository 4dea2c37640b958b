# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The queue that a new notification or audit target gets, and the alert for its set-aside events."""

from __future__ import annotations

import socketserver
import struct
import threading

import pytest
import requests

from ansible_collections.oracle1.minio.plugins.module_utils._resources.config import durable
from tests.modules.test_dashboards import scraping
from tests.server.regression.test_events import ONE, subscribe, upload
from tests.support.nodes import Nodes
from tests.support.server import running
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver
from tests.unit.prometheus import rendered


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("queues")) as started:
        yield started


def queue_of(run, name):
    return run("config", {"name": name, "settings": {"queue_dir": "/other"}}, check=True)["diff"][
        "before"
    ]["settings"].get("queue_dir", "")


@pytest.mark.parametrize(
    ("kind", "settings", "queued"),
    [
        ("webhook", {}, True),
        ("webhook", {"queue_dir": ""}, False),
        ("mqtt", {}, True),
        ("mqtt", {"qos": 2}, True),
        ("mqtt", {"qos": 0}, False),
    ],
)
def test_new_target_gets_a_queue_unless_it_says_otherwise(
    converge, run, server, own_queue, kind, settings, queued
):
    name = f"notify_{kind}:{server.new('target')}"
    address = (
        {"endpoint": Receiver().url}
        if kind == "webhook"
        else {"enable": False, "broker": "tcp://127.0.0.1:1", "topic": "t"}
    )
    converge("config", {"name": name, "settings": address | settings})
    assert queue_of(run, name) == (own_queue if queued else "")


def test_existing_target_stays_without_a_queue(run, server):
    url = Receiver().url
    server.mc("admin", "config", "set", "s3", "notify_webhook:old", f"endpoint={url}")
    assert not run("config", {"name": "notify_webhook:old", "settings": {"endpoint": url}})[
        "changed"
    ]


def test_target_is_created_on_a_server_that_cannot_write_the_default_queue(run, monkeypatch):
    monkeypatch.setattr(durable, "QUEUES", "/dev/null")
    target = {"name": "notify_webhook:foreign", "settings": {"endpoint": Receiver().url}}
    assert [run("config", target)["changed"] for _ in range(2)] == [True, False]
    assert queue_of(run, target["name"]) == ""
    target["settings"]["queue_dir"] = "/dev/null/events"
    assert "queue store" in run("config", target)["msg"]


def test_new_amqp_target_has_persistent_and_confirmed_events_unless_it_says_otherwise(run):
    def planned(**settings):
        target = {"name": "notify_amqp:app", "settings": {"exchange": "events", **settings}}
        after = run("config", target, check=True)["diff"]["after"]["settings"]
        return after["delivery_mode"], after["publisher_confirms"]

    assert planned() == ("2", "on")
    assert planned(delivery_mode=1, publisher_confirms=False) == ("1", "off")


def audited(run, server, receiver):
    """Add an audit target. Return a function that tells whether it has got a new bucket's entry."""
    name = f"audit_webhook:{server.new('siem')}"
    assert run("config", {"name": name, "settings": {"endpoint": receiver.url}})["changed"]
    return lambda bucket: any(entry["api"].get("bucket") == bucket for entry in receiver.events)


@pytest.mark.nightly
def test_audit_entries_survive_a_restart_while_their_receiver_is_down(run, server):
    receiver, bucket = Receiver(), server.new()
    has = audited(run, server, receiver)
    receiver.answer = lambda _entry: 503
    server.mc("mb", f"s3/{bucket}")
    server.restart()
    receiver.answer = lambda _entry: 200
    assert eventually(lambda: has(bucket), 60)


def test_audit_entries_arrive_from_a_server_that_cannot_write_the_queue(run, server, monkeypatch):
    monkeypatch.setattr(durable, "QUEUES", "/dev/null")
    has, bucket = audited(run, server, Receiver()), server.new()
    server.mc("mb", f"s3/{bucket}")
    assert eventually(lambda: has(bucket))


class Kafka(socketserver.StreamRequestHandler):
    """A stand-in for a broker. It has the topic `audit`, because a failed delivery would count as offline."""

    def handle(self):
        while size := self.rfile.read(4):
            request, port = self.rfile.read(int.from_bytes(size)), self.server.server_address[1]
            if request[:2] == b"\0\0":  # Produce, version 2.
                answer = struct.pack(">ih5siihqqi", 1, 5, b"audit", 1, 0, 0, 0, -1, 0)
            else:  # Metadata, version 1: one broker, which leads the only partition.
                answer = struct.pack(">iih9sihi", 1, 1, 9, b"127.0.0.1", port, -1, 1)
                answer += struct.pack(">ihh5s?ih6i", 1, 0, 5, b"audit", False, 1, 0, 0, *[1] * 5)
            body = request[4:8] + answer
            self.wfile.write(struct.pack(">i", len(body)) + body)


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("is_up", "is_writable", "queued"),
    [(True, True, True), (True, False, False), (False, True, True)],
)
def test_kafka_audit_target_gets_a_queue_only_if_the_server_can_write_it(
    run, monkeypatch, is_up, is_writable, queued
):
    broker = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Kafka)
    broker.daemon_threads = True
    threading.Thread(target=broker.serve_forever, daemon=True).start()
    if not is_writable:
        monkeypatch.setattr(durable, "QUEUES", "/dev/null")
    address = f"127.0.0.1:{broker.server_address[1] if is_up else 1}"
    settings = {"brokers": address, "topic": "audit", "version": "0.10.0.0"}
    assert run("config", {"name": "audit_kafka:siem", "settings": settings})["changed"]
    found = queue_of(run, "audit_kafka:siem")
    run("config", {"name": "audit_kafka:siem", "state": "absent"})
    assert bool(found) == queued


@pytest.mark.nightly
def test_set_aside_event_raises_the_alert(tmp_path):
    (rules := tmp_path / "rules.yml").write_text(rendered.text(minio_prometheus_pace=1 / 30))
    with Nodes(tmp_path, **ONE) as nodes:
        bucket, receiver = subscribe(nodes)
        receiver.answer = lambda event: 422 if event["Key"].endswith("/0") else 200
        upload(nodes, bucket, 3)
        assert eventually(lambda: len(receiver.objects()) == 2)
        with scraping(tmp_path, [nodes.address(1)] * 3, None, str(rules)) as url:
            until("Prometheus", lambda: "ready to receive" in (tmp_path / "log").read_text())
            query = {"query": 'ALERTS{alertname="MinioEventsUndelivered", alertstate="firing"}'}
            assert eventually(
                lambda: "OCR" in requests.get(f"{url}/api/v1/query", query, timeout=30).text, 90
            )
