"""The cluster keeps its bucket and IAM settings when a node starts with an empty drive."""

from __future__ import annotations

import time

import pytest

from tests.resilience.settings import Settings
from tests.support.scenario.health import wait_until, whole
from tests.support.scenario.hosts import NODES, PATIENCE, node_url, ssh

DRIVE = "/mnt/minio/drive1"


def refused_without_its_key(node: str) -> None:
    """Assert that MinIO's unit fails to start if the TLS key is unreadable. MinIO itself would fall back to plain HTTP."""
    ssh(node, "chmod", "600", "/etc/minio/certs/node.key")
    try:
        assert ssh(node, "systemctl", "start", "minio").returncode != 0
        assert (
            "cannot open /etc/minio/certs/private.key: Permission denied"
            in ssh(node, "journalctl", "-u", "minio", "-n", "20").stdout
        )
        ssh(node, "systemctl", "stop", "minio")
    finally:
        ssh(node, "chmod", "640", "/etc/minio/certs/node.key")


@pytest.mark.nightly
def test_cluster_keeps_bucket_and_iam_settings_when_a_node_starts_with_an_empty_drive(
    cluster, bucket
):
    # Query each node directly, because the load balancer could get the settings from another node.
    clients = {node: cluster.boto3(node_url(node)) for node in NODES}
    settings = Settings(clients, cluster.mc, bucket)

    # Stop minio3 too, so that minio2 starts with only one peer. A buggy server then loads the settings from its own empty drive.
    # With both peers up, that bug is very hard to trigger.
    for node in ("minio2", "minio3"):
        ssh(node, "systemctl", "stop", "minio")
    ssh("minio2", "find", DRIVE, "-mindepth", "1", "-delete")
    refused_without_its_key("minio2")
    ssh("minio2", "systemctl", "start", "--no-block", "minio")
    time.sleep(10 * PATIENCE)
    ssh("minio3", "systemctl", "start", "--no-block", "minio")
    wait_until(
        "the server has formatted its empty drive",
        lambda: ssh("minio2", "ls", f"{DRIVE}/.minio.sys/format.json").returncode == 0,
    )
    wait_until("the cluster is healthy", whole)
    assert settings.lost() == []

    # Restart all nodes, so that they must load the bucket and IAM settings from the drives instead of their caches.
    for node in NODES:
        ssh(node, "systemctl", "restart", "--no-block", "minio")
    wait_until("the cluster is healthy", whole)
    assert settings.lost() == []
