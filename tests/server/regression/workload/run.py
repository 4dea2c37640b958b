# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rounds of parallel steps in all buckets, and the events that hit the sites."""

from __future__ import annotations

import contextlib
import random
import shutil
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from botocore.exceptions import BotoCoreError, ClientError

from tests.server.regression.test_integrity_full import keep_full
from tests.support.network import self_signed
from tests.support.nodes import Nodes
from tests.support.waiting import SetupError, eventually

from .bucket import Bucket, size
from .steps import PART, Step, multipart, plan_round
from .story import KEYS, KMS_KEY, Story


@contextlib.contextmanager
def two_sites(
    directory: Path, executable: str = "", pools: int = 1
) -> Iterator[tuple[Nodes, Nodes]]:
    """Yield a source of three nodes and a replica of one, with TLS, and different KMS keys of one name."""
    certs = self_signed(directory / "certs")

    def site(name: str, *layout: int) -> Nodes:
        key = {"MINIO_KMS_SECRET_KEY": f"{KMS_KEY}:{name[0] * 42}A="}
        # A client without retries fails if the server closes an idle connection just as it is used.
        settings = {**key, "MINIO_IDLE_TIMEOUT": "1h"}
        return Nodes(directory / name, *layout, executable, settings, certs=certs)

    try:
        with site("source", 3, 1, pools) as source, site("replica", 1, 2, 1) as replica:
            yield source, replica
    finally:
        for drive in directory.glob("*/pool*-drive*"):
            shutil.rmtree(drive, ignore_errors=True)


def in_parallel(work: Callable[[Any], None], items: Iterable[Any]) -> None:
    """Raise one AssertionError with all failures."""
    with ThreadPoolExecutor(32) as pool:
        futures = [pool.submit(work, item) for item in items]
    errors = [error for future in futures if (error := future.exception())]
    for error in errors:
        if not isinstance(error, AssertionError):
            raise error
    if errors:
        raise AssertionError("\n".join(map(str, errors)))


@contextlib.contextmanager
def reported(bucket: Bucket, key: str) -> Iterator[None]:
    """Make a failed request a failed assertion, and add the story and the key's steps."""
    try:
        yield
    except (AssertionError, BotoCoreError, ClientError) as error:
        raise AssertionError(
            f"{bucket.path}/{key}: {error}\n  {bucket.story}\n  {bucket.used()} of {bucket.quota} bytes, after:"
            + "".join(f"\n    {text}" for text in bucket.history[key][-8:])
        ) from error


