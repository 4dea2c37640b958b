# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules policy, user and service_account: every transition between their states."""

from __future__ import annotations

from datetime import datetime, timedelta, timezone
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from botocore.exceptions import ClientError

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Client, Connection
from ansible_collections.oracle1.minio.plugins.module_utils._operations.verify import check_accounts
from tests.modules.checks import pairs, refusing
from tests.support.builds import built
from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import running

SECRET = "one-user-secret-nobody-may-see"


def document(*actions: str, resource: Any = "arn:aws:s3:::shared/*", **more: Any) -> dict[str, Any]:
    return {
        "Version": "2012-10-17",
        "Statement": [{"Effect": "Allow", "Action": list(actions), "Resource": resource, **more}],
    }


READ, WRITE = document("s3:GetObject"), document("s3:PutObject", "s3:GetObject")
SOON = (datetime.now(timezone.utc) + timedelta(days=20)).strftime("%Y-%m-%dT%H:%M:%SZ")
LATER = (datetime.now(timezone.utc) + timedelta(days=200)).strftime("%Y-%m-%dT%H:%M:%S+00:00")

POLICIES = [
    READ,
    WRITE,
    document("s3:*", resource="*"),
    document(
        "s3:ListBucket",
        resource=["arn:aws:s3:::b", "arn:aws:s3:::a"],
        Sid="both",
        Condition={
            "IpAddress": {"aws:SourceIp": "192.0.2.9/24"},
            "Bool": {"aws:SecureTransport": True},
            "NumericLessThan": {"s3:max-keys": 10},
            "Null": {"s3:prefix": "True"},
        },
    ),
    {
        "Statement": {
            "Effect": "Deny",
            "Action": "s3:DeleteObject",
            "NotResource": "arn:aws:s3:::a/*",
        }
    },
    {"Statement": [{"Effect": "Allow", "Action": ["admin:*"]}]},
]
USERS: list[dict[str, Any]] = [
    {"status": "disabled"},
    {"status": "enabled", "policies": ["readwrite", "readonly"]},
    {"status": "disabled", "policies": ["readwrite", "readonly"]},
    {"status": "enabled", "policies": ["writeonly"], "policies_authoritative": True},
    {"update_secret": "always"},
]
ACCOUNTS: list[dict[str, Any]] = [
    {"name": "first", "description": "one", "policy": READ},
    {"name": "second", "policy": WRITE, "status": "disabled", "expiration": LATER},
    {"policy": {}, "status": "enabled", "expiration": SOON},
    {"update_secret": "always", "description": "sent", "expiration": ""},
]


@pytest.fixture(scope="module")
def parent(server):
    """A parent user for service accounts, created with mc."""
    server.mc("admin", "user", "add", "s3", "parent", SECRET)
    return "parent"


@pytest.mark.parametrize(("first", "second"), pairs(POLICIES))
def test_iam_policy_reaches_the_desired_state_from_any_initial_state(converge, run, first, second):
    run("policy", {"name": "a-policy", "policy": POLICIES[first]})
    assert converge("policy", {"name": "a-policy", "policy": POLICIES[second]})["changed"] is True


@pytest.fixture
def unpatched_server(tmp_path):
    """An unpatched server, built from the archived upstream source."""
    with running(tmp_path, executable=built()) as started:
        yield started


