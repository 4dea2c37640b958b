# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `cors` of the module `bucket`, on MinIO with and without our patch that adds per-bucket CORS rules."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import urllib3

from tests.modules.checks import round_trip
from tests.support.builds import unpatched
from tests.support.collection.modules import Run, converger, runner
from tests.support.collection.nginx import nginx
from tests.support.network import free_port
from tests.support.server import Server, running

APP = "https://app.example.com"
UPLOADS = {
    "id": "uploads <&>",
    "allowed_origins": [APP],
    "allowed_methods": ["GET", "PUT"],
    "allowed_headers": ["*"],
    "expose_headers": ["ETag"],
    "max_age_seconds": 600,
}
READS = {"allowed_origins": ["*"], "allowed_methods": ["GET"]}
AWS_UPLOADS = {
    "ID": "uploads <&>",
    "AllowedOrigins": [APP],
    "AllowedMethods": ["GET", "PUT"],
    "AllowedHeaders": ["*"],
    "ExposeHeaders": ["ETag"],
    "MaxAgeSeconds": 600,
}
AWS_READS = {"AllowedOrigins": ["*"], "AllowedMethods": ["GET"]}


def allowed(server: Server, bucket: str, origin: str, method: str) -> str | None:
    """Send a CORS preflight request, and return its Access-Control-Allow-Origin header."""
    headers = {"Origin": origin, "Access-Control-Request-Method": method}
    answer = urllib3.request("OPTIONS", f"{server.url}/{bucket}/key", headers=headers)
    return answer.headers.get("Access-Control-Allow-Origin")


def test_bucket_module_sets_reorders_and_removes_cors_rules(server: Server, converge: Run) -> None:
    name, other = server.new(), "https://other.example.com"
    converge("bucket", {"name": name, "cors": [UPLOADS, READS]})
    assert server.boto3().get_bucket_cors(Bucket=name)["CORSRules"] == [AWS_UPLOADS, AWS_READS]
    assert [allowed(server, name, origin, "PUT") for origin in (APP, other)] == [APP, None]
    assert allowed(server, name, APP, "GET") == APP

    diff = converge("bucket", {"name": name, "cors": [READS, UPLOADS]})["diff"]
    assert (diff["before"]["cors"], diff["after"]["cors"]) == ([UPLOADS, READS], [READS, UPLOADS])
    assert allowed(server, name, APP, "GET") == "*"

    assert not converge("bucket", {"name": name})["changed"]
    assert converge("bucket", {"name": name, "cors": []})["changed"]
    assert allowed(server, name, other, "PUT") == other


@pytest.mark.parametrize(
    "written",
    [
        {"CORSRules": [AWS_READS]},
        '{"CORSRules": [{"AllowedOrigins": ["*"], "AllowedMethods": ["GET"]}]}',
        [{"allowed_origins": "*", "allowed_methods": ["GET", "GET"], "max_age_seconds": 0}],
    ],
)
def test_cors_rules_written_in_different_notations_are_treated_as_equal(
    server: Server, converge: Run, written: Any
) -> None:
    assert converge("bucket", {"name": server.new(), "cors": written})["bucket"]["cors"] == [READS]


@pytest.mark.parametrize("how", ["bulk", "single"])
def test_cors_rules_set_by_an_s3_client_are_detected_as_drift(
    server: Server, run: Run, converge: Run, how: str
) -> None:
    name, s3 = server.new(), server.boto3()
    manifest = {"manifest": {"buckets": [{"name": name, "cors": [UPLOADS]}]}, "observe": how}
    converge("apply", manifest)
    s3.put_bucket_cors(Bucket=name, CORSConfiguration={"CORSRules": [AWS_READS]})
    exported = round_trip(run, kinds=["buckets"])["manifest"]["buckets"]
    assert {"name": name, "cors": [READS]} in exported
    assert converge("apply", manifest)["changed"]
    assert s3.get_bucket_cors(Bucket=name)["CORSRules"] == [AWS_UPLOADS]


