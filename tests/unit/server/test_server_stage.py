# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests for whether a node gets its MinIO binary from the controller or from another node. The hosts are local directories behind a fake ssh."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
RELEASE = "RELEASE.2026-01-02T03-04-05Z"
NODES = ["minio1", "minio2", "minio3"]
# A fake ssh script: it runs the command (the last argument) in a local directory that is named after the host (the argument before).
SSH = """#!/bin/sh
while [ $# -gt 2 ]; do shift; done
cd "%s/$1" 2>/dev/null || exit 255
exec sh -c "$2"
"""


class Hosts:
    """A simulated cluster of three hosts, each a local directory, and a controller with its own build of the MinIO binary."""

    def __init__(self, home: Path) -> None:
        self.home = home
        (home / "ssh").write_text(SSH % home)
        (home / "ssh").chmod(0o755)
        for node in NODES:
            (home / node).mkdir()

    def binary(self, node: str) -> Path:
        return self.home / node / "minio" / RELEASE / "minio"

    def have(self, node: str, build: str, came_as: str) -> None:
        """Put a fake MinIO binary and its checksum file on a node.

        The binary contains `build`, and the checksum is computed from `came_as`. Pass different
        values to simulate a corrupt binary.
        """
        path = self.binary(node)
        path.parent.mkdir(parents=True)
        path.write_text(build)
        digest = hashlib.sha256(came_as.encode()).hexdigest()
        path.with_suffix(".sha256").write_text(f"{digest}  {path.relative_to(self.home / node)}\n")

    def builds(self) -> list[str]:
        return [path.read_text() if (path := self.binary(node)).exists() else "" for node in NODES]

    def install(self, build: str, *arguments: str) -> list[str]:
        """Run the tasks that copy the MinIO binary to the nodes (stage.yml), with this build on the controller. Return the hosts that changed."""
        (self.home / "build").write_text(build)
        artifact = {
            "path": f"{self.home}/build",
            "release": RELEASE,
            "sha256": hashlib.sha256(build.encode()).hexdigest(),
        }
        (self.home / "play.json").write_text(
            json.dumps(
                [
                    {
                        "hosts": "minio_server",
                        "gather_facts": False,
                        "tasks": [
                            {
                                "ansible.builtin.include_role": {
                                    "name": "oracle1.minio.minio_server",
                                    "tasks_from": "stage",
                                }
                            }
                        ],
                    }
                ]
            )
        )
        (self.home / "vars.json").write_text(
            json.dumps(
                {
                    "__minio_server_install_dir": "minio",
                    "minio_server_pools": [{"hosts": NODES, "drives": ["/mnt/minio/drive1"]}],
                    "minio_server_drives": [{"path": "/mnt/minio/drive1"}],
                    "minio_release_cache_dir": f"{self.home}/cache",
                    "ansible_facts": {"architecture": "x86_64"},
                    "__minio_release_found": {"artifacts": {"server": {"amd64": artifact}}},
                    "ansible_python_interpreter": sys.executable,
                    "ansible_ssh_transfer_method": "piped",
                    "ansible_remote_tmp": f"{self.home}/tmp",
                }
            )
        )
        (self.home / "hosts.json").write_text(
            json.dumps({"minio_server": {"hosts": dict.fromkeys(NODES, {})}})
        )
        done = subprocess.run(
            [
                str(Path(sys.executable).with_name("ansible-playbook")),
                "-i",
                f"{self.home}/hosts.json",
                "-e",
                f"@{self.home}/vars.json",
                f"{self.home}/play.json",
                *arguments,
            ],
            cwd=ROOT,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
            env={
                **os.environ,
                "ANSIBLE_SSH_EXECUTABLE": f"{self.home}/ssh",
                "ANSIBLE_NOCOLOR": "1",
                "ANSIBLE_PIPELINING": "1",
            },
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return [
            line.split()[0]
            for line in done.stdout.splitlines()
            if "changed=" in line and "changed=0" not in line
        ]


@pytest.fixture
def hosts(tmp_path):
    return Hosts(tmp_path)


@pytest.mark.nightly
def test_corrupted_minio_binary_is_restored_from_another_node_not_from_the_controller(hosts):
    for node in ("minio1", "minio2"):
        hosts.have(node, "their build", "their build")
    hosts.have("minio3", "their bui", "their build")
    assert hosts.install("the controller's build", "--check") == ["minio3"]
    assert hosts.install("the controller's build") == ["minio3"]
    assert hosts.builds() == ["their build"] * 3


@pytest.mark.nightly
def test_new_node_copies_the_minio_binary_from_peers_even_if_ansible_limit_excludes_them(hosts):
    for node in ("minio1", "minio3"):
        hosts.have(node, "their build", "their build")
    assert hosts.install("the controller's build", "--limit", "minio2") == ["minio2"]
    assert hosts.builds() == ["their build"] * 3
