# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replication to a second real server during outages and after data loss, and tiering to it."""

from __future__ import annotations

import os

import pytest
from minio import Minio

from tests.support.collection.modules import runner
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import running
from tests.support.waiting import eventually

pytestmark = pytest.mark.nightly


@pytest.fixture
def away(tmp_path):
    """A second MinIO server that acts as the off-site target of replication and tiering."""
    with running(tmp_path / "away") as server:
        yield server


def keys(server, bucket):
    return {
        item["Key"] for item in server.boto3().list_objects_v2(Bucket=bucket).get("Contents", [])
    }


def prepared(run, server, away):
    """Create a bucket that replicates to a bucket of the same name on the off-site server. Return the name."""
    bucket = server.new()
    assert not runner(away)(
        "apply", {"manifest": {"buckets": [{"name": bucket, "versioning": "enabled"}]}}
    ).get("failed")
    result = run(
        "apply",
        {
            "manifest": {
                "buckets": [
                    {
                        "name": bucket,
                        "versioning": "enabled",
                        "replication": [
                            {
                                "id": "offsite",
                                "priority": 1,
                                "target": {
                                    "endpoint": away.url,
                                    "bucket": bucket,
                                    "access_key": ACCESS_KEY,
                                    "secret_key": SECRET_KEY,
                                    "health_check_seconds": 5,
                                },
                            }
                        ],
                    }
                ]
            }
        },
    )
    assert not result.get("failed"), result["msg"]
    return bucket


def test_objects_written_during_an_outage_of_the_target_are_replicated_afterwards(
    run, server, away
):
    bucket, s3 = prepared(run, server, away), server.boto3()
    s3.put_object(Bucket=bucket, Key="before", Body=b"1")
    assert eventually(lambda: keys(away, bucket) == {"before"})
    away.nodes.kill(1)
    for number in range(5):
        s3.put_object(Bucket=bucket, Key=f"during-{number}", Body=b"2")
    away.nodes.start(1)
    s3.put_object(Bucket=bucket, Key="after", Body=b"3")
    assert eventually(lambda: keys(away, bucket) == keys(server, bucket), 90)


@pytest.mark.gate
def test_resync_restores_the_objects_that_the_target_has_lost(run, server, away):
    bucket, s3 = prepared(run, server, away), server.boto3()
    assert (
        run("replication_resync", {"buckets": [bucket], "action": "status"})["replication_resync"][
            "targets"
        ][0]["state"]
        == "none"
    )
    for number in range(5):
        s3.put_object(Bucket=bucket, Key=f"key-{number}", Body=os.urandom(1000))
    assert eventually(lambda: keys(away, bucket) == keys(server, bucket))
    away.mc("rm", "--recursive", "--force", "--versions", f"s3/{bucket}")
    assert keys(away, bucket) == set()

    checked = run("replication_resync", {"buckets": [bucket]}, check=True)
    assert (
        checked["changed"] is True
        and checked["replication_resync"]["targets"][0]["state"] == "pending"
        and keys(away, bucket) == set()
    )
    result = run("replication_resync", {"buckets": [bucket], "wait_timeout": 120})
    assert not result.get("failed"), result["msg"]
    target = result["replication_resync"]["targets"][0]
    assert (target["target"], target["state"]) == (
        f"{away.url.removeprefix('http://')}/{bucket}",
        "completed",
    )
    assert eventually(lambda: keys(away, bucket) == keys(server, bucket))
    everything = run("replication_resync", {"action": "status"})["replication_resync"]["targets"]
    assert (
        target in everything
        and run("replication_resync", {"buckets": [bucket], "action": "complete"})["changed"]
        is False
    )
    told = run("cluster_info", {"gather": ["replication"]})["info"]["replication"]["buckets"]
    assert [entry["bucket"] for entry in told if entry["bucket"] == bucket] == [bucket]


def test_resync_fails_for_a_bucket_without_replication(run, server):
    bucket = server.new()
    server.boto3().create_bucket(Bucket=bucket)
    for desired, words in (
        ({"buckets": [bucket]}, "has no replication target"),
        ({"buckets": ["nowhere"]}, "bucket nowhere does not exist"),
    ):
        result = run("replication_resync", desired)
        assert result["failed"] and words in result["msg"], result


def test_transitioned_object_is_read_from_the_remote_tier(run, server, away):
    """The tier is a second real server, and the lifecycle rule transitions objects after 0 days."""
    away.boto3().create_bucket(Bucket="glacier")
    body, bucket = os.urandom(300_000), server.new()
    result = run(
        "apply",
        {
            "manifest": {
                "tiers": [
                    {
                        "name": "GLACIER",
                        "type": "minio",
                        "endpoint": away.url,
                        "bucket": "glacier",
                        "access_key": ACCESS_KEY,
                        "secret_key": SECRET_KEY,
                    }
                ],
                "buckets": [
                    {
                        "name": bucket,
                        "lifecycle": [
                            {"id": "cold", "transition_days": 0, "transition_tier": "GLACIER"}
                        ],
                    }
                ],
            }
        },
    )
    assert not result.get("failed"), result["msg"]
    client: Minio = server.minio()
    server.boto3().put_object(Bucket=bucket, Key="old", Body=body)
    assert eventually(
        lambda: client.stat_object(bucket, "old").metadata.get("x-amz-storage-class") == "GLACIER",
        60,
    )
    there = [
        item["Size"] for item in away.boto3().list_objects_v2(Bucket="glacier").get("Contents", [])
    ]
    assert there == [len(body)]
    local = sum(path.stat().st_size for path in server.directory.glob(f"drive*/{bucket}/**/part.*"))
    assert local == 0 and server.boto3().get_object(Bucket=bucket, Key="old")["Body"].read() == body
