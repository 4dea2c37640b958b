# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for validating a manifest user's `buckets` option, which grants access as in `buckets: {backups: read-write}`."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import grants
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import (
    desired_state,
    problems_of,
)

APPENDS = {"users": [{"name": "app", "buckets": {"data/app": "append-only"}}]}


@pytest.mark.parametrize(
    ("buckets", "words"),
    [
        (["data"], "as in {backups: read-write"),
        ("data=read-only", "as in {backups: read-write"),
        ({"data": "rw"}, "'data': 'rw' is not an access level: use one of read-only, write-only"),
        ({"data": None}, "None is not an access level"),
        ({"data": ["read-only"]}, "['read-only'] is not an access level"),
        ({"Data": "read-only"}, "'Data': expected BUCKET or BUCKET/PREFIX"),
        ({"*": "read-only"}, "'*': expected BUCKET or BUCKET/PREFIX"),
        ({"s3://data": "read-only"}, "expected BUCKET or BUCKET/PREFIX"),
        ({"data/app*": "read-only"}, "wildcards or variables"),
        ({"data/${aws:username}": "read-only"}, "wildcards or variables"),
        ({"data//app": "read-only"}, "remove the segment"),
        ({"data/../other": "read-only"}, "remove the segment"),
    ],
)
def test_invalid_bucket_permission_of_a_user_is_rejected_with_a_suggested_fix(buckets, words):
    (problem,) = problems_of({"part": {"users": [{"name": "app", "buckets": buckets}]}})
    assert problem.startswith("user app: buckets") and words in problem


@pytest.mark.parametrize("place", ["data/a/b", "data/a/b/", "data/a/b/*"])
def test_prefix_in_a_bucket_permission_may_end_in_a_slash_or_wildcard(place):
    assert grants.parse({place: "read-only"}) == [grants.Grant("data", "a/b/", "read-only")]


@pytest.mark.parametrize(
    ("bucket", "accepted"),
    [
        ({"versioning": "enabled"}, True),
        ({"versioning": True}, True),
        ({"object_lock": True}, True),
        ({}, False),
        ({"name": "other", "versioning": "enabled"}, False),
        ({"versioning": "suspended"}, False),
        ({"versioning": "enabled", "versioning_excluded_prefixes": ["app/"]}, False),
    ],
)
def test_append_only_permission_requires_a_versioned_bucket(bucket, accepted):
    found = problems_of({"users": APPENDS, "buckets": {"buckets": [{"name": "data", **bucket}]}})
    assert len(found) == (not accepted)
    assert all("add {name: data, versioning: enabled}" in problem for problem in found)


def test_append_only_permission_of_a_user_being_removed_needs_no_versioned_bucket():
    assert problems_of({"part": {"users": [{**APPENDS["users"][0], "state": "absent"}]}}) == []


def test_policy_generated_from_bucket_permissions_must_not_replace_a_policy_in_the_manifest():
    policy = {"Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::*"}]}
    manifest = {
        "policies": [
            {"name": "buckets-user-app", "policy": policy},
            {"name": "both", "policy": policy, "buckets": {}},
        ],
        "users": [{"name": "app", "buckets": {}}],
    }
    assert problems_of({"part": manifest}) == [
        "policy both: policy and buckets are mutually exclusive: remove one of them",
        "user app: buckets generates the policy buckets-user-app, which the manifest also "
        "defines: remove it from policies",
    ]


def test_append_only_grants_look_at_each_object_once(monkeypatch):
    looks, keeps_versions = [], grants.keeps_versions
    monkeypatch.setattr(
        grants, "keeps_versions", lambda one: looks.append(1) or keeps_versions(one)
    )
    names = [f"name-{number}" for number in range(20)]
    manifest = {
        "buckets": [{"name": name, "versioning": "enabled"} for name in names],
        "users": [{"name": name, "buckets": {name: "append-only"}} for name in names],
    }
    objects = desired_state(manifest)
    assert len(looks) == len(objects)
