# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bucket has its protection from its creation on, also if the run ends there."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import facets
from tests.modules.test_deny import ELSEWHERE, denying
from tests.server.regression.contention import ENVIRONMENT
from tests.support.builds import patched, released
from tests.support.collection.modules import execute
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.nodes import Nodes

pytestmark = pytest.mark.nightly
BUCKET = {
    "name": "protected",
    "object_lock": True,
    "versioning": "enabled",
    "default_retention": {"mode": "governance", "days": 1},
    "encryption": {"algorithm": "sse-s3"},
    "policy": denying("protected", ELSEWHERE),
    "tags": {"a": "b + c"},
}


def converge(nodes, bucket):
    connection = {"endpoint": nodes.url(1), "access_key": ACCESS_KEY, "secret_key": SECRET_KEY}
    return execute("bucket", connection | bucket, False)


def test_run_that_ends_after_the_creation_leaves_a_protected_bucket(tmp_path, monkeypatch):
    def create_and_end(*arguments, create=facets.create):
        create(*arguments)
        raise NotPossible("the run ends")

    plain = {"name": "plain", "versioning": "enabled"}
    with Nodes(tmp_path, 1, 2, executable=patched(), environment=ENVIRONMENT) as nodes:
        for bucket in (BUCKET, plain):
            with monkeypatch.context() as patch:
                patch.setattr(facets, "create", create_and_end)
                assert "the run ends" in converge(nodes, bucket)["msg"]
            again = converge(nodes, bucket)
            assert (again.get("failed"), again["changed"]) == (None, False)


def test_other_build_gets_the_settings_after_the_bucket(tmp_path):
    with Nodes(tmp_path, 1, 2, executable=released("1.5.0"), environment=ENVIRONMENT) as nodes:
        runs = [converge(nodes, BUCKET) for _run in range(2)]
    assert [(run.get("failed"), run["changed"]) for run in runs] == [(None, True), (None, False)]
