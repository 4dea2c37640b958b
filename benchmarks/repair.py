# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long a node takes to catch up after an outage, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.repair

Three nodes with one drive each run on loopback. For each number of stored objects, node 1 is killed and misses
300 changes (100 new keys, 100 overwrites, 100 deletes). Timing starts when its process restarts. No client reads
the objects or starts a heal.

    serves      node 1 reports write quorum
    repaired    every node reports X-Minio-Repair-Pending: 0; the drives are then compared

The stored objects are hard links to one real object on each drive, so setup takes seconds instead of an hour.
MINIO_BINARY overrides the default build. `--stored 100` is a smoke test.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from tests.server.regression.test_integrity_repair import miss_changes
from tests.support.drives import differing, fill
from tests.support.nodes import Nodes
from tests.support.s3 import must

PATIENCE = 1800


def seconds_until(began: float, look: Callable[[], bool]) -> float:
    while not look():
        if time.monotonic() - began > PATIENCE:
            sys.exit(f"not repaired after {PATIENCE} s")
        time.sleep(0.05)
    return time.monotonic() - began


def measure(nodes: Nodes, bucket: str) -> tuple[int, float, float]:
    """Restart node 1 after it missed some writes and deletes. Return their number, and the seconds until the node serves and until it is repaired."""
    held = miss_changes(nodes, bucket)
    began = time.monotonic()
    nodes.start(1, wait=False)
    serves = seconds_until(began, lambda: nodes.get(1, "/minio/health/cluster").status == 200)
    repaired = seconds_until(began, lambda: all(nodes.pending(node) == 0 for node in nodes.all))
    if rest := differing(nodes, f"{bucket}/prefix"):
        sys.exit(f"no repair is pending, but {len(rest)} files differ, such as {rest[0]}")
    nodes.settle()
    # Delete the objects, so that the next measurement can create them again.
    for key in held:
        must(nodes.delete(2, key))
    return len(held), serves, repaired


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--stored", type=int, nargs="+", default=[10_000, 100_000])
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder, Nodes(Path(folder)) as nodes:
        if nodes.pending(1) is None:
            sys.exit(f"{nodes.executable} has no repair journal")
        nodes.await_repairs()
        print(
            "| stored objects | missed changes | serves after | repaired after | changes a second |"
        )
        print("|---|---|---|---|---|")
        bucket, filled = nodes.bucket(), 0
        for stored in sorted(set(options.stored)):
            fill(nodes, bucket, range(filled, stored))
            os.sync()
            filled = stored
            for _round in range(options.rounds):
                changes, serves, repaired = measure(nodes, bucket)
                print(
                    f"| {stored:,} | {changes} | {serves:.1f} s | {repaired:.1f} s | {changes / repaired:.0f} |",
                    flush=True,
                )


if __name__ == "__main__":
    main()
