"""The screen of status.yml. tests/modules/test_status.py runs the playbook on real servers."""

from __future__ import annotations

import copy
import json
from unittest.mock import Mock

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._converge import services
from ansible_collections.oracle1.minio.plugins.module_utils._operations import cluster_info
from ansible_collections.oracle1.minio.plugins.module_utils._report import page, status
from ansible_collections.oracle1.minio.plugins.module_utils._report.prometheus import (
    PrometheusError,
)

NOW, GIB = 2_000_000_000, 2**30
REPAIRS = {"redundancy": {"source": "server", "pending": 0, "failed": 0, "since": NOW - 90}}


def healthy(count=3):
    nodes = [f"minio{number}" for number in range(1, count + 1)]
    drive = {"state": "ok", "pool_index": 0, "set_index": 0, "totalspace": 4 * GIB}
    servers = [
        {
            "endpoint": f"{node}:9000",
            "state": "online",
            "drives": [{**drive, "endpoint": f"https://{node}:9000/d", "availspace": 3 * GIB}],
        }
        for node in nodes
    ]
    backend = {"standardSCParity": 1, "totalSets": [1], "totalDrivesPerSet": [count]}
    units = {"faults": {}, "backup_host": "minio1", "backup_timer": "not installed"}
    probe = {"ok": True, "status": 200, "certificate": {"days_left": 88}}
    probes = {
        node: copy.deepcopy({**probe, **REPAIRS, "services": {**units, "backup": {"created": 0}}})
        for node in nodes
    }
    probes["minio1"]["services"].update(
        backup_timer="", backup={"created": NOW - 3 * 3600, "failed": False}
    )
    sizes = {"a": 1, "b": GIB, "c": 2048, "d": 0}
    return {
        "server": {"servers": servers, "backend": backend},
        "probes": probes,
        "errors": {},
        "metrics": {"deriv": [141.5], "up{": [1]},
        "alerts": [],
        "pools": [],
        "tiers": [],
        "healing": {"drives": []},
        "bucket_usage": {
            "updated": "2033-05-18T03:30:00.123456789Z",
            "buckets": [{"bucket": name, "size": n, "objects": 500} for name, n in sizes.items()],
        },
        "replication": {
            "sites": [],
            "replicated": ["a"],
            "backlog": [{"bucket": "a", "versions": 0, "age": 0}],
            "differences": {},
            "unprotected": {},
        },
    }


def screen(given):
    def query(text):
        if given["metrics"] is None:
            raise PrometheusError("no answer")
        if text.startswith("ALERTS"):
            return [{"metric": labels, "value": [0, "1"]} for labels in given["alerts"]]
        values = next((found for part, found in given["metrics"].items() if part in text), [])
        return [{"metric": {}, "value": [0, str(value)]} for value in values]

    info = {**given, **cluster_info.shape(given["server"])}
    parts = (list(given["probes"]), given["probes"], info, given["errors"])
    cluster = status.Cluster("oracle1", *parts, NOW)
    lines = status.screen(cluster, page.Measured(Mock(query=query), "oracle1", 1, NOW))
    return [" ".join(line.split()) for line in lines], status.failure(cluster)


def changed(changes):
    given = healthy()
    for path, value in changes.items():
        *parents, last = (int(key) if key.isdigit() else key for key in path.split("."))
        place = given
        for key in parents:
            place = place[key]
        place[last] = value
    return given


def test_healthy_cluster():
    lines, failure = screen(healthy())
    assert not failure and lines == [
        "Cluster oracle1: OK",
        "ok nodes 3 of 3 online",
        "ok drives 3 of 3 online, EC:1; writes survive 1 more failure",
        "ok space 2 GiB used, 6 GiB free (25 % full)",
        "ok forecast full in 141 days, by the last six hours",
        "ok buckets 4 with 2,000 objects at 2033-05-18 03:30 UTC",
        "ok largest b 1 GiB, c 2 KiB, a 1 B",
        "ok replication nothing waits",
        "ok repairs none pending",
        "ok backup 3 h ago on minio1",
        "ok certificates 88 days left or more",
        "ok alerts none firing",
    ]


DEAD = {
    "server.servers.0": {"endpoint": "minio1:9000", "state": "offline"},
    "probes.minio1": {"unreachable": True},
}
SITE = {"name": "far", "self": False, "online": False}
PUBLIC = {"faults": {}, "overdue": True, "days_left": 20}


