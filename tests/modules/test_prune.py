# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option `prune` removes resources that the manifest does not list. It keeps those still in use, and the account that runs the task."""

from __future__ import annotations

from typing import Any

import pytest

from tests.support.collection.modules import execute, without_requests
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import running

READ = {
    "Version": "2012-10-17",
    "Statement": [
        {"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::x/*"]}
    ],
}
EVERYTHING = {
    "Version": "2012-10-17",
    "Statement": [
        {"Effect": "Allow", "Action": ["admin:*"]},
        {"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]},
    ],
}
SECRET = "one-secret-nobody-may-see"
IDENTITIES = ["policies", "users", "groups", "policy_attachments", "service_accounts"]


@pytest.fixture(scope="module")
def server(tmp_path_factory):
    with running(tmp_path_factory.mktemp("prune")) as started:
        yield started


@pytest.fixture(autouse=True)
def empty(run):
    """Empty the server before each test."""
    done = run(
        "apply",
        {
            "manifest": {},
            "prune": [*IDENTITIES, "buckets", "tiers"],
            "prune_empty": [*IDENTITIES, "buckets", "tiers"],
            "prune_force": True,
        },
    )
    assert not done.get("failed") and done["kept"] == [], done


def removed(result: dict[str, Any]) -> set[str]:
    assert all(entry["pruned"] for entry in result["results"] if entry["action"] == "removed")
    return {
        f"{entry['kind']} {entry['name']}"
        for entry in result["results"]
        if entry["action"] == "removed"
    }


def kept(result: dict[str, Any]) -> dict[str, str]:
    return {f"{entry['kind']} {entry['name']}": entry["reason"] for entry in result["kept"]}


def prune(run, options: dict[str, Any]) -> dict[str, Any]:
    """Run a prune that must keep something. Check mode and the real run fail alike, and name it."""
    predicted, real = run("apply", options, check=True), run("apply", options)
    assert without_requests(predicted) == without_requests(real) and real["failed"]
    assert all(f"{name} ({reason})" in real["msg"] for name, reason in kept(real).items())
    return real


def there(run) -> dict[str, list[str]]:
    return {
        key: [entry.get("name") or entry.get("access_key") for entry in entries]
        for key, entries in run("manifest_info", {})["manifest"].items()
        if entries
    }


def user(name: str, **more: Any) -> dict[str, Any]:
    return {"name": name, "secret_key": SECRET, **more}


def account(name: str, parent: str) -> dict[str, Any]:
    return {"access_key": name, "secret_key": SECRET, "user": parent}


STRANGERS = {
    "policies": [
        {"name": name, "policy": READ}
        for name in ("listed", "stray", "of-group", "of-user", "of-manifest")
    ],
    "users": [
        user("ours"),
        user("stray", policies=["stray"]),
        user("parent", policies=["of-user"]),
        user("member"),
    ],
    "groups": [{"name": "crew", "members": ["member"], "policies": ["of-group"]}],
    "service_accounts": [account("of-parent", "parent")],
    "buckets": [{"name": "somebody-elses"}],
}
MANIFEST = {
    "policies": [{"name": "listed", "policy": READ}],
    "users": [user("ours", policies=["of-manifest"])],
    "groups": [{"name": "team", "members": ["member"]}],
}
UNUSED = {
    "policy stray",
    "user stray",
    "user parent",
    "policy of-user",
    "service_account of-parent",
}


def test_prune_removes_only_the_selected_resource_types(run):
    run("apply", {"manifest": STRANGERS})
    result = prune(run, {"manifest": MANIFEST, "prune": ["policies", "users"]})
    assert removed(result) == UNUSED
    assert kept(result) == {
        "user member": "group team needs it",
        "policy of-group": "group crew needs it",
        "policy of-manifest": "user ours needs it",
    }
    assert {diff["before_header"] for diff in result["diff"] if diff["after"] == {}} == removed(
        result
    )
    assert there(run) == {
        "policies": ["listed", "of-group", "of-manifest"],
        "users": ["member", "ours"],
        "groups": ["crew", "team"],
        "buckets": ["somebody-elses"],
    }


@pytest.mark.nightly
def test_user_excluded_from_pruning_is_kept_with_its_policies(run):
    run("apply", {"manifest": STRANGERS})
    desired = {
        "manifest": MANIFEST,
        "prune": ["policies", "users"],
        "prune_keep": ["stray", "of-parent"],
    }
    result = prune(run, desired)
    assert removed(result) == set() and "user stray" not in kept(result)
    assert kept(result)["user parent"] == "service_account of-parent needs it"
    assert result["kept_users"] == ["stray"]


@pytest.mark.nightly
def test_pruning_iam_keeps_everything_that_the_manifest_lists_or_depends_on(run, server):
    run("apply", {"manifest": STRANGERS})
    manifest = {
        **MANIFEST,
        "policy_attachments": [
            {"entity": "user:parent", "policies": ["readonly"], "authoritative": True}
        ],
    }
    result = prune(
        run, {"manifest": manifest, "prune": IDENTITIES, "prune_empty": ["service_accounts"]}
    )
    assert removed(result) == {
        "policy stray",
        "policy of-group",
        "policy of-user",
        "user stray",
        "group crew",
        "service_account of-parent",
    }
    assert kept(result) == {
        "user parent": "policy_attachment user:parent needs it",
        "user member": "group team needs it",
        "policy of-manifest": "user ours needs it",
    }
    assert "readwrite" in server.text("admin", "policy", "ls", "s3"), "a built-in policy was pruned"
    assert there(run)["buckets"] == ["somebody-elses"]


@pytest.mark.nightly
def test_prune_removes_an_unlisted_policy_that_the_same_run_detaches(converge, run):
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": "old", "policy": READ}],
                "users": [user("ours", policies=["old", "readonly"])],
            }
        },
    )
    desired = {
        "policies": [{"name": "new", "policy": READ}],
        "users": [user("ours", policies=["new"], policies_authoritative=True)],
    }
    assert removed(converge("apply", {"manifest": desired, "prune": ["policies"]})) == {
        "policy old"
    }


