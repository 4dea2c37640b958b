# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A dialog of the console changes only what was asked, and a zip is whole or fails. The requests are those of the pages."""

from __future__ import annotations

import base64
import contextlib
import json
import os
import random

import pytest
import requests

from tests.server.regression.test_console_api import Console
from tests.server.regression.test_integrity_accounts import SECRET, add_member, attach
from tests.server.regression.test_policies import ARN, add_policy, document
from tests.support.integrity import fixed_by
from tests.support.nodes import Nodes
from tests.support.replicas import other_site, replicate
from tests.support.s3 import must
from tests.support.webhook import NOTIFICATION_TARGET, Receiver

pytestmark = pytest.mark.nightly
LAYOUT = {"fails_on": "1.3.0", "count": 1, "drives": 2, "consoles": True}
dialogs, downloads = fixed_by("console-dialogs", **LAYOUT), fixed_by("console-downloads", **LAYOUT)


def unordered(value):
    if isinstance(value, dict):
        return {key: unordered(value[key]) for key in sorted(value)}
    return sorted(map(unordered, value), key=str) if isinstance(value, list) else value


@dialogs
def test_unchanged_access_dialog_keeps_any_policy(nodes: Nodes) -> None:
    def stored():
        return unordered(json.loads(must(nodes.get(1, bucket, policy="")).body)["Statement"])

    console, bucket, rng = Console(nodes), nodes.bucket(), random.Random(1)
    assert (
        console.call("PUT", f"buckets{bucket}/set-policy", {"access": "PUBLIC"}).json()["access"]
        == "PUBLIC"
    )
    public, network = stored(), {"Condition": {"NotIpAddress": {"aws:SourceIp": "192.0.2.0/24"}}}
    for _ in range(30):
        other = {
            "Effect": rng.choice(["Allow", "Deny"]),
            "Principal": "*",
            rng.choice(["Action", "NotAction"]): ["s3:GetObject"],
            "Resource": ARN + bucket[1:] + rng.choice(["/*", "/a/*"]),
        }
        statements = [
            one | rng.choice([{}, {}, network])
            for one in rng.sample([*public, other], rng.choice([1, 2, 3, 3]))
        ]
        if nodes.set(1, bucket, "policy", document(*statements)).status == 500:
            continue  # An older build cannot store NotAction.
        before, shown = stored(), console.call("GET", f"buckets{bucket}").json()
        assert console.call(
            "PUT",
            f"buckets{bucket}/set-policy",
            {key: shown[key] for key in ("access", "definition")},
        ).ok
        assert stored() == before


@dialogs
def test_unchanged_quota_dialog_keeps_any_quota(nodes: Nodes) -> None:
    console, bucket, rng = Console(nodes), nodes.bucket(), random.Random(1)
    for unit in (1024 ** rng.randrange(1, 5) for _ in range(30)):
        size = rng.randrange(unit, 1000 * unit)
        quota = json.dumps({rng.choice(["size", "quota"]): size, "quotatype": "hard"}).encode()
        must(
            nodes.request(
                1, "PUT", "/minio/admin/v3/set-bucket-quota", {"bucket": bucket[1:]}, body=quota
            )
        )
        for amount, expected in ((int(round(size / unit, 1) * unit), size), (2 * size, 2 * size)):
            assert console.call(
                "PUT",
                f"buckets{bucket}/quota",
                {"enabled": True, "quota_type": "hard", "amount": amount},
            ).ok
            assert console.call("GET", f"buckets{bucket}/quota").json()["quota"] == expected


@dialogs
def test_replication_rule_is_kept_or_refused_and_can_be_deleted(nodes: Nodes) -> None:
    console, rng, s3 = Console(nodes), random.Random(1), nodes.s3()
    with other_site(nodes) as site:
        name = replicate(nodes, site)[1:]
        (first,) = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"]
        path = f"buckets/{name}/replication/second"
        for _ in range(30):
            values = rng.sample(["a", "b c", "d/e", "x=y", ""], rng.randrange(3))
            chosen = {
                "Prefix": rng.choice(["logs/", "a b", "a/b/", "ä%20+", "a//b"]),
                "Tags": [{"Key": f"k{n}", "Value": value} for n, value in enumerate(values)],
            }
            rule = first | {
                "ID": "second",
                "Priority": 7,
                "Status": rng.choice(["Enabled", "Disabled"]),
                "Filter": {"And": chosen},
                "DeleteMarkerReplication": {"Status": "Disabled"},
            }
            s3.put_bucket_replication(
                Bucket=name, ReplicationConfiguration={"Role": "", "Rules": [first, rule]}
            )
            shown = console.call("GET", path).json()
            form = {
                "arn": shown["destination"]["bucket"],
                "ruleState": shown["status"] == "Enabled",
                "prefix": shown["prefix"],
                "priority": shown["priority"],
                "tags": "&".join(
                    tag
                    for tag in shown.get("tags", "").split("&")
                    if tag.count("=") == 1 and tag[-1] != "="
                ),
                "replicateDeletes": shown.get("deletes_replication"),
                "replicateExistingObjects": shown.get("existingObjects"),
                "replicateMetadata": shown.get("metadata_replication"),
            }
            answer = console.call("PUT", path, form)
            assert console.call("GET", path).json() == shown
            assert (
                "in the manifest" in answer.text
                if {"", "x=y", "a//b"} & {*values, chosen["Prefix"]}
                else answer.ok
            )
        assert console.call("DELETE", path).ok
        assert s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"] == [
            first
        ]
        assert console.call("DELETE", f"buckets/{name}/delete-all-replication-rules").ok


