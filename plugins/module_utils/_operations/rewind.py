# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a versioned bucket to an earlier time, by adding versions and delete markers."""

from __future__ import annotations

import contextlib
import json
import tempfile
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from email.utils import parsedate_to_datetime
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Rejected, about
from .._engine.action import Step
from .._engine.progress import Lines
from .._engine.validation import FILLED
from .rewind_times import Undo, instant, listed_time
from .version_copy import METADATA, head, only, promote
from .versions import LISTED, Bucket, Version, concurrently, same, served, some

SPEC: dict[str, dict[str, Any]] = {
    "bucket": {"type": "str", "required": True},
    "time": {"type": "str", "required": True},
    "prefix": {"type": "str", "default": "", **FILLED},
    "key": {"type": "str", "default": "", "no_log": False, **FILLED},
    "allow_empty": {"type": "bool", "default": False},
    "delete_new": {"type": "bool", "default": True},
    "progress_path": {"type": "path"},
}
# Seconds to wait for one copy request. The server sends nothing until it is done.
COPY_TIMEOUT = 900


class Change(NamedTuple):
    """`version` is the one to restore, or else the current one."""

    action: str
    version: Version
    error: str = ""


class Rewind:
    """Plans and makes the changes for one bucket."""

    def __init__(self, bucket: Bucket, when: datetime, params: Mapping[str, Any]) -> None:
        self._bucket, self._params, self._lines = bucket, params, Lines(params["progress_path"])
        self._time = listed_time(when)
        self._keys, self._newest = 0, self._time
        # Whether a key was readable at that time, or it is a version's time, as in an undo.
        self._plausible = False
        self._undo = Undo(bucket, self._time, params["prefix"], params["key"])
        # The plan can be larger than memory. The file stays open from plan() to act().
        self._plan = tempfile.TemporaryFile("w+", encoding="utf-8")  # noqa: SIM115

    def plan(self) -> tuple[bool, dict[str, Any]]:
        for change in filter(None, concurrently(self._change, self._modified())):
            self._plan.write(json.dumps(change) + "\n")
        changed, value = self._result(self._planned(), "planned")
        if value["deleted"] and not self._params["allow_empty"] and self._was_empty():
            raise NotPossible(
                f"it had no object at {self._time}, so {value['counts']['deleted']} keys would "
                "get a delete marker. Check the date. If you mean it, set allow_empty "
                "(minio_rewind_allow_empty) to true"
            )
        return changed, value

    def _was_empty(self) -> bool:
        partial = self._params["prefix"] or self._params["key"]
        return not (
            self._plausible or partial and any(map(self._explains, self._bucket.histories()))
        )

    def _explains(self, history: list[Version]) -> bool:
        then = [item for item in history if item.modified <= self._time and item.key[-1] != "/"]
        return bool(served(then)) or any(item.modified == self._time for item in history)

    @property
    def found_nothing(self) -> list[str]:
        warning = f"The selected keys did not exist at {self._time}. Check the date."
        return [warning] if self._keys and not self._plausible else []

    @property
    def resumed(self) -> list[str]:
        warning = (
            f"This completes an interrupted restore. Its undo_time {self._undo.saved} also undoes "
            f"what clients wrote between the runs. The time {self._newest} undoes only this run."
        )
        return [warning] if self._undo.saved else []

    def act(self) -> tuple[bool, dict[str, Any]]:
        with self._plan:
            if next(self._planned(), None):
                self._undo.save(undo := self._undo.saved or self._newest)
                self._lines.announce(
                    f"To undo this restore, also after an interruption, run it with the time {undo}"
                    + ("" if self._params["delete_new"] else " and with delete_new")
                )
            result = self._result(concurrently(self._make, self._planned()), "made")
        if not result[1]["failed"]:
            self._undo.forget()
        return result

    def _planned(self) -> Iterator[Change]:
        self._plan.seek(0)
        for action, version, error in map(json.loads, self._plan):
            yield Change(action, Version(*version), error)

    def _modified(self) -> Iterator[list[Version]]:
        bucket, key, prefix = self._bucket, self._params["key"], self._params["prefix"]
        for history in filter(None, [bucket.history(key)] if key else bucket.histories(prefix)):
            self._plausible = self._plausible or self._explains(history)
            self._keys += 1
            self._lines.tell(f"{self._keys} keys read")
            self._newest = max(self._newest, history[0].modified)
            if history[0].modified > self._time:
                yield history

    def _change(self, history: list[Version]) -> Change | None:
        try:
            return self._decide(history)
        except (NotPossible, Rejected) as problem:
            return Change("failed", history[0], str(problem))

    def _decide(self, history: list[Version]) -> Change | None:
        now = history[0]
        # MinIO does not version folder markers, so a delete could not be undone.
        if now.key.endswith("/"):
            return None
        if self._bucket.excludes(now.key):
            raise NotPossible("its prefix is excluded from versioning")
        if any(item.id == "null" and item.modified > self._time for item in history):
            raise NotPossible("it was written without versioning, so its earlier state is unknown")
        then = next((item for item in history if item.modified <= self._time), None)
        if then is None or then.marker:
            return Change("deleted", now) if self._params["delete_new"] and not now.marker else None
        return None if self._equal(then, now) else Change("restored", then)

    def _equal(self, then: Version, now: Version) -> bool:
        bucket = self._bucket
        metadata = only(head(bucket, then), *METADATA)
        if now.marker or now.size != then.size:
            return False
        try:
            if metadata != only(head(bucket, now), *METADATA):
                return False
        except NotPossible:  # Overwritten with SSE-C, as ransomware does.
            return False
        # A copy of an encrypted or tiered version has another ETag.
        return bucket.tags(then) == bucket.tags(now) and (
            then.etag == now.etag or same(bucket.digests(then), bucket.digests(now))
        )

    def _make(self, change: Change) -> Change:
        try:
            if change.action == "restored":
                promote(self._bucket, change.version)
            elif change.action == "deleted":
                self._bucket.client.object("DELETE", self._bucket.name, change.version.key)
        except (NotPossible, Rejected) as problem:
            return Change("failed", change.version, str(problem))
        return change

    def _result(self, changes: Iterable[Change], done: str) -> tuple[bool, dict[str, Any]]:
        counts = {"restored": 0, "deleted": 0, "failed": 0}
        listed: dict[str, list[str]] = {action: [] for action in counts}
        size = 0
        for number, (action, version, error) in enumerate(changes, 1):
            counts[action] += 1
            size += version.size if action == "restored" else 0
            if counts[action] <= LISTED:
                listed[action].append(f"{version.key}: {error}" if error else version.key)
            self._lines.tell(f"{number} changes {done}")
        counts["unchanged"] = self._keys - sum(counts.values())
        value = {
            "time": self._time,
            "undo_time": self._undo.saved or self._newest,
            "prefix": self._params["prefix"],
            "counts": counts,
            "bytes": size,
        }
        return bool(counts["restored"] or counts["deleted"]), {**value, **listed}


