# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A revocation stays: on linked sites, after an outage, and against a late message."""

from __future__ import annotations

import datetime
import json
import time

import pytest

from tests.server.regression.test_integrity_accounts import (
    ADMIN,
    SECRET,
    add_access_key,
    add_member,
    add_user,
    attach,
)
from tests.server.regression.test_integrity_settings import cut_off
from tests.server.regression.test_permissions import lists, log_in, use_ldap
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.builds import released, updates_from
from tests.support.integrity import fixed_by
from tests.support.ldap import PEOPLE, Directory
from tests.support.nodes import Nodes
from tests.support.replicas import link_sites, other_site
from tests.support.s3 import must
from tests.support.waiting import eventually, until

pytestmark = pytest.mark.nightly
NEW = "the-secret-after-the-rotation"
LISTING = {"Effect": "Allow", "Action": "s3:ListBucket", "Resource": f"{ARN}probe"}
ELSEWHERE = LISTING | {"Resource": f"{ARN}elsewhere"}
# An access key, its secret key, and perhaps a session token.
Login = tuple[str, ...]


def admin(site: Nodes, *commands: str) -> None:
    for command in commands:
        site.mc(1, "admin", *command.split())


def token(site: Nodes, user: str) -> Login:
    issued = (
        site.endpoint(1)
        .boto3(user, SECRET, service="sts")
        .assume_role(RoleArn="arn:minio:iam:::role/unused", RoleSessionName="test")["Credentials"]
    )
    return issued["AccessKeyId"], issued["SecretAccessKey"], issued["SessionToken"]


def revoke_tokens(site: Nodes, user: str, provider: str = "builtin") -> None:
    query = {"user": user, "fullRevoke": "true"}
    must(site.request(1, "POST", f"{ADMIN}/revoke-tokens/{provider}", query))


def logins(names: str, secret: str = SECRET) -> dict[str, Login]:
    return {f"{name}:{secret}": (name, secret) for name in names.split()}


def wrong(sites: list[Nodes], allowed: dict[str, Login], revoked: dict[str, Login]) -> list[str]:
    """Return the logins for which a running node gives the wrong response to a listing."""

    def status(site: Nodes, node: int, login: Login) -> int:
        headers = {"X-Amz-Security-Token": login[2]} if login[2:] else {}
        return site.request(node, "GET", "/probe", None, headers, keys=login[:2]).status

    return [
        f"{name} on site {number}, node {node}: {found}"
        for expected, group in ((200, allowed), (403, revoked))
        for name, login in group.items()
        for number, site in enumerate(sites)
        for node in site.processes
        if (found := status(site, node, login)) != expected
    ]


def assert_settles(
    sites: list[Nodes], allowed: dict[str, Login], revoked: dict[str, Login]
) -> None:
    eventually(lambda: not wrong(sites, allowed, revoked) or time.sleep(2), 100)
    assert wrong(sites, allowed, revoked) == []


def add_grantee(site: Nodes, name: str, policy: str = "", group: str = "") -> None:
    add_user(site, name)
    attach(site, policy, name)
    if group:
        add_member(site, group, name)
        attach(site, "readwrite", group, group=True)


def grant(site: Nodes) -> dict[str, Login]:
    """Give access in each way that `revoke` takes back."""
    users = "leaver reborn detached disabled rotated"
    owners = "removed off rekeyed narrowed"
    for name in f"{users} {owners} bearer".split():
        add_user(site, name)
    keys = " ".join(add_access_key(site, name) for name in f"{owners} leaver reborn".split())
    for name in ("dropped", "shrunk", "remade"):
        must(add_policy(site, name, document(LISTING)))
        add_grantee(site, f"with-{name}", policy=name)
    groups = ("left", "dissolved", "paused", "stripped")
    for name in groups:
        add_grantee(site, f"in-{name}", group=name)
    add_member(site, "left", "reborn")
    members = " ".join(f"in-{name}" for name in groups)
    tokens = {f"token of {name}": token(site, name) for name in ("bearer", "reborn", "detached")}
    return logins(f"{users} {keys} {members} with-dropped with-shrunk with-remade") | tokens


