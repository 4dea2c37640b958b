# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server pools: their state, decommissioning, and rebalancing."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any, Callable

from .._api import builds
from .._api.client import NEVER, Client
from .._api.errors import NotKept, NotPossible, Problem, Rejected
from .._engine.action import Step, until
from .._engine.progress import Lines, Pace

NO_REBALANCE = {"state": "none", "id": "", "objects": 0, "versions": 0, "bytes": 0}
OF_ONE_POOL = ("decommission", "cancel_decommission", "recommission")
ACTIONS = ("list", *OF_ONE_POOL, "rebalance", "stop_rebalance")
SPEC: dict[str, dict[str, Any]] = {
    "action": {"type": "str", "choices": list(ACTIONS), "default": "list"},
    "pool": {"type": "str"},
    "again": {"type": "bool", "default": False},
    "wait": {"type": "bool", "default": False},
    "wait_timeout": {"type": "int", "default": 3600},
    "stall_timeout": {"type": "int", "default": 0},
    "progress_path": {"type": "path"},
}
RULES: dict[str, Any] = {"required_if": [("action", name, ["pool"]) for name in OF_ONE_POOL]}
# The states of a pool that still holds objects, but takes none.
STOPPED = ("canceled", "failed")
# MinIO rebalances a pool only if it is over 5 percentage points fuller than the whole cluster.
TOLERANCE = 0.05


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    there = look(client)
    action = params["action"]
    if action == "list":
        return Step(False, there)
    if action in OF_ONE_POOL:
        pool = _find(there["pools"], params["pool"])
        if action == "decommission":
            return _decommission(client, there, pool, params)
        return _cancel(client, there, pool, "serving" if action == "recommission" else "canceled")
    return _rebalance(client, there, params) if action == "rebalance" else _stop(client, there)


def look(client: Client) -> dict[str, Any]:
    """Return the state of each server pool, and of the current or last rebalance.

    If a pool was removed after the last rebalance, MinIO's rebalance status fails with
    InternalError (an index out of range in cmd/rebalance-admin.go). Pools are removed only while no
    rebalance runs, so that error is reported here as no rebalance. Code that waits for a running
    rebalance treats the same error as a failure.
    """
    there = pools(client)
    try:
        return {"pools": there, "rebalance": rebalance(client)}
    except Rejected as error:
        if error.code != "InternalError":
            raise
        return {"pools": there, "rebalance": {**NO_REBALANCE}}


def pools(client: Client) -> list[dict[str, Any]]:
    """Return the server pools with their decommission state, in the order of MINIO_VOLUMES.

    Returns [] if the volume list has no {1...n} pattern, because MinIO then has no pools.
    """
    try:
        found = client.admin("GET", "pools/list", attempt="list the pools").json() or []
    except Rejected as error:
        if error.code == "NotImplemented":
            return []
        raise
    return [_pool(pool) for pool in found]


def _pool(pool: Mapping[str, Any]) -> dict[str, Any]:
    info = pool.get("decommissionInfo") or {}
    started = info.get("startTime") or NEVER
    state = "active" if started != NEVER else "serving"
    for ended in ("failed", "canceled", "complete"):
        if info.get(ended):
            state = ended
    return {
        "index": pool["id"],
        "name": pool["cmdline"],
        "state": state,
        "started": "" if started == NEVER else started,
        "total": info.get("totalSize") or 0,
        "free": info.get("currentSize") or 0,
        "free_before": info.get("startSize") or 0,
        "moved": info.get("objectsDecommissioned") or 0,
        "failed": info.get("objectsDecommissionedFailed") or 0,
        "bytes_moved": info.get("bytesDecommissioned") or 0,
        "bytes_failed": info.get("bytesDecommissionedFailed") or 0,
    }


def _find(found: Sequence[dict[str, Any]], wanted: str) -> dict[str, Any]:
    for pool in found:
        if wanted in (pool["name"], str(pool["index"])):
            return pool
    names = ", ".join(f"{pool['index']} ({pool['name']})" for pool in found)
    raise NotPossible(f"there is no such pool; the pools are: {names}", subject=f"pool {wanted}")


def _subject(pool: Mapping[str, Any]) -> str:
    return f"pool {pool['index']} ({pool['name']})"


def recommission(pool: Mapping[str, Any]) -> str:
    """Return the advice for a pool whose decommission was stopped."""
    number = pool["index"] + 1
    return (
        f"put pool {number} back into service with decommission.yml -e "
        f"minio_topology_pool={number} -e minio_topology_recommission=true"
    )


def _way_out(ended: Mapping[str, Any], every: Sequence[Mapping[str, Any]]) -> str:
    """Say what to do about a decommission that did not complete."""
    free = sum(pool["free"] for pool in every if pool["state"] == "serving")
    if ended["state"] != "failed":
        return f"Run decommission.yml again, or {recommission(ended)}"
    if free < ended["total"] - ended["free"]:
        return f"The other pools lack room. Add a pool with expand.yml, or {recommission(ended)}"
    return (
        "On the pool's first node, `journalctl -u minio | grep 'cannot move'` names the objects. "
        "Repair them with heal.yml -e minio_heal_scan=deep, and run the decommission again"
    )


