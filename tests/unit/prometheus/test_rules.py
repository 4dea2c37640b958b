# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test every Prometheus alert with promtool: it must be inactive just below its threshold, then become pending, fire and resolve.

Each case has a healthy period, a faulty period, and a healthy period again. A series is a pair of (healthy, faulty) values, or of
increments per minute for counters. None means no sample.
"""

from __future__ import annotations

import json
import re
import subprocess
from dataclasses import dataclass, field
from typing import Any

import pytest
import yaml

from tests.unit.prometheus import rendered

RULES = rendered.rules()
DOCUMENT = yaml.safe_load(rendered.text())
GROUPS = [group["name"] for group in DOCUMENT["groups"]]
ALERTS = {rule["alert"]: rule for rule in RULES if "alert" in rule}
# Alert name -> first line of its section in docs/alerts.md.
EXPLAINED = dict(
    re.findall(
        r"^### (\w+)\n\n(.+)",
        (rendered.ROLE.parents[1] / "docs/alerts.md").read_text(encoding="utf-8"),
        re.MULTILINE,
    )
)
DAY = 86400


@dataclass
class Case:
    """A test case for one alert: the metric values without and with the fault, and the labels that the firing alert must have."""

    gauges: dict[str, tuple[Any, Any]] = field(default_factory=dict)
    counters: dict[str, tuple[float, float]] = field(default_factory=dict)
    labels: dict[str, str] = field(default_factory=dict)
    # Seconds until the alert's PromQL expression reflects a change, for example 300 for rate(...[5m]).
    window: int = 0
    step: int = 30
    # Further metrics that the test case feeds to promtool, with values that stay the same before, during and after the fault.
    steady: dict[str, Any] = field(default_factory=dict)
    # Further alerts that fire, each with the labels that differ from `labels`.
    others: list[dict[str, str]] = field(default_factory=list)


def c(job: str, **labels: str) -> str:
    """Return the label set {job=..., cluster="one", ...} of a test series, in promtool's notation."""
    return (
        "{"
        + ",".join(
            f'{key}="{value}"' for key, value in {"job": job, "cluster": "one", **labels}.items()
        )
        + "}"
    )


def node(name: str = "minio1") -> str:
    return c("minio-node", node=name)


def space(kind: str, mountpoint: str) -> str:
    return f"node_filesystem_{kind}_bytes" + c("node", node="lb1", mountpoint=mountpoint)


BACKED_UP = "oracle1_minio_backup_last_success_timestamp_seconds" + c("node", node="minio1")
SCHEDULED = "oracle1_minio_backup_scheduled" + c("node", node="minio2")
DRIVE = {"cluster": "one", "node": "minio1", "drive": "/d"}
SET = {"cluster": "one", "pool": "0", "set": "0"}
ONLINE = "minio_cluster_health_erasure_set_online_drives" + c("minio-cluster", pool="0", set="0")
QUORUM = "minio_cluster_health_erasure_set_write_quorum" + c("minio-cluster", pool="0", set="0")
STATUS = "minio_cluster_health_erasure_set_status" + c("minio-cluster", pool="0", set="0")
FREE = "minio_cluster_capacity_usable_free_bytes" + c("minio-cluster")
TOTAL = "minio_cluster_capacity_usable_total_bytes" + c("minio-cluster")
HEALING = "minio_cluster_health_erasure_set_healing_drives" + c("minio-cluster", pool="0", set="0")
SCRUB_DEADLINE = "oracle1_minio_scrub_deadline_timestamp_seconds"
SINCE = "oracle1_minio_repair_pending_since_timestamp_seconds"
PUTS, PUT_ERRORS = (
    f"minio_s3_requests_{name}" + c("minio-node", node="minio1", api="putobject")
    for name in ("total", "5xx_errors_total")
)
END = "oracle1_minio_certificate_expiry_timestamp_seconds" + c(
    "node", node="minio1", endpoint="minio"
)
CERTIFICATE = {"job": "node", "cluster": "one", "node": "minio1", "endpoint": "minio"}


def vip(kind: str, host: str) -> str:
    return f"oracle1_minio_balancer_vip_{kind}" + c("node", node=host)


