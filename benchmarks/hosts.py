# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long the everyday playbooks take, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.hosts 3 --against f5213566

Installs a cluster on empty containers on this machine. Times the first `site.yml`, and then each job.
Only the rotation changes anything. Three nodes are also load balancers with a virtual IP, and the third runs the monitoring.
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

# Each job's playbook and arguments. ROUND stands for a number that grows, so the rotation must come last.
JOBS = {
    "`site.yml`": ("site",),
    "`site.yml --check`": ("site", "--check"),
    "`drift.yml`": ("drift", "--check", "--diff"),
    "`configure.yml`": ("configure",),
    "`verify.yml`": ("verify",),
    "`status.yml`": ("status",),
    "rotation of a user's key": (
        "rotate_credentials",
        "-e",
        '{"minio_secret_generations": {"user:ocr": ROUND}}',
    ),
}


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


def timed(cluster: Cluster, *command: str) -> tuple[float, float]:
    """Run a playbook once. Return the elapsed seconds and the controller's CPU seconds."""
    start, before = time.monotonic(), os.times()
    cluster.play(*command)
    took, after = time.monotonic() - start, os.times()
    computed = after.children_user + after.children_system
    computed -= before.children_user + before.children_system
    print(f"{cluster.lab} {command[0]}: {took:.1f} s, CPU {computed:.1f} s", file=sys.stderr)
    return took, computed


def cells(clusters: list[Cluster], command: tuple[str, ...], rounds: int) -> str:
    """Run a job on each cluster in turn. Return the medians of the times, and for two clusters the ratio of the CPU times."""
    runs = [
        [
            timed(cluster, *(word.replace("ROUND", str(number)) for word in command))
            for cluster in clusters
        ]
        for number in range(2, rounds + 2)
    ]
    shown = [f"{statistics.median(times):.1f}" for own in zip(*runs) for times in zip(*own)]
    if len(clusters) == 2:
        shown.append(f"{statistics.median(ours[1] / other[1] for ours, other in runs):.2f}")
    return " | ".join(shown)


def rows(nodes: int, commits: list[str], rounds: int) -> Iterator[str]:
    """Yield a table row for the installation, which is timed once, and one for each job."""
    with contextlib.ExitStack() as labs:
        clusters = [labs.enter_context(bare_hosts(nodes, commit)) for commit in commits]
        yield f"| {nodes} | first `site.yml` | {cells(clusters, ('site',), 1)} |"
        for job, command in JOBS.items():
            yield f"| {nodes} | {job} | {cells(clusters, command, rounds)} |"


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("nodes", type=int, nargs="+")
    parser.add_argument("--against", metavar="COMMIT", help="a version to compare with")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each job")
    given = parser.parse_args()
    # Set up the environment as `make` does: .venv's tools on PATH, and Python's bytecode cache enabled.
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    run(sys.executable, "-m", "tests.run", "binaries")
    print(f"{platform.machine()}, {os.cpu_count()} cores\n")
    columns = ["hosts", "job", "s", "CPU, s"]
    if given.against:
        columns += [f"{given.against}, s", "its CPU, s", "ratio of CPU"]
    print(f"| {' | '.join(columns)} |\n{'|---' * len(columns)}|")
    for nodes in given.nodes:
        for row in rows(nodes, ["", given.against] if given.against else [""], given.rounds):
            print(row, flush=True)


if __name__ == "__main__":
    main()
