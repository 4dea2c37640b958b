"""Nodes fail while clients write: no acknowledged write is lost, clients get proper S3 errors, and playbooks report the cause."""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
import tarfile
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pytest
import urllib3
from botocore.exceptions import BotoCoreError, ClientError

from tests.support.load import repeating
from tests.support.scenario.cluster import new_bucket
from tests.support.scenario.downloads import long_download
from tests.support.scenario.health import wait_until, whole
from tests.support.scenario.hosts import BALANCER, NODES, PATIENCE, STATE, node_url, ssh
from tests.support.scenario.playbooks import play

AWAY, SLOW, ARCHIVE = NODES[1], NODES[2], STATE / "diagnosis.tar.gz"


def balance(cluster) -> dict:
    """Return the load balancer's /health response."""
    return (
        urllib3.PoolManager(ca_certs=cluster.ca)
        .request("GET", f"{cluster.endpoint}/health", timeout=10.0 * PATIENCE)
        .json()
    )


@pytest.fixture
def every_node_runs_before_and_afterwards():
    wait_until("the cluster is healthy", whole)
    yield
    for node in NODES:
        ssh(node, "systemctl", "start", "--no-block", "minio")
    wait_until("the cluster is healthy", whole)


def write(s3, bucket: str, prefix: str, count: int) -> tuple[dict[str, str], list[str]]:
    """Put `count` objects. Return the digests of the acknowledged ones by key, and the errors."""
    acknowledged, refused = {}, []
    for number in range(count):
        body, key = os.urandom(256 * 1024), f"{prefix}/{number}"
        try:
            s3.put_object(Bucket=bucket, Key=key, Body=body)
            acknowledged[key] = hashlib.sha256(body).hexdigest()
        except (BotoCoreError, ClientError) as error:
            refused.append(str(error))
    return acknowledged, refused


def lost(s3, bucket: str, acknowledged: dict[str, str]) -> list[str]:
    return [
        key
        for key, digest in acknowledged.items()
        if hashlib.sha256(s3.get_object(Bucket=bucket, Key=key)["Body"].read()).hexdigest()
        != digest
    ]


@dataclass
class Outage:
    """The results of the writes made while a node was down: the checksum of each stored object, and the errors."""

    bucket: str
    written: dict[str, str]
    refused: list[str]


@pytest.fixture(scope="module")
def outage(cluster, s3):
    """Kill MinIO on one node and keep it down. Several tests share this outage.

    The last of these tests restarts it.
    """
    wait_until("the cluster is healthy", whole)
    with new_bucket(cluster, "t-outage") as bucket:
        before, _refused = write(s3, bucket, "before", 10)
        ssh(AWAY, "sh", "-c", "systemctl kill -s KILL minio; systemctl stop minio")
        missed, refused = write(s3, bucket, "missed", 30)
        yield Outage(bucket, {**before, **missed}, refused)
        ssh(AWAY, "systemctl", "start", "minio")
        wait_until("the cluster is healthy", whole)


def test_killed_node_causes_no_failed_requests(s3, outage):
    assert outage.refused == [] and len(outage.written) == 40
    assert lost(s3, outage.bucket, outage.written) == []


def test_verify_playbook_fails_with_the_log_of_a_node_that_is_down(outage):
    run = play("verify")
    assert run.status != 0
    assert AWAY in run.text and f"last log lines of {AWAY}" in run.text


@pytest.fixture(scope="module")
def diagnosed(outage):
    """Run diagnose.yml, and return the run and the files in its archive."""
    done = play("diagnose", "-e", f"minio_diagnose_path={ARCHIVE}")
    assert done.status == 0, done.text
    with tarfile.open(ARCHIVE) as file:
        return done, {
            name.removeprefix("minio-diagnosis/"): file.extractfile(name).read().decode()
            for name in file.getnames()
        }


