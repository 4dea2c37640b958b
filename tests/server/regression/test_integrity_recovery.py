# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: no crash, damaged file, full drive or lost settings file leaves a 503 without a way out."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import shutil
import time
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest

from tests.server.regression.test_integrity_power import on_xfs
from tests.support.builds import released, unpatched, updates_from
from tests.support.damage import (
    DAMAGE,
    USER,
    add_user,
    damage,
    lose_drive_and_restart,
    remove,
    served,
)
from tests.support.drives import differing, missed
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import DEFAULT_RETENTION, LEGAL_HOLD, VERSIONING, must
from tests.support.server import running
from tests.support.waiting import eventually, until

CONFIG = "/.minio.sys/config/config.json"
KMS = {"MINIO_KMS_SECRET_KEY": "test:" + base64.b64encode(bytes(32)).decode()}


def settings_of(bucket: str) -> str:
    return f"/.minio.sys/buckets{bucket}/.metadata.bin"


def undecided_keys(nodes: Nodes, bucket: str) -> dict[str, str]:
    """Write keys on which drives 2 and 3 disagree in each way. Return the disputed versions by path."""
    versions = {}
    for kind in ("created", "replaced", "deleted", *DAMAGE):
        path = f"{bucket}/{kind}"
        if kind != "created":
            versions[path] = must(nodes.put(1, path, PROBE)).version
        if kind in DAMAGE:
            damage(nodes, 3, path, kind)
            continue
        with missed(nodes, path, 3):
            method = "DELETE" if kind == "deleted" else "PUT"
            versions[path] = must(nodes.request(1, method, path)).version
    return versions


