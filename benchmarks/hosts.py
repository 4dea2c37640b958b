# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long `site.yml` takes, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.hosts 3 --against 7be67a1

Installs a cluster on empty containers on this machine. Times the first run, and later runs that change
nothing. Three nodes are also load balancers with a virtual IP, and the third runs the monitoring.
`--against COMMIT` gives that commit its own hosts, and runs it in turns with this checkout.

The containers share this machine's CPUs. Real hosts work in parallel, and only the controller's CPU time
adds up, so the table shows that too. Needs root, the packages that `make lab` installs, and an otherwise
idle machine.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import platform
import shutil
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from tests.releases import check_out
from tests.resilience.cluster import ROOT, Cluster, run


def definition(nodes: int, network: str) -> dict[str, object]:
    return {
        "subnet": f"{network}.0/24",
        "suite": "bookworm",
        "hosts": {
            f"minio{number}": {
                "address": f"{network}.{10 + number}",
                "drives": ["2G"],
                "groups": [
                    "minio_server",
                    *(["minio_lb"] if number <= 3 else []),
                    *(["minio_monitoring"] if number == 3 else []),
                ],
            }
            for number in range(1, nodes + 1)
        },
    }


@contextlib.contextmanager
def bare_hosts(nodes: int, commit: str = "") -> Iterator[Cluster]:
    """Create empty test containers, and yield an object that runs playbooks on them. The playbooks are from the Git `commit`, if given."""
    name, network = ("benchmark-against", "198.18.42") if commit else ("benchmark", "198.18.41")
    lab = sys.executable, str(ROOT / "lab/lab.py")
    with tempfile.TemporaryDirectory() as folder:
        state = Path(folder)
        # minio_prometheus_pace scales Prometheus' intervals. The test inventory shortens them, so set it back to the production value of 1.
        variables = {"minio_lb_address": f"{network}.10", "minio_prometheus_pace": 1}
        if commit:
            check_out(commit, state)
            # The --against commit installs its own default build, from a copy of the user's cache.
            shutil.copytree(Path.home() / ".cache/oracle1.minio/artifacts", state / "artifacts")
            variables |= {"minio_release_source": "build", "minio_release_cache_dir": folder}
        checkout = state if commit else ROOT
        inventories = (str(checkout / "molecule/inventory"),)
        cluster = Cluster(name, inventories, (json.dumps(variables),), state, checkout=checkout)
        (state / "lab.json").write_text(json.dumps(definition(nodes, network)))
        try:
            run(*lab, "up", name, str(state / "lab.json"))
            # Serve fake Grafana packages to the monitoring host, so that site.yml does not need Grafana's package repository.
            cluster.play("../molecule/shared/prepare", "--limit", "minio_monitoring")
            yield cluster
        finally:
            run(*lab, "down", name)


def timed(cluster: Cluster) -> tuple[float, float]:
    """Run site.yml once. Return the elapsed seconds and the controller's CPU seconds."""
    start, before = time.monotonic(), os.times()
    cluster.play("site")
    took, after = time.monotonic() - start, os.times()
    computed = after.children_user + after.children_system
    computed -= before.children_user + before.children_system
    print(f"{cluster.lab}: {took:.1f} s, CPU {computed:.1f} s", file=sys.stderr)
    return took, computed


def rows(nodes: int, commits: list[str], rounds: int) -> Iterator[str]:
    """Yield one table row per commit: the duration of the first site.yml run, and the medians of the later runs, which change nothing."""
    with contextlib.ExitStack() as labs:
        clusters = [labs.enter_context(bare_hosts(nodes, commit)) for commit in commits]
        runs = [[timed(cluster) for cluster in clusters] for _round in range(1 + rounds)]
    for commit, (first, *later) in zip(commits, zip(*runs)):
        took, computed = map(statistics.median, zip(*later))
        yield f"| {nodes} | {commit or 'current'} | {first[0]:.0f} | {took:.0f} | {computed:.0f} |"


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("nodes", type=int, nargs="+")
    parser.add_argument("--against", metavar="COMMIT", help="a version to compare with")
    parser.add_argument("--rounds", type=int, default=3, help="runs that change nothing")
    given = parser.parse_args()
    # Set up the environment as `make` does: .venv's tools on PATH, and Python's bytecode cache enabled.
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    run(sys.executable, "-m", "tests.run", "binaries")
    print(f"{platform.machine()}, {os.cpu_count()} cores\n")
    print("| hosts | version | first run, s | no changes, s | controller's CPU for that, s |")
    print("|---|---|---|---|---|")
    for nodes in given.nodes:
        for row in rows(nodes, [given.against, ""] if given.against else [""], given.rounds):
            print(row, flush=True)


if __name__ == "__main__":
    main()