def test_diagnose_playbook_changes_nothing_on_any_host(diagnosed):
    assert {name.rpartition(" | ")[2] for name in diagnosed[0].changed()} <= {"Create the archive"}


def test_diagnose_playbook_names_the_stopped_node(diagnosed):
    summary = diagnosed[1]["summary.txt"]
    # systemd reports a unit that was killed and then stopped as either inactive or failed.
    assert "cluster: 2 of 3 servers" in summary and re.search(
        f"{AWAY}: minio.service is (inactive|failed)", summary
    )
    # Accept any number of failed requests in the report: nginx may reach the dead node before the watchdog service takes it out
    # of rotation.
    assert re.search(rf"{BALANCER}: \d+ requests, \d+ failed", summary)


def test_diagnostic_archive_has_the_logs_of_every_node_without_secrets(diagnosed, cluster):
    texts = diagnosed[1]
    for host in NODES:
        assert {
            f"{host}/minio.service.log",
            f"{host}/minio",
            f"{host}/versions.txt",
            f"{host}/summary.json",
        } <= set(texts)
        assert (
            "MINIO_ROOT_PASSWORD=<hidden>" in texts[f"{host}/minio"]
            and "MINIO_VOLUMES=" in texts[f"{host}/minio"]
        )
    assert "proxy_pass" in texts[f"{BALANCER}/nginx.conf"]
    assert not [name for name, text in texts.items() if cluster.secret_key in text]
    assert ARCHIVE.stat().st_mode & 0o77 == 0


def test_node_that_returns_from_an_outage_is_healed_automatically(s3, outage):
    missed = f"/mnt/minio/drive1/{outage.bucket}/missed"
    assert ssh(AWAY, "ls", missed).returncode != 0
    ssh(AWAY, "systemctl", "start", "minio")
    wait_until("the cluster is healthy", whole)
    wait_until(
        "every object of the outage is on the node's drive",
        lambda: len(ssh(AWAY, "ls", missed).stdout.split()) == 30,
    )
    assert lost(s3, outage.bucket, outage.written) == []


@pytest.mark.nightly
@pytest.mark.usefixtures("every_node_runs_before_and_afterwards")
def test_cluster_without_quorum_rejects_writes_but_keeps_acknowledged_data(cluster, s3, bucket):
    before, _ = write(s3, bucket, "before", 10)
    for node in ("minio2", "minio3"):
        ssh(node, "systemctl", "stop", "minio")
    impatient = cluster.boto3(read_timeout=15 * PATIENCE, connect_timeout=5 * PATIENCE)
    with ThreadPoolExecutor(2) as pool:
        tries = list(pool.map(lambda n: write(impatient, bucket, f"without-{n}", 1), range(2)))
    assert all(not acknowledged for acknowledged, _ in tries), (
        "a write without quorum was acknowledged"
    )
    wait_until(
        "the stopped nodes are drained", lambda: balance(cluster)["drained"] == ["minio2", "minio3"]
    )

    for node in ("minio2", "minio3"):
        ssh(node, "systemctl", "start", "--no-block", "minio")
    wait_until("the cluster serves again", lambda: balance(cluster)["status"] == "serving")
    # The first requests must succeed, although the two nodes may not have connected to all drives yet.
    again, refused = write(s3, bucket, "again", 10)
    before.update(again)
    assert refused == [] and lost(s3, bucket, before) == []
    wait_until("the cluster is healthy", whole)
    wait_until("no node is drained", lambda: balance(cluster)["drained"] == [], 10 * PATIENCE)
    after, refused = write(s3, bucket, "after", 10)
    assert refused == [] and lost(s3, bucket, {**before, **after}) == []


@contextlib.contextmanager
def starved(_cluster) -> Iterator[None]:
    """Limit MinIO to 0.1% of a CPU."""
    ssh(
        SLOW,
        "systemctl",
        "set-property",
        "--runtime",
        "minio.service",
        "CPUQuota=0.1%",
        "CPUQuotaPeriodSec=1s",
    )
    yield
    ssh(
        SLOW,
        "systemctl",
        "set-property",
        "--runtime",
        "minio.service",
        "CPUQuota=",
        "CPUQuotaPeriodSec=",
    )


