"""Tests that need virtual machines with their own kernel. Each test leaves the cluster healthy."""

from __future__ import annotations

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager

import pytest
from machines import Machines

from tests.resilience.settings import Settings
from tests.support.load import Load
from tests.support.scenario.health import healthy, invocation, wait_until, whole
from tests.support.scenario.hosts import LAB, NODES, PATIENCE, PLAN, SCENARIO, node_url, ssh
from tests.support.scenario.playbooks import succeeds

MACHINES = Machines(f"molecule-{SCENARIO}", PLAN)
VICTIM = "minio3"
# The cluster's virtual IP. It must match molecule/vm/vars.yml.
ADDRESS = "198.18.30.10"
DRIVE = "/mnt/minio/drive1"
KEEPALIVED = "minio-lb-address"
# The host whose drive molecule/vm/prepare.yml has mounted, and its logical volume.
USERS_OWN, VOLUME = "minio2", "data-minio"


def must(host: str, *argv: str) -> str:
    done = ssh(host, *argv)
    assert done.returncode == 0, done
    return done.stdout.strip()


def holders() -> list[str]:
    return [
        host for host in NODES if must(host, "ip", "-oneline", "address", "show", "to", ADDRESS)
    ]


def uses_drive(cluster, host: str) -> bool:
    info = json.loads(cluster.mc("admin", "info", "oracle1").stdout)["info"]
    drives = [drive for server in info["servers"] for drive in server.get("drives", [])]
    return any(f"//{host}:" in drive["endpoint"] and drive["state"] == "ok" for drive in drives)


