# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module verify, called as in its example: without the results that the playbook collects from the hosts."""

from __future__ import annotations

from collections.abc import Iterator

import pytest

from tests.releases import installed
from tests.support.collection.modules import Run
from tests.support.server import Server, running

EXPECTED = {"nodes": ["127.0.0.1"], "drives": 4, "write_quorum": 3, "release": installed()}


@pytest.fixture(scope="module")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Not the shared server, on which other tests leave tiers and replicas that are gone."""
    with running(tmp_path_factory.mktemp("verify")) as started:
        yield started


def test_healthy_server_passes_and_keeps_no_test_bucket(run: Run, server: Server) -> None:
    result = run("verify", EXPECTED)
    assert not result.get("failed"), result["msg"]
    assert {"nodes", "drives", "S3 round trip"} <= {check["name"] for check in result["checks"]}
    assert not server.minio().bucket_exists("oracle1-verify")


@pytest.mark.parametrize("option", ["drives", "write_quorum"])
def test_unmet_expectation_fails_only_its_own_check(run: Run, option: str) -> None:
    result = run("verify", {**EXPECTED, option: 5})
    failed = [check["name"] for check in result["checks"] if not check["ok"]]
    assert result["failed"] and failed == [option.replace("_", " ")]
