"""Backup and restore, the drift report and the healing of damaged objects, run as an operator would."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import tempfile

from tests.support.collection.credentials import recipient_key, secret
from tests.support.scenario.health import repaired, settled, wait_until
from tests.support.scenario.hosts import NODES, SCENARIO, node_url, ssh
from tests.support.scenario.playbooks import drift, play

METRICS = "/var/lib/prometheus/node-exporter"


BACKUPS = "/var/backups/minio"


def newest() -> str:
    """Return the file name of the newest backup."""
    return max(
        ssh("minio1", "ls", BACKUPS).stdout.split(),
        key=lambda name: name if name.endswith(".tar.cms") else "",
    )


def test_backup_archive_is_encrypted_with_the_configured_public_key(cluster):
    ssh("minio1", "mkdir", "-p", METRICS)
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


def test_drift_report_names_the_changed_bucket_and_the_host_with_the_changed_file(
    cluster, tmp_path
):
    # Run deploy.yml first to undo the changes of earlier tests, so that the report shows only the drift that this test creates.
    assert play("deploy").status == 0
    cluster.mc("version", "suspend", "oracle1/oracle1-backups")
    ssh("minio2", "chmod", "600", "/etc/minio/certs/CAs/ca.crt")
    try:
        status, found, output = drift(tmp_path)
    finally:
        # Undo the changes immediately: if minio2 restarted now, it could not read its CA
        # certificate.
        cluster.mc("version", "enable", "oracle1/oracle1-backups")
        ssh("minio2", "chmod", "644", "/etc/minio/certs/CAs/ca.crt")
    assert status == 2, output[-3000:]
    assert [(entry["host"], entry["object"]) for entry in found["drift"]] == [
        ("cluster", "bucket oracle1-backups"),
        ("minio2", "/etc/minio/certs/CAs/ca.crt"),
    ]
    assert found["drift"][0]["differences"] == {
        "versioning": {"before": "suspended", "after": "enabled"}
    }
    assert (
        'oracle1_minio_drift_objects{host="minio2"} 1'
        in (tmp_path / "oracle1_minio_drift.prom").read_text()
    )
    assert cluster.secret_key not in output
    status, found, output = drift(tmp_path)
    assert (status, found["status"], found["drift"]) == (0, "none", []), output[-3000:]


def test_deep_scan_finds_and_heals_a_corrupted_part(s3, bucket):
    body = os.urandom(300_000)
    s3.put_object(Bucket=bucket, Key="whole", Body=body)
    part = ssh("minio2", "sh", "-c", f"ls /mnt/minio/drive1/{bucket}/whole/*/part.1").stdout.strip()
    good = ssh("minio2", "sha256sum", part).stdout
    ssh(
        "minio2",
        "dd",
        "if=/dev/urandom",
        f"of={part}",
        "bs=64",
        "seek=20",
        "count=1",
        "conv=notrunc",
    )
    assert ssh("minio2", "sha256sum", part).stdout != good
    run = play(
        "heal", "-e", json.dumps({"minio_heal_buckets": [bucket], "minio_heal_scan": "deep"})
    )
    assert (
        run.status == 0
        and run.result("heal | Check and repair every object")["results"][0]["heal"]["healed"] == 1
    ), run.text[-3000:]
    assert ssh("minio2", "sha256sum", part).stdout == good
    assert s3.get_object(Bucket=bucket, Key="whole")["Body"].read() == body


def test_small_object_replaced_by_a_large_one_during_an_outage_is_readable_after_healing(
    cluster, bucket
):
    client = cluster.boto3(node_url("minio1"), response_checksum_validation="when_required")
    keys, body = [f"grown{number}" for number in range(8)], os.urandom(300_000)
    for key in keys:
        client.put_object(Bucket=bucket, Key=key, Body=b"small")
    for away in ("minio2", "minio3"):
        ssh(away, "systemctl", "stop", "minio")
        try:
            if away == "minio2":
                for key in keys:
                    client.put_object(Bucket=bucket, Key=key, Body=body)
            else:
                # With one node down, each read needs both remaining drives, so success proves that minio2's drive was healed.
                assert all(
                    client.get_object(Bucket=bucket, Key=key)["Body"].read() == body for key in keys
                )
        finally:
            ssh(away, "systemctl", "start", "minio")
            wait_until(f"{away} uses all drives", lambda: settled(away))
        wait_until("no repair is pending", repaired)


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
