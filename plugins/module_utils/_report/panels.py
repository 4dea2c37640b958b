# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is worth seeing of a cluster, as data.

The dashboards are built from it, and the report asks for a part of it.

A query is PromQL in which `name@scope{more}` stands for a metric of one of the jobs of SCOPES, and
`[rate]` for the range of a rate. The same metric comes from several jobs, so a query that does not
say from which counts twice.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Optional

# Scope -> the labels that select it; $cluster, $node and $bucket are the dashboards' variables.
SCOPES = {
    "all": 'cluster=~"$cluster"',
    "cluster": 'job="minio-cluster",cluster=~"$cluster"',
    # What the one scrape of the cluster holds for every server, which it names by host and port.
    "server": 'job="minio-cluster",cluster=~"$cluster",server=~"($node)(:[0-9]+)?"',
    "bucket": 'job="minio-bucket",cluster=~"$cluster",bucket=~"$bucket"',
    # Buckets of minio_prometheus_buckets, from each node.
    "named": 'job="minio-bucket-requests",cluster=~"$cluster",bucket=~"$bucket"',
    "node": 'job="minio-node",cluster=~"$cluster",node=~"$node"',
    "resource": 'job="minio-resource",cluster=~"$cluster",node=~"$node"',
    "host": 'job="node",cluster=~"$cluster",node=~"$node"',
    "hosts": 'job="node",cluster=~"$cluster"',
    "lb": 'job="node",cluster=~"$cluster"',
}
METRIC = re.compile(r"([a-zA-Z_:][a-zA-Z0-9_:]*)@([a-z]+)(?:\{([^}]*)\})?")

# Metrics that a server has only once it happens; any other that is missing has a wrong name.
SELDOM = {
    "minio_s3_requests_5xx_errors_total": "the first answer of class 5xx",
    "minio_s3_requests_canceled_total": "the first request that its client gives up",
    "oracle1_minio_scrub_finished_timestamp_seconds": "the first deep scrub",
    "minio_heal_objects_heal_total": "the first object that is healed",
    "minio_bucket_requests_5xx_errors_total": "the first answer of class 5xx for a bucket",
    "minio_node_tier_requests_success": "the first request to a remote tier, on a server with an audit log",
    "minio_node_tier_requests_failure": "the first request that a remote tier fails, on a server with an audit log",
    "ALERTS": "the first alert",
}

