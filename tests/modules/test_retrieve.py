# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What retrieve.yml brings back, and what it refuses. test_retrieve_meanwhile.py adds clients and faults."""

from __future__ import annotations

import hashlib
import io
import json
import os
import re
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._operations import key_list
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import retrieve_job
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import sites as recovery
from tests.modules.backup_sites import NAME, SECRET, SSE_C, Backup, kms, rot, sites
from tests.modules.test_compare import ODD_KEYS
from tests.modules.test_rewind import DESCRIBED
from tests.support.builds import released
from tests.support.collection.modules import module
from tests.support.replicas import version_ids
from tests.support.s3 import must
from tests.support.waiting import until
from tests.support.webhook import Receiver

nightly = pytest.mark.nightly
BUCKET = f"/{NAME}"


@pytest.fixture
def receiver() -> Receiver:
    return Receiver()


@pytest.fixture
def backup(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, receiver: Receiver):
    monkeypatch.setattr(recovery, "PATIENCE", 8)
    monkeypatch.setattr(key_list, "FOLDER", str(tmp_path / "lists"))
    with sites(tmp_path, receiver.equipment, kms("B"), tls=True) as both:
        both.configure()
        yield both


def renew(backup: Backup, **settings) -> None:
    backup.lose_cluster()
    backup.configure(**settings)


def served(backup: Backup) -> dict[str, bytes]:
    keys = backup.cluster.list(1, BUCKET).all("Key")
    return {key: backup.cluster.get(1, f"{BUCKET}/{key}").body for key in keys}


def arrive(backup: Backup) -> None:
    ours = set(version_ids(backup.cluster, BUCKET))
    until("the copies", lambda: ours <= set(version_ids(backup.site, BUCKET)))


def time_of(backup: Backup, key: str) -> str:
    return backup.cluster.get(1, BUCKET, versions="", prefix=key).one("LastModified")


def write_every_kind(backup: Backup) -> None:
    s3, now = backup.cluster.s3(), datetime.now(timezone.utc)
    for key in ODD_KEYS:
        body = os.urandom(9 * (key[-1] != "/"))
        s3.put_object(Bucket=NAME, Key=key, Body=body, Expires=now, **DESCRIBED)
    kinds = {"plain": {}, "sse-s3": {"ServerSideEncryption": "AES256"}, "sse-c": SSE_C}
    for name, more in kinds.items():
        for size in (0, 3 << 20, 9 << 20):
            s3.upload_fileobj(
                io.BytesIO(os.urandom(size)), NAME, f"{name}/{size}", DESCRIBED | more
            )
    lock = {"ObjectLockMode": "COMPLIANCE", "ObjectLockRetainUntilDate": now + timedelta(9)}
    s3.put_object(Bucket=NAME, Key="locked", Body=b"x", ObjectLockLegalHoldStatus="ON", **lock)


def test_lost_cluster_gets_its_history_back_with_ids_times_tags_and_locks(backup: Backup) -> None:
    renew(backup, object_lock=True)
    write_every_kind(backup)
    for key in ("twice", "twice", "deleted"):
        backup.put(key, os.urandom(9))
    must(backup.cluster.delete(1, f"{BUCKET}/deleted"))
    assert "are complete" in backup.step("compare", read="/")
    before = backup.state()

    backup.lose_cluster()
    assert "run configure.yml first" in backup.step("retrieve", path="/")
    backup.configure()
    assert f"with {len(before)} versions" in backup.step("retrieve", True, path="/", history=True)
    assert "Came back: 3 keys, 12 MiB." in backup.step("retrieve", path=f"{NAME}/plain/")
    assert "have failed" not in backup.step("retrieve", path="/", history=True)
    assert backup.state() == before
    assert "Nothing has to come back" in backup.step("retrieve", path=NAME, history=True)
    assert "are complete" in backup.step("compare")


