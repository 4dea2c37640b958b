# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each pair of action and condition key is enforced on the value that the handler uses, or refused in a new policy."""

from __future__ import annotations

import functools
import io
import itertools
import json
import random
import re
import zipfile
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

import pytest
from minio.crypto import encrypt

from tests.server.regression.condition_cases import (
    ABSENT,
    WITHOUT_REQUEST,
    Is,
    Request,
    cases,
    with_decoys,
)
from tests.server.regression.condition_judge import (
    EVERYTHING,
    SINGLE,
    Judge,
    condition,
    judge_beside,
    library,
)
from tests.server.regression.test_integrity_accounts import (
    ADMIN,
    SECRET,
    add_access_key,
    add_member,
    add_user,
    attach,
)
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.integrity import fixed_by
from tests.support.s3 import Response, must

pytestmark = pytest.mark.nightly
POLICIES = list(itertools.product(("IAM", "session", "bucket"), ("Allow", "Deny")))
EXISTING = "s3:ExistingObjectTag"
USER = ("app", SECRET)


def decides(kind: str, effect: str, action: str, request: Request) -> bool:
    """Return whether a statement for this action decides the request even without a condition."""
    if kind == "bucket" and (not action.startswith("s3:") or request.path == "/"):
        return False
    if effect == "Deny":
        # The account of that policy also has s3:ListBucket, which is enough.
        return (kind, action) != ("bucket", "s3:HeadBucket")
    # The action without "Version" grants these. And an anonymous request cannot set a retention.
    return not re.fullmatch(r"s3:(\w+VersionTagging|GetObjectVersion)", action) and not (
        kind == "bucket" and request.method == "PUT" and "retention" in request.query
    )


def is_refused(kind: str, effect: str, action: str, key: str) -> bool:
    if not key.startswith(EXISTING):
        return False
    return action == "s3:ReplicateDelete" or (kind, effect, action) == (
        "bucket",
        "Deny",
        "s3:ReplicateObject",
    )


def with_tag(key: str) -> str:
    return f"{key}/tag" if key.endswith("ObjectTag") else key


def supported(judge: Judge, action: str, keys: list[str]) -> list[str]:
    """Return the action's keys in the library's table. The server's refusal of all keys names the others."""
    statement = {
        "Effect": "Allow",
        "Action": action,
        "Condition": {"Null": dict.fromkeys(map(with_tag, keys), "true")},
    }
    resource = {"Resource": f"{ARN}*"} if action.startswith("s3:") else {}
    saved = add_policy(judge.nodes, "probe", document(statement | resource))
    others = re.search(r"unsupported condition keys '\[(.*?)\]", saved.body.decode())
    return [key for key in keys if not others or with_tag(key) not in others[1].split()]


def expectations(keys: list[str], seen: dict[str, Is]) -> dict[str, Is]:
    """Return a test for each key: its value, or else that it is absent."""
    tests = {key: test for key, test in seen.items() if key.partition("/")[0] in keys}
    present = {key.partition("/")[0] for key in tests}
    if "s3:RequestObjectTag" in present and EXISTING in keys and EXISTING not in present:
        # New tags are not the existing ones.
        tests |= {k.replace("Request", "Existing"): ABSENT for k in tests if "ObjectTag/" in k}
    return tests | {with_tag(key): ABSENT for key in keys if key not in present}


