# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches for lifecycle expiry, tiers, object lock and moves between pools."""

from __future__ import annotations

import contextlib
import json
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import requests

from tests.server.regression.background.driver import crc32
from tests.server.regression.test_integrity_listings import (
    FAST_SCANNER,
    LONG_AGO,
    NO_SCANNER,
    decommission,
)
from tests.support.builds import released, updates_from
from tests.support.drives import differing
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import LEGAL_HOLD, TAGS, VERSIONING, must
from tests.support.server import Server
from tests.support.waiting import eventually, until

EXPIRE = "<Expiration><Days>1</Days></Expiration>"
EXPIRE_MARKERS = (
    "<Expiration><ExpiredObjectDeleteMarker>true</ExpiredObjectDeleteMarker></Expiration>"
)
EXPIRE_NONCURRENT = (
    "<NoncurrentVersionExpiration><NoncurrentDays>1</NoncurrentDays></NoncurrentVersionExpiration>"
)
LATER = {"x_minio_source_mtime": "2021-01-01T00:00:00Z"}
UNTIL = {"x_amz_object_lock_retain_until_date": "2099-01-01T00:00:00Z"}
LOCKS = {
    "compliance": {"x_amz_object_lock_mode": "COMPLIANCE", **UNTIL},
    "governance": {"x_amz_object_lock_mode": "GOVERNANCE", **UNTIL},
    "hold": {"x_amz_object_lock_legal_hold": "ON"},
    "none": {},
}
ONE_WORKER = {"MINIO_ILM_EXPIRATION_WORKERS": "1"}
BYPASS = {"x-amz-bypass-governance-retention": "true"}


def set_rule(nodes: Nodes, bucket: str, rule: str) -> None:
    body = f"<LifecycleConfiguration><Rule><Status>Enabled</Status>{rule}</Rule></LifecycleConfiguration>"
    must(nodes.set(1, bucket, "lifecycle", body.encode()))


def entries(nodes: Nodes, bucket: str, tag: str) -> list[str]:
    """Return these elements of the version listing. A listing also queues the expiries that are due."""
    return must(nodes.get(1, bucket, versions="")).all(tag)


def add_cold_tier(nodes: Nodes, bucket: str, remote: Server) -> Callable[[], int]:
    """Transition the bucket's new objects to a new tier. Return a function that counts the tier's objects."""
    name, cold = remote.new("tier"), remote.boto3()
    remote.mc("mb", f"s3/{name}")
    target = (f"--endpoint={remote.url}", f"--bucket={name}")
    account = (f"--access-key={ROOT_USER[0]}", f"--secret-key={ROOT_USER[1]}")
    nodes.mc(1, "ilm", "tier", "add", "minio", "s3", name.upper(), *target, *account)
    rule = f"<Transition><Days>0</Days><StorageClass>{name.upper()}</StorageClass></Transition>"
    set_rule(nodes, bucket, rule)
    return lambda: cold.list_objects_v2(Bucket=name)["KeyCount"]


def put_tiered(nodes: Nodes, key: str, **headers: str) -> str:
    version = must(nodes.put(1, key, PROBE, **headers)).version
    until("the transition", lambda: "x-amz-storage-class" in nodes.request(1, "HEAD", key).headers)
    return version


def put_locked(nodes: Nodes, bucket: str) -> dict[str, str]:
    """Write one object for each of LOCKS, and return the version IDs by key."""
    return {
        key: must(nodes.put(1, f"{bucket}/{key}", b"x", **lock)).version
        for key, lock in LOCKS.items()
    }


@contextlib.contextmanager
def hidden(nodes: Nodes, key: str, pool: int) -> Iterator[None]:
    """Take a key off the drives, and afterwards put it into this pool."""
    aside: dict[int, Path] = {}
    for node in nodes.all:
        (found,) = nodes.directory.glob(f"pool*-node{node}-drive1{key}")
        aside[node] = found.rename(nodes.directory / f"aside-{pool}-{node}")
    yield
    for node, path in aside.items():
        path.rename(nodes.drive(node, pool=pool) / key[1:])


def place_in_first_pool(nodes: Nodes, key: str) -> None:
    with hidden(nodes, key, 1):
        pass