def test_default_is_the_served_version_of_each_key_with_one_event(backup: Backup, receiver) -> None:
    backup.put("expired", x_minio_source_mtime="2020-01-01T00:00:00Z")
    newest = [backup.put("prices", body) for body in (b"1", b"2", b"3")][-1]
    backup.put("erased")
    must(backup.cluster.delete(1, f"{BUCKET}/erased"))
    arrive(backup)
    renew(
        backup,
        lifecycle=[{"id": "old", "expire_days": 30}],
        notification=[
            {"id": "all", "arn": "arn:minio:sqs::PRIMARY:webhook", "events": ["s3:ObjectCreated:*"]}
        ],
    )
    said = backup.step("retrieve", path="/")
    assert re.search(
        "Came back: 1 keys, 1 B.*/prices.*/erased. are deleted.*/expired. have expired", said
    )
    assert version_ids(backup.cluster, BUCKET) == [newest]
    assert (
        backup.cluster.get(1, f"{BUCKET}/prices").headers["x-amz-replication-status"] == "COMPLETED"
    )
    assert re.search(
        "is deleted.*minio_retrieve_time", backup.step("retrieve", path=f"{NAME}/erased")
    )

    assert "Came back: 3 keys" in backup.step("retrieve", path="/", history=True)
    end = backup.put("end")
    until("the last event", lambda: f"{BUCKET}/end" in receiver.objects())
    created = [event for event in receiver.events if "Created:Put" in event["EventName"]]
    assert [event["Records"][0]["s3"]["object"]["versionId"] for event in created] == [newest, end]


@pytest.mark.parametrize("place", ["cluster", pytest.param("backup", marks=nightly)])
def test_time_brings_back_overwritten_and_deleted_keys_once(backup: Backup, place: str) -> None:
    renew(backup, object_lock=place == "cluster")
    if place == "cluster":
        write_every_kind(backup)
    old = {key: backup.put(key) for key in ("overwritten", "deleted", "same")}
    time, before = time_of(backup, "same"), backup.state()
    for key in {item["Key"] for item in before if item["Key"][-1] != "/"} - {"same", "deleted"}:
        backup.cluster.s3().put_object(Bucket=NAME, Key=key, Body=b"encrypted by ransomware")
    must(backup.cluster.delete(1, f"{BUCKET}/deleted"))
    backup.put("later")
    if place == "cluster":
        del backup.bucket["replication"]
    else:
        arrive(backup)
        for key in ("overwritten", "deleted"):
            must(backup.cluster.delete(1, f"{BUCKET}/{key}", versionId=old[key]))

    assert f"from {'this cluster' if place == 'cluster' else 'a replica'}" in backup.step(
        "retrieve", True, path=NAME, time=time
    )
    said = backup.step("retrieve", path=NAME, time=time)
    assert re.search(f"Came back.* 1 keys .{NAME}/later. did not exist at that time", said)
    assert "Nothing has to come back" in backup.step("retrieve", path=NAME, time=time)
    s3 = backup.cluster.s3()
    for item in before:
        where = {"Bucket": NAME, "Key": item["Key"]}
        got = s3.get_object(**where, **(SSE_C if "sse-c/" in item["Key"] else {}))
        assert hash(got["Body"].read()) == item["body"]
        assert s3.get_object_tagging(**where)["TagSet"] == item["tags"]
        kept = ("ETag", "Metadata", "ContentType", "ServerSideEncryption", "ObjectLockMode")
        assert [got.get(name) for name in kept] == [item.get(name) for name in kept]
    if place == "backup":
        until("the copy", lambda: backup.site.get(1, f"{BUCKET}/overwritten").body == b"good")


@nightly
def test_unreadable_old_version_comes_from_the_backup(backup: Backup) -> None:
    backup.put("key", body := os.urandom(1 << 20))
    time = time_of(backup, "key")
    rot(backup.cluster, "key")
    backup.put("key", b"bad")
    assert time in backup.step("retrieve", path=f"{NAME}/key")
    assert "Came back: 1 keys" in backup.step("retrieve", path=f"{NAME}/key", time=time)
    assert served(backup) == {"key": body}


