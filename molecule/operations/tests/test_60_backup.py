"""Backups are encrypted, and a restore needs a confirmation and an empty cluster."""

from __future__ import annotations

import hashlib
import json
import subprocess
import tempfile

from tests.support.collection.credentials import recipient_key
from tests.support.scenario.hosts import SCENARIO, ssh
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
