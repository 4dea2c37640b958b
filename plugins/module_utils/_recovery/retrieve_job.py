# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cluster's side of a restore: its room, the run's lease, and the job that copies the versions.

A job lives only as long as its request, so none outlives the run.
"""

from __future__ import annotations

import contextlib
import signal
import threading
import time
import uuid
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import datetime, timezone
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._operations.rewind_times import listed_time
from .._operations.versions import Bucket, Labels, Version
from .erasures import take_back
from .retrieve_key import Copy
from .retrieve_plan import Planner

# Seconds between two renewals of the lease, which lasts three minutes.
RENEWAL = 30
# Seconds before the second try of a key, and by which the clocks of two nodes may differ.
PAUSE = 2
DRIFT = 5
STOPS = (signal.SIGINT, signal.SIGTERM)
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


class Results(NamedTuple):
    """Each key's request with its result. `stopped` says why the other keys would fail, too."""

    keys: list[tuple[Mapping[str, Any], Mapping[str, Any]]]
    stopped: str


class NoJob(NotPossible):
    """The server is another build."""


def _call(
    client: Client, method: str, command: str, attempt: str, body: Any = None, **query: str
) -> Any:
    try:
        looks = command == "retrieve-denied"
        return client.admin(method, command, query, body, looks=looks, attempt=attempt).json()
    except Rejected as error:
        if error.status not in (400, 404, 405, 426, 501):
            raise
        raise NoJob(
            "this cluster's MinIO has no job for restores. Update it to the collection's default "
            "build first (docs/update.md), or copy the objects with `mc mirror`"
        ) from None


def has_job(bucket: Bucket) -> bool:
    """Whether the server has the job, and lets this account run it."""
    try:
        room(bucket)
    except NoJob:
        return False
    except Rejected as error:
        if error.status != 403:
            raise
        return False
    return True


def denied(bucket: Bucket, versions: Iterable[tuple[Version, bool]]) -> list[str]:
    """Return the keys that the job may not write. Each version says whether it is the bucket's."""
    body = [
        {
            "key": version.key,
            "time": version.modified,
            "own": is_own,
            "encryption": version.encryption,
            "class": version.storage_class,
            "customerKey": labels.customer_key,
            "tags": labels.tags,
            "mode": labels.mode,
            "until": labels.retained_until and f"{labels.retained_until}Z",
            "held": labels.hold,
        }
        for version, is_own in versions
        for labels in [version.labels or Labels("", "", False, False)]
    ]
    attempt = f"check the policy of {bucket.name}"
    with contextlib.suppress(NoJob):
        return [*_call(bucket.client, "POST", "retrieve-denied", attempt, body, bucket=bucket.name)]
    return []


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

    Check mode has no lease.
    """

    def __init__(self, client: Client) -> None:
        self._client, self._id, self._ended = client, str(uuid.uuid4()), threading.Event()
        self._renewer = threading.Thread(target=self._renew, daemon=True)
        # The jobs keep all connections of `client` busy.
        self._other, self.keys_in_batch = client.like(), BATCH_KEYS
        # The cluster's clock and this machine's at the start.
        self._began, self._started = 0.0, 0.0
        self._handlers: dict[signal.Signals, Any] = {}

    def _lease(self, method: str) -> Any:
        return _call(self._other, method, "retrieve-run", "announce the restore", id=self._id)

    def __enter__(self) -> Run:
        if not self._client.is_read_only:
            self._began, self._started = self._lease("POST")["time"] / 1000, time.monotonic()
            self._renewer.start()
            self._handlers = {number: signal.signal(number, self._stop) for number in STOPS}
        return self

    def _renew(self) -> None:
        while not self._ended.wait(RENEWAL):
            with contextlib.suppress(Problem):  # A job fails if the lease has ended.
                self._lease("PUT")

    def _stop(self, number: int, _frame: object) -> None:
        """End the process, which closes the jobs' requests. An exception would await them."""
        # Not with like(): the interrupted code may hold the lock that such a copy shares.
        self._other = Client(replace(self._other.connection, timeout=1, retries=0))
        self.__exit__()
        signal.signal(number, signal.SIG_DFL)
        signal.raise_signal(number)

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        if self._renewer.ident:
            with contextlib.suppress(Problem):  # It ends by itself.
                self._lease("DELETE")
        for number, handler in self._handlers.items():
            signal.signal(number, handler)

    def is_new(self, version: Version) -> bool:
        """Whether it was written since the start. One that is dated in the future is not."""
        now = self._began + time.monotonic() - self._started + DRIFT
        return bool(self._began) and _listed(self._began) < version.modified <= _listed(now)

    def refusal(self, _copy: Copy) -> str:
        """Say why a version cannot be copied. The job can copy all."""
        return ""

    def restore(self, planner: Planner, keys: list[Mapping[str, Any]]) -> Results:
        """A key gets a second try, because a node may have stopped."""
        keys = [take_back(planner.sites, key) for key in keys]
        results: dict[str, tuple[Mapping[str, Any], Mapping[str, Any]]] = {}
        try:
            for is_last in (False, True):
                answer = self.copy(
                    planner.bucket.name, planner.replicas, planner.wish.history, keys
                )
                results |= {key["key"]: (key, result) for key, result in zip(keys, answer["keys"])}
                keys = [key for key in keys if results[key["key"]][1]["failed"]]
                if is_last or not keys or "stopped" in answer:
                    break
                for replica in planner.replicas:
                    replica.history(keys[0]["key"])  # Raises if that site is down.
                time.sleep(PAUSE)
        except Problem as problem:
            answer = {"stopped": str(problem)}
        return Results(list(results.values()), answer.get("stopped", ""))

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


def _listed(seconds: float) -> str:
    return listed_time(datetime.fromtimestamp(seconds, timezone.utc))


def batches(keys: Iterable[Mapping[str, Any]], most: int) -> Iterator[list[Mapping[str, Any]]]:
    batch: list[Mapping[str, Any]] = []
    size = 0
    for key in keys:
        batch.append(key)
        size += sum(version.get("size", 0) + OVERHEAD for version in key["versions"])
        if len(batch) == most or size >= BATCH_BYTES:
            yield batch
            batch, size = [], 0
    if batch:
        yield batch