def revoke(site: Nodes) -> dict[str, Login]:
    """Return the logins that are new."""
    narrow = site.directory / "narrow.json"
    narrow.write_bytes(document(ELSEWHERE))
    admin(
        site,
        "user rm s3 leaver",
        "user rm s3 reborn",
        f"user add s3 reborn {NEW}",
        "policy attach s3 readwrite --user reborn",
        "policy detach s3 readwrite --user detached",
        "user disable s3 disabled",
        f"user add s3 rotated {NEW}",
        "user svcacct rm s3 key-removed",
        "user svcacct disable s3 key-off",
        f"user svcacct edit s3 key-rekeyed --secret-key={NEW}",
        f"user svcacct edit s3 key-narrowed --policy={narrow}",
        "policy detach s3 dropped --user with-dropped",
        "policy rm s3 dropped",
        "policy detach s3 remade --user with-remade",
        "policy rm s3 remade",
        "group rm s3 left in-left",
        "group rm s3 dissolved in-dissolved",
        "group rm s3 dissolved",
        "group disable s3 paused",
        "policy detach s3 readwrite --group stripped",
    )
    must(add_policy(site, "shrunk", document(ELSEWHERE)))
    must(add_policy(site, "remade", document(LISTING)))
    add_grantee(site, "with-new", policy="remade")
    revoke_tokens(site, "bearer")
    later = {"later token": token(site, "bearer")}
    return logins("reborn rotated key-rekeyed", NEW) | logins("bearer with-new") | later


