"""Run site.yml with `-vvv --diff`.

The run changes nothing, its output is not over-redacted, and no secret appears in the output or in any process.
"""

from __future__ import annotations

import contextlib
import json
import subprocess
import threading
import time
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support import ROOT
from tests.support.collection.credentials import MASTER, secret
from tests.support.scenario.hosts import LAB, NODES, PATIENCE, SCENARIO
from tests.support.scenario.playbooks import command, environment

SECRETS = {
    "master": MASTER,
    "key": "PRIVATE KEY-----",
    **{name: secret(name) for name in ("root", "user:edge", "user:ocr", "prometheus", "grafana")},
}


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
def test_verbose_run_changes_nothing_and_shows_no_secret():
    with watched_processes() as found:
        done = subprocess.run(
            command("site", "-vvv", "--diff"),
            cwd=ROOT,
            env=environment(),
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
    assert recap.count("changed=0 ") == len(LAB) + 1, recap
