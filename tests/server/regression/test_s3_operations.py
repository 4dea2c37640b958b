# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: every S3 operation is either carried out correctly, or rejected without changing any data."""

from __future__ import annotations

import contextlib
import json
import re
from urllib.parse import parse_qsl

import botocore.session
import pytest
from botocore.exceptions import ClientError

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import SetupError

MODEL = botocore.session.get_session().get_service_model("s3")
# For each S3 operation: its HTTP method, whether its path has an object key, and the query string that identifies it.
OPERATIONS = {
    name: (http["method"], "{Key+}" in http["requestUri"], http["requestUri"].partition("?")[2])
    for name in MODEL.operation_names
    if "?" in (http := MODEL.operation_model(name).http)["requestUri"]
}


@fixed_by("reject-unsupported")
def test_minio_never_executes_one_s3_operation_as_a_different_one(nodes: Nodes) -> None:
    """The test takes its list of S3 operations from botocore, so it covers new operations automatically."""
    full, empty = nodes.bucket(), nodes.bucket()
    harm = []
    for name, (method, has_key, query) in OPERATIONS.items():
        must(nodes.put(1, f"{full}/key", b"precious"))
        path, body = f"{full}/key" if has_key else empty, b"<A/>" if method[0] == "P" else b""
        response = nodes.request(2, method, path, dict(parse_qsl(query, True)), body=body)
        listing = name not in ("ListObjectsV2",) and b"<ListBucketResult" in response.body
        if response.status == 500 or response.body == b"precious" or listing:
            harm.append(f"{name} answered {response}")
        if nodes.get(3, f"{full}/key").body != b"precious":
            harm.append(f"{name} destroyed the object")
        if nodes.request(3, "HEAD", empty).status != 200:
            harm.append(f"{name} deleted the bucket")
            must(nodes.put(1, empty, b""))
    assert len(OPERATIONS) > 90 and harm == []


@fixed_by("reject-unsupported")
def test_unsupported_s3_features_such_as_mfa_delete_are_rejected_with_501(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.put(1, f"{bucket}/key", b"x"))
    until = "<Mode>GOVERNANCE</Mode><RetainUntilDate>2100-01-01T00:00:00Z</RetainUntilDate>"
    responses = [
        nodes.put(1, f"{bucket}/held", b"x", x_amz_object_lock_event_hold="ON"),
        nodes.request(1, "PUT", f"{bucket}/key", {"uploadId": "lost"}, body=b"a part"),
        nodes.set(
            1,
            f"{bucket}/key",
            "retention",
            f"<Retention>{until}<EventHold>ON</EventHold></Retention>".encode(),
        ),
        nodes.set(
            1,
            bucket,
            "versioning",
            b"<VersioningConfiguration><MfaDelete>Enabled</MfaDelete><Status>Enabled</Status>"
            b"</VersioningConfiguration>",
        ),
    ]
    assert [response.status for response in responses] == [501] * 4


