# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For each of MinIO's size limits, both the modules and the server accept the largest valid value and reject the next one."""

from __future__ import annotations

import json

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._api.limits import Limit

SECRET = "a-secret-within-limits"


def policy(size, **more):
    """Return a policy whose compact JSON has `size` bytes. It contains two-byte letters, to catch code that counts characters instead."""

    def written(filling):
        statement = {
            "Effect": "Allow",
            "Action": ["s3:GetObject"],
            "Resource": [f"arn:aws:s3:::limits/{'я' * 100}{filling}/*"],
            **more,
        }
        return {"Version": "2012-10-17", "Statement": [statement]}

    least = len(json.dumps(written(""), ensure_ascii=False, separators=(",", ":")).encode())
    return written("x" * (size - least))


# The Deny statements that the modules add to any policy with s3:*, to block exploits. They count towards MinIO's limit on policy
# size.
GUARD = (
    ',{"Effect":"Deny","Action":["s3:*"],"Resource":["arn:aws:s3:::*/..","arn:aws:s3:::*/../*"]}'
    ',{"Effect":"Deny","Action":["s3:ReplicateObject"],"Resource":["arn:aws:s3:::*"]}'
)


def guarded(size):
    return {"policy": policy(size - len(GUARD), Action=["s3:*"])}


def tags(number):
    return {f"tag{n}": "x" for n in range(number)}


# The limits to test. Each has the module, a function that builds its options for a size, and the
# maximum or (min, max).
LIMITS = {
    "a policy": ("policy", lambda size: {"policy": policy(size), "guard": False}, 20480),
    "a policy and its guard": ("policy", guarded, 20480),
    "a bucket's policy": (
        "bucket",
        lambda size: {"name": "limits", "policy": policy(size, Principal={"AWS": ["*"]})},
        20480,
    ),
    "a user's name": (
        "user",
        lambda size: {"name": "u" * size, "user_secret_key": SECRET},
        (3, 255),
    ),
    "a group's name": ("group", lambda size: {"name": "g" * size, "policies": ["readonly"]}, 250),
    "a policy's name": ("policy", lambda size: {"name": "p" * size, "policy": policy(500)}, 255),
    "a user's secret": ("user", lambda size: {"user_secret_key": "s" * size}, (8, None)),
    "an account's key": (
        "service_account",
        lambda size: {"account_access_key": "k" * size},
        (3, 20),
    ),
    "an account's secret": (
        "service_account",
        lambda size: {"account_secret_key": "s" * size},
        (8, 40),
    ),
    "an account's name": ("service_account", lambda size: {"name": "n" * size}, 32),
    "an account's description": (
        "service_account",
        lambda size: {"description": "я" * (size // 2) + "x" * (size % 2)},
        256,
    ),
    "an account's policy": (
        "service_account",
        lambda size: {"policy": policy(size), "guard": False},
        4096,
    ),
    "an account's policy and its guard": ("service_account", guarded, 4096),
    "tags": ("bucket", lambda size: {"tags": tags(size)}, 50),
    "a tag's key": ("bucket", lambda size: {"tags": {"k" * size: "x"}}, 128),
    "a tag's value": ("bucket", lambda size: {"tags": {"k": "v" * size}}, 256),
    "the id of a lifecycle rule": (
        "bucket",
        lambda size: {
            "lifecycle": [{"id": "я" * (size // 2) + "x" * (size % 2), "expire_days": 1}]
        },
        255,
    ),
    "the tag of a lifecycle rule": (
        "bucket",
        lambda size: {"lifecycle": [{"id": "x", "expire_days": 1, "tags": {"я" * size: "x"}}]},
        128,
    ),
    "lifecycle rules": (
        "bucket",
        lambda size: {"lifecycle": [{"id": str(n), "expire_days": 1} for n in range(size)]},
        1000,
    ),
    "excluded prefixes": (
        "bucket",
        lambda size: {
            "versioning": "enabled",
            "versioning_excluded_prefixes": [f"{n}/" for n in range(size)],
        },
        10,
    ),
    "days of retention": (
        "bucket",
        lambda size: {
            "object_lock": True,
            "default_retention": {"mode": "governance", "days": size},
        },
        (1, 36500),
    ),
    "years of retention": (
        "bucket",
        lambda size: {
            "object_lock": True,
            "default_retention": {"mode": "governance", "years": size},
        },
        (1, 100),
    ),
}
CASES = [
    (name, size, size + step)
    for name, (_module, _desired, most) in LIMITS.items()
    for size, step in zip(most if isinstance(most, tuple) else (None, most), (-1, 1))
    if size is not None
]


@pytest.mark.parametrize(("name", "fits", "refused"), CASES)
def test_modules_enforce_the_same_size_limits_as_the_minio_server(
    run, server, monkeypatch, name, fits, refused
):
    module, desired, _most = LIMITS[name]

    def params(size):
        new = {"name": server.new(), **({"user_secret_key": SECRET} if module == "user" else {})}
        if module == "service_account":
            new = {"account_access_key": server.new("key"), "account_secret_key": SECRET}
        return {**new, **desired(size)}

    for check in (True, False):
        assert run(module, params(fits), check=check).get("changed") is True
        told = run(module, params(refused), check=check)
        assert told["failed"] and f", not {refused}" in told["msg"], told
    monkeypatch.setattr(Limit, "problem", lambda limit, measured: None)
    assert ", HTTP 4" in run(module, params(refused))["msg"], (
        "the server accepts the value, so the module's limit is too strict"
    )
