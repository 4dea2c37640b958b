# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup site of inventories/backup and docs/object_backup.md, on loopback. The scenario `sites` installs it."""

from __future__ import annotations

import io
import json
import os
import re
import shutil
import subprocess
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites
from ansible_collections.oracle1.minio.plugins.module_utils._report.page import copies_table
from tests.modules.test_compare import ODD_KEYS
from tests.modules.test_rewind import DESCRIBED, Versioned
from tests.support import ROOT
from tests.support.collection.modules import account, execute, module
from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until

GUIDE, SECRET, NAME = (
    (ROOT / "docs/object_backup.md").read_text(),
    "the-replicators-secret",
    "oracle1-backups",
)
SAMPLE = ROOT / "inventories/backup/group_vars/all"


class Backup:
    def __init__(self, cluster: Nodes, site: Nodes) -> None:
        self.cluster, self.site = cluster, site
        theirs = yaml.safe_load((SAMPLE / "manifest.yml").read_text())["minio_configure_manifest"]
        theirs["users"][0]["secret_key"] = SECRET
        module(site, "apply", manifest=theirs)
        (block,) = re.findall(r"```yaml\n(.*?)```", GUIDE, re.DOTALL)
        self.manifest = yaml.safe_load(block)["minio_configure_manifest_backup"]
        (self.bucket,) = self.manifest["buckets"]
        self.bucket["replication"][0]["target"] |= {"endpoint": site.url(1), "secret_key": SECRET}

    def configure(self, **more) -> None:
        self.bucket |= more
        module(self.cluster, "apply", manifest=self.manifest)

    def step(self, action: str, check: bool = False, **more) -> str:
        """Return the error, or the report."""
        given = {
            "action": action,
            "cluster": "oracle1",
            "manifest": json.dumps(self.manifest),
            **more,
        }
        result = execute("standby", account(self.cluster) | given, check)
        return result.get("msg") or " ".join(result["standby"]["report"])

    def put(self, key: str, body: bytes = b"good", **headers: str) -> str:
        version = must(self.cluster.put(1, f"/{NAME}/{key}", body, **headers)).version
        until("its copy", lambda: version in version_ids(self.site, f"/{NAME}"))
        return version

    def state(self) -> list:
        s3 = self.cluster.s3()
        listed = s3.list_object_versions(Bucket=NAME)
        for item in listed["Versions"]:
            where = {"Bucket": NAME, "Key": item["Key"], "VersionId": item["VersionId"]}
            got = s3.get_object(**where)
            item |= {
                name: got[name]
                for name in got
                if re.match("Content|Meta|ObjectLock|ServerSide|Expires", name)
            }
            item |= {
                "body": hash(got["Body"].read()),
                "tags": s3.get_object_tagging(**where)["TagSet"],
            }
        return listed["Versions"] + listed["DeleteMarkers"]


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(sites, "PATIENCE", 8)
    settings = yaml.safe_load((SAMPLE / "main.yml").read_text())["minio_server_settings"]
    ours, theirs = ({"MINIO_KMS_SECRET_KEY": f"{name}:{name * 42}A="} for name in "AB")
    with Nodes(tmp_path / "a", 1, 3, environment=ours) as cluster:
        with Nodes(
            tmp_path / "b", 1, 1, standalone=["drive"], environment=theirs | settings
        ) as site:
            yield Backup(cluster, site)


def test_steps_without_another_site_say_what_is_missing(backup: Backup) -> None:
    for action in ("failover", "rebuild", "failback"):
        assert "minio_standby lacks" in backup.step(action)
    backup.manifest = {}
    for action in ("compare", "retrieve"):
        assert "replicates no bucket" in backup.step(action)


def test_lost_cluster_gets_all_versions_back_with_ids_times_tags_and_locks(backup: Backup) -> None:
    backup.configure(object_lock=True)
    cluster, s3, now = backup.cluster, backup.cluster.s3(), datetime.now(timezone.utc)
    for key in (*ODD_KEYS, "twice", "twice", "deleted"):
        s3.put_object(
            Bucket=NAME, Key=key, Body=os.urandom(9 * (key[-1] != "/")), Expires=now, **DESCRIBED
        )
    s3.delete_object(Bucket=NAME, Key="deleted")
    for name, more in (("plain", {}), ("sealed", {"ServerSideEncryption": "AES256"})):
        for size in (0, 3 << 20, 9 << 20):
            s3.upload_fileobj(
                io.BytesIO(os.urandom(size)), NAME, f"{name}/{size}", DESCRIBED | more
            )
    lock = {"ObjectLockMode": "COMPLIANCE", "ObjectLockRetainUntilDate": now + timedelta(9)}
    s3.put_object(Bucket=NAME, Key="locked", Body=b"x", **lock)
    assert "are complete" in backup.step("compare")
    s3.put_object_legal_hold(Bucket=NAME, Key="twice", LegalHold={"Status": "ON"})
    until(
        "the hold",
        lambda: "x-amz-object-lock-legal-hold" in backup.site.get(1, f"/{NAME}/twice").headers,
    )
    before = backup.state()

    cluster.kill(1)
    shutil.rmtree(cluster.directory)
    cluster.__enter__()
    assert "run configure.yml first" in backup.step("retrieve", path="/")
    backup.configure()
    assert f"{len(before)} versions would come back" in backup.step("retrieve", True, path="/")
    assert backup.step("retrieve", path=f"{NAME}/plain/") == "3 versions came back."
    assert "1 of their keys end with a delete marker" in backup.step("retrieve", path="/")
    assert backup.state() == before
    assert "has all these versions" in backup.step("retrieve", path=NAME)
    assert "are complete" in backup.step("compare")