def collected(host: str) -> str:
    return "node_textfile_mtime_seconds" + c("node", node=host, file="/x/oracle1_minio_host.prom")


def commit(host: str, drive: str = "/d", pool: int = 0) -> str:
    place = {"node": host, "drive": drive, "pool_index": str(pool), "set_index": "0"}
    return "minio_system_drive_api_latency_micros" + c(
        "minio-drive-latency", api="storage.RenameData", **place
    )


def drive_health(host: str, drive: str = "/d") -> str:
    return "minio_system_drive_health" + c("minio-drive-latency", node=host, drive=drive)


CASES: dict[str, Case] = {
    "MinioNodeDown": Case(
        {"up" + node(): (1, 0)},
        labels={"job": "minio-node", "cluster": "one", "node": "minio1"},
        window=120,
    ),
    "MinioDriveOffline": Case(
        {
            "minio_node_drive_total_bytes" + c("minio-node", **DRIVE): (100, 0),
            "minio_node_drive_offline_total" + node(): (0, 1),
        },
        labels=DRIVE,
    ),
    "MinioDriveErrors": Case(
        counters={"minio_node_drive_errors_ioerror" + c("minio-node", **DRIVE): (0, 1)},
        labels=DRIVE,
        window=900,
    ),
    "MinioSlowerThanPeers": Case(
        {commit("minio1"): (20_000, 21_000)},
        steady={commit(name): 1000 for name in ("minio2", "minio3")}
        | {drive_health(name): 1 for name in ("minio1", "minio2", "minio3")},
        labels=DRIVE | {"pool_index": "0", "set_index": "0"},
        window=120,
    ),
    "MinioNodeRestarting": Case(
        counters={"minio_process_start_time_seconds" + node(): (0, 60)},
        labels={"cluster": "one", "node": "minio1"},
        window=900,
    ),
    "MinioBucketNearQuota": Case(
        {"minio_cluster_usage_buckets_total_bytes" + c("minio-usage", bucket="b"): (80, 81)},
        steady={
            "minio_cluster_usage_buckets_quota_total_bytes" + c("minio-usage", bucket="b"): 100
        },
        labels={"cluster": "one", "bucket": "b"},
    ),
    "MinioDriveHealing": Case({HEALING: (0, 1)}, labels=SET),
    "MinioHealBacklog": Case({HEALING: (0, 1)}, labels=SET, step=600),
    "MinioRedundancyReduced": Case(
        {SINCE + c("node", node="minio1"): (0, 1_800_000_000)},
        steady={SINCE + c("node", node="minio2"): 0},
        labels={"cluster": "one"},
    ),
    # MinIO counts heal errors during every outage, even if it repairs the objects later. Such errors alone must not fire MinioHealFailing.
    "MinioHealFailing": Case(
        {"oracle1_minio_repair_failed" + c("node", node="minio1"): (0, 2)},
        counters={"minio_heal_objects_errors_total" + c("minio-cluster", server="a"): (2, 2)},
        labels={"cluster": "one", "node": "minio1"},
    ),
    "MinioScrubOverdue": Case(
        {SCRUB_DEADLINE + c("node", node="minio1"): (1_800_000_000, 1)},
        steady={SCRUB_DEADLINE + c("node", node="minio2"): 0},
        labels={"cluster": "one"},
        step=300,
    ),
    "MinioDataSetAside": Case(
        {"oracle1_minio_set_aside" + c("node", node="minio1"): (0, 2)},
        steady={"oracle1_minio_leftovers" + c("node", node="minio1"): 5},
        labels={"cluster": "one", "node": "minio1"},
    ),
    "MinioQuorumMarginGone": Case({ONLINE: (3, 2)}, steady={QUORUM: 2}, labels=SET),
    "MinioWriteQuorumLost": Case({ONLINE: (2, 1), STATUS: (1, 0)}, steady={QUORUM: 2}, labels=SET),
    "MinioSplitView": Case(
        {"minio_cluster_nodes_offline_total" + node(): (0, 1)},
        labels={"cluster": "one"},
        steady={"minio_cluster_nodes_offline_total" + node("minio2"): 0},
    ),
    "MinioClusterMetricsMissing": Case(
        {"up" + c("minio-cluster", instance="lb1:9000"): (1, 0)},
        labels={"job": "minio-cluster", "cluster": "one", "instance": "lb1:9000"},
    ),
    "MinioCapacityHigh": Case({FREE: (21, 19)}, steady={TOTAL: 100}, labels={"cluster": "one"}),
    "MinioCapacityCritical": Case({FREE: (11, 9)}, steady={TOTAL: 100}, labels={"cluster": "one"}),
    # Free space drops by 72 of 1000 units a day, so the remaining 400 units last less than a week.
    "MinioFullSoon": Case(
        counters={FREE: (0, -0.05)},
        steady={TOTAL: 1000},
        labels={"cluster": "one"},
        window=DAY,
        step=600,
    ),
    "MinioInodesLow": Case(
        {
            "node_filesystem_files_free"
            + c("node", node="minio1", mountpoint="/d", fstype="xfs"): (11, 9)
        },
        steady={
            "node_filesystem_files" + c("node", node="minio1", mountpoint="/d", fstype="xfs"): 100
        },
        labels={
            "job": "node",
            "cluster": "one",
            "node": "minio1",
            "mountpoint": "/d",
            "fstype": "xfs",
        },
    ),
    "MinioBucketsNotCounted": Case(
        {"minio_bucket_usage_total_bytes" + c("minio-bucket", bucket="z"): (5, None)},
        labels={"cluster": "one"},
        steady={"minio_cluster_usage_buckets_total_bytes" + c("minio-usage", bucket="z"): 5},
        window=300,
    ),
    "MinioErrorRatio": Case(
        counters={PUT_ERRORS: (0.5, 5), PUTS: (100, 100)}, labels={"cluster": "one"}, window=300
    ),
    "MinioApiErrors": Case(
        counters={PUT_ERRORS: (4, 10), PUTS: (100, 100)},
        labels={"cluster": "one", "api": "putobject"},
        window=300,
    ),
    "MinioSlowRequests": Case(
        counters={
            "minio_s3_requests_ttfb_seconds_distribution"
            + c("minio-node", node="minio1", api="getobject", le=le): pair
            for le, pair in {
                "0.050": (100, 10),
                "1.000": (100, 10),
                "2.500": (100, 100),
                "+Inf": (100, 100),
            }.items()
        },
        labels={"cluster": "one", "api": "getobject"},
        window=300,
    ),
    "MinioRequestsWaiting": Case(
        {"oracle1_minio_requests_free" + c("node", node="minio1"): (80, 79)},
        steady={"oracle1_minio_requests_limit" + c("node", node="minio1"): 800},
        labels={"cluster": "one", "node": "minio1"},
    ),
    "MinioRequestsRejected": Case(
        counters={
            f"minio_s3_requests_rejected_{kind}_total" + node(): pair
            for kind, pair in {
                "auth": (50, 70),
                "header": (0, 0),
                "invalid": (0, 0),
                "timestamp": (0, 0),
            }.items()
        },
        labels={"cluster": "one", "node": "minio1"},
        window=300,
    ),
    "MinioScannerStalled": Case(
        counters={
            f"minio_node_scanner_{name}" + c("minio-cluster", server="minio1:9000"): (5, 0)
            for name in ("directories_scanned", "bucket_scans_started")
        },
        labels={"cluster": "one"},
        window=6 * 3600,
        step=300,
    ),
    "MinioUsageStale": Case(
        {"minio_usage_last_activity_nano_seconds" + c("minio-cluster"): (47 * 3600e9, 49 * 3600e9)},
        labels={"cluster": "one"},
    ),
    "MinioReplicationBacklog": Case(
        {"minio_node_replication_last_minute_queued_count" + node(): (1000, 1001)},
        labels={"cluster": "one", "node": "minio1"},
    ),
    "MinioReplicationLate": Case(
        {
            "minio_node_replication_backlog_age_seconds"
            + c("minio-node", node="minio1", bucket="b"): (900, 901)
        },
        labels={"cluster": "one", "bucket": "b"},
    ),
    "MinioEventsUndelivered": Case(
        counters={
            "minio_notify_target_failed_events"
            + c("minio-node", node="minio1", target_name="webhook", target_id="ocr"): (0, 2)
        },
        labels={"cluster": "one", "target_name": "webhook", "target_id": "ocr"},
        window=900,
    ),
    "MinioReplicationFailing": Case(
        {
            "minio_bucket_replication_last_minute_failed_count"
            + c("minio-bucket", bucket="b", targetArn="a"): (0, 1)
        },
        labels={"cluster": "one", "bucket": "b"},
    ),
    "MinioSiteReplicationFailing": Case(
        {
            "minio_cluster_replication_last_minute_failed_count"
            + c("minio-cluster", endpoint="https://b:9000"): (0, 1)
        },
        labels={"cluster": "one", "endpoint": "https://b:9000"},
    ),
    "MinioReplicationTargetOffline": Case(
        {
            "minio_node_replication_link_online"
            + c("minio-node", node="minio1", endpoint="other:9000"): (1, 0)
        },
        labels={"cluster": "one", "endpoint": "other:9000"},
    ),
    "MinioIlmBacklog": Case(
        {"minio_node_ilm_expiry_pending_tasks" + c("minio-cluster", server="s"): (9000, 10001)},
        labels={"cluster": "one", "server": "s"},
        steady={"minio_node_ilm_transition_pending_tasks" + c("minio-cluster", server="s"): 0},
    ),
    "MinioAuditLogWaiting": Case(
        counters={
            "minio_audit_failed_messages" + c("minio-node", node="minio1", target_id="siem"): (0, 5)
        },
        labels={"cluster": "one", "node": "minio1", "target_id": "siem"},
        window=300,
    ),
    "MinioTierUnreachable": Case(
        counters={
            "minio_node_tier_requests_failure" + c("minio-node", node="minio1", tier="COLD"): (0, 2)
        },
        labels={"cluster": "one", "tier": "COLD"},
        window=300,
    ),
    "MinioCertificateExpiry": Case({END: (60 * DAY, 29 * DAY)}, labels=CERTIFICATE),
    "MinioCertificateExpiryCritical": Case({END: (8 * DAY, 6 * DAY)}, labels=CERTIFICATE),
    "MinioCertificateUnreadable": Case(
        {"oracle1_minio_certificate_readable" + c("node", node="minio1", endpoint="minio"): (1, 0)},
        labels=CERTIFICATE,
    ),
    "MinioSystemDiskFull": Case(
        {space("avail", "/var"): (10, 9)},
        # The data drive /d is full throughout. That must not fire the alert for the system disk, because MinIO's capacity alerts cover data drives.
        steady={space("size", "/var"): 100, space("size", "/d"): 100, space("avail", "/d"): 1},
        labels={"job": "node", "cluster": "one", "node": "lb1", "mountpoint": "/var"},
    ),
    "MinioClockSkew": Case(
        {"node_time_seconds" + c("node", node="minio1"): ("1+{step}", "4+{step}")},
        steady={"node_time_seconds" + c("node", node="minio2"): "0+{step}"},
        labels={"cluster": "one"},
    ),
    "MinioVersionSkew": Case(
        {"minio_software_version_info" + c("minio-node", node="minio1", version="old"): (None, 0)},
        steady={"minio_software_version_info" + c("minio-node", node="minio2", version="new"): 0},
        labels={"cluster": "one"},
        window=300,
    ),
    "MinioEnvironmentSkew": Case(
        {"oracle1_minio_environment_info" + c("node", node="minio1", checksum="a"): (None, 1)},
        steady={"oracle1_minio_environment_info" + c("node", node="minio2", checksum="b"): 1},
        labels={"cluster": "one"},
        window=300,
    ),
    "MinioBalancerUpstreamFailing": Case(
        {"oracle1_minio_balancer_upstream_up" + c("node", node="lb1", upstream="minio2"): (1, 0)},
        labels={"job": "node", "cluster": "one", "node": "lb1", "upstream": "minio2"},
    ),
    "MinioBalancerNotServing": Case(
        {"oracle1_minio_balancer_serving" + c("node", node="lb1"): (1, 0)},
        labels={"job": "node", "cluster": "one", "node": "lb1"},
    ),
    # The holder lb2 dies with its exporter, and lb1 does not take over.
    "MinioVipMissing": Case(
        {vip("reachable", "lb1"): (1, 0), vip("reachable", "lb2"): (1, None)},
        labels={"job": "node", "cluster": "one", "node": "lb1"},
        window=300,
    ),
    "MinioVipDuplicate": Case(
        {vip("held", "lb1"): (0, 1)},
        steady={vip("held", "lb2"): 1, collected("lb1"): "0+{step}", collected("lb2"): "0+{step}"},
        labels={"job": "node", "cluster": "one", "node": "lb1"},
        others=[{"node": "lb2"}],
    ),
    "MinioVipNotReady": Case(
        {vip("ready", "lb1"): (1, 0)},
        steady={vip("ready", "lb2"): 1},
        labels={"job": "node", "cluster": "one", "node": "lb1"},
    ),
    "MinioTargetDown": Case(
        {"up" + c("node", node="lb1", instance="i"): (1, 0)},
        labels={"job": "node", "cluster": "one", "node": "lb1", "instance": "i"},
        # A node that is down must not fire this alert. MinioNodeDown covers it.
        steady={"up" + node(): 0},
    ),
    "MinioCollectorStale": Case(
        {
            "node_textfile_mtime_seconds"
            + c("node", node="minio1", file="/x/oracle1_minio_host.prom"): (
                "0+{step}",
                "-660+{step}",
            )
        },
        labels={
            "job": "node",
            "cluster": "one",
            "node": "minio1",
            "file": "/x/oracle1_minio_host.prom",
        },
    ),
    "MinioBackupFailed": Case(
        {"oracle1_minio_backup_failed" + c("node", node="mon1"): (0, 1)},
        labels={"cluster": "one", "node": "mon1"},
    ),
    "MinioBackupTooOld": Case(
        {
            "oracle1_minio_backup_last_success_timestamp_seconds" + c("node", node="mon1"): (
                "-93000+{step}",
                "-93700+{step}",
            )
        },
        labels={"cluster": "one", "node": "mon1"},
    ),
    "MinioBackupMissing": Case(
        {BACKED_UP: (0, None)},
        steady={SCHEDULED: 1},
        labels={"cluster": "one"},
        window=27 * 3600,
        step=300,
    ),
    "MinioDriftFound": Case(
        {"oracle1_minio_drift_objects" + c("node", node="mon1"): (0, 3)},
        labels={"cluster": "one", "node": "mon1"},
    ),
    "MinioDriftNotLookedFor": Case(
        {
            "oracle1_minio_drift_last_run_timestamp_seconds" + c("node", node="mon1"): (
                "-172000+{step}",
                "-172900+{step}",
            )
        },
        labels={"cluster": "one", "node": "mon1"},
    ),
    "PrometheusConfigRefused": Case(
        {"prometheus_config_last_reload_successful" + c("prometheus", node="mon1"): (1, 0)},
        labels={"job": "prometheus", "cluster": "one", "node": "mon1"},
    ),
    "PrometheusRuleFailing": Case(
        counters={
            "prometheus_rule_evaluation_failures_total"
            + c("prometheus", node="mon1", rule_group="g"): (0, 1)
        },
        labels={"cluster": "one", "node": "mon1", "rule_group": "g"},
        window=300,
    ),
    "AlertmanagerNotDelivering": Case(
        counters={
            "alertmanager_notifications_failed_total"
            + c("alertmanager", node="mon1", integration="email"): (0, 1)
        },
        labels={"cluster": "one", "node": "mon1", "integration": "email"},
        window=300,
    ),
}


