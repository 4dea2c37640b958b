# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Type the manual's commands in a checkout whose cluster has only its API."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

from tests.support import ROOT
from tests.support.collection.credentials import MASTER
from tests.support.network import free_port
from tests.support.server import Server

CONFIGURE = "ansible-playbook playbooks/configure.yml -i inventories/prod"


class Operator:
    def __init__(self, folder: Path, server: Server, checkout: Path = ROOT) -> None:
        self.folder, self.checkout = folder, checkout
        (folder / "inventories/prod").mkdir(parents=True)
        (folder / "playbooks").symlink_to(checkout / "playbooks")
        self.variables: dict[str, Any] = {
            "minio_master_secret": MASTER,
            "minio_tls_source": "none",
            "minio_api_endpoint": server.url,
            "minio_api_access_key": server.access_key,
            "minio_api_secret_key": server.secret_key,
        }

    def list_users(self, *users: dict[str, Any]) -> None:
        self.variables["minio_configure_manifest"] = {"buckets": [{"name": "data"}], "users": users}

    def run(self, command: str) -> tuple[int, str]:
        """Return a command's exit status and output."""
        hosts = {"minio1": {"ansible_host": "127.0.0.1", "ansible_port": free_port()}}
        inventory = {"minio_server": {"hosts": hosts, "vars": self.variables}}
        (self.folder / "inventories/prod/hosts.json").write_text(json.dumps(inventory))
        own = {
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "ANSIBLE_CONFIG": str(self.checkout / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(self.checkout / "collections"),
        }
        done = subprocess.run(
            ["sh", "-c", command],
            cwd=self.folder,
            env=os.environ | own,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout + done.stderr

    def type(self, command: str, fails: bool = False) -> str:
        status, output = self.run(command)
        assert bool(status) is fails, output
        return output
