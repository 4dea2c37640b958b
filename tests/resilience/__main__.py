# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inject faults into a test cluster, measure their effect on clients, and update the tables in docs/reference/downtime.md.

    python -m tests.resilience --lab NAME [--rows control,kill] [--modes plain,retries] [--repeat 5]

Each result is saved to docs/resilience.json immediately. `--resume` skips the runs that are already there, and
`--render` only rewrites the pages. Fails if a row loses data, misses its aim or cannot be measured.
"""

from __future__ import annotations

import argparse
import itertools
import sys
from pathlib import Path

from tests.resilience import results
from tests.resilience.cluster import ROOT, Cluster
from tests.resilience.rows import ROWS
from tests.resilience.runner import run


def main() -> int:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--lab", required=True, help="name of a running, converged lab")
    parser.add_argument(
        "--inventory",
        action="append",
        help="inventory in addition to the lab's hosts (default: molecule/inventory)",
    )
    parser.add_argument(
        "--extra-vars",
        action="append",
        help="passed to ansible-playbook -e (default: tests/resilience/vars.yml)",
    )
    parser.add_argument(
        "--state",
        type=Path,
        help="directory for files that the playbooks write (default: build/lab/NAME/state)",
    )
    parser.add_argument(
        "--rows",
        default="all",
        help=f"all, or some of {','.join(row.name for row in ROWS if row.act)}",
    )
    parser.add_argument(
        "--modes", default="plain,retries", help="plain (no SDK retries), retries, or both"
    )
    parser.add_argument(
        "--converge", action="store_true", help="run deploy.yml first, without measuring it"
    )
    parser.add_argument("--repeat", type=int, default=1)
    parser.add_argument(
        "--resume", action="store_true", help="skip runs that are already in the output file"
    )
    parser.add_argument(
        "--fresh",
        action="store_true",
        help="first delete the saved runs of these rows, for all layouts",
    )
    parser.add_argument(
        "--render", action="store_true", help="only rewrite the pages from the saved results"
    )
    parser.add_argument("--output", type=Path, default=ROOT / "docs/resilience.json")
    arguments = parser.parse_args()

    wanted = [
        row
        for row in ROWS
        if row.act and (arguments.rows == "all" or row.name in arguments.rows.split(","))
    ]
    unknown = set(arguments.rows.split(",")) - {row.name for row in wanted} - {"all"}
    if unknown:
        parser.error(f"no such row: {', '.join(sorted(unknown))}")
    cluster = Cluster(
        arguments.lab,
        tuple(arguments.inventory or [str(ROOT / "molecule/inventory")]),
        tuple(arguments.extra_vars or [f"@{ROOT / 'tests/resilience/vars.yml'}"]),
        arguments.state or ROOT / "build/lab" / arguments.lab / "state",
    )
    command = "python -m tests.resilience " + " ".join(sys.argv[1:])
    cluster.state.mkdir(parents=True, exist_ok=True)
    if arguments.converge and not arguments.render:
        cluster.play("deploy")
    for row in wanted if arguments.fresh else []:
        for mode, shared in itertools.product(("plain", "retries"), (False, True)):
            results.forget(arguments.output, row.name, mode, shared)
    bad = 0
    for row in [] if arguments.render else wanted:
        for mode in arguments.modes.split(","):
            done = (
                results.count(arguments.output, row.name, mode, cluster.shared)
                if arguments.resume
                else 0
            )
            if not arguments.resume:
                results.forget(arguments.output, row.name, mode, cluster.shared)
            for _number in range(done, arguments.repeat):
                print(f"{row.name} ({mode}) ...", flush=True)
                try:
                    result = run(cluster, row, retries=mode == "retries")
                except (RuntimeError, TimeoutError) as error:
                    # Continue with the next fault. A later run with --resume retries the one that could not be measured.
                    print(f"  NOT MEASURED: {error}", flush=True)
                    bad += 1
                    continue
                results.add(arguments.output, {**result, "command": command})
                results.render(arguments.output)
                print(
                    f"  {result['text']}"
                    + "".join(
                        f"\n  WORSE THAN THE AIM: {problem}" for problem in result["problems"]
                    ),
                    flush=True,
                )
                bad += bool(result["problems"])
    results.render(arguments.output)
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
