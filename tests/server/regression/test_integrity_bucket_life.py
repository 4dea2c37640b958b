# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An upload gets the settings of the bucket that it lands in, and a deleted bucket leaves nothing behind."""

from __future__ import annotations

import socket
import time

import pytest

from tests.server.regression.contention import ENCRYPTION, ENVIRONMENT, FORCE, LOCKED
from tests.server.regression.test_integrity_lifecycle import add_cold_tier, put_tiered
from tests.server.regression.test_integrity_listings import FAST_SCANNER
from tests.support.integrity import fixed_by
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import DEFAULT_RETENTION, must, receive
from tests.support.server import Server
from tests.support.waiting import SetupError

pytestmark = pytest.mark.nightly


def create_protected(nodes: Nodes, bucket: str) -> None:
    must(nodes.request(1, "PUT", bucket, None, LOCKED))
    must(nodes.set(1, bucket, "object-lock", DEFAULT_RETENTION))
    must(nodes.set(1, bucket, "encryption", ENCRYPTION))


def check_protected(nodes: Nodes, node: int, key: str, upload: socket.socket) -> None:
    """Retry the upload after a 503, as SDKs do. The object must have all that create_protected sets."""
    if receive(upload, "PUT").status == 503:
        assert nodes.get(node, key).status == 404
        assert nodes.put(node, key, b"ab").status == 200
    found = must(nodes.request(1, "HEAD", key))
    assert found.version
    assert found.headers.get("x-amz-object-lock-mode") == "COMPLIANCE"
    assert found.headers.get("x-amz-server-side-encryption") == "AES256"


@fixed_by("upload-keeps-its-bucket", fails_on="1.5.0", environment=ENVIRONMENT)
def test_upload_that_began_before_its_bucket_existed_is_protected(nodes: Nodes) -> None:
    """A lock from an earlier bucket stalls the upload between its settings and its first look at the drives."""
    must(nodes.put(1, key := f"{(bucket := nodes.bucket())}/key", b"x"))
    with nodes.hold_lock(key):
        must(nodes.request(1, "DELETE", bucket, None, FORCE))
        upload = nodes.send(2, "PUT", key, body=b"ab")
        time.sleep(1)
        create_protected(nodes, bucket)
    check_protected(nodes, 2, key, upload)


@fixed_by("upload-keeps-its-bucket", fails_on="1.5.0", environment=ENVIRONMENT)
def test_upload_that_began_in_a_deleted_bucket_is_protected(nodes: Nodes) -> None:
    bucket, expect = nodes.bucket(), {"Expect": "100-continue"}
    uploads = {
        node: nodes.send(node, "PUT", f"{bucket}/{node}", None, expect, b"ab", only=1)
        for node in nodes.all
    }
    # The server asks for the body when it has read the bucket's settings.
    if not all(upload.recv(100).startswith(b"HTTP/1.1 100") for upload in uploads.values()):
        raise SetupError("the server did not ask for the body")
    must(nodes.delete(1, bucket))
    create_protected(nodes, bucket)
    for node, upload in uploads.items():
        upload.sendall(b"b")
        check_protected(nodes, node, f"{bucket}/{node}", upload)


@fixed_by("upload-keeps-its-bucket", fails_on="1.5.0", environment=ENVIRONMENT)
def test_unfinished_upload_ends_with_its_bucket(nodes: Nodes) -> None:
    must(nodes.put(1, "/gone", b""))
    must(nodes.put(1, "/gone-not", b""))
    begun = {}
    for key in ("/gone/key", "/gone-not/key"):
        upload = nodes.begin_upload(2, key)
        begun[key] = upload, must(nodes.upload_part(2, key, upload, 1, b"x")).etag
    must(nodes.delete(1, "/gone"))
    create_protected(nodes, "/gone")
    assert nodes.get(2, "/gone", uploads="").all("UploadId") == []
    assert [nodes.complete_upload(2, key, *begun[key]).status for key in begun] == [404, 200]


@fixed_by("upload-keeps-its-bucket", passes_unpatched=True)
def test_bucket_without_a_settings_file_takes_uploads(nodes: Nodes) -> None:
    for node in nodes.all:
        nodes.file(node, "/ancient").mkdir()
    assert [nodes.put(node, "/ancient/key", b"x").status for node in nodes.all] == [200] * 3


@pytest.mark.parametrize("versioned", [False, True], ids=["plain", "versioned"])
@fixed_by("forced-delete-empties-tier", fails_on="1.5.0", environment=FAST_SCANNER)
def test_forced_delete_removes_its_data_from_the_tier(
    nodes: Nodes, second: Server, versioned: bool
) -> None:
    bucket = nodes.bucket(versioned)
    tiered = add_cold_tier(nodes, bucket, second)
    for key in ("a/1", "a/b/2", "a-neighbour", "ab/3", "exact"):
        put_tiered(nodes, f"{bucket}/{key}")
    if versioned:
        put_tiered(nodes, f"{bucket}/a/1")
        must(nodes.delete(1, f"{bucket}/a/1"))
    for prefix, left in (("a/", 3), ("exact", 2)):
        must(nodes.request(2, "DELETE", f"{bucket}/{prefix}", None, FORCE))
        assert tiered() == left
    assert [nodes.get(1, f"{bucket}/{key}").body for key in ("a-neighbour", "ab/3")] == [PROBE] * 2
    must(nodes.request(2, "DELETE", bucket, None, FORCE))
    assert tiered() == 0


@fixed_by("forced-delete-empties-tier", fails_on="1.5.0", environment=FAST_SCANNER)
def test_forced_delete_fails_until_a_broken_tier_is_removed(nodes: Nodes, second: Server) -> None:
    bucket = nodes.bucket()
    add_cold_tier(nodes, bucket, second)
    put_tiered(nodes, f"{bucket}/key")
    tier = nodes.list(1, bucket).one("StorageClass")
    second.mc("rb", "--force", f"s3/{tier.lower()}")
    for _attempt in range(2):
        refusal = nodes.request(2, "DELETE", bucket, None, FORCE)
        assert f"the tier {tier} did not delete" in refusal.one("Message"), refusal
    must(nodes.delete(2, f"/minio/admin/v3/tier/{tier}", force="true"))
    assert nodes.request(2, "DELETE", bucket, None, FORCE).status == 204
