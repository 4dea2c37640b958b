"""Run site.yml with the oldest and the newest supported ansible-core, with `-vvv --diff`.

The runs change nothing, their output is not over-redacted, and no secret appears in the output or in any process.
"""

from __future__ import annotations

import contextlib
import json
import subprocess
import sys
import sysconfig
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.releases import GOTOOLCHAIN
from tests.support import ROOT
from tests.support.collection.credentials import MASTER, secret
from tests.support.scenario.hosts import NODES, PATIENCE, PLAN, SCENARIO, STATE
from tests.support.scenario.playbooks import command

# The ansible-core and Python versions to test, chosen by the scenario's Debian release: the oldest supported on Debian 12, the
# newest on 13.
VERSION, PYTHON = {
    "bookworm": ("ansible-core==2.19.14", "3.11"),
    "trixie": ("ansible-core==2.22.0", "3.13"),
}[PLAN["suite"]]
SECRETS = {
    "master": MASTER,
    "key": "PRIVATE KEY-----",
    **{name: secret(name) for name in ("root", "user:edge", "user:ocr", "prometheus", "grafana")},
}


@pytest.fixture
def libraries() -> Path:
    """Install the chosen ansible-core and return its directory."""
    target = STATE / "ansible-versions"
    subprocess.run(
        [
            str(Path(sys.executable).with_name("uv")),
            "pip",
            "install",
            "--quiet",
            "--target",
            str(target),
            "--python-version",
            PYTHON,
            "--only-binary",
            ":all:",
            VERSION,
            "--requirement",
            str(ROOT / "requirements.txt"),
        ],
        check=True,
    )
    return target


def containers(*options: str) -> set[str]:
    listing = ["docker", "ps", "--all", "--quiet", "--no-trunc", *options]
    return set(subprocess.check_output(listing, text=True).split())


@contextlib.contextmanager
def watched_processes() -> Iterator[set[str]]:
    """Watch all processes of the controller and the test hosts, and collect the names of secrets seen in their arguments or environment.

    MinIO's own environment is exempt, because it needs the root password.
    """
    found: set[str] = set()
    over = threading.Event()
    own = containers("--filter", f"network=oracle1-molecule-{SCENARIO}")
    assert len(own) >= len(NODES)
    # Other scenarios on this machine use the same secrets.
    others = containers() - own

    def look() -> None:
        while not over.is_set():
            for process in Path("/proc").glob("[0-9]*"):
                with contextlib.suppress(OSError):
                    groups = (process / "cgroup").read_text()
                    if any(other in groups for other in others):
                        continue
                    arguments = (process / "cmdline").read_bytes()
                    server = arguments.startswith(b"/usr/local/bin/minio\0")
                    text = (
                        arguments + (b"" if server else (process / "environ").read_bytes())
                    ).decode(errors="replace")
                    found.update(
                        f"{name}: {arguments[:60]!r}"
                        for name, value in SECRETS.items()
                        if value in text
                    )
            time.sleep(0.2)

    watcher = threading.Thread(target=look)
    watcher.start()
    try:
        yield found
    finally:
        over.set()
        watcher.join()


@pytest.mark.nightly
def test_run_with_the_oldest_or_newest_supported_ansible_core_changes_nothing(libraries):
    image = subprocess.run(
        ["docker", "inspect", "--format", "{{.Image}}", f"molecule-{SCENARIO}-{NODES[0]}"],
        text=True,
        capture_output=True,
        check=True,
    ).stdout.strip()
    # The directory that holds the collections bundled with the Python package `ansible`.
    collections = sysconfig.get_path("purelib")
    settings = {
        "PYTHONPATH": str(libraries),
        "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
        "HOME": "/root",
        "GOTOOLCHAIN": GOTOOLCHAIN,
        "LC_ALL": "C.UTF-8",
        "ANSIBLE_COLLECTIONS_PATH": f"{ROOT}/collections:{collections}",
        "MOLECULE_EPHEMERAL_DIRECTORY": str(STATE),
    }
    _ansible, _playbook, *arguments = command("site")
    with watched_processes() as found:
        done = subprocess.run(
            [
                "docker",
                "run",
                "--rm",
                "--network",
                f"oracle1-molecule-{SCENARIO}",
                *(word for item in settings.items() for word in ("--env", "=".join(item))),
                *(
                    word
                    for path in (ROOT, STATE, collections)
                    for word in ("--volume", f"{path}:{path}")
                ),
                "--workdir",
                str(ROOT),
                image,
                "python3",
                "-m",
                "ansible",
                "playbook",
                "site.yml",
                "-vvv",
                "--diff",
                *arguments,
            ],
            text=True,
            capture_output=True,
            check=False,
            timeout=900 * PATIENCE,
        )
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    assert found == set()
    told = done.stdout + done.stderr
    assert {
        name for name, value in SECRETS.items() if value in told or json.dumps(value)[1:-1] in told
    } == set()
    assert "REDACTED" not in told
    recap = done.stdout.rpartition("PLAY RECAP")[2]
    assert recap.count("changed=0 ") == len(NODES) + 1, recap