def put_lone_marker(nodes: Nodes, key: str) -> None:
    version = must(nodes.put(1, key, b"x")).version
    must(nodes.delete(1, key))
    must(nodes.delete(1, key, versionId=version))


def put_split_deleted(nodes: Nodes, key: str) -> None:
    """Leave a version in the second pool, and its delete marker in the first."""
    must(nodes.put(1, key, b"deleted"))
    with hidden(nodes, key, 2):
        put_lone_marker(nodes, key)
        place_in_first_pool(nodes, key)


@fixed_by("expiry-under-lock", fails_on="1.2.0")
def test_expiry_keeps_the_tiered_version_below_its_delete_marker(
    nodes: Nodes, second: Server
) -> None:
    bucket = nodes.bucket(locked=True)
    add_cold_tier(nodes, bucket, second)
    version = put_tiered(nodes, f"{bucket}/key", **LONG_AGO, **LOCKS["compliance"])
    set_rule(nodes, bucket, EXPIRE)
    until("the expiry", lambda: entries(nodes, bucket, "DeleteMarker"))
    assert nodes.get(2, f"{bucket}/key", versionId=version).body == PROBE


@pytest.mark.parametrize("versioning", [b"", b"Suspended", b"Enabled"])
@fixed_by("expiry-under-lock", passes_unpatched=True)
def test_expiry_that_removes_a_version_empties_the_tier(
    nodes: Nodes, second: Server, versioning: bytes
) -> None:
    bucket = nodes.bucket()
    tiered = add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, f"{bucket}/key", **LONG_AGO)
    if versioning:
        must(nodes.set(1, bucket, "versioning", VERSIONING % versioning))
    put_tiered(nodes, f"{bucket}/key", **LATER)
    set_rule(nodes, bucket, EXPIRE + EXPIRE_NONCURRENT)
    kept = int(versioning == b"Enabled")
    assert eventually(lambda: len(entries(nodes, bucket, "Version")) == tiered() == kept, 15)
    assert eventually(lambda: len(entries(nodes, bucket, "DeleteMarker")) == bool(versioning), 15)


@fixed_by("expiry-under-lock", fails_on="1.2.0")
def test_end_of_a_restore_removes_only_the_local_copy(nodes: Nodes, second: Server) -> None:
    bucket, s3 = nodes.bucket(versioned=True), nodes.s3()
    key = f"{bucket}/key"
    add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, key)

    def restore() -> str:
        return nodes.request(1, "HEAD", key).headers.get("x-amz-restore", "")

    s3.restore_object(Bucket=bucket[1:], Key="key", RestoreRequest={"Days": 1})
    until("the restore", lambda: "false" in restore())
    s3.restore_object(Bucket=bucket[1:], Key="key", RestoreRequest={"Days": -1})
    until("the end of the restore", lambda: not restore())
    assert nodes.get(2, key).body == PROBE
    assert list(nodes.file(1, key).glob("*/part.*")) == []


@pytest.mark.nightly
@fixed_by("expiry-under-lock", fails_on="1.2.0", pools=2, environment=FAST_SCANNER)
def test_expiry_keeps_a_delete_marker_whose_version_is_in_another_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    # The scanner visits only some keys in each cycle. The lone markers show its progress.
    for number in range(8):
        put_split_deleted(nodes, f"{bucket}/split{number}")
        put_lone_marker(nodes, f"{bucket}/lone{number}")
        place_in_first_pool(nodes, f"{bucket}/lone{number}")
    set_rule(nodes, bucket, EXPIRE_MARKERS)
    until("the scanner", lambda: not any(nodes.file(1, bucket).glob("lone*")), 150)
    assert {nodes.get(1, f"{bucket}/split{number}").status for number in range(8)} == {404}


