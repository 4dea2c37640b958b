# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scanning a pool's drives: their objects, and whether the pool is empty."""

from __future__ import annotations

import struct
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._node import pool_content as pool
from ansible_collections.oracle1.minio.plugins.module_utils._node import xl_meta
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import pool_content

DATA = "0f0e0d0c-0b0a-0908-0706-050403020100"


def binary(content: bytes) -> bytes:
    return b"\xc5" + struct.pack(">H", len(content)) + content


def meta(*versions: tuple[bool, int, int, int]) -> bytes:
    """Build an xl.meta file, MinIO's metadata of one object. Each version is (has the null version ID, time in ms, type, flags)."""
    body = b"\x03\x03" + bytes([len(versions)])
    for null, moment, kind, flags in versions:
        identity = bytes(16) if null else bytes(range(16))
        header = (
            b"\x97"
            + b"\xc4\x10"
            + identity
            + b"\xd3"
            + struct.pack(">q", moment * 10**6 + 1)
            + b"\xc4\x04sign"
            + bytes([kind, flags, 2, 1])
        )
        body += binary(header) + binary(b"\x80")
    return b"XL2 \x01\x00\x03\x00" + b"\xc6" + struct.pack(">I", len(body)) + body + b"\xce1234"


def drive(root: Path, objects: dict[str, bytes] | None = None) -> str:
    """Create a drive that has these objects in one bucket."""
    (root / ".minio.sys/tmp").mkdir(parents=True)
    (root / ".minio.sys/format.json").touch()
    for name, content in (objects or {}).items():
        folder = root / "bucket" / name
        (folder / DATA).mkdir(parents=True)
        (folder / "xl.meta").write_bytes(content)
    return str(root)


def test_object_versions_are_parsed_from_minio_xl_meta_files():
    found = xl_meta.versions(meta((False, 9, 1, 4), (True, 8, 2, 0), (True, 7, 1, 1)))
    assert found == [9, 8]


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        (b"{}", "unknown format"),
        (b"XL2 1   \xc4\x00", "unknown format"),
        (meta((True, 1, 1, 0))[:60], "truncated"),
        (b"XL2 \x01\x00\x03\x00\xc4\x01\x03", "truncated"),
        (b"XL2 \x01\x00\x03\x00\xa0", "unexpected byte 0xa0"),
        (b"XL2 \x01\x00\x03\x00\xc4\x08\x03\x03\x01\xc4\x01\x80\xc4\x00", "not an array"),
    ],
)
def test_invalid_minio_xl_meta_file_is_rejected(content, problem):
    with pytest.raises(ValueError, match=problem):
        xl_meta.versions(content)


def test_drive_scan_lists_objects_nested_under_another_objects_key(tmp_path):
    one = meta((True, 1, 1, 0))
    where = drive(tmp_path, {"a": one, "a/below": one, "folder__XLDIR__": one, "other/b": one})
    found, nested = pool.objects([where])
    assert (found.count, nested.names) == (4, ["bucket/a/below"])
    assert sorted(found.names) == ["bucket/a", "bucket/a/below", "bucket/folder/", "bucket/other/b"]


def test_drive_scan_does_not_mistake_a_uuid_object_key_for_a_minio_data_directory(tmp_path):
    one, key = meta((True, 1, 1, 0)), "a/00000000-0000-4000-8000-000000000001"
    where = drive(tmp_path, {"a": one, key: one})
    assert pool.objects([where])[1].names == [f"bucket/{key}"]


def test_drive_scan_limits_the_listed_object_names_but_counts_all_objects():
    names = pool.Names()
    for number in range(pool.NAMES + 1):
        names.add(str(number))
    assert (names.count, len(names.names)) == (pool.NAMES + 1, pool.NAMES)


def test_drive_scan_lists_iam_and_bucket_metadata_files_but_not_usage_caches(tmp_path):
    where = drive(tmp_path)
    for path, moment in (
        ("config/iam/users/u/identity.json", 5),
        ("buckets/b/.metadata.bin", 6),
        ("buckets/b/.usage-cache.bin", 7),
        ("buckets/.usage.json", 8),
    ):
        (tmp_path / ".minio.sys" / path).mkdir(parents=True)
        (tmp_path / ".minio.sys" / path / "xl.meta").write_bytes(meta((True, moment, 1, 0)))
    assert pool.settings([where]) == {
        ".minio.sys/config/iam/users/u/identity.json": 5,
        ".minio.sys/buckets/b/.metadata.bin": 6,
    }
    assert pool.objects([where])[0].count == 0


