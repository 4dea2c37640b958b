# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults of a replica, a tier and an event receiver, seen by verify and by Prometheus with the shipped rules."""

from __future__ import annotations

import shutil
import time
from pathlib import Path

import pytest
import requests

from tests.modules.test_dashboards import scraping
from tests.releases import installed
from tests.support.collection.modules import account, execute, module
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually
from tests.unit.prometheus import rendered

pytestmark = pytest.mark.nightly
ALERTS = {"MinioReplicationLate", "MinioTierUnreachable", "MinioEventsUndelivered"}


def verified(nodes: Nodes) -> dict[str, tuple[bool, str]]:
    expected = {"nodes": ["127.0.0.1"], "drives": 3, "write_quorum": 2, "release": installed()}
    checks = execute("verify", {**account(nodes), **expected}, False)["checks"]
    return {check["name"]: (check["ok"], check["detail"]) for check in checks}


def test_alerts_fire_survive_a_restart_and_end_with_their_faults(tmp_path: Path) -> None:
    (tmp_path / "rules.yml").write_text(rendered.text(minio_prometheus_pace=1 / 30))
    settings = {
        **NO_SCANNER,
        "MINIO_PROMETHEUS_AUTH_TYPE": "public",
    }
    with (
        Nodes(tmp_path, environment=settings) as nodes,
        other_site(nodes) as site,
        other_site(nodes) as cold,
        scraping(
            tmp_path, [*map(nodes.address, nodes.all)], None, str(tmp_path / "rules.yml")
        ) as url,
    ):

        def firing() -> set[str]:
            time.sleep(1)
            alerts = requests.get(f"{url}/api/v1/alerts", timeout=30).json()["data"]["alerts"]
            return ALERTS & {
                item["labels"]["alertname"] for item in alerts if item["state"] == "firing"
            }

        def permit(*policies: str) -> None:
            user = {
                "name": "sender",
                "secret_key": "the-senders-secret",
                "policies": policies,
                "policies_authoritative": True,
            }
            module(site, "apply", manifest={"users": [user]})

        permit("readwrite")
        bucket = replicate(nodes, site, keys=("sender", "the-senders-secret"))
        # The tier's server also stands in for the receiver: it is up at first, and down for every event.
        manifest = {
            "tiers": [
                {"name": "COLD", "type": "minio", "bucket": cold.bucket()[1:], **account(cold)}
            ],
            "config": [
                {
                    "name": "notify_webhook:app",
                    "settings": {
                        "endpoint": account(cold)["endpoint"],
                        "queue_dir": str(tmp_path / "queue"),
                    },
                }
            ],
        }
        module(nodes, "apply", manifest=manifest)
        shutil.rmtree(tmp_path / "queue")
        (tmp_path / "queue").touch()
        nodes.stop(*nodes.all)
        nodes.start(*nodes.all)
        assert "is configured, but not loaded" in verified(nodes)["notifications"][1]
        module(nodes, "config", name="notify_webhook:app", settings={"queue_dir": ""})
        nodes.stop(*nodes.all)
        nodes.start(*nodes.all)
        rule = {"QueueArn": "arn:minio:sqs::app:webhook", "Events": ["s3:ObjectCreated:*"]}
        nodes.s3().put_bucket_notification_configuration(
            Bucket=bucket[1:], NotificationConfiguration={"QueueConfigurations": [rule]}
        )
        checks = verified(nodes)
        assert all(checks[name][0] for name in ("replication", "tiers", "notifications")), checks
        assert "give it a queue_dir" in checks["notifications"][1]
        assert not eventually(firing, 15)

        permit()
        cold.kill(1)
        written = {must(nodes.put(2, f"{bucket}/{n}", b"x")).version for n in range(20)}
        assert eventually(lambda: "MinioEventsUndelivered" in firing(), 60)
        assert eventually(lambda: {"MinioReplicationLate", "MinioTierUnreachable"} <= firing(), 180)
        checks = verified(nodes)
        assert not checks["replication"][0] and "(20 versions" in checks["replication"][1]
        assert not checks["tiers"][0] and "is offline;" in checks["notifications"][1]

        cold.start(1)
        for change in (nodes.kill, nodes.start):
            change(2)
            assert not eventually(lambda: "MinioReplicationLate" not in firing(), 15)
        permit("readwrite")
        assert eventually(lambda: "MinioReplicationLate" not in firing(), 120)
        assert set(version_ids(site, bucket)) == written
        assert eventually(lambda: not firing(), 120)


def test_status_reports_the_size_and_age_of_a_replication_backlog(tmp_path: Path) -> None:
    def backlog() -> list[tuple[str, int, bool]]:
        status = module(nodes, "cluster_info", gather=["replication"])["info"]["replication"]
        return [(one["bucket"], one["versions"], one["age"] > 0) for one in status["backlog"]]

    with Nodes(tmp_path, 1, 2, environment=NO_SCANNER) as nodes:
        with other_site(nodes) as site:
            bucket = replicate(nodes, site)
        for number in range(3):
            must(nodes.put(1, f"{bucket}/{number}", b"x"))
        assert eventually(lambda: backlog() == [(bucket[1:], 3, True)], 60), backlog()