@pytest.mark.nightly
@pytest.mark.parametrize("lost", ["*/part.1", "xl.meta"])
def test_object_that_too_few_drives_have_comes_back(backup: Backup, lost: str) -> None:
    backup.configure()
    version = backup.put("key", body := os.urandom(1 << 20))
    for drive in (1, 2):
        next((backup.cluster.drive(1, drive) / NAME / "key").glob(lost)).write_bytes(b"rot")
    assert backup.step("retrieve", path=f"{NAME}/key") == "1 versions came back."
    assert backup.cluster.get(1, f"/{NAME}/key", versionId=version).body == body


@pytest.mark.nightly
def test_root_of_the_cluster_removes_nothing_from_the_backup(backup: Backup) -> None:
    backup.bucket["replication"][0]["deletes"] = True
    backup.configure()
    version = backup.put("key")
    backup.cluster.mc(1, "rm", "--recursive", "--force", "--versions", f"s3/{NAME}")
    until("the refusal", lambda: "Access Denied" in backup.cluster.log(1))
    for method, query in (
        ("PUT", "lifecycle"),
        ("PUT", "versioning"),
        ("PUT", "policy"),
        ("DELETE", "x"),
    ):
        sent = backup.site.request(
            1, method, f"/{NAME}", {query: ""}, body=b"<a/>", keys=("replicator", SECRET)
        )
        assert sent.status == 403
    backup.bucket["replication"][0]["deletes"] = False
    backup.configure()
    assert backup.step("retrieve", path=NAME) == "1 versions came back."
    # No retry of the refused removal may take it away again.
    assert not eventually(lambda: backup.cluster.get(1, f"/{NAME}/key").body != b"good", 70)
    assert version_ids(backup.cluster, f"/{NAME}") == [version]


@pytest.mark.nightly
def test_comparison_knows_the_rules_and_retrieve_asks_before_it_revives_an_upload(
    backup: Backup,
) -> None:
    cluster, rule = backup.cluster, backup.bucket["replication"][0]
    rule["prefix"] = "db/"
    backup.configure()
    must(cluster.put(1, f"/{NAME}/left-out", b"x"))
    backup.put("db/expired", x_minio_source_mtime="2020-01-01T00:00:00Z")
    backup.configure(lifecycle=[{"id": "old", "expire_days": 30}])
    until("the expiry", lambda: b"<DeleteMarker>" in cluster.get(1, f"/{NAME}", versions="").body)
    must(cluster.delete(1, f"/{NAME}/db/purged", versionId=backup.put("db/purged")))
    good = backup.put("db/undone")
    assert "are complete" in backup.step("compare")
    table = copies_table(module(cluster, "cluster_info", gather=["replication"])["info"])
    assert re.search(f"{NAME}.*only some keys.*probe.*no replica", table)

    must(cluster.delete(1, f"/{NAME}/db/undone", versionId=backup.put("db/undone", b"bad")))
    assert f"newer change of {NAME}/db/undone. Nothing" in backup.step("retrieve", path=NAME)
    assert "1 versions came back. 1 keys were left out" in backup.step(
        "retrieve", path=NAME, keep="primary"
    )
    assert "End a prefix with a slash" in backup.step("retrieve", path=f"{NAME}/db")
    assert "db/undone (current" in backup.step("compare")
    assert "are complete" in backup.step("compare", keep="primary")
    assert backup.site.get(1, f"/{NAME}/db/undone").body == b"good"

    must(backup.site.put(1, f"/{NAME}/db/undone", b"during a failover"))
    assert "db/undone (current" in backup.step("compare", keep="primary")

    must(backup.site.delete(1, f"/{NAME}/db/undone", versionId=good))
    rule["enabled"] = False
    backup.configure()
    assert re.search(r"is paused.*db/undone \(missing", backup.step("compare"))


@pytest.mark.nightly
def test_rclone_recipe_keeps_content_and_metadata_but_no_tags(server, tmp_path: Path) -> None:
    def run(command: str) -> None:
        line = command.replace("/mnt/disk", str(tmp_path)).replace(NAME, bucket.name)
        subprocess.run(
            f"{program('rclone', 'rclone')} {line}", shell=True, check=True, env=settings
        )

    bucket = Versioned(server)
    remote = {
        "TYPE": "s3",
        "PROVIDER": "Minio",
        "ENDPOINT": server.url,
        "ACCESS_KEY_ID": server.access_key,
        "SECRET_ACCESS_KEY": server.secret_key,
    }
    settings = {f"RCLONE_CONFIG_MINIO_{name}": value for name, value in remote.items()}
    settings |= {
        "PATH": os.environ["PATH"],
        "HOME": str(tmp_path),
        "AWS_EC2_METADATA_DISABLED": "true",
    }
    sync, check, back = re.findall(r"(?m)^    rclone (.*)", GUIDE)
    for body in (b"old", b"newer"):
        bucket.put("dir/key", body, **DESCRIBED)
        run(sync)
    run(check)
    bucket.delete("dir/key")
    run(back)
    got = bucket.s3.get_object(Bucket=bucket.name, Key="dir/key")
    assert (got["Body"].read(), got["ContentType"], got.get("TagCount")) == (
        b"newer",
        "text/html",
        None,
    )
    assert DESCRIBED["Metadata"].items() <= got["Metadata"].items()
    assert [file.read_bytes() for file in tmp_path.glob("old/*/dir/key")] == [b"old"]
