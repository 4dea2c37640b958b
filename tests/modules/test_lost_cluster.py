# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""recover.yml for a lost cluster and a drill, with a webhook, a tier and an unlisted account.

Loopback has no systemd, so the test leaves out the plays for hosts, and restarts the server where a playbook would.
The scenario `sites` runs the whole command.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import yaml

from tests.modules.backup_sites import NAME, Backup
from tests.modules.test_claim import alone
from tests.modules.test_emergencies import typed
from tests.support import ROOT
from tests.support.collection.modules import account, execute, module
from tests.support.emergencies import commands
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly
IMPORT = "ansible.builtin.import_playbook"
UNLISTED = ("unlisted", "a-secret-outside-the-manifest")


@dataclass
class Saved:
    backup: Backup
    receiver: Receiver
    restore: dict
    version: str

    def run(self, nodes: Nodes, words: list[str], **variables: object) -> str:
        known = {
            "minio_cluster_name": "oracle1",
            "minio_configure_manifest": self.backup.manifest,
            "minio_backup_site": self.backup.setting.get("backup_site", {}),
            "minio_backup_restore_key": self.restore["key"],
            "minio_release_cache_dir": str(nodes.directory),
        }
        return " ".join(typed(nodes, words, **known | variables).split())

    def recover(
        self, nodes: Nodes, plays: int | None = None, *more: str, **variables: object
    ) -> str:
        """Run the guide's command, or only its first plays, as if it were interrupted."""
        (words,) = commands("The cluster is lost")
        whole = yaml.safe_load((ROOT / words[1]).read_text())
        own = [
            {**one, IMPORT: str(ROOT / "playbooks/configure.yml")} if IMPORT in one else one
            for one in whole
            if one.get(IMPORT, "configure.yml") == "configure.yml"
        ]
        (book := nodes.directory / "recover.yml").write_text(json.dumps(own[:plays]))
        return self.run(nodes, [words[0], str(book), *words[2:], *more], **variables)

    def with_target(self, nodes: Nodes) -> Nodes:
        module(nodes, "apply", manifest={"config": self.backup.manifest["config"]})
        nodes.restart()
        return nodes


def archived(nodes: Nodes, folder: Path, backup: Backup) -> dict:
    """Run the program of backup.yml. Return the options of the module restore."""
    request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=backup -keyout key -out crt"
    if not (folder / "key").exists():
        subprocess.run(request.split(), cwd=folder, check=True, capture_output=True)
    login = {"access_key": "saves", "secret_key": "the-backups-secret"}
    module(
        nodes, "user", name="saves", user_secret_key=login["secret_key"], policies=["consoleAdmin"]
    )
    settings = {"name": "cluster", "cluster": "oracle1", "keep": 1, "keep_days": 1, **login}
    settings |= {
        "directory": str(folder),
        "recipient": f"{folder}/crt",
        "endpoints": [nodes.url(1)],
        "site": backup.setting and {**backup.setting["backup_site"], "access_key": "replicator"},
    }
    subprocess.run(
        [sys.executable, ROOT / "roles/minio_backup/files/backup.py", "-"],
        input=json.dumps(settings).encode(),
        env={**os.environ, "PYTHONPATH": str(ROOT / "plugins/module_utils/_api")},
        check=True,
    )
    archive = max(folder.glob("cluster-*.tar.cms"))
    return {"archive": str(archive), "key": (folder / "key").read_text(), "cluster": "oracle1"}