@pytest.mark.nightly
@fixed_by(
    "expiry-under-lock",
    fails_on="1.2.0",
    count=1,
    drives=4,
    environment={
        **FAST_SCANNER,
        **ONE_WORKER,
        "MINIO_PROMETHEUS_AUTH_TYPE": "public",
    },
)
def test_queued_expiry_keeps_versions_that_are_no_longer_due(nodes: Nodes) -> None:
    """A lock blocks the only expiry worker, while the scanner queues the other keys."""
    bucket, old, new = nodes.bucket(locked=True), {}, {}
    for key in ("blocker", "current", "due", "held", "retagged"):
        tagged = nodes.put(1, f"{bucket}/{key}", b"x", x_amz_tagging="tag=old", **LONG_AGO)
        old[key] = must(tagged).version
        new[key] = must(nodes.put(1, f"{bucket}/{key}", PROBE, **LATER)).version

    def queued() -> int:
        metrics = must(nodes.request(1, "GET", "/minio/metrics/v3/ilm", keys=None)).body
        return sum(map(int, re.findall(rb"expiry_pending_tasks\{.*\} (\d+)", metrics)))

    with nodes.hold_lock(f"{bucket}/blocker"):
        set_rule(nodes, bucket, "<Filter><Prefix>blocker</Prefix></Filter>" + EXPIRE_NONCURRENT)
        until("a blocked worker", lambda: entries(nodes, bucket, "Key") and queued())
        tag = "<Filter><Tag><Key>tag</Key><Value>old</Value></Tag></Filter>"
        set_rule(nodes, bucket, tag + EXPIRE_NONCURRENT)
        before = queued()
        until("the scanner", lambda: queued() >= before + len(old), 150)
        must(nodes.delete(1, f"{bucket}/current", versionId=new["current"]))
        must(nodes.set(1, f"{bucket}/held", "legal-hold", LEGAL_HOLD, versionId=old["held"]))
        must(nodes.set(1, f"{bucket}/retagged", "tagging", TAGS % b"x", versionId=old["retagged"]))
    until(
        "the expiry", lambda: not queued() and old["due"] not in entries(nodes, bucket, "VersionId")
    )
    time.sleep(1)
    left = entries(nodes, bucket, "VersionId")
    assert [key for key in old if old[key] in left] == ["current", "held", "retagged"]


@pytest.mark.nightly
@fixed_by("tier-follows-version", fails_on="1.2.0", environment=FAST_SCANNER)
def test_version_below_a_deleted_tiered_version_is_current(nodes: Nodes, second: Server) -> None:
    """The tier rejects the cleanup, so the record of the deleted version stays on the drives."""
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    version = must(nodes.put(1, key, b"current", **LONG_AGO)).version
    deleted = must(nodes.put(1, key, PROBE, **LATER)).version
    add_cold_tier(nodes, bucket, second)
    until("the transition", lambda: nodes.list(1, bucket).one("StorageClass") != "STANDARD", 150)
    second.mc("rb", "--force", "s3/" + nodes.list(1, bucket).one("StorageClass").lower())
    set_rule(nodes, bucket, EXPIRE_MARKERS)
    must(nodes.delete(1, key, versionId=deleted))
    set_rule(nodes, bucket, EXPIRE_NONCURRENT)
    assert not eventually(lambda: nodes.get(1, key).status != 200, 20)
    assert nodes.list(1, bucket).all("Key") == ["key"]
    assert entries(nodes, bucket, "VersionId") == [version]


@updates_from("1.2.0")
@pytest.mark.parametrize("removal", ["delete", "bulk delete", "expiry"])
@fixed_by("tier-follows-version", fails_on="1.2.0", environment=FAST_SCANNER)
def test_tier_object_shared_before_the_update_stays_until_its_last_version_goes(
    nodes: Nodes, second: Server, removal: str
) -> None:
    updated = nodes.executable
    nodes.restart(released("1.2.0"))
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    tiered = add_cold_tier(nodes, bucket, second)
    # Without a checksum, the copy would compute one, and write its own data.
    old = put_tiered(nodes, key, x_amz_checksum_crc32=crc32(PROBE), **LONG_AGO)
    must(nodes.delete(1, bucket, lifecycle=""))
    source = f"{key}?versionId={old}"
    current = must(nodes.put(1, key, b"", x_amz_copy_source=source, **LATER)).version
    until(
        "two versions with one tier object",
        lambda: "STANDARD" not in entries(nodes, bucket, "StorageClass") and tiered() == 1,
        10,
    )
    nodes.restart(updated)
    until("the tier", lambda: all(nodes.get(node, key).body == PROBE for node in nodes.all))

    if removal == "delete":
        must(nodes.delete(1, key, versionId=old))
    elif removal == "bulk delete":
        objects = [{"Key": "key", "VersionId": old}]
        nodes.s3().delete_objects(Bucket=bucket[1:], Delete={"Objects": objects})
    else:
        set_rule(nodes, bucket, EXPIRE_NONCURRENT)
    until("the removal", lambda: old not in entries(nodes, bucket, "VersionId"), 150)
    assert not eventually(lambda: not tiered(), 10)
    assert nodes.get(2, key).body == PROBE
    assert entries(nodes, bucket, "VersionId") == [current]

    must(nodes.delete(1, key, versionId=current))
    assert eventually(lambda: not tiered() and not entries(nodes, bucket, "Key"), 30)


