# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster's side of a restore: its room, the run's lease, and the job that copies the versions.

A job lives only as long as its request, so none outlives the run.
"""

from __future__ import annotations

import contextlib
import threading
import uuid
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timezone
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._operations.rewind_times import listed_time
from .._operations.versions import Bucket

# Seconds between two renewals of the lease, which lasts three minutes.
RENEWAL = 30
# The most keys and bytes in one request. Its keys are not divided.
BATCH_KEYS = 64
BATCH_BYTES = 256 << 20
# A version takes a directory and a rounded file on each drive.
OVERHEAD = 8 << 10
# The share of each drive that stays free for clients. MinIO rejects their writes below 1 %.
HEADROOM = 0.05


class Room(NamedTuple):
    """Bytes that fit. `quota` is None without one. `overhead`: what a version takes in addition."""

    pools: int
    quota: int | None
    overhead: int


def _call(client: Client, method: str, command: str, attempt: str, **query: str) -> Any:
    try:
        return client.admin(method, command, query, attempt=attempt).json()
    except Rejected as error:
        if error.status not in (400, 404, 405, 426, 501):
            raise
        raise NotPossible(
            "this cluster's MinIO has no job for restores. Update it to the collection's default "
            "build first (docs/update.md), or copy the objects with `mc mirror`"
        ) from None


def room(bucket: Bucket) -> Room:
    told = _call(bucket.client, "GET", "retrieve-room", "read the free space", bucket=bucket.name)
    pools: dict[int, list[int]] = {}
    for one in told["sets"]:
        fits = min((_spare(*drive) for drive in one["space"]), default=0)
        pools.setdefault(one["pool"], []).append(fits * one["data"])
    return Room(
        # Keys spread evenly over a pool's erasure sets, so the fullest one decides.
        sum(min(sets) * len(sets) for sets in pools.values()),
        max(told["quota"] - told["used"], 0) if told["quota"] else None,
        OVERHEAD * max((one["data"] for one in told["sets"]), default=1),
    )


def _spare(free: int, total: int) -> int:
    """On a nearly full drive, a restore may still take a tenth of the usable rest."""
    return int(max(free - total * HEADROOM, (free - total / 100) / 10, 0))


class Run:
    """While it lasts, the cluster records the deletes that leave no trace, and no job undoes them.

    `began` is the cluster's time at the start, in the format of listings. Check mode has no lease.
    """

    def __init__(self, client: Client) -> None:
        self._client, self._id, self._ended = client, str(uuid.uuid4()), threading.Event()
        self._renewer = threading.Thread(target=self._renew, daemon=True)
        # The jobs keep all connections of `client` busy.
        self._other, self.began = client.like(), "9999"

    def _lease(self, method: str) -> Any:
        return _call(self._other, method, "retrieve-run", "announce the restore", id=self._id)

    def __enter__(self) -> Run:
        if not self._client.is_read_only:
            began = datetime.fromtimestamp(self._lease("POST")["time"] / 1000, timezone.utc)
            self.began = listed_time(began)
            self._renewer.start()
        return self

    def _renew(self) -> None:
        while not self._ended.wait(RENEWAL):
            with contextlib.suppress(Problem):  # A job fails if the lease has ended.
                self._lease("PUT")

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        if self._renewer.ident:
            with contextlib.suppress(Problem):  # It ends by itself.
                self._lease("DELETE")

    def copy(
        self, bucket: str, replicas: list[Bucket], history: bool, keys: list[Mapping[str, Any]]
    ) -> Mapping[str, Any]:
        """Return `keys`, with a result for each, and `stopped` if the job has ended early."""
        sites = [
            {
                "endpoint": replica.client.connection.endpoint[0],
                "bucket": replica.name,
                "accessKey": replica.client.access_key,
                "secretKey": replica.client.secret_key,
            }
            for replica in replicas
        ]
        job = {"run": self._id, "bucket": bucket, "history": history, "replicas": sites}
        body, attempt = {**job, "keys": keys}, f"restore {bucket}"
        answer = self._client.admin("POST", "retrieve", body=body, attempt=attempt).json()
        return dict(answer)


def batches(keys: Iterable[Mapping[str, Any]]) -> Iterator[list[Mapping[str, Any]]]:
    batch: list[Mapping[str, Any]] = []
    size = 0
    for key in keys:
        batch.append(key)
        size += sum(version.get("size", 0) + OVERHEAD for version in key["versions"])
        if len(batch) == BATCH_KEYS or size >= BATCH_BYTES:
            yield batch
            batch, size = [], 0
    if batch:
        yield batch
