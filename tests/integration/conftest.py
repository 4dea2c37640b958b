# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fixtures: real MinIO servers on loopback, a proxy that records requests, and a module runner."""

from __future__ import annotations

import base64
import contextlib
import http.server
import importlib
import io
import itertools
import json
import os
import platform
import re
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT), str(ROOT / "collections"), str(ROOT / "tests")]

from directory import Directory  # noqa: E402
from packages import program  # noqa: E402

from tests.releases import installed  # noqa: E402

ACCESS_KEY, SECRET_KEY = "rootadmin", "a-root-secret-nobody-may-see"
READING = (b"GET", b"HEAD")
# The name of the only key in the test server's KMS, and the ARN of the server's only notification target.
KMS_KEY, NOTIFICATION_TARGET = "the-only-key", "arn:minio:sqs::PRIMARY:webhook"
# Yields the TCP ports for test servers. Each pytest-xdist worker has its own range of 1000, so that parallel tests do not
# collide.
PORTS = itertools.count(
    20000 + 1000 * int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
)
# The path of an admin API request that uses POST but only reads, so it does not count as a write.
READ_ONLY_POST = b"/minio/admin/v3/background-heal/status"


def binary(variable: str, name: str, corrections: Sequence[str] = ("all",)) -> str:
    """Return the path of a binary: from the environment variable, the default release cache or
    PATH.
    """
    defaults = {
        name: value
        for role in ("minio_cluster", "minio_server")
        for name, value in yaml.safe_load(
            (ROOT / f"roles/{role}/defaults/main.yml").read_text(encoding="utf-8")
        ).items()
    }
    component, release = {
        "minio": ("server", "minio_release"),
        "mc": ("client", "minio_release_client"),
    }[name]
    arch = {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()]
    wanted = (
        installed(defaults[release], corrections) if component == "server" else defaults[release]
    )
    cached = (
        Path(defaults["minio_release_cache_dir"]).expanduser()
        / "artifacts"
        / component
        / wanted
        / arch
        / name
    )
    found = os.environ.get(variable) or (str(cached) if cached.exists() else shutil.which(name))
    if not found or not os.access(found, os.X_OK):
        pytest.exit(f"{name} is missing: run tests/binaries.py, or set {variable}", 2)
    return found


def free_port() -> int:
    """Return a free port from this worker's range, which lies below the kernel's ephemeral ports."""
    while True:
        port = next(PORTS)
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port


class Wire:
    """A TCP proxy in front of the server that records the method and path of each request."""

    LINE = re.compile(rb"\A(GET|HEAD|PUT|POST|DELETE) (\S+) HTTP/1\.1\r\n")

    def __init__(self, target: int) -> None:
        self.requests: list[tuple[bytes, bytes]] = []
        # Set this attribute to an empty set to make the proxy drop the first response to each write request. The set then
        # collects the requests that the client has not retried yet. None disables this.
        self.lost: set[tuple[bytes, bytes]] | None = None
        self._cut: set[socket.socket] = set()
        self._target = target
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.port = self._listener.getsockname()[1]
        threading.Thread(target=self._accept, daemon=True).start()

    @property
    def writes(self) -> list[tuple[bytes, bytes]]:
        return [
            request
            for request in self.requests
            if request[0] not in READING and request[1] != READ_ONLY_POST
        ]

    def _accept(self) -> None:
        while True:
            client, _address = self._listener.accept()
            try:
                server = socket.create_connection(("127.0.0.1", self._target))
            except OSError:
                # The server is restarting, so close the client's connection.
                client.close()
                continue
            for source, sink, watched in ((client, server, True), (server, client, False)):
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                threading.Thread(
                    target=self._pump, args=(source, sink, watched), daemon=True
                ).start()

    def _pump(self, source: socket.socket, sink: socket.socket, watched: bool) -> None:
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                line = self.LINE.match(data) if watched else None
                if line:
                    request = (line[1], line[2])
                    self.requests.append(request)
                    if self.lost is not None and request in self.lost:
                        self.lost.remove(request)
                    elif self.lost is not None and request[0] not in READING:
                        self.lost.add(request)
                        self._cut.add(sink)
                if source in self._cut:
                    break
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_WR)