def check_locked_markers_survive(nodes: Nodes, upload: Callable[[str, str], int]) -> None:
    bucket = nodes.bucket(locked=True)
    for name, lock in LOCKS.items():
        must(nodes.put(1, f"{bucket}/{name}/", b"old", **lock))
        status = upload(bucket, f"{name}/")
        kept = nodes.get(2, f"{bucket}/{name}/").body
        assert (status, kept) == ((400, b"old") if lock else (200, b"new")), name
    assert upload(bucket, "absent/") == 200


@fixed_by("SN-2026-016")
def test_put_replaces_no_locked_folder_marker(nodes: Nodes) -> None:
    check_locked_markers_survive(
        nodes, lambda bucket, key: nodes.put(1, f"{bucket}/{key}", b"new", **BYPASS).status
    )


@fixed_by("locks-guard-removals", fails_on="1.2.0")
def test_post_replaces_no_locked_folder_marker(nodes: Nodes) -> None:
    s3, fields = nodes.s3(), {"success_action_status": "200"}

    def post(bucket: str, key: str) -> int:
        form = s3.generate_presigned_post(bucket[1:], key, Fields=fields, Conditions=[fields])
        sent = requests.post(form["url"], form["fields"], files={"file": b"new"}, timeout=30)
        return sent.status_code

    check_locked_markers_survive(nodes, post)


@pytest.mark.parametrize("retained", [0, 1])
@fixed_by("locks-guard-removals", fails_on="1.2.0")
def test_batch_expiry_keeps_locked_versions(nodes: Nodes, retained: int) -> None:
    bucket = nodes.bucket(locked=True)
    versions = put_locked(nodes, bucket)
    for key in versions:
        must(nodes.put(1, f"{bucket}/{key}", b"newer"))
    rules = [{"type": "object", "purge": {"retainVersions": retained}}]
    job = json.dumps({"expire": {"apiVersion": "v1", "bucket": bucket[1:], "rules": rules}})
    must(nodes.request(1, "POST", "/minio/admin/v3/start-job", body=job.encode()))
    unlocked = versions.pop("none")
    until("the job", lambda: unlocked not in entries(nodes, bucket, "VersionId"))
    assert set(versions.values()) <= set(entries(nodes, bucket, "VersionId"))


