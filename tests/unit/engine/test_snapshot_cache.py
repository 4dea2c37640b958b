# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the cache of MinIO's IAM and bucket metadata exports (the class Snapshot): which requests it answers, and which it sends to the server."""

from __future__ import annotations

import io
import json
import zipfile

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import Snapshot
from ansible_collections.oracle1.minio.plugins.module_utils._resources.exports import fingerprint

SECRET = "a-secret-nobody-may-see"
BUCKETS = {
    "full/versioning.xml": (
        b"<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>"
    ),
    "full/tagging.xml": b"<Tagging/>",
    "full/policy.json": b'{"Version": "2012-10-17"}',
    "full/quota.json": b'{"quota": 5}',
    "full/bucket-targets.json": b"<Targets></Targets>",
    "bare/.metadata": b"",
    "bare/bucket-targets.json": b"{}",
}
IDENTITIES = {
    "iam-assets/policies.json": {"readers": {"Statement": []}},
    "iam-assets/users.json": {
        "ocr": {"status": "enabled", "secretKey": SECRET},
        "new": {"status": "disabled"},
    },
    "iam-assets/user_mappings.json": {"ocr": {"policy": "readers"}},
    "iam-assets/groups.json": None,
    "iam-assets/svcaccts.json": {
        "plain": {
            "parent": "ocr",
            "status": "on",
            "secretKey": SECRET,
            "sessionToken": SECRET,
            "expiration": "1970-01-01T00:00:00Z",
        },
        "bound": {
            "parent": "ocr",
            "status": "off",
            "name": "n",
            "description": "d",
            "sessionPolicy": {"Statement": []},
            "expiration": "2030-01-31T00:00:00Z",
        },
        "zero": {"parent": "ocr", "status": "on", "expiration": "0001-01-01T00:00:00Z"},
    },
}


def archive(files):
    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED) as table:
        for name, content in files.items():
            table.writestr(name, content)
    return stream.getvalue()


@pytest.fixture
def snapshot(serve):
    """Return a function that builds a cache of MinIO's metadata exports, and also returns the list of requests that reach the server.

    take: the bulk exports to load. broken: truncate the archives.
    """

    def make(*take, broken=False):
        archives = {
            "export-bucket-metadata": archive(BUCKETS),
            "export-iam": archive(
                {
                    name: b"" if content is None else json.dumps(content)
                    for name, content in IDENTITIES.items()
                }
            ),
        }

        def answer(line):
            body = archives.get(line.rpartition("/")[2], b'{"from": "the server"}')
            return 200, body[:-9] if broken else body

        url, seen = serve(answer)
        taken = Snapshot(Client(Connection([url], "access", "the-secret", retries=0)))
        for what in take:
            getattr(taken, f"take_{what}")()
        seen.clear()
        return taken, seen

    return make


@pytest.mark.parametrize(
    ("bucket", "facet", "content"),
    [
        ("full", "versioning", BUCKETS["full/versioning.xml"]),
        ("full", "tagging", b"<Tagging/>"),
        ("full", "policy", BUCKETS["full/policy.json"]),
        ("full", "notification", b"<NotificationConfiguration/>"),
        ("bare", "versioning", b"<VersioningConfiguration/>"),
    ],
)
def test_bucket_settings_are_read_from_the_cached_export_without_a_request(
    snapshot, bucket, facet, content
):
    source, seen = snapshot("buckets")
    assert source.s3("GET", bucket, {facet: ""}).body == content and not seen


@pytest.mark.parametrize(
    ("bucket", "facet", "code"),
    [
        ("bare", "tagging", "NoSuchTagSet"),
        ("bare", "policy", "NoSuchBucketPolicy"),
        ("full", "lifecycle", "NoSuchLifecycleConfiguration"),
        ("full", "object-lock", "ObjectLockConfigurationNotFoundError"),
        ("full", "encryption", "ServerSideEncryptionConfigurationNotFoundError"),
        ("full", "replication", "ReplicationConfigurationNotFoundError"),
        ("other", "versioning", "NoSuchBucket"),
        ("other", "tagging", "NoSuchBucket"),
    ],
)
def test_reading_a_missing_bucket_or_setting_from_the_cache_raises_its_s3_error(
    snapshot, bucket, facet, code
):
    source, seen = snapshot("buckets")
    with pytest.raises(Rejected) as rejected:
        source.s3("GET", bucket, {facet: ""}, attempt="look")
    assert (rejected.value.code, rejected.value.status, rejected.value.attempt) == (
        code,
        404,
        "look",
    ) and not seen


def test_bucket_list_is_read_from_the_cached_export_without_a_request(snapshot):
    source, seen = snapshot("buckets")
    assert source.s3("GET").body == (
        b"<ListAllMyBucketsResult><Buckets><Bucket><Name>full</Name></Bucket><Bucket><Name>bare</Name></Bucket>"
        b"</Buckets></ListAllMyBucketsResult>"
    )
    assert not seen