@nightly
@pytest.mark.parametrize("lost", ["*/part.1", "xl.meta"])
def test_object_that_too_few_drives_have_comes_back(backup: Backup, lost: str) -> None:
    renew(backup, object_lock=True)
    lock = {"x_amz_object_lock_legal_hold": "ON"}
    version = backup.put("key", body := os.urandom(1 << 20), **lock)
    for drive in (1, 2):
        next((backup.cluster.drive(1, drive) / NAME / "key").glob(lost)).write_bytes(b"rot")
    assert "Came back: 1 keys" in backup.step("retrieve", path=f"{NAME}/key")
    got = backup.cluster.get(1, f"{BUCKET}/key", versionId=version)
    assert (got.body, got.headers["x-amz-object-lock-legal-hold"]) == (body, "ON")


@nightly
@pytest.mark.parametrize("history", [False, True])
def test_key_with_a_damaged_newest_copy_serves_no_older_version(backup: Backup, history) -> None:
    for key in ("damaged", "sound"):
        backup.put(key)
    time = time_of(backup, "sound")
    newest = backup.put("damaged", os.urandom(4 << 20))
    backup.cluster.s3().upload_fileobj(io.BytesIO(os.urandom(9 << 20)), NAME, "a-parts")
    arrive(backup)
    for key in ("damaged", "a-parts"):
        rot(backup.site, key)
    renew(backup)
    said = backup.step("retrieve", path="/", history=history)
    assert re.search(f"Came back: 1 keys.*2 have failed: .*/damaged .version {newest}", said)
    assert served(backup) == {"sound": b"good"}
    assert not backup.cluster.get(1, BUCKET, uploads="").all("UploadId")
    assert "Came back: 1 keys" in backup.step("retrieve", path=f"{NAME}/damaged", time=time)
    assert served(backup)["damaged"] == b"good"


@nightly
def test_newer_version_of_the_backup_needs_an_answer_unless_its_key_is_named(backup) -> None:
    for key in ("lost", "named", "undeleted"):
        backup.put(key, b"old")
    for key in ("lost", "named"):
        must(backup.cluster.delete(1, f"{BUCKET}/{key}", versionId=backup.put(key, b"new")))
    marker = must(backup.cluster.delete(1, f"{BUCKET}/undeleted")).version
    arrive(backup)
    must(backup.cluster.delete(1, f"{BUCKET}/undeleted", versionId=marker))
    assert "2 keys have a newer version" in backup.step("retrieve", path=NAME)
    assert "minio_retrieve_newer=skip" in backup.step("retrieve", path=NAME, keep="primary")
    assert "were skipped" in backup.step("retrieve", path=NAME, newer="skip", history=True)
    backup.step("retrieve", path=f"{NAME}/named")
    assert served(backup) == {"lost": b"old", "named": b"new", "undeleted": b"old"}
    assert "deleted on a replica" in backup.step("retrieve", path=NAME, newer="restore")
    assert served(backup) == {"lost": b"new", "named": b"new", "undeleted": b"old"}


@nightly
def test_null_version_of_an_earlier_bucket_does_not_replace_the_new_one(backup: Backup) -> None:
    rules = backup.bucket["replication"]
    for body in (b"first", b"second"):
        renew(backup, versioning="suspended", replication=[])
        must(backup.cluster.put(1, f"{BUCKET}/key", body))
        backup.configure(versioning="enabled", replication=rules)
        until("a copy", lambda: version_ids(backup.site, BUCKET))
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME, history=True)
    assert "Nothing has to come back" in backup.step("retrieve", path=NAME, history=True)
    ids = version_ids(backup.cluster, BUCKET)
    bodies = [backup.cluster.get(1, f"{BUCKET}/key", versionId=one).body for one in ids]
    assert bodies == [b"second", b"first"]


