# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repairs of many versions and the heal of a new drive do their work once."""

from __future__ import annotations

import glob
import itertools
import os
import shutil
from pathlib import Path

import pytest

from tests.support.drives import STORED, differing, fill, rot, stored_bucket
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import until

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize("size", [8000, 40_000])
@pytest.mark.parametrize("drive", ["returned", "new"])
@fixed_by("repair-journal", fails_on="1.2.0", environment=NO_SCANNER)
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
    assert nodes.work(3)["written_bytes"] < 150 * size + 3_000_000
    nodes.settle()
    nodes.await_repairs()
    nodes.kill(1)
    assert {version: nodes.get(3, key, versionId=version).body for version in bodies} == bodies


@fixed_by("repair-journal", fails_on="1.2.0", environment=NO_SCANNER)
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
    assert nodes.work(3)["written_bytes"] < 15_000_000
    assert differing(nodes, bucket) == []
    nodes.settle()
    nodes.kill(1)
    assert [nodes.get(3, key, versionId=version).body for version in versions] == bodies


@fixed_by("repair-journal", passes_unpatched=True, environment=NO_SCANNER)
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


@fixed_by("heals-continue", fails_on="1.2.0", environment=NO_SCANNER)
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


@fixed_by("heals-continue", fails_on="1.2.0", environment=NO_SCANNER)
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


def catch_up(nodes: Nodes) -> int:
    """Start node 3. Return the bytes that all nodes write to drives and sockets until it is repaired."""
    before = nodes.work()["written_bytes"]
    nodes.start(3, wait=False)
    nodes.await_repairs(300)
    return nodes.work()["written_bytes"] - before


@fixed_by("set-aside", fails_on="1.3.0", environment=NO_SCANNER)
def test_full_deletion_records_do_not_raise_the_traffic_of_a_repair(nodes: Nodes) -> None:
    costs = []
    for size in (0, 120 << 10):
        bucket = nodes.bucket()
        nodes.await_repairs()
        nodes.stop(3)
        for node, number, end in itertools.product(nodes.all, range(256), ("", ".old")):
            records = nodes.file(node, f".minio.sys/deletions/versions/{number:02x}{end}")
            records.parent.mkdir(parents=True, exist_ok=True)
            records.write_bytes(os.urandom(size))
        for number in range(300):
            must(nodes.put(1, f"{bucket}/{number}", bytes(1000)))
        costs.append(catch_up(nodes) // 300)
        assert differing(nodes, bucket) == []
        nodes.settle()
    print(f"bytes for each missed object, without and with records: {costs}")
    assert costs[1] <= 2 * costs[0]


@fixed_by("repair-journal", fails_on="1.3.0", environment=NO_SCANNER)
def test_traffic_for_missed_deletes_of_versions_is_linear(nodes: Nodes) -> None:
    costs = []
    for count in (100, 400):
        bucket = nodes.bucket(versioned=True)
        kept, *others = (must(nodes.put(1, f"{bucket}/key", b"x")).version for _ in range(count))
        nodes.await_repairs()
        nodes.stop(3)
        must(nodes.delete_all(1, bucket, [("key", version) for version in others]))
        costs.append(catch_up(nodes))
        assert differing(nodes, bucket) == []
        nodes.settle()
        assert nodes.get(3, bucket, versions="").all("VersionId") == [kept]
    print(f"bytes for 100 and 400 missed deletes: {costs}")
    assert costs[1] <= 5 * costs[0]
