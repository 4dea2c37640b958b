# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate adding, removing and decommissioning pools. Pure functions, no I/O."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._engine.progress import size
from ansible_collections.oracle1.minio.plugins.module_utils._operations.pool import (
    STOPPED,
    recommission,
)

from .replacement import drive_name, margins

Facts = Mapping[str, Any]


def change(plan: Facts, info: Facts, kind: str, stop: bool = False) -> dict[str, Any]:
    """Find the pools that the inventory adds or removes, and check that the change is safe.

    Returns `problems` with their fixes, the hosts of the `added` and `removed` pools, and a `note`
    that describes the change. `shared` says whether such a pool has a host of another pool.
    `dropped` has the drives of the removed pools, by host. `first` has the arguments of the module
    pool that stop a move, which must not continue while the nodes know different pools.

    `plan`: the result of topology.plan.
    `info`: the result of oracle1.minio.cluster_info, with cluster and pools.
    `kind`: append or remove.
    `stop`: whether a running decommission or rebalance may be stopped.
    """
    wanted = [
        frozenset(
            f"{place['host']}:{place['drive']}" for layout in pool["layout"] for place in layout
        )
        for pool in plan["pools"]
    ]
    info = _without_waiting_nodes(info, wanted)
    live = _live(info, plan["pools"][0]["hosts"][0])
    problems: list[str] = []
    added = [pool for pool in wanted if pool not in live]
    removed = [number for number, pool in enumerate(live) if pool not in wanted]
    if [pool for pool in wanted if pool in live] != [pool for pool in live if pool in wanted] or (
        added and wanted[: len(live)] != live
    ):
        problems.append(
            "minio_server_pools: a pool can only be appended, and existing pools keep their hosts, "
            f"drives and order; the cluster has {_show(live)}, the inventory {_show(wanted)}"
        )
    elif kind == "append" and removed:
        problems.append(
            f"the cluster has {_show([live[number] for number in removed])}, which is not in "
            "minio_server_pools; put it back, or "
            "remove a pool with playbooks/decommission.yml and remove_pool.yml"
        )
    elif kind == "remove" and added:
        problems.append(
            f"minio_server_pools has {_show(added)}, which is new; add a pool with "
            "playbooks/expand.yml"
        )
    # In a change that is half done, two requests can reach nodes with different lists of pools.
    pools = info.get("pools") or []
    pools = [] if len(live) != len(pools) == len(wanted) else pools
    problems += [
        f"pool {pool['index'] + 1} ({_show([live[pool['index']]])}) still holds objects "
        f"({pool['state']}); put it back into minio_server_pools and empty it with "
        f"decommission.yml -e minio_topology_pool={pool['index'] + 1}"
        for pool in pools
        if kind == "remove" and pool["index"] in removed and pool["state"] != "complete"
    ]
    moves = _moves(pools if added or removed else [], info)
    problems += [
        f"{text}; wait until it has finished, or stop it by adding -e minio_topology_stop=true"
        for _arguments, text in moves
        if text and not stop
    ]
    if added or removed:
        problems += _parity_problems(plan, info) + [
            f"{item['text']}, and the nodes must restart. Start a stopped node with start.yml. If "
            "a drive or host is dead, undo the change of minio_server_pools until "
            "replace_drive.yml or replace_node.yml has finished"
            for item in margins(plan, info)
            if item["online"] and item["spare"] < 1
        ]
    come = sorted({_host(name) for pool in added for name in pool})
    go = sorted({_host(name) for number in removed for name in live[number]})
    notes = [f"the pool of {', '.join(come)} is added"] if come else []
    notes += [f"the pool of {', '.join(go)} is removed"] if go else []
    return {
        "problems": problems,
        "added": come,
        "removed": go,
        "dropped": {
            host: sorted(
                name[len(host) + 1 :]
                for number in removed
                for name in live[number]
                if _host(name) == host
            )
            for host in go
        },
        "shared": any(_host(name) in come + go for pool in live if pool in wanted for name in pool),
        "first": [arguments for arguments, _text in moves],
        "note": "; ".join(notes) or "the cluster's pools match the inventory",
    }


def _moves(pools: Sequence[Facts], info: Facts) -> list[tuple[dict[str, str], str]]:
    """Return how to stop each move, and its description if it is running.

    Some builds start a failed decommission again when a node restarts.
    """
    moves = [
        (
            {"action": "cancel_decommission", "pool": str(pool["index"])},
            f"pool {pool['index'] + 1} is being decommissioned" * (pool["state"] == "active"),
        )
        for pool in pools
        if pool["state"] in ("active", "failed")
    ]
    if (info.get("rebalance") or {}).get("state") == "active":
        moves.append(({"action": "stop_rebalance"}, "a rebalance is running"))
    return moves


