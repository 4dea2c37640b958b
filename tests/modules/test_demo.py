# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make demo` can be run again: while it is up, after Ctrl-C, and after a host was removed."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import time
from collections.abc import Iterator

import pytest

from tests.support import ROOT

REPORT = ROOT / "build/lab/demo/verify.json"
# Grafana's packages come from the internet. The Molecule scenarios test its role with a stand-in.
ENVIRONMENT = {**os.environ, "ANSIBLE_SKIP_TAGS": "grafana"}
pytestmark = [pytest.mark.nightly, pytest.mark.extended]


def docker(*words: str) -> str:
    return subprocess.run(
        ["docker", *words], check=True, text=True, capture_output=True
    ).stdout.strip()


def make(target: str = "demo") -> str:
    done = subprocess.run(
        ["make", target],
        cwd=ROOT,
        env=ENVIRONMENT,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        check=False,
    )
    assert done.returncode == 0, done.stdout[-6000:]
    assert "DEPRECATION" not in done.stdout
    assert not re.search(r"^PLAY \[.*\s+PLAY ", done.stdout, re.MULTILINE), "a play is empty"
    assert not re.search(r"\d:\d\d:\d\d.*\*$", done.stdout, re.MULTILINE), "a bare timestamp"
    return done.stdout


def serves() -> bool:
    """Return whether the demo cluster passed its last verify run, and still has the object that the test stored at the start."""
    checks = json.loads(REPORT.read_text())["checks"]
    return (
        all(check["ok"] for check in checks)
        and docker("exec", "demo-minio1", "mc", "cat", KEPT) == "kept"
    )


KEPT = "demo/oracle1-backups/kept"


@pytest.fixture(scope="module", autouse=True)
def _demo() -> Iterator[None]:
    """Start the demo and store an object. Stop it afterwards, unless it was running before."""
    before = docker("ps", "-q", "-f", "label=oracle1.lab=demo")
    make()
    docker("exec", "demo-minio1", "sh", "-c", f"printf kept | mc pipe --quiet {KEPT}")
    yield
    if not before:
        make("demo-down")


def test_make_demo_succeeds_while_the_demo_is_running() -> None:
    assert "The oracle1 demo cluster is serving" in make() and serves()


def test_make_demo_recreates_a_deleted_container_with_its_old_drive() -> None:
    drive = docker("exec", "demo-minio2", "cat", "/mnt/minio/drive1/.minio.sys/format.json")
    docker("rm", "-f", "demo-minio2")
    make()
    assert serves()
    assert docker("exec", "demo-minio2", "cat", "/mnt/minio/drive1/.minio.sys/format.json") == drive


@pytest.mark.parametrize("line", ["Start the hosts", "TASK [oracle1.minio.minio_server : "])
def test_make_demo_resumes_after_an_interrupt(line: str) -> None:
    docker("rm", "-f", "demo-minio3")
    with subprocess.Popen(
        ["make", "demo"],
        cwd=ROOT,
        env=ENVIRONMENT,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        start_new_session=True,
        # Restore SIGINT: background jobs of a shell ignore it, and the demo would inherit that.
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as run:
        next(text for text in run.stdout if line in text)
        time.sleep(1)
        os.killpg(run.pid, signal.SIGINT)
        assert "Interrupted. Run `make demo` again" in run.communicate(timeout=60)[0]
    make()
    assert serves()
