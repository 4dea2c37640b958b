# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A policy is enforced on every node or refused, and no unreadable record widens a permission."""

from __future__ import annotations

import fnmatch
import io
import itertools
import json
import random
import shutil
import zipfile
from typing import Any

import pytest

from tests.server.regression.test_integrity_accounts import (
    ADMIN,
    CONFIG,
    SECRET,
    add_member,
    add_user,
    attach,
)
from tests.support.builds import unpatched
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must
from tests.support.waiting import eventually, until

ARN = "arn:aws:s3:::"
Statement = dict[str, Any]
ONLY_READ = {"Effect": "Deny", "NotAction": ["s3:GetObject"], "Resource": [f"{ARN}*"]}
NO_WRITES = {"Effect": "Deny", "Action": ["s3:PutObject"], "Resource": [f"{ARN}*"]}
METHODS = {"s3:GetObject": "GET", "s3:PutObject": "PUT", "s3:DeleteObject": "DELETE"}
REQUESTS = list(itertools.product(METHODS, ("x/key", "y/key"), ("a", "a b")))
nightly = pytest.mark.nightly


def document(*statements: Statement) -> bytes:
    return json.dumps({"Version": "2012-10-17", "Statement": statements}).encode()


def add_policy(nodes: Nodes, name: str, text: bytes) -> Response:
    return nodes.request(1, "PUT", f"{ADMIN}/add-canned-policy", {"name": name}, body=text)


def writes(nodes: Nodes, user: str) -> set[int]:
    return {nodes.request(n, "PUT", "/probe/key", keys=(user, SECRET)).status for n in nodes.all}


def exported(nodes: Nodes, name: str) -> dict[str, Any]:
    archive = nodes.get(2, f"{ADMIN}/export-iam")
    assert archive.status == 200 and archive.body.startswith(b"PK"), archive
    return json.loads(zipfile.ZipFile(io.BytesIO(archive.body)).read(f"iam-assets/{name}.json"))


def generate(rng: random.Random, bucket: str) -> list[Statement]:
    """Return statements of which some differ only in their condition, and a few are invalid."""
    actions = rng.choices([*METHODS, "s3:*", "s3:Get*", "s3:Mistyped"], [9, 9, 9, 9, 9, 1], k=2)
    base = {
        "Effect": rng.choice(["Allow", "Allow", "Deny"]),
        rng.choice(["Action", "NotAction"]): sorted(set(actions)),
        rng.choice(["Resource", "NotResource"]): [
            f"{ARN}{bucket[1:]}/{rng.choice(['*', 'x/*', 'y/k?y'])}"
        ],
    }
    operator = rng.choice(["StringEquals", "StringNotEquals", "StringLike", "StringNotLike"])
    values = rng.sample([["a b"], ["a", "b"], ["a*"]], rng.randrange(3))
    return [base | {"Condition": {operator: {"aws:UserAgent": each}}} for each in values] or [base]


def for_anonymous(statement: Statement) -> Statement:
    only = {"StringEqualsIgnoreCase": {"aws:principaltype": "Anonymous"}}
    return statement | {"Principal": "*", "Condition": statement.get("Condition", {}) | only}


def allows(statements: list[Statement], action: str, resource: str, agent: str) -> bool:
    """Evaluate a policy by the rules that AWS documents."""

    def like(text: str, patterns: list[str]) -> bool:
        return any(fnmatch.fnmatchcase(text, pattern) for pattern in patterns)

    def applies(one: Statement) -> bool:
        named = [
            like(text, one[key]) if key in one else not like(text, one[f"Not{key}"])
            for key, text in (("Action", action), ("Resource", resource))
        ]
        for operator, condition in one.get("Condition", {}).items():
            (values,) = condition.values()
            found = like(agent, values) if "Like" in operator else agent in values
            named.append(found != ("Not" in operator))
        return all(named)

    return {one["Effect"] for one in statements if applies(one)} == {"Allow"}


@pytest.mark.parametrize("count", [6, pytest.param(60, marks=nightly)])
@fixed_by("strict-policy-keys", fails_on="1.3.0", own=True)
def test_generated_policies_are_refused_or_enforced_on_every_node(nodes: Nodes, count: int) -> None:
    """Each policy is tried as a user's policy, and as a bucket's policy for anonymous clients."""
    rng, accepted = random.Random(count), {}
    for bucket in (nodes.bucket() for _ in range(count)):
        name, statements = bucket[1:], [one for _ in range(3) for one in generate(rng, bucket)]
        public = document(*map(for_anonymous, statements))
        valid = b"Mistyped" not in public
        assert add_policy(nodes, name, document(*statements)).status == (200 if valid else 400), (
            statements
        )
        if valid:
            add_user(nodes, name)
            attach(nodes, name, name)
            accepted[bucket, (name, SECRET)] = statements
        status = nodes.set(1, bucket, "policy", public).status
        assert status in (204, 400), statements
        if status == 204:
            accepted[bucket, None] = statements
    assert len(accepted) > count

    for _start in range(2):
        for (bucket, keys), statements in accepted.items():
            for node, (action, key, agent) in itertools.product(nodes.all, REQUESTS):
                path = f"{bucket}/{key}"
                if action == "s3:GetObject":
                    must(nodes.put(node, path, b""))
                answer = nodes.request(
                    node, METHODS[action], path, None, {"User-Agent": agent}, keys=keys
                )
                expected = (
                    (200, 204) if allows(statements, action, ARN + path[1:], agent) else (403,)
                )
                assert answer.status in expected, (node, keys, action, path, agent, statements)
        assert set(exported(nodes, "policies")) >= {keys[0] for _bucket, keys in accepted if keys}
        if _start == 0:
            nodes.restart()


