# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster harness: MinIO processes on loopback, with stoppable nodes and raw signed requests to each node.

Nodes, drives and pools are numbered from 1. Setup helpers raise SetupError, never AssertionError,
because integrity.py counts an AssertionError as a reproduction of the bug under test.
"""

from __future__ import annotations

import base64
import contextlib
import hashlib
import itertools
import json
import os
import signal
import socket
import ssl
import subprocess
import time
import urllib.request
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlencode

from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.support.builds import patched
from tests.support.endpoint import ACCESS_KEY, NO_RETRIES, ROOT_USER, SECRET_KEY, Endpoint
from tests.support.mc import mc
from tests.support.network import free_port, reserve_port
from tests.support.s3 import VERSIONING, Response, Texts, must, receive
from tests.support.waiting import SetupError, until

# The body of the PUT that checks whether a node reaches all drives. It is large, because MinIO sends large objects and metadata
# over different internode connections, and both must work.
PROBE = bytes(300_000)
ENVIRONMENT = {
    "MINIO_ROOT_USER": ACCESS_KEY,
    "MINIO_ROOT_PASSWORD": SECRET_KEY,
    "MINIO_CI_CD": "1",
    "MINIO_UPDATE": "off",
    "MINIO_BROWSER": "off",
    "AWS_EC2_METADATA_DISABLED": "true",
}
# For tests in which the scanner's reads, repairs or retries would hide what they measure.
NO_SCANNER = {"_MINIO_SCANNER": "off"}
OPTIONAL_APIS = {"ORACLE1_OPTIONAL_APIS": "select,fanout,zip"}
# The MinIO settings that the role minio_server writes to its environment file.
INLINING = {"MINIO_STORAGE_CLASS_INLINE_BLOCK": "0", "ORACLE1_INLINE_OBJECTS": "on"}


def takes_writes(url: str) -> bool:
    """Return whether the cluster health check passes."""
    context = ssl._create_unverified_context() if url.startswith("https") else None
    try:
        with urllib.request.urlopen(f"{url}/minio/health/cluster", timeout=5, context=context):
            return True
    except OSError:
        return False


def _work(pid: int) -> Counter[str]:
    counters = dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())
    ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:13]
    return Counter(
        reads=int(counters["syscr"]),
        writes=int(counters["syscw"]),
        read_bytes=int(counters["rchar"]),
        written_bytes=int(counters["wchar"]),
        cpu_ms=sum(map(int, ticks)) * 1000 // os.sysconf("SC_CLK_TCK"),
    )


class Nodes:
    """A context manager that runs the cluster. Each pool has `drives` drives on every node.

    `environment` and `executable` are read each time a node starts. A value of None in
    `environment` unsets that variable.

    certs: MinIO's --certs-dir, for TLS. Its CA is CAs/ca.crt, or else the certificate itself.
    own_addresses: node N listens on 127.0.0.N, as nginx and Prometheus need it to tell nodes apart.
    spare: the number of further nodes that a test can add to `pools` and start.
    standalone: run one server without peers and without the bucket `probe`, as tests.support.server does.
        Each name is a pool, with the drives NAME1, NAME2 and so on.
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
        *,
        certs: Path | None = None,
        own_addresses: bool = False,
        spare: int = 0,
        standalone: Sequence[str] = (),
    ) -> None:
        self.directory = directory
        numbers = tuple(range(1, count + spare + 1))
        self.all, self.spare = numbers[:count], numbers[count:]
        # The nodes of each pool.
        self.pools = [self.all] * (len(standalone) or pools)
        self.executable = executable or patched()
        self.environment = {
            **ENVIRONMENT,
            **({} if standalone else INLINING),
            **(environment or {}),
        }
        self.processes: dict[int, subprocess.Popen[bytes]] = {}
        self._drives, self._certs, self._standalone = range(1, drives + 1), certs, standalone
        self._ports = {n: reserve_port(f"127.0.0.{n if own_addresses else 1}") for n in numbers}
        self._numbers = itertools.count(1)
        self.consoles = {node: f"127.0.0.1:{free_port()}" for node in self.all if consoles}
        if consoles:
            self.environment["MINIO_BROWSER"] = "on"

    def __enter__(self) -> Nodes:
        try:
            self.start(*self.all, wait=False)
            if not self._standalone:
                until(
                    "the first bucket",
                    lambda: self.request(1, "PUT", "/probe").status in (200, 409),
                )
            self.settle()
        except BaseException as error:
            self.__exit__()
            if isinstance(error, SetupError):
                raise SetupError(f"{error}\n{self.log(1)[-3000:]}") from error
            raise
        return self

    def __exit__(self, *_error: object) -> None:
        self.kill(*self.processes)
        for holder in self._ports.values():
            holder.close()

    def address(self, node: int) -> str:
        return "{}:{}".format(*self._ports[node].getsockname())

    def url(self, node: int) -> str:
        return f"{'https' if self._certs else 'http'}://{self.address(node)}"

    def endpoint(self, node: int = 1) -> Endpoint:
        files = [self._certs / name for name in ("CAs/ca.crt", "public.crt") if self._certs]
        return Endpoint(
            self.url(node),
            ca=next((str(file) for file in files if file.exists()), None),
            region=self.environment.get("MINIO_SITE_REGION") or Endpoint.region,
        )

    def drive(self, node: int, drive: int = 1, pool: int = 1) -> Path:
        prefix = self._standalone[pool - 1] if self._standalone else f"pool{pool}-node{node}-drive"
        return self.directory / f"{prefix}{drive}"

    def log(self, node: int) -> str:
        return (self.directory / f"log{node}").read_text(errors="replace")

    def _volumes(self, node: int) -> list[str]:
        if self._standalone:
            for pool, drive in itertools.product(self._standalone, self._drives):
                (self.directory / f"{pool}{drive}").mkdir(exist_ok=True)
            numbers = f"{{1...{len(self._drives)}}}" if len(self._drives) > 1 else "1"
            return [f"{self.directory}/{pool}{numbers}" for pool in self._standalone]
        pools = [
            [
                f"{self.url(other)}{self.drive(other, drive, pool)}"
                for drive in self._drives
                for other in members
            ]
            for pool, members in enumerate(self.pools, 1)
        ]
        if len(pools) == 1 and not self.spare:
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
                    + (["--certs-dir", str(self._certs)] if self._certs else [])
                    + self._volumes(node),
                    env={
                        "PATH": os.environ["PATH"],
                        "HOME": str(self.directory),
                        # Tell MinIO which address is its own. Otherwise, in a container, it waits for a non-loopback address.
                        **({} if self._standalone else {"_MINIO_SERVER_LOCAL": self.address(node)}),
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

    def restart(self, executable: str = "") -> None:
        """Stop the running nodes, and start all nodes, perhaps with another build."""
        self.stop(*self.processes)
        self.executable = executable or self.executable
        self.start(*self.all)

    def switch(self, executable: str, *nodes: int) -> None:
        """Restart some nodes with another build. A node starts only if half of the cluster runs its build."""
        self.stop(*nodes)
        self.executable = executable
        self.start(*nodes)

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

    def _is_up(self) -> bool:
        if self.processes[1].poll() is not None:
            raise SetupError("the server has exited")
        return takes_writes(self.url(1))

    def settle(self) -> None:
        """Wait until a write through each running node reaches the drives of all running nodes. The test writes go to the bucket `probe`."""
        if self._standalone:
            until("the server", self._is_up, 120)
            return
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
            request = AWSRequest(method, f"{self.url(node)}{target}", sent, body)
            S3SigV4Auth(Credentials(*keys), "s3", self.endpoint(node).region).add_auth(request)
            sent = dict(request.headers)
        lines = [f"{method} {target} HTTP/1.1", f"Content-Length: {len(body)}"]
        lines += [f"{name}: {value}" for name, value in sent.items()]
        connection = socket.create_connection(self._ports[node].getsockname(), timeout)
        connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if self._certs:
            connection = ssl._create_unverified_context().wrap_socket(connection)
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

    def delete_all(self, node: int, bucket: str, targets: Iterable[tuple[str, str]]) -> Response:
        """Send DeleteObjects for pairs of key and version ID, which may be empty."""
        named = "".join(
            f"<Object><Key>{k}</Key><VersionId>{v}</VersionId></Object>" for k, v in targets
        )
        return self.request(
            node, "POST", bucket, {"delete": ""}, body=f"<Delete>{named}</Delete>".encode()
        )

    def file(self, node: int, path: str) -> Path:
        """Return the path of a bucket or object on the node's first drive."""
        return self.drive(node) / path.lstrip("/")

    def s3(self, node: int = 1, service: str = "s3", **config: Any) -> Any:
        """Return a boto3 client with retries disabled."""
        return self.endpoint(node).boto3(service=service, retries=NO_RETRIES, **config)

    def mc(self, node: int, *arguments: str, **aliases: str) -> str:
        """Run an mc command, in which the alias `s3` means this node. Return its stdout."""
        return mc(self.directory, {"s3": self.url(node), **aliases}, *arguments, timeout=120)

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

    def hold_lock(self, key: str) -> socket.socket:
        """Lock an object until the connection closes, by a conditional PUT without its body."""
        condition = {"If-Match": self.request(1, "HEAD", key).etag}
        writer = self.send(1, "PUT", key, None, condition, b"never whole", only=1)
        if len(self.all) > 1:
            self.await_lock(key)
        else:
            time.sleep(2)  # A single server does not list its locks.
        return writer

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

    def work(self, *only: int) -> Counter[str]:
        """Return the read and write calls, bytes and CPU time of the running servers since their start."""
        return sum((_work(self.processes[node].pid) for node in only or self.processes), Counter())

    def await_repairs(self, seconds: float = 120) -> None:
        """Wait until no node reports a pending repair. This does not trigger any repair."""
        until("the repairs", lambda: not any(map(self.pending, self.processes)), seconds)