# Test cases for admin API reads from the cached metadata export. Columns: command, query, and expected response (None if the server must be asked).
KNOWN = [
    ("get-bucket-quota", {"bucket": "full"}, {"quota": 5}),
    ("get-bucket-quota", {"bucket": "bare"}, {}),
    ("get-bucket-quota", {"bucket": "x"}, None),
    ("list-remote-targets", {"bucket": "full"}, None),
    ("list-remote-targets", {"bucket": "bare"}, []),
    ("list-remote-targets", {"bucket": "x"}, None),
    (
        "info-canned-policy",
        {"name": "readers"},
        {"PolicyName": "readers", "Policy": {"Statement": []}},
    ),
    ("info-canned-policy", {"name": "/x"}, None),
    ("user-info", {"accessKey": "ocr"}, {"status": "enabled", "policyName": "readers"}),
    ("user-info", {"accessKey": "new"}, {"status": "disabled", "policyName": ""}),
    ("user-info", {"accessKey": "x"}, None),
    ("info-service-account", {"accessKey": "x"}, None),
    ("list-canned-policies", {}, IDENTITIES["iam-assets/policies.json"]),
    ("list-users", {}, {"ocr": {"status": "enabled"}, "new": {"status": "disabled"}}),
    (
        "list-access-keys-bulk",
        {"listType": "svcacc-only"},
        {
            "": {
                "serviceAccounts": [
                    {"accessKey": "plain"},
                    {"accessKey": "bound"},
                    {"accessKey": "zero"},
                ]
            }
        },
    ),
    ("info", {}, None),
]


@pytest.mark.parametrize(("command", "query", "answer"), KNOWN)
def test_admin_api_read_goes_to_the_server_only_if_the_cached_export_lacks_the_data(
    snapshot, command, query, answer
):
    source, seen = snapshot("buckets", "identities")
    found = source.admin("GET", command, query).json()
    for account in (found, *found.values()) if isinstance(found, dict) else ():
        if isinstance(account, dict):
            assert account.pop("fingerprint", None) in (None, fingerprint(SECRET))
    assert found == ({"from": "the server"} if answer is None else answer)
    assert len(seen) == (answer is None) and SECRET not in str(source.identities)


@pytest.mark.parametrize(
    ("name", "policy", "implied", "expiration"),
    [
        ("plain", "", True, ""),
        ("bound", '{"Statement": []}', False, "2030-01-31T00:00:00Z"),
        ("zero", "", True, ""),
    ],
)
def test_service_account_from_the_cached_export_has_the_admin_api_format(
    snapshot, name, policy, implied, expiration
):
    source, seen = snapshot("identities")
    found, stored = (
        source.admin("GET", "info-service-account", {"accessKey": name}).json(),
        IDENTITIES["iam-assets/svcaccts.json"][name],
    )
    assert found.pop("fingerprint", None) == (fingerprint(SECRET) if name == "plain" else None)
    assert found == {
        "parentUser": "ocr",
        "accountStatus": stored["status"],
        "name": stored.get("name"),
        "description": stored.get("description"),
        "impliedPolicy": implied,
        "policy": policy,
        "expiration": expiration,
    }
    assert not seen


# Test cases for which requests bypass the cache. Columns: the cached metadata exports (buckets, identities), a request, and whether it reaches the server.
ASKED = [
    ((), ("s3", "GET"), True),
    ((), ("s3", "GET", "full", {"tagging": ""}), True),
    ((), ("admin", "GET", "list-users"), True),
    ((), ("admin", "GET", "get-bucket-quota", {"bucket": "full"}), True),
    (("identities",), ("s3", "GET", "full", {"tagging": ""}), True),
    (("buckets",), ("admin", "GET", "list-users"), True),
    (("buckets",), ("s3", "PUT", "full", {"tagging": ""}), True),
    (("buckets",), ("s3", "PUT"), True),
    (("buckets",), ("s3", "HEAD", "full"), True),
    (("buckets",), ("s3", "GET", "full", {"location": ""}), True),
    (("buckets", "identities"), ("admin", "PUT", "list-users"), True),
    (("buckets",), ("s3", "GET", "full", {"tagging": ""}), False),
    (("identities",), ("admin", "GET", "list-users"), False),
]


@pytest.mark.parametrize(("take", "question", "asked"), ASKED)
def test_writes_and_uncached_reads_are_sent_to_the_server(snapshot, take, question, asked):
    source, seen = snapshot(*take)
    call, *arguments = question
    getattr(source, call)(*arguments)
    assert len(seen) == asked


def test_storage_tier_list_is_requested_from_the_server_only_once(snapshot):
    source, seen = snapshot()
    assert (
        source.admin("GET", "tier").json()
        == source.admin("GET", "tier").json()
        == {"from": "the server"}
    )
    assert seen == ["GET /minio/admin/v3/tier"]
    source.admin("PUT", "tier")
    assert len(seen) == 2


@pytest.mark.parametrize("what", ["buckets", "identities"])
def test_corrupt_metadata_export_is_discarded_and_the_reason_is_reported(snapshot, what):
    source, _seen = snapshot(what, broken=True)
    assert getattr(source, what) is None
    (note,) = source.notes
    assert (
        note.startswith({"buckets": "export-bucket-metadata: ", "identities": "export-iam: "}[what])
        and "damaged" in note
    )
