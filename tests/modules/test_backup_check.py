# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What compare.yml calls complete is readable, and the repairs of resync.yml change what they list."""

from __future__ import annotations

import os
import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._operations import key_list
from ansible_collections.oracle1.minio.plugins.module_utils._operations.versions import (
    Bucket,
    Labels,
)
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import proof
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites as recovery
from tests.modules.backup_sites import KEPT, NAME, SAMPLE, SECRET, Backup, kms, rot, sites
from tests.support import ROOT
from tests.support.builds import patched, released
from tests.support.collection.modules import account, module
from tests.support.collection.playbooks import MASTER, play
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import until

ACCOUNT = {"name": "replicator", "policies": ["replicate"], "secret_key": SECRET}


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(recovery, "PATIENCE", 1)
    monkeypatch.setattr(key_list, "FOLDER", str(tmp_path / "lists"))
    with sites(tmp_path, kms("A"), kms("B")) as both:
        both.configure()
        yield both


def sample(folder: Path) -> dict:
    return yaml.safe_load((folder / "manifest.yml").read_text())["minio_configure_manifest"]


def lose_newest(backup: Backup, *keys: str) -> None:
    for key in keys:
        must(backup.cluster.put(1, f"/{NAME}/{key}", b"older"))
        newest = backup.put(key, b"newest")
        until("its status", lambda: b"PENDING" not in listing(backup))
        must(backup.cluster.delete(1, f"/{NAME}/{key}", versionId=newest))


def listing(backup: Backup) -> bytes:
    return backup.cluster.get(1, f"/{NAME}", versions="", metadata="true").body


def test_sample_backup_keeps_at_least_what_the_sample_cluster_keeps(tmp_path: Path) -> None:
    buckets = sample(ROOT / "inventories/prod/group_vars/all")["buckets"]
    (ours,) = (one["lifecycle"][0] for one in buckets if one.get("versioning"))
    with sites(tmp_path, {}, {}, setting=True) as backup:
        backup.configure()
        theirs = backup.site.get(1, f"/{NAME}", lifecycle="")
    assert int(theirs.one("NoncurrentDays")) >= ours["noncurrent_expire_days"]
    assert int(theirs.one("NewerNoncurrentVersions")) >= ours["noncurrent_expire_newer_versions"]


@pytest.mark.parametrize(
    ("ours", "theirs", "weaker"),
    [
        (("COMPLIANCE", 2090), ("GOVERNANCE", 2095), True),
        (("COMPLIANCE", 2090), ("COMPLIANCE", 2085), True),
        (("GOVERNANCE", 2090), ("COMPLIANCE", 2085), True),
        (("GOVERNANCE", 2090), ("COMPLIANCE", 2090), False),
        (("COMPLIANCE", 2090), ("COMPLIANCE", 2095), False),
        (("COMPLIANCE", 2020), ("GOVERNANCE", 2095), False),
    ],
)
def test_lock_of_a_copy_may_be_stricter_or_longer(ours, theirs, weaker) -> None:
    copy, own = (Labels("", f"{year}-01-01", False, False, mode) for mode, year in (theirs, ours))
    assert proof.is_weaker(copy, own) == weaker


@pytest.mark.nightly
def test_archived_version_is_named_and_not_counted_as_read(backup: Backup, monkeypatch) -> None:
    def archived(*_arguments):
        """Only a cloud provider has an archive class."""
        raise Rejected("Not valid for the object's storage class", "InvalidObjectState", 403)

    backup.put("key")
    monkeypatch.setattr(Bucket, "chunks", archived)
    assert re.search(f"have gaps.* 0 read.*archive class.*{NAME}/key", backup.step("compare"))
    assert backup.resync() == ""


