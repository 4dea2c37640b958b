# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands of docs/emergencies.md, in their emergencies on loopback.

The scenario `changes` runs those that need hosts, and `topology` replaces the drive and the host.
"""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

import pytest
import yaml

from tests.modules.backup_sites import NAME, SAMPLE, Backup
from tests.support import ROOT
from tests.support.collection.modules import account, execute
from tests.support.collection.playbooks import MASTER
from tests.support.drives import mounted, use_up
from tests.support.emergencies import commands
from tests.support.mc import mc
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.packages import program
from tests.support.s3 import LEGAL_HOLD, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly

KEY = f"/{NAME}/report.pdf"
# Smaller than the object that verify uploads.
BODY = os.urandom(4 << 20)


def typed(nodes: Nodes, words: list[str], **variables: object) -> str:
    """Run a command of the page, and return its output. No host of the inventory has SSH."""
    if words[:2] == ["sudo", "/usr/local/bin/mc"]:
        return mc(nodes.directory, {"oracle1": nodes.url(1)}, *words[2:], timeout=120)
    if words[0] == "sudo":
        words = [program("xfsprogs", words[1]), *words[2:]]
    else:
        inventory = nodes.directory / "hosts.json"
        dead = {"ansible_host": "127.0.0.1", "ansible_port": free_port()}
        variables |= {f"minio_api_{name}": value for name, value in account(nodes).items()}
        variables |= {"minio_master_secret": MASTER, "minio_tls_source": "none"}
        hosts = {f"minio{node}": dead for node in nodes.all}
        inventory.write_text(json.dumps({"minio_server": {"hosts": hosts, "vars": variables}}))
        words = [word.replace("inventories/prod", str(inventory)) for word in words]
        words[0] = str(Path(sys.executable).with_name(words[0]))
    done = subprocess.run(
        words, cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def failures(nodes: Nodes) -> str:
    names = [nodes.address(node).partition(":")[0] for node in nodes.all]
    expected = {"nodes": names, "drives": 3, "write_quorum": 2, "release": "any"}
    return execute("verify", account(nodes) | expected, False)["msg"]


def test_verify_leads_to_the_section_for_a_dead_drive_or_host(tmp_path: Path) -> None:
    (empty := tmp_path / "empty").mkdir()
    with Nodes(tmp_path, own_addresses=True) as nodes:
        assert "emergencies.md" not in failures(nodes)
        with mounted(nodes.drive(2), "--bind", "-r", empty):
            assert eventually(lambda: "emergencies.md#a-drive-is-dead" in failures(nodes), 90)
            must(nodes.put(1, "/probe/missed", b"x"))
            asked = {name: account(nodes)[name] for name in ("access_key", "secret_key")}
            asked |= {"endpoint": nodes.url(1), "drives": [str(nodes.drive(1))]}
            (offline,) = execute("redundancy_info", asked, False)["damage"]["offline_drives"]
            assert offline.endswith(str(nodes.drive(2)))
            nodes.kill(2)
        assert eventually(lambda: "emergencies.md#a-host-is-dead" in failures(nodes))


@pytest.fixture
def full(tmp_path: Path):
    """A cluster whose versioned bucket `data` has filled its drives. The devices are larger than their file systems."""
    nodes = Nodes(tmp_path, environment={"MINIO_API_DELETE_CLEANUP_INTERVAL": "2s"})
    with contextlib.ExitStack() as stack:
        for node in nodes.all:
            mkfs, image = program("xfsprogs", "mkfs.xfs"), tmp_path / f"image{node}"
            subprocess.run([mkfs, "-q", "-d", f"file,name={image},size=320m"], check=True)
            os.truncate(image, 1 << 30)
            stack.enter_context(mounted(nodes.drive(node), "-o", "loop", image))
            subprocess.run(["fallocate", "-l", "130M", nodes.drive(node) / ".ballast"], check=True)
        stack.enter_context(nodes)
        bucket = nodes.bucket(locked=True)
        must(nodes.put(1, f"{bucket}/logs-kept", b"old"))
        must(nodes.put(1, f"{bucket}/logs-kept", b"new"))
        nodes.begin_upload(1, f"{bucket}/unfinished")
        numbers = itertools.count()
        until(
            "a full cluster",
            lambda: nodes.put(1, f"{bucket}/logs/{next(numbers)}", BODY).status == 507,
        )
        yield nodes, bucket


def takes_uploads(nodes: Nodes, seconds: float) -> bool:
    return eventually(lambda: nodes.put(1, "/probe/new", BODY * 4).status == 200, seconds)


def test_full_cluster_takes_uploads_when_its_file_systems_have_grown(full) -> None:
    nodes, _bucket = full
    for node in nodes.all:
        assert not takes_uploads(nodes, 0)
        names = {"/mnt/minio/drive1": str(nodes.drive(node))}
        typed(nodes, commands("The cluster is full", names)[0])
    assert takes_uploads(nodes, 30)


def test_full_cluster_with_versioning_takes_uploads_when_old_versions_are_removed(full) -> None:
    nodes, bucket = full
    assert "emergencies.md#the-cluster-is-full" in failures(nodes)
    names = {"<bucket>": bucket[1:], "<folder>": "logs"}
    usage, abort, delete = commands("The cluster is full", names)[2:5]
    assert re.search(rf"MiB\s.*{bucket[1:]}", typed(nodes, usage))
    assert "unfinished" in typed(nodes, [*abort, "--dry-run"])
    assert must(nodes.get(1, bucket, uploads="")).all("Key") == ["unfinished"]
    typed(nodes, abort)
    assert must(nodes.get(1, bucket, uploads="")).all("Key") == []
    assert "logs/0" in typed(nodes, [*delete, "--dry-run"])
    typed(nodes, delete)
    assert not takes_uploads(nodes, 6)
    remove_old_versions(nodes, bucket)
    assert takes_uploads(nodes, 60)
    assert eventually(lambda: versions(nodes, bucket) == ["logs-kept"] * 2)
    assert must(nodes.list(1, bucket)).all("Key") == ["logs-kept"]


def versions(nodes: Nodes, bucket: str) -> list[str]:
    listed = nodes.s3().list_object_versions(Bucket=bucket[1:])
    return [version["Key"] for version in listed.get("Versions", ())]


def remove_old_versions(nodes: Nodes, bucket: str) -> None:
    job = nodes.directory / "job.yml"
    names = {"<bucket>": bucket[1:], "<folder>": "logs", "old-versions.yml": str(job)}
    (_echo, definition, *_redirection), start = commands("The cluster is full", names)[5:]
    job.write_text(definition)
    typed(nodes, start)


def test_removal_of_old_versions_revives_no_key_beside_a_lock_and_a_crash(full) -> None:
    nodes, bucket = full
    must(nodes.set(1, f"{bucket}/logs/0", "legal-hold", LEGAL_HOLD))
    typed(nodes, commands("The cluster is full", {"<bucket>": bucket[1:], "<folder>": "logs"})[4])
    stored = len(versions(nodes, bucket))
    # The pause between the job's batches leaves time for the crash.
    nodes.mc(1, "admin", "config", "set", "s3", "batch", "expiration_workers_wait=2s")
    for _round in range(4):  # XFS frees blocks in the background.
        for node in nodes.all:
            use_up(nodes.drive(node))
        time.sleep(0.7)
    remove_old_versions(nodes, bucket)
    until("the first removal", lambda: len(versions(nodes, bucket)) < stored)
    nodes.kill(*nodes.all)
    nodes.start(*nodes.all, wait=False)
    until("the cluster", lambda: all(nodes.list(n, bucket).status == 200 for n in nodes.all))
    assert len(versions(nodes, bucket)) > 3
    assert must(nodes.list(1, bucket)).all("Key") == ["logs-kept"]
    remove_old_versions(nodes, bucket)
    assert eventually(lambda: versions(nodes, bucket) == ["logs-kept", "logs-kept", "logs/0"], 90)
    assert must(nodes.list(1, bucket)).all("Key") == ["logs-kept"]
    assert nodes.get(2, f"{bucket}/logs/0").status == 404


@pytest.fixture
def backup(tmp_path: Path):
    settings = yaml.safe_load((SAMPLE / "main.yml").read_text())["minio_server_settings"]
    with (
        Nodes(tmp_path / "a") as cluster,
        Nodes(tmp_path / "b", 1, standalone=["drive"], environment=settings) as site,
    ):
        made = Backup(cluster, site)
        made.configure()
        yield made


@pytest.mark.parametrize("accident", ["overwritten", "deleted", "purged"])
def test_file_comes_back_while_a_host_is_down(backup: Backup, accident: str) -> None:
    nodes, heading = backup.cluster, "A file was deleted or overwritten"
    good = backup.put("report.pdf", b"good")
    then = nodes.get(1, f"/{NAME}", versions="").one("LastModified")
    if accident == "deleted":
        must(nodes.delete(1, KEY))
        until("the replica's delete marker", lambda: backup.site.get(1, KEY).status == 404)
    else:
        backup.put("report.pdf", b"evil")
    if accident == "purged":
        must(nodes.delete(1, KEY, versionId=good))
    nodes.kill(3)
    (retrieve,) = commands(heading, {"2026-01-31T13:55+01:00": then})
    typed(nodes, retrieve, minio_configure_manifest=backup.manifest)
    assert must(nodes.get(1, KEY)).body == b"good"
    assert eventually(lambda: backup.site.get(1, KEY).body == b"good")
    typed(
        nodes,
        "ansible-playbook playbooks/compare.yml -i inventories/prod".split(),
        minio_configure_manifest=backup.manifest,
    )
