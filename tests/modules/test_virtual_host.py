# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Virtual-hosted-style S3 requests through the load balancer, with all nginx rules that block exploits enabled."""

from __future__ import annotations

import socket
from collections.abc import Iterator
from typing import Any

import boto3
import pytest
import urllib3
from botocore.config import Config

from tests.support.collection.deployment import deployed
from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port
from tests.support.server import Server

pytestmark = pytest.mark.nightly

DOMAIN = "s3.oracle1.test"
BUCKET = f"photos.{DOMAIN}"
# A client address from which nginx must deny MinIO's admin API, because it is outside the configured admin networks.
OUTSIDER = "127.0.0.7"


@pytest.fixture(
    scope="module",
    params=[
        pytest.param({"minio_domain": DOMAIN}, id="minio_domain"),
        pytest.param(
            {"minio_server_settings": {"MINIO_DOMAIN": f"s3.other.test,{DOMAIN}"}},
            id="MINIO_DOMAIN",
        ),
    ],
)
def balancer(
    request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Server]:
    directory = tmp_path_factory.mktemp("domain")
    hold = {"__minio_lb_hold_switch": f"{directory}/hold", "__minio_lb_hold_port": free_port()}
    with deployed(directory, minio_admin_networks=[], **hold, **request.param) as server:
        server.boto3().create_bucket(Bucket="photos")
        yield server


@pytest.fixture
def s3(balancer: Server, monkeypatch: pytest.MonkeyPatch) -> Any:
    """A boto3 client with virtual-hosted-style addressing. Every host name resolves to loopback."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(socket, "getaddrinfo", lambda _name, *rest: resolve("127.0.0.1", *rest))
    return boto3.client(
        "s3",
        endpoint_url=f"http://{DOMAIN}:{balancer.port}",
        aws_access_key_id=ACCESS_KEY,
        aws_secret_access_key=SECRET_KEY,
        region_name=balancer.region,
        config=Config(s3={"addressing_style": "virtual"}, retries={"total_max_attempts": 1}),
    )


def ask(balancer: Server, method: str, host: str, path: str) -> urllib3.BaseHTTPResponse:
    with urllib3.PoolManager(source_address=(OUTSIDER, 0)) as pool:
        return pool.request(method, balancer.url + path, headers={"Host": host}, retries=False)


@pytest.mark.parametrize("size", [10, 2 << 20], ids=["buffered", "streamed"])
@pytest.mark.parametrize("key", ["a", "2026/a b+é", "health", ".minio_lb/hold", "minio/notes"])
def test_path_style_and_virtual_hosted_style_address_the_same_object(
    balancer: Server, s3: Any, key: str, size: int
) -> None:
    place, body = {"Bucket": "photos", "Key": key}, key.encode().ljust(size)
    s3.put_object(**place, Body=body)
    assert balancer.boto3().get_object(**place)["Body"].read() == body
    assert s3.get_object(**place)["Body"].read() == body
    assert [item["Key"] for item in s3.list_objects_v2(Bucket="photos")["Contents"]] == [key]
    s3.delete_object(**place)
    assert balancer.boto3().list_objects_v2(Bucket="photos")["KeyCount"] == 0


def test_virtual_hosted_style_requests_can_list_and_create_buckets(s3: Any) -> None:
    s3.create_bucket(Bucket="new")
    assert {"new", "photos"} <= {bucket["Name"] for bucket in s3.list_buckets()["Buckets"]}


def test_virtual_hosted_multipart_upload_is_listed_and_completed(s3: Any) -> None:
    place = {"Bucket": "photos", "Key": "health"}
    place["UploadId"] = s3.create_multipart_upload(**place)["UploadId"]
    part = {"PartNumber": 1, "ETag": s3.upload_part(**place, PartNumber=1, Body=b"x")["ETag"]}
    assert [one["Key"] for one in s3.list_multipart_uploads(Bucket="photos")["Uploads"]] == [
        "health"
    ]
    s3.complete_multipart_upload(**place, MultipartUpload={"Parts": [part]})
    assert s3.get_object(Bucket="photos", Key="health")["Body"].read() == b"x"
    s3.delete_object(Bucket="photos", Key="health")


@pytest.mark.parametrize(
    ("host", "path", "is_object"),
    [
        (BUCKET, "/key", True),
        (f"{BUCKET}:9000", "/health", True),
        (f"{BUCKET}:https", "/key", True),
        (BUCKET, "/%0A", True),
        (BUCKET, "/", False),
        (DOMAIN, "/photos", False),
        (DOMAIN, "/photos/key", True),
        (f"not-{DOMAIN}", "/photos", False),
    ],
)
def test_nginx_rules_for_unpatched_minio_block_deleting_object_tags_but_not_bucket_tags(
    balancer: Server, host: str, path: str, is_object: bool
) -> None:
    answer = ask(balancer, "DELETE", host, f"{path}?tagging")
    assert (answer.status, b"by its rule delete_tags" in answer.data) == (403, is_object)


@pytest.mark.parametrize(
    "path", ["/minio/admin/v3/info", "/minio/v2/metrics/cluster", "/minio/grid/v1"]
)
def test_virtual_hosted_request_cannot_bypass_the_admin_network_restriction(
    balancer: Server, path: str
) -> None:
    """MinIO serves its admin, metrics and internode paths under bucket host names too, so nginx must restrict them there."""
    answer = ask(balancer, "GET", BUCKET, path)
    assert answer.status == 403 and b"from your network" in answer.data


@pytest.mark.parametrize(("host", "path"), [("web." + DOMAIN, "/health"), (DOMAIN, "/web/key")])
def test_cors_preflight_uses_the_buckets_rules_in_both_addressing_styles(
    balancer: Server, host: str, path: str
) -> None:
    rule = {"allowed_origins": ["https://app.test"], "allowed_methods": ["PUT"]}
    assert runner(balancer)("bucket", {"name": "web", "cors": [rule]})["bucket"]["cors"] == [rule]
    for origin, expected in (
        ("https://app.test", (200, "https://app.test")),
        ("https://other.test", (403, None)),
    ):
        headers = {"Host": host, "Origin": origin, "Access-Control-Request-Method": "PUT"}
        answer = urllib3.request("OPTIONS", balancer.url + path, headers=headers)
        assert (answer.status, answer.headers.get("Access-Control-Allow-Origin")) == expected


def test_health_endpoint_works_at_the_s3_domain(balancer: Server) -> None:
    assert ask(balancer, "GET", DOMAIN, "/health").json()["status"] == "serving"


def test_request_for_an_object_named_health_is_not_mistaken_for_a_health_check(
    balancer: Server, s3: Any
) -> None:
    hold, stopped = balancer.directory / "hold", balancer.directory / "stopped"
    hold.touch()
    try:
        s3.put_object(Bucket="photos", Key="health", Body=b"held")
        assert s3.get_object(Bucket="photos", Key="health")["Body"].read() == b"held"
        # nginx's error log must show that it called /hold, the helper that pauses requests during a restart. That helper is not
        # running in this test.
        assert "/hold" in (balancer.directory / "errors").read_text()
        stopped.touch()
        assert b"stopped for maintenance" in ask(balancer, "GET", BUCKET, "/health").data
        assert ask(balancer, "GET", DOMAIN, "/health").json()["status"] == "unavailable"
    finally:
        hold.unlink()
        stopped.unlink(missing_ok=True)
    s3.delete_object(Bucket="photos", Key="health")