@dialogs
def test_empty_token_field_keeps_the_token(nodes: Nodes) -> None:
    console, url = Console(nodes), Receiver().url
    for token, expected in (("one", "one"), ("", "one"), ("two", "two")):
        fields = [
            {"key": key, "value": value}
            for key, value in {"endpoint": url, "auth_token": token, "enable": "on"}.items()
        ]
        assert console.call("PUT", "configs/audit_webhook:siem", {"key_values": fields}).ok
        assert f"auth_token={expected}".encode() in base64.b64decode(
            console.call("GET", "configs/export").json()["value"]
        )


def add_user(console: Console, name: str, *policies: str) -> None:
    console.call(
        "POST",
        "users",
        {"accessKey": name, "secretKey": SECRET, "groups": [], "policies": policies},
    ).raise_for_status()


@dialogs
def test_new_password_leaves_a_user_disabled(nodes: Nodes) -> None:
    add_user(console := Console(nodes), "leaver", "readwrite")
    for action, status in (("disable", 403), ("enable", 200)):
        nodes.mc(1, "admin", "user", action, "s3", "leaver")
        assert console.call(
            "POST",
            "account/change-user-password",
            {"selectedUser": "leaver", "newSecretKey": 2 * action},
        ).ok
        assert nodes.request(1, "GET", "/probe", keys=("leaver", 2 * action)).status == status


@dialogs
def test_users_of_a_bucket_are_those_who_can_use_it(nodes: Nodes) -> None:
    console = Console(nodes)
    for name, effect, place in (
        ("own", "Allow", "probe/${aws:username}/*"),
        ("none", "Deny", "probe*"),
        ("other", "Allow", "probe2/*"),
    ):
        must(
            add_policy(
                nodes, name, document({"Effect": effect, "Action": "s3:*", "Resource": ARN + place})
            )
        )
    users = {
        "app": ["own"],
        "banned": ["readwrite", "none"],
        "member": [],
        "neighbour": ["other"],
        "watcher": ["diagnostics"],
    }
    for name, policies in users.items():
        add_user(console, name, *policies)
    add_member(nodes, "staff", "member")
    attach(nodes, "other,writeonly", "staff", group=True)
    writers = [
        name
        for name in users
        if nodes.request(1, "PUT", f"/probe/{name}/a", keys=(name, SECRET)).status == 200
    ]
    assert console.call("GET", "bucket-users/probe").json() == writers == ["app", "member"]


@dialogs
def test_deleting_an_event_rule_removes_no_other(nodes: Nodes) -> None:
    nodes.environment |= Receiver().equipment
    nodes.restart()
    console, rule = Console(nodes), {"events": [], "prefix": "", "suffix": ""}
    for events, left in (
        (["Created:*", "Removed:Delete"], 1),
        (["Created:Put", "Removed:Delete"], 2),
    ):
        rules = [
            {"Id": one, "QueueArn": NOTIFICATION_TARGET, "Events": [f"s3:Object{one}"]}
            for one in events
        ]
        nodes.s3().put_bucket_notification_configuration(
            Bucket="probe", NotificationConfiguration={"QueueConfigurations": rules}
        )
        assert console.call("GET", "buckets/probe/events").json()["events"][1]["events"] == []
        assert console.call("DELETE", f"buckets/probe/events/{NOTIFICATION_TARGET}", rule).ok == (
            left == 1
        )
        assert nodes.get(1, "/probe", notification="").all("Id") == events[:left]


@dialogs
def test_bucket_takes_more_tags_than_an_object(nodes: Nodes) -> None:
    assert (
        Console(nodes)
        .call("PUT", "buckets/probe/tags", {"tags": dict.fromkeys("abcdefghijkl", "x")})
        .ok
    )


@downloads
def test_object_shows_all_of_its_own_versions(nodes: Nodes) -> None:
    bucket = nodes.bucket(versioned=True)
    for key in ["plan"] * 120 + ["plan2"]:
        must(nodes.put(1, f"{bucket}/{key}", b"x"))
    shown = Console(nodes).call("GET", f"buckets{bucket}/objects?prefix=plan&with_versions=true")
    assert [one["name"] for one in shown.json()["objects"]] == ["plan"] * 120


@downloads
def test_zip_fails_if_an_object_cannot_be_read(nodes: Nodes) -> None:
    console = Console(nodes)
    must(nodes.put(1, "/probe/large", os.urandom(1 << 20)))
    for chosen in (["absent", "large"], ["large", "absent"]):
        with contextlib.suppress(requests.exceptions.ChunkedEncodingError):
            assert not console.call("POST", "buckets/probe/objects/download-multiple", chosen).ok
