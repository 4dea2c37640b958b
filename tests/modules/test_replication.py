# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bucket replication to a second server: every transition between states of rules and targets."""

from __future__ import annotations

import json
import re
import time
from types import SimpleNamespace

import pytest
import yaml
from minio import MinioAdmin
from minio.credentials import StaticProvider
from minio.error import MinioAdminException

from ansible_collections.oracle1.minio.plugins.module_utils._api.limits import Limit
from tests.modules.checks import pairs
from tests.support import ROOT
from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY

SENT = "(not shown, newly set)"
RULE = {"id": "offsite", "priority": 1}


def state(*rules, **options):
    return {"versioning": "enabled", "replication": list(rules), **options}


def to(bucket, host="127.0.0.1", **attributes):
    """Return module options for a replication target on the second server. Its endpoint has the placeholder PORT, which tests replace later.

    Another host name for the same server counts as a different endpoint.
    """
    return {
        "endpoint": f"http://{host}:PORT",
        "bucket": bucket,
        "access_key": ACCESS_KEY,
        "secret_key": SECRET_KEY,
        **attributes,
    }


# The replication configurations. The tests cover every transition between two of them. The target
# buckets "one" and "two" are on the second server.
STATES = [
    state(replication_authoritative=True),
    state({**RULE, "target": to("one")}, replication_authoritative=True),
    state(
        {
            **RULE,
            "priority": 2,
            "prefix": "x&<y>/",
            "delete_markers": False,
            "deletes": False,
            "existing_objects": False,
            "metadata_sync": False,
            "storage_class": "REDUCED_REDUNDANCY",
            "target": to(
                "one",
                sync=True,
                bandwidth="200MB",
                bucket_lookup="path",
                health_check_seconds=30,
                proxy=True,
            ),
        },
        replication_authoritative=True,
    ),
    state({**RULE, "enabled": False, "target": to("two", region="eu-central-1")}),
    state(
        {**RULE, "tags": {"k": "v", "e": ""}, "prefix": "p/", "target": to("one", "localhost")},
        {
            "id": "another",
            "priority": 7,
            "tags": {"k": "v"},
            "delete_markers": False,
            "target": to("two"),
        },
    ),
    state({"id": "offsite", "state": "absent"}, replication_authoritative=False),
]


@pytest.fixture(scope="module", autouse=True)
def backups(second):
    for bucket in ("one", "two"):
        second.boto3().create_bucket(Bucket=bucket)
        second.boto3().put_bucket_versioning(
            Bucket=bucket, VersioningConfiguration={"Status": "Enabled"}
        )


@pytest.fixture
def located(second):
    """Return a function that replaces PORT in module options with the second server's port."""
    return lambda desired: json.loads(json.dumps(desired).replace("PORT", str(second.port)))


def targets(server, bucket):
    """Return the (host, bucket) of each replication target that the admin API lists."""
    admin = MinioAdmin(
        endpoint=f"127.0.0.1:{server.port}",
        credentials=StaticProvider(ACCESS_KEY, SECRET_KEY),
        secure=False,
    )
    command, query = (
        SimpleNamespace(value="list-remote-targets"),
        {"bucket": bucket, "type": "replication"},
    )
    try:
        listed = (
            json.loads(admin._url_open(method="GET", command=command, query_params=query).data)
            or []
        )
    except MinioAdminException as error:
        assert "RemoteTargetNotFound" in str(error)
        listed = []
    return sorted(
        (target["endpoint"].partition(":")[0], target["targetbucket"]) for target in listed
    )


def arrives(second, bucket, key, body):
    for _attempt in range(150):
        try:
            if second.boto3().get_object(Bucket=bucket, Key=key)["Body"].read() == body:
                return True
        except second.boto3().exceptions.NoSuchKey:
            time.sleep(0.1)
    return False