def _end_broken_rebalance(client: Client, there: Mapping[str, Any]) -> None:
    """MinIO starts no other move until a failed rebalance has been stopped."""
    if there["rebalance"]["state"] == "failed":
        client.admin("POST", "rebalance/stop", attempt="stop the failed rebalance")


def _require_safe_moves(client: Client, attempt: str) -> None:
    """Fail unless every node reports a build that moves objects without loss."""
    servers = builds.servers(client)
    if silent := [server["endpoint"] for server in servers if server.get("state") != "online"]:
        raise NotPossible(
            f"the build of {', '.join(silent)} is unknown; bring every node online first",
            attempt=attempt,
        )
    for server in servers:
        if builds.is_older(server, builds.UP_TO_1_4_0):
            raise NotPossible(
                f"{server['endpoint']} runs a build that can lose data in a move (commit "
                f"{server.get('commitID')}); update first, to the default build: {builds.UPDATE}",
                attempt=attempt,
            )


def _decommission(
    client: Client, there: dict[str, Any], pool: dict[str, Any], params: Mapping[str, Any]
) -> Step:
    subject, attempt, name = _subject(pool), "decommission it", pool["name"]
    if pool["state"] == "complete" and not params["again"]:
        return Step(False, there)
    if pool["state"] == "active" and not params["wait"]:
        return Step(False, there)
    begin = pool["state"] != "active"
    others = [other for other in there["pools"] if other is not pool]
    if begin and not any(other["state"] == "serving" for other in others):
        raise NotPossible(
            "no other pool can take its objects: at least one other pool must stay in service",
            subject=subject,
            attempt=attempt,
        )
    if begin and any(other["state"] == "active" for other in others):
        raise NotPossible(_busy(others), subject=subject, attempt=attempt)
    if begin and there["rebalance"]["state"] == "active":
        raise NotPossible(
            "a rebalance is running; wait until it has finished, or stop it with rebalance.yml -e "
            "minio_topology_stop=true",
            subject=subject,
            attempt=attempt,
        )
    if begin:
        _require_safe_moves(client, attempt)

    def act() -> tuple[bool, Mapping[str, Any]]:
        if begin:
            _end_broken_rebalance(client, there)
            # Identify the pool by name, because MinIO ignores the parameter for the pool's index.
            client.admin(
                "POST", "pools/decommission", {"pool": name}, repeatable=False, attempt=attempt
            )
        if params["wait"]:
            ended = until(
                lambda: _find(pools(client), name),
                lambda seen: seen["state"] != "active",
                params["stall_timeout"] or params["wait_timeout"],
                "wait for the decommission",
                _paced(_decommissioned),
                Lines(params["progress_path"]).tell,
                _progress if params["stall_timeout"] else None,
            )
            if ended["state"] != "complete":
                raise Problem(
                    f"the decommission ended as {ended['state']}: {_progress(ended)}. "
                    + _way_out(ended, pools(client)),
                    subject=subject,
                    attempt=attempt,
                )
        return begin, look(client)

    return Step(begin, there, act)


def _busy(every: Sequence[Mapping[str, Any]]) -> str:
    """Describe the first pool that takes no objects, and how to end that."""
    pool = min(
        (pool for pool in every if pool["state"] != "serving"),
        key=lambda pool: pool["state"] != "active",
    )
    number = pool["index"] + 1
    if pool["state"] == "complete":
        return f"pool {number} is decommissioned; remove it with remove_pool.yml first"
    return (
        f"pool {number} is being decommissioned ({pool['state']}); finish that with "
        f"decommission.yml -e minio_topology_pool={number}, or {recommission(pool)}"
    )


def _progress(pool: Mapping[str, Any]) -> str:
    return f"{pool['moved']} versions moved ({pool['bytes_moved']} bytes), {pool['failed']} failed"


def _paced(
    count: Callable[[Mapping[str, Any]], tuple[str, int, int]],
) -> Callable[[Mapping[str, Any]], str]:
    """Return a function that formats progress with the rate and the time left.

    `count` returns a description, the bytes done and the total bytes.
    """
    pace = Pace()

    def show(seen: Mapping[str, Any]) -> str:
        text, done, total = count(seen)
        return f"{text}: {pace.text(done, total)}"

    return show


def _decommissioned(pool: Mapping[str, Any]) -> tuple[str, int, int]:
    failed = f", {pool['failed']} failed" if pool["failed"] else ""
    return (
        f"decommission of pool {pool['index'] + 1}: {pool['moved']} versions moved{failed}",
        pool["bytes_moved"],
        pool["total"] - pool["free_before"],
    )


def _rebalanced(seen: Mapping[str, Any]) -> tuple[str, int, int]:
    return f"rebalance: {seen['versions']} versions moved", seen["bytes"], 0


