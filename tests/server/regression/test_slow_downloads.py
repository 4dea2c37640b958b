# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A slow download holds up no write, and still gets its version to the last byte."""

from __future__ import annotations

import contextlib
import random
import socket
import time
from pathlib import Path

import pytest

from tests.server.regression.downloads import slow_download, without_kept_parts
from tests.server.regression.test_object_requests import public_bucket
from tests.server.regression.test_quotas import limit
from tests.server.regression.test_s3_data_clients import ENCRYPTING, upload_parts
from tests.support.builds import released
from tests.support.drives import differing
from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import Response
from tests.support.waiting import eventually, until

MIB = 1 << 20
# The buffers of the connections take less than the first part.
PARTS = [random.Random(size).randbytes(size) for size in (24 * MIB, 5 * MIB, 1000)]
BODY = b"".join(PARTS)
OLD = {"fails_on": "2.0.0"}
# A write needs less than a second. The rest is for a busy machine.
SOON = 15


def stored(nodes: Nodes, bucket: str = "") -> str:
    upload_parts(nodes, key := f"{bucket or nodes.bucket()}/scan", *PARTS)
    return key


def kept(nodes: Nodes) -> list[Path]:
    return list(nodes.directory.glob("pool*/.minio.sys/downloads/*"))


def change(nodes: Nodes, key: str, how: str) -> Response:
    bucket, _slash, name = key.rpartition("/")
    method, path, query, headers, body = {
        "overwrite": ("PUT", key, None, None, PROBE),
        "delete": ("DELETE", key, None, None, b""),
        "bulk delete": (
            "POST",
            bucket,
            {"delete": ""},
            None,
            f"<Delete><Object><Key>{name}</Key></Object></Delete>".encode(),
        ),
        "bucket delete": ("DELETE", bucket, None, {"x-minio-force-delete": "true"}, b""),
    }[how]
    return nodes.request(nodes.all[-1], method, path, query, headers, body, timeout=SOON)


def assert_changes(nodes: Nodes, key: str, how: str) -> None:
    assert change(nodes, key, how).status in (200, 204)
    now = nodes.get(1, key)
    assert now.body == PROBE if how == "overwrite" else now.status == 404


@pytest.mark.parametrize(
    "how",
    [
        "overwrite",
        *(
            pytest.param(how, marks=pytest.mark.nightly)
            for how in ("delete", "bulk delete", "bucket delete")
        ),
    ],
)
@fixed_by("kept-downloads", **OLD)
def test_write_commits_beside_slow_downloads_of_the_old_version(nodes: Nodes, how: str) -> None:
    key = stored(nodes)
    with (
        slow_download(nodes, key, BODY),
        slow_download(nodes, key, BODY[MIB:-5], Range=f"bytes={MIB}-{len(BODY) - 6}"),
    ):
        if (
            how == "bucket delete"
        ):  # It takes no lock of a key, so it cuts a download that has only just begun.
            assert eventually(lambda: len(kept(nodes)) == 6, 5)
        assert_changes(nodes, key, how)
    assert eventually(lambda: not kept(nodes))


@pytest.mark.nightly
@pytest.mark.parametrize("how", ["overwrite", "delete"])
@fixed_by("kept-downloads", count=1, drives=3, standalone=["a", "b"], environment=ENCRYPTING, **OLD)
def test_encrypted_download_in_one_of_two_pools_holds_up_no_write(nodes: Nodes, how: str) -> None:
    with slow_download(nodes, key := stored(nodes), BODY):
        assert_changes(nodes, key, how)


@pytest.mark.nightly
@fixed_by("kept-downloads", **OLD)
def test_kept_parts_count_for_no_quota(nodes: Nodes) -> None:
    bucket = limit(nodes, nodes.bucket(), len(BODY) + MIB)
    with slow_download(nodes, key := stored(nodes, bucket), BODY):
        assert_changes(nodes, key, "delete")
        assert nodes.put(2, f"{bucket}/next", BODY).status == 200


@pytest.mark.nightly
@fixed_by("kept-downloads", own=True, **OLD)
def test_download_of_a_replaced_object_outlasts_a_restart_of_each_other_node(nodes: Nodes) -> None:
    with slow_download(nodes, key := stored(nodes), BODY):
        assert_changes(nodes, key, "overwrite")
        nodes.kill(2)
        nodes.start(2)
        nodes.kill(3)


@pytest.mark.nightly
@fixed_by("kept-downloads", own=True, **OLD)
def test_download_waits_for_a_drive_that_it_needs(nodes: Nodes) -> None:
    nodes.kill(3)
    with slow_download(nodes, key := stored(nodes), BODY) as hurry:
        nodes.start(3)
        assert eventually(lambda: not differing(nodes, key))
        assert_changes(nodes, key, "delete")
        nodes.kill(2)
        hurry.set()
        time.sleep(5)
        nodes.start(2)


@pytest.mark.nightly
@fixed_by("kept-downloads", environment={"MINIO_IDLE_TIMEOUT": "150s"}, **OLD)
def test_kept_parts_go_after_a_crash_and_stay_for_a_longer_download(nodes: Nodes) -> None:
    with slow_download(nodes, key := stored(nodes), BODY, rate=50_000):
        with nodes.send(2, "GET", key) as abandoned:
            abandoned.recv(1, socket.MSG_PEEK)
            assert_changes(nodes, key, "overwrite")
            assert len(kept(nodes)) == 6
            nodes.kill(2)
        nodes.start(2)
        assert eventually(lambda: len(kept(nodes)) <= 3, 200)
        assert len(kept(nodes)) == 3


@pytest.mark.nightly
@fixed_by("kept-downloads", passes_unpatched=True)
def test_write_waits_for_a_download_whose_drives_cannot_keep_it(nodes: Nodes) -> None:
    key = stored(nodes)
    with without_kept_parts(nodes, 2, 3), slow_download(nodes, key, BODY):
        assert nodes.request(2, "DELETE", key, timeout=3).status == 0
    assert_changes(nodes, key, "delete")


@pytest.mark.nightly
@fixed_by("kept-downloads", own=True, passes_unpatched=True)
def test_node_of_the_previous_release_holds_up_no_write(nodes: Nodes) -> None:
    key, nodes.executable = stored(nodes), released("2.0.0")
    nodes.stop(2)
    nodes.start(2, wait=False)  # Alone among the others, it serves only its drive.
    until("all drives", lambda: nodes.reaches_all(1) and nodes.reaches_all(3))
    with slow_download(nodes, key, BODY):
        assert_changes(nodes, key, "overwrite")
        assert nodes.reaches_all(1)


@pytest.mark.nightly
@fixed_by("kept-downloads", count=1, drives=3, environment={"MINIO_API_REQUESTS_MAX": "4"}, **OLD)
def test_anonymous_downloads_in_all_request_slots_hold_up_no_write(nodes: Nodes) -> None:
    key = stored(nodes, public_bucket(nodes))
    with contextlib.ExitStack() as downloads:
        for _slot in range(4):
            downloads.enter_context(slow_download(nodes, key, BODY, keys=None))
        time.sleep(1)
        assert nodes.request(1, "GET", key, keys=None).status == 429
        assert nodes.put(1, f"{key}-2", PROBE).status == 200
        time.sleep(0.5)
        assert change(nodes, key, "delete").status == 204
