# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks work regardless of the controller's Ansible settings and working directory."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
MASTER = "q7Zt1uXv9LkPw3RbYc5NmHs8GdFjA2eKxT4oQy6V"


def play(place, playbook, *arguments, **environment):
    """Run a playbook from a directory without an ansible.cfg, against unreachable hosts."""
    hosts = {f"minio{number}": {"ansible_host": f"192.0.2.{number + 10}"} for number in (1, 2, 3)}
    variables = {
        "minio_master_secret": MASTER,
        "minio_server_drives": [{"path": "/mnt/minio/drive1"}],
        "minio_server_manage_hosts_file": True,
        "ansible_user": "ops",
        "ansible_become": True,
    }
    inventory = {
        "minio_server": {"hosts": hosts},
        "minio_lb": {"hosts": dict.fromkeys(hosts, {})},
        "all": {"vars": variables},
    }
    (place / "hosts.json").write_text(json.dumps(inventory))
    names = [name for name in os.environ if name.startswith(("ANSIBLE_", "PYTHONPATH"))]
    return subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "hosts.json"]
        + [ROOT / "playbooks" / playbook, *arguments],
        cwd=place,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
        env={
            **{name: value for name, value in os.environ.items() if name not in names},
            "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
            # Make any use of become fail, even if this test runs as root.
            "ANSIBLE_BECOME_EXE": "/no/sudo/here",
            "ANSIBLE_BECOME_ALLOW_SAME_USER": "1",
            **environment,
        },
    )


@pytest.mark.nightly
def test_credentials_playbook_works_without_sudo_or_the_repositorys_ansible_cfg(tmp_path):
    chosen = ("-e", "minio_credentials=root", "-e", f"minio_credentials_file={tmp_path}/root.json")
    done = play(tmp_path, "credentials.yml", *chosen)
    assert done.returncode == 0, done.stdout + done.stderr
    assert json.loads((tmp_path / "root.json").read_text())["secret_key"]
    assert (tmp_path / "root.json").stat().st_mode & 0o777 == 0o600


@pytest.mark.nightly
def test_relative_credentials_file_path_is_resolved_against_the_working_directory(tmp_path):
    chosen = ("-e", "minio_credentials=ca", "-e", "minio_credentials_file=oracle1-ca.crt")
    done = play(tmp_path, "credentials.yml", *chosen)
    assert done.returncode == 0, done.stdout + done.stderr
    ca_file = tmp_path / "oracle1-ca.crt"
    assert ca_file.read_text().startswith("-----BEGIN CERTIFICATE-----")
    # The CA certificate must be world-readable, because applications run as other users.
    assert ca_file.stat().st_mode & 0o777 == 0o644


def test_credentials_playbook_prints_the_keys_of_a_user_defined_in_the_manifest_file(tmp_path):
    manifest = tmp_path / "manifest.yml"
    manifest.write_text("users: [{name: bulk, policies: [readonly]}]")
    chosen = (
        "-e",
        "minio_credentials=user:bulk",
        "-e",
        f"minio_configure_manifest_file={manifest}",
    )
    done = play(tmp_path, "credentials.yml", *chosen)
    assert done.returncode == 0 and '"access_key": "bulk"' in done.stdout, done.stdout + done.stderr


@pytest.mark.nightly
@pytest.mark.parametrize("chosen", [False, True])
def test_hosts_use_the_system_python_unless_an_interpreter_is_configured(tmp_path, chosen):
    """A fake ssh runs Ansible's remote commands in a local shell."""
    newer, ssh, play = tmp_path / "bin/python3.13", tmp_path / "ssh", tmp_path / "play.json"
    newer.parent.mkdir()
    newer.write_text('#!/bin/sh\nexec /usr/bin/python3 "$@"\n')
    ssh.write_text('#!/bin/sh\nwhile [ $# -gt 2 ]; do shift; done\nexec sh -c "$2"\n')
    for program in (newer, ssh):
        program.chmod(0o755)
    role = {"name": "oracle1.minio.minio_cluster"}
    tasks = [
        {"ansible.builtin.import_role": role},
        {"ansible.builtin.setup": None},
        {"ansible.builtin.ping": None},
    ]
    play.write_text(json.dumps([{"hosts": "all", "gather_facts": True, "tasks": tasks}]))
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "host,", play, "-vvv"],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
        env={
            **os.environ,
            "PATH": f"{newer.parent}:{os.environ['PATH']}",
            "ANSIBLE_SSH_EXECUTABLE": str(ssh),
            **({"ANSIBLE_PYTHON_INTERPRETER": str(newer)} if chosen else {}),
        },
    )
    assert done.returncode == 0, done.stdout + done.stderr
    sent = [
        line for line in done.stdout.splitlines() if "SSH: EXEC" in line and "FOUND" not in line
    ]
    assert len(sent) == 3 and all((str(newer) in line) is chosen for line in sent), sent


@pytest.mark.nightly
def test_unrecognized_sudo_password_prompt_fails_with_a_hint_to_check_ansible_become_exe(tmp_path):
    for name, text in {
        "ssh": 'while [ $# -gt 2 ]; do shift; done\nexec sh -c "$2"',
        "sudo": "echo '[sudo: a] Password:'\nsleep 9",
    }.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    done = play(
        tmp_path,
        "preflight.yml",
        "-e",
        "ansible_become_password=a-long-password",
        ANSIBLE_SSH_EXECUTABLE=str(tmp_path / "ssh"),
        ANSIBLE_BECOME_EXE=str(tmp_path / "sudo"),
        ANSIBLE_TIMEOUT="2",
    )
    assert done.returncode and "Check ansible_become_method and ansible_become_exe" in " ".join(
        done.stdout.split()
    ), done.stdout


@pytest.mark.nightly
def test_preflight_runs_even_if_ansible_is_configured_with_the_free_strategy(tmp_path):
    done = play(tmp_path, "preflight.yml", ANSIBLE_STRATEGY="free")
    assert "UNREACHABLE" in done.stdout, done.stdout + done.stderr
