# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the examples of docs/notifications.md, each with its real receiver."""

from __future__ import annotations

import re
import tempfile
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._operations import remotes
from tests.clients.brokers import NATS, PASSWORD, PostgreSQL, RabbitMQ, Redis
from tests.clients.conftest import GUIDE, Shell, example
from tests.clients.test_clients import REPORT
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.waiting import eventually
from tests.support.webhook import Receiver


def verified(site) -> str:
    """Return what verify.yml says about the remotes of the cluster."""
    client = Client(Connection([site.endpoint], ACCESS_KEY, SECRET_KEY, ca_path=str(site.ca)))
    checks = []

    def passed() -> bool:
        checks[:] = remotes.checks(client, client.admin("GET", "info").json())
        return {check["ok"] for check in checks} == {True}

    # A node answers `info` a moment before it has loaded its targets. A failed check has no warnings.
    assert eventually(passed), checks
    return str(checks)


def test_webhook_configured_in_the_manifest_receives_bucket_events(site, report, tmp_path):
    """The test does what the role minio_configure does: it applies the manifest, restarts MinIO, and applies the manifest again."""
    webhook = Receiver()
    text = example("Webhook", "yaml").replace("https://app.example.com/events", webhook.url)
    parts = yaml.safe_load(text.replace("{{ vault_webhook_token }}", "a-token-of-this-test"))
    assert all(result["restart_needed"] for result in site.apply(parts)["results"])
    site.module("service", action="restart")
    assert site.apply(parts)["counts"]["updated"] == 1
    site.root.put_object(Bucket="data", Key="app/no-report.txt", Body=b"x")
    Shell(site.folder("prefix"), tmp_path).python(example("boto3", "python"))
    assert eventually(lambda: bool(webhook.events))
    (event,) = webhook.events
    assert event["Key"] == f"data/{REPORT}" and event["EventName"].startswith("s3:ObjectCreated:")
    assert event["Records"][0]["s3"]["object"]["size"] == len(report)


@pytest.mark.nightly
@pytest.mark.parametrize("kind", [Redis, PostgreSQL, NATS, RabbitMQ])
def test_broker_gets_each_event_through_its_own_restart_and_that_of_the_nodes(site, kind):
    def upload(name: str) -> None:
        site.root.put_object(Bucket="data", Key=f"app/{name}.pdf", Body=b"x")

    def arrived(*names: str) -> bool:
        return eventually(lambda: all(f"{name}.pdf" in broker.stored() for name in names), 90)

    parts = yaml.safe_load(example("Webhook", "yaml"))
    (manifest,) = parts.values()
    manifest["buckets"][0]["notification"][0]["arn"] = re.findall(
        rf"## {kind.__name__}\n\n.*?`(arn:.*?)`", GUIDE
    )[0]
    with tempfile.TemporaryDirectory() as folder:
        broker = kind(Path(folder))
        text = re.sub(
            r"broker.example.com:\d+", f"127.0.0.1:{broker.port}", example(kind.__name__, "yaml")
        )
        manifest["config"] = yaml.safe_load(text.replace("{{ vault_broker_password }}", PASSWORD))
        with broker.running():
            site.apply(parts)
            site.module("service", action="restart")
            site.apply(parts)
            assert not site.apply(parts)["changed"]
            upload("first")
            assert arrived("first")
        upload("second")
        site.module("service", action="restart")
        with broker.running():
            assert arrived("first", "second")
            assert "loses events" not in verified(site)
            if kind is RabbitMQ:
                site.module("config", **manifest["config"][0] | {"settings": {"delivery_mode": 1}})
                site.module("service", action="restart")
                assert "when its broker restarts: set delivery_mode=2" in verified(site)
