# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: a failed or aborted write leaves either the old object or the new one."""

from __future__ import annotations

import random
import shutil
import statistics
import time
from collections import Counter
from collections.abc import Callable
from socket import socket

import pytest

from tests.support.drives import data_directories, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import TAGS, VERSIONING, Response, must, receive
from tests.support.waiting import eventually


def abandon(send: Callable[[str], socket], paths: list[str], sample: str) -> None:
    """Send a request for each path, and disconnect at about the time the server commits it."""
    took = []
    for _round in range(9):
        began = time.monotonic()
        must(receive(send(sample)))
        took.append(time.monotonic() - began)
    usual, chance = statistics.median(took), random.Random(0)
    for path in paths:
        with send(path):
            time.sleep(chance.uniform(0.2, 1.1) * usual)
        time.sleep(usual / 2)


@fixed_by("commit-survives-disconnect")
def test_disconnect_during_an_overwrite_leaves_the_old_or_the_new_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    keys = [f"{bucket}/{number}" for number in range(250)]
    for key in keys:
        must(nodes.put(1, key, b"old"))
    abandon(lambda key: nodes.send(1, "PUT", key, body=b"new"), keys, f"{bucket}/sample")
    seen = Counter(repr(nodes.get(2, key)) for key in keys)
    assert set(seen) <= {"<200 b'old'>", "<200 b'new'>"}, seen


@pytest.mark.nightly
@fixed_by("commit-survives-disconnect", own=True)
def test_client_disconnect_while_setting_bucket_tags_does_not_erase_object_lock_settings(
    nodes: Nodes,
) -> None:
    sample, *buckets = (nodes.bucket(locked=True) for _number in range(150))

    def tag(bucket: str) -> socket:
        return nodes.send(1, "PUT", bucket, {"tagging": ""}, body=TAGS % b"new")

    abandon(tag, buckets * 3, sample)
    # Restart, because running nodes serve bucket settings from their cache.
    nodes.stop(*nodes.all)
    nodes.start(*nodes.all)
    locks = Counter(nodes.get(2, bucket, **{"object-lock": ""}).status for bucket in buckets)
    assert locks == {200: len(buckets)}


@pytest.mark.parametrize("suspended", [False, True], ids=["unversioned", "suspended"])
@fixed_by("undo-restores-object")
def test_overwrite_that_fails_for_lack_of_write_quorum_leaves_the_old_object_intact(
    nodes: Nodes, suspended: bool
) -> None:
    bucket = nodes.bucket(versioned=suspended)
    keys = {node: f"{bucket}/committed-by-{node}" for node in nodes.all}
    if suspended:
        for key in keys.values():
            must(nodes.put(1, key, b"an older version"))
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
    changed = []
    for good, key in keys.items():
        must(nodes.put(1, key, b"old"))
        # Make the write fail on all drives but one: put a directory where MinIO must write its backup of the object's metadata
        # file.
        for node in set(nodes.all) - {good}:
            for data in data_directories(nodes.file(node, key)):
                (data / "xl.meta.bkp/obstacle").mkdir(parents=True)
        meta = nodes.file(good, key) / "xl.meta"
        before = meta.read_bytes()
        must(nodes.put(1, key, b"new"), 400, 500, 503)
        if not meta.exists() or meta.read_bytes() != before:
            changed.append(key)
    assert changed == []


@fixed_by("majority-beats-newer-copy")
def test_unacknowledged_overwrite_on_a_single_drive_does_not_hide_the_object(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    names = {node: f"newer-on-{node}" for node in nodes.all}
    for lone, name in names.items():
        must(nodes.put(1, f"{bucket}/{name}", b"old"))
        with missed(nodes, f"{bucket}/{name}", *set(nodes.all) - {lone}):
            must(nodes.put(1, f"{bucket}/{name}", b"never acknowledged"))
    assert nodes.list(2, bucket).all("Key") == list(names.values())
    for name in names.values():
        assert nodes.put(2, f"{bucket}/{name}", b"x", if_none_match="*").status == 412
        assert nodes.get(2, f"{bucket}/{name}").body == b"old"


def interrupt_overwrite(nodes: Nodes, key: str) -> None:
    """Simulate an overwrite that reached only node 1. That node then has the new metadata file (xl.meta) and a backup of the old one."""
    saved = nodes.directory / "saved"
    shutil.copytree(nodes.file(1, key), saved)
    with missed(nodes, key, 2, 3):
        must(nodes.put(1, key, b"never acknowledged"))
    (data,) = data_directories(saved)
    data.mkdir(exist_ok=True)
    (saved / "xl.meta").rename(data / "xl.meta.bkp")
    data.rename(nodes.file(1, key) / data.name)
    saved.rmdir()


@pytest.mark.parametrize("older", [False, True], ids=["third-drive-empty", "third-drive-older"])
@fixed_by("interrupted-commit")
def test_interrupted_overwrite_is_rolled_back_if_all_three_drives_disagree(
    nodes: Nodes, older: bool
) -> None:
    """GET may return 503 until MinIO has undone the incomplete overwrite. It must then return the last acknowledged content."""
    key = f"{nodes.bucket()}/key"
    if older:
        must(nodes.put(1, key, b"older"))
    with missed(nodes, key, 3):
        must(nodes.put(1, key, b"acknowledged"))
    interrupt_overwrite(nodes, key)
    seen: list[Response] = []
    eventually(lambda: seen.append(nodes.get(2, key)) or seen[-1].status != 503, 60)
    assert seen[-1].body == b"acknowledged", seen[-1]