def test_plan_lists_every_key_and_refuses_what_does_not_fit(backup: Backup, monkeypatch) -> None:
    monkeypatch.setattr(key_list, "SHOWN", 2)
    renew(backup, object_lock=True)
    for number in range(3):
        backup.put(f"{number}", bytes(1 << 20), x_amz_object_lock_legal_hold="ON")
    del backup.bucket["object_lock"]
    renew(backup, quota="2MiB")
    for check in (True, False):
        assert re.search(
            "3 keys, 3 MiB. Its quota has room for 2 MiB.*exceeds the quota.*would lose their locks",
            backup.step("retrieve", check, path=NAME),
        )
    renew(backup, object_lock=True, quota="4MiB")
    listed = re.search(r"All 3 are listed in (\S+)", backup.step("retrieve", True, path=NAME))
    assert len(Path(listed[1]).read_text().splitlines()) == 3
    monkeypatch.setattr(retrieve_job, "OVERHEAD", 1 << 50)
    assert "does not fit" in backup.step("retrieve", path=NAME)
    assert version_ids(backup.cluster, BUCKET) == []


@pytest.mark.parametrize(
    ("free", "fits"), [(1000, 950), (100, 50), (50, 4), (20, 1), (10, 0), (0, 0)]
)
def test_restore_leaves_room_for_the_clients(free: int, fits: int) -> None:
    assert retrieve_job._spare(free, 1000) == fits


@nightly
def test_slips_are_refused_with_their_variable(backup: Backup) -> None:
    backup.put("folder/key")
    for options, words in (
        ({"path": ""}, "minio_retrieve_path is ''"),
        ({"path": "missing/key"}, "The buckets are"),
        ({"path": f"{NAME}/folder"}, "End a prefix with a slash"),
        ({"path": NAME, "time": "2026-01-31"}, "minio_retrieve_time: time is"),
        ({"path": NAME, "time": "2001-01-31T12:00Z"}, "had no key at 2001"),
        ({"path": NAME, "time": "2999-01-31T12:00Z"}, "in the future"),
        ({"path": f"{NAME}/folder/key", "time": "2001-01-31T12:00Z"}, "was not served at"),
        ({"path": NAME, "time": "2026-01-31T12:00Z", "history": True}, "Give one of them"),
        ({"path": NAME, "hide_newer": True}, "needs a time"),
        ({"path": NAME, "time": "2001-01-31T12:00Z", "hide_newer": True}, "Check the date"),
        ({"path": NAME, "newer": "yes"}, "give restore or skip"),
        ({"path": "probe"}, "no replica"),
        ({"path": "probe/key"}, "versioning is not enabled"),
    ):
        assert words in backup.step("retrieve", **options)


@nightly
def test_deny_binds_a_restore_as_it_binds_an_upload(backup: Backup) -> None:
    backup.put("key")
    unencrypted = {"Null": {"s3:x-amz-server-side-encryption": "true"}}
    deny = {"Effect": "Deny", "Principal": "*", "Action": "s3:PutObject", "Condition": unencrypted}
    policy = {"Version": "2012-10-17", "Statement": [deny | {"Resource": f"arn:aws:s3:::{NAME}/*"}]}
    renew(backup)
    must(backup.cluster.set(1, BUCKET, "policy", json.dumps(policy).encode()), 200, 204)
    for action in ("compare", "retrieve"):
        assert "forbids s3:PutObject for 1 keys" in backup.result(action, True, path=NAME)["msg"]
    backup.configure(encryption={"algorithm": "sse-s3"})
    assert "are complete" in backup.step("compare")
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME)


@nightly
def test_ciphertext_needs_the_permission_to_replicate(backup: Backup) -> None:
    backup.cluster.s3().put_object(Bucket=NAME, Key="key", Body=b"secret", **SSE_C)
    arrive(backup)
    reader = ("reader", SECRET)
    user = {"name": "reader", "secret_key": SECRET, "policies": ["readonly"]}
    module(backup.site, "apply", manifest={"users": [user]})
    asked = {"headers": {"x-minio-ciphertext": "true"}}
    assert backup.site.request(1, "GET", f"{BUCKET}/key", keys=reader, **asked).status == 403
    got = must(backup.site.request(1, "GET", f"{BUCKET}/key", keys=("replicator", SECRET), **asked))
    assert len(got.body) == 6 + 32 and b"secret" not in got.body


