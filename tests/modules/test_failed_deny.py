# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""While a Deny is not in place, the accounts that it binds get no new rights."""

from __future__ import annotations

import pytest
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._manifest import apply
from ansible_collections.oracle1.minio.plugins.module_utils._resources import vocabulary
from tests.modules.test_secrets import NEW, OLD, client


def deny(bucket, *actions, **more):
    actions = actions or ("s3:DeleteObject",)
    statement = {"Effect": "Deny", "Action": actions, "Resource": f"arn:aws:s3:::{bucket}/*"}
    return {"Statement": [statement | more]}


def deletes(server, name, bucket, secret=OLD):
    try:
        return bool(server.boto3(name, secret).delete_object(Bucket=bucket, Key="key"))
    except ClientError:
        return False


def manifest(name, way, document):
    """A user, and a bucket of the same name in which a Deny binds it."""
    user = {"name": name, "secret_key": OLD, "buckets": {name: "read-write"}}
    found = {
        "users": [user],
        "buckets": [{"name": name}],
        "policies": [{"name": name, "policy": document}],
    }
    if way == "group":
        found["groups"] = [{"name": name, "members": [name], "policies": [name]}]
    elif way == "attachment":
        found["groups"] = [{"name": name, "members": [name]}]
        found["policy_attachments"] = [{"entity": f"group:{name}", "policies": [name]}]
    elif way == "user":
        user["policies"] = [name]
    else:
        found["buckets"][0]["policy"] = {
            "Statement": [document["Statement"][0] | {"Principal": "*"}]
        }
        del found["policies"]
    return found


@pytest.mark.parametrize("way", ["group", "attachment", "user", "bucket"])
@pytest.mark.parametrize("exists", [False, True])
def test_unknown_action_fails_in_check_mode_and_withholds_the_rights(
    run, converge, server, way, exists
):
    name, other = server.new("intern"), server.new("other")
    server.mc("mb", f"s3/{name}")
    if exists:
        reader = {"name": name, "secret_key": OLD, "buckets": {name: "read-only"}}
        run("apply", {"manifest": {"users": [reader]}})
    wrong = manifest(name, way, deny(name, "s3:DeleteObject", "s3:PutObjectAcl", "s3:GetObjectt"))
    wrong["users"].append({"name": other, "secret_key": OLD, "buckets": {name: "read-write"}})
    for check in (True, False):
        message = run("apply", {"manifest": wrong}, check)["msg"]
        assert (
            "'s3:GetObjectt' (did you mean s3:GetObject?), the action 's3:PutObjectAcl'" in message
        )
        assert "new rights are withheld" in message or (way == "user" and not exists)
    assert not deletes(server, name, name) and deletes(server, other, name) is (way != "bucket")
    converge("apply", {"manifest": manifest(name, way, deny(name))})
    assert not deletes(server, name, name)
    server.boto3(name, OLD).put_object(Bucket=name, Key="key", Body=b"x")


@pytest.mark.parametrize("way", ["group", "attachment", "bucket"])
@pytest.mark.parametrize("failing", [False, True])
def test_no_right_precedes_its_deny(run, server, monkeypatch, way, failing):
    name, write, seen = server.new("intern"), apply.write, []
    server.mc("mb", f"s3/{name}")
    kind = {"attachment": "policy_attachment"}.get(way, way)

    def watched(client, wanted, *more):
        if failing and wanted.resource.kind == kind:
            raise Rejected("the drives are full", "XMinioStorageFull", 507)
        written = write(client, wanted, *more)
        seen.append(deletes(server, name, name))
        return written

    monkeypatch.setattr(apply, "write", watched)
    result = run("apply", {"manifest": manifest(name, way, deny(name))})
    assert bool(result.get("failed")) is bool(failing) and seen and not any(seen)


def test_grant_waits_for_the_users_own_deny_that_waits_for_another(run, server, monkeypatch):
    name, write, seen = server.new("intern"), apply.write, []
    server.mc("mb", f"s3/{name}")
    reader = {"name": name, "secret_key": OLD, "buckets": {name: "read-only"}}
    run("apply", {"manifest": {"users": [reader]}})
    wanted = manifest(name, "group", deny(name, "s3:PutObjectTagging"))
    wanted["policies"].append({"name": f"{name}-own", "policy": deny(name)})
    wanted["users"][0]["policies"] = [f"{name}-own"]

    def watched(*arguments):
        written = write(*arguments)
        seen.append(deletes(server, name, name))
        return written

    monkeypatch.setattr(apply, "write", watched)
    assert not run("apply", {"manifest": wanted}).get("failed") and seen and not any(seen)
    server.boto3(name, OLD).put_object(Bucket=name, Key="key", Body=b"x")


def test_rotation_and_revocation_do_not_wait_for_a_deny(run, server):
    name = server.new("intern")
    run("user", {"name": name, "user_secret_key": OLD, "policies": ["readwrite"]})
    wrong = manifest(name, "group", deny(name, "s3:DeleteObject", "s3:PutObjectAcl"))
    wrong["users"][0]["secret_key"] = NEW
    assert "withheld" in run("apply", {"manifest": wrong})["msg"]
    assert server.signs(name, NEW) and not deletes(server, name, name, NEW)


def test_server_knows_each_name_of_the_vocabulary(server):
    def takes(**statement):
        document = {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", **statement}]}
        try:
            return bool(client(server).admin("PUT", "add-canned-policy", {"name": "any"}, document))
        except Rejected as error:
            return "used for action" in error.reason

    anything = {"Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}
    assert takes(**anything | {"Action": sorted(vocabulary.S3_ACTIONS - {"*"})})
    for service in ("admin:", "kms:", "sts:"):
        assert takes(Action=[one for one in vocabulary.OTHER_ACTIONS if one.startswith(service)])
    keys = [f"{key}/name" if key.endswith("ObjectTag") else key for key in vocabulary.KEYS]
    assert takes(**anything, Condition={"Null": dict.fromkeys(keys, "true")})
    assert not takes(**anything, Condition={"Null": {"aws:PrincipalOrgID": "true"}})
    assert not takes(**anything | {"Action": ["s3:PutObjectAcl"]})


def test_check_mode_names_unknown_keys_and_operators(run):
    condition = {"ArnLike": {"aws:SourceArn": "x"}, "StringLike": {"s3:ExistingObjectTag/a": "b"}}
    result = run(
        "policy", {"name": "aws", "policy": deny("a", "s3:Get*", Condition=condition)}, True
    )
    assert "know the condition key 'aws:SourceArn', the operator 'ArnLike', and" in result["msg"]