@pytest.mark.parametrize(("first", "second_state"), pairs(STATES))
def test_check_mode_predicts_each_change_of_bucket_replication_rules(
    converge, run, server, located, first, second_state
):
    name = server.new("replicated")
    assert not run("bucket", {"name": name, **located(STATES[first])}).get("failed")
    result = converge("bucket", {"name": name, **located(STATES[second_state])})
    assert result["bucket"] == result["diff"]["after"]
    assert SECRET_KEY not in json.dumps(result)
    used = {
        (rule["target"]["endpoint"].split("/")[2].partition(":")[0], rule["target"]["bucket"])
        for rule in result["bucket"]["replication"]
    }
    assert targets(server, name) == sorted(used), (
        "the server's targets differ from those that the rules use"
    )


@pytest.mark.parametrize("number", range(len(STATES)))
def test_passing_returned_replication_rules_back_as_options_changes_nothing(
    run, server, located, number
):
    """The module's result lacks the target's secret key. Passing it back must still work, because an existing target needs no secret key."""
    desired = {"name": server.new("replicated"), **located(STATES[number])}
    run("bucket", desired)
    there = run("bucket", desired, check=True)["bucket"]
    result = run("bucket", {**there, "replication_authoritative": True}, check=True)
    assert result["changed"] is False and result["bucket"] == there


def test_object_and_its_delete_marker_are_replicated(converge, server, second, located):
    name = server.new("replicated")
    result = converge("bucket", located({"name": name, **STATES[1]}))
    assert result["diff"]["after"]["replication"][0]["target"]["secret_key"] == SENT
    s3 = server.boto3()
    s3.put_object(Bucket=name, Key=f"{name}/a", Body=b"hello")
    assert arrives(second, "one", f"{name}/a", b"hello")
    s3.delete_object(Bucket=name, Key=f"{name}/a")
    for _attempt in range(150):
        markers = (
            second.boto3().list_object_versions(Bucket="one", Prefix=name).get("DeleteMarkers")
        )
        if markers:
            break
        time.sleep(0.1)
    assert markers


def test_account_described_in_the_backup_guide_has_enough_permissions_to_replicate(
    converge, server, second
):
    guide = (ROOT / "docs/replication.md").read_text().partition("## Replicate to another site")[2]
    there, here = (
        next(iter(yaml.safe_load(block).values()))
        for block in re.findall(r"```yaml\n(.*?)```", guide, re.DOTALL)[:2]
    )
    there["users"][0]["secret_key"] = SECRET_KEY
    assert not runner(second)("apply", {"manifest": there}).get("failed")
    here["buckets"][0]["replication"][0]["target"].update(
        endpoint=second.url, access_key=there["users"][0]["name"], secret_key=SECRET_KEY
    )
    converge("apply", {"manifest": here})
    server.boto3().put_object(Bucket="oracle1-backups", Key="a", Body=b"hello")
    assert arrives(second, "oracle1-backups", "a", b"hello")


def test_module_reports_no_change_for_equivalent_replication_rules_made_by_mc(
    run, server, second, located
):
    name = server.new("replicated")
    server.mc("mb", "--with-versioning", f"s3/{name}")
    url = second.url.replace("://", f"://{ACCESS_KEY}:{SECRET_KEY}@")
    server.mc(
        "replicate",
        "add",
        f"s3/{name}",
        "--id",
        "plain",
        "--remote-bucket",
        f"{url}/one",
        "--priority",
        "3",
    )
    server.mc(
        "replicate",
        "add",
        f"s3/{name}",
        "--id",
        "all",
        "--remote-bucket",
        f"{url.replace('127.0.0.1', 'localhost')}/two",
        "--priority",
        "4",
        "--tags",
        "a=b&c=d",
        "--storage-class",
        "STANDARD",
        "--disable",
        "--replicate",
        "existing-objects",
        "--path",
        "on",
        "--region",
        "eu-central-1",
        "--bandwidth",
        "1GB",
        "--sync",
        "--healthcheck-seconds",
        "20",
        "--disable-proxy",
    )
    target = {"endpoint": second.url, "bucket": "one", "proxy": True}
    states = [
        {"id": "plain", "priority": 3, "target": target},
        {
            "id": "plain",
            "priority": 3,
            "target": {**to("one", health_check_seconds=60), **target},
        },
        {
            "id": "all",
            "priority": 4,
            "enabled": False,
            "tags": {"c": "d", "a": "b"},
            "storage_class": "STANDARD",
            "delete_markers": False,
            "deletes": False,
            "target": located(
                to(
                    "two",
                    "localhost",
                    region="eu-central-1",
                    sync=True,
                    bandwidth="1GB",
                    bucket_lookup="path",
                    health_check_seconds=20,
                    proxy=False,
                )
            ),
        },
    ]
    for rules in ([states[0]], [states[1], states[2]]):
        result = run(
            "bucket",
            {"name": name, "replication": rules, "replication_authoritative": len(rules) == 2},
        )
        assert result["changed"] is False, result


