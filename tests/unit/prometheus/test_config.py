# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prometheus scrape configuration, and Alertmanager receivers and routes."""

from __future__ import annotations

import os
import subprocess
from typing import Any

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus as made

INPUTS: dict[str, Any] = {
    "cluster": "one",
    "pace": 1.0,
    "interval": 15,
    "servers": ["minio1", "minio2"],
    "monitors": ["mon1"],
    "addresses": {
        "minio1": "192.0.2.11",
        "minio2": "2001:db8::12",
        "lb1": "192.0.2.21",
        "mon1": "192.0.2.31",
    },
    "cluster_hosts": ["lb1"],
    "ports": {
        "minio": 9000,
        "cluster": 9000,
        "node": 9100,
        "prometheus": 9090,
        "alertmanager": 9093,
    },
    "tls": True,
    "ca_file": "/ca.crt",
    "server_name": "one.minio.internal",
    "token_file": "/token",
    "web_tls": True,
    "web_user": "u",
    "web_password_file": "/password",
    "buckets": [],
    "remote_write": [],
    "rule_files": ["/rules.yml"],
    "extra_scrape_configs": [],
}
EVERY_WAY: dict[str, Any] = {
    "receivers": [
        {
            "name": "ops",
            "email": {
                "to": "a@example.com",
                "from": "b@example.com",
                "smarthost": "mail:587",
                "username": "u",
                "password": "mail-secret",
            },
        },
        {
            "name": "all",
            "webhook": {
                "url": "https://hook.example.com/",
                "token": "hook-secret",
                "ca_file": None,
            },
            "slack": {"url": "https://slack.example.com/slack-secret", "channel": "#ops"},
            "pagerduty": {"routing_key": "pager-secret"},
        },
        {
            "name": "day and night/basic",
            "webhook": {
                "url": "https://hook.example.com/",
                "username": "u",
                "password": "basic-secret",
            },
        },
    ],
    "routes": [{"receiver": "all", "matchers": ['severity="critical"'], "continue": None}],
    "pace": 1.0,
    "secrets_dir": "/secrets",
    "group_wait": 30,
    "group_interval": 300,
    "repeat_interval": 14400,
}


def jobs(**more: Any) -> dict[str, dict[str, Any]]:
    return {job["job_name"]: job for job in made.config({**INPUTS, **more})["scrape_configs"]}


def targets(job: dict[str, Any]) -> list[str]:
    return [target for group in job["static_configs"] for target in group["targets"]]


def test_cluster_metrics_are_scraped_once_and_node_metrics_per_node():
    found = jobs()
    assert [
        targets(found[f"minio-{job}"]) for job in ("cluster", "bucket", "usage", "resource")
    ] == 4 * [["192.0.2.21:9000"]]
    assert targets(found["minio-node"]) == ["192.0.2.11:9000", "[2001:db8::12]:9000"]
    assert len(targets(found["node"])) == 4


def test_prometheus_verifies_tls_certificates_when_it_scrapes_minio():
    found = jobs()
    assert found["minio-node"]["tls_config"] == {
        "ca_file": "/ca.crt",
        "server_name": "one.minio.internal",
    }
    assert found["minio-cluster"]["tls_config"] == {"ca_file": "/ca.crt"}
    assert "insecure_skip_verify" not in yaml.safe_dump(made.config(INPUTS))
    plain = jobs(tls=False, web_tls=False)
    assert plain["minio-node"]["scheme"] == "http" and "tls_config" not in plain["minio-node"]


def test_cluster_scrape_job_drops_per_node_metrics():
    dropped = jobs()["minio-cluster"]["metric_relabel_configs"][0]
    assert dropped["action"] == "drop" and "s3" in dropped["regex"]


def test_cluster_metrics_scraped_from_several_nodes_get_the_same_instance_label():
    found = jobs(cluster_hosts=["minio1", "minio2"])["minio-cluster"]
    assert (
        len(targets(found)) == 2
        and {"target_label": "instance", "replacement": "one"} in found["metric_relabel_configs"]
    )


def test_request_metrics_of_configured_buckets_are_scraped_from_every_node():
    found = jobs(buckets=["zebra"])["minio-bucket-requests"]
    assert [group["labels"]["node"] for group in found["static_configs"]] == ["minio1", "minio2"]
    assert {group["labels"]["__metrics_path__"] for group in found["static_configs"]} == {
        "/minio/metrics/v3/bucket/api/zebra"
    }