class Run:
    """`seconds` is how long the replica may lag."""

    def __init__(
        self, source: Nodes, replica: Nodes, stories: list[Story], seconds: float = 120
    ) -> None:
        self.source, self.replica, self.seconds = source, replica, seconds
        self.buckets = [Bucket(story, source, replica) for story in stories]
        self.random = random.Random(stories[0].seed)
        self.failures: list[str] = []
        self.done: Counter[str] = Counter()
        # During a crash of the source, the steps that it has interrupted.
        self.interrupted: list[tuple[Bucket, Step]] | None = None
        self.progress = threading.Semaphore(0)

    def each(self, work: Callable[[Bucket], None]) -> None:
        """Work on all buckets in parallel. A story ends with its first failure, and the others go on."""

        def guarded(bucket: Bucket) -> None:
            try:
                work(bucket)
            except AssertionError as error:
                self.failures.append(str(error))
                self.buckets.remove(bucket)

        in_parallel(guarded, list(self.buckets))
        assert self.buckets, "\n".join(self.failures)

    def _attempt(self, bucket: Bucket, step: Step, work: Callable[[], None]) -> None:
        with reported(bucket, step.key):
            try:
                work()
            except (BotoCoreError, ClientError) as error:
                response = getattr(error, "response", None) or {}
                refused = response.get("ResponseMetadata", {}).get("HTTPStatusCode", 500) < 500
                if refused or self.interrupted is None:
                    raise
                self.interrupted.append((bucket, step))
            finally:
                self.progress.release()

    def take(self, bucket: Bucket, steps: list[Step]) -> None:
        """Take the steps in parallel, within a quota that has just room for them. In half of the rounds, all commit together."""
        bucket.make_room(growth(bucket, steps))
        together = threading.Barrier(len(steps) if steps and bucket.random.random() < 0.5 else 1)

        def work(step: Step) -> None:
            bucket.history[step.key].append(step.text)
            try:
                step.prepare()
            finally:
                together.wait()
            bucket.versions[step.key] = step.result(step.commit().get("VersionId", ""))
            self.done[step.text.split()[0].rstrip(",")] += 1

        in_parallel(lambda step: self._attempt(bucket, step, lambda: work(step)), steps)

    def _await_purges(self, bucket: Bucket, key: str, ids: set[str]) -> None:
        """A source keeps a deleted version, and serves no older one as current, until the replica has deleted it."""
        for version in (
            ids - {v.id for v in bucket.versions[key]} if bucket.story.replicated else ()
        ):
            head = (1, "HEAD", f"{bucket.path}/{key}", {"versionId": version})
            gone = eventually(lambda: self.source.request(*head).status == 404, self.seconds)
            assert gone, f"the delete of {version} does not reach the replica"

    def check(self, bucket: Bucket, before: dict[str, set[str]]) -> None:
        for key, ids in before.items():
            with reported(bucket, key):
                self._await_purges(bucket, key, ids)
                bucket.check_current(bucket.random.choice(bucket.clients), key)

    def rounds(self, count: int) -> None:
        def play(bucket: Bucket) -> None:
            for _round in range(count):
                steps = plan_round(bucket)
                before = version_ids(bucket, steps)
                self.take(bucket, steps)
                self.check(bucket, before)

        self.each(play)

    def compare(self) -> None:
        def compare(bucket: Bucket) -> None:
            for key in KEYS:
                with reported(bucket, key):
                    bucket.compare(key, self.seconds)

        self.each(compare)

    def play(self, rounds: int, *events: Callable[[Run], None]) -> None:
        """Play rounds before and after each event, and compare both sites with the model."""
        self.rounds(rounds)
        for bucket in self.buckets:
            if bucket.story.versioning == "suspended":
                bucket.suspend()
        for event in events:
            event(self)
            self.rounds(rounds)
        self.compare()
        assert not self.failures, "\n".join(self.failures)

    def _resolve(self, bucket: Bucket, step: Step) -> None:
        """An interrupted step has taken effect completely or not at all. Its client aborts the upload that is left."""
        s3, key = bucket.clients[0], step.key
        with reported(bucket, key):
            found = bucket.observe(s3, key)
            after = step.result(found[-1].id if found else "")
            assert found in (bucket.versions[key], after), f"the crash has left {found}"
            bucket.history[key].append(f"interrupted, {'with' if found == after else 'no'} effect")
            bucket.versions[key] = found
            for upload in s3.list_multipart_uploads(Bucket=bucket.name, Prefix=key).get(
                "Uploads", ()
            ):
                s3.abort_multipart_upload(**bucket.at(key), UploadId=upload["UploadId"])
        self.done["interrupted"] += 1

    def crash_during_round(self, site: Nodes, *nodes: int) -> None:
        plans = {bucket: plan_round(bucket) for bucket in self.buckets}
        before = {bucket: version_ids(bucket, steps) for bucket, steps in plans.items()}
        for bucket, steps in plans.items():
            bucket.make_room(growth(bucket, steps))
        self.progress = threading.Semaphore(0)
        with ThreadPoolExecutor(1) as pool:
            running = pool.submit(self.each, lambda bucket: self.take(bucket, plans[bucket]))
            for _step in range(self.random.randint(1, max(sum(map(len, plans.values())) // 2, 1))):
                self.progress.acquire(timeout=60)
            self.interrupted = [] if site is self.source else None
            site.kill(*nodes)
            running.result()
        interrupted, self.interrupted = self.interrupted or [], None
        site.start(*nodes)
        site.await_repairs()

        def recover(bucket: Bucket) -> None:
            for step in (step for owner, step in interrupted if owner is bucket):
                self._resolve(bucket, step)
            self.check(bucket, before[bucket])

        self.each(recover)


def growth(bucket: Bucket, steps: list[Step]) -> int:
    """Return the room that the steps need in the worst order. An overwrite needs room only for its growth."""
    return sum(
        max(size(step.after) - size(bucket.versions[step.key]), step.parts) for step in steps
    )


def version_ids(bucket: Bucket, steps: list[Step]) -> dict[str, set[str]]:
    return {step.key: {version.id for version in bucket.versions[step.key]} for step in steps}


def node_crashes(run: Run) -> None:
    run.crash_during_round(run.source, run.random.choice(run.source.all))


def source_crashes(run: Run) -> None:
    run.crash_during_round(run.source, *run.source.all)


def replica_crashes(run: Run) -> None:
    run.crash_during_round(run.replica, 1)


def source_crashes_during_replication(run: Run) -> None:
    """Kill the source when the replica has some parts of an object, but not all."""
    uploads = run.replica.drive(1) / ".minio.sys/multipart"

    def parts() -> set[Path]:
        return set(uploads.glob("*/*/*/part.1.meta"))

    for key in KEYS:
        run.compare()
        if not (replicated := [bucket for bucket in run.buckets if bucket.story.replicated]):
            return
        chosen, earlier = run.random.choice(replicated), parts()
        step = multipart(chosen, key, 3 * PART + 1)
        run.each(lambda bucket: run.take(bucket, [step] if bucket is chosen else []))
        deadline = time.monotonic() + 10
        while not (new := parts() - earlier) and time.monotonic() < deadline:
            time.sleep(0.002)
        run.source.kill(*run.source.all)
        run.source.start(*run.source.all)
        if new:
            return
    raise SetupError("no replication was caught under way")


def first_pool_fills(run: Run) -> None:
    """The source gets a second pool, and its first one is full. That needs `small_drives`."""
    source = run.source
    source.stop(*source.all)
    source.pools = [source.all] * 2
    source.start(*source.all)
    keep_full(source, *source.all)