@fixed_by("locks-guard-removals", fails_on="1.2.0")
def test_replicated_delete_keeps_originals_under_compliance_or_legal_hold(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    replica = {"x-amz-replication-status": "REPLICA", "x-minio-source-replication-request": "true"}
    for key, version in put_locked(nodes, bucket).items():
        nodes.request(1, "DELETE", f"{bucket}/{key}", {"versionId": version}, replica)
    assert entries(nodes, bucket, "Key") == ["compliance", "hold"]


@pytest.mark.parametrize(
    ("headers", "kept"),
    [({}, ["compliance", "governance", "hold"]), (BYPASS, ["compliance", "hold"])],
)
@fixed_by("locks-guard-removals", passes_unpatched=True)
def test_single_and_bulk_deletes_reject_the_same_locked_versions(
    nodes: Nodes, headers: dict[str, str], kept: list[str]
) -> None:
    single, bulk = nodes.bucket(locked=True), nodes.bucket(locked=True)
    for key, version in put_locked(nodes, single).items():
        response = nodes.request(1, "DELETE", f"{single}/{key}", {"versionId": version}, headers)
        assert response.status == (400 if key in kept else 204)
    objects = [{"Key": key, "VersionId": found} for key, found in put_locked(nodes, bulk).items()]
    result = nodes.s3().delete_objects(
        Bucket=bulk[1:], Delete={"Objects": objects}, BypassGovernanceRetention=bool(headers)
    )
    assert [error["Key"] for error in result["Errors"]] == kept
    assert entries(nodes, single, "Key") == entries(nodes, bulk, "Key") == kept


@fixed_by("verified-moves", fails_on="1.2.0", pools=2, environment=NO_SCANNER)
def test_decommission_moves_versions_whose_expiry_is_due(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    versions = put_locked(nodes, bucket)
    for key in versions:
        place_in_first_pool(nodes, f"{bucket}/{key}")
    set_rule(nodes, bucket, "<Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>")
    decommission(nodes)
    assert set(versions.values()) <= set(entries(nodes, bucket, "VersionId"))
    for key, version in versions.items():
        assert nodes.get(2, f"{bucket}/{key}", versionId=version).body == b"x"
    assert list(nodes.directory.glob(f"pool1-*{bucket}/*/xl.meta")) == []


@pytest.mark.nightly
@fixed_by("verified-moves", fails_on="1.2.0", pools=2, environment=NO_SCANNER)
def test_decommission_undoes_no_delete_or_overwrite_in_another_pool(nodes: Nodes) -> None:
    deleted, overwritten = f"{nodes.bucket(versioned=True)}/key", f"{nodes.bucket()}/key"
    put_split_deleted(nodes, deleted)
    must(nodes.put(1, overwritten, b"new"))
    with hidden(nodes, overwritten, 2):
        must(nodes.put(1, overwritten, b"old", **LONG_AGO))
        place_in_first_pool(nodes, overwritten)
    decommission(nodes)
    assert (nodes.get(1, deleted).status, nodes.get(1, overwritten).body) == (404, b"new")


@pytest.mark.nightly
@fixed_by(
    "verified-moves",
    fails_on="1.2.0",
    pools=2,
    environment={"MINIO_KMS_SECRET_KEY": f"test:{'A' * 43}=", "MINIO_KMS_AUTO_ENCRYPTION": "on"},
)
def test_decommission_keeps_encrypted_and_tiered_versions_unchanged(
    nodes: Nodes, second: Server
) -> None:
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    tiered = add_cold_tier(nodes, bucket, second)
    versions = [put_tiered(nodes, key, x_amz_tagging="tag=kept")]
    must(nodes.delete(1, bucket, lifecycle=""))
    must(nodes.delete(1, key))
    upload = nodes.begin_upload(1, key)
    part = must(nodes.upload_part(1, key, upload, 1, PROBE))
    versions.append(must(nodes.complete_upload(1, key, upload, part.etag)).version)
    place_in_first_pool(nodes, key)

    def state() -> list[Any]:
        reads = [nodes.get(1, key, versionId=version) for version in versions]
        found = [(read.etag, read.headers.get("x-amz-tagging-count"), read.body) for read in reads]
        return [entries(nodes, bucket, "VersionId"), tiered(), *found]

    before = state()
    decommission(nodes)
    assert state() == before
    assert not nodes.file(1, key).exists()


@pytest.mark.nightly
@fixed_by("verified-moves", environment={**NO_SCANNER, **ONE_WORKER})
def test_new_drive_receives_versions_whose_expiry_is_due(nodes: Nodes) -> None:
    """A lock blocks the only expiry worker, whose reads would trigger a repair."""
    bucket = nodes.bucket(versioned=True)
    must(nodes.put(1, f"{bucket}/blocker", PROBE, **LONG_AGO))
    keys = [f"{bucket}/due{number}" for number in range(8)]
    for key in keys:
        must(nodes.put(1, key, PROBE, **LONG_AGO))
    must(nodes.put(1, f"{bucket}/new", PROBE))
    with nodes.hold_lock(f"{bucket}/blocker"):
        set_rule(nodes, bucket, EXPIRE)
        # Swap the drive of a running node. An unpatched node that starts may heal without the rule.
        nodes.drive(3).rename(nodes.directory / "pool-removed-drive")
        nodes.drive(3).mkdir()
        until("the heal of the drive", nodes.file(3, f"{bucket}/new/xl.meta").exists, 120)
        assert eventually(lambda: not any(differing(nodes, key) for key in keys), 5)
