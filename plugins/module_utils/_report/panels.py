# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Definitions of all dashboard panels.

The Grafana dashboards are generated from them, and the HTML report uses a subset.

Queries are PromQL with two shorthands. `name@scope{more}` selects a metric with the labels of a
scope in SCOPES, and `[rate]` is the rate interval. Several jobs export the same metric, so a query
without a scope would count it twice.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Optional

# PromQL label selectors by name. In the queries below, `metric@node` stands for the metric with the
# selector "node". $cluster, $node and $bucket are Grafana variables.
SCOPES = {
    "all": 'cluster=~"$cluster"',
    "cluster": 'job="minio-cluster",cluster=~"$cluster"',
    # Selects metrics that the cluster-wide scrape reports per server. Their `server` label is
    # host:port, so the regex allows a port after the node name.
    "server": 'job="minio-cluster",cluster=~"$cluster",server=~"($node)(:[0-9]+)?"',
    "bucket": 'job="minio-bucket",cluster=~"$cluster",bucket=~"$bucket"',
    # Unlike "bucket", this has all buckets, and not only the first 100.
    "usage": 'job="minio-usage",cluster=~"$cluster",bucket=~"$bucket"',
    # Selects the request metrics of the buckets that the user lists in minio_prometheus_buckets.
    "named": 'job="minio-bucket-requests",cluster=~"$cluster",bucket=~"$bucket"',
    "node": 'job="minio-node",cluster=~"$cluster",node=~"$node"',
    "resource": 'job="minio-resource",cluster=~"$cluster",node=~"$node"',
    "host": 'job="node",cluster=~"$cluster",node=~"$node"',
    "hosts": 'job="node",cluster=~"$cluster"',
    "lb": 'job="node",cluster=~"$cluster"',
}
METRIC = re.compile(r"([a-zA-Z_:][a-zA-Z0-9_:]*)@([a-z]+)(?:\{([^}]*)\})?")

# Metrics that do not exist until some event occurs: metric name -> that event. The check of the
# dashboard queries (docs/dashboards.py) does not report them as unknown metrics.
SELDOM = {
    "minio_s3_requests_5xx_errors_total": "the first 5xx response",
    "minio_s3_requests_canceled_total": "the first request that a client cancels",
    "oracle1_minio_scrub_finished_timestamp_seconds": "the first deep scrub",
    "minio_heal_objects_heal_total": "the first object that is healed",
    "minio_bucket_requests_5xx_errors_total": "the first 5xx response for a bucket",
    "minio_node_tier_requests_success": "the first request to a remote tier, on a server with an audit log",
    "minio_node_tier_requests_failure": "the first request that a remote tier fails",
    "ALERTS": "the first alert",
}

# Colour thresholds as (lower bound, colour). Values below the first bound are green, unless a step
# with the bound None sets another base colour.
Steps = tuple[tuple[Optional[float], str], ...]
UP: Steps = ((None, "red"), (1, "green"))
NONE_IS_RED: Steps = ((None, "red"), (0, "orange"), (1, "green"))
ANY_IS_RED: Steps = ((1, "red"),)
ANY_IS_ORANGE: Steps = ((1, "orange"),)
RATIO_OF_ERRORS: Steps = ((0.001, "orange"), (0.01, "red"))
FULL: Steps = ((0.8, "orange"), (0.9, "red"))
DAYS_LEFT: Steps = ((None, "red"), (30, "orange"), (90, "green"))
SLOW: Steps = ((0.5, "orange"), (2, "red"))


@dataclass(frozen=True)
class Panel:
    """One dashboard panel.

    queries: maps each legend to its query.
    says: the panel's description.
    advice: what to do when the panel is orange or red.
    seldom: for a panel that may be empty, what it needs to show data: "a bucket with a quota".
    """

    title: str
    unit: str
    queries: Mapping[str, str]
    says: str
    advice: str = ""
    steps: Steps = ()
    kind: str = "graph"
    names: Mapping[str, str] = field(default_factory=dict)
    seldom: str = ""

    @property
    def description(self) -> str:
        return f"{self.says}\n\n**What to do:** {self.advice}" if self.advice else self.says


@dataclass(frozen=True)
class Board:
    """One dashboard. `rows` maps row titles to panels."""

    uid: str
    title: str
    says: str
    rows: Mapping[str, tuple[Panel, ...]]

    @property
    def panels(self) -> list[Panel]:
        return [panel for row in self.rows.values() for panel in row]


def expand(
    query: str, variables: Mapping[str, str] | None = None, rate: str = "$__rate_interval"
) -> str:
    """Convert a panel's query to plain PromQL: expand `metric@scope` and `[rate]`.

    `variables` contains values for $cluster, $node and $bucket. Omit it for Grafana, which
    substitutes them itself.
    """

    def selector(found: re.Match[str]) -> str:
        return f"{found[1]}{{{SCOPES[found[2]]}{',' + found[3] if found[3] else ''}}}"

    result = METRIC.sub(selector, query).replace("[rate]", f"[{rate}]")
    for name, value in (variables or {}).items():
        result = result.replace(f"${name}", value)
    return result


def metrics(query: str) -> set[str]:
    return {found[1] for found in METRIC.finditer(query)}


# Query that returns 1 if every cluster accepts writes, 0 without write quorum, and -1 if a
# cluster's metrics are missing.
SERVING = (
    "min(min by (cluster) (minio_cluster_health_status@cluster) "
    "or max by (cluster) (up@cluster) * 0 - 1)"
)


def stat(title: str, unit: str, query: str, steps: Steps = (), **more: Any) -> Panel:
    """Build a panel that shows one number.

    While the cluster is down, a green value is hidden. It would mislead: many metrics, such as
    those of the surviving nodes and hosts, look healthy during an outage.
    """
    if steps and SERVING not in query and (steps[0][0] is not None or steps[-1][1] == "green"):
        bad = f"< {steps[-1][0]}" if steps[-1][1] == "green" else f">= {steps[0][0]}"
        query = f"({query}) {bad} or ({query}) and on () {SERVING} == 1"
    return Panel(title, unit, {"": query}, steps=steps, kind="stat", **more)


def quantile(part: str, by: str, query: str) -> str:
    return f"histogram_quantile({part}, sum by (le{by}) (rate({query}[rate])))"


