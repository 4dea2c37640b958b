# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the cost of a Prometheus scrape by number of buckets, as Markdown tables.

    PYTHONPATH=collections .venv/bin/python -m benchmarks.monitoring [N ...]

For each N (default: 5, 100, 1000), starts one server with four drives and N buckets, each written and read once.
Then scrapes every endpoint that the role minio_prometheus uses. A three-node cluster has each node endpoint three
times.

    first   milliseconds for the first scrape; the server caches most results for 10 to 60 s
    median  milliseconds for the next ten scrapes
    series  series that the endpoint returns, and series that Prometheus keeps

The second table shows the effect on clients. One worker puts and gets 1 KiB objects for 90 s, while the endpoints
are scraped at the role's intervals: every 15 s, and every 60 s for the two bucket endpoints. It has the latency
of requests during and outside a scrape, and the share of time spent in scrapes.
"""

from __future__ import annotations

import concurrent.futures
import re
import statistics
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

from ansible_collections.oracle1.minio.plugins.module_utils._api import prometheus_token as token_of
from ansible_collections.oracle1.minio.plugins.plugin_utils._monitoring import prometheus
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.server import Server, running

ENDPOINTS = {
    "minio-cluster": ("/minio/v2/metrics/cluster", prometheus.NODE_SCOPE),
    "minio-bucket": ("/minio/v2/metrics/bucket", prometheus.DISTRIBUTIONS),
    "minio-usage": ("/minio/metrics/v3/cluster/usage/buckets", prometheus.DISTRIBUTIONS),
    "minio-node": ("/minio/v2/metrics/node", ""),
    "minio-resource": ("/minio/v2/metrics/resource", ""),
}
SELDOM = ("minio-bucket", "minio-usage")


def scrape(url: str, token: str) -> tuple[float, list[str]]:
    """Return the scrape's duration in milliseconds, and the names of the series."""
    request = urllib.request.Request(url, headers={"Authorization": f"Bearer {token}"})
    start = time.perf_counter()
    with urllib.request.urlopen(request, timeout=120) as answer:
        text = answer.read().decode()
    took = 1000 * (time.perf_counter() - start)
    return took, [
        re.split(r"[{ ]", line, maxsplit=1)[0]
        for line in text.splitlines()
        if line and not line.startswith("#")
    ]


def fill(there: Server, number: int, token: str) -> None:
    """Create `number` buckets, write and read one object in each, and wait until MinIO's usage metrics list all buckets."""
    client = there.boto3()

    def use(item: int) -> None:
        client.create_bucket(Bucket=f"bench-{item:05}")
        client.put_object(Bucket=f"bench-{item:05}", Key="one", Body=b"1")
        client.get_object(Bucket=f"bench-{item:05}", Key="one")["Body"].read()

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(use, range(number)))
    deadline = time.monotonic() + 600
    while (
        scrape(there.url + ENDPOINTS["minio-usage"][0], token)[1].count(
            "minio_cluster_usage_buckets_total_bytes"
        )
        < number
    ):
        if time.monotonic() > deadline:
            raise SystemExit("the scanner did not count all buckets in ten minutes")
        time.sleep(2)


def meet(there: Server, token: str, seconds: float = 90) -> str:
    """Run S3 requests while the metrics are scraped. Return the request latencies during and outside scrapes, as table cells."""
    client, requests, scrapes = there.boto3(), [], []
    over = threading.Event()

    def scraper() -> None:
        turn = 0
        while not over.is_set():
            start = time.perf_counter()
            for job, (path, _dropped) in ENDPOINTS.items():
                if turn % 4 == 0 or job not in SELDOM:
                    scrape(there.url + path, token)
            scrapes.append((start, time.perf_counter()))
            turn += 1
            over.wait(15)

    client.create_bucket(Bucket="meet")
    thread = threading.Thread(target=scraper)
    thread.start()
    begin = time.perf_counter()
    while time.perf_counter() < begin + seconds:
        for call in (
            lambda: client.put_object(Bucket="meet", Key="one", Body=bytes(1024)),
            lambda: client.get_object(Bucket="meet", Key="one")["Body"].read(),
        ):
            start = time.perf_counter()
            call()
            requests.append((start, time.perf_counter()))
    over.set()
    thread.join()

    met, free = [], []
    for start, end in requests:
        (met if any(start < until and end > since for since, until in scrapes) else free).append(
            1000 * (end - start)
        )
    share = sum(until - since for since, until in scrapes) / seconds
    return (
        " | ".join(
            f"{len(found)} | {statistics.median(found):.1f} | {statistics.quantiles(found, n=10)[8]:.1f}"
            for found in (met, free)
        )
        + f" | {share:.1%}"
    )


def table(number: int) -> tuple[list[str], str]:
    """Measure Prometheus scrapes of a server with `number` buckets. Return one table row per metrics endpoint, and one row of S3 latencies."""
    with tempfile.TemporaryDirectory(prefix="oracle1-bench-") as directory:
        with running(Path(directory)) as there:
            token = token_of.make(ACCESS_KEY, SECRET_KEY, int(time.time()) + 86400)
            there.mc("admin", "config", "set", "s3", "scanner", "speed=fastest", "cycle=5s")
            fill(there, number, token)
            there.mc("admin", "config", "reset", "s3", "scanner")
            rows = []
            for job, (path, dropped) in ENDPOINTS.items():
                first, names = scrape(there.url + path, token)
                median = statistics.median(scrape(there.url + path, token)[0] for _ in range(10))
                kept = [name for name in names if not (dropped and re.fullmatch(dropped, name))]
                rows.append(
                    f"| {number} | {job} | {first:.0f} | {median:.0f} | {len(names)} | {len(kept)} |"
                )
            return rows, f"| {number} | {meet(there, token)} |"


def main() -> None:
    numbers = [int(word) for word in sys.argv[1:]] or [5, 100, 1000]
    print(
        "| buckets | job | first, ms | median, ms | series given | series kept |\n|---|---|---|---|---|---|"
    )
    clients = []
    for number in numbers:
        rows, client = table(number)
        clients.append(client)
        print("\n".join(rows), flush=True)
    print(
        "\n| buckets | meeting a scrape | median, ms | p90, ms | others | median, ms | p90, ms | time in scrapes |\n"
        + "|---" * 8
        + "|"
    )
    print("\n".join(clients), flush=True)


if __name__ == "__main__":
    main()
