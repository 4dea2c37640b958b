"""destroy.yml requires the cluster's name and keeps the data, which the next deployment finds again."""

from __future__ import annotations

import pytest

from tests.support.scenario.hosts import BALANCER, LAB, MONITOR, NODES, ssh
from tests.support.scenario.playbooks import play


def test_destroy_with_the_wrong_cluster_name_changes_nothing():
    run = play("destroy", "-e", "minio_destroy_confirm=another")
    assert run.status != 0 and "Confirm with -e minio_destroy_confirm=oracle1" in run.text
    assert all(
        ssh(node, "systemctl", "is-active", "minio").stdout.strip() == "active" for node in NODES
    )


@pytest.mark.nightly
def test_destroy_playbook_uninstalls_the_cluster_but_keeps_the_data():
    run = play("destroy", "-e", "minio_destroy_confirm=oracle1")
    assert run.status == 0, run.text[-3000:]
    for node in NODES:
        for path in (
            "/usr/local/bin/minio",
            "/etc/default/minio",
            "/etc/systemd/system/minio.service",
            "/etc/minio/certs",
            "/opt/minio",
        ):
            assert ssh(node, "test", "-e", path).returncode != 0, (node, path)
        assert "/mnt/minio" not in ssh(node, "cat", "/etc/fstab").stdout
        assert ssh(node, "stat", "-c", "%a", "/").stdout == "755\n"
        ssh(node, "mount", "/dev/vdb", "/media")
        assert "oracle1-backups" in ssh(node, "ls", "/media").stdout
        ssh(node, "umount", "/media")
    assert ssh(BALANCER, "test", "-e", "/etc/nginx/nginx.conf").returncode != 0
    assert ssh(BALANCER, "systemctl", "cat", "minio-lb.socket").returncode != 0
    if MONITOR:
        left = "ls -d /etc/grafana /var/l*/grafana /etc/apt/*/grafana.* /usr/sbin/grafana 2>/dev/null; getent passwd grafana; getent group grafana"
        assert ssh(MONITOR, "sh", "-c", left).stdout == ""


@pytest.mark.nightly
def test_destroy_restores_files_that_existed_before_the_installation():
    # Simulate an nginx that the user installed before this collection: it has one file of the user's, but serves no website.
    ssh(
        BALANCER,
        "sh",
        "-c",
        "apt-get install -qy --no-install-recommends nginx && echo theirs > /etc/nginx/snippets/theirs.conf",
    )
    ssh(
        NODES[0],
        "sh",
        "-c",
        "mkdir /opt/minio && echo theirs | tee /opt/minio/theirs > /usr/local/bin/mc",
    )
    run = play("deploy", "--tags", "tls")
    assert run.status == 0, run.text[-3000:]
    ssh(BALANCER, "sh", "-c", "echo ours > /etc/nginx/nginx.conf")
    run = play("destroy", "-e", "minio_destroy_confirm=oracle1")
    assert run.status == 0, run.text[-3000:]
    assert ssh(BALANCER, "nginx", "-t").returncode == 0
    assert ssh(BALANCER, "cat", "/etc/nginx/snippets/theirs.conf").stdout == "theirs\n"
    assert (
        ssh(NODES[0], "cat", "/usr/local/bin/mc", "/opt/minio/theirs").stdout == "theirs\ntheirs\n"
    )
    for host in LAB:
        assert ssh(host, "test", "-e", "/var/lib/oracle1-minio").returncode != 0
    ssh(BALANCER, "apt-get", "purge", "-qy", "--autoremove", "nginx", "nginx-common")


@pytest.mark.nightly
def test_reinstallation_after_the_destroy_playbook_finds_the_existing_data():
    run = play("deploy")
    assert run.status == 0, run.text[-3000:]
    run = play("configure")
    assert run.status == 0, run.text[-3000:]
    created = run.result("Reconcile the manifest")["counts"]["created"]
    assert created == 0, (
        "buckets or accounts were created again, so the existing data was not found"
    )
