"""The load balancer blocks known exploits while MinIO is unpatched. These tests run before test_05_resilience.py installs the patched build."""

from __future__ import annotations

import datetime
import http.client
import ssl

import pytest

from tests.support.scenario.hosts import API, PATIENCE

pytestmark = pytest.mark.nightly

UNSIGNED = "STREAMING-UNSIGNED-PAYLOAD-TRAILER"
# "hello" as an unsigned aws-chunked body with a trailing checksum.
CHUNKS = b"5\r\nhello\r\n0\r\nx-amz-checksum-crc32:NhCmhg==\r\n\r\n"
REFUSED = [
    (
        "unsigned_upload",
        "PUT",
        "{key}?X-Amz-Credential={credential}",
        {"X-Amz-Content-Sha256": UNSIGNED},
    ),
    (
        "unsigned_upload",
        "PUT",
        "{key}?X-Amz-Credential={credential}",
        {"x-amz-content-sha256": f"\t{UNSIGNED}"},
    ),
    (
        "unsigned_archive",
        "PUT",
        "{key}",
        {
            "X-Amz-Content-Sha256": UNSIGNED,
            "X-Amz-Meta-Snowball-Auto-Extract": "true",
            "Authorization": "AWS4-HMAC-SHA256 Credential={credential}, SignedHeaders=host, Signature=0",
        },
    ),
    (
        "presigned_copy",
        "PUT",
        "{key}?X-Amz-Credential={credential}",
        {"X-Amz-Copy-Source": "/other/key"},
    ),
    ("replication", "PUT", "{key}", {"X-Amz-Replication-Status": "REPLICA"}),
    ("replication", "PUT", "{key}", {"X-Minio-Source-Replication-Request": "true"}),
    ("replication", "PUT", "{key}?X-Minio-Replication-Actual-Object-Size=1", {}),
    ("conditions", "GET", "{key}", {"SourceIp": "192.0.2.1"}),
    ("conditions", "GET", "{key}?Sourceip=192.0.2.1", {}),
    ("conditions", "GET", "{key}?S%6furceip=192.0.2.1", {}),
    ("conditions", "GET", "{key}?ExistingObjectTag%2Fteam=ocr", {}),
    ("conditions", "GET", "{bucket}?prefix=mine&prefix=theirs", {}),
    ("conditions", "GET", "{bucket}?prefix=mine&Prefix=theirs", {}),
    ("retention", "PUT", "{key}?retention", {}),
    ("retention", "DELETE", "{key}", {"X-Amz-Bypass-Governance-Retention": "true"}),
    ("chosen_version", "PUT", "{key}?versionId=00000000-0000-0000-0000-000000000001", {}),
    ("chosen_version", "POST", "{key}?uploads&versionId=00000000-0000-0000-0000-000000000001", {}),
    ("select", "POST", "{key}?select&select-type=2", {}),
    ("delete_tags", "DELETE", "{key}?tagging", {}),
    ("tag_denials", "GET", "{key}?attributes", {}),
    ("tag_denials", "GET", "{key}.zip/member", {"X-Minio-Extract": "true"}),
    ("console_share", "GET", "/api/v1/download-shared-object/aHR0cDovLzEyNy4wLjAuMS8", {}),
]


def ask(
    cluster,
    method: str,
    path: str,
    headers: list[tuple[str, str]],
    port: int = 9000,
    body: bytes = b"",
) -> tuple[int, str]:
    """Send a request with exactly these headers, and return the response's status and body."""
    link = http.client.HTTPSConnection(
        cluster.address,
        port,
        context=ssl.create_default_context(cafile=cluster.ca),
        timeout=20 * PATIENCE,
    )
    link.putrequest(method, path)
    for name, value in [*headers, ("Content-Length", str(len(body)))]:
        link.putheader(name, value)
    link.endheaders(body)
    answer = link.getresponse()
    return answer.status, answer.read().decode()


def credential(cluster) -> str:
    """Return an X-Amz-Credential value for the root user. An attacker can know this value, because any presigned URL reveals it."""
    return f"{cluster.access_key}/{datetime.datetime.now(datetime.timezone.utc):%Y%m%d}/us-east-1/s3/aws4_request"


@pytest.mark.parametrize(
    ("rule", "method", "path", "headers"),
    REFUSED,
    ids=[f"{case[0]}-{number}" for number, case in enumerate(REFUSED)],
)
def test_load_balancer_blocks_requests_that_exploit_a_minio_vulnerability(
    cluster, rule, method, path, headers
):
    known = {
        "bucket": "/oracle1-documents",
        "key": "/oracle1-documents/key",
        "credential": credential(cluster),
    }
    status, said = ask(
        cluster,
        method,
        path.format(**known),
        [(name, value.format(**known)) for name, value in headers.items()],
        port=9010 if rule == "console_share" else 9000,
    )
    assert status == 403 and f"its rule {rule}," in said, said


def test_underscores_in_a_header_name_do_not_bypass_the_load_balancers_exploit_filter(
    cluster, s3, bucket
):
    """nginx reads X_Amz_Content_Sha256 as X-Amz-Content-Sha256 but MinIO does not, so an attacker could show each of them a different value."""
    forged = [
        ("X_Amz_Content_Sha256", "UNSIGNED-PAYLOAD"),
        ("X-Amz-Content-Sha256", UNSIGNED),
        ("X-Amz-Decoded-Content-Length", "5"),
        ("X-Amz-Trailer", "x-amz-checksum-crc32"),
    ]
    path = f"/{bucket}/forged?X-Amz-Credential={credential(cluster)}"
    # The forged upload must fail. On Debian 13 nginx rejects it, and on Debian 12 MinIO does.
    assert ask(cluster, "PUT", path, forged, body=CHUNKS)[0] in (400, 403)
    assert "Contents" not in s3.list_objects_v2(Bucket=bucket)
    # Control: the forged upload succeeds if it bypasses the load balancer and goes directly to the node.
    assert ask(cluster, "PUT", path, forged, port=API, body=CHUNKS)[0] == 200
