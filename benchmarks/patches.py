# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the cost of the server's patches and of the load balancer's blocking rules, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.patches

Runs a patched and an unpatched server with four drives each. The patched server gets two nginx instances with the
load balancer's configuration, one with and one without the blocking rules. Clients with presigned URLs load the
two sides of a pair in turns, so that noise affects both equally.

The table compares requests per second and CPU time per request with and without the patches or rules. Each
figure is the ratio of the two, as the median and interquartile range of all measurements.

Build the servers with tests/binaries.py: once without arguments and once with '{"minio_release_corrections":
[]}'. Needs Go and takes an hour. `--rounds 1 --seconds 1` is a smoke test. `--serve` measures nothing: it runs a
patched server behind the load balancer until you press Enter, for use with external tools.
"""

from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from tests.releases import installed
from tests.support.builds import built
from tests.support.collection.nginx import nginx, rendered
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.network import free_port
from tests.support.server import Server, running

HERE = Path(__file__).resolve().parent

WORKERS, BUCKET = 8, "bench"
SIZES = {"4 KiB": 4 << 10, "64 KiB": 64 << 10, "1 MiB": 1 << 20, "16 MiB": 16 << 20}


@contextlib.contextmanager
def balancer(folder: Path, server: Server, release: str) -> Iterator[Server]:
    """Run nginx in front of a MinIO server, with the rules that block exploits of the vulnerabilities in `release`."""
    folder.mkdir()
    port = free_port()
    text = rendered(folder, [f"127.0.0.1:{server.port}"], port, release)
    with nginx(folder, text, port) as started:
        yield started


def processor_seconds(server: Server) -> float:
    """Return the CPU seconds used by a server's process, or by nginx and its workers."""
    parent = str(server.process.pid if server.nodes else (server.directory / "pid").read_text())
    used = 0
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            of = (process / "stat").read_text().rpartition(")")[2].split()[1]
            if parent.strip() in (process.name, of):
                for thread in process.glob("task/*/schedstat"):
                    used += int(thread.read_text().split()[0])
    return used / 1e9


def load(
    program: Path, server: Server, method: str, size: int, seconds: float
) -> tuple[float, float]:
    """Run the load generator. Return the requests per second and the CPU seconds per request."""
    keys = [f"{size}/{number}" for number in range(WORKERS)]
    client = server.minio()
    urls = [client.get_presigned_url(method, BUCKET, key) for key in keys]
    options = {
        "targets": server.url,
        "prefix": f"{BUCKET}/{size}/",
        "queries": "\n".join(f"?{url.partition('?')[2]}" for url in urls),
        "method": method,
        "size": size,
        "workers": WORKERS,
        "seconds": seconds,
    }
    before = processor_seconds(server)
    done = subprocess.run(
        [program, *(f"-{name}={value}" for name, value in options.items())],
        capture_output=True,
        text=True,
        check=True,
    )
    seen: dict[str, Any] = json.loads(done.stdout)
    if seen["errors"] or not seen["requests"]:
        sys.exit(f"{method} of {size} bytes failed at {server.url}: {seen}")
    used = processor_seconds(server) - before
    return seen["requests"] / seen["seconds"], used / seen["requests"]


def compared(values: list[float]) -> str:
    low, _middle, high = statistics.quantiles(values, n=4) if len(values) > 1 else values * 3
    return f"{statistics.median(values):.3f} ({low:.2f} to {high:.2f})"


def main() -> int:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument(
        "--rounds", type=int, default=20, help="number of measurement pairs per table row"
    )
    parser.add_argument("--seconds", type=float, default=5, help="duration of each measurement")
    parser.add_argument("--serve", action="store_true")
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        servers = {
            name: stack.enter_context(running(folder / name, executable=built(*patches)))
            for name, patches in {"patched": ["all"], "upstream": []}.items()
            if name == "patched" or not arguments.serve
        }
        server = servers["patched"]
        without = stack.enter_context(balancer(folder / "without", server, installed()))
        if arguments.serve:
            print(
                f"server         {server.url}\nload balancer  {without.url}\n"
                f"access key     {ACCESS_KEY}\nsecret key     {SECRET_KEY}\nPress Enter to stop both.",
                flush=True,
            )
            sys.stdin.readline()
            return 0
        rules = stack.enter_context(balancer(folder / "rules", server, ""))
        program = folder / "load"
        subprocess.run(["go", "build", "-o", program, HERE / "balancer/load.go"], check=True)
        pairs = {
            "patches": (server, servers["upstream"]),
            "rules of nginx": (rules, without),
        }
        for there in servers.values():
            there.boto3().create_bucket(Bucket=BUCKET)
            for size, number in itertools.product(SIZES.values(), range(WORKERS)):
                there.boto3().put_object(Bucket=BUCKET, Key=f"{size}/{number}", Body=bytes(size))
        print(
            "| with : without | | requests a second | processor time of a request |\n"
            "|---|---|---|---|",
            flush=True,
        )
        for what, pair in pairs.items():
            for size, length in SIZES.items():
                for method in ("PUT", "GET"):
                    ratios = []
                    for number in range(arguments.rounds):
                        order = pair if number % 2 else pair[::-1]
                        found = {
                            id(side): load(program, side, method, length, arguments.seconds)
                            for side in order
                        }
                        with_it, without_it = (found[id(side)] for side in pair)
                        ratios.append(
                            [with_it[0] / without_it[0], with_it[1] / max(without_it[1], 1e-9)]
                        )
                    cells = " | ".join(compared(list(column)) for column in zip(*ratios))
                    print(f"| {what} | {method} {size} | {cells} |", flush=True)
    return 0


if __name__ == "__main__":
    sys.exit(main())
