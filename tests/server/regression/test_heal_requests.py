# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A dry run changes no drive, and no option of a heal makes it unsafe."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Callable
from typing import Any

import pytest

from tests.support.drives import data_directories, differing, injected, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, PROBE, Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
Items = list[dict[str, Any]]


def begin_heal(nodes: Nodes, bucket: str, **options: bool) -> Callable[[], Items]:
    """Start a heal. The result waits for its end."""
    path, items = f"/minio/admin/v3/heal{bucket}", []
    body = json.dumps({"recursive": True, "scanMode": 1, **options}).encode()
    begun = must(nodes.request(1, "POST", path, {"forceStart": "true"}, body=body))
    token = {"clientToken": json.loads(begun.body)["clientToken"]}

    def ended() -> bool:
        state = json.loads(must(nodes.request(1, "POST", path, token)).body)
        items.extend(state.get("Items") or ())
        return state["Summary"] in ("finished", "stopped")

    def result() -> Items:
        until("the heal", ended)
        return items

    return result


def states(items: Items, kind: str) -> list[list[str]]:
    drives = (item["before"]["drives"] or () for item in items if item["type"] == kind)
    return [sorted(drive["state"] for drive in each) for each in drives]


@fixed_by("heal-requests", fails_on="2.0.0", environment=NO_SCANNER)
def test_dry_run_reports_damage_and_changes_no_drive(nodes: Nodes) -> None:
    bucket, empty = nodes.bucket(), nodes.bucket()
    with missed(nodes, f"{bucket}/key", 2, 3):
        must(nodes.put(1, f"{bucket}/key", PROBE))
    nodes.await_repairs()
    nodes.file(3, empty).rmdir()
    objects = begin_heal(nodes, bucket, dryRun=True, remove=True)()
    buckets = begin_heal(nodes, empty, dryRun=True, remove=True)()
    assert nodes.file(1, f"{bucket}/key/xl.meta").exists()
    assert not nodes.file(3, empty).exists()
    assert states(objects, "object") == [["missing", "missing", "ok"]]
    assert states(buckets, "bucket") == [["missing", "ok", "ok"]]
    begin_heal(nodes, empty)()
    assert nodes.file(3, empty).exists()


@fixed_by("heal-requests", fails_on="2.0.0")
def test_heal_waits_for_a_writer_although_its_request_says_nolock(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", PROBE))
    with nodes.hold_lock(f"{bucket}/key"):
        shutil.rmtree(nodes.file(3, f"{bucket}/key"))
        result = begin_heal(nodes, bucket, nolock=True)
        assert not eventually(nodes.file(3, f"{bucket}/key").exists, 3)
    result()
    assert differing(nodes, bucket) == []


@fixed_by("deleted-bucket-stays-deleted")
def test_heal_with_recreate_and_remove_keeps_an_empty_bucket(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    begin_heal(nodes, bucket, recreate=True, remove=True)()
    assert all(nodes.file(node, bucket).exists() for node in nodes.all)


@fixed_by("deleted-bucket-stays-deleted")
def test_heal_does_not_bring_back_a_bucket_that_is_being_deleted(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    nodes.await_repairs()
    slow = "?rmdir,unlinkat,?rename,?renameat,renameat2:delay_enter=2s"
    with (
        injected(nodes, 2, slow, nodes.file(2, bucket)),
        injected(nodes, 3, slow, nodes.file(3, bucket)),
    ):
        deletion = nodes.send(1, "DELETE", bucket)
        until("the first drive", lambda: not nodes.file(1, bucket).exists())
        result = begin_heal(nodes, bucket)
        came_back = eventually(nodes.file(1, bucket).exists, 1)
        must(receive(deletion))
        result()
    assert not came_back and not any(nodes.file(node, bucket).exists() for node in nodes.all)


@fixed_by("repair-journal")
def test_heal_replaces_metadata_with_a_wrong_checksum(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", PROBE))
    for node in (1, 3):
        file = nodes.file(node, f"{bucket}/key/xl.meta")
        file.write_bytes(file.read_bytes().replace(b"etag", b"gate"))
        nodes.heal(bucket)
        assert b"gate" not in file.read_bytes()


@fixed_by("repair-journal")
def test_heal_reports_the_size_of_a_version_whose_small_parts_are_missing(nodes: Nodes) -> None:
    """Drives without the part file still have the version, so it is lost and not absent."""
    bucket = nodes.bucket()
    upload = nodes.begin_upload(1, f"{bucket}/key")
    part = must(nodes.upload_part(1, f"{bucket}/key", upload, 1, os.urandom(1000)))
    must(nodes.complete_upload(1, f"{bucket}/key", upload, part.etag))
    for node in (2, 3):
        (data_directories(nodes.file(node, f"{bucket}/key"))[0] / "part.1").unlink()
    items = begin_heal(nodes, bucket, dryRun=True)()
    found = [(item["objectSize"], item.get("detail")) for item in items if item["type"] == "object"]
    assert [(size, "not found" in (detail or "")) for size, detail in found] == [(1000, False)]
