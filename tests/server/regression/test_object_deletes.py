# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A delete does what it names, and reports what it has done."""

from __future__ import annotations

from typing import Any

import pytest

from tests.server.regression.test_integrity_lifecycle import entries, set_rule
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import VERSIONING, Response, must
from tests.support.waiting import eventually, until
from tests.support.webhook import NOTIFICATION_TARGET, Receiver

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "standalone": ["drive"]}


def bulk(nodes: Nodes, bucket: str, *objects: str) -> Response:
    body = "".join(f"<Object>{one}</Object>" for one in objects)
    return must(
        nodes.request(1, "POST", bucket, {"delete": ""}, body=f"<Delete>{body}</Delete>".encode())
    )


def set_versioning(nodes: Nodes, bucket: str, status: bytes) -> None:
    must(nodes.set(1, bucket, "versioning", VERSIONING % status))


def below_a_version(nodes: Nodes) -> tuple[str, str]:
    """Return a bucket and a version of its `key`, which lies above a null delete marker."""
    set_versioning(nodes, bucket := nodes.bucket(), b"Suspended")
    must(nodes.put(1, f"{bucket}/key", b"old"))
    must(nodes.delete(1, f"{bucket}/key"))
    set_versioning(nodes, bucket, b"Enabled")
    return bucket, must(nodes.put(1, f"{bucket}/key", b"new")).version


@fixed_by("silent-drive-no-guess", **ONE)
def test_delete_hides_the_key_although_it_has_an_older_null_marker(nodes: Nodes) -> None:
    bucket, version = below_a_version(nodes)
    set_versioning(nodes, bucket, b"Suspended")
    must(nodes.delete(1, f"{bucket}/key"))
    assert nodes.get(1, f"{bucket}/key").status == 404
    assert nodes.get(1, f"{bucket}/key", versionId=version).body == b"new"


@fixed_by("silent-drive-no-guess", **ONE)
def test_null_marker_can_be_removed_after_versioning_has_resumed(nodes: Nodes) -> None:
    bucket, version = below_a_version(nodes)
    must(nodes.delete(1, f"{bucket}/key", versionId="null"))
    assert nodes.get(1, bucket, versions="").all("VersionId") == [version]


@fixed_by("SN-2026-008", fails_on="2.0.0", **ONE)
def test_bulk_delete_takes_no_replication_state_from_its_body(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    state = (
        "<VersionPurgeStatus>PENDING</VersionPurgeStatus>"
        "<VersionPurgeStatuses>arn:forged=PENDING;</VersionPurgeStatuses>"
        "<DeleteMarkerReplicationStatus>arn:forged=COMPLETED;</DeleteMarkerReplicationStatus>"
    )
    version = must(nodes.put(1, f"{bucket}/removed", b"x")).version
    must(nodes.put(1, f"{bucket}/hidden", b"x"))
    named = f"<Key>removed</Key><VersionId>{version}</VersionId>"
    bulk(nodes, bucket, named + state, f"<Key>hidden</Key>{state}")
    assert not nodes.file(1, f"{bucket}/removed").exists()
    assert b"forged" not in nodes.file(1, f"{bucket}/hidden/xl.meta").read_bytes()


@fixed_by("conditional-delete-and-copy", fails_on="2.0.0", **ONE)
def test_bulk_delete_with_a_malformed_condition_deletes_nothing(nodes: Nodes) -> None:
    etag = must(nodes.put(1, f"{(bucket := nodes.bucket())}/key", b"x")).etag
    for condition in (
        "<ETag/>",
        "<Size></Size>",
        "<LastModifiedTime/>",
        f"<ETag>other</ETag><ETag>{etag}</ETag>",
        f"<ETag>{etag}<a>other</a></ETag>",
    ):
        answer = bulk(nodes, bucket, f"<Key>key</Key>{condition}")
        assert answer.all("Code") == ["PreconditionFailed"], condition
    assert not bulk(nodes, bucket, f"<Key>key</Key><ETag>{etag}</ETag>").all("Code")
    assert nodes.get(1, f"{bucket}/key").status == 404


@fixed_by("delete-absent-key", fails_on="2.0.0", **ONE)
def test_bulk_delete_announces_no_removal_of_an_absent_key(nodes: Nodes) -> None:
    receiver = Receiver()
    nodes.environment |= receiver.equipment
    nodes.restart()
    for versioned, removal in ((False, "Delete"), (True, "DeleteMarkerCreated")):
        bucket = nodes.bucket(versioned)
        nodes.mc(1, "event", "add", f"s3{bucket}", NOTIFICATION_TARGET, "--event", "delete")
        must(nodes.put(1, f"{bucket}/present", b"x"))
        receiver.events.clear()
        answer = bulk(nodes, bucket, *(f"<Key>{k}</Key>" for k in ("absent", "present", "present")))
        until("the events", lambda: len(receiver.events) >= 2)
        assert {event["Key"].split("/")[1]: event["EventName"] for event in receiver.events} == {
            "absent": "s3:ObjectRemoved:NoOP",
            "present": f"s3:ObjectRemoved:{removal}",
        }
        assert len(answer.all("DeleteMarkerVersionId")) == versioned
        assert answer.all("Deleted") and all("<Key>" in one for one in answer.all("Deleted"))


@fixed_by("silent-drive-no-guess", fails_on="2.0.0", **ONE)
def test_expiry_hides_the_key_although_it_has_an_older_null_marker(nodes: Nodes) -> None:
    bucket, version = below_a_version(nodes)
    set_versioning(nodes, bucket, b"Suspended")
    set_rule(nodes, bucket, "<Expiration><Date>2020-01-01T00:00:00Z</Date></Expiration>")
    assert eventually(lambda: entries(nodes, bucket, "VersionId") == ["null", version], 20)
