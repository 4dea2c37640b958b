"""verify.yml, diagnose.yml and report.yml still report on the other hosts when one is down.

diagnose.yml and report.yml also copy their output to a directory that outlives an AWX job.
"""

from __future__ import annotations

import subprocess
import sys
import tarfile
from pathlib import Path

import pytest
import yaml

from tests.support import ROOT
from tests.support.network import free_port

pytestmark = pytest.mark.nightly

MASTER = "a master secret of these tests alone, long enough"


@pytest.mark.parametrize(
    ("playbook", "path"),
    [
        ("verify", "minio_report_path"),
        ("diagnose", "minio_diagnose_path"),
        ("report", "minio_report_path"),
    ],
)
def test_reporting_playbooks_still_cover_the_other_hosts_when_one_is_unreachable(
    server, tmp_path, playbook, path
):
    here = {
        "ansible_connection": "local",
        "ansible_become": False,
        "ansible_python_interpreter": sys.executable,
    }
    made, kept = tmp_path / "job" / "made.tar.gz", tmp_path / "host"
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump(
            {
                "minio_server": {
                    "hosts": {
                        "away": {"ansible_host": "127.0.0.1", "ansible_port": free_port()},
                        "127.0.0.1": here,
                    },
                    "vars": {
                        "minio_master_secret": MASTER,
                        "minio_tls_source": "none",
                        "minio_report_drift": False,
                        path: str(made),
                        "minio_report_keep_dir": str(kept),
                        "minio_server_drives": [{"path": "/mnt/drive1"}],
                        "minio_server_api_port": server.port,
                        "minio_api_endpoint": server.connection["endpoint"],
                        "minio_api_access_key": server.connection["access_key"],
                        "minio_api_secret_key": server.connection["secret_key"],
                    },
                }
            }
        )
    )
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            f"playbooks/{playbook}.yml",
            "-i",
            str(tmp_path / "hosts.yml"),
            "-e",
            "awx_workflow_job_id=7",
        ],
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
    )
    if playbook == "verify":
        assert done.returncode != 0 and "health: away: not reached" in done.stdout, done.stdout
        assert "ok      S3 round trip" in done.stdout
        return
    assert made.exists(), done.stdout
    assert (kept / made.name).read_bytes() == made.read_bytes()
    if playbook == "diagnose":
        with tarfile.open(made) as archive:
            assert any("127.0.0.1/" in name for name in archive.getnames())
        assert "away: could not be reached" in done.stdout
        # When AWX runs diagnose.yml after a failed workflow step, the playbook must fail too. Otherwise AWX would show the
        # workflow as successful.
        assert done.returncode != 0 and "an earlier step failed" in done.stdout
    else:
        assert done.returncode == 0 and "Hosts: away cannot be reached." in made.read_text()
