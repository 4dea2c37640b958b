# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance costs what has changed. Work that must walk all objects does so once, and continues after an interruption."""

from __future__ import annotations

import glob
import itertools
import json
import os
import shutil
import time
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api import heals
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Unreachable
from ansible_collections.oracle1.minio.plugins.module_utils._node import healer
from ansible_collections.oracle1.minio.plugins.module_utils._operations import heal
from tests.support.collection.maintenance import OPERATIONS, QUIET, fill, measure, work
from tests.support.collection.modules import account, execute, module
from tests.support.drives import differing
from tests.support.integrity import fixed_by
from tests.support.nodes import ROOT_USER, Nodes, must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly

# More than the 1,000 results after which a heal waits for its client.
STORED = 1500


@pytest.mark.parametrize("operation", OPERATIONS)
def test_maintenance_walks_no_bucket(tmp_path: Path, operation: str) -> None:
    assert not measure(tmp_path, operation, 100)[1]


@pytest.mark.parametrize("size", [8000, 40_000])
@pytest.mark.parametrize("drive", ["returned", "new"])
@fixed_by("repair-journal", fails_on="1.2.0", environment=QUIET)
def test_repair_of_many_versions_writes_little_more_than_their_shards(
    nodes: Nodes, size: int, drive: str
) -> None:
    bucket, bodies = nodes.bucket(versioned=True), {}
    key = f"{bucket}/key"
    for number in range(200):
        if number == 5:
            nodes.await_repairs()
            nodes.stop(3)
        if number % 50 == 49:
            must(nodes.delete(1, key))
        body = os.urandom(size)
        bodies[must(nodes.put(1, key, body)).version] = body
    if drive == "new":
        # Without the journals, only the heal of the drive repairs the key.
        nodes.stop(1, 2)
        shutil.rmtree(nodes.drive(3))
        for node in (1, 2):
            (nodes.file(node, ".minio.sys/repair/journal")).write_bytes(bytes(4096))
        nodes.start(1, 2, wait=False)
    nodes.start(3, wait=False)
    until("the repair", lambda: not differing(nodes, bucket), 180)
    # The shards have 100 * size. The node's start can discard some of them once.
    assert work(nodes, 3)["written_bytes"] < 150 * size + 3_000_000
    nodes.settle()
    nodes.await_repairs()
    nodes.kill(1)
    assert {version: nodes.get(3, key, versionId=version).body for version in bodies} == bodies


@fixed_by("repair-journal", fails_on="1.2.0", environment=QUIET)
def test_repair_of_many_versions_is_retried_if_its_temporary_files_vanish(nodes: Nodes) -> None:
    bucket, temporary = nodes.bucket(versioned=True), nodes.file(3, ".minio.sys/tmp")
    nodes.await_repairs()
    nodes.stop(3)
    key, bodies = f"{bucket}/key", [os.urandom(40_000) for _ in range(300)]
    versions = [must(nodes.put(1, key, body)).version for body in bodies]
    nodes.start(3, wait=False)

    def clear_as_a_start_does() -> bool:
        parts = glob.glob(f"{temporary}/*/*/part.1")
        if len(parts) > 1:
            Path(parts[0]).parents[1].rename(nodes.directory / "cleared")
        return len(parts) > 1 or not nodes.pending(1)

    until("a part of the repair", clear_as_a_start_does, 180)
    nodes.await_repairs(180)
    # The shards have 6 MB. A rewrite of xl.meta for each version adds 15 MB.
    assert work(nodes, 3)["written_bytes"] < 15_000_000
    assert differing(nodes, bucket) == []
    nodes.settle()
    nodes.kill(1)
    assert [nodes.get(3, key, versionId=version).body for version in versions] == bodies


