# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decommission and rebalance on a real server with two pools of four drives."""

from __future__ import annotations

import os
import time
from pathlib import Path

import pytest

from tests.support.builds import patched, unpatched
from tests.support.collection.modules import runner
from tests.support.server import Server, running
from tests.support.waiting import until

KEYS = 250


@pytest.fixture
def many(tmp_path):
    """A server with two pools, and enough objects that a decommission does not finish at once."""
    with running(tmp_path / "pools", pools=("d", "e")) as server:
        server.mc("mb", "s3/many")
        server.mc("version", "enable", "s3/many")
        for generation in ("old", "new"):
            source = server.directory / generation
            source.mkdir()
            for number in range(KEYS):
                (source / f"key{number}").write_text(f"{generation} {number}")
            server.mc("mirror", "--overwrite", str(source), "s3/many")
        server.boto3().delete_object(Bucket="many", Key="key7")
        yield server


def versions(server):
    """Return all object versions and delete markers, with each version's ETag in place of its content."""
    found = set()
    for page in server.boto3().get_paginator("list_object_versions").paginate(Bucket="many"):
        for version in page.get("Versions", []) + page.get("DeleteMarkers", []):
            found.add(
                (version["Key"], version["VersionId"], version["IsLatest"], version.get("ETag"))
            )
    return found


def contents(server, directory):
    """Download the bucket, and return the content of each key."""
    server.mc("mirror", "s3/many", str(directory))
    return {path.name: path.read_text() for path in directory.iterdir()}


def states(result):
    assert not result.get("failed"), result["msg"]
    return [pool["state"] for pool in result["pool"]["pools"]]


def objects_in(server, pool):
    return sum(1 for _path in (server.directory / f"{pool}1/many").glob("*/xl.meta"))


@pytest.mark.nightly
def test_pool_decommission_moves_every_object_version(many, tmp_path):
    run, before, name = runner(many), versions(many), f"{many.directory}/d{{1...4}}"
    listed = run("pool", {})
    assert [pool["name"] for pool in listed["pool"]["pools"]] == [
        name,
        f"{many.directory}/e{{1...4}}",
    ]
    assert states(listed) == ["serving", "serving"] and objects_in(many, "d") > 0
    even = run("pool", {"action": "rebalance"})
    assert even["changed"] is False and even["requests"]["writes"] == 0

    start = {"action": "decommission", "pool": name, "wait": True, "wait_timeout": 60}
    assert run("pool", start, check=True)["changed"] is True
    done = run("pool", start)
    assert states(done) == ["complete", "serving"] and done["changed"] is True
    assert (
        many.mc("admin", "decommission", "status", "s3")[0]["decommissionInfo"]["complete"] is True
    )
    assert done["pool"]["pools"][0]["moved"] > 0 == done["pool"]["pools"][0]["failed"]
    assert objects_in(many, "d") == 0 and objects_in(many, "e") == KEYS
    assert versions(many) == before and len(before) == 2 * KEYS + 1
    assert contents(many, tmp_path / "read") == {
        f"key{number}": f"new {number}" for number in range(KEYS) if number != 7
    }

    repeated = run("pool", {**start, "pool": "0"})
    assert repeated["changed"] is False and repeated["requests"]["writes"] == 0
    over = run("pool", {"action": "cancel_decommission", "pool": "0"})
    assert over["failed"] and "already complete; remove the pool" in over["msg"]


@pytest.mark.nightly
def test_running_decommission_can_be_cancelled(many):
    run, start, cancel = (
        runner(many),
        {"action": "decommission", "pool": "0"},
        {"action": "cancel_decommission", "pool": "0"},
    )
    assert run("pool", cancel)["changed"] is False
    started = run("pool", start)
    assert started["changed"] is True and states(started) == ["active", "serving"]
    again = run("pool", start)
    assert again["changed"] is False and again["requests"]["writes"] == 0
    refused = run("pool", {"action": "decommission", "pool": "1"}, check=True)
    assert refused["failed"] and "no other pool can take its objects" in refused["msg"]
    busy = run("pool", {"action": "rebalance"}, check=True)
    assert busy["failed"] and "pool 1 is being decommissioned" in busy["msg"]

    assert run("pool", cancel, check=True)["changed"] is True
    assert states(run("pool", cancel)) == ["canceled", "serving"]
    assert run("pool", cancel)["changed"] is False
    assert (
        many.mc("admin", "decommission", "status", "s3")[0]["decommissionInfo"]["canceled"] is True
    )
    left = objects_in(many, "d")
    assert left > 0
    for number in range(20):
        many.boto3().put_object(Bucket="many", Key=f"later{number}", Body=b"x")
    # MinIO writes no new objects to a pool whose decommission was cancelled.
    assert objects_in(many, "d") == left

    back = {"action": "recommission", "pool": "0"}
    assert run("pool", back, check=True)["changed"] is True
    assert states(run("pool", back)) == ["serving", "serving"]
    assert run("pool", back)["changed"] is False
    for number in range(20):
        many.boto3().put_object(Bucket="many", Key=f"again{number}", Body=b"x")
    assert objects_in(many, "d") > left


def free(server, pool):
    """Return the free bytes of each drive of a pool. The server reports them with a delay."""
    drives = server.mc("admin", "info", "s3")["info"]["servers"][0]["drives"]
    return [drive["availspace"] for drive in drives if drive["path"][-2] == pool]


