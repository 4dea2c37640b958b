# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore of one bucket: its plan, which can be larger than memory, and what came of it."""

from __future__ import annotations

import json
import tempfile
import time
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime, timezone
from functools import partial
from typing import Any

from .._api.errors import NotPossible, Problem
from .._common.basics import size
from .._engine.progress import Lines, Pace
from .._operations.key_list import KeyList
from .._operations.rewind_times import listed_time
from .._operations.versions import Tally, concurrently, served
from .retrieve_job import Run, batches
from .retrieve_plan import OWN, Copy, Key, Planner, Remark

# Seconds before the second try of a key.
PAUSE = 2


@dataclass
class Amount:
    keys: int = 0
    versions: int = 0
    bytes: int = 0

    def __str__(self) -> str:
        versions = f" with {self.versions} versions" * (self.versions != self.keys)
        return f"{self.keys} keys{versions}, {size(self.bytes)}"


@dataclass
class Outcome:
    """Of all buckets. `planned` is filled only in check mode."""

    lines: Lines
    planned: KeyList = field(default_factory=lambda: KeyList("retrieve-plan"))
    disputed: KeyList = field(default_factory=lambda: KeyList("retrieve-newer"))
    failed: KeyList = field(default_factory=lambda: KeyList("retrieve-failed"))
    remarks: dict[Remark, Tally] = field(default_factory=lambda: defaultdict(Tally))
    restored: Tally = field(default_factory=Tally)
    done: Amount = field(default_factory=Amount)


class Retrieval:
    """`new_bytes` count for the quota. `last` is the last key that was listed."""

    def __init__(self, planner: Planner, outcome: Outcome) -> None:
        self.planner, self.bucket, self._outcome = planner, planner.bucket, outcome
        self.amount, self.new_bytes, self.locked = Amount(), 0, Tally()
        self.last: Key | None = None
        # Whether any key had a version at the wished time.
        self.existed = False
        self._stopped = ""
        self._plan = tempfile.TemporaryFile("w+", encoding="utf-8")  # noqa: SIM115

    def close(self) -> None:
        self._plan.close()

    def plan(self) -> None:
        planner, outcome, wish = self.planner, self._outcome, self.planner.wish
        now = listed_time(datetime.now(timezone.utc))
        # Threads are worth their cost only where each key takes requests.
        each = map if planner.read is None and not wish.time else concurrently
        outcome.lines.tell(f"listing {self.bucket.name}")
        for number, key in enumerate(each(planner.decide, planner.listed()), 1):
            outcome.lines.tell(f"{self.bucket.name}: {number} keys listed")
            self.last, name = key, f"{self.bucket.name}/{key.name}"
            self.existed = self.existed or any(one.modified <= wish.time for one in key.history)
            if key.remark is Remark.DISPUTED and not wish.newer:
                serves = key.ours[0].modified if served(key.ours) else "deleted"
                outcome.disputed.add(f"{name} (here: {serves}, there: {key.history[0].modified})")
            elif key.remark:
                outcome.remarks[key.remark].add(name)
            for version, error in key.beyond_repair.items():
                outcome.failed.add(f"{name} (version {version}): {error}")
            if key.copies:
                self._add(key, name, now)

    def _add(self, key: Key, name: str, now: str) -> None:
        self._plan.write(json.dumps(key.as_request()) + "\n")
        copies = [copy for copy in key.copies if not (copy.version.marker and OWN in copy.places)]
        self.amount.keys += 1
        self.amount.versions += len(copies)
        self.amount.bytes += sum(copy.version.size for copy in copies)
        self.new_bytes += sum(copy.version.size for copy in copies if copy.kind != "damaged")
        labels = (copy.version.labels for copy in copies)
        if any(one and (one.hold or one.retained_until > now) for one in labels):
            self.locked.add(name)
        if self.bucket.client.is_read_only:
            self._outcome.restored.add(name)
            self._outcome.planned.add(f"{name}: {_described(copies)}")

    def run(self, run: Run) -> None:
        """Raises if the other keys would fail, too."""
        pace, tried = Pace(), Amount()
        self._plan.seek(0)
        for results in concurrently(partial(self._copy, run), batches(map(json.loads, self._plan))):
            for key, result in results:
                self._record(key, result)
                tried.keys += 1
                tried.bytes += sum(version.get("size", 0) for version in key["versions"])
            progress = pace.text(tried.bytes, self.amount.bytes)
            self._outcome.lines.tell(
                f"{self.bucket.name}: {tried.keys} of {self.amount.keys} keys, {progress}"
            )
        if self._stopped:
            raise NotPossible(self._stopped)

    def _copy(self, run: Run, keys: list[Mapping[str, Any]]) -> list[tuple[Any, Any]]:
        """Return each key with its result. A key gets a second try, as a node may have stopped."""
        planner = self.planner
        results: dict[str, tuple[Any, Any]] = {}
        for is_last in (False, True):
            if self._stopped:
                break
            try:
                answer = run.copy(self.bucket.name, planner.replicas, planner.wish.history, keys)
                self._stopped = self._stopped or answer.get("stopped", "")
                results |= {key["key"]: (key, result) for key, result in zip(keys, answer["keys"])}
                keys = [key for key in keys if results[key["key"]][1]["failed"]]
                if is_last or not keys:
                    break
                for replica in planner.replicas:
                    replica.history(keys[0]["key"])  # Raises if that site is down.
                time.sleep(PAUSE)
            except Problem as problem:
                self._stopped = str(problem)
        return list(results.values())

    def _record(self, key: Mapping[str, Any], result: Mapping[str, Any]) -> None:
        outcome, name, ids = self._outcome, f"{self.bucket.name}/{key['key']}", {*result["stored"]}
        versions = [one for one in key["versions"] if not (one.get("marker") and one.get("own"))]
        if stored := [version for version in versions if version["id"] in ids]:
            outcome.restored.add(name)
            outcome.done.keys += 1
            outcome.done.versions += len(stored)
            outcome.done.bytes += sum(version.get("size", 0) for version in stored)
        for version in key["versions"]:
            if error := result["failed"].get(version["id"]):
                whole = "" if stored else ", so nothing of this key came back"
                outcome.failed.add(f"{name} (version {version['from']}): {error}{whole}")
        if result["changed"]:
            outcome.remarks[Remark.CHANGED].add(name)
        elif len(stored) < len(versions) and not (result["failed"] or self._stopped):
            outcome.failed.add(f"{name}: the cluster has not stored all its versions")


def _described(copies: list[Copy]) -> str:
    first, total = copies[0], size(sum(copy.version.size for copy in copies))
    if len(copies) > 1 or first.version.marker:
        return f"{len(copies)} versions and delete markers, {total}"
    place = "this cluster" if OWN in first.places else "a replica"
    damaged = ", in place of the unreadable one" * (first.kind == "damaged")
    return f"the version of {first.version.modified}, {total}, from {place}{damaged}"