@pytest.fixture
def saved(tmp_path: Path, request) -> Iterator[Saved]:
    """With the parameter False, the bucket has a written rule, and the backup stays in a file."""
    with alone(tmp_path / "a") as cluster, alone(tmp_path / "b", MINIO_KEEP_VERSIONS="on") as site:
        backup, receiver = Backup(cluster, site, getattr(request, "param", True)), Receiver()
        must(site.request(1, "PUT", "/cold"))
        tier = {"name": "COLD", "type": "minio", "bucket": "cold", "prefix": "real"}
        hook = {"endpoint": receiver.url, "queue_dir": ""}
        backup.manifest["tiers"] = [tier | account(site)]
        backup.manifest["config"] = [{"name": "notify_webhook:app", "settings": hook}]
        backup.result("claim")
        backup.configure()
        cluster.restart()
        rule = {"id": "new", "arn": "arn:minio:sqs::app:webhook", "events": ["s3:ObjectCreated:*"]}
        cold = {"id": "cold", "prefix": "old/", "transition_days": 0, "transition_tier": "COLD"}
        backup.configure(notification=[rule], lifecycle=[cold])
        must(site.put(1, "/cold/real/left-by-the-cluster", b"x"))
        user = {"name": UNLISTED[0], "secret_key": UNLISTED[1], "policies": ["readonly"]}
        module(cluster, "apply", manifest={"users": [user]})
        yield Saved(backup, receiver, archived(cluster, tmp_path, backup), backup.put("report.pdf"))


def is_back(saved: Saved, new: Nodes) -> bool:
    got = must(new.request(1, "GET", f"/{NAME}/report.pdf", keys=UNLISTED))
    must(new.put(1, f"/{NAME}/later", b"x"))
    return (got.version, got.body) == (saved.version, b"good") and eventually(
        lambda: (
            f"/{NAME}/later" in saved.receiver.objects()
            and saved.backup.site.get(1, f"/{NAME}/later").status == 200
        )
    )


def test_lost_cluster_comes_back_after_an_interruption_at_each_step(saved: Saved, tmp_path) -> None:
    backup = saved.backup
    removed = backup.cluster.bucket(True)
    backup.configure()
    must(backup.cluster.request(1, "DELETE", removed))
    time.sleep(1)
    archived(backup.cluster, tmp_path, backup)
    assert f"still on the backup site: {removed[1:]}. The newest backup" in backup.step("compare")
    time.sleep(1)  # A backup has the time in seconds.
    latest = backup.cluster.bucket(True)
    backup.configure()
    must(backup.cluster.put(1, f"{latest}/key", b"x"))
    until("its copy", lambda: backup.site.get(1, f"{latest}/key").status == 200)
    backup.cluster.kill(1)
    with alone(tmp_path / "new") as new:
        said = saved.recover(saved.with_target(new), 1)
        assert "2 users and 1 buckets" in said and f"stay on the site: {removed[1:]}." in said
        assert new.get(1, "/").all("Name") == []
        saved.recover(new, 2)
        must(new.put(1, f"/{NAME}/from-an-early-client", b"x"))
        module(new, "user", name="saves", state="absent")  # As a review may ask.
        saved.recover(new, 3)
        said = saved.recover(new)
        assert "An earlier run has restored" in said and "Came back: 2 keys" in said
        assert is_back(saved, new) and new.get(1, f"{latest}/key").body == b"x"
        assert "saves" not in str(module(new, "manifest_info")["manifest"]["users"])


def test_backup_of_a_hasty_installation_is_not_taken_for_the_lost_one(
    saved: Saved, tmp_path
) -> None:
    saved.backup.lose_cluster()
    new = saved.with_target(saved.backup.cluster)
    saved.run(
        new,
        "ansible-playbook playbooks/configure.yml -i inventories/prod -e minio_takeover_confirm=oracle1".split(),
    )
    assert "has no backup of the settings" in saved.backup.result("compare")["msg"]
    archived(new, tmp_path, saved.backup)
    saved.recover(new)
    assert is_back(saved, new)


@pytest.mark.parametrize("saved", [False], indirect=True)
def test_written_rules_and_a_file_bring_the_cluster_back(saved: Saved, tmp_path: Path) -> None:
    saved.backup.cluster.kill(1)
    with alone(tmp_path / "new") as new:
        (tier,) = saved.backup.manifest["tiers"]
        module(new, "apply", manifest={"tiers": [tier | {"force": True}]})
        assert module(new, "restore", **saved.restore)["restore"]["restart_needed"]
        # As after a run that was interrupted before its restart.
        assert module(new, "restore", **saved.restore, overwrite=True)["restore"]["restart_needed"]
        new.restart()
        saved.recover(new, minio_backup_restore_archive=saved.restore["archive"])
        assert is_back(saved, new)
        refused = execute("restore", account(new) | saved.restore, False)
        assert "minio_backup_restore_overwrite=true" in refused["msg"]


