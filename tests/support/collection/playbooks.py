# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run tasks on localhost with ansible-playbook."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import yaml

from tests.support import ROOT
from tests.support.network import free_port

MASTER = "a master secret of these tests alone, long enough"


def play(tmp_path, tasks, server, *options, environment=None, **variables):
    """Run the tasks on localhost with -vvv and --diff, and return Ansible's output."""
    book = tmp_path / "play.yml"
    defaults = {**server.connection} if environment is None else {}
    book.write_text(
        yaml.safe_dump(
            [
                {
                    "hosts": "localhost",
                    "gather_facts": False,
                    "connection": "local",
                    "tasks": tasks,
                    "module_defaults": {"group/oracle1.minio.minio": defaults},
                    "vars": {"ansible_python_interpreter": sys.executable, **variables},
                }
            ]
        )
    )
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible-playbook")),
            "-i",
            "localhost,",
            str(book),
            "-vvv",
            "--diff",
            *options,
        ],
        cwd=ROOT,
        env={**os.environ, **(environment or {})},
        capture_output=True,
        text=True,
        timeout=300,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr


def on_nodes(nodes, playbook, *options, unreachable=()):
    """Run a playbook with this machine as the host of each node. They need `own_addresses`."""
    endpoint = nodes.endpoint()
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    away = {"ansible_host": "127.0.0.1", "ansible_port": free_port()}
    hosts = {
        f"127.0.0.{n}": {
            **(away if n in unreachable else here),
            "minio_server_api_port": int(nodes.address(n).rpartition(":")[2]),
        }
        for n in nodes.all
    }
    group = {
        "hosts": hosts,
        "vars": {
            "ansible_become": False,
            "minio_master_secret": MASTER,
            "minio_tls_source": "none",
            "minio_server_drives": [{"path": "/mnt/drive1"}],
            "minio_api_endpoint": endpoint.url,
            "minio_api_access_key": endpoint.access_key,
            "minio_api_secret_key": endpoint.secret_key,
        },
    }
    inventory = nodes.directory / "hosts.yml"
    inventory.write_text(yaml.safe_dump({"minio_server": group}))
    program = Path(sys.executable).with_name("ansible-playbook")
    return subprocess.run(
        [program, f"playbooks/{playbook}.yml", "-i", inventory, *options],
        cwd=ROOT,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
