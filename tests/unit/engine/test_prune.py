# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for the `prune` option, which deletes the users, policies and other resources that the manifest does not list."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.client import Answer
from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible, Rejected
from ansible_collections.oracle1.minio.plugins.module_utils._engine.model import Outcome, Plan
from ansible_collections.oracle1.minio.plugins.module_utils._engine.plan import plan
from ansible_collections.oracle1.minio.plugins.module_utils._engine.write import observe
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.apply import NOTHING
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.directory import guard_switch
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import desired_state
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.prune import PRUNABLE, Pruning
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.snapshot import Snapshot

ALICE = "uid=alice,dc=example,dc=com"
DOCUMENT = {
    "Version": "2012-10-17",
    "Statement": [{"Effect": "Allow", "Action": ["s3:*"], "Resource": ["arn:aws:s3:::*"]}],
}
PLUGIN = [
    {"key": "url", "value": ""},
    {"key": "auth_token", "value": ""},
    {"key": "role_policy", "value": "of-plugin"},
    {"key": "role_id", "value": ""},
]
TIER = {
    "Name": "COLD",
    "Type": "minio",
    "MinIO": {"Endpoint": "http://192.0.2.1", "Bucket": "b", "AccessKey": "a"},
}
RULE = (
    b"<LifecycleConfiguration><Rule><ID>r</ID><Status>Enabled</Status><Filter/><Transition><Days>3</Days>"
    b"<StorageClass>COLD</StorageClass></Transition></Rule></LifecycleConfiguration>"
)
BARE = {
    "versioning.xml": b"<VersioningConfiguration/>",
    "bucket-targets.json": b"<Targets></Targets>",
}
POLICIES = ("of-user", "of-group", "of-ldap", "of-openid", "of-plugin", "stray", "readwrite")
IDENTITIES = {
    "policies.json": {name: DOCUMENT for name in POLICIES},
    "users.json": {name: {"status": "enabled"} for name in ("parent", "operator", "stray")},
    "user_mappings.json": {"parent": {"policy": "of-user"}},
    "groups.json": {
        "operators": {"status": "enabled", "members": ["operator"]},
        "strays": {"status": "enabled", "members": ["stray"]},
    },
    "group_mappings.json": {"strays": {"policy": "of-group"}},
    "svcaccts.json": {
        "account": {"parent": "parent", "status": "on"},
        "own": {"parent": "operator", "status": "on"},
        "site-replicator-0": {"parent": "root", "status": "on"},
    },
}
ALL = ["tiers", "policies", "users", "groups", "policy_attachments", "service_accounts", "buckets"]


class Told:
    """A fake admin API client that answers the few queries that pruning sends directly to the server."""

    access_key = "own"
    account = "operator"

    def admin(
        self, method: str, command: str, query: dict[str, str] | None = None, **_more: Any
    ) -> Answer:
        query = query or {}
        mapped = (
            []
            if command.startswith("idp/builtin")
            else [{"policy": "of-ldap", "users": [ALICE], "policies": ["of-ldap"]}]
        )
        answers: dict[str, Any] = {
            "accountinfo": {"AccountName": self.account},
            "tier": [TIER],
            "info": {},
            "list-config-history-kv": [],
            "idp/builtin/policy-entities": {"policyMappings": mapped},
            "idp/ldap/policy-entities": {
                "policyMappings": mapped,
                "userMappings": mapped if query.get("user") == ALICE else [],
            },
            "idp-config/openid": [{"name": "staff"}],
            "idp-config/openid/staff": {
                "info": [
                    {"key": key, "value": value, "isCfg": True}
                    for key, value in (
                        ("config_url", "https://login"),
                        ("client_id", "one"),
                        ("role_policy", "of-openid"),
                    )
                ]
            },
            "help-config-kv": {
                "multipleTargets": False,
                "keysHelp": [
                    {"key": pair["key"], "type": "string", "description": ""} for pair in PLUGIN
                ],
            },
            "healthinfo": {"minio": {"config": {"config": {"identity_plugin": {"_": PLUGIN}}}}},
        }
        if command == "info-service-account":
            raise Rejected("there is none", "XMinioInvalidIAMCredentials", 404)
        if command == "get-config-kv":
            return Answer(
                200, {}, b"identity_plugin url= auth_token= role_policy=of-plugin role_id= \n"
            )
        return Answer(
            200, {"Date": "Thu, 01 Jan 2026 00:00:00 GMT"}, json.dumps(answers[command]).encode()
        )

    def s3(
        self, method: str, bucket: str = "", query: dict[str, str] | None = None, **_more: Any
    ) -> Answer:
        return Answer(200, {}, b"<ListVersionsResult/>")