def test_undo_changes_only_keys_that_were_typed_or_listed(backup: Backup, monkeypatch) -> None:
    monkeypatch.setattr(key_list, "SHOWN", 2)
    lose_newest(backup, "drafts/1", "drafts/2", "typed")
    assert "minio_resync_undone=PATH" in backup.step("compare", keep="primary")
    file = re.search(r"All 3 are listed in (\S+txt)", backup.step("compare"))[1]
    assert f"{NAME}/typed (current" in Path(file).read_text()
    assert "1 repairs were made" in backup.step("repair", undone=f"{NAME}/typed")
    until("the copy", lambda: backup.site.get(1, f"/{NAME}/typed").body == b"older")

    planned, asked = (backup.step("repair", check, undone="/") for check in (True, False))
    code = re.search(r"minio_resync_confirm=(\S+)", planned)[1]
    assert re.search(f"Nothing was changed.*drafts/1.*drafts/2.*{code}", asked)
    lose_newest(backup, "ledger.db")
    assert "does not name this list" in backup.step("repair", undone="/", confirm=code)
    assert "0 repairs were made" in backup.step("repair", damaged="/")
    said = backup.step("repair", undone=f"{NAME}/drafts/", confirm=code)
    assert re.search("2 repairs were made.*drafts/1.*drafts/2", said)
    until("the copy", lambda: backup.site.get(1, f"/{NAME}/drafts/2").body == b"older")
    assert backup.site.get(1, f"/{NAME}/ledger.db").body == b"newest"

    assert "needs a path" in backup.step("repair", confirm=code)
    assert "minio_resync_damaged is 'other'" in backup.step("repair", damaged="other")
    assert "End a prefix with a slash" in backup.step("repair", undone=f"{NAME}/drafts")
    rules = backup.bucket["replication"]
    backup.configure(replication=[], replication_authoritative=True)
    backup.bucket["replication"] = rules
    assert "must not change that replica" in backup.step("repair", damaged="/")


@pytest.mark.nightly
@pytest.mark.parametrize("key", [{"MINIO_KMS_SECRET_KEY": f"B:{'C' * 42}A="}, kms("C"), {}])
@pytest.mark.parametrize("kind", ["AES256", "aws:kms"])
def test_backup_with_another_key_is_not_complete(backup: Backup, key: dict, kind: str) -> None:
    if kind == "aws:kms":
        backup.cluster.kill(1)
        backup.cluster.environment |= {"MINIO_KMS_REPLICATE_KEYID": "off"}
        backup.cluster.start(1)
    for name, body in (("empty", b""), ("full", b"good")):
        backup.put(name, body, x_amz_server_side_encryption=kind)
    assert "are complete: 2 versions compared, 2 read" in backup.step("compare")
    backup.site.kill(1)
    backup.site.environment |= {"MINIO_KMS_SECRET_KEY": None, **key}
    backup.site.start(1)
    module(backup.site, "apply", manifest=sample(SAMPLE) | {"users": [ACCOUNT]})
    said = backup.step("compare")
    assert "former encryption key" in said and "minio_resync_damaged" not in said
    assert kind == "AES256" or f"were tried: {NAME}/full" in said
    assert "former encryption key" in backup.step("repair", damaged="/")


@pytest.mark.nightly
def test_refused_download_is_no_read(backup: Backup) -> None:
    for key in ("open", "secret"):
        backup.put(key)
    manifest = sample(SAMPLE) | {"users": [ACCOUNT]}
    manifest["policies"][0]["policy"]["Statement"].append(
        {"Effect": "Deny", "Action": ["s3:Get*"], "Resource": [f"arn:aws:s3:::{NAME}/secret"]}
    )
    module(backup.site, "apply", manifest=manifest)
    assert re.search("cannot read 1 of 2.*secret.*Check the policy", backup.step("compare"))
    # The listing, too, asks the policy for each key.
    bucket = Bucket(Client(Connection([backup.site.url(1)], "replicator", SECRET)), NAME)
    assert [bool(history[0].labels) for history in bucket.histories("", True)] == [True, False]


@pytest.mark.nightly
def test_version_that_only_the_cluster_keeps_is_named(backup: Backup) -> None:
    ids = [
        backup.put("key", x_minio_source_mtime=f"{year}-01-01T00:00:00Z") for year in (2020, 2021)
    ]
    until("its status", lambda: b"PENDING" not in listing(backup))
    backup.configure(lifecycle=[KEPT])
    shorter = {"name": NAME, "lifecycle": [{"id": "old-versions", "noncurrent_expire_days": 90}]}
    module(backup.site, "apply", manifest={"buckets": [shorter]})
    # As that rule does, 90 days after the next version has arrived.
    must(backup.site.delete(1, f"/{NAME}/key", versionId=ids[0]))
    assert re.search(
        f"have gaps.*expired on a replica: {NAME}/key .version {ids[0]}", backup.step("compare")
    )

    module(backup.site, "apply", manifest={"buckets": [{"name": NAME, "lifecycle": [KEPT]}]})
    assert "key (missing" in backup.step("compare")
    assert backup.resync() == ""
    assert version_ids(backup.site, f"/{NAME}") == ids[::-1]
    assert "are complete" in backup.step("compare")