def test_remote_write_setting_is_copied_into_the_prometheus_configuration():
    assert made.config({**INPUTS, "remote_write": [{"url": "https://far.example.com/"}]})[
        "remote_write"
    ] == [{"url": "https://far.example.com/"}]


def test_alertmanager_secrets_are_in_files_and_not_in_the_configuration():
    found = made.alertmanager(EVERY_WAY)
    assert "-secret" not in yaml.safe_dump(found["config"])
    assert sorted(found["secrets"].values()) == sorted(
        [
            "mail-secret",
            "hook-secret",
            "https://slack.example.com/slack-secret",
            "pager-secret",
            "basic-secret",
        ]
    )
    assert all(f"/secrets/{name}" in yaml.safe_dump(found["config"]) for name in found["secrets"])
    assert not any("/" in name for name in found["secrets"])


@pytest.mark.parametrize(
    "inputs",
    [
        EVERY_WAY,
        {**EVERY_WAY, "secrets_inside": True},
        {**EVERY_WAY, "receivers": [], "routes": []},
    ],
    ids=["every way", "secrets inside", "nobody"],
)
def test_amtool_accepts_the_alertmanager_configuration(inputs, tmp_path):
    (tmp_path / "alertmanager.yml").write_text(
        yaml.safe_dump(made.alertmanager(inputs)["config"], sort_keys=False)
    )
    done = subprocess.run(
        ["amtool", "check-config", "alertmanager.yml"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.nightly
def test_alertmanager_0_23_accepts_only_inline_secrets(tmp_path):
    """Ubuntu 22.04 ships Alertmanager 0.23. Newer versions can read all secrets from files."""
    subprocess.run(
        ["go", "install", "github.com/prometheus/alertmanager/cmd/amtool@v0.23.0"],
        check=True,
        env={**os.environ, "GOBIN": str(tmp_path)},
    )
    for inside in (True, False):
        config = made.alertmanager({**EVERY_WAY, "secrets_inside": inside})["config"]
        (tmp_path / "alertmanager.yml").write_text(yaml.safe_dump(config, sort_keys=False))
        done = subprocess.run(
            [tmp_path / "amtool", "check-config", tmp_path / "alertmanager.yml"],
            capture_output=True,
            text=True,
            check=False,
        )
        assert (done.returncode == 0) is inside, done.stdout + done.stderr


def test_promtool_accepts_the_prometheus_configuration(tmp_path):
    (tmp_path / "token").write_text("t")
    inputs = {
        **INPUTS,
        "token_file": "token",
        "web_password_file": "token",
        "ca_file": "",
        "rule_files": [],
        "buckets": ["zebra"],
        "remote_write": [{"url": "https://far.example.com/"}],
    }
    (tmp_path / "prometheus.yml").write_text(yaml.safe_dump(made.config(inputs), sort_keys=False))
    done = subprocess.run(
        ["promtool", "check", "config", "prometheus.yml"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize(
    ("receivers", "routes", "words"),
    [
        (
            [{"name": "a", "webhook": {"url": "u"}}, {"name": "a", "webhook": {"url": "u"}}],
            [],
            "a is used more than once",
        ),
        ([{"name": "a"}], [], "add one of email, webhook, slack, pagerduty"),
        ([{"name": "a", "email": {"to": "x"}}], [], "email lacks from"),
        ([], [{"receiver": "b"}], "there is no receiver 'b'"),
    ],
)
def test_invalid_alertmanager_receivers_and_routes_are_rejected_with_a_reason(
    receivers, routes, words
):
    assert words in "; ".join(made.receiver_problems(receivers, routes))
    with pytest.raises(made.PrometheusError, match="minio_prometheus_"):
        made.alertmanager({**EVERY_WAY, "receivers": receivers, "routes": routes})


def test_bcrypt_password_hash_is_deterministic_for_a_given_salt() -> None:
    # The expected value is what Ansible's password_hash filter returns in ansible-core 2.19.
    assert (
        made.bcrypt_hash("secret", "abcdefghijklmnopqrstuO")
        == "$2b$10$abcdefghijklmnopqrstuOY.ZXc2CtwLDDRSSf25.0hguqjNQdv7i"
    )
    assert made.bcrypt_hash("é" * 60, "abcdefghijklmnopqrstuO") == made.bcrypt_hash(
        "é" * 36, "abcdefghijklmnopqrstuO"
    )
