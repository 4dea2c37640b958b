"""Tests check mode on hosts without MinIO. molecule/shared/prepare.yml runs this file before Molecule installs the cluster."""

from __future__ import annotations

from tests.support.scenario.hosts import LAB, NODES, ssh
from tests.support.scenario.playbooks import play


def test_check_mode_on_fresh_hosts_predicts_the_installation_without_changing_them():
    run = play("site", "--check", "--diff")
    assert run.status == 0, run.text[-3000:]
    predicted = run.changed()
    for task in ("Show which binary would be copied", "Reconcile the manifest"):
        assert any(name.endswith(task) for name in predicted), task
    assert {
        path
        for task in run.tasks
        for result in task["hosts"].values()
        for path in result.get("paths", [])
    } >= {"/etc/default/minio", "/etc/systemd/system/minio.service", "/etc/nginx/nginx.conf"}
    for path in (
        "/etc/default/minio",
        "/opt/minio",
        "/etc/minio",
        "/etc/nginx",
        "/etc/prometheus",
        "/etc/grafana",
    ):
        assert all(ssh(host, "test", "-e", path).returncode != 0 for host in LAB), path
    assert all(ssh(node, "getent", "passwd", "minio-user").returncode != 0 for node in NODES)
