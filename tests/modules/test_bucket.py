# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the module `bucket`: each setting, such as versioning or tags, is changed from every tested value to every other."""

from __future__ import annotations

import time
from typing import Any

import pytest

from ansible_collections.oracle1.minio.plugins.module_utils._resources.bucket.notification import (
    EVENTS,
)
from tests.modules.checks import pairs, refusing
from tests.support.collection.modules import execute
from tests.support.webhook import KMS_KEY, NOTIFICATION_TARGET

READ_ONLY_STATEMENT = {"Effect": "Allow", "Principal": "*", "Action": "s3:GetObject"}

# For each bucket setting, the values to test, written as module options.
STATES: dict[str, list[dict[str, Any]]] = {
    "versioning": [
        {"versioning": "enabled"},
        {"versioning": "suspended"},
        {
            "versioning": "enabled",
            "versioning_excluded_prefixes": ["tmp/", "a&b/", "c\rd/"],
            "versioning_exclude_folders": True,
        },
        {
            "versioning": "enabled",
            "versioning_excluded_prefixes": [],
            "versioning_exclude_folders": False,
        },
    ],
    "quota": [{"quota": "0"}, {"quota": "1GiB"}, {"quota": "1500000"}],
    "tags": [
        {"tags": {}, "tags_authoritative": True},
        {"tags": {"owner": "ocr", "count": 5, "on": "true"}, "tags_authoritative": True},
        {"tags": {"owner": "a b+c=d:/@", "empty": ""}, "tags_authoritative": True},
        {"tags": {"owner": None}, "tags_authoritative": False},
    ],
    "policy": [
        {"access": "private"},
        {"access": "public-objects"},
        {"access": "public-read"},
        {"access": "public-write"},
        {"access": "public"},
        {
            "policy": {
                "Statement": [
                    {
                        **READ_ONLY_STATEMENT,
                        "Resource": "arn:aws:s3:::BUCKET/open/*",
                        "Condition": {
                            "IpAddress": {"aws:SourceIp": ["192.0.2.7/24", "198.51.100.1"]}
                        },
                    }
                ]
            }
        },
        {"policy": {}},
    ],
    "lifecycle": [
        {"lifecycle": [], "lifecycle_authoritative": True},
        {"lifecycle": [{"id": "a", "expire_days": 3}], "lifecycle_authoritative": True},
        {
            "lifecycle": [
                {"id": "a", "expire_date": "2035-01-31", "prefix": "x&<y>/"},
                {"id": "b", "enabled": False, "expire_days": 1},
            ]
        },
        {
            "lifecycle": [
                {
                    "id": "a",
                    "tags": {"k": "v", "e": ""},
                    "size_greater_than": 5,
                    "size_less_than": 500,
                    "expire_days": 9,
                    "expire_all_versions": True,
                }
            ],
            "lifecycle_authoritative": True,
        },
        {
            "lifecycle": [
                {"id": "b", "noncurrent_expire_days": 7, "noncurrent_expire_newer_versions": 2},
                {"id": "c", "noncurrent_expire_newer_versions": 4},
                {"id": "d", "expire_delete_marker": True},
                {"id": "e", "delete_marker_expire_days": 2, "size_less_than": 10},
            ]
        },
        {"lifecycle": [{"id": "a", "state": "absent"}], "lifecycle_authoritative": False},
    ],
    "default_retention": [
        {"object_lock": True, "default_retention": {}},
        {"object_lock": True, "default_retention": {"mode": "governance", "days": 30}},
        {"object_lock": True, "default_retention": {"mode": "compliance", "years": 2}},
    ],
    "encryption": [
        {"encryption": {}},
        {"encryption": {"algorithm": "sse-s3"}},
        {"encryption": {"algorithm": "sse-kms", "kms_key_id": KMS_KEY}},
    ],
    "notification": [
        {"notification": [], "notification_authoritative": True},
        {
            "notification": [
                {
                    "id": "a",
                    "arn": NOTIFICATION_TARGET,
                    "events": ["s3:ObjectCreated:*"],
                    "prefix": "x&<y>/",
                }
            ],
            "notification_authoritative": True,
        },
        {
            "notification": [
                {
                    "id": "a",
                    "arn": "arn:minio:sqs:eu-central-1:PRIMARY:webhook",
                    "events": ["s3:ObjectRemoved:Delete", "s3:Scanner:BigPrefix"],
                },
                {
                    "id": "b",
                    "arn": NOTIFICATION_TARGET,
                    "events": ["s3:ObjectCreated:Put"],
                    "prefix": "p/",
                    "suffix": ".pdf",
                },
            ]
        },
        {"notification": [{"id": "a", "state": "absent"}], "notification_authoritative": False},
    ],
}
PAIRS = [pair for facet, states in STATES.items() for pair in pairs(states, facet)]