def test_deny_statement_that_the_module_adds_stops_a_bulk_delete_from_reaching_another_bucket(
    unpatched_server,
):
    """On unpatched MinIO, a bulk delete of a key with ../ reaches another bucket. The module `policy` prevents this by adding a Deny statement."""
    server, run = unpatched_server, runner(unpatched_server)
    mine, other = server.new("bucket"), server.new("bucket")
    run("bucket", {"name": mine, "versioning": "enabled"})
    run("bucket", {"name": other})
    everything = {
        "Version": "2012-10-17",
        "Statement": [
            {
                "Effect": "Allow",
                "Action": "s3:*",
                "Resource": [f"arn:aws:s3:::{mine}", f"arn:aws:s3:::{mine}/*"],
            }
        ],
    }
    policy, user = server.new("policy"), server.new("user")
    run("policy", {"name": policy, "policy": everything, "guard": False})
    run("user", {"name": user, "user_secret_key": SECRET, "policies": [policy]})
    run(
        "service_account",
        {
            "account_access_key": "of-the-root",
            "account_secret_key": SECRET,
            "policy": everything,
            "guard": False,
        },
    )
    clients = [server.boto3(user, SECRET), server.boto3("of-the-root", SECRET)]

    def reaches(client) -> bool:
        """Try a bulk delete with a ../ key, and return whether it removed an object from a bucket that the client must not access."""
        server.boto3().put_object(Bucket=other, Key="kept", Body=b"1")
        client.put_object(Bucket=mine, Key="a..b/c", Body=b"1")
        client.delete_objects(
            Bucket=mine, Delete={"Objects": [{"Key": f"../{other}/kept"}, {"Key": "a..b/c"}]}
        )
        assert "Contents" not in client.list_objects_v2(Bucket=mine)
        return "Contents" not in server.boto3().list_objects_v2(Bucket=other)

    admin = Client(Connection([server.url], ACCESS_KEY, SECRET_KEY))
    assert [reaches(client) for client in clients] == [True, True]
    for release in ("", "RELEASE.2025-09-07T16-13-09Z.hotfix.1234abcd"):
        assert (
            f"user:{user} can delete objects in other accounts' buckets"
            in check_accounts(admin, release)["detail"]
        )
    assert run("policy", {"name": policy, "policy": everything})["changed"]
    assert run("service_account", {"account_access_key": "of-the-root", "policy": everything})[
        "changed"
    ]
    assert [reaches(client) for client in clients] == [False, False]
    assert f"user:{user}" not in check_accounts(admin)["detail"]


# The Deny statement that version 1.0.0 of this collection added to every IAM policy, to block an exploit of unpatched MinIO.
OLD_GUARD = {
    "Effect": "Deny",
    "Action": ["s3:*"],
    "Resource": ["arn:aws:s3:::*/..", "arn:aws:s3:::*/../*"],
}


def test_replication_headers_require_an_explicit_replicate_object_permission(run, server):
    """A policy with s3:* must not allow replication headers, because they can forge an object's modification time or replace a version."""
    bucket, policy, user = server.new(), server.new("policy"), server.new("user")
    everything = document("s3:*", resource=[f"arn:aws:s3:::{bucket}", f"arn:aws:s3:::{bucket}/*"])
    named = document("s3:*", "s3:ReplicateObject", resource=f"arn:aws:s3:::{bucket}/*")
    run("bucket", {"name": bucket})
    run("policy", {"name": policy, "policy": everything})
    run("user", {"name": user, "user_secret_key": SECRET, "policies": [policy]})
    client = server.boto3(user, SECRET)
    client.put_object(Bucket=bucket, Key="its own", Body=b"1")
    client.meta.events.register(
        "before-sign.s3.PutObject",
        lambda request, **_: request.headers.add_header(
            "X-Minio-Source-Mtime", "2001-01-01T00:00:00Z"
        ),
    )
    with pytest.raises(ClientError, match="AccessDenied"):
        client.put_object(Bucket=bucket, Key="a replica", Body=b"1")
    assert run("policy", {"name": policy, "policy": named})["changed"]
    client.put_object(Bucket=bucket, Key="a replica", Body=b"1")

    other, everywhere_else = server.new("policy"), document("s3:*", resource="arn:aws:s3:::other/*")
    run("policy", {"name": other, "policy": everywhere_else})
    run("user", {"name": user, "policies": [policy, other]})
    client.put_object(Bucket=bucket, Key="a replica beside another guard", Body=b"1")


@pytest.mark.nightly
def test_guard_of_1_4_0_is_narrowed_once(run, server):
    wide = {"Effect": "Deny", "Action": ["s3:ReplicateObject"], "Resource": ["arn:aws:s3:::*"]}
    for resource in ("arn:aws:s3:::shared/*", "arn:aws:s3:::shared"):
        given = {"name": server.new("policy"), "policy": document("s3:*", resource=resource)}
        stored = {"Statement": [*given["policy"]["Statement"], OLD_GUARD, wide]}
        run("policy", given | {"policy": stored, "guard": False})
        assert [run("policy", given)["changed"] for _run in range(2)] == [True, False]


