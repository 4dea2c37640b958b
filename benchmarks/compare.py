# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the module bucket_compare and `mc diff` on two equal buckets, as a Markdown table.

    TMPDIR=/dev/shm PYTHONPATH=collections .venv/bin/python -m benchmarks.compare [OBJECTS..]

Two servers with one drive each run on loopback. The objects are hard links to one small object, in 100 directories.
"""

from __future__ import annotations

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from tests.support import ROOT
from tests.support.builds import mc_binary
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import Server, running

MODULE = "ansible_collections.oracle1.minio.plugins.modules.bucket_compare"


def fill(server: Server, bucket: str, count: int) -> None:
    server.mc("mb", f"s3/{bucket}")
    server.mc("cp", str(ROOT / "site.yml"), f"s3/{bucket}/sample")
    top = server.directory / "drive1" / bucket
    for number in range(1, count):
        folder = top / f"{number % 100:02}/{number:06}"
        folder.mkdir(parents=True)
        os.link(top / "sample/xl.meta", folder / "xl.meta")


def totals(servers: list[Server]) -> tuple[float, int, float]:
    """The servers' CPU seconds and requests so far, and the time."""
    stats = [Path(f"/proc/{server.process.pid}/stat").read_text().split() for server in servers]
    cpu = sum(int(stat[13]) + int(stat[14]) for stat in stats) / os.sysconf("SC_CLK_TCK")
    return cpu, sum(len(server.wire.requests) for server in servers), time.monotonic()


def measure(servers: list[Server], command: list[str], home: str) -> str:
    environment = {
        "PYTHONPATH": str(ROOT / "collections"),
        "HOME": home,
        "PATH": os.environ["PATH"],
    }
    for alias, server in zip("ab", servers):
        environment[f"MC_HOST_{alias}"] = (
            f"http://{ACCESS_KEY}:{SECRET_KEY}@127.0.0.1:{server.wire.port}"
        )
    before = totals(servers)
    process = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL)
    _pid, status, usage = os.wait4(process.pid, 0)
    if status:
        sys.exit(f"failed: {command}")
    cpu, requests, seconds = (now - then for now, then in zip(totals(servers), before))
    own = usage.ru_utime + usage.ru_stime
    return f"{requests} | {own:.1f} | {cpu:.1f} | {usage.ru_maxrss / 1024:.0f} | {seconds:.1f}"


def main() -> None:
    print("| objects | client | requests | its CPU s | servers' CPU s | its peak MiB | seconds |")
    print("|---" * 7 + "|")
    for count in map(int, sys.argv[1:] or ["10000", "100000"]):
        with (
            tempfile.TemporaryDirectory() as home,
            running(Path(home, "a"), 1, _MINIO_SCANNER="off") as source,
            running(Path(home, "b"), 1, _MINIO_SCANNER="off") as target,
        ):
            for server in (source, target):
                fill(server, "data", count)
            other = {name: value for name, value in target.connection.items() if name != "retries"}
            given = Path(home, "arguments.json")
            given.write_text(
                json.dumps({"ANSIBLE_MODULE_ARGS": {**source.connection, "target": other}})
            )
            for name, command in {
                "bucket_compare": [sys.executable, "-m", MODULE, str(given)],
                "mc diff": [mc_binary(), "diff", "a/data", "b/data"],
            }.items():
                print(f"| {count:,} | `{name}` | {measure([source, target], command, home)} |")


if __name__ == "__main__":
    main()
