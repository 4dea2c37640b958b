# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes of tiers, restores, and what lifecycle rules and batch jobs take for due."""

from __future__ import annotations

import json
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest
import requests

from tests.server.regression.test_batch_jobs import copying, start_as
from tests.server.regression.test_batch_jobs import status as job_status
from tests.server.regression.test_integrity_lifecycle import (
    EXPIRE,
    EXPIRE_NONCURRENT,
    LATER,
    add_cold_tier,
    entries,
    put_tiered,
    set_rule,
)
from tests.server.regression.test_integrity_listings import LONG_AGO
from tests.support import drives
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import must
from tests.support.server import Server
from tests.support.waiting import eventually, until
from tests.support.webhook import NOTIFICATION_TARGET, Receiver

pytestmark = pytest.mark.nightly

ONE: dict[str, Any] = {"count": 1, "drives": 2, "environment": NO_SCANNER}
NEW = ONE | {"fails_on": "2.0.0"}
ACCOUNT = (f"--access-key={ROOT_USER[0]}", f"--secret-key={ROOT_USER[1]}")


def add_tier(nodes: Nodes, node: int, url: str, bucket: str) -> None:
    target = (f"--endpoint={url}", f"--bucket={bucket}")
    nodes.mc(node, "ilm", "tier", "add", "minio", "s3", bucket.upper(), *target, *ACCOUNT)


def tier_names(nodes: Nodes, node: int) -> set[str]:
    listed = json.loads(must(nodes.get(node, "/minio/admin/v3/tier")).body)
    return {tier["Name"] for tier in listed or ()}


def restore(nodes: Nodes, key: str, days: int = 1) -> int:
    body = f'<RestoreRequest xmlns="http://s3.amazonaws.com/doc/2006-03-01/"><Days>{days}</Days></RestoreRequest>'
    return nodes.request(1, "POST", key, {"restore": ""}, body=body.encode()).status


def is_restored(nodes: Nodes, key: str) -> bool:
    return "false" in nodes.request(1, "HEAD", key).headers.get("x-amz-restore", "")


def start_expiry(nodes: Nodes, bucket: str, *rules: dict[str, Any]) -> str:
    job = json.dumps({"expire": {"apiVersion": "v1", "bucket": bucket[1:], "rules": rules}})
    started = must(nodes.request(1, "POST", "/minio/admin/v3/start-job", body=job.encode()))
    return str(json.loads(started.body)["id"])


def await_job(nodes: Nodes, job: str) -> None:
    def ended() -> bool:
        status = json.loads(nodes.get(1, "/minio/admin/v3/status-job", jobId=job).body)
        return any(status.get("LastMetric", {}).get(word) for word in ("complete", "failed"))

    until("the end of the job", ended)


@fixed_by("tier-changes", **NEW)
def test_tier_keeps_its_keys_if_new_ones_are_rejected(nodes: Nodes, second: Server) -> None:
    bucket = nodes.bucket()
    add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, f"{bucket}/key")
    (tier,) = tier_names(nodes, 1)
    with pytest.raises(Exception, match="Unable to edit"):
        nodes.mc(1, "ilm", "tier", "update", "s3", tier, ACCOUNT[0], "--secret-key=not the secret")
    assert nodes.get(1, f"{bucket}/key").body == PROBE
    nodes.mc(1, "ilm", "tier", "update", "s3", tier, *ACCOUNT)
    nodes.mc(1, "ilm", "tier", "rm", "--force", "--dangerous", "s3", tier)
    assert not tier_names(nodes, 1)


@fixed_by("tier-changes", fails_on="2.0.0")
def test_check_of_a_new_tier_blocks_no_request_and_loses_no_other_change(nodes: Nodes) -> None:
    with other_site(nodes) as cold, ThreadPoolExecutor() as threads:
        buckets = [cold.bucket()[1:] for _node in nodes.all]
        cold.freeze(1)
        adding = [
            threads.submit(add_tier, nodes, node, cold.url(1), bucket)
            for node, bucket in zip(nodes.all, buckets, strict=True)
        ]
        blocked = eventually(
            lambda: nodes.request(1, "GET", "/minio/admin/v3/tier", timeout=3).status != 200, 5
        )
        cold.thaw(1)
        for added in adding:
            added.result()
    assert not blocked
    # The other nodes load a change in the background.
    names = set(map(str.upper, buckets))
    assert eventually(lambda: all(tier_names(nodes, node) == names for node in nodes.all), 10)


