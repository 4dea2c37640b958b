# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for validating and converting raw option values."""

from __future__ import annotations

import datetime
import json

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._engine.validation import understood
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import MANIFEST

SECRET = "a-secret-nobody-may-see"
# A secret key that consists only of digits, which YAML parses as a number if it is not quoted.
DIGITS = 21913025

# Test cases for converting manifest values. Columns: manifest section, a resource's options as the user wrote them, and the converted options.
MEANT = [
    ("buckets", {"versioning": True}, {"versioning": "enabled"}),
    ("buckets", {"versioning": "Suspended"}, {"versioning": "suspended"}),
    ("users", {"policies": "a, b"}, {"policies": ["a", "b"]}),
    (
        "buckets",
        {"versioning_excluded_prefixes": [" a", "b"]},
        {"versioning_excluded_prefixes": [" a", "b"]},
    ),
    ("buckets", {"quota": 5}, {"quota": 5}),
    (
        "buckets",
        {"lifecycle": [{"id": 1, "expire_days": "3"}]},
        {"lifecycle": [{"id": "1", "expire_days": "3"}]},
    ),
    ("buckets", {"policy": '\ufeff{"Statement": []}'}, {"policy": {"Statement": []}}),
    ("buckets", {"tags": "a=b c=d"}, {"tags": {"a": "b", "c": "d"}}),
    ("users", {"policies": 5, "secret_key": SECRET}, {"policies": ["5"], "secret_key": SECRET}),
    ("users", {"status": True}, {"status": True}),
    (
        "ldap",
        {"user_dn_search_base_dn": "ou=people,dc=example; ou=robots,dc=example"},
        {"user_dn_search_base_dn": ["ou=people,dc=example", "ou=robots,dc=example"]},
    ),
    (
        "config",
        {"secrets": {"password": SECRET, "token": ""}},
        {"secrets": {"password": SECRET, "token": ""}},
    ),
    ("tiers", {"account_key": SECRET}, {"account_key": SECRET}),
]


@pytest.mark.parametrize(("key", "written", "meant"), MEANT)
def test_manifest_values_in_alternative_notations_are_converted_to_the_standard_one(
    key, written, meant
):
    found, problems = understood(MANIFEST[key], {"name": "a", **written})
    assert (found, problems) == ({"name": "a", **meant}, [])