def named(state: dict[str, Any], bucket: str) -> dict[str, Any]:
    state = {"name": bucket, **state}
    if "policy" in state:
        state["policy"] = {**state["policy"]}
        if "Statement" in state["policy"]:
            state["policy"]["Statement"] = [
                {**item, "Resource": item["Resource"].replace("BUCKET", bucket)}
                for item in state["policy"]["Statement"]
            ]
    return state


@pytest.fixture(scope="module")
def spare(server):
    """One bucket name for each bucket setting.

    The tests of a setting share its bucket, so each test starts where the previous one ended.
    """
    return {facet: server.new(facet.replace("_", "-")) for facet in STATES}


@pytest.mark.parametrize(("facet", "first", "second"), PAIRS, ids=lambda value: str(value))
def test_check_mode_predicts_each_change_of_a_bucket_setting(
    converge, run, spare, facet, first, second
):
    run("bucket", named(STATES[facet][first], spare[facet]))
    desired = named(STATES[facet][second], spare[facet])
    result = converge("bucket", desired)
    assert result["changed"] == (result["diff"]["before"] != result["diff"]["after"])
    assert result["bucket"] == result["diff"]["after"]
    assert result["diff"]["before_header"] == f"bucket {spare[facet]}"


@pytest.mark.parametrize(
    ("facet", "number"),
    [(facet, number) for facet, states in STATES.items() for number in range(len(states))],
)
def test_new_bucket_can_be_created_with_each_supported_setting(converge, server, facet, number):
    result = converge("bucket", named(STATES[facet][number], server.new()))
    assert result["changed"] is True
    assert result["diff"]["before"] == {}


@pytest.mark.parametrize(
    ("facet", "number"),
    [(facet, number) for facet, states in STATES.items() for number in range(len(states))],
)
def test_passing_the_bucket_modules_result_back_as_options_changes_nothing(
    run, server, facet, number
):
    desired = named(STATES[facet][number], server.new())
    run("bucket", desired)
    there = run("bucket", desired, check=True)["bucket"]
    result = run("bucket", there, check=True)
    assert result["changed"] is False and result["bucket"] == there


def test_bucket_module_creates_and_removes_a_bucket(converge, run, server):
    name = server.new()
    assert converge("bucket", {"name": name})["bucket"] == {"name": name}
    gone = converge("bucket", {"name": name, "state": "absent"})
    assert (
        gone["diff"]["before"] == {"name": name}
        and gone["diff"]["after"] == {}
        and gone["bucket"] == {}
    )
    assert run("bucket", {"name": name, "state": "absent"})["changed"] is False


def test_creating_a_bucket_sends_no_requests_for_options_with_empty_values(converge, server):
    nothing = {
        "versioning_excluded_prefixes": [],
        "versioning_exclude_folders": False,
        "quota": "0",
        "tags": {},
        "access": "private",
        "lifecycle": [],
        "default_retention": {},
        "encryption": {},
        "notification": [],
        "replication": [],
    }
    assert converge("bucket", {"name": server.new(), **nothing})["requests"]["writes"] == 1


def test_bucket_settings_that_the_task_omits_are_left_unchanged(converge, run, server):
    name = server.new()
    whole = {
        "name": name,
        "versioning": "enabled",
        "versioning_excluded_prefixes": ["x/"],
        "quota": "5GiB",
        "tags": {"a": "b"},
        "access": "public-read",
        "lifecycle": [{"id": "r", "expire_days": 4}],
    }
    run("bucket", whole)
    for facet in (
        {"quota": "6GiB"},
        {"tags": {"a": "c"}},
        {"access": "public"},
        {"lifecycle": [{"id": "r", "expire_days": 5}]},
        {"versioning_exclude_folders": True},
    ):
        result = converge("bucket", {"name": name, **facet})
        assert set(result["diff"]["after"]) <= {"name", "policy", *facet}
        whole.update(facet)
    assert run("bucket", whole, check=True)["changed"] is False


