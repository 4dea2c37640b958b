# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that input is rejected if the server would reject it or silently drop it."""

from __future__ import annotations

import datetime

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import NotPossible
from ansible_collections.oracle1.minio.plugins.module_utils._engine import canonical
from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket import (
    lifecycle,
    rules,
)


def statement(**fields):
    return {
        "Effect": "Allow",
        "Action": ["s3:GetObject"],
        "Resource": ["arn:aws:s3:::b/*"],
        **fields,
    }


# Test cases for validating policies. Columns: policy document, whether it is a bucket policy, and the expected error (None if valid).
POLICIES = [
    ({"Statement": [statement()]}, False, None),
    ({"Statement": statement()}, False, None),
    ({}, False, None),
    (None, True, None),
    ({"Statement": [statement(Principal="*")], "Id": "x", "Version": "2012-10-17"}, True, None),
    ({"Statement": [statement(Principal={"AWS": ["*"]})]}, True, None),
    (
        {"Statement": [statement()], "Statment": [], "A": 1},
        False,
        "the policy has unknown keys: A, Statment",
    ),
    ({"Version": "2012-10-17"}, False, "the policy has no Statement"),
    ({"Statement": []}, False, "the policy has no Statement"),
    ({"Statement": ["x"]}, False, "Statement of a policy must be a dictionary"),
    ({"Statement": [statement(NotAction="s3:*")]}, False, "NotAction is not supported"),
    ({"Statement": [statement(Principal="*")]}, False, "an IAM policy must not have a Principal"),
    (
        {"Statement": [statement(), statement(Resourc="x")]},
        False,
        "would silently drop: Resourc",
    ),
    (
        {"Statement": [statement(Effect="allow")]},
        False,
        "Effect must be Allow or Deny, not 'allow'",
    ),
    ({"Statement": [{"Action": "s3:*"}]}, False, "Effect must be Allow or Deny, not None"),
    ({"Statement": [{"Effect": "Deny"}]}, False, "needs an Action"),
    ({"Statement": [statement(Action=[])]}, False, "needs an Action"),
    ({"Statement": [statement()]}, True, "needs a Principal"),
    ({"Statement": [statement(Principal={"AWS": []})]}, True, "needs a Principal"),
    ({"Statement": [statement(Principal={"Federated": "x"})]}, True, "only the key AWS: remove"),
    ({"Statement": [statement()], "Version": datetime.date(2012, 10, 17)}, False, None),
    ({"Statement": [statement()], "Version": "31.01.2024"}, False, "Version must be 2012-10-17"),
    (
        {"Statement": [statement(Sid=["a", "b"])]},
        False,
        "statement 1: Sid: expected a string, got a list",
    ),
    ({"Statement": [statement()], "Id": ["a", "b"]}, False, "ID: expected a string, got a list"),
    ({"Statement": 5}, False, "statement 1: each Statement of a policy must be a dictionary"),
    ({"Statement": [statement(), "x"]}, False, "statement 2: each Statement"),
    ({"Statement": [statement(Resource=["a", None])]}, False, "Resource: the value is null"),
    (
        {"Statement": [statement(Action={"a": 1})]},
        False,
        "Action: expected a string, got a list or a dictionary",
    ),
    *(
        ({"Statement": [statement(Condition=condition)]}, False, f"statement 1: Condition: {why}")
        for condition, why in (
            (["x"], "expected a dictionary of operators"),
            (
                {"StringEquals": None, "s3:prefix": "home/"},
                "StringEquals: an operator in the policy's Condition has no keys: indent the condition keys",
            ),
            (
                {"StringEquals": {}},
                "StringEquals: an operator in the policy's Condition has no keys: indent the condition keys",
            ),
            ({"StringEquals": {"s3:prefix": []}}, "StringEquals: s3:prefix: expected a value"),
            (
                {"StringEquals": {"s3:prefix": True}},
                "StringEquals: s3:prefix: expected a string, but YAML reads an unquoted yes",
            ),
            ({"StringEquals": {"s3:prefix": [None]}}, "StringEquals: s3:prefix: the value is null"),
            (
                {"Bool": {"aws:SecureTransport": "yes"}},
                "Bool: aws:SecureTransport: 'yes' is neither",
            ),
            (
                {"NumericEquals": {"s3:max-keys": 1.5}},
                "NumericEquals: s3:max-keys: 1.5 is not an integer",
            ),
            (
                {"NumericEquals": {"s3:max-keys": [1, 2]}},
                "NumericEquals: s3:max-keys: expected only one",
            ),
            ({"DateEquals": {"aws:CurrentTime": "soon"}}, "DateEquals: aws:CurrentTime: 'soon' is"),
            (
                {"DateEquals": {"aws:CurrentTime": [""]}},
                "DateEquals: aws:CurrentTime: the value is empty",
            ),
        )
    ),
]