# Test cases for invalid manifest values. Columns: manifest section, a resource's options as the user wrote them, and the expected error.
WRONG = [
    ("users", {"state": None}, "user a: state: the value is null"),
    ("users", {"policies": ""}, "policies: the value is an empty string or file"),
    ("users", {"policies": "a,"}, "policies: item 2 is empty"),
    ("buckets", {"versioning_excluded_prefixes": "Smith, John/"}, "one item or several"),
    (
        "buckets",
        {"policy": '```json\n{"a": "b=c"}\n```'},
        "Markdown fence (```) around the JSON: line 1",
    ),
    ("buckets", {"policy": "# why\n{}"}, "JSON has no comments, so remove this one: line 1"),
    ("buckets", {"policy": "{'Id': 'a'}"}, "not valid JSON: Expecting property name"),
    ("buckets", {"policy": '{"Id": NaN}'}, "no such number: line 1 column 8"),
    ("buckets", {"policy": '{"Id": "a",\n "\\u0049d": "b"}'}, "duplicate key Id: line 2 column 2"),
    ("buckets", {"policy": '{"Id": ' * 10_000}, "nested more than 100 levels"),
    ("config", {"secrets": f'{{"a": "{DIGITS}" "b": ""}}'}, "delimiter: line 1 column 18"),
    ("users", {"name": 83}, "user 83: name: the value is a number"),
    ("users", {"name": None}, "user without a name: name: the value is null"),
    ("users", {"name": ["a"]}, "name: expected a single value"),
    ("users", {"secret_key": DIGITS}, "user a: secret_key: the value is a number"),
    (
        "users",
        {"secret_key": True},
        "user a: secret_key: expected a string, but YAML reads an unquoted yes",
    ),
    ("users", {"policies": ["a", None]}, "user a: policies: the value is null"),
    (
        "users",
        {"policies": {"a": "b"}},
        "user a: policies: expected a list of strings, got a dictionary",
    ),
    (
        "config",
        {"secrets": {"password": DIGITS}},
        "config a: secrets: password: the value is a number",
    ),
    ("tiers", {"account_key": DIGITS}, "tier a: account_key: the value is a number"),
    (
        "service_accounts",
        {"access_key": "b", "description": 1.1},
        "service_account b: description: expected a string, but YAML drops trailing zeros",
    ),
    ("buckets", {"quota": ["a"]}, "bucket a: quota: expected a single value"),
    (
        "buckets",
        {"force": datetime.date(2030, 1, 31)},
        "bucket a: force: expected true or false, got a date",
    ),
    ("buckets", {"default_retention": {"days": float("inf")}}, "days: expected an integer"),
    ("buckets", {"tags": ["a"]}, "bucket a: tags: expected a dictionary"),
    ("buckets", {"policy": "nothing"}, "bucket a: policy: expected a dictionary"),
    (
        "buckets",
        {"policy": "{ // why"},
        "bucket a: policy: the string is not valid JSON: JSON has no comments",
    ),
    (
        "buckets",
        {"policy": '{"Id": "\udcfc"}'},
        "bucket a: policy: line 1: the file is not valid UTF-8",
    ),
    (
        "buckets",
        {"notification": [{"id": "\udcfc"}]},
        "id: the value contains characters that are not valid UTF-8",
    ),
    ("buckets", {"lifecycle": {"id": "x"}}, "bucket a: lifecycle: expected a list"),
    ("buckets", {"lifecycle": "[{"}, "bucket a: lifecycle: the string is not valid JSON"),
    (
        "buckets",
        {"lifecycle": ["x"]},
        "bucket a: lifecycle: entry 1: expected a dictionary",
    ),
    (
        "buckets",
        {"lifecycle": [{"id": "x", "expire_days": True}]},
        "lifecycle: entry 1: expire_days: expected an integer",
    ),
    (
        "buckets",
        {"lifecycle": [{"id": None}]},
        "bucket a: lifecycle: entry 1: id: the value is null",
    ),
    (
        "buckets",
        {"replication": [{"id": "x", "target": {"secret_key": DIGITS}}]},
        "entry 1: target: secret_key: the value is a number",
    ),
]


@pytest.mark.parametrize(("key", "written", "words"), WRONG)
def test_error_for_an_invalid_manifest_option_names_the_option_but_no_secret(key, written, words):
    _found, (problem,) = understood(MANIFEST[key], {"name": "a", **written})
    assert words in problem
    assert str(DIGITS) not in problem


FILTER = {"And": {"Prefix": "a/", "Tags": [{"Key": "k", "Value": "v"}], "ObjectSizeGreaterThan": 9}}
# Test cases for lifecycle rules copied from the AWS CLI or mc. Columns: the rule without its ID and Status, and the equivalent module options.
RULES = [
    ({"Expiration": {"Days": 3}, "Filter": {"Prefix": "a/"}}, {"expire_days": 3, "prefix": "a/"}),
    (
        {"Expiration": {"Days": 3}, "Filter": {"Tag": {"Key": "k", "Value": ""}}},
        {"expire_days": 3, "tags": {"k": ""}},
    ),
    (
        {"Expiration": {"Date": "2030-01-31T00:00:00Z"}, "Filter": FILTER},
        {
            "expire_date": "2030-01-31T00:00:00Z",
            "prefix": "a/",
            "tags": {"k": "v"},
            "size_greater_than": 9,
        },
    ),
    (
        {"Expiration": {"ExpiredObjectDeleteMarker": True}, "Prefix": ""},
        {"expire_delete_marker": True},
    ),
    # A lifecycle rule as older versions of mc export it.
    (
        {
            "Expiration": {"Days": 3, "Date": "0001-01-01T00:00:00Z", "DeleteMarker": False},
            "Filter": {"And": {}, "Tag": {}},
        },
        {"expire_days": 3},
    ),
    ({"Expiration": {"DeleteMarker": True}}, {"expire_delete_marker": True}),
    (
        {"Transitions": [{"Days": 0, "StorageClass": "COLD"}]},
        {"transition_days": 0, "transition_tier": "COLD"},
    ),
    (
        {"Transition": {"Days": 5, "StorageClass": "COLD"}},
        {"transition_days": 5, "transition_tier": "COLD"},
    ),
    (
        {"NoncurrentVersionExpiration": {"NoncurrentDays": 3, "NewerNoncurrentVersions": 2}},
        {"noncurrent_expire_days": 3, "noncurrent_expire_newer_versions": 2},
    ),
    (
        {"Expiration": {"Days": 3}, "AbortIncompleteMultipartUpload": {"DaysAfterInitiation": 7}},
        {"expire_days": 3, "abort_incomplete_multipart_days": 1},
    ),
]


