"""Trigger each alert with a real fault, and check that it fires, reaches the webhook and resolves."""

from __future__ import annotations

import contextlib
import json
import subprocess
import time
from collections.abc import Iterator

import pytest
from botocore.exceptions import BotoCoreError, ClientError

from tests.support.collection.credentials import secret
from tests.support.load import repeating
from tests.support.scenario.health import settled
from tests.support.scenario.hosts import BALANCER, LAB, MONITOR, NODES, node_url, ssh
from tests.support.scenario.monitoring import (
    load,  # noqa: F401 fixtures
    prometheus,  # noqa: F401 fixtures
    receiver,  # noqa: F401 fixtures
)

DRIVE = "/mnt/minio/drive1"
PORT, USER, ACCOUNT, PASSWORD = 19000, "elsewhere", "the-cluster", "a-second-server-of-the-tests"
URL = f"http://{LAB[MONITOR]['ansible_host']}:{PORT}"

HOLDERS = (
    "minio",
    "minio-healer",
    "minio-watchdog",
    "prometheus-node-exporter",
    "oracle1-minio-collect.timer",
    "oracle1-minio-collect.service",
)
# Alerts that may fire as a side effect when a test makes requests fail or slow down.
FAILING = frozenset(
    {
        "MinioErrorRatio",
        "MinioApiErrors",
        "MinioSlowRequests",
        "MinioDriveOffline",
        "MinioDriveErrors",
        "MinioQuorumMarginGone",
        "MinioRedundancyReduced",
        "MinioBucketsNotCounted",
        "MinioReplicationLate",
    }
)
# Alerts that may fire as a side effect when a test takes nodes down.
AWAY = FAILING | {
    "MinioBalancerUpstreamFailing",
    "MinioSplitView",
    "MinioCertificateUnreadable",
    "MinioTargetDown",
    "MinioWriteQuorumLost",
}


class Elsewhere:
    """A second MinIO server on the monitoring host. It is the replication target, and can deny access or be stopped."""

    def __init__(self) -> None:
        source, target = (LAB[host] for host in ("minio1", MONITOR))
        login = {
            host: [
                "ssh",
                "-i",
                spec["ansible_ssh_private_key_file"],
                *spec["ansible_ssh_common_args"].split(),
                f"root@{spec['ansible_host']}",
            ]
            for host, spec in (("from", source), ("to", target))
        }
        binary = subprocess.run(
            [*login["from"], "cat /usr/local/bin/minio"], capture_output=True, check=True
        ).stdout
        subprocess.run(
            [*login["to"], "cat > /root/minio; chmod 755 /root/minio"], input=binary, check=True
        )
        self.start()

    def start(self) -> None:
        settings = {"MINIO_ROOT_USER": USER, "MINIO_ROOT_PASSWORD": PASSWORD, "MINIO_CI_CD": "1"}
        done = ssh(
            MONITOR,
            "systemd-run",
            "--unit",
            "elsewhere",
            *(f"--setenv={name}={value}" for name, value in settings.items()),
            "/root/minio",
            "server",
            "/root/elsewhere",
            "--address",
            f":{PORT}",
        )
        assert done.returncode == 0, done.stderr
        deadline = time.monotonic() + 60
        while (
            ssh(MONITOR, "curl", "-sf", f"http://127.0.0.1:{PORT}/minio/health/live").returncode
            != 0
        ):
            assert time.monotonic() < deadline
            time.sleep(1)

    def stop(self) -> None:
        ssh(MONITOR, "systemctl", "stop", "elsewhere")

    def refuse(self, yes: bool) -> None:
        """Disable or enable the account that the cluster uses for replication."""
        mc("admin", "user", "disable" if yes else "enable", "elsewhere", ACCOUNT)


def mc(*argv: str) -> str:
    done = ssh("minio1", "mc", *argv)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def eventually(what: str, true, seconds: float = 60) -> None:
    deadline = time.monotonic() + seconds
    while not true():
        assert time.monotonic() < deadline, what
        time.sleep(1)


def writing(cluster, bucket: str):
    """Write to a bucket continuously and ignore errors."""

    def write(client) -> None:
        with contextlib.suppress(BotoCoreError, ClientError):
            client.put_object(Bucket=bucket, Key="written", Body=bytes(1000))

    return repeating(write, [cluster.boto3(read_timeout=10)], 0.5)


