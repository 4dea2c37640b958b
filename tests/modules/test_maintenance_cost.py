# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Maintenance costs what has changed. Work that must walk all objects does so once, and continues after an interruption."""

from __future__ import annotations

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
from tests.support.collection.maintenance import OPERATIONS, measure
from tests.support.collection.modules import account, execute, module
from tests.support.drives import STORED, fill, rot, stored_bucket
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize("operation", OPERATIONS)
def test_maintenance_walks_no_bucket(tmp_path: Path, operation: str) -> None:
    assert not measure(tmp_path, operation, 100)[1]


@fixed_by("heals-continue", fails_on="1.2.0", environment=NO_SCANNER)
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
        before = nodes.work()
        found = module(nodes, "heal", bucket=bucket[1:], scan_mode="deep")["heal"]
        read.append((nodes.work() - before)["read_bytes"])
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


def reboot(nodes: Nodes, node: int) -> None:
    nodes.kill(node)
    nodes.start(node, wait=False)


@fixed_by("heals-continue", fails_on="1.2.0", environment=NO_SCANNER)
def test_heal_continues_after_a_reboot_of_its_node(nodes: Nodes, monkeypatch) -> None:
    last = nodes.file(1, f"{stored_bucket(nodes)}/stored/1/{STORED - 1}")
    shutil.rmtree(last)
    reader = Reader(monkeypatch, lambda: reboot(nodes, 1))
    result = execute("heal", account(nodes), False)
    assert not result.get("failed"), result["msg"]
    assert reader.saw_each_once() and last.exists()


@fixed_by("heals-continue", passes_unpatched=True, environment=NO_SCANNER)
def test_heal_does_not_pass_over_a_drive_that_goes_offline(nodes: Nodes, monkeypatch) -> None:
    bucket = stored_bucket(nodes)
    Reader(monkeypatch, lambda: nodes.kill(3))
    result = execute("heal", {**account(nodes), "bucket": bucket[1:], "use_timeout": 3}, False)
    assert result["failed"] and f"{nodes.drive(3)} went offline" in result["msg"]


@fixed_by("heals-continue", passes_unpatched=True, environment=NO_SCANNER)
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

    must(nodes.put(1, f"{bucket}/a-locked-one", b"x"))
    with nodes.hold_lock(f"{bucket}/a-locked-one"):
        result = execute("heal", params, False)
    assert result["failed"] and f"no progress for {stall} seconds" in result["msg"]


@pytest.mark.parametrize("restarted", [False, True], ids=["continues", "a node has restarted"])
@fixed_by("heals-continue", passes_unpatched=True, environment=NO_SCANNER)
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


@fixed_by("heals-continue", fails_on="1.2.0", environment=NO_SCANNER)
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