def check(call, why):
    """Run call() and expect an error that contains `why`, or success if `why` is None."""
    if why is None:
        return call()
    with pytest.raises(NotPossible) as refused:
        call()
    assert why in str(refused.value)
    return None


@pytest.mark.parametrize(("document", "principals", "why"), POLICIES)
def test_only_invalid_policy_documents_are_rejected_each_with_a_reason(document, principals, why):
    result = check(lambda: canonical.wanted_policy(document, principals), why)
    assert result == (canonical.policy(document, principals) if why is None else None)


@pytest.mark.parametrize(
    ("tags", "why"),
    [
        ({"a b+c=._:/@-": "d e"}, None),
        ({"a": None, "b": "", "c": 5, "d": datetime.date(2030, 1, 31)}, None),
        ({"a": True}, "tag a: expected a string, but YAML reads an unquoted yes"),
        ({"a": 1.1}, "tag a: expected a string, but YAML drops trailing zeros"),
        (
            {"a": datetime.datetime(2030, 1, 31)},
            "tag a: expected a string, but YAML reformats an unquoted timestamp",
        ),
        ({"a": ["b"]}, "tag a: expected a string, got a list"),
        (None, None),
        ({"a" * 128: "b" * 256}, None),
        ({"": "x"}, "tag ''"),
        ({"a" * 129: "x"}, "tag 'aaa"),
        ({"a": "b" * 257}, "tag 'a'"),
        ({"ä": "x"}, "tag 'ä'"),
        ({"a": "x;y"}, "tag 'a'"),
    ],
)
def test_only_invalid_bucket_tags_are_rejected_each_with_a_reason(tags, why):
    check(lambda: canonical.tags(tags), why)


@pytest.mark.parametrize(
    ("written", "moment"),
    [
        ("", ""),
        ("  ", ""),
        ("2030-01-31", "2030-01-31T00:00:00Z"),
        ("31.1.2030", None),
        (5, None),
        ("9999-12-31T23:59:59-05:00", None),
    ],
)
def test_timestamp_must_be_iso_8601_or_empty(written, moment):
    assert (
        check(lambda: canonical.moment(written), "is not a time" if moment is None else None)
        == moment
    )


@pytest.mark.parametrize(
    ("value", "names"), [(None, []), ([], []), (["b", "a", "b", 5], ["5", "a", "b"])]
)
def test_option_that_lists_names_is_sorted_and_deduplicated(value, names):
    assert canonical.names(value) == names


def test_invalid_source_ip_in_a_policy_is_rejected():
    written = {
        "Statement": [
            statement(Condition={"IpAddress": {"aws:SourceIp": ["nowhere", "192.0.2.1"]}})
        ]
    }
    with pytest.raises(NotPossible, match="aws:SourceIp: 'nowhere' is not a network"):
        canonical.wanted_policy(written, False)


