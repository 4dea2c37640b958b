# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Regression tests of our MinIO patches: changes of users, groups, policies and server settings are neither half applied nor lost."""

from __future__ import annotations

import contextlib
import functools
import io
import json
import subprocess
import time
from collections.abc import Iterator

import pytest
from minio.crypto import decrypt, encrypt
from urllib3 import HTTPResponse

from tests.support.drives import missed
from tests.support.endpoint import ROOT_USER
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import must, receive
from tests.support.waiting import SetupError, eventually, until

ADMIN, CONFIG = "/minio/admin/v3", "/.minio.sys/config"
SECRET = "a-secret-key-of-this-test"
ROUNDS = 10


@functools.cache
def sealed(text: str) -> bytes:
    return encrypt(text.encode(), ROOT_USER[1])


def attach(nodes: Nodes, policy: str, name: str, group: bool = False) -> None:
    query = {"userOrGroup": name, "isGroup": json.dumps(group), "policyName": policy}
    must(nodes.request(1, "PUT", f"{ADMIN}/set-user-or-group-policy", query))


def add_user(nodes: Nodes, name: str) -> None:
    body = sealed(json.dumps({"secretKey": SECRET, "status": "enabled"}))
    must(nodes.request(1, "PUT", f"{ADMIN}/add-user", {"accessKey": name}, body=body))
    attach(nodes, "readwrite", name)


def add_member(nodes: Nodes, group: str, user: str) -> None:
    body = json.dumps({"group": group, "members": [user]}).encode()
    must(nodes.request(1, "PUT", f"{ADMIN}/update-group-members", body=body))


def add_access_key(nodes: Nodes, user: str) -> str:
    keys = ["--access-key", f"key-{user}", "--secret-key", SECRET]
    nodes.mc(1, "admin", "user", "svcacct", "add", "s3", user, *keys)
    return f"key-{user}"


def states(nodes: Nodes, user: str) -> set[str]:
    """Query a user on every node. Return the distinct results: "deleted" or "STATUS POLICIES"."""

    def state(node: int) -> str:
        response = must(nodes.get(node, f"{ADMIN}/user-info", accessKey=user), 200, 404)
        info = json.loads(response.body)
        return "deleted" if response.status == 404 else f"{info['status']} {info.get('policyName')}"

    return set(map(state, nodes.all))


@contextlib.contextmanager
def first_write(nodes: Nodes, *paths: str) -> Iterator[None]:
    """After the `with` block, wait until one of `paths` changes or vanishes on node 1's drive."""

    def contents() -> Iterator[bytes | None]:
        for path in paths:
            try:
                yield nodes.file(1, f"{CONFIG}/{path}/xl.meta").read_bytes()
            except FileNotFoundError:
                yield None

    before = list(contents())
    yield
    end = time.monotonic() + 30
    # Poll without sleeping: the caller must interrupt MinIO before its next step, which follows
    # within a millisecond.
    while list(contents()) == before:
        if time.monotonic() > end:
            raise SetupError(f"none of {paths} changed")


@pytest.mark.parametrize(
    ("method", "call", "query", "result"),
    [
        ("DELETE", "remove-user", {}, "deleted"),
        ("PUT", "set-user-status", {"status": "disabled"}, "disabled readwrite"),
    ],
    ids=["delete", "disable"],
)
@fixed_by("commit-survives-disconnect")
def test_change_of_a_user_reaches_all_nodes_although_the_client_disconnects(
    nodes: Nodes, method: str, call: str, query: dict[str, str], result: str
) -> None:
    for user in (f"{call}-{number}" for number in range(ROUNDS)):
        add_user(nodes, user)
        with first_write(
            nodes, f"iam/users/{user}/identity.json", f"iam/policydb/users/{user}.json"
        ):
            connection = nodes.send(1, method, f"{ADMIN}/{call}", {"accessKey": user, **query})
        connection.close()
        assert eventually(lambda u=user: states(nodes, u) == {result}, 10), states(nodes, user)


@pytest.mark.nightly
@fixed_by("commit-survives-disconnect")
def test_stored_server_setting_takes_effect_although_the_client_disconnects(nodes: Nodes) -> None:
    def in_effect(setting: str) -> bool:
        for node in nodes.all:
            body = must(nodes.get(node, f"{ADMIN}/get-config-kv", key="scanner")).body
            response = HTTPResponse(io.BytesIO(body), preload_content=False)
            if setting.encode() not in decrypt(response, ROOT_USER[1]):
                return False
        return True

    for setting in (f"alert_excess_folders={7000 + number}" for number in range(ROUNDS)):
        with first_write(nodes, "config.json"):
            body = sealed(f"scanner {setting}")
            connection = nodes.send(1, "PUT", f"{ADMIN}/set-config-kv", body=body)
        connection.close()
        assert eventually(lambda s=setting: in_effect(s), 10), setting


