"""Neither the oldest nor the newest ansible-core finds anything deprecated in this collection."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest
from conftest import ROOT

UV = Path(sys.executable).with_name("uv")
# Each with a Python that it runs on.
VERSIONS = {"2.19.0": sys.executable, "2.22.0": "3.13"}
IMPORT_ALL = """
import importlib, pathlib
from ansible.plugins.loader import init_plugin_loader
init_plugin_loader()
for path in pathlib.Path("plugins").rglob("*.py"):
    importlib.import_module(".".join(["ansible_collections.oracle1.minio", *path.with_suffix("").parts]))
"""
TASKS = [
    {"oracle1.minio.bucket": {"name": "deprecations"}},
    {"oracle1.minio.user": {"name": "deprecations", "user_secret_key": "a-secret-of-this-test"}},
    {
        "oracle1.minio.apply": {
            "manifest": {"buckets": [{"name": "deprecations", "tags": {"a": "b"}}]}
        }
    },
    {"oracle1.minio.manifest_info": {}},
    {"oracle1.minio.cluster_info": {}},
    {"oracle1.minio.user": {"name": "deprecations", "state": "absent"}},
    {"oracle1.minio.bucket": {"name": "deprecations", "state": "absent"}},
]


def install(version: str, folder: Path) -> Path:
    """The folder with the programs of that ansible-core."""
    python = VERSIONS[version]
    # Else uv fetches a Python from GitHub.
    if python != sys.executable and shutil.which("micromamba"):
        create = ["micromamba", "create", "-qy", "-c", "conda-forge", "-p", str(folder / "python")]
        subprocess.run([*create, f"python={python}"], check=True)
        python = str(folder / "python/bin/python")
    subprocess.run([UV, "venv", "-q", "--python", python, folder / "venv"], check=True)
    packages = [f"ansible-core=={version}", "-r", str(ROOT / "requirements.txt")]
    subprocess.run([UV, "pip", "install", "-q", "--python", folder / "venv", *packages], check=True)
    return folder / "venv/bin"


@pytest.mark.nightly
@pytest.mark.parametrize("version", VERSIONS)
def test_plugins_playbooks_and_modules_cause_no_deprecation_warning(version, server, tmp_path):
    programs = install(version, tmp_path)
    environment = {
        **{name: value for name, value in os.environ.items() if name != "PYTHONPATH"},
        # With the collections of the package ansible.
        "ANSIBLE_COLLECTIONS_PATH": f"{ROOT}/collections:{sysconfig.get_path('purelib')}",
        "ANSIBLE_DEPRECATION_WARNINGS": "true",
    }
    play = {
        "hosts": "localhost",
        "gather_facts": False,
        "module_defaults": {"group/oracle1.minio.minio": server.connection},
        "tasks": TASKS,
    }
    (tmp_path / "play.json").write_text(json.dumps([play]))
    playbook = ["ansible-playbook", "-i", "inventories/prod"]
    # awx.awx has warnings of its own.
    playbooks = [str(path) for path in ROOT.glob("playbooks/*.yml") if path.stem != "awx"]
    for status, (program, *arguments) in (
        (0, ["python", "-c", IMPORT_ALL]),
        (0, ["ansible-playbook", "--diff", str(tmp_path / "play.json")]),
        (0, [*playbook, "--syntax-check", *playbooks]),
        # It evaluates every variable, and stops at the sample's placeholders before any connection.
        (2, [*playbook, "playbooks/preflight.yml", "-e", "ansible_ssh_executable=false"]),
    ):
        done = subprocess.run(
            [programs / program, *arguments],
            cwd=ROOT,
            env=environment,
            text=True,
            capture_output=True,
            check=False,
        )
        assert done.returncode == status, done.stdout[-3000:] + done.stderr
        assert "DEPRECATION WARNING" not in done.stdout + done.stderr, done.stderr
