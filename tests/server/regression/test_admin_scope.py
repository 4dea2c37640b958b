# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An admin request stays within its bucket, and a bucket's settings within what their own requests allow."""

from __future__ import annotations

import io
import json
import uuid
import zipfile
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.server.regression.names import admin
from tests.server.regression.test_integrity_accounts import SECRET, add_user, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.server.regression.test_secrets_in_reports import tracing
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import DEFAULT_RETENTION, TAGS, VERSIONING, Response, must

pytestmark = pytest.mark.nightly
ONE = {"fails_on": "2.0.0", "count": 1, "standalone": ["drive"]}
QUOTA = {"quota": 1 << 30, "quotatype": "hard"}
EXCLUDING = (
    b"<VersioningConfiguration><Status>Enabled</Status>"
    b"<ExcludedPrefixes><Prefix>tmp/</Prefix></ExcludedPrefixes></VersioningConfiguration>"
)


def allow(actions: str, resource: str = "", key: str = "Resource") -> dict:
    return {"Effect": "Allow", "Action": actions.split()} | ({key: [resource]} if resource else {})


def account(nodes: Nodes, *statements: dict) -> tuple[str, str]:
    name = f"user-{uuid.uuid4().hex[:8]}"
    add_user(nodes, name)
    must(add_policy(nodes, name, document(*statements)))
    attach(nodes, name, name)
    return name, SECRET


def imported(nodes: Nodes, files: dict[str, bytes], **options) -> Response:
    with zipfile.ZipFile(packed := io.BytesIO(), "w") as archive:
        for path, content in files.items():
            archive.writestr(path[1:], content)
    return admin(nodes, "PUT", "import-bucket-metadata", packed.getvalue(), **options)


@fixed_by("admin-keeps-scope", **ONE, drives=2)
def test_admin_actions_hold_for_the_buckets_of_their_statement(nodes: Nodes) -> None:
    own, other = nodes.bucket(), nodes.bucket()

    def refused(keys: tuple[str, str], bucket: str) -> set[bool]:
        named = {"keys": keys, "bucket": bucket[1:]}
        responses = [
            admin(nodes, "PUT", "set-bucket-quota", QUOTA, **named),
            admin(nodes, "GET", "get-bucket-quota", **named),
            admin(nodes, "GET", "list-remote-targets", type="", **named),
            admin(nodes, "PUT", "set-remote-target", b"x", **named),
            admin(nodes, "DELETE", "remove-remote-target", arn="none", **named),
            admin(nodes, "GET", "export-bucket-metadata", **named),
            admin(nodes, "POST", "replication/diff", **named),
            admin(nodes, "POST", f"heal{bucket}", {}, keys=keys, forceStop=""),
        ]
        return {response.status == 403 for response in responses}

    def refused_for_all(keys: tuple[str, str]) -> set[bool]:
        responses = [
            admin(nodes, "GET", "export-bucket-metadata", keys=keys),
            admin(nodes, "GET", "list-remote-targets", keys=keys, bucket="", type=""),
            admin(nodes, "POST", "heal/", {}, keys=keys, forceStop="", bucket=own[1:]),
            imported(nodes, {f"{other}/tagging.xml": TAGS % b"x"}, keys=keys, bucket=own[1:]),
        ]
        return {response.status == 403 for response in responses}

    for statement in (
        allow("admin:*", ARN + own[1:]),
        allow("admin:*", f"{ARN}{own[1:]}/*"),
        allow("admin:*", ARN + other[1:], "NotResource"),
    ):
        keys = account(nodes, statement)
        assert (refused(keys, own), refused(keys, other)) == ({False}, {True}), statement
        assert refused_for_all(keys) == {True}, statement
        assert admin(nodes, "GET", "list-canned-policies", keys=keys).status == 200
    for statement in (allow("admin:*"), allow("admin:*", f"{ARN}*"), allow("*", f"{ARN}*")):
        keys = account(nodes, statement)
        assert refused(keys, other) | refused_for_all(keys) == {False}, statement
    assert refused(account(nodes, allow("*", f"{ARN}{own[1:]}/*")), own) == {True}


@fixed_by("admin-keeps-scope", **ONE)
def test_key_management_holds_for_the_keys_of_its_statement(nodes: Nodes) -> None:
    def refused(keys: tuple[str, str], name: str) -> set[bool]:
        return {
            admin(nodes, method, f"kms/key/{route}", keys=keys, **{"key-id": name}).status == 403
            for method, route in (("POST", "create"), ("GET", "status"))
        }

    actions = "admin:KMSCreateKey admin:KMSKeyStatus"
    keys = account(nodes, allow(actions, "arn:minio:kms:::own-*"))
    assert (refused(keys, "own-key"), refused(keys, "other")) == ({False}, {True})
    assert refused(account(nodes, allow(actions, f"{ARN}*")), "other") == {False}
    nodes.environment["MINIO_KMS_SECRET_KEY"] = "other:" + "A" * 43 + "="
    nodes.restart()
    keys = account(nodes, allow("kms:KeyStatus", "arn:minio:kms:::other", "NotResource"))
    statuses = [
        nodes.request(1, "GET", "/minio/kms/v1/key/status", {"key-id": name}, keys=keys).status
        for name in ("own-key", "other", "")
    ]
    assert statuses == [200, 403, 403]


