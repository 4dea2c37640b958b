# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare requests per second with another MinIO binary, as a Markdown table.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.objects OTHER_BINARY

Two three-node clusters run on loopback: our default build, and the other binary with its defaults. Nine clients
load them in turns, so that noise affects both equally. Each figure is a median, and the ratio also has its
interquartile range. CPU is the time of all three servers per request.

conda-forge's package minio-server has a published build. tests/binaries.py builds ours, and MINIO_BINARY
overrides it. TMPDIR selects the file system. Needs Go.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from minio import Minio

from benchmarks.listing import cpu_seconds
from tests.support.endpoint import ROOT_USER
from tests.support.nodes import Nodes
from tests.support.s3 import Response, must

HERE = Path(__file__).resolve().parent

WORKERS, BULK = 9, 500
SIZES = {"4 KiB": 4 << 10, "64 KiB": 64 << 10, "4 MiB": 4 << 20}
# Benchmark case -> (HTTP method, whether each request uses a new object key).
REQUESTS = {"PUT, overwrite": ("PUT", False), "GET": ("GET", False), "PUT, new key": ("PUT", True)}
# Environment of both benchmarked clusters. None unsets a variable, so that MinIO's default applies: small objects are stored inside their metadata
# file. MinIO's background scanner is off, because it would run at different times in each cluster.
DEFAULTS = {"MINIO_STORAGE_CLASS_INLINE_BLOCK": None, "_MINIO_SCANNER": "off"}


def prepare(nodes: Nodes) -> None:
    """Create the bucket and allow anonymous PUTs. The benchmark of new keys needs them, because a presigned URL is valid for only one key."""
    grant = {"Effect": "Allow", "Principal": "*", "Action": "s3:PutObject"}
    policy = {"Version": "2012-10-17", "Statement": [{**grant, "Resource": "arn:aws:s3:::bench/*"}]}
    must(nodes.put(1, "/bench", b""))
    must(nodes.set(1, "/bench", "policy", json.dumps(policy).encode()))


def load(
    program: Path, nodes: Nodes, method: str, fresh: bool, size: int, seconds: float
) -> tuple[float, float]:
    """Run the load generator. Return the requests per second and the CPU milliseconds per request."""
    keys = dict(zip(("access_key", "secret_key"), ROOT_USER))
    addresses = [nodes.address(node) for node in nodes.all]
    urls = [
        Minio(
            endpoint=addresses[worker % len(addresses)], secure=False, region="us-east-1", **keys
        ).get_presigned_url(method, "bench", f"{size}/{worker}")
        for worker in range(WORKERS)
    ]
    options = {
        "targets": ",".join(f"http://{address}" for address in addresses),
        "prefix": f"bench/{size}/",
        "queries": "\n".join(f"?{url.partition('?')[2]}" for url in urls),
        "method": method,
        "fresh": fresh,
        "size": size,
        "workers": WORKERS,
        "seconds": seconds,
    }
    # Upload the test objects before each measurement. The previous measurement aborted its last requests, and on an unpatched MinIO server an aborted
    # overwrite can destroy the object.
    for worker in range(0 if fresh else WORKERS):
        must(nodes.put(1, f"/bench/{size}/{worker}", bytes(size)))
    os.sync()
    before = cpu_seconds(nodes)
    command = [str(program), *(f"-{name}={value}" for name, value in options.items())]
    seen = json.loads(subprocess.run(command, capture_output=True, check=True).stdout)
    if seen["errors"] or not seen["requests"]:
        sys.exit(f"{method} of {size} bytes failed on {nodes.executable}: {seen}")
    used = cpu_seconds(nodes) - before
    return seen["requests"] / seen["seconds"], 1000 * used / seen["requests"]


def repeat(nodes: Nodes, request: Callable[[], Response], count: int) -> tuple[float, float]:
    """Send a request from one client. Return the same figures as `load`."""
    os.sync()
    start, before = time.monotonic(), cpu_seconds(nodes)
    for _number in range(count):
        must(request())
    return count / (time.monotonic() - start), 1000 * (cpu_seconds(nodes) - before) / count


def with_keys(nodes: Nodes, count: int, versioned: bool = False) -> str:
    bucket = nodes.bucket(versioned)
    with ThreadPoolExecutor(WORKERS) as pool:
        list(pool.map(lambda key: must(nodes.put(1, f"{bucket}/{key}", b"x")), range(count)))
    return bucket


def bulk_delete(nodes: Nodes, versioned: bool) -> tuple[float, float]:
    bucket = with_keys(nodes, BULK, versioned)
    body = "".join(f"<Object><Key>{key}</Key></Object>" for key in range(BULK))
    delete = partial(nodes.request, 1, "POST", bucket, {"delete": ""})
    return repeat(nodes, partial(delete, body=f"<Delete>{body}</Delete>".encode()), 1)


def bulk_cases(nodes: Nodes) -> dict[str, Callable[[], tuple[float, float]]]:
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


def row(name: str, ours: list[tuple[float, float]], other: list[tuple[float, float]]) -> str:
    low, middle, high = statistics.quantiles([a[0] / b[0] for a, b in zip(ours, other)], n=4)
    rates, cpu = (
        [statistics.median(run[column] for run in side) for side in (ours, other)]
        for column in (0, 1)
    )
    ratio = f"{middle:.2f} ({low:.2f} to {high:.2f})"
    return f"| {name} | {rates[0]:.0f} | {rates[1]:.0f} | {ratio} | {cpu[0]:.2f} | {cpu[1]:.2f} |"


def main() -> None:
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("other", help="the binary to compare with")
    parser.add_argument(
        "--rounds",
        type=int,
        default=7,
        help="number of measurement pairs per table row, at least 2",
    )
    parser.add_argument("--seconds", type=float, default=2, help="duration of each measurement")
    parser.add_argument("--sizes", nargs="*", choices=SIZES, default=list(SIZES))
    arguments = parser.parse_args()
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        program = folder / "load"
        subprocess.run(["go", "build", "-o", program, HERE / "balancer/load.go"], check=True)
        clusters = [
            stack.enter_context(Nodes(folder / name, executable=executable, environment=DEFAULTS))
            for name, executable in (("ours", ""), ("other", arguments.other))
        ]
        for nodes in clusters:
            prepare(nodes)
        print("| request | ours, a second | other | ratio | our CPU, ms | other |")
        print("|---|---|---|---|---|---|", flush=True)

        def compare(name: str, sides: list[Callable[[], tuple[float, float]]]) -> None:
            runs: list[list[tuple[float, float]]] = [[], []]
            for number in range(arguments.rounds):
                for side in (0, 1) if number % 2 else (1, 0):
                    runs[side].append(sides[side]())
            print(row(name, *runs), flush=True)

        for size in arguments.sizes:
            for name, (method, fresh) in REQUESTS.items():
                given = (method, fresh, SIZES[size], arguments.seconds)
                compare(
                    f"{name}, {size}", [partial(load, program, nodes, *given) for nodes in clusters]
                )
        ours, other = map(bulk_cases, clusters)
        for name in ours:
            compare(name, [ours[name], other[name]])


if __name__ == "__main__":
    main()