def seconds(text: str) -> int:
    return int(text.removesuffix("s"))


def values(good: Any, bad: Any, steps: tuple[int, int, int], step: int) -> str:
    """Return a gauge's samples in promtool's notation: first `good`, then `bad`, then `good` again. A value like "100+{step}" grows with time."""

    def at(value: Any, number: int) -> str:
        if value is None:
            return "_"
        if isinstance(value, str):
            return f"{float(value.partition('+')[0]) + number * step:.0f}"
        return f"{value:.6g}" if abs(value) < 1e6 else f"{value:.0f}"

    wanted = [good] * steps[0] + [bad] * steps[1] + [good] * steps[2]
    return " ".join(at(value, number) for number, value in enumerate(wanted))


def counted(good: float, bad: float, steps: tuple[int, int, int], step: int, start: float) -> str:
    """Return a counter's samples in promtool's notation, for the given increases per minute before, during and after a fault."""
    total, shown = start, []
    for rate in [good] * steps[0] + [bad] * steps[1] + [good] * steps[2]:
        shown.append(f"{total:.6g}")
        total += rate * step / 60
    return " ".join(shown)


def story(name: str) -> dict[str, Any]:
    """Build the promtool test for one alert: a healthy period, a fault, and the recovery."""
    case, hold = CASES[name], seconds(ALERTS[name]["for"])
    settle = (case.window + hold) // case.step + 4
    steps = (settle, settle, settle + 4)
    begin, end = steps[0] * case.step, (steps[0] + steps[1]) * case.step
    series = {name: values(*pair, steps, case.step) for name, pair in case.gauges.items()}
    series |= {
        name: counted(*pair, steps, case.step, 400 if name == FREE else 0)
        for name, pair in case.counters.items()
    }
    series |= {name: values(value, value, steps, case.step) for name, value in case.steady.items()}
    fired = {"exp_labels": {**case.labels, "severity": ALERTS[name]["labels"]["severity"]}}

    def seen(at: int, *alerts: dict[str, Any]) -> dict[str, Any]:
        return {"eval_time": f"{at}s", "alertname": name, "exp_alerts": list(alerts)}

    moments = [
        seen(begin - case.step),
        *([seen(begin + max(0, hold - 2 * case.step))] if hold > case.step else []),
        seen(
            end - case.step,
            *({"exp_labels": fired["exp_labels"] | other} for other in [{}, *case.others]),
        ),
        seen((sum(steps) - 1) * case.step),
    ]
    # Set group_eval_order, or promtool evaluates the rule groups in any order. An alert that is evaluated before its recording rule would see an old sample,
    # possibly older than Prometheus' 5-minute lookback.
    return {
        "rule_files": ["rules.yml"],
        "evaluation_interval": f"{case.step}s",
        "group_eval_order": GROUPS,
        "tests": [
            {
                "interval": f"{case.step}s",
                "input_series": [{"series": key, "values": value} for key, value in series.items()],
                "alert_rule_test": moments,
            }
        ],
    }


