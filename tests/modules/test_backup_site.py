# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The setting minio_backup_site, and what compare.yml and rebuild.yml make of such a site."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites as recovery
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.replication import (
    BACKUP,
)
from tests.modules.backup_sites import NAME, SECRET, Backup, sites
from tests.support.collection.modules import account, execute, module
from tests.support.replicas import version_ids
from tests.support.s3 import LEGAL_HOLD, VERSIONING, must
from tests.support.waiting import eventually

nightly = pytest.mark.nightly
REPLICATOR = ("replicator", SECRET)


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(recovery, "PATIENCE", 8)
    with sites(tmp_path, {}, {}, setting=True) as both:
        yield both


def replicating(backup: Backup) -> list[str]:
    info = module(backup.cluster, "cluster_info", gather=["replication"])["info"]
    return info["replication"]["replicated"]


def applied(backup: Backup, check: bool = False, **more) -> dict:
    given = {"manifest": backup.manifest, **backup.setting, **more}
    return execute("apply", account(backup.cluster) | given, check)


def test_every_versioned_bucket_goes_there_until_it_opts_out(backup: Backup) -> None:
    backup.manifest["buckets"] += [{"name": "locked", "object_lock": True}, {"name": "plain"}]
    assert backup.result("claim", True)["changed"] and applied(backup, True)["changed"]
    assert backup.site.get(1, "/").all("Name") == ["oracle1-sources"]
    backup.configure(replication=[])
    assert replicating(backup) == ["locked", NAME]
    backup.put("key")

    later = backup.cluster.bucket(True)
    must(backup.cluster.put(1, f"{later}/older-than-the-rule", b"x"))
    assert f"{later[1:]} has no rule" in backup.result("compare")["msg"]
    assert applied(backup, True)["counts"]["updated"] == 1
    backup.configure()
    assert eventually(lambda: backup.site.get(1, f"{later}/older-than-the-rule").body == b"x", 90)
    assert not backup.result("claim")["changed"] and not applied(backup)["changed"]

    backup.setting["backup_site"]["exclude"] = [NAME, later[1:]]
    backup.configure(versioning="suspended")
    assert replicating(backup) == ["locked"]
    module(backup.cluster, "apply", manifest=backup.manifest)
    assert replicating(backup) == ["locked"]
    module(backup.cluster, "apply", manifest=backup.manifest, backup_site={})
    assert replicating(backup) == []
    assert backup.site.get(1, f"/{NAME}/key").body == b"good"


def test_account_that_creates_a_bucket_cannot_weaken_it(backup: Backup) -> None:
    backup.configure()
    version, bucket = backup.put("key"), f"/{NAME}"
    rules = must(backup.site.get(1, bucket, lifecycle="")).body
    assert b"<NoncurrentDays>90<" in rules
    lock, force = {"x-amz-bucket-object-lock-enabled": "true"}, {"x-minio-force-create": "true"}
    for method, path, query, headers, body in (
        ("PUT", bucket, {"versioning": ""}, {}, VERSIONING % b"Suspended"),
        ("PUT", bucket, {"lifecycle": ""}, {}, rules.replace(b">90<", b">1<")),
        ("DELETE", bucket, {"lifecycle": ""}, {}, b""),
        ("DELETE", bucket, {}, {"x-minio-force-delete": "true"}, b""),
        ("DELETE", f"{bucket}/key", {"versionId": version}, {}, b""),
        ("PUT", "/oracle1-sources", {}, lock | force, b""),
    ):
        sent = backup.site.request(1, method, path, query, headers, body, keys=REPLICATOR)
        assert sent.status == 403, (method, path, query)
    backup.site.request(1, "PUT", bucket, {}, force, keys=REPLICATOR)
    assert b"Enabled" in backup.site.get(1, bucket, **{"object-lock": ""}).body
    assert b"Enabled" in backup.site.get(1, bucket, versioning="").body
    assert version_ids(backup.site, bucket) == [version]


@nightly
def test_written_rule_of_2_0_0_stays_beside_the_setting_and_can_go(tmp_path: Path) -> None:
    with sites(tmp_path, {}, {}) as backup:
        backup.configure()
        backup.put("before")
        backup.setting["backup_site"] = {"endpoint": backup.site.url(1), "secret_key": SECRET}
        assert not backup.configure()["changed"]
        backup.configure(replication=[])
        backup.put("after")
        assert not backup.configure()["changed"]
        backup.lose_cluster()
        backup.configure()
        assert "Came back: 2 keys" in backup.step("retrieve", path="/")


@nightly
def test_slips_in_the_setting_change_nothing(backup: Backup) -> None:
    right = backup.setting["backup_site"]
    for wrong, words in (
        ({"endpoint": "backup1:9000"}, "minio_backup_site.endpoint is 'backup1:9000'"),
        ({"endpoint": "https://a:hidden@backup1"}, "has a password"),
        ({"secret_key": ""}, "has no secret_key"),
        ({"ca": "/etc/ca.crt"}, "is no certificate"),
    ):
        for result in (
            backup.result("claim", backup_site=right | wrong),
            applied(backup, backup_site=right | wrong),
        ):
            assert words in result["msg"] and "hidden" not in result["msg"]
    unknown = right | {"exclude": ["oracle1-backup"]}
    assert "names oracle1-backup, which is no" in backup.step("claim", backup_site=unknown)
    assert backup.result("claim", True, backup_site=unknown, takeover="oracle1")["changed"]
    backup.site.mc(1, "admin", "policy", "detach", "s3", "replicate", "--user=replicator")
    policy = {"Effect": "Allow", "Action": ["s3:Get*", "s3:List*", "s3:PutObject"]}
    older = {"name": "older", "policy": {"Statement": [policy | {"Resource": ["arn:aws:s3:::*"]}]}}
    users = [{"name": "replicator", "policies": ["older"]}]
    module(backup.site, "apply", manifest={"policies": [older], "users": users})
    assert "Add s3:CreateBucket" in backup.result("claim")["msg"]
    for action in ("claim", "compare"):
        refused = backup.result(action, True, backup_site=right | {"secret_key": "a-wrong-key"})
        assert "Correct minio_backup_site.secret_key" in refused["msg"]
    backup.site.kill(1)
    assert "minio_backup_site cannot be used" in backup.result("claim")["msg"]
    assert backup.cluster.list(1, f"/{NAME}").status == 404


