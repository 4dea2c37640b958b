# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate a setting, save its dialog as the page does, and expect no difference. test_console_dialogs.py has further dialogs.

Each case is a generator. It makes the setting, yields a function that reads it without the console, and then saves the dialog.
"""

from __future__ import annotations

import json
import random
from datetime import datetime, timedelta, timezone

import pytest

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_console_dialogs import dialogs, unordered
from tests.server.regression.test_policies import ARN, document
from tests.support.nodes import Nodes
from tests.support.s3 import must

pytestmark = pytest.mark.nightly


def versioning(nodes, call, rng):
    bucket, status = nodes.bucket(), rng.choice(["", "Suspended", "Enabled", "Enabled"])
    prefixes = rng.sample(["a/", "b*/", "c,d/"], rng.randrange(3)) * (status == "Enabled")
    inner = "".join(
        f"<ExcludedPrefixes><Prefix>{one}</Prefix></ExcludedPrefixes>" for one in prefixes
    )
    if status:
        must(
            nodes.set(
                1,
                bucket,
                "versioning",
                f"<VersioningConfiguration><Status>{status}</Status>{inner}</VersioningConfiguration>".encode(),
            )
        )
    yield lambda: [nodes.get(1, bucket, versioning="").all(name) for name in ("Status", "Prefix")]
    shown = call("GET", f"buckets{bucket}/versioning").json()
    split = [
        part for one in shown.get("excludedPrefixes") or () for part in one["prefix"].split(",")
    ]
    yield call(
        "PUT",
        f"buckets{bucket}/versioning",
        {"enabled": shown.get("status") == "Enabled", "excludePrefixes": split},
    )


def anonymous_rule(nodes, call, rng):
    bucket = nodes.bucket()
    actions = rng.sample(["s3:GetObject", "s3:PutObject", "s3:DeleteObject"], rng.randint(1, 3))
    rule = {
        "Effect": "Allow",
        "Principal": "*",
        "Action": actions,
        "Resource": ARN + bucket[1:] + rng.choice(["/*", "/a/*"]),
    }
    must(nodes.set(1, bucket, "policy", document(rule)))
    yield lambda: sorted(nodes.get(1, bucket, policy="").body.split(b'"'))
    (shown,) = call("GET", f"bucket{bucket}/access-rules").json()["accessRules"]
    yield call("PUT", f"bucket{bucket}/access-rules", shown)


def bucket_retention(nodes, call, rng):
    bucket = nodes.bucket(locked=True)
    rule = {
        "Mode": rng.choice(["GOVERNANCE", "COMPLIANCE"]),
        rng.choice(["Days", "Years"]): rng.randint(1, 99),
    }
    nodes.s3().put_object_lock_configuration(
        Bucket=bucket[1:],
        ObjectLockConfiguration={
            "ObjectLockEnabled": "Enabled",
            "Rule": {"DefaultRetention": rule},
        },
    )
    yield lambda: nodes.s3().get_object_lock_configuration(Bucket=bucket[1:])[
        "ObjectLockConfiguration"
    ]
    yield call(
        "PUT", f"buckets{bucket}/retention", call("GET", f"buckets{bucket}/retention").json()
    )


def object_locks_and_tags(nodes, call, rng):
    bucket, until = (
        nodes.bucket(locked=True),
        datetime.now(timezone.utc) + timedelta(rng.uniform(1, 99)),
    )
    locks = {
        "mode": rng.choice(["GOVERNANCE", "COMPLIANCE"]),
        "legal_hold": rng.choice(["ON", "OFF"]),
        "retain_until_date": f"{until:%FT%TZ}",
    }
    headers = {f"x_amz_object_lock_{name}": value for name, value in locks.items()}
    must(
        nodes.put(
            1, f"{bucket}/key", b"x", x_amz_tagging=rng.choice(["a=b%20c", "a=x%3Dy"]), **headers
        )
    )
    yield lambda: [
        nodes.request(1, "GET", f"{bucket}/key", {name: ""}).body
        for name in ("retention", "legal-hold", "tagging")
    ]
    (shown,) = call("GET", f"buckets{bucket}/objects?prefix=key&with_versions=true").json()[
        "objects"
    ]
    for name, form in {
        "retention": {
            "mode": shown["retention_mode"].lower(),
            "expires": f"{shown['retention_until_date'][:10]}T23:59:59Z",
        },
        "legalhold": {"status": "enabled" if shown["legal_hold_status"] == "ON" else "disabled"},
        "tags": {"tags": shown["tags"]},
    }.items():
        yield call(
            "PUT",
            f"buckets{bucket}/objects/{name}?prefix=key&version_id={shown['version_id']}",
            form,
        )


def server_settings(nodes, call, rng):
    name, setting, fields = rng.choice(
        [
            *(
                ("compression", f"enable={switch}", ("extensions", "mime_types"))
                for switch in ("on", "off", "off")
            ),
            ("api", f"requests_max={rng.randint(99, 999)}", ("requests_max", "cors_allow_origin")),
            ("heal", f"max_io={rng.randint(1, 99)}", ("bitrotscan", "max_sleep", "max_io")),
        ]
    )
    nodes.mc(1, "admin", "config", "set", "s3", name, setting)
    yield lambda: sorted(nodes.mc(1, "admin", "config", "get", "s3", name).split())
    shown = call("GET", f"configs/{name}").json()[0]["key_values"]
    yield call(
        "PUT",
        f"configs/{name}",
        {"key_values": [one for one in shown if one["key"] in fields and one.get("value")]},
    )


def user_and_group(nodes, call, rng):
    def stored(path: str, **query: str):
        return unordered(
            json.loads(
                must(nodes.get(1, f"/minio/admin/v3/{path}", **query)).body.replace(
                    b"readonly,writeonly", b"writeonly,readonly"
                )
            )
            | {"updatedAt": 0}
        )

    name, policies = (
        f"name{rng.randrange(10**6)}",
        rng.sample(["readonly", "writeonly"], rng.randint(1, 2)),
    )
    assert call(
        "POST",
        "users",
        {"accessKey": name, "secretKey": "a-long-secret", "groups": [name], "policies": policies},
    ).ok
    nodes.mc(
        1, "admin", rng.choice(["user", "group"]), rng.choice(["enable", "disable"]), "s3", name
    )
    yield lambda: (stored("user-info", accessKey=name), stored("group", group=name))
    user, group = (call("GET", f"{kind}/{name}").json() for kind in ("user", "group"))
    yield call("PUT", f"user/{name}", {"status": user["status"], "groups": user["memberOf"]})
    if user["status"] == "enabled":  # The server refuses it for a disabled user.
        yield call(
            "PUT", "set-policy", {"name": user["policy"], "entityName": name, "entityType": "user"}
        )
    yield call("PUT", f"group/{name}", {"members": group["members"], "status": group["status"]})


@dialogs
def test_unchanged_dialog_changes_nothing_or_is_refused(nodes: Nodes) -> None:
    call, rng, wrong = Console(nodes).call, random.Random(1), {}
    for case in (
        versioning,
        anonymous_rule,
        bucket_retention,
        object_locks_and_tags,
        server_settings,
        user_and_group,
    ) * 8:
        steps = case(nodes, call, rng)
        before = (read := next(steps))()
        for answer in steps:
            if read() != before or not (answer.ok or "in the manifest" in answer.text):
                wrong[case.__name__] = (before, read(), answer.text)
    assert not wrong, str(wrong)