def test_mc_client_can_read_and_update_a_replication_rule_made_by_the_module(run, server, located):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[1]}))
    rule = server.mc("replicate", "ls", f"s3/{name}")["rule"]
    assert (rule["ID"], rule["Priority"], rule["Status"]) == ("offsite", 1, "Enabled")
    server.mc("replicate", "update", f"s3/{name}", "--id", "offsite", "--priority", "9")
    drift = run("bucket", located({"name": name, **STATES[1]}))["diff"]
    assert (
        drift["before"]["replication"][0]["priority"] == 9
        and drift["after"]["replication"][0]["priority"] == 1
    )


def test_replication_rule_in_the_legacy_format_is_converted(converge, run, server, located):
    """S3's legacy replication format names the target in the configuration's Role element instead of in each rule."""
    name, s3 = server.new("replicated"), server.boto3()
    run("bucket", located({"name": name, **STATES[1]}))
    rule = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"][0]
    s3.put_bucket_replication(
        Bucket=name,
        ReplicationConfiguration={
            "Role": rule["Destination"]["Bucket"],
            "Rules": [{**rule, "Destination": {"Bucket": "arn:aws:s3:::one"}}],
        },
    )
    # Set `deletes` to False, because boto3 cannot send MinIO's DeleteReplication element.
    older = {**RULE, "deletes": False, "target": to("one")}
    assert run("bucket", located({"name": name, "replication": [older]}))["changed"] is False
    converge(
        "bucket",
        located(
            {
                "name": name,
                "replication": [
                    older,
                    {"id": "more", "priority": 2, "target": to("two", "localhost")},
                ],
            }
        ),
    )
    now = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]
    assert (now["Role"], now["Rules"][1]["Destination"]) == ("", rule["Destination"])


def test_replication_rule_that_the_task_does_not_list_is_kept_in_a_shared_list(
    converge, run, server, second, located
):
    name, s3 = server.new("replicated"), server.boto3()
    run("bucket", located({"name": name, **STATES[1]}))
    arn = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"][0][
        "Destination"
    ]["Bucket"]
    theirs = {
        "Status": "Enabled",
        "Priority": 5,
        "Filter": {"Prefix": "theirs/"},
        "Destination": {"Bucket": arn},
        "DeleteMarkerReplication": {"Status": "Disabled"},
    }
    rule = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"][0]
    s3.put_bucket_replication(
        Bucket=name, ReplicationConfiguration={"Role": "", "Rules": [rule, theirs]}
    )
    there = s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"][1]
    result = converge(
        "bucket",
        located(
            {
                "name": name,
                "replication": [{**RULE, "priority": 4, "target": to("one")}],
                "replication_authoritative": False,
            }
        ),
    )
    assert there in s3.get_bucket_replication(Bucket=name)["ReplicationConfiguration"]["Rules"]
    assert (
        result["diff"]["after"]["replication"][0]["target"]
        == result["diff"]["before"]["replication"][0]["target"]
    )
    shared = {"name": name, "replication_authoritative": False}
    synced = [{**RULE, "priority": 4, "target": to("one", sync=True)}]
    result = converge("bucket", located({**shared, "replication": synced}))
    assert [rule["target"]["sync"] for rule in result["bucket"]["replication"]] == [True, True]
    moved = {**shared, "replication": [{**RULE, "priority": 4, "target": to("two")}]}
    for check in (True, False):
        result = run("bucket", located(moved), check=check)
        assert result["failed"] and "one target per endpoint" in result["msg"]
    result = converge("bucket", located({**moved, "replication_authoritative": True}))
    assert [rule["target"]["bucket"] for rule in result["bucket"]["replication"]] == ["two"]