@nightly
def test_objects_of_a_removed_bucket_do_not_come_into_its_successor(backup: Backup) -> None:
    backup.configure()
    backup.put("private")
    backup.manifest["buckets"] = [{"name": NAME, "state": "absent", "force": True}]
    backup.configure()
    assert "If it was removed" in backup.step("retrieve", path=NAME)
    backup.manifest["buckets"] = [backup.bucket]
    assert f"{NAME} does not exist: run configure.yml" in backup.result("compare")["msg"]
    backup.configure(access="public-objects")
    assert "stay erased" in backup.step("retrieve", path="/")
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME)


@nightly
def test_review_accepts_the_rule_unless_it_leads_elsewhere(backup: Backup) -> None:
    review = {"answer": "start", "alias": "s3", "encryption": "", "own": {}}
    review["root_password"] = account(backup.cluster)["secret_key"]
    backup.configure()
    assert not applied(backup, review=review).get("failed")
    target = account(backup.site) | {"bucket": backup.site.bucket(True)[1:]}
    module(backup.cluster, "bucket", name=NAME, replication=[{"id": BACKUP, "target": target}])
    assert target["bucket"] in str(applied(backup, review=review)["leftovers"])
    assert not applied(backup, review=review).get("failed")


@nightly
def test_dead_site_stops_no_run_that_adds_no_bucket(backup: Backup) -> None:
    backup.configure()
    backup.site.kill(1)
    assert backup.configure(tags={"a": "b"})["changed"]


@pytest.mark.parametrize(
    "obstacle", ["quota", *(pytest.param(one, marks=nightly) for one in ("lock", "deny"))]
)
def test_obstacle_fails_the_comparison_and_stops_only_its_own_bucket(backup, obstacle) -> None:
    backup.manifest["buckets"] += [
        {"name": name, "versioning": "enabled"} for name in ("aaa", "zzz")
    ]
    backup.configure()
    for name in ("aaa", "zzz"):
        must(backup.cluster.put(1, f"/{name}/key", b"x"))
    backup.put("key", bytes(2 << 20))
    assert "A restore would fail" not in backup.step("compare")
    deny = {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject"}
    deny |= {"Resource": f"arn:aws:s3:::{NAME}/k*"}
    deny |= {"Condition": {"StringNotEquals": {"aws:username": ["app"]}}}
    settings, words = {
        "quota": ({"quota": "1MiB"}, "exceeds the"),
        "lock": ({}, "would lose their locks"),
        "deny": ({"policy": {"Statement": [deny]}}, "forbids s3:PutObject"),
    }[obstacle]
    backup.configure(**settings)
    if obstacle == "lock":
        must(backup.site.set(1, f"/{NAME}/key", "legal-hold", LEGAL_HOLD))
    assert re.search(f"A restore would fail: .*{words}", backup.result("compare")["msg"])

    backup.lose_cluster()
    backup.configure()
    said = backup.result("retrieve", path="/")["msg"]
    assert re.search(f"Came back: 2 keys.*Nothing of {NAME} comes back.*{words}", said)
    if obstacle == "lock":
        must(
            backup.site.set(1, f"/{NAME}/key", "legal-hold", LEGAL_HOLD.replace(b">ON<", b">OFF<"))
        )
    deny["Condition"]["StringNotEquals"]["aws:username"].append(
        account(backup.cluster)["access_key"]
    )
    backup.configure(**settings | {"quota": "3MiB"})
    assert "Came back: 1 keys" in backup.step("retrieve", path="/")
    assert "A restore would fail" not in backup.step("compare")


@nightly
@pytest.mark.parametrize("fault", ["object lock", "no way back"])
def test_rebuild_from_a_site_that_cannot_replicate_back_leaves_nothing(
    tmp_path: Path, fault
) -> None:
    with sites(tmp_path, {}, {}) as backup:
        expiry = [{"id": "old", "noncurrent_expire_days": 90}]
        backup.configure(lifecycle=expiry, object_lock=fault != "object lock")
        backup.put("key")
        backup.lose_cluster()
        standby = account(backup.site)
        if fault == "object lock":
            for action in ("locate", "rebuild"):
                assert "run recover.yml" in backup.step(action, standby=standby)
            assert backup.cluster.list(1, f"/{NAME}").status == 404
        else:
            standby["primary_endpoint"] = backup.cluster.url(1).replace("http:", "https:")
            assert backup.result("rebuild", standby=standby)["failed"]
        assert "oracle1-failback" not in json.dumps(module(backup.cluster, "manifest_info"))
        backup.configure()
        assert "Came back: 1 keys" in backup.step("retrieve", path="/")
