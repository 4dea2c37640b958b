# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encryption holds for copies, folder objects and incomplete settings."""

from __future__ import annotations

import base64
import hashlib
import json
from pathlib import Path

import pytest

from tests.server.regression.names import admin
from tests.server.regression.test_admin_scope import account, allow
from tests.server.regression.test_bounds import post_form
from tests.server.regression.test_policies import ARN
from tests.support.integrity import fixed_by
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly
ENVIRONMENT = {"MINIO_KMS_SECRET_KEY": "key:" + "A" * 43 + "=", "MINIO_KMS_AUTO_ENCRYPTION": "on"}
SERVER = {"count": 1, "standalone": ["drive"], "environment": ENVIRONMENT}
ONE = {"fails_on": "2.0.0", **SERVER}
SSE = "x-amz-server-side-encryption"
KMS = {SSE: "aws:kms"}


def encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()


def context(**values: str) -> dict[str, str]:
    return KMS | {f"{SSE}-context": encoded(json.dumps(values).encode())}


def customer(letter: bytes) -> dict[str, str]:
    return {
        f"{SSE}-customer-algorithm": "AES256",
        f"{SSE}-customer-key": encoded(letter * 32),
        f"{SSE}-customer-key-md5": encoded(hashlib.md5(letter * 32).digest()),
    }


@fixed_by("encryption-details", **ONE)
def test_copy_does_not_inherit_the_context_of_its_source(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/source", b"precious", **context(project="old")))
    for headers in ({}, KMS, context(project="new"), {SSE: "AES256"}):
        for target in ("copy", "copy", "second"):
            must(
                nodes.put(
                    1, f"{bucket}/{target}", b"", x_amz_copy_source=f"{bucket}/source", **headers
                )
            )
            copy = nodes.get(1, f"{bucket}/{target}")
            assert copy.body == b"precious", headers
            assert (f"{SSE}-context" in copy.headers) == (f"{SSE}-context" in headers)
    onto_itself = {"x-amz-copy-source": f"{bucket}/source", "x-amz-metadata-directive": "REPLACE"}
    must(nodes.put(1, f"{bucket}/source", b"", **onto_itself, **KMS))
    assert nodes.get(1, f"{bucket}/source").body == b"precious"


@fixed_by("encryption-details", **ONE)
def test_default_encryption_needs_an_algorithm(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    rule = b"<ServerSideEncryptionConfiguration><Rule></Rule></ServerSideEncryptionConfiguration>"
    status = nodes.set(1, bucket, "encryption", rule).status
    # Another site can still send one.
    item = {"type": "sse-config", "bucket": bucket[1:], "sseConfig": encoded(rule)}
    must(admin(nodes, "PUT", "site-replication/peer/bucket-meta", item))
    assert must(nodes.put(1, f"{bucket}/key", b"x")).headers.get(SSE) == "aws:kms"
    assert status == 400


@fixed_by("encryption-details", **ONE)
def test_replica_with_a_short_etag_can_be_read(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    replica = {"x-minio-source-etag": "abcd", "x-minio-source-replication-request": "true"}
    assert nodes.put(1, key, b"precious", **KMS, **replica).status == 200
    assert nodes.get(1, key).body == b"precious"


@fixed_by("encryption-details", **ONE)
def test_malformed_context_is_the_clients_error(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    for text in ("!", encoded(b"[]"), encoded(b'{"a": 1}')):
        headers = KMS | {f"{SSE}-context": text}
        begun = nodes.request(1, "POST", f"{bucket}/key", {"uploads": ""}, headers)
        assert [begun.status, post_form(nodes, bucket, headers)] == [400, 400]


@fixed_by("bounded-requests", **ONE)
def test_context_of_a_form_or_a_job_has_a_limit(nodes: Nodes) -> None:
    bucket = nodes.bucket()

    def statuses(size: int) -> list[int]:
        fields = context(project="x" * size)
        encryption = {"type": "sse-kms", "key": "key", "context": fields[f"{SSE}-context"]}
        job = {"keyrotate": {"apiVersion": "v1", "bucket": bucket[1:], "encryption": encryption}}
        return [post_form(nodes, bucket, fields), admin(nodes, "POST", "start-job", job).status]

    assert statuses(10_000) == [400, 400]
    assert max(statuses(100)) < 300


@fixed_by("encryption-details", **ONE)
def test_folder_object_needs_its_key_like_any_other(nodes: Nodes, tmp_path: Path) -> None:
    layout = {"certs": self_signed(tmp_path / "certs"), "standalone": ["drive"]}
    with Nodes(tmp_path / "tls", 1, 1, 1, nodes.executable, ENVIRONMENT, **layout) as server:
        folder = f"{server.bucket()}/folder/"
        written = must(server.put(1, folder, b"", **customer(b"k")))
        found = [
            server.request(1, "GET", folder, None, h) for h in ({}, customer(b"w"), customer(b"k"))
        ]
        assert [one.status for one in found] == [400, 403, 200]
        assert found[2].etag == written.etag


@fixed_by("SN-2026-008", **SERVER)
def test_reader_cannot_pose_as_a_replica_to_skip_the_key(nodes: Nodes, tmp_path: Path) -> None:
    layout = {"certs": self_signed(tmp_path / "certs"), "standalone": ["drive"]}
    with Nodes(tmp_path / "tls", 1, 1, 1, nodes.executable, ENVIRONMENT, **layout) as server:
        key = f"{server.bucket()}/key"
        must(server.put(1, key, b"secret", **customer(b"k")))
        keys = account(server, allow("s3:Get*", f"{ARN}*"))
        wanted = {"x-amz-object-attributes": "ObjectSize"}
        statuses = [
            server.request(1, "GET", key, {"attributes": ""}, wanted | more, keys=keys).status
            for more in (customer(b"k"), {"x-minio-source-replication-request": "true"})
        ]
        assert statuses[0] == 200 and statuses[1] in (400, 403)
