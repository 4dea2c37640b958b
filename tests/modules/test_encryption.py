# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encryption at rest with the role's variables, checked against the files on a server's drives."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

from tests.support.collection.deployment import role_variables
from tests.support.collection.modules import execute, runner
from tests.support.collection.playbooks import MASTER, play
from tests.support.server import Server, running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly

TEXT = b"what nobody may read on a drive. "


def told(directory: Path, encryption: str, master: str = MASTER, **more: object) -> dict[str, str]:
    """Write the encryption key file as the role minio_server does, and return the MINIO_KMS_* environment variables for MinIO."""
    tasks = [
        {"oracle1.minio.host": {"files": [{"each": "server.key_files"}]}},
        {
            "ansible.builtin.copy": {
                "content": "{{ __minio.server.own_settings | to_json }}",
                "dest": str(directory / "told.json"),
            }
        },
    ]
    play(
        directory,
        tasks,
        None,
        environment={},
        **{
            **role_variables(),
            "minio_master_secret": master,
            "minio_server_encryption": encryption,
            "minio_server_hosts": ["localhost"],
            "minio_server_drives": [{"path": "/mnt/minio/drive1"}],
            "minio_server_user": "root",
            "minio_server_group": "root",
            "minio_tls_source": "none",
            "__minio_server_key_dir": str(directory),
            **more,
        },
    )
    found = json.loads((directory / "told.json").read_text(encoding="utf-8"))
    return {name: value for name, value in found.items() if name.startswith("MINIO_KMS_") and value}


def readable(directory: Path, bucket: str) -> bool:
    """Return whether the test object's plaintext is on any drive."""
    files = [path for path in directory.glob(f"drive*/{bucket}/object/**/*") if path.is_file()]
    assert files
    return any(TEXT in path.read_bytes() for path in files)


def write(server: Server, bucket: str) -> None:
    server.boto3().put_object(Bucket=bucket, Key="object", Body=TEXT * 10_000)


def read(server: Server, bucket: str) -> bytes:
    return server.boto3().get_object(Bucket=bucket, Key="object")["Body"].read()


def test_encryption_at_rest_key_can_be_recovered_from_the_master_secret(tmp_path):
    assert told(tmp_path, "none") == {}
    with running(tmp_path) as server:
        for bucket in ("before", "all", "wanted", "others"):
            server.boto3().create_bucket(Bucket=bucket)
        write(server, "before")
    assert readable(tmp_path, "before")

    variables = told(tmp_path, "all")
    key = tmp_path / "encryption.key"
    assert key.stat().st_mode & 0o777 == 0o400
    with running(tmp_path, **variables) as server:
        assert read(server, "before") == TEXT * 10_000
        write(server, "all")
    assert not readable(tmp_path, "all")

    # Simulate a reinstalled host by deleting its key file. The key that is derived again must still decrypt the old objects.
    key.unlink()
    with running(tmp_path, **told(tmp_path, "buckets")) as server:
        assert read(server, "before") == read(server, "all") == TEXT * 10_000
        desired = {"name": "wanted", "encryption": {"algorithm": "sse-s3"}}
        assert execute("bucket", {**server.connection, **desired}, False)["changed"]
        write(server, "wanted")
        write(server, "others")
    assert (readable(tmp_path, "wanted"), readable(tmp_path, "others")) == (False, True)


def test_no_key_file_is_overwritten_unless_another_has_its_key(tmp_path):
    with running(tmp_path, **told(tmp_path, "all")) as server:
        server.boto3().create_bucket(Bucket="all")
        write(server, "all")
    first = (tmp_path / "encryption.key").read_text()
    with pytest.raises(AssertionError):
        told(tmp_path, "all", "the next master secret")
    variables = told(
        tmp_path, "all", "the next master secret", minio_previous_master_secrets=[MASTER]
    )
    with running(tmp_path, **variables) as server:
        assert read(server, "all") == TEXT * 10_000
    told(tmp_path, "all", "the next master secret")
    keys = Path(variables["MINIO_KMS_SECRET_KEY_FILE"]).read_text()
    assert keys == (tmp_path / "encryption.key").read_text() + first


def test_manifest_rebuilds_a_cluster_whose_key_is_lost(tmp_path):
    """The steps of "The key is lost" in docs/encryption.md."""
    own, secret = tmp_path / "own", "a-secret-of-this-test"
    for folder in (own, tmp_path / "other"):
        folder.mkdir()
    with running(tmp_path / "other") as other:
        bucket = {"name": "kept", "versioning": "enabled"}
        assert not runner(other)("apply", {"manifest": {"buckets": [bucket]}}).get("failed")
        target = {
            "endpoint": other.url,
            "bucket": "kept",
            "access_key": other.access_key,
            "secret_key": other.secret_key,
        }
        manifest = {
            "buckets": [{**bucket, "replication": [{"id": "copy", "target": target}]}],
            "users": [{"name": "app", "secret_key": secret, "policies": ["readwrite"]}],
        }
        for keys, letter in ((["before"], "A"), (["before", "later"], "B")):
            with running(own, MINIO_KMS_SECRET_KEY=f"minio:{letter * 42}A=") as server:
                applied = runner(server)("apply", {"manifest": manifest})
                assert not applied.get("failed"), applied
                app = server.boto3("app", secret)
                app.put_object(Bucket="kept", Key=keys[-1], Body=TEXT)
                for key in keys:
                    assert app.get_object(Bucket="kept", Key=key)["Body"].read() == TEXT
                assert eventually(
                    lambda keys=keys: (
                        other.boto3().list_objects_v2(Bucket="kept")["KeyCount"] == len(keys)
                    )
                )
            for settings in own.glob("drive*/.minio.sys/config"):
                shutil.rmtree(settings)
