# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A heal, from its start to its last result. Standard library only: it runs on nodes too.

A server keeps a thousand results of a heal, and stands still until somebody reads them, for a day
at most. Whoever starts a heal of the same path in that time gets the old one with its old options,
and one of another part of the bucket is refused (cmd/admin-heal-ops.go). So each heal ends those
that are in its way. What this does to others they can do to us: a heal that is ended says
"finished" for a second, and so does every server that does not know it.
"""

from __future__ import annotations

import calendar
import re
import time
from collections.abc import Mapping, Sequence
from typing import Any, Callable

from .errors import Problem, Rejected

# How many heals that are in the way are ended before that is given up.
MOST_ENDED = 10
# Seconds after which a server has forgotten a heal that somebody has ended, and those in which
# nobody can have ended it.
FORGOTTEN, UNDISTURBED = 1.5, 0.2
NEVER = "0001-01-01T00:00:00Z"
IN_THE_WAY = re.compile(r"overlaps with an existing heal path: (.*)")
# The server does not unescape the prefix in the address.
NOT_IN_PREFIX = re.compile(r"[^A-Za-z0-9/_.~-]")
REPAIRABLE = ("missing", "corrupt")
GONE = ("Object not found", "Version not found")

# Sends a POST below heal/ with a query and a body, and returns the content of the answer.
Ask = Callable[[str, Mapping[str, str], Any], Any]


class Interrupted(Problem):
    """The heal has ended without having looked at everything, or somebody else has its results."""


class Heal:
    """A heal that has just been started. path: empty, a bucket, or a bucket and a prefix.

    Without `force` it raises Problem instead of ending a heal that is in its way. The server must
    then run on this host, because their clocks are compared.
    """

    def __init__(self, ask: Ask, path: str, options: Mapping[str, Any], force: bool = True) -> None:
        self._ask, self._path, self._last = ask, path, 0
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
        """The results since the last call, and the server's summary. Raises Interrupted."""
        status = self._status()
        items = status.get("Items") or []
        if items:
            if items[0]["resultId"] != self._last + 1:
                raise Interrupted("another process has read a part of its results")
            self._last = items[-1]["resultId"]
        if status["Summary"] == "finished" and time.monotonic() - self._began > UNDISTURBED:
            time.sleep(FORGOTTEN)
            self._status()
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
                "it was ended before it had looked at everything: the server that ran it has "
                "stopped, or another heal was started there"
            )
        return status


def end(ask: Ask, path: str, token: str) -> None:
    """End the heal with this token if it still runs, and no other one."""
    try:
        if ask(path, {"clientToken": token}, None)["Summary"] == "running":
            ask(path, {"forceStop": ""}, {})
    except Rejected as problem:
        if problem.code != "XMinioHealInvalidClientToken":
            raise


def _unix(stamp: str) -> float:
    """Of a time in UTC as Go writes it, such as 2026-02-12T20:18:48.123456789Z."""
    whole, _dot, fraction = stamp.rstrip("Z").partition(".")
    return calendar.timegm(time.strptime(whole, "%Y-%m-%dT%H:%M:%S")) + float(f"0.{fraction}0")


def _states(item: Mapping[str, Any], when: str) -> set[str]:
    return {drive.get("state") for drive in (item.get(when) or {}).get("drives") or []}


def is_broken(item: Mapping[str, Any], when: str) -> bool:
    """Whether a drive lacked a good copy `before` or `after` the heal of this result."""
    return not _states(item, when).isdisjoint(REPAIRABLE)


def skips_a_drive(item: Mapping[str, Any]) -> bool:
    """Whether an object counts as healed although a drive was offline."""
    return not item.get("detail") and "offline" in _states(item, "after")


def failure(item: Mapping[str, Any], dry: bool = False) -> str:
    """Why the object of this result is not healed; empty if it is, or if it is deleted."""
    detail = item.get("detail") or ""
    if detail.startswith(GONE):
        return ""
    return detail or ("a drive still lacks it" if not dry and is_broken(item, "after") else "")
