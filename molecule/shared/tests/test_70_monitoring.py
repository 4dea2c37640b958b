"""Prometheus on a live cluster: access control, and the presence of all metrics. tests/alerts causes the alerts."""

from __future__ import annotations

import re
import ssl
import time
import urllib.error
import urllib.request

import boto3
import pytest
from botocore.config import Config
from botocore.exceptions import ClientError

from docs import dashboards
from tests.support.collection.credentials import secret
from tests.support.scenario.health import wait_until
from tests.support.scenario.hosts import LAB, MONITOR, MONITORS, VARIABLES, ssh
from tests.support.scenario.monitoring import (
    load,  # noqa: F401 fixtures
    prometheus,  # noqa: F401 fixtures
)
from tests.support.scenario.playbooks import play

TARGETS = {
    "minio-cluster": 1,
    "minio-bucket": 1,
    "minio-usage": 1,
    "minio-node": 3,
    "minio-drive-latency": 3,
    "minio-resource": 1,
    "node": len(LAB),
    "prometheus": len(MONITORS),
    "alertmanager": len(MONITORS),
}
# Matches the metrics that may be missing, because they appear only after an event such as an error, or with a replica, tier or
# notification target (tests/modules/test_remote_alerts.py has these). All other metrics in the alert rules must exist.
ONLY_WHEN_IT_HAPPENS = re.compile(
    r"minio_(s3_requests_5xx_errors_total|(bucket|cluster)_replication_last_minute_failed_count|node_replication_link_online"
    r"|node_tier_requests_failure)|oracle1_minio_(backup|drift)_|minio:cluster:days_until_full|minio-bucket-requests"
    r"|minio_(node_replication_backlog_|node_tier_online|cluster_usage_buckets_quota_total_bytes|notify_target_(set_aside_events|failed_events|queue_length))"
    # The scenarios with these tests have no public certificate, and one has no VIP.
    + r'|endpoint="public"'
    + ("" if "minio_lb_address" in VARIABLES else "|balancer.*_vip")
)


def test_every_prometheus_scrape_target_is_up(prometheus):
    deadline = time.monotonic() + 60
    while True:
        targets = prometheus.ask("targets")["activeTargets"]
        down = [
            (target["labels"]["job"], target["scrapeUrl"], target["lastError"])
            for target in targets
            if target["health"] != "up"
        ]
        if not down or time.monotonic() > deadline:
            break
        time.sleep(2)
    assert down == []
    jobs = [target["labels"]["job"] for target in targets]
    assert {job: jobs.count(job) for job in jobs} == TARGETS


@pytest.mark.nightly
def test_monitoring_service_in_a_crash_loop_fails_the_run_with_its_log():
    # Break Prometheus with a systemd drop-in, because the role does not manage that file and so cannot repair it.
    broken = "/etc/systemd/system/prometheus.service.d/zz-broken.conf"
    ssh(
        MONITOR,
        "tee",
        broken,
        stdin="[Service]\nExecStart=\nExecStart=/bin/sh -c 'echo this one is broken; exit 1'\n",
    )
    ssh(MONITOR, "sh", "-c", "systemctl daemon-reload; systemctl restart prometheus")
    run = play("monitoring", "--limit", MONITOR, "--skip-tags", "grafana")
    ssh(
        MONITOR,
        "sh",
        "-c",
        f"rm {broken}; systemctl daemon-reload; systemctl reset-failed prometheus; systemctl restart prometheus",
    )
    asked = [
        "curl",
        "-sSk",
        "-u",
        f"oracle1:{secret('prometheus')}",
        "https://127.0.0.1:9090/-/ready",
    ]
    wait_until("Prometheus is ready again", lambda: "is Ready" in ssh(MONITOR, *asked).stdout)
    assert (
        run.status != 0
        and "prometheus.service does not stay running" in run.text
        and "this one is broken" in run.text
    ), run.text[-3000:]


