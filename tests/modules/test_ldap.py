# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests on a MinIO server that uses LDAP: policy attachments and service accounts work, and local users are rejected."""

from __future__ import annotations

import urllib.error
import urllib.parse
import urllib.request
from typing import Any

import pytest

from tests.modules.checks import pairs, round_trip
from tests.support.ldap import GROUPS, ODD
from tests.support.server import running

pytestmark = pytest.mark.nightly

SECRET = "one-account-secret-nobody-may-see"
ALICE, NOBODY = "uid=alice,ou=people,dc=example,dc=com", "uid=nobody,ou=people,dc=example,dc=com"
READERS = "cn=readers,ou=groups,dc=example,dc=com"
READ = {"Statement": {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::a/*"}}
ATTACHMENTS: list[dict[str, Any]] = [
    {"policies": ["readonly"], "authoritative": True},
    {"policies": ["readwrite", "writeonly"], "authoritative": False},
    {"state": "absent", "policies": ["readonly", "diagnostics"]},
]


@pytest.fixture(scope="module")
def server(tmp_path_factory, directory):
    """A server that was configured with the module ldap, and then restarted."""
    from tests.support.collection.modules import execute

    with running(tmp_path_factory.mktemp("directory")) as started:
        assert (
            execute("ldap", {**started.connection, **directory.settings}, False)["changed"] is True
        )
        started.restart()
        yield started


def signs_in(server, name, password):
    """Return whether an LDAP user gets temporary credentials from STS."""
    query = {
        "Action": "AssumeRoleWithLDAPIdentity",
        "Version": "2011-06-15",
        "LDAPUsername": name,
        "LDAPPassword": password,
    }
    try:
        with urllib.request.urlopen(
            f"{server.url}/?{urllib.parse.urlencode(query)}", data=b"", timeout=30
        ) as answer:
            return answer.status == 200
    except urllib.error.HTTPError:
        return False


def mapped(server, kind, name):
    result = server.mc("idp", "ldap", "policy", "entities", "s3", f"--{kind}", name)["result"]
    return {
        policy
        for mapping in result.get(f"{kind}Mappings") or []
        for policy in mapping.get("policies") or []
    }


def test_ldap_user_can_log_in_only_with_a_policy(run, server, directory):
    run(
        "policy_attachment",
        {"entity": "ldap_user:uid=bob,ou=people,dc=example,dc=com", "state": "absent"},
    )
    assert not signs_in(server, "bob", directory.password)
    run(
        "policy_attachment",
        {"entity": "ldap_user:uid=bob,ou=people,dc=example,dc=com", "policies": ["readonly"]},
    )
    assert signs_in(server, "bob", directory.password) and not signs_in(
        server, "bob", "another-secret"
    )


@pytest.mark.parametrize(("kind", "name"), [("user", ALICE), ("group", READERS)])
@pytest.mark.parametrize(("first", "second"), pairs(ATTACHMENTS))
def test_ldap_policy_attachment_reaches_the_desired_state_from_any_initial_state(
    converge, run, server, kind, name, first, second
):
    entity = {"entity": f"ldap_{kind}:{name}"}
    run("policy_attachment", {**entity, "state": "absent"})
    there = run("policy_attachment", {**entity, **ATTACHMENTS[first]})["policy_attachment"].get(
        "policies", []
    )
    desired = ATTACHMENTS[second]
    converge("policy_attachment", {**entity, **desired})
    if desired.get("state") == "absent":
        assert mapped(server, kind, name) == set(there) - set(desired["policies"])
    else:
        assert mapped(server, kind, name) == set(desired["policies"]) | (
            set() if desired.get("authoritative", True) else set(there)
        )


def test_ldap_policy_attachment_made_by_mc_is_recognised_in_any_spelling_of_the_dn(run, server):
    server.mc("idp", "ldap", "policy", "attach", "s3", "readonly", "--user", "carol")
    for spelling in (
        "uid=carol,ou=people,dc=example,dc=com",
        "UID=carol, OU=people, DC=example, DC=com",
    ):
        for check in (True, False):
            result = run(
                "policy_attachment",
                {
                    "entity": f"ldap_user:{spelling}",
                    "policies": ["readonly"],
                    "authoritative": True,
                },
                check=check,
            )
            assert result["changed"] is False
            assert (
                result["policy_attachment"]["entity"]
                == "ldap_user:uid=carol,ou=people,dc=example,dc=com"
            )


def changes(result):
    assert not result.get("failed"), result["msg"]
    return [(entry["action"], entry["name"]) for entry in result["results"] if entry["changed"]]


def test_export_and_prune_handle_ldap_group_names_with_special_characters(run, server):
    names, policy = sorted(f"cn={name},{GROUPS}" for name in ODD), server.new("policy")
    entries = [{"entity": f"ldap_group:{name}", "policies": [policy]} for name in names]
    manifest = {"policies": [{"name": policy, "policy": READ}], "policy_attachments": entries}
    changes(run("apply", {"manifest": manifest}))
    exported = run("manifest_info", {"kinds": ["policy_attachments"]})["manifest"]
    assert all(entry in exported["policy_attachments"] for entry in entries)

    def removed(attachments, keep=(), check=True):
        kinds = ["policies", "policy_attachments"]
        options = {"prune": kinds, "prune_empty": kinds, "prune_keep": list(keep)}
        manifest = {"policy_attachments": attachments}
        result = run("apply", {"manifest": manifest, **options}, check=check)
        # It fails while an attachment needs the unlisted policy.
        assert not result["counts"]["failed"], result["msg"]
        done = changes({"results": result["results"]})
        ours = {policy.lower(), *(entry["entity"].lower() for entry in entries)}
        return [action for action, name in done if name.lower() in ours]

    # Write the groups' distinguished names in upper case: the manifest and the option prune_keep must ignore their case.
    upper = [f"ldap_group:{name.upper()}" for name in names]
    assert removed([{"entity": name, "policies": [policy]} for name in upper[1:]], upper[:1]) == []
    for check in (True, False):
        assert removed([{"entity": upper[0], "state": "absent"}], check=check) == ["removed"] * 5


def test_unlisted_access_has_ldap_attachments_and_not_the_converted_users(run, server):
    policy, entity = server.new("policy"), f"ldap_group:cn={ODD[0]},{GROUPS}"
    manifest = {
        "policies": [{"name": policy, "policy": READ}],
        "users": [{"name": "converted", "secret_key": SECRET, "policies": [policy]}],
    }
    attached = {"entity": entity, "policies": [policy]}
    for more, expected in (([attached], 0), ([], 1), ([attached | {"state": "absent"}], 0)):
        found = run(
            "apply", {"manifest": manifest | {"policy_attachments": more}, "unlisted": "report"}
        )["unlisted"]
        assert (
            sum(policy in one["access"] or one["name"] == "converted" for one in found) == expected
        ), found


def test_prune_keeps_the_policy_of_a_listed_user_when_ldap_is_enabled(run, server):
    policy = server.new("policy")
    run("policy", {"name": policy, "policy": READ})
    manifest = {"users": [{"name": "built", "secret_key": SECRET, "policies": [policy]}]}
    prune = dict.fromkeys(("prune", "prune_empty"), ["policies"])
    result = run("apply", {"manifest": manifest, **prune}, check=True)
    assert f"policy {policy} (service_account built needs it)" in result["msg"]


def test_attaching_a_policy_to_an_unknown_ldap_user_or_group_fails(run):
    result = run("policy_attachment", {"entity": f"ldap_user:{NOBODY}", "policies": ["readonly"]})
    assert result["msg"] == (
        f"policy_attachment ldap_user:{NOBODY}: cannot resolve a reference:"
        f" ldap user {NOBODY} does not exist"
    )
    result = run(
        "policy_attachment",
        {"entity": "ldap_group:cn=nothing,ou=groups,dc=example,dc=com", "policies": ["readonly"]},
    )
    assert (
        "cannot attach readonly: " in result["msg"]
        and "under group_search_base_dn" in result["msg"]
    )


def test_policy_attached_to_an_ldap_user_is_not_removed(run, server):
    policy = server.new("policy")
    run(
        "policy",
        {
            "name": policy,
            "policy": {"Statement": {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}},
        },
    )
    run("policy_attachment", {"entity": f"ldap_user:{ALICE}", "policies": [policy]})
    result = run("policy", {"name": policy, "state": "absent"})
    assert f"it is attached to ldap_user:{ALICE}: detach it first" in result["msg"]


def test_local_users_and_groups_are_rejected_when_ldap_is_enabled(run):
    for entity in (f"ldap_group:{READERS}", f"ldap_user:{ALICE}"):
        run("policy_attachment", {"entity": entity, "policies": ["readonly"]})
    for module, params in (
        ("group", {"name": "readers"}),
        ("group", {"name": READERS}),
        ("user", {"name": ALICE}),
        ("policy_attachment", {"entity": "group:readers", "policies": ["readonly"]}),
    ):
        for check in (True, False):
            assert "gets its users and groups from LDAP" in run(module, params, check=check)["msg"]
    result = run("user", {"name": "edge", "user_secret_key": SECRET})
    assert "gets its users and groups from LDAP" in result["msg"], result


def test_service_account_of_an_ldap_user_is_created_updated_and_removed(converge, run, server):
    run("policy_attachment", {"entity": f"ldap_user:{ALICE}", "policies": ["readwrite"]})
    key = {"account_access_key": "of-alice", "account_secret_key": SECRET, "user": "alice"}
    converge("service_account", {**key, "name": "hers", "description": "for her scripts"})
    assert server.signs("of-alice", SECRET)
    assert run("service_account", {**key, "user": ALICE}, check=True)["changed"] is False
    assert "can only be set at creation" in run("service_account", {**key, "user": "bob"})["msg"]
    converge("service_account", {**key, "status": "disabled", "description": "not any more"})
    converge("service_account", {"account_access_key": "of-alice", "state": "absent"})
    for user, words in (
        (ALICE, "must be the LDAP login name"),
        ("nobody", "user nobody does not exist"),
    ):
        assert (
            words
            in run("service_account", {**key, "account_access_key": "of-nobody", "user": user})[
                "msg"
            ]
        )


def test_module_reports_no_change_for_an_ldap_service_account_created_by_mc(run, server):
    run("policy_attachment", {"entity": f"ldap_user:{ALICE}", "policies": ["readwrite"]})
    server.mc(
        "idp",
        "ldap",
        "accesskey",
        "create",
        "s3",
        "alice",
        "--access-key",
        "by-mc",
        "--secret-key",
        SECRET,
        "--name",
        "hers",
    )
    for check in (True, False):
        assert (
            run(
                "service_account",
                {"account_access_key": "by-mc", "user": "alice", "name": "hers"},
                check=check,
            )["changed"]
            is False
        )


def test_ldap_settings_and_attachments_are_exported_without_the_bind_password(
    run, server, directory
):
    run(
        "policy_attachment",
        {"entity": f"ldap_group:{READERS}", "policies": ["readonly"], "authoritative": True},
    )
    exported = round_trip(run, directory.password, SECRET)
    (entry,) = exported["manifest"]["ldap"]
    assert entry == {
        "name": "_",
        "enabled": True,
        **{
            name: value
            for name, value in directory.settings.items()
            if name != "lookup_bind_password"
        },
    }
    assert {"entity": f"ldap_group:{READERS}", "policies": ["readonly"]} in exported["manifest"][
        "policy_attachments"
    ]
    assert {"kind": "ldap", "name": "_", "options": ["lookup_bind_password"]} in exported[
        "withheld"
    ]
