# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands for a lost cluster and a drill, with a webhook, a tier and an unlisted account.

Loopback has no systemd, so the test restarts the server where a playbook would.
The scenario `sites` runs the whole commands.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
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
from tests.support.emergencies import commands, lines, section
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually
from tests.support.webhook import Receiver

pytestmark = pytest.mark.nightly
UNLISTED = ("unlisted", "a-secret-outside-the-manifest")


@dataclass
class Saved:
    backup: Backup
    receiver: Receiver
    restore: dict
    version: str

    def run(self, nodes: Nodes, words: list[str], **variables: object) -> str:
        return typed(nodes, words, minio_configure_manifest=self.backup.manifest, **variables)


def archived(nodes: Nodes, folder: Path) -> dict:
    """Run the program of backup.yml. Return the options of the module restore."""
    request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=backup -keyout key -out crt"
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
    }
    subprocess.run(
        [sys.executable, ROOT / "roles/minio_backup/files/backup.py", "-"],
        input=json.dumps(settings).encode(),
        env={**os.environ, "PYTHONPATH": str(ROOT / "plugins/module_utils/_api")},
        check=True,
    )
    (archive,) = folder.glob("*.tar.cms")
    return {"archive": str(archive), "key": (folder / "key").read_text(), "cluster": "oracle1"}


@pytest.fixture
def saved(tmp_path: Path) -> Iterator[Saved]:
    with alone(tmp_path / "a") as cluster, alone(tmp_path / "b") as site:
        backup, receiver = Backup(cluster, site), Receiver()
        must(site.request(1, "PUT", "/cold"))
        tier = {"name": "COLD", "type": "minio", "bucket": "cold", "prefix": "real"}
        hook = {"endpoint": receiver.url, "queue_dir": ""}
        backup.manifest["tiers"] = [tier | account(site)]
        backup.manifest["config"] = [{"name": "notify_webhook:app", "settings": hook}]
        execute("standby", account(cluster) | claim(backup), False)
        backup.configure()
        cluster.restart()
        rule = {"id": "new", "arn": "arn:minio:sqs::app:webhook", "events": ["s3:ObjectCreated:*"]}
        cold = {"id": "cold", "prefix": "old/", "transition_days": 0, "transition_tier": "COLD"}
        backup.configure(notification=[rule], lifecycle=[cold])
        must(site.put(1, "/cold/real/left-by-the-cluster", b"x"))
        user = {"name": UNLISTED[0], "secret_key": UNLISTED[1], "policies": ["readonly"]}
        module(cluster, "apply", manifest={"users": [user]})
        yield Saved(backup, receiver, archived(cluster, tmp_path), backup.put("report.pdf"))


def claim(backup: Backup) -> dict:
    return {"action": "claim", "cluster": "oracle1", "manifest": json.dumps(backup.manifest)}


def printed() -> tuple[list[str], list[str]]:
    """Return the last two commands. Of site.yml, only the manifest needs no hosts."""
    deploy, restore, site, retrieve = commands("The cluster is lost")
    assert (deploy[1], restore[1]) == ("playbooks/deploy.yml", "playbooks/restore.yml")
    return [word.replace("site.yml", "configure.yml") for word in site], retrieve


def test_lost_cluster_comes_back_from_both_backups(saved: Saved, tmp_path: Path) -> None:
    saved.backup.cluster.kill(1)
    with alone(tmp_path / "new") as new:
        (tier,) = saved.backup.manifest["tiers"]
        module(new, "apply", manifest={"tiers": [tier | {"force": True}]})
        assert module(new, "restore", **saved.restore)["restore"]["restart_needed"]
        again = saved.restore | {"overwrite": True}
        # As after a run that was interrupted before its restart.
        assert module(new, "restore", **again)["restore"]["restart_needed"]
        new.restart()
        restored = module(new, "restore", **again)["restore"]
        assert (restored["problems"], restored["restart_needed"]) == ([], False)
        for words in printed():
            saved.run(new, words)
        assert must(new.request(1, "GET", f"/{NAME}/report.pdf", keys=UNLISTED)).body == b"good"
        must(new.put(1, f"/{NAME}/later", b"x"))
        assert eventually(lambda: f"/{NAME}/later" in saved.receiver.objects())
        assert eventually(lambda: saved.backup.site.get(1, f"/{NAME}/later").status == 200)
        refused = execute("restore", account(new) | saved.restore, False)
        assert "minio_backup_restore_overwrite=true" in refused["msg"]


def test_lost_cluster_with_a_tier_comes_back_from_its_manifest(
    saved: Saved, tmp_path: Path
) -> None:
    saved.backup.cluster.kill(1)
    with alone(tmp_path / "new") as new:
        module(new, "apply", manifest={"config": saved.backup.manifest["config"]})
        new.restart()
        for words in printed():
            saved.run(new, words)
        assert must(new.get(1, f"/{NAME}/report.pdf", versionId=saved.version)).body == b"good"


def test_drill_sends_nothing_to_the_real_systems(saved: Saved, tmp_path: Path) -> None:
    listed = lines(section("Practise on a test cluster", "backup").replace("\n       ", "\n    "))
    configure, retrieve, compare = (
        line.replace("inventories/drill", "inventories/prod").split() for line in listed[-3:]
    )
    # restore.yml ends with checks of the hosts.
    plays = yaml.safe_load((ROOT / "playbooks/restore.yml").read_text())
    (own := tmp_path / "restore.yml").write_text(
        json.dumps([one for one in plays if "tasks" in one])
    )
    restore = [configure[0], str(own), *configure[2:]]
    variables = {
        "minio_drill": True,
        "minio_backup_restore_archive": saved.restore["archive"],
        "minio_backup_restore_key": saved.restore["key"],
        "minio_backup_restore_confirm": "oracle1",
    }
    with pytest.raises(AssertionError, match="is no test cluster"):
        saved.run(saved.backup.cluster, configure, **variables)
    with alone(tmp_path / "drill", MINIO_DRILL="on") as drill:
        outputs = [
            saved.run(drill, words, **variables)
            for words in (restore, configure, retrieve, compare)
        ]
        assert "has 1 keys as the backup serves them" in outputs[-1]
        exported = module(drill, "manifest_info")["manifest"]
    assert [tier["prefix"] for tier in exported["tiers"]] == ["real/oracle1-drill"]
    assert "webhook" not in str(exported) and "replicator" not in str(exported)
    saved.backup.put("the-real-rule-still-works")


def test_backup_site_gets_the_bucket_for_records(tmp_path: Path) -> None:
    configure = "ansible-playbook playbooks/configure.yml -i inventories/prod".split()
    with alone(tmp_path) as site:
        typed(site, configure, minio_server_settings={"MINIO_KEEP_VERSIONS": "on"})
        assert site.list(1, "/oracle1-sources").status == 200
