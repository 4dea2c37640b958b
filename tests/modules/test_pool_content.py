# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server without the patches starts no move, and what a move left in its pool is found."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import pool_content
from tests.support.builds import unpatched
from tests.support.collection.modules import execute, runner
from tests.support.server import Server, running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly


@pytest.fixture(name="server")
def fixture_server(tmp_path: Path) -> Iterator[Server]:
    with running(tmp_path / "pools", pools=("d", "e"), executable=unpatched()) as started:
        s3 = started.boto3()
        s3.create_bucket(Bucket="plain")
        for number in range(300):
            s3.put_object(Bucket="plain", Key=f"key{number}", Body=b"x")
        yield started


def left(server: Server) -> bool:
    drives = [str(server.directory / f"d{number}") for number in range(1, 5)]
    found = execute("pool_content_info", {"drives": drives}, check=False)["content"]
    return pool_content.left({"d": found}, ["d"])["left"]


def test_unpatched_server_starts_no_decommission_but_stops_a_running_one(server: Server) -> None:
    run = runner(server)
    for check in (True, False):
        refused = run("pool", {"action": "decommission", "pool": "0"}, check=check)
        assert refused["failed"] and "update first" in refused["msg"]
    pools = run("pool", {})["pool"]["pools"]
    assert [one["state"] for one in pools] == ["serving", "serving"]

    server.mc("admin", "decommission", "start", "s3", pools[0]["name"])
    stopped = run("pool", {"action": "cancel_decommission", "pool": "0"})
    assert stopped["changed"] and stopped["pool"]["pools"][0]["state"] == "canceled"
    assert left(server)


def test_pool_counts_as_empty_after_its_decommission(server: Server) -> None:
    run = runner(server)
    server.mc("admin", "decommission", "start", "s3", run("pool", {})["pool"]["pools"][0]["name"])
    assert eventually(lambda: run("pool", {})["pool"]["pools"][0]["state"] == "complete", 60)
    assert not left(server)