# Where a value turns orange or red: (from this value on, colour). What is below the first is green
# unless a step says None.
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
    """One panel.

    queries: legend -> query; says: what it shows; advice: what to do when it is orange or red;
    seldom: when it has data, if not always.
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
    """One dashboard: rows of panels by their titles."""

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
    """The query as Prometheus or Grafana reads it.

    variables: values for $cluster, $node and $bucket; none for Grafana, which fills them in.
    """

    def selector(found: re.Match[str]) -> str:
        return f"{found[1]}{{{SCOPES[found[2]]}{',' + found[3] if found[3] else ''}}}"

    result = METRIC.sub(selector, query).replace("[rate]", f"[{rate}]")
    for name, value in (variables or {}).items():
        result = result.replace(f"${name}", value)
    return result


def metrics(query: str) -> set[str]:
    return {found[1] for found in METRIC.finditer(query)}


# 1 while every cluster takes writes, 0 without write quorum, -1 when one delivers no metrics.
SERVING = (
    "min(min by (cluster) (minio_cluster_health_status@cluster) "
    "or max by (cluster) (up@cluster) * 0 - 1)"
)


def stat(title: str, unit: str, query: str, steps: Steps = (), **more: Any) -> Panel:
    """A panel that shows one number.

    It has no value in place of a green one while the cluster does not serve: rates, the last node
    and the hosts' collectors go on reporting good numbers in an outage.
    """
    if steps and SERVING not in query and (steps[0][0] is not None or steps[-1][1] == "green"):
        bad = f"< {steps[-1][0]}" if steps[-1][1] == "green" else f">= {steps[0][0]}"
        query = f"({query}) {bad} or ({query}) and on () {SERVING} == 1"
    return Panel(title, unit, {"": query}, steps=steps, kind="stat", **more)


def quantile(part: str, by: str, query: str) -> str:
    return f"histogram_quantile({part}, sum by (le{by}) (rate({query}[rate])))"


def busiest(count: int, metric: str, named: str = "") -> str:
    """The buckets with the highest rate. The server counts for the first hundred, and for those of
    minio_prometheus_buckets under another name."""
    by_bucket = "sum by (bucket) (rate({}[rate]))".format
    named = named or metric.replace("minio_bucket_requests", "minio_bucket_api")
    return f"topk({count}, {by_bucket(metric + '@bucket')} or {by_bucket(named + '@named')})"


TTFB = "minio_s3_requests_ttfb_seconds_distribution@node"
MARGIN = (
    "minio_cluster_health_erasure_set_online_drives@cluster - on (cluster, pool, set) "
    "minio_cluster_health_erasure_set_write_quorum@cluster"
)
FREE, TOTAL = (
    "minio_cluster_capacity_usable_free_bytes@cluster",
    "minio_cluster_capacity_usable_total_bytes@cluster",
)
# Forecasts follow this share, because the free bytes also drop while a node is down.
LEFT = f"({FREE} / {TOTAL})"
# Less than an hour of history foresees nothing.
DAYS = (
    f"(clamp_max({LEFT} / clamp_min(-deriv({LEFT}[6h:]), 1e-15) / 86400, 3650) "
    f"and {FREE} offset 1h) or {FREE} * 0 + 3650"
)
ERRORS = (
    "(sum(rate(minio_s3_requests_5xx_errors_total@node[rate])) or vector(0)) / "
    "clamp_min(sum(rate(minio_s3_requests_total@node[rate])), 1e-9)"
)

OVERVIEW = Board(
    "minio-overview",
    "MinIO: overview and health",
    "Whether the cluster serves, how much it may still lose, and who uses it.",
    {
        "Health": (
            stat(
                "Cluster",
                "none",
                SERVING,
                steps=UP,
                says="Whether the cluster takes writes.",
                advice="Too many drives or nodes are missing, or Prometheus does not reach them. "
                "See the alerts MinioWriteQuorumLost and MinioClusterMetricsMissing.",
                names={"-1": "NO ANSWER", "0": "DOWN", "1": "serving"},
            ),
            stat(
                "Drives that may still fail",
                "none",
                f"min({MARGIN})",
                steps=NONE_IS_RED,
                says="How many more drives may fail in the weakest erasure set before the cluster"
                " refuses writes.",
                advice="Replace or reconnect the missing drives. Do no maintenance until then.",
            ),
            stat(
                "Nodes offline",
                "none",
                "max(minio_cluster_nodes_offline_total@cluster)",
                steps=ANY_IS_RED,
                says="Nodes that do not answer the others.",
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
                says="Drives that get their data back.",
                advice="Wait until they have finished. Do no maintenance until then.",
            ),
            stat(
                "Redundancy reduced for",
                "s",
                "time() - min(oracle1_minio_repair_pending_since_timestamp_seconds@hosts > 0) "
                "or max(oracle1_minio_repair_pending@hosts) * 0",
                steps=((1, "orange"), (300, "red")),
                says="Age of the oldest change that a drive still lacks. 0 means full redundancy.",
                advice="Do no maintenance until it is 0. See the alert MinioRedundancyReduced.",
            ),
            stat(
                "Capacity used",
                "percentunit",
                f"1 - min({FREE} / {TOTAL})",
                steps=FULL,
                says="How much of the usable capacity is used.",
                advice="Delete old data, or add a pool. A full cluster refuses writes.",
            ),
            stat(
                "Alerts",
                "none",
                'count(ALERTS@all{alertstate="firing",severity!~"none|info"}) or vector(0)',
                steps=ANY_IS_RED,
                says="Alerts that fire now.",
                advice='Open the dashboard "MinIO: errors and alerts". docs/alerts.md says what '
                "to do for each alert.",
            ),
            stat(
                "Targets down",
                "none",
                "count(up@all == 0) or vector(0)",
                steps=ANY_IS_RED,
                says="Services that do not deliver metrics to Prometheus.",
                advice='The dashboard "MinIO: errors and alerts" names them. Run '
                "playbooks/monitoring.yml.",
            ),
            stat(
                "Versions",
                "none",
                "count(count by (version) (minio_software_version_info@node))",
                steps=((2, "red"),),
                says="How many different releases of MinIO run.",
                advice="An upgrade was interrupted. Run it again before a node restarts.",
            ),
            stat(
                "5xx answers",
                "percentunit",
                ERRORS,
                steps=RATIO_OF_ERRORS,
                says="Requests that fail because of the servers.",
                advice='The dashboard "MinIO: errors and alerts" shows which requests fail, and '
                "on which node.",
            ),
            stat(
                "Time to first byte, p99",
                "s",
                quantile("0.99", "", TTFB),
                steps=SLOW,
                says="One of a hundred requests waits longer than this.",
                advice='Find the slow requests on "MinIO: requests and latency", and the slow '
                'drive on "MinIO: nodes and drives".',
            ),
            stat(
                "Days until full",
                "d",
                f"min({DAYS})",
                steps=DAYS_LEFT,
                says="If the cluster grows as it did during the last six hours. 3650 stands for "
                "never.",
                advice='Plan for more capacity now. "MinIO: capacity and usage" shows which '
                "buckets grow.",
            ),
        ),
        "Load": (
            Panel(
                "Requests by call",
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
                says="How long clients wait until an answer begins.",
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
                says="If the upper line meets the lower one, the cluster refuses writes.",
            ),
            Panel(
                "Nodes online, as each node sees it",
                "none",
                {"{{node}}": "minio_cluster_nodes_online_total@node"},
                says="All lines should be the same. If they are not, check the network between "
                "the nodes.",
            ),
            Panel(
                "Uptime",
                "s",
                {"{{server}}": "minio_node_process_uptime_seconds@server"},
                says="Time since each server has started. If it restarts often, read its log.",
            ),
        ),
    },
)

CAPACITY = Board(
    "minio-capacity",
    "MinIO: capacity and usage",
    "How full the cluster is, when it will be full, and whose data that is.",
    {
        "Cluster": (
            stat(
                "Usable capacity",
                "bytes",
                f"max({TOTAL})",
                says="What you can store in total. If it shrinks, a drive or node is missing.",
            ),
            stat(
                "Usable and free",
                "bytes",
                f"max({FREE})",
                says="What you can still store.",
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
                says="If the cluster grows as it did during the last six hours. 3650 stands for "
                "never.",
                advice="Plan for more capacity now. The buckets that grow are below.",
            ),
            stat(
                "Objects",
                "short",
                "max(minio_cluster_usage_object_total@cluster)",
                says="Number of objects at the last scan.",
            ),
            stat(
                "Age of the figures",
                "s",
                "max(minio_usage_last_activity_nano_seconds@cluster) / 1e9",
                steps=((86400, "orange"), (259200, "red")),
                says="Time since MinIO's scanner last counted.",
                advice="The scanner has stopped: see the alert MinioScannerStalled.",
            ),
            Panel(
                "Free, and free in a week",
                "bytes",
                {
                    "free": f"max({FREE})",
                    "in 7 days, by the last day": f"clamp_min(max(predict_linear({LEFT}[1d:], 7 * 86400) * {TOTAL}), 0)",
                    "usable": f"max({TOTAL})",
                },
                says="The second line shows what is left in a week, if the cluster grows as it "
                "did during the last day.",
            ),
            Panel(
                "Objects, versions and delete markers",
                "short",
                {
                    "objects": "max(minio_cluster_usage_object_total@cluster)",
                    "versions": "max(minio_cluster_usage_version_total@cluster)",
                    "delete markers": "max(minio_cluster_usage_deletemarker_total@cluster)",
                },
                says="If versions only grow, add a lifecycle rule that removes old ones.",
            ),
            Panel(
                "Drives, used",
                "percentunit",
                {
                    "{{node}} {{drive}}": "minio_node_drive_used_bytes@node / minio_node_drive_total_bytes@node"
                },
                says="All drives of an erasure set should be equally full.",
                advice="If one drive is fuller than the others, something else writes to it.",
                steps=FULL,
            ),
            Panel(
                "Drives, inodes used",
                "percentunit",
                {
                    "{{node}} {{drive}}": "max by (node, drive) (minio_node_drive_used_inodes@resource / minio_node_drive_total_inodes@resource)"
                },
                says="How many of the possible files exist.",
                advice="There are many small objects. Pack or delete them, or add a pool.",
                steps=FULL,
            ),
        ),
        "Buckets": (
            Panel(
                "Largest buckets",
                "bytes",
                {"{{bucket}}": "topk(10, max by (bucket) (minio_bucket_usage_total_bytes@bucket))"},
                says="Size of the ten largest buckets at the last scan.",
                kind="bars",
            ),
            Panel(
                "Most objects",
                "short",
                {
                    "{{bucket}}": "topk(10, max by (bucket) (minio_bucket_usage_object_total@bucket))"
                },
                says="The ten buckets with most objects at the last scan.",
                kind="bars",
            ),
            Panel(
                "Growth a day",
                "bytes",
                {
                    "{{bucket}}": "topk(10, max by (bucket) (deriv(minio_bucket_usage_total_bytes@bucket[6h])) * 86400)"
                },
                says="The ten buckets that grow fastest. Lifecycle rules and quotas limit them.",
            ),
            Panel(
                "Quota used",
                "percentunit",
                {
                    "{{bucket}}": "max by (bucket) (minio_bucket_usage_total_bytes@bucket) / (max by (bucket) (minio_bucket_quota_total_bytes@bucket) > 0)"
                },
                says="How much of its quota each bucket uses.",
                advice="A full bucket refuses uploads. Raise its quota, or delete data.",
                steps=FULL,
                seldom="a bucket with a quota",
            ),
            Panel(
                "Objects by size",
                "short",
                {"{{range}}": "sum by (range) (minio_cluster_objects_size_distribution@cluster)"},
                says="How many objects are how large. Millions of small ones need many inodes, "
                "and scanning them takes long.",
                kind="bars",
            ),
            stat(
                "Buckets without figures",
                "none",
                "max(minio_cluster_bucket_total@cluster) - count(count by (bucket) (minio_bucket_usage_total_bytes@bucket))",
                steps=((50, "orange"),),
                says="Buckets that the panels do not show. They are new or empty, or MinIO does "
                "not report them.",
                advice="MinIO reports 100 buckets. Put important ones into "
                "minio_prometheus_buckets.",
            ),
        ),
    },
)

REQUESTS = Board(
    "minio-requests",
    "MinIO: requests and latency",
    "Who asks for what, and how long it takes.",
    {
        "Requests": (
            Panel(
                "Requests by call",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_total@node[rate]))"},
                says="S3 requests per second.",
            ),
            Panel(
                "Requests by node",
                "reqps",
                {"{{node}}": "sum by (node) (rate(minio_s3_requests_total@node[rate]))"},
                says="All nodes should get the same number. A node without requests is down, or "
                "in maintenance.",
            ),
            Panel(
                "In flight",
                "short",
                {"{{api}}": "sum by (api) (minio_s3_requests_inflight_total@node)"},
                says="Requests that are being served.",
            ),
            Panel(
                "At once",
                "percentunit",
                {
                    "{{node}}": "1 - oracle1_minio_requests_free@host / oracle1_minio_requests_limit@host"
                },
                says="How many of the requests that it takes at once each node has. It refuses "
                "more.",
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
                "Given up by clients",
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
                says="How long clients wait until an answer begins. The last step is 10 s.",
                advice="The next panels show which requests and which node are slow.",
                steps=SLOW,
            ),
            Panel(
                "Time to first byte by call, p99",
                "s",
                {"{{api}}": quantile("0.99", ", api", TTFB)},
                says="One of a hundred requests waits longer. Listing may take longer than "
                "reading.",
                advice="If only listing is slow, a folder has millions of objects. Otherwise a "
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
                    # The server has confused the two names of the second kind.
                    f"{way} {{{{bucket}}}}": busiest(
                        5,
                        f"minio_bucket_traffic_{ours}_bytes",
                        f"minio_bucket_api_traffic_{theirs}_bytes",
                    )
                    for way, ours, theirs in (
                        ("in", "received", "sent"),
                        ("out", "sent", "received"),
                    )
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
                says="One of a hundred requests to the bucket waits longer.",
                advice="If a single bucket is slow, it may have millions of objects or versions.",
                steps=SLOW,
            ),
        ),
    },
)

ERRORS_BOARD = Board(
    "minio-errors",
    "MinIO: errors and alerts",
    "What fails, where, and which alert says so.",
    {
        "Alerts": (
            Panel(
                "Alerts that fire",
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
                says="Services that deliver metrics to Prometheus.",
                advice="Run playbooks/monitoring.yml. Until then, alerts about this service "
                "cannot fire.",
                steps=UP,
                kind="table",
                names={"0": "DOWN", "1": "up"},
            ),
            Panel(
                "Notifications that failed",
                "short",
                {
                    "{{integration}}": 'increase(alertmanager_notifications_failed_total@all{job="alertmanager"}[1h])'
                },
                says="Alerts that Alertmanager could not deliver in the last hour.",
                advice="See the alert AlertmanagerNotDelivering.",
                steps=ANY_IS_RED,
            ),
            Panel(
                "Rules that failed",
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
                "5xx by call",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_5xx_errors_total@node[rate]))"},
                says="Requests that fail because of the servers.",
                advice='Too many drives are missing or full: see "MinIO: overview and health". '
                "playbooks/diagnose.yml shows the errors.",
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
                advice="If a single node fails, restart it with playbooks/restart.yml.",
                steps=RATIO_OF_ERRORS,
                seldom=SELDOM["minio_s3_requests_5xx_errors_total"],
            ),
            Panel(
                "4xx by call",
                "reqps",
                {"{{api}}": "sum by (api) (rate(minio_s3_requests_4xx_errors_total@node[rate]))"},
                says="Requests that are refused, because an object or a permission is missing.",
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
                says="Requests with a wrong key, time or header.",
                advice="Authentication: a client guesses keys, or has an old one. Clock: "
                "compare the clocks.",
                steps=((1, "orange"), (10, "red")),
            ),
            Panel(
                "4xx by bucket",
                "reqps",
                {"{{bucket}}": busiest(10, "minio_bucket_requests_4xx_errors_total")},
                says="The ten buckets with most refused requests. Ask their owners.",
            ),
        ),
        "Inside": (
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
                        ("time-out", "timeout"),
                        ("gone", "availability"),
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
                "Notifications of events that failed",
                "short",
                {"{{node}}": "increase(minio_notify_events_errors_total@node[1h])"},
                says="Bucket notifications that could not be delivered in the last hour.",
                advice="Start the service that receives them. MinIO keeps them only if the target"
                " has a queue_dir.",
                steps=ANY_IS_RED,
            ),
        ),
    },
)

NODES = Board(
    "minio-nodes",
    "MinIO: nodes and drives",
    "Each node and each drive: alive, fast, with room.",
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
                says="The slowest kind of access to each drive, as a mean of the last minute.",
                advice="If one drive is much slower than the others, replace it.",
                steps=((100000, "orange"), (1000000, "red")),
            ),
            Panel(
                "Waiting for drives",
                "short",
                {"{{node}} {{drive}}": "minio_node_drive_io_waiting@node"},
                says="Requests that wait for a drive.",
                advice="The drive is too slow: see its latency.",
                steps=((50, "orange"), (500, "red")),
            ),
            Panel(
                "Busy",
                "percent",
                {
                    "{{drive}} {{node}}": "max by (node, drive) (minio_node_drive_perc_util@resource)"
                },
                says="How much of the time a drive is busy.",
                advice="The drive has reached its limit. Add a pool, or use faster drives.",
                steps=((80, "orange"), (95, "red")),
            ),
            Panel(
                "Await",
                "ms",
                {
                    "read {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_reads_await@resource)",
                    "write {{drive}} {{node}}": "max by (node, drive) (minio_node_drive_writes_await@resource)",
                },
                says="How long a request to the drive takes.",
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
                says="What each drive reads and writes.",
            ),
            Panel(
                "Used",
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
                "Processor",
                "percentunit",
                {"{{server}}": "rate(minio_node_process_cpu_total_seconds@server[rate])"},
                says="Processor time of each server. 100 % is one core.",
            ),
            Panel(
                "Memory",
                "bytes",
                {"{{server}}": "minio_node_process_resident_memory_bytes@server"},
                says="Memory of each server. If it grows for days, run playbooks/restart.yml.",
            ),
            Panel(
                "Open files",
                "percentunit",
                {
                    "{{server}}": "minio_node_file_descriptor_open_total@server / minio_node_file_descriptor_limit_total@server"
                },
                says="Share of the files and connections that a server may have open.",
                advice="Find the client that leaves connections open.",
                steps=FULL,
            ),
            Panel(
                "Goroutines",
                "short",
                {"{{server}}": "minio_node_go_routine_total@server"},
                says="Tasks that each server works on.",
                advice="The server waits for a drive or another node: see latency and errors "
                "between nodes.",
                steps=((20000, "orange"), (100000, "red")),
            ),
            Panel(
                "Traffic between nodes",
                "Bps",
                {
                    "in {{node}}": "rate(minio_inter_node_traffic_received_bytes@node[rate])",
                    "out {{node}}": "rate(minio_inter_node_traffic_sent_bytes@node[rate])",
                },
                says="Nodes send parts of every object to each other.",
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
                "Processor of the host",
                "percentunit",
                {
                    "{{node}}": '1 - avg by (node) (rate(node_cpu_seconds_total@host{mode="idle"}[rate]))'
                },
                says="All cores of each host.",
                advice="The host has reached its limit. Add a pool, or move other work away.",
                steps=((0.85, "orange"), (0.95, "red")),
            ),
            Panel(
                "Memory available",
                "percentunit",
                {
                    "{{node}}": "node_memory_MemAvailable_bytes@host / node_memory_MemTotal_bytes@host"
                },
                says="Memory that programs can still use.",
                advice="Find the program that uses so much. A host without memory ends processes.",
                steps=((None, "red"), (0.05, "orange"), (0.1, "green")),
            ),
            Panel(
                "Network",
                "Bps",
                {
                    "in {{node}}": 'sum by (node) (rate(node_network_receive_bytes_total@host{device!="lo"}[rate]))',
                    "out {{node}}": 'sum by (node) (rate(node_network_transmit_bytes_total@host{device!="lo"}[rate]))',
                },
                says="All interfaces except loopback.",
                seldom="an interface besides loopback",
            ),
            Panel(
                "Network errors",
                "short",
                {
                    "{{node}} {{device}}": "increase(node_network_receive_errs_total@host[1h]) + increase(node_network_transmit_errs_total@host[1h])"
                },
                says="Errors in the last hour.",
                advice="Check the cable, the port and the driver.",
                steps=ANY_IS_ORANGE,
                seldom="an interface besides loopback",
            ),
            Panel(
                "Clock",
                "s",
                {"{{node}}": "abs(node_timex_offset_seconds@host)"},
                says="How far the clock is ahead of its time server, or behind it.",
                advice="Repair the time service: see the alert MinioClockSkew.",
                steps=((0.05, "orange"), (0.5, "red")),
            ),
            Panel(
                "Certificates, days left",
                "d",
                {
                    "{{node}} {{endpoint}}": "(oracle1_minio_certificate_expiry_timestamp_seconds@hosts - time()) / 86400"
                },
                says="Time until each certificate expires.",
                advice="Run site.yml to renew it, or replace your own files.",
                steps=((None, "red"), (7, "orange"), (30, "green")),
            ),
            Panel(
                "Different settings",
                "none",
                {"": "count(count by (checksum) (oracle1_minio_environment_info@hosts))"},
                says="How many different sets of settings the servers run with.",
                advice="A change was interrupted. Run site.yml before a node restarts.",
                steps=((2, "red"),),
            ),
            Panel(
                "Load",
                "short",
                {"{{node}}": "node_load5@host"},
                says="Processes that run or wait, as a mean of five minutes. Compare it with the "
                "number of cores.",
            ),
        ),
    },
)

BACKGROUND = Board(
    "minio-background",
    "MinIO: healing, scanner, ILM and replication",
    "What the servers do by themselves, and whether they keep up.",
    {
        "Healing": (
            stat(
                "Drives healing",
                "none",
                "sum(max by (cluster, pool, set) (minio_cluster_health_erasure_set_healing_drives@cluster))",
                steps=ANY_IS_ORANGE,
                says="Drives that get their data back.",
                advice="Wait until they have finished. Do no maintenance until then.",
            ),
            Panel(
                "Healed",
                "ops",
                {
                    "seen {{type}}": "sum by (type) (rate(minio_heal_objects_total@cluster[rate]))",
                    "healed {{type}}": "sum by (type) (rate(minio_heal_objects_heal_total@cluster[rate]))",
                },
                says="Objects that the servers have checked and repaired. If there is much to "
                "repair and no new drive, a drive loses data.",
                seldom=SELDOM["minio_heal_objects_heal_total"],
            ),
            Panel(
                "Pending repairs",
                "none",
                {"{{node}}": "oracle1_minio_repair_pending@host"},
                says="Changes that a drive has missed, by the node that repairs them. A release "
                "without the integrity patches shows 1 for any number.",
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
            stat(
                "Since the last deep scrub",
                "s",
                "time() - max(oracle1_minio_scrub_finished_timestamp_seconds@hosts)",
                says="Time since the checksums of all objects were last verified.",
                seldom=SELDOM["oracle1_minio_scrub_finished_timestamp_seconds"],
            ),
            Panel(
                "Since the last healing",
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
                says="Scans of buckets in an hour. If they start and never finish, restart the "
                "node.",
            ),
            stat(
                "Age of the figures",
                "s",
                "max(minio_usage_last_activity_nano_seconds@cluster) / 1e9",
                steps=((86400, "orange"), (259200, "red")),
                says="Time since the scanner last counted usage.",
                advice="The scanner has stopped, so nothing expires: see the alert "
                "MinioScannerStalled.",
            ),
            Panel(
                "Versions scanned",
                "ops",
                {"{{server}}": "rate(minio_node_scanner_versions_scanned@server[rate])"},
                says="Old versions are scanned, too.",
            ),
        ),
        "Lifecycle": (
            Panel(
                "Expiry and transition that wait",
                "short",
                {
                    "expiry {{server}}": "minio_node_ilm_expiry_pending_tasks@server",
                    "transition {{server}}": "minio_node_ilm_transition_pending_tasks@server",
                },
                says="Objects that should have expired or moved to a tier.",
                advice="See the alert MinioIlmBacklog.",
                steps=((10000, "orange"), (100000, "red")),
            ),
            Panel(
                "Transitions that run",
                "short",
                {"{{server}}": "minio_node_ilm_transition_active_tasks@server"},
                says="Objects that are moving to a tier.",
            ),
            Panel(
                "Missed",
                "short",
                {
                    "expiry {{server}}": "increase(minio_node_ilm_expiry_missed_tasks@server[1h])",
                    "transition {{server}}": "increase(minio_node_ilm_transition_missed_immediate_tasks@server[1h])",
                },
                says="Objects that found the queue full in the last hour. The next scan tries "
                "again.",
                advice="Set more workers: see the alert MinioIlmBacklog.",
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
                    "done {{tier}}": "sum by (tier) (rate(minio_node_tier_requests_success@node[rate]))",
                    "failed {{tier}}": "sum by (tier) (rate(minio_node_tier_requests_failure@node[rate]))",
                },
                says="If they fail, your applications cannot read objects that have moved there.",
                seldom=SELDOM["minio_node_tier_requests_success"],
            ),
        ),
        "Replication": (
            Panel(
                "Backlog",
                "short",
                {"{{node}}": "minio_node_replication_recent_backlog_count@node"},
                says="Objects of the last five minutes that wait to be replicated.",
                advice="The other site is slow or not available.",
                steps=((1000, "orange"), (100000, "red")),
            ),
            Panel(
                "Queued a minute",
                "bytes",
                {"{{node}}": "minio_node_replication_last_minute_queued_bytes@node"},
                says="Data that was queued for replication in the last minute.",
            ),
            Panel(
                "Links",
                "none",
                {"{{endpoint}} {{node}}": "minio_node_replication_link_online@node"},
                says="Whether the other sites answer.",
                advice="The other site or the network is down. Objects wait, and are sent later.",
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
                says="Data that was sent to other sites: by bucket, or by site if the sites are "
                "linked.",
                seldom="a bucket that replicates",
            ),
            Panel(
                "Failed in the last hour",
                "short",
                {
                    "{{bucket}}": "max by (bucket) (minio_bucket_replication_last_hour_failed_count@bucket)",
                    "{{endpoint}}": "max by (endpoint) (minio_cluster_replication_last_hour_failed_count@cluster)",
                },
                says="Objects that the other site has refused.",
                advice="See the alert MinioReplicationFailing.",
                steps=ANY_IS_RED,
                seldom="a bucket that replicates",
            ),
            Panel(
                "Latency of links",
                "ms",
                {"{{endpoint}} {{node}}": "minio_node_replication_current_link_latency_ms@node"},
                says="How long the other site needs to answer.",
                advice="The network to the other site is slow.",
                steps=((200, "orange"), (1000, "red")),
                seldom="a bucket that replicates",
            ),
        ),
    },
)

BALANCER = Board(
    "minio-balancer",
    "MinIO: load balancer",
    "nginx before the cluster, and its host.",
    {
        "nginx": (
            stat(
                "nginx",
                "none",
                # A load balancer whose host is down reports nothing.
                "min(nginx_up@lb or last_over_time(nginx_up@lb[7d]) * 0 and on (cluster, node) "
                f"up@hosts == 0) * (1 + scalar({SERVING} == bool 1))",
                steps=((None, "red"), (1, "orange"), (2, "green")),
                says="Whether nginx works on every load balancer, and has a cluster to ask.",
                advice="DOWN: start the load balancer's host, and run site.yml. No cluster: see "
                '"MinIO: overview and health".',
                names={"0": "DOWN", "1": "no cluster", "2": "serving"},
            ),
            stat(
                "Open connections",
                "short",
                "sum(nginx_connections_active@lb)",
                steps=((None, "blue"), (12000, "orange"), (15000, "red")),
                says="Open connections of clients.",
                advice="Raise minio_lb_worker_connections, or find the client that leaves them "
                "open.",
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
                says="Connections that nginx has refused in the last hour, because it had too "
                "many.",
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
                says="What the open connections do. Many that read are slow or hostile clients.",
            ),
            Panel(
                "New connections",
                "cps",
                {"{{node}}": "rate(nginx_connections_accepted_total@lb[rate])"},
                says="Connections per second. Clients that open one for each request are slow "
                "with TLS.",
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
                "Requests by node of the cluster",
                "reqps",
                {"{{node}}": "sum by (node) (rate(minio_s3_requests_total@node[rate]))"},
                says="Requests that each node gets. A node without requests is down, or in "
                "maintenance.",
            ),
        ),
        "Host": (
            Panel(
                "Processor",
                "percentunit",
                {
                    "{{node}}": '1 - avg by (node) (rate(node_cpu_seconds_total@hosts{mode="idle"}[rate])) and on (node) nginx_up@lb'
                },
                says="All cores of the load balancer.",
                advice="Encryption needs processors. Add cores, or another load balancer.",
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
                says="All data passes the load balancer twice.",
                seldom="node_exporter on the load balancer",
            ),
            Panel(
                "Memory available",
                "percentunit",
                {
                    "{{node}}": "node_memory_MemAvailable_bytes@hosts / node_memory_MemTotal_bytes@hosts and on (node) nginx_up@lb"
                },
                says="Memory that programs can still use.",
                advice="Find the program that uses so much.",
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
