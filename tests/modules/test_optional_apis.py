# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Preflight and adopt.yml learn from real metrics who uses the APIs that are off by default."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._common import optional_apis
from ansible_collections.oracle1.minio.plugins.module_utils._node import metrics
from tests.server.regression.test_optional_apis import filled, use_all
from tests.support.builds import patched, unpatched
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly


@pytest.mark.parametrize(
    ("build", "counts"),
    [(patched, {"select": 1, "fanout": 1, "zip": 3}), (unpatched, {"select": 1})],
    ids=["default build", "upstream"],
)
def test_requests_to_optional_apis_are_counted(tmp_path, build, counts):
    with Nodes(tmp_path, count=1, drives=2, executable=build()) as nodes:
        use_all(nodes, filled(nodes))
        connection = {"endpoint": nodes.url(1), "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
        found = execute("cluster_info", {**connection, "gather": ["optional_apis"]}, False)
        assert found["info"] == {"optional_apis": counts}
        nodes.mc(1, "admin", "user", "add", "s3", "nobody", SECRET_KEY)
        unknown = {**connection, "access_key": "nobody", "gather": ["optional_apis"]}
        assert execute("cluster_info", unknown, False)["info"] == {"optional_apis": None}
        port = nodes.address(1).partition(":")[2]
        environment = {**nodes.environment, "MINIO_OPTS": f"--address :{port} --json"}
        assert optional_apis.count(metrics.read("http", environment)) == counts
    assert metrics.read("http", environment) == ""