@fixed_by("tier-changes", **NEW)
def test_tier_on_the_server_itself_does_not_wait_for_its_own_check(nodes: Nodes) -> None:
    with ThreadPoolExecutor() as threads:
        adding = threads.submit(add_tier, nodes, 1, nodes.url(1), nodes.bucket()[1:])
        if not eventually(adding.done, 15):
            nodes.kill(1)
    assert not adding.exception()


@fixed_by("restore-keeps-version", **NEW)
def test_restore_can_be_repeated_after_its_node_has_stopped(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    with other_site(nodes) as cold:
        add_tier(nodes, 1, cold.url(1), name := cold.bucket()[1:])
        set_rule(
            nodes, bucket, f"<Transition><StorageClass>{name.upper()}</StorageClass></Transition>"
        )
        put_tiered(nodes, key := f"{bucket}/key")
        cold.freeze(1)
        assert (restore(nodes, key), restore(nodes, key)) == (200, 409)
        nodes.kill(1)
        cold.thaw(1)
        nodes.start(1)
        assert restore(nodes, key) == 200
        assert eventually(lambda: is_restored(nodes, key), 20)
    assert nodes.get(1, key).body == PROBE


@fixed_by("restore-keeps-version", **ONE)
def test_restore_after_the_end_of_a_copy_downloads_it_again(nodes: Nodes, second: Server) -> None:
    """Once its period has ended, heals no longer look after the local copy."""
    bucket = nodes.bucket()
    add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, key := f"{bucket}/key")
    must(nodes.delete(1, bucket, lifecycle=""))
    restore(nodes, key)
    until("the restore", lambda: is_restored(nodes, key))
    restore(nodes, key, -1)
    for shard in nodes.directory.glob(f"pool*{key}/*/part.1"):
        shard.unlink()
    restore(nodes, key)
    until("the restore", lambda: is_restored(nodes, key))
    assert nodes.get(1, key).body == PROBE


@fixed_by("lifecycle-as-written", **NEW)
def test_immediate_transition_is_returned_with_its_days(nodes: Nodes, second: Server) -> None:
    bucket = nodes.bucket()
    add_cold_tier(nodes, bucket, second)
    assert nodes.get(1, bucket, lifecycle="").all("Days") == ["0"]
    (tier,) = tier_names(nodes, 1)
    date = "<Date>2099-01-01T00:00:00Z</Date>"
    set_rule(nodes, bucket, f"<Transition>{date}<StorageClass>{tier}</StorageClass></Transition>")
    stored = nodes.get(1, bucket, lifecycle="")
    assert (stored.all("Days"), date.encode() in stored.body) == ([], True)


