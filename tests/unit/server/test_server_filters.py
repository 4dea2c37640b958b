"""Tests for the filters that the role minio_server uses to choose the MinIO binary, prepare empty drives and check restarts."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._server import node as server

NODES = ["minio1", "minio2", "minio3"]
DRIVE = "/mnt/minio/drive1"
POOLS = [{"hosts": NODES, "drives": [DRIVE]}]
A, B = {"rc": 0, "stdout": "aa  minio"}, {"rc": 0, "stdout": "bb  minio"}
DAMAGED, UNREACHABLE = {"rc": 1, "stdout": "cc  minio"}, {"unreachable": True}
FORMATTED = {"path": DRIVE, "mounted": True, "format_json": True}
EMPTY = {**FORMATTED, "format_json": False}
UNMOUNTED = {**EMPTY, "mounted": False}


@pytest.mark.parametrize(
    ("results", "checksum", "holders"),
    [
        ((A, B, A), "aa  minio", ["minio1", "minio3"]),
        ((A, B, UNREACHABLE), "bb  minio", ["minio2"]),
        ((B, A, UNREACHABLE), "bb  minio", ["minio1"]),
        ((DAMAGED, DAMAGED, A), "aa  minio", ["minio3"]),
        ((DAMAGED, DAMAGED, UNREACHABLE), "", []),
    ],
)
def test_cluster_uses_the_most_common_intact_minio_binary_among_its_nodes(
    results, checksum, holders
):
    checked = [{node: result} for node, result in zip(NODES, results)]
    assert server.majority_binary(checked) == {"checksum": checksum, "holders": holders}


@pytest.mark.parametrize(
    ("drives", "mounted", "new"),
    [
        ((FORMATTED, EMPTY, EMPTY), [], []),
        ((EMPTY, EMPTY, EMPTY), [DRIVE], [DRIVE]),
        ((UNMOUNTED, EMPTY, EMPTY), [], [DRIVE]),
        ((EMPTY, FORMATTED, EMPTY), [DRIVE], []),
        # The facts of minio3 are missing. It may hold data, so no drive counts as new.
        ((EMPTY, EMPTY, None), [DRIVE], []),
    ],
)
def test_drive_is_new_only_if_its_whole_pool_is_known_to_be_empty(drives, mounted, new):
    seen = {node: [drive] if drive else [] for node, drive in zip(NODES, drives)}
    found = server.empty_drives(seen, POOLS, "minio1")
    assert found == {"mounted": mounted, "new": new}


def test_replacement_drive_gets_a_directory_for_each_bucket():
    listing, *directories = server.drive_files(
        {"mounted": [DRIVE], "new": []}, "/new-drives", ["logs", "photos"], "user", "group"
    )
    assert listing["state"] == "absent"
    assert [(item["path"], item["owner"]) for item in directories] == [
        (f"{DRIVE}/logs", "user"),
        (f"{DRIVE}/photos", "user"),
    ]


def test_file_that_lists_the_drives_of_a_new_pool_has_one_path_per_line():
    assert server.drive_files({"mounted": [], "new": ["/a", "/b"]}, "/new-drives", [], "", "") == [
        {"path": "/new-drives", "state": "file", "content": "/a\n/b\n"}
    ]


@pytest.mark.parametrize(
    ("step", "action", "repeated", "checks"),
    [
        ({}, "serving", False, "guard settle heal"),
        ({}, "spared", False, "guard settle heal"),
        ({"guard": False}, "spared", False, "settle heal"),
        ({"first": True, "trial": True}, "spared", False, "guard trial settle heal"),
        ({"first": True, "trial": True}, "spared", True, "guard"),
        ({"first": False}, "spared", False, "guard"),
        ({"first": False, "trial": True}, "restarted", False, "guard settle heal"),
        ({"kind": "together"}, "restarted", False, "settle"),
        ({"kind": "start"}, "started", False, "guard settle"),
    ],
)
def test_quorum_and_healing_checks_are_selected_by_the_kind_of_node_restart(
    step, action, repeated, checks
):
    found = server.restart_checks(step, action, repeated)
    assert [name for name, wanted in found.items() if wanted] == checks.split()


@pytest.mark.parametrize(
    ("new", "linked", "running", "deleted"),
    [
        ("f", "e", "e", "cba"),
        ("e", "d", "d", "ba"),
        ("a", "e", "e", "cb"),
        ("f", "b", "a", "c"),
        ("f", None, None, "cba"),
    ],
)
def test_old_minio_binaries_are_deleted_from_a_node_except_the_newest_and_those_in_use(
    new, linked, running, deleted
):
    files = [{"path": f"/opt/minio/{name}/minio.sha256", "mtime": ord(name)} for name in "cdeab"]
    in_use = {"release": linked, "running_release": running}
    assert server.old_releases(files, f"/opt/minio/{new}", in_use) == [
        f"/opt/minio/{name}" for name in deleted
    ]
