# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people write, and what is taken for it."""

from __future__ import annotations

import datetime
import json

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._engine.validation import understood
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import MANIFEST

SECRET = "a-secret-nobody-may-see"
# A number, and a secret that it could have been.
DIGITS = 21913025

# A key of the manifest, options beside the name, and what the same options become.
MEANT = [
    ("buckets", {"versioning": True}, {"versioning": "enabled"}),
    ("buckets", {"versioning": "Suspended", "quota": None}, {"versioning": "suspended"}),
    (
        "buckets",
        {"versioning_excluded_prefixes": "tmp/, cache/,"},
        {"versioning_excluded_prefixes": ["tmp/", "cache/"]},
    ),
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
    ("users", {"policies": "", "secret_key": None}, {"policies": []}),
    ("users", {"status": True}, {"status": True}),
    (
        "ldap",
        {"user_dn_search_base_dn": "ou=people,dc=example; ou=robots,dc=example"},
        {"user_dn_search_base_dn": ["ou=people,dc=example", "ou=robots,dc=example"]},
    ),
    ("users", {"state": None, "policies_authoritative": None}, {}),
    (
        "config",
        {"secrets": {"password": SECRET, "token": None}},
        {"secrets": {"password": SECRET, "token": None}},
    ),
    ("tiers", {"account_key": SECRET}, {"account_key": SECRET}),
]


@pytest.mark.parametrize(("key", "written", "meant"), MEANT)
def test_what_is_meant(key, written, meant):
    found, problems = understood(MANIFEST[key], {"name": "a", **written})
    assert (found, problems) == ({"name": "a", **meant}, [])


# The same, and what is wrong.
WRONG = [
    ("users", {"name": 83}, "user 83: name: it is a number"),
    ("users", {"name": None}, "user without a name: name: it is empty"),
    ("users", {"name": ["a"]}, "name: it should be one value, and no list or dictionary"),
    ("users", {"secret_key": DIGITS}, "user a: secret_key: it is a number, and nobody can see"),
    ("users", {"secret_key": True}, "user a: secret_key: an unquoted yes, no"),
    ("users", {"policies": ["a", None]}, "user a: policies: it is empty"),
    (
        "users",
        {"policies": {"a": "b"}},
        "user a: policies: it is a dictionary, and should be a list",
    ),
    ("config", {"secrets": {"password": DIGITS}}, "config a: secrets: password: it is a number"),
    ("tiers", {"account_key": DIGITS}, "tier a: account_key: it is a number"),
    (
        "service_accounts",
        {"access_key": "b", "description": 1.1},
        "service_account b: description: an unquoted number",
    ),
    ("buckets", {"quota": ["a"]}, "bucket a: quota: it should be one value"),
    ("buckets", {"force": datetime.date(2030, 1, 31)}, "bucket a: force: it is a date, and should"),
    ("buckets", {"default_retention": {"days": float("inf")}}, "days: it should be a whole number"),
    ("buckets", {"tags": ["a"]}, "bucket a: tags: it should be a dictionary"),
    ("buckets", {"policy": "nothing"}, "bucket a: policy: it should be a dictionary"),
    (
        "buckets",
        {"policy": "{ // why"},
        "bucket a: policy: it is text, and no JSON: Expecting prop",
    ),
    ("buckets", {"policy": '{"Id": "\udcfc"}'}, "bucket a: policy: line 1: this is not in UTF-8"),
    ("buckets", {"notification": [{"id": "\udcfc"}]}, "id: it has letters that are not in UTF-8"),
    ("buckets", {"lifecycle": {"id": "x"}}, "bucket a: lifecycle: it should be a list: begin each"),
    ("buckets", {"lifecycle": "[{"}, "bucket a: lifecycle: it is text, and no JSON"),
    (
        "buckets",
        {"lifecycle": ["x"]},
        "bucket a: lifecycle: entry 1: it should be a dictionary",
    ),
    (
        "buckets",
        {"lifecycle": [{"id": "x", "expire_days": True}]},
        "lifecycle: entry 1: expire_days: it should be a whole number",
    ),
    ("buckets", {"lifecycle": [{"id": None}]}, "bucket a: lifecycle: entry 1: id: it is empty"),
    (
        "buckets",
        {"replication": [{"id": "x", "target": {"secret_key": DIGITS}}]},
        "entry 1: target: secret_key: it is a number",
    ),
]


@pytest.mark.parametrize(("key", "written", "words"), WRONG)
def test_what_is_wrong_is_told_with_its_place_and_no_secret(key, written, words):
    _found, (problem,) = understood(MANIFEST[key], {"name": "a", **written})
    assert words in problem
    assert str(DIGITS) not in problem


FILTER = {"And": {"Prefix": "a/", "Tags": [{"Key": "k", "Value": "v"}], "ObjectSizeGreaterThan": 9}}
# A rule as other tools write it, beside its ID and Status, and in the words of the options.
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
    # As older versions of mc export them.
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
def test_lifecycle_rules_of_other_tools(rule, options, wrap):
    found, problems = understood(
        MANIFEST["buckets"],
        {"name": "a", "lifecycle": wrap({"ID": "x", "Status": "Enabled", **rule})},
    )
    assert (found["lifecycle"], problems) == ([{"id": "x", "enabled": True, **options}], [])


@pytest.mark.parametrize(
    ("rule", "words"),
    [
        ({"Status": "enabled"}, "rule x: Status is Enabled or Disabled, not 'enabled'"),
        (
            {"Expiration": {"Days": "soon"}},
            "rule x: a number of days, versions or bytes is no whole number",
        ),
        (
            {"Transitions": [{"Days": 1, "StorageClass": "A"}, {"Days": 2, "StorageClass": "B"}]},
            "this server takes only one Transition here",
        ),
        ({"AllVersionsExpiration": {"Days": 1}}, "this server has no such action"),
        (
            {"Filter": {"Tag": {"Key": "keep", "Value": False}}},
            "rule x: Filter: Tag: Value: an unquoted yes, no",
        ),
        ({"Filter": {"prefix": "tmp/"}}, "rule x: Filter: unknown key prefix: use Prefix"),
        ({"Filter": "tmp/"}, "Filter: it should be a dictionary"),
        ({"Filter": {"And": {"TagFilters": []}}}, "Filter: And: unknown key TagFilters"),
        ({"Filter": {"Prefix": ["a/", "b/"]}}, "only one Prefix"),
        ({"Filter": {"Prefix": []}}, "Prefix: it is a list"),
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
def test_lifecycle_rules_of_other_tools_that_this_server_does_not_have(rule, words):
    _found, (problem,) = understood(
        MANIFEST["buckets"], {"name": "a", "lifecycle": [{"ID": "x", "Status": "Enabled", **rule}]}
    )
    assert words in problem
