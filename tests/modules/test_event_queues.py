# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The queue that a new notification target gets, and the alert for its set-aside events."""

from __future__ import annotations

import pytest
import requests

from ansible_collections.oracle1.minio.plugins.module_utils._resources.config import resource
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
    monkeypatch.setattr(resource, "QUEUE_DIR", "/dev/null/events")
    target = {"name": "notify_webhook:foreign", "settings": {"endpoint": Receiver().url}}
    assert [run("config", target)["changed"] for _ in range(2)] == [True, False]
    assert queue_of(run, target["name"]) == ""
    target["settings"]["queue_dir"] = resource.QUEUE_DIR
    assert "queue store" in run("config", target)["msg"]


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