@fixed_by("expire-exact-key", **NEW)
def test_batch_expiry_passes_over_a_version_whose_delete_awaits_replication(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        top, middle = (
            [must(nodes.put(1, f"{bucket}/{key}", b"x")).version for _ in range(3)]
            for key in ("top", "middle")
        )
        until("the replicas", lambda: len(entries(site, bucket, "VersionId")) == 6)
    must(nodes.delete(1, f"{bucket}/top", versionId=top[2]))
    must(nodes.delete(1, f"{bucket}/middle", versionId=middle[1]))
    two = {"type": "object", "name": "middle", "purge": {"retainVersions": 2}}
    await_job(nodes, start_expiry(nodes, bucket, {"type": "deleted"}, two))
    assert nodes.get(1, f"{bucket}/top", versionId=top[1]).status == 200
    assert nodes.get(1, f"{bucket}/middle", versionId=middle[0]).status == 200


@fixed_by("expire-exact-key", **NEW)
def test_batch_expiry_keeps_a_key_whose_delete_was_taken_back(nodes: Nodes) -> None:
    """The job has listed all keys, and waits for the lock of the second."""
    bucket = nodes.bucket(versioned=True)
    for name in "abcd":
        must(nodes.put(1, f"{bucket}/{name}", b"x"))
    markers = {name: must(nodes.delete(1, f"{bucket}/{name}")).version for name in "acd"}
    with nodes.hold_lock(f"{bucket}/b"):
        job = start_expiry(nodes, bucket, {"type": "deleted"}, {"type": "object", "name": "b"})
        until("the job", lambda: not nodes.file(1, f"{bucket}/a").exists())
        must(nodes.delete(1, f"{bucket}/c", versionId=markers["c"]))
    await_job(nodes, job)
    assert entries(nodes, bucket, "Key") == ["c"]


@fixed_by("expiry-under-lock", environment=NO_SCANNER)
def test_expiry_of_a_delete_marker_does_not_add_it_to_a_drive_that_missed_it(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    must(nodes.put(1, key, b"current", **LATER))
    with drives.missed(nodes, key, 3):
        earlier = {"x-minio-source-mtime": LONG_AGO["x_minio_source_mtime"]}
        marker = must(nodes.request(1, "DELETE", key, None, earlier)).version
    set_rule(nodes, bucket, EXPIRE_NONCURRENT)
    until("the expiry", lambda: marker not in entries(nodes, bucket, "VersionId"))
    stored = [(nodes.file(node, key) / "xl.meta").read_bytes() for node in nodes.all]
    assert [len(drives.versions(meta)) for meta in stored] == [1, 1, 1]


def watched_bucket(nodes: Nodes) -> tuple[str, Receiver]:
    receiver = Receiver()
    nodes.environment.update(receiver.equipment)
    nodes.restart()
    bucket = nodes.bucket(versioned=True)
    nodes.mc(1, "event", "add", f"s3{bucket}", NOTIFICATION_TARGET, "--event=put,delete")
    return bucket, receiver


@fixed_by("expiry-under-lock", **NEW)
def test_expiry_that_adds_a_delete_marker_announces_that(nodes: Nodes) -> None:
    bucket, receiver = watched_bucket(nodes)
    must(nodes.put(1, f"{bucket}/key", b"x", **LONG_AGO))
    set_rule(nodes, bucket, EXPIRE)
    until(
        "the events", lambda: entries(nodes, bucket, "DeleteMarker") and len(receiver.events) == 2
    )
    assert "s3:ObjectRemoved:DeleteMarkerCreated" in {e["EventName"] for e in receiver.events}


@fixed_by("protected-form-uploads", **NEW)
def test_event_of_an_encrypted_form_upload_has_the_etag_of_the_response(nodes: Nodes) -> None:
    bucket, receiver = watched_bucket(nodes)
    nodes.mc(1, "encrypt", "set", "sse-s3", f"s3{bucket}")
    form = nodes.s3().generate_presigned_post(bucket[1:], "key")
    sent = requests.post(form["url"], form["fields"], files={"file": b"x"}, timeout=30)
    until("the event", lambda: receiver.events)
    assert f'"{receiver.events[0]["Records"][0]["s3"]["object"]["eTag"]}"' == sent.headers["ETag"]


@fixed_by("tier-follows-version", **NEW)
def test_deleted_key_that_waits_for_its_tier_is_neither_listed_nor_pushed(
    nodes: Nodes, second: Server
) -> None:
    """The tier rejects the cleanup, so the records of the deleted versions stay on the drive."""
    bucket, target = nodes.bucket(versioned=True), nodes.bucket(versioned=True)
    add_cold_tier(nodes, bucket, second)
    deleted = {key: put_tiered(nodes, f"{bucket}/{key}", **LONG_AGO) for key in "abd"}
    second.mc("rb", "--force", "s3/" + nodes.list(1, bucket).one("StorageClass").lower())
    must(nodes.delete(1, bucket, lifecycle=""))
    for key, version in deleted.items():
        must(nodes.delete(1, f"{bucket}/{key}", versionId=version))
    kept = must(nodes.put(1, f"{bucket}/c", b"x")).version
    assert entries(nodes, bucket, "Key") == ["c"]
    assert nodes.get(1, bucket, versions="", **{"max-keys": "1"}).all("Key") == ["c"]
    job = start_as(nodes, ROOT_USER, "replicate", **copying(nodes.url(1), "target", bucket, target))
    until("the push", lambda: job_status(nodes, job).get("complete"))
    assert entries(nodes, target, "Key") == ["c"]
    must(nodes.delete(1, f"{bucket}/c", versionId=kept))
    assert nodes.delete(1, bucket).status == 409  # Nothing else names the tier's objects.
