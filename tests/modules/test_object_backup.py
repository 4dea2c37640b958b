# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backup site of inventories/backup and docs/backup.md, on loopback. The scenario `sites` installs it."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations import reading
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites as recovery
from ansible_collections.oracle1.minio.plugins.module_utils._report.page import copies_table
from tests.modules.backup_sites import GUIDE, NAME, SECRET, Backup, kms, rot, sites
from tests.modules.test_rewind import DESCRIBED, Versioned
from tests.support.collection.modules import account, execute, module
from tests.support.packages import program
from tests.support.replicas import version_ids
from tests.support.s3 import TAGS, must
from tests.support.waiting import eventually, until


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(recovery, "PATIENCE", 8)
    with sites(tmp_path, kms("A"), kms("B")) as both:
        yield both


def test_steps_without_another_site_say_what_is_missing(backup: Backup) -> None:
    for action in ("failover", "rebuild", "failback"):
        assert "minio_standby lacks" in backup.step(action)
    backup.manifest = {}
    for action in ("compare", "retrieve"):
        assert "replicates no bucket" in backup.step(action, path="/")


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
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME)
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
    backup.put("db/purged")
    for folder in list(cluster.directory.glob(f"*/{NAME}/db/purged")):
        shutil.rmtree(folder)
    good = backup.put("db/undone")
    assert re.search(
        "all that the rules select.*1 keys are left out.*/left-out.*only on a replica.*db/purged",
        backup.step("compare"),
    )
    table = copies_table(module(cluster, "cluster_info", gather=["replication"])["info"])
    assert re.search(f"{NAME}.*only some keys.*probe.*no replica", table)

    must(cluster.delete(1, f"/{NAME}/db/undone", versionId=backup.put("db/undone", b"bad")))
    assert f"on a replica: {NAME}/db/undone (here" in backup.step("retrieve", path=NAME)
    assert re.search(
        "Came back: 1 keys.*db/undone. have a newer .*were skipped",
        backup.step("retrieve", path=NAME, newer="skip"),
    )
    assert "End a prefix with a slash" in backup.step("retrieve", path=f"{NAME}/db")
    assert "db/undone (current" in backup.step("compare")
    assert "1 repairs were made" in backup.undo(f"{NAME}/db/undone")
    assert "all that the rules select" in backup.step("compare")
    assert backup.site.get(1, f"/{NAME}/db/undone").body == b"good"

    must(backup.site.put(1, f"/{NAME}/db/undone", b"during a failover"))
    assert "0 repairs were made" in backup.undo(NAME)
    assert "db/undone (current" in backup.step("compare")

    must(backup.site.delete(1, f"/{NAME}/db/undone", versionId=good))
    rule["enabled"] = False
    backup.configure()
    assert re.search(r"is paused.*db/undone \(missing", backup.step("compare"))


@pytest.mark.nightly
def test_damaged_copy_fails_comparison_and_resync_until_it_is_repaired(
    backup: Backup,
) -> None:
    backup.configure(object_lock=True)
    lock = {
        "x_amz_object_lock_mode": "COMPLIANCE",
        "x_amz_object_lock_retain_until_date": "2090-01-01T00:00:00Z",
    }
    backup.put("locked", body := os.urandom(1 << 20), **lock)
    must(backup.cluster.delete(1, f"/{NAME}/gone", versionId=(gone := backup.put("gone", body))))
    backup.put("sound", body)
    for key in ("locked", "gone"):
        rot(backup.site, key)
    assert re.search(f"cannot read 1 of 3 versions.*{NAME}/locked", backup.step("compare"))
    assert f"cannot read {NAME}/locked" in backup.resync()
    assert f"1 repairs would be made. {NAME}/locked" in backup.step("repair", True, damaged="/")
    assert "cannot read 1" in backup.step("compare")
    assert "minio_recovery_read is 'other'" in backup.step("compare", read="other")
    assert "no such key" in backup.step("compare", read=f"{NAME}/lock")
    assert f"1 repairs were made. {NAME}/locked" in backup.step("repair", damaged="/")
    assert f"has no copy: {NAME}/gone" in backup.result("compare")["msg"]
    must(backup.site.delete(1, f"/{NAME}/gone", versionId=gone))
    assert re.search("are complete.*2 read", backup.step("compare"))
    got = backup.site.get(1, f"/{NAME}/locked")
    assert (got.body, got.headers["x-amz-object-lock-mode"]) == (body, "COMPLIANCE")


@pytest.mark.nightly
def test_damaged_small_copy_is_repaired(backup: Backup) -> None:
    backup.configure()
    backup.put("small", body := os.urandom(3000))
    file = backup.site.drive(1) / NAME / "small/xl.meta"
    file.write_bytes(file.read_bytes().replace(body[:8], b"bit rot!"))
    assert "cannot read 1 of 1" in backup.step("compare")
    assert "1 repairs were made" in backup.step("repair", damaged=NAME)
    assert backup.site.get(1, f"/{NAME}/small").body == body
    must(backup.cluster.delete(1, f"/{NAME}/small"))
    versions = version_ids(backup.cluster, f"/{NAME}")
    until("the delete marker", lambda: version_ids(backup.site, f"/{NAME}") == versions)
    file.write_bytes(b"bit rot")
    assert "its metadata is damaged" in backup.step("compare")
    assert "2 repairs were made" in backup.step("repair", damaged=f"{NAME}/small")
    assert version_ids(backup.site, f"/{NAME}") == versions
    assert backup.site.get(1, f"/{NAME}/small", versionId=versions[1]).body == body


