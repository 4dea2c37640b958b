# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines of a playbook that changes drives or pools: capacity and next step. No I/O."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._engine.progress import size
from ansible_collections.oracle1.minio.plugins.module_utils._operations.cluster_info import space
from ansible_collections.oracle1.minio.plugins.module_utils._operations.pool import (
    STOPPED,
    recommission,
)

from .pools import describe, room

Facts = Mapping[str, Any]
# The share of the usable capacity at which the default alert fires.
FULL = 0.8


def pool_room(
    info: Facts, number: int | None = None, limit: float = 100, freed: Facts | None = None
) -> dict[str, Any]:
    """The filter: check the room for pool `number`, or without a number return the `summary`."""
    return {"summary": summary(info, freed)} if number is None else room(info, number, limit)


def summary(info: Facts, freed: Mapping[str, Sequence[str]] | None = None) -> list[str]:
    """Return a line for the cluster and for each of several pools, and the next steps.

    `info`: the result of oracle1.minio.cluster_info, with cluster and pools.
    `freed`: the drives of a pool that was just removed, by host.
    """
    pools = info["pools"] or [{"index": 0, "state": "serving"}]
    spaces = {pool["index"]: space(info, pool["index"]) for pool in pools}
    serving = [spaces[pool["index"]] for pool in pools if pool["state"] == "serving"]
    total, free = (sum(one[part] for one in serving) for part in (0, 1))
    lines = [f"Capacity: {_usage(total, free)}, EC:{info['backend']['standard_parity']}"]
    lines += [
        f"Capacity: {describe(info, pool['index'])}: {_usage(*spaces[pool['index']])}"
        + ", takes no new objects" * (pool["state"] != "serving")
        for pool in pools
        if len(pools) > 1
    ]
    steps = [step for pool in pools if (step := _unfinished(pool))]
    if _is_full(total, free):
        steps.append(f"the cluster is over {FULL:.0%} full; add a pool with expand.yml")
    elif not steps and any(_is_full(*one) for one in serving):
        steps.append(
            "new objects go to the pools with room. To spread the old ones too, run rebalance.yml"
        )
    if freed:
        steps.append(_reuse(info, freed))
    return lines + [f"Next: {step}." for step in steps or ["nothing is left to do"]]


def _is_full(total: int, free: int) -> bool:
    return total - free > FULL * total


def _usage(total: int, free: int) -> str:
    return (
        f"{size(total)} usable, {size(free)} free ({100 - 100 * free / max(total, 1):.0f} % full)"
    )


def _unfinished(pool: Facts) -> str:
    number = pool["index"] + 1
    if pool["state"] == "complete":
        return (
            f"pool {number} is empty. Remove it from minio_server_pools, move hosts without "
            "another pool to the group minio_decommissioned, and run remove_pool.yml. Its nodes "
            "must stay online until then"
        )
    if pool["state"] == "serving":
        return ""
    back = f", or {recommission(pool)}" * (pool["state"] in STOPPED)
    return f"empty pool {number} with decommission.yml -e minio_topology_pool={number}{back}"


def _reuse(info: Facts, freed: Mapping[str, Sequence[str]]) -> str:
    nodes = {server["endpoint"].rpartition(":")[0] for server in info["servers"]}
    gone = ", ".join(host for host in freed if host not in nodes)
    drives = ", ".join(f"{host}:{path}" for host, paths in freed.items() for path in paths)
    return (
        f"switch off {gone}, and remove them from the inventory. "
        * bool(gone)
        + f"{drives} are free, but still mounted. To pull or reuse them, see "
        "docs/topology.md#remove-a-pool"
    )
