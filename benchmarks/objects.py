# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare requests per second with other S3 servers, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.objects BINARY..

A binary is `weed` (SeaweedFS), `garage`, or a MinIO. Each runs as three nodes on loopback, beside our default
build. Nine clients load the clusters in turns, so that noise affects all equally. Each figure is a median, and a
ratio also has its interquartile range. CPU is the time of all three servers per request.

conda-forge has the packages minio-server, seaweedfs and garage. tests/binaries.py builds ours, and MINIO_BINARY
overrides it. TMPDIR selects the file system. Needs Go.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import random
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from benchmarks import stores
from benchmarks.listing import cpu_seconds, pids
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must

HERE = Path(__file__).resolve().parent

WORKERS, BULK = 9, 500
SIZES = {"4 KiB": 4 << 10, "64 KiB": 64 << 10, "256 KiB": 256 << 10, "4 MiB": 4 << 20}
# Benchmark case -> (HTTP method, whether each request uses a new object key).
REQUESTS = {"PUT, overwrite": ("PUT", False), "GET": ("GET", False), "PUT, new key": ("PUT", True)}
# Requests per second, and CPU milliseconds per request.
Figures = tuple[float, float]


def load(
    program: Path,
    store: stores.Store,
    method: str,
    fresh: bool,
    size: int,
    seconds: float,
    bucket: str = "bench",
) -> Figures:
    """Run the load generator."""
    options = {
        "targets": ",".join(f"http://{address}" for address in store.addresses),
        "prefix": f"{bucket}/{size}/",
        "account": ":".join(store.account),
        "method": method,
        "fresh": fresh,
        "size": size,
        "workers": WORKERS,
        "seconds": seconds,
    }
    # Upload the test objects before each measurement. The previous measurement aborted its last requests, and on an unpatched MinIO server an aborted
    # overwrite can destroy the object.
    for worker in range(0 if fresh else WORKERS):
        store.put(worker, f"{size}/{worker}", size, bucket)
    os.sync()
    before = cpu_seconds(store.pids)
    command = [str(program), *(f"-{name}={value}" for name, value in options.items())]
    seen = json.loads(subprocess.run(command, capture_output=True, check=True).stdout)
    if seen["errors"] or not seen["requests"]:
        sys.exit(f"{method} of {size} bytes failed on {store.name}: {seen}")
    used = cpu_seconds(store.pids) - before
    # Some servers go on working after their responses, which must not slow the next cluster.
    for _wait in range(50):
        time.sleep(0.1)
        earlier, used = used, cpu_seconds(store.pids) - before
        if used - earlier < 0.01:
            break
    return seen["requests"] / seen["seconds"], 1000 * used / seen["requests"]


def repeat(nodes: Nodes, request: Callable[[], Response], count: int) -> Figures:
    """Send a request from one client. Return the same figures as `load`."""
    os.sync()
    start, before = time.monotonic(), cpu_seconds(pids(nodes))
    for _number in range(count):
        must(request())
    return count / (time.monotonic() - start), 1000 * (cpu_seconds(pids(nodes)) - before) / count


def with_keys(nodes: Nodes, count: int, versioned: bool = False) -> str:
    bucket = nodes.bucket(versioned)
    with ThreadPoolExecutor(WORKERS) as pool:
        list(pool.map(lambda key: must(nodes.put(1, f"{bucket}/{key}", b"x")), range(count)))
    return bucket


def bulk_delete(nodes: Nodes, versioned: bool) -> Figures:
    bucket = with_keys(nodes, BULK, versioned)
    body = "".join(f"<Object><Key>{key}</Key></Object>" for key in range(BULK))
    delete = partial(nodes.request, 1, "POST", bucket, {"delete": ""})
    return repeat(nodes, partial(delete, body=f"<Delete>{body}</Delete>".encode()), 1)


def bulk_cases(nodes: Nodes) -> dict[str, Callable[[], Figures]]:
    """Return the measurements of requests that cover many keys."""
    bucket, other = with_keys(nodes, BULK), nodes.bucket()
    for path in (f"{bucket}/blob", *(f"{other}/{key}" for key in range(BULK))):
        nodes.begin_upload(1, path)
    uploads = partial(nodes.get, 1, bucket, uploads="", prefix="blob")
    return {
        f"LIST, {BULK} keys": partial(repeat, nodes, partial(nodes.list, 1, bucket), 20),
        f"DeleteObjects, {BULK} keys": partial(bulk_delete, nodes, False),
        f"DeleteObjects, {BULK} keys, versioned": partial(bulk_delete, nodes, True),
        f"ListMultipartUploads, beside {BULK} others": partial(repeat, nodes, uploads, 100),
    }


