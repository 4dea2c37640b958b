# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A single server on loopback."""

from __future__ import annotations

import contextlib
import itertools
import json
import os
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from tests.support.builds import binary
from tests.support.network import free_port
from tests.support.webhook import Receiver
from tests.support.wire import Wire

ACCESS_KEY, SECRET_KEY = "rootadmin", "a-root-secret-nobody-may-see"


@dataclass
class Server:
    """A running MinIO server, with helpers for mc, boto3 and minio-py."""

    port: int
    wire: Wire
    directory: Path
    receiver: Receiver | None = None
    process: subprocess.Popen[bytes] | None = None
    region: str = "us-east-1"
    # The URLs of other servers that mc commands can address, by their mc alias.
    aliases: dict[str, str] = field(default_factory=dict)
    names: Iterator[int] = field(default_factory=lambda: itertools.count(1))

    @property
    def direct(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def connection(self) -> dict[str, Any]:
        return {
            "endpoint": f"http://127.0.0.1:{self.wire.port}",
            "access_key": ACCESS_KEY,
            "secret_key": SECRET_KEY,
            "retries": 1,
        }

    def new(self, kind: str = "bucket") -> str:
        return f"{kind}-{next(self.names)}"

    def mc(self, *arguments: str, check: bool = True) -> Any:
        """Run an mc command, in which the alias `s3` means this server. Return the last line of its JSON output."""
        output = self.text("--json", *arguments, check=check)
        return json.loads(output.splitlines()[-1]) if output.strip() else None

    def text(self, *arguments: str, check: bool = True) -> str:
        """Run an mc command, in which the alias `s3` means this server. Return its stdout."""
        environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(self.directory),
            "MC_CONFIG_DIR": str(self.directory / "mc"),
            **{
                f"MC_HOST_{alias}": address.replace("://", f"://{ACCESS_KEY}:{SECRET_KEY}@")
                for alias, address in {"s3": self.direct, **self.aliases}.items()
            },
        }
        done = subprocess.run(
            [binary("MC_BINARY", "mc"), *arguments],
            env=environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=30,
            check=False,
        )
        assert done.returncode == 0 or not check, done.stdout + done.stderr
        return done.stdout

    def restart(self) -> None:
        """Restart the server and wait until it accepts writes again."""
        log = self.directory / "log"
        before = log.read_text().count("API: ")
        # Ignore mc's exit status, because the server may exit before it responds.
        self.mc("admin", "service", "restart", "s3", check=False)
        for _attempt in range(300):
            if log.read_text().count("API: ") > before:
                break
            time.sleep(0.1)
        assert log.read_text().count("API: ") > before and takes_writes(self.direct), (
            log.read_text()
        )

    def boto3(self, access_key: str = ACCESS_KEY, secret_key: str = SECRET_KEY) -> Any:
        import boto3

        return boto3.client(
            "s3",
            endpoint_url=self.direct,
            aws_access_key_id=access_key,
            aws_secret_access_key=secret_key,
            region_name=self.region,
        )

    def minio(self, access_key: str = ACCESS_KEY, secret_key: str = SECRET_KEY) -> Any:
        import minio

        return minio.Minio(f"127.0.0.1:{self.port}", access_key, secret_key, secure=False)

    def signs(self, access_key: str, secret_key: str) -> bool:
        """Return whether the credentials authenticate, regardless of their permissions."""
        from minio.error import S3Error

        try:
            self.minio(access_key, secret_key).list_buckets()
        except S3Error as error:
            if error.code in ("SignatureDoesNotMatch", "InvalidAccessKeyId"):
                return False
            assert error.code == "AccessDenied", error
        return True


