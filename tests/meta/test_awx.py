# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""AWX offers each playbook, and its image has the tested versions."""

from __future__ import annotations

import importlib.metadata
import json
import os
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

from tests.meta import repository
from tests.support import ROOT


def test_each_playbook_has_a_template_or_the_guide_says_why_not():
    templates = repository.load("roles/minio_operations/vars/main/awx.yml")["__minio_awx_templates"]
    without = repository.text("docs/awx.md").partition("## Playbooks without a template")[2]
    for path in ROOT.glob("playbooks/[a-z]*.yml"):
        assert (f"`{path.name}`" in without) != any(
            one["playbook"] == path.stem for one in templates
        ), path.name


def test_execution_environment_pins_the_tested_versions():
    def tested(name):
        folder = Path(sysconfig.get_path("purelib"), "ansible_collections", *name.split("."))
        return json.loads((folder / "MANIFEST.json").read_text())["collection_info"]["version"]

    pinned = repository.load("execution-environment.yml")["dependencies"]
    assert (
        pinned["ansible_core"]["package_pip"]
        == f"ansible-core=={importlib.metadata.version('ansible-core')}"
    )
    assert pinned["galaxy"]["collections"] == [
        {"name": one["name"], "version": tested(one["name"])}
        for one in repository.load("requirements.yml")["collections"]
    ]


@pytest.mark.nightly
def test_only_awx_yml_needs_awx_awx_and_says_how_to_install_it(tmp_path: Path) -> None:
    for name in repository.load("galaxy.yml")["dependencies"]:
        folder = Path("ansible_collections", *name.split("."))
        (tmp_path / folder).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / folder).symlink_to(sysconfig.get_path("purelib") / folder)

    def playbook(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [
                Path(sys.executable).with_name("ansible-playbook"),
                "-i",
                "inventories/demo",
                *arguments,
            ],
            cwd=ROOT,
            env={
                **os.environ,
                "ANSIBLE_COLLECTIONS_PATH": f"{ROOT / 'collections'}:{tmp_path}",
                "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false",
                "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
            },
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )

    parsed = playbook("--syntax-check", *ROOT.glob("playbooks/[a-z]*.yml"))
    assert parsed.returncode == 0, parsed.stderr
    refused = playbook("playbooks/awx.yml")
    said = " ".join((refused.stdout + refused.stderr).split())
    assert refused.returncode and "ansible-galaxy collection install 'awx.awx:" in said, said
