# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages of a listing add up to the whole listing, also if the client deletes each page."""

from __future__ import annotations

import itertools
import random

import pytest

from tests.server.regression.test_integrity_listings import fill, prefixes
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import VERSIONING, must
from tests.support.waiting import until

# "c/" is both an object and a folder.
KEYS = ["a", "b", "b-1", "b-2", "b-3", "b-4", "c/", "c/1", "d", "e-1", "f"]
MARKERS = {
    "versions": {"key-marker": "NextKeyMarker", "version-id-marker": "NextVersionIdMarker"},
    "list-type": {"continuation-token": "NextContinuationToken"},
    "v1": {"marker": "NextMarker"},
}


def walk(nodes: Nodes, bucket: str, api: str, size: int, delete: bool = False, **query: str):
    """Return the keys and common prefixes of all pages, with a key once for each version."""
    query |= {"max-keys": str(size), **({} if api == "v1" else {api: "2" * (api == "list-type")})}
    names = []
    for _page in range(4 * len(KEYS)):
        page = must(nodes.request(1, "GET", bucket, query))
        keys = page.all("Key")
        names += sorted(keys + prefixes(page))
        if delete and keys:
            must(nodes.delete_all(1, bucket, zip(keys, page.all("VersionId") or ["null"] * size)))
        if page.one("IsTruncated") != "true":
            break
        query |= {name: page.one(tag) for name, tag in MARKERS[api].items()}
    return names


def expected(delimiter: str, keys: list[str] = KEYS, prefix: str = "", after: str = ""):
    """Return what S3 lists. It omits a common prefix that does not sort after the marker."""
    rests = [key.removeprefix(prefix) for key in keys if key.startswith(prefix)]
    names = {prefix + "".join(rest.partition(delimiter or "\0")[:2]) for rest in rests}
    return sorted(name for name in names if name > after)


@pytest.mark.parametrize("versions", [1, 2])
@fixed_by("listing-pages", fails_on="1.3.0")
def test_client_that_deletes_each_page_of_versions_empties_the_bucket(
    nodes: Nodes, versions: int
) -> None:
    for size in (1, 2, 3):
        bucket = nodes.bucket()
        fill(nodes, bucket, KEYS)
        must(nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled"))
        fill(nodes, bucket, KEYS * (versions - 1))
        whole = walk(nodes, bucket, "versions", 1000)
        assert set(whole) == set(KEYS)
        assert walk(nodes, bucket, "versions", size, delete=True) == whole
        assert nodes.delete(1, bucket).status == 204


@pytest.mark.parametrize("delimiter", ["/", "-"])
@pytest.mark.parametrize("api", MARKERS)
@fixed_by("listing-pages", fails_on="1.3.0")
def test_pages_have_each_key_and_common_prefix_once(nodes: Nodes, api: str, delimiter: str) -> None:
    bucket = nodes.bucket()
    for delete, size in itertools.product((False, True), (1, 2, 3, 1000)):
        fill(nodes, bucket, KEYS)
        assert walk(nodes, bucket, api, size, delete, delimiter=delimiter) == expected(delimiter)


@fixed_by("listing-pages", fails_on="1.3.0", pools=2)
def test_random_listings_of_two_pools_follow_the_rules_of_s3_with_a_node_down(nodes: Nodes) -> None:
    draw = random.Random(90)
    names = ["".join(parts) for parts in itertools.product("ab", ["", "-", "/"], ["", "a", "b-c"])]
    written, bucket = draw.sample(names, 15), nodes.bucket(versioned=True)
    fill(nodes, bucket, written)
    nodes.kill(3)
    for key in written[:5]:
        must(nodes.delete(1, f"{bucket}/{key}"))
    for _listing in range(150):
        api, start = draw.choice([("v1", "marker"), ("list-type", "start-after")])
        delimiter, prefix = draw.choice(["", "/", "-"]), draw.choice(["", "", "a", "b-", "b/"])
        after = draw.choice(["", draw.choice([name for name in names if name.startswith(prefix)])])
        size = draw.randint(1, 4)
        query = {"delimiter": delimiter, "prefix": prefix} | ({start: after} if after else {})
        listing = walk(nodes, bucket, api, size, **query)
        assert listing == expected(delimiter, written[5:], prefix, after), (api, size, query)


@fixed_by("listing-pages", passes_unpatched=True)
def test_delete_marker_does_not_hide_the_common_prefix_of_the_next_page(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    fill(nodes, bucket, ["a", "b-1", "b-2", "c"])
    must(nodes.delete(1, f"{bucket}/b-1"))
    query = {"delimiter": "-", "start-after": "0"}
    assert walk(nodes, bucket, "list-type", 1, **query) == ["a", "b-", "c"]


@pytest.mark.parametrize("api", ["versions", "list-type"])
@fixed_by("listing-pages", fails_on="1.3.0")
def test_versions_whose_deletion_waits_for_a_replica_do_not_end_a_listing(
    nodes: Nodes, api: str
) -> None:
    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        if api == "list-type":
            # Below the deleted version, each key has a delete marker.
            fill(nodes, bucket, list("abcdefgh"))
            for key in "abcdefgh":
                must(nodes.delete(1, f"{bucket}/{key}"))
        ids = {key: must(nodes.put(1, f"{bucket}/{key}", b"x")).version for key in "abcdefghyz"}
        until("the replicas", lambda: set(version_ids(site, bucket)) >= set(ids.values()))
        site.kill(1)
        for key in "abcdefgh":
            must(nodes.delete(1, f"{bucket}/{key}", versionId=ids[key]))
        until("the deletes", lambda: walk(nodes, bucket, api, 1000) == ["y", "z"])
        assert walk(nodes, bucket, api, 2) == ["y", "z"]


@fixed_by("listing-pages", fails_on="1.3.0")
def test_common_prefixes_that_are_longer_than_a_page_share_one_scan(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, [f"{name}-{number}" for name in "abcd" for number in range(3)])
    query, scans = {"delimiter": "-", "max-keys": "1"}, set()
    for name in "abc":
        page = must(nodes.request(1, "GET", bucket, query))
        assert prefixes(page) == [f"{name}-"]
        query["marker"] = page.one("NextMarker")
        scans.add(query["marker"].partition("[")[2])
    # The first page starts no scan.
    assert len(scans) == 2