@fixed_by("admin-keeps-scope", **ONE)
def test_account_information_shows_only_permitted_details(nodes: Nodes) -> None:
    bucket = nodes.bucket(locked=True)
    must(nodes.set(1, bucket, "tagging", TAGS % b"confidential"))
    must(admin(nodes, "PUT", "set-bucket-quota", QUOTA, bucket=bucket[1:]))

    def shown(*statements: dict) -> set[bool]:
        keys = account(nodes, *statements)
        answer = admin(nodes, "GET", "accountinfo", keys=keys, **{"prefix-usage": "true"})
        (found,) = json.loads(must(answer).body)["Buckets"]
        details = found["details"]
        return {
            found["prefixUsage"] is not None,
            details["versioning"],
            details["locking"],
            details["tags"] is not None,
            details["quota"]["quota"] > 0,
        }

    assert shown(allow("s3:PutObject", f"{ARN}*")) == {False}
    assert shown(allow("s3:*", f"{ARN}*"), allow("admin:GetBucketQuota")) == {True}


@fixed_by("admin-keeps-scope", fails_on="2.0.0", count=1, drives=2)
def test_export_has_the_secrets_of_targets_only_for_who_may_export_accounts(nodes: Nodes) -> None:
    def targets(actions: str) -> str:
        keys = account(nodes, allow(actions))
        packed = must(admin(nodes, "GET", "export-bucket-metadata", keys=keys)).body
        return (
            zipfile.ZipFile(io.BytesIO(packed)).read(f"{bucket[1:]}/bucket-targets.json").decode()
        )

    with other_site(nodes) as site:
        bucket = replicate(nodes, site)
        limited = targets("admin:ExportBucketMetadata")
        assert ROOT_USER[0] in limited and ROOT_USER[1] not in limited
        assert ROOT_USER[1] in targets("admin:ExportBucketMetadata admin:ExportIAM")


@fixed_by("guarded-speed-tests", **ONE)
def test_speed_test_removes_only_its_own_objects(nodes: Nodes) -> None:
    def run(bucket: str, keys: tuple[str, str] = ROOT_USER, **more: str) -> Response:
        small = {"size": "1024", "concurrent": "1", "duration": "1s", "bucket": bucket[1:]}
        return admin(nodes, "POST", "speedtest", keys=keys, **small, **more)

    bucket, locked = nodes.bucket(versioned=True), nodes.bucket(locked=True)
    must(nodes.set(1, locked, "object-lock", DEFAULT_RETENTION))
    kept = [f"speedtest/{uuid.uuid4()}/result", "speedtest/report"]
    for path in (f"{place}/{key}" for place in (bucket, locked) for key in kept):
        must(nodes.put(1, path, b"precious"))
    diagnostics = allow("admin:OBDInfo")
    owner = account(nodes, diagnostics, allow("s3:*", f"{ARN}{bucket[1:]}/*"))
    statuses = [run(bucket, account(nodes, diagnostics)).status, run(locked).status]
    result = json.loads(must(run(bucket, owner)).body.splitlines()[-1])
    for place in (bucket, locked):
        assert sorted(nodes.get(1, place, versions="").all("Key")) == sorted(kept)
    assert statuses == [403, 400] and result["PUTStats"]["throughputPerSec"] > 0
    assert run("/").status == 200
    assert nodes.request(1, "GET", "/").all("Name") == [bucket[1:], locked[1:]]


@fixed_by("guarded-speed-tests", **ONE)
def test_speed_test_without_a_size_or_a_whole_second_is_rejected(nodes: Nodes) -> None:
    for size, duration in (("1024", "100ms"), ("0", "1s")):
        options = {"size": size, "duration": duration, "concurrent": "1"}
        assert admin(nodes, "POST", "speedtest", **options).status == 400


@fixed_by("settings-lock", fails_on="2.0.0")
def test_import_undoes_no_concurrent_change(nodes: Nodes) -> None:
    """The other buckets make the import last."""
    buckets = [nodes.bucket() for _ in range(12)]
    files = {f"{bucket}/quota.json": json.dumps(QUOTA).encode() for bucket in buckets}
    with ThreadPoolExecutor(1) as pool:
        for value in (b"first", b"second", b"third"):
            running = pool.submit(imported, nodes, files)
            for bucket in buckets:
                must(nodes.set(2, bucket, "tagging", TAGS % value))
            must(running.result())
            assert {nodes.get(3, b, tagging="").one("Value") for b in buckets} == {value.decode()}
    assert b"hard" in admin(nodes, "GET", "get-bucket-quota", bucket=buckets[0][1:]).body


