# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests of the load balancer's nginx.conf in front of real MinIO nodes, including nodes that are at their limit of concurrent requests."""

from __future__ import annotations

import base64
import contextlib
import http.client
import http.server
import json
import os
import re
import runpy
import select
import socket
import threading
import time
import zlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from typing import Any

import pytest
import urllib3
from botocore.auth import S3SigV4Auth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from tests.releases import BUILDS, installed
from tests.support import ROOT
from tests.support.collection.modules import execute, runner
from tests.support.collection.nginx import CLIENT, PROXY, nginx, rendered
from tests.support.drives import missed
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY, Endpoint
from tests.support.network import free_port
from tests.support.nodes import OPTIONAL_APIS, Nodes
from tests.support.s3 import must
from tests.support.server import Server
from tests.support.waiting import eventually

# The maximum number of concurrent requests that each MinIO node accepts in these tests.
PLACES = 3


@pytest.fixture(scope="module")
def nodes(tmp_path_factory: pytest.TempPathFactory) -> Iterator[list[str]]:
    limit = {"MINIO_API_REQUESTS_MAX": str(3 * PLACES), **OPTIONAL_APIS}
    with Nodes(
        tmp_path_factory.mktemp("nodes"), drives=2, environment=limit, own_addresses=True
    ) as started:
        yield [started.address(node) for node in started.all]