def delay_for_drive(host: str) -> float:
    """Return the seconds from when the host was ready for MinIO until systemd began to start it."""
    ready, begun = (
        max(map(int, must(host, "systemctl", "show", "--value", "-p", name, *units).split()))
        for name, *units in (
            ("ActiveEnterTimestampMonotonic", "basic.target", "network-online.target"),
            ("InactiveExitTimestampMonotonic", "minio.service"),
        )
    )
    return (begun - ready) / 1e6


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
    """Send a request every four seconds, with retries, and assert that no acknowledged write is lost."""
    with Load(
        f"https://{ADDRESS}:9000",
        cluster.access_key,
        cluster.secret_key,
        ca=cluster.ca,
        # Each worker first writes ten objects, and an emulated machine needs seconds for one.
        workers=1,
        rate=0.25,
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


def test_users_own_line_in_fstab_keeps_its_device_type_and_options():
    assert must(USERS_OWN, "grep", DRIVE, "/etc/fstab").split() == [
        *(f"/dev/mapper/{VOLUME}", DRIVE, "ext4"),
        *("noatime,discard,commit=15,nofail,x-systemd.device-timeout=10s", "0", "2"),
    ]


def test_only_the_named_host_is_rebooted(cluster):
    """One host is enough: the next test boots them all, and the last one runs verify.yml."""
    before = {node: booted(node) for node in NODES}
    with clients(cluster):
        succeeds(
            "restart", "--limit", VICTIM, "-e", "minio_server_reboot=true", "--skip-tags", "verify"
        )
    assert [node for node in NODES if booted(node) != before[node]] == [VICTIM]


def test_cluster_recovers_from_power_loss_on_all_hosts(cluster):
    with clients(cluster):
        time.sleep(20)
        for node in NODES:
            MACHINES.power_off(node)
        for node in NODES:
            boot(node)
    wait_until("MinIO uses all drives", lambda: all(uses_drive(cluster, node) for node in NODES))
    mounts = [must(node, "findmnt", "-no", "SOURCE,FSTYPE", DRIVE).split() for node in NODES]
    assert mounts == [
        ["/dev/nvme0n1", "xfs"],
        [f"/dev/mapper/{VOLUME}", "ext4"],
        ["/dev/vdb", "xfs"],
    ]
    # The cluster's entries in /etc/hosts must survive cloud-init, which rewrites that file at boot.
    assert all(
        f" {other}" in ssh(node, "cat", "/etc/hosts").stdout for node in NODES for other in NODES
    )


def test_minio_starts_at_once_without_an_unplugged_drive_and_takes_it_back_when_it_appears(cluster):
    with clients(cluster):
        MACHINES.monitor(VICTIM, "device_del", id="drive1")
        time.sleep(20)
        MACHINES.power_off(VICTIM)
        boot(VICTIM, drives=[])
        wait_until("MinIO serves without its drive", whole, 120 * PATIENCE)
        assert ssh(VICTIM, "findmnt", DRIVE).returncode != 0
        # By default, systemd would wait 90 seconds.
        assert delay_for_drive(VICTIM) < 30
        started = invocation(VICTIM)
        (image,) = MACHINES.images(VICTIM, PLAN["hosts"][VICTIM])
        file = {"driver": "file", "filename": str(image)}
        MACHINES.monitor(VICTIM, "blockdev-add", **{"node-name": "late", **file})
        MACHINES.monitor(VICTIM, "device_add", driver="virtio-blk-pci", drive="late")
        wait_until("MinIO uses the drive again", lambda: uses_drive(cluster, VICTIM))
    assert invocation(VICTIM) == started


@pytest.mark.parametrize("seconds", [3600, -3600])
def test_clock_skew_of_one_hour_loses_no_data(cluster, seconds):
    ssh(VICTIM, "systemctl", "stop", "systemd-timesyncd")
    with clients(cluster):
        ssh(VICTIM, "date", "--set", f"{seconds:+d} seconds")
        time.sleep(40)
        ssh(VICTIM, "date", "--set", f"{-seconds:+d} seconds")


def test_freezing_one_virtual_machine_loses_no_data(cluster):
    with clients(cluster):
        MACHINES.monitor(VICTIM, "stop")
        time.sleep(25)
        MACHINES.monitor(VICTIM, "cont")


def test_minio_starts_again_after_xfs_has_shut_down(cluster):
    with clients(cluster):
        must(VICTIM, "xfs_io", "-x", "-c", "shutdown", DRIVE)
        time.sleep(10)
        must(VICTIM, "systemctl", "restart", "minio")
        wait_until("MinIO serves without its drive", lambda: healthy(VICTIM))
        must(VICTIM, "mount", DRIVE)
        wait_until("MinIO uses the drive again", lambda: uses_drive(cluster, VICTIM))


def test_ext4_drive_with_io_errors_loses_no_data_and_lets_minio_start(cluster):
    """The test makes all I/O on the logical volume fail, and then repairs it as a user would."""
    intact = must(USERS_OWN, "dmsetup", "table", VOLUME)

    def load(table: str) -> None:
        must(USERS_OWN, "dmsetup", "suspend", "--nolockfs", VOLUME)
        must(USERS_OWN, "dmsetup", "load", VOLUME, "--table", table)
        must(USERS_OWN, "dmsetup", "resume", VOLUME)

    with clients(cluster):
        load(f"0 {intact.split()[1]} error")
        time.sleep(30)
        must(USERS_OWN, "systemctl", "restart", "minio")
        wait_until("MinIO serves without its drive", lambda: healthy(USERS_OWN))
        must(USERS_OWN, "systemctl", "stop", "minio", "mnt-minio-drive1.mount")
        load(intact)
        must(USERS_OWN, "systemctl", "start", "minio")
        wait_until("MinIO uses the drive again", lambda: uses_drive(cluster, USERS_OWN))


def test_standby_takes_the_vip_after_a_restart_of_its_bond():
    standby = next(host for host in ("minio1", "minio2") if holders() != [host])
    index = must(standby, "cat", "/sys/class/net/bond0/ifindex")
    restart = "ip link delete bond0; sleep 5; systemctl restart systemd-networkd"
    must(
        standby,
        "systemd-run",
        "--on-active=1",
        "--timer-property=AccuracySec=1",
        "sh",
        "-c",
        restart,
    )
    time.sleep(15)
    assert must(standby, "cat", "/sys/class/net/bond0/ifindex") != index
    others = [host for host in NODES if host != standby]
    try:
        for host in others:
            must(host, "systemctl", "stop", KEEPALIVED)
        wait_until("the standby holds the VIP", lambda: holders() == [standby], 120)
    finally:
        for host in others:
            must(host, "systemctl", "start", KEEPALIVED)


def test_host_is_replaced_by_one_with_a_new_address_and_no_settings_are_lost(cluster, bucket):
    def direct(node: str):
        # Allow one retry, because the client's pooled connection to the host no longer works.
        return cluster.boto3(node_url(node), retries={"max_attempts": 1})

    clients_of_nodes = {node: direct(node) for node in NODES}
    settings = Settings(clients_of_nodes, cluster.mc, bucket)
    spec = PLAN["hosts"][VICTIM]
    MACHINES.power_off(VICTIM)
    for path in (MACHINES.state / f"{VICTIM}.disk", *MACHINES.images(VICTIM, spec)):
        path.unlink()
    spec["address"] = LAB[VICTIM]["ansible_host"] = "198.18.30.14"
    MACHINES.up()
    clients_of_nodes[VICTIM] = direct(VICTIM)
    # The playbook's verification fails if two hosts hold the VIP, or a node resolves the old address.
    succeeds("replace_node", "-e", f"minio_topology_host={VICTIM}")
    wait_until("the cluster is healthy", whole, 300 * PATIENCE)
    assert settings.lost() == []
    for node in NODES:
        assert "198.18.30.13" not in must(node, "cat", "/etc/nginx/nginx.conf", "/etc/hosts")