def busiest(count: int, metric: str, named: str = "") -> str:
    """Build a PromQL query for the `count` buckets in which `metric` has the highest rate.

    MinIO exports `metric` only for the first 100 buckets.
    named: the equivalent metric for the buckets listed in minio_prometheus_buckets.
    """
    by_bucket = "sum by (bucket) (rate({}[rate]))".format
    named = named or metric.replace("minio_bucket_requests", "minio_bucket_api")
    return f"topk({count}, {by_bucket(metric + '@bucket')} or {by_bucket(named + '@named')})"


TTFB_OF_ALL = "minio_s3_requests_ttfb_seconds_distribution@node"
# Without event streams, uploads and copies, whose time depends on the client or on the size.
TTFB = TTFB_OF_ALL + '{api!~"listen.*|(put|copy)object(part|extract)?|postpolicybucket"}'
MARGIN = (
    "minio_cluster_health_erasure_set_online_drives@cluster - on (cluster, pool, set) "
    "minio_cluster_health_erasure_set_write_quorum@cluster"
)
FREE, TOTAL = (
    "minio_cluster_capacity_usable_free_bytes@cluster",
    "minio_cluster_capacity_usable_total_bytes@cluster",
)
# PromQL for the fraction of the capacity that is free. The forecast uses this fraction instead of
# the free bytes, which also drop while a node is down.
LEFT = f"({FREE} / {TOTAL})"
# Query for the days until the cluster is full, up to NEVER. It is empty with less than an hour of
# history, for which the tiles show a value of their own.
NEVER = 3650
FORECAST = (
    f"clamp_max({LEFT} / clamp_min(-deriv({LEFT}[6h:]), 1e-15) / 86400, {NEVER}) "
    f"and {FREE} offset 1h"
)
DAYS = f"({FORECAST}) or {FREE} * 0 + {NEVER + 1}"
DAY_NAMES = {str(NEVER): "never", str(NEVER + 1): "too early"}
ERRORS = (
    "(sum(rate(minio_s3_requests_5xx_errors_total@node[rate])) or vector(0)) / "
    "clamp_min(sum(rate(minio_s3_requests_total@node[rate])), 1e-9)"
)
# MinIO has further ranges, which overlap these.
SIZES = {
    "below 1 KiB": "LESS_THAN_1024_B",
    "to 1 MiB": "BETWEEN_1024B_AND_1_MB",
    "to 10 MiB": "BETWEEN_1_MB_AND_10_MB",
    "to 64 MiB": "BETWEEN_10_MB_AND_64_MB",
    "to 128 MiB": "BETWEEN_64_MB_AND_128_MB",
    "to 512 MiB": "BETWEEN_128_MB_AND_512_MB",
    "larger": "GREATER_THAN_512_MB",
}

OVERVIEW = Board(
    "minio-overview",
    "MinIO: overview and health",
    "Availability, remaining fault tolerance and load of the cluster.",
    {
        "Health": (
            stat(
                "Cluster",
                "none",
                SERVING,
                steps=UP,
                says="Whether the cluster accepts writes.",
                advice="Too many drives or nodes are missing, or Prometheus does not reach the "
                "nodes. See the alerts MinioWriteQuorumLost and MinioClusterMetricsMissing.",
                names={"-1": "NO ANSWER", "0": "DOWN", "1": "serving"},
            ),
            stat(
                "Drive failures tolerated",
                "none",
                f"min({MARGIN})",
                steps=NONE_IS_RED,
                says="How many more drives may fail in the weakest erasure set before the cluster"
                " rejects writes.",
                advice="Replace or reconnect the missing drives. Do no maintenance until all "
                "drives are back.",
            ),
            stat(
                "Nodes offline",
                "none",
                "max(minio_cluster_nodes_offline_total@cluster)",
                steps=ANY_IS_RED,
                says="Nodes that their peers cannot reach.",
                advice="Start the node, or find out why its host is down. playbooks/diagnose.yml "
                "collects its logs.",
            ),
            stat(
                "Drives offline",
                "none",
                "max(minio_cluster_drive_offline_total@cluster)",
                steps=ANY_IS_RED,
                says="Drives that the cluster cannot use.",
                advice='Find the drive on the dashboard "MinIO: nodes and drives", and replace it.',
            ),
            stat(
                "Drives healing",
                "none",
                "sum(max by (cluster, pool, set) (minio_cluster_health_erasure_set_healing_drives@cluster))",
                steps=ANY_IS_ORANGE,
                says="Drives whose data is being rebuilt.",
                advice="Wait until the drives have finished healing. Do no maintenance until then.",
            ),
            stat(
                "Redundancy reduced for",
                "s",
                "time() - min(oracle1_minio_repair_pending_since_timestamp_seconds@hosts > 0) "
                "or max(oracle1_minio_repair_pending@hosts) * 0",
                steps=((1, "orange"), (300, "red")),
                says="Age of the oldest write or delete that has not yet reached all drives. 0 "
                "means full redundancy.",
                advice="Do no maintenance until this value is 0, which means full redundancy. See "
                "the alert MinioRedundancyReduced.",
            ),
            stat(
                "Capacity used",
                "percentunit",
                f"1 - min({FREE} / {TOTAL})",
                steps=FULL,
                says="How much of the usable capacity is used.",
                advice="Delete old data, or add a pool. A full cluster rejects writes.",
            ),
            stat(
                "Alerts",
                "none",
                'count(ALERTS@all{alertstate="firing",severity!~"none|info"}) or vector(0)',
                steps=ANY_IS_RED,
                says="Alerts that are firing.",
                advice='Open the dashboard "MinIO: errors and alerts". docs/alerts.md says what '
                "to do for each alert.",
            ),
            stat(
                "Targets down",
                "none",
                "count(up@all == 0) or vector(0)",
                steps=ANY_IS_RED,
                says="Targets that Prometheus cannot scrape.",
                advice='The dashboard "MinIO: errors and alerts" names the targets that '
                "Prometheus cannot scrape. Run playbooks/monitoring.yml.",
            ),
            stat(
                "Versions",
                "none",
                "count(count by (version, release) (minio_software_version_info@node))",
                steps=((2, "red"),),
                says="Number of different MinIO releases running.",
                advice="An upgrade was interrupted. Run playbooks/upgrade.yml again before a node "
                "restarts.",
            ),
            stat(
                "5xx responses",
                "percentunit",
                ERRORS,
                steps=RATIO_OF_ERRORS,
                says="Share of requests that fail with a server error.",
                advice='The dashboard "MinIO: errors and alerts" shows which requests fail, and '
                "on which node.",
            ),
            stat(
                "Time to first byte, p99",
                "s",
                quantile("0.99", "", TTFB),
                steps=SLOW,
                says="1 % of requests, without uploads, wait longer than this for the first byte.",
                advice='Find the slow requests on "MinIO: requests and latency", and the slow '
                'drive on "MinIO: nodes and drives".',
            ),
            stat(
                "Days until full",
                "d",
                f"min({DAYS})",
                steps=DAYS_LEFT,
                says="Days until the cluster is full, forecast from the growth in the last six "
                "hours.",
                names=DAY_NAMES,
                advice='Plan for more capacity now. "MinIO: capacity and usage" shows which '
                "buckets grow.",
            ),
        ),
        "Load": (
            Panel(
                "Requests by API",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_total@node[rate]))"},
                says="S3 requests per second.",
            ),
            Panel(
                "Traffic",
                "Bps",
                {
                    "in": "sum(rate(minio_s3_traffic_received_bytes@node[rate]))",
                    "out": "sum(rate(minio_s3_traffic_sent_bytes@node[rate]))",
                },
                says="Data that clients send and receive.",
            ),
            Panel(
                "Time to first byte",
                "s",
                {part: quantile(f"0.{part[1:]}", "", TTFB) for part in ("p50", "p90", "p99")},
                says="How long clients wait until the response starts.",
                advice='Find the slow requests on "MinIO: requests and latency", and the slow '
                'drive on "MinIO: nodes and drives".',
                steps=SLOW,
            ),
            Panel(
                "Online drives per erasure set",
                "none",
                {
                    "pool {{pool}} set {{set}}": "min by (pool, set) (minio_cluster_health_erasure_set_online_drives@cluster)",
                    "write quorum {{pool}}/{{set}}": "min by (pool, set) (minio_cluster_health_erasure_set_write_quorum@cluster)",
                },
                says="The cluster rejects writes when the online drives fall below the write quorum.",
            ),
            Panel(
                "Nodes online, as each node sees it",
                "none",
                {"{{node}}": "minio_cluster_nodes_online_total@node"},
                says="All nodes should see the same number of online nodes. If the lines differ, "
                "check the network between the nodes.",
            ),
            Panel(
                "Uptime",
                "s",
                {"{{server}}": "minio_node_process_uptime_seconds@server"},
                says="Time since each server started. If a server restarts often, read its log.",
            ),
        ),
    },
)

