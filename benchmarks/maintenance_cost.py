# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure what maintenance costs the servers for each number of stored objects, as a Markdown table.

    TMPDIR=/dev/shm PYTHONPATH=collections .venv/bin/python -m benchmarks.maintenance_cost

Each cell is a new cluster on loopback, without the scanner. It goes through the steps and waits of the playbook, and
a node that is down misses 30 writes. The figures are the read calls and the CPU time of all servers.

The exit code is 1 if an operation walks the stored objects, or if the largest cluster needs over 1.5 times the reads of the smallest.
MINIO_BINARY overrides the default build. `--stored 100 1000` is a smoke test.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from pathlib import Path

from tests.support.collection.maintenance import OPERATIONS, measure

MOST = 1.5


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--stored", type=int, nargs="+", default=[10_000, 100_000])
    parser.add_argument("--operations", nargs="+", choices=OPERATIONS, default=list(OPERATIONS))
    options = parser.parse_args()
    sizes, good = sorted(options.stored), True
    columns = ["operation", *(f"{size:,} objects" for size in sizes), "ratio of reads", "walks"]
    print(f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|")
    for operation in options.operations:
        found = []
        for size in sizes:
            with tempfile.TemporaryDirectory() as folder:
                found.append(measure(Path(folder), operation, size))
        ratio = found[-1][0]["reads"] / found[0][0]["reads"]
        walks = any(walked for _work, walked in found)
        cells = [f"{work['reads']:,} reads, {work['cpu_ms'] / 1000:.1f} s" for work, _ in found]
        row = [operation, *cells, f"{ratio:.2f}", "yes" if walks else "no"]
        print(f"| {' | '.join(row)} |", flush=True)
        good = good and ratio <= MOST and not walks
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
