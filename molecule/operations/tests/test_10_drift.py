"""The drift report names what an operator has changed, and nothing else."""

from __future__ import annotations

from tests.support.scenario.hosts import ssh
from tests.support.scenario.playbooks import drift


def test_drift_report_names_the_changed_bucket_and_the_host_with_the_changed_file(
    cluster, tmp_path
):
    cluster.mc("version", "suspend", "oracle1/oracle1-backups")
    ssh("minio2", "chmod", "600", "/etc/minio/certs/CAs/ca.crt")
    try:
        status, found, output = drift(tmp_path)
    finally:
        # Undo the changes immediately: if minio2 restarted now, it could not read its CA
        # certificate.
        cluster.mc("version", "enable", "oracle1/oracle1-backups")
        ssh("minio2", "chmod", "644", "/etc/minio/certs/CAs/ca.crt")
    assert status == 2, output[-3000:]
    assert [(entry["host"], entry["object"]) for entry in found["drift"]] == [
        ("cluster", "bucket oracle1-backups"),
        ("minio2", "/etc/minio/certs/CAs/ca.crt"),
    ]
    assert found["drift"][0]["differences"] == {
        "versioning": {"before": "suspended", "after": "enabled"}
    }
    assert (
        'oracle1_minio_drift_objects{host="minio2"} 1'
        in (tmp_path / "oracle1_minio_drift.prom").read_text()
    )
    assert cluster.secret_key not in output
    status, found, output = drift(tmp_path)
    assert (status, found["status"], found["drift"]) == (0, "none", []), output[-3000:]