@pytest.mark.parametrize(
    ("rules", "words"),
    [
        ([{**READS, "allowed_origin": "*"}], "allowed_origin"),
        ([{**AWS_READS, "MaxAge": 1}], "MaxAge"),
        ([{"allowed_methods": ["GET"]}], "allowed_origins"),
        ([{**READS, "allowed_methods": ["PATCH"]}], "PATCH"),
        ([READS, {**READS, "allowed_origins": []}], "rule 2: allowed_origins is empty"),
        ([{**READS, "allowed_origins": [f"{APP}/"]}], f"has '{APP}/'; use a scheme and host"),
        ([{**READS, "allowed_origins": ["app.example.com"]}], "use a scheme and host"),
        ([{**READS, "allowed_origins": ["https://*.*.com"]}], "at most one *"),
        ([{**READS, "allowed_headers": ["x-*-*"]}], "allowed_headers has 'x-*-*'"),
        ([{**READS, "expose_headers": ["x-amz-*"]}], "without *"),
        ([{**READS, "max_age_seconds": -1}], "max_age_seconds is -1"),
        ([{**READS, "id": "\x01"}], "control characters"),
        ([READS] * 101, "at most 100 rules, not 101"),
        ([{**READS, "allowed_headers": [f"x-{n}" for n in range(2000)]}], "at most 65536 bytes"),
        (READS, "expected a list"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_invalid_cors_rules_are_rejected_before_any_write(
    server: Server, run: Run, rules: Any, words: str
) -> None:
    bucket, writes = {"name": server.new(), "cors": rules}, len(server.wire.writes)
    for module, params in (("bucket", bucket), ("apply", {"manifest": {"buckets": [bucket]}})):
        result = run(module, params)
        assert result["failed"] and words in result["msg"], result
    assert len(server.wire.writes) == writes


def test_http_501_for_get_bucket_cors_is_treated_as_no_cors_rules(
    server: Server, tmp_path: Path
) -> None:
    """A proxy simulates a server that answers GetBucketCors with 501, because unpatched MinIO answers with 404."""
    name, port = server.new(), free_port()
    text = f"""events {{}} http {{ access_log off; server {{ listen 127.0.0.1:{port}; location / {{
        if ($args ~ ^cors) {{ return 501 "<Error><Code>NotImplemented</Code></Error>"; }}
        proxy_set_header Host $http_host; proxy_pass {server.url};
    }} }} }}"""
    with nginx(tmp_path, text, port) as front:
        assert (
            converger(runner(front))("bucket", {"name": name, "cors": []})["bucket"]["cors"] == []
        )


def test_export_omits_cors_rules_that_the_account_may_not_read(server: Server, run: Run) -> None:
    name, account = server.new(), {"access_key": "exporter", "secret_key": "an-exporters-secret"}
    statements = [
        {"Effect": "Allow", "Action": ["s3:Get*", "s3:List*"], "Resource": "arn:aws:s3:::*"},
        {"Effect": "Allow", "Action": ["admin:GetBucketQuota", "admin:GetBucketTarget"]},
        {"Effect": "Deny", "Action": "s3:GetBucketCors", "Resource": "arn:aws:s3:::*"},
    ]
    manifest = {
        "buckets": [{"name": name, "cors": [READS]}],
        "policies": [{"name": "exports", "policy": {"Statement": statements}}],
        "users": [
            {"name": "exporter", "secret_key": account["secret_key"], "policies": ["exports"]}
        ],
    }
    assert run("apply", {"manifest": manifest})["changed"]
    exported = run("manifest_info", {**account, "kinds": ["buckets"]})
    assert {"name": name} in exported["manifest"]["buckets"]
    assert "AccessDenied" in run("bucket", {**account, "name": name, "cors": []})["msg"]


@pytest.fixture(scope="module")
def old(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    with running(tmp_path_factory.mktemp("unpatched"), executable=unpatched()) as started:
        yield started


def test_setting_cors_rules_on_an_unpatched_server_fails_and_explains_the_fix(old: Server) -> None:
    result = runner(old)("bucket", {"name": "with-rules", "cors": [READS]})
    assert result["failed"] and "bucket with-rules: cannot set the cors" in result["msg"]
    assert "minio_release_corrections" in result["msg"] and "HTTP 501" in result["msg"]


def test_bucket_without_cors_rules_can_be_managed_on_a_server_without_cors_support(
    old: Server,
) -> None:
    name, run = old.new(), runner(old)
    converger(run)("bucket", {"name": name, "cors": []})
    assert {"name": name} in round_trip(run, kinds=["buckets"])["manifest"]["buckets"]