CAPACITY = Board(
    "minio-capacity",
    "MinIO: capacity and usage",
    "Used capacity, growth forecast and usage by bucket.",
    {
        "Cluster": (
            stat(
                "Usable capacity",
                "bytes",
                f"max({TOTAL})",
                says="Total capacity, excluding parity. The smallest drive of a pool limits it.",
            ),
            stat(
                "Usable free space",
                "bytes",
                f"max({FREE})",
                says="Free capacity, excluding parity. The fullest drive of a pool limits it.",
            ),
            stat(
                "Capacity used",
                "percentunit",
                f"1 - min({FREE} / {TOTAL})",
                steps=FULL,
                says="How much of the usable capacity is used.",
                advice="Delete old data, or add a pool.",
            ),
            stat(
                "Days until full",
                "d",
                f"min({DAYS})",
                steps=DAYS_LEFT,
                says="Days until the cluster is full, forecast from the growth in the last six "
                "hours.",
                names=DAY_NAMES,
                advice='Plan for more capacity now. The panel "Growth per day" shows which '
                "buckets grow.",
            ),
            stat(
                "Objects",
                "short",
                "max(minio_cluster_usage_object_total@cluster)",
                says="Number of objects at the last scan.",
            ),
            stat(
                "Age of usage data",
                "s",
                "max(minio_usage_last_activity_nano_seconds@cluster) / 1e9",
                steps=((86400, "orange"), (259200, "red")),
                says="Time since MinIO's scanner last updated the usage data.",
                advice="The scanner has stopped: see the alert MinioScannerStalled.",
            ),
            Panel(
                "Free space and 7-day forecast",
                "bytes",
                {
                    "free": f"max({FREE})",
                    "forecast in 7 days": f"max(clamp(predict_linear({LEFT}[1d:], 7 * 86400), 0, 1) * {TOTAL})",
                    "usable": f"max({TOTAL})",
                },
                says="The forecast assumes that the cluster keeps growing as in the last 24 hours.",
            ),
            Panel(
                "Objects, versions and delete markers",
                "short",
                {
                    "objects": "max(minio_cluster_usage_object_total@cluster)",
                    "versions": "max(minio_cluster_usage_version_total@cluster)",
                    "delete markers": "max(minio_cluster_usage_deletemarker_total@cluster)",
                },
                says="If the number of object versions keeps growing, add a lifecycle rule that "
                "expires noncurrent versions.",
            ),
            Panel(
                "Drive space used",
                "percentunit",
                {
                    "{{node}} {{drive}}": "minio_node_drive_used_bytes@node / minio_node_drive_total_bytes@node"
                },
                says="All drives of an erasure set should be equally full.",
                advice="If one drive is fuller than the others, something other than MinIO writes "
                "to that drive.",
                steps=FULL,
            ),
            Panel(
                "Drive inodes used",
                "percentunit",
                {
                    "{{node}} {{drive}}": "max by (node, drive) (minio_node_drive_used_inodes@resource / minio_node_drive_total_inodes@resource)"
                },
                says="Share of each drive's inodes that are in use.",
                advice="Many small objects use up the inodes. Combine them into archives, delete "
                "them, or add a pool.",
                steps=FULL,
            ),
        ),
        "Buckets": (
            Panel(
                "Largest buckets",
                "bytes",
                {
                    "{{bucket}}": "topk(10, max by (bucket) (minio_cluster_usage_buckets_total_bytes@usage))"
                },
                says="Size of the ten largest buckets at the last scan.",
                kind="bars",
            ),
            Panel(
                "Most objects",
                "short",
                {
                    "{{bucket}}": "topk(10, max by (bucket) (minio_cluster_usage_buckets_objects_count@usage))"
                },
                says="The ten buckets with most objects at the last scan.",
                kind="bars",
            ),
            Panel(
                "Growth per day",
                "bytes",
                {
                    "{{bucket}}": "topk(10, max by (bucket) (deriv(minio_cluster_usage_buckets_total_bytes@usage[6h])) * 86400)"
                },
                says="The ten buckets that grow fastest. Lifecycle rules and quotas limit their "
                "growth.",
            ),
            Panel(
                "Quota used",
                "percentunit",
                {
                    "{{bucket}}": "max by (bucket) (minio_cluster_usage_buckets_total_bytes@usage) "
                    "/ (max by (bucket) (minio_cluster_usage_buckets_quota_total_bytes@usage) > 0)"
                },
                says="How much of its quota each bucket uses.",
                advice="A full bucket rejects uploads. Raise its quota, or delete data.",
                steps=FULL,
                seldom="a bucket with a quota",
            ),
            Panel(
                "Objects by size",
                "short",
                {
                    name: f'max(minio_cluster_objects_size_distribution@cluster{{range="{size}"}})'
                    for name, size in SIZES.items()
                },
                says="Distribution of object sizes. Millions of small objects use many inodes "
                "and slow down the scanner.",
                kind="bars",
            ),
            stat(
                "Buckets without metrics",
                "none",
                "max(minio_cluster_bucket_total@cluster) - count(count by (bucket) (minio_bucket_usage_total_bytes@bucket))",
                steps=((50, "orange"),),
                says="Number of buckets without metrics: they are new or empty, or MinIO does not "
                "report them.",
                advice="MinIO exports metrics for at most 100 buckets. Add important buckets to "
                "minio_prometheus_buckets.",
            ),
        ),
    },
)

