# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An overwrite removes the copy that it replaces in another pool, and a quota counts a key in two pools once."""

from __future__ import annotations

import contextlib
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from tests.server.regression.test_quotas import KB, MIB, limit, room_is
from tests.server.regression.test_split_keys import (
    NEW,
    POOLS,
    begin_decommission,
    folders,
    holders,
    offline,
    place,
    split,
)
from tests.support.drives import injected
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import VERSIONING, must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly


@fixed_by("one-pool-per-object", **NEW)
def test_overwrite_in_another_pool_frees_the_replaced_copy(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    place_of = {name: f"{bucket}/{name}" for name in ("parts", "put", "refused")}
    for name in ("put", "refused"):
        split(nodes, place_of[name], 1)
    must(nodes.put(1, place_of["put"], bytes(10 * KB)))
    assert nodes.put(1, place_of["refused"], b"x", if_none_match="*").status == 412

    must(nodes.put(1, key := place_of["parts"], bytes(50 * KB)))
    place(nodes, key, 2)
    upload = nodes.begin_upload(1, key)
    place(nodes, key, 1)
    etag = must(nodes.upload_part(1, key, upload, 1, b"1" * 40 * KB)).etag
    must(nodes.complete_upload(1, key, upload, etag))

    assert [holders(nodes, key) for key in place_of.values()] == [[2], [2], [1, 2]]
    assert nodes.get(1, key).body == b"1" * 40 * KB
    must(nodes.delete(1, place_of["refused"]))
    assert room_is(nodes, limit(nodes, bucket, 100 * KB), 50 * KB, node=1)


@fixed_by("one-pool-per-object", passes_unpatched=True, **POOLS)
def test_overwrite_keeps_other_versions_and_a_copy_that_takes_no_delete(nodes: Nodes) -> None:
    bucket, plain = nodes.bucket(versioned=True), f"{nodes.bucket()}/key"
    old, _new = split(nodes, key := f"{bucket}/key", 1)
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
    must(nodes.put(1, key, b"null"))
    assert nodes.get(1, key, versionId=old).body == b"old"
    split(nodes, plain, 1)
    with offline(nodes, 1, 2):
        must(nodes.put(1, plain, b"third"))
        assert nodes.get(1, plain).body == b"third"
    assert nodes.get(1, plain).body == b"third"


@fixed_by("one-pool-per-object", fails_on="2.0.0", pools=2, environment=NO_SCANNER)
def test_listing_has_a_key_that_an_overwrite_takes_to_another_pool(nodes: Nodes) -> None:
    bucket = nodes.bucket()

    def folder(node: int, pool: int, name: str) -> Path:
        return nodes.drive(node, 1, pool) / bucket[1:] / name

    def move(name: str, pool: int) -> None:
        for node in nodes.all:
            if folder(node, 3 - pool, name).exists():
                folder(node, 3 - pool, name).rename(folder(node, pool, name))

    for name in ("a/b", "z"):
        must(nodes.put(1, f"{bucket}/{name}", b"old"))
    move("z", 2)
    upload = nodes.begin_upload(1, key := f"{bucket}/z")
    etag = must(nodes.upload_part(1, key, upload, 1, b"new")).etag
    for name in "az":
        move(name, 1)
    # The walk of the second pool has ended, while that of the first one waits before the key.
    with contextlib.ExitStack() as stack:
        pool = stack.enter_context(ThreadPoolExecutor())
        for node in nodes.all:
            slow = injected(nodes, node, "getdents64:delay_enter=3s:when=1", folder(node, 1, "a"))
            stack.enter_context(slow)
        listing = pool.submit(nodes.list, 2, bucket)
        time.sleep(1)
        must(nodes.complete_upload(1, key, upload, etag))
        assert must(listing.result()).all("Key") == ["a/b", "z"]
    assert not folder(1, 1, "z").exists()


@fixed_by("exact-quotas", **NEW)
def test_key_counts_once_while_it_is_moved(nodes: Nodes) -> None:
    key = f"{(bucket := nodes.bucket(versioned=True))}/key"

    def parts() -> set[Path]:
        return {part for folder in folders(nodes, key, 1) for part in folder.glob("*/part.1")}

    must(nodes.put(1, key, bytes(MIB)))
    place(nodes, key, 1)
    older = parts()
    must(nodes.put(1, key, bytes(MIB)))
    limit(nodes, bucket, 2 * MIB + KB)
    # The move has copied the older version, and waits for the newer one.
    with injected(nodes, 1, "openat:delay_enter=20s", *parts() - older):
        assert begin_decommission(nodes, 1) == 200
        until("the copy", lambda: holders(nodes, key) == [1, 2])
        assert nodes.put(1, f"{bucket}/fits", bytes(KB)).status == 200
    until("the move", lambda: holders(nodes, key) == [2])
    assert eventually(lambda: room_is(nodes, bucket, 0, node=1), 10)
