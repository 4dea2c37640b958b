# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults and maintenance procedures that the resilience tests run, each with the effect on clients that is acceptable.

A row's action is a generator. Up to its `yield`, it runs under load, and ends the fault or finishes the
operator's steps. The code after the `yield` runs once the cluster has healed, and may add checks.
"""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
import random
import signal
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Callable

from tests.releases import installed
from tests.resilience.clock import MOVED
from tests.resilience.cluster import DRIVE, ROOT, Cluster, wait_until
from tests.support.load import Load
from tests.support.slowness import ONE_IN_TEN, iops_limited

Act = Callable[[Cluster, Load], Iterator[None]]
# The node on which faults are injected. It is not the first node, because the tests run mc there.
VICTIM = "minio3"
# Seconds that a temporary fault lasts: long enough for the watchdog service to detect it, but below the clients' 60 s timeout.
HELD = 25
# The MinIO releases that the upgrade tests move from and to.
OLD, NEW = installed("RELEASE.2025-09-07T16-13-09Z"), installed()


@dataclass(frozen=True)
class Row:
    """One fault or maintenance procedure to test, and its acceptable effect on clients.

    `act`: the action. None if the scenario `topology` measures the row, as it needs more hosts.
    `failed`, `gap`: the most failed requests and the longest pause (seconds) allowed without client
        retries. None (no limit) if quorum, free space or the only load balancer is lost, or if all
        requests wait.
    `retried`: the most failed requests allowed with client retries.
    `known`: the number of failed requests that the Molecule test tolerates, because MinIO or the
        load balancer cannot avoid them.
    `fenced`: whether the watchdog service may cut the connections to unresponsive nodes.
    `clock`: whether to run the MinIO build whose clock can be shifted.
    `release`: the MinIO release that runs before the fault.
    """

    name: str
    title: str
    act: Act | None
    failed: int | None = 0
    gap: float | None = 0.5
    retried: int | None = 0
    known: int = 0
    fenced: bool = False
    clock: bool = False
    release: str = NEW


# -- control run and node failures ----------------------------------------------------------------


def nothing(_cluster: Cluster, _load: Load) -> Iterator[None]:
    time.sleep(20)
    yield


def kill(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.on(VICTIM, "systemctl", "kill", "-s", "KILL", "minio")
    yield


def power_off(cluster: Cluster, _load: Load, host: str = VICTIM) -> Iterator[None]:
    # Lose unsynced data: shut XFS down without flushing its log.
    cluster.on(host, "xfs_io", "-x", "-c", "shutdown", DRIVE)
    # Take the link down first: a dying container would reset connections, but a host without power stays silent.
    cluster.on(host, "ip", "link", "set", "eth0", "down")
    cluster.docker("kill", host)
    time.sleep(HELD)
    start(cluster, host)
    yield


def power_off_entrance(cluster: Cluster, load: Load) -> Iterator[None]:
    yield from power_off(cluster, load, cluster.balancer)


def reboots(cluster: Cluster, _load: Load) -> Iterator[None]:
    """Reboot the hosts one minute apart without a playbook, as unattended upgrades do."""
    for host in cluster.nodes:
        cluster.on(host, "systemctl", "poweroff", ok=False)
        cluster.docker("wait", host)
        start(cluster, host)
        time.sleep(60)
    yield


def start(cluster: Cluster, host: str) -> None:
    cluster.docker("start", host)
    # Mount the drives, because systemd in a container does not mount the devices in fstab.
    cluster.on(host, "mount", "-a")
    # Retry the start of MinIO, because systemd rejects commands in its first second.
    cluster.on(
        host, "sh", "-c", "until systemctl start --no-block minio 2> /dev/null; do sleep 0.1; done"
    )


def freeze_process(cluster: Cluster, _load: Load) -> Iterator[None]:
    pid = cluster.on(VICTIM, "systemctl", "show", "minio", "-p", "MainPID", "--value").strip()
    cluster.on(VICTIM, "kill", "-STOP", pid)
    time.sleep(HELD)
    cluster.on(VICTIM, "kill", "-CONT", pid, ok=False)
    yield


def freeze_host(cluster: Cluster, _load: Load) -> Iterator[None]:
    with undone(lambda: cluster.docker("unpause", VICTIM)):
        cluster.docker("pause", VICTIM)
        time.sleep(HELD)
    yield


def cut(cluster: Cluster, _load: Load) -> Iterator[None]:
    with undone(lambda: cluster.cable(VICTIM, "up")):
        cluster.cable(VICTIM, "down")
        time.sleep(HELD)
    yield


def partition(cluster: Cluster, _load: Load) -> Iterator[None]:
    with dropped(cluster, "minio2", ["INPUT", "-s", cluster.address(VICTIM)]):
        time.sleep(HELD)
    yield


def split(cluster: Cluster, _load: Load) -> Iterator[None]:
    with dropped(
        cluster,
        "minio2",
        ["INPUT", "-s", cluster.address(VICTIM)],
        ["OUTPUT", "-d", cluster.address(VICTIM)],
    ):
        time.sleep(HELD)
    yield


def lossy_link(cluster: Cluster, _load: Load) -> Iterator[None]:
    with dropped(cluster, VICTIM, ["INPUT", "-i", "eth0", *ONE_IN_TEN]):
        time.sleep(HELD)
    yield


def clock_jump(cluster: Cluster, _load: Load) -> Iterator[None]:
    with undone(lambda: cluster.on(VICTIM, "rm", "-f", MOVED)):
        cluster.on(VICTIM, "sh", "-c", f"echo 3600 > {MOVED}")
        time.sleep(HELD)
    yield


def two_nodes(cluster: Cluster, _load: Load) -> Iterator[None]:
    for node in cluster.nodes[1:]:
        cluster.on(node, "systemctl", "stop", "minio")
    time.sleep(8)
    for node in cluster.nodes[1:]:
        cluster.on(node, "systemctl", "start", "--no-block", "minio")
    yield


def reload_balancer(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.on(cluster.balancer, "systemctl", "reload", "nginx")
    time.sleep(5)
    yield


def restart_balancer(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.on(cluster.balancer, "systemctl", "restart", "nginx")
    time.sleep(5)
    yield


# -- drives ---------------------------------------------------------------------------------------


def wipe(cluster: Cluster, _load: Load) -> Iterator[None]:
    settings = cluster.settings()
    cluster.on(VICTIM, "find", DRIVE, "-mindepth", "1", "-delete", ok=False)
    wait_until(
        "the server has formatted its empty drive",
        lambda: bool(cluster.on(VICTIM, "find", f"{DRIVE}/.minio.sys/format.json", ok=False)),
        120,
    )
    yield
    # Restart all nodes, so that they must load the bucket and cluster settings from the drives instead of their caches.
    for node in cluster.nodes:
        cluster.on(node, "systemctl", "restart", "--no-block", "minio")
    cluster.wait_whole()
    if lost := settings.lost():
        raise RuntimeError(f"settings were lost: {'; '.join(lost)}")


def read_only(cluster: Cluster, _load: Load) -> Iterator[None]:
    wait_until("no file is open for writing at this moment", lambda: remounted(cluster, "ro"), 60)
    time.sleep(HELD)
    cluster.on(VICTIM, "mount", "-o", "remount,rw", DRIVE)
    yield


def slow_drive(cluster: Cluster, _load: Load) -> Iterator[None]:
    device = cluster.on(VICTIM, "findmnt", "-no", "MAJ:MIN", DRIVE).strip()
    with iops_limited(cluster.io_cgroup(VICTIM), device, 5):
        time.sleep(HELD)
    yield


def remounted(cluster: Cluster, mode: str) -> bool:
    cluster.on(
        VICTIM,
        "sh",
        "-c",
        f"for try in $(seq 50); do mount -o remount,{mode} {DRIVE} && exit; done",
        ok=False,
    )
    return f" {mode}," in cluster.on(VICTIM, "findmnt", "-no", "SOURCE,OPTIONS", DRIVE)


def fill(cluster: Cluster, _load: Load) -> Iterator[None]:
    ballast = f"{DRIVE}/ballast"
    with undone(lambda: cluster.on(VICTIM, "rm", "-f", ballast)):
        cluster.on(
            VICTIM,
            "sh",
            "-c",
            f"fallocate -l $(($(stat -fc '%f*%S' {DRIVE}))) {ballast} 2>/dev/null; cat /dev/zero >> {ballast}",
            ok=False,
        )
        time.sleep(HELD)
    yield


def rot(cluster: Cluster, load: Load) -> Iterator[None]:
    """Simulate bit rot: corrupt one object's data file on a drive, and start the monthly scan that should repair it."""
    kept = [
        f"{DRIVE}/{load.bucket}/{key}" for worker in load.workers for key in sorted(worker.kept)
    ]
    part = cluster.on(VICTIM, "find", *kept, "-name", "part.1").splitlines()[0]
    before = hashlib.sha256(cluster.on(VICTIM, "base64", part).encode()).hexdigest()
    cluster.on(
        VICTIM,
        "dd",
        "if=/dev/urandom",
        f"of={part}",
        "bs=512",
        "count=4",
        "seek=7",
        "conv=notrunc",
        "status=none",
    )
    time.sleep(15)
    cluster.make_scrub_due()
    wait_until(
        "the corrupted part file is repaired",
        lambda: (
            hashlib.sha256(cluster.on(VICTIM, "base64", part, ok=False).encode()).hexdigest()
            == before
        ),
        300,
    )
    yield


