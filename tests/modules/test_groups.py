# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules group and policy_attachment: every state transition, and random sequences of tasks."""

from __future__ import annotations

from typing import Any

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from tests.modules.checks import pairs, refusing
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY

SECRET = "one-user-secret-nobody-may-see"
PEOPLE = ("ann", "ben", "cem")

GROUPS: list[dict[str, Any]] = [
    {
        "members": [],
        "members_authoritative": True,
        "status": "enabled",
        "policies": [],
        "policies_authoritative": True,
    },
    {"members": ["ann"], "members_authoritative": False, "status": "disabled"},
    {
        "members": ["ben", "cem"],
        "members_authoritative": True,
        "status": "enabled",
        "policies": ["readwrite"],
    },
    {"status": "disabled", "policies": ["readonly", "writeonly"], "policies_authoritative": True},
]
ATTACHMENTS: list[dict[str, Any]] = [
    {"policies": ["readonly"], "authoritative": True},
    {"policies": ["readwrite", "writeonly"], "authoritative": False},
    {"policies": [], "authoritative": True},
    {"state": "absent", "policies": ["readonly", "diagnostics"]},
    {"state": "absent"},
]


@pytest.fixture(scope="module")
def people(server):
    """Users for the groups, created with mc."""
    for name in PEOPLE:
        server.mc("admin", "user", "add", "s3", name, SECRET)
    return PEOPLE


def group_of(server, name):
    """Return a group's members, status and policies, as mc reports them."""
    info = server.mc("admin", "group", "info", "s3", name)
    return {
        "members": sorted(info.get("members") or []),
        "status": info["groupStatus"],
        "policy": info.get("groupPolicy", ""),
    }


@pytest.mark.parametrize(("first", "second"), pairs(GROUPS))
def test_iam_group_reaches_the_desired_state_from_any_initial_state(
    converge, run, server, people, first, second
):
    name = server.new("group")
    before = run("group", {"name": name, **GROUPS[first]})["group"]
    desired = GROUPS[second]
    assert converge("group", {"name": name, **desired})["changed"] is True
    shown = group_of(server, name)
    expected = set(desired.get("members", [])) | (
        set()
        if "members" in desired and desired.get("members_authoritative", True)
        else set(before.get("members", []))
    )
    assert set(shown["members"]) == expected and shown["status"] == desired.get(
        "status", before.get("status")
    )


@pytest.mark.parametrize("number", range(len(GROUPS)))
def test_group_module_creates_and_removes_a_group(converge, run, server, people, number):
    name = server.new("group")
    assert converge("group", {"name": name, **GROUPS[number]})["diff"]["before"] == {}
    gone = {"name": name, "state": "absent"}
    members = GROUPS[number].get("members")
    if members:
        for check in (True, False):
            result = run("group", gone, check=check)
            assert result["msg"] == (
                f"group {name}: cannot remove it: the group has the members {', '.join(members)}: "
                "set force: true to remove them from it first"
            )
    assert converge("group", {**gone, "force": True})["diff"]["after"] == {}
    assert converge("group", gone)["changed"] is False


def test_iam_group_can_exist_without_members(converge, server):
    name = server.new("group")
    assert converge("group", {"name": name})["changed"] is True
    assert group_of(server, name) == {"members": [], "status": "enabled", "policy": ""}


def test_disabled_group_keeps_its_policies_although_minio_does_not_report_them(
    run, converge, server, people
):
    name = server.new("group")
    run("group", {"name": name, "members": ["ann"], "policies": ["readonly"]})
    run("group", {"name": name, "status": "disabled"})
    assert group_of(server, name)["policy"] == ""
    assert (
        run(
            "group",
            {"name": name, "policies": ["readonly"], "policies_authoritative": True},
            check=True,
        )["changed"]
        is False
    )
    converge("group", {"name": name, "policies": ["readwrite"], "status": "enabled"})
    assert sorted(group_of(server, name)["policy"].split(",")) == ["readwrite"]


