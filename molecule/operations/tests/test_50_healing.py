"""Damaged and missed objects are healed."""

from __future__ import annotations

import json
import os

from tests.support.scenario.health import repaired, settled, wait_until
from tests.support.scenario.hosts import node_url, ssh
from tests.support.scenario.playbooks import play


def test_deep_scan_finds_and_heals_a_corrupted_part(s3, bucket):
    body = os.urandom(300_000)
    s3.put_object(Bucket=bucket, Key="whole", Body=body)
    part = ssh("minio2", "sh", "-c", f"ls /mnt/minio/drive1/{bucket}/whole/*/part.1").stdout.strip()
    good = ssh("minio2", "sha256sum", part).stdout
    ssh(
        "minio2",
        "dd",
        "if=/dev/urandom",
        f"of={part}",
        "bs=64",
        "seek=20",
        "count=1",
        "conv=notrunc",
    )
    assert ssh("minio2", "sha256sum", part).stdout != good
    run = play(
        "heal", "-e", json.dumps({"minio_heal_buckets": [bucket], "minio_heal_scan": "deep"})
    )
    assert (
        run.status == 0
        and run.result("heal | Check and repair every object")["results"][0]["heal"]["healed"] == 1
    ), run.text[-3000:]
    assert ssh("minio2", "sha256sum", part).stdout == good
    assert s3.get_object(Bucket=bucket, Key="whole")["Body"].read() == body


def test_small_object_replaced_by_a_large_one_during_an_outage_is_readable_after_healing(
    cluster, bucket
):
    client = cluster.boto3(node_url("minio1"), response_checksum_validation="when_required")
    keys, body = [f"grown{number}" for number in range(8)], os.urandom(300_000)
    for key in keys:
        client.put_object(Bucket=bucket, Key=key, Body=b"small")
    for away in ("minio2", "minio3"):
        ssh(away, "systemctl", "stop", "minio")
        try:
            if away == "minio2":
                for key in keys:
                    client.put_object(Bucket=bucket, Key=key, Body=body)
            else:
                # With one node down, each read needs both remaining drives, so success proves that minio2's drive was healed.
                assert all(
                    client.get_object(Bucket=bucket, Key=key)["Body"].read() == body for key in keys
                )
        finally:
            ssh(away, "systemctl", "start", "minio")
            wait_until(f"{away} uses all drives", lambda: settled(away))
        wait_until("no repair is pending", repaired)
