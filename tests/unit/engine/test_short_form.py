# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The short form of permissions, as preflight validates it."""

from __future__ import annotations

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import grants
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import problems_of

APPENDS = {"users": [{"name": "app", "buckets": {"data/app": "append-only"}}]}


@pytest.mark.parametrize(
    ("buckets", "words"),
    [
        (["data"], "write it as {backups: read-write"),
        ("data=read-only", "write it as {backups: read-write"),
        ({"data": "rw"}, "'data': 'rw' is not an access level: use one of read-only, write-only"),
        ({"data": None}, "None is not an access level"),
        ({"data": ["read-only"]}, "['read-only'] is not an access level"),
        ({"Data": "read-only"}, "'Data': write BUCKET or BUCKET/PREFIX"),
        ({"*": "read-only"}, "'*': write BUCKET or BUCKET/PREFIX"),
        ({"s3://data": "read-only"}, "write BUCKET or BUCKET/PREFIX"),
        ({"data/app*": "read-only"}, "no wildcards or variables"),
        ({"data/${aws:username}": "read-only"}, "no wildcards or variables"),
        ({"data//app": "read-only"}, "remove it from the prefix"),
        ({"data/../other": "read-only"}, "remove it from the prefix"),
    ],
)
def test_invalid_grant_is_rejected_with_its_fix(buckets, words):
    (problem,) = problems_of({"part": {"users": [{"name": "app", "buckets": buckets}]}})
    assert problem.startswith("user app: buckets") and words in problem


@pytest.mark.parametrize("place", ["data/a/b", "data/a/b/", "data/a/b/*"])
def test_prefix_is_a_folder_however_it_ends(place):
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
def test_append_only_needs_a_bucket_that_keeps_versions(bucket, accepted):
    found = problems_of({"users": APPENDS, "buckets": {"buckets": [{"name": "data", **bucket}]}})
    assert len(found) == (not accepted)
    assert all("add {name: data, versioning: enabled}" in problem for problem in found)


def test_removed_user_needs_no_bucket():
    assert problems_of({"part": {"users": [{**APPENDS["users"][0], "state": "absent"}]}}) == []


def test_short_form_never_replaces_a_written_policy():
    policy = {"Statement": [{"Effect": "Allow", "Action": "s3:*", "Resource": "arn:aws:s3:::*"}]}
    manifest = {
        "policies": [
            {"name": "buckets-user-app", "policy": policy},
            {"name": "both", "policy": policy, "buckets": {}},
        ],
        "users": [{"name": "app", "buckets": {}}],
    }
    assert problems_of({"part": manifest}) == [
        "policy both: it has both policy and buckets: remove one of them",
        "user app: buckets makes the policy buckets-user-app, which the manifest also has: "
        "remove it from policies",
    ]
