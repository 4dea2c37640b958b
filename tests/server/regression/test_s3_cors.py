# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patch for per-bucket CORS rules: the response headers that a browser gets from each node."""

from __future__ import annotations

import io
import zipfile

import pytest

from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must

APP, OTHER = "https://app.example", "https://other.example"
RULES = (
    b"<CORSConfiguration><CORSRule><AllowedOrigin>https://app.*</AllowedOrigin>"
    b"<AllowedMethod>PUT</AllowedMethod><AllowedMethod>GET</AllowedMethod>"
    b"<AllowedHeader>x-amz-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader>"
    b"<MaxAgeSeconds>600</MaxAgeSeconds></CORSRule></CORSConfiguration>"
)


def preflight(
    nodes: Nodes,
    node: int,
    bucket: str,
    origin: str,
    method: str = "PUT",
    header: str = "x-amz-date",
) -> Response:
    request = {
        "Origin": origin,
        "Access-Control-Request-Method": method,
        "Access-Control-Request-Headers": header,
    }
    return nodes.request(node, "OPTIONS", f"{bucket}/key", None, request, keys=None)


def allowed(response: Response) -> str:
    return response.headers.get("access-control-allow-origin", "")


@pytest.mark.nightly
@fixed_by("bucket-cors")
def test_bucket_cors_rules_override_the_global_origins_on_all_nodes_at_once(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    assert [allowed(preflight(nodes, node, bucket, OTHER)) for node in nodes.all] == [OTHER] * 3
    assert nodes.set(1, bucket, "cors", RULES).status == 200
    for node in nodes.all:
        assert nodes.get(node, bucket, cors="").one("AllowedOrigin") == "https://app.*"
        granted = preflight(nodes, node, bucket, APP)
        assert (allowed(granted), granted.headers["access-control-max-age"]) == (APP, "600")
        for denied in ((OTHER,), (APP, "DELETE"), (APP, "PUT", "x-other")):
            response = preflight(nodes, node, bucket, *denied)
            assert (response.status, allowed(response)) == (403, "")
    put = nodes.put(2, f"{bucket}/key", b"x", Origin=APP)
    assert (allowed(put), put.headers["access-control-expose-headers"]) == (APP, "ETag")
    assert allowed(nodes.put(2, f"{bucket}/key", b"x", Origin=OTHER)) == ""
    assert nodes.delete(3, bucket, cors="").status == 204
    assert nodes.get(1, bucket, cors="").one("Code") == "NoSuchCORSConfiguration"
    assert allowed(preflight(nodes, 1, bucket, OTHER)) == OTHER


@fixed_by("bucket-cors")
def test_rejected_cors_rules_do_not_replace_the_existing_ones(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    assert nodes.set(1, bucket, "cors", RULES).status == 200
    for bad in (
        b"<",
        b"<CORSConfiguration/>",
        RULES.replace(b"PUT", b"PATCH"),
        RULES + bytes(70_000),
    ):
        assert nodes.set(1, bucket, "cors", bad).status == 400
    anonymous = nodes.request(1, "PUT", bucket, {"cors": ""}, body=RULES, keys=None)
    assert anonymous.status == 403 and allowed(preflight(nodes, 2, bucket, APP)) == APP


@fixed_by("bucket-cors")
def test_cors_rules_survive_an_outage_and_a_backup_but_not_bucket_deletion(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    nodes.stop(3)
    assert nodes.set(1, bucket, "cors", RULES).status == 200
    nodes.start(3)
    assert preflight(nodes, 3, bucket, OTHER).status == 403
    backup = must(nodes.get(1, "/minio/admin/v3/export-bucket-metadata", bucket=bucket[1:])).body
    assert f"{bucket[1:]}/cors.xml" in zipfile.ZipFile(io.BytesIO(backup)).namelist()
    must(nodes.delete(1, bucket))
    must(nodes.put(1, bucket, b""))
    assert allowed(preflight(nodes, 3, bucket, OTHER)) == OTHER
    must(nodes.request(2, "PUT", "/minio/admin/v3/import-bucket-metadata", body=backup))
    assert preflight(nodes, 3, bucket, OTHER).status == 403