# -- procedures -----------------------------------------------------------------------------------


def dynamic(cluster: Cluster, _load: Load) -> Iterator[None]:
    for value in ("1500", "0"):
        cluster.mc("admin", "config", "set", "oracle1", "api", f"requests_max={value}")
        time.sleep(5)
    yield


def certificates(cluster: Cluster, _load: Load) -> Iterator[None]:
    # Pick a random certificate lifetime. It differs from the current one, so the playbook has to renew the certificates.
    days = 400 + random.randrange(1000)
    cluster.play(
        "deploy",
        "--tags",
        "tls,lb",
        "-e",
        f"minio_tls_validity_days={days}",
        "-e",
        f"minio_tls_renew_before_days={days - 5}",
    )
    time.sleep(15)
    yield


def environment(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.play("deploy", "--tags", "server", "-e", settings(f"site{random.randrange(10**6)}"))
    yield


def interrupted(cluster: Cluster, _load: Load) -> Iterator[None]:
    """Kill a deployment that changes MinIO's environment at a random moment, and run it again."""
    wanted = ["--tags", "server", "-e", settings(f"site{random.randrange(10**6)}")]
    process = subprocess.Popen(
        cluster.command("deploy", *wanted),
        cwd=ROOT,
        env=cluster.environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
    with contextlib.suppress(subprocess.TimeoutExpired):
        process.wait(random.uniform(8, 60))
    with contextlib.suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()
    cluster.play("deploy", *wanted)
    yield


def rolling_restart(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.play("restart")
    yield


def upgrade(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.move(NEW)
    yield


def rollback(cluster: Cluster, _load: Load) -> Iterator[None]:
    cluster.move(OLD)
    yield


def rotation(cluster: Cluster, load: Load) -> Iterator[None]:
    """Rotate the root password while the clients use a service account, as applications do."""
    key = {"access_key": "load", "secret_key": "the-secret-of-the-load", "user": "oracle1-root"}
    listed = "-e", json.dumps({"minio_configure_manifest_load": {"service_accounts": [key]}})
    cluster.play("configure", *listed)
    load.use(key["access_key"], key["secret_key"])
    raised = json.dumps({"minio_secret_generations": {"root": 2}})
    cluster.play("rotate_credentials", *listed, "-e", raised)
    yield
    cluster.play("rotate_credentials", *listed)


def restore(cluster: Cluster, _load: Load) -> Iterator[None]:
    """Bring back a deleted user by restoring a backup over the running cluster."""
    cluster.mc("admin", "user", "add", "oracle1", "removed", "secret-of-the-removed")
    cluster.play("backup")
    cluster.mc("admin", "user", "remove", "oracle1", "removed")
    made = cluster.on(
        cluster.nodes[0], "sh", "-c", "cd /var/backups/minio && ls cluster-*.tar.cms"
    ).split()
    cluster.play(
        "restore",
        "-e",
        f"minio_backup_restore_archive={max(made)}",
        "-e",
        "minio_backup_restore_confirm=oracle1",
        "-e",
        "minio_backup_restore_overwrite=true",
    )
    yield
    cluster.mc("admin", "user", "info", "oracle1", "removed")
    # The review after a new root password would name it.
    cluster.mc("admin", "user", "remove", "oracle1", "removed")


def settings(site: str) -> str:
    return json.dumps({"minio_server_settings": {"MINIO_SITE_NAME": site}})


# -- helpers --------------------------------------------------------------------------------------


@contextlib.contextmanager
def undone(undo: Callable[[], object]) -> Iterator[None]:
    """Always undo the fault at the end, even after an exception."""
    try:
        yield
    finally:
        undo()


@contextlib.contextmanager
def dropped(cluster: Cluster, host: str, *rules: list[str]) -> Iterator[None]:
    """Silently drop the matching packets."""
    with contextlib.ExitStack() as stack:
        for rule in rules:
            cluster.packets(host, "-I", *rule, "-j", "DROP")
            stack.callback(cluster.packets, host, "-D", *rule, "-j", "DROP")
        yield


ROWS = [
    Row("control", "no fault (control)", nothing),
    Row("restart", "rolling restart (restart.yml)", rolling_restart),
    Row("rollback", "older release (upgrade.yml)", rollback),
    Row("upgrade", "newer release (upgrade.yml)", upgrade, release=OLD),
    Row("environment", "changed environment (deploy.yml)", environment),
    Row("rotation", "new root password (rotate_credentials.yml)", rotation, gap=5),
    Row("dynamic", "dynamic configuration, twice", dynamic),
    Row("certificates", "certificate renewal (deploy.yml)", certificates),
    Row("restore", "a backup restored into a cluster in use (restore.yml)", restore),
    Row("kill", "kill -9 of a server", kill, gap=None, known=4),
    Row("off", "power-off of a node for 25 s, unflushed data lost", power_off, gap=10),
    Row(
        "entrance",
        "power-off of the host with the virtual IP for 25 s",
        power_off_entrance,
        failed=None,
        gap=2,
    ),
    Row("reboots", "three hosts rebooted by hand, a minute apart", reboots, failed=None, gap=2),
    Row("stopped", "server process stopped (SIGSTOP)", freeze_process, failed=None, gap=10),
    Row("frozen", "a host frozen for 25 s (docker pause)", freeze_host, failed=None, gap=None),
    Row(
        "frozen-fenced",
        "the same with minio_watchdog_fence",
        freeze_host,
        failed=None,
        gap=10,
        fenced=True,
    ),
    Row("cut", "a node's network cable pulled for 25 s", cut, failed=None, gap=10),
    Row(
        "partition",
        "one-way partition between two nodes for 25 s",
        partition,
        failed=None,
        gap=None,
    ),
    Row("split", "two-way partition between two nodes for 25 s", split, failed=None, gap=None),
    Row("lossy", "a node's link loses a tenth of its packets for 25 s", lossy_link, gap=None),
    Row("clock", "a node's clock an hour ahead for 25 s", clock_jump, failed=None, clock=True),
    Row("reload", "load balancer reloaded", reload_balancer, failed=None),
    Row("balancer", "the only load balancer restarted", restart_balancer, failed=None),
    Row(
        "two", "two nodes of three stopped for 8 s", two_nodes, failed=None, gap=None, retried=None
    ),
    Row("wipe", "a drive emptied", wipe, gap=None, known=40),
    Row("read-only", "a drive read-only for 25 s", read_only, gap=None),
    Row("slow", "a drive limited to 5 I/Os per second for 25 s", slow_drive, gap=None),
    Row("full", "a drive full for 25 s", fill, failed=None, gap=None, retried=None),
    Row("corrupt", "bit rot, and a scrub", rot, gap=None),
    Row("interrupted", "deploy.yml killed and run again", interrupted),
    Row("expand", "a pool of three nodes added (expand.yml)", None),
    Row("rebalance", "pools rebalanced (rebalance.yml)", None),
    Row("decommission", "a pool emptied (decommission.yml)", None),
    Row("remove-pool", "an emptied pool removed (remove_pool.yml)", None),
    Row("replace-drive", "a dead drive replaced (replace_drive.yml)", None),
    Row("replace-node", "a reinstalled host (replace_node.yml)", None),
]
