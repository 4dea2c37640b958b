"""The checks that playbooks/move.yml runs before it copies data."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[3]
PLAY = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: move
"""


@pytest.mark.nightly
@pytest.mark.parametrize(
    "held, accepted",
    [(None, True), ({"deployment_id": "old"}, True), ({"deployment_id": "another"}, False)],
    ids=["empty", "copied before", "after site.yml"],
)
def test_data_migration_refuses_target_drives_that_belong_to_another_cluster(
    tmp_path, held, accepted
):
    (tmp_path / "play.yml").write_text(PLAY)
    given = {
        "ansible_python_interpreter": sys.executable,
        "minio_server_drives": [{"path": "/mnt/minio/drive1"}],
        "minio_move_from": {
            "host": "localhost",
            "deployment": "old",
            "kept_by": {},
            "drives": {"/mnt/minio/drive1": "/srv"},
        },
        "__minio_server_seen": {
            "facts": {"drives": [{"path": "/mnt/minio/drive1", "format_json": held}]}
        },
    }
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "--check",
            "-i",
            "localhost,",
            str(tmp_path / "play.yml"),
            "-e",
            json.dumps(given),
        ],
        cwd=ROOT,
        text=True,
        capture_output=True,
        check=False,
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
    )
    assert (done.returncode == 0) == accepted, done.stdout + done.stderr
    assert accepted or "already belongs to another cluster" in done.stdout
