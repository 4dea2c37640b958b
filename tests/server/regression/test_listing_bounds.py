# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A listing takes any prefix and marker, and no single entry spoils its page."""

from __future__ import annotations

import itertools
import re
from xml.etree import ElementTree

import pytest

from tests.server.regression.test_integrity_listings import fill
from tests.server.regression.test_integrity_pages import expected, walk
from tests.support.drives import injected, missed
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly
STARTS = {"v1": "marker", "list-type": "start-after", "versions": "key-marker"}
APIS = {"v1": {}, "list-type": {"list-type": "2"}, "versions": {"versions": ""}}
KMS = {"MINIO_KMS_SECRET_KEY": "key:" + "A" * 43 + "="}


def differences(nodes: Nodes, keys: list[str], *choices: tuple) -> list[tuple]:
    """List with each API and delimiter, and each of the prefixes, markers and page sizes."""
    bucket, wrong = nodes.bucket(), []
    fill(nodes, bucket, keys)
    for api, delimiter, prefix, after, size in itertools.product(STARTS, ("", "/"), *choices):
        query = {"delimiter": delimiter, "prefix": prefix} | ({STARTS[api]: after} if after else {})
        if nodes.request(1, "GET", bucket, query | APIS[api] | {"max-keys": "0"}).status != 200:
            wrong.append((api, query, "is refused"))
        elif (names := walk(nodes, bucket, api, size, **query)) != expected(
            delimiter, keys, prefix, after
        ):
            wrong.append((api, query, size, names))
    return wrong


@fixed_by("listing-pages", fails_on="2.0.0")
def test_prefix_and_marker_are_compared_as_text(nodes: Nodes) -> None:
    keys = ["..b", ".a", "a", "d/..b", "d/.a", "d/e", "d/e[", "z"]
    prefixes = ("", ".", "..", "d/", "d/.", "d/..", "d//", "d/../", "../", "./d", "d/../z")
    assert differences(nodes, keys, prefixes, ("", ".", "d/../e", "zz"), (2,))[:5] == []
    bucket, tagged = nodes.bucket(), "a[minio_cache:v2,return:]"
    fill(nodes, bucket, ["a0", tagged, "b"])
    assert nodes.list(1, bucket, **{"start-after": tagged}).all("Key") == ["b"]
    assert nodes.list(1, "/absent", prefix="a//").status == 404
    assert nodes.get(1, bucket, versions="", **{"version-id-marker": "null"}).status == 400
    nodes.begin_upload(1, f"{bucket}/d/.a")
    for prefix, names in (("d/.", ["d/.a"]), ("d/../d/", [])):
        assert must(nodes.get(1, bucket, uploads="", prefix=prefix)).all("Key") == names
    # Other requests and other parameters keep their check.
    assert nodes.get(1, f"{bucket}/b", prefix="..").status == 400
    assert nodes.get(1, bucket, versions="", **{"version-id-marker": ".."}).status == 400


@fixed_by("listing-pages")
def test_folder_objects_and_their_neighbours_are_listed_from_any_marker(nodes: Nodes) -> None:
    long = "l" * 252
    keys = ["a!", "a-1", "a-2", "a/", "a/1", "a/2", "a0", "b/", "b/c/", "b/c/1", "c/", "c/1"]
    markers = ("", "a", "a-1", "a/", "a/1", "b/", "b/c/")
    assert differences(nodes, keys, ("",), markers, (1, 2)) == []
    assert differences(nodes, [f"{long}/1", f"{long}/2"], (f"{long}/",), ("",), (1,)) == []
    bucket = nodes.bucket()
    fill(nodes, bucket, ["a", "b"])
    query = {"key-marker": "a", "version-id-marker": "null", "max-keys": "0"}
    assert must(nodes.get(1, bucket, versions="", **query)).all("Key") == []


@fixed_by("listing-pages", fails_on="2.0.0")
def test_scan_that_cannot_be_resumed_is_given_up(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, list("abcde"))

    def after(node: int, marker: str) -> str:
        return must(nodes.get(node, bucket, marker=marker, **{"max-keys": "1"})).one("NextMarker")

    marker = after(1, "a[minio_cache:v2,return:]")
    scan = re.findall("id:(.*?),", marker)[0]
    assert scan in after(1, marker)
    for node in nodes.all:
        after(node, marker.replace(",p:0,", ",p:9,"))
    assert eventually(lambda: scan not in after(1, marker), 5)


