# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A target that keeps all versions learns that a key was erased, and lets its versions expire."""

from __future__ import annotations

import uuid
from typing import Any

import pytest

from tests.server.regression.test_keep_versions import MARKER, REPLICA, sender
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate, version_ids
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
ONE: dict[str, Any] = {"count": 1, "drives": 2, "fails_on": "2.0.0"}
ERASURE = "e7a5ed00-0000-"
FORCE = {"x-minio-force-delete": "true"}


def filled(nodes: Nodes, site: Nodes, *keys: str) -> tuple[str, dict[str, str]]:
    bucket = replicate(nodes, site, without="delete")
    ids = {key: must(nodes.put(1, f"{bucket}/{key}", b"x")).version for key in keys}
    until("the copies", lambda: len(version_ids(site, bucket)) == len(keys))
    return bucket, ids


@fixed_by("erased-keys", **ONE)
def test_every_way_to_erase_a_key_hides_it_on_the_target_and_leaves_no_trace(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        keys = ("single", "bulk", "forced/a", "forced/b/c", "forced-not", "undone", "undone")
        bucket, ids = filled(nodes, site, *keys)
        for key in ("single", "undone"):
            must(nodes.delete(1, f"{bucket}/{key}", versionId=ids[key]))
        missing = ("forced-not", str(uuid.uuid4()))
        must(nodes.delete_all(1, bucket, [("bulk", ids["bulk"]), missing]))
        must(nodes.request(1, "DELETE", f"{bucket}/forced", None, FORCE))
        assert site.list(1, bucket).all("Key") == ["forced-not", "undone"]
        assert nodes.get(1, bucket, versions="").all("Key") == ["forced-not", "undone"]
        assert sum(one.startswith(ERASURE) for one in version_ids(site, bucket)) == 4
        assert set(ids.values()) < set(version_ids(site, bucket))


@fixed_by("erased-keys", **ONE)
def test_erasure_during_an_outage_arrives_after_a_restart(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        bucket, ids = filled(nodes, site, "key")
        site.stop(1)
        must(nodes.delete(1, f"{bucket}/key", versionId=ids["key"]))
        assert len(markers := version_ids(nodes, bucket)) == 1
        nodes.restart()
        site.start(1)
        assert eventually(lambda: version_ids(nodes, bucket) == version_ids(site, bucket)[:1], 90)
        must(nodes.delete(1, f"{bucket}/key", versionId=markers[0]))
        assert version_ids(nodes, bucket) == [] and site.get(1, f"{bucket}/key").status == 404


@fixed_by("erased-keys", passes_unpatched=True, count=1, drives=2)
def test_target_that_takes_deletes_gets_no_erasure(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        for without in ("", "delete-marker"):
            bucket = replicate(nodes, site, without=without)
            version = must(nodes.put(1, f"{bucket}/key", b"x")).version
            until("the copy", lambda bucket=bucket: version_ids(site, bucket))
            must(nodes.delete(1, f"{bucket}/key", versionId=version))
            assert eventually(lambda bucket=bucket: version_ids(site, bucket) == [])


@fixed_by("erased-keys", **ONE, environment={"MINIO_KEEP_VERSIONS": "on"})
def test_source_may_take_back_only_an_erasure(nodes: Nodes) -> None:
    send, bucket = sender(nodes), nodes.bucket(True)
    version = must(nodes.put(1, key := f"{bucket}/key", b"x")).version
    plain = str(uuid.uuid4())
    for marker, status in ((ERASURE + plain[len(ERASURE) :], 204), (plain, 403)):
        must(send("DELETE", key, {"versionId": marker}, REPLICA | MARKER))
        assert send("DELETE", key, {"versionId": marker}, FORCE).status == 403
        assert send("DELETE", key, {"versionId": marker}).status == status
    assert version_ids(nodes, bucket) == [plain, version]


@fixed_by("erased-keys", **ONE, environment={"MINIO_SCANNER_CYCLE": "2s"})
def test_rule_keeps_no_number_of_erased_versions(nodes: Nodes) -> None:
    bucket, old = nodes.bucket(True), {"x-minio-source-mtime": "2020-01-01T00:00:00Z"}
    later = {"x-minio-source-mtime": "2020-01-02T00:00:00Z"}
    for key, prefix in (("deleted", ""), ("erased", ERASURE)):
        must(nodes.request(1, "PUT", f"{bucket}/{key}", None, old, b"x"))
        marker = {"versionId": prefix + str(uuid.uuid4())[len(prefix) :]}
        must(nodes.request(1, "DELETE", f"{bucket}/{key}", marker, REPLICA | MARKER | later))
    expiry = {"NoncurrentDays": 90, "NewerNoncurrentVersions": 3}
    rule = {"Filter": {}, "Status": "Enabled", "NoncurrentVersionExpiration": expiry}
    s3 = nodes.s3()
    s3.put_bucket_lifecycle_configuration(
        Bucket=bucket[1:], LifecycleConfiguration={"Rules": [rule]}
    )

    def kept() -> list[str]:
        return [one["Key"] for one in s3.list_object_versions(Bucket=bucket[1:])["Versions"]]

    assert eventually(lambda: kept() == ["deleted"], 90), nodes.get(1, bucket, versions="").body
