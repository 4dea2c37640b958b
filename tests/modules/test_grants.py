# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manifest's `buckets` option, which grants an account access such as read-only: what each level allows, and the policy that it generates."""

from __future__ import annotations

import contextlib
import json

import pytest
from botocore.exceptions import ClientError

from tests.modules.checks import round_trip
from tests.support.collection.modules import converger, runner
from tests.support.server import running

SECRET = "a-secret-nobody-may-see"
READ, WRITE = {"get", "list"}, {"put"}
ALLOWED = {
    "read-only": READ,
    "write-only": WRITE,
    "read-write": READ | WRITE | {"delete", "tag"},
    "append-only": READ | WRITE,
}


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    """A server for this file only, because its tests use the option `prune`, which would delete the resources of other tests."""
    with running(tmp_path_factory.mktemp("grants")) as started:
        buckets = [{"name": name, "object_lock": True} for name in ("data", "other")]
        converger(runner(started))("apply", {"manifest": {"buckets": buckets}})
        yield started


def manifest(**kinds):
    for entry in (*kinds.get("users", ()), *kinds.get("service_accounts", ())):
        entry["secret_key"] = SECRET
    return {"manifest": {"buckets": [{"name": "data", "object_lock": True}], **kinds}}


def allowed(server, account: str, bucket: str, folder: str) -> set[str]:
    """Try each kind of S3 request under a prefix, and return the names of those that the account is allowed to make."""
    s3, place = server.boto3(account, SECRET), {"Bucket": bucket, "Key": f"{folder}object"}
    version = server.boto3().put_object(**place, Body=b"x")["VersionId"]
    requests = {
        "get": lambda: s3.get_object(**place),
        "list": lambda: s3.list_objects_v2(Bucket=bucket, Prefix=folder),
        "list uploads": lambda: s3.list_multipart_uploads(Bucket=bucket),
        "tag": lambda: s3.put_object_tagging(**place, Tagging={"TagSet": []}),
        "put": lambda: s3.put_object(**place, Body=b"y"),
        "hold": lambda: s3.put_object_legal_hold(**place, LegalHold={"Status": "OFF"}),
        "delete": lambda: s3.delete_object(**place),
        "delete version": lambda: s3.delete_object(**place, VersionId=version),
        "delete lifecycle": lambda: s3.delete_bucket_lifecycle(Bucket=bucket),
    }
    found = set()
    for name, request in requests.items():
        try:
            request()
        except ClientError as error:
            assert error.response["Error"]["Code"] == "AccessDenied", name
        else:
            found.add(name)
    return found


@pytest.mark.parametrize("level", ALLOWED)
def test_each_bucket_access_level_allows_only_the_intended_s3_operations(converge, server, level):
    whole, part = server.new("user"), server.new("user")
    users = [
        {"name": whole, "buckets": {"data": level}},
        {"name": part, "buckets": {"data/team": level}},
    ]
    converge("apply", manifest(users=users))
    uploads = {"list uploads"} if level in ("read-write", "append-only") else set()
    assert allowed(server, whole, "data", "") == ALLOWED[level] | uploads
    assert allowed(server, whole, "other", "") == set()
    assert allowed(server, part, "data", "team/") == ALLOWED[level]
    assert allowed(server, part, "data", "team") == set()
    assert allowed(server, part, "data", "") == set()


@pytest.mark.parametrize("request_name", ["put", "put with version", "copy", "copy with version"])
def test_append_only_account_cannot_replace_an_object_version(converge, server, request_name):
    """The bucket is versioned but has no object lock, so only the account's policy protects the version."""
    converge("apply", manifest(users=[{"name": "appends", "buckets": {"data": "append-only"}}]))
    s3, place = server.boto3("appends", SECRET), {"Bucket": "data", "Key": server.new("backup")}
    version = s3.put_object(**place, Body=b"kept", Metadata={"a": "kept"})["VersionId"]

    def name_version(params, **_arguments):
        params["url"] += f"?versionId={version}"

    if request_name.endswith("with version"):
        for call in ("PutObject", "CopyObject"):
            s3.meta.events.register(f"before-call.s3.{call}", name_version)
    with contextlib.suppress(ClientError):
        if request_name.startswith("put"):
            s3.put_object(**place, Body=b"lost")
        else:
            source = {**place, "VersionId": version}
            s3.copy_object(**place, CopySource=source, MetadataDirective="REPLACE")
    found = server.boto3().get_object(**place, VersionId=version)
    assert (found["Body"].read(), found["Metadata"]) == (b"kept", {"a": "kept"})


