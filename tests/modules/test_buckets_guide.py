# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply the examples of docs/buckets.md beside the sample manifest, and check what each one promises."""

from __future__ import annotations

import re
from datetime import datetime, timedelta, timezone

import pytest
import requests
import yaml

from tests.support import ROOT
from tests.support.collection.modules import runner
from tests.support.collection.playbooks import MASTER, play
from tests.support.server import running
from tests.support.waiting import eventually

GUIDE = (ROOT / "docs/buckets.md").read_text()
SAMPLE = (ROOT / "inventories/prod/group_vars/all/manifest.yml").read_text()
SCANNED = 180


@pytest.fixture(scope="module")
def site(tmp_path_factory, second):
    """A server to which the role minio_configure has applied all examples."""
    folder = tmp_path_factory.mktemp("buckets")
    second.boto3().create_bucket(Bucket="oracle1-cold")
    examples = "".join(re.findall(r"^```yaml\n(.*?)^```", GUIDE, re.M | re.S))
    parts = yaml.safe_load(SAMPLE + examples.replace("https://cold.example.com:9000", second.url))
    with running(folder, MINIO_SCANNER_SPEED="fastest") as server:
        play(
            folder,
            [{"ansible.builtin.import_role": {"name": "oracle1.minio.minio_configure"}}],
            server,
            environment={},
            minio_api_endpoint=server.url,
            minio_api_access_key=server.connection["access_key"],
            minio_api_secret_key=server.connection["secret_key"],
            minio_tls_source="none",
            minio_master_secret=MASTER,
            vault_cold_access_key=second.connection["access_key"],
            vault_cold_secret_key=second.connection["secret_key"],
            **parts,
        )
        yield server


def put(server, bucket, key, body=b"content", days_ago=0):
    """Upload an object with an earlier date. MinIO accepts the header from root, because replication uses it."""
    s3, then = server.boto3(), datetime.now(timezone.utc) - timedelta(days=days_ago)
    s3.meta.events.register(
        "before-sign.s3",
        lambda request, **_: request.headers.add_header("x-minio-source-mtime", then.isoformat()),
    )
    s3.put_object(Bucket=bucket, Key=key, Body=body)


def anonymous(server, method, path, **headers):
    return requests.request(method, f"{server.url}/{path}", headers=headers, timeout=60)


def test_public_bucket_serves_an_object_without_credentials(site):
    put(site, "downloads", "a")
    assert anonymous(site, "GET", "downloads/a").content == b"content"
    assert anonymous(site, "GET", "downloads").status_code == 403
    put(site, "exports", "private")
    assert anonymous(site, "GET", "exports/private").status_code == 403


@pytest.mark.parametrize(
    ("access", "allowed"),
    [
        ("private", set()),
        ("public-objects", {"download"}),
        ("public-read", {"download", "list"}),
        ("public-write", {"upload", "delete"}),
        ("public", {"download", "list", "upload", "delete"}),
    ],
)
def test_access_level_allows_what_the_table_says(site, access, allowed):
    assert f"| `{access}` |" in GUIDE
    bucket = site.new()
    assert runner(site)("bucket", {"name": bucket, "access": access})["changed"]
    put(site, bucket, "a")
    statuses = {
        "download": anonymous(site, "GET", f"{bucket}/a").status_code,
        "list": anonymous(site, "GET", bucket).status_code,
        "upload": anonymous(site, "PUT", f"{bucket}/b").status_code,
        "delete": anonymous(site, "DELETE", f"{bucket}/a").status_code,
    }
    assert {action for action, status in statuses.items() if status in (200, 204)} == allowed
    assert {statuses[action] for action in statuses.keys() - allowed} <= {403}


def test_versioning_keeps_a_deleted_object(site):
    s3 = site.boto3()
    version = s3.put_object(Bucket="contracts", Key="deleted", Body=b"kept")["VersionId"]
    s3.delete_object(Bucket="contracts", Key="deleted")
    assert s3.list_objects_v2(Bucket="contracts", Prefix="deleted")["KeyCount"] == 0
    kept = s3.get_object(Bucket="contracts", Key="deleted", VersionId=version)
    assert kept["Body"].read() == b"kept"


def test_old_versions_expire_except_for_the_newest_three(site):
    for size in range(1, 7):
        put(site, "contracts", "old", bytes(size), days_ago=100 - size)
        put(site, "contracts", "recent", bytes(size), days_ago=80 - size)

    def sizes(key):
        listed = site.boto3().list_object_versions(Bucket="contracts", Prefix=key)
        return [version["Size"] for version in listed["Versions"]]

    assert eventually(lambda: sizes("old") == [6, 5, 4, 3], SCANNED), sizes("old")
    assert sizes("recent") == [6, 5, 4, 3, 2, 1]


def test_objects_expire_by_prefix_and_age(site):
    for key, days in {"tmp/old": 9, "tmp/new": 5, "x/old": 367, "x/new": 363}.items():
        put(site, "exports", key, days_ago=days)

    def keys():
        listed = site.boto3().list_objects_v2(Bucket="exports")["Contents"]
        return {item["Key"] for item in listed} - {"private"}

    assert eventually(lambda: keys() == {"tmp/new", "x/new"}, SCANNED), keys()


def test_old_object_moves_to_the_tier_and_stays_readable(site, second):
    s3 = site.boto3()
    put(site, "scans", "new", b"new", days_ago=28)
    put(site, "scans", "old", b"old", days_ago=32)

    def storage(key):
        return s3.head_object(Bucket="scans", Key=key).get("StorageClass")

    assert eventually(lambda: storage("old") == "GLACIER", SCANNED)
    assert storage("new") is None
    assert s3.get_object(Bucket="scans", Key="old")["Body"].read() == b"old"
    assert second.boto3().list_objects_v2(Bucket="oracle1-cold")["KeyCount"] == 1


def test_quota_rejects_an_upload_that_does_not_fit(site):
    s3 = site.boto3()
    s3.put_object(Bucket="scratch", Key="small", Body=b"content")
    # The server decides by the declared size, so the test sends no body.
    url = s3.generate_presigned_url("put_object", {"Bucket": "scratch", "Key": "large"})
    request = requests.Request("PUT", url).prepare()
    request.headers.update({"Content-Length": str(11 * 2**30), "Expect": "100-continue"})
    with requests.Session() as session:
        assert "QuotaExceeded" in session.send(request, timeout=60).text


@pytest.mark.parametrize(
    ("origin", "is_allowed"), [("https://app.example.com", True), ("https://example.org", False)]
)
def test_cors_rule_allows_only_the_web_application(site, origin, is_allowed):
    headers = {"Origin": origin, "Access-Control-Request-Method": "PUT"}
    response = anonymous(site, "OPTIONS", "uploads/a", **headers)
    assert (response.headers.get("Access-Control-Allow-Origin") == origin) == is_allowed