def test_replication_target_that_was_unused_before_the_task_is_not_removed(
    converge, run, server, located
):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[4]}))
    arns = {
        rule["ID"]: rule["Destination"]["Bucket"]
        for rule in server.boto3().get_bucket_replication(Bucket=name)["ReplicationConfiguration"][
            "Rules"
        ]
    }
    rules = [
        rule
        for rule in server.boto3().get_bucket_replication(Bucket=name)["ReplicationConfiguration"][
            "Rules"
        ]
        if rule["ID"] == "another"
    ]
    server.boto3().put_bucket_replication(
        Bucket=name, ReplicationConfiguration={"Role": "", "Rules": rules}
    )
    converge(
        "bucket",
        located(
            {"name": name, "replication": [{"id": "another", "priority": 8, "target": to("two")}]}
        ),
    )
    assert targets(server, name) == [("127.0.0.1", "two"), ("localhost", "one")]
    # Add a rule for a replication target that the bucket already has. This must work without the target's credentials.
    known = to("one", "localhost")
    del known["secret_key"], known["access_key"]
    converge(
        "bucket",
        located({"name": name, "replication": [{"id": "more", "priority": 9, "target": known}]}),
    )
    now = {
        rule["ID"]: rule["Destination"]["Bucket"]
        for rule in server.boto3().get_bucket_replication(Bucket=name)["ReplicationConfiguration"][
            "Rules"
        ]
    }
    assert now["more"] == arns["offsite"]


def test_replication_target_secret_is_sent_only_for_a_new_access_key_or_on_request(
    converge, run, server, second, located
):
    name = server.new("replicated")
    for user, secret in (("replica-1", "first-secret-of-it"), ("replica-2", "secret-of-the-other")):
        second.mc("admin", "user", "add", "s3", user, secret)
        second.mc("admin", "policy", "attach", "s3", "readwrite", "--user", user)

    def desired(user, secret, **more):
        return located(
            {
                "name": name,
                **state(
                    {
                        **RULE,
                        "target": {**to("one"), "access_key": user, "secret_key": secret, **more},
                    }
                ),
            }
        )

    converge("bucket", desired("replica-1", "first-secret-of-it"))
    second.mc("admin", "user", "add", "s3", "replica-1", "second-secret-of-it")
    kept = desired("replica-1", "second-secret-of-it", update_secret="on_create")
    assert run("bucket", kept)["changed"] is False
    assert converge("bucket", desired("replica-1", "second-secret-of-it"))["changed"] is True
    server.boto3().put_object(Bucket=name, Key=f"{name}/new", Body=b"new")
    assert arrives(second, "one", f"{name}/new", b"new")
    always = desired("replica-1", "second-secret-of-it", update_secret="always")
    for _run in range(2):
        result = converge("bucket", always, repeats=False)
        assert result["changed"] is True
        assert result["diff"]["after"]["replication"][0]["target"]["secret_key"] == SENT
        assert "secret_key" not in result["diff"]["before"]["replication"][0]["target"]
    server.boto3().put_object(Bucket=name, Key=f"{name}/b", Body=b"again")
    assert arrives(second, "one", f"{name}/b", b"again")
    result = run("bucket", desired("replica-1", "a-wrong-secret-of-it", update_secret="always"))
    assert (
        result["failed"]
        and "update the target" in result["msg"]
        and "a-wrong-secret-of-it" not in result["msg"]
    )
    result = converge("bucket", desired("replica-2", "secret-of-the-other"))
    assert [
        result["diff"][side]["replication"][0]["target"]["access_key"]
        for side in ("before", "after")
    ] == ["replica-1", "replica-2"]