def test_unlisted_group_members_and_policies_are_removed_unless_the_list_is_shared(
    converge, server, people
):
    name = server.new("group")
    server.mc("admin", "group", "add", "s3", name, "ann")
    server.mc("admin", "policy", "attach", "s3", "diagnostics", "--group", name)
    shared = {"name": name, "members_authoritative": False, "policies_authoritative": False}
    result = converge("group", {**shared, "members": ["ben"], "policies": ["readonly"]})
    assert result["group"] == {
        "name": name,
        "members": ["ann", "ben"],
        "policies": ["diagnostics", "readonly"],
    }
    result = converge(
        "group",
        {
            "name": name,
            "members": ["ben"],
            "members_authoritative": True,
            "policies": [],
            "policies_authoritative": True,
        },
    )
    assert result["group"] == {"name": name, "members": ["ben"], "policies": []}
    assert result["removed_entries"] == {
        "members": ["ann"],
        "policies": ["diagnostics", "readonly"],
    }


def test_group_members_get_the_groups_permissions(run, server, people):
    name, user = server.new("group"), server.new("user")
    server.boto3().create_bucket(Bucket=name)
    run("user", {"name": user, "user_secret_key": SECRET})
    from minio.error import S3Error

    with pytest.raises(S3Error, match="AccessDenied"):
        server.minio(user, SECRET).stat_object(name, "x")
    run("group", {"name": name, "members": [user], "policies": ["readonly"]})
    with pytest.raises(S3Error, match="NoSuchKey"):
        server.minio(user, SECRET).stat_object(name, "x")
    run("user", {"name": user, "policies": ["readwrite"]})
    run("group", {"name": name, "status": "disabled"})
    with pytest.raises(S3Error, match="AccessDenied"):
        server.minio(user, SECRET).stat_object(name, "x")


def test_groups_and_their_policy_attachments_can_be_listed(run, server, people):
    """The module manifest_info relies on these listings, so they must include disabled groups and groups without policies."""
    from ansible_collections.oracle1.minio.plugins.module_utils._api.client import (
        Client,
        Connection,
    )
    from ansible_collections.oracle1.minio.plugins.module_utils._resources.group import GROUP
    from ansible_collections.oracle1.minio.plugins.module_utils._resources.iam import attachments

    bare, disabled = server.new("group"), server.new("group")
    run("group", {"name": bare, "members": ["ann"]})
    run("group", {"name": disabled, "policies": ["readonly", "diagnostics"]})
    run("group", {"name": disabled, "status": "disabled"})
    client = Client(Connection([server.url], ACCESS_KEY, SECRET_KEY))
    listed, attached = GROUP.names(client), attachments(client)
    assert listed == sorted(server.mc("admin", "group", "ls", "s3")["groups"]) and {
        bare,
        disabled,
    } <= set(listed)
    assert (
        attached[f"group:{disabled}"] == ["diagnostics", "readonly"]
        and f"group:{bare}" not in attached
    )
    assert f"group:{disabled}" in attachments(
        client, "readonly"
    ) and f"group:{disabled}" not in attachments(client, "writeonly")


def test_invalid_group_name_or_unknown_reference_is_rejected(run, server, people):
    for params, words in (
        ({"name": server.new("group"), "members": ["nobody"]}, "user nobody does not exist"),
        ({"name": server.new("group"), "policies": ["nope"]}, "policy nope does not exist"),
        ({"name": "a,b"}, "must not contain an equals sign or a comma"),
        ({"name": " a"}, "start or end with a space"),
    ):
        for check in refusing(words):
            result = run("group", params, check=check)
            assert (
                result["failed"]
                and words in result["msg"]
                and f"group {params['name']}" in result["msg"]
            ), result


def test_root_user_and_service_accounts_cannot_be_group_members(run, server):
    run("service_account", {"account_access_key": "no-member", "account_secret_key": SECRET})
    result = run("group", {"name": "people-only", "members": ["rootadmin"]})
    assert "user rootadmin does not exist" in result["msg"]
    for check in (True, False):
        assert run("group", {"name": "people-only", "members": ["no-member"]}, check=check)[
            "msg"
        ] == (
            "group people-only: cannot look up no-member: Specified IAM action is not allowed (XMinioIAMActionNotAllowed, HTTP 403)"
        )