@pytest.fixture
def uneven(request, tmp_path, monkeypatch):
    """A server with a small tmpfs for each drive. The drives of the first pool are half full."""
    script, drives = (
        tmp_path / "minio",
        [tmp_path / f"data/{pool}{number}" for pool in "de" for number in range(1, 5)],
    )
    build = getattr(request, "param", patched)
    mounts = " && ".join(f"mount -t tmpfs -o size=32m none {drive}" for drive in drives)
    script.write_text(
        f'#!/bin/sh\nexec unshare --user --map-root-user --mount sh -c \'{mounts} && exec "$@"\' sh {build()} "$@"\n'
    )
    script.chmod(0o755)
    monkeypatch.setenv("MINIO_BINARY", str(script))
    with running(tmp_path / "data", pools=("d", "e")) as server:
        s3 = server.boto3()
        s3.create_bucket(Bucket="many")
        # Write enough objects for the rebalance to take seconds, so that a test can stop it midway.
        for number in range(800):
            s3.put_object(Bucket="many", Key=f"key{number}", Body=os.urandom(30 * 2**10))
        for number in range(1, 5):
            # Fill the drive through /proc/PID/root, because its tmpfs is mounted only in the server's mount namespace.
            ballast = Path(f"/proc/{server.process.pid}/root{server.directory}/d{number}/ballast")
            ballast.write_bytes(bytes(10 * 2**20))
        # The objects alone can make a difference of 1 MiB.
        until("the ballast", lambda: min(free(server, "e")) - max(free(server, "d")) > 5 * 2**20)
        yield server


@pytest.mark.nightly
def test_a_rebalance_moves_objects_off_the_fuller_pool(uneven):
    run, start = runner(uneven), {"action": "rebalance", "wait": True, "wait_timeout": 60}
    before = {
        item["Key"]: item["ETag"]
        for item in uneven.boto3().list_objects_v2(Bucket="many")["Contents"]
    }
    assert run("pool", start, check=True)["changed"] is True
    assert run("pool", {"action": "stop_rebalance"})["changed"] is False
    result = run("pool", start)
    assert not result.get("failed"), result["msg"]
    assert (
        result["changed"] is True
        and result["pool"]["uneven"]
        and result["pool"]["rebalance"]["state"] == "complete"
    )
    assert result["pool"]["rebalance"]["objects"] > 0
    told = uneven.mc("admin", "rebalance", "status", "s3")
    assert told["ID"] == result["pool"]["rebalance"]["id"]
    assert (
        sum(pool["progress"]["objects"] for pool in told["pools"])
        == result["pool"]["rebalance"]["objects"]
    )
    assert {
        item["Key"]: item["ETag"]
        for item in uneven.boto3().list_objects_v2(Bucket="many")["Contents"]
    } == before


@pytest.mark.nightly
def test_running_pool_rebalance_can_be_stopped(uneven):
    run = runner(uneven)
    uneven.mc("admin", "rebalance", "start", "s3")
    running_one = run("pool", {"action": "rebalance"})
    assert running_one["changed"] is False and running_one["pool"]["rebalance"]["state"] == "active"
    assert run("pool", {"action": "stop_rebalance"}, check=True)["changed"] is True
    stopped = run("pool", {"action": "stop_rebalance"})
    assert stopped["changed"] is True and stopped["pool"]["rebalance"]["state"] == "stopped"
    assert run("pool", {"action": "stop_rebalance"})["changed"] is False


@pytest.mark.nightly
def test_pool_module_works_after_a_previously_rebalanced_pool_was_removed(tmp_path):
    """MinIO's rebalance status call fails once a pool from the last rebalance is gone. The module `pool` must tolerate that error."""
    with running(tmp_path, pools=("d", "e", "f")) as server:
        server.mc("admin", "rebalance", "start", "s3")
        run, deadline = runner(server), time.monotonic() + 30
        while run("pool", {})["pool"]["rebalance"]["state"] == "active":
            assert time.monotonic() < deadline
            time.sleep(0.2)
        assert run("pool", {})["pool"]["rebalance"]["state"] == "complete"
        assert states(run("pool", {"action": "decommission", "pool": "2", "wait": True})) == [
            "serving",
            "serving",
            "complete",
        ]
    with running(tmp_path, pools=("d", "e")) as server:
        told = server.mc("admin", "rebalance", "status", "s3", check=False)
        assert told["status"] == "error", (
            "MinIO has fixed the rebalance status; the pool module's workaround can be removed"
        )
        seen = runner(server)("pool", {})
        assert (
            states(seen) == ["serving", "serving"] and seen["pool"]["rebalance"]["state"] == "none"
        )


def test_single_pool_cannot_be_decommissioned_or_rebalanced(run):
    listed = run("pool", {}, check=True)
    assert [pool["index"] for pool in listed["pool"]["pools"]] == [0] and listed["pool"][
        "rebalance"
    ]["state"] == "none"
    assert (
        "no other pool can take its objects"
        in run("pool", {"action": "decommission", "pool": "0"})["msg"]
    )
    assert "there is only one pool" in run("pool", {"action": "rebalance"})["msg"]
    assert (
        "there is no such pool; the pools are: 0 ("
        in run("pool", {"action": "cancel_decommission", "pool": "7"})["msg"]
    )


@pytest.mark.nightly
@pytest.mark.parametrize("uneven", [unpatched], indirect=True)
def test_unpatched_server_starts_no_rebalance_but_stops_a_running_one(uneven: Server) -> None:
    run = runner(uneven)
    refused = run("pool", {"action": "rebalance"})
    assert refused["failed"] and "update first" in refused["msg"]
    assert run("pool", {})["pool"]["rebalance"]["state"] == "none"
    uneven.mc("admin", "rebalance", "start", "s3")
    stopped = run("pool", {"action": "stop_rebalance"})
    assert stopped["changed"] and stopped["pool"]["rebalance"]["state"] == "stopped"