@fixed_by("listings-by-quorum", fails_on="1.2.0")
def test_listing_queues_the_repair_of_a_damaged_copy(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    nodes.await_repairs()
    for kind in DAMAGE:
        must(nodes.put(1, f"{bucket}/{kind}", b"x"))
        damage(nodes, 3, f"{bucket}/{kind}", kind)
    must(nodes.list(1, bucket))
    files = [nodes.file(3, f"{bucket}/{kind}/xl.meta") for kind in DAMAGE]
    assert eventually(lambda: all(f.read_bytes() not in DAMAGE.values() for f in files), 15)


@fixed_by("silent-drive-no-guess", fails_on="1.2.0")
def test_undecided_keys_are_deleted_with_a_node_down_and_stay_deleted(nodes: Nodes) -> None:
    nodes.await_repairs()
    cases: list[tuple[str, str, bool]] = []
    refused: list[tuple[str, str, bool]] = []
    for bulk in (False, True):
        for kind in ("plain", "marker", "suspended", "version", "lockable"):
            bucket = nodes.bucket(versioned=kind != "plain", locked=kind == "lockable")
            if kind == "suspended":
                must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
            for path, version in undecided_keys(nodes, bucket).items():
                case = (path, version if kind in ("version", "lockable") else "", bulk)
                # The silent and the damaged drive together may have acknowledged a lock.
                hidden = kind == "lockable" and os.path.basename(path) in DAMAGE
                (refused if hidden else cases).append(case)

    def left() -> list[Any]:
        return [case for case in cases if nodes.get(3, case[0], versionId=case[1]).status != 404]

    nodes.kill(1)
    assert [(case, error) for case in cases if (error := remove(nodes, *case))] == []
    assert all(remove(nodes, *case).startswith("SlowDown") for case in refused)
    assert left() == []
    nodes.start(1)
    nodes.await_repairs()
    assert left() == []
    assert differing(nodes, os.path.dirname(cases[0][0])) == []


@fixed_by("silent-drive-no-guess", fails_on="1.2.0")
def test_lock_on_any_copy_protects_an_undecided_version(nodes: Nodes) -> None:
    held, retained = nodes.bucket(locked=True), nodes.bucket(locked=True)
    must(nodes.set(1, retained, "object-lock", DEFAULT_RETENTION))
    nodes.await_repairs()
    versions = undecided_keys(nodes, retained)
    del versions[f"{retained}/deleted"]
    for stale in (2, 3):
        path = f"{held}/{stale}"
        versions[path] = must(nodes.put(1, path, b"x")).version
        with missed(nodes, path, stale):
            must(nodes.set(1, path, "legal-hold", LEGAL_HOLD))
    nodes.kill(1)
    errors = {remove(nodes, *case, bulk) for case in versions.items() for bulk in (False, True)}
    assert errors == {"InvalidRequest"}
    nodes.start(1)
    assert {nodes.get(2, path, versionId=id_).status for path, id_ in versions.items()} == {200}


@pytest.mark.nightly
@fixed_by("silent-drive-no-guess", passes_unpatched=True, own=True)
def test_delete_of_an_undecided_version_waits_if_it_must_be_replicated(
    nodes: Nodes, tmp_path: Path
) -> None:
    bucket = nodes.bucket(versioned=True)
    with running(tmp_path) as site:
        site.boto3().create_bucket(Bucket="copy", ObjectLockEnabledForBucket=True)
        target = site.url.replace("//", f"//{ACCESS_KEY}:{SECRET_KEY}@") + "/copy"
        rule = ("--remote-bucket", target, "--replicate", "delete,delete-marker")
        version = must(nodes.put(1, f"{bucket}/key", b"x")).version
        nodes.mc(1, "replicate", "add", f"s3{bucket}", *rule)
        nodes.kill(1)
        shutil.rmtree(nodes.file(3, f"{bucket}/key"))
        for bulk in (False, True):
            assert remove(nodes, f"{bucket}/key", version, bulk) == "SlowDownWrite"
        assert remove(nodes, f"{bucket}/key") == ""


@fixed_by("locks-guard-removals", fails_on="1.2.0")
def test_bulk_delete_spares_a_locked_copy_that_most_drives_lack(nodes: Nodes) -> None:
    path = f"{nodes.bucket(locked=True)}/key"
    with missed(nodes, path, 1, 3):
        version = must(nodes.put(1, path, PROBE, x_amz_object_lock_legal_hold="ON")).version
    (part,) = nodes.file(2, path).glob("*/part.1")
    remove(nodes, path, version, bulk=True)
    aside = nodes.file(2, "/.minio.sys/set-aside")
    assert part.exists() or any(aside.rglob(part.parent.name))


@pytest.mark.nightly
@fixed_by("settings-survive-loss", fails_on="1.2.0", own=True)
def test_node_starts_during_an_outage_despite_undecided_and_damaged_files(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    must(nodes.put(1, f"{bucket}/sound", b"x"))
    add_user(nodes)
    nodes.await_repairs()
    keys = sorted(["sound", *map(os.path.basename, undecided_keys(nodes, bucket))])
    nodes.begin_upload(1, f"{bucket}/damaged")
    (upload,) = nodes.drive(3).glob(".minio.sys/multipart/*/*/xl.meta")
    nodes.begin_upload(1, f"{bucket}/sound")
    nodes.mc(1, "admin", "user", "add", "s3", "undecided", USER[1])
    nodes.kill(*nodes.all)
    upload.write_bytes(b"")
    shutil.rmtree(nodes.file(3, "/.minio.sys/config/iam/users/undecided"))
    for path in (CONFIG, "/.minio.sys/pool.bin", settings_of(bucket)):
        damage(nodes, 3, path)
    nodes.start(2, 3, wait=False)
    assert served(nodes, "/minio/health/cluster")
    assert served(nodes, f"{bucket}/sound", keys=USER)
    assert nodes.get(3, bucket, versioning="").one("Status") == "Enabled"
    assert nodes.list(3, bucket).all("Key") == keys
    assert "sound" in nodes.get(3, bucket, uploads="").all("Key")
    nodes.start(1)
    assert eventually(lambda: "undecided" in nodes.mc(3, "admin", "user", "list", "s3"), 30)


def fill_drives(nodes: Nodes) -> None:
    # Repeat it, because XFS frees the blocks of deleted files in the background.
    for drive in [*map(nodes.drive, nodes.all)] * 3:
        with open(drive / "filler", "ab") as file:
            for step in (1 << 26, 1 << 20, 4096):
                with contextlib.suppress(OSError):
                    while True:
                        os.posix_fallocate(file.fileno(), os.fstat(file.fileno()).st_size, step)
        time.sleep(0.1)


@pytest.mark.nightly
@fixed_by("sync-before-answer", fails_on="1.2.0", own=True)
def test_full_drives_can_be_emptied(nodes: Nodes) -> None:
    bucket, plain = nodes.bucket(versioned=True), nodes.bucket()
    old = {}
    for kind, body in (("inline", b"x"), ("large", bytes(4 << 20))):
        old[kind] = [must(nodes.put(1, f"{bucket}/{kind}", body)).version for _ in range(4)]
        must(nodes.put(1, f"{bucket}/{kind}", b"current"))
        must(nodes.put(1, f"{plain}/{kind}", body))
    with on_xfs(nodes):
        for node in nodes.all:
            shutil.rmtree(nodes.file(node, "/.minio.sys/repair"))
        for bulk, kind in ((False, "inline"), (True, "inline"), (False, "large"), (True, "large")):
            fill_drives(nodes)
            assert remove(nodes, f"{bucket}/{kind}", old[kind].pop(), bulk) == "", (bulk, kind)
        until("the journal to fail", lambda: "takes the repair journal" in nodes.log(2), 5)
        for bulk, kind in ((False, "inline"), (True, "large")):
            fill_drives(nodes)
            assert remove(nodes, f"{plain}/{kind}", bulk=bulk) == ""

        nodes.stop(*nodes.all)
        fill_drives(nodes)
        nodes.start(*nodes.all, wait=False)
        assert served(nodes, f"{bucket}/inline")
        assert remove(nodes, f"{bucket}/inline", old["inline"].pop()) == ""

        # A drive that was already full under another build has no reserve.
        for node in nodes.all:
            nodes.file(node, "/.minio.sys/reserve").unlink()
            nodes.file(node, "/.minio.sys/reserve").symlink_to("missing/reserve")
        fill_drives(nodes)
        assert [remove(nodes, f"{bucket}/large", version) for version in old["large"]] == ["", ""]
        assert eventually(lambda: shutil.disk_usage(nodes.drive(2)).free > 2 << 20, 30)
        assert {nodes.get(1, f"{bucket}/{kind}").body for kind in old} == {b"current"}
        assert len(nodes.get(1, bucket, versions="").all("VersionId")) == 3


@pytest.mark.nightly
@fixed_by("settings-survive-loss", fails_on="1.2.0", environment=KMS)
def test_settings_that_one_drive_has_survive_a_restart_of_all_nodes(
    nodes: Nodes, tmp_path: Path
) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.put(1, f"{bucket}/key", b"old"))
    add_user(nodes)
    nodes.await_repairs()
    nodes.stop(3)
    keys = (USER[0], "the new secret")
    nodes.mc(1, "admin", "config", "set", "s3", "scanner", "speed=slow")
    nodes.mc(1, "admin", "user", "add", "s3", *keys)
    must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
    with running(tmp_path) as cold:
        cold.boto3().create_bucket(Bucket="cold")
        remote = ("--endpoint", cold.url, "--access-key", ACCESS_KEY, "--secret-key", SECRET_KEY)
        nodes.mc(1, "ilm", "tier", "add", "minio", "s3", "COLD", "--bucket", "cold", *remote)
    damage(nodes, 3, "/.minio.sys/pool.bin")
    lose_drive_and_restart(nodes)
    assert served(nodes, f"{bucket}/key", keys=keys)
    nodes.await_repairs()
    for node in nodes.all:
        live = nodes.get(node, "/minio/health/live").headers
        assert live["x-minio-repair-pending"] == live.get("x-minio-repair-failed", "0") == "0"

    # The unpatched build reads the restored files, too.
    for executable in (nodes.executable, unpatched()):
        nodes.stop(*nodes.all)
        nodes.executable = executable
        nodes.start(*nodes.all)
        assert served(nodes, f"{bucket}/key", keys=keys)
        assert nodes.get(3, bucket, **{"object-lock": ""}).one("Mode") == "COMPLIANCE"
        assert "speed=slow" in nodes.mc(3, "admin", "config", "get", "s3", "scanner")
        assert eventually(lambda: b"COLD" in nodes.get(3, "/minio/admin/v3/tier").body, 20)


@pytest.mark.nightly
@fixed_by("settings-survive-loss", fails_on="1.2.0", pools=2)
def test_lost_policy_denies_and_lost_pool_state_comes_from_another_pool(nodes: Nodes) -> None:
    path = f"{nodes.bucket()}/key"
    must(nodes.put(1, path, b"secret"))
    add_user(nodes)
    deny = {"Effect": "Deny", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::*"]}
    policy = json.dumps({"Version": "2012-10-17", "Statement": [deny]}).encode()
    must(nodes.request(1, "PUT", "/minio/admin/v3/add-canned-policy", {"name": "no"}, body=policy))
    nodes.mc(1, "admin", "policy", "attach", "s3", "no", "--user", USER[0])
    nodes.await_repairs()
    nodes.kill(*nodes.all)
    stopped = time.time()
    gone, broken, _ = nodes.directory.glob("*/.minio.sys/config/iam/policies/no/*/xl.meta")
    gone.unlink()
    broken.write_bytes(DAMAGE["garbage"])
    for node in nodes.all:
        damage(nodes, node, "/.minio.sys/pool.bin")
    nodes.start(*nodes.all)
    assert served(nodes, "/minio/health/cluster")
    assert nodes.request(1, "GET", path, keys=USER).one("Code") == "AccessDenied"
    for node in nodes.all:
        pool = json.loads(must(nodes.get(node, "/minio/admin/v3/pools/list")).body)[0]
        assert datetime.fromisoformat(pool["lastUpdate"]).timestamp() < stopped


@pytest.mark.nightly
@fixed_by("settings-survive-loss", passes_unpatched=True, pools=2)
def test_settings_of_a_deleted_bucket_are_not_restored_in_another_pool(nodes: Nodes) -> None:
    buckets = [nodes.bucket() for _ in range(8)]
    nodes.await_repairs()
    nodes.kill(3)
    for bucket in buckets:
        must(nodes.delete(1, bucket))
        must(nodes.put(1, bucket, b""))
    nodes.start(3)
    nodes.await_repairs()
    nodes.heal()
    for bucket in buckets:
        assert len(list(nodes.directory.glob(f"pool*{settings_of(bucket)}/xl.meta"))) == 3


@updates_from("1.2.0")
@fixed_by("settings-survive-loss", passes_unpatched=True, pools=2)
def test_first_start_and_deletes_by_an_older_build_do_not_pass_for_a_loss(
    nodes: Nodes,
) -> None:
    buckets = [nodes.bucket() for _ in range(8)]
    nodes.await_repairs()
    nodes.kill(*nodes.all)
    current, nodes.executable = nodes.executable, released("1.2.0")
    nodes.start(1, 2)
    for bucket in buckets:
        must(nodes.delete(1, bucket))
        must(nodes.put(1, bucket, b""))
    nodes.stop(1, 2)
    nodes.executable = current
    nodes.start(*nodes.all)
    nodes.await_repairs()
    nodes.heal()
    for bucket in buckets:
        assert len(list(nodes.directory.glob(f"pool*{settings_of(bucket)}/xl.meta"))) == 3
    assert not any("pool.bin: restored" in nodes.log(node) for node in nodes.all)