def _parity_problems(plan: Facts, info: Facts) -> list[str]:
    today, then = (info.get("backend") or {}).get("standard_parity"), plan["parity"]
    if not plan["default_parity"] or today in (None, then):
        return []
    return [
        f"the parity of new objects would change from EC:{today} to EC:{then}, because its default "
        f"follows the first pool. To keep it, set minio_server_parity: {today}. To accept the "
        f"change, set minio_server_parity: {then}"
    ]


def _without_waiting_nodes(info: Facts, wanted: Sequence[Collection[str]]) -> Facts:
    """Correct what the nodes report that have restarted, and wait for peers with their pools.

    Their drives are in use, but listed as offline. Unpatched peers also pass on the pool numbers
    of such a node, so each drive gets that of the other drives in its pool.
    """
    waiting = {
        server["endpoint"]
        for server in info.get("servers", ())
        if server["state"] == "initializing"
    }
    if not waiting:
        return info
    drives = [drive for drive in info["drives"] if drive["server"] not in waiting]
    numbers = {drive_name(drive["endpoint"]): drive["pool"] for drive in drives}
    for drive in (drive for drive in info["drives"] if drive["server"] in waiting):
        pool = next((pool for pool in wanted if drive_name(drive["endpoint"]) in pool), None)
        known = [drive["pool"]] if pool is None else [numbers[n] for n in pool if n in numbers]
        drives += [{**drive, "pool": number, "state": "ok"} for number in known[:1]]
    return {**info, "drives": drives}


def room(info: Facts, number: int, limit: float) -> dict[str, Any]:
    """Check that the other pools can take the data of the pool to be decommissioned.

    Returns `problems` and `note`, and the `name` and `state` of the pool.

    `number`: the pool's position, starting at 1.
    `limit`: the maximum usage of the other pools, in percent.
    """
    pools = info.get("pools") or []
    found = next((pool for pool in pools if pool["index"] == number - 1), None)
    if found is None:
        names = "; ".join(f"{describe(info, pool['index'])}, {pool['state']}" for pool in pools)
        return {
            "problems": [
                f"minio_topology_pool is {number}, but there is no such pool; the cluster has "
                f"{names or 'only one pool: its volumes have no {a...b} pattern'}"
            ],
            "note": "",
            "name": "",
            "state": "",
        }
    others = [pool for pool in pools if pool is not found and pool["state"] == "serving"]
    held, free = found["total"] - found["free"], sum(pool["free"] for pool in others)
    total = sum(pool["total"] for pool in others)
    filled = 100 * (total - free + held) / total if total else 100.0
    back = "".join(f", or {recommission(pool)}" for pool in pools if pool["state"] in STOPPED)
    # A move waits for each drive of its target.
    away = [
        drive_name(drive["endpoint"])
        for drive in info.get("drives", ())
        if drive["state"] != "ok" and drive["pool"] in [pool["index"] for pool in others]
    ]
    problems = []
    if not others:
        problems.append(
            "no other pool accepts objects, so this pool cannot be decommissioned; add a pool "
            f"with expand.yml first{back}"
        )
    elif away and found["state"] != "complete":
        problems.append(
            "the objects cannot move while drives of the other pools are offline "
            f"({', '.join(away)}). Start a stopped node with start.yml. Replace a dead drive with "
            "replace_drive.yml, and a dead host with replace_node.yml"
        )
    elif found["state"] not in ("complete", "active") and filled > limit:
        problems.append(
            f"pool {number} holds {size(held)} and the others have {size(free)} free: after the "
            f"decommission, the other pools would be {filled:.0f} % full, more than {limit:g} %; "
            f"free some space, raise minio_topology_fill_limit, or add a pool with expand.yml{back}"
        )
    note = (
        f"{describe(info, number - 1)} is {found['state']}, and holds {size(held)}; after its "
        f"decommission, the other pools would be {filled:.0f} % full"
    )
    return {"problems": problems, "note": note, "name": found["name"], "state": found["state"]}


def describe(info: Facts, index: int) -> str:
    """Name a pool by its number, hosts and drives."""
    places = [
        drive_name(drive["endpoint"]).rpartition(":/")
        for drive in info.get("drives", ())
        if drive["pool"] == index
    ]
    hosts = ", ".join(dict.fromkeys(host for host, _colon, _path in places if host))
    paths = ", ".join(dict.fromkeys(f"/{path.lstrip('/')}" for _host, _colon, path in places))
    return f"pool {index + 1} ({' on '.join(filter(None, (paths, hosts)))})"


def _live(info: Facts, first_host: str) -> list[frozenset[str]]:
    """Return the drives of each pool. A single host names its drives by path."""
    found: dict[int, set[str]] = {}
    for drive in info["drives"]:
        if drive["pool"] >= 0:
            name = drive_name(drive["endpoint"])
            found.setdefault(drive["pool"], set()).add(
                f"{first_host}:{name}" if name.startswith("/") else name
            )
    return [frozenset(found[number]) for number in sorted(found)]


def _host(name: str) -> str:
    return name.partition(":/")[0]


def _show(pools: Sequence[Collection[str]]) -> str:
    return " | ".join(" ".join(sorted(pool)) for pool in pools)
