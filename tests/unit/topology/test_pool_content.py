# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scanning a pool's drives: objects that are unsafe to move, and whether the pool is empty."""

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
    assert found == [xl_meta.Version(False, 9, False), xl_meta.Version(True, 8, True)]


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
    assert not pool.may_be_set_aside(where, "bucket/a")
    assert pool.may_be_set_aside(where, f"bucket/{key}")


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


def test_drive_scan_fails_on_an_unmounted_drive_or_invalid_object_metadata(tmp_path):
    with pytest.raises(pool.Unreadable, match="not mounted"):
        pool.folders([str(tmp_path)])
    where = drive(tmp_path, {"a": b"something else"})
    with pytest.raises(pool.Unreadable, match="a/xl.meta: unknown format"):
        pool.read(where, "bucket/a")
    assert pool.read(where, "bucket/b") == pool.read(where, "bucket/a/xl.meta/c") == []


OLD, NEW, ID = (
    xl_meta.Version(True, 1, False),
    xl_meta.Version(True, 2, False),
    xl_meta.Version(False, 2, False),
)
MARKER = xl_meta.Version(False, 3, True)


def listed(*versions: xl_meta.Version) -> list[pool.Listed]:
    return [
        pool.Listed("key", version.null, version.milliseconds, version.marker)
        for version in versions
    ]


@pytest.mark.parametrize(
    ("held", "seen", "fault"),
    [
        ([NEW], [NEW], ""),
        ([OLD], [NEW], "superseded"),
        ([NEW], [NEW, OLD], ""),
        ([ID, OLD], [ID, NEW], "superseded"),
        ([ID], [ID, NEW], ""),
        ([MARKER], [MARKER, ID], "marker"),
        ([MARKER], [MARKER], ""),
        ([MARKER, ID], [MARKER, ID, OLD], ""),
        ([ID], [MARKER, ID], ""),
        ([xl_meta.Version(False, 1, True)], [NEW, xl_meta.Version(False, 1, True)], ""),
    ],
)
def test_outdated_object_copies_and_lone_delete_markers_are_unsafe_to_move_between_pools(
    held, seen, fault
):
    assert pool.fault(held, listed(*seen)) == fault


class Served:
    """A fake S3 server that lists the given object versions."""

    def __init__(self, versions: dict[str, list[xl_meta.Version]]) -> None:
        self.keys = {
            key: [pool.Listed(key, v.null, v.milliseconds, v.marker) for v in found]
            for key, found in versions.items()
        }

    def buckets(self) -> list[str]:
        return ["bucket", "elsewhere"]

    def versions(self, _bucket: str) -> Any:
        return iter([version for found in self.keys.values() for version in found])


def test_only_outdated_object_copies_are_moved_aside_before_a_pool_is_decommissioned(tmp_path):
    old = meta((True, 1, 1, 0))
    where = drive(
        tmp_path,
        {
            "a": old,
            "b": meta((True, 2, 1, 0)),
            "dir__XLDIR__": old,
            "mixed": meta((False, 2, 1, 0), (True, 1, 1, 0)),
            "parent": old,
            "parent/below": old,
            "gone": meta((False, 3, 2, 0)),
        },
    )
    server = Served(
        {
            "a": [NEW],
            "b": [NEW],
            "dir/": [NEW],
            "mixed": [ID, NEW],
            "parent": [NEW],
            "gone": [MARKER, ID],
            "absent": [NEW],
        }
    )
    looked = pool.survey([where], server)
    assert looked["superseded"]["names"] == ["bucket/a", "bucket/dir/"]
    assert (looked["stuck"]["names"], looked["markers"]["names"], looked["due"]) == (
        ["bucket/mixed", "bucket/parent"],
        ["bucket/gone"],
        2,
    )
    assert (tmp_path / "bucket/a/xl.meta").exists()

    (tmp_path / ".minio.sys/config/x").mkdir(parents=True)
    (tmp_path / ".minio.sys/config/x/xl.meta").write_bytes(old)
    assert (
        pool.survey(
            [where], server, [".minio.sys/config/x", ".minio.sys/config/of another node"], act=True
        )["due"]
        == 3
    )
    kept = {
        str(path.relative_to(tmp_path)).partition("/superseded/")[2].partition("/")[2]
        for path in tmp_path.glob(".minio.sys/superseded/**/xl.meta")
    }
    assert kept == {
        "bucket/a/xl.meta",
        "bucket/dir__XLDIR__/xl.meta",
        ".minio.sys/config/x/xl.meta",
    }
    assert (
        pool.survey([where], server)["due"] == 0 and (tmp_path / "bucket/parent/xl.meta").exists()
    )


