# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long `site.yml` takes, as a Markdown table.

    .venv/bin/python -m benchmarks.hosts 3 --against 7be67a1

Each cluster is made on this machine from bare hosts, timed once, and timed again with nothing to
change. Three of its nodes are also its load balancers, with a shared address, and the third has the
monitoring. Another commit gets hosts of its own, and runs in turns with this checkout.

All hosts share this machine's processors. Real hosts work side by side, and only what the controller
computes adds up, so that is shown, too. Needs root and what `make lab` installs. Nothing else should
use the machine meanwhile.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import platform
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

from tests.releases import CLIENT, DEFAULT, check_out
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


def cached() -> dict[str, dict[str, dict[str, str]]]:
    """The default server without corrections and the client, as minio_release_files names them."""
    artifacts = Path.home() / ".cache/oracle1.minio/artifacts"
    programs = {"server": f"{DEFAULT}/*/minio", "client": f"{CLIENT}/*/mc"}
    return {
        component: {
            path.parent.name: {"path": str(path), "sha256": sha256(path.read_bytes()).hexdigest()}
            for path in (artifacts / component).glob(pattern)
        }
        for component, pattern in programs.items()
    }


@contextlib.contextmanager
def bare_hosts(nodes: int, commit: str = "") -> Iterator[Cluster]:
    """Hosts for this checkout or for a commit."""
    name, network = ("benchmark-against", "198.18.42") if commit else ("benchmark", "198.18.41")
    lab = sys.executable, str(ROOT / "lab/lab.py")
    with tempfile.TemporaryDirectory() as folder:
        state = Path(folder)
        # Monitoring at its usual pace, not at that of the tests.
        variables = {"minio_lb_address": f"{network}.10", "minio_prometheus_pace": 1}
        if commit:
            check_out(commit, state)
            # It gets the same programs as files, so that it builds none and leaves the cache alone.
            variables |= {"minio_release_files": cached(), "minio_release_cache_dir": folder}
        checkout = state if commit else ROOT
        inventories = (str(checkout / "molecule/inventory"),)
        cluster = Cluster(name, inventories, (json.dumps(variables),), state, checkout=checkout)
        (state / "lab.json").write_text(json.dumps(definition(nodes, network)))
        try:
            run(*lab, "up", name, str(state / "lab.json"))
            # Its first play serves the packages that stand in for Grafana's.
            cluster.play("../molecule/shared/prepare", "--limit", "minio_monitoring")
            yield cluster
        finally:
            run(*lab, "down", name)


def timed(cluster: Cluster) -> tuple[float, float]:
    """Seconds that one run takes, and seconds of processor time on the controller."""
    start, before = time.monotonic(), os.times()
    cluster.play("site")
    took, after = time.monotonic() - start, os.times()
    computed = after.children_user + after.children_system
    computed -= before.children_user + before.children_system
    print(f"{cluster.lab}: {took:.1f} s, processor {computed:.1f} s", file=sys.stderr)
    return took, computed


def rows(nodes: int, commits: list[str], rounds: int) -> Iterator[str]:
    """One for each commit: its first run, and the medians of the runs that change nothing."""
    with contextlib.ExitStack() as labs:
        clusters = [labs.enter_context(bare_hosts(nodes, commit)) for commit in commits]
        runs = [[timed(cluster) for cluster in clusters] for _round in range(1 + rounds)]
    for commit, (first, *later) in zip(commits, zip(*runs)):
        took, computed = map(statistics.median, zip(*later))
        yield f"| {nodes} | {commit or 'this one'} | {first[0]:.0f} | {took:.0f} | {computed:.0f} |"


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("nodes", type=int, nargs="+")
    parser.add_argument("--against", metavar="COMMIT", help="a version to compare with")
    parser.add_argument("--rounds", type=int, default=3, help="runs that change nothing")
    given = parser.parse_args()
    # As under `make`: the tools of .venv, and compiled code.
    os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    run(sys.executable, str(ROOT / "tests/run.py"), "binaries")
    print(f"{platform.machine()}, {os.cpu_count()} cores\n")
    print("| hosts | version | first run, s | no changes, s | controller's processor for that, s |")
    print("|---|---|---|---|---|")
    for nodes in given.nodes:
        for row in rows(nodes, [given.against, ""] if given.against else [""], given.rounds):
            print(row, flush=True)


if __name__ == "__main__":
    main()
