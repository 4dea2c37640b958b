# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The console's page of anonymous access never names less than a bucket policy grants."""

from __future__ import annotations

import pytest

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_policies import ARN, document
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly

GET, LIST = ["s3:GetObject"], ["s3:GetBucketLocation", "s3:ListBucket"]
# What is allowed, by the resource's text after the bucket's name, and the page's rows.
POLICIES = [
    ({"/*": GET}, {"": "custom"}),
    ({"/a/*": GET}, {"a/": "custom"}),
    ({"/one.txt": GET}, {"one.txt": "custom"}),
    ({"*": GET}, {"": "custom"}),
    ({"": LIST}, {"": "custom"}),
    ({"": LIST, "/*": GET}, {"": "readonly"}),
    ({"": LIST, "/*": [*GET, "s3:DeleteObject"]}, {"": "custom"}),
]


@fixed_by("console-dialogs", fails_on="1.5.0", count=1, drives=4, consoles=True)
def test_anonymous_access_is_never_understated(nodes: Nodes) -> None:
    call = Console(nodes).call

    def shown(bucket: str) -> dict[str, str]:
        rules = call("GET", f"bucket{bucket}/access-rules").json().get("accessRules") or []
        return {rule.get("prefix", ""): rule["access"] for rule in rules}

    for allowed, rows in POLICIES:
        bucket = nodes.bucket()
        statements = [
            {
                "Effect": "Allow",
                "Principal": "*",
                "Action": actions,
                "Resource": ARN + bucket[1:] + end,
            }
            for end, actions in allowed.items()
        ]
        must(nodes.set(1, bucket, "policy", document(*statements)))
        assert shown(bucket) == rows, allowed

    bucket, named = nodes.bucket(), {"a/": "readonly", "b/": "writeonly", "c/": "readwrite"}
    assert shown(bucket) == {}
    for prefix, access in named.items():
        call("PUT", f"bucket{bucket}/access-rules", {"prefix": prefix, "access": access})
    assert shown(bucket) == named
