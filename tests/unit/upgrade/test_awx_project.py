# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the inventory plugin awx_project, an AWX job sees the same inventory as a command-line run."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.collection.awx import JOB, write_script

ROOT = Path(__file__).resolve().parents[3]

FILES = {
    "prod/hosts.yml": """
all:
  children:
    minio_server:
      vars: {loses_to_all: inline, rank: server, ansible_group_priority: 0}
      children:
        second: {hosts: {zeus: {ansible_port: 2222}, hera: }}
        first: {hosts: {"minio[9:10]": }}
    minio_lb: {hosts: {minio9: , zeus: }, vars: {rank: lb}}
    minio_monitoring:
  hosts: {alone: }
""",
    "prod/group_vars/all/main.yml": """
loses_to_all: all
beside: "{{ lookup('file', inventory_dir ~ '/.beside') }}"
literal: !unsafe "{{ text }}"
""",
    "prod/group_vars/first.yml": "rank: first",
    "prod/host_vars/zeus.yml": "own: zeus",
    "prod/.beside": "a file",
    "probe.yml": """
- hosts: all
  gather_facts: false
  serial: 1
  tasks:
    - ansible.builtin.debug:
        msg: >-
          {{ [groups, group_names, inventory_file, loses_to_all, beside, literal, hostvars.localhost.loses_to_all,
          rank | default(0), own | default(0), ansible_port | default(0), deleted | default(0)] | to_json }}
""",
}
COPY = {"all": {"vars": {"deleted": "stale"}}, "minio_server": {"hosts": ["hera", "gone", "zeus"]}}


@pytest.fixture
def project(tmp_path: Path) -> Path:
    for name, text in FILES.items():
        path = tmp_path / "project" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return tmp_path / "project"


def run(project: Path, tool: str, *arguments: str | Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [Path(sys.executable).with_name(tool), *arguments],
        cwd=project,
        env={**os.environ, **JOB, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg")},
        text=True,
        capture_output=True,
        check=False,
    )


def script(project: Path, source: str) -> Path:
    group = {"awx_project": {"vars": {"minio_awx_inventory": source}}}
    return write_script(project.parent, {**COPY, **group})


@pytest.mark.nightly
@pytest.mark.parametrize("source", ["prod", "prod/hosts.yml"])
def test_awx_job_sees_the_same_inventory_as_a_command_line_run(project: Path, source: str) -> None:
    laptop = run(project, "ansible-playbook", "probe.yml", "-i", source)
    job = run(project, "ansible-playbook", "probe.yml", "-i", script(project, source))
    assert laptop.returncode == 0 and laptop.stdout.count("ok=1") == 5, laptop
    assert (job.stdout, job.stderr) == (laptop.stdout, laptop.stderr)


def test_awx_job_fails_if_the_inventory_files_are_missing(project: Path) -> None:
    job = run(project, "ansible-playbook", "probe.yml", "-i", script(project, "moved"))
    assert job.returncode != 0 and "PLAY" not in job.stdout
    assert "Cannot read the inventory moved (minio_awx_inventory)" in job.stderr


def test_awx_inventory_without_the_awx_project_group_is_used_unchanged(project: Path) -> None:
    copy = write_script(project.parent, {**COPY, "_meta": {"hostvars": {}}})
    job = run(project, "ansible-inventory", "--list", "-i", copy)
    assert json.loads(job.stdout)["minio_server"] == COPY["minio_server"] and not job.stderr