def start(
    directory: Path,
    drives: int,
    certs: Path | None = None,
    pools: Sequence[str] = ("drive",),
    executable: str = "",
    **variables: str,
) -> tuple[subprocess.Popen[bytes], int]:
    """Start a server with extra environment variables, and wait until it accepts writes.

    Each name in `pools` is the prefix of that pool's drive directories.
    """
    port, numbers = free_port(), f"{{1...{drives}}}" if drives > 1 else "1"
    for pool, number in itertools.product(pools, range(1, drives + 1)):
        (directory / f"{pool}{number}").mkdir(parents=True, exist_ok=True)
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(directory),
        "MINIO_ROOT_USER": ACCESS_KEY,
        "MINIO_ROOT_PASSWORD": SECRET_KEY,
        "MINIO_CI_CD": "1",
        "MINIO_BROWSER": "off",
        **variables,
    }
    with open(directory / "log", "wb") as log:
        process = subprocess.Popen(
            [
                executable or binary("MINIO_BINARY", "minio"),
                "server",
                "--address",
                f"127.0.0.1:{port}",
                "--certs-dir",
                str(certs or directory / "none"),
                *(f"{directory}/{pool}{numbers}" for pool in pools),
            ],
            env=environment,
            stdin=subprocess.DEVNULL,
            stdout=log,
            stderr=subprocess.STDOUT,
        )
    if takes_writes(f"{'https' if certs else 'http'}://127.0.0.1:{port}"):
        return process, port
    process.kill()
    raise RuntimeError((directory / "log").read_text())


def takes_writes(url: str) -> bool:
    """Wait until the cluster health check passes. Return False on timeout."""
    for _attempt in range(300):
        with (
            contextlib.suppress(OSError),
            urllib.request.urlopen(
                f"{url}/minio/health/cluster", timeout=5, context=ssl._create_unverified_context()
            ) as answer,
        ):
            if answer.status == 200:
                return True
        time.sleep(0.1)
    return False


@contextlib.contextmanager
def running(directory: Path, drives: int = 4, **options: Any) -> Iterator[Server]:
    """Run a dedicated server with `drives` drives per pool. `options` are passed to start()."""
    process, port = start(directory, drives, **options)
    # Keep the process in this object: a restart during the test replaces it, and the cleanup must kill the current one.
    started = Server(
        port,
        Wire(port),
        directory,
        process=process,
        region=options.get("MINIO_SITE_REGION", Server.region),
    )
    try:
        yield started
    finally:
        started.process.kill()
        started.process.wait()


@contextlib.contextmanager
def cluster(
    directory: Path,
    nodes: int = 3,
    drives: int = 2,
    executable: str = "",
    certs: Path | None = None,
    **variables: str,
) -> Iterator[list[str]]:
    """Run a distributed cluster on 127.0.0.1, 127.0.0.2, ... and yield each node's host:port."""
    scheme = "https" if certs else "http"
    addresses = [f"127.0.0.{number}:{free_port()}" for number in range(1, nodes + 1)]
    volumes = [
        f"{scheme}://{address}{directory}/{number}/drive{{1...{drives}}}"
        for number, address in enumerate(addresses, 1)
    ]
    environment = {
        "PATH": os.environ["PATH"],
        "HOME": str(directory),
        "MINIO_ROOT_USER": ACCESS_KEY,
        "MINIO_ROOT_PASSWORD": SECRET_KEY,
        "MINIO_CI_CD": "1",
        "MINIO_BROWSER": "off",
        **variables,
    }
    with contextlib.ExitStack() as started:
        for address in addresses:
            process = subprocess.Popen(
                [
                    executable or binary("MINIO_BINARY", "minio"),
                    "server",
                    "--address",
                    address,
                    "--certs-dir",
                    str(certs or directory / "none"),
                    *volumes,
                ],
                # Tell MinIO which address is its own. Otherwise, in a container, it waits for a non-loopback address.
                env={**environment, "_MINIO_SERVER_LOCAL": address},
                stdin=subprocess.DEVNULL,
                stdout=started.enter_context(open(directory / address, "wb")),
                stderr=subprocess.STDOUT,
            )
            started.callback(process.wait)
            started.callback(process.kill)
        assert all(takes_writes(f"{scheme}://{address}") for address in addresses), [
            (directory / address).read_text() for address in addresses
        ]
        yield addresses


@contextlib.contextmanager
def equipped(directory: Path) -> Iterator[Server]:
    """Run a server that has a KMS key and a webhook notification target."""
    receiver = Receiver()
    with running(directory, **receiver.equipment) as started:
        started.receiver = receiver
        yield started


def add_tier(server: Server, remote: Server) -> str:
    remote.mc("mb", "--ignore-existing", "s3/cold")
    server.mc(
        "ilm",
        "tier",
        "add",
        "minio",
        "s3",
        "COLD",
        "--endpoint",
        remote.direct,
        "--access-key",
        ACCESS_KEY,
        "--secret-key",
        SECRET_KEY,
        "--bucket",
        "cold",
    )
    return "COLD"