@pytest.mark.parametrize("by", ["user", "service_account"])
def test_prune_keeps_the_calling_account_and_its_permissions(run, server, by):
    """The task runs as a user whose permissions come from a group, or as a service account of that user."""
    run(
        "apply",
        {
            "manifest": {
                "policies": [{"name": "operate", "policy": EVERYTHING}],
                "users": [user("operator"), user("stray")],
                "groups": [
                    {"name": "operators", "members": ["operator"], "policies": ["operate"]},
                    {"name": "strays"},
                ],
                "service_accounts": [
                    account("of-operator", "operator"),
                    account("of-stray", "stray"),
                ],
            }
        },
    )
    name = {"user": "operator", "service_account": "of-operator"}[by]
    params = {
        "access_key": name,
        "secret_key": SECRET,
        "manifest": {},
        "prune": IDENTITIES,
        "prune_empty": IDENTITIES,
    }
    predicted = run("apply", params, check=True)
    for expected in (
        {"user stray", "group strays", "service_account of-stray"}
        | ({"service_account of-operator"} if by == "user" else set()),
        set(),
    ):
        result = run("apply", params)
        assert result["failed"] and removed(result) == expected
        assert set(kept(result)) == {"user operator", "group operators", "policy operate"} | (
            {"service_account of-operator"} if by == "service_account" else set()
        )
        assert not expected or predicted["results"] == result["results"]


def test_non_empty_bucket_is_pruned_only_when_forced(converge, run, server):
    run(
        "apply",
        {
            "manifest": {
                "buckets": [
                    {"name": "ours"},
                    {"name": "full"},
                    {"name": "old-versions", "versioning": "enabled"},
                    {"name": "bare"},
                ]
            }
        },
    )
    s3 = server.boto3()
    for bucket in ("full", "old-versions"):
        s3.put_object(Bucket=bucket, Key="key", Body=b"content")
    s3.delete_object(Bucket="old-versions", Key="key")
    desired = {"manifest": {"buckets": [{"name": "ours"}]}, "prune": ["buckets"]}
    for check in (True, False):
        result = run("apply", desired, check=check)
        assert removed(result) == {"bucket bare"}
        for bucket in ("full", "old-versions"):
            assert (
                f"bucket {bucket}: cannot remove it: the bucket contains objects or object versions; an entry with state: absent and force: true"
                in result["msg"]
            )
    assert s3.get_object(Bucket="full", Key="key")["Body"].read() == b"content"
    assert removed(converge("apply", {**desired, "prune_force": True})) == {
        "bucket full",
        "bucket old-versions",
    }
    assert there(run) == {"buckets": ["ours"]}


