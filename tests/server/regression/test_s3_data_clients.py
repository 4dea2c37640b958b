# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Responses on which the clients of data work rely. tests/clients runs those clients."""

from __future__ import annotations

import base64
import csv
import io

import pytest

from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_integrity_lifecycle import EXPIRE, LATER, set_rule
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.integrity import fixed_by
from tests.support.nodes import NO_SCANNER, OPTIONAL_APIS, Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly
ENCRYPTING = {
    "MINIO_KMS_SECRET_KEY": f"key:{base64.b64encode(bytes(32)).decode()}",
    "MINIO_KMS_AUTO_ENCRYPTION": "on",
}


def upload_parts(nodes: Nodes, key: str, *parts: bytes) -> None:
    upload = nodes.begin_upload(1, key)
    etags = [must(nodes.upload_part(1, key, upload, *part)).etag for part in enumerate(parts, 1)]
    must(nodes.complete_upload(1, key, upload, *etags))


@fixed_by("data-clients", fails_on="1.3.0")
def test_probes_of_clients_succeed_only_for_the_granted_keys(nodes: Nodes) -> None:
    bucket, keys = nodes.bucket(), ("app", SECRET)
    grant = {
        "Effect": "Allow",
        "Action": ["s3:GetObject", "s3:PutObject"],
        "Resource": f"{ARN}{bucket[1:]}/own/*",
    }
    add_user(nodes, "app")
    must(add_policy(nodes, "own", document(grant)))
    attach(nodes, "own", "app")
    for key, status in (("own/key", 200), ("other/key", 403)):
        must(nodes.put(1, f"{bucket}/{key}", b"x"))
        nodes.begin_upload(1, f"{bucket}/{key}")
        uploads = nodes.request(1, "GET", bucket, {"uploads": "", "prefix": key}, keys=keys)
        assert (uploads.status, uploads.all("UploadId")) == (status, [])
        for method in ("GET", "PUT"):
            assert (
                nodes.request(
                    1, method, f"{bucket}/{key}", {"acl": ""}, {"x-amz-acl": "private"}, keys=keys
                ).status
                == status
            )
    assert (
        nodes.request(1, "GET", bucket, {"uploads": "", "prefix": "own/"}, keys=keys).status == 403
    )


@fixed_by("data-clients", fails_on="1.3.0")
def test_failed_precondition_names_its_header(nodes: Nodes) -> None:
    must(nodes.put(1, key := f"{nodes.bucket()}/key", b"x"))
    assert nodes.put(1, key, b"y", if_none_match="*").one("Condition") == "If-None-Match"
    assert nodes.put(1, key, b"y", if_match='"0"').one("Condition") == "If-Match"


@fixed_by("data-clients", fails_on="1.3.0")
def test_list_buckets_has_pages(nodes: Nodes) -> None:
    for number in range(3):
        must(nodes.put(1, f"/paged{number}", b""))
    pages = nodes.s3().get_paginator("list_buckets").paginate(Prefix="paged", MaxBuckets=2)
    assert [[one["Name"] for one in page["Buckets"]] for page in pages] == [
        ["paged0", "paged1"],
        ["paged2"],
    ]


@fixed_by("data-clients", fails_on="1.3.0", environment=ENCRYPTING)
def test_attributes_have_the_parts_as_they_were_uploaded(nodes: Nodes) -> None:
    def sizes() -> list[str]:
        wanted = {"x-amz-object-attributes": "ObjectParts"}
        return must(nodes.request(1, "GET", key, {"attributes": ""}, wanted)).all("Size")

    upload_parts(nodes, key := f"{nodes.bucket()}/key", bytes(5 << 20), bytes(1000))
    assert sizes() == [str(5 << 20), "1000"]
    must(nodes.put(1, key, b"x"))
    assert sizes() == []


@fixed_by("data-clients", fails_on="1.3.0")
def test_part_has_the_checksum_type_of_its_object(nodes: Nodes) -> None:
    s3, place = nodes.s3(), {"Bucket": nodes.bucket()[1:], "Key": "key"}
    s3.upload_fileobj(
        io.BytesIO(bytes(9 << 20)), **place, ExtraArgs={"ChecksumAlgorithm": "SHA256"}
    )
    assert (
        s3.get_object(**place, PartNumber=2, ChecksumMode="ENABLED").get("ChecksumType")
        == "COMPOSITE"
    )


@fixed_by("data-clients", fails_on="1.3.0")
def test_object_that_fails_its_decryption_gets_no_success_status(nodes: Nodes) -> None:
    """A replica is stored as it arrives. This one is too short for an encrypted object."""
    key, sealed = f"{nodes.bucket()}/key", base64.b64encode(bytes(64)).decode()
    must(
        nodes.put(
            1,
            key,
            b"x",
            x_minio_source_replication_request="true",
            x_minio_replication_server_side_encryption_sealed_key=sealed,
            x_minio_replication_server_side_encryption_iv=base64.b64encode(bytes(32)).decode(),
            x_minio_replication_server_side_encryption_seal_algorithm="DAREv2-HMAC-SHA256",
        )
    )
    answer = nodes.request(
        1,
        "GET",
        key,
        {"attributes": ""},
        {"x-amz-object-attributes": "ETag", "x-minio-source-replication-request": "true"},
    )
    assert (answer.status, answer.one("Code")) == (500, "XMinioObjectTampered")


@fixed_by("expiry-under-lock", fails_on="1.3.0", environment=NO_SCANNER)
def test_expired_key_can_be_created_again_once(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/key", b"old", **LATER))
    set_rule(nodes, bucket, EXPIRE)
    assert [nodes.put(2, f"{bucket}/key", b"new", if_none_match="*").status for _ in range(2)] == [
        200,
        412,
    ]
    assert nodes.get(3, f"{bucket}/key").body == b"new"


@fixed_by("select-quoted-lines", fails_on="1.3.0", count=1, drives=2, environment=OPTIONAL_APIS)
def test_select_keeps_line_breaks_inside_quotes(nodes: Nodes) -> None:
    rows = [[str(n), f'one, "two"\n#three "\n",{n}', "x" * (n % 7)] for n in range(20_000)]
    bucket, text = nodes.bucket(), io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    must(nodes.put(1, f"{bucket}/pages.csv", text.getvalue().encode()))
    events = nodes.s3().select_object_content(
        Bucket=bucket[1:],
        Key="pages.csv",
        ExpressionType="SQL",
        Expression="select * from s3object",
        InputSerialization={"CSV": {"AllowQuotedRecordDelimiter": True}},
        OutputSerialization={"CSV": {}},
    )["Payload"]
    answer = b"".join(event["Records"]["Payload"] for event in events if "Records" in event)
    same = list(csv.reader(io.StringIO(answer.decode()))) == rows
    assert same