def _cancel(client: Client, there: dict[str, Any], pool: dict[str, Any], goal: str) -> Step:
    """Stop a decommission. `goal` is the pool's state afterwards: canceled or serving."""
    subject, name = _subject(pool), pool["name"]
    attempt = "cancel its decommission" if goal == "canceled" else "put it back into service"
    if pool["state"] in ("serving", goal):
        return Step(False, there)
    if pool["state"] == "complete":
        raise NotPossible(
            "the decommission is already complete; remove the pool with remove_pool.yml. You can "
            "then add its drives again",
            subject=subject,
            attempt=attempt,
        )
    query = {"pool": name, **({"recommission": "true"} if goal == "serving" else {})}

    def act() -> tuple[bool, Mapping[str, Any]]:
        # While unpatched MinIO stops the decommission, it can overwrite the state "canceled" with
        # "failed", and it would resume a failed decommission after the next restart.
        for _attempt in range(10):
            client.admin("POST", "pools/cancel", query, repeatable=False, attempt=attempt)
            time.sleep(0.5)
            if (state := _find(pools(client), name)["state"]) == goal:
                return True, look(client)
        raise NotKept(
            f"the server accepted the request, but reports the pool as {state}"
            + "; only the default build can do this, so run upgrade.yml first"
            * (goal == "serving"),
            subject=subject,
            attempt=attempt,
        )

    return Step(True, there, act)


def rebalance(client: Client) -> dict[str, Any]:
    """Return the current or last rebalance. state: none, active, complete, stopped or failed."""
    try:
        status = client.admin(
            "GET", "rebalance/status", attempt="read the state of the rebalance"
        ).json()
    except Rejected as error:
        if error.code in ("XMinioAdminRebalanceNotStarted", "NotImplemented"):
            return {**NO_REBALANCE}
        raise
    moving = [pool for pool in status.get("pools") or [] if pool["status"] != "None"]
    states = {pool["status"] for pool in moving}
    stopped = (status.get("stoppedAt") or NEVER) != NEVER
    if stopped:
        state = "stopped"
    elif states & {"Failed", "Stopped"}:
        state = "failed"
    else:
        state = "active" if "Started" in states else "complete"
    totals = {
        name: sum(pool["progress"][name] for pool in moving)
        for name in ("objects", "versions", "bytes")
    }
    return {"state": state, "id": status.get("ID", ""), **totals}


def _is_uneven(client: Client) -> bool:
    """Return whether a rebalance would move data: some pool is clearly fuller than the average."""
    info = client.admin("GET", "info", attempt="read the pool usage").json()
    free: dict[int, int] = {}
    total: dict[int, int] = {}
    for server in info.get("servers") or []:
        for drive in server.get("drives") or []:
            index = drive.get("pool_index", -1)
            free[index] = free.get(index, 0) + (drive.get("availspace") or 0)
            total[index] = total.get(index, 0) + (drive.get("totalspace") or 0)
    goal = sum(free.values()) / max(sum(total.values()), 1)
    return any(goal - free[index] / max(total[index], 1) > TOLERANCE for index in free)


def _rebalance(client: Client, there: dict[str, Any], params: Mapping[str, Any]) -> Step:
    running = there["rebalance"]["state"] == "active"
    if len(there["pools"]) < 2:
        raise NotPossible(
            "there is only one pool; add another with expand.yml", attempt="rebalance"
        )
    # MinIO counts the free space of a pool that takes no objects, and suspends the fuller ones.
    if not running and any(pool["state"] != "serving" for pool in there["pools"]):
        raise NotPossible(_busy(there["pools"]), attempt="rebalance")
    begin = not running and _is_uneven(client)
    if begin:
        _require_safe_moves(client, "rebalance")
    there = {**there, "uneven": begin}
    if not begin and not (running and params["wait"]):
        return Step(False, there)

    def act() -> tuple[bool, Mapping[str, Any]]:
        if begin:
            _end_broken_rebalance(client, there)
            client.admin("POST", "rebalance/start", repeatable=False, attempt="start the rebalance")
        if params["wait"]:
            ended = until(
                lambda: rebalance(client),
                lambda seen: seen["state"] != "active",
                params["stall_timeout"] or params["wait_timeout"],
                "wait for the rebalance",
                _paced(_rebalanced),
                Lines(params["progress_path"]).tell,
                _rebalanced if params["stall_timeout"] else None,
            )
            if ended["state"] != "complete":
                raise Problem(
                    f"the rebalance ended as {ended['state']}; start it again to continue",
                    attempt="rebalance",
                )
        return begin, {**look(client), "uneven": begin}

    return Step(begin, there, act)


def _stop(client: Client, there: dict[str, Any]) -> Step:
    if there["rebalance"]["state"] != "active":
        return Step(False, there)

    def act() -> tuple[bool, Mapping[str, Any]]:
        client.admin("POST", "rebalance/stop", attempt="stop the rebalance")
        until(
            lambda: rebalance(client),
            lambda seen: seen["state"] != "active",
            30,
            "wait for the rebalance to stop",
            lambda seen: seen["state"],
        )
        return True, look(client)

    return Step(True, there, act)
