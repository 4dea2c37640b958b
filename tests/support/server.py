# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One standalone server, and the clients with which tests look at it or at a load balancer."""

from __future__ import annotations

import contextlib
import itertools
import json
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from tests.support.endpoint import ACCESS_KEY, SECRET_KEY, Endpoint
from tests.support.mc import mc
from tests.support.nodes import Nodes
from tests.support.waiting import eventually
from tests.support.webhook import Receiver
from tests.support.wire import Wire


class Server(Endpoint):
    """A running server, or a load balancer, which has no `nodes`. Modules reach it through `wire`."""

    def __init__(self, endpoint: Endpoint, directory: Path, nodes: Nodes | None = None) -> None:
        super().__init__(**vars(endpoint))
        self.directory, self.nodes = directory, nodes
        self.port = urlsplit(self.url).port
        self.wire = Wire(self.port)
        self.receiver: Receiver | None = None
        # The URLs of other servers that mc commands can address, by their mc alias.
        self.aliases: dict[str, str] = {}
        self.names = itertools.count(1)

    @property
    def process(self) -> subprocess.Popen[bytes]:
        return self.nodes.processes[1]

    @property
    def connection(self) -> dict[str, Any]:
        return {
            "endpoint": f"http://127.0.0.1:{self.wire.port}",
            "access_key": self.access_key,
            "secret_key": self.secret_key,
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
        aliases = {"s3": self.url, **self.aliases}
        return mc(self.directory, aliases, *arguments, timeout=30, check=check)

    def restart(self) -> None:
        """Restart the server through its admin API, and wait until it accepts writes again."""
        before = self.nodes.log(1).count("API: ")
        # Ignore mc's exit status, because the server may exit before it responds.
        self.mc("admin", "service", "restart", "s3", check=False)
        assert eventually(lambda: self.nodes.log(1).count("API: ") > before), self.nodes.log(1)
        self.nodes.settle()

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


@contextlib.contextmanager
def running(
    directory: Path,
    drives: int = 4,
    certs: Path | None = None,
    pools: Sequence[str] = ("drive",),
    executable: str = "",
    **environment: str,
) -> Iterator[Server]:
    """Run a dedicated server with `drives` drives per pool. Each name in `pools` is the prefix of that pool's drives."""
    layout = {"certs": certs, "standalone": pools}
    with Nodes(
        directory, 1, drives, executable=executable, environment=environment, **layout
    ) as nodes:
        yield Server(nodes.endpoint(), directory, nodes)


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
        remote.url,
        "--access-key",
        ACCESS_KEY,
        "--secret-key",
        SECRET_KEY,
        "--bucket",
        "cold",
    )
    return "COLD"
