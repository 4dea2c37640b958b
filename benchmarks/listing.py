# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what the patches add to a listing of 10,000 keys, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.listing

A patched and an unpatched three-node cluster run on loopback and are listed in turns, so that noise affects both
equally. The figure is the median CPU time of all three servers for all pages, with a warm page cache. The ratio
also has its interquartile range.

Build the servers with tests/binaries.py: once without arguments and once with '{"minio_release_corrections":
[]}'. MINIO_BINARY and MINIO_UNPATCHED_BINARY select other binaries. TMPDIR selects the file system.
"""

from __future__ import annotations

import argparse
import contextlib
import statistics
import sys
import tempfile
import time
from pathlib import Path

from tests.support.builds import unpatched
from tests.support.nodes import PROBE, Nodes
from tests.support.s3 import must

# The benchmark cases. Each has a naming pattern for the object keys, and the delimiter of the list request.
CASES = {
    "one directory": (lambda number: f"{number:06}", ""),
    "100 directories": (lambda number: f"{number % 100:03}/{number:06}", ""),
    "a prefix for each key, with delimiter": (lambda number: f"{number:06}/key", "/"),
}


def filled(nodes: Nodes, keys: list[str]) -> str:
    """Create a bucket with the given keys. Copy one object's xl.meta file to each key directly on the drives, because uploads take too long."""
    bucket = nodes.bucket()
    must(nodes.put(1, f"{bucket}/sample", PROBE))
    for node in nodes.all:
        sample = nodes.file(node, f"{bucket}/sample")
        metadata, (part,) = (sample / "xl.meta").read_bytes(), sample.glob("*/part.1")
        for key in keys:
            folder = sample.parent / key
            (folder / part.parent.name).mkdir(parents=True)
            (folder / "xl.meta").write_bytes(metadata)
    must(nodes.delete(1, f"{bucket}/sample"))
    return bucket


def pids(nodes: Nodes) -> list[int]:
    return [process.pid for process in nodes.processes.values()]


def cpu_seconds(servers: list[int]) -> float:
    """Read the CPU clocks of these processes. Linux derives a clock's ID from the PID."""
    return sum(time.clock_gettime(~pid << 3 | 2) for pid in servers)


def cost(nodes: Nodes, bucket: str, delimiter: str, expected: int) -> float:
    before, query, found = cpu_seconds(pids(nodes)), {"delimiter": delimiter}, 0
    while True:
        page = must(nodes.list(1, bucket, **query))
        found += int(page.one("KeyCount"))
        if page.one("IsTruncated") != "true":
            break
        query["continuation-token"] = page.one("NextContinuationToken")
    if found != expected:
        sys.exit(f"listed {found} of {expected} keys")
    # Wait, so that the measured CPU time includes the listing cache, which the servers write in the background.
    time.sleep(0.2)
    return cpu_seconds(pids(nodes)) - before


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("--keys", type=int, default=10_000)
    parser.add_argument(
        "--rounds",
        type=int,
        default=20,
        help="number of measurement pairs per table row, at least 2",
    )
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        clusters = [
            stack.enter_context(
                Nodes(folder / name, executable=executable, environment={"_MINIO_SCANNER": "off"})
            )
            for name, executable in (("patched", ""), ("unpatched", unpatched()))
        ]
        print("| keys in | with patches | without | ratio |\n|---|---|---|---|", flush=True)
        for case, (name, delimiter) in CASES.items():
            keys = [name(number) for number in range(arguments.keys)]
            buckets = [filled(nodes, keys) for nodes in clusters]
            costs: list[list[float]] = [[], []]
            for number in range(arguments.rounds):
                for side in (0, 1) if number % 2 else (1, 0):
                    costs[side].append(cost(clusters[side], buckets[side], delimiter, len(keys)))
            low, middle, high = statistics.quantiles([a / b for a, b in zip(*costs)], n=4)
            cells = " | ".join(f"{statistics.median(side) * 1000:.0f} ms" for side in costs)
            print(f"| {case} | {cells} | {middle:.2f} ({low:.2f} to {high:.2f}) |", flush=True)


if __name__ == "__main__":
    main()