@fixed_by("repair-journal", passes_unpatched=True, environment=QUIET)
def test_repair_of_many_versions_neither_revives_nor_loses_one(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    key = f"{bucket}/key"
    deleted, tagged = (must(nodes.put(1, key, b"before")).version for _ in range(2))
    nodes.await_repairs()
    nodes.stop(3)
    must(nodes.delete(1, key, versionId=deleted))
    kept = [must(nodes.put(1, key, b"%d" % number)).version for number in range(40)]
    tags = b"<Tagging><TagSet><Tag><Key>a</Key><Value>b</Value></Tag></TagSet></Tagging>"
    for version in tagged, kept[7]:
        must(nodes.set(1, key, "tagging", tags, versionId=version))
    nodes.start(3)
    nodes.await_repairs()
    assert differing(nodes, bucket) == []
    nodes.kill(1)
    assert nodes.get(3, bucket, versions="").all("VersionId") == [*reversed(kept), tagged]
    assert [nodes.get(3, key, tagging="", versionId=v).one("Value") for v in (tagged, kept[7])] == [
        "b",
        "b",
    ]


def rot(nodes: Nodes, node: int, path: str) -> None:
    with next(nodes.file(node, path).glob("*/part.1")).open("r+b") as file:
        file.write(bytes(1000))


@fixed_by("heals-continue", fails_on="1.2.0", environment=QUIET)
def test_heal_of_a_new_drive_retries_only_the_object_that_failed(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, range(20))
    must(nodes.put(1, f"{bucket}/the-last", os.urandom(2**20)))
    nodes.await_repairs()
    nodes.stop(3)
    rot(nodes, 2, f"{bucket}/the-last")
    shutil.rmtree(nodes.drive(3))
    nodes.start(3, wait=False)
    until("the end of the heal", lambda: "Healing of drive" in nodes.log(3), 180)
    assert "retried 0 times" in nodes.log(3) and "failed: 1)" in nodes.log(3)
    assert differing(nodes, f"{bucket}/stored") == []


@fixed_by("heals-continue", fails_on="1.2.0", environment=QUIET)
def test_heal_of_a_new_drive_continues_after_the_outage_of_a_peer(nodes: Nodes) -> None:
    bucket = stored_bucket(nodes)
    must(nodes.put(1, f"{bucket}/a-first-one", os.urandom(2**20)))
    nodes.stop(3)
    shutil.rmtree(nodes.drive(3))
    nodes.start(3, wait=False)
    until("a part of the heal", nodes.file(3, f"{bucket}/stored/0/200").exists, 180)
    nodes.kill(2)
    # Only a second walk restores this file: the comparison after the heal reads no parts.
    bait = next(nodes.file(3, f"{bucket}/a-first-one").glob("*/part.1"))
    bait.unlink()
    until("the outage", lambda: "pauses" in nodes.log(3) or "unable to heal" in nodes.log(3))
    nodes.start(2, wait=False)
    until("the end of the heal", lambda: "(healed: " in nodes.log(3), 300)
    assert not bait.exists() and "unable to heal" not in nodes.log(3)
    # The heal itself has counted every object, so it has left none to the comparison.
    healed = int(nodes.log(3).partition("is finished (healed: ")[2].partition(",")[0])
    assert STORED < healed < STORED + 100
    assert differing(nodes, f"{bucket}/stored") == []


@fixed_by("heals-continue", fails_on="1.2.0", environment=QUIET)
def test_heal_without_recursion_restores_buckets_and_walks_no_objects(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, range(20))
    nodes.await_repairs()
    shutil.rmtree(nodes.file(3, bucket))
    assert module(nodes, "heal", recursive=False)["heal"]["scanned"] == 0
    assert nodes.file(3, bucket).exists()


@fixed_by("heals-continue", passes_unpatched=True)
def test_deep_heal_reads_only_the_damaged_object_again(nodes: Nodes, monkeypatch) -> None:
    monkeypatch.setattr(heal, "PAUSE", 0)
    bucket, read = nodes.bucket(), []
    for number in range(40):
        must(nodes.put(1, f"{bucket}/{number:02} ü", os.urandom(2**20)))
    for damaged in (), (1, 2):
        for node in damaged:
            rot(nodes, node, f"{bucket}/07 ü")
        before = work(nodes)
        found = module(nodes, "heal", bucket=bucket[1:], scan_mode="deep")["heal"]
        read.append((work(nodes) - before)["read_bytes"])
    assert (found["scanned"], found["failed"]) == (40, 1) and read[1] < 1.5 * read[0]


class Reader:
    """Notes the objects that heals report, and calls `interrupt` once, after some of them."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, interrupt: Any) -> None:
        self.seen: list[str] = []
        read, pending = heals.Heal.read, [interrupt]

        def noting(running: heals.Heal) -> Any:
            if len(self.seen) >= 200 and pending:
                pending.pop()()
            items, status = read(running)
            self.seen += [item["object"] for item in items if "stored/" in item.get("object", "")]
            return items, status

        monkeypatch.setattr(heals.Heal, "read", noting)
        monkeypatch.setattr(heal, "PAUSE", 0.5)
        monkeypatch.setattr(heal, "SAVE_INTERVAL", 0)

    def saw_each_once(self) -> bool:
        """The one object whose position was not yet reported may be repeated."""
        return len(set(self.seen)) == STORED and len(self.seen) <= STORED + 1


def stored_bucket(nodes: Nodes) -> str:
    bucket = nodes.bucket()
    nodes.await_repairs()
    fill(nodes, bucket, range(STORED))
    return bucket


def reboot(nodes: Nodes, node: int) -> None:
    nodes.kill(node)
    nodes.start(node, wait=False)


@fixed_by("heals-continue", fails_on="1.2.0", environment=QUIET)
def test_heal_continues_after_a_reboot_of_its_node(nodes: Nodes, monkeypatch) -> None:
    last = nodes.file(1, f"{stored_bucket(nodes)}/stored/1/{STORED - 1}")
    shutil.rmtree(last)
    reader = Reader(monkeypatch, lambda: reboot(nodes, 1))
    result = execute("heal", account(nodes), False)
    assert not result.get("failed"), result["msg"]
    assert reader.saw_each_once() and last.exists()


@fixed_by("heals-continue", passes_unpatched=True, environment=QUIET)
def test_heal_does_not_pass_over_a_drive_that_goes_offline(nodes: Nodes, monkeypatch) -> None:
    bucket = stored_bucket(nodes)
    Reader(monkeypatch, lambda: nodes.kill(3))
    result = execute("heal", {**account(nodes), "bucket": bucket[1:], "use_timeout": 3}, False)
    assert result["failed"] and f"{nodes.drive(3)} went offline" in result["msg"]


@fixed_by("heals-continue", passes_unpatched=True, environment=QUIET)
def test_stall_timeout_ends_only_a_heal_without_progress(nodes: Nodes, monkeypatch) -> None:
    bucket, stall = stored_bucket(nodes), 6
    params = {**account(nodes), "bucket": bucket[1:], "wait_timeout": 0, "stall_timeout": stall}
    read, polls = heals.Heal.read, itertools.count()

    def late(running: heals.Heal) -> Any:
        """The server waits after 1,000 unread results, so the heal outlasts the timeout."""
        if next(polls) == 1:
            time.sleep(stall)
        return read(running)

    with monkeypatch.context() as patch:
        patch.setattr(heals.Heal, "read", late)
        found = module(nodes, "heal", **params)["heal"]
    assert found["scanned"] == STORED and found["seconds"] > stall

    # A download that its client does not read holds the lock for which the heal waits.
    must(nodes.put(1, f"{bucket}/a-locked-one", bytes(2**26)))
    with nodes.send(1, "GET", f"{bucket}/a-locked-one"):
        nodes.await_lock(f"{bucket}/a-locked-one")
        result = execute("heal", params, False)
    assert result["failed"] and f"no progress for {stall} seconds" in result["msg"]


@pytest.mark.parametrize("restarted", [False, True], ids=["continues", "a node has restarted"])
@fixed_by("heals-continue", passes_unpatched=True, environment=QUIET)
def test_next_run_continues_a_heal_unless_a_drive_may_have_changed(
    nodes: Nodes, monkeypatch, restarted: bool
) -> None:
    def lose_the_controller() -> None:
        raise Unreachable("the run ends")

    bucket, state = stored_bucket(nodes), nodes.directory / "cache/state.json"
    shutil.rmtree(nodes.file(2, f"{bucket}/stored/0/1"))
    params = {**account(nodes), "bucket": bucket[1:], "state_path": str(state), "use_timeout": -1}
    reader = Reader(monkeypatch, lose_the_controller)
    assert execute("heal", params, False)["failed"] and json.loads(state.read_text())["position"]
    if restarted:
        nodes.stop(3)
        nodes.start(3)
    found = execute("heal", params, False)["heal"]
    assert reader.saw_each_once() != restarted and not state.exists()
    assert found["scanned"] >= STORED and found["healed"] == (not restarted)


@fixed_by("heals-continue", fails_on="1.2.0", environment=QUIET)
def test_scrub_continues_after_a_reboot_and_remembers_what_failed(
    nodes: Nodes, monkeypatch
) -> None:
    monkeypatch.setattr(healer, "INTERVAL", 0.1)
    bucket = stored_bucket(nodes)
    must(nodes.put(1, f"{bucket}/a-damaged-one", os.urandom(2**20)))
    for node in (1, 2):
        rot(nodes, node, f"{bucket}/a-damaged-one")
    settings = healer.Settings(
        account(nodes)["endpoint"],
        [],
        [list(ROOT_USER)],
        directory=str(nodes.directory),
        scrub_days=30,
        scrub_mib_per_second=2000,
    )
    reader, service = Reader(monkeypatch, lambda: None), healer.Healer(settings)
    service.state.unscrubbed = [bucket[1:]]
    until("a part of the scrub", lambda: service.step() or len(reader.seen) >= 200)
    nodes.kill(1)
    nodes.start(1)
    service = healer.Healer(settings)
    until("its end", lambda: service.step() or service.state.scrub_ended, 180)
    assert reader.saw_each_once() and list(service.state.failed) == [f"{bucket[1:]}/a-damaged-one"]