def test_every_alert_has_a_test_case() -> None:
    assert set(CASES) == set(ALERTS)


def check(name, told, tmp_path):
    # Keep only the alert under test and the recording rules, to make promtool faster. Drop the annotations, which another test checks.
    groups = [
        {
            **group,
            "rules": [
                {key: value for key, value in rule.items() if key != "annotations"}
                for rule in group["rules"]
                if rule.get("alert", name) == name
            ],
        }
        for group in DOCUMENT["groups"]
    ]
    (tmp_path / "rules.yml").write_text(json.dumps({"groups": groups}))
    (tmp_path / "test.yml").write_text(json.dumps(told))
    done = subprocess.run(
        ["promtool", "test", "rules", "test.yml"],
        cwd=tmp_path,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("name", sorted(CASES))
def test_each_alert_fires_during_its_fault_and_resolves_afterwards(name, tmp_path):
    check(name, story(name), tmp_path)


@pytest.mark.parametrize("mountpoint", ["/", "/var/log", "/var/lib/prometheus"])
def test_system_disk_alert_covers_root_log_and_prometheus_mounts(mountpoint, tmp_path):
    told = json.dumps(story("MinioSystemDiskFull")).replace("/var", mountpoint)
    check("MinioSystemDiskFull", json.loads(told), tmp_path)


def test_node_outage_does_not_fire_the_alert_that_storage_will_soon_be_full(tmp_path):
    """With one of three nodes down, MinIO's metrics for free and total capacity both halve."""
    told = story("MinioFullSoon")
    told["tests"][0] |= {
        "input_series": [
            {"series": FREE, "values": "400+0x144 200+0x18"},
            {"series": TOTAL, "values": "1000+0x144 500+0x18"},
        ],
        "alert_rule_test": [{"eval_time": "27h", "alertname": "MinioFullSoon", "exp_alerts": []}],
    }
    check("MinioFullSoon", told, tmp_path)


def check_firing(name, series, fires, tmp_path):
    """Check whether the alert fires at any time of 20 minutes. `series` has a sample every 15 s."""
    query = {
        "expr": f'max(max_over_time(ALERTS{{alertname="{name}", alertstate="firing"}}[1h]))',
        "eval_time": "20m",
        "exp_samples": [{"labels": "{}", "value": 1}] * fires,
    }
    test = {
        "interval": "15s",
        "input_series": [{"series": key, "values": value} for key, value in series.items()],
        "promql_expr_test": [query],
    }
    check(name, story(name) | {"evaluation_interval": "15s", "tests": [test]}, tmp_path)


@pytest.mark.parametrize(
    ("endpoint", "lifetime", "left", "warning", "critical"),
    [
        # Half a day after the renewal became due.
        ("public", 90, 29.5, False, False),
        ("public", 64, 20.8, False, False),
        ("public", 45, 14.5, False, False),
        ("public", 6, 2.5, False, False),
        ("public", 180, 29.5, False, False),
        # The renewal fails.
        ("public", 90, 22, True, False),
        ("public", 64, 15.5, True, False),
        ("public", 45, 11, True, False),
        ("public", 45, 6.9, True, True),
        ("public", 6, 0.9, True, True),
        ("public", 90, -1, True, True),
        ("balancer", 90, 29.5, True, False),
    ],
)
def test_public_certificate_alerts_only_if_its_renewal_is_overdue(
    endpoint, lifetime, left, warning, critical, tmp_path
):
    labels = c("node", node="lb1", endpoint=endpoint)
    series = {
        f"oracle1_minio_certificate_expiry_timestamp_seconds{labels}": f"{left * DAY:.0f}+0x80",
        f"oracle1_minio_certificate_lifetime_seconds{labels}": f"{lifetime * DAY}+0x80",
    }
    check_firing("MinioCertificateExpiry", series, warning, tmp_path)
    check_firing("MinioCertificateExpiryCritical", series, critical, tmp_path)


ONLINE_DRIVE, SAME_PROCESS, RESTARTED = "1+0x80", "1+0x80", "1+0x15 240+0x64"


@pytest.mark.parametrize(
    ("errors", "health", "started", "fires"),
    [
        pytest.param("3+0x72", ONLINE_DRIVE, SAME_PROCESS, True, id="kept"),
        pytest.param("3+0x7 0+0x64", ONLINE_DRIVE, RESTARTED, True, id="kept, and restarted"),
        pytest.param("3+0x7 0+0x64", ONLINE_DRIVE, SAME_PROCESS, False, id="replaced"),
        pytest.param("3+0x7 0+0x64", "1+0x15 2 1+0x63", RESTARTED, False, id="replaced, restarted"),
        pytest.param("3+0x7 0+0x7 1+0x56", ONLINE_DRIVE, SAME_PROCESS, True, id="new drive fails"),
    ],
)
def test_drive_errors_do_not_count_against_a_new_drive(errors, health, started, fires, tmp_path):
    series = {
        "minio_node_drive_errors_ioerror" + c("minio-node", **DRIVE): f"0+0x7 {errors}",
        drive_health("minio1"): health,
        "minio_process_start_time_seconds" + node(): started,
    }
    check_firing("MinioDriveErrors", series, fires, tmp_path)


OLD, FRESH = f"{-2 * DAY}+0x8 stale", "1+0x8 stale"


@pytest.mark.parametrize(
    ("series", "fires"),
    [
        pytest.param({SCHEDULED: "1+0x80"}, True, id="Prometheus was lost with the host"),
        pytest.param({BACKED_UP: OLD}, True, id="schedule of an earlier release"),
        pytest.param({BACKED_UP: FRESH, SCHEDULED: "1+0x80"}, False, id="the host reboots"),
        pytest.param({BACKED_UP: OLD, SCHEDULED: "1+0x8 0+0x72"}, False, id="turned off"),
        pytest.param({BACKED_UP: "0+0x80", SCHEDULED: "1+0x80"}, False, id="backups fail"),
        pytest.param({"up" + c("node"): "1+0x80"}, False, id="never scheduled"),
    ],
)
def test_missing_backups_alert_only_if_they_are_due(series, fires, tmp_path):
    check_firing("MinioBackupMissing", series, fires, tmp_path)


HARMLESS = {
    "failover seen as two holders": {
        vip("held", "lb1"): "1+0x23 0+0x57",
        vip("held", "lb2"): "0+0x19 1+0x61",
    },
    "failover seen as no holder": {
        vip("reachable", "lb1"): "1+0x19 0+0x3 1+0x57",
        vip("reachable", "lb2"): "1+0x19 0+0x3 1+0x57",
        vip("reachable", "lb3"): "1+0x19 0+0x3 1+0x57",
    },
    "the holder's exporter is down": {
        vip("held", "lb1"): "1+0x19 stale",
        vip("reachable", "lb1"): "1+0x19 stale",
    },
    "the former holder's collector has stopped": {
        collected("lb1"): "0+15x20 300+0x60",
        vip("held", "lb2"): "0+0x19 1+0x61",
    },
    "one load balancer is cut off from the VIP": {vip("reachable", "lb2"): "0+0x80"},
}


@pytest.mark.parametrize("situation", HARMLESS)
@pytest.mark.parametrize("name", ["MinioVipMissing", "MinioVipDuplicate"])
def test_vip_alerts_do_not_fire_while_one_host_holds_it(name, situation, tmp_path):
    check_firing(name, three_balancers() | HARMLESS[situation], False, tmp_path)


def test_vip_is_missing_if_only_its_holder_reaches_it(tmp_path):
    cut_off = {vip("reachable", host): "0+0x80" for host in ("lb2", "lb3")}
    check_firing("MinioVipMissing", three_balancers() | cut_off, True, tmp_path)


def three_balancers():
    usual = {}
    for host in ("lb1", "lb2", "lb3"):
        usual |= {vip("reachable", host): "1+0x80", collected(host): "0+15x80"}
        usual[vip("held", host)] = f"{int(host == 'lb1')}+0x80"
    return usual


@pytest.mark.parametrize("name", sorted(ALERTS))
def test_each_alert_has_a_severity_a_description_and_a_runbook_link(name):
    rule = ALERTS[name]
    assert rule["labels"]["severity"] in ("critical", "warning", "info")
    assert set(rule["annotations"]) == {"summary", "description", "runbook_url"}
    assert rule["annotations"]["runbook_url"].endswith(f"/docs/alerts.md#{name.lower()}")
    assert EXPLAINED[name].startswith(f"*{rule['labels']['severity']}.* ")
    # Every $labels.NAME in the alert's annotations must be a label that the firing alert has.
    used = set(re.findall(r"\$labels\.(\w+)", " ".join(rule["annotations"].values())))
    assert used <= set(CASES[name].labels) | {"instance"}


def test_runbook_has_exactly_one_section_per_alert() -> None:
    assert set(EXPLAINED) == set(ALERTS)


def test_pace_variable_scales_all_durations_in_prometheus_alert_rules() -> None:
    whole, tenth = rendered.text(), rendered.text(minio_prometheus_pace=0.1)
    durations = re.compile(r"\b\d+s\b")
    # Leave out two alerts. Their `for:` has a minimum at any minio_prometheus_pace, because MinIO caches their metrics for a minute.
    for name, least in (("MinioSplitView", 75), ("MinioSlowerThanPeers", 90)):
        whole = whole.replace(f"{name}\n        for: 300s", "")
        tenth = tenth.replace(f"{name}\n        for: {least}s", "")
        assert f"{name}\n        for:" not in whole + tenth
    assert [max(1, round(seconds(found) * 0.1)) for found in durations.findall(whole)] == [
        seconds(found) for found in durations.findall(tenth)
    ]
    assert len(durations.findall(whole)) > len(ALERTS)
