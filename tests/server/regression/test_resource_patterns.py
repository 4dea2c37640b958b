# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pattern in a policy's resource restricts the buckets that it names, or the policy is refused."""

from __future__ import annotations

import pytest

from tests.server.regression.test_policies import ARN, add_policy, document
from tests.server.regression.test_write_policies import account, statement
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly
ONE = {"count": 1, "standalone": ["drive"], "fails_on": "2.0.0"}


@fixed_by("SN-2026-004", **ONE)
def test_pattern_for_the_end_of_a_name_restricts_its_buckets(nodes: Nodes) -> None:
    for bucket in ("/app-prod", "/app-test"):
        must(nodes.put(1, bucket, b""))
    for statements in (
        [statement("Allow", "s3:*", "/*"), statement("Deny", "s3:*", "/*-prod")],
        [statement("Allow", "s3:*", "/*"), statement("Deny", "s3:*", "/app-pro?")],
        [statement("Allow", "s3:*", "/*-test/"), statement("Allow", "s3:PutObject", "/*")],
        [{"Effect": "Allow", "Action": "s3:*", "NotResource": f"{ARN}*-prod"}],
    ):
        keys = account(nodes, nodes.bucket(), statements)
        found = [
            nodes.request(1, method, bucket, keys=keys).status
            for method, bucket in (
                ("GET", "/app-prod"),
                ("DELETE", "/app-prod"),
                ("GET", "/app-test"),
                ("PUT", "/app-prod/key"),
            )
        ]
        assert found == [403, 403, 200, 200], statements


@fixed_by("strict-policy-keys", **ONE)
def test_pattern_without_an_arn_is_refused(nodes: Nodes) -> None:
    """The parser takes its first star for the ARN, so `*secret*` would mean `secret*`."""
    for key in ("Resource", "NotResource"):
        for resource, status in (("*secret*", 400), ("*", 200), ("**", 200), (f"{ARN}*a*", 200)):
            text = document({"Effect": "Deny", "Action": "s3:*", key: [resource]})
            assert add_policy(nodes, "tested", text).status == status, resource
