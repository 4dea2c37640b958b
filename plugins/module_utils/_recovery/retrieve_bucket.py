# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The restore of one bucket: its plan, which can be larger than memory, and what came of it."""

from __future__ import annotations

import heapq
import itertools
import json
import tempfile
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone
from operator import itemgetter
from typing import Any

from .._api.errors import NotPossible, Problem, Rejected
from .._common.basics import size
from .._engine.progress import Lines, Pace
from .._operations.key_list import KeyList
from .._operations.rewind_times import existed, listed_time
from .._operations.versions import Tally, Version, concurrently, served
from .erasures import is_erasure
from .obstacles import Obstacles
from .own_copies import OwnCopies
from .retrieve_job import Results, Run, batches
from .retrieve_key import ABSENT, OWN, Content, Copy, Key, Remark
from .retrieve_plan import Planner

# A server accepts no request of a client whose clock differs by more.
SKEW = timedelta(minutes=15)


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
    """Of all buckets. In check mode, `restored` and `hidden` have the plan, as has `planned`."""

    lines: Lines
    planned: KeyList | Tally = field(default_factory=lambda: KeyList("retrieve-plan"))
    failed: KeyList | Tally = field(default_factory=lambda: KeyList("retrieve-failed"))
    # The keys that are not as planned at the end, although nothing has failed.
    changed: KeyList | Tally = field(default_factory=lambda: KeyList("retrieve-changed"))
    remarks: dict[Remark, Tally] = field(default_factory=lambda: defaultdict(Tally))
    restored: Tally = field(default_factory=Tally)
    hidden: Tally = field(default_factory=Tally)
    done: Amount = field(default_factory=Amount)
    compared: int = 0


class Spool:
    """A list that moves to a temporary file as it grows. A thousand buckets have three each."""

    def __init__(self) -> None:
        self._file = tempfile.SpooledTemporaryFile(1 << 18, "w+", encoding="utf-8")  # noqa: SIM115
        self.count, self.close = 0, self._file.close

    def add(self, entry: Any) -> None:
        self._file.write(json.dumps(entry) + "\n")
        self.count += 1

    def __iter__(self) -> Iterator[Any]:
        self._file.seek(0)
        return map(json.loads, self._file)


