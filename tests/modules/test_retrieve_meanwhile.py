# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients act, and nodes die, between a restore's plan and its end."""

from __future__ import annotations

import os
import re
import threading
from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._recovery import (
    retrieve_bucket,
    retrieve_job,
)
from tests.modules.backup_sites import NAME, Backup, sites
from tests.modules.test_retrieve import BUCKET, arrive, renew, served, time_of
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until

nightly = pytest.mark.nightly


@pytest.fixture
def backup(tmp_path: Path, request):
    with sites(tmp_path, {}, {}, **getattr(request, "param", {})) as both:
        both.configure()
        yield both


def after_the_plan(monkeypatch: pytest.MonkeyPatch, action: Callable[[], object]) -> None:
    copy = retrieve_job.Run.copy

    def late(*arguments):
        monkeypatch.setattr(retrieve_job.Run, "copy", copy)
        action()
        return copy(*arguments)

    monkeypatch.setattr(retrieve_job.Run, "copy", late)


@pytest.mark.parametrize(
    "mode", ["served", *(pytest.param(one, marks=nightly) for one in ("history", "time", "drill"))]
)
def test_restore_leaves_what_clients_do_meanwhile(backup: Backup, monkeypatch, mode: str) -> None:
    cluster = backup.cluster
    keys = ("alone", "put", "deleted", "bulk", "version", "bulk-version")
    ids = {key: backup.put(key) for key in keys}
    options = {"time": time_of(backup, keys[-1])} if mode == "time" else {}
    if mode == "time":
        for key in keys:
            must(cluster.delete(1, f"{BUCKET}/{key}"))
        arrive(backup)
    elif mode == "drill":  # Without a rule, the delete of an absent key leaves no marker.
        rules = backup.bucket["replication"]
        renew(backup, replication=[])
        backup.bucket["replication"] = rules
    else:
        renew(backup)

    def clients() -> None:
        must(cluster.put(1, f"{BUCKET}/put", b"newer"))
        must(cluster.delete(1, f"{BUCKET}/deleted"))
        must(cluster.delete(1, f"{BUCKET}/version", versionId=ids["version"]))
        must(cluster.delete_all(1, BUCKET, [("bulk", ""), ("bulk-version", ids["bulk-version"])]))

    after_the_plan(monkeypatch, clients)
    said = backup.step("retrieve", path=NAME, history=mode == "history", **options)
    assert "5 keys were changed by clients meanwhile" in said and "failed" not in said
    assert ("To include them" if mode == "time" else "To keep those changes") in said
    assert served(backup) == {"alone": b"good", "put": b"newer"}
    assert (ids["put"] in version_ids(cluster, BUCKET)) == (mode in ("history", "time"))
    assert not list(cluster.directory.glob("*/.minio.sys/retrievals/deletes/*"))
    if mode == "served":  # A named path would return the keys that were erased meanwhile.
        assert not backup.result("retrieve", path="/").get("failed")


@nightly
def test_deletes_during_the_lease_of_a_dead_run_do_not_bind_the_next(backup, monkeypatch) -> None:
    version = backup.put("key")
    lease = retrieve_job.Run._lease
    with monkeypatch.context() as patch:
        patch.setattr(
            retrieve_job.Run, "_lease", lambda run, method: method == "POST" and lease(run, method)
        )
        backup.step("retrieve", path=NAME)
    must(backup.cluster.delete(1, f"{BUCKET}/key", versionId=version))
    assert list(backup.cluster.directory.glob("*/.minio.sys/retrievals/deletes/*"))
    assert not backup.result("retrieve", path=NAME).get("failed")
    assert version_ids(backup.cluster, BUCKET) == [version]


@pytest.mark.parametrize("change", ["overwritten", pytest.param("created", marks=nightly)])
def test_key_outside_the_copies_that_is_not_as_asked_fails_the_run(backup, monkeypatch, change):
    for key in ("overwritten", "restored"):
        backup.put(key)
    time = time_of(backup, "restored")
    backup.put("restored", b"bad")
    after_the_plan(monkeypatch, lambda: backup.put(change, b"evil"))
    asked = {"path": NAME, "time": time, "hide_newer": True}
    assert (
        f"as the clients left them: {NAME}/{change}. To"
        in backup.result("retrieve", **asked)["msg"]
    )
    assert "are as planned" in backup.step("retrieve", **asked)
    assert served(backup) == {"overwritten": b"good", "restored": b"good"}


@nightly
def test_lifecycle_rule_that_removes_a_lone_marker_revives_no_key(backup, monkeypatch) -> None:
    backup.put("key")
    renew(backup)
    must(backup.cluster.delete(1, f"{BUCKET}/key"))
    arrive(backup)

    def expire() -> None:
        # This runs in a thread, where no module can start.
        rule = {
            "Filter": {},
            "Status": "Enabled",
            "Expiration": {"ExpiredObjectDeleteMarker": True},
        }
        backup.cluster.s3().put_bucket_lifecycle_configuration(
            Bucket=NAME, LifecycleConfiguration={"Rules": [rule]}
        )
        until("the expiry", lambda: not version_ids(backup.cluster, BUCKET))

    after_the_plan(monkeypatch, expire)
    assert "Came back: 1 keys" in backup.step("retrieve", path=NAME, history=True)
    assert (served(backup), len(version_ids(backup.cluster, BUCKET))) == ({}, 2)


