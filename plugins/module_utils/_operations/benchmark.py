# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure the network between the nodes and S3, and name what limits the cluster."""

from __future__ import annotations

import os
import time
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._common.basics import size
from .._engine.action import Step
from .._resources.bucket.resource import BUCKET
from . import slow_parts
from .versions import WORKERS, Bucket, some

SPEC: dict[str, dict[str, Any]] = {
    "drives": {"type": "dict", "default": {}},
    "probes": {"type": "dict", "default": {}},
    "usable": {"type": "float", "required": True},
    "confirmed": {"type": "bool", "default": False},
}
NAME = "oracle1-benchmark"
LARGE, SMALL = 16 << 20, 4 << 10
# Each S3 test ends after this many seconds, or uploaded bytes.
SECONDS, MOST = 5, 2 << 30
# A part is the bottleneck if S3 reaches this share of what the part allows.
NEAR = 0.6


class Part(NamedTuple):
    """Bytes per second. `factor` turns them into the S3 rate that the part allows."""

    name: str
    write: float
    read: float
    factor: float


def _drives(drives: Mapping[str, Sequence[Mapping[str, Any]]], usable: float) -> Part:
    """Each object waits for the slowest drive of its set."""
    named = {f"{host}:{one['path']}": one for host, found in drives.items() for one in found}
    slowest = min(named, key=lambda name: named[name]["write"])
    read = min(one["read"] for one in named.values())
    return Part(f"slowest drive, {slowest}", named[slowest]["write"], read, len(named) * usable)


def _network(client: Client, usable: float) -> Part:
    patient = client.like(timeout=120)
    answer = patient.admin("POST", "speedtest/net", repeatable=False, attempt="test the network")
    nodes = answer.json()["nodeResults"]
    # On busy hosts, one connection can end before the last begins. Then only the sent rate counts.
    unsteady = [one for one in nodes if one["tx"] and "disconnection" in one.get("error", "")]
    failed = [
        f"{one['endpoint']}: {one['error']}"
        for one in nodes
        if one.get("error") and one not in unsteady
    ]
    if failed:
        raise Problem(some(failed, len(failed)), attempt="test the network")
    slowest, count = min(nodes, key=lambda one: min(one["tx"], one["rx"] or one["tx"])), len(nodes)
    # A node keeps one share of the shards, and sends the others.
    factor = count * usable * count / (count - 1)
    name = slowest["endpoint"].partition("//")[2] + (" (unsteady)" if unsteady else "")
    return Part(f"slowest network, {name}", slowest["tx"], slowest["rx"], factor)


def _requests(client: Client, method: str, body: bytes, room: int) -> float:
    """Return the requests per second."""

    def repeat(worker: int) -> int:
        done = 0
        # A replaced object takes room until the server empties its trash.
        while (
            not done
            or time.monotonic() - began < SECONDS
            and (done + 1) * len(body) * WORKERS <= room
        ):
            client.object(method, NAME, str(worker), body=body, attempt="test S3")
            done += 1
        return done

    began = time.monotonic()
    with ThreadPoolExecutor(WORKERS) as pool:
        return sum(pool.map(repeat, range(WORKERS))) / (time.monotonic() - began)


def _s3(client: Client, room: int) -> list[float]:
    # A killed run has left its bucket.
    if NAME not in BUCKET.names(client):
        client.s3("PUT", NAME, attempt="create the test bucket")
    try:
        return [
            _requests(client, method, body, room)
            for length in (LARGE, SMALL)
            for method, body in (("PUT", os.urandom(length)), ("GET", b""))
        ]
    finally:
        client.s3(
            "DELETE",
            NAME,
            headers={"x-minio-force-delete": "true"},
            attempt="remove the test bucket",
        )


def table(parts: Sequence[Part], rates: Sequence[float]) -> list[str]:
    """`rates`: PUTs and GETs per second, of large and of small objects."""
    s3 = Part(f"S3, {WORKERS} clients, {size(LARGE)}", rates[0] * LARGE, rates[1] * LARGE, 0)
    rows = [("", "write", "read", "allows uploads of")]
    for part in (*parts, s3):
        write, read, allows = (
            f"{size(n)}/s" if n else "" for n in (part.write, part.read, part.write * part.factor)
        )
        rows.append((part.name, write, read, allows))
    rows.append(
        (f"S3, {WORKERS} clients, {size(SMALL)}", f"{rates[2]:.0f}/s", f"{rates[3]:.0f}/s", "")
    )
    width = max(len(row[0]) for row in rows)
    limit = min(parts, key=lambda part: part.write * part.factor)
    verdict = f"Bottleneck of uploads: the {limit.name}"
    if s3.write < NEAR * limit.write * limit.factor:
        verdict = (
            f"Bottleneck of uploads: CPU, or the way from the controller. Next: the {limit.name}"
        )
    return [*(f"{a:<{width}} {b:>13} {c:>13} {d:>18}".rstrip() for a, b, c, d in rows), verdict]


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    names = BUCKET.names(client)
    if NAME in names and not all(
        history[0].key in map(str, range(WORKERS)) for history in Bucket(client, NAME).histories()
    ):
        raise NotPossible(f"the test bucket {NAME} has other objects; move them to another bucket")
    used = (name for name in names if name != NAME and not Bucket(client, name).is_empty())
    if not params["confirmed"] and (name := next(used, "")):
        raise NotPossible(
            f"the cluster is in use: {name} has objects. The benchmark loads it for a minute, and "
            "all requests wait for ten seconds. To accept that, add -e minio_benchmark_confirm=true"
        )
    servers = client.admin("GET", "info", attempt="read the free space").json()["servers"]
    free = min(drive.get("availspace", 0) for one in servers for drive in one.get("drives") or [{}])
    if free < 4 * WORKERS * LARGE:
        raise NotPossible(f"a drive is offline, or has only {size(free)} free; run verify.yml")

    def act() -> tuple[bool, Mapping[str, Any]]:
        parts = [_drives(params["drives"], params["usable"])]
        parts += [_network(client, params["usable"])] if len(servers) > 1 else []
        lines = table(parts, _s3(client, min(MOST, free // 4)))
        slow = slow_parts.find(slow_parts.server_info(client), params["probes"])
        return False, {"table": lines + [f"WARNING: {part}" for part in slow]}

    return Step(False, {"table": []}, act)