def test_monitoring_endpoints_require_a_password_or_token(cluster):
    context = ssl.create_default_context(cafile=cluster.ca)
    for port in (9090, 9093):
        with pytest.raises(urllib.error.HTTPError) as refused:
            urllib.request.urlopen(
                f"https://{LAB[MONITOR]['ansible_host']}:{port}/api/v1/status",
                timeout=20,
                context=context,
            )
        assert refused.value.code == 401
    with pytest.raises(urllib.error.HTTPError) as refused:
        urllib.request.urlopen(
            f"{cluster.endpoint}/minio/v2/metrics/cluster", timeout=20, context=context
        )
    assert refused.value.code == 403


def test_minio_account_of_prometheus_has_no_s3_permissions(cluster):
    client = boto3.client(
        "s3",
        endpoint_url=cluster.endpoint,
        verify=cluster.ca,
        region_name="us-east-1",
        aws_access_key_id="oracle1-prometheus-oracle1",
        aws_secret_access_key=secret("user:prometheus"),
        config=Config(s3={"addressing_style": "path"}),
    )
    for call in (
        client.list_buckets,
        lambda: client.list_objects_v2(Bucket="oracle1-models"),
        lambda: client.create_bucket(Bucket="scraped"),
    ):
        with pytest.raises(ClientError, match="AccessDenied"):
            call()


def test_prometheus_credentials_are_in_files_that_only_prometheus_can_read(hosts):
    folder = hosts[MONITOR].file("/etc/prometheus/secrets")
    assert (folder.user, folder.group, folder.mode) == ("root", "prometheus", 0o750)
    assert all(
        hosts[MONITOR].file(f"/etc/prometheus/secrets/{name}").mode == 0o640
        for name in folder.listdir()
    )
    secrets = [
        hosts[MONITOR].file(f"/etc/prometheus/secrets/{name}").content_string.strip()
        for name in folder.listdir()
    ]
    shown = (
        hosts[MONITOR].run("cat /proc/[0-9]*/cmdline /etc/prometheus/*.yml | tr '\\0' ' '").stdout
    )
    assert len(secrets) == 3 and not [secret for secret in secrets if secret in shown]


def test_every_metric_used_by_a_prometheus_rule_exists(prometheus):
    def read() -> list[dict]:
        return [rule for group in prometheus.ask("rules")["groups"] for rule in group["rules"]]

    # Wait for Prometheus, which the previous test restarted.
    wait_until(
        "every rule has been evaluated", lambda: all(rule["health"] != "unknown" for rule in read())
    )
    rules = read()
    assert (
        len(rules) > 50
        and [(rule["name"], rule.get("lastError")) for rule in rules if rule["health"] != "ok"]
        == []
    )
    selectors = set()
    for rule in rules:
        prometheus.query(rule["query"])
        selectors |= set(re.findall(r"[a-z][a-z0-9_:]*\{[^}]*\}", rule["query"]))
        selectors |= set(
            re.findall(
                r"\b(?:minio:|oracle1_minio_)[a-z0-9_:]+", re.sub(r"\{[^}]*\}", "", rule["query"])
            )
        )
    selectors = {selector for selector in selectors if not ONLY_WHEN_IT_HAPPENS.search(selector)}
    # Wait up to 150 s for the metrics: MinIO reports usage only after its first scan of the data, and a rate needs two scrapes.
    deadline = time.monotonic() + 150
    while empty := {
        selector for selector in selectors if not prometheus.query(f"count({selector})")
    }:
        assert time.monotonic() < deadline, empty
        time.sleep(3)


@pytest.mark.nightly
def test_every_query_of_the_dashboards_has_data(prometheus):
    # Wait up to 120 s for data: a rate needs several scrapes, and MinIO reports usage only after its first scan of the data.
    deadline = time.monotonic() + 120
    while found := list(dashboards.problems(prometheus)):
        assert time.monotonic() < deadline, found
        time.sleep(5)
