"""The collection causes no deprecation warning."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import sysconfig
from pathlib import Path

import pytest

from tests.support import ROOT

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


@pytest.mark.nightly
def test_plugins_playbooks_and_modules_cause_no_deprecation_warning(server, tmp_path):
    programs = Path(sys.executable).parent
    environment = {
        **{name: value for name, value in os.environ.items() if name != "PYTHONPATH"},
        # Include the collections that come with the Python package ansible.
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
    # Skip awx.yml: the collection awx.awx causes deprecation warnings of its own.
    playbooks = [str(path) for path in ROOT.glob("playbooks/*.yml") if path.stem != "awx"]
    for status, (program, *arguments) in (
        (0, ["python", "-c", IMPORT_ALL]),
        (0, ["ansible-playbook", "--diff", str(tmp_path / "play.json")]),
        (0, [*playbook, "--syntax-check", *playbooks]),
        # Expect exit status 2: preflight.yml evaluates every variable, then fails on the sample
        # inventory's placeholders before it connects to a host.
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