@pytest.fixture(scope="module")
def balancer(nodes: list[str], tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    directory, port = tmp_path_factory.mktemp("balancer"), free_port()
    with nginx(directory, rendered(directory, nodes, port), port) as server:
        yield server


@pytest.fixture(scope="module")
def lenient(nodes: list[str], tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A load balancer without the nginx rules that block exploits, as it is configured for patched MinIO nodes."""
    directory, port = tmp_path_factory.mktemp("lenient"), free_port()
    with nginx(directory, rendered(directory, nodes, port, installed()), port) as server:
        yield server


@contextlib.contextmanager
def full(server: Server, addresses: list[str]) -> Iterator[None]:
    """Keep these nodes at their limit of concurrent requests, using stalled uploads, until the context exits."""
    with contextlib.ExitStack() as links:
        for address in addresses:
            host, _colon, port = address.partition(":")

            def refuses() -> bool:
                """Return whether the node is at its limit of concurrent requests. If it is not, start another stalled upload."""
                # Require five rejections in a row, because a request that has just completed can still count towards MinIO's
                # limit.
                if all(
                    urllib3.request("GET", f"http://{address}/full/x", retries=False).status == 429
                    for _look in range(5)
                ):
                    return True
                link = links.enter_context(socket.create_connection((host, int(port))))
                path = signed(server, "put_object", address, Bucket="full", Key="slow").partition(
                    address
                )[2]
                link.sendall(
                    f"PUT {path} HTTP/1.1\r\nHost: {address}\r\nContent-Length: 100000\r\n\r\nx".encode()
                )
                return False

            assert eventually(refuses)
        yield


def signed(server: Server, call: str, address: str, **what: Any) -> str:
    """Return a presigned URL for an S3 call to this address."""
    endpoint = Endpoint(f"http://{address}", region=server.region)
    return endpoint.boto3().generate_presigned_url(call, what)


@pytest.fixture(scope="module")
def ask(balancer: Server) -> Any:
    """Return a function that sends one S3 request through the load balancer, without retries.

    That function returns the HTTP status and the S3 error code.
    """
    balancer.boto3().create_bucket(Bucket="full")
    balancer.boto3().put_object(Bucket="full", Key="there", Body=b"x")
    pool = urllib3.PoolManager()

    def call(name: str, method: str, body: bytes | None = None, **what: Any) -> tuple[int, str]:
        url = signed(balancer, name, f"127.0.0.1:{balancer.port}", Bucket="full", **what)
        answer = pool.request(method, url, body=body, retries=False)
        code = re.search(rb"<Code>(\w+)", answer.data)
        return answer.status, code[1].decode() if code else ""

    return call


@pytest.mark.nightly
def test_metric_shows_no_free_request_slots_on_a_node_at_its_limit(balancer, nodes, ask):
    """The alert MinioRequestsWaiting relies on this metric to detect a node that cannot accept more concurrent requests."""
    collect = runpy.run_path(str(ROOT / "roles/minio_prometheus/files/collect.py"))

    def places():
        return {
            name: value
            for name, _labels, value in collect["places"](
                {"minio": f"http://{nodes[0]}/", "ca_file": "", "server_name": ""}
            )
        }

    assert eventually(
        lambda: (
            places()
            == {"oracle1_minio_requests_limit": PLACES, "oracle1_minio_requests_free": PLACES}
        )
    )
    with full(balancer, nodes[:1]):
        assert places()["oracle1_minio_requests_free"] == 0


CALLS = {
    "read": ("get_object", "GET", None, "there"),
    "write": ("put_object", "PUT", b"x" * 1000, "small"),
    "delete": ("delete_object", "DELETE", None, "gone"),
}


@pytest.mark.parametrize("call", CALLS)
def test_load_balancer_retries_on_another_node_if_a_node_is_at_its_request_limit(
    balancer, nodes, ask, call
):
    name, method, body, key = CALLS[call]
    with full(balancer, nodes[:1]):
        assert {ask(name, method, body, Key=key)[0] for _number in range(12)} <= {200, 204}


def test_request_that_no_node_accepts_gets_503_slowdown(balancer, nodes, ask):
    """SlowDown makes S3 SDKs back off and retry. nginx itself never resends a POST that a node may have started."""
    with full(balancer, nodes):
        found = {
            ask("put_object", "PUT", b"x" * (2 << 20), Key="large"),
            ask("create_multipart_upload", "POST", Key="parts"),
            *(ask("get_object", "GET", Key="there") for _number in range(5)),
        }
        # Also accept 502, which nginx returns for a second after it has marked all nodes as failed.
        assert found <= {(503, "SlowDown"), (502, "ServiceUnavailable")}
    posted = [line for line in map(json.loads, log(balancer)) if line["method"] == "POST"]
    assert posted and all("," not in line["node_status"] for line in posted)


def log(balancer: Server) -> list[str]:
    """Return the lines of the access log, which nginx flushes every two seconds."""
    path = balancer.directory / "access"
    assert eventually(lambda: '"method":"POST"' in path.read_text())
    return path.read_text().splitlines()


def test_module_retries_while_the_node_is_at_its_limit_of_concurrent_requests(nodes, balancer, ask):
    """The module connects directly to a node that is at its request limit, so no load balancer can retry for it."""
    with contextlib.ExitStack() as busy:
        busy.enter_context(full(balancer, nodes[:1]))
        run = runner(Server(Endpoint(f"http://{nodes[0]}"), balancer.directory))
        threading.Timer(0.5, busy.pop_all().close).start()
        result = run("bucket", {"name": "full", "retries": 8})
        assert not result.get("failed"), result["msg"]


@pytest.mark.parametrize("length", ["Content-Length", "Transfer-Encoding"])
def test_upload_in_tiny_aws_chunks_is_not_rejected_as_too_large(
    balancer: Server, ask: Any, length: str
) -> None:
    """The test sends 4-byte chunks, whose framing makes the request body 2.25 times as large as the object."""
    content = os.urandom(1_000_000)
    checksum = base64.b64encode(zlib.crc32(content).to_bytes(4, "big"))
    body = b"".join(b"4\r\n%s\r\n" % content[at : at + 4] for at in range(0, len(content), 4))
    body += b"0\r\nx-amz-checksum-crc32:%s\r\n\r\n" % checksum
    headers = {
        "Content-Encoding": "aws-chunked",
        "X-Amz-Decoded-Content-Length": str(len(content)),
        "X-Amz-Trailer": "x-amz-checksum-crc32",
    }
    request = AWSRequest("PUT", f"{balancer.url}/full/{length}", headers)
    request.context["checksum"] = {"request_algorithm": {"in": "trailer"}}
    S3SigV4Auth(Credentials(ACCESS_KEY, SECRET_KEY), "s3", balancer.region).add_auth(request)
    answer = urllib3.request(
        "PUT",
        request.url,
        body=body if length == "Content-Length" else iter([body]),
        headers=dict(request.headers),
        retries=False,
        timeout=60,
    )
    assert answer.status == 200, answer.data
    assert balancer.boto3().get_object(Bucket="full", Key=length)["Body"].read() == content


def test_load_balancer_keeps_the_error_message_of_a_403_response(balancer):
    pool = urllib3.PoolManager()
    own = pool.request("GET", f"{balancer.url}/full/there", retries=False)
    assert own.status == 403 and b"Access Denied." in own.data
    ruled = pool.request("POST", f"{balancer.url}/full/there?select&select-type=2", retries=False)
    assert ruled.status == 403 and b"by its rule select" in ruled.data


SIGNED = {"Authorization": "AWS4-HMAC-SHA256 Credential=somebody"}
FORM = {"Content-Type": "application/x-www-form-urlencoded"}


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("path", "headers", "limited"),
    [
        ("/?Action=AssumeRoleWithLDAPIdentity&LDAPUsername=a", {}, True),
        ("/bucket/key?a=b&%41ction=AssumeRoleWithLDAPIdentity", SIGNED, True),
        ("/bucket", FORM, True),
        ("/", {**FORM, **SIGNED}, False),
        # A bulk delete and a form upload are not logins, although their path is "/" when the bucket is in the host name.
        ("/?delete&x-id=DeleteObjects", SIGNED, False),
        ("/", {"Content-Type": "multipart/form-data; boundary=x"}, False),
    ],
    ids=["LDAP", "hidden", "token", "own keys", "bulk delete", "form of a browser"],
)
def test_only_login_attempts_are_rate_limited(lenient, path, headers, limited):
    """MinIO accepts STS login requests on every path, so nginx must tell them from ordinary S3 requests by more than the path."""
    pool = urllib3.PoolManager()
    said = {
        pool.request("POST", lenient.url + path, headers=headers, retries=False).status
        for _attempt in range(40)
    }
    assert (503 in said) == limited, said


def test_load_balancer_has_no_exploit_filters_if_the_nodes_are_patched(lenient):
    """The test sends requests that nginx would block as possible exploits if the nodes were unpatched."""
    s3, place = lenient.boto3(), {"Bucket": "judged", "Key": "table"}
    s3.create_bucket(Bucket="judged", ObjectLockEnabledForBucket=True)
    s3.put_object(**place, Body=b"1,2\n", Tagging="a=b")
    assert s3.get_object_attributes(**place, ObjectAttributes=["ObjectSize"])["ObjectSize"] == 4
    s3.delete_object_tagging(**place)
    assert s3.get_object_tagging(**place)["TagSet"] == []
    until = datetime.now(timezone.utc) + timedelta(seconds=30)
    s3.put_object_retention(**place, Retention={"Mode": "GOVERNANCE", "RetainUntilDate": until})
    selected = s3.select_object_content(
        **place,
        ExpressionType="SQL",
        Expression="select s._2 from s3object s",
        InputSerialization={"CSV": {}},
        OutputSerialization={"CSV": {}},
    )
    assert {"Records": {"Payload": b"2\n"}} in list(selected["Payload"])


def test_stopped_cluster_responds_with_503_and_retry_after(balancer, ask):
    """The test switches nginx to maintenance mode with the module lb_drain. Both the S3 API and the console must then return 503."""
    directory, pool = balancer.directory, urllib3.PoolManager()
    told = {"directory": str(directory / "drained"), "port": 1, "addresses": {}, "groups": []}
    (directory / "lb.json").write_text(json.dumps({**told, "stopped": f"{directory}/stopped"}))

    def stop(wanted: bool) -> dict[str, Any]:
        options = {"nodes": [], "stopped": wanted, "settings": f"{directory}/lb.json"}
        planned, done = (execute("lb_drain", options, check) for check in (True, False))
        assert planned["changed"] and planned["diff"] == done["diff"]
        return done

    ports = re.findall(r"listen 127.0.0.1:(\d+)", (directory / "nginx.conf").read_text())
    console = next(port for port in ports if int(port) != balancer.port)
    assert stop(True)["stopped"]
    try:
        assert ask("get_object", "GET", Key="there") == (503, "ServiceUnavailable")
        assert ask("put_object", "PUT", b"x" * (2 << 20), Key="large")[0] == 503
        for address in (f"{balancer.url}/full/there", f"http://127.0.0.1:{console}/"):
            answer = pool.request("GET", address, retries=False)
            assert (answer.status, answer.headers["Retry-After"]) == (503, "60")
            assert b"stopped for maintenance" in answer.data
        health = pool.request("GET", f"{balancer.url}/health", retries=False)
        assert health.status == 503 and health.json()["status"] == "unavailable"
    finally:
        assert not stop(False)["stopped"]
    assert ask("get_object", "GET", Key="there")[0] == 200


def test_x_forwarded_for_is_accepted_only_from_a_trusted_proxy(balancer, ask, tmp_path):
    """A reverse proxy runs in front of the load balancer, configured as docs/load_balancer.md describes."""
    described = re.search(
        r"```nginx\n(.*?)```", (ROOT / "docs/load_balancer.md").read_text(), re.DOTALL
    )
    port = free_port()
    text = re.sub(r"(?m)^ *ssl_.*\n", "", described[1])
    text = text.replace("listen 443 ssl;", f"listen 127.0.0.1:{port}; proxy_bind {PROXY};")
    text = text.replace("https://192.0.2.10:9000", f"http://127.0.0.1:{balancer.port}")
    with nginx(tmp_path, f"events {{}} http {{ access_log off; {text} }}", port) as front:
        front.boto3().put_object(Bucket="full", Key="by proxy é", Body=b"x" * (2 << 20))
        pretends = {"X-Forwarded-For": "203.0.113.9"}
        for name, source, through in (
            ("behind", CLIENT, port),
            ("beside", CLIENT, balancer.port),
            ("itself", PROXY, balancer.port),
        ):
            pool = urllib3.PoolManager(source_address=(source, 0))
            url = f"http://127.0.0.1:{through}/full/{name}"
            assert pool.request("GET", url, headers=pretends, retries=False).status == 403

    def clients() -> dict[str, str]:
        lines = map(json.loads, (balancer.directory / "access").read_text().splitlines())
        return {line["uri"].rpartition("/")[2]: line["client"] for line in lines}

    assert eventually(lambda: "itself" in clients())
    found = [clients()[name] for name in ("behind", "beside", "itself")]
    assert found == [CLIENT, CLIENT, "203.0.113.9"]


def test_503_for_one_object_does_not_make_the_load_balancer_fail_requests_for_others(tmp_path):
    with Nodes(tmp_path / "nodes", own_addresses=True) as three:
        bucket, port = three.bucket(), free_port()
        # Make one object unreadable: drive 3 misses its write, and then node 1 stops, so the two remaining drives disagree.
        with missed(three, bucket, 3):
            must(three.put(1, f"{bucket}/bad", b"x"))
            three.kill(1)
        must(three.put(2, f"{bucket}/good", b"x"))
        text = rendered(tmp_path, [three.address(node) for node in three.all], port)
        with nginx(tmp_path, text, port) as server:
            urls = [server.minio().presigned_get_object(bucket[1:], key) for key in ("bad", "good")]
            statuses = [urllib3.request("GET", url, retries=False).status for url in urls * 3]
    assert statuses[1::2] == [200] * 3 and set(statuses[::2]) <= {502, 503}


@pytest.mark.nightly
def test_heal_started_through_the_load_balancer_is_polled_on_the_node_that_runs_it(
    balancer, nodes, ask
):
    """Each node also runs an abandoned heal, which the module must not mistake for its own."""
    s3 = balancer.boto3()
    with ThreadPoolExecutor(4) as threads:
        list(
            threads.map(
                lambda number: s3.put_object(Bucket="full", Key=f"many/{number}", Body=b"x"),
                range(1100),
            )
        )
    s3.put_object(Bucket="full", Key="damaged", Body=os.urandom(1_000_000))
    part = next(balancer.directory.parent.glob("nodes*/pool*/full/damaged/*/part.1"))
    good = part.read_bytes()
    part.write_bytes(bytes([good[0] ^ 1]) + good[1:])
    for address in nodes:
        left = execute(
            "heal",
            {
                **balancer.connection,
                "endpoint": f"http://{address}",
                "bucket": "full",
                "prefix": "many/",
                "wait": False,
            },
            False,
        )
        assert left["heal"]["state"] == "running"
    found = runner(balancer)("heal", {"bucket": "full", "scan_mode": "deep"})
    assert (
        not found.get("failed") and found["heal"]["healed"] == 1 and found["heal"]["failed"] == 0
    ), found
    assert part.read_bytes() == good


class Slow(http.server.BaseHTTPRequestHandler):
    """A fake MinIO node that takes a second per request, and records for each path whether nginx kept the connection open that long."""

    protocol_version = "HTTP/1.1"
    arrived: set[str] = set()
    waited: dict[str, bool] = {}

    def respond(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"] or 0))
        if "/health/" not in self.path:
            self.arrived.add(self.path)
            self.waited[self.path] = not select.select([self.connection], [], [], 1)[0]
        with contextlib.suppress(OSError):
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")

    do_GET = do_PUT = do_POST = do_DELETE = respond

    def log_message(self, *_arguments: Any) -> None:
        """Suppress the request log."""


@pytest.fixture(scope="module")
def patient(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """A load balancer in front of a slow fake node.

    nginx has the workarounds for a MinIO without data integrity patches. Requests that nginx holds
    back during a restart also go to the fake node.
    """
    directory, port = tmp_path_factory.mktemp("patient"), free_port()
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Slow) as node:
        threading.Thread(target=node.serve_forever, daemon=True).start()
        hold = {
            "__minio_lb_hold_port": node.server_port,
            "__minio_lb_hold_switch": f"{directory}/hold",
        }
        release = BUILDS["1.1.0"]
        text = rendered(directory, [f"127.0.0.1:{node.server_port}"], port, release, **hold)
        with nginx(directory, text, port) as server:
            yield server
        node.shutdown()


def abandon(server: Server, method: str, path: str, size: int = 0, seen_as: str = "") -> bool:
    """Send a request and disconnect once it has reached the node. Return whether nginx still waited for the node's response."""
    seen_as = seen_as or path
    with socket.create_connection(("127.0.0.1", server.port)) as client:
        head = f"{method} {path} HTTP/1.1\r\nHost: s3\r\nContent-Length: {size}\r\n\r\n"
        client.sendall(head.encode() + bytes(size))
        assert eventually(lambda: seen_as in Slow.arrived)
    assert eventually(lambda: seen_as in Slow.waited)
    return Slow.waited[seen_as]


@pytest.mark.nightly
@pytest.mark.parametrize(
    ("method", "path", "size", "waits"),
    [
        ("PUT", "/bucket/buffered", 100, True),
        ("PUT", "/bucket/streamed", 20 << 20, True),
        ("POST", "/bucket/key?uploadId=1", 100, True),
        ("DELETE", "/bucket/key", 0, True),
        ("PUT", "/minio/admin/v3/set-config-kv", 100, True),
        ("PUT", "/bucket/key?events=", 100, True),
        # A stream of bucket events has no end, so nginx must close it when the client disconnects.
        ("GET", "/bucket?events=s3%3AObjectCreated%3A%2A&ping=10", 0, False),
    ],
)
def test_load_balancer_does_not_abort_a_write_to_unpatched_minio_when_the_client_disconnects(
    patient: Server, method: str, path: str, size: int, waits: bool
) -> None:
    assert abandon(patient, method, path, size) == waits


def test_request_paused_by_the_load_balancer_is_dropped_if_its_client_disconnects(
    patient: Server,
) -> None:
    """If nginx forwarded a paused request after its client gave up, the request could overwrite data that the client wrote since."""
    switch = patient.directory / "hold"
    switch.touch()
    try:
        abandon(patient, "PUT", "/bucket/late", 100, seen_as="/")
    finally:
        switch.unlink()
    time.sleep(1)
    assert "/bucket/late" not in Slow.arrived


@pytest.mark.nightly
@pytest.mark.parametrize(
    "path", ["/minio/admin/v3/trace?s3=true&err=true", "/full?events=s3%3AObjectCreated%3A%2A"]
)
def test_load_balancer_closes_a_streaming_request_soon_after_its_client_disconnects(
    balancer: Server, ask: Any, path: str
) -> None:
    """nginx logs a request when it ends, so the log entry must appear long before nginx's read timeout."""
    request = AWSRequest("GET", balancer.url + path)
    S3SigV4Auth(Credentials(ACCESS_KEY, SECRET_KEY), "s3", balancer.region).add_auth(request)
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", balancer.port)) as client:
        client.request("GET", path, headers=dict(request.headers))
        time.sleep(2)

    def ended() -> list[dict[str, str]]:
        lines = map(json.loads, (balancer.directory / "access").read_text().splitlines())
        return [line for line in lines if line["uri"] == path]

    assert eventually(ended)
    assert ended()[0]["status"] in ("200", "499") and float(ended()[0]["seconds"]) > 1


def test_load_balancer_aborts_a_request_to_patched_minio_when_the_client_disconnects(
    lenient: Server,
) -> None:
    assert "proxy_ignore_client_abort" not in (lenient.directory / "nginx.conf").read_text()
