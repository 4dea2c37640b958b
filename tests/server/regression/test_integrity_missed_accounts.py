# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that has missed changes of accounts never grants what they took away."""

from __future__ import annotations

import json

import pytest

from tests.server.regression.test_integrity_accounts import (
    ADMIN,
    SECRET,
    add_access_key,
    add_member,
    add_user,
    attach,
    sealed,
)
from tests.server.regression.test_integrity_settings import cut_off
from tests.server.regression.test_permissions import lists, log_in, use_ldap
from tests.server.regression.test_policies import add_policy, document
from tests.support.drives import empty
from tests.support.integrity import fixed_by
from tests.support.ldap import PEOPLE, Directory
from tests.support.nodes import Nodes
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
DENY = document({"Effect": "Deny", "Action": "s3:*", "Resource": "arn:aws:s3:::*"})
# Each account's status during the second outage, and after it. A drive's deletion record may decide early.
ACCOUNTS = {
    "untouched": ({200}, 200),
    "key-untouched": ({200}, 200),
    "in-group-without-policy": ({200}, 200),
    "new": ({503}, 200),
    "disabled": ({403}, 403),
    "removed": ({403, 503}, 403),
    "key-removed": ({503}, 403),
    "key-owner": ({503}, 403),
    "detached": ({503}, 403),
    "key-detached": ({503}, 403),
    "with-new-deny": ({503}, 403),
    "in-new-group": ({503}, 403),
    "in-old-group": ({503}, 403),
}


def statuses(nodes, account):
    keys = account, SECRET
    return {nodes.request(n, "GET", "/probe/key", keys=keys).status for n in nodes.processes}


def assert_statuses(nodes, wanted):
    def wrong():
        found = {account: statuses(nodes, account) for account in wanted}
        return {account: got for account, got in found.items() if got - wanted[account]}

    assert eventually(lambda: not wrong(), 20), wrong()


def disable(nodes, node, user):
    query = {"accessKey": user, "status": "disabled"}
    must(nodes.request(node, "PUT", f"{ADMIN}/set-user-status", query))


def miss_changes_and_lose_a_node(nodes):
    must(nodes.put(1, "/probe/key", b"x"))
    old = set(ACCOUNTS) - {"new"}
    for user in {account.removeprefix("key-") for account in old}:
        add_user(nodes, user)
        if f"key-{user}" in old:
            add_access_key(nodes, user)
    add_member(nodes, "old", "in-old-group")
    nodes.await_repairs()
    until("the accounts", lambda: all(statuses(nodes, account) == {200} for account in old))
    with cut_off(nodes, 3):
        add_user(nodes, "new")
        disable(nodes, 1, "disabled")
        must(nodes.delete(1, f"{ADMIN}/remove-user", accessKey="removed"))
        must(nodes.delete(1, f"{ADMIN}/delete-service-account", accessKey="key-owner"))
        attach(nodes, "", "detached")
        must(add_policy(nodes, "deny", DENY))
        attach(nodes, "readwrite,deny", "with-new-deny")
        add_member(nodes, "plain", "in-group-without-policy")
        add_member(nodes, "new", "in-new-group")
        for group in ("old", "new"):
            attach(nodes, "deny", group, group=True)
        nodes.mc(1, "admin", "config", "set", "s3", "scanner", "speed=slow")
        nodes.kill(1)


@pytest.mark.parametrize("then", ["running", "restarted"])
@fixed_by("unreadable-accounts", fails_on="1.3.0", own=True)
def test_second_outage_stops_only_the_changed_accounts(nodes: Nodes, then: str) -> None:
    miss_changes_and_lose_a_node(nodes)
    if then == "restarted":
        nodes.kill(3)
        nodes.start(3)
    assert_statuses(nodes, {account: during for account, (during, _) in ACCOUNTS.items()})
    for node in (2, 3):
        unknown = [
            nodes.get(node, f"{ADMIN}/info-canned-policy", name="deny"),
            nodes.get(node, f"{ADMIN}/user-info", accessKey="new"),
            nodes.get(node, f"{ADMIN}/user-info", accessKey="detached"),
            nodes.get(node, f"{ADMIN}/group", group="new"),
            nodes.get(node, f"{ADMIN}/list-users"),
            nodes.delete(node, f"{ADMIN}/remove-user", accessKey="new"),
        ]
        assert {response.status for response in unknown} == {503}, unknown
        assert nodes.get(node, f"{ADMIN}/export-iam").status != 200
    assert eventually(
        lambda: "speed=slow" in nodes.mc(3, "admin", "config", "get", "s3", "scanner")
    )
    disable(nodes, 3, "owner")
    assert statuses(nodes, "owner") == {403}
    nodes.start(1)
    assert_statuses(nodes, {account: {after} for account, (_, after) in ACCOUNTS.items()})
    assert eventually(lambda: nodes.get(3, f"{ADMIN}/list-users").status == 200)


@fixed_by("unreadable-accounts", passes_unpatched=True, own=True)
def test_replacing_the_failed_drive_ends_the_wait(nodes: Nodes) -> None:
    miss_changes_and_lose_a_node(nodes)
    assert_statuses(nodes, {"detached": {503}})
    empty(nodes.drive(1))
    nodes.start(1)
    for node in nodes.all:
        assert eventually(lambda n=node: nodes.get(n, f"{ADMIN}/list-users").status == 200, 60)
    revoked = ("disabled", "removed", "key-removed", "key-owner", "detached")
    assert_statuses(nodes, {"untouched": {200}, **{account: {403} for account in revoked}})


@fixed_by("unreadable-accounts", fails_on="1.3.0", own=True)
def test_ldap_user_loses_a_policy_that_was_detached_during_a_partition(
    nodes: Nodes, directory: Directory
) -> None:
    use_ldap(nodes, directory)
    for name in ("alice", "bob"):
        attach(nodes, "readwrite", f"uid={name},{PEOPLE}")
    alice, bob = must(log_in(nodes, "alice")), must(log_in(nodes, "bob"))
    until("the token", lambda: lists(nodes, alice) == {200})
    body = sealed(json.dumps({"policies": ["readwrite"], "user": f"uid=alice,{PEOPLE}"}))
    kind = {"Content-Type": "application/octet-stream"}
    with cut_off(nodes, 3):
        must(nodes.request(1, "POST", f"{ADMIN}/idp/ldap/policy/detach", None, kind, body=body))
    nodes.settle()
    assert eventually(lambda: lists(nodes, alice) == {403}, 20), lists(nodes, alice)
    assert lists(nodes, bob) == {200}