@pytest.mark.parametrize(
    "wrap",
    [
        lambda rule: [rule],
        lambda rule: {"Rules": [rule]},
        lambda rule: "\ufeff" + json.dumps({"Rules": [rule]}),
    ],
)
@pytest.mark.parametrize(("rule", "options"), RULES)
def test_lifecycle_rules_in_aws_or_mc_format_are_converted(rule, options, wrap):
    found, problems = understood(
        MANIFEST["buckets"],
        {"name": "a", "lifecycle": wrap({"ID": "x", "Status": "Enabled", **rule})},
    )
    assert (found["lifecycle"], problems) == ([{"id": "x", "enabled": True, **options}], [])


@pytest.mark.parametrize(
    ("rule", "words"),
    [
        ({"Status": "enabled"}, "rule x: Status must be Enabled or Disabled, not 'enabled'"),
        (
            {"Expiration": {"Days": "soon"}},
            "rule x: days, version counts and sizes must be integers",
        ),
        (
            {"Transitions": [{"Days": 1, "StorageClass": "A"}, {"Days": 2, "StorageClass": "B"}]},
            "only one Transition",
        ),
        ({"AllVersionsExpiration": {"Days": 1}}, "does not support AllVersionsExpiration"),
        (
            {"Filter": {"Tag": {"Key": "keep", "Value": False}}},
            "rule x: Filter: Tag: Value: expected a string, but YAML reads an unquoted yes",
        ),
        ({"Filter": {"prefix": "tmp/"}}, "rule x: Filter: unknown key prefix: use Prefix"),
        ({"Filter": "tmp/"}, "Filter: expected a dictionary"),
        ({"Filter": {"And": {"TagFilters": []}}}, "Filter: And: unknown key TagFilters"),
        ({"Filter": {"Prefix": ["a/", "b/"]}}, "only one Prefix"),
        ({"Filter": {"Prefix": []}}, "Filter: Prefix is empty"),
        ({"Filter": {"Prefix": "a/"}, "Prefix": "b/"}, "Prefix twice"),
        ({"Filter": {"ObjectSizeLessThan": 0}}, "ObjectSizeLessThan must be at least 1"),
        ({"Filter": {"Tags": [{"Key": "k", "Value": value} for value in "ab"]}}, "the same Key"),
        ({"Expiration": {"ExpiredObjectDeleteMarker": "yes"}}, "neither true nor false"),
        (
            {"NoncurrentVersionExpiration": {"NoncurrentDays": 1, "NewerNonCurrentVersions": 5}},
            "unknown key NewerNonCurrentVersions",
        ),
    ],
)
def test_invalid_or_unsupported_aws_lifecycle_rule_is_rejected(rule, words):
    _found, (problem,) = understood(
        MANIFEST["buckets"], {"name": "a", "lifecycle": [{"ID": "x", "Status": "Enabled", **rule}]}
    )
    assert words in problem