@pytest.fixture(scope="module")
def elsewhere(cluster):
    """Replicate a bucket to the second server, and write to that bucket continuously."""
    made = Elsewhere()
    mc("alias", "set", "elsewhere", URL, USER, PASSWORD)
    mc("admin", "user", "add", "elsewhere", ACCOUNT, PASSWORD)
    mc("admin", "policy", "attach", "elsewhere", "readwrite", "--user", ACCOUNT)
    mc("mb", "--with-versioning", "elsewhere/replica", "oracle1/t-replicated")
    mc(
        "replicate",
        "add",
        "oracle1/t-replicated",
        "--remote-bucket",
        f"{URL.replace('//', f'//{ACCOUNT}:{PASSWORD}@')}/replica",
    )
    with writing(cluster, "t-replicated"):
        yield made
    mc("replicate", "rm", "--all", "--force", "oracle1/t-replicated")
    mc("rb", "--force", "oracle1/t-replicated")
    made.stop()


@pytest.fixture(autouse=True)
def whole(prometheus):
    """Wait for a healthy cluster without alerts before and after each test."""
    prometheus.wait_until_quiet(180)
    yield
    eventually(
        "the nodes did not become ready again", lambda: all(settled(node) for node in NODES), 120
    )
    prometheus.wait_until_quiet(240)


def test_stopped_node_alerts_fire_and_resolve(prometheus, receiver):
    expected = {
        "MinioNodeDown",
        "MinioQuorumMarginGone",
        "MinioBalancerUpstreamFailing",
        "MinioRedundancyReduced",
    }
    ssh("minio2", "systemctl", "stop", "minio")
    try:
        prometheus.wait_for(expected, 90)
        receiver.wait_for({"MinioNodeDown"}, "firing")
    finally:
        ssh("minio2", "systemctl", "start", "--no-block", "minio")
    prometheus.wait_until_quiet(120)
    receiver.wait_for({"MinioNodeDown"}, "resolved")
    assert receiver.tokens == {f"Bearer {secret('webhook')}"}


