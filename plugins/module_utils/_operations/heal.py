# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a heal on demand, and read the status of MinIO's background healing."""

from __future__ import annotations

import contextlib
import json
import os
import time
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any
from urllib.parse import urlsplit

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._api.heals import GONE, NOT_IN_PREFIX, SYSTEM, Heal, end, failure, is_broken, retries
from .._engine.action import Step, until
from .._engine.progress import Lines, Pace
from .._engine.references import demand
from .._engine.validation import FILLED
from .losses import advice

SPEC: dict[str, dict[str, Any]] = {
    "action": {"type": "str", "choices": ["start", "status", "drives"], "default": "start"},
    "drives": {"type": "list", "elements": "str", "default": []},
    "bucket": {"type": "str", **FILLED},
    "prefix": {"type": "str", **FILLED},
    "recursive": {"type": "bool", "default": True},
    "scan_mode": {"type": "str", "choices": ["normal", "deep"], "default": "normal"},
    "remove_dangling": {"type": "bool", "default": False},
    "dry_run": {"type": "bool", "default": False},
    "wait": {"type": "bool", "default": True},
    "wait_timeout": {"type": "int", "default": 3600},
    "stall_timeout": {"type": "int", "default": 0},
    "state_path": {"type": "path"},
    "use_timeout": {"type": "int", "default": 300},
    "progress_path": {"type": "path"},
}
RULES: dict[str, Any] = {"required_by": {"prefix": ["bucket"]}}
# Seconds for which a replaced drive must look healed. The servers' caches show the old drive for up
# to two seconds, and a new one looks healthy for a moment before it reports that it is healing.
STEADY = 3.0
SCAN_MODES = {"normal": 1, "deep": 2}
MOST_PROBLEMS = 20
# Number of times to retry objects that failed to heal. They may just have been locked.
RETRIES = 2
# Do not retry more failed objects than this: locks cannot explain so many.
MOST_RETRIED = 1000
# Seconds to wait before a retry, so that the locks can expire, and after an interruption.
PAUSE = 5.0
# Seconds between writes of the file state_path, and the age at which it is ignored.
SAVE_INTERVAL, STATE_LIFE = 5.0, 86400
EVERYTHING = {"recursive": True, "dry_run": False, "state_path": None}
NOTHING = {"scanned": 0, "healed": 0, "failed": 0, "removed": 0, "bytes_healed": 0}


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    if params["action"] == "status":
        return Step(False, {"action": "status", **background(client)})
    if params["action"] == "drives":
        return _drives_step(client, params)
    bucket, prefix = params["bucket"] or "", params["prefix"] or ""
    if NOT_IN_PREFIX.search(prefix):
        raise NotPossible(
            "MinIO finds no objects to heal under a prefix with characters other than letters, "
            "digits, / - _ . and ~: heal a shorter prefix, or the whole bucket",
            subject=f"prefix {prefix}",
            attempt="heal it",
        )
    if bucket:
        # Check that the bucket exists: healing a missing bucket only returns a delayed internal
        # error.
        demand(client, "bucket", bucket, "heal it")
    return _heal_step(client, params, bucket, prefix)


def _heal_step(client: Client, params: Mapping[str, Any], bucket: str, prefix: str) -> Step:
    """Heal the whole cluster, one bucket, or one prefix."""
    dry, wait = params["dry_run"], params["wait"]
    about = {"action": "start", "bucket": bucket, "prefix": prefix, "dry_run": dry}
    path = bucket + (f"/{prefix}" if prefix else "")

    def act() -> tuple[bool, Mapping[str, Any]]:
        began = time.monotonic()
        found = Walk(client, path, params).run()
        parts, failed = found.parts, found.failed
        for _retry in range(0 if dry else RETRIES):
            if not 0 < _sum(parts)["failed"] <= MOST_RETRIED:
                break
            time.sleep(PAUSE)
            more = Tally()
            for narrow, recursive in retries(failed):
                again = {**params, "recursive": recursive and params["recursive"]}
                Walk(client, max(narrow, path, key=len) if recursive else narrow, again, more).run()
            failed = {name: why for name, why in more.failed.items() if name in failed}
            for owner, part in parts.items():
                part["failed"] = len(_of_bucket(failed, owner))
                for name in ("healed", "removed", "bytes_healed"):
                    part[name] += more.parts.get(owner, NOTHING)[name]
        counts = _sum(parts)
        value = {
            **about,
            "state": "finished" if wait else "running",
            "seconds": round(time.monotonic() - began, 1),
            **counts,
            "problems": _problems(failed),
            "buckets": [
                {"bucket": owner, **part, "problems": _problems(_of_bucket(failed, owner))}
                for owner, part in sorted(parts.items())
                if owner not in ("", SYSTEM)
            ],
        }
        if not wait:
            return not dry, value
        return bool(counts["removed"] or (counts["healed"] and not dry)), value

    nothing = {**NOTHING, "problems": [], "buckets": []}
    return Step(False, {**about, "state": "not started", "seconds": 0.0, **nothing}, act)


