# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make a drive, a link or a process slow, in cgroups and network namespaces of the test's own."""

from __future__ import annotations

import contextlib
import ctypes
import os
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

CGROUPS = Path("/sys/fs/cgroup")
IS_V2 = (CGROUPS / "cgroup.controllers").exists()
CLONE_NEWNET = 0x40000000
# The match of iptables for a tenth of the packets.
ONE_IN_TEN = "-m statistic --mode random --probability 0.1".split()


def _root(controller: str) -> Path:
    return CGROUPS if IS_V2 else CGROUPS / controller


def cgroup_of(pid: int, controller: str) -> Path:
    """`controller` is its name in cgroup v1."""
    rows = (line.split(":", 2) for line in Path(f"/proc/{pid}/cgroup").read_text().splitlines())
    path = next(row[2] for row in rows if ("" if IS_V2 else controller) in row[1].split(","))
    return _root(controller) / path.lstrip("/")


@contextlib.contextmanager
def _cgroup(controller: str, *pids: int) -> Iterator[Path]:
    """Keep the processes in a new cgroup. Their later children leave it with the first one."""
    homes = {pid: cgroup_of(pid, controller) for pid in pids}
    group = Path(tempfile.mkdtemp(prefix="oracle1-test-", dir=_root(controller)))
    try:
        for pid in pids:
            (group / "cgroup.procs").write_text(str(pid))
        yield group
    finally:
        for pid in map(int, (group / "cgroup.procs").read_text().split()):
            with contextlib.suppress(ProcessLookupError):
                (homes.get(pid, homes[pids[0]]) / "cgroup.procs").write_text(str(pid))
        group.rmdir()


@contextlib.contextmanager
def iops_limited(group: Path, device: str, iops: int) -> Iterator[None]:
    """`device` is MAJOR:MINOR."""

    def limit(value: int) -> None:
        if IS_V2:
            (group / "io.max").write_text(f"{device} riops={value or 'max'} wiops={value or 'max'}")
            return
        for way in ("read", "write"):
            (group / f"blkio.throttle.{way}_iops_device").write_text(f"{device} {value}")

    limit(iops)
    try:
        yield
    finally:
        limit(0)


@contextlib.contextmanager
def throttled(drives: list[Path], iops: int, *pids: int) -> Iterator[None]:
    """Limit what these processes get from each drive, which must be a loop device of the test."""
    with _cgroup("blkio", *pids) as group, contextlib.ExitStack() as stack:
        for device in (drive.stat().st_dev for drive in drives):
            stack.enter_context(iops_limited(group, f"{os.major(device)}:{os.minor(device)}", iops))
        yield


@contextlib.contextmanager
def short_of_cpu(pid: int) -> Iterator[None]:
    """Let the process share a tenth of a core with a busy loop."""
    with subprocess.Popen(["sh", "-c", "while :; do :; done"]) as hog:
        try:
            with _cgroup("cpu", pid, hog.pid) as group:
                (group / ("cpu.max" if IS_V2 else "cpu.cfs_quota_us")).write_text("10000")
                yield
        finally:
            hog.kill()


@contextlib.contextmanager
def own_network() -> Iterator[None]:
    """Give this thread a loopback of its own. The threads and processes that it starts inherit it."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open("/proc/thread-self/ns/net") as home:
        if libc.unshare(CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), "cannot create a network namespace")
        try:
            subprocess.run("ip link set lo up".split(), check=True)
            yield
        finally:
            if libc.setns(home.fileno(), CLONE_NEWNET):
                raise OSError(ctypes.get_errno(), "cannot leave the network namespace")


@contextlib.contextmanager
def lossy(address: str) -> Iterator[None]:
    """Drop a tenth of the packets to an address. Use it inside `own_network`."""
    rule = ["INPUT", "-d", address, *ONE_IN_TEN, "-j", "DROP"]
    subprocess.run(["iptables", "-I", *rule], check=True)
    try:
        yield
    finally:
        subprocess.run(["iptables", "-D", *rule], check=True)