@pytest.mark.parametrize(
    ("changes", "health", "row"),
    [
        (DEAD, "CRITICAL", "CRITICAL nodes 2 of 3 online; offline: minio1"),
        (DEAD, "CRITICAL", "ok space 2 GiB used, 6 GiB free (25 % full), estimated from"),
        (DEAD, "CRITICAL", "UNKNOWN backup minio1 does not answer"),
        (DEAD, "CRITICAL", "UNKNOWN certificates not read on minio1"),
        (DEAD, "CRITICAL", "UNKNOWN repairs not tracked or not reported on minio1"),
        ({"server.servers.1.drives.0.state": "faulty"}, "CRITICAL", "offline: minio2:/d; the next"),
        ({"server.servers.1.drives.0.availspace": GIB // 5}, "CRITICAL", "(95 % full)"),
        ({"errors.cluster": "wrong key"}, "UNKNOWN", "UNKNOWN nodes 3 of 3 serve requests"),
        ({"errors.replication": "timed out"}, "UNKNOWN", "UNKNOWN replication timed out"),
        ({"metrics": None}, "UNKNOWN", "UNKNOWN alerts no answer"),
        ({"metrics": {}}, "UNKNOWN", "UNKNOWN alerts Prometheus has no data"),
        ({"metrics.deriv": []}, "OK", "- forecast needs an hour of metrics"),
        ({"metrics.deriv": [3650]}, "OK", "ok forecast not growing"),
        ({"metrics.deriv": [9]}, "CRITICAL", "full in 9 days"),
        (
            {"probes.minio2.redundancy.pending": 3},
            "WARNING",
            "3 pending on minio2, the oldest for 90 s",
        ),
        ({"bucket_usage.updated": ""}, "OK", "- buckets"),
        ({"replication.backlog": []}, "UNKNOWN", "the backlog is not counted"),
        ({"replication.sites": [{**SITE, "online": None}]}, "UNKNOWN", "far has not reported"),
        ({"replication.unprotected.a": cluster_info.PAUSED}, "WARNING", "paused for a"),
        (
            {"replication.unprotected": dict.fromkeys("abcd", "no replica")},
            "OK",
            "nothing waits; 4 buckets without a complete copy: a, b, c",
        ),
        ({"replication.sites": [SITE]}, "WARNING", "site far is offline"),
        (
            {"replication.backlog.0": {"bucket": "a", "versions": 7, "age": 1200}},
            "WARNING",
            "7 versions waiting, the oldest in a for 20 min",
        ),
        (
            {"replication.backlog": [], "replication.replicated": []},
            "OK",
            "- replication not set up",
        ),
        (
            {"healing.drives": [{"endpoint": "/d", "percent": 40, "finished": False}]},
            "WARNING",
            "healing /d 40 %",
        ),
        ({"probes.minio1.services.backup.failed": True}, "CRITICAL", "the last attempt failed"),
        ({"probes.minio1.services.backup.created": NOW - 3 * 86400}, "WARNING", "3 d ago"),
        ({"probes.minio1.services.backup.created": 0}, "WARNING", "none yet on minio1"),
        ({"probes.minio2.certificate.days_left": 5}, "CRITICAL", "soon: minio2 in 5 days"),
        ({"probes.minio2.acme": PUBLIC}, "WARNING", "minio2 (public) in 20 days"),
        ({"probes.minio2.services.faults": {"x": "disabled"}}, "WARNING", "x is disabled"),
        (
            {"alerts": [{"alertname": "A", "severity": "warning", "node": "minio2"}]},
            "WARNING",
            "WARNING alert A: minio2",
        ),
    ],
)
def test_row_and_health(changes, health, row):
    lines, _failure = screen(changed(changes))
    assert lines[0] == f"Cluster oracle1: {health}" and any(row in line for line in lines), lines


@pytest.mark.parametrize(
    ("changes", "step"),
    [
        ({"probes.minio2.redundancy.pending": 3}, "run verify.yml"),
        ({"probes.minio2.redundancy.failed": 1}, "run heal.yml"),
        ({"errors.cluster": "wrong key"}, "run verify.yml"),
        (DEAD, ""),
    ],
)
def test_run_fails_without_redundancy_or_without_the_api(changes, step):
    _lines, failure = screen(changed(changes))
    assert failure.endswith(step) and bool(failure) == bool(step)


def test_screen_does_not_grow_with_the_cluster_or_its_alerts():
    given = healthy(16)
    given["alerts"] = [
        {"alertname": f"Alert{number}", "severity": "critical", "node": node}
        for number in range(30)
        for node in given["probes"]
    ]
    lines, _failure = screen(given)
    assert len(lines) <= 16 and max(map(len, lines)) <= 100


def test_last_backup_is_the_newest_that_has_its_archive(tmp_path, monkeypatch):
    monkeypatch.setattr(services, "BACKUP_SETTINGS", tmp_path / "settings.json")
    assert services._last_backup() == 0
    services.BACKUP_SETTINGS.write_text(json.dumps({"directory": str(tmp_path)}))
    for created in (1, 2, 3):
        about = {"created": created, "archive": f"{created}.cms"}
        (tmp_path / f"{created}.json").write_text(json.dumps(about))
    for name in ("1.cms", "2.cms"):
        (tmp_path / name).touch()
    assert services._last_backup() == 2