@fixed_by("revocations-stay", fails_on="1.5.0", own=True)
def test_revocations_reach_all_nodes_of_a_linked_site_at_once(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        granted = grant(site)
        assert wrong([nodes, site], granted, {}) == []
        assert wrong([nodes, site], revoke(site), granted) == []


@fixed_by("revocations-stay", fails_on="1.5.0", own=True)
def test_site_that_missed_revocations_applies_them_despite_its_later_changes(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        revoked = grant(nodes)
        add_grantee(nodes, "plain")
        until("the accounts", lambda: not wrong([nodes, site], revoked, {}))
        nodes.kill(*nodes.all)
        allowed = revoke(site)
        site.kill(1)
        nodes.start(*nodes.all)
        admin(
            nodes,
            f"user add s3 leaver {NEW}",
            f"user add s3 disabled {NEW}",
            f"user svcacct add s3 reborn --access-key=backdoor --secret-key={SECRET}",
            "user svcacct edit s3 key-narrowed --description=later",
            "user svcacct edit s3 key-removed --description=later",
            "policy attach s3 diagnostics --user detached",
            "policy attach s3 remade --user plain",
            "group add s3 dissolved plain",
        )
        add_grantee(nodes, "joiner", group="left")
        revoked |= logins("leaver disabled", NEW) | logins("backdoor plain")
        revoked["token from the outage"] = token(nodes, "reborn")
        site.start(1)
        assert_settles([nodes, site], allowed | logins("joiner"), revoked)
        for side in (nodes, site):
            assert b"dropped" not in must(side.get(1, f"{ADMIN}/list-canned-policies")).body
            assert b"dissolved" not in must(side.get(1, f"{ADMIN}/groups")).body
            assert b"reborn" not in must(side.get(1, f"{ADMIN}/group", group="left")).body
        ledger = (site.file(1, ".minio.sys/config/iam/site-changes.json") / "xl.meta").read_bytes()
        assert b"leaver" in ledger and SECRET.encode() not in ledger and NEW.encode() not in ledger


def late_messages(bearer: Login) -> list[dict]:
    """Return upstream's messages for some of the access that `grant` gives."""
    user = {"secretKey": SECRET, "status": "enabled"}
    key = {"secretKey": SECRET, "status": "on"}
    session = dict(zip(("accessKey", "secretKey", "sessionToken"), bearer, strict=True))
    changes = [
        {"crSvcAccCreate": key | {"accessKey": "key-removed", "parent": "removed"}},
        {"crSvcAccCreate": key | {"accessKey": "key-reborn", "parent": "reborn"}},
        {"crSvcAccUpdate": key | {"accessKey": "key-off"}},
    ]
    return [
        *(
            {"type": "iam-user", "iamUser": {"accessKey": name, "userReq": user}}
            for name in ("leaver", "reborn", "disabled", "rotated")
        ),
        {"type": "iam-user", "iamUser": {"accessKey": "reborn", "isDeleteReq": True}},
        *({"type": "service-account", "serviceAccountChange": change} for change in changes),
        {"type": "policy", "name": "dropped", "policy": json.loads(document(LISTING))},
        *(
            {
                "type": "policy-mapping",
                "policyMapping": {"userOrGroup": name, "policy": "readwrite"},
            }
            for name in ("leaver", "detached")
        ),
        *(
            {
                "type": "group-info",
                "groupInfo": {"updateReq": {"group": name, "members": [f"in-{name}"]}},
            }
            for name in ("left", "dissolved")
        ),
        {"type": "sts-account", "stsCredential": session | {"parentUser": "bearer"}},
    ]


@fixed_by("revocations-stay", fails_on="1.5.0", count=1, drives=2)
def test_late_message_undoes_no_revocation(nodes: Nodes) -> None:
    with other_site(nodes) as site:
        link_sites(nodes, site)
        revoked = grant(nodes)
        sent = {"updatedAt": datetime.datetime.now(datetime.timezone.utc).isoformat()}
        allowed = revoke(nodes)
        for item in late_messages(revoked["token of bearer"]):
            body = json.dumps(item | sent).encode()
            must(nodes.request(1, "PUT", f"{ADMIN}/site-replication/peer/iam-item", body=body))
        # The heal of an older site has a new time, but the old members.
        group = {"group": "left", "members": ["in-left"], "groupStatus": "enabled"}
        now = {"updatedAt": datetime.datetime.now(datetime.timezone.utc).isoformat()}
        heal = json.dumps({"type": "group-info", "groupInfo": {"updateReq": group}} | now).encode()
        must(nodes.request(1, "PUT", f"{ADMIN}/site-replication/peer/iam-item", body=heal))
        assert wrong([nodes], allowed, revoked) == []
        assert b"dropped" not in must(nodes.get(1, f"{ADMIN}/list-canned-policies")).body
        assert b"dissolved" not in must(nodes.get(1, f"{ADMIN}/groups")).body
        # Only the account that links the sites may ask for the accounts.
        route = f"{ADMIN}/site-replication/peer/accounts"
        assert nodes.request(1, "PUT", route, body=b'{"digests": {}}').status == 403


@updates_from("1.5.0")
@fixed_by("revocations-stay", passes_unpatched=True, count=1, drives=2)
def test_site_of_the_previous_release_brings_nothing_back_and_catches_up_with_its_update(
    nodes: Nodes,
) -> None:
    with other_site(nodes) as site:
        site.restart(released("1.5.0"))
        link_sites(nodes, site)
        revoked = grant(site)
        add_user(nodes, "from-new")
        assert wrong([nodes, site], revoked | logins("from-new"), {}) == []
        site.kill(1)
        allowed = revoke(nodes)
        add_user(nodes, "missed")
        site.start(1)
        until("the heal", lambda: not wrong([site], logins("missed"), {}), 180)
        time.sleep(35)  # One heal of the other site.
        assert wrong([nodes], allowed, revoked) == []
        site.restart(nodes.executable)
        assert_settles([nodes, site], allowed, revoked)
        site.stop(1)
        nodes.restart(released("1.5.0"))
        # That build drops the tokens that it loads before it knows the linked sites' signing key.
        del allowed["later token"]
        assert_settles([nodes], allowed, revoked)


@fixed_by("revocations-stay", fails_on="1.5.0", count=1, drives=2)
def test_detachment_from_an_ldap_user_survives_an_outage(
    nodes: Nodes, directory: Directory
) -> None:
    use_ldap(nodes, directory)
    with other_site(nodes) as site:
        link_sites(nodes, site)
        for name in ("alice", "bob"):
            attach(nodes, "readwrite", f"uid={name},{PEOPLE}")
        alice, bob = must(log_in(nodes, "alice")), must(log_in(nodes, "bob"))
        until("the tokens", lambda: lists(site, alice) == lists(site, bob) == {200})
        site.kill(1)
        attach(nodes, "", f"uid=alice,{PEOPLE}")
        site.start(1)
        assert eventually(lambda: lists(site, alice) == lists(nodes, alice) == {403}, 70)
        assert lists(site, bob) == {200}


@fixed_by("revocations-stay", fails_on="1.5.0")
def test_new_user_does_not_revive_the_tokens_of_its_predecessor(nodes: Nodes) -> None:
    add_user(nodes, "twice")
    old = {"old token": token(nodes, "twice")}
    admin(nodes, "user rm s3 twice")
    add_user(nodes, "twice")
    assert wrong([nodes], {"new token": token(nodes, "twice")}, old) == []


@fixed_by("revocations-stay", fails_on="1.5.0", own=True)
def test_node_that_was_cut_off_drops_revoked_tokens(nodes: Nodes) -> None:
    add_user(nodes, "bearer")
    revoked = {"token": token(nodes, "bearer")}
    until("the token", lambda: not wrong([nodes], revoked, {}))
    with cut_off(nodes, 3):
        revoke_tokens(nodes, "bearer")
    nodes.settle()
    assert_settles([nodes], logins("bearer"), revoked)


@fixed_by("builtin-policy-returns", fails_on="1.5.0")
def test_removal_of_an_overwritten_builtin_policy_restores_it_on_all_nodes(nodes: Nodes) -> None:
    def definitions() -> list[set[str]]:
        found = (nodes.get(n, f"{ADMIN}/info-canned-policy", name="readonly") for n in nodes.all)
        return [
            set(json.loads(one.body).get("Statement", [{}])[0].get("Action", ())) for one in found
        ]

    builtin = definitions()
    must(add_policy(nodes, "readonly", document(LISTING)))
    must(nodes.delete(1, f"{ADMIN}/remove-canned-policy", name="readonly"))
    assert definitions() == builtin and "s3:GetObject" in builtin[0]
    assert nodes.delete(1, f"{ADMIN}/remove-canned-policy", name="readonly").status != 200
