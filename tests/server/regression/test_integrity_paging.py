# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client pages through a listing, and deletes what it has seen. No entry repeats, and none is missed."""

from __future__ import annotations

import itertools
import random
import uuid
from collections.abc import Iterator
from xml.etree import ElementTree

import pytest

from tests.server.regression.test_integrity_listings import fill
from tests.server.regression.test_integrity_moves import filled, paused_decommission
from tests.server.regression.test_integrity_pages import MARKERS, expected, walk
from tests.server.regression.ways import REPLICA
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import VERSIONING, Response, must

# A key with its version or upload ID. A common prefix and a listed object have no ID.
Entry = tuple[str, str]
KEYS = ["a", "a-1", "a/", "a/1", "a/b/2", "a[1]", "b-1", "b-2", "c"]
QUERIES = {"v1": {}, "list-type": {"list-type": "2"}, "versions": {"versions": ""}}
QUERIES["uploads"] = {"uploads": ""}
NEXT = MARKERS | {
    "uploads": {"key-marker": "NextKeyMarker", "upload-id-marker": "NextUploadIdMarker"}
}
# The parameters that a client can fill from the last entry.
OWN = NEXT | {"list-type": ["start-after"]}
FAULT = {"fails_on": "1.5.0"}


def entries(page: Response) -> list[Entry]:
    found = [
        (
            item.findtext("{*}Key") or item.findtext("{*}Prefix"),
            item.findtext("{*}VersionId") or item.findtext("{*}UploadId") or "",
        )
        for item in ElementTree.fromstring(page.body)
        if item.find("{*}Key") is not None or item.tag.endswith("CommonPrefixes")
    ]
    return sorted(found, key=lambda entry: entry[0])


def pages(
    nodes: Nodes, bucket: str, api: str, size: int, own: bool = False, **query: str
) -> Iterator[Response]:
    """Yield the pages, each from the next node. With `own`, the last entry serves as the marker."""
    query |= QUERIES[api] | {"max-uploads" if api == "uploads" else "max-keys": str(size)}
    for node in itertools.islice(itertools.cycle(nodes.all), 100):
        yield (page := nodes.request(node, "GET", bucket, query))
        if page.one("IsTruncated") != "true":
            return
        if own:
            query |= dict(zip(OWN[api], entries(page)[-1]))
        else:
            query |= {name: page.one(tag) for name, tag in NEXT[api].items()}


def put_at_one_time(nodes: Nodes, path: str, draw: random.Random) -> str:
    version = str(uuid.UUID(int=draw.getrandbits(128), version=4))
    must(nodes.request(1, "PUT", path, {"versionId": version}, REPLICA, b"x"))
    return version


def write_versions(nodes: Nodes, bucket: str, draw: random.Random) -> list[Entry]:
    """Write null versions, versions, delete markers and versions of equal time."""
    stored = []
    for key in draw.sample(KEYS, 5):
        path = f"{bucket}/{key}"
        for step in range(1 if key.endswith("/") else draw.randint(1, 4)):
            if key.endswith("/") or (draw.random() < 0.3 and (key, "null") not in stored):
                must(nodes.request(1, "PUT", path, {"versionId": "null"}, body=b""))
                stored.append((key, "null"))
            elif step and draw.random() < 0.3:
                stored.append((key, must(nodes.delete(1, path)).version))
            elif draw.random() < 0.5:
                stored.append((key, put_at_one_time(nodes, path, draw)))
            else:
                stored.append((key, must(nodes.put(1, path, b"x")).version))
    return stored


def write(nodes: Nodes, api: str, draw: random.Random) -> tuple[str, list[Entry]]:
    bucket = nodes.bucket(versioned=api == "versions" or draw.random() < 0.5)
    if api == "versions":
        return bucket, write_versions(nodes, bucket, draw)
    if api == "uploads":
        keys = draw.choices([key for key in KEYS if not key.endswith("/")], k=len(KEYS))
        return bucket, [(key, nodes.begin_upload(1, f"{bucket}/{key}")) for key in keys]
    fill(nodes, bucket, KEYS, b"")
    return bucket, [(key, "") for key in KEYS]


def remove(nodes: Nodes, bucket: str, api: str, entry: Entry) -> None:
    query = {"uploadId" if api == "uploads" else "versionId": entry[1]} if entry[1] else {}
    must(nodes.delete(1, f"{bucket}/{entry[0]}", **query))


def check_paging(nodes: Nodes, api: str, size: int, own: bool, draw: random.Random, **query: str):
    bucket, stored = write(nodes, api, draw)
    below: dict[Entry, list[Entry]] = {}
    for key, name in stored:
        for shown in expected(query["delimiter"], [key], query["prefix"]):
            common = query["delimiter"] and query["delimiter"] in key[len(query["prefix"]) :]
            below.setdefault((shown, "" if common else name), []).append((key, name))
    whole = entries(must(next(pages(nodes, bucket, api, 1000, **query))))
    assert sorted(whole) == sorted(below)
    seen, share = [], draw.choice([0.5, 1])
    for page in pages(nodes, bucket, api, size, own, **query):
        if page.status == 400 and own and api == "versions":
            # The one case in which the server cannot know the place.
            assert seen[-1] not in stored and seen[-1][0] in dict(stored)
            whole = whole[: len(seen)]
            break
        listed = entries(must(page))
        assert len(listed) <= size
        seen += listed
        for entry in (entry for shown in listed for entry in below[shown]):
            if entry in stored and draw.random() < share:
                remove(nodes, bucket, api, entry)
                stored.remove(entry)
    assert seen == whole, (api, size, own, query)


