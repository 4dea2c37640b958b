# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A delete in the web console removes what the user chose, and nothing else."""

from __future__ import annotations

import contextlib
from collections import Counter
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import requests

from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.network import free_port
from tests.support.nodes import Nodes
from tests.support.server import Server, running
from tests.support.waiting import until

KEYS = ("1", "11", "101", "1.pdf", "1x/1", "ä b+%", "ä b+%2", "dir/", "dir/a", "dir/b/c", "dir2/a")
regression = fixed_by("console-deletes-exact-key", fails_on="1.2.0")


@contextlib.contextmanager
def console(nodes: Nodes, directory: Path) -> Iterator[tuple[Server, Callable[..., int]]]:
    """Run the nodes' build with a console. Its bucket `docs` has each key written twice."""
    address = f"127.0.0.1:{free_port()}"
    options = {"MINIO_BROWSER": "on", "MINIO_CONSOLE_ADDRESS": address}
    with (
        running(directory, executable=nodes.executable, **options) as server,
        requests.Session() as web,
    ):
        web.trust_env = False

        def call(method: str, path: str, body: Any = None, **query: str) -> int:
            with contextlib.suppress(requests.ConnectionError):
                url = f"http://{address}/api/v1/{path}"
                return web.request(method, url, params=query, json=body, timeout=60).status_code
            return 0

        s3 = server.boto3()
        s3.create_bucket(Bucket="docs")
        s3.put_bucket_versioning(Bucket="docs", VersioningConfiguration={"Status": "Enabled"})
        for key in KEYS * 2:
            s3.put_object(Bucket="docs", Key=key)
        login = {"accessKey": ROOT_USER[0], "secretKey": ROOT_USER[1]}
        until("the login", lambda: call("POST", "login", login) == 204)
        yield server, call


def versions(server: Server, kind: str = "Versions") -> Counter[str]:
    return Counter(
        v["Key"] for v in server.boto3().list_object_versions(Bucket="docs").get(kind, [])
    )


@regression
def test_deleting_versions_spares_keys_with_the_same_prefix(nodes: Nodes, tmp_path: Path) -> None:
    with console(nodes, tmp_path) as (server, call):
        for key, flags, removed in (
            ("1", ["all_versions"], {"1": 2}),
            ("ä b+%", ["non_current_versions"], {"ä b+%": 1}),
            ("dir/", ["all_versions", "recursive"], {"dir/": 1, "dir/a": 2, "dir/b/c": 2}),
        ):
            before = versions(server)
            status = call(
                "DELETE", "buckets/docs/objects", prefix=key, **dict.fromkeys(flags, "true")
            )
            assert (status, before - versions(server)) == (200, removed)


@pytest.mark.nightly
@regression
def test_selected_object_does_not_inherit_the_previous_version_id(
    nodes: Nodes, tmp_path: Path
) -> None:
    with console(nodes, tmp_path) as (server, call):
        version = server.boto3().head_object(Bucket="docs", Key="1")["VersionId"]
        call(
            "POST",
            "buckets/docs/delete-objects",
            [{"path": "1", "versionID": version}, {"path": "11"}],
        )
        assert versions(server, "DeleteMarkers") == {"11": 1}


@pytest.mark.nightly
@regression
def test_failed_listing_fails_the_delete(nodes: Nodes, tmp_path: Path) -> None:
    with console(nodes, tmp_path) as (_server, call):
        assert call("DELETE", "buckets/missing/objects", prefix="1", all_versions="true") >= 400