@nightly
@fixed_by("strict-policy-keys", fails_on="1.3.0", own=True)
def test_not_action_that_another_build_has_stored_takes_effect(nodes: Nodes) -> None:
    ours = nodes.executable
    nodes.restart(unpatched())
    until("the accounts", lambda: nodes.get(1, f"{ADMIN}/list-users").status == 200)
    add_user(nodes, "app")
    must(add_policy(nodes, "only-read", document(ONLY_READ)))
    attach(nodes, "readwrite,only-read", "app")
    must(nodes.put(1, "/probe/key", b"x"))
    nodes.restart(ours)
    assert eventually(lambda: writes(nodes, "app") == {403}, 15)
    assert nodes.request(2, "GET", "/probe/key", keys=("app", SECRET)).status == 200
    assert exported(nodes, "policies")["only-read"]["Statement"] == [ONLY_READ]


@nightly
@fixed_by("strict-policy-keys", fails_on="1.3.0")
def test_allow_with_not_action_grants_no_admin_action(nodes: Nodes) -> None:
    add_user(nodes, "almost")
    must(add_policy(nodes, "almost", document(ONLY_READ | {"Effect": "Allow"})))
    attach(nodes, "almost", "almost")
    assert nodes.request(1, "GET", f"{ADMIN}/list-users", keys=("almost", SECRET)).status == 403
    assert writes(nodes, "almost") == {200}


@nightly
@fixed_by("strict-policy-keys", fails_on="1.3.0")
def test_policy_with_a_repeated_key_is_refused(nodes: Nodes) -> None:
    text = document(NO_WRITES).replace(b'"Resource"', b'"Action": "s3:GetObject", "Resource"')
    assert add_policy(nodes, "twice", text).status == 400


@nightly
@pytest.mark.parametrize(
    "record",
    [
        "policies/no-writes/policy.json",
        "policydb/groups/limited.json",
        "groups/limited/members.json",
        "policydb/users/app.json",
        "users/app/identity.json",
    ],
)
@fixed_by("unreadable-accounts", fails_on="1.3.0", own=True)
def test_unreadable_record_stops_no_other_and_widens_nothing(nodes: Nodes, record: str) -> None:
    def set_up() -> None:
        must(add_policy(nodes, "no-writes", document(NO_WRITES)))
        for user in ("app", "other"):
            add_user(nodes, user)
        add_member(nodes, "limited", "app")
        attach(nodes, "no-writes", "limited", group=True)

    def unreadable() -> list[str]:
        return json.loads(nodes.get(2, f"{ADMIN}/lost-settings").body)["unreadable"]

    set_up()
    must(nodes.put(1, "/probe/damage", b'{"version": '))
    nodes.stop(*nodes.all)
    for node in nodes.all:
        shutil.copy(
            nodes.file(node, "/probe/damage/xl.meta"), nodes.file(node, f"{CONFIG}/iam/{record}")
        )
    nodes.start(*nodes.all)
    assert eventually(lambda: writes(nodes, "app") == {403}, 15)
    assert exported(nodes, "users")["other"]["status"] == "enabled"
    assert nodes.request(2, "GET", "/probe/damage", keys=("other", SECRET)).status == 200
    assert unreadable() == [f"config/iam/{record}"]

    set_up()
    assert (writes(nodes, "app"), writes(nodes, "other"), unreadable()) == ({403}, {200}, [])
    assert nodes.request(2, "GET", "/probe/damage", keys=("app", SECRET)).status == 200


@fixed_by("any-action-keeps-resource", fails_on="2.0.0", count=1, drives=2)
def test_allow_of_every_action_grants_only_its_resources(nodes: Nodes) -> None:
    own, other = nodes.bucket(), nodes.bucket()
    add_user(nodes, "team")
    nodes.mc(1, "admin", "policy", "detach", "s3", "readwrite", "--user=team")

    def granted(**scope: list[str]) -> list[bool]:
        must(add_policy(nodes, "all", document({"Effect": "Allow", "Action": "*", **scope})))
        attach(nodes, "all", "team")
        asked = [("PUT", f"{own}/key"), ("PUT", f"{other}/key"), ("GET", f"{ADMIN}/list-users")]
        return [nodes.request(1, *one, keys=("team", SECRET)).status == 200 for one in asked]

    assert granted(Resource=[f"{ARN}{own[1:]}", f"{ARN}{own[1:]}/*"]) == [True, False, False]
    assert granted(NotResource=[f"{ARN}{other[1:]}/*"])[:2] == [True, False]
    for everything in ({"Resource": [f"{ARN}*"]}, {"Resource": ["*"]}, {}):
        assert granted(**everything) == [True, True, True], everything