REQUESTS = Board(
    "minio-requests",
    "MinIO: requests and latency",
    "Request rates, traffic and latency by API, node and bucket.",
    {
        "Requests": (
            Panel(
                "Requests by API",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_total@node[rate]))"},
                says="S3 requests per second.",
            ),
            Panel(
                "Requests by node",
                "reqps",
                {"{{node}}": "sum by (node) (rate(minio_s3_requests_total@node[rate]))"},
                says="All nodes should get the same number of requests. A node without requests is "
                "down, or in maintenance.",
            ),
            Panel(
                "In flight",
                "short",
                {"{{api}}": "sum by (api) (minio_s3_requests_inflight_total@node)"},
                says="Requests that are being served.",
            ),
            Panel(
                "Request slots used",
                "percentunit",
                {
                    "{{node}}": "1 - oracle1_minio_requests_free@host / oracle1_minio_requests_limit@host"
                },
                says="Share of each node's limit of concurrent requests that is in use. A node "
                "rejects requests above the limit.",
                advice="See the alert MinioRequestsWaiting.",
                steps=FULL,
            ),
            Panel(
                "Traffic",
                "Bps",
                {
                    "in {{node}}": "rate(minio_s3_traffic_received_bytes@node[rate])",
                    "out {{node}}": "rate(minio_s3_traffic_sent_bytes@node[rate])",
                },
                says="Data that clients send and receive, by node.",
            ),
            Panel(
                "Cancelled by clients",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_canceled_total@node[rate]))"},
                says="Requests that clients have cancelled.",
                advice="Clients run into timeouts. Look at the latency.",
                steps=((1, "orange"), (10, "red")),
                seldom=SELDOM["minio_s3_requests_canceled_total"],
            ),
        ),
        "Latency": (
            Panel(
                "Time to first byte",
                "s",
                {part: quantile(f"0.{part[1:]}", "", TTFB) for part in ("p50", "p90", "p99")},
                says="How long clients wait until the response starts. Values are capped at 10 s.",
                advice="The next panels show which requests and which node are slow.",
                steps=SLOW,
            ),
            Panel(
                "Time to first byte by API, p99",
                "s",
                {"{{api}}": quantile("0.99", ", api", TTFB_OF_ALL)},
                says="1 % of requests wait longer than this time for the first byte. Listings may "
                "be slower than reads.",
                advice="If only listing is slow, a prefix has millions of objects. Otherwise a "
                "drive is slow.",
                steps=SLOW,
            ),
            Panel(
                "Time to first byte by node, p99",
                "s",
                {"{{node}}": quantile("0.99", ", node", TTFB)},
                says="All nodes should be equally fast.",
                advice="A single slow node has a slow drive or network.",
                steps=SLOW,
            ),
        ),
        "Buckets": (
            Panel(
                "Requests by bucket",
                "reqps",
                {"{{bucket}}": busiest(10, "minio_bucket_requests_total")},
                says="The ten buckets with most requests.",
            ),
            Panel(
                "Traffic by bucket",
                "Bps",
                {
                    # Servers up to 2.0.0 swap "sent" and "received" in the minio_bucket_api_* metrics.
                    f"{way} {{{{bucket}}}}": busiest(
                        5,
                        f"minio_bucket_traffic_{name}_bytes",
                        f"minio_bucket_api_traffic_{name}_bytes",
                    )
                    for way, name in (("in", "received"), ("out", "sent"))
                },
                says="The five buckets with most traffic in each direction.",
            ),
            Panel(
                "Time to first byte by bucket, p99",
                "s",
                {
                    "{{bucket}}": " or ".join(
                        quantile("0.99", ", bucket", f"minio_bucket_{metric}")
                        for metric in (
                            "requests_ttfb_seconds_distribution@bucket",
                            "api_ttfb_seconds_distribution@named",
                        )
                    )
                },
                says="1 % of the bucket's requests wait longer than this time for the first byte.",
                advice="If a single bucket is slow, it may have millions of objects or versions.",
                steps=SLOW,
            ),
        ),
    },
)

