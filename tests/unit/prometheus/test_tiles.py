# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the colours of Grafana's status panels during outages, using promtool.

Every scenario begins with 20 healthy minutes. The panels are checked one minute after the fault.
"""

from __future__ import annotations

import json
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest

from tests.unit.prometheus import rendered

TILES = {
    f"{path.stem}: {panel['title']}": panel
    for path in sorted((rendered.ROLE.parent / "minio_grafana/files/dashboards").glob("*.json"))
    for panel in json.loads(path.read_text(encoding="utf-8"))["panels"]
    if panel["type"] == "stat"
}
NODES = ("minio1", "minio2", "minio3")
# The metrics of a healthy cluster: scrape job -> metric -> samples in promtool's notation "start+increment".
HEALTHY = {
    "minio-cluster": {
        "minio_cluster_health_status": "1+0",
        "minio_cluster_health_erasure_set_online_drives": "3+0",
        "minio_cluster_health_erasure_set_write_quorum": "2+0",
        "minio_cluster_health_erasure_set_healing_drives": "0+0",
        "minio_cluster_nodes_offline_total": "0+0",
        "minio_cluster_drive_offline_total": "0+0",
        "minio_cluster_capacity_usable_free_bytes": "90+0",
        "minio_cluster_capacity_usable_total_bytes": "100+0",
        "minio_cluster_bucket_total": "1+0",
        "minio_usage_last_activity_nano_seconds": "1+0",
    },
    "minio-bucket": {"minio_bucket_usage_total_bytes": "1+0"},
    "minio-node": {
        "minio_software_version_info": "0+0",
        "minio_s3_requests_total": "0+10",
        'minio_s3_requests_ttfb_seconds_distribution,le="0.05"': "0+10",
        'minio_s3_requests_ttfb_seconds_distribution,le="+Inf"': "0+10",
    },
    "node": {"oracle1_minio_repair_pending": "0+0", "nginx_up": "1+0"},
}
THROUGH_NGINX = "minio-cluster|minio-bucket"
# The simulated outages: name -> (scrape targets that are down, as job/node; gauges that change; dashboard panels that must turn red).
OUTAGES: dict[str, tuple[str, dict[str, int], set[str]]] = {
    "two nodes are down": (
        f"({THROUGH_NGINX})/.*|.*/minio[12]",
        {},
        {"minio-overview: Cluster", "minio-overview: Targets down", "minio-balancer: nginx"},
    ),
    "the cluster is stopped": ("minio-.*", {}, {"minio-overview: Cluster"}),
    "nginx of the monitoring host is down": (
        f"({THROUGH_NGINX})/.*",
        {"nginx_up": 0},
        {"minio-overview: Cluster", "minio-balancer: nginx"},
    ),
    "drives have failed, and write quorum is lost": (
        "",
        {"minio_cluster_health_status": 0, "minio_cluster_drive_offline_total": 2},
        {"minio-overview: Cluster", "minio-overview: Drives offline"},
    ),
}


def series(down: str, changed: dict[str, int], cluster: str = "one") -> list[dict[str, str]]:
    """Build the time series that Prometheus would store during an outage. The series of a target that is down become stale."""
    found = []
    for job, metrics in HEALTHY.items():
        for node in NODES[:1] if job in THROUGH_NGINX else NODES:
            gone = re.fullmatch(down, f"{job}/{node}")
            for metric, samples in {**metrics, "up": "1+0"}.items():
                name, comma, more = metric.partition(",")
                if gone:
                    values = f"{samples}x40 {'0+0x4' if name == 'up' else 'stale'}"
                elif name in changed:
                    values = f"{samples}x40 {changed[name]}+0x4"
                else:
                    values = f"{samples}x45"
                labels = f'job="{job}",cluster="{cluster}",node="{node}"{comma}{more}'
                found.append({"series": f"{name}{{{labels}}}", "values": values})
    return found


def is_coloured(tile: dict[str, Any], colour: str) -> str:
    """Build a PromQL query that returns 1 if Grafana would show the dashboard panel in the given colour, and 0 otherwise."""
    ((target,), config) = tile["targets"], tile["fieldConfig"]["defaults"]
    value = re.sub(r"\$(cluster|node|bucket)", ".*", target["expr"])
    value = value.replace("$__rate_interval", "2m")
    if not target.get("instant"):
        # For a range query, a Grafana panel shows the last value within the dashboard's time range, so imitate that.
        value = f"last_over_time(({value})[6h:30s])"
    steps = config["thresholds"]["steps"]
    limits = ["-Inf", *(step["value"] for step in steps[1:]), "+Inf"]
    cases = [
        f"({value}) >= {low} < {high}"
        for step, low, high in zip(steps, limits, limits[1:])
        if step["color"] == colour
    ]
    # Without data, Grafana colours a panel by its value mapping for null, or else by its lowest threshold.
    mapped = [one["options"] for one in config.get("mappings", []) if one["type"] == "special"]
    empty = [one["result"] for one in mapped if one["match"] == "null+nan"] + steps
    if empty[0]["color"] == colour:
        cases.append(f"absent(({value}) > -Inf)")
    return f"vector(scalar(count({' or '.join(cases)}) or vector(0)))" if cases else "vector(0)"


def check(folder: Path, stored: list[dict[str, str]], *expected: tuple[str, str, bool]) -> None:
    """Check the colours of dashboard panels with promtool. Each item of `expected` is (panel, colour, whether the panel must have that colour)."""
    tests = [
        {
            "expr": f'label_replace({is_coloured(TILES[name], colour)}, "{colour}", "{name}", "", "")',
            "eval_time": "21m",
            "exp_samples": [{"labels": f'{{{colour}="{name}"}}', "value": int(has)}],
        }
        for name, colour, has in expected
    ]
    story = {"interval": "30s", "input_series": stored, "promql_expr_test": tests}
    (folder / "test.yml").write_text(json.dumps({"tests": [story]}))
    done = subprocess.run(
        ["promtool", "test", "rules", folder / "test.yml"],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_all_dashboard_status_panels_are_green_for_a_healthy_cluster(tmp_path: Path) -> None:
    able = [name for name, tile in TILES.items() if "green" in str(tile["fieldConfig"])]
    assert len(able) > 15
    check(tmp_path, series("", {}), *((name, "green", True) for name in able))


@pytest.mark.parametrize("story", OUTAGES)
def test_no_dashboard_panel_is_green_during_a_cluster_outage(tmp_path: Path, story: str) -> None:
    down, changed, red = OUTAGES[story]
    never_green = [(name, "green", False) for name in TILES]
    check(tmp_path, series(down, changed), *never_green, *((name, "red", True) for name in red))


def test_no_dashboard_panel_is_green_when_prometheus_has_no_data(tmp_path: Path) -> None:
    check(tmp_path, [], *((name, "green", False) for name in TILES))


def test_no_dashboard_panel_is_green_if_one_of_two_clusters_is_stopped(tmp_path: Path) -> None:
    stored = series("", {}) + series("minio-.*", {}, "two")
    check(tmp_path, stored, *((name, "green", False) for name in TILES))


def test_one_host_down_turns_node_panels_red_but_leaves_the_cluster_panel_green(
    tmp_path: Path,
) -> None:
    stored = series(".*/minio3", {"minio_cluster_nodes_offline_total": 1})
    red = ("minio-overview: Nodes offline", "minio-overview: Targets down", "minio-balancer: nginx")
    serves = ("minio-overview: Cluster", "green", True)
    check(tmp_path, stored, serves, *((name, "red", True) for name in red))
