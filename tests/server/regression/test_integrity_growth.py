# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: a cluster that is full or half changed has a way out. tests/modules/test_growth.py crosses these states."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import time
from collections.abc import Iterator

import pytest

from tests.support.drives import empty, missed, mounted
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes, takes_writes
from tests.support.s3 import VERSIONING, must
from tests.support.waiting import eventually, until

ADMIN = "/minio/admin/v3"
OLD = {"fails_on": "1.4.0", "environment": NO_SCANNER}
pytestmark = pytest.mark.nightly


@contextlib.contextmanager
def first_pool_full(nodes: Nodes) -> Iterator[None]:
    """Restart the nodes on copies of these drives that have no free block."""
    nodes.stop(*nodes.all)
    with contextlib.ExitStack() as stack:
        for drive in map(nodes.drive, nodes.all):
            saved = drive.rename(f"{drive}-saved")
            stack.enter_context(mounted(drive, "-ttmpfs", "-osize=24m", "tmpfs"))
            shutil.copytree(saved, drive, dirs_exist_ok=True, copy_function=shutil.copyfile)
            with open(drive / ".minio.sys/ballast", "wb") as file:
                os.posix_fallocate(file.fileno(), 0, shutil.disk_usage(drive).free)
        nodes.start(*nodes.all, wait=False)
        assert eventually(lambda: all(takes_writes(nodes.url(n)) for n in nodes.all), 60)
        yield
        nodes.kill(*nodes.all)


def state(nodes: Nodes, node: int = 1) -> dict:
    return json.loads(must(nodes.get(node, f"{ADMIN}/pools/list")).body)[0]


def is_(nodes: Nodes, word: str) -> bool:
    return all(state(nodes, node)["decommissionInfo"][word] for node in nodes.all)


def order(nodes: Nodes, command: str, **query: str) -> int:
    query = {"pool": state(nodes)["cmdline"], **query}
    return nodes.request(2, "POST", f"{ADMIN}/pools/{command}", query).status


def in_first_pool(nodes: Nodes, bucket: str) -> list[str]:
    """Write objects, and return those that went to the first pool."""
    keys = [f"{bucket}/{os.urandom(4).hex()}" for _number in range(30)]
    for number, key in enumerate(keys):
        must(nodes.put(1 + number % 3, key, b"content"))
    return sorted(key for key in keys if nodes.file(1, key).exists())


@pytest.mark.parametrize("inline", ["on", "off"])
@fixed_by("full-drive-takes-settings", **OLD)
def test_full_cluster_starts_and_takes_a_bucket_with_its_settings(nodes: Nodes, inline) -> None:
    nodes.environment["ORACLE1_INLINE_OBJECTS"] = inline
    with first_pool_full(nodes):
        assert nodes.put(1, "/fresh", b"").status == 200
        assert nodes.set(2, "/fresh", "versioning", VERSIONING % b"Enabled").status == 200
        assert nodes.get(3, "/fresh", versioning="").one("Status") == "Enabled"
        assert nodes.put(1, "/fresh/key", b"content").status == 507


@fixed_by("full-drive-takes-settings", pools=2, **OLD)
def test_pool_without_a_free_block_is_decommissioned(nodes: Nodes) -> None:
    keys = in_first_pool(nodes, nodes.bucket())
    with first_pool_full(nodes):
        assert order(nodes, "decommission") == 200
        assert eventually(lambda: is_(nodes, "complete"), 60)
        assert {nodes.get(1, key).body for key in keys} == {b"content"}