@pytest.mark.nightly
@pytest.mark.parametrize(("policy", "changed"), [(document("s3:*"), True), (READ, False)])
def test_old_deny_statement_is_replaced_only_if_the_current_one_is_stricter(
    converge, run, server, policy, changed
):
    name, account = server.new("policy"), {"account_access_key": server.new("key")}
    old = {
        "policy": {**policy, "Statement": [*policy["Statement"], OLD_GUARD]},
        "guard": False,
    }
    run("policy", {"name": name, **old})
    run("service_account", {**account, "account_secret_key": SECRET, **old})
    # A task without the option policy leaves the account's policy unchanged.
    assert converge("service_account", {**account, "description": "new"})["changed"]
    for module, who in (("policy", {"name": name}), ("service_account", account)):
        assert converge(module, {**who, "policy": policy})["changed"] is changed
        # The module must report no change for a policy that already contains the Deny statements that it would add.
        assert not run(module, {**who, "policy": old["policy"]})["changed"]
        assert converge(module, {**who, "policy": policy, "guard": False})["changed"]


def test_policy_module_creates_and_removes_a_policy(converge, run, server):
    name = server.new("policy")
    assert (
        run("policy", {"name": name}, check=True)["msg"]
        == f"policy {name}: cannot create it: policy is required"
    )
    assert converge("policy", {"name": name, "policy": READ})["diff"]["before"] == {}
    assert run("policy", {"name": name})["changed"] is False
    assert converge("policy", {"name": name, "state": "absent"})["diff"]["after"] == {}


def test_iam_policy_with_a_principal_is_rejected(run, server):
    name = server.new("policy")
    for check in (True, False):
        result = run(
            "policy", {"name": name, "policy": document("s3:GetObject", Principal="*")}, check=check
        )
        assert (
            result["failed"]
            and "must not have a Principal" in result["msg"]
            and name in result["msg"]
        )


@pytest.mark.parametrize(("first", "second"), pairs(USERS))
def test_iam_user_reaches_the_desired_state_from_any_initial_state(converge, run, first, second):
    run("user", {"name": "a-user", "user_secret_key": SECRET, **USERS[first]})
    desired = {"name": "a-user", "user_secret_key": SECRET, **USERS[second]}
    always = "update_secret" in desired
    if (first, second) == (0, 2):
        run("user", {"name": "a-user", "state": "absent"})
    result = converge("user", desired, repeats=not always)
    assert SECRET not in str(result) and "secret_key" not in result["user"]
    if always:
        assert (
            result["changed"] is True
            and result["diff"]["after"]["secret_key"] == "(not shown, newly set)"
        )


def test_policies_of_a_disabled_user_change_without_enabling_it(converge, run, server):
    name = server.new("user")
    disabled = {"name": name, "user_secret_key": SECRET, "status": "disabled"}
    run("user", {**disabled, "policies": ["consoleAdmin"]})
    before = len(server.wire.writes)
    converge("user", {"name": name, "policies": ["readonly", "writeonly"]})
    gone = {"entity": f"user:{name}", "policies": ["writeonly"], "state": "absent"}
    converge("policy_attachment", gone)
    shown = server.mc("admin", "user", "info", "s3", name)
    assert (shown["policyName"], shown["userStatus"]) == ("readonly", "disabled")
    assert all("import-iam" in str(write) for write in server.wire.writes[before:])


@pytest.mark.parametrize("number", range(len(USERS)))
def test_user_module_creates_and_removes_a_user(converge, server, number):
    name = server.new("user")
    desired = {"name": name, "user_secret_key": SECRET, **USERS[number]}
    assert converge("user", desired, repeats="update_secret" not in desired)["changed"] is True
    assert converge("user", {"name": name, "state": "absent"})["changed"] is True


def test_existing_users_secret_key_is_replaced_unless_it_is_only_for_creation(run, server):
    name = server.new("user")
    run("user", {"name": name, "user_secret_key": SECRET, "policies": ["readwrite"]})
    assert server.signs(name, SECRET)
    another = {"name": name, "user_secret_key": "another-secret"}
    assert run("user", {**another, "update_secret": "on_create"})["changed"] is False
    assert server.signs(name, SECRET)
    run("user", another)
    assert server.signs(name, "another-secret") and not server.signs(name, SECRET)
    info = server.mc("admin", "user", "info", "s3", name)
    assert info["policyName"] == "readwrite" and info["userStatus"] == "enabled"


