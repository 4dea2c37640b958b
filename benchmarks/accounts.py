# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how the cost of a manifest grows with its users, as Markdown tables.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.accounts [N ...]

For each N (default: 100, 1000, 10000), every user has a secret key and a grant of its own.
It times the validation of the grants, and the pruning of all users but one with their policies.
Then it compares a run without changes with that of another commit. Each figure is of a new server
with one drive under TMPDIR. Needs the binaries from tests/binaries.py.
"""

from __future__ import annotations

import argparse
import contextlib
import datetime
import io
import json
import os
import platform
import statistics
import subprocess
import tempfile
import time
import zipfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._manifest import grants
from ansible_collections.oracle1.minio.plugins.module_utils._manifest.manifest import problems_of
from ansible_collections.oracle1.minio.plugins.module_utils._resources.iam import guarded
from benchmarks.reconcile import inside
from tests.support import ROOT
from tests.support.s3 import must
from tests.support.server import Server, running

RELEASE_1_5_0 = "f5213566"


def users(number: int, level: str = "read-write") -> list[dict[str, Any]]:
    return [
        {"name": name, "secret_key": f"secret-of-{name}", "buckets": {name: level}}
        for name in (f"bench-{item:05}" for item in range(number))
    ]


@contextlib.contextmanager
def populated(number: int) -> Iterator[Server]:
    """Start a server with these users. An import is much faster than a request for each."""
    files: dict[str, dict[str, Any]] = {"policies": {}, "users": {}, "user_mappings": {}}
    for user in users(number):
        name, policy = user["name"], f"buckets-user-{user['name']}"
        document = {"Version": "2012-10-17", **grants.document(grants.parse(user["buckets"]))}
        files["policies"][policy] = guarded({"policy": document, "guard": True})
        files["users"][name] = {"secretKey": user["secret_key"], "status": "enabled"}
        files["user_mappings"][name] = {"version": 1, "policy": policy}
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as packed:
        for name, content in files.items():
            packed.writestr(f"iam-assets/{name}.json", json.dumps(content))
    with (
        tempfile.TemporaryDirectory(prefix="oracle1-bench-") as directory,
        running(Path(directory), drives=1) as there,
    ):
        path = "/minio/admin/v3/import-iam"
        must(there.nodes.request(1, "PUT", path, body=archive.getvalue(), timeout=1800))
        yield there


def validation(number: int, level: str) -> float:
    """Return the CPU seconds for validating a manifest with a versioned bucket for each user."""
    listed = users(number, level)
    buckets = [{"name": user["name"], "versioning": "enabled"} for user in listed]
    start = time.process_time()
    assert not problems_of({"manifest": {"buckets": buckets, "users": listed}})
    return time.process_time() - start


def growth(number: int) -> str:
    cells = [f"{validation(number, level):.2f}" for level in ("read-write", "append-only")]
    with populated(number) as there:
        for check in (True, False):
            options = {"prune": ["users", "policies"], "_ansible_check_mode": check}
            found = inside(there, {"users": users(1)}, ROOT, **options)
            assert found["counts"]["removed"] == 2 * (number - 1), found
            cells += [f"{found['inside']:.2f}", str(found["requests"])]
    return f"| {number} | {' | '.join(cells)} |"


def unchanged(number: int, commit: str) -> Iterator[str]:
    """Yield a row for each of the two checkouts, with the median of three alternating runs."""
    with tempfile.TemporaryDirectory(prefix="oracle1-bench-") as other, populated(number) as there:
        archive = subprocess.check_output(
            ["git", "archive", commit, "collections", "meta", "plugins"], cwd=ROOT
        )
        subprocess.run(["tar", "-x", "-C", other], input=archive, check=True)
        checkouts = {commit: Path(other), "this checkout": ROOT}
        # The first round compiles the Python files, and is left out.
        rounds = [
            {
                name: inside(there, {"users": users(number)}, path)
                for name, path in checkouts.items()
            }
            for _round in range(4)
        ][1:]
    for name in checkouts:
        assert all(one[name]["counts"]["unchanged"] == 2 * number for one in rounds), rounds
        seconds = statistics.median(one[name]["inside"] for one in rounds)
        yield f"| {number} | {name} | {seconds:.2f} | {rounds[0][name]['requests']} |"


def main() -> None:
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("numbers", type=int, nargs="*", default=[100, 1000, 10000])
    parser.add_argument("--unchanged", type=int, default=1000, metavar="N", help="users to compare")
    parser.add_argument("--against", default=RELEASE_1_5_0, metavar="COMMIT")
    arguments = parser.parse_args()
    print(f"{datetime.date.today()}, {platform.machine()}, {os.cpu_count()} cores\n")
    print("| users | no changes with | s | requests |\n|---|---|---|---|")
    print(*unchanged(arguments.unchanged, arguments.against), sep="\n", flush=True)
    print(
        "\n| users | validate read-write, CPU s | append-only, CPU s | prune in check mode, s "
        "| requests | prune, s | requests |\n|---|---|---|---|---|---|---|"
    )
    for number in arguments.numbers:
        print(growth(number), flush=True)


if __name__ == "__main__":
    main()
