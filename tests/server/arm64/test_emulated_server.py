# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the arm64 server that the role builds: under emulation, or natively on an arm64 machine."""

from __future__ import annotations

import json
import os
import re
import secrets
import shlex
import shutil
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from pathlib import Path

import boto3
import pytest
from botocore.config import Config

from ansible_collections.oracle1.minio.plugins.module_utils._release.binary import (
    controller_architecture,
)
from tests.releases import builds
from tests.support import ROOT

START_SECONDS = 120
# The checker's faults that take little time under emulation. Most of them make a node heal, which exercises ARM's erasure coding.
FAULTS = ("disconnect", "kill", "partition", "power-loss", "single-outage")


@pytest.fixture(scope="module")
def artifact() -> dict:
    """Build the default MinIO release for arm64, and return the result of the module `release`. The first build takes some minutes."""
    build = builds()
    arguments = {
        "wanted": [
            {"component": "server", "release": build["release"], "architectures": ["arm64"]}
        ],
        "catalogue": build["entries"],
    }
    done = subprocess.run(
        [
            str(Path(sys.executable).with_name("ansible")),
            "localhost",
            "-m",
            "oracle1.minio.release",
            "-a",
            json.dumps(arguments),
        ],
        cwd=ROOT,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        check=False,
        env={
            **os.environ,
            "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
            "ANSIBLE_LOCALHOST_WARNING": "false",
        },
    )
    assert done.returncode == 0, done.stdout
    return json.loads(done.stdout.partition("=>")[2])["artifacts"]["server"]["arm64"]


@pytest.fixture(scope="module")
def command(artifact) -> list[str]:
    if controller_architecture() == "arm64":
        return [artifact["path"]]
    emulator = shutil.which("qemu-aarch64-static") or shutil.which("qemu-aarch64")
    assert emulator, "no arm64 emulator found; install the package qemu-user-static"
    return [emulator, artifact["path"]]


@pytest.fixture
def server(command, tmp_path):
    """Start a server with four directories as drives, and yield its URL and credentials."""
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{free.getsockname()[1]}"
    user, password = "emulated", secrets.token_hex(16)
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(tmp_path),
        "MINIO_ROOT_USER": user,
        "MINIO_ROOT_PASSWORD": password,
        "MINIO_BROWSER": "off",
        "MINIO_CI_CD": "1",
    }
    log = tmp_path / "server.log"
    with open(log, "w", encoding="utf-8") as stream:
        running = subprocess.Popen(
            [*command, "server", "--address", address, f"{tmp_path}/drive{{1...4}}"],
            env=environment,
            stdout=stream,
            stderr=subprocess.STDOUT,
        )
    try:
        wait_until_it_serves(address, running, log)
        yield f"http://{address}", user, password
    finally:
        running.terminate()
        try:
            running.wait(30)
        except subprocess.TimeoutExpired:
            running.kill()
            running.wait()


def wait_until_it_serves(address: str, running: subprocess.Popen, log: Path) -> None:
    end = time.monotonic() + START_SECONDS
    while True:
        assert running.poll() is None, f"the server exited: {log.read_text()}"
        try:
            with urllib.request.urlopen(
                f"http://{address}/minio/health/cluster", timeout=15
            ) as answer:
                if answer.status == 200:
                    return
        except (urllib.error.URLError, OSError):
            pass
        assert time.monotonic() < end, f"not healthy after {START_SECONDS} s: {log.read_text()}"
        time.sleep(1)


def test_arm64_server_reports_its_release(artifact, command):
    said = subprocess.run(
        [*command, "--version"], text=True, capture_output=True, check=True, timeout=120
    ).stdout
    assert f"minio version {artifact['release']} " in said
    assert "linux/arm64" in said


def test_arm64_server_stores_and_returns_an_object(server):
    endpoint, user, password = server
    client = boto3.client(
        "s3",
        endpoint_url=endpoint,
        aws_access_key_id=user,
        aws_secret_access_key=password,
        region_name="us-east-1",
        config=Config(read_timeout=120, retries={"max_attempts": 1}),
    )
    content = os.urandom(5 * 1024 * 1024)
    client.create_bucket(Bucket="emulated")
    client.put_object(Bucket="emulated", Key="five megabytes", Body=content)
    assert client.get_object(Bucket="emulated", Key="five megabytes")["Body"].read() == content
    assert [item["Size"] for item in client.list_objects_v2(Bucket="emulated")["Contents"]] == [
        len(content)
    ]


def test_three_arm64_servers_lose_no_write_and_stay_available_under_faults(
    check, command, tmp_path
):
    # `exec`, so that the checker's signals reach the server.
    script = tmp_path / "minio"
    script.write_text(f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
    script.chmod(0o755)
    # Few clients, because emulated servers are slow and the checker keeps its usual timeouts.
    output = check(script, f"-faults={','.join(FAULTS)}", "-clients=2", "-duration=2m", "-seed=1")
    injected = re.search(r"(?m)^faults: (.*)", output)[1]
    assert set(re.findall(r"\d+ ([\w-]+)", injected)) == set(FAULTS)
    assert int(re.search(r"(\d+) answers to final reads", output)[1]) > 200
    assert "writes while no fault was active" in output