def test_invalid_user_is_rejected_with_its_name_and_the_reason(run, server):
    for params, words in (
        ({"name": server.new("user")}, "user_secret_key is required"),
        ({"name": server.new("user"), "user_secret_key": "short"}, "at least 8 bytes"),
        ({"name": "ab", "user_secret_key": SECRET}, "at least 3 bytes"),
        ({"name": "a,b", "user_secret_key": SECRET}, "must not contain an equals sign or a comma"),
        (
            {"name": server.new("user"), "user_secret_key": SECRET, "policies": ["nope"]},
            "policy nope does not exist",
        ),
    ):
        for check in refusing(words):
            result = run("user", params, check=check)
            assert (
                result["failed"]
                and words in result["msg"]
                and f"user {params['name']}" in result["msg"]
            ), result


@pytest.mark.parametrize(
    "name", ["with space", "a/b", "ünïcode", "percent%41", "plus+and&question?", "x" * 60]
)
def test_user_names_with_special_characters_work(converge, name):
    converge("user", {"name": name, "user_secret_key": SECRET, "policies": ["readonly"]})
    converge("user", {"name": name, "state": "absent"})


@pytest.mark.parametrize(("first", "second"), pairs(ACCOUNTS))
def test_service_account_reaches_the_desired_state_from_any_initial_state(
    converge, run, parent, first, second
):
    key = {"account_access_key": "an-account", "account_secret_key": SECRET, "user": parent}
    run("service_account", {**key, **ACCOUNTS[first]})
    result = converge(
        "service_account",
        {**key, **ACCOUNTS[second]},
        repeats="update_secret" not in ACCOUNTS[second],
    )
    assert SECRET not in str(result)


@pytest.mark.parametrize("number", [1, 2])
def test_service_account_module_creates_and_removes_an_account(converge, parent, number):
    key = {"account_access_key": f"account-{number}"}
    desired = {**key, "account_secret_key": SECRET, "user": parent, **ACCOUNTS[number]}
    assert (
        converge("service_account", desired, repeats="update_secret" not in desired)["diff"][
            "before"
        ]
        == {}
    )
    assert converge("service_account", {**key, "state": "absent"})["service_account"] == {}


def test_service_account_keeps_its_inline_policy_when_other_options_change(run, server, parent):
    """MinIO gives a service account all permissions of its parent user if an update omits the policy, so the module must resend it."""
    key = {"account_access_key": "narrow", "account_secret_key": SECRET, "user": parent}
    run("service_account", {**key, "policy": READ})
    for change in (
        {"description": "changed"},
        {"status": "disabled"},
        {"update_secret": "always"},
        {"expiration": SOON},
    ):
        run("service_account", {**key, **change})
        assert run("service_account", {**key, "policy": READ}, check=True)["changed"] is False, (
            change
        )
    run("service_account", {"account_access_key": "narrow", "policy": {}})
    assert server.mc("admin", "accesskey", "info", "s3", "narrow")["impliedPolicy"] is True


def test_existing_service_accounts_secret_key_is_replaced_unless_it_is_only_for_creation(
    run, server, parent
):
    key = {
        "account_access_key": "rotated",
        "account_secret_key": SECRET,
        "user": parent,
        "policy": READ,
    }
    run("service_account", key)
    another = {**key, "account_secret_key": "another-secret"}
    assert run("service_account", {**another, "update_secret": "on_create"})["changed"] is False
    assert server.signs("rotated", SECRET)
    run("service_account", another)
    assert server.signs("rotated", "another-secret") and not server.signs("rotated", SECRET)
    run("service_account", {"account_access_key": "rotated", "status": "disabled"})
    assert not server.signs("rotated", "another-secret")
    run("service_account", {"account_access_key": "rotated", "status": "enabled"})
    assert server.signs("rotated", "another-secret")


def test_service_account_belongs_to_the_caller_if_no_parent_user_is_given(converge, server):
    converge(
        "service_account",
        {"account_access_key": "mine", "account_secret_key": SECRET, "description": "mine"},
    )
    assert server.signs("mine", SECRET)


def test_service_account_can_be_created_even_if_its_parent_user_cannot_be_looked_up(
    converge, run, parent
):
    """Covers two parent users that the module cannot look up: root, which is no IAM user, and a caller without admin:GetUser."""
    few = {
        "Statement": {
            "Effect": "Allow",
            "Action": ["admin:CreateServiceAccount", "admin:ListServiceAccounts"],
        }
    }
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": "few", "policy": few}],
                "users": [{"name": "helper", "secret_key": SECRET, "policies": ["few"]}],
            }
        },
    )
    converge(
        "service_account",
        {"account_access_key": "of-root", "account_secret_key": SECRET, "user": ACCESS_KEY},
    )
    converge(
        "service_account",
        {
            "account_access_key": "by-helper",
            "account_secret_key": SECRET,
            "user": parent,
            "access_key": "helper",
            "secret_key": SECRET,
        },
    )