# Test cases for validating lifecycle rules. Columns: the rule, and the expected error (None if valid).
RULES = [
    ({"expire_days": 1}, None),
    ({"transition_tier": "COLD"}, None),
    ({"noncurrent_transition_tier": "COLD", "noncurrent_transition_days": 0}, None),
    ({"transition_tier": "COLD", "transition_date": "2030-01-31"}, None),
    ({"delete_marker_expire_days": 1}, None),
    ({}, "has no action"),
    ({"expire_delete_marker": False}, "has no action"),
    ({"prefix": "x", "tags": {}}, "has no action"),
    ({"id": "", "expire_days": 1}, "the id is empty"),
    ({"id": "x" * 256, "expire_days": 1}, "a rule id must have at most 255 bytes"),
    ({"id": "é" * 128, "expire_days": 1}, "a rule id must have at most 255 bytes"),
    ({"id": "é" * 127, "expire_days": 1}, None),
    (
        {"abort_incomplete_multipart_days": 1},
        "Set MINIO_API_STALE_UPLOADS_EXPIRY",
    ),
    *[
        ({"expire_delete_marker": True, name: 0}, f"{name} must be at least 1")
        for name in (
            "size_greater_than",
            "size_less_than",
            "expire_days",
            "delete_marker_expire_days",
            "noncurrent_expire_days",
            "noncurrent_expire_newer_versions",
        )
    ],
    (
        {"expire_days": 1, "expire_date": "2030-01-31"},
        "expire_days and expire_date are mutually exclusive",
    ),
    ({"expire_delete_marker": True, "expire_days": 1}, "expire_delete_marker cannot be combined"),
    (
        {"expire_delete_marker": True, "expire_date": "2030-01-31"},
        "expire_delete_marker cannot be combined",
    ),
    (
        {"expire_all_versions": True, "noncurrent_expire_days": 1},
        "expire_all_versions needs expire_days",
    ),
    (
        {"delete_marker_expire_days": 1, "tags": {"a": "b"}},
        "delete_marker_expire_days cannot be combined with tags",
    ),
    *[
        ({f"{kind}_tier": "COLD", f"{kind}_days": -1}, f"{kind}_days must be at least 0")
        for kind in ("transition", "noncurrent_transition")
    ],
    (
        {"expire_days": 1, "transition_days": 1},
        "transition_days and transition_date need transition_tier",
    ),
    (
        {"expire_days": 1, "transition_date": "2030-01-31"},
        "transition_days and transition_date need transition_tier",
    ),
    ({"expire_days": 1, "noncurrent_transition_days": 1}, "need noncurrent_transition_tier"),
    (
        {"transition_tier": "COLD", "transition_days": 1, "transition_date": "2030-01-31"},
        "transition_days and transition_date are mutually exclusive",
    ),
    ({"expire_date": "1969-12-31"}, "'1969-12-31' is before 1970"),
    ({"expire_date": "1970-01-01"}, None),
    ({"expire_date": "2030-01-31T01:00:00Z"}, "is not midnight UTC"),
    ({"expire_date": "9999-12-31T19:00:00-05:00"}, "is not a date"),
    ({"expire_date": "soon"}, "'soon' is not a date"),
    ({"expire_days": 1, "prefix": "a\x00"}, "control characters"),
    ({"id": "a\x1b", "expire_days": 1}, "control characters"),
    ({"expire_days": 1, "tags": {"a\x00": "b"}}, "control characters"),
    ({"expire_days": 1, "tags": {"a": "\ufffe"}}, "control characters"),
    ({"expire_days": 1, "tags": {"": "b"}}, "a tag key must have 1 to 128"),
    ({"expire_days": 1, "tags": {"a" * 129: "b"}}, "a tag key must have 1 to 128"),
    ({"expire_days": 1, "tags": {"a": "b" * 257}}, "a tag value must have at most 256"),
    ({"expire_days": 1, "tags": {"a": "", "b": 5}}, None),
    ({"expire_days": 1, "tags": {"a": None}}, "lifecycle rule 'r': tag a: the value is null"),
    ({"expire_days": 1, "tags": {"a": False}}, "put the value in quotes"),
]


@pytest.mark.parametrize(("rule", "why"), RULES)
def test_only_invalid_lifecycle_rules_are_rejected_each_with_a_reason(rule, why):
    result = check(lambda: lifecycle.canonical({"id": "r", **rule}), why)
    assert why is not None or lifecycle.decode(lifecycle.encode([result])) == [result]


# Test cases for a bucket's list of rules, some with `state: absent`. Columns: the rules, the expected (rules to keep, IDs to remove), and the expected error
# (None if valid).
DESIRED = [
    ([], ([], []), None),
    ([{"id": "a"}, {"id": "b"}], ([{"id": "a"}, {"id": "b"}], []), None),
    ([{"id": "a"}, {"id": "b", "state": "absent"}], ([{"id": "a"}], ["b"]), None),
    ([{"id": ""}, {"id": ""}], ([{"id": ""}, {"id": ""}], []), None),
    ([{"id": "a"}, {"id": "a", "state": "absent"}], None, "two rules have the id a"),
    ([{"id": "", "state": "absent"}], None, "state: absent needs the id of the rule"),
]


@pytest.mark.parametrize(("entries", "result", "why"), DESIRED)
def test_bucket_rules_are_split_by_state_into_rules_to_keep_and_to_remove(entries, result, why):
    desired = check(lambda: rules.desired(entries, lambda entry: {"id": entry["id"]}), why)
    assert result is None or (desired.rules, desired.removed) == result


@pytest.mark.parametrize(
    ("observed", "authoritative", "left"),
    [
        (None, False, ["a"]),
        ([{"id": "x"}, {"id": "b"}], False, ["a", "x"]),
        ([{"id": "x"}, {"id": "b"}], True, ["a"]),
    ],
)
def test_bucket_rules_not_in_the_task_are_removed_if_the_task_manages_all_rules(
    observed, authoritative, left
):
    merged = rules.merging("all_rules")(
        observed, rules.DesiredRules([{"id": "a"}], ["b"]), {"all_rules": authoritative}
    )
    assert [rule["id"] for rule in merged] == left


def test_existing_bucket_rule_without_an_id_is_matched_by_its_content():
    there = [{"id": "", "days": 1}, {"id": "", "days": 2}]
    assert rules.merge(there, [{"id": "a", "days": 1}], [], False) == there
    assert rules.merge(there, [{"id": "a", "days": 3}], [], False) == [
        *there,
        {"id": "a", "days": 3},
    ]
