# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Back up a real cluster with backup.py, as its timer does, and restore into an empty cluster."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import sys
import time
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import Incomplete
from ansible_collections.oracle1.minio.plugins.module_utils._operations import restore
from ansible_collections.oracle1.minio.plugins.module_utils._operations.initial_sync import (
    InitialSync,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import rebuilt
from tests.support import ROOT
from tests.support.builds import released, unpatched
from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import running

PROGRAM = ROOT / "roles/minio_backup/files/backup.py"
STOLEN = "stolen-secret-nobody-may-see"
PASSPHRASE = "a-passphrase-nobody-may-see"
ACCOUNT = {"access_key": "oracle1-backup", "secret_key": "backup-secret-nobody-may-see"}


@pytest.fixture(scope="module")
def recipient(tmp_path_factory):
    """The certificate whose public key encrypts the backups. Its private key, protected by a passphrase, is in the same folder."""
    folder = tmp_path_factory.mktemp("recipient")
    subprocess.run(
        [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-passout",
            "stdin",
            "-subj",
            "/CN=backup",
            "-days",
            "3",
            "-keyout",
            folder / "recipient.key",
            "-out",
            folder / "recipient.crt",
        ],
        input=PASSPHRASE.encode(),
        check=True,
        capture_output=True,
    )
    return folder / "recipient.crt"


@pytest.fixture(scope="module")
def original(tmp_path_factory, second):
    """The server to back up. It has resources of every kind, and an account for the backup script."""
    with running(tmp_path_factory.mktemp("original"), MINIO_SITE_REGION="eu-central-1") as server:
        policy = {
            "Version": "2012-10-17",
            "Statement": [
                {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::kept/*"]}
            ],
        }
        saves = {
            "Version": "2012-10-17",
            "Statement": [
                {
                    "Effect": "Allow",
                    "Action": [
                        "admin:ConfigUpdate",
                        "admin:ExportBucketMetadata",
                        "admin:ExportIAM",
                    ],
                }
            ],
        }
        second.boto3().create_bucket(Bucket="away")
        second.boto3().put_bucket_versioning(
            Bucket="away", VersioningConfiguration={"Status": "Enabled"}
        )
        manifest = {
            "config": [{"name": "api", "settings": {"requests_max": "77"}}],
            "policies": [
                {"name": "reads", "policy": policy},
                {"name": "oracle1-backup", "policy": saves},
            ],
            "users": [
                {"name": "edge", "secret_key": "edge-secret-nobody-may-see", "policies": ["reads"]},
                {
                    "name": ACCOUNT["access_key"],
                    "secret_key": ACCOUNT["secret_key"],
                    "policies": ["oracle1-backup"],
                },
                {
                    "name": "left",
                    "secret_key": "left-secret-nobody-may-see",
                    "policies": ["reads"],
                    "status": "disabled",
                },
            ],
            "groups": [
                {"name": "devices", "members": ["edge"], "policies": ["readonly"]},
                {
                    "name": "stopped",
                    "members": ["edge"],
                    "policies": ["readwrite"],
                    "status": "disabled",
                },
            ],
            "service_accounts": [
                {
                    "access_key": "edge-device-1",
                    "secret_key": "device-secret-nobody-may-see",
                    "user": "edge",
                    "policy": policy,
                },
                {
                    "access_key": "stolen-device",
                    "secret_key": STOLEN,
                    "user": "edge",
                    "policy": policy,
                    "status": "disabled",
                },
            ],
            "buckets": [
                {
                    "name": "kept",
                    "versioning": "enabled",
                    "quota": "10Gi",
                    "tags": {"a": "b"},
                    "access": "public-read",
                    "lifecycle": [{"id": "ttl", "expire_days": 7}],
                    "cors": [{"allowed_origins": ["*"], "allowed_methods": ["GET"]}],
                },
                {"name": "locked", "object_lock": True},
                {
                    "name": "sent",
                    "versioning": "enabled",
                    "replication": [
                        {
                            "id": "all",
                            "priority": 1,
                            "target": {
                                "endpoint": second.url,
                                "bucket": "away",
                                "access_key": ACCESS_KEY,
                                "secret_key": SECRET_KEY,
                            },
                        }
                    ],
                },
            ],
        }
        assert not (result := runner(server)("apply", {"manifest": manifest})).get("failed"), (
            result["msg"]
        )
        yield server


@pytest.fixture
def settings(original, recipient, tmp_path):
    return {
        "name": "cluster",
        "cluster": "oracle1",
        "directory": str(tmp_path / "backups"),
        "recipient": str(recipient),
        "keep": 2,
        "keep_days": 0,
        "endpoints": ["http://127.0.0.1:9", original.url],
        **ACCOUNT,
        "metrics": str(tmp_path / "backup.prom"),
    }


def save(settings):
    return subprocess.run(
        [sys.executable, PROGRAM, "-"],
        input=json.dumps(settings),
        text=True,
        capture_output=True,
        check=False,
        env={**os.environ, "PYTHONPATH": str(ROOT / "plugins/module_utils/_api")},
    )


def archive(settings):
    return max(Path(settings["directory"]).glob("*.tar.cms"))


def opening(recipient, **more):
    return {
        "key": recipient.with_suffix(".key").read_text(),
        "key_passphrase": PASSPHRASE,
        "cluster": "oracle1",
        **more,
    }


def exported(server):
    return runner(server)("manifest_info", {})["manifest"]


def interrupted(client, identities):
    raise NotPossible("interrupted")


def test_restore_into_an_empty_cluster_recreates_the_original(
    original, settings, recipient, tmp_path, monkeypatch
):
    done = save(settings)
    assert done.returncode == 0, done.stderr
    desired = opening(recipient, archive=str(archive(settings)))
    with running(tmp_path / "empty") as empty:
        run = runner(empty)
        checked = run("restore", desired, check=True)
        result = run("restore", desired)
        assert not result.get("failed"), result["msg"]
        assert result["restore"] == checked["restore"] and result["restore"]["problems"] == []
        assert result["restore"]["replication"] == ["sent"]
        assert exported(empty) == exported(original)
        for name, secret in (
            ("edge", "edge-secret-nobody-may-see"),
            ("edge-device-1", "device-secret-nobody-may-see"),
            tuple(ACCOUNT.values()),
        ):
            assert empty.signs(name, secret)
        assert (
            run("config", {"name": "api", "settings": {"requests_max": "77"}})["changed"] is False
        )
        # A second restore fails, because the cluster is no longer empty.
        again = run("restore", desired)
        assert again["failed"] and "it has 3 buckets, 3 users, 2 groups" in again["msg"]
        # An unpatched MinIO re-enables disabled accounts when it imports IAM data. Interrupt the restore right after that import,
        # to check that the next run disables them again.
        with monkeypatch.context() as patch:
            patch.setattr(restore.iam_import, "set_statuses", interrupted)
            assert run("restore", {**desired, "overwrite": True})["failed"]
        assert run("restore", {**desired, "overwrite": True})["restore"]["problems"] == []
        assert exported(empty) == exported(original)


def test_restore_brings_no_expiry_between_a_rebuild_and_its_failback(settings, recipient, tmp_path):
    assert save(settings).returncode == 0
    desired = {**opening(recipient, archive=str(archive(settings))), "overwrite": True}
    with running(tmp_path / "rebuilt") as site:
        run, client = runner(site), Client(Connection([site.url], ACCESS_KEY, SECRET_KEY))
        site.boto3().create_bucket(Bucket="kept")
        rebuilt.begin(client, ["kept"])
        before = exported(site)
        assert "bucket kept of the backup: the rebuild" in run("restore", desired)["msg"]
        assert exported(site) == before
        rebuilt.end(client)
        assert run("restore", desired)["restore"]["problems"] == []


@pytest.mark.nightly
def test_restored_rule_of_999999_days_deletes_nothing_and_is_named(
    original, settings, recipient, tmp_path
):
    rule = {"ID": "keep", "Status": "Enabled", "Filter": {}, "Expiration": {"Days": 999999}}
    s3 = original.boto3()
    s3.create_bucket(Bucket="archive")
    s3.put_bucket_lifecycle_configuration(
        Bucket="archive", LifecycleConfiguration={"Rules": [rule]}
    )
    done = save(settings)
    s3.delete_bucket(Bucket="archive")
    assert done.returncode == 0, done.stderr
    desired = {**opening(recipient, archive=str(archive(settings))), "overwrite": True}
    with running(tmp_path / "site") as site:
        s3 = site.boto3()
        s3.create_bucket(Bucket="archive")
        s3.put_object(Bucket="archive", Key="key", Body=b"x")
        result = runner(site)("restore", desired)
        assert result["restore"]["problems"] == []
        assert "expire_days is 999999" in str(result["warnings"])
        assert 'rule-id="keep"' in s3.get_object(Bucket="archive", Key="key")["Expiration"]
    with running(tmp_path / "old", executable=released("2.0.0")) as old:
        told = runner(old)("restore", desired)["msg"]
        assert "needs an update first" in told and "expire_days is 999999" in told
        assert old.boto3().list_buckets()["Buckets"] == []


def test_restore_reports_cors_rules_that_an_unpatched_server_cannot_store(
    settings, recipient, tmp_path
):
    assert save(settings).returncode == 0
    with running(tmp_path / "unpatched", executable=unpatched()) as old:
        result = runner(old)("restore", opening(recipient, archive=str(archive(settings))))
    assert (
        "bucket kept cors: cannot set the cors: this server does not support per-bucket CORS"
        in json.dumps(result)
    )


def test_restore_rejects_an_archive_that_is_undecryptable_or_from_another_cluster(
    original, settings, recipient, tmp_path
):
    assert save(settings).returncode == 0
    good, bad = archive(settings), tmp_path / "bad"
    content = good.read_bytes()
    bad.write_bytes(content[:-40] + bytes([content[-40] ^ 1]) + content[-39:])
    other = tmp_path / "other.key"
    subprocess.run(["openssl", "genrsa", "-out", other, "2048"], check=True, capture_output=True)
    for desired, words in (
        ({"cluster": "other"}, "from the cluster oracle1, but the option cluster is other"),
        ({"archive": str(bad)}, "the archive was altered"),
        ({"key": other.read_text()}, "the key is wrong"),
        ({"key_passphrase": "not-the-passphrase"}, "the key is wrong"),
        ({"archive": "/nowhere"}, "there is no file /nowhere"),
    ):
        result = runner(original)("restore", {**opening(recipient, archive=str(good)), **desired})
        assert result["failed"] and words in result["msg"], result
        assert PASSPHRASE not in json.dumps(result)


def test_backup_contains_no_secret_in_plain_text(settings):
    assert save(settings).returncode == 0
    about = json.loads(archive(settings).with_suffix("").with_suffix(".json").read_text())
    assert about["sha256"] == hashlib.sha256(archive(settings).read_bytes()).hexdigest()
    assert [item["name"] for item in about["contents"]] == ["iam.zip", "buckets.zip", "config.enc"]
    for path in Path(settings["directory"]).iterdir():
        assert path.stat().st_mode & 0o777 == 0o600
        assert b"nobody-may-see" not in path.read_bytes() and b"iam-assets" not in path.read_bytes()


def test_failed_backup_does_not_overwrite_the_metrics_of_the_last_successful_one(settings, second):
    # Files of the user in the backup directory. The backup script must not delete them.
    others = {"notes.json": "kept since May", "list.json": '["monday"]'}
    Path(settings["directory"]).mkdir()
    for name, text in others.items():
        (Path(settings["directory"]) / name).write_text(text)
    for _number in range(3):
        last_started = int(time.time())
        assert save(settings).returncode == 0
        time.sleep(1.1)
    assert len(list(Path(settings["directory"]).iterdir())) == 4 + len(others)
    written = metrics(settings)
    assert written["failed"] == 0
    assert last_started <= written["last_success_timestamp_seconds"] <= time.time()
    done = save({**settings, "endpoints": ["http://127.0.0.1:9"]})
    assert (
        done.returncode == 1
        and "does not answer" in done.stderr
        and "nobody-may-see" not in done.stderr
    )
    refused = save({**settings, "secret_key": "another-secret"})
    assert refused.returncode == 1 and "403" in refused.stderr
    assert metrics(settings) == {**written, "failed": 1}


def test_export_that_fails_after_status_200_is_no_backup_and_no_list_of_accounts(
    settings, tmp_path
):
    # The policy fills the server's buffer, so that the export is under way at the damaged key.
    resources = [f"arn:aws:s3:::{os.urandom(24).hex()}" for _number in range(240)]
    statement = {"Effect": "Allow", "Action": ["s3:ListBucket"], "Resource": resources}
    manifest = {
        "policies": [
            {"name": "long", "policy": {"Version": "2012-10-17", "Statement": [statement]}}
        ],
        "service_accounts": [
            {"access_key": "edge", "secret_key": "edge-secret", "user": ACCESS_KEY}
        ],
    }
    with running(tmp_path / "server", 1) as server:
        assert runner(server)("apply", {"manifest": manifest})["changed"]
        (file,) = server.directory.glob("**/service-accounts/edge/identity.json/xl.meta")
        file.write_bytes(b"x" * file.stat().st_size)
        root = {"access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        done = save({**settings, **root, "endpoints": [server.url]})
        assert done.returncode == 1 and "iam.zip is damaged" in done.stderr, done.stderr
        client = Client(Connection([server.url], **root))
        with pytest.raises(Incomplete):
            InitialSync(client, client, ("source", "target")).is_complete()


def test_failed_offsite_upload_keeps_the_local_backup(settings, second):
    left, arriving = (
        Path(settings["directory"]) / f"cluster-{day}T000000Z.tar.cms"
        for day in ("20260101", "20260102")
    )
    left.parent.mkdir()
    for path in (left, arriving):
        path.write_bytes(b"x")
    os.utime(left, (0, 0))
    offsite = {
        "endpoint": second.url,
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
        "bucket": "no-such-bucket",
    }
    done = save({**settings, "offsite": offsite})
    assert done.returncode == 1 and "NoSuchBucket" in done.stderr
    assert not left.exists() and arriving.exists()
    assert (
        json.loads(archive(settings).with_suffix("").with_suffix(".json").read_text())["offsite"]
        == ""
    )


def metrics(settings):
    lines = [
        line
        for line in Path(settings["metrics"]).read_text().splitlines()
        if not line.startswith("#")
    ]
    return {
        line.partition("{")[0].removeprefix("oracle1_minio_backup_"): float(line.rpartition(" ")[2])
        for line in lines
    }


def test_backup_of_local_files_is_copied_to_an_offsite_bucket(
    settings, recipient, second, tmp_path
):
    second.boto3().create_bucket(Bucket="safe")
    (tmp_path / "pki/deep").mkdir(parents=True)
    (tmp_path / "pki/ca.key").write_text("key")
    (tmp_path / "pki/deep/x").write_text("deep")
    offsite = {
        "endpoint": second.url,
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
        "bucket": "safe",
        "prefix": "oracle1/",
    }
    done = save(
        {
            **{
                name: settings[name]
                for name in ("cluster", "directory", "recipient", "keep", "keep_days")
            },
            "name": "controller",
            "paths": [str(tmp_path / "pki"), "/nowhere"],
            "offsite": offsite,
        }
    )
    assert done.returncode == 0, done.stderr
    there = (
        second.boto3()
        .get_object(Bucket="safe", Key=f"oracle1/{archive(settings).name}")["Body"]
        .read()
    )
    assert there == archive(settings).read_bytes()
    # Decrypt with the command from docs/backup_settings.md.
    unpacked = tmp_path / "unpacked"
    unpacked.mkdir()
    subprocess.run(
        [
            "sh",
            "-c",
            f"openssl cms -decrypt -binary -inform DER -in {archive(settings)} -inkey {recipient.with_suffix('.key')} "
            f"-passin stdin | tar -x -C {unpacked}",
        ],
        input=PASSPHRASE,
        text=True,
        check=True,
        capture_output=True,
    )
    assert [
        (unpacked / f"files{tmp_path}/pki" / name).read_text() for name in ("ca.key", "deep/x")
    ] == ["key", "deep"]
