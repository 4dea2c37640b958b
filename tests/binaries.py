# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the default MinIO server and the mc client into the controller's cache, using the Ansible role that a real deployment uses.

    binaries.py [ARCH..] [VARIABLE=VALUE..] ['{"VARIABLE": VALUE}'..]

ARCH is amd64 or arm64. The default is this machine's architecture.
"""

from __future__ import annotations

import platform
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
PLAY = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.include_role:
        name: oracle1.minio.minio_server
        tasks_from: release
      vars:
        __minio_release_architectures: [%s]
"""


def main() -> int:
    variables = [
        argument for argument in sys.argv[1:] if "=" in argument or argument.startswith("{")
    ]
    architectures = [argument for argument in sys.argv[1:] if argument not in variables]
    with tempfile.NamedTemporaryFile("w", suffix=".yml") as playbook:
        playbook.write(
            PLAY
            % ", ".join(
                architectures or [{"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]]
            )
        )
        playbook.flush()
        return subprocess.run(
            [
                "ansible-playbook",
                "-i",
                "localhost,",
                playbook.name,
                *(word for variable in variables for word in ("-e", variable)),
            ],
            cwd=ROOT,
            check=False,
        ).returncode


if __name__ == "__main__":
    sys.exit(main())