def unlisted(kinds, manifest=None, client=None):
    """Compute what the `prune` option would do. Return the resources to delete, and the resources to keep with the reason for each."""
    client = client or Told()
    snapshot = Snapshot(
        client, {"mover": {**BARE, "lifecycle.xml": RULE}, "bare": BARE}, IDENTITIES
    )
    outcomes = [Outcome(wanted, NOTHING) for wanted in desired_state(manifest or {})]
    for outcome in outcomes:
        outcome.observed = observe(snapshot, outcome.wanted)
        outcome.plan = plan(outcome.wanted, outcome.observed)
    pruning = Pruning(kinds)
    goes = pruning.unlisted(snapshot, client, outcomes, map)
    assert all(wanted.options["pruned"] and not wanted.present for wanted in goes)
    return {wanted.subject for wanted in goes}, {
        f"{entry['kind']} {entry['name']}": entry["reason"] for entry in pruning.kept
    }


def test_every_resource_type_that_can_be_pruned_has_a_test_case():
    assert sorted(PRUNABLE) == sorted(ALL)


def test_policy_in_use_is_not_pruned():
    goes, kept = unlisted(["policies"])
    assert goes == {"policy stray"}
    assert kept == {
        "policy of-user": "user parent needs it",
        "policy of-group": "group strays needs it",
        "policy of-openid": "openid staff needs it",
        "policy of-ldap": f"policy_attachment ldap_user:{ALICE} needs it",
        "policy of-plugin": "config identity_plugin needs it",
    }


def test_pruning_all_resource_types_keeps_the_account_that_runs_the_module():
    goes, kept = unlisted(ALL)
    assert goes == {
        "policy stray",
        "policy of-user",
        "policy of-group",
        "policy of-ldap",
        "user parent",
        "user stray",
        "group strays",
        "service_account account",
        f"policy_attachment ldap_user:{ALICE}",
        "tier COLD",
        "bucket mover",
        "bucket bare",
    }
    assert (
        kept["user operator"]
        == kept["service_account own"]
        == "this account runs the task, or owns the service account that runs the task"
    )
    assert kept["group operators"] == (
        "the account that runs the task may get its permissions from this group"
    )
    assert set(kept) == {
        "user operator",
        "service_account own",
        "group operators",
        "policy of-openid",
        "policy of-plugin",
    }


# Test cases for which resources the `prune` option spares. Columns: resource types to prune, manifest, a resource on the server, and whether it is kept.
STAYS: list[tuple[list[str], dict[str, Any], str, bool]] = [
    (["tiers"], {}, "tier COLD", True),
    (["tiers"], {"buckets": [{"name": "mover", "state": "absent"}]}, "tier COLD", False),
    (
        ["tiers"],
        {"buckets": [{"name": "mover", "lifecycle": [], "lifecycle_authoritative": True}]},
        "tier COLD",
        False,
    ),
    (
        ["tiers", "buckets"],
        {
            "buckets": [
                {
                    "name": "bare",
                    "lifecycle": [{"id": "x", "transition_days": 1, "transition_tier": "COLD"}],
                }
            ]
        },
        "tier COLD",
        True,
    ),
    (["users"], {}, "user parent", False),
    (["users"], {}, "service_account account", False),
    (["users"], {"service_accounts": [{"access_key": "account"}]}, "user parent", True),
    (
        ["users"],
        {"service_accounts": [{"access_key": "account", "state": "absent"}]},
        "user parent",
        False,
    ),
    (
        ["users", "service_accounts"],
        {
            "service_accounts": [
                {"access_key": "new-one", "secret_key": "12345678", "user": "parent"}
            ]
        },
        "user parent",
        True,
    ),
    (["users"], {}, "user stray", False),
    (["users"], {"groups": [{"name": "strays", "members": ["stray"]}]}, "user stray", True),
    (["users"], {"groups": [{"name": "strays"}]}, "user stray", False),
    (
        ["users"],
        {"policy_attachments": [{"entity": "user:stray", "policies": ["readwrite"]}]},
        "user stray",
        True,
    ),
    (
        ["groups"],
        {"policy_attachments": [{"entity": "group:strays", "policies": ["readwrite"]}]},
        "group strays",
        True,
    ),
    (["policies"], {"users": [{"name": "stray", "policies": ["stray"]}]}, "policy stray", True),
    (
        ["policies"],
        {"users": [{"name": "parent", "policies": ["readwrite"], "policies_authoritative": False}]},
        "policy of-user",
        True,
    ),
    (
        ["policies"],
        {"users": [{"name": "parent", "policies": ["readwrite"], "policies_authoritative": True}]},
        "policy of-user",
        False,
    ),
    (["policies"], {"users": [{"name": "parent", "state": "absent"}]}, "policy of-user", False),
    (
        ["policies"],
        {"policy_attachments": [{"entity": "user:parent", "policies": [], "authoritative": True}]},
        "policy of-user",
        False,
    ),
    (
        ["policies"],
        {"policy_attachments": [{"entity": "user:parent", "state": "absent"}]},
        "policy of-user",
        False,
    ),
    (
        ["policies"],
        {
            "policy_attachments": [
                {"entity": "user:parent", "policies": ["readwrite"], "state": "absent"}
            ]
        },
        "policy of-user",
        True,
    ),
    (
        ["policies"],
        {"openid": [{"name": "staff", "role_policy": ["readwrite"]}]},
        "policy of-openid",
        False,
    ),
    (
        ["policies"],
        {"config": [{"name": "identity_plugin", "settings": {"role_policy": "readwrite"}}]},
        "policy of-plugin",
        False,
    ),
]