def test_full_drives_expiring_certificate_and_unreachable_node_raise_separate_alerts(
    prometheus, receiver
):
    expected = {
        "MinioCapacityHigh",
        "MinioCertificateExpiryCritical",
        "MinioCertificateExpiry",
        "MinioBalancerUpstreamFailing",
    }
    config, certificate = "/etc/oracle1-minio-collect.json", "/etc/minio/certs/short.crt"
    kept = ssh(BALANCER, "cat", config).stdout
    try:
        for node in NODES:
            size, used = (
                int(word)
                for word in ssh(node, "df", "-B1", "--output=size,used", DRIVE).stdout.split()[-2:]
            )
            assert (
                ssh(
                    node, "fallocate", "-l", str(size * 85 // 100 - used), f"{DRIVE}/.ballast"
                ).returncode
                == 0
            )
        assert (
            ssh(
                BALANCER,
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-days",
                "5",
                "-subj",
                "/CN=short",
                "-keyout",
                "/dev/null",
                "-out",
                certificate,
            ).returncode
            == 0
        )
        ssh(
            BALANCER,
            "tee",
            config,
            stdin=json.dumps({**json.loads(kept), "files": {"short": certificate}}),
        )
        ssh(BALANCER, "ip", "route", "add", "blackhole", f"{LAB['minio3']['ansible_host']}/32")
        prometheus.wait_for(expected, 150)
        receiver.wait_for(expected - {"MinioCertificateExpiry"}, "firing")
        # The certificate expiry warning must not reach the webhook: Alertmanager suppresses it while the critical expiry alert
        # fires.
        assert ("MinioCertificateExpiry", "firing") not in receiver.seen
    finally:
        ssh(BALANCER, "ip", "route", "del", "blackhole", f"{LAB['minio3']['ansible_host']}/32")
        ssh(BALANCER, "tee", config, stdin=kept)
        ssh(BALANCER, "rm", "-f", certificate)
        for node in NODES:
            ssh(node, "rm", "-f", f"{DRIVE}/.ballast")
    # A query for "the drives were over 80% full in the last 30 s". One sample is not enough, because each node caches its usage
    # for a minute, so the value can flap.
    full = "max_over_time(minio:cluster:used_ratio[30s]) > 0.8"
    eventually(
        "the drives are still reported as full",
        lambda: not prometheus.ask("query", query=full)["result"],
        180,
    )


@contextlib.contextmanager
def failing_drives(*nodes: str) -> Iterator[None]:
    """Make all I/O on the nodes' drives fail, as if the devices had been removed."""
    try:
        for node in nodes:
            assert ssh(node, "xfs_io", "-x", "-c", "shutdown", DRIVE).returncode == 0
        yield
    finally:
        # Stop the services before remounting, because their private mount namespaces keep the failed file system mounted.
        for command in (
            ("systemctl", "stop", *HOLDERS),
            ("umount", DRIVE),
            ("mount", DRIVE),
            ("ls", DRIVE),
            ("systemctl", "start", "--no-block", *HOLDERS),
        ):
            for node in nodes:
                done = ssh(node, *command)
                assert done.returncode == 0, (node, command, done.stderr)


def test_failed_drive_raises_drive_alerts_but_not_the_node_down_alert(prometheus, receiver):
    expected = {"MinioDriveOffline", "MinioQuorumMarginGone"}
    with failing_drives("minio3"):
        took = prometheus.wait_for(expected, 150, FAILING)
        receiver.wait_for(expected, "firing")
        print(f"drive gone: {took:.0f} s")
    prometheus.wait_until_quiet(240)
    receiver.wait_for(expected, "resolved", 90)


def test_5xx_responses_are_counted_and_raise_alerts(prometheus, receiver, cluster, bucket):
    # The alerts that must fire when two of three drives fail, because MinIO then responds with 5xx.
    expected = {"MinioErrorRatio", "MinioApiErrors"}
    with failing_drives("minio2", "minio3"), writing(cluster, bucket):
        took = prometheus.wait_for(
            expected,
            180,
            AWAY | {"MinioBalancerNotServing", "MinioClusterMetricsMissing", "MinioNodeDown"},
        )
        print(f"5xx: {took:.0f} s")
        assert prometheus.ask("query", query="minio_s3_requests_5xx_errors_total")["result"]
    # Check the per-bucket error metric only now, because MinIO serves bucket metrics only while it has quorum.
    metric = "minio_bucket_requests_5xx_errors_total"
    eventually(metric, lambda: prometheus.ask("query", query=metric)["result"], 120)


@contextlib.contextmanager
def slow_healing(cluster, bucket: str, node: str) -> Iterator[None]:
    """Limit the node's healing to one object per second, whatever the speed of its drive.

    MinIO throttles healing only while the node is busy with `max_io` requests. So this function
    sets `max_io` to 1 and keeps one slow upload running.
    """
    url = cluster.boto3(node_url(node)).generate_presigned_url(
        "put_object", {"Bucket": bucket, "Key": "slow-upload"}
    )
    upload = ("curl", "-sk", "--limit-rate", "20k", "-T", "/usr/bin/prometheus", url)
    mc("admin", "config", "set", "oracle1", "heal", "drive_workers=1", "max_io=1", "max_sleep=1s")
    try:
        done = ssh(MONITOR, "systemd-run", "--collect", "--unit", "slow-upload", *upload)
        assert done.returncode == 0, done.stderr
        yield
    finally:
        ssh(MONITOR, "systemctl", "stop", "slow-upload")
        mc("admin", "config", "reset", "oracle1", "heal")


def test_wiped_drive_raises_the_healing_alert_until_it_is_healed(
    prometheus, receiver, cluster, s3, bucket
):
    for number in range(300):
        s3.put_object(Bucket=bucket, Key=f"{number % 40}/{number}", Body=bytes(200_000))
    with slow_healing(cluster, bucket, "minio3"):
        ssh("minio3", "find", DRIVE, "-mindepth", "1", "-delete")
        took = prometheus.wait_for({"MinioDriveHealing"}, 150, FAILING)
        receiver.wait_for({"MinioDriveHealing"}, "firing")
        print(f"drive healing: {took:.0f} s")
        # The load balancer spreads the scrapes over the nodes, so every node must report the
        # healing drive. A single sample of 0 would reset the timer of the alert MinioHealBacklog.
        time.sleep(30)
        lowest = "min_over_time(minio_cluster_health_erasure_set_healing_drives[20s])"
        (series,) = prometheus.ask("query", query=lowest)["result"]
        assert series["value"][1] == "1"
    receiver.wait_for({"MinioDriveHealing"}, "resolved", 240)


def test_alert_fires_when_the_replication_target_denies_access(prometheus, receiver, elsewhere):
    expected = {"MinioReplicationFailing"}
    try:
        elsewhere.refuse(True)
        took = prometheus.wait_for(expected, 180, FAILING)
        receiver.wait_for(expected, "firing")
        print(f"refused elsewhere: {took:.0f} s")
    finally:
        elsewhere.refuse(False)
    prometheus.wait_until_quiet(240)
    receiver.wait_for(expected, "resolved", 90)


def test_alert_fires_when_the_replication_target_is_offline(prometheus, receiver, elsewhere):
    expected = {"MinioReplicationTargetOffline"}
    try:
        elsewhere.stop()
        took = prometheus.wait_for(expected, 180, FAILING | {"MinioReplicationFailing"})
        receiver.wait_for(expected, "firing")
        print(f"gone elsewhere: {took:.0f} s")
    finally:
        elsewhere.start()
    prometheus.wait_until_quiet(240)
    receiver.wait_for(expected, "resolved", 90)