def test_invalid_service_account_options_are_rejected(run, server, parent):
    key = {"account_access_key": "settled", "account_secret_key": SECRET}
    run("service_account", {**key, "user": parent, "name": "named", "description": "said"})
    run("user", {"name": "disabled", "user_secret_key": SECRET, "status": "disabled"})
    far = (datetime.now(timezone.utc) + timedelta(days=400)).isoformat()
    new = {"account_access_key": "new-account", "account_secret_key": SECRET}
    for params, words in (
        ({**key, "user": "other"}, "can only be set at creation"),
        ({**key, "description": ""}, "cannot clear the description"),
        ({**key, "expiration": far}, "365 days"),
        ({**new, "expiration": far}, "365 days"),
        ({**new, "expiration": "tomorrow"}, "is not a timestamp"),
        ({"account_access_key": "no-secret"}, "account_secret_key is required"),
        ({**new, "name": "1st"}, "must start with a letter"),
        ({**new, "user": "nobody"}, "user nobody does not exist"),
        ({**new, "user": "disabled"}, "user disabled does not exist"),
    ):
        for check in refusing(words):
            result = run("service_account", params, check=check)
            assert result["failed"] and words in result["msg"], result


def test_check_mode_predicts_tasks_that_depend_on_earlier_tasks(run, server, monkeypatch):
    """In check mode, a task must not fail just because an earlier task has not really created a user or detached a policy."""
    policy, user, group = server.new("policy"), server.new("user"), server.new("group")
    make = [
        ("policy", {"name": policy, "policy": READ}),
        ("user", {"name": user, "user_secret_key": SECRET, "policies": [policy]}),
        ("group", {"name": group, "members": [user]}),
        ("policy_attachment", {"entity": f"group:{group}", "policies": [policy]}),
    ]
    remove = [
        ("group", {"name": group, "state": "absent", "force": True}),
        ("user", {"name": user, "state": "absent"}),
        ("policy", {"name": policy, "state": "absent"}),
    ]
    warned = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda module, text: warned.append(text))
    for tasks, words in (
        (make, f"group {group} does not exist"),
        (remove, f"it is attached to group:{group}, user:{user}"),
    ):
        foretold = [run(module, params, check=True) for module, params in tasks]
        assert words in warned[-1]
        done = [run(module, params) for module, params in tasks]
        assert [result["diff"] for result in foretold] == [result["diff"] for result in done]


@pytest.mark.parametrize(
    ("section", "change", "blocked"),
    [
        ("users", {"status": "disabled"}, True),
        ("users", {"state": "absent"}, False),
        ("policy_attachments", {"policies": ["readwrite"], "authoritative": False}, True),
        ("policy_attachments", {"policies": ["readwrite"], "authoritative": True}, False),
        ("policy_attachments", {"policies": ["readonly"], "state": "absent"}, True),
        ("policy_attachments", {"state": "absent"}, False),
    ],
)
def test_check_mode_predicts_whether_a_changed_user_blocks_the_removal_of_its_policy(
    run, converge, server, section, change, blocked
):
    policy, user = server.new("policy"), server.new("user")
    converge("policy", {"name": policy, "policy": READ})
    run("user", {"name": user, "user_secret_key": SECRET, "policies": [policy, "readonly"]})
    name = {"name": user} if section == "users" else {"entity": f"user:{user}"}
    manifest = {"policies": [{"name": policy, "state": "absent"}], section: [{**name, **change}]}
    for check in (True, False):
        result = run("apply", {"manifest": manifest}, check=check)
        assert bool(result.get("failed")) == blocked, (check, result)
        assert (f"attached to user:{user}" in result.get("msg", "")) == blocked


def test_error_for_a_policy_that_the_server_rejects_names_the_policy_and_the_reason(run):
    incomplete = {"Statement": {"Effect": "Allow", "Action": "s3:GetObject"}}
    result = run("policy", {"name": "odd", "policy": incomplete})
    assert result["failed"] and result["msg"].startswith("policy odd: cannot write it: ")
    assert "Resource must not be empty" in result["msg"] and "HTTP 400)" in result["msg"]