def test_unlisted_tags_and_lifecycle_rules_are_removed_unless_the_list_is_shared(
    converge, run, server
):
    name = server.new()
    server.mc("mb", f"s3/{name}")
    server.mc("tag", "set", f"s3/{name}", "theirs=1&ours=1")
    server.mc("ilm", "rule", "add", "--expire-days", "3", "--prefix", "theirs/", f"s3/{name}")
    shared = {"name": name, "tags_authoritative": False, "lifecycle_authoritative": False}
    theirs = run("bucket", {**shared, "lifecycle": []}, check=True)["bucket"]["lifecycle"]
    assert len(theirs) == 1 and theirs[0]["prefix"] == "theirs/"
    desired = {"name": name, "tags": {"ours": "2"}, "lifecycle": [{"id": "ours", "expire_days": 1}]}
    after = converge("bucket", {**desired, **shared})["bucket"]
    assert after["tags"] == {"theirs": "1", "ours": "2"}
    assert theirs[0] in after["lifecycle"] and len(after["lifecycle"]) == 2
    result = converge("bucket", desired)
    assert result["removed_entries"] == {"tags": ["theirs"], "lifecycle": [theirs[0]["id"]]}
    after = result["bucket"]
    assert after["tags"] == {"ours": "2"} and [rule["id"] for rule in after["lifecycle"]] == [
        "ours"
    ]


def test_bucket_quota_set_or_removed_by_the_module_is_visible_to_the_mc_client(
    converge, server, run
):
    name = server.new()
    run("bucket", {"name": name, "quota": "1GiB"})
    assert server.mc("quota", "info", f"s3/{name}")["quota"] == 2**30
    converge("bucket", {"name": name, "quota": "0"})
    assert "quota" not in server.mc("quota", "info", f"s3/{name}")


def test_lifecycle_rules_can_transition_to_an_existing_remote_tier(converge, run, server, tier):
    name = server.new()
    rules = [
        {"id": "cold", "transition_days": 30, "transition_tier": tier, "prefix": "p/"},
        {
            "id": "old",
            "noncurrent_transition_days": 0,
            "noncurrent_transition_tier": tier,
            "noncurrent_expire_days": 90,
        },
        {"id": "day", "transition_date": "2035-02-01", "transition_tier": tier},
    ]
    converge("bucket", {"name": name, "lifecycle": rules})
    converge("bucket", {"name": name, "lifecycle": [{"id": "cold", "transition_tier": tier}]})
    missing = {"name": name, "lifecycle": [{"id": "x", "transition_tier": "WARM"}]}
    result = run("bucket", missing)
    assert result["failed"] and "tier WARM does not exist" in result["msg"]


def test_server_accepts_every_notification_event_that_the_module_allows(converge, server):
    assert "s3:ObjectCreated:DeleteTagging" in EVENTS
    converge(
        "bucket",
        {
            "name": server.new(),
            "notification": [{"id": "all", "arn": NOTIFICATION_TARGET, "events": sorted(EVENTS)}],
        },
    )


def test_only_matching_events_reach_the_notification_target(converge, run, server):
    name, s3 = server.new(), server.boto3()
    converge(
        "bucket",
        {
            "name": name,
            "notification": [
                {
                    "id": "pdf",
                    "arn": NOTIFICATION_TARGET,
                    "events": ["s3:ObjectCreated:Put"],
                    "prefix": "in/",
                    "suffix": ".pdf",
                }
            ],
        },
    )
    for key in ("in/a.txt", "out/a.pdf", "in/a.pdf"):
        s3.put_object(Bucket=name, Key=key, Body=b"1")

    def arrived():
        return [
            event["Key"]
            for event in server.receiver.events
            if event.get("Key", "").startswith(f"{name}/")
        ]

    for _attempt in range(100):
        if arrived():
            break
        time.sleep(0.1)
    converge("bucket", {"name": name, "notification": [{"id": "pdf", "state": "absent"}]})
    s3.put_object(Bucket=name, Key="in/b.pdf", Body=b"1")
    time.sleep(0.5)
    assert arrived() == [f"{name}/in/a.pdf"]