@nightly
def test_backup_site_of_1_5_0_gives_all_but_sse_c_and_its_cluster_is_refused(backup) -> None:
    backup.site.restart(released("1.5.0"))
    backup.put("plain")
    backup.cluster.s3().put_object(Bucket=NAME, Key="sealed", Body=b"x", **SSE_C)
    arrive(backup)
    assert re.search("cannot read 1 of 2.*sealed", backup.step("compare"))
    renew(backup)
    assert re.search("Came back: 1 keys.*update that site", backup.step("retrieve", path="/"))
    backup.cluster.restart(released("1.5.0"))
    for check in (True, False):
        assert "has no job for restores" in backup.step("retrieve", check, path="/")


@nightly
def test_time_needs_the_backup_site_unless_the_operator_does_without(backup: Backup) -> None:
    backup.put("key")
    time = time_of(backup, "key")
    backup.put("key", b"bad")
    backup.site.kill(1)
    for action in ("retrieve", "rewind"):
        assert "minio_retrieve_use_replicas=false" in backup.step(action, path=NAME, time=time)
    assert "Came back: 1" in backup.step("rewind", path=NAME, time=time, use_replicas=False)
    assert served(backup) == {"key": b"good"}


@nightly
def test_undo_time_knows_a_delete_that_only_the_backup_has(backup: Backup) -> None:
    backup.put("key")
    time = time_of(backup, "key")
    must(backup.cluster.delete(1, f"{BUCKET}/key"))
    arrive(backup)
    renew(backup)
    assert "1 older versions stay" in backup.step("retrieve", path="/")
    undo = re.search(r"undo_time is (\S+)\.", backup.step("retrieve", path=NAME, time=time))[1]
    assert served(backup) == {"key": b"good"}
    backup.step("rewind", path=NAME, time=undo, hide_newer=True)
    assert served(backup) == {}


def overwrite(backup: Backup, key: str, body: bytes, keeps: str) -> None:
    """Write under the version's ID. `keeps` names what else of its listing stays."""
    old = backup.cluster.get(1, BUCKET, versions="", prefix=key)
    forged = {"time": "x-minio-source-mtime", "etag": "x-minio-source-etag"}
    listed = {"time": old.one("LastModified"), "etag": hashlib.md5(b"good").hexdigest()}
    headers = {forged[name]: listed[name] for name in keeps.split()}
    query = {"versionId": old.one("VersionId")}
    for sent in ({}, headers):  # The server skips a write that names the stored ETag.
        must(backup.cluster.request(1, "PUT", f"{BUCKET}/{key}", query, sent, body))


@pytest.mark.parametrize(
    "mode", ["time", *(pytest.param(one, marks=nightly) for one in ("now", "history"))]
)
def test_version_that_was_overwritten_under_its_id_comes_back(backup: Backup, mode: str) -> None:
    attacks = {
        "a": (b"longer", ""),
        "b": (b"evil", ""),
        "c": (b"evil", "time"),
        "d": (b"evil", "time etag"),
    }
    for key in (*attacks, "sound"):
        backup.put(key)
    options = {"time": {"time": time_of(backup, "sound")}, "history": {"history": True}}.get(
        mode, {}
    )
    for key, attack in attacks.items():
        overwrite(backup, key, *attack)
    assert "Came back: 3 keys" in backup.step("retrieve", path=NAME, **options)
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME, read="/", **options)
    assert set(served(backup).values()) == {b"good"}
    arrive(backup)
    assert "Nothing has to come back" in backup.step("retrieve", path=NAME, read="/", **options)