@fixed_by("reject-unsupported", passes_unpatched=True)
def test_minio_ignores_unknown_query_parameters_in_s3_requests(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    query = {"x-id": "PutObject", "session": "of-the-application", "nocache": ""}
    assert nodes.request(1, "PUT", key, query, body=b"x").status == 200
    assert nodes.get(2, key, part="2", version="").body == b"x"


@fixed_by("strict-policy-keys")
def test_policy_with_a_misspelt_key_is_rejected(nodes: Nodes) -> None:
    bucket = nodes.bucket()

    def policy(key: str, **more: str) -> bytes:
        statement = {"Effect": "Allow", "Action": "s3:GetObject", **more}
        statement |= {"Resource": f"arn:aws:s3:::{bucket[1:]}/*"}
        statement |= {key: {"IpAddress": {"aws:SourceIp": "192.0.2.0/24"}}}
        return json.dumps({"Version": "2012-10-17", "Statement": [statement]}).encode()

    for key, status in (("Conditions", 4), ("Condition", 2)):
        assert nodes.set(1, bucket, "policy", policy(key, Principal="*")).status // 100 == status
        path = "/minio/admin/v3/add-canned-policy"
        added = nodes.request(1, "PUT", path, {"name": "strict"}, body=policy(key))
        assert added.status // 100 == status


@fixed_by("locked-folder-marker")
def test_put_of_a_folder_marker_is_idempotent_under_object_lock(
    nodes: Nodes,
) -> None:
    bucket, s3 = nodes.bucket(locked=True), nodes.s3()
    rule = {"DefaultRetention": {"Mode": "GOVERNANCE", "Days": 1}}
    s3.put_object_lock_configuration(
        Bucket=bucket[1:], ObjectLockConfiguration={"ObjectLockEnabled": "Enabled", "Rule": rule}
    )
    etag = must(nodes.put(1, f"{bucket}/folder/", b"")).etag
    written = nodes.list(1, bucket).one("LastModified")
    again = nodes.put(2, f"{bucket}/folder/", b"")
    assert (again.status, again.etag) == (200, etag)
    assert nodes.put(2, f"{bucket}/folder/", b"", x_amz_meta_owner="other").status == 400
    assert nodes.list(1, bucket).one("LastModified") == written


@fixed_by("s3-details")
def test_object_key_with_an_overlong_path_segment_gets_http_400(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    assert [
        nodes.put(1, f"{bucket}/new{count}/{'漢' * count}", b"x").status for count in (85, 86)
    ] == [
        200,
        400,
    ]


@fixed_by("s3-details")
def test_aws_chunked_is_not_stored_as_the_content_encoding(nodes: Nodes) -> None:
    key = f"{nodes.bucket()}/key"
    for encoding in ("gzip, aws-chunked", "aws-chunked, gzip"):
        must(nodes.put(1, key, b"x", content_encoding=encoding))
        assert nodes.get(2, key).headers["content-encoding"] == "gzip"


@fixed_by("s3-details")
def test_every_listing_of_a_missing_bucket_gets_404(nodes: Nodes) -> None:
    for query in ({"prefix": "/"}, {"max-keys": "0"}):
        assert nodes.list(1, "/absent", **query).status == 404
        assert nodes.list(1, nodes.bucket(), **query).status == 200


@fixed_by("s3-details")
def test_storage_class_standard_ia_is_stored_and_reported(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    assert nodes.put(1, f"{bucket}/key", b"x", x_amz_storage_class="STANDARD_IA").status == 200
    assert nodes.list(2, bucket).one("StorageClass") == "STANDARD_IA"
    nodes.stop(1)
    assert nodes.get(2, f"{bucket}/key").body == b"x"
    assert nodes.put(2, f"{bucket}/cold", b"x", x_amz_storage_class="GLACIER").status == 400


@fixed_by("s3-details")
def test_sts_get_caller_identity_returns_the_accounts_arn(nodes: Nodes) -> None:
    sts = nodes.s3(service="sts")
    try:
        assert re.fullmatch(r"arn:aws:iam::0{12}:user/.+", sts.get_caller_identity()["Arn"])
    except ClientError as error:
        raise AssertionError(error) from None
    sts._request_signer._credentials.secret_key = "wrong"
    with pytest.raises(ClientError, match="AccessDenied"):
        sts.get_caller_identity()


@fixed_by("SN-2026-012", fails_on="1.3.0")
def test_tags_and_bulk_deletes_work_with_an_unsigned_payload(nodes: Nodes) -> None:
    """mc and the Go SDK send them so."""
    s3, name = nodes.s3(s3={"payload_signing_enabled": False}), nodes.bucket()[1:]
    s3.put_object(Bucket=name, Key="key", Body=b"x")
    with contextlib.suppress(SetupError):
        nodes.mc(1, "tag", "set", f"s3/{name}/key", "a=b")
    assert s3.get_object_tagging(Bucket=name, Key="key")["TagSet"] == [{"Key": "a", "Value": "b"}]
    assert s3.delete_objects(Bucket=name, Delete={"Objects": [{"Key": "key"}]}).get("Deleted")