def test_new_objects_get_the_buckets_default_encryption_and_retention(converge, server):
    name, s3 = server.new(), server.boto3()
    converge(
        "bucket",
        {
            "name": name,
            "object_lock": True,
            "default_retention": {"mode": "governance", "days": 7},
            "encryption": {"algorithm": "sse-kms", "kms_key_id": KMS_KEY},
        },
    )
    s3.put_object(Bucket=name, Key="a", Body=b"1")
    head = s3.head_object(Bucket=name, Key="a")
    assert (head["ServerSideEncryption"], head["SSEKMSKeyId"]) == (
        "aws:kms",
        f"arn:aws:kms:{KMS_KEY}",
    )
    assert head["ObjectLockMode"] == "GOVERNANCE"
    assert (head["ObjectLockRetainUntilDate"] - head["LastModified"]).days == 7


def test_bucket_encryption_without_a_kms_fails_with_an_error_that_explains_the_fix(server, second):
    name = server.new()
    for algorithm in ({"algorithm": "sse-s3"}, {"algorithm": "sse-kms", "kms_key_id": "any"}):
        for check in (True, False):
            result = execute(
                "bucket", {**second.connection, "name": name, "encryption": algorithm}, check
            )
            assert (
                result["failed"]
                and "has no KMS: deploy it with minio_server_encryption: buckets" in result["msg"]
            )
    execute("bucket", {**second.connection, "name": name, "encryption": {}}, False)
    assert second.boto3().head_bucket(Bucket=name)


def test_changing_a_bucket_quota_does_not_revalidate_its_notification_target_or_kms_key(
    converge, run, server
):
    """The module validates a notification target or KMS key only when it is newly set, so an outdated one cannot block other changes."""
    name = server.new()
    desired = {
        "name": name,
        "notification": [{"id": "a", "arn": NOTIFICATION_TARGET, "events": ["s3:ObjectCreated:*"]}],
        "encryption": {"algorithm": "sse-s3"},
    }
    run("bucket", desired)
    before = len(server.wire.requests)
    converge("bucket", {**desired, "quota": "1GiB"})
    asked = [target for _method, target in server.wire.requests[before:]]
    assert not any(b"/info" in target or b"/kms/" in target for target in asked)


def test_object_lock_cannot_be_switched_on_or_off_for_an_existing_bucket(converge, run, server):
    locked, plain = server.new(), server.new()
    assert (
        converge("bucket", {"name": locked, "object_lock": True, "versioning": "enabled"})[
            "bucket"
        ]["object_lock"]
        is True
    )
    converge("bucket", {"name": plain, "object_lock": False})
    for desired, words in (
        ({"name": plain, "object_lock": True}, "can only be set at creation"),
        ({"name": locked, "object_lock": False}, "can only be set at creation"),
        ({"name": locked, "versioning": "suspended"}, "cannot be suspended"),
        (
            {"name": locked, "versioning_excluded_prefixes": ["x"]},
            "cannot be suspended or have exclusions",
        ),
        (
            {"name": locked, "lifecycle": [{"id": "a", "delete_marker_expire_days": 1}]},
            "not possible with object lock",
        ),
        (
            {
                "name": locked,
                "lifecycle": [{"id": "a", "expire_days": 1, "expire_all_versions": True}],
            },
            "not possible with object lock",
        ),
        (
            {"name": plain, "default_retention": {"mode": "governance", "days": 1}},
            "default_retention needs object_lock",
        ),
        (
            {"name": server.new(), "object_lock": True, "versioning": "suspended"},
            "cannot be suspended",
        ),
    ):
        for check in (True, False):
            result = run("bucket", desired, check=check)
            assert result["failed"] and words in result["msg"], result


def test_non_empty_bucket_is_removed_only_with_force(converge, run, server):
    name = server.new()
    run("bucket", {"name": name, "versioning": "enabled"})
    server.boto3().put_object(Bucket=name, Key="a", Body=b"1")
    server.boto3().delete_object(Bucket=name, Key="a")
    for check in (True, False):
        result = run("bucket", {"name": name, "state": "absent"}, check=check)
        assert (
            result["failed"]
            and f"bucket {name}: cannot remove it: the bucket contains objects" in result["msg"]
        )
    # force must delete nothing here, because it applies only to `state: absent`.
    assert converge("bucket", {"name": name, "force": True})["changed"] is False
    assert "Versions" in server.boto3().list_object_versions(Bucket=name)
    gone = converge("bucket", {"name": name, "state": "absent", "force": True})
    assert gone["diff"] == {
        "before": {"name": name},
        "after": {},
        "before_header": f"bucket {name}",
        "after_header": f"bucket {name}",
    }
    assert name not in [bucket["Name"] for bucket in server.boto3().list_buckets()["Buckets"]]