def test_replication_rules_work_in_a_manifest(converge, server, located):
    name = server.new("replicated")
    desired = {"manifest": {"buckets": [located({"name": name, **STATES[1]})]}}
    made = converge("apply", desired)
    assert made["counts"]["created"] == 1 and SENT in json.dumps(made["diff"])
    assert SECRET_KEY not in json.dumps(made)


REFUSED = [
    ({"replication": [{**RULE, "target": to("one")}]}, "replication needs versioning: enabled"),
    (
        {"versioning": "suspended", "replication": [{**RULE, "target": to("one")}]},
        "replication needs versioning: enabled",
    ),
    (state(RULE), "target is required"),
    (state({**RULE, "priority": -1, "target": to("one")}), "at least 0"),
    (state({**RULE, "tags": {"a": "b"}, "target": to("one")}), "delete_markers: false"),
    (state({**RULE, "target": to("one", bandwidth="1MB")}), "at least 100MB"),
    (state({**RULE, "target": to("one", health_check_seconds=-1)}), "at least 0"),
    (
        state({**RULE, "target": {**to("one"), "endpoint": "http://user:word@127.0.0.1:9000"}}),
        "without a path or credentials",
    ),
    (state({**RULE, "target": {**to("one"), "endpoint": "127.0.0.1:9000"}}), "http://host:port"),
    (
        state(
            {
                **RULE,
                "target": {key: value for key, value in to("one").items() if key != "secret_key"},
            }
        ),
        "needs access_key and secret_key",
    ),
    (
        state(
            {
                **RULE,
                "target": {key: value for key, value in to("one").items() if key != "access_key"},
            }
        ),
        "needs access_key and secret_key",
    ),
    (
        state({**RULE, "target": to("one")}, {"id": "b", "priority": 1, "target": to("one")}),
        "have the same priority",
    ),
    (
        state({**RULE, "target": to("one")}, {"id": "b", "priority": 2, "target": to("two")}),
        "rules set different values for bucket",
    ),
    (
        state(
            {**RULE, "target": to("one", sync=True)},
            {"id": "b", "priority": 2, "target": to("one", sync=False)},
        ),
        "different values for sync",
    ),
    (
        state({**RULE, "target": to("one")}, {**RULE, "target": to("one")}),
        "two rules have the id offsite",
    ),
]


@pytest.mark.parametrize(
    ("desired", "words"), REFUSED, ids=lambda value: value if isinstance(value, str) else None
)
def test_invalid_replication_options_are_rejected_before_any_write(
    run, server, located, desired, words
):
    name = server.new("refused")
    for check in (True, False):
        result = run("bucket", {"name": name, **located(desired)}, check=check)
        assert result["failed"] and words in result["msg"] and f"bucket {name}" in result["msg"], (
            result
        )
        assert SECRET_KEY not in json.dumps(result)
    assert not any(name.encode() in path for _method, path in server.wire.writes)


def test_versioning_cannot_be_suspended_while_replication_rules_exist(
    converge, run, server, located
):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[1]}))
    for check in (True, False):
        result = run("bucket", {"name": name, "versioning": "suspended"}, check=check)
        assert (
            result["failed"]
            and "cannot be suspended while the bucket has replication rules" in result["msg"]
        )
    converge(
        "bucket",
        {
            "name": name,
            "versioning": "suspended",
            "replication": [],
            "replication_authoritative": True,
        },
    )


def test_non_empty_bucket_with_replication_rules_is_not_removed_even_when_forced(
    converge, run, server, located
):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[1]}))
    server.boto3().put_object(Bucket=name, Key="a", Body=b"1")
    for check in (True, False):
        result = run("bucket", {"name": name, "state": "absent", "force": True}, check=check)
        assert result["failed"] and "bucket with enabled replication rules" in result["msg"]
    run("bucket", {"name": name, "replication": [], "replication_authoritative": True})
    converge("bucket", {"name": name, "state": "absent", "force": True})


def test_removing_a_bucket_removes_its_replication_rules_and_targets(
    converge, run, server, located
):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[1]}))
    converge("bucket", {"name": name, "state": "absent"})
    assert converge("bucket", {"name": name, **STATES[0]})["bucket"]["replication"] == []
    assert targets(server, name) == []


