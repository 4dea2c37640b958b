# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A load generator that sends small mixed S3 requests and checks every response against the acknowledged writes.

    with Load("https://198.51.100.21:9000", access_key, secret_key, ca="ca.crt") as load:
        ...                                  # inject the fault or run the playbook
    report = load.report()                   # audits every object
    assert report.problems() == []

Each worker owns its keys, so it knows their expected content. A failed write may still have taken effect, so its
key is never written again, and both the old and the new content are accepted. A deleted key is never written
again either, so any object found there has been resurrected.
"""

from __future__ import annotations

import contextlib
import hashlib
import math
import os
import random
import threading
import time
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from typing import Any, Callable

from botocore.exceptions import BotoCoreError, ClientError
from urllib3.exceptions import HTTPError

from tests.support.endpoint import Endpoint

KIB = 1024
# Relative frequency of each operation.
MIX = {"PUT": 30, "GET": 35, "HEAD": 14, "DELETE": 15, "LIST": 5, "MULTIPART": 1}
READING = {"GET": 70, "HEAD": 25, "LIST": 5}
PART = 5 * 1024 * KIB  # S3's minimum size for every part but the last
LIVE = 150  # a worker with this many objects deletes instead of writing
KEPT = 10  # objects that a worker writes before the measurement, and never overwrites or deletes
# The sizes of the test objects that are never overwritten. MinIO stores the small ones inside their metadata file, and the large
# one separately.
KEPT_SIZES = [KIB, 40 * KIB, 600 * KIB]
# The exceptions that count as a failed request. botocore raises urllib3's HTTPError if a TLS stream breaks midway.
ERRORS = (BotoCoreError, ClientError, HTTPError)
ATTEMPTS = 3  # with retries enabled; the SDK's default
ABSENT = ""  # the digest that means "no object"
# The label for a failure in which one listing omits an object that the next listing includes. This is a known MinIO bug
# (docs/resilience.md).
OMITTED = "missing once"


@dataclass
class Failure:
    """A request that failed or got a wrong response, `at` seconds after the start."""

    at: float
    operation: str
    kind: str
    key: str
    seconds: float


@dataclass
class Report:
    """The results of a load test. Times are in seconds.

    `wrong` counts the responses that contradict an acknowledged write or delete. `lost` lists the
    acknowledged objects that were lost, and `returned` the deleted objects that reappeared.
    """

    seconds: float = 0.0
    requests: int = 0
    failed: dict[str, int] = field(default_factory=dict)
    gap: float = 0.0
    gap_at: float = 0.0
    slowest: float = 0.0
    wrong: dict[str, int] = field(default_factory=dict)
    objects: int = 0
    deleted: int = 0
    unreadable_at_first: int = 0
    readable_after: float = 0.0
    lost: list[str] = field(default_factory=list)
    returned: list[str] = field(default_factory=list)
    failures: list[Failure] = field(default_factory=list)

    @property
    def failures_counted(self) -> int:
        return sum(self.failed.values())

    def problems(self, failed: int | None = 0, gap: float | None = None) -> list[str]:
        """Return a message for each limit, such as the number of failed requests, that this load test exceeded. A limit of None is not checked.

        Lost objects and wrong responses always count, except for an object that only one listing omits.
        """
        found = []
        if self.lost:
            found.append(f"{len(self.lost)} acknowledged objects lost: {self.lost[:5]}")
        if self.returned:
            found.append(f"{len(self.returned)} deleted objects came back: {self.returned[:5]}")
        wrong = {kind: number for kind, number in self.wrong.items() if kind != f"LIST: {OMITTED}"}
        if wrong:
            first = [failure for failure in self.failures if failure.kind.startswith("wrong")][:5]
            found.append(f"wrong answers: {wrong}, such as {first}")
        if failed is not None and self.failures_counted > failed:
            # Show when the requests failed and how long they waited, which is the best hint at the cause.
            first = [failure for failure in self.failures if not failure.kind.startswith("wrong")][
                :5
            ]
            when = ", ".join(
                f"at {failure.at:.2f} s after {failure.seconds:.2f} s" for failure in first
            )
            found.append(
                f"{self.failures_counted} of {self.requests} requests failed, {failed} allowed: {self.failed} ({when})"
            )
        if gap is not None and self.gap > gap:
            found.append(f"no success for {self.gap:.2f} s, {gap} allowed")
        if not self.requests:
            found.append("no request was made")
        return found

    def as_dict(self) -> dict[str, Any]:
        return asdict(self)

    def __str__(self) -> str:
        return (
            f"{self.requests} requests in {self.seconds:.0f} s, failed {self.failures_counted} {self.failed or ''}, longest gap "
            f"{self.gap:.2f} s, wrong {self.wrong or 0}, lost {len(self.lost)} of {self.objects}, returned {len(self.returned)} "
            f"of {self.deleted}"
        )


@dataclass
class Worker:
    """One simulated client. For each of its keys, `may` has the checksums that a read could correctly return, and `past` has the outdated ones."""

    number: int
    random: random.Random
    may: dict[str, set[str]] = field(default_factory=dict)
    past: dict[str, set[str]] = field(default_factory=dict)
    doubtful: set[str] = field(default_factory=set)
    kept: set[str] = field(default_factory=set)
    count: int = 0

    def live(self) -> list[str]:
        return [key for key, may in self.may.items() if may != {ABSENT}]

    def open(self) -> list[str]:
        """Return the keys that this worker is still allowed to overwrite or delete."""
        return [key for key in self.live() if key not in self.doubtful and key not in self.kept]

    def new_key(self) -> str:
        self.count += 1
        # Use a space, "+" and "é" in the key to test URL encoding. Start a new prefix after every 50 keys.
        return f"w{self.number}/{self.count // 50}/object {self.count}+é"

    def acknowledge(self, key: str, digest: str) -> None:
        self.past.setdefault(key, set()).update(self.may.get(key, set()))
        self.may[key] = {digest}

    def doubt(self, key: str, digest: str) -> None:
        self.may[key] = self.may.get(key, {ABSENT}) | {digest}
        self.doubtful.add(key)

    def check_read(self, key: str, digest: str) -> str:
        """Return what is wrong with a read that gave this checksum (ABSENT for a 404), or an empty string if the read is correct."""
        may = self.may[key]
        if digest in may:
            return ""
        if digest == ABSENT:
            return "missing"
        if may == {ABSENT}:
            return "returned"
        return "stale" if digest in self.past.get(key, set()) else "corrupt"


class Missing(Exception):
    """Raised when a read gets a 404. That is no error if the key was deleted, so the caller must check."""


class Load:
    """A load generator: simulated S3 clients that send requests for the duration of the `with` block.

    `rate` is the total requests per second, or None for no limit. A rate above the default takes CPU from
    playbooks on the same machine. `mix` has the relative frequency of each operation. With `retries`, the client
    retries failed requests in the SDK's standard mode.
    """

    def __init__(
        self,
        endpoint: str,
        access_key: str,
        secret_key: str,
        ca: str | None = None,
        *,
        workers: int = 4,
        rate: float | None = 15,
        retries: bool = False,
        read_timeout: float = 60,
        seed: int = 0,
        mix: Mapping[str, int] = MIX,
    ) -> None:
        self.bucket = f"load-{os.getpid()}-{time.time_ns() % 10**9}"
        self.rate, self.retries, self.ca, self.endpoint, self.read_timeout = (
            rate,
            retries,
            ca,
            endpoint,
            read_timeout,
        )
        self.connections, self.mix = workers, mix
        self.workers = [
            Worker(number, random.Random(seed * 1000 + number)) for number in range(workers)
        ]
        self.client = self._client(access_key, secret_key, retries)
        self.patient = self._client(access_key, secret_key, True)
        self.stopping = threading.Event()
        self.threads: list[threading.Thread] = []
        self.started = self.ended = 0.0
        self.busy = os.getloadavg()[0]
        self.requests: Counter[str] = Counter()
        self.failures: list[Failure] = []
        self.successes: list[float] = []
        self.slowest = 0.0
        self.errors: list[BaseException] = []

    def _client(self, access_key: str, secret_key: str, retries: bool) -> Any:
        return Endpoint(self.endpoint, access_key, secret_key, self.ca).boto3(
            retries={"mode": "standard", "total_max_attempts": ATTEMPTS if retries else 1},
            signature_version="s3v4",
            s3={"addressing_style": "path"},
            connect_timeout=self.read_timeout,
            read_timeout=self.read_timeout,
            # Skip botocore's checksum validation: the load generator checks the content itself, and botocore cannot
            # parse an error response that carries the object's checksum.
            response_checksum_validation="when_required",
            max_pool_connections=self.connections,
        )

    def use(self, access_key: str, secret_key: str) -> None:
        """Switch to other credentials, like an application after a key rotation."""
        self.patient = self._client(access_key, secret_key, True)
        self.client = self._client(access_key, secret_key, self.retries)

    # -- running --------------------------------------------------------------------------------

    def __enter__(self) -> Load:
        self.patient.create_bucket(Bucket=self.bucket)
        for worker in self.workers:
            for _number in range(KEPT):
                key, body = worker.new_key(), os.urandom(worker.random.choice(KEPT_SIZES))
                self.patient.put_object(Bucket=self.bucket, Key=key, Body=body)
                worker.acknowledge(key, digest_of(body))
                worker.kept.add(key)
        self.started = time.monotonic()
        self.threads = [
            threading.Thread(target=self._work, args=(worker,), daemon=True)
            for worker in self.workers
        ]
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_exception: object) -> None:
        self.ended = time.monotonic()
        self.stopping.set()
        for thread in self.threads:
            thread.join()
        # Raise the clients' exceptions only now that their threads have ended, so that errors of the last requests are included.
        if self.errors:
            raise RuntimeError(
                f"the load generator itself failed: {self.errors[0]!r}"
            ) from self.errors[0]

    def _work(self, worker: Worker) -> None:
        pause = len(self.workers) / self.rate if self.rate else 0.0
        due = time.monotonic() + pause * worker.number / len(self.workers)
        try:
            while not self.stopping.wait(max(0.0, due - time.monotonic())):
                # After a stalled request, do not send a burst to catch up: real clients would not either.
                due = max(due + pause, time.monotonic() - pause)
                self._step(worker)
        except BaseException as error:  # noqa: B036 - __exit__ re-raises it; a thread would only print it
            self.errors.append(error)

    def _step(self, worker: Worker) -> None:
        choice = worker.random.choices(list(self.mix), list(self.mix.values()))[0]
        free = worker.open()
        if choice == "PUT" and len(free) >= LIVE or choice == "DELETE" and not free:
            choice = {"PUT": "DELETE", "DELETE": "PUT"}[choice]
        getattr(self, f"_{choice.lower()}")(worker, free)

    @contextlib.contextmanager
    def _request(self, operation: str, key: str) -> Iterator[None]:
        """Count a request. On an error, record its kind and re-raise it."""
        begin = time.monotonic()
        self.requests[operation] += 1
        try:
            yield
        except ERRORS as error:
            if not (
                isinstance(error, ClientError)
                and code_of(error) in ("404", "NoSuchKey")
                and operation in ("GET", "HEAD")
            ):
                self._note(operation, kind_of(error), key, begin)
                raise
            self._succeed(begin)
            raise Missing from error
        self._succeed(begin)

    def _succeed(self, begin: float) -> None:
        now = time.monotonic()
        self.successes.append(now)
        self.slowest = max(self.slowest, now - begin)

    def _note(self, operation: str, kind: str, key: str, begin: float) -> None:
        now = time.monotonic()
        self.failures.append(
            Failure(round(begin - self.started, 2), operation, kind, key, round(now - begin, 2))
        )

    # -- single operations ----------------------------------------------------------------------

    def _put(self, worker: Worker, free: list[str]) -> None:
        # One in four writes overwrites an existing object.
        key = (
            worker.random.choice(free)
            if free and worker.random.random() < 0.25
            else worker.new_key()
        )
        body = os.urandom(int(math.exp(worker.random.uniform(math.log(KIB), math.log(1024 * KIB)))))
        with self._write(worker, "PUT", key, digest_of(body)):
            self.client.put_object(Bucket=self.bucket, Key=key, Body=body)

    def _delete(self, worker: Worker, free: list[str]) -> None:
        key = worker.random.choice(free)
        with self._write(worker, "DELETE", key, ABSENT):
            self.client.delete_object(Bucket=self.bucket, Key=key)

    @contextlib.contextmanager
    def _write(self, worker: Worker, operation: str, key: str, digest: str) -> Iterator[None]:
        try:
            with self._request(operation, key):
                yield
        except ERRORS:
            worker.doubt(key, digest)
        else:
            worker.acknowledge(key, digest)

    def _multipart(self, worker: Worker, _free: list[str]) -> None:
        key, parts, at = (
            worker.new_key(),
            [os.urandom(PART), os.urandom(KIB)],
            {"Bucket": self.bucket},
        )
        try:
            with self._request("MULTIPART create", key):
                at.update(
                    Key=key,
                    UploadId=self.client.create_multipart_upload(Bucket=self.bucket, Key=key)[
                        "UploadId"
                    ],
                )
            done = []
            for number, part in enumerate(parts, start=1):
                with self._request("MULTIPART part", key):
                    etag = self.client.upload_part(**at, PartNumber=number, Body=part)["ETag"]
                done.append({"PartNumber": number, "ETag": etag})
        except ERRORS:
            return
        with self._write(worker, "MULTIPART complete", key, digest_of(b"".join(parts))):
            self.client.complete_multipart_upload(**at, MultipartUpload={"Parts": done})

    def _get(self, worker: Worker, _free: list[str]) -> None:
        self._read(
            worker,
            "GET",
            worker.random.choice(list(worker.may)),
            lambda key: digest_of(self._download(key)),
        )

    def _download(self, key: str) -> bytes:
        """Download an object. With retries enabled, restart a broken download, as the SDKs' file transfer functions do."""
        for attempt in range(1, ATTEMPTS + 1):
            body = self.client.get_object(Bucket=self.bucket, Key=key)["Body"]
            try:
                return body.read()
            except (BotoCoreError, HTTPError):
                if attempt == ATTEMPTS or not self.retries:
                    raise
        raise AssertionError

    def _head(self, worker: Worker, _free: list[str]) -> None:
        def exists(key: str) -> str:
            self.client.head_object(Bucket=self.bucket, Key=key)
            may = worker.may[key]
            return (
                "something"
                if may == {ABSENT}
                else next(digest for digest in may if digest != ABSENT)
            )

        self._read(worker, "HEAD", worker.random.choice(list(worker.may)), exists)

    def _read(self, worker: Worker, operation: str, key: str, read: Callable[[str], str]) -> None:
        begin = time.monotonic()
        try:
            with self._request(operation, key):
                digest = read(key)
        except Missing:
            digest = ABSENT
        except ERRORS:
            return
        wrong = worker.check_read(key, digest)
        if wrong:
            self._note(operation, f"wrong: {wrong}", key, begin)

    def _list(self, worker: Worker, _free: list[str]) -> None:
        prefix = worker.random.choice(list(worker.may)).rpartition("/")[0] + "/"

        def listed() -> set[str]:
            with self._request("LIST", prefix):
                return {
                    item["Key"]
                    for item in self.client.list_objects_v2(Bucket=self.bucket, Prefix=prefix).get(
                        "Contents", []
                    )
                }

        there = {key: may for key, may in worker.may.items() if key.startswith(prefix)}
        begin = time.monotonic()
        try:
            seen = listed()
            missing = {key for key, may in there.items() if ABSENT not in may} - seen
            if missing:
                time.sleep(1)
            still = missing - listed() if missing else set()
        except ERRORS:
            return
        for key in [key for key, may in there.items() if may == {ABSENT} and key in seen]:
            self._note("LIST", "wrong: returned", key, begin)
        for key in missing:
            self._note(
                "LIST", "wrong: missing" if key in still else f"wrong: {OMITTED}", key, begin
            )

    # -- checking -------------------------------------------------------------------------------

    def report(self, patience: float = 60) -> Report:
        """Read back every object and deleted key, and return the load test's report. A failed read is retried for `patience` seconds."""
        report = Report(
            seconds=self.ended - self.started,
            requests=sum(self.requests.values()),
            slowest=self.slowest,
            failed=dict(
                Counter(
                    f"{f.operation}: {f.kind}"
                    for f in self.failures
                    if not f.kind.startswith("wrong")
                )
            ),
            wrong=dict(
                Counter(
                    f"{f.operation}: {f.kind[7:]}"
                    for f in self.failures
                    if f.kind.startswith("wrong")
                )
            ),
            failures=self.failures,
        )
        moments = sorted(
            [
                self.started,
                *(moment for moment in self.successes if moment <= self.ended),
                self.ended,
            ]
        )
        report.gap, report.gap_at = max(
            (after - before, before - self.started) for before, after in zip(moments, moments[1:])
        )
        self._audit(report, patience)
        return report

    def _audit(self, report: Report, patience: float) -> None:
        """Record objects that are missing, altered or unreadable, and deleted keys that are readable again."""
        todo = [(worker, key) for worker in self.workers for key in worker.may]
        report.objects = sum(len(worker.live()) for worker in self.workers)
        report.deleted = len(todo) - report.objects
        begin, first = time.monotonic(), True
        while todo:
            with ThreadPoolExecutor(self.connections) as pool:
                found = list(pool.map(lambda item: self._faults(*item), todo))
            bad = [(item, fault) for item, fault in zip(todo, found) if fault]
            if first:
                report.unreadable_at_first, first = len(bad), False
            report.readable_after = (
                round(time.monotonic() - begin, 1) if report.unreadable_at_first else 0.0
            )
            if not bad or time.monotonic() - begin > patience:
                break
            todo = [item for item, _fault in bad]
            time.sleep(2)
        report.returned = (
            [key for (_worker, key), fault in bad if fault == "returned"] if todo else []
        )
        report.lost = (
            [f"{key}: {fault}" for (_worker, key), fault in bad if fault != "returned"]
            if todo
            else []
        )

    def _faults(self, worker: Worker, key: str) -> str:
        try:
            digest = digest_of(self.client.get_object(Bucket=self.bucket, Key=key)["Body"].read())
        except ERRORS as error:
            if not (isinstance(error, ClientError) and code_of(error) == "NoSuchKey"):
                return kind_of(error)
            digest = ABSENT
        return worker.check_read(key, digest)

    def remove(self) -> None:
        """Delete the bucket and its contents, including old versions."""
        for upload in self.patient.list_multipart_uploads(Bucket=self.bucket).get("Uploads", []):
            self.patient.abort_multipart_upload(
                Bucket=self.bucket, Key=upload["Key"], UploadId=upload["UploadId"]
            )
        # List first: an unpatched server skips a key if the previous page is deleted (DATA-90).
        listing = self.patient.get_paginator("list_object_versions").paginate(Bucket=self.bucket)
        for page in list(listing):
            keys = [
                {"Key": item["Key"], "VersionId": item["VersionId"]}
                for kind in ("Versions", "DeleteMarkers")
                for item in page.get(kind, [])
            ]
            if keys:
                self.patient.delete_objects(
                    Bucket=self.bucket, Delete={"Objects": keys, "Quiet": True}
                )
        self.patient.delete_bucket(Bucket=self.bucket)


@contextlib.contextmanager
def repeating(
    action: Callable[[Any], object], clients: Sequence[Any] = (None,), pause: float = 0
) -> Iterator[Callable[[], None]]:
    """Repeat `action(client)` in a thread for each client, for a test that needs one certain request in place of Load's mix.

    Yields a function that stops the threads before the block ends. An exception of an action is raised then.
    """
    stopping = threading.Event()

    def work(client: Any) -> None:
        while not stopping.wait(pause):
            action(client)

    def stop() -> None:
        stopping.set()
        for future in futures:
            future.result()

    with ThreadPoolExecutor(len(clients)) as pool:
        futures = [pool.submit(work, client) for client in clients]
        try:
            yield stop
        finally:
            stopping.set()
    stop()


def digest_of(body: bytes) -> str:
    return hashlib.sha256(body).hexdigest()


def code_of(error: ClientError) -> str:
    return str(error.response.get("Error", {}).get("Code", ""))


def kind_of(error: Exception) -> str:
    """Return a short name for an error: the HTTP status and S3 code, or the exception's class."""
    if isinstance(error, ClientError):
        status = error.response.get("ResponseMetadata", {}).get("HTTPStatusCode", "")
        return f"{status} {code_of(error)}"
    return type(error).__name__