def test_bucket_with_object_lock_is_removed_only_when_it_is_empty(converge, run, server):
    full, empty = server.new(), server.new()
    for name in (full, empty):
        run("bucket", {"name": name, "object_lock": True})
    server.boto3().put_object(Bucket=full, Key="a", Body=b"1")
    for check in (True, False):
        result = run("bucket", {"name": full, "state": "absent", "force": True}, check=check)
        assert result["failed"] and "object lock is enabled" in result["msg"]
    converge("bucket", {"name": empty, "state": "absent"})


# A few invalid options that the module must reject. tests/unit/engine/test_rejected_input.py has the full set.
REFUSED = [
    (
        {"lifecycle": [{"id": "a", "abort_incomplete_multipart_days": 3}]},
        "MINIO_API_STALE_UPLOADS_EXPIRY",
    ),
    ({"tags": {"a": "semi;colon"}}, "tag 'a'"),
    ({"quota": "lots"}, "is not a size"),
    ({"access": "public", "policy": {}}, "access and policy conflict"),
    ({"versioning_exclude_folders": True}, "need versioning: enabled"),
    (
        {"versioning": "suspended", "versioning_excluded_prefixes": ["x"]},
        "need versioning: enabled",
    ),
    (
        {"policy": {"Statement": [{**READ_ONLY_STATEMENT, "Principal": None, "Resource": "*"}]}},
        "needs a Principal",
    ),
    ({"default_retention": {"mode": "governance", "days": 1}}, "needs object_lock"),
    ({"object_lock": True, "default_retention": {"mode": "governance"}}, "either days or years"),
    (
        {"object_lock": True, "default_retention": {"mode": "governance", "days": 1, "years": 1}},
        "either days or years",
    ),
    ({"object_lock": True, "default_retention": {"days": 1}}, "needs a mode"),
    ({"encryption": {"algorithm": "sse-kms"}}, "kms_key_id is required"),
    ({"encryption": {"algorithm": "sse-s3", "kms_key_id": KMS_KEY}}, "kms_key_id is required"),
    (
        {"encryption": {"algorithm": "sse-kms", "kms_key_id": "unknown"}},
        "kms key unknown does not exist",
    ),
    (
        {"notification": [{"id": "a", "arn": "webhook", "events": ["s3:ObjectCreated:*"]}]},
        "arn:minio:sqs::PRIMARY:webhook",
    ),
    (
        {
            "notification": [
                {"id": "a", "arn": "arn:minio:sqs::OTHER:kafka", "events": ["s3:ObjectCreated:*"]}
            ]
        },
        "notification target arn:minio:sqs::OTHER:kafka does not exist",
    ),
    ({"notification": [{"id": "a", "arn": NOTIFICATION_TARGET}]}, "events is empty"),
    (
        {"notification": [{"id": "a", "arn": NOTIFICATION_TARGET, "events": ["put"]}]},
        "unknown event put",
    ),
    ({"notification": [{"id": "", "state": "absent"}]}, "needs the id"),
]


@pytest.mark.parametrize(
    ("desired", "words"), REFUSED, ids=lambda value: value if isinstance(value, str) else None
)
def test_invalid_bucket_options_are_rejected_before_any_write(run, server, desired, words):
    name = server.new()
    for check in refusing(words):
        result = run("bucket", {"name": name, **desired}, check=check)
        assert result["failed"] and words in result["msg"] and f"bucket {name}" in result["msg"], (
            result
        )
    assert server.wire.writes == [] or not any(
        name.encode() in path for _method, path in server.wire.writes
    )


@pytest.mark.parametrize("name", ["ab", ".", "..", "bucket/key"])
def test_name_that_addresses_no_bucket_is_rejected_before_any_request(run, server, name):
    sent = len(server.wire.requests)
    result = run("bucket", {"name": name, "access": "public-read"})
    assert result["failed"] and "3 to 63" in result["msg"]
    assert len(server.wire.requests) == sent