def test_removing_a_users_bucket_access_keeps_the_users_other_policies(converge, run, server):
    def grant(buckets):
        user = {"name": "changing", "policies": ["writeonly"], "buckets": buckets}
        converge("apply", manifest(users=[user]))
        return [allowed(server, "changing", "data", folder) for folder in ("a/", "b/")]

    assert grant({"data/a": "read-only", "data/b": "read-only"}) == [READ | WRITE, READ | WRITE]
    assert grant({"data/a": "read-only"}) == [READ | WRITE, WRITE]
    converge("apply", manifest(users=[{"name": "changing"}]))
    assert allowed(server, "changing", "data", "a/") == READ | WRITE
    assert grant({}) == [WRITE, WRITE]
    exported = round_trip(run, SECRET)["manifest"]
    assert "buckets-user-changing" in [policy["name"] for policy in exported["policies"]]


def test_bucket_access_levels_also_work_for_groups_policies_and_service_accounts(converge, server):
    short = manifest(
        policies=[{"name": "drop", "buckets": {"data/drop": "write-only"}}],
        users=[{"name": "member", "policies": ["drop"]}],
        groups=[{"name": "readers", "members": ["member"], "buckets": {"data": "read-only"}}],
        service_accounts=[
            {"access_key": "device", "user": "member", "buckets": {"data/a": "read-write"}},
            {"access_key": "revoked", "user": "member", "buckets": {}},
        ],
    )
    converge("apply", short)
    assert allowed(server, "member", "data", "drop/") == READ | WRITE
    assert allowed(server, "device", "data", "a/") == READ
    assert allowed(server, "device", "data", "drop/") == set()
    assert allowed(server, "revoked", "data", "a/") == set()


@pytest.mark.nightly
def test_policy_generated_for_a_users_bucket_access_is_removed_with_the_user(converge, run, server):
    def changes(params):
        results = converge("apply", params)["results"]
        return {f"{found['action']} {found['name']}" for found in results if found["changed"]}

    stays, leaves, pruned = (
        {"name": name, "buckets": {"data": "read-only"}} for name in ("stays", "leaves", "pruned")
    )
    prune = {"prune": ["policies", "users", "groups", "service_accounts"]}
    prune["prune_empty"] = ["groups", "service_accounts"]
    converge("apply", {**manifest(users=[stays, leaves, pruned]), **prune})
    everything = {
        "Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::*"}]
    }
    assert run("policy", {"name": "buckets-user-stays", "policy": everything})["changed"]
    assert changes(manifest(users=[stays, {**leaves, "state": "absent"}])) == {
        "updated buckets-user-stays",
        "removed leaves",
        "removed buckets-user-leaves",
    }
    assert changes({**manifest(users=[stays]), **prune}) == {
        "removed pruned",
        "removed buckets-user-pruned",
    }
    assert allowed(server, "stays", "data", "") == READ


def test_service_account_with_many_folders_stays_within_the_size_limit(converge, server):
    folders = {f"data/{number}{'x' * 110}": "read-only" for number in range(9)}
    crowded = {"access_key": "crowded", "user": "owner", "buckets": folders}
    converge(
        "apply",
        manifest(users=[{"name": "owner", "policies": ["readwrite"]}], service_accounts=[crowded]),
    )
    assert allowed(server, "crowded", "data", f"0{'x' * 110}/") == READ


@pytest.mark.parametrize("effect", ["Allow", "Deny"])
def test_policy_with_not_action_is_exported_as_it_is(run, server, tmp_path, effect):
    statement = {"Effect": effect, "NotAction": ["s3:GetObject"], "Resource": ["arn:aws:s3:::*"]}
    (file := tmp_path / "policy").write_text(
        json.dumps({"Version": "2012-10-17", "Statement": [statement]})
    )
    server.mc("admin", "policy", "create", "s3", "inverse", str(file))
    try:
        assert json.dumps(statement) in json.dumps(run("manifest_info", {}))
    finally:
        server.mc("admin", "policy", "remove", "s3", "inverse")