@fixed_by("settings-lock", **ONE)
def test_import_leaves_no_locked_bucket_without_versions(nodes: Nodes) -> None:
    plain, locked = nodes.bucket(), nodes.bucket(locked=True)
    must(nodes.set(1, locked, "object-lock", DEFAULT_RETENTION))
    files = {f"{plain}/object-lock.xml": DEFAULT_RETENTION, f"{locked}/versioning.xml": EXCLUDING}
    must(imported(nodes, files))
    for bucket in (plain, locked):
        assert must(nodes.put(1, f"{bucket}/tmp/key", b"x")).version, bucket


@fixed_by("settings-lock", **ONE)
def test_change_leaves_no_settings_for_a_deleted_bucket(nodes: Nodes) -> None:
    must(nodes.delete(1, bucket := nodes.bucket()))
    assert nodes.set(1, bucket, "versioning", VERSIONING % b"Enabled").status == 404
    must(imported(nodes, {f"{bucket}/tagging.xml": TAGS % b"restored"}))
    assert nodes.put(1, f"{bucket}/key", b"x").status == 200


@fixed_by("reject-unsupported", **ONE)
def test_sub_resource_with_a_value_deletes_nothing(nodes: Nodes) -> None:
    empty, key = nodes.bucket(), f"{nodes.bucket()}/key"
    must(nodes.put(1, key, b"precious"))
    for name in ("minio-inventory", "inventory", "metrics", "publicAccessBlock"):
        for value in ("", "daily", "\n"):
            assert nodes.request(1, "DELETE", empty, {name: value}).status == 501, (name, value)
            assert nodes.request(1, "PUT", "/new", {name: value}).status == 501, (name, value)
    for method in ("PUT", "DELETE"):
        nodes.request(1, method, key, {"acl": "\n"})
    assert nodes.get(1, key).body == b"precious"
    assert nodes.get(1, empty, **{"minio-inventory": ""}).status == 501
    assert nodes.delete(1, empty, **{"x-id": "DeleteBucket"}).status == 204


@fixed_by("reject-unsupported", **ONE)
def test_second_sub_resource_changes_no_setting(nodes: Nodes) -> None:
    must(nodes.set(1, bucket := nodes.bucket(), "tagging", TAGS % b"kept"))
    for name in ("inventory", "metrics", "publicAccessBlock"):
        for method, body in (("PUT", TAGS % b"changed"), ("DELETE", b"")):
            both = {"tagging": "", name: ""}
            assert nodes.request(1, method, bucket, both, body=body).status == 501, (method, name)
        assert nodes.get(1, bucket, **{name: "\n"}).status == 501, name
    assert nodes.get(1, bucket, tagging="").one("Value") == "kept"
    assert nodes.delete(1, bucket, tagging="", **{"x-id": "DeleteBucketTagging"}).status == 204


@fixed_by("s3-details", **ONE)
def test_tagging_tells_a_stranger_nothing_about_a_bucket(nodes: Nodes) -> None:
    def tag(bucket: str, keys: tuple[str, str] | None) -> int:
        return nodes.request(1, "PUT", bucket, {"tagging": ""}, body=TAGS % b"x", keys=keys).status

    assert [tag(nodes.bucket(), None), tag("/absent", None)] == [403, 403]
    assert tag("/absent", ROOT_USER) == 404


@fixed_by("bounded-requests", **ONE)
def test_live_metrics_are_not_collected_for_the_trace(nodes: Nodes) -> None:
    with tracing(nodes, "-a", "-v"):
        assert b"aggregated" in must(admin(nodes, "GET", "metrics", n="1", types="1")).body
    assert "aggregated" not in (nodes.directory / "trace").read_text()


@fixed_by("bounded-requests", **ONE)
def test_overlong_key_is_not_matched_against_excluded_prefixes(nodes: Nodes) -> None:
    bucket = nodes.bucket()
    rules = b"<ExcludedPrefixes><Prefix>%sb</Prefix></ExcludedPrefixes>" % (b"*a" * 32_000) * 10
    must(
        nodes.set(1, bucket, "versioning", (VERSIONING % b"Enabled").replace(b"<S", rules + b"<S"))
    )
    for method in ("GET", "PUT", "DELETE"):
        assert nodes.request(1, method, f"{bucket}/{'a' * 32_000}", timeout=3).status == 400


@fixed_by("redact-secrets", **ONE)
def test_trace_has_no_bearer_token(nodes: Nodes) -> None:
    headers = {"Authorization": "Bearer the-token-of-prometheus"}
    with tracing(nodes, "-a", "-v"):
        nodes.request(1, "GET", "/probe/with-token", None, headers, keys=None)
    trace = (nodes.directory / "trace").read_text()
    assert "with-token" in trace and "the-token-of-prometheus" not in trace