def unseen(applies, tests: dict[str, Is]) -> list[str]:
    """Return the keys whose test does not hold, by bisection."""
    if applies(condition(tests)) is True:
        return []
    if len(tests) == 1:
        return list(tests)
    halves = itertools.batched(tests.items(), (len(tests) + 1) // 2, strict=False)
    return [key for half in halves for key in unseen(applies, dict(half))]


def faults(
    judge: Judge, keys: list[str], chosen, policies, wildcard: bool = False
) -> Iterator[str]:
    """Try each request with all keys of its action at once, and with one seeded key that must not match."""
    rng, failed = random.Random(1), set()
    table = functools.cache(lambda action: supported(judge, action, keys))
    for (kind, effect), (number, (action, request)) in itertools.product(
        policies, enumerate(chosen)
    ):
        if number in failed or not decides(kind, effect, action, request):
            continue
        # Requests with only the keys of all actions take turns with the two effects.
        if len(policies) > 2 and not request.sees and (effect == "Deny") == (number % 2 == 0):
            continue
        named = "s3:*" if wildcard else action
        applies = functools.partial(judge.applies, kind, effect, named, request)
        cell = f"{effect} of {named} in a {kind} policy, {action} by {request.method} {request.spelling}"
        of_caller = judge.of_caller(kind, effect)
        tests = expectations(table(named), of_caller | judge.of_request(kind, effect, request))
        for key in [key for key in tests if is_refused(kind, effect, named, key)]:
            if not isinstance(applies(condition({key: tests.pop(key)})), Response):
                yield f"{cell}: {key} is accepted"
        if request.spelling:  # The plain request has shown that claims arrive.
            tests = {key: test for key, test in tests.items() if not key.startswith("jwt:")}
        own = [key for key in tests if key[3:] in request.sees]
        # A session policy has at most 2048 bytes.
        for part in itertools.batched(
            tests.items(), 30 if kind == "session" else len(tests), strict=False
        ):
            if wrong := unseen(applies, dict(part)):
                failed.add(number)
                yield f"{cell}: wrong value of {', '.join(wrong) if len(wrong) < 9 else 'most keys'}"
        key = rng.choice(own or list(tests))
        if applies(condition({key: tests[key]}, key)) is not False:
            failed.add(number)
            yield f"{cell}: another value of {key} matches"


def report(found) -> None:
    found = list(found)
    assert not found, f"{len(found)} faults:\n" + "\n".join(found)


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_each_pair_of_the_library_is_enforced_or_refused(nodes):
    actions, keys = library()
    with judge_beside(nodes, keys) as judge:
        chosen = cases(judge.nodes, judge.bucket)
        covered = {action for action, _ in chosen} | set(" ".join(WITHOUT_REQUEST.values()).split())
        if covered != set(actions):
            pytest.fail(f"the cases and the library differ in {sorted(covered ^ set(actions))}")
        report(faults(judge, keys, [case for case in chosen if not case[1].spelling], POLICIES))


@pytest.mark.parametrize("policy", [("IAM", "Allow"), ("bucket", "Deny")], ids="-".join)
@fixed_by("conditions-see-used-values", fails_on="2.0.0", gate=True, **SINGLE)
def test_each_spelling_of_a_value_is_enforced(nodes, policy):
    _actions, keys = library()
    with judge_beside(nodes, keys) as judge:
        chosen = [
            (action, request)
            for action, request in cases(judge.nodes, judge.bucket)
            if request.spelling
            # A version ID that is not canonical may be rejected instead.
            and not (
                request.spelling.startswith("version '")
                and judge.send(judge.accounts["everything"], request).status == 400
            )
        ]
        report(faults(judge, keys, chosen, [policy]))


@fixed_by("conditions-see-used-values", fails_on="2.0.0", gate=True, **SINGLE)
def test_what_a_handler_ignores_meets_no_condition(nodes):
    _actions, keys = library()
    with judge_beside(nodes, keys) as judge:
        chosen = [
            (action, with_decoys(request))
            for action, request in cases(judge.nodes, judge.bucket)
            # With s3:*, the same statement would decide a request's other permissions.
            if action.startswith("s3:") and not request.spelling and action != "s3:ReplicateObject"
        ]
        report(faults(judge, keys, chosen, [("IAM", "Allow")], wildcard=True))


def operators() -> Iterator[tuple[str, str, object, str | None, bool]]:
    """Yield an operator, a key, the policy's value, the tags of an upload, and whether the condition holds."""
    tag, now = "s3:RequestObjectTag/a", datetime.now(UTC)
    for sent in ("ab", "AB", "b", None):
        tags = sent and f"a={sent}"
        for name, written, holds in (
            ("Equals", "ab", sent == "ab"),
            ("EqualsIgnoreCase", "aB", sent in ("ab", "AB")),
            ("Like", "a?*", sent == "ab"),
        ):
            yield f"String{name}", tag, [written, "other"], tags, holds
            yield f"StringNot{name}", tag, [written, "other"], tags, not holds
        yield "BinaryEquals", tag, "YWI=", tags, sent == "ab"
        yield "Null", tag, "True", tags, sent is None
    for names, name in itertools.product(("", "a", "ab", "ac", "c"), ("Equals", "Like")):
        tags, known = "&".join(f"{key}=1" for key in names), [key in "ab" for key in names]
        yield f"ForAllValues:String{name}", "s3:RequestObjectTagKeys", ["a", "b"], tags, all(known)
        yield f"ForAnyValue:String{name}", "s3:RequestObjectTagKeys", ["a", "b"], tags, any(known)
    orders = {
        "Equals": {0},
        "LessThan": {-1},
        "LessThanEquals": {-1, 0},
        "GreaterThan": {1},
        "GreaterThanEquals": {0, 1},
    }
    for name, signs in orders.items():
        for sent, sign in (("4", -1), ("5", 0), ("5.5", 1), ("9" * 30, 1), (None, None)):
            yield f"Numeric{name}", tag, 5, sent and f"a={sent}", sign in signs
        for key, sign in itertools.product(("aws:CurrentTime", "aws:EpochTime"), (-1, 1)):
            then = now - timedelta(hours=sign)
            yield f"Date{name}", key, then.isoformat(timespec="seconds"), None, sign in signs
            yield f"Numeric{name}", key, int(then.timestamp()), None, sign in signs
    for sent in ("4", "6", None):
        yield "NumericGreaterThanIfExists", tag, 5, sent and f"a={sent}", sent != "4"
    yield "NumericNotEquals", "aws:EpochTime", 5, None, True
    yield "DateNotEquals", "aws:CurrentTime", "2000-01-01T00:00:00Z", None, True
    for written in (False, "false", "False", "FALSE", "0", True, "True"):
        yield "Bool", "aws:SecureTransport", written, None, written not in (True, "True")
    for written, holds in (
        ("127.0.0.1", True),
        ("127.0.0.2", False),
        ("::ffff:127.0.0.1", True),
        ("::2", False),
    ):
        yield "IpAddress", "aws:SourceIp", written, None, holds
        yield "NotIpAddress", "aws:SourceIp", written, None, not holds


def bind(nodes, *statements) -> None:
    must(add_policy(nodes, "tested", document(*statements)))


def account(nodes) -> str:
    """Create the user of the policy `tested`, and return a bucket."""
    add_user(nodes, "app")
    bind(nodes, *EVERYTHING)
    attach(nodes, "tested", "app")
    return nodes.bucket()


def statement(effect, action, **when):
    resource = {"Resource": f"{ARN}*"} if action.startswith("s3:") else {}
    return {"Effect": effect, "Action": action, **resource} | ({"Condition": when} if when else {})


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_each_operator_compares_as_its_name_says(nodes):
    bucket, found = account(nodes), []
    for (operator, key, written, tags, holds), effect in itertools.product(
        operators(), ("Allow", "Deny")
    ):
        others = [statement("Allow", "s3:PutObjectTagging")] if effect == "Allow" else EVERYTHING
        bind(nodes, *others, statement(effect, "s3:PutObject", **{operator: {key: written}}))
        headers = {"x-amz-tagging": tags} if tags else {}
        status = nodes.request(1, "PUT", f"{bucket}/key", None, headers, keys=USER).status
        if status != (200 if holds == (effect == "Allow") else 403):
            found.append(f"{effect} {operator} {key} {written!r} with tags {tags}: {status}")
    report(found)


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_claim_is_a_literal_and_replaces_nothing_of_the_request(nodes):
    _actions, keys = library()
    with judge_beside(nodes, keys) as judge:
        bucket, found = judge.bucket, []

        def expect(status, caller, request, what):
            if (got := judge.send(caller, request).status) != status:
                found.append(f"{what}: {got} for {request.path} {request.query}")

        # The provider's and the client's names cannot be chosen.
        chosen = [claim for claim in judge.claims if claim not in ("iss", "aud")]
        names = ("ann", "*", "a??")
        callers = {name: judge.session("tested", dict.fromkeys(chosen, name)) for name in names}
        for claim in chosen:
            home = f"${{jwt:{claim}}}/*"
            writes = statement("Allow", "s3:PutObject") | {"Resource": f"{ARN}{bucket[1:]}/{home}"}
            bind(
                judge.nodes,
                writes,
                statement("Allow", "s3:ListBucket", StringLike={"s3:prefix": home}),
            )
            for (name, caller), folder in itertools.product(callers.items(), ("ann", "*")):
                status, what = 200 if name == folder else 403, f"{claim} is {name}"
                expect(status, caller, Request("PUT", f"{bucket}/{folder}/key"), what)
                expect(status, caller, Request("GET", bucket, {"prefix": f"{folder}/"}), what)

        for key, claim, status in (
            ("s3:prefix", "a", 403),
            ("s3:versionid", "a", 403),
            ("aws:principaltype", "a", 403),
            ("jwt:aud", ["app", "a"], 200),
            ("jwt:scope", ["b", "a"], 200),
        ):
            bind(judge.nodes, statement("Allow", "s3:*", StringEquals={key: "a"}))
            caller = judge.session("tested", {key.partition(":")[2]: claim})
            expect(status, caller, Request("GET", bucket), f"a claim for {key}")
        report(found)


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_login_is_judged_by_the_lifetime_that_it_gets(nodes):
    with judge_beside(nodes, []) as judge:
        for operator, limit, form, status in (
            ("NumericGreaterThan", 900, {"DurationSeconds": "900"}, 200),
            ("NumericGreaterThan", 900, {"DurationSeconds": "901"}, 403),
            # Without the parameter, the session lasts as long as the token: a minute.
            ("NumericGreaterThan", 900, {}, 200),
            ("NumericGreaterThan", 5, {}, 403),
        ):
            when = {operator: {"sts:DurationSeconds": limit}}
            bind(
                judge.nodes, *EVERYTHING, statement("Deny", "sts:AssumeRoleWithWebIdentity", **when)
            )
            assert judge.log_in("tested", **form).status == status, (limit, form)


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_access_key_is_judged_by_the_lifetime_that_it_gets(nodes):
    account(nodes)
    key = {"accessKey": add_access_key(nodes, "app")}
    short = {"NumericGreaterThan": {"svc:DurationSeconds": 3600}}
    bind(
        nodes,
        *EVERYTHING,
        *(
            statement("Deny", f"admin:{verb}ServiceAccount", **short)
            for verb in ("Create", "Update")
        ),
    )

    def allowed(method, path, query, field, expiry):
        body = encrypt(json.dumps({field: expiry} if expiry else {}).encode(), SECRET)
        return (
            must(
                nodes.request(1, method, f"{ADMIN}/{path}", query, body=body, keys=USER),
                200,
                204,
                403,
            ).status
            != 403
        )

    soon, late = (
        (datetime.now(UTC) + timedelta(minutes=minutes)).isoformat() for minutes in (50, 70)
    )
    expiries = (soon, late, "1970-01-01T00:00:00Z", None)
    created = [allowed("PUT", "add-service-account", None, "expiration", each) for each in expiries]
    updated = [
        allowed("POST", "update-service-account", key, "newExpiration", each) for each in expiries
    ]
    assert (created, updated) == ([True, False, False, False], [True, False, False, True])


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_groups_of_a_user_are_aws_groups_only(nodes):
    bucket = account(nodes)
    add_member(nodes, "team", "app")
    for keys in (USER, (add_access_key(nodes, "app"), SECRET)):
        for key, group, status in (
            ("aws", "team", 403),
            ("aws", "other", 200),
            ("jwt", "team", 200),
            ("ldap", "team", 200),
        ):
            bind(
                nodes, *EVERYTHING, statement("Deny", "s3:*", StringEquals={f"{key}:groups": group})
            )
            assert nodes.request(1, "GET", bucket, keys=keys).status == status, (key, group)


@fixed_by("conditions-see-used-values", fails_on="2.0.0", **SINGLE)
def test_bucket_is_shown_to_who_may_list_its_top_level(nodes):
    bucket = account(nodes)
    bind(nodes, statement("Allow", "s3:ListBucket", StringEquals={"s3:prefix": ["", "home/"]}))
    assert bucket[1:] in nodes.request(1, "GET", "/", keys=USER).all("Name")


def unenforceable() -> Iterator[dict[str, object]]:
    tag = {f"{EXISTING}/a": "b"}
    yield statement(
        "Allow", "sts:AssumeRoleWithWebIdentity", NumericLessThan={"sts:DurationSeconds": 900}
    )
    yield statement("Deny", "s3:ReplicateDelete", StringEquals=tag)
    yield statement("Deny", "s3:ReplicateTags", StringEquals=tag)
    yield statement("Deny", "s3:GetObjectVersionForReplication", StringEquals=tag)
    for key in (EXISTING, "s3:RequestObjectTag", "aws:UserAgent/a"):
        yield statement("Deny", "s3:PutObjectTagging", StringEquals={key: "b"})
    number = {"s3:max-keys": 5}
    yield statement("Deny", "s3:ListBucket", **{"ForAllValues:NumericLessThan": number})
    yield statement(
        "Deny", "s3:ListBucket", NumericLessThan=number, **{"ForAnyValue:NumericLessThan": number}
    )
    unknown = "${aws:PrincipalTag/team}"
    yield statement("Deny", "s3:GetObject") | {"Resource": f"{ARN}a/{unknown}/*"}
    yield {"Effect": "Allow", "Action": "s3:GetObject", "NotResource": f"{ARN}a/{unknown}/*"}
    yield statement("Deny", "s3:ListBucket", StringLike={"s3:prefix": unknown})
    yield statement("Allow", "s3:ListBucket", StringNotLike={"s3:prefix": unknown})
    yield statement("Deny", "s3:ListBucket", Null={"s3:prefix": "true"}) | {
        "condition": {"Null": {"s3:delimiter": "true"}}
    }


@fixed_by("conditions-see-used-values", fails_on="2.0.0", gate=True, **SINGLE)
def test_unenforceable_condition_is_refused_in_a_new_policy_and_kept_in_a_backup(nodes):
    bucket = account(nodes)
    report(
        f"accepted: {one}"
        for one in unenforceable()
        if add_policy(nodes, "new", document(one)).status != 400
    )
    # An unknown variable that grants nothing is harmless.
    bind(
        nodes,
        statement("Allow", "s3:ListBucket", StringLike={"s3:prefix": "${aws:PrincipalTag/team}"}),
    )

    stored = document(
        *(one for one in unenforceable() if one["Action"] != "s3:ListBucket"),
        statement("Allow", "s3:PutObject"),
    )
    with zipfile.ZipFile(backup := io.BytesIO(), "w") as archive:
        archive.writestr("iam-assets/policies.json", b'{"tested": %s}' % stored)
    must(nodes.request(1, "PUT", f"{ADMIN}/import-iam", body=backup.getvalue()))
    nodes.restart()
    assert nodes.request(1, "PUT", f"{bucket}/key", keys=USER).status == 200