def test_drive_scan_ignores_copies_that_an_earlier_release_set_aside(tmp_path: Path) -> None:
    where = drive(tmp_path)
    copy = tmp_path / ".minio.sys/superseded/20260101T000000Z/bucket/a/xl.meta"
    copy.parent.mkdir(parents=True)
    copy.write_bytes(meta((True, 1, 1, 0)))
    assert not pool_content.left({"minio1": pool.survey([where])}, ["minio1"])["left"]
    assert copy.exists()


def test_drive_scan_fails_on_an_unmounted_drive_or_invalid_object_metadata(tmp_path):
    with pytest.raises(pool.Unreadable, match="not mounted"):
        pool.folders([str(tmp_path)])
    where = drive(tmp_path, {"a": b"something else"})
    with pytest.raises(pool.Unreadable, match="a/xl.meta: unknown format"):
        pool.read(where, "bucket/a")
    assert pool.read(where, "bucket/b") == pool.read(where, "bucket/a/xl.meta/c") == []


def content(**found: Any) -> dict[str, Any]:
    kinds = {
        kind: {"count": len(found.get(kind, [])), "names": found.get(kind, [])}
        for kind in ("objects", "nested")
    }
    return {
        **kinds,
        "drives": found.get("drives", 1),
        "uploads": found.get("uploads", 0),
        "settings": found.get("settings", {}),
    }


@pytest.mark.parametrize(
    ("contents", "left"),
    [
        ({"minio4": content(), "minio5": content()}, False),
        ({"minio4": content(objects=["b/k"]), "minio5": content(objects=["b/k"])}, True),
        ({"minio4": content(objects=["b/k"]), "minio5": content()}, False),
        ({"minio4": content(objects=["b/k"])}, True),
        ({"minio4": content(objects=["b/k", "b/k"], drives=2)}, True),
        ({"minio4": content(settings={"s": 1}), "minio5": content(settings={"s": 1})}, True),
        ({"minio4": content(settings={"s": 1}, drives=2)}, True),
        (
            {
                "minio4": {
                    **content(),
                    "objects": {"count": 201, "names": [str(number) for number in range(200)]},
                },
                "minio5": content(),
            },
            True,
        ),
    ],
    ids=[
        "nothing",
        "on two drives",
        "on one of two",
        "on the only drive",
        "two drives of a node",
        "a setting",
        "a setting of a node",
        "more than are named",
    ],
)
def test_pool_counts_as_empty_only_if_no_readable_object_or_metadata_file_is_left(contents, left):
    found = pool_content.left(
        {"minio1": content(objects=["b/elsewhere"]), **contents}, list(contents)
    )
    assert found["left"] == left


def test_objects_left_on_only_one_drive_are_reported_as_unreadable():
    note = pool_content.left(
        {"minio4": content(objects=["b/k"]), "minio5": content()}, ["minio4", "minio5"]
    )["note"]
    assert note.startswith("1 objects") and "one drive" in note and "(b/k)" in note


def test_host_in_two_pools_is_judged_by_pool() -> None:
    def share(path: str, names: dict[str, int]) -> dict[str, Any]:
        content = {
            "drives": 1,
            "uploads": 0,
            "settings": {},
            "objects": {"count": len(names), "names": names},
        }
        return {"__minio_topology_share": {"drives": [path]}, "content": content}

    hosts = dict.fromkeys("abc", {"results": [share("/old", {}), share("/new", {"bucket/key": 1})]})
    assert not pool_content.left(hosts, [{"drives": ["/old"]}])["left"]
    assert pool_content.left(hosts, [{"drives": ["/new"]}])["left"]
    with pytest.raises(ValueError, match="no node has listed"):
        pool_content.left(hosts, [{"drives": ["/other"]}])


def test_host_without_a_listing_does_not_count_as_empty() -> None:
    with pytest.raises(ValueError, match="drives of minio4 were not listed"):
        pool_content.left({"minio1": {"results": []}}, ["minio1", "minio4"])
    with pytest.raises(ValueError, match="no node has listed"):
        pool_content.left({"minio1": {"results": []}}, [{"drives": ["/old"]}])
