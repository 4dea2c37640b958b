# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the arm64 server that the role builds: under emulation, or natively on an arm64 machine."""

from __future__ import annotations

import os
import re
import shlex
import shutil
import subprocess

import pytest

from tests.releases import installed
from tests.support.builds import ARCH, built
from tests.support.server import running

# The checker's faults that take little time under emulation. Most of them make a node heal, which exercises ARM's erasure coding.
FAULTS = ("disconnect", "kill", "partition", "power-loss", "single-outage")


@pytest.fixture(scope="module")
def executable(tmp_path_factory) -> str:
    """The default build for arm64, or a script that emulates it. The first build takes some minutes."""
    path = built("all", arch="arm64")
    if ARCH == "arm64":
        return path
    emulator = shutil.which("qemu-aarch64-static") or shutil.which("qemu-aarch64")
    assert emulator, "no arm64 emulator found; install the package qemu-user-static"
    script = tmp_path_factory.mktemp("arm64") / "minio"
    # `exec`, so that signals reach the server.
    script.write_text(f'#!/bin/sh\nexec {shlex.join([emulator, path])} "$@"\n')
    script.chmod(0o755)
    return str(script)


@pytest.fixture
def client(executable, tmp_path):
    with running(tmp_path, executable=executable) as server:
        yield server.boto3(read_timeout=120, retries={"max_attempts": 1})


def test_arm64_server_reports_its_release(executable):
    said = subprocess.run(
        [executable, "--version"], text=True, capture_output=True, check=True, timeout=120
    ).stdout
    assert f"minio version {installed()} " in said
    assert "linux/arm64" in said


def test_arm64_server_stores_and_returns_an_object(client):
    content = os.urandom(5 * 1024 * 1024)
    client.create_bucket(Bucket="emulated")
    client.put_object(Bucket="emulated", Key="five megabytes", Body=content)
    assert client.get_object(Bucket="emulated", Key="five megabytes")["Body"].read() == content
    assert [item["Size"] for item in client.list_objects_v2(Bucket="emulated")["Contents"]] == [
        len(content)
    ]


def test_three_arm64_servers_lose_no_write_and_stay_available_under_faults(check, executable):
    # Few clients, because emulated servers are slow and the checker keeps its usual timeouts.
    output = check(
        executable, f"-faults={','.join(FAULTS)}", "-clients=2", "-duration=2m", "-seed=1"
    )
    injected = re.search(r"(?m)^faults: (.*)", output)[1]
    assert set(re.findall(r"\d+ ([\w-]+)", injected)) == set(FAULTS)
    assert int(re.search(r"(\d+) answers to final reads", output)[1]) > 200
    assert "writes while no fault was active" in output