def test_tier_is_not_pruned_while_a_lifecycle_rule_uses_it(converge, run, server, second):
    second.mc("mb", "--ignore-existing", "s3/pruned")
    tiers = [
        {
            "name": name,
            "type": "minio",
            "endpoint": second.url,
            "bucket": "pruned",
            "prefix": name,
            "access_key": ACCESS_KEY,
            "secret_key": SECRET_KEY,
        }
        for name in ("OURS", "USED", "STRAY")
    ]
    rule = {"lifecycle": [{"id": "move", "transition_days": 30, "transition_tier": "USED"}]}
    run("apply", {"manifest": {"tiers": tiers, "buckets": [{"name": "user-of-it", **rule}]}})
    desired = {"manifest": {"tiers": tiers[:1]}, "prune": ["tiers"]}
    result = prune(run, desired)
    assert removed(result) == {"tier STRAY"} and kept(result) == {
        "tier USED": "bucket user-of-it needs it"
    }
    result = converge(
        "apply", {**desired, "prune": ["tiers", "buckets"], "prune_empty": ["buckets"]}
    )
    assert removed(result) == {"tier USED", "bucket user-of-it"} and kept(result) == {}


@pytest.mark.nightly
def test_prune_works_when_resources_are_read_one_by_one_instead_of_in_bulk(run):
    run("apply", {"manifest": STRANGERS})
    result = prune(run, {"manifest": MANIFEST, "prune": ["policies", "users"], "observe": "single"})
    assert removed(result) == UNUSED and result["observation"]["identities"] == "single_reads"


@pytest.mark.parametrize("check", [True, False])
def test_pruning_more_policies_sends_no_more_queries(run, check):
    reads = []
    for count in (4, 20):
        policies = [{"name": f"p{number}", "policy": READ} for number in range(count)]
        run("apply", {"manifest": {"policies": policies}})
        result = run(
            "apply", {"manifest": {"policies": policies[:1]}, "prune": ["policies"]}, check
        )
        assert len(removed(result)) == count - 1
        reads.append(result["requests"]["reads"])
    assert reads[0] == reads[1]


def test_pruning_users_needs_confirmation_if_the_manifest_lists_no_users(run, server):
    run("user", {"name": "somebody", "user_secret_key": SECRET})
    for manifest in ({}, {"users": []}, {"users": [{"name": "somebody", "state": "absent"}]}):
        before = len(server.wire.requests)
        result = run(
            "apply", {"manifest": manifest, "prune": ["users", "groups"], "prune_empty": ["groups"]}
        )
        assert result["msg"] == (
            "prune: the manifest has no users, so all of them would be removed from the server: "
            "remove the kind from prune, or add it to prune_empty to confirm"
        )
        assert len(server.wire.requests) == before
    assert (
        "session_token"
        in run(
            "apply",
            {
                "manifest": {"users": [user("ours")]},
                "prune": ["users"],
                "session_token": "temporary",
            },
        )["msg"]
    )
    assert there(run) == {"users": ["somebody"]}


@pytest.mark.nightly
def test_prune_removes_unlisted_ldap_policy_attachments(directory, tmp_path):
    with running(tmp_path / "directory") as server:

        def call(name, params, check=False):
            return execute(name, {**server.connection, **params}, check)

        call("ldap", directory.settings)
        server.restart()
        alice, readers = (
            "ldap_user:uid=alice,ou=people,dc=example,dc=com",
            "ldap_group:cn=readers,ou=groups,dc=example,dc=com",
        )
        call(
            "apply",
            {
                "manifest": {
                    "policies": [{"name": name, "policy": READ} for name in ("ours", "theirs")],
                    "policy_attachments": [
                        {"entity": alice, "policies": ["ours"]},
                        {"entity": readers, "policies": ["theirs"]},
                    ],
                }
            },
        )
        manifest = {
            "policies": [{"name": "ours", "policy": READ}],
            "policy_attachments": [{"entity": alice, "policies": ["ours"]}],
        }
        result = call("apply", {"manifest": manifest, "prune": ["policies"]})
        assert removed(result) == set() and kept(result) == {
            "policy theirs": f"policy_attachment {readers} needs it"
        }
        desired = {"manifest": manifest, "prune": ["policies", "policy_attachments"]}
        predicted, done, again = (
            call("apply", desired, True),
            call("apply", desired),
            call("apply", desired),
        )
        assert (
            removed(predicted) == removed(done) == {f"policy_attachment {readers}", "policy theirs"}
            and again["changed"] is False
        )