@pytest.mark.parametrize(("kinds", "manifest", "subject", "stays"), STAYS)
def test_prune_keeps_an_unlisted_resource_only_if_it_is_still_in_use_afterwards(
    kinds, manifest, subject, stays
):
    goes, kept = unlisted(kinds, manifest)
    assert (subject in kept, subject in goes) == (stays, not stays)


def test_ldap_policy_attachment_is_not_pruned_if_its_dn_differs_only_in_case():
    manifest = {"policy_attachments": [{"entity": f"ldap_user:{ALICE.upper()}", "policies": []}]}
    assert not unlisted(["policy_attachments"], manifest)[0]


def test_prune_escapes_special_characters_in_an_ldap_dn_listed_by_the_server():
    class Unescaping(Told):
        def admin(self, *question: Any, **more: Any) -> Answer:
            answer = super().admin(*question, **more)
            return Answer(200, answer.headers, answer.body.replace(b"=alice", b"=Doe, Jane + Co"))

    escaped = ALICE.replace("=alice", r"=Doe\, Jane \+ Co")
    goes, _kept = unlisted(["policy_attachments"], client=Unescaping())
    assert list(goes) == [f"policy_attachment ldap_user:{escaped}"]


@pytest.mark.parametrize(
    ("manifest", "words"),
    [
        ({"ldap": [{"name": "_"}]}, "user parent would be locked out"),
        ({"ldap": [{"name": "_"}]}, "service_account account of user parent would stop working"),
        (
            {"ldap": [{"name": "_"}], "users": [{"name": "parent"}]},
            "user parent would lose of-user",
        ),
        (
            {"ldap": [{"name": "_"}], "users": [{"name": "stray"}]},
            "would lose of-group, from group strays",
        ),
        (
            {"ldap": [{"name": "_"}], "users": [{"name": "stray"}]},
            "access key requires a secret_key",
        ),
        ({"openid": [{"name": "_", "vendor": "keycloak"}]}, "the server deletes user parent"),
    ],
)
def test_enabling_sso_is_rejected_if_it_would_lock_out_an_existing_account(manifest, words):
    class WithoutLdap(Told):
        def admin(self, method: str, command: str, *query: Any, **more: Any) -> Answer:
            if command.startswith("idp/ldap"):
                raise Rejected("there is no LDAP", "XMinioIAMActionNotAllowed", 403)
            return super().admin(method, command, *query, **more)

    outcomes = [Outcome(wanted, Plan({}, wanted.values)) for wanted in desired_state(manifest)]
    guard_switch(Snapshot(WithoutLdap(), {}, IDENTITIES), outcomes, ())
    assert words in str(outcomes[0].error) and not outcomes[0].plan.changed


def test_pruning_policy_attachments_is_rejected_when_logged_in_as_an_ldap_user():
    client = Told()
    client.access_key, client.account = "hers", ALICE
    assert "user operator" in unlisted(["users", "service_accounts"], client=client)[0]
    with pytest.raises(NotPossible, match="does not report which LDAP groups"):
        unlisted(["policy_attachments"], client=client)


@pytest.mark.parametrize(
    ("pruning", "manifest", "words"),
    [
        (Pruning(["users", "groups"]), {"groups": [{"name": "a"}]}, "has no users, so"),
        (
            Pruning(["users", "groups"]),
            {"users": [{"name": "abc", "state": "absent"}]},
            "has no users, no groups, so",
        ),
        (Pruning(["users"], ["users"]), {}, None),
        (Pruning(["users"]), {"users": [{"name": "abc"}]}, None),
        (Pruning([]), {}, None),
    ],
)
def test_pruning_all_users_or_groups_requires_the_prune_empty_option(pruning, manifest, words):
    if words is None:
        return pruning.check(desired_state(manifest), None)
    with pytest.raises(NotPossible, match=words):
        pruning.check(desired_state(manifest), None)


def test_pruning_with_a_session_token_is_rejected():
    Pruning([]).check([], "token")
    with pytest.raises(NotPossible, match="session_token"):
        Pruning(["users"], ["users"]).check([], "token")