@pytest.mark.parametrize(
    ("stamp", "expected"), [("1970-01-01T00:00:01.234Z", 1234), ("1970-01-01T00:00:01Z", 1000)]
)
def test_s3_timestamps_are_converted_to_milliseconds(stamp, expected):
    assert pool.milliseconds(stamp) == expected


def content(**found: Any) -> dict[str, Any]:
    kinds = {
        kind: {"count": len(found.get(kind, [])), "names": found.get(kind, [])}
        for kind in ("objects", "nested", "superseded", "stuck", "markers")
    }
    return {
        **kinds,
        "drives": found.get("drives", 1),
        "uploads": found.get("uploads", 0),
        "settings": found.get("settings", {}),
        "due": 0,
    }


@pytest.mark.parametrize(
    ("kind", "problem"),
    [
        ("superseded", "minio_topology_set_aside=true"),
        ("stuck", "cannot be set aside"),
        ("nested", "would be deleted"),
        ("markers", "delete marker"),
    ],
)
def test_decommission_check_reports_objects_that_are_unsafe_to_move_to_another_pool(kind, problem):
    contents = {
        "minio1": content(),
        "minio4": content(**{kind: ["bucket/key"]}),
        "minio5": content(**{kind: ["bucket/key"]}),
    }
    found = pool_content.moving(contents, ["minio4", "minio5"], "decommission")["problems"]
    assert (
        len(found) == 1
        and problem in found[0]
        and found[0].startswith("1 objects")
        and "(bucket/key)" in found[0]
    )
    assert pool_content.moving(contents, ["minio1"], "decommission")["problems"] == []


@pytest.mark.parametrize(
    ("fixed", "problems"), [(["DATA-7"], 2), (["DATA-8"], 2), (["DATA-7", "DATA-8"], 1)]
)
def test_decommissioning_a_pool_with_nested_objects_requires_patched_minio(fixed, problems):
    contents = {"minio4": content(nested=["bucket/a/b"], markers=["bucket/c"])}
    found = pool_content.moving(contents, ["minio4"], "decommission", fixed=fixed)
    assert len(found["problems"]) == problems


@pytest.mark.parametrize(
    ("bucket", "rule", "unsafe"),
    [
        ({"versioning": "enabled"}, {"expire_days": 365}, True),
        ({"versioning": "suspended"}, {"expire_date": "2099-01-01"}, True),
        ({"object_lock": True}, {"expire_days": 1}, True),
        ({}, {"expire_days": 1}, False),
        ({"versioning": "enabled"}, {"expire_days": 1, "enabled": False}, False),
        ({"versioning": "enabled"}, {"noncurrent_expire_days": 1}, False),
    ],
)
def test_only_expiry_of_current_versions_endangers_a_decommission(bucket, rule, unsafe):
    buckets = [{"name": "plain"}, {"name": "docs", "lifecycle": [{"id": "old", **rule}], **bucket}]
    found = pool_content.moving({}, [], "decommission", buckets=buckets)["problems"]
    assert ["versions: old (bucket docs)." in problem for problem in found] == [True] * unsafe
    patched = pool_content.moving({}, [], "decommission", fixed=["DATA-38"], buckets=buckets)
    assert patched["problems"] == []


def test_outdated_copies_of_minio_metadata_block_a_decommission_but_not_a_rebalance():
    contents = {
        "minio1": content(settings={"a": 2, "b": 1, "d": 1}),
        "minio2": content(settings={"a": 3}),
        "minio4": content(settings={"a": 2, "b": 2, "c": 1}),
        "minio5": content(settings={"a": 1}),
    }
    leaving = ["minio4", "minio5"]
    found = pool_content.moving(contents, leaving, "decommission")
    assert (
        found["settings"] == ["a"]
        and found["due"]
        and found["problems"][0].startswith("1 settings")
        and "minio_topology_set_aside=true" in found["problems"][0]
    )
    assert pool_content.moving(contents, leaving, "decommission", True) == {**found, "problems": []}
    assert pool_content.moving(contents, leaving, "rebalance") == {
        "problems": [],
        "note": "",
        "settings": [],
        "due": False,
    }


def test_decommission_check_mentions_incomplete_multipart_uploads():
    assert (
        "2 multipart uploads"
        in pool_content.moving({"minio4": content(uploads=2)}, ["minio4"], "decommission")["note"]
    )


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