@contextlib.contextmanager
def stalled(cluster) -> Iterator[None]:
    """Freeze the node's drive. MinIO must take it offline, although it still serves reads."""
    clients = {node: cluster.boto3(node_url(node)) for node in NODES}
    since = "@" + ssh(SLOW, "date", "+%s").stdout.strip()

    def logged(text: str) -> bool:
        clients[SLOW].list_buckets()
        return text in ssh(SLOW, "journalctl", "-u", "minio", "--since", since).stdout

    assert ssh(SLOW, "fsfreeze", "--freeze", "/mnt/minio/drive1").returncode == 0
    try:
        yield
        # The test has already waited for 20 of the 30 seconds.
        wait_until("the drive is offline", lambda: logged("its writes hang"), 10 * PATIENCE)
        with new_bucket(cluster, "drive-stalled") as bucket:
            for node, client in clients.items():
                written, refused = write(client, bucket, node, 2)
                assert refused == [] and lost(client, bucket, written) == []
    finally:
        ssh(SLOW, "fsfreeze", "--unfreeze", "/mnt/minio/drive1")
    wait_until("the drive is online", lambda: logged("its writes have resumed"))


def overloaded(cluster):
    """Overload the node with 64 clients that send requests as fast as they can."""

    def ask(client) -> None:
        with contextlib.suppress(BotoCoreError, ClientError):
            client.list_buckets()

    return repeating(ask, [cluster.boto3(node_url(SLOW)) for _client in range(64)])


@pytest.mark.nightly
@pytest.mark.usefixtures("every_node_runs_before_and_afterwards")
@pytest.mark.parametrize(
    "slowly", [starved, stalled, overloaded], ids=lambda slowly: slowly.__name__
)
def test_watchdog_service_does_not_kill_a_minio_server_that_is_slow_but_not_hung(
    cluster, s3, bucket, slowly
):
    before = ssh(SLOW, "systemctl", "show", "minio", "-p", "MainPID").stdout
    with ThreadPoolExecutor(1) as pool, slowly(cluster):
        pool.submit(write, s3, bucket, "meanwhile", 5)
        time.sleep(20 * PATIENCE)
    assert ssh(SLOW, "systemctl", "show", "minio", "-p", "MainPID").stdout == before
    if slowly is starved:
        # The watchdog service must not have killed MinIO. MinIO was unresponsive for longer than the watchdog's limit, but it was
        # busy, not hung.
        assert (
            "is busy: not killed"
            in ssh(SLOW, "journalctl", "-u", "minio-watchdog", "--since", "-60s").stdout
        )


