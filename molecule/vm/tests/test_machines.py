"""Tests that need virtual machines with their own kernel. Each test leaves the cluster healthy."""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from machines import Machines

from tests.resilience.settings import Settings
from tests.support.load import Load
from tests.support.scenario.health import wait_until, whole
from tests.support.scenario.hosts import LAB, NODES, PATIENCE, PLAN, SCENARIO, node_url, ssh
from tests.support.scenario.playbooks import play

MACHINES = Machines(f"molecule-{SCENARIO}", PLAN)
VICTIM = "minio3"
# The cluster's virtual IP. It must match molecule/vm/vars.yml.
ADDRESS = "198.18.30.10"
DRIVE = "/mnt/minio/drive1"


def boot(host: str, **spec) -> None:
    MACHINES.power_on(host, {**PLAN["hosts"][host], **spec}, MACHINES.image())


def booted(host: str) -> str:
    return ssh(host, "cat", "/proc/sys/kernel/random/boot_id").stdout.strip()


@pytest.fixture(autouse=True)
def a_whole_cluster():
    wait_until("the cluster is healthy", whole, 300 * PATIENCE)
    yield
    wait_until("the cluster is healthy", whole, 300 * PATIENCE)


@contextmanager
def clients(cluster) -> Iterator[Load]:
    """Send a request every two seconds, with retries, and assert that no acknowledged write is lost."""
    with Load(
        f"https://{ADDRESS}:9000",
        cluster.access_key,
        cluster.secret_key,
        ca=cluster.ca,
        rate=0.5,
        retries=True,
        read_timeout=120,
    ) as load:
        yield load
    wait_until("the cluster is healthy", whole, 300 * PATIENCE)
    report = load.report()
    # Assert before the bucket is deleted, so that it remains for debugging if the test fails.
    assert not report.problems(failed=None), f"{report}\n{report.problems(failed=None)}"
    load.remove()


def test_exactly_one_test_host_runs_selinux_in_enforcing_mode():
    """Without a host that enforces SELinux, the other tests would prove nothing about SELinux support."""
    assert [
        node for node in NODES if ssh(node, "cat", "/sys/fs/selinux/enforce").stdout.strip() == "1"
    ] == [VICTIM]


def test_nginx_has_the_same_open_files_limit_with_and_without_selinux():
    limits = [
        ssh(
            node,
            "sh",
            "-c",
            "grep 'open files' /proc/$(pgrep --oldest --euid www-data nginx)/limits",
        ).stdout
        for node in NODES
    ]
    assert limits[0] and len(set(limits)) == 1, limits


def test_hosts_are_rebooted_one_at_a_time(cluster):
    before = [booted(node) for node in NODES]
    with clients(cluster):
        run = play("restart", "-e", "minio_server_reboot=true")
    assert run.status == 0, run.text[-3000:]
    assert not {booted(node) for node in NODES} & set(before)


def test_cluster_recovers_from_power_loss_on_all_hosts(cluster):
    with clients(cluster):
        time.sleep(20)
        for node in NODES:
            MACHINES.power_off(node)
        for node in NODES:
            boot(node)
    # The cluster's entries in /etc/hosts must survive cloud-init, which rewrites that file at boot.
    assert all(
        f" {other}" in ssh(node, "cat", "/etc/hosts").stdout for node in NODES for other in NODES
    )


def test_host_still_boots_when_its_data_drive_is_missing(cluster):
    with clients(cluster):
        MACHINES.power_off(VICTIM)
        boot(VICTIM, drives=[])
        wait_until(
            "the host accepts SSH", lambda: ssh(VICTIM, "true").returncode == 0, 120 * PATIENCE
        )
        assert ssh(VICTIM, "findmnt", DRIVE).returncode != 0
        assert ssh(VICTIM, "systemctl", "is-active", "sshd").stdout.strip() == "active"
        MACHINES.power_off(VICTIM)
        boot(VICTIM)


@pytest.mark.parametrize("seconds", [3600, -3600])
def test_clock_skew_of_one_hour_loses_no_data(cluster, seconds):
    ssh(VICTIM, "systemctl", "stop", "systemd-timesyncd")
    with clients(cluster):
        ssh(VICTIM, "date", "--set", f"{seconds:+d} seconds")
        time.sleep(90)
        ssh(VICTIM, "date", "--set", f"{-seconds:+d} seconds")


def test_freezing_one_virtual_machine_loses_no_data(cluster):
    with clients(cluster):
        MACHINES.monitor(VICTIM, "stop")
        time.sleep(25)
        MACHINES.monitor(VICTIM, "cont")


def test_unplugged_drive_loses_no_data(cluster):
    """The test detaches a drive from a running virtual machine. The drive returns at the next boot."""
    with clients(cluster):
        MACHINES.monitor(VICTIM, "device_del", id="drive1")
        time.sleep(90)
        assert LAB[VICTIM] and ssh(VICTIM, "true").returncode == 0
        MACHINES.power_off(VICTIM)
        boot(VICTIM)


def test_drive_with_io_errors_loses_no_data(cluster):
    """The test makes all I/O on a drive fail, using Linux's device mapper. It then restores the drive and restarts the node."""
    size = ssh(VICTIM, "blockdev", "--getsz", "/dev/vdb").stdout.strip()

    def table(target: str) -> None:
        ssh(VICTIM, "dmsetup", "suspend", "--nolockfs", "flaky")
        ssh(VICTIM, "dmsetup", "load", "flaky", "--table", f"0 {size} {target}")
        assert ssh(VICTIM, "dmsetup", "resume", "flaky").returncode == 0

    ssh(VICTIM, "systemctl", "stop", "minio")
    ssh(VICTIM, "umount", DRIVE)
    ssh(VICTIM, "dmsetup", "create", "flaky", "--table", f"0 {size} linear /dev/vdb 0")
    assert ssh(VICTIM, "mount", "/dev/mapper/flaky", DRIVE).returncode == 0
    ssh(VICTIM, "systemctl", "start", "minio")
    with clients(cluster):
        table("error")
        time.sleep(90)
        ssh(VICTIM, "systemctl", "stop", "minio")
        table("linear /dev/vdb 0")
        ssh(VICTIM, "umount", DRIVE)
        ssh(VICTIM, "dmsetup", "remove", "flaky")
        ssh(VICTIM, "systemctl", "start", "minio")


def test_replacing_a_host_loses_no_bucket_or_server_settings(cluster, bucket):
    # Allow one retry, because the client's pooled connection to the host no longer works.
    clients_of_nodes = {
        node: cluster.boto3(node_url(node), retries={"max_attempts": 1}) for node in NODES
    }
    settings = Settings(clients_of_nodes, cluster.mc, bucket)
    MACHINES.power_off(VICTIM)
    for path in (
        MACHINES.state / f"{VICTIM}.disk",
        *MACHINES.images(VICTIM, PLAN["hosts"][VICTIM]),
    ):
        path.unlink()
    MACHINES.start(VICTIM, PLAN["hosts"][VICTIM], MACHINES.image(), MACHINES.key())
    MACHINES.wait(VICTIM)
    run = play("replace_node", "-e", f"minio_topology_host={VICTIM}")
    assert run.status == 0, run.text[-3000:]
    wait_until("the cluster is healthy", whole, 300 * PATIENCE)
    assert settings.lost() == []
