# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A distributed cluster on loopback, with stoppable nodes and raw signed requests to each node.

Nodes, drives and pools are numbered from 1. Setup helpers raise SetupError, never AssertionError,
because integrity.py counts an AssertionError as a reproduction of the bug under test.
"""

from __future__ import annotations

import base64
import contextlib
import hashlib
import http.client
import itertools
import json
import os
import re
import signal
import socket
import subprocess
import time
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

import boto3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.config import Config
from botocore.credentials import Credentials

from tests.support.builds import binary
from tests.support.network import _reserve_port, free_port
from tests.support.server import ACCESS_KEY, SECRET_KEY
from tests.support.waiting import SetupError, until

Texts = Mapping[str, str]
ROOT_USER = (ACCESS_KEY, SECRET_KEY)
VERSIONING = b"<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>"
TAGS = b"<Tagging><TagSet><Tag><Key>tag</Key><Value>%s</Value></Tag></TagSet></Tagging>"
LEGAL_HOLD = b"<LegalHold><Status>ON</Status></LegalHold>"
DEFAULT_RETENTION = (
    b"<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
    b"<Mode>COMPLIANCE</Mode><Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>"
)
# The body of the PUT that checks whether a node reaches all drives. It is large, because MinIO sends large objects and metadata
# over different internode connections, and both must work.
PROBE = bytes(300_000)
ENVIRONMENT = {
    "MINIO_ROOT_USER": ACCESS_KEY,
    "MINIO_ROOT_PASSWORD": SECRET_KEY,
    "MINIO_CI_CD": "1",
    "MINIO_UPDATE": "off",
    "MINIO_BROWSER": "off",
    # Use the MinIO settings that the role minio_server writes to its environment file.
    "MINIO_STORAGE_CLASS_INLINE_BLOCK": "0",
    "ORACLE1_INLINE_OBJECTS": "on",
    "AWS_EC2_METADATA_DISABLED": "true",
}


@dataclass(frozen=True)
class Response:
    """An HTTP response, with lower-case header names. The status is 0 if no complete response arrived."""

    status: int
    headers: Texts
    body: bytes

    def all(self, tag: str) -> list[str]:
        """Return the text of each XML element with this tag."""
        return re.findall(f"<{tag}>(.*?)</{tag}>", self.body.decode(errors="replace"), re.DOTALL)

    def one(self, tag: str) -> str:
        return next(iter(self.all(tag)), "")

    @property
    def etag(self) -> str:
        return self.headers.get("etag", "")

    @property
    def version(self) -> str:
        return self.headers.get("x-amz-version-id", "")

    def __repr__(self) -> str:
        return f"<{self.status} {self.one('Code') or self.body[:40]!r}>"


def must(response: Response, *statuses: int) -> Response:
    """Return the response to a setup request. Raise SetupError unless its status is expected.

    The default statuses are 200 and 204.
    """
    if response.status not in (statuses or (200, 204)):
        raise SetupError(f"unexpected response: {response.status} {response.body[:400]!r}")
    return response


def receive(connection: socket.socket, method: str = "GET") -> Response:
    """Read the response to Nodes.send, and close the connection."""
    with connection:
        try:
            response = http.client.HTTPResponse(connection, method=method)
            response.begin()
            headers = {name.lower(): value for name, value in response.getheaders()}
            return Response(response.status, headers, response.read())
        except (OSError, http.client.HTTPException) as error:
            return Response(0, {}, type(error).__name__.encode())


class Nodes:
    """A context manager that runs the cluster. Each pool has `drives` drives on every node.

    `environment` and `executable` are read each time a node starts. A value of None in
    `environment` unsets that variable.
    """

    def __init__(
        self,
        directory: Path,
        count: int = 3,
        drives: int = 1,
        pools: int = 1,
        executable: str = "",
        environment: Mapping[str, str | None] | None = None,
        consoles: bool = False,
    ) -> None:
        self.directory = directory
        self.all = tuple(range(1, count + 1))
        self.executable = executable or binary("MINIO_BINARY", "minio")
        self.environment = {**ENVIRONMENT, **(environment or {})}
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self._drives, self._pools = range(1, drives + 1), range(1, pools + 1)
        self._ports = {node: _reserve_port() for node in self.all}
        self._numbers = itertools.count(1)
        self.consoles = {node: f"127.0.0.1:{free_port()}" for node in self.all if consoles}
        if consoles:
            self.environment["MINIO_BROWSER"] = "on"

    def __enter__(self) -> Nodes:
        try:
            self.start(*self.all, wait=False)
            until("the first bucket", lambda: self.request(1, "PUT", "/probe").status in (200, 409))
            self.settle()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_error: object) -> None:
        self.kill(*self.processes)
        for holder in self._ports.values():
            holder.close()

    def address(self, node: int) -> str:
        return "{}:{}".format(*self._ports[node].getsockname())

    def drive(self, node: int, drive: int = 1, pool: int = 1) -> Path:
        return self.directory / f"pool{pool}-node{node}-drive{drive}"

    def log(self, node: int) -> str:
        return (self.directory / f"log{node}").read_text(errors="replace")

    def _volumes(self, node: int) -> list[str]:
        pools = [
            [
                f"http://{self.address(other)}{self.drive(other, drive, pool)}"
                for drive in self._drives
                for other in self.all
            ]
            for pool in self._pools
        ]
        if len(pools) == 1:
            return pools[0]
        # Describe the pools in a config file, because MinIO's command-line syntax cannot give each node its own port.
        path = self.directory / f"pools{node}.yml"
        path.write_text(
            json.dumps({"version": "v1", "address": self.address(node), "pools": pools})
        )
        return ["--config", str(path)]

    def start(self, *nodes: int, wait: bool = True) -> None:
        self.directory.mkdir(parents=True, exist_ok=True)
        for node in nodes:
            if node in self.processes:
                raise SetupError(f"node {node} is running")
            with open(self.directory / f"log{node}", "ab") as log:
                self.processes[node] = subprocess.Popen(
                    [self.executable, "server", "--address", self.address(node)]
                    + (["--console-address", self.consoles[node]] if self.consoles else [])
                    + self._volumes(node),
                    env={
                        "PATH": os.environ["PATH"],
                        "HOME": str(self.directory),
                        # Tell MinIO which address is its own. Otherwise, in a container, it waits for a non-loopback address.
                        "_MINIO_SERVER_LOCAL": self.address(node),
                        **{k: v for k, v in self.environment.items() if v is not None},
                    },
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=subprocess.STDOUT,
                )
        if wait:
            self.settle()

    def _end(self, nodes: tuple[int, ...], how: signal.Signals) -> None:
        for node in nodes:
            self.processes[node].send_signal(how)
        for node in nodes:
            self.processes[node].wait(90)
            del self.processes[node]

    def stop(self, *nodes: int) -> None:
        """Stop the nodes with SIGTERM, as systemd does."""
        self._end(nodes, signal.SIGTERM)

    def kill(self, *nodes: int) -> None:
        self._end(nodes, signal.SIGKILL)

    def freeze(self, node: int) -> None:
        self.processes[node].send_signal(signal.SIGSTOP)

    def thaw(self, node: int) -> None:
        self.processes[node].send_signal(signal.SIGCONT)

    def reaches_all(self, node: int) -> bool:
        """Whether a write through this node lands on a drive of every running node."""
        key = f"probe/{next(self._numbers)}"
        return self.put(node, f"/{key}", PROBE).status == 200 and all(
            any(self.directory.glob(f"pool*-node{other}-drive*/{key}/xl.meta"))
            for other in self.processes
        )

    def settle(self) -> None:
        """Wait until a write through each running node reaches the drives of all running nodes. The test writes go to the bucket `probe`."""
        for node in list(self.processes):
            until(f"node {node} to use all drives", lambda n=node: self.reaches_all(n), 120)

    def send(
        self,
        node: int,
        method: str,
        path: str,
        query: Texts | None = None,
        headers: Texts | None = None,
        body: bytes = b"",
        *,
        keys: tuple[str, str] | None = ROOT_USER,
        timeout: float = 30,
        only: int | None = None,
    ) -> socket.socket:
        """Send a request without waiting for the response.

        With keys=None the request is anonymous. With `only`, just that many bytes of the body are
        sent, and the caller sends the rest.
        """
        target = quote(path) + (f"?{urlencode(query, quote_via=quote)}" if query else "")
        sent = {"Host": self.address(node), **(headers or {})}
        if keys:
            if body:
                sent["Content-MD5"] = base64.b64encode(hashlib.md5(body).digest()).decode()
            request = AWSRequest(method, f"http://{self.address(node)}{target}", sent, body)
            S3SigV4Auth(Credentials(*keys), "s3", "us-east-1").add_auth(request)
            sent = dict(request.headers)
        lines = [f"{method} {target} HTTP/1.1", f"Content-Length: {len(body)}"]
        lines += [f"{name}: {value}" for name, value in sent.items()]
        connection = socket.create_connection(self._ports[node].getsockname(), timeout)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        # Ignore a broken connection, because the server may respond and close it before it has read the whole body.
        with contextlib.suppress(ConnectionError):
            connection.sendall("\r\n".join([*lines, "", ""]).encode() + body[:only])
        return connection

    def request(self, node: int, method: str, *arguments: Any, **options: Any) -> Response:
        """Send a request, with the arguments of `send`, and read its response. No retries."""
        try:
            return receive(self.send(node, method, *arguments, **options), method)
        except OSError as error:
            return Response(0, {}, type(error).__name__.encode())

    def put(self, node: int, path: str, body: bytes, **headers: str) -> Response:
        """PUT an object or bucket. Underscores in header names become dashes."""
        named = {name.replace("_", "-"): value for name, value in headers.items()}
        return self.request(node, "PUT", path, None, named, body)

    def get(self, node: int, path: str, **query: str) -> Response:
        return self.request(node, "GET", path, query)

    def delete(self, node: int, path: str, **query: str) -> Response:
        return self.request(node, "DELETE", path, query)

    def set(self, node: int, path: str, what: str, body: bytes, **query: str) -> Response:
        """PUT a sub-resource of a bucket or object, such as `tagging`."""
        return self.request(node, "PUT", path, {what: "", **query}, body=body)

    def list(self, node: int, bucket: str, **query: str) -> Response:
        """Return one page of ListObjectsV2. Its `.all("Key")` lists the keys."""
        return self.request(node, "GET", bucket, {"list-type": "2", **query})

    def bucket(self, versioned: bool = False, locked: bool = False) -> str:
        """Create a bucket with a new name, and return its path: /NAME."""
        node, path = min(self.processes), f"/bucket-{next(self._numbers)}"
        lock = {"x_amz_bucket_object_lock_enabled": "true"} if locked else {}
        must(self.put(node, path, b"", **lock))
        if versioned:
            must(self.set(node, path, "versioning", VERSIONING % b"Enabled"))
        return path

    def begin_upload(self, node: int, path: str) -> str:
        return must(self.request(node, "POST", path, {"uploads": ""})).one("UploadId")

    def upload_part(self, node: int, path: str, upload: str, number: int, body: bytes) -> Response:
        query = {"uploadId": upload, "partNumber": str(number)}
        return self.request(node, "PUT", path, query, body=body)

    def complete_upload(self, node: int, path: str, upload: str, *etags: str) -> Response:
        parts = "".join(
            f"<Part><PartNumber>{number}</PartNumber><ETag>{etag}</ETag></Part>"
            for number, etag in enumerate(etags, 1)
        )
        body = f"<CompleteMultipartUpload>{parts}</CompleteMultipartUpload>".encode()
        return self.request(node, "POST", path, {"uploadId": upload}, body=body)

    def file(self, node: int, path: str) -> Path:
        """Return the path of a bucket or object on the node's first drive."""
        return self.drive(node) / path.lstrip("/")

    def s3(self, node: int = 1, service: str = "s3", **config: Any) -> Any:
        """Return a boto3 client with retries disabled."""
        return boto3.client(
            service,
            endpoint_url=f"http://{self.address(node)}",
            aws_access_key_id=ACCESS_KEY,
            aws_secret_access_key=SECRET_KEY,
            region_name="us-east-1",
            config=Config(retries={"total_max_attempts": 1}, **config),
        )

    def mc(self, node: int, *arguments: str) -> str:
        """Run an mc command, in which the alias `s3` means this node. Return its stdout."""
        done = subprocess.run(
            [binary("MC_BINARY", "mc"), *arguments],
            env={
                "PATH": os.environ["PATH"],
                "HOME": str(self.directory),
                "AWS_EC2_METADATA_DISABLED": "true",
                "MC_HOST_s3": f"http://{ACCESS_KEY}:{SECRET_KEY}@{self.address(node)}",
            },
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        if done.returncode != 0:
            raise SetupError(done.stdout + done.stderr)
        return done.stdout

    def heal(self, bucket: str = "/", deep: bool = False) -> tuple[dict[str, Any], ...]:
        """Heal a bucket or the whole cluster, and return MinIO's result items. Call it only in tests of healing: elsewhere it would hide damage."""
        node, path = min(self.processes), f"/minio/admin/v3/heal{bucket}"
        options = json.dumps({"recursive": True, "scanMode": 2 if deep else 1, "remove": True})
        begun = self.request(node, "POST", path, {"forceStart": "true"}, body=options.encode())
        token = {"clientToken": json.loads(must(begun).body)["clientToken"]}
        items: tuple[dict[str, Any], ...] = ()
        for _attempt in range(1800):
            state = json.loads(must(self.request(node, "POST", path, token)).body)
            items += tuple(state.get("Items") or ())
            if state["Summary"] == "finished":
                return items
            if state["Summary"] == "stopped":
                break
            time.sleep(0.1)
        raise SetupError(f"the heal did not finish: {state.get('Detail')}")

    def await_lock(self, path: str) -> None:
        """Wait until a request has held the lock of an object for a second."""

        def held() -> bool:
            locks = must(self.get(min(self.processes), "/minio/admin/v3/top/locks"))
            return any(
                lock["resource"] == path[1:] and lock["elapsed"] > 1e9
                for lock in json.loads(locks.body) or ()
            )

        until(f"the lock of {path}", held)

    def pending(self, node: int) -> int | None:
        """Return how many repairs of missed writes the node has queued.

        None if the node is down, or if its build has no journal.
        """
        live = self.request(node, "GET", "/minio/health/live", keys=None)
        count = live.headers.get("x-minio-repair-pending")
        return None if count is None else int(count)

    def read_calls(self) -> int:
        """Return how many read system calls the running nodes have made."""
        counters = (Path(f"/proc/{node.pid}/io").read_text() for node in self.processes.values())
        return sum(int(text.partition("syscr:")[2].split()[0]) for text in counters)

    def await_repairs(self, seconds: float = 120) -> None:
        """Wait until no node reports a pending repair. This does not trigger any repair."""
        until("the repairs", lambda: not any(map(self.pending, self.processes)), seconds)