# A script to run on the load balancer. It starts a copy of the nginx configuration on other ports, in front of a fake
# node that fails the first attempt of each request. Arguments: the error status, then the names of the drained nodes.
TWICE = r"""
import http.client, http.server, pathlib, re, subprocess, sys, tempfile, threading

class Node(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    seen = []

    def do_PUT(self):
        self.seen.append(self.path)
        size = len(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(int(sys.argv[1]) if self.path == "/wrong" or self.seen.count(self.path) == 1 else 200)
        self.send_header("Content-Length", str(len(str(size))))
        self.end_headers()
        self.wfile.write(str(size).encode())

threading.Thread(target=http.server.ThreadingHTTPServer(("127.0.0.1", 19100), Node).serve_forever, daemon=True).start()
text = pathlib.Path("/etc/nginx/nginx.conf").read_text()
for found, wanted in ((r"listen \[[^;]*;", ""), (r"listen [^;]*:(\d+)[^;]*;", r"listen 127.0.0.1:1\1;"), (r"server \S+:90[01]1 ", "server 127.0.0.1:19100 "),
                      (r"https://(?=\$?minio_)", "http://"), ("/run/nginx.pid", "/run/nginx.twice.pid"), (r"access_log /[^;]*;", "access_log off;")):
    text = re.sub(found, wanted, text)
with tempfile.NamedTemporaryFile("w", suffix=".conf") as file, tempfile.TemporaryDirectory() as drained:
    pathlib.Path(drained).chmod(0o755)
    for node in sys.argv[2:]:
        pathlib.Path(drained, node).touch()
    # Ignore the real marks of drained and rejoining nodes, which an earlier test can leave.
    file.write(re.sub("/etc/nginx/minio_lb_drained|/run/nginx_minio_returning", drained, text))
    file.flush()
    subprocess.run(["nginx", "-c", file.name], check=True)
    try:
        for path, size in (("/once", 300_000), ("/wrong", 300_000), ("/part", 10_000_000), ("/large", 20_000_000)):
            connection = http.client.HTTPConnection("127.0.0.1", 19000, timeout=30)
            connection.request("PUT", path, b"x" * size)
            answer = connection.getresponse()
            print(path, answer.status, answer.read().decode(), Node.seen.count(path))
    finally:
        subprocess.run(["nginx", "-c", file.name, "-s", "stop"], check=True)
"""


def test_connections_are_queued_while_nginx_restarts(cluster):
    def ask(until: Callable[[], bool]) -> list[int]:
        """Send each request on a new connection, and return the status codes."""
        answers = []
        while not until():
            with urllib3.PoolManager(
                ca_certs=cluster.ca, retries=False, timeout=30.0 * PATIENCE
            ) as pool:
                answers.append(
                    pool.request(
                        "GET", f"{cluster.endpoint}/health", headers={"Connection": "close"}
                    ).status
                )
        return answers

    before = ssh(BALANCER, "cat", "/run/nginx.pid").stdout
    with ThreadPoolExecutor(max_workers=4) as pool:
        restarts = pool.submit(
            lambda: [
                ssh(BALANCER, "systemctl", "restart", "nginx").returncode for _number in range(3)
            ]
        )
        asked = [pool.submit(ask, restarts.done) for _number in range(3)]
    assert restarts.result() == [0] * 3 and ssh(BALANCER, "cat", "/run/nginx.pid").stdout != before
    answers = [status for one in asked for status in one.result()]
    assert answers and set(answers) == {200}


def test_download_survives_two_restarts_of_nginx(s3, bucket):
    with long_download(s3, bucket):
        for _time in range(2):
            assert ssh(BALANCER, "systemctl", "restart", "nginx").returncode == 0


@pytest.mark.parametrize(
    "fault",
    ["kill -KILL $(cat /run/nginx.pid)", "systemctl kill -s STOP nginx; systemctl restart nginx"],
    ids=["crashed master", "frozen workers"],
)
def test_old_workers_do_not_keep_a_new_nginx_from_starting(cluster, fault):
    def workers() -> set[str]:
        return set(ssh(BALANCER, "pgrep", "-fx", "nginx: worker process *").stdout.split())

    old = workers()
    assert old and ssh(BALANCER, "sh", "-c", fault).returncode == 0
    wait_until("only new workers run", lambda: bool(new := workers()) and not new & old, 30)
    assert cluster.boto3().list_buckets()["Buckets"]


@pytest.mark.parametrize(("status", "drained"), [(400, []), (400, NODES[:2]), (503, NODES[:2])])
def test_load_balancer_retries_a_put_once_if_a_starting_node_returns_an_error(status, drained):
    done = ssh(BALANCER, "python3", "-", str(status), *drained, stdin=TWICE)
    part = "/part 200 10000000 2" if drained else f"/part {status} 10000000 1"
    assert done.stdout.splitlines() == [
        "/once 200 300000 2",
        f"/wrong {status} 300000 2",
        part,
        f"/large {status} 20000000 1",
    ], done.stderr