class Receiver:
    """A webhook endpoint that stores the JSON events it receives.

    `equipment` has the environment variables that give a server a KMS key and this webhook target.
    """

    def __init__(self) -> None:
        self.events: list[dict[str, Any]] = []
        receiver = self

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                if body:
                    receiver.events.append(json.loads(body))
                self.send_response(200)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_arguments: Any) -> None:
                """Suppress the request log."""

        listener = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{listener.server_address[1]}/events"
        threading.Thread(target=listener.serve_forever, daemon=True).start()
        self.equipment = {
            "MINIO_KMS_SECRET_KEY": f"{KMS_KEY}:{base64.b64encode(bytes(range(32))).decode()}",
            "MINIO_NOTIFY_WEBHOOK_ENABLE_PRIMARY": "on",
            "MINIO_NOTIFY_WEBHOOK_ENDPOINT_PRIMARY": self.url,
        }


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
def nginx(directory: Path, text: str, port: int) -> Iterator[Server]:
    """Run nginx with this configuration, and yield it as a Server.

    nginx need not be installed, and writes only inside `directory`.
    """
    paths = "".join(
        f"{kind}_temp_path {directory}/{kind};"
        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    (directory / "nginx.conf").write_text(
        f"pid {directory}/pid; error_log {directory}/errors;"
        + text.replace("http {", f"http {{ {paths}", 1)
    )
    process = subprocess.Popen(
        [
            program("nginx", "nginx"),
            "-e",
            f"{directory}/errors",
            "-c",
            f"{directory}/nginx.conf",
            "-g",
            "daemon off; user root;",
        ],
        stdin=subprocess.DEVNULL,
    )
    scheme = "https" if "ssl_certificate " in text else "http"
    try:
        assert takes_writes(f"{scheme}://127.0.0.1:{port}"), (directory / "errors").read_text()
        yield Server(port, Wire(port), directory)
    finally:
        process.terminate()
        process.wait()


@contextlib.contextmanager
def equipped(directory: Path) -> Iterator[Server]:
    """Run a server that has a KMS key and a webhook notification target."""
    receiver = Receiver()
    with running(directory, **receiver.equipment) as started:
        started.receiver = receiver
        yield started


@pytest.fixture(scope="session")
def server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """The server that most tests share."""
    with equipped(tmp_path_factory.mktemp("minio")) as started:
        yield started


@pytest.fixture(scope="session")
def second(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A second MinIO server, for example as a replication target. It has another region, and no KMS or notification target."""
    with running(tmp_path_factory.mktemp("second"), MINIO_SITE_REGION="eu-central-1") as started:
        yield started


@pytest.fixture(scope="session")
def tier(server: Server, second: Server) -> str:
    """Add a remote tier that stores its data on the second test server, and return the tier's name."""
    return add_tier(server, second)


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


@pytest.fixture(scope="session")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Directory]:
    with Directory(tmp_path_factory.mktemp("directory"), free_port(), free_port()) as started:
        yield started


def execute(
    name: str, params: dict[str, Any], check: bool, environment: dict[str, str] | None = None
) -> dict[str, Any]:
    """Run a module in this process, as Ansible would with --diff, and return its result."""
    from ansible.module_utils.testing import patch_module_args

    entry = importlib.import_module(f"ansible_collections.oracle1.minio.plugins.modules.{name}")
    output = io.StringIO()
    with pytest.MonkeyPatch.context() as patch:
        for variable, value in (environment or {}).items():
            patch.setenv(variable, value)
        # Make module warnings go to the result. If an earlier test imported Ansible's controller
        # code, they would go to the controller's display instead.
        patch.setattr("ansible.module_utils._internal.is_controller", False)
        # Only the controller rejects text that is not UTF-8, but Ansible caches that per process.
        patch.setattr(
            "ansible.module_utils._internal._json._profiles._string_encoding_check_enabled",
            lambda: False,
        )
        with (
            patch_module_args({**params, "_ansible_check_mode": check, "_ansible_diff": True}),
            contextlib.redirect_stdout(output),
            contextlib.suppress(SystemExit),
        ):
            entry.main()
    return json.loads(output.getvalue())


def pairs(states: Sequence[Any], *before: Any) -> list[Any]:
    """Return pytest parameters for every transition between two of `states`.

    Each parameter set is (*before, index of the old state, index of the new state). `make test`
    runs only the transition from each state to the next. The other pairs run nightly.
    """
    return [
        pytest.param(
            *before,
            first,
            second,
            marks=() if second == (first + 1) % len(states) else pytest.mark.nightly,
        )
        for first, second in itertools.permutations(range(len(states)), 2)
    ]


@pytest.fixture(autouse=True)
def alone(monkeypatch: pytest.MonkeyPatch) -> None:
    """Speed up the tests: skip the pause in which a module checks whether another client overwrote its change. No other client exists here."""
    from ansible_collections.oracle1.minio.plugins.module_utils._engine import write

    monkeypatch.setattr(write, "MOMENT", 0)


Run = Callable[..., dict[str, Any]]


def runner(server: Server) -> Run:
    """Return run(module, params) -> result. With check=True, any write request fails the test."""

    def call(name: str, params: dict[str, Any], check: bool = False) -> dict[str, Any]:
        before = len(server.wire.requests), len(server.wire.writes)
        result = execute(name, {**server.connection, **params}, check)
        if check:
            assert server.wire.writes[before[1] :] == [], "check mode sent a write request"
        if "requests" in result:
            sent = len(server.wire.requests) - before[0], len(server.wire.writes) - before[1]
            assert result["requests"] == {"reads": sent[0] - sent[1], "writes": sent[1]}
        return result

    return call


@pytest.fixture
def run(server: Server) -> Run:
    return runner(server)


def converger(run: Run) -> Run:
    """Return a function that runs a module in check mode, and then twice for real.

    It asserts that check mode writes nothing and predicts the real result, and that the second real
    run changes nothing. It returns the result of the first real run.
    """

    def call(name: str, params: dict[str, Any], repeats: bool = True) -> dict[str, Any]:
        predicted = run(name, params, check=True)
        real = run(name, params)
        assert not real.get("failed"), real["msg"]
        assert without_requests(predicted) == without_requests(real), (
            "the result of check mode differs from the real run"
        )
        if repeats:
            second = run(name, params)
            assert second["changed"] is False and second["requests"]["writes"] == 0, second
        return real

    return call


@pytest.fixture
def converge(run: Run) -> Run:
    return converger(run)


def without_requests(result: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in result.items() if name not in ("requests", "invocation")}


def refusing(words: str) -> tuple[bool, ...]:
    """Return the check_mode values for which a module must fail with the error text `words`.

    A missing resource, or a policy that is still attached, fails only a real run. Check mode
    tolerates both, because an earlier task may create the resource or detach the policy.
    """
    return (False,) if "does not exist" in words or "it is attached to" in words else (True, False)


def eventually(look: Callable[[], bool], seconds: float = 30) -> bool:
    """Poll until `look` returns true. Return False on timeout."""
    deadline = time.monotonic() + seconds
    while not look():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def as_documented(info: Mapping[str, Any]) -> None:
    """Assert that the result of the module cluster_info has the keys that its RETURN documentation lists, including nested ones."""
    entry = importlib.import_module(
        "ansible_collections.oracle1.minio.plugins.modules.cluster_info"
    )

    def compare(value: Mapping[str, Any], contains: Mapping[str, Any], missing: bool) -> None:
        assert set(value) <= set(contains) if missing else set(value) == set(contains)
        for name, described in contains.items():
            inner = value.get(name)
            for item in (
                (inner[:1] if isinstance(inner, list) else [inner])
                if inner and "contains" in described
                else []
            ):
                compare(item, described["contains"], False)

    compare(info, yaml.safe_load(entry.RETURN)["info"]["contains"], True)


def round_trip(run: Run, *secrets: str, **options: Any) -> dict[str, Any]:
    """Export the server's configuration with the module manifest_info, and return that module's result.

    Asserts that the export contains no secret, and that applying it changes nothing.
    """
    exported = run("manifest_info", options)
    assert not exported.get("failed"), exported["msg"]
    assert not any(secret in json.dumps(exported) for secret in secrets)
    for check in (True, False):
        applied = run("apply", {"manifest": exported["manifest"]}, check=check)
        assert not applied.get("failed"), applied["msg"]
        assert (
            applied["changed"] is False
            and applied["counts"]["unchanged"] == applied["counts"]["total"]
        ), applied["results"]
    return exported
