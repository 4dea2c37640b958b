# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start a heal (MinIO's repair of damaged objects) and read its results.

Standard library only, because this code also runs on the nodes.

The server buffers 1000 results and then pauses the heal until they are read, for up to a day.
During that time, starting a heal on the same path returns the old heal with its old options, and a
heal on another part of the bucket is rejected (cmd/admin-heal-ops.go). So a new heal first stops
all conflicting heals.

Other clients can stop our heal in the same way. A stopped heal reports "finished" for one second,
and a server that does not know the heal also reports "finished".
"""

from __future__ import annotations

import calendar
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Callable

from .errors import Problem, Rejected

# Maximum number of conflicting heals to stop before starting a new heal.
MOST_ENDED = 10
# To tell a completed heal from one that another client stopped, read() polls it once more.
# FORGOTTEN: seconds to wait before that poll, so that MinIO has discarded a stopped heal.
# UNDISTURBED: that poll is skipped if the heal finished within this many seconds.
FORGOTTEN, UNDISTURBED = 1.5, 0.2
NEVER = "0001-01-01T00:00:00Z"
IN_THE_WAY = re.compile(r"overlaps with an existing heal path: (.*)")
# Matches characters that are not allowed in the object prefix of a heal request, because MinIO does
# not URL-decode that prefix.
NOT_IN_PREFIX = re.compile(r"[^A-Za-z0-9/_.~-]")
REPAIRABLE = ("missing", "corrupt")
# MinIO's internal bucket, which holds the server configuration, IAM and bucket settings.
SYSTEM = ".minio.sys"
GONE = ("Object not found", "Version not found")

# Type of the callback that sends a heal request. It takes the bucket and prefix, the query and the
# body, and returns the parsed response.
Ask = Callable[[str, Mapping[str, str], Any], Any]


class Interrupted(Problem):
    """The heal stopped before it scanned everything, or another client read its results."""


class Heal:
    """One heal (repair) run on MinIO, started by the constructor.

    path is empty (whole cluster), a bucket, or a bucket and a prefix.

    With force=False, a conflicting heal raises Problem instead of being stopped. The server must
    then run on this host, because its start time is compared with the local clock.

    The option `position`, {} at first, makes the patched server start there. The attribute
    `position` then says up to where the results have been read. It stays None on other builds.
    """

    def __init__(self, ask: Ask, path: str, options: Mapping[str, Any], force: bool = True) -> None:
        self._ask, self._path, self._last = ask, path, 0
        self.position: dict[str, Any] | None = None
        if not force:
            asked = time.time()
            started = ask(path, {}, options)
            if _unix(started["startTime"]) < asked - 0.001:
                raise Problem("another heal is running")
            self.token, self._began = started["clientToken"], time.monotonic()
            return
        for ended in range(MOST_ENDED + 1):
            try:
                self.token = ask(path, {"forceStart": ""}, options)["clientToken"]
                self._began = time.monotonic()
                return
            except Rejected as problem:
                other = IN_THE_WAY.search(problem.reason)
                if other is None or ended == MOST_ENDED:
                    raise
                ask(other[1], {"forceStop": ""}, {})

    def read(self) -> tuple[Sequence[Mapping[str, Any]], Mapping[str, Any]]:
        """Return the objects that the heal has scanned since the last call, and the heal's status.

        Raises Interrupted.
        """
        status = self._status()
        items = status.get("Items") or []
        if items:
            if items[0]["resultId"] != self._last + 1:
                raise Interrupted(
                    "another process has read some of the heal's results, and the server reports "
                    "each result only once"
                )
            self._last = items[-1]["resultId"]
        if status["Summary"] == "finished" and time.monotonic() - self._began > UNDISTURBED:
            time.sleep(FORGOTTEN)
            self._status()
        self.position = status.get("Position")
        return items, status

    def _status(self) -> Mapping[str, Any]:
        try:
            status = self._ask(self._path, {"clientToken": self.token}, None)
        except Rejected as problem:
            if problem.code != "XMinioHealInvalidClientToken":
                raise
            status = {"Summary": "finished"}
        if status["Summary"] == "finished" and status.get("StartTime", NEVER) == NEVER:
            raise Interrupted(
                "the heal stopped before it scanned all objects: its server stopped, or another "
                "heal was started on that server"
            )
        return status


def end(ask: Ask, path: str, token: str) -> None:
    """Stop the heal that MinIO identifies by `token`, if that heal is still running."""
    try:
        if ask(path, {"clientToken": token}, None)["Summary"] == "running":
            ask(path, {"forceStop": ""}, {})
    except Rejected as problem:
        if problem.code != "XMinioHealInvalidClientToken":
            raise


def prefix_of(name: str) -> str:
    """Return the longest path that a heal accepts and that covers bucket/key."""
    return NOT_IN_PREFIX.split(name)[0].rstrip("/.")


def retries(names: Iterable[str]) -> list[tuple[str, bool]]:
    """Return the heals that cover these failed items, each as its path and whether it is recursive.

    A heal without recursion covers buckets and their settings, and without a path also the server's
    configuration.
    """
    shallow, deep = set(), set()
    for name in names:
        bucket, _slash, key = name.partition("/")
        if bucket == SYSTEM:
            shallow.add(key.split("/")[1] if key.startswith("buckets/") else "")
        elif key:
            deep.add(prefix_of(name))
        else:
            shallow.add(bucket)

    def covers(outside: str, inside: str) -> bool:
        return outside != inside and inside.startswith(outside if "/" in outside else f"{outside}/")

    outer = [path for path in sorted(deep) if not any(covers(other, path) for other in deep)]
    return [(path, False) for path in sorted(shallow)] + [(path, True) for path in outer]


def _unix(stamp: str) -> float:
    """Convert a Go UTC timestamp, such as 2026-02-12T20:18:48.123456789Z, to Unix time."""
    whole, _dot, fraction = stamp.rstrip("Z").partition(".")
    return calendar.timegm(time.strptime(whole, "%Y-%m-%dT%H:%M:%S")) + float(f"0.{fraction}0")


def _states(item: Mapping[str, Any], when: str) -> set[str]:
    return {drive.get("state") for drive in (item.get(when) or {}).get("drives") or []}


def is_broken(item: Mapping[str, Any], when: str) -> bool:
    """Whether a heal result shows a missing or corrupt copy of the object on any drive.

    when: "before" or "after" the heal.
    """
    return not _states(item, when).isdisjoint(REPAIRABLE)


def skips_a_drive(item: Mapping[str, Any]) -> bool:
    """Whether a heal result reports the object as healed or gone although a drive was offline."""
    detail = item.get("detail")
    return (not detail or detail.startswith(GONE)) and "offline" in _states(item, "after")


def failure(item: Mapping[str, Any], dry: bool = False) -> str:
    """Return why the object was not healed, or "" if it was healed or has been deleted."""
    detail = item.get("detail") or ""
    # Callers handle an offline drive themselves, because it affects all objects.
    unchecked = [
        f"{drive.get('endpoint')} cannot check it: {drive['state']}"
        for drive in (item.get("after") or {}).get("drives") or []
        if drive.get("state") not in (None, "", "ok", "offline", *REPAIRABLE)
    ]
    if unchecked and (not detail or detail.startswith(GONE)):
        return "; ".join(unchecked)
    if detail.startswith(GONE):
        return ""
    return detail or (
        "the object is still missing or corrupt on a drive after the heal"
        if not dry and is_broken(item, "after")
        else ""
    )