def test_slips_are_refused_before_the_installation(saved: Saved, tmp_path: Path) -> None:
    backup = saved.backup
    right = {
        "takeover": "oracle1",
        "archive_key": saved.restore["key"],
        "archive_dir": str(tmp_path),
    }
    assert "is not new" in backup.step("survey", **right)
    right["endpoint"] = [f"http://127.0.0.1:{free_port()}"]
    assert "still runs" in backup.step("survey", **right)
    backup.cluster.kill(1)
    other = subprocess.check_output("openssl genpkey -algorithm ed25519".split(), text=True)
    for wrong, words in (
        ({}, "has 2 users"),
        ({"takeover": ""}, "-e minio_takeover_confirm=oracle1"),
        ({"cluster": "other", "takeover": "other"}, "no backup of a former cluster other"),
        ({"time": "2020-01-01T00:00Z"}, "from before 2020"),
        ({"archive_key": other}, "needs the cluster's vault"),
        ({"archive": "nowhere.tar.cms"}, "there is no file"),
        ({"backup_site": {}}, "minio_backup_site is not set"),
    ):
        assert words in backup.step("survey", **right | wrong)


def test_what_has_not_come_back_fails_the_run_at_its_end(saved: Saved, tmp_path: Path) -> None:
    backup = saved.backup
    backup.put("large", bytes(2 << 20))
    backup.cluster.kill(1)
    backup.bucket["quota"] = "1MiB"
    backup.manifest["buckets"].append({"name": "cache"})
    with alone(tmp_path / "new") as new:
        with pytest.raises(AssertionError, match="(?s)no replica: cache.*exceeds"):
            saved.recover(saved.with_target(new))
        backup.bucket["quota"] = "3MiB"
        saved.recover(new)
        assert is_back(saved, new)


def test_backup_is_restored_again_only_after_problems(saved: Saved, tmp_path) -> None:
    right = {
        "takeover": "oracle1",
        "archive_key": saved.restore["key"],
        "archive_dir": str(tmp_path),
    }
    saved.backup.lose_cluster()

    def step(action: str, **more) -> dict:
        return saved.backup.result(action, **right, **more)["standby"]

    assert step("settings")["archive"]
    assert "did not come back: users x" in step("loaded", problems=["users x: failed"])["failure"]
    assert step("settings")["archive"]
    assert not step("loaded", problems=[f"bucket {NAME} replication: an old key"])["failure"]
    assert not step("settings")["archive"]
    assert not step("settings", archive=saved.restore["archive"])["archive"]
    time.sleep(1)
    other = archived(saved.backup.cluster, tmp_path, saved.backup)["archive"]
    assert "For another backup" in saved.backup.step("settings", **right, archive=other)


def test_drill_sends_nothing_to_the_real_systems(saved: Saved, tmp_path: Path) -> None:
    compare = "ansible-playbook playbooks/compare.yml -i inventories/prod".split()
    with pytest.raises(AssertionError, match="is no test cluster"):
        saved.recover(saved.backup.cluster, minio_drill=True)
    before = [version_ids(saved.backup.site, f"/{name}") for name in (NAME, "oracle1-sources")]
    with alone(tmp_path / "drill", MINIO_DRILL="on") as drill:
        saved.recover(drill, minio_drill=True)
        assert "has 1 keys as the backup serves them" in saved.run(drill, compare, minio_drill=True)
        exported = module(drill, "manifest_info")["manifest"]
    assert [tier["prefix"] for tier in exported["tiers"]] == ["real/oracle1-drill"]
    assert "webhook" not in str(exported) and "replicator" not in str(exported)
    assert before == [
        version_ids(saved.backup.site, f"/{name}") for name in (NAME, "oracle1-sources")
    ]
    saved.backup.put("the-real-rule-still-works")


def test_backup_site_gets_the_bucket_for_records(tmp_path: Path) -> None:
    configure = "ansible-playbook playbooks/configure.yml -i inventories/prod".split()
    with alone(tmp_path) as site:
        typed(site, configure, minio_server_settings={"MINIO_KEEP_VERSIONS": "on"})
        assert site.list(1, "/oracle1-sources").status == 200
