# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With policies_authoritative: false, an entry leaves what others have granted, also with LDAP."""

from __future__ import annotations

import pytest
from botocore.exceptions import ClientError

from tests.modules.test_secrets import OLD
from tests.support.collection.modules import execute
from tests.support.server import running

PLACES = ("finance/a", "finance/b", "sales")
SHARED = {"policies_authoritative": False}


@pytest.fixture(
    scope="module", params=["built-in", pytest.param("ldap", marks=pytest.mark.nightly)]
)
def server(request, tmp_path_factory):
    with running(tmp_path_factory.mktemp("shared")) as started:
        if request.param == "ldap":
            execute(
                "ldap", started.connection | request.getfixturevalue("directory").settings, False
            )
            started.restart()
        started.mc("mb", "s3/finance", "s3/sales")
        yield started


def writable(server, name):
    def writes(place):
        bucket, _slash, key = f"{place}/key".partition("/")
        try:
            return server.boto3(name, OLD).put_object(Bucket=bucket, Key=key, Body=b"")
        except ClientError:
            return False

    return list(filter(writes, PLACES))


@pytest.fixture
def grant(converge, server):
    name = server.new("user")

    def apply(*defined, **entry):
        manifest = {"policies": defined, "users": [{"name": name, "secret_key": OLD, **entry}]}
        apply.result = converge("apply", {"manifest": manifest, "unlisted": "report"})
        return writable(server, name)

    return apply


@pytest.mark.parametrize("first", [{}, SHARED])
def test_each_team_changes_only_the_places_that_it_names(grant, first):
    assert grant(buckets={"finance/a": "read-write"}, **first) == ["finance/a"]
    assert grant(buckets={"finance/b": "write-only", "sales": "read-write"}, **SHARED) == [*PLACES]
    assert "buckets: finance/a: read-write" in [one["access"] for one in grant.result["unlisted"]]
    assert grant(buckets={"finance/a": "read-only"}, **SHARED) == ["finance/b", "sales"]
    assert grant() == grant(buckets={}, **SHARED) == ["finance/b", "sales"]
    assert grant(buckets={"sales": "read-write"}) == ["sales"]


@pytest.mark.parametrize("first", [{}, SHARED])
def test_each_team_changes_only_the_policies_that_it_names(grant, server, first):
    ours, theirs = server.new("policy"), server.new("policy")
    wide = {"name": ours, "buckets": {"finance": "read-write"}}
    assert grant(wide, policies=[ours], **first) == ["finance/a", "finance/b"]
    sales = {"name": theirs, "buckets": {"sales": "read-write"}}
    assert grant(sales, policies=[theirs], **SHARED) == grant() == [*PLACES]
    narrow = {"name": ours, "buckets": {"finance/b": "read-write"}}
    assert grant(narrow, policies=[ours], **SHARED) == ["finance/b", "sales"]
    assert grant(policies=[]) == []


def test_new_user_without_a_list_has_no_rights(grant):
    assert grant() == grant(**SHARED) == []
