# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure retrieve.yml against `mc mirror`, and compare.yml against `mc diff`, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.retrieve

A backup site with one drive and a cluster with three run on loopback. The backup has objects of 4 KiB, which are
hard links to one real object. Each tool copies them into an empty bucket, and the result is counted. CPU time and
memory are those of the tool's process on the controller, without Ansible's start. The ratio is that of the
seconds to those of mc. `--objects 200` is a smoke test.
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
from typing import NamedTuple

from tests.modules.backup_sites import NAME, Backup, sites
from tests.support.builds import mc_binary
from tests.support.collection.modules import account
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.s3 import VERSIONING, must

MODULE = [sys.executable, "-m", "ansible_collections.oracle1.minio.plugins.modules.standby"]


class Cost(NamedTuple):
    seconds: float
    cpu_seconds: float
    megabytes: int


def measure(command: list[str], environment: Mapping[str, str], given: str = "") -> Cost:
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
            time.sleep(0.01)
        _pid, process.returncode, usage = ended
        output.seek(0)
        if process.returncode:
            sys.exit(f"{command[-1]} has failed: {output.read()[-2000:]!r}")
    return Cost(time.monotonic() - began, usage.ru_utime + usage.ru_stime, peak // 1024)


def step(backup: Backup, action: str, **options: str) -> Cost:
    given = {
        "action": action,
        "cluster": "oracle1",
        "manifest": json.dumps(backup.manifest),
        **options,
    }
    return measure(
        MODULE, os.environ, json.dumps({"ANSIBLE_MODULE_ARGS": account(backup.cluster) | given})
    )


def mirror(backup: Backup) -> Cost:
    must(backup.cluster.put(1, "/mirror", b""))
    must(backup.cluster.set(1, "/mirror", "versioning", VERSIONING % b"Enabled"))
    return mc(backup, "mirror", "mirror")


def mc(backup: Backup, command: str, bucket: str) -> Cost:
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


def check_count(backup: Backup, bucket: str, count: int) -> None:
    folders = os.walk(backup.cluster.drive(1) / bucket)
    if (found := sum("xl.meta" in files for _folder, _below, files in folders)) != count:
        sys.exit(f"{bucket} has {found} of {count} objects")


def rows(backup: Backup, count: int) -> list[tuple[str, Cost, Cost]]:
    """Return each tool with its cost, and that of the mc command that does the same."""
    fill(backup, count)
    whole = step(backup, "retrieve", path="/")
    check_count(backup, NAME, count)
    compared, diff = step(backup, "compare"), mc(backup, "diff", NAME)

    backup.lose_cluster()
    backup.configure()
    aged = {"x_minio_source_mtime": "2020-01-01T00:00:00Z"}
    older = must(backup.cluster.put(1, f"/{NAME}/first", b"older", **aged)).version
    skipping = step(backup, "retrieve", path="/", newer="skip")
    check_count(backup, NAME, count)
    if backup.cluster.get(1, f"/{NAME}/first").version != older:
        sys.exit("the key with a newer version on the backup site was not left out")

    mirrored = mirror(backup)
    check_count(backup, "mirror", count)
    return [
        ("`retrieve.yml`", whole, mirrored),
        ("`retrieve.yml`, one key left out", skipping, mirrored),
        ("`mc mirror`", mirrored, mirrored),
        ("`compare.yml`", compared, diff),
        ("`mc diff`", diff, diff),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--objects", type=int, nargs="+", default=[500, 5000, 50_000])
    counts = parser.parse_args().objects
    print("| objects | tool | seconds | ratio | CPU seconds | MB |\n|---|---|---|---|---|---|")
    for count in counts:
        with tempfile.TemporaryDirectory() as folder, sites(Path(folder), {}, {}) as backup:
            for tool, cost, rival in rows(backup, count):
                ratio = "" if cost is rival else f"{cost.seconds / rival.seconds:.2f}"
                print(
                    f"| {count:,} | {tool} | {cost.seconds:.2f} | {ratio} "
                    f"| {cost.cpu_seconds:.1f} | {cost.megabytes} |",
                    flush=True,
                )


if __name__ == "__main__":
    main()
