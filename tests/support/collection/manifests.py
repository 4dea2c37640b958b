# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate random manifests for fuzz tests, by removing, duplicating, retyping or moving parts of one correct manifest.

A case is reproducible from its seed and number, which a failing test prints.
"""

from __future__ import annotations

import copy
import datetime
import random
import re
from collections.abc import Iterator
from typing import Any

import pytest

STATEMENT = {
    "Sid": "a",
    "Effect": "Allow",
    "Action": ["s3:ListBucket", "s3:ListBucketVersions"],
    "Resource": "arn:aws:s3:::abc",
    "Condition": {"StringLike": {"s3:prefix": ["home/"]}, "Bool": {"aws:SecureTransport": "true"}},
}
POLICY = {"Version": "2012-10-17", "Statement": [STATEMENT]}
SECRET = "a-secret-nobody-may-see"
# The resources of the manifest that the fuzz tests start from. Unlike its server settings, they are really written to a test
# server.
OBJECTS = {
    "buckets": [
        {
            "name": "abc",
            "versioning": "enabled",
            "versioning_excluded_prefixes": ["tmp/"],
            "quota": "1GiB",
        },
        {
            "name": "abd",
            "tags": {"a": "b"},
            "access": "public-read",
            "lifecycle_authoritative": True,
            "lifecycle": [
                {"id": "x", "prefix": "a/", "tags": {"a": "b"}, "expire_days": 3},
                {
                    "ID": "y",
                    "Status": "Enabled",
                    "Filter": {"Prefix": "b/"},
                    "Expiration": {"Date": "2035-01-31"},
                },
            ],
        },
        {
            "name": "abe",
            "object_lock": True,
            "default_retention": {"mode": "governance", "days": 1},
            "policy": {
                "Statement": {
                    **STATEMENT,
                    "Resource": "arn:aws:s3:::abe/*",
                    "Action": "s3:GetObject",
                    "Principal": "*",
                    "Condition": {},
                }
            },
        },
    ],
    "policies": [{"name": "read", "policy": POLICY}],
    "users": [
        {"name": "anna", "secret_key": SECRET, "policies": ["read"]},
        {"name": "otto", "secret_key": SECRET, "status": "disabled"},
    ],
    "groups": [
        {
            "name": "crew",
            "members": ["anna"],
            "policies": ["readonly"],
            "members_authoritative": True,
        }
    ],
    "policy_attachments": [{"entity": "user:anna", "policies": ["readwrite"]}],
    "service_accounts": [
        {
            "access_key": "device",
            "secret_key": SECRET,
            "user": "anna",
            "policy": POLICY,
            "description": "of Anna",
        }
    ],
}
# The server settings of the manifest that the fuzz tests start from. Nothing listens at the addresses in them, so no mutation can
# reach a real service.
SETTINGS = {
    "config": [
        {"name": "api", "settings": {"requests_max": 5}},
        {"name": "audit_webhook:a", "secrets": {"auth_token": SECRET}},
    ],
    "ldap": [
        {
            "server_addr": "127.0.0.1:1",
            "user_dn_search_base_dn": ["dc=example"],
            "lookup_bind_password": SECRET,
        }
    ],
    "openid": [
        {
            "name": "sso",
            "config_url": "http://127.0.0.1:1/login",
            "client_secret": SECRET,
            "scopes": "openid, email",
        }
    ],
    "kms_keys": [{"name": "the-only-key"}],
    "tiers": [
        {"name": "COLD", "type": "s3", "bucket": "cold", "access_key": "a", "secret_key": SECRET}
    ],
    "site_replication": [
        {
            "name": "a",
            "sites": [
                {
                    "name": "b",
                    "endpoint": "http://127.0.0.1:1",
                    "access_key": "a",
                    "secret_key": SECRET,
                }
            ],
        }
    ],
}
VALUES = (
    None,
    True,
    False,
    0,
    5,
    -1,
    1.1,
    float("inf"),
    "",
    "x",
    "a, b",
    "ł",
    "\0",
    "\udcfc",
    "{",
    "x" * 300,
    datetime.date(2030, 1, 31),
    datetime.datetime(2030, 1, 31, tzinfo=datetime.timezone.utc),
    [],
    {},
    [None],
    [[]],
    [{}],
    {"a": None},
    {"a": {"b": 1}},
)
# Matches Python internals that must not leak into an error message.
PYTHON = re.compile(
    r"Traceback|\w+Error\b|NoneType|<class|object has no|not iterable|unhashable|must be str"
)


def places(value: Any) -> list[tuple[Any, Any]]:
    """Return a (list or dict, index or key) pair for every element of a nested value, at any depth."""
    keys = (
        list(value)
        if isinstance(value, dict)
        else range(len(value))
        if isinstance(value, list)
        else ()
    )
    return [found for key in keys for found in [(value, key), *places(value[key])]]


def changed(chance: random.Random, sound: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of the manifest with some parts removed, duplicated, retyped, renamed or moved."""
    manifest = copy.deepcopy(sound)
    for _time in range(chance.choice((1, 1, 2, 3))):
        if not places(manifest):
            break
        container, key = chance.choice(places(manifest))
        other, place = chance.choice(places(manifest))
        kind = chance.choice(("gone", "doubled", "retyped", "retyped", "moved", "renamed"))
        if kind == "gone":
            del container[key]
        elif kind == "retyped":
            container[key] = copy.deepcopy(chance.choice(VALUES))
        elif kind == "doubled" and isinstance(container, list):
            container.append(copy.deepcopy(container[key]))
        elif kind == "renamed" and isinstance(container, dict):
            container[chance.choice(("x", 5, True, None, "Name", "state"))] = container.pop(key)
        else:
            other[place] = copy.deepcopy(container[key])
    return manifest


def cases(count: int, seed: int, *marks: Any) -> Any:
    return pytest.param(count, seed, marks=marks, id=f"{count} cases of seed {seed}")


TODAY = datetime.date.today().toordinal()


def manifests(count: int, seed: int, sound: dict[str, Any]) -> Iterator[tuple[int, dict[str, Any]]]:
    """Yield `count` numbered manifests. The first is unmodified, and the others are randomly mutated."""
    yield 0, copy.deepcopy(sound)
    for number in range(1, count):
        yield number, changed(random.Random(f"{seed} {number}"), sound)
