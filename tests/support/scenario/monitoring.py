# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures for the monitoring tests: a Prometheus API client and a webhook receiver for Alertmanager."""

from __future__ import annotations

import contextlib
import json
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from docs import dashboards
from tests.support.collection.credentials import ca_file, secret
from tests.support.load import repeating
from tests.support.scenario.hosts import BALANCER, LAB, MONITOR

# Alerts that are ignored because earlier tests can leave them firing: a drive still heals, or the webhook was not yet listening.
QUIET = {"", "MinioDriveHealing", "AlertmanagerNotDelivering"}


class Prometheus(dashboards.Prometheus):
    """API client for the scenario's Prometheus."""

    def firing(self) -> set[str]:
        return {
            alert["labels"]["alertname"]
            for alert in self.ask("alerts")["alerts"]
            if alert["state"] == "firing"
        }

    def wait_until_quiet(self, seconds: float) -> None:
        start = time.monotonic()
        while seen := self.firing() - QUIET:
            assert time.monotonic() - start < seconds, (
                f"alerts still firing after {seconds} s: {seen}"
            )
            time.sleep(1)


class Receiver:
    """A webhook on the controller that records Alertmanager's notifications and Authorization headers."""

    def __init__(self) -> None:
        self.seen: list[tuple[str, str]] = []
        self.tokens: set[str] = set()
        owner = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:  # noqa: N802 the name that http.server calls
                message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                owner.tokens.add(self.headers.get("Authorization", ""))
                owner.seen += [
                    (alert["labels"]["alertname"], alert["status"]) for alert in message["alerts"]
                ]
                self.send_response(200)
                self.end_headers()

            def log_message(self, *_words) -> None:
                pass

        gateway = LAB[BALANCER]["ansible_host"].rsplit(".", 1)[0] + ".1"
        self.server = ThreadingHTTPServer((gateway, 19093), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def wait_for(self, alerts: set[str], status: str, seconds: float = 60) -> None:
        deadline = time.monotonic() + seconds
        while missing := alerts - {name for name, state in self.seen if state == status}:
            assert time.monotonic() < deadline, (
                f"no {status} notification arrived for these alerts: {missing}"
            )
            time.sleep(1)


@pytest.fixture(scope="module")
def prometheus() -> Prometheus:
    return Prometheus(
        f"https://{LAB[MONITOR]['ansible_host']}:9090",
        "oracle1",
        secret("prometheus"),
        ca_file(),
    )


@pytest.fixture(scope="module")
def receiver():
    made = Receiver()
    yield made
    made.server.shutdown()
    made.server.server_close()


@pytest.fixture(scope="module", autouse=True)
def load(cluster):
    """Send a few requests per second, so that the metrics of each S3 API have data."""

    def work(client) -> None:
        # Requests may fail while a node is down. Other tests count them.
        with contextlib.suppress(Exception):
            client.put_object(Bucket="oracle1-cache", Key="monitoring", Body=b"x" * 1000)
            client.get_object(Bucket="oracle1-cache", Key="monitoring")["Body"].read()
            client.list_objects_v2(Bucket="oracle1-cache", MaxKeys=1)

    with repeating(work, [cluster.boto3()], 0.3):
        yield