@pytest.mark.parametrize(
    "name", ["with space", "a/b", "ünïcode", "percent%41", "plus+and&question?"]
)
def test_group_names_with_special_characters_work(converge, people, name):
    converge("group", {"name": name, "members": ["ann"]})
    converge("policy_attachment", {"entity": f"group:{name}", "policies": ["readonly"]})
    converge("group", {"name": name, "state": "absent", "force": True})


@pytest.mark.parametrize(
    ("kind", "first", "second"),
    [
        *pairs(ATTACHMENTS, "user"),
        *(("group", number - 1, number) for number in range(len(ATTACHMENTS))),
    ],
)
def test_policy_attachment_reaches_the_desired_state_from_any_initial_state(
    converge, run, server, kind, first, second
):
    name = f"attached-{kind}"
    run(kind, {"name": name, **({"user_secret_key": SECRET} if kind == "user" else {})})
    entity = {"entity": f"{kind}:{name}"}
    there = run("policy_attachment", {**entity, **ATTACHMENTS[first]})["policy_attachment"].get(
        "policies", []
    )
    desired = ATTACHMENTS[second]
    result = converge("policy_attachment", {**entity, **desired})
    if desired.get("state") != "absent":
        expected = set(desired["policies"]) | (
            set() if desired.get("authoritative", True) else set(there)
        )
        assert set(result["policy_attachment"]["policies"]) == expected
    else:
        assert result["policy_attachment"] == {}


def test_shared_attachment_keeps_other_policies_that_are_already_attached(converge, run, server):
    name = server.new("user")
    run("user", {"name": name, "user_secret_key": SECRET, "policies": ["diagnostics"]})
    converge(
        "policy_attachment",
        {"entity": f"user:{name}", "policies": ["readonly", "writeonly"], "authoritative": False},
    )
    converge(
        "policy_attachment", {"entity": f"user:{name}", "policies": ["readonly"], "state": "absent"}
    )
    assert (
        run(
            "user",
            {
                "name": name,
                "policies": ["diagnostics", "writeonly"],
                "policies_authoritative": True,
            },
            check=True,
        )["changed"]
        is False
    )


def test_error_for_an_invalid_policy_attachment_names_the_user_or_group_and_the_reason(run, server):
    disabled = server.new("user")
    run(
        "user",
        {
            "name": disabled,
            "user_secret_key": SECRET,
            "policies": ["readonly"],
            "status": "disabled",
        },
    )
    for params, words in (
        ({"entity": "user:nobody", "policies": ["readonly"]}, "user nobody does not exist"),
        ({"entity": "group:nothing", "policies": ["readonly"]}, "group nothing does not exist"),
        ({"entity": f"user:{disabled}", "policies": ["nope"]}, "policy nope does not exist"),
        (
            {"entity": "nobody", "policies": ["readonly"]},
            "one of the forms user:NAME, group:NAME",
        ),
        (
            {"entity": "role:x", "policies": ["readonly"]},
            "one of the forms user:NAME, group:NAME",
        ),
        ({"entity": "ldap_user:edge", "policies": ["readonly"]}, "distinguished name"),
        (
            {"entity": "ldap_user:uid=edge,dc=example", "policies": ["readonly"]},
            "LDAP is not enabled",
        ),
        ({"entity": "user:x"}, "policies is required"),
    ):
        for check in refusing(words):
            result = run("policy_attachment", params, check=check)
            assert (
                result["failed"] and words in result["msg"] and params["entity"] in result["msg"]
            ), result