@fixed_by("s3-details", fails_on="2.0.0")
def test_name_of_metadata_cannot_break_a_listing(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.request(1, "PUT", f"{bucket}/a", None, {"x-amz-meta-a$b": "1", "x-amz-meta-c": "2"}))
    must(
        nodes.request(1, "PUT", f"{bucket}/b", {"x-amz-meta-a><forged": "1", "x-amz-meta-d:": "1"})
    )
    for query in ({"list-type": "2"}, {"versions": ""}):
        page = must(nodes.get(1, bucket, metadata="true", **query))
        assert (page.all("Key"), page.all("X-Amz-Meta-C")) == (["a", "b"], ["2"])
        assert not re.search(rb"\$|forged|:>", page.body)
        ElementTree.fromstring(page.body)
    assert nodes.get(1, f"{bucket}/a").headers["x-amz-meta-a$b"] == "1"


@fixed_by("s3-details", fails_on="2.0.0", count=1, standalone=["drive"], environment=KMS)
def test_encrypted_object_with_an_odd_etag_does_not_fail_its_page(nodes: Nodes) -> None:
    bucket, etags = nodes.bucket(), []
    # A replica keeps the ETag of its source, which another product may have made.
    for key, etag in (("a", ""), ("b", "not-hexadecimal"), ("c", "ab" * 48), ("d", "")):
        headers = {"x-amz-server-side-encryption": "AES256"}
        headers |= {"x-minio-source-etag": etag} if etag else {}
        etags.append(must(nodes.request(1, "PUT", f"{bucket}/{key}", None, headers, b"x")).etag)
    page = nodes.list(1, bucket)
    assert (page.all("Key"), page.all("Size")) == (list("abcd"), ["1"] * 4)
    assert all(etags[at].strip('"') in page.all("ETag")[at] for at in (0, 3))


@fixed_by(
    "majority-beats-newer-copy", count=1, drives=4, standalone=["drive"], environment=NO_SCANNER
)
def test_copy_with_another_parity_on_one_drive_does_not_hide_the_object(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), []
    classes = ("STANDARD", "REDUCED_REDUNDANCY")
    for lone, newer, order in itertools.product(range(1, 5), (False, True), (1, -1)):
        keys.append(key := f"{lone}-{newer}-{order}")
        files = [nodes.drive(1, drive) / bucket[1:] / key / "xl.meta" for drive in range(1, 5)]
        first, second = classes[::order]
        must(nodes.put(1, f"{bucket}/{key}", b"x" * (1 if newer else 2), x_amz_storage_class=first))
        older = {file: file.read_bytes() for file in files if (file == files[lone - 1]) != newer}
        must(
            nodes.put(1, f"{bucket}/{key}", b"x" * (2 if newer else 1), x_amz_storage_class=second)
        )
        for file, content in older.items():
            file.write_bytes(content)
    for page in (nodes.list(1, bucket), nodes.get(1, bucket, versions="")):
        assert (page.all("Key"), set(page.all("Size"))) == (sorted(keys), {"1"})


