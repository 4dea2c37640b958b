# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A bucket has its object lock from the moment it is visible, and keeps it."""

from __future__ import annotations

import time

import pytest

from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly
LOCKED = {"x-amz-bucket-object-lock-enabled": "true"}
TAGS = b"<Tagging><TagSet><Tag><Key>team</Key><Value>legal</Value></Tag></TagSet></Tagging>"


def creating(nodes, bucket):
    """Send CreateBucket, and return its connection as soon as two drives have the bucket."""
    link, deadline = nodes.send(1, "PUT", bucket, None, LOCKED), time.monotonic() + 30
    while sum(nodes.file(node, bucket).exists() for node in nodes.all) < 2:
        if time.monotonic() > deadline:
            raise SetupError("the bucket was not created")
    return link


def is_locked(nodes, node, bucket):
    return nodes.get(node, bucket, **{"object-lock": ""}).one("ObjectLockEnabled") == "Enabled"


@fixed_by("settings-lock", fails_on="1.4.0")
def test_bucket_has_its_lock_after_a_crash_of_the_node_that_creates_it(nodes: Nodes) -> None:
    for number in range(5):
        bucket = f"/crashed-{number}"
        nodes.put(2, f"{bucket}/too-early", b"x")
        with creating(nodes, bucket):
            nodes.kill(1)
        nodes.start(1)
        must(nodes.request(2, "PUT", bucket, None, LOCKED, timeout=90), 200, 409)
        assert all(is_locked(nodes, node, bucket) for node in nodes.all)
        assert must(nodes.put(2, f"{bucket}/key", b"x")).version


@fixed_by("settings-lock", fails_on="1.4.0")
def test_lock_and_tags_stay_if_the_bucket_is_tagged_while_it_is_created(nodes: Nodes) -> None:
    for number in range(60):
        link = creating(nodes, bucket := f"/tagged-{number}")
        tagged = nodes.set(2, bucket, "tagging", TAGS).status == 200
        must(receive(link, "PUT"))
        for node in nodes.all:
            assert is_locked(nodes, node, bucket)
            assert not tagged or nodes.get(node, bucket, tagging="").one("Value") == "legal"


@fixed_by("settings-lock", fails_on="1.4.0")
def test_forced_creation_keeps_the_lock_and_the_settings(nodes: Nodes) -> None:
    must(nodes.set(1, bucket := nodes.bucket(locked=True), "tagging", TAGS))
    add_user(nodes, "creator")
    grant = {"Effect": "Allow", "Action": "s3:CreateBucket", "Resource": f"{ARN}*"}
    must(add_policy(nodes, "create", document(grant)))
    attach(nodes, "create", "creator")
    forced = {"x-minio-force-create": "true"}
    must(nodes.request(1, "PUT", bucket, None, forced, keys=("creator", SECRET)))
    assert is_locked(nodes, 2, bucket) and nodes.get(2, bucket, tagging="").one("Value") == "legal"
