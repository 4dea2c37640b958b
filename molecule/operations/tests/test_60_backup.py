"""Backups are encrypted, and bring the configuration back after the loss of all drives."""

from __future__ import annotations

import hashlib
import json
import subprocess
import tempfile

from tests.support.collection.credentials import recipient_key, secret
from tests.support.scenario.hosts import NODES, SCENARIO, ssh
from tests.support.scenario.playbooks import play

METRICS = "/var/lib/prometheus/node-exporter"


BACKUPS = "/var/backups/minio"


def newest() -> str:
    """Return the file name of the newest backup."""
    return max(
        ssh("minio1", "ls", BACKUPS).stdout.split(),
        key=lambda name: name if name.endswith(".tar.cms") else "",
    )


def test_backup_archive_is_encrypted_with_the_configured_public_key(cluster):
    run = play("backup")
    assert run.status == 0, run.text[-3000:]
    archive = newest()
    fetched = subprocess.run(
        ["docker", "exec", f"molecule-{SCENARIO}-minio1", "cat", f"{BACKUPS}/{archive}"],
        capture_output=True,
        check=True,
    ).stdout
    about = json.loads(
        ssh("minio1", "cat", f"{BACKUPS}/{archive.replace('.tar.cms', '.json')}").stdout
    )
    assert (
        hashlib.sha256(fetched).hexdigest() == about["sha256"]
        and cluster.secret_key.encode() not in fetched
    )
    with tempfile.NamedTemporaryFile("w") as key:
        key.write(recipient_key())
        key.flush()
        opened = subprocess.run(
            ["openssl", "cms", "-decrypt", "-binary", "-inform", "DER", "-inkey", key.name],
            input=fetched,
            capture_output=True,
            check=True,
        ).stdout
    assert b"iam.zip" in opened
    assert (
        ssh("minio1", "systemctl", "is-enabled", "oracle1-minio-backup.timer").stdout.strip()
        == "enabled"
    )
    assert (
        'oracle1_minio_backup_failed{cluster="oracle1",backup="cluster"} 0'
        in ssh("minio1", "cat", f"{METRICS}/oracle1_minio_backup.prom").stdout
    )
    # restore.yml must fail in two cases: the cluster is not empty, or the confirmation names another cluster.
    for confirm, words in (
        ("oracle1", "the cluster is not empty"),
        ("other", "confirm with -e minio_backup_restore_confirm=oracle1"),
    ):
        refused = play(
            "restore",
            "-e",
            f"minio_backup_restore_archive={archive}",
            "-e",
            f"minio_backup_restore_confirm={confirm}",
        )
        assert refused.status != 0 and words in refused.text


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
    archive, before = newest(), exported()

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