@pytest.mark.nightly
def test_failed_repair_says_what_it_has_repaired_and_that_both_copies_are_damaged(
    backup: Backup,
) -> None:
    backup.configure()
    for key in ("one", "both"):
        backup.put(key, os.urandom(1 << 20))
        rot(backup.site, key)
    rot(backup.cluster, "both")
    said = backup.step("repair", damaged="/")
    assert re.search(
        f"both .*copy is damaged, too.*upload the object again.*were made. {NAME}/one", said
    )


@pytest.mark.nightly
def test_comparison_names_expired_keys_and_folder_markers_that_would_come_back(
    backup: Backup,
) -> None:
    backup.configure()
    backup.put("old", x_minio_source_mtime="2020-01-01T00:00:00Z")
    must(backup.cluster.put(1, f"/{NAME}/dir/", b""))
    until("its copy", lambda: backup.site.get(1, f"/{NAME}/dir/").status == 200)
    must(backup.cluster.delete(1, f"/{NAME}/dir/"))
    backup.configure(lifecycle=[{"id": "old", "expire_days": 30}])
    until(
        "the expiry",
        lambda: (
            backup.cluster.get(1, f"/{NAME}/old").status == 404
            and len(version_ids(backup.cluster, f"/{NAME}")) == 2
        ),
        90,
    )
    said = backup.step("compare")
    assert f"without their lifecycle rule: {NAME}/old" in said
    assert f"folder markers are only on a replica, and would come back: {NAME}/dir/" in said


@pytest.mark.nightly
def test_damage_outside_the_sample_is_found_by_a_full_read(backup: Backup, monkeypatch) -> None:
    monkeypatch.setattr(reading.Sample, "offer", lambda *_arguments: None)
    backup.configure()
    backup.put("dir/key", body := os.urandom(1 << 20))
    rot(backup.cluster, "dir/key")
    assert "listed, not read" in backup.step("retrieve", path=NAME)
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME, read=f"{NAME}/dir/")
    assert backup.cluster.get(1, f"/{NAME}/dir/key").body == body
    rot(backup.site, "dir/key")
    assert "0 read" in backup.step("compare")
    assert "cannot read 1 of 1" in backup.step("compare", read=f"{NAME}/dir/")


@pytest.mark.nightly
def test_key_that_only_the_cluster_has_deleted_is_a_difference(backup: Backup) -> None:
    cluster, rules = backup.cluster, backup.bucket["replication"]
    backup.configure(
        replication=[], lifecycle=[{"id": "old", "prefix": "logs/", "expire_days": 30}]
    )
    for key in ("logs/early", "suspended"):
        must(cluster.put(1, f"/{NAME}/{key}", b"x"))
    must(cluster.delete(1, f"/{NAME}/logs/early"))
    backup.configure(versioning="suspended")
    must(cluster.delete(1, f"/{NAME}/suspended"))
    backup.configure(versioning="enabled", replication=rules)
    backup.put("undone")
    must(cluster.delete(1, f"/{NAME}/undone"))
    must(cluster.delete(1, f"/{NAME}/undone", versionId=backup.put("undone", b"bad")))
    assert f"on a replica: {NAME}/undone (here: deleted" in backup.step("retrieve", path=NAME)
    assert re.search(
        r"logs/early \(missing: delete marker.*suspended \(current.*undone \(current",
        backup.step("compare"),
    )
    assert backup.resync() == ""
    assert "2 repairs were made" in backup.undo("/")
    assert "are complete" in backup.step("compare")
    assert backup.site.list(1, f"/{NAME}").all("Key") == []


@pytest.mark.nightly
def test_tag_that_has_changed_during_a_pause_is_a_difference(backup: Backup) -> None:
    backup.configure()
    backup.put("key")
    for enabled in (False, True):
        backup.bucket["replication"][0]["enabled"] = enabled
        backup.configure()
        if not enabled:
            must(backup.cluster.set(1, f"/{NAME}/key", "tagging", TAGS % b"new"))
    assert "key (tags" in backup.step("compare")
    assert backup.resync() == ""
    assert "are complete" in backup.step("compare")


@pytest.mark.nightly
def test_excluded_prefix_fails_the_comparison_and_is_in_the_report(backup: Backup) -> None:
    backup.configure(versioning_excluded_prefixes=["wal/"])
    must(backup.cluster.put(1, f"/{NAME}/wal/1", b"x"))
    assert re.search(f"1 keys have no copy.*{NAME}/wal/1", backup.step("compare"))
    info = module(backup.cluster, "cluster_info", gather=["replication"])["info"]
    assert "wal/" in info["replication"]["unprotected"][NAME]
    backup.configure(versioning_excluded_prefixes=[])
    assert backup.resync() == ""
    assert "are complete" in backup.step("compare")


def test_two_buckets_with_one_backup_are_rejected(backup: Backup) -> None:
    backup.manifest["buckets"].append(backup.bucket | {"name": "other"})
    refused = execute("apply", account(backup.cluster) | {"manifest": backup.manifest}, False)
    assert f"as the bucket {NAME} does" in refused["msg"]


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