ERRORS_BOARD = Board(
    "minio-errors",
    "MinIO: errors and alerts",
    "Firing alerts, failed requests and internal errors.",
    {
        "Alerts": (
            Panel(
                "Firing alerts",
                "none",
                {
                    "": 'max by (alertname, severity, node, bucket) (ALERTS@all{alertstate="firing"})'
                },
                says="docs/alerts.md says what to do for each alert.",
                kind="table",
                seldom=SELDOM["ALERTS"],
            ),
            Panel(
                "Targets",
                "none",
                {"": "min by (job, node, instance) (up@all)"},
                says="Whether Prometheus can scrape each target.",
                advice="Run playbooks/monitoring.yml. While a target is down, alerts about its "
                "service cannot fire.",
                steps=UP,
                kind="table",
                names={"0": "DOWN", "1": "up"},
            ),
            Panel(
                "Failed alert notifications",
                "short",
                {
                    "{{integration}}": 'increase(alertmanager_notifications_failed_total@all{job="alertmanager"}[1h])'
                },
                says="Alerts that Alertmanager could not deliver in the last hour.",
                advice="See the alert AlertmanagerNotDelivering.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Failed rule evaluations",
                "short",
                {
                    "{{rule_group}}": 'increase(prometheus_rule_evaluation_failures_total@all{job="prometheus"}[1h])'
                },
                says="Alerting rules that failed in the last hour.",
                advice="See the alert PrometheusRuleFailing.",
                steps=ANY_IS_RED,
                seldom="a rule",
            ),
        ),
        "Requests": (
            Panel(
                "5xx by API",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_5xx_errors_total@node[rate]))"},
                says="Requests that fail with a server error.",
                advice='Too many drives are missing or full: see the dashboard "MinIO: overview '
                'and health". playbooks/diagnose.yml shows the errors.',
                steps=((0.01, "orange"), (0.1, "red")),
                seldom=SELDOM["minio_s3_requests_5xx_errors_total"],
            ),
            Panel(
                "5xx by node",
                "percentunit",
                {
                    "{{node}}": "sum by (node) (rate(minio_s3_requests_5xx_errors_total@node[rate])) / sum by (node) (rate(minio_s3_requests_total@node[rate]))"
                },
                says="Share of each node's requests that fail.",
                advice="If requests fail on only one node, restart that node with "
                "playbooks/restart.yml.",
                steps=RATIO_OF_ERRORS,
                seldom=SELDOM["minio_s3_requests_5xx_errors_total"],
            ),
            Panel(
                "4xx by API",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_4xx_errors_total@node[rate]))"},
                says="Client errors, such as a missing object or a denied permission.",
            ),
            Panel(
                "Rejected",
                "reqps",
                {
                    "authentication": "sum(rate(minio_s3_requests_rejected_auth_total@node[rate]))",
                    "clock": "sum(rate(minio_s3_requests_rejected_timestamp_total@node[rate]))",
                    "headers": "sum(rate(minio_s3_requests_rejected_header_total@node[rate]))",
                    "invalid": "sum(rate(minio_s3_requests_rejected_invalid_total@node[rate]))",
                },
                says="Requests with an invalid key, timestamp or header.",
                advice="If requests are rejected for authentication, a client is guessing keys or "
                "uses an old key. If they are rejected for their timestamp, check for clock skew.",
                steps=((1, "orange"), (10, "red")),
            ),
            Panel(
                "4xx by bucket",
                "reqps",
                {"{{bucket}}": busiest(10, "minio_bucket_requests_4xx_errors_total")},
                says="The ten buckets with the most client errors. Contact the owners of these "
                "buckets.",
            ),
        ),
        "Internal errors": (
            Panel(
                "Errors between nodes",
                "short",
                {
                    "calls {{node}}": "increase(minio_inter_node_traffic_errors_total@node[rate])",
                    "connections {{node}}": "increase(minio_inter_node_traffic_dial_errors@node[rate])",
                },
                says="Failed requests and connections between nodes.",
                advice="A node is down, or the network loses packets.",
                steps=((5, "orange"), (50, "red")),
            ),
            Panel(
                "Drive errors",
                "short",
                {
                    f"{kind} {{{{node}}}} {{{{drive}}}}": f"increase(minio_node_drive_errors_{name}@node[1h])"
                    for kind, name in (
                        ("I/O", "ioerror"),
                        ("timeout", "timeout"),
                        ("unavailable", "availability"),
                    )
                },
                says="Errors of each drive in the last hour.",
                advice="Look for errors in dmesg and the drive's SMART values. Replace the drive.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Audit and log messages lost",
                "short",
                {"{{target_id}} {{node}}": "increase(minio_audit_failed_messages@node[1h])"},
                says="Log messages that could not be delivered in the last hour.",
                advice="See the alert MinioAuditLogWaiting.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Failed bucket notifications",
                "short",
                {"{{node}}": "increase(minio_notify_events_errors_total@node[1h])"},
                says="Bucket notifications that could not be delivered in the last hour.",
                advice="Start the service that receives the bucket notifications. MinIO keeps "
                "undelivered notifications only if the target has a queue_dir.",
                steps=ANY_IS_RED,
            ),
        ),
    },
)