def erase(backup: Backup, prefix: str) -> None:
    listed = backup.cluster.get(1, BUCKET, versions="", prefix=prefix)
    must(backup.cluster.delete_all(1, BUCKET, [*zip(listed.all("Key"), listed.all("VersionId"))]))


def test_erased_keys_come_back_only_for_a_named_path(backup: Backup) -> None:
    for key in ("erased/a", "erased/a", "erased/again", "kept"):
        backup.put(key, key.encode())
    before, time = backup.state(), time_of(backup, "kept")
    erase(backup, "erased/")
    again = backup.put("erased/again", b"new")
    assert re.search(
        f"are complete.*1 keys were erased.*{NAME}/erased/a\\.", backup.step("compare")
    )
    renew(backup)
    said = backup.step("retrieve", path="/", history=True)
    assert re.search(
        f"1 keys .{NAME}/erased/a. were erased.*minio_retrieve_path={NAME} for 1", said
    )
    assert f"1 versions of {NAME} are older than an erasure" in said
    assert version_ids(backup.cluster, BUCKET) == [again, before[-1]["VersionId"]]

    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME)
    assert backup.state()[0] == before[0]
    assert backup.site.get(1, f"{BUCKET}/erased/a").version == before[0]["VersionId"]
    assert "are complete" in backup.step("compare")
    erase(backup, "erased/")
    assert "Came back: 2 keys" in backup.step("retrieve", path="/", time=time)
    assert served(backup) == {key: key.encode() for key in ("erased/a", "erased/again", "kept")}


@nightly
@pytest.mark.parametrize("site", ["was down", "is of 2.0.0"])
def test_erased_key_comes_back_and_stays_on_a_backup_site_that(backup: Backup, site: str) -> None:
    version = backup.put("key")
    backup.site.stop(1) if site == "was down" else backup.site.restart(released("2.0.0"))
    erase(backup, "key")
    if site == "was down":
        backup.site.start(1)
    until(
        "the erasure",
        lambda: arrive(backup) or backup.site.get(1, f"{BUCKET}/key").status == 404,
        90,
    )
    assert "stay erased" in backup.step("retrieve", path="/")
    assert "Came back: 1 keys" in backup.step("retrieve", path=f"{NAME}/key")
    assert served(backup) == {"key": b"good"} and version in version_ids(backup.cluster, BUCKET)
    until("the copy", lambda: backup.site.get(1, f"{BUCKET}/key").body == b"good", 90)


@nightly
def test_lost_key_that_was_passed_on_as_deleted_does_not_come_back(backup: Backup) -> None:
    backup.put("key")
    renew(backup)
    for check, words in ((True, "1 repairs would be"), (False, "1 repairs were")):
        assert words in backup.step("repair", check, undone=f"{NAME}/key")
    until("the delete", lambda: backup.site.get(1, f"{BUCKET}/key").status == 404)
    assert "Nothing has to come back" in backup.step("retrieve", path=NAME)


@nightly
def test_hiding_spares_what_has_no_history_and_takes_sse_c(backup: Backup) -> None:
    backup.configure(versioning_excluded_prefixes=["tmp/"])
    backup.put("old")
    time, s3 = time_of(backup, "old"), backup.cluster.s3()
    s3.put_object(Bucket=NAME, Key="new/note", Body=b"pay", **SSE_C)
    for key in ("tmp/file", "new/"):
        s3.put_object(Bucket=NAME, Key=key)
    asked = {"time": time, "hide_newer": True}
    assert (
        "tmp/file: its prefix is excluded"
        in backup.result("retrieve", True, path=NAME, **asked)["msg"]
    )
    assert "Hidden: 1 keys" in backup.step("retrieve", path=f"{NAME}/new/", **asked)
    assert backup.cluster.list(1, BUCKET).all("Key") == ["new/", "old", "tmp/file"]
    assert "Nothing has to come back" in backup.step("rewind", path=NAME, prefix="ne", **asked)