def test_policy_that_is_still_attached_cannot_be_removed(run, converge, server, people):
    policy, group = server.new("policy"), server.new("group")
    run(
        "policy",
        {
            "name": policy,
            "policy": {"Statement": {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}},
        },
    )
    run("group", {"name": group, "policies": [policy]})
    run("group", {"name": group, "status": "disabled"})
    run("policy_attachment", {"entity": "user:cem", "policies": [policy]})
    result = run("policy", {"name": policy, "state": "absent"})
    assert result["msg"] == (
        f"policy {policy}: cannot remove it:"
        f" it is attached to group:{group}, user:cem: detach it first"
    )
    run("group", {"name": group, "state": "absent"})
    run("policy_attachment", {"entity": "user:cem", "policies": [policy], "state": "absent"})
    assert converge("policy", {"name": policy, "state": "absent"})["changed"] is True


@pytest.mark.parametrize(
    "name", ["readwrite", "readonly", "writeonly", "diagnostics", "consoleAdmin"]
)
def test_built_in_minio_policy_cannot_be_removed(run, name):
    for check in (True, False):
        assert (
            "is a built-in policy"
            in run("policy", {"name": name, "state": "absent"}, check=check)["msg"]
        )


NAMES = st.lists(st.sampled_from(PEOPLE), unique=True)
POLICIES = st.lists(st.sampled_from(["readonly", "readwrite", "writeonly"]), unique=True)
DESIRED = st.one_of(
    st.tuples(
        st.just("group"),
        st.fixed_dictionaries(
            {"name": st.just("random")},
            optional={
                "members": NAMES,
                "members_authoritative": st.booleans(),
                "policies": POLICIES,
                "policies_authoritative": st.booleans(),
                "status": st.just("enabled"),
            },
        ),
    ),
    st.tuples(st.just("group"), st.just({"name": "random", "state": "absent", "force": True})),
    st.tuples(
        st.just("user"),
        st.fixed_dictionaries(
            {"name": st.sampled_from(PEOPLE)},
            optional={"policies": POLICIES, "policies_authoritative": st.booleans()},
        ),
    ),
    st.tuples(
        st.just("policy_attachment"),
        st.fixed_dictionaries(
            {
                "entity": st.sampled_from([f"user:{name}" for name in PEOPLE]),
                "policies": POLICIES,
                "authoritative": st.booleans(),
                "state": st.sampled_from(["present", "absent"]),
            }
        ),
    ),
)


@pytest.mark.nightly
@settings(
    max_examples=10,
    deadline=None,
    phases=[Phase.explicit, Phase.generate],
    derandomize=True,
    suppress_health_check=list(HealthCheck),
)
@given(states=st.lists(DESIRED, min_size=3, max_size=5))
def test_random_task_sequence_changes_only_the_requested_policy_attachments(
    run, server, people, states
):
    """The test tracks which policies each user and group should have, and compares that with the server after each task."""
    model: dict[str, set[str]] = {}
    for name in PEOPLE:
        run("policy_attachment", {"entity": f"user:{name}", "state": "absent"})
        model[name] = set()
    run("group", {"name": "random", "state": "absent", "force": True})
    for module, desired in states:
        predicted, real = run(module, desired, check=True), run(module, desired)
        assert not real.get("failed"), real
        assert (predicted["changed"], predicted[module]) == (real["changed"], real[module])
        assert run(module, desired)["changed"] is False
        holder = desired.get(
            "entity", f"{module}:{desired['name']}" if "name" in desired else ""
        ).partition(":")[2]
        named, only = (
            set(desired.get("policies", [])),
            desired.get("authoritative", desired.get("policies_authoritative", True)),
        )
        if module == "group" and desired.get("state") == "absent":
            model.pop(holder, None)
        elif desired.get("state") == "absent":
            model[holder] -= named
        else:
            model[holder] = (
                named if only and "policies" in desired else model.get(holder, set()) | named
            )
    shown = {
        name: server.mc("admin", "user", "info", "s3", name).get("policyName", "")
        for name in PEOPLE
    }
    if "random" in model:
        shown["random"] = group_of(server, "random")["policy"]
    assert {name: set(filter(None, joined.split(","))) for name, joined in shown.items()} == model