NODES = Board(
    "minio-nodes",
    "MinIO: nodes and drives",
    "Availability, performance and usage of each node and drive.",
    {
        "Drives": (
            Panel(
                "Drives online",
                "none",
                {"{{node}}": "minio_node_drive_online_total@node"},
                says="Drives that each node can use.",
            ),
            Panel(
                "Drives offline",
                "none",
                {"{{node}}": "minio_node_drive_offline_total@node"},
                says="Drives that each node cannot use.",
                advice="Look for errors in dmesg, and replace the drive.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Latency of storage calls",
                "µs",
                {"{{node}} {{drive}}": "max by (node, drive) (minio_node_drive_latency_us@node)"},
                says="Latency of each drive's slowest operation, averaged over the last minute.",
                advice="If one drive is much slower than the others, replace it.",
                steps=((100000, "orange"), (1000000, "red")),
            ),
            Panel(
                "Waiting for drives",
                "short",
                {"{{node}} {{drive}}": "minio_node_drive_io_waiting@node"},
                says="Requests that wait for a drive.",
                advice='The drive is too slow: see the panel "Latency of storage calls".',
                steps=((50, "orange"), (500, "red")),
            ),
            Panel(
                "Drive utilization",
                "percent",
                {
                    "{{drive}} {{node}}": "max by (node, drive) (minio_node_drive_perc_util@resource)"
                },
                says="How much of the time a drive is busy.",
                advice="The drive has reached its I/O limit. Add a pool, or use faster drives.",
                steps=((80, "orange"), (95, "red")),
            ),
            Panel(
                "Await",
                "ms",
                {
                    "read {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_reads_await@resource)",
                    "write {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_writes_await@resource)",
                },
                says="Average time per I/O request, including time in the queue.",
                advice="If one drive is much slower than the others, replace it.",
                steps=((50, "orange"), (200, "red")),
            ),
            Panel(
                "Throughput",
                "KBs",
                {
                    "read {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_reads_kb_per_sec@resource)",
                    "write {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_writes_kb_per_sec@resource)",
                },
                says="Read and write throughput of each drive.",
            ),
            Panel(
                "Drive space used",
                "percentunit",
                {
                    "{{node}} {{drive}}": "minio_node_drive_used_bytes@node / minio_node_drive_total_bytes@node"
                },
                says="How full each drive is.",
                advice="Delete old data, or add a pool.",
                steps=FULL,
            ),
        ),
        "Servers": (
            Panel(
                "CPU",
                "percentunit",
                {"{{server}}": "rate(minio_node_process_cpu_total_seconds@server[rate])"},
                says="CPU usage of each MinIO process. 100 % is one core.",
            ),
            Panel(
                "Memory",
                "bytes",
                {"{{server}}": "minio_node_process_resident_memory_bytes@server"},
                says="Resident memory of each MinIO process. If it grows for days, run playbooks/restart.yml.",
            ),
            Panel(
                "Open files",
                "percentunit",
                {
                    "{{server}}": "minio_node_file_descriptor_open_total@server / minio_node_file_descriptor_limit_total@server"
                },
                says="Open files and connections as a share of the file descriptor limit.",
                advice="Find the client that leaves connections open.",
                steps=FULL,
            ),
            Panel(
                "Goroutines",
                "short",
                {"{{server}}": "minio_node_go_routine_total@server"},
                says="Number of goroutines in each MinIO process.",
                advice='The server waits for a drive or another node: see the panels "Latency of '
                'storage calls" and "Errors between nodes".',
                steps=((20000, "orange"), (100000, "red")),
            ),
            Panel(
                "Traffic between nodes",
                "Bps",
                {
                    "in {{node}}": "rate(minio_inter_node_traffic_received_bytes@node[rate])",
                    "out {{node}}": "rate(minio_inter_node_traffic_sent_bytes@node[rate])",
                },
                says="Nodes exchange the erasure-coded shards of every object.",
            ),
            Panel(
                "Releases",
                "none",
                {"{{node}} {{version}}": "minio_software_version_info@node + 1"},
                says="The release that each server runs.",
                kind="table",
            ),
        ),
        "Hosts": (
            Panel(
                "Host CPU",
                "percentunit",
                {
                    "{{node}}": '1 - avg by (node) (rate(node_cpu_seconds_total@host{mode="idle"}[rate]))'
                },
                says="CPU usage of each host, averaged over all cores.",
                advice="The host has reached its CPU limit. Add a pool, or move other workloads to "
                "another host.",
                steps=((0.85, "orange"), (0.95, "red")),
            ),
            Panel(
                "Memory available",
                "percentunit",
                {
                    "{{node}}": "node_memory_MemAvailable_bytes@host / node_memory_MemTotal_bytes@host"
                },
                says="Share of memory that is available to processes.",
                advice="Find the process that uses the memory, before the OOM killer strikes.",
                steps=((None, "red"), (0.05, "orange"), (0.1, "green")),
            ),
            Panel(
                "Network",
                "Bps",
                {
                    "in {{node}}": 'sum by (node) (rate(node_network_receive_bytes_total@host{device!="lo"}[rate]))',
                    "out {{node}}": 'sum by (node) (rate(node_network_transmit_bytes_total@host{device!="lo"}[rate]))',
                },
                says="Traffic on all interfaces except loopback.",
                seldom="an interface besides loopback",
            ),
            Panel(
                "Network errors",
                "short",
                {
                    "{{node}} {{device}}": "increase(node_network_receive_errs_total@host[1h]) + increase(node_network_transmit_errs_total@host[1h])"
                },
                says="Receive and transmit errors in the last hour.",
                advice="Check the cable, the port and the driver.",
                steps=ANY_IS_ORANGE,
                seldom="an interface besides loopback",
            ),
            Panel(
                "Clock offset",
                "s",
                {"{{node}}": "abs(node_timex_offset_seconds@host)"},
                says="Absolute offset of the clock from its NTP server.",
                advice="Fix NTP: see the alert MinioClockSkew.",
                steps=((0.05, "orange"), (0.5, "red")),
            ),
            Panel(
                "Certificates, days left",
                "d",
                {
                    "{{node}} {{endpoint}}": "(oracle1_minio_certificate_expiry_timestamp_seconds@hosts - time()) / 86400"
                },
                says="Time until each certificate expires.",
                advice="Run site.yml to renew the certificate. If you supply your own certificate "
                "files, replace them first.",
                steps=((None, "red"), (7, "orange"), (30, "green")),
            ),
            Panel(
                "Configuration versions",
                "none",
                {"": "count(count by (checksum) (oracle1_minio_environment_info@hosts))"},
                says="Number of different MinIO configurations (environment files) among the "
                "servers. Should be 1.",
                advice="A configuration change was interrupted. Run site.yml before a node "
                "restarts.",
                steps=((2, "red"),),
            ),
            Panel(
                "Load average",
                "short",
                {"{{node}}": "node_load5@host"},
                says="Five-minute load average. Compare it with the number of cores.",
            ),
        ),
    },
)