@pytest.mark.nightly
@fixed_by("pages-survive-deletes", pools=2, **FAULT)
def test_pages_of_each_size_have_each_entry_once_while_the_client_deletes(nodes: Nodes) -> None:
    draw = random.Random(120)
    # The last size holds each of these buckets, but for a few with many versions.
    for api, size, delimiter in itertools.product(NEXT, range(1, 13), ["", "/", "-"]):
        if size <= len(KEYS) or api == "versions":
            for own in (False, True) if size < 4 else (draw.random() < 0.3,):
                prefix = draw.choice(["", "", "a", "a/"])
                check_paging(nodes, api, size, own, draw, delimiter=delimiter, prefix=prefix)


def history(nodes: Nodes, equal_times: bool = False) -> tuple[str, list[str]]:
    """Return a bucket with seven versions of one key, and their IDs, newest first."""
    bucket, draw = nodes.bucket(versioned=True), random.Random(7)
    for _version in range(7):
        if equal_times:
            put_at_one_time(nodes, f"{bucket}/key", draw)
        else:
            must(nodes.put(1, f"{bucket}/key", b"x"))
    return bucket, must(nodes.get(1, bucket, versions="")).all("VersionId")


@pytest.mark.parametrize("equal_times", [False, True])
@fixed_by("pages-survive-deletes", **FAULT)
def test_cleanup_that_keeps_three_versions_keeps_the_newest(nodes: Nodes, equal_times: bool):
    bucket, versions = history(nodes, equal_times)
    count = itertools.count(1)
    for page in pages(nodes, bucket, "versions", 5):
        for entry in entries(must(page)):
            if next(count) > 3:
                remove(nodes, bucket, "versions", entry)
    assert nodes.get(1, bucket, versions="").all("VersionId") == versions[:3]


@fixed_by("pages-survive-deletes", **FAULT)
def test_own_marker_of_a_deleted_version_is_rejected_while_its_key_remains(nodes: Nodes) -> None:
    bucket, versions = history(nodes)
    query = {"versions": "", "key-marker": "key", "version-id-marker": versions[4]}
    assert nodes.request(1, "GET", bucket, query).all("VersionId") == versions[5:]
    remove(nodes, bucket, "versions", ("key", versions[4]))
    page = nodes.request(1, "GET", bucket, query)
    assert page.status == 400 and "send NextKeyMarker" in page.one("Message")


@fixed_by("pages-survive-deletes", **FAULT)
def test_new_null_version_does_not_move_the_marker(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["key", "last"])
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
    fill(nodes, bucket, ["key"])
    must(nodes.set(1, bucket, "versioning", VERSIONING % b"Suspended"))
    listing = pages(nodes, bucket, "versions", 2)
    must(next(listing))
    must(nodes.delete(1, f"{bucket}/key"))
    assert entries(next(listing)) == [("last", "null")]


@pytest.mark.parametrize("api", ["v1", "list-type"])
@fixed_by("pages-survive-deletes", **FAULT)
def test_pages_of_one_key_continue_after_a_prefix_that_is_a_key(nodes: Nodes, api: str) -> None:
    bucket, keys = nodes.bucket(), ["log", "log.1", "log.2"]
    fill(nodes, bucket, keys)
    assert walk(nodes, bucket, api, 1, prefix="log") == keys
    assert walk(nodes, bucket, api, 1, prefix="log.2") == ["log.2"]


@pytest.mark.nightly
@fixed_by("pages-survive-deletes", pools=2, environment=NO_SCANNER, **FAULT)
def test_pages_keep_their_place_in_a_key_with_versions_in_two_pools(nodes: Nodes) -> None:
    bucket, draw = filled(nodes, versioned=True), random.Random(2)
    for key in nodes.list(1, bucket).all("Key") * 2:
        put_at_one_time(nodes, f"{bucket}/{key}", draw)
    with paused_decommission(nodes, bucket) as (keys, _lock):
        for key, size in zip(keys, range(1, 6)):
            # These go to the second pool.
            put_at_one_time(nodes, f"{bucket}/{key}", draw)
            put_at_one_time(nodes, f"{bucket}/{key}", draw)
            must(nodes.delete(1, f"{bucket}/{key}"))
            whole, seen = entries(must(nodes.get(1, bucket, versions="", prefix=key))), []
            for page in pages(nodes, bucket, "versions", size, prefix=key):
                seen += entries(must(page))
                remove(nodes, bucket, "versions", seen[-1])
            assert len(whole) == 6 and seen == whole
