"""A backup brings the configuration back after the loss of all drives."""

from __future__ import annotations

import json

import pytest

from tests.support.collection.credentials import secret
from tests.support.scenario.hosts import NODES, ssh
from tests.support.scenario.playbooks import play

pytestmark = pytest.mark.nightly


def test_restore_recovers_the_configuration_after_total_data_loss(cluster):
    def exported() -> str:
        """Return the users, policies, groups and settings that the cluster reports, without secrets."""
        document = (
            cluster.mc("admin", "cluster", "bucket", "export", "oracle1").returncode,
            [
                sorted(cluster.mc("admin", kind, "ls", "oracle1").stdout.splitlines())
                for kind in ("user", "policy", "group")
            ],
        )
        return json.dumps(
            [
                document,
                cluster.mc("quota", "info", "oracle1/by-hand").stdout,
                cluster.mc("admin", "config", "get", "oracle1", "scanner").stdout,
            ]
        )

    # Create a user and other resources that are not in the inventory, so that only the backup can bring them back.
    cluster.mc("admin", "user", "add", "oracle1", "by-hand", "by-hand-secret")
    cluster.mc("admin", "group", "add", "oracle1", "hands", "by-hand")
    cluster.mc("admin", "policy", "attach", "oracle1", "readonly", "--group", "hands")
    cluster.mc(
        "admin",
        "user",
        "svcacct",
        "add",
        "oracle1",
        "by-hand",
        "--access-key",
        "by-hand-device",
        "--secret-key",
        "device-secret",
    )
    cluster.mc("mb", "--with-lock", "oracle1/by-hand")
    cluster.mc("quota", "set", "oracle1/by-hand", "--size", "1GiB")
    cluster.mc("admin", "config", "set", "oracle1", "scanner", "speed=slow")
    run = play("backup")
    assert run.status == 0, run.text[-3000:]
    names = ssh(NODES[0], "ls", "/var/backups/minio").stdout.split()
    archive, before = max(name for name in names if name.endswith(".tar.cms")), exported()

    for node in NODES:
        ssh(node, "systemctl", "stop", "minio")
    for node in NODES:
        ssh(node, "find", "/mnt/minio/drive1", "-mindepth", "1", "-delete")
    run = play("deploy")
    assert run.status == 0, run.text[-3000:]
    assert cluster.boto3().list_buckets()["Buckets"] == [] and cluster.refusals(
        "by-hand", "by-hand-secret"
    ) == {"InvalidAccessKeyId"}

    run = play(
        "restore",
        "-e",
        f"minio_backup_restore_archive={archive}",
        "-e",
        "minio_backup_restore_confirm=oracle1",
    )
    assert run.status == 0, run.text[-3000:]
    for account in (
        ("by-hand", "by-hand-secret"),
        ("by-hand-device", "device-secret"),
        ("edge", secret("user:edge")),
    ):
        assert cluster.refusals(*account) == {""}
    run = play("configure")
    assert run.status == 0 and run.changed() == [], run.text[-3000:]
    assert exported() == before
