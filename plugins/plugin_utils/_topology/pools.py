# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Validate adding, removing and decommissioning pools. Pure functions, no I/O."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._engine.progress import size

from .replacement import drive_name, margins

Facts = Mapping[str, Any]


def change(plan: Facts, info: Facts, kind: str) -> dict[str, Any]:
    """Find the pools that the inventory adds or removes, and check that the change is safe.

    Returns `problems` with their fixes, the hosts of the `added` and `removed` pools, and a `note`
    that describes the change. `shared` says whether such a pool has a host of another pool.
    `dropped` has the drives of the removed pools, by host.

    `plan`: the result of oracle1.minio.topology.
    `info`: the result of oracle1.minio.cluster_info, with cluster and pools.
    `kind`: append or remove.
    """
    wanted = [
        frozenset(
            f"{place['host']}:{place['drive']}" for layout in pool["layout"] for place in layout
        )
        for pool in plan["pools"]
    ]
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
    for pool in info.get("pools") or []:
        if kind == "append" and added and pool["state"] != "serving":
            problems.append(
                f"pool {pool['index'] + 1} is being decommissioned ({pool['state']}); finish "
                "that first with decommission.yml"
            )
        if kind == "remove" and pool["index"] in removed and pool["state"] != "complete":
            problems.append(
                f"pool {pool['index'] + 1} ({_show([live[pool['index']]])}) still holds objects "
                f"({pool['state']}); put it back into minio_server_pools and empty it with "
                f"decommission.yml -e minio_topology_pool={pool['index'] + 1}"
            )
    if (info.get("rebalance") or {}).get("state") == "active":
        problems.append(
            "a rebalance is running; wait until it finishes, or stop it with rebalance.yml -e "
            "minio_topology_stop=true"
        )
    if added or removed:
        problems += [
            f"{item['text']}; bring the drives back online before the nodes restart"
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
        "note": "; ".join(notes) or "the cluster's pools match the inventory",
    }


def room(info: Facts, number: int, limit: float) -> dict[str, Any]:
    """Check that the other pools have room for the data of the pool to be decommissioned.

    Returns `problems` and `note`, and the `name` and `state` of the pool.

    `number`: the pool's position, starting at 1.
    `limit`: the maximum usage of the other pools, in percent.
    """
    pools = info.get("pools") or []
    found = next((pool for pool in pools if pool["index"] == number - 1), None)
    if found is None:
        names = (
            ", ".join(f"{pool['index'] + 1} ({pool['state']})" for pool in pools)
            or "(none listed: its volumes have no {a...b} pattern)"
        )
        return {
            "problems": [
                f"minio_topology_pool is {number}, but there is no such pool; the cluster has the "
                f"pools {names}"
            ],
            "note": "",
            "name": "",
            "state": "",
        }
    others = [pool for pool in pools if pool is not found and pool["state"] == "serving"]
    held, free = found["total"] - found["free"], sum(pool["free"] for pool in others)
    total = sum(pool["total"] for pool in others)
    filled = 100 * (total - free + held) / total if total else 100.0
    problems = []
    if not others:
        problems.append(
            "no other pool accepts objects, so this pool cannot be decommissioned; add a pool "
            "with expand.yml first"
        )
    elif found["state"] not in ("complete", "active") and filled > limit:
        problems.append(
            f"pool {number} holds {size(held)} and the others have {size(free)} free: after the "
            f"decommission, the other pools would be {filled:.0f} % full, more than {limit:g} %; "
            "free some space, add a pool with expand.yml, or raise minio_topology_fill_limit"
        )
    note = (
        f"pool {number} ({found['state']}) holds {size(held)}; after its decommission, the other "
        f"pools would be {filled:.0f} % full"
    )
    return {"problems": problems, "note": note, "name": found["name"], "state": found["state"]}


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