class Retrieval:
    """`new_bytes` count for the quota. `last` is the last of the `keys` that were listed.

    newest: the time of the last change. erased: the keys that stay erased.
    left, buried: the other versions that stay on a replica, from after and before an erasure.
    """

    def __init__(self, planner: Planner, copier: Run | OwnCopies, outcome: Outcome) -> None:
        self.planner, self.bucket, self._copier = planner, planner.bucket, copier
        self._outcome, self.obstacles = outcome, Obstacles(planner.bucket)
        self.amount, self.new_bytes, self.disputed = Amount(), 0, KeyList("retrieve-newer")
        self.keys = self.erased = self.left = self.buried = 0
        self.newest = planner.wish.time
        self.last: Key | None = None
        # Whether any key could be read at the wished time, and whether any is not as wished.
        self.existed = self.differs = False
        self._copies, self.hiding, self._expected = Spool(), Spool(), Spool()
        self._stopped = ""
        self._failed: set[str] = set()
        # The ID of each copy whose ETag may be a new one.
        self._made: dict[str, str] = {}

    def close(self) -> None:
        for spool in (self._copies, self.hiding, self._expected):
            spool.close()

    def plan(self) -> None:
        planner, lines = self.planner, self._outcome.lines
        future = listed_time(datetime.now(timezone.utc) + SKEW)
        lines.tell(f"listing {self.bucket.name}")
        for key in concurrently(planner.decide, planner.listed()):
            self.last, self.keys = key, self.keys + 1
            lines.tell(f"{self.bucket.name}: {self.keys} keys listed")
            if planner.wish.time:
                self.existed = self.existed or existed(key.history, planner.wish.time)
                times = (one.modified for one in (*key.ours, *key.history))
                self.newest = max(self.newest, *(one for one in times if one < future), "")
            elif key.remark is not Remark.ERASED:
                self._count_left(key)
            self._add(key, f"{self.bucket.name}/{key.name}")

    def _count_left(self, key: Key) -> None:
        coming, is_buried = {copy.version.id for copy in key.copies}, False
        for version in key.history:
            is_buried = is_buried or is_erasure(version)
            if not (version.marker or key.has(version) or version.id in coming):
                self.buried += is_buried
                self.left += not is_buried

    def _add(self, key: Key, name: str) -> None:
        outcome = self._outcome
        if key.remark is Remark.DISPUTED and not self.planner.wish.newer:
            serves = key.ours[0].modified if served(key.ours) else "deleted"
            self.disputed.add(f"{name} (here: {serves}, there: {key.history[0].modified})")
        elif key.remark:
            outcome.remarks[key.remark].add(name)
            self.erased += key.remark is Remark.ERASED
        if refusal := next(filter(None, map(self._copier.refusal, key.copies)), ""):
            key.failures, key.copies, key.expected = [*key.failures, refusal], [], None
        for failure in key.failures:
            outcome.failed.add(f"{name}: {failure}")
            self._failed.add(key.name)
        if key.expected:
            self._expected.add([key.name, *key.expected])
            self.differs = self.differs or not key.expected.is_served_by(key.ours)
        if key.copies:
            self._add_copies(key, name)
        if key.hides:
            self.hiding.add([key.name, served(key.ours)])
        if key.hides and self.bucket.client.is_read_only:
            outcome.hidden.add(name)
            outcome.planned.add(f"{name}: a delete marker")

    def _add_copies(self, key: Key, name: str) -> None:
        self._copies.add(key.as_request())
        copies = [copy for copy in key.copies if not (copy.version.marker and OWN in copy.places)]
        self.amount.keys += 1
        self.amount.versions += len(copies)
        self.amount.bytes += sum(copy.version.size for copy in copies)
        self.new_bytes += sum(copy.version.size for copy in copies if copy.kind != "damaged")
        self.obstacles.add_locks(copy.version for copy in copies)
        for copy in copies:
            self.obstacles.add_write(copy.places.get(OWN, copy.version), OWN in copy.places)
        if self.bucket.client.is_read_only:
            self._outcome.restored.add(name)
            self._outcome.planned.add(f"{name}: {_described(copies)}")

    @property
    def has_work(self) -> bool:
        return bool(self.amount.keys or self.hiding.count)

    def run(self) -> None:
        """Carry the plan out, and compare. Raises if the other keys would fail, too."""
        self._copy_all()
        for number, (key, error) in enumerate(concurrently(self._hide, self.hiding), 1):
            self._outcome.lines.tell(f"{self.bucket.name}: {number} newer keys hidden")
            if error:
                self._fail(key, f": {error}")
            elif error is not None:
                self._outcome.hidden.add(f"{self.bucket.name}/{key}")
        if self.has_work or self.differs:  # Otherwise the plan was the comparison.
            self._compare()

    def _copy_all(self) -> None:
        pace, tried = Pace(), Amount()
        for results in concurrently(self._copy, batches(self._copies, self._copier.keys_in_batch)):
            for key, result in results.keys:
                self._record(key, result)
                tried.keys += 1
                tried.bytes += sum(version.get("size", 0) for version in key["versions"])
            progress = pace.text(tried.bytes, self.amount.bytes)
            self._outcome.lines.tell(
                f"{self.bucket.name}: {tried.keys} of {self.amount.keys} keys, {progress}"
            )
        if self._stopped:
            raise NotPossible(self._stopped)

    def _copy(self, keys: list[Mapping[str, Any]]) -> Results:
        try:
            results = Results([], "") if self._stopped else self._copier.restore(self.planner, keys)
        except Problem as problem:
            results = Results([], str(problem))
        self._stopped = self._stopped or results.stopped
        return results

    def _record(self, key: Mapping[str, Any], result: Mapping[str, Any]) -> None:
        outcome, ids = self._outcome, {*result["stored"]}
        versions = [one for one in key["versions"] if not (one.get("marker") and one.get("own"))]
        if stored := [version for version in versions if version["id"] in ids]:
            outcome.restored.add(f"{self.bucket.name}/{key['key']}")
            outcome.done.keys += 1
            outcome.done.versions += len(stored)
            outcome.done.bytes += sum(version.get("size", 0) for version in stored)
        if "made" in result:
            self._made[key["key"]] = result["made"]
        for version in key["versions"]:
            if error := result["failed"].get(version["id"]):
                whole = "" if stored else ", so nothing of this key came back"
                self._fail(key["key"], f" (version {version['from']}): {error}{whole}")
        if len(stored) == len(versions) or result["failed"] or self._stopped:
            return
        if result["changed"]:
            self._note_change(key["key"])
        else:
            self._fail(key["key"], ": the cluster has not stored all its versions")

    def _fail(self, key: str, text: str) -> None:
        self._outcome.failed.add(f"{self.bucket.name}/{key}{text}")
        self._failed.add(key)

    def _note_change(self, key: str) -> None:
        if key not in self._failed:
            self._outcome.changed.add(f"{self.bucket.name}/{key}")
            self._failed.add(key)

    def _hide(self, entry: list[str]) -> tuple[str, str | None]:
        """Return the key with its error, or with None if a client has changed it."""
        key, planned = entry
        try:
            if served(self.bucket.history(key)) != planned:
                return key, None
            self.bucket.client.object("DELETE", self.bucket.name, key, attempt="hide it")
        except Rejected as error:
            return key, str(error)
        return key, ""

    def _compare(self) -> None:
        """Name each key that does not serve the planned content."""
        bucket, path = self.bucket, self.planner.path
        listed = [bucket.history(path)] if self.planner.is_key else bucket.histories(path)
        merged = heapq.merge(
            ((name, "planned", Content(*content)) for name, *content in self._expected),
            ((history[0].key, "served", history) for history in listed if history),
            key=itemgetter(0),
        )
        for key, entries in itertools.groupby(merged, itemgetter(0)):
            found: dict[str, Any] = {kind: value for _key, kind, value in entries}
            self._outcome.lines.tell(f"{bucket.name}: {self._outcome.compared} keys compared")
            if "planned" in found or self.planner.wish.hides and not key.endswith("/"):
                self._judge(key, found.get("planned", ABSENT), found.get("served", []))

    def _judge(self, key: str, content: Content, history: list[Version]) -> None:
        self._outcome.compared += 1
        if served(history) and served(history) == self._made.get(key):
            content.etags.append(history[0].etag)
        if not content.is_served_by(history):
            self._note_change(key)


def _described(copies: list[Copy]) -> str:
    first, total = copies[0], size(sum(copy.version.size for copy in copies))
    if len(copies) > 1 or first.version.marker:
        return f"{len(copies)} versions and delete markers, {total}"
    place = "this cluster" if OWN in first.places else "a replica"
    damaged = ", in place of the unreadable one" * (first.kind == "damaged")
    return f"the version of {first.version.modified}, {total}, from {place}{damaged}"