def run_site_on(backup: Backup, executable: str) -> None:
    backup.site.kill(1)
    backup.site.executable = executable
    backup.site.start(1)


@pytest.mark.nightly
def test_sse_c_is_read_and_each_remedy_for_it_works(backup: Backup, tmp_path: Path) -> None:
    backup.cluster.kill(1)
    # SSE-C needs TLS.
    with Nodes(
        backup.cluster.directory, 1, 3, environment=kms("A"), certs=self_signed(tmp_path / "certs")
    ) as secure:
        sealed = {"SSECustomerAlgorithm": "AES256", "SSECustomerKey": "k" * 32}
        s3 = secure.endpoint().boto3()
        ids = [
            s3.put_object(Bucket=NAME, Key=key, Body=os.urandom(size), **sealed)["VersionId"]
            for key, size in (("empty", 0), ("large", 3 << 20))
        ]
        until("the copies", lambda: version_ids(backup.site, f"/{NAME}") == ids)
    backup.cluster.start(1)
    run_site_on(backup, released("1.5.0"))
    assert re.search("cannot read 2 of 2.*Update that site", backup.step("compare"))
    run_site_on(backup, patched())
    assert "are complete: 2 versions compared, 2 read" in backup.step("compare")

    rot(backup.site, "large")
    for said in (backup.step("compare"), backup.step("repair", damaged="/")):
        assert re.search(f"{NAME}/large.*Delete that version", said)
    must(backup.site.delete(1, f"/{NAME}/large", versionId=ids[1]))
    assert backup.resync() == ""
    assert "are complete: 2 versions compared, 2 read" in backup.step("compare")


@pytest.mark.nightly
def test_weaker_lock_mode_fails_until_its_remedy(backup: Backup) -> None:
    run_site_on(backup, released("1.5.0"))
    backup.lose_cluster()  # A bucket gets object lock only when it is created.
    backup.configure(object_lock=True)
    backup.put(
        "key",
        x_amz_object_lock_mode="GOVERNANCE",
        x_amz_object_lock_retain_until_date="2095-01-01T00:00:00Z",
    )
    stricter = {"Mode": "COMPLIANCE", "RetainUntilDate": "2090-01-01T00:00:00Z"}
    backup.cluster.s3().put_object_retention(
        Bucket=NAME, Key="key", Retention=stricter, BypassGovernanceRetention=True
    )
    until("its status", lambda: b"COMPLETED" in listing(backup))
    assert re.search(r"key \(locks: COMPLIANCE.*GOVERNANCE.*update", backup.step("compare"))
    run_site_on(backup, patched())
    assert backup.resync() == ""
    assert "are complete" in backup.step("compare")


@pytest.mark.nightly
def test_repair_by_the_tasks_starts_no_full_resync(backup: Backup, tmp_path: Path) -> None:
    backup.put("key", body := os.urandom(1 << 20))
    rot(backup.site, "key")
    tasks = {"name": "oracle1.minio.minio_operations", "tasks_from": "resync"}
    output = play(
        tmp_path,
        [{"ansible.builtin.include_role": tasks}],
        None,
        environment={},
        **{f"minio_api_{name}": value for name, value in account(backup.cluster).items()},
        minio_master_secret=MASTER,
        minio_tls_source="none",
        minio_configure_manifest=backup.manifest,
        minio_resync_damaged=f"{NAME}/key",
    )
    assert "1 repairs were made" in output
    assert backup.site.get(1, f"/{NAME}/key").body == body
    status = module(backup.cluster, "replication_resync", action="status")["replication_resync"]
    assert [target["state"] for target in status["targets"]] == ["none"]