def _sum(parts: Mapping[str, Mapping[str, int]]) -> dict[str, int]:
    return {name: sum(part[name] for part in parts.values()) for name in NOTHING}


def _of_bucket(failed: Mapping[str, str], bucket: str) -> dict[str, str]:
    return {name: why for name, why in failed.items() if name.partition("/")[0] == bucket}


def _problems(failed: Mapping[str, str]) -> list[str]:
    return [f"{name}: {why}" for name, why in list(failed.items())[:MOST_PROBLEMS]]


@dataclass
class Tally:
    """The results of a heal so far, which the file state_path holds.

    parts: the counts by bucket.
    position: up to where they go, if the server reports that.
    subject: the cluster, path and options of the heal.
    drives: those that were online at the start, all of which the heal must check.
    """

    parts: dict[str, dict[str, int]] = field(default_factory=dict)
    failed: dict[str, str] = field(default_factory=dict)
    position: dict[str, Any] | None = None
    subject: list[Any] = field(default_factory=list)
    drives: list[str] = field(default_factory=list)
    began: float = field(default_factory=time.time)


class Walk:
    """The heal of one path. On the patched server it continues after an interruption.

    With `retry`, it adds its results there, and neither continues nor estimates its time.
    """

    def __init__(
        self, client: Client, path: str, params: Mapping[str, Any], retry: Tally | None = None
    ) -> None:
        self._client, self._path, self._params = client, path, params
        self._options = {
            "recursive": params["recursive"],
            "dryRun": params["dry_run"],
            "remove": params["remove_dangling"],
            "recreate": False,
            "scanMode": SCAN_MODES[params["scan_mode"]],
            "updateParity": False,
            "nolock": False,
        }
        self._resumes = retry is None and params["wait"]
        self._file = params["state_path"] if self._resumes else None
        self._tally = self._load() if self._resumes else retry or Tally()
        self._total = self._versions() if self._resumes else 0
        self._pace = Pace(unit=lambda number: f"{number:.0f}")
        self._heal: Heal | None = None
        self._saved, self._interrupted = time.monotonic(), 0.0

    def run(self) -> Tally:
        params = self._params
        self._heal = self._start()
        if not params["wait"]:
            return self._tally
        status = until(
            self._look,
            lambda seen: seen["Summary"] in ("finished", "stopped"),
            params["stall_timeout"] or params["wait_timeout"],
            "wait for the heal",
            self._show,
            Lines(params["progress_path"]).tell,
            (lambda _seen: _sum(self._tally.parts)) if params["stall_timeout"] else None,
        )
        if status["Summary"] == "stopped":
            reason = status.get("Detail") or "the server stopped it"
            raise Problem(reason, attempt="finish the heal")
        if self._file:
            with contextlib.suppress(OSError):
                os.remove(self._file)
        return self._tally

    def _ask(self, below: str, query: Mapping[str, str], body: Any) -> Any:
        # A request without a body polls the heal. Do not retry it after an error: MinIO sends each
        # result only once, so the retry would hide that results were lost.
        attempt = "read the heal's progress" if body is None else "start the heal"
        return self._client.admin(
            "POST", f"heal/{below}", query, body, repeatable=body is not None, attempt=attempt
        ).json()

    def _start(self) -> Heal:
        position = {"position": self._tally.position or {}} if self._resumes else {}
        return Heal(self._ask, self._path, {**self._options, **position})

    def _optional(self, command: str) -> dict[str, Any]:
        """Return the response, or {} if the account may heal but not read this."""
        try:
            return self._client.admin("GET", command, attempt="read the cluster's state").json()
        except Rejected as problem:
            if problem.status != 403:
                raise
            return {}

    def _versions(self) -> int:
        """Return how many versions the heal will scan, as of MinIO's last count, or 0."""
        if "/" in self._path or not self._params["recursive"]:
            return 0
        with contextlib.suppress(Problem):
            return sum(
                max(usage.get("versionsCount") or 0, usage.get("objectsCount") or 0)
                for name, usage in (
                    self._optional("datausageinfo").get("bucketsUsageInfo") or {}
                ).items()
                if self._path in ("", name)
            )
        return 0

    def _load(self) -> Tally:
        """Return the results of an earlier run, unless a drive may have changed behind them."""
        info = self._optional("info")
        new = Tally(
            subject=[info.get("deploymentID"), self._path, self._options], drives=_online(info)
        )
        if not self._file or not info:
            return new
        try:
            with open(self._file, encoding="utf-8") as file:
                age, old = new.began - os.fstat(file.fileno()).st_mtime, Tally(**json.load(file))
        except (OSError, ValueError, TypeError):
            return new
        uptime = min(
            (item.get("uptime") or 0 for item in info["servers"] if item["state"] == "online"),
            default=0,
        )
        same = old.subject == new.subject and set(new.drives) <= set(old.drives)
        if not same or age > STATE_LIFE or not 0 <= new.began - old.began <= uptime:
            return new
        old.drives = new.drives
        return old

    def _save(self) -> None:
        if not self._file or time.monotonic() - self._saved < SAVE_INTERVAL:
            return
        self._saved = time.monotonic()
        # The file only saves time, so a controller that cannot write it still heals.
        with contextlib.suppress(OSError):
            os.makedirs(os.path.dirname(os.path.abspath(self._file)), 0o700, exist_ok=True)
            handle = os.open(self._file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
            with open(handle, "w", encoding="utf-8") as file:
                json.dump(asdict(self._tally), file)

    def _look(self) -> Mapping[str, Any]:
        try:
            if self._heal is None:
                self._require_drives()
                self._heal = self._start()
            return self._read(self._heal)
        except Problem as problem:
            self._interrupted = self._interrupted or time.monotonic()
            overdue = time.monotonic() - self._interrupted > self._params["use_timeout"]
            denied = isinstance(problem, Rejected) and problem.status == 403
            if self._tally.position is None or overdue or denied:
                raise
            if self._heal is not None:
                with contextlib.suppress(Problem):
                    end(self._ask, self._path, self._heal.token)
            self._heal = None
            time.sleep(PAUSE)
            return {"Summary": "interrupted", "Detail": problem.reason}

    def _require_drives(self) -> None:
        if self._tally.drives:
            _refuse_offline(set(self._tally.drives) - set(_online(self._optional("info"))))

    def _read(self, heal: Heal) -> Mapping[str, Any]:
        # MinIO pauses the heal when too many results are unread, so keep reading while any arrive.
        tally, deadline = self._tally, time.monotonic() + 1
        while True:
            items, status = heal.read()
            if heal.position is not None:
                tally.position = tally.position or {}
                _refuse_offline(_skipped(items) & set(tally.drives))
                if status["Summary"] == "stopped":
                    self._require_drives()
            for item in items:
                part = tally.parts.setdefault(item.get("bucket") or "", dict(NOTHING))
                count(part, tally.failed, item, self._params["dry_run"])
            if heal.position not in (None, tally.position):
                tally.position, self._interrupted = heal.position, 0.0
                self._save()
            if not items or time.monotonic() > deadline:
                return status

    def _show(self, status: Mapping[str, Any]) -> str:
        counts = _sum(self._tally.parts)
        text = (
            f"{counts['scanned']} objects scanned, {counts['healed']} healed, {counts['failed']} "
            "failed"
        )
        if status["Summary"] == "interrupted":
            return f"{text}; waiting to continue: {status['Detail']}"
        return f"{text}: {self._pace.text(counts['scanned'], self._total)}" if self._total else text


def _online(info: Mapping[str, Any]) -> list[str]:
    return [
        drive.get("endpoint", "")
        for server in info.get("servers") or []
        for drive in server.get("drives") or []
        if drive.get("state") == "ok"
    ]


def _skipped(items: Sequence[Mapping[str, Any]]) -> set[str]:
    """Return the drives that were offline when one of these objects was healed."""
    return {
        drive.get("endpoint", "")
        for item in items
        if item.get("type") == "object"
        for drive in (item.get("after") or {}).get("drives") or []
        if drive.get("state") == "offline"
    }


def _refuse_offline(drives: set[str]) -> None:
    if drives:
        names = ", ".join(sorted(map(drive_name, drives)))
        raise Problem(f"{names} went offline", attempt="finish the heal")


def count(
    counts: dict[str, Any], failed: dict[str, str], item: Mapping[str, Any], dry: bool
) -> None:
    """Count one item of MinIO's heal results in `counts`. Record its error, if any, in `failed`.

    In a dry run, MinIO reports the same drive states before and after.
    """
    reason = failure(item, dry)
    counts["scanned"] += item.get("type") == "object"
    if not reason and (item.get("detail") or "").startswith(GONE):
        counts["removed"] += 1
    elif reason:
        counts["failed"] += 1
        if len(failed) < MOST_RETRIED:
            failed[_name(item)] = reason
    elif is_broken(item, "before"):
        counts["healed"] += 1
        counts["bytes_healed"] += item.get("objectSize") or 0


def _name(item: Mapping[str, Any]) -> str:
    """Return bucket/object, plus the version id if the object has one."""
    path = "/".join(part for part in (item.get("bucket"), item.get("object")) if part)
    version = item.get("versionId", "null")
    return path if version in ("", "null") else f"{path} (version {version})"


def background(client: Client) -> dict[str, Any]:
    """Return the status of background healing, which covers new drives and incomplete objects."""
    state = client.admin(
        "POST",
        "background-heal/status",
        looks=True,
        attempt="read the state of the background heal",
    ).json()
    drives = [drive for item in state.get("sets") or [] for drive in item.get("disks") or []]
    queues = (state.get("mrf") or {}).values()
    return {
        "servers_offline": sorted(state.get("offline_nodes") or []),
        "scanned": state.get("ScannedItemsCount") or 0,
        "items_healed": sum(queue.get("items_healed") or 0 for queue in queues),
        "bytes_healed": sum(queue.get("bytes_healed") or 0 for queue in queues),
        "drives": sorted(
            (_drive(drive) for drive in drives if drive.get("healing") or drive.get("heal_info")),
            key=lambda drive: drive["endpoint"],
        ),
    }


def _drive(drive: Mapping[str, Any]) -> dict[str, Any]:
    tracker = drive.get("heal_info") or {}
    total = tracker.get("objects_total_count") or 0
    done = sum(tracker.get(name) or 0 for name in ("items_healed", "items_failed", "items_skipped"))
    return {
        "endpoint": drive.get("endpoint", ""),
        "pool": drive.get("pool_index", -1),
        "set": drive.get("set_index", -1),
        "healed": tracker.get("items_healed") or 0,
        "failed": tracker.get("items_failed") or 0,
        "bytes_done": tracker.get("bytes_done") or 0,
        "bytes_total": tracker.get("objects_total_size") or 0,
        "percent": min(100, done * 100 // total) if total else 0,
        "bucket": tracker.get("current_bucket") or "",
        "finished": bool(tracker.get("finished")),
    }


def _drives_step(client: Client, params: Mapping[str, Any]) -> Step:
    """Wait until the drives are online and fully healed."""
    wanted, began = params["drives"], time.monotonic()

    def value(seen: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
        return {
            "action": "drives",
            "drives": list(seen),
            "seconds": round(time.monotonic() - began, 1),
            **{name: sum(drive[name] for drive in seen) for name in ("healed", "failed")},
            "bytes_healed": sum(drive["bytes_done"] for drive in seen),
        }

    def look() -> list[dict[str, Any]]:
        return replaced(
            client.admin("GET", "info", attempt="read the state of the drives").json(), wanted
        )

    there = look()
    absent = sorted(set(wanted) - {drive["name"] for drive in there})
    if absent:
        raise NotPossible(
            "the cluster has no such drive; name each drive as host:path, as in "
            "minio1:/mnt/minio/drive1",
            subject=", ".join(absent),
            attempt="wait for its heal",
        )

    def act() -> tuple[bool, Mapping[str, Any]]:
        pace, online, unfinished = Pace(), began, time.monotonic()

        def whole(seen: Sequence[Mapping[str, Any]]) -> bool:
            nonlocal online, unfinished
            unused = [
                f"{drive['name']} is {drive['state']}" for drive in seen if drive["state"] != "ok"
            ]
            if not unused:
                online = time.monotonic()
            elif time.monotonic() - online > params["use_timeout"]:
                raise Problem(
                    f"not online within {params['use_timeout']} seconds: {', '.join(unused)}",
                    attempt="wait for the drives to come online",
                )
            if not all(drive["finished"] for drive in seen):
                unfinished = time.monotonic()
            return time.monotonic() - unfinished >= STEADY

        seen = until(
            look,
            whole,
            params["stall_timeout"] or params["wait_timeout"],
            "wait for the drives",
            lambda drives: _how_far(drives, pace),
            Lines(params["progress_path"]).tell,
            _rebuilt if params["stall_timeout"] else None,
        )
        if any(drive["failed"] for drive in seen):
            # The drive's count names no object, and stays when they have been repaired or deleted.
            left = Walk(client, "", {**params, **EVERYTHING}).run().failed
            if left:
                raise Problem(
                    f"objects that could not be rebuilt: {'; '.join(_problems(left))}. "
                    + f"{advice(_problems(left))} verify.yml names any further losses.",
                    attempt="heal the drives",
                )
        return False, value(seen)

    return Step(False, value(there), act if params["wait"] else None)


def _rebuilt(drives: Sequence[Mapping[str, Any]]) -> list[int]:
    return [drive["healed"] + drive["failed"] for drive in drives]


def replaced(info: Mapping[str, Any], wanted: Sequence[str]) -> list[dict[str, Any]]:
    """Return the heal status of the `wanted` drives, or of all drives if `wanted` is empty."""
    every = [drive for server in info.get("servers") or [] for drive in server.get("drives") or []]
    found = []
    for drive in every:
        name = drive_name(drive.get("endpoint", ""))
        if wanted and name not in wanted:
            continue
        peers = [
            other.get("usedspace") or 0
            for other in every
            if other is not drive
            and not other.get("healing")
            and all(other.get(key) == drive.get(key) for key in ("pool_index", "set_index"))
        ]
        state = drive.get("state") or "unknown"
        found.append(
            {
                **_drive(drive),
                "name": name,
                "state": state,
                "used": drive.get("usedspace") or 0,
                # The used bytes of the fullest other drive in the same erasure set. This estimates
                # how full the replaced drive will be when it is healed.
                "used_by_others": max(peers, default=0),
                "finished": state == "ok" and not drive.get("healing"),
            }
        )
    return sorted(found, key=lambda drive: drive["name"])


def drive_name(endpoint: str) -> str:
    """Convert a drive's endpoint URL to host:path. A plain path is returned unchanged."""
    parts = urlsplit(endpoint)
    return f"{parts.hostname}:{parts.path}" if parts.hostname else endpoint


def _how_far(drives: Sequence[Mapping[str, Any]], pace: Pace) -> str:
    """Format the heal progress of all drives as one line.

    Progress is based on used space, because MinIO's own total is only as recent as its last scan.
    """
    open_ = [drive for drive in drives if not drive["finished"]] or drives
    states = ", ".join(
        f"{drive['name']} {'is healing' if drive['state'] == 'ok' else 'is ' + drive['state']}"
        for drive in open_[:4]
    )
    more = f" and {len(open_) - 4} more" if len(open_) > 4 else ""
    if any(drive["state"] == "ok" for drive in open_):
        far = pace.text(
            sum(drive["used"] for drive in drives), sum(drive["used_by_others"] for drive in drives)
        )
        return f"{states}{more}: {sum(drive['healed'] for drive in drives)} objects, {far}"
    return f"{states}{more}: not online yet"