@fixed_by("listing-pages", fails_on="2.0.0")
def test_folder_is_listed_only_while_it_has_a_current_key(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    current = ["b/deep/x", "d/", "e/19", "g/a/below", "top"]
    deleted = ["a/x", "c/deep/x", "d/x", "g/a", "z/x"]
    deleted += [f"{folder}/{number:02}" for folder in "ef" for number in range(19)]
    fill(nodes, bucket, current + deleted)
    must(nodes.delete_all(1, bucket, [(key, "") for key in deleted]))
    for api, size in itertools.product(("v1", "list-type"), (1, 2, 1000)):
        assert walk(nodes, bucket, api, size, delimiter="/") == ["b/", "d/", "e/", "g/", "top"]
    versions = nodes.request(1, "GET", bucket, {"versions": "", "delimiter": "/"})
    assert {"a/", "c/", "f/", "z/"} < set(versions.all("Prefix"))
    # The node that answers has missed the new key.
    with missed(nodes, f"{bucket}/a/new", 1):
        must(nodes.put(2, f"{bucket}/a/new", b"x"))
    assert walk(nodes, bucket, "list-type", 1000, delimiter="/")[0] == "a/"


@fixed_by("listing-pages", fails_on="2.0.0")
def test_probe_of_spark_misses_no_current_key(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    deleted = ["b.csv", "done/_SUCCESS", "done/day/_SUCCESS", "gone/day/_SUCCESS", "gone/day/x"]
    fill(nodes, bucket, ["a.json", "a.json/x", "b.csv/x", "c.txt", "done/day/x", *deleted])
    must(nodes.delete_all(1, bucket, [(key, "") for key in deleted]))

    def probe(prefix: str) -> list[str]:
        query = {"list-type": "2", "delimiter": "/", "max-keys": "2", "prefix": prefix}
        agent = {"User-Agent": "Hadoop 3.4.1, scala/2.13.16"}
        page = must(nodes.request(1, "GET", bucket, query, agent))
        return page.all("Key") + [name for name in page.all("Prefix") if name != prefix]

    found = [probe(prefix) for prefix in ("a.json/", "b.csv/", "done/", "c.txt/", "gone/")]
    assert found == [["a.json/x"], ["b.csv/x"], ["done/day/"], [], []]


@fixed_by("objects-below-objects", fails_on="2.0.0")
def test_key_below_a_damaged_object_is_listed(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    fill(nodes, bucket, ["a", "a/b"])
    for node in nodes.all:
        nodes.file(node, f"{bucket}/a/xl.meta").write_bytes(b"")
    assert must(nodes.list(1, bucket)).all("Key") == ["a/b"]


@fixed_by("listings-by-quorum", fails_on="2.0.0")
def test_read_error_of_a_drive_does_not_shorten_a_listing(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), ["a", "d/e/x", "z"]
    fill(nodes, bucket, keys)
    faults = (
        ("", "d/e", "getdents64:error=ENOMEM"),
        ("", "d/e/x/xl.meta", "read:error=EIO"),
        ("d/", "d", "getdents64:error=EIO"),
        ("", "d/e", "getdents64:error=EIO"),
        ("", "d/e", "getdents64:error=EACCES"),
    )
    statuses = []
    for prefix, path, rule in faults:
        assert eventually(lambda: nodes.list(1, bucket).all("Key") == keys, 30)
        with injected(nodes, 2, rule, nodes.file(2, f"{bucket}/{path}")):
            for node in (1, 2):
                listed = nodes.list(node, bucket, prefix=prefix).all("Key")
                assert listed == [key for key in keys if key.startswith(prefix)]
            with injected(nodes, 3, rule, nodes.file(3, f"{bucket}/{path}")):
                statuses += [nodes.list(node, bucket, prefix=prefix).status for node in (1, 2)]
    assert statuses == [503] * 2 * len(faults)


@fixed_by("listings-by-quorum", fails_on="2.0.0")
def test_drive_that_cannot_read_a_folder_still_counts_outside_it(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), ["a/x", "b/missed", "b/x", "c/x"]
    fill(nodes, bucket, [key for key in keys if key != "b/missed"])
    with missed(nodes, f"{bucket}/b/missed", 3):
        fill(nodes, bucket, ["b/missed"])
    rule = "getdents64:error=EIO"
    with (
        injected(nodes, 1, rule, nodes.file(1, f"{bucket}/a")),
        injected(nodes, 2, rule, nodes.file(2, f"{bucket}/b")),
    ):
        for size in (1, 1000):
            assert walk(nodes, bucket, "list-type", size) == keys


@fixed_by("listings-by-quorum", fails_on="2.0.0", count=1, standalone=["drive"])
def test_read_error_of_the_only_drive_fails_a_listing(nodes: Nodes) -> None:
    bucket, keys, statuses = nodes.bucket(), ["a", "d/x", "z"], []
    fill(nodes, bucket, keys)
    for path, rule in (("d/x/xl.meta", "read:error=EIO"), ("d", "getdents64:error=EIO")):
        with injected(nodes, 1, rule, nodes.directory / "drive1" / bucket.strip("/") / path):
            statuses.append(nodes.list(1, bucket).status)
            assert nodes.list(1, bucket, prefix="z").all("Key") == ["z"]
    assert statuses == [503, 503]
    assert nodes.list(1, bucket).all("Key") == keys


@fixed_by("list-uploads-by-prefix", fails_on="2.0.0")
def test_upload_with_one_damaged_copy_is_listed(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), []
    for node in nodes.all:
        uploads = nodes.file(node, ".minio.sys/multipart")
        earlier = set(uploads.glob("*/*/xl.meta"))
        keys.append(f"key{node}")
        nodes.begin_upload(1, f"{bucket}/{keys[-1]}")
        (copy,) = set(uploads.glob("*/*/xl.meta")) - earlier
        copy.write_bytes(b"no metadata at all")
    assert must(nodes.get(1, bucket, uploads="", prefix="key")).all("Key") == keys
