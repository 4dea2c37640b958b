# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time each bucket and admin operation beside 18 clients of the same bucket or key, as a Markdown table in seconds.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.starvation default 1.5.0 1.4.0 /path/to/minio

Each argument is a column: `default` (or MINIO_BINARY), `unpatched`, a release of this collection, or a binary.
Three nodes with one drive each run on loopback. An operation without a response in 20 seconds has starved.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections import defaultdict
from pathlib import Path

from tests.releases import BUILDS
from tests.server.regression.contention import ENVIRONMENT, measure
from tests.support.builds import patched, released, unpatched
from tests.support.nodes import Nodes


def binary(name: str) -> str:
    if name in BUILDS:
        return released(name)
    return {"default": patched, "unpatched": unpatched}.get(name, lambda: name)()


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("servers", nargs="*", default=["default"])
    servers = parser.parse_args().servers
    rows: dict[tuple[str, str], list[str]] = defaultdict(list)
    for server in servers:
        with (
            tempfile.TemporaryDirectory() as directory,
            Nodes(Path(directory), executable=binary(server), environment=ENVIRONMENT) as nodes,
        ):
            for load, operation, outcome in measure(nodes):
                rows[load, operation].append(str(outcome))
                print(f"{server}: {load}: {operation}: {outcome}", file=sys.stderr)
    print("| the clients | operation |", " | ".join(servers), "|")
    print("|---" * (2 + len(servers)) + "|")
    for names, cells in rows.items():
        print("|", " | ".join([*names, *cells]), "|")


if __name__ == "__main__":
    main()
