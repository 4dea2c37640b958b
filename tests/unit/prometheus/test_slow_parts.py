# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The alert MinioSlowerThanPeers and the check `speed` of verify name the same parts."""

from __future__ import annotations

import http.server
import threading

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import response_times
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify import check_speed
from tests.support.network import free_port
from tests.unit.prometheus.test_rules import c, check, commit, drive_health, story

ALERT = "MinioSlowerThanPeers"
HEALING = "healing"
# Milliseconds: the response of each host, the commit of each host's drive by pool, and the slow parts.
# A slow host sees its peers as slow as they see it.
CASES = {
    "slow drive": ([1, 1, 1], [[8, 41, 8]], ["drive /0 on n1"]),
    "drive within the factor": ([1, 1, 1], [[8, 39, 8]], []),
    "slow flash drive": ([1, 1, 1], [[0.2, 21, 0.2]], ["drive /0 on n1"]),
    "drive below the floor": ([1, 1, 1], [[0.2, 19, 0.2]], []),
    "two slow drives of five": (
        [1] * 5,
        [[5, 90, 5, 90, 5]],
        ["drive /0 on n1", "drive /0 on n3"],
    ),
    "equal load": ([40, 50, 60], [[800, 900, 700]], []),
    "healing drive": ([1] * 4, [[5, HEALING, 5, 5]], []),
    "pools of different hardware": ([1, 1, 1], [[1, 1, 1], [1, 1, 1], [60, 70, 80]], []),
    "slow drive in the fast pool": ([1, 1, 1], [[1, 60, 1], [60, 70, 80]], ["drive /0 on n1"]),
    "drives without writes": ([1, 1, 1], [[0, 90, 0]], []),
    "slow host": ([0.3, 5.1, 0.3], [[5, 5, 5]], ["host n1"]),
    "host below the floor": ([0.3, 4.9, 0.3], [[5, 5, 5]], []),
    "host beyond the factor": ([2, 10.1, 2], [[5, 5, 5]], ["host n1"]),
    "host within the factor": ([2, 9.9, 2], [[5, 5, 5]], []),
    "slow host delays its drive": ([1, 50, 1], [[5, 200, 5]], ["host n1"]),
    "slow host and another's drive": ([1, 50, 1], [[200, 5, 5]], ["drive /0 on n0", "host n1"]),
    "two nodes": ([1, 50], [[5, 200]], []),
}


def responses(hosts):
    return {
        f"n{own}": {f"n{peer}": max(hosts[own], ms) for peer, ms in enumerate(hosts) if peer != own}
        for own in range(len(hosts))
    }


def drives(pools):
    """Yield the host, the pool, the milliseconds, and whether it heals."""
    for pool, times in enumerate(pools):
        for host, ms in enumerate(times):
            yield f"n{host}", pool, 900 if ms == HEALING else ms, ms == HEALING


@pytest.mark.parametrize(("hosts", "pools", "slow"), CASES.values(), ids=CASES)
def test_verify_warns_of_the_slow_parts_and_passes(hosts, pools, slow):
    probes = {
        own: {"response_times": {peer: ms / 1000 for peer, ms in seen.items()}}
        for own, seen in responses(hosts).items()
    }
    servers = [
        {
            "endpoint": f"{host}:9001",
            "drives": [
                {"path": f"/{pool}", "state": "ok", "healing": heals}
                | {"pool_index": pool, "set_index": 0}
                | {"metrics": {"lastMinute": {"RenameData": {"count": 2, "acc_time_ns": ms * 2e6}}}}
                | ({} if ms else {"metrics": {}})
            ],
        }
        for host, pool, ms, heals in drives(pools)
    ]
    found = check_speed({"servers": servers}, probes | {"unreachable": None})
    warnings = found["detail"].split("WARNING: ")[1:]
    assert found["ok"] and sorted(one.partition(" is slow")[0] for one in warnings) == slow


def test_alert_names_the_same_parts_within_seven_minutes(tmp_path):
    """That leaves MinIO's cache a minute, the collector half of one, and Alertmanager another half."""
    tests = []
    for name, (hosts, pools, slow) in CASES.items():
        series = {
            "oracle1_minio_peer_response_microseconds" + c("node", node=own, peer=peer): ms * 1000
            for own, seen in responses(hosts).items()
            for peer, ms in seen.items()
        }
        for host, pool, ms, heals in drives(pools):
            series[drive_health(host, f"/{pool}")] = 2 if heals else 1
            series |= {commit(host, f"/{pool}", pool): ms * 1000} if ms else {}
        labels = [
            c("", node=words[-1], drive=words[1] if words[2:] else "")
            for words in map(str.split, slow)
        ]
        query = {
            "expr": 'count by (cluster, node, drive) (ALERTS{alertstate="firing"})',
            "eval_time": "7m",
            "exp_samples": [
                {"labels": one.replace('job="",', "").replace(',drive=""', ""), "value": 1}
                for one in labels
            ],
        }
        samples = [{"series": key, "values": f"{value:.0f}x9"} for key, value in series.items()]
        tests.append(
            {"name": name, "interval": "1m", "input_series": samples, "promql_expr_test": [query]}
        )
    check(ALERT, story(ALERT) | {"tests": tests}, tmp_path)


def test_verify_does_not_count_parts_that_it_could_not_compare():
    found = check_speed({}, {"n0": {"response_times": {"n1": 0.001, "n2": 9}}})
    assert found["detail"].startswith("not compared")


def test_node_times_the_next_three_nodes_that_are_up(monkeypatch):
    monkeypatch.setattr(response_times, "REQUESTS", 2)
    with http.server.HTTPServer(("127.0.0.1", 0), http.server.BaseHTTPRequestHandler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        urls = dict.fromkeys("abcdef", f"http://127.0.0.1:{server.server_port}")
        times = response_times.measure("e", urls | {"a": f"http://127.0.0.1:{free_port()}"})
        server.shutdown()
    assert list(times) == ["f", "b"] and min(times.values()) > 0