def guarded_bucket(nodes: Nodes) -> str:
    """Return the name of a new bucket with a quota and a Deny, which let the benchmark's requests pass."""
    name = nodes.bucket()[1:]
    deny = {
        "Effect": "Deny",
        "Principal": "*",
        "Action": "s3:*",
        "Resource": f"arn:aws:s3:::{name}/*",
        "Condition": {"NotIpAddress": {"aws:SourceIp": "127.0.0.0/8"}},
    }
    policy = {"Version": "2012-10-17", "Statement": [deny]}
    must(nodes.set(1, f"/{name}", "policy", json.dumps(policy).encode()))
    nodes.mc(1, "quota", "set", f"s3/{name}", "--size", "1TiB")
    return name


def cell(runs: list[Figures], ours: list[Figures]) -> str:
    rate, cpu = map(statistics.median, zip(*runs))
    low, middle, high = statistics.quantiles(
        [a[0] / b[0] for a, b in zip(ours, runs)], n=4, method="inclusive"
    )
    return f"{rate:.0f}/s, {cpu:.2f} ms" + (
        f" | {middle:.2f} ({low:.2f} to {high:.2f})" if runs is not ours else ""
    )


def compare(name: str, sides: list[Callable[[], Figures] | None], rounds: int) -> None:
    """Print a row. The first side is ours."""
    runs: list[list[Figures]] = [[] for _side in sides]
    for _round in range(rounds):
        for side, results in random.sample(list(zip(sides, runs)), len(sides)):
            if side:
                results.append(side())
    print(
        f"| {name} | {' | '.join(cell(one, runs[0]) if one else '|' for one in runs)} |", flush=True
    )


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("others", nargs="+", help="the binaries to compare with")
    parser.add_argument(
        "--rounds",
        type=int,
        default=7,
        help="number of measurement pairs per table row, at least 2",
    )
    parser.add_argument(
        "--seconds",
        type=float,
        default=2,
        help="duration of each measurement; large objects get three times that",
    )
    parser.add_argument("--sizes", nargs="*", choices=SIZES, default=list(SIZES))
    parser.add_argument("--no-bulk", action="store_true", help="omit listings and bulk deletes")
    arguments = parser.parse_args()
    # The clusters hold many gigabytes, which must also go when `timeout` ends the run.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        program = folder / "load"
        subprocess.run(["go", "build", "-o", program, HERE / "balancer/load.go"], check=True)
        clusters = [
            stores.start(stack, folder / str(n), binary)
            for n, binary in enumerate(["", *arguments.others])
        ]
        print(*(f"- {store.name}: {store.guarantee}" for store in clusters), "", sep="\n")
        print("| request | ours |", *(f"{store.name} | ratio |" for store in clusters[1:]))
        print("|---" * 2 * len(clusters) + "|", flush=True)
        for size in arguments.sizes:
            for name, (method, fresh) in REQUESTS.items():
                given = (
                    method,
                    fresh,
                    SIZES[size],
                    arguments.seconds * (3 if "MiB" in size else 1),
                )
                compare(
                    f"{name}, {size}",
                    [partial(load, program, store, *given) for store in clusters],
                    arguments.rounds,
                )
        guarded = [store.nodes and guarded_bucket(store.nodes) for store in clusters]
        for name, (method, fresh) in REQUESTS.items() if "4 KiB" in arguments.sizes else ():
            given = (method, fresh, SIZES["4 KiB"], arguments.seconds)
            sides: list[Callable[[], Figures] | None] = [
                partial(load, program, store, *given, bucket) if bucket else None
                for store, bucket in zip(clusters, guarded)
            ]
            compare(f"{name}, 4 KiB, with quota and policy", sides, arguments.rounds)
        bulk = [
            bulk_cases(store.nodes) if store.nodes and not arguments.no_bulk else {}
            for store in clusters
        ]
        for name in bulk[0]:
            compare(name, [cases.get(name) for cases in bulk], arguments.rounds)


if __name__ == "__main__":
    main()