@nightly
@pytest.mark.parametrize("backup", [{}, {"pools": 2}], indirect=True)
def test_no_read_finds_an_old_version_while_a_history_arrives(backup: Backup) -> None:
    ids = [backup.put("key", os.urandom(size)) for size in (3 << 20, 9, 2 << 20, 300_000) * 3]
    renew(backup)
    seen, ended = set(), threading.Event()

    def read() -> None:
        while not ended.is_set():
            if (got := backup.cluster.request(1, "HEAD", f"{BUCKET}/key")).status == 200:
                oldest = backup.cluster.request(1, "HEAD", f"{BUCKET}/key", {"versionId": ids[0]})
                seen.add((got.version, oldest.status))

    (reader := threading.Thread(target=read)).start()
    backup.step("retrieve", path=NAME, history=True)
    until("a read", lambda: seen)
    ended.set()
    reader.join()
    assert seen == {(ids[-1], 200)}
    assert version_ids(backup.cluster, BUCKET) == ids[::-1]
    assert len(list(backup.cluster.directory.glob(f"*/{NAME}/key/xl.meta"))) == 3


@nightly
@pytest.mark.parametrize("backup", [{"count": 3, "drives": 1}], indirect=True)
def test_other_nodes_take_over_from_a_dead_one_and_no_job_stays(backup, monkeypatch) -> None:
    for number in range(200):
        must(backup.cluster.put(1, f"{BUCKET}/{number}", b"x"))
    arrive(backup)
    renew(backup)

    def kill() -> None:
        until("the first keys", lambda: len(os.listdir(backup.cluster.drive(1) / NAME)) > 5)
        backup.cluster.kill(1)

    (killer := threading.Thread(target=kill)).start()
    urls = [backup.cluster.url(node) for node in backup.cluster.all]
    said = backup.step("retrieve", path=NAME, endpoint=urls)
    killer.join()
    # A key that the node was storing can stay undecided until it is back.
    missed = 200 - int(re.search(r"Came back: (\d+) keys", said)[1])
    assert missed <= 16 and (f"{missed} have failed" in said) == bool(missed)
    backup.cluster.start(1)
    assert eventually(lambda: "failed" not in backup.step("retrieve", path=NAME), 60)
    assert len(backup.cluster.list(2, BUCKET).all("Key")) == 200
    assert b'"id"' not in backup.cluster.get(2, "/minio/admin/v3/list-jobs").body


@nightly
def test_job_needs_the_lease_of_its_run_and_stops_with_its_backup(backup, monkeypatch) -> None:
    backup.put("key")
    renew(backup)
    lease = retrieve_job.Run._lease
    with monkeypatch.context() as patch:
        patch.setattr(retrieve_job.Run, "_lease", lambda run, _method: lease(run, "DELETE"))
        assert "may have missed deletes" in backup.step("retrieve", path=NAME)
    after_the_plan(monkeypatch, lambda: backup.site.kill(1))
    assert "is unfinished" in backup.step("retrieve", path=NAME)
    assert served(backup) == {}


@nightly
def test_version_that_is_deleted_before_the_listing_stays_deleted(backup, monkeypatch) -> None:
    version, plan = backup.put("key"), retrieve_bucket.Retrieval.plan

    def late(step) -> None:
        must(backup.cluster.delete(1, f"{BUCKET}/key", versionId=version))
        plan(step)

    monkeypatch.setattr(retrieve_bucket.Retrieval, "plan", late)
    assert "changed by clients meanwhile" in backup.step("retrieve", path=NAME)
    assert served(backup) == {}


@nightly
def test_lease_is_renewed_while_all_jobs_wait_for_the_backup(backup, monkeypatch) -> None:
    for number in range(10):
        backup.put(f"{number}")
    renew(backup)
    monkeypatch.setattr(retrieve_job, "BATCH_KEYS", 1)
    monkeypatch.setattr(retrieve_job, "RENEWAL", 0.2)
    lease, renewals = retrieve_job.Run._lease, []

    def counted(run, method: str):
        answer = lease(run, method)
        renewals.append(method)
        if renewals.count("PUT") == 15:
            backup.site.thaw(1)
        return answer

    monkeypatch.setattr(retrieve_job.Run, "_lease", counted)
    after_the_plan(monkeypatch, lambda: backup.site.freeze(1))
    assert "Came back: 10 keys" in backup.step("retrieve", path=NAME)


@nightly
def test_second_replica_gets_a_restored_history_with_its_delete_marker(backup: Backup) -> None:
    backup.put("key")
    must(backup.cluster.delete(1, f"{BUCKET}/key"))
    arrive(backup)
    renew(backup, lifecycle=[{"id": "old", "expire_days": 900}])
    with other_site(backup.cluster) as second:
        replicate(backup.cluster, second, BUCKET, options=["--priority=9"], without="delete")
        backup.step("retrieve", path=NAME, history=True)
        ids = version_ids(backup.site, BUCKET)
        assert eventually(lambda: version_ids(second, BUCKET) == ids)