BACKGROUND = Board(
    "minio-background",
    "MinIO: healing, scanner, ILM and replication",
    "MinIO's background tasks and their backlogs.",
    {
        "Healing": (
            stat(
                "Drives healing",
                "none",
                "sum(max by (cluster, pool, set) (minio_cluster_health_erasure_set_healing_drives@cluster))",
                steps=ANY_IS_ORANGE,
                says="Drives whose data is being rebuilt.",
                advice="Wait until the drives have finished healing. Do no maintenance until then.",
            ),
            Panel(
                "Healed",
                "ops",
                {
                    "scanned {{type}}": "sum by (type) (rate(minio_heal_objects_total@cluster[rate]))",
                    "healed {{type}}": "sum by (type) (rate(minio_heal_objects_heal_total@cluster[rate]))",
                },
                says="Objects that the servers have checked and repaired. Many repairs without a "
                "replaced drive mean that a drive is losing data.",
                seldom=SELDOM["minio_heal_objects_heal_total"],
            ),
            Panel(
                "Pending repairs",
                "none",
                {"{{node}}": "oracle1_minio_repair_pending@host"},
                says="Number of writes and deletes that a drive has missed, by the node that will "
                "repair them. A MinIO build without this collection's integrity patches shows only "
                "0 or 1.",
                advice="See the alert MinioRedundancyReduced.",
                steps=ANY_IS_ORANGE,
            ),
            Panel(
                "Not healed",
                "none",
                {"{{node}}": "oracle1_minio_repair_failed@host"},
                says="Objects that cannot be repaired.",
                advice="See the alert MinioHealFailing.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Set aside",
                "none",
                {
                    "{{node}}": "oracle1_minio_set_aside@host",
                    "{{node}} leftovers": "oracle1_minio_leftovers@host",
                },
                says="Objects and buckets that a node keeps, although the other drives lack them. "
                "Leftovers, such as the remains of deleted buckets, need no action.",
                advice="See the alert MinioDataSetAside.",
                seldom="the update to a server that sets data aside",
            ),
            stat(
                "Time since last deep scrub",
                "s",
                "time() - max(oracle1_minio_scrub_finished_timestamp_seconds@hosts)",
                says="Time since the checksums of all objects were last verified.",
                seldom=SELDOM["oracle1_minio_scrub_finished_timestamp_seconds"],
            ),
            Panel(
                "Time since last heal",
                "s",
                {"{{server}}": "minio_heal_time_last_activity_nano_seconds@server / 1e9"},
                says="Time since each server last repaired something.",
                seldom="the first healing",
            ),
        ),
        "Scanner": (
            Panel(
                "Objects scanned",
                "ops",
                {"{{server}}": "rate(minio_node_scanner_objects_scanned@server[rate])"},
                says="The scanner counts usage, applies lifecycle rules and finds damage.",
            ),
            Panel(
                "Bucket scans",
                "short",
                {
                    "started {{server}}": "increase(minio_node_scanner_bucket_scans_started@server[1h])",
                    "finished {{server}}": "increase(minio_node_scanner_bucket_scans_finished@server[1h])",
                },
                says="Bucket scans per hour. If scans start and never finish, restart the node.",
            ),
            stat(
                "Age of usage data",
                "s",
                "max(minio_usage_last_activity_nano_seconds@cluster) / 1e9",
                steps=((86400, "orange"), (259200, "red")),
                says="Time since the scanner last counted usage.",
                advice="The scanner has stopped, so lifecycle rules expire no objects: see the "
                "alert MinioScannerStalled.",
            ),
            Panel(
                "Versions scanned",
                "ops",
                {"{{server}}": "rate(minio_node_scanner_versions_scanned@server[rate])"},
                says="Object versions scanned per second, including noncurrent ones.",
            ),
        ),
        "Lifecycle": (
            Panel(
                "Pending expiry and transition",
                "short",
                {
                    "expiry {{server}}": "minio_node_ilm_expiry_pending_tasks@server",
                    "transition {{server}}": "minio_node_ilm_transition_pending_tasks@server",
                },
                says="Objects that are waiting to expire or to move to a tier.",
                advice="See the alert MinioIlmBacklog.",
                steps=((10000, "orange"), (100000, "red")),
            ),
            Panel(
                "Active transitions",
                "short",
                {"{{server}}": "minio_node_ilm_transition_active_tasks@server"},
                says="Objects that are moving to a tier.",
            ),
            Panel(
                "Missed lifecycle tasks",
                "short",
                {
                    "expiry {{server}}": "increase(minio_node_ilm_expiry_missed_tasks@server[1h])",
                    "transition {{server}}": "increase(minio_node_ilm_transition_missed_immediate_tasks@server[1h])",
                },
                says="Objects skipped in the last hour because the queue was full. The next scan "
                "retries them.",
                advice="Add workers: see the alert MinioIlmBacklog.",
                steps=((1, "orange"), (1000, "red")),
            ),
            Panel(
                "In remote tiers",
                "bytes",
                {"{{tier}}": "max by (tier) (minio_cluster_ilm_transitioned_bytes@cluster)"},
                says="Data that has moved to tiers.",
                seldom="a remote tier",
            ),
            Panel(
                "Requests to remote tiers",
                "reqps",
                {
                    "succeeded {{tier}}": "sum by (tier) (rate(minio_node_tier_requests_success@node[rate]))",
                    "failed {{tier}}": "sum by (tier) (rate(minio_node_tier_requests_failure@node[rate]))",
                },
                says="Requests from MinIO to remote tiers. While they fail, clients cannot read "
                "transitioned objects.",
                seldom=SELDOM["minio_node_tier_requests_success"],
            ),
        ),
        "Replication": (
            Panel(
                "Recovery point",
                "s",
                {"{{bucket}}": "max by (bucket) (minio_node_replication_backlog_age_seconds@node)"},
                says="Age of the oldest change that has not reached the replica.",
                advice="See the alert MinioReplicationLate.",
                steps=((900, "orange"), (86400, "red")),
                seldom="a bucket that replicates",
            ),
            Panel(
                "Versions not replicated",
                "short",
                {"{{bucket}}": "sum by (bucket) (minio_node_replication_backlog_versions@node)"},
                says="Versions and delete markers that the replica lacks, or has with old tags or locks.",
                seldom="a bucket that replicates",
            ),
            Panel(
                "Backlog",
                "short",
                {"{{node}}": "minio_node_replication_recent_backlog_count@node"},
                says="Objects from the last five minutes that are waiting for replication.",
                advice="The replication target site is slow or not available.",
                steps=((1000, "orange"), (100000, "red")),
            ),
            Panel(
                "Queued per minute",
                "bytes",
                {"{{node}}": "minio_node_replication_last_minute_queued_bytes@node"},
                says="Data that was queued for replication in the last minute.",
            ),
            Panel(
                "Replication links",
                "none",
                {"{{endpoint}} {{node}}": "minio_node_replication_link_online@node"},
                says="Whether the other sites are reachable.",
                advice="The replication target site or the network is down. Objects are queued, "
                "and replicated later.",
                steps=UP,
                names={"0": "DOWN", "1": "up"},
                seldom="a bucket that replicates",
            ),
            Panel(
                "Sent",
                "Bps",
                {
                    "{{bucket}}": "sum by (bucket) (rate(minio_bucket_replication_sent_bytes@bucket[rate]))",
                    "{{endpoint}}": "sum by (endpoint) (rate(minio_cluster_replication_sent_bytes@cluster[rate]))",
                },
                says="Data sent to other sites: by bucket, or by site with site replication.",
                seldom="a bucket that replicates",
            ),
            Panel(
                "Failed in the last hour",
                "short",
                {
                    "{{bucket}}": "max by (bucket) (minio_bucket_replication_last_hour_failed_count@bucket)",
                    "{{endpoint}}": "max by (endpoint) (minio_cluster_replication_last_hour_failed_count@cluster)",
                },
                says="Objects that failed to replicate.",
                advice="See the alert MinioReplicationFailing.",
                steps=ANY_IS_RED,
                seldom="a bucket that replicates",
            ),
            Panel(
                "Latency of links",
                "ms",
                {"{{endpoint}} {{node}}": "minio_node_replication_current_link_latency_ms@node"},
                says="Response time of the other site.",
                advice="The network to the replication target site is slow.",
                steps=((200, "orange"), (1000, "red")),
                seldom="a bucket that replicates",
            ),
        ),
    },
)

