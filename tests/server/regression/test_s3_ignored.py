# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the server accepts has an effect: the conditions of a POST policy, and the rules of a bucket."""

from __future__ import annotations

from typing import Any

import pytest
import requests

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes

RANGE = "content-length-range"
TRANSITION = "<Transition><Days>1</Days><StorageClass>COLD</StorageClass></Transition>"
NONCURRENT = (
    "<NoncurrentVersionTransition><NoncurrentDays>1</NoncurrentDays>%s"
    "<StorageClass>COLD</StorageClass></NoncurrentVersionTransition>"
)
LIFECYCLE = (
    "<LifecycleConfiguration><Rule><Status>Enabled</Status><Filter/>%s</Rule>"
    "</LifecycleConfiguration>"
)
REPLICATION = (
    "<ReplicationConfiguration><Rule><Destination><EncryptionConfiguration>"
    "<ReplicaKmsKeyID>key</ReplicaKmsKeyID></EncryptionConfiguration></Destination></Rule>"
    "</ReplicationConfiguration>"
)


def post(nodes: Nodes, bucket: str, body: bytes, conditions: Any, fields: Any = None) -> int:
    client = nodes.s3(signature_version="s3v4")
    form = client.generate_presigned_post(bucket[1:], "key", fields, conditions)
    with requests.Session() as session:
        session.trust_env = False
        return session.post(form["url"], form["fields"], files={"file": body}).status_code


@pytest.mark.parametrize("ranges", [[[RANGE, 0, 0]], [[RANGE, 0, 2], [RANGE, 0, 10**7]]])
@fixed_by("post-policy-conditions", fails_on="1.5.0")
def test_form_upload_must_fit_each_length_range(nodes: Nodes, ranges: Any) -> None:
    bucket = nodes.bucket()
    for size in (3, 1 << 20):
        assert post(nodes, bucket, b"x" * size, list(ranges)) == 400
    assert nodes.get(1, f"{bucket}/key").status == 404
    assert post(nodes, bucket, b"", list(ranges)) == 204


@fixed_by("post-policy-conditions", fails_on="1.5.0")
def test_form_upload_must_meet_the_condition_of_any_field(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for language, status in (("fr", 403), ("de", 204)):
        fields = {"Content-Language": language}
        assert post(nodes, bucket, b"x", [{"Content-Language": "de"}], fields) == status


@fixed_by("reject-unsupported", fails_on="1.5.0")
def test_eventbridge_is_rejected_like_a_topic(nodes: Nodes) -> None:
    body = b"<NotificationConfiguration><EventBridgeConfiguration/></NotificationConfiguration>"
    refusal = nodes.set(1, nodes.bucket(), "notification", body)
    assert (refusal.status, refusal.one("Code")) == (400, "UnsupportedNotification")


@fixed_by("reject-unsupported", fails_on="1.5.0")
def test_parts_of_a_rule_that_would_be_dropped_are_rejected(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    newer = "<NewerNoncurrentVersions>2</NewerNoncurrentVersions>"
    for what, body in [
        ("lifecycle", LIFECYCLE % (TRANSITION * 2)),
        ("lifecycle", LIFECYCLE % (NONCURRENT % "" * 2)),
        ("lifecycle", LIFECYCLE % (NONCURRENT % newer)),
        ("replication", REPLICATION),
    ]:
        assert nodes.set(1, bucket, what, body.encode()).status == 501, body
    # This rule passes, and lacks only its tier.
    expiry = f"<NoncurrentVersionExpiration>{newer}</NoncurrentVersionExpiration>"
    body = LIFECYCLE % (TRANSITION + NONCURRENT % "" + expiry)
    assert nodes.set(1, bucket, "lifecycle", body.encode()).one("Code") == "InvalidStorageClass"
