"""Which tasks the playbooks run. No host is contacted."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest


def playbook(*arguments: str) -> str:
    done = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), "-i", "inventories/demo", *arguments],
        cwd=Path(__file__).resolve().parents[3],
        env={
            **os.environ,
            "ANSIBLE_SSH_EXECUTABLE": "/bin/false",
            "ANSIBLE_STDOUT_CALLBACK": "default",
        },
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.nightly
@pytest.mark.parametrize(("tags", "visits"), [("lb,verify", True), ("configure,verify", False)])
def test_host_that_left_is_visited_only_by_runs_that_update_services(
    tags: str, visits: bool
) -> None:
    leaving = {"lb9": {"address": "127.0.0.1", "parts": ["load_balancer"]}}
    run = json.dumps({"__minio_run": {"leaving": leaving}})
    assert ("[lb9]" in playbook("playbooks/_leave.yml", "--tags", tags, "-e", run)) is visits
