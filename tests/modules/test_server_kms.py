# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module kms_key with MinIO KES, with MinIO's built-in single key, and without a KMS."""

from __future__ import annotations

import base64
import os
import re
import shutil
import ssl
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from ansible_collections.oracle1.minio.plugins.module_utils._release import toolchain
from ansible_collections.oracle1.minio.plugins.module_utils._release.catalogue import GO_VERSION
from ansible_collections.oracle1.minio.plugins.modules import kms_key
from tests.modules.checks import round_trip
from tests.support.collection.modules import execute
from tests.support.collection.playbooks import play
from tests.support.network import free_port
from tests.support.server import Server, running

# The version of KES, MinIO's key server: the newest tag in both the Go module proxy and the
# checksum database.
KES = "v0.23.0"
CACHE = Path("~/.cache/oracle1.minio").expanduser()


def kes() -> str:
    """Return the path of KES: from KES_BINARY or the cache. Build it if missing (about a minute)."""
    built = CACHE / f"kes-{KES}"
    if os.environ.get("KES_BINARY") or built.exists():
        return os.environ.get("KES_BINARY") or str(built)
    work = CACHE / f"build-kes-{os.getpid()}"
    work.mkdir(parents=True)
    (work / "go.mod").write_text(
        f"module oracle1.minio/tests\n\ngo 1.24\n\nrequire github.com/minio/kes {KES}\n"
    )
    go = toolchain.find(None, GO_VERSION, CACHE, print)
    environment = {**os.environ, "GOFLAGS": "-mod=mod", "CGO_ENABLED": "0", "GOTOOLCHAIN": "local"}
    subprocess.run(
        [
            go.executable,
            "build",
            "-trimpath",
            "-ldflags",
            "-s -w",
            "-o",
            "kes",
            "github.com/minio/kes/cmd/kes",
        ],
        cwd=work,
        env=environment,
        stdin=subprocess.DEVNULL,
        check=True,
        timeout=900,
    )
    os.replace(work / "kes", built)
    shutil.rmtree(work)
    return str(built)


# The fixture has a single parameter only to mark every test that uses it as nightly.
@pytest.fixture(scope="module", params=[pytest.param("kes", marks=pytest.mark.nightly)])
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A server that uses KES as its KMS."""
    directory, port = tmp_path_factory.mktemp("kes"), free_port()
    with open(directory / "log", "wb") as log:
        keeper = subprocess.Popen(
            [kes(), "server", "--dev", "--addr", f"127.0.0.1:{port}"],
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=subprocess.STDOUT,
        )
    try:
        for _attempt in range(100):
            credential = re.search(r"API Key\s+(kes:v1:\S+)", (directory / "log").read_text())
            if credential and "up and running" in (directory / "log").read_text():
                break
            time.sleep(0.1)
        (directory / "ca.crt").write_text(ssl.get_server_certificate(("127.0.0.1", port)))
        with running(
            directory / "minio",
            MINIO_KMS_KES_ENDPOINT=f"https://127.0.0.1:{port}",
            MINIO_KMS_KES_API_KEY=credential[1],
            MINIO_KMS_KES_KEY_NAME="default",
            MINIO_KMS_KES_CAPATH=str(directory / "ca.crt"),
        ) as started:
            yield started
    finally:
        keeper.kill()
        keeper.wait()


@pytest.fixture(scope="module")
def single(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A server with a single static key in MINIO_KMS_SECRET_KEY."""
    with running(
        tmp_path_factory.mktemp("single") / "minio",
        MINIO_KMS_SECRET_KEY="only:" + base64.b64encode(bytes(range(32))).decode(),
    ) as started:
        yield started


def test_kms_key_created_by_the_module_encrypts_objects(converge, run, server):
    name = server.new("key")
    assert converge("kms_key", {"name": name})["diff"] == {
        "before": {},
        "after": {"name": name},
        "before_header": f"kms_key {name}",
        "after_header": f"kms_key {name}",
    }
    bucket, s3 = server.new(), server.boto3()
    s3.create_bucket(Bucket=bucket)
    s3.put_object(
        Bucket=bucket,
        Key="object",
        Body=b"content",
        ServerSideEncryption="aws:kms",
        SSEKMSKeyId=name,
    )
    assert s3.get_object(Bucket=bucket, Key="object")["SSEKMSKeyId"].endswith(name)


def test_documented_examples_of_the_kms_key_module_run(server, tmp_path):
    assert (
        play(tmp_path, yaml.safe_load(kms_key.EXAMPLES), server).count("changed: [localhost]") == 1
    )


def test_module_reports_no_change_for_a_kms_key_created_by_the_mc_client(run, server):
    name = server.new("mc")
    server.mc("admin", "kms", "key", "create", "s3", name)
    for check in (True, False):
        assert run("kms_key", {"name": name}, check=check)["changed"] is False


def test_kms_key_cannot_be_removed(run, server):
    assert run("kms_key", {"name": "never-made", "state": "absent"})["changed"] is False
    for check in (True, False):
        result = run("kms_key", {"name": "default", "state": "absent"}, check=check)
        assert result["msg"].startswith(
            "kms_key default: cannot remove it: the server cannot delete KMS keys"
        )


def test_error_from_the_kms_for_an_invalid_key_name_is_reported(run):
    result = run("kms_key", {"name": "a name/x"})
    assert (
        result["failed"]
        and result["msg"].startswith("kms_key a name/x: ")
        and "invalid characters" in result["msg"]
    )


def test_built_in_kms_cannot_create_a_second_key(single):
    def key(name: str) -> dict:
        return execute("kms_key", {**single.connection, "name": name}, False)

    assert key("only")["changed"] is False
    result = key("other")
    assert (
        result["failed"]
        and result["msg"].startswith("kms_key other: cannot create it: ")
        and "not supported" in result["msg"]
    )


def test_kms_key_fails_on_a_server_without_kms(tmp_path):
    with running(tmp_path / "minio") as plain:
        result = execute("kms_key", {**plain.connection, "name": "other"}, True)
        assert result["failed"] and "KMS is not configured" in result["msg"]


def test_kms_keys_are_exported_sorted_by_name(run, server):
    names = sorted(server.new("exported") for number in range(2))
    for name in names:
        run("kms_key", {"name": name})
    exported = [
        entry["name"] for entry in round_trip(run, kinds=["kms_keys"])["manifest"]["kms_keys"]
    ]
    assert set(names) <= set(exported) and exported == sorted(exported)
