"""After an outage, the cluster heals the missed writes by itself. verify.yml and status.yml fail until it has finished."""

from __future__ import annotations

import json

import pytest

from tests.support.scenario.changes import MACHINES
from tests.support.scenario.health import repaired, wait_until, whole
from tests.support.scenario.hosts import MONITOR, NODES, node_url, ssh
from tests.support.scenario.playbooks import play

AWAY = NODES[-1]
METRICS = "/var/lib/prometheus/node-exporter/oracle1_minio_host.prom"


def pending_metric() -> float:
    """Return the number of pending repairs that the metrics report, summed over the nodes that stayed up."""
    return sum(
        float(line.split()[1])
        for node in NODES[:-1]
        for line in ssh(node, "cat", METRICS).stdout.splitlines()
        if line.startswith("oracle1_minio_repair_pending ")
    )


def test_healing_service_runs_on_every_node_with_credentials_in_a_private_file(cluster):
    for node in NODES:
        assert ssh(node, "systemctl", "is-active", "minio-healer").stdout == "active\n"
        assert ssh(node, "stat", "-c", "%U %a", "/etc/minio/healer.json").stdout == "root 600\n"
        assert cluster.secret_key not in ssh(node, "systemctl", "show", "minio-healer").stdout


@pytest.mark.nightly
def test_verify_and_status_playbooks_fail_after_an_outage_until_all_objects_are_healed(
    cluster, bucket
):
    client = cluster.boto3(node_url(NODES[0]))
    keys = [f"deep/{number}" for number in range(100)]
    wait_until("the cluster is healthy", lambda: whole() and repaired())
    with MACHINES.without(AWAY):
        for key in keys:
            client.put_object(Bucket=bucket, Key=key, Body=key.encode())
        if MONITOR:
            wait_until("the metric shows pending repairs", pending_metric)
        assert play("status").status != 0
        verified = play("verify")
        assert verified.status != 0 and "redundancy: " in verified.text, verified.text[-3000:]
        # Kill a node that has queued repairs for the stopped node, to check that its queue survives a crash.
        ssh(NODES[0], "systemctl", "kill", "-s", "KILL", "minio", "minio-healer")
    verified = play("verify")
    assert verified.status == 0, verified.text[-3000:]
    assert play("status").status == 0
    with MACHINES.without(NODES[1]):
        for key in keys:
            assert client.get_object(Bucket=bucket, Key=key)["Body"].read() == key.encode()
    if MONITOR:
        wait_until("the metric is 0 again", lambda: not pending_metric())


@pytest.mark.nightly
def test_periodic_background_scan_repairs_an_object_with_bit_rot(s3, bucket):
    s3.put_object(Bucket=bucket, Key="rotten", Body=bytes(300_000))
    part = ssh(AWAY, "find", f"/mnt/minio/drive1/{bucket}", "-name", "part.1").stdout.strip()
    good = ssh(AWAY, "sha256sum", part).stdout
    ssh(AWAY, "dd", "if=/dev/urandom", f"of={part}", "bs=64", "seek=20", "count=1", "conv=notrunc")
    assert ssh(AWAY, "sha256sum", part).stdout != good
    MACHINES.make_scrub_due()
    wait_until(
        "the scrub has repaired the part", lambda: ssh(AWAY, "sha256sum", part).stdout == good, 300
    )


@pytest.mark.nightly
def test_heal_playbook_repairs_outdated_bucket_settings(s3, bucket, tmp_path):
    copy = f"/mnt/minio/drive1/.minio.sys/buckets/{bucket}/.metadata.bin"
    ssh(AWAY, "cp", "-a", copy, f"/var/tmp/{bucket}")
    s3.put_bucket_tagging(Bucket=bucket, Tagging={"TagSet": [{"Key": "team", "Value": "ocr"}]})
    ssh(AWAY, "sh", "-c", f"rm -r {copy} && mv /var/tmp/{bucket} {copy}")
    outdated = ssh(AWAY, "sha256sum", f"{copy}/xl.meta").stdout
    done = play("heal", "-e", f"minio_heal_report={tmp_path}/heal.json")
    assert done.status == 0, done.text[-3000:]
    assert ssh(AWAY, "sha256sum", f"{copy}/xl.meta").stdout != outdated
    report = json.loads((tmp_path / "heal.json").read_text())
    assert bucket in [item["bucket"] for item in report["buckets"]]
    assert bool(report["not_checked"]) == (MACHINES.journal(AWAY) is None)