@pytest.mark.parametrize(
    "target",
    [
        to("typo"),
        to("two", secret_key="a-wrong-secret-of-it"),
        to("one", region="eu-central-1", secret_key="a-wrong-secret-of-it"),
    ],
    ids=["bucket", "secret", "region and secret"],
)
def test_replication_rules_stay_unchanged_if_the_server_rejects_a_new_target(
    run, server, located, target
):
    name = server.new("replicated")
    run("bucket", located({"name": name, **STATES[1]}))
    before = server.boto3().get_bucket_replication(Bucket=name)["ReplicationConfiguration"]
    further = {"id": "more", "priority": 2, "target": to("two", "localhost")}
    desired = state(further, {**RULE, "target": target})
    assert run("bucket", located({"name": name, **desired}))["failed"]
    assert server.boto3().get_bucket_replication(Bucket=name)["ReplicationConfiguration"] == before
    assert targets(server, name) == [("127.0.0.1", "one")]


@pytest.mark.parametrize("restorable", [True, False])
def test_old_replication_setup_is_restored_if_the_server_rejects_the_new_rules(
    run, server, second, located, restorable
):
    """MinIO accepts a new target without object lock, and only then rejects the rules that use it. The module must undo the first step."""
    name = server.new("locked")
    second.boto3().create_bucket(Bucket=name, ObjectLockEnabledForBucket=True)
    working = located({"name": name, "object_lock": True, **state({**RULE, "target": to(name)})})
    assert not run("bucket", working).get("failed")
    if not restorable:
        second.boto3().delete_bucket(Bucket=name)
    result = run("bucket", located({"name": name, **state({**RULE, "target": to("two")})}))
    assert result["failed"] and ("was restored" in result["msg"]) is restorable, result
    if restorable:
        assert run("bucket", working)["changed"] is False
        server.boto3().put_object(Bucket=name, Key="a", Body=b"still sent")
        assert arrives(second, name, "a", b"still sent")
    else:
        assert "the rollback failed" in result["msg"]


def test_missing_or_unversioned_target_bucket_is_reported(run, server, second, located):
    second.boto3().create_bucket(Bucket="unversioned")
    for bucket, words in (
        ("unversioned", "does not have versioning enabled"),
        ("nowhere", "nowhere"),
    ):
        result = run(
            "bucket",
            located({"name": server.new("replicated"), **state({**RULE, "target": to(bucket)})}),
        )
        assert (
            result["failed"]
            and f"create the target http://127.0.0.1:{second.port}/{bucket}" in result["msg"]
        ), result
        assert words in result["msg"] and SECRET_KEY not in result["msg"]


@pytest.mark.nightly
def test_1000_replication_rules_are_accepted_and_1001_are_rejected(
    run, server, located, monkeypatch
):
    def desired(number):
        return {
            "name": name,
            **located(
                state(*({"id": str(n), "priority": n, "target": to("one")} for n in range(number)))
            ),
        }

    name = server.new()
    for check in (True, False):
        assert run("bucket", desired(1000), check=check).get("changed") is True
        assert (
            "a replication configuration must have at most 1000 rules, not 1001"
            in run("bucket", desired(1001), check=check)["msg"]
        )
    monkeypatch.setattr(Limit, "problem", lambda limit, measured: None)
    assert ", HTTP 4" in run("bucket", desired(1001))["msg"]


def test_removed_object_is_not_served_from_the_replica(run, server, second, located):
    name, s3 = server.new("replicated"), server.boto3()
    rule = {**RULE, "deletes": False, "target": to("one")}
    run("bucket", located({"name": name, **state(rule)}))
    version = s3.put_object(Bucket=name, Key=name, Body=b"personal data")["VersionId"]
    assert arrives(second, "one", name, b"personal data")
    s3.delete_object(Bucket=name, Key=name, VersionId=version)
    with pytest.raises(s3.exceptions.NoSuchKey):
        s3.get_object(Bucket=name, Key=name)
