# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Play a seeded sequence of rules, and compare the cluster with the model."""

from __future__ import annotations

import difflib
import random
import time
from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import asdict

from tests.support.waiting import eventually

from .driver import Driver, Listed
from .model import SCRATCH, TRANSITION, Bucket, Version


def _listed(bucket: Bucket, version: Version) -> Listed:
    stored = "COLD" if version.tagged(TRANSITION) else "STANDARD" if version.content else ""
    return Listed(version.key, version.id, stored, bucket.is_current(version))


class Run:
    """Choices depend only on the seed and the model, so a seed always sends the same writes.

    `done` counts the versions that each kind of background work has handled.
    """

    def __init__(self, driver: Driver, seed: int) -> None:
        self.driver, self.random = driver, random.Random(seed)
        self.done: Counter[str] = Counter()
        self.tiered_share = 0.2
        # A key below another key, a compressed one, and one whose last delete marker expires.
        self.keys: tuple[str, ...] = ("a", "a/b", "log.txt", f"{SCRATCH}c")
        self.buckets = [
            Bucket(driver.bucket(bool(versioning), lock), versioning, lock, encryption)
            for versioning, lock in (("", False), ("Enabled", False), ("Enabled", True))
            for encryption in ("", "AES256" if lock else "aws:kms")
        ]
        # This bucket starts without versioning, which is then enabled and suspended in turn.
        self.switching = Bucket(driver.bucket(), encryption=self.random.choice(("", "aws:kms")))
        self.buckets.append(self.switching)

    def send(
        self, requests: Sequence[Callable[[Run, Bucket], None]], bucket: Bucket, count: int
    ) -> None:
        for request in self.random.choices(requests, k=count):
            print(request.__name__, bucket.path)
            request(self, bucket)
            self.settle(request.__name__, bucket)

    def play(
        self,
        requests: Sequence[Callable[[Run, Bucket], None]],
        work: Sequence[Callable[[Run], None]],
        between: int,
    ) -> None:
        """Before each piece of background work, send `between` random requests to each bucket."""
        for job in work:
            for bucket in self.buckets:
                self.send(requests, bucket, between)
            print(job.__name__.upper(), time.strftime("%X"))
            job(self)
            self.settle(job.__name__, *self.buckets)
            self.compare(job.__name__)

    def _difference(self, bucket: Bucket) -> str:
        versions = sorted(bucket.versions, key=lambda version: version.key)
        wanted, found = [_listed(bucket, v) for v in versions], self.driver.listing(bucket.path)
        if len(found) == len(wanted) and all(
            got == want._replace(id=want.id or got.id) for got, want in zip(found, wanted)
        ):
            for version, got in zip(versions, found):
                version.id = got.id
            return ""
        self.driver.rescan(bucket.path)
        lines = difflib.unified_diff(
            [*map(str, wanted)], [*map(str, found)], "model", "server", lineterm=""
        )
        return "\n".join([f"{bucket.path} lists other versions", *lines, ""])

    def settle(self, step: str, *buckets: Bucket) -> None:
        """Wait until lifecycle has done all that is due, and the listings equal the model."""
        for bucket in buckets:
            self.done.update(iter(bucket.expire_next, ""))

        def differences() -> str:
            return "".join(map(self._difference, buckets))

        settled = eventually(lambda: not differences(), self.driver.seconds)
        assert settled, f"after {step}: {differences()}"

    def compare(self, step: str) -> None:
        """Read every version, and count the tier's objects."""
        objects = [(bucket, version) for bucket in self.buckets for version in bucket.objects()]
        tiered = sum(version.tagged(TRANSITION) for _bucket, version in objects)

        def swept() -> bool:
            if self.driver.tier_objects() <= tiered:
                return True
            for bucket in self.buckets:
                self.driver.rescan(bucket.path)
            return False

        eventually(swept, self.driver.seconds)
        found = self.driver.tier_objects()
        assert found == tiered, f"after {step}: {found} tier objects for {tiered} tiered versions"

        for bucket in self.buckets:
            self.read_all(step, self.driver, bucket)

    def read_all(self, step: str, site: Driver, bucket: Bucket) -> None:
        for version in bucket.objects():
            path = f"{bucket.path}/{version.key}"
            got = asdict(site.read(path, version.id))
            for name, want in asdict(version.content).items():
                # The server may add a checksum where the client sent none.
                assert got[name] == want or (name, want) == ("checksum", ""), (
                    f"after {step}: {path} {version.id} has {name} {got[name]!r:.80}, not {want!r:.80}"
                )