@fixed_by("full-drive-takes-settings", pools=2, **OLD)
def test_upload_begins_on_a_node_whose_drive_lacks_the_bucket(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    nodes.await_repairs()
    nodes.file(3, bucket).rmdir()
    assert nodes.request(3, "POST", f"{bucket}/key", {"uploads": ""}).status == 200
    assert nodes.request(3, "POST", "/absent/key", {"uploads": ""}).status == 404


@fixed_by("pool-changes-resume", spare=1, **OLD)
def test_server_info_has_the_own_pools_while_a_peer_waits_with_another(nodes: Nodes) -> None:
    nodes.stop(2)
    nodes.pools = [nodes.all] * 2
    nodes.start(2, wait=False)

    def info():
        return nodes.get(1, f"{ADMIN}/info")

    until("the waiting node", lambda: (got := info()).status != 200 or b"initializing" in got.body)
    assert (answer := info()).status == 200
    servers = json.loads(answer.body)["servers"]
    assert [drive["pool_index"] for server in servers for drive in server["drives"]] == [0] * 3


@contextlib.contextmanager
def restarted_during_a_decommission(nodes: Nodes, bucket: str) -> Iterator[list[str]]:
    """The decommission waits for the lock of a key until the block ends."""
    keys = in_first_pool(nodes, bucket)
    condition = {"If-Match": nodes.request(2, "HEAD", keys[0]).etag}
    with nodes.send(2, "PUT", keys[0], None, condition, b"never whole", only=1):
        nodes.await_lock(keys[0])
        until("the decommission", lambda: order(nodes, "decommission") == 200)
        nodes.stop(1)
        nodes.start(1, wait=False)
        until("the node", lambda: takes_writes(nodes.url(1)))
        yield keys


@fixed_by("pool-changes-resume", pools=2, **OLD)
def test_decommission_continues_soon_after_a_restart(nodes: Nodes) -> None:
    with restarted_during_a_decommission(nodes, nodes.bucket()) as keys:
        assert not state(nodes)["decommissionInfo"]["complete"]
    assert eventually(lambda: is_(nodes, "complete"), 100)
    assert {nodes.get(1, key).body for key in keys} == {b"content"}
    assert order(nodes, "cancel", recommission="true") != 200 and is_(nodes, "complete")


@fixed_by("pool-changes-resume", pools=2, **OLD)
def test_stopped_pool_returns_to_service_for_good(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    with restarted_during_a_decommission(nodes, bucket) as keys:
        assert order(nodes, "cancel") == 200
    assert is_(nodes, "canceled") and not in_first_pool(nodes, bucket)
    assert order(nodes, "cancel", recommission="true") == 200
    assert in_first_pool(nodes, bucket)
    nodes.restart()
    assert in_first_pool(nodes, bucket) and not is_(nodes, "canceled")
    assert {nodes.get(3, key).body for key in keys} == {b"content"}


@fixed_by("replacement-names-losses", own=True, **OLD)
def test_heal_of_a_new_drive_names_what_it_lost_until_that_is_back(nodes: Nodes) -> None:
    def lost() -> set[tuple[str, str]]:
        answer = json.loads(must(nodes.get(1, f"{ADMIN}/repair-failures")).body)
        drives = answer.get("lost", ())
        return {(v["object"], v["version"]) for drive in drives for v in drive["versions"]}

    versioned, plain = nodes.bucket(versioned=True), nodes.bucket()
    key, other, deleted = f"{versioned}/a b", f"{plain}/other", f"{plain}/deleted"
    first, *_others = [must(nodes.put(1, path, b"old")).version for path in (key, other, deleted)]
    nodes.await_repairs()
    saved = shutil.copytree(nodes.file(3, key), nodes.directory / "saved")
    stale = shutil.copytree(nodes.file(3, deleted), nodes.directory / "stale")
    version = must(nodes.put(1, key, bytes(300_000))).version
    must(nodes.delete(1, deleted))
    nodes.stop(1)
    # Node 3 lacks a version and an object, and has missed a delete.
    for path in (key, other):
        shutil.rmtree(nodes.file(3, path))
    saved.rename(nodes.file(3, key))
    stale.rename(nodes.file(3, deleted))
    empty(nodes.drive(1))
    nodes.start(1, wait=False)
    tracker = nodes.file(1, ".minio.sys/buckets/.healing.bin")
    until("the heal", lambda: tracker.exists() and b"Finished\xc3" in tracker.read_bytes(), 150)

    assert lost() == {("a b", version), ("other", "null")}
    must(nodes.put(2, other, b"new"))
    assert lost() == {("a b", version)}
    must(nodes.delete(2, key, versionId=first))
    must(nodes.delete(2, versioned))
    assert eventually(lambda: not lost() and not nodes.file(1, ".minio.sys/lost-versions").exists())


@fixed_by("replacement-names-losses", own=True, **OLD)
def test_version_stays_listed_while_its_loss_cannot_be_recorded(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"content"))
    nodes.await_repairs()
    nodes.stop(1)
    shutil.rmtree(nodes.file(3, key))
    empty(nodes.drive(1))
    nodes.file(1, ".minio.sys/lost-versions").mkdir(parents=True)
    nodes.start(1, wait=False)
    until("the heal", lambda: f"unable to heal object {key[1:]}" in nodes.log(1), 150)

    assert nodes.file(2, f"{key}/xl.meta").exists()
    (drive,) = json.loads(must(nodes.get(1, f"{ADMIN}/repair-failures")).body)["lost"]
    assert "is a directory" in drive["error"]


@fixed_by("replacement-names-losses", own=True, **OLD)
def test_old_drive_saves_a_version_whose_other_shard_is_on_a_full_drive(nodes: Nodes) -> None:
    key, body = f"{nodes.bucket()}/key", os.urandom(300_000)
    must(nodes.put(1, key, body))
    nodes.await_repairs()
    shutil.rmtree(nodes.file(3, key))
    with first_pool_full(nodes):
        nodes.stop(1)
        with mounted(nodes.drive(1), "-ttmpfs", "-osize=48m", "tmpfs"):
            nodes.start(1, wait=False)
            until("the heal", lambda: not nodes.file(2, f"{key}/xl.meta").exists(), 150)
            time.sleep(6)  # A full drive looks for set-aside data every two seconds.
            nodes.stop(1)
        nodes.start(1, wait=False)
        until("the node", lambda: takes_writes(nodes.url(1)))
        time.sleep(6)
        # Putting the shard back needs a little room.
        nodes.file(2, ".minio.sys/ballast").unlink()
        assert eventually(lambda: nodes.get(2, key).body == body, 60)


@fixed_by("pool-changes-resume", pools=2, **OLD)
def test_key_without_quorum_fails_a_decommission_and_can_be_overwritten(nodes: Nodes) -> None:
    key, *_others = in_first_pool(nodes, nodes.bucket())
    nodes.await_repairs()
    with missed(nodes, key, 3):
        must(nodes.put(1, key, b"newer"))
    (nodes.file(1, key) / "xl.meta").unlink()
    until("the decommission", lambda: order(nodes, "decommission") == 200)
    until("its end", lambda: is_(nodes, "failed") or is_(nodes, "complete"))
    assert is_(nodes, "failed") and f"cannot move {key[1:]}" in nodes.log(1)
    must(nodes.put(2, key, b"newest"))
    assert nodes.get(3, key).body == b"newest"
    assert order(nodes, "decommission") == 200
    assert eventually(lambda: is_(nodes, "complete"), 60)
    assert nodes.get(3, key).body == b"newest"
