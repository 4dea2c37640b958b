# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure a restore from the backup site against `mc mirror`, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.retrieve

A backup site with one drive and a cluster with three run on loopback. The backup has objects of 4 KiB, which are
hard links to one real object. Each tool copies them into an empty bucket, and the result is counted. CPU time and
memory are those of the tool's process on the controller, without Ansible's start. `--objects 200` is a smoke test.
"""

from __future__ import annotations

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping
from pathlib import Path

from tests.modules.backup_sites import NAME, Backup, sites
from tests.support.builds import mc_binary
from tests.support.collection.modules import account
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.s3 import VERSIONING, must

MODULE = [sys.executable, "-m", "ansible_collections.oracle1.minio.plugins.modules.standby"]


def measure(command: list[str], environment: Mapping[str, str], given: str = "") -> str:
    """Run a command, and return the cells for its seconds, CPU seconds and peak memory."""
    began = time.monotonic()
    with tempfile.TemporaryFile() as output:
        process = subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=output)
        assert process.stdin
        with process.stdin:
            process.stdin.write(given.encode())
        # A child inherits ru_maxrss from this process, so its own peak comes from /proc.
        peak = 0
        while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
            status = Path(f"/proc/{process.pid}/status").read_text().partition("VmHWM:")[2]
            peak = int(status.split()[0]) if status else peak
            time.sleep(0.05)
        _pid, process.returncode, usage = ended
        output.seek(0)
        if process.returncode:
            sys.exit(f"{command[-1]} has failed: {output.read()[-2000:]!r}")
    seconds = time.monotonic() - began
    return f"{seconds:.1f} | {usage.ru_utime + usage.ru_stime:.1f} | {peak // 1024}"


def step(backup: Backup, action: str) -> str:
    given = {
        "action": action,
        "cluster": "oracle1",
        "manifest": json.dumps(backup.manifest),
        "path": "/",
    }
    return measure(
        MODULE, os.environ, json.dumps({"ANSIBLE_MODULE_ARGS": account(backup.cluster) | given})
    )


def mirror(backup: Backup) -> str:
    must(backup.cluster.put(1, "/mirror", b""))
    must(backup.cluster.set(1, "/mirror", "versioning", VERSIONING % b"Enabled"))
    return mc(backup, "mirror", "mirror")


def mc(backup: Backup, command: str, bucket: str) -> str:
    """Measure a command of mc, from the backup to a bucket of the cluster."""
    hosts = {
        f"MC_HOST_{name}": nodes.url(1).replace("://", f"://{ACCESS_KEY}:{SECRET_KEY}@")
        for name, nodes in (("backup", backup.site), ("cluster", backup.cluster))
    }
    settings = {"PATH": os.environ["PATH"], "HOME": str(backup.site.directory), "MC_UPDATE": "off"}
    return measure(
        [mc_binary(), command, "--quiet", f"backup/{NAME}", f"cluster/{bucket}"], settings | hosts
    )


def fill(backup: Backup, count: int) -> None:
    backup.configure()
    backup.put("first", os.urandom(4096))
    backup.lose_cluster()
    backup.configure()
    bucket = backup.site.drive(1) / NAME
    for number in range(1, count):
        if number % 10_000 == 1:  # A file system limits the links to one file.
            (original := backup.site.directory / f"original{number}").write_bytes(
                (bucket / "first/xl.meta").read_bytes()
            )
        (folder := bucket / f"{number // 1000:03}" / f"{number:06}").mkdir(parents=True)
        (folder / "xl.meta").hardlink_to(original)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, nargs="+", default=[5000, 50_000])
    print("| objects | tool | seconds | CPU seconds | MB |\n|---|---|---|---|---|")
    for count in parser.parse_args().objects:
        with tempfile.TemporaryDirectory() as folder, sites(Path(folder), {}, {}) as backup:
            fill(backup, count)
            print(f"| {count:,} | `retrieve.yml` | {step(backup, 'retrieve')} |", flush=True)
            print(f"| {count:,} | `compare.yml` | {step(backup, 'compare')} |", flush=True)
            print(f"| {count:,} | `mc diff` | {mc(backup, 'diff', NAME)} |", flush=True)
            print(f"| {count:,} | `mc mirror` | {mirror(backup)} |", flush=True)
            for bucket in (NAME, "mirror"):
                if (
                    found := len(list((backup.cluster.drive(1) / bucket).rglob("xl.meta")))
                ) != count:
                    sys.exit(f"{bucket} has {found} of {count} objects")


if __name__ == "__main__":
    main()