@fixed_by("disable-before-delete")
def test_crash_during_user_deletion_gives_the_user_no_extra_permissions(
    nodes: Nodes,
) -> None:
    user, secret = "restricted", f"{nodes.bucket()}/secret"
    must(nodes.put(1, secret, b"content"))
    add_user(nodes, user)
    # MinIO removes the user from its groups in alphabetical order, so from "denied" first. The 50
    # groups "other-N" then keep MinIO busy until the test has killed it.
    for group in ["denied", *(f"other-{number}" for number in range(50))]:
        add_member(nodes, group, user)
    deny = {"Effect": "Deny", "Action": "s3:GetObject", "Resource": f"arn:aws:s3:::{secret[1:]}"}
    body = json.dumps({"Version": "2012-10-17", "Statement": [deny]}).encode()
    must(nodes.request(1, "PUT", f"{ADMIN}/add-canned-policy", {"name": "deny"}, body=body))
    attach(nodes, "deny", "denied", group=True)
    credentials = [(name, SECRET) for name in (user, add_access_key(nodes, user))]
    for keys in credentials:
        must(nodes.request(2, "GET", secret, keys=keys), 403)

    with first_write(nodes, "iam/groups/other-0/members.json"):
        connection = nodes.send(1, "DELETE", f"{ADMIN}/remove-user", {"accessKey": user})
    # Restart all nodes, because running nodes serve users from their cache.
    nodes.kill(*nodes.all)
    connection.close()
    nodes.start(*nodes.all)
    for node in nodes.all:
        until(
            "the users",
            lambda n=node: nodes.get(n, f"{ADMIN}/user-info", accessKey=user).status == 200,
        )

    assert [nodes.request(2, "GET", secret, keys=keys).status for keys in credentials] == [403, 403]
    assert states(nodes, user) == {"disabled readwrite"}
    must(nodes.delete(2, f"{ADMIN}/remove-user", accessKey=user))
    assert states(nodes, user) == {"deleted"}


@pytest.mark.nightly
@pytest.mark.parametrize(
    "stuck", ["policydb/users/leaver.json", "service-accounts/key-leaver/identity.json"]
)
@fixed_by("disable-before-delete", own=True)
def test_user_deletion_fails_if_a_policy_attachment_or_access_key_cannot_be_deleted(
    nodes: Nodes, stuck: str
) -> None:
    """Needs root, to make files immutable."""
    add_user(nodes, "leaver")
    add_access_key(nodes, "leaver")
    folders = [nodes.file(node, f"{CONFIG}/iam/{stuck}") for node in nodes.all]
    subprocess.run(["chattr", "+i", *folders], check=True)
    try:
        status = nodes.delete(1, f"{ADMIN}/remove-user", accessKey="leaver").status
    finally:
        subprocess.run(["chattr", "-i", *folders], check=True)
    assert status != 200
    assert states(nodes, "leaver") == {"disabled readwrite"}
    must(nodes.delete(1, f"{ADMIN}/remove-user", accessKey="leaver"))
    assert states(nodes, "leaver") == {"deleted"}
    assert [folder for folder in folders if folder.exists()] == []


def undone_unnoticed(nodes: Nodes, path: str) -> contextlib.AbstractContextManager[None]:
    """Revert the `with` block's IAM changes on the drives, but not in the nodes' caches.

    For example, adding a user in the block simulates that the nodes missed that user's deletion.
    """
    return missed(nodes, f"{CONFIG}/iam/{path}", *nodes.all)


@pytest.mark.parametrize(
    ("call", "query"),
    [
        ("set-user-status", {"status": "enabled"}),
        ("set-user-or-group-policy", {"isGroup": "false", "policyName": "readonly"}),
    ],
    ids=["enable", "attach"],
)
@fixed_by("settings-lock")
def test_node_with_a_stale_cache_rejects_changes_to_a_deleted_user(
    nodes: Nodes, call: str, query: dict[str, str]
) -> None:
    user = f"gone-{call}"
    files = f"users/{user}", f"policydb/users/{user}.json"
    with undone_unnoticed(nodes, files[0]), undone_unnoticed(nodes, files[1]):
        add_user(nodes, user)
    query = {"accessKey": user, "userOrGroup": user, **query}
    assert nodes.request(2, "PUT", f"{ADMIN}/{call}", query).status == 404
    assert [name for name in files if nodes.file(2, f"{CONFIG}/iam/{name}").exists()] == []


@fixed_by("settings-lock")
def test_node_with_a_stale_cache_does_not_restore_a_removed_group_member(nodes: Nodes) -> None:
    for user in ("first", "removed", "last"):
        add_user(nodes, user)
    add_member(nodes, "team", "first")
    with undone_unnoticed(nodes, "groups/team"):
        add_member(nodes, "team", "removed")
    add_member(nodes, "team", "last")
    found = json.loads(must(nodes.get(2, f"{ADMIN}/group", group="team")).body)
    assert sorted(found["members"]) == ["first", "last"]


@fixed_by("settings-lock")
def test_node_with_a_stale_cache_does_not_reattach_a_detached_policy(nodes: Nodes) -> None:
    add_user(nodes, "demoted")
    attach(nodes, "readonly", "demoted")
    with undone_unnoticed(nodes, "policydb/users/demoted.json"):
        attach(nodes, "consoleAdmin", "demoted")
    nodes.mc(2, "admin", "policy", "attach", "s3", "writeonly", "--user", "demoted")
    assert states(nodes, "demoted") == {"enabled readonly,writeonly"}


@pytest.mark.nightly
@fixed_by("settings-lock")
def test_concurrent_write_and_delete_of_a_policy_leave_no_stale_cache(
    nodes: Nodes,
) -> None:
    allow = {"Effect": "Allow", "Action": "s3:GetObject", "Resource": "arn:aws:s3:::unused/*"}
    body = json.dumps({"Version": "2012-10-17", "Statement": [allow]}).encode()
    for name in (f"contested-{number}" for number in range(5 * ROUNDS)):
        must(nodes.request(1, "PUT", f"{ADMIN}/add-canned-policy", {"name": name}, body=body))
        changes = [
            nodes.send(1, "DELETE", f"{ADMIN}/remove-canned-policy", {"name": name}),
            nodes.send(2, "PUT", f"{ADMIN}/add-canned-policy", {"name": name}, body=body),
        ]
        for change in changes:
            must(receive(change))
        stored = nodes.file(1, f"{CONFIG}/iam/policies/{name}/policy.json").exists()
        seen = {nodes.get(n, f"{ADMIN}/info-canned-policy", name=name).status for n in nodes.all}
        assert seen == {200 if stored else 404}