def _failure(value: Mapping[str, Any]) -> str:
    count = value["counts"]["failed"]
    return f"{count} keys cannot be restored: {some(value['failed'], count)}" if count else ""


def check_time(bucket: Bucket, when: datetime | None) -> None:
    """Fail unless the bucket has versioning, and any time is in the server's past."""
    if bucket.versioning.findtext("Status") != "Enabled":
        raise NotPossible(
            "versioning is not enabled, so what was overwritten or deleted without it is gone, "
            "and a restore would overwrite objects. Set versioning: enabled"
        )
    now = parsedate_to_datetime(bucket.client.s3("HEAD", bucket.name).headers["Date"])
    # The header has whole seconds.
    if when and when > now + timedelta(seconds=1):
        raise NotPossible(
            f"time {when.isoformat()} is in the future: the server has {now.isoformat()}. "
            "Check the time zone"
        )


def _warnings(bucket: Bucket) -> list[str]:
    # The account need not be allowed to read the lifecycle.
    with contextlib.suppress(Rejected):
        lifecycle = bucket.setting("lifecycle")
        if lifecycle and b"<NoncurrentVersionExpiration>" in lifecycle.body:
            return [
                f"Bucket {bucket.name} expires noncurrent versions. A key whose version of that "
                "time has expired looks new, and gets a delete marker. Set delete_new to false "
                "to keep such keys."
            ]
    return []


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    name, when = params["bucket"], instant(params["time"])
    if not name or "/" in name:
        raise NotPossible(f"bucket is {name!r}; give a bucket's name, and put any path in prefix")
    if params["key"] and params["prefix"]:
        raise NotPossible(f"key is {params['key']!r} and prefix is {params['prefix']!r}; give one")
    bucket = Bucket(client.like(timeout=max(client.connection.timeout, COPY_TIMEOUT)), name)
    with about(f"bucket {name}"):
        check_time(Bucket(client, name), when)
        rewind = Rewind(bucket, when, params)
        changed, value = rewind.plan()
    warnings = rewind.resumed + (_warnings(bucket) if value["deleted"] else [])
    if not any(value["counts"].values()):
        wanted = repr(params["key"]) if params["key"] else f"with the prefix {params['prefix']!r}"
        warnings.append(f"Bucket {name} has no key {wanted}.")
    elif not changed:
        warnings += rewind.found_nothing
    return Step(changed, value, rewind.act, _failure, warnings)