BALANCER = Board(
    "minio-balancer",
    "MinIO: load balancer",
    "nginx in front of the cluster, and the hosts that run it.",
    {
        "nginx": (
            stat(
                "nginx",
                "none",
                # A host that is down exports no nginx_up metric. Count it as 0 if it had the metric
                # in the last 7 days, which shows that it is a load balancer.
                "min(nginx_up@lb or last_over_time(nginx_up@lb[7d]) * 0 and on (cluster, node) "
                f"up@hosts == 0) * (1 + scalar({SERVING} == bool 1))",
                steps=((None, "red"), (1, "orange"), (2, "green")),
                says="Whether nginx is up on every load balancer, and the cluster behind it is serving.",
                advice="If the panel shows DOWN, start the load balancer's host and run site.yml. "
                'If it shows "no cluster", see the dashboard "MinIO: overview and health".',
                names={"0": "DOWN", "1": "no cluster", "2": "serving"},
            ),
            stat(
                "Open connections",
                "short",
                "sum(nginx_connections_active@lb)",
                steps=((None, "blue"), (12000, "orange"), (15000, "red")),
                says="Open connections of clients.",
                advice="Raise minio_lb_worker_connections, or find the client that leaves "
                "connections open.",
            ),
            stat(
                "Request rate",
                "reqps",
                "sum(rate(nginx_http_requests_total@lb[rate]))",
                says="Requests per second.",
            ),
            stat(
                "Refused connections",
                "short",
                "sum(increase(nginx_connections_accepted_total@lb[1h]) - increase(nginx_connections_handled_total@lb[1h]))",
                steps=((None, "blue"), *ANY_IS_RED),
                says="Connections that nginx dropped in the last hour at its connection limit.",
                advice="Raise minio_lb_worker_connections.",
            ),
            Panel(
                "Requests",
                "reqps",
                {"{{node}}": "rate(nginx_http_requests_total@lb[rate])"},
                says="Requests per second, by load balancer.",
            ),
            Panel(
                "Connections",
                "short",
                {
                    f"{state} {{{{node}}}}": f"nginx_connections_{state}@lb"
                    for state in ("active", "reading", "writing", "waiting")
                },
                says="Open connections by state. Many in the reading state indicate slow or hostile clients.",
            ),
            Panel(
                "New connections",
                "cps",
                {"{{node}}": "rate(nginx_connections_accepted_total@lb[rate])"},
                says="New connections per second. Clients that open a connection for each request "
                "are slowed down by TLS handshakes.",
            ),
            Panel(
                "Nodes, as the load balancer sees them",
                "none",
                {"{{node}} to {{upstream}}": "oracle1_minio_balancer_upstream_up@hosts"},
                says="Whether each load balancer reaches each node.",
                advice="See the alert MinioBalancerUpstreamFailing.",
                steps=UP,
                names={"0": "DOWN", "1": "up"},
            ),
            Panel(
                "Requests to each MinIO node",
                "reqps",
                {"{{node}}": "sum by (node) (rate(minio_s3_requests_total@node[rate]))"},
                says="Requests that each node gets. A node without requests is down, or in "
                "maintenance.",
            ),
        ),
        "Host": (
            Panel(
                "CPU",
                "percentunit",
                {
                    "{{node}}": '1 - avg by (node) (rate(node_cpu_seconds_total@hosts{mode="idle"}[rate])) and on (node) nginx_up@lb'
                },
                says="CPU usage of the load balancer, averaged over all cores.",
                advice="TLS is CPU-intensive. Add cores, or another load balancer.",
                steps=((0.85, "orange"), (0.95, "red")),
                seldom="node_exporter on the load balancer",
            ),
            Panel(
                "Network",
                "Bps",
                {
                    "in {{node}}": 'sum by (node) (rate(node_network_receive_bytes_total@hosts{device!="lo"}[rate])) and on (node) nginx_up@lb',
                    "out {{node}}": 'sum by (node) (rate(node_network_transmit_bytes_total@hosts{device!="lo"}[rate])) and on (node) nginx_up@lb',
                },
                says="Network traffic. All data crosses the load balancer twice, in and out.",
                seldom="node_exporter on the load balancer",
            ),
            Panel(
                "Memory available",
                "percentunit",
                {
                    "{{node}}": "node_memory_MemAvailable_bytes@hosts / node_memory_MemTotal_bytes@hosts and on (node) nginx_up@lb"
                },
                says="Share of memory that is available to processes.",
                advice="Find the process that uses the most memory on the load balancer.",
                steps=((None, "red"), (0.05, "orange"), (0.1, "green")),
                seldom="node_exporter on the load balancer",
            ),
        ),
    },
)

BOARDS = (OVERVIEW, CAPACITY, REQUESTS, ERRORS_BOARD, NODES, BACKGROUND, BALANCER)


def find(uid: str, title: str) -> Panel:
    return next(
        panel
        for board in BOARDS
        if board.uid == uid
        for panel in board.panels
        if panel.title == title
    )
