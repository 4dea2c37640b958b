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
