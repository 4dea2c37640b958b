# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the order in which MinIO nodes start and restart, from each node's current state.

Pure functions, no I/O. A restarted node with new settings becomes ready only when enough peers have
the same settings. Its drives are already in use while it waits. There are two strategies:

Rolling restart (`_in_turn`): nodes with old and new settings serve requests side by side.

Pool change (`_by_sides`): a node cannot find objects in a pool that it does not know. So requests
go either to the nodes with the old pool list or to those with the new one, never to both.
"""

from __future__ import annotations

import itertools
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._facts.encryption import SERVICES
from ansible_collections.oracle1.minio.plugins.module_utils._node.process import (
    NOT_COMPARED,
    settings_change,
)

States = Mapping[str, Mapping[str, Any]]

# MinIO environment variables that describe the pools, each with the restart reason that the user
# sees. They must be equal on all nodes. expand.yml and remove_pool.yml change them without
# downtime.
LISTS = {
    "MINIO_VOLUMES": "the volume list changes",
    "MINIO_ARGS": "the volume list changes",
    "MINIO_ENDPOINTS": "the volume list changes",
    "MINIO_ERASURE_SET_DRIVE_COUNT": "the erasure sets change",
    "ORACLE1_CONFIG_REVISION": "the volume list changes",
}
# MinIO environment variables that can change only if all nodes restart at once, each with the
# reason that the user sees.
NOT_BRIDGED = {
    "MINIO_ROOT_USER": (
        "the root credentials change, and nodes authenticate to each other with these credentials"
    ),
    "MINIO_ROOT_PASSWORD": (
        "the root credentials change, and nodes authenticate to each other with these credentials"
    ),
    **dict.fromkeys(
        itertools.chain(*SERVICES.values()),
        "nodes without the new encryption key cannot read data that the other nodes encrypt",
    ),
}


@dataclass
class Round:
    """One step of a cluster restart: the nodes to start or restart, and how to do it.

    `text`: the description that the operator sees.
    `kind`: "start", "alone" (one node restarts while the others serve) or "together" (downtime).
    `drained`: the nodes that get no requests during the step.
    `resumes`: the drained nodes get requests again at the end of the step.
    `changes_sides`: requests switch to the nodes with the new pool list in this step.
    `first`: this is the first restart of the plan.
    `trial`: smoke-test the settings and the binary in a temporary server first.
    `waiting`, `behind`, `pools_differ` and `wait_for` are options of server_restart.
    """

    kind: str
    nodes: list[str]
    text: str = ""
    drained: list[str] = field(default_factory=list)
    resumes: bool = False
    changes_sides: bool = False
    first: bool = False
    trial: bool = False
    waiting: list[str] = field(default_factory=list)
    behind: list[str] = field(default_factory=list)
    pools_differ: bool = False
    wait_for: str = "serving"


def plan(
    states: States,
    nodes: Sequence[str],
    topology: Mapping[str, Any],
    added: Collection[str] | None = None,
    drained: Sequence[str] = (),
    restart_all: bool = False,
    together: str = "",
    allow_down: bool = False,
    allow_outage: bool = True,
    defer: bool = False,
    excluded: Collection[str] = (),
    is_maintenance: bool = False,
) -> dict[str, Any]:
    """Plan a cluster restart. Return its steps as `rounds`, and the `problems` that forbid it.

    `states`: the result of server_info by node. A node without one counts as missing.
    `topology`: the result of topology.plan.
    `added`: the nodes of new pools. Anything but None allows a pool change without downtime.
    `drained`: nodes that the inventory drains.
    `restart_all`: also restart nodes that do not need it.
    `together`: a reason to restart all nodes at once that `states` does not show.
    `allow_down`: restart nodes although others are missing.
    `allow_outage`: if false, a restart of all nodes at once is a problem.
    `defer`: only start nodes, and return those that need a restart as `deferred`.
    `excluded`: the nodes that --limit leaves out, and whose hosts answer.
    `is_maintenance`: the user has chosen the nodes, so the others need no restart.
    """
    here = [node for node in nodes if (states.get(node) or {}).get("active_state")]
    missing = [node for node in nodes if node not in here]
    down = [node for node in here if not states[node]["running"]]
    due = [
        node
        for node in here
        if states[node]["running"] and (states[node]["restart_due"] or restart_all)
    ]
    deferred, due = (due, []) if defer else ([], due)
    changing = variables(reason for node in due for reason in states[node]["reasons"])
    survives = topology["survives_nodes"]
    problems: list[str] = []
    if added is not None and survives > 0 and not changing & NOT_BRIDGED.keys():
        problems = _stopped(
            [node for node in nodes if node not in added and node in missing + down]
        )
        rounds = _by_sides(nodes, added, down, due, topology["pools"])
    else:
        outage = together or _outage(changing, len(nodes), survives)
        if due and outage:
            rounds = [_at_once(due + down, outage)]
            if not allow_outage:
                problems = [
                    f"{rounds[0].text}; set minio_server_allow_outage: true to accept that downtime"
                ]
        else:
            rounds = _in_turn(states, here, down, due, len(nodes))
        # A node cannot take a new binary or shared setting before its peers do.
        is_alone = not outage and not any(compared(states[node]["reasons"]) for node in due)
        if is_maintenance and is_alone:
            missing = [node for node in missing if node not in excluded]
        if due and missing and is_maintenance and set(missing) <= set(excluded) and not allow_down:
            why = outage or "a new binary or setting must reach all nodes"
            problems = [f"{', '.join(due)} cannot restart alone, because {why}; remove --limit"]
        elif due and missing and not allow_down:
            problems = [
                f"a restart is due on {', '.join(due)}, but {', '.join(missing)} cannot be seen "
                "in this play (down, or excluded by --limit); run the playbook for all nodes, "
                "or bring the missing nodes back. If the cluster can spare another node, you can "
                "set minio_server_allow_down: true"
            ]
    serving = set(nodes) - set(added or ())
    for item in rounds:
        both = [node for node in drained if node not in item.drained] + item.drained
        # Drain this step's nodes and those that the inventory drains. If no node would be left to
        # serve requests, drain only this step's nodes.
        item.drained = both if serving - set(both) else item.drained
    alone = [item for item in rounds if item.kind == "alone"]
    spare = survives - 1 - len(set(missing) - set(excluded))
    margin = f"survives the loss of {spare} more nodes" if spare >= 0 else "can be lost"
    for number, item in enumerate(alone, start=1):
        item.first = number == 1
        item.text = (
            f"node {item.nodes[0]} restarts, {number} of {len(alone)}, without requests to "
            f"{', '.join(item.drained)} (drained); meanwhile write quorum {margin}"
        )
    # Smoke-test the new settings only before the first node's restart. One test is enough, because
    # all nodes get the same environment and binary.
    for item in [item for item in alone if settings_change(states[item.nodes[0]]["reasons"])][:1]:
        item.trial = True
    return {"rounds": [asdict(item) for item in rounds], "problems": problems, "deferred": deferred}


def blocking(reasons: Iterable[str], joining: bool = False) -> list[str]:
    """List the changed MinIO environment variables that need a restart in this run.

    The restart cannot be postponed, because other hosts depend on these variables.
    With `joining`, return instead the changed variables that would keep a new node from joining.
    """
    if joining:
        return sorted(name for name in variables(reasons) if compared([f"environment:{name}"]))
    return sorted(variables(reasons) & {*LISTS, *NOT_BRIDGED, "MINIO_OPTS"})


def variables(reasons: Iterable[str]) -> set[str]:
    return {reason.partition(":")[2] for reason in reasons if reason.startswith("environment:")}


def compared(reasons: Collection[str]) -> bool:
    """Whether a restart changes the binary or a setting that must match on all MinIO nodes.

    MinIO compares these with its peers at startup.
    """
    return "binary" in reasons or any(
        name.startswith("MINIO_") and name not in NOT_COMPARED for name in variables(reasons)
    )


def _outage(changing: Collection[str], nodes: int, survives: int) -> str:
    if nodes == 1:
        return "it is the only node"
    if survives < 1:
        return "this topology does not survive the loss of a node"
    return next(
        (why for name, why in sorted((LISTS | NOT_BRIDGED).items()) if name in changing), ""
    )


def _start(nodes: Sequence[str], wait_for: str, behind: Sequence[str]) -> list[Round]:
    text = f"{', '.join(nodes)} {'starts' if len(nodes) == 1 else 'start'}"
    return (
        [Round("start", list(nodes), text, wait_for=wait_for, behind=list(behind))] if nodes else []
    )


def _at_once(nodes: Sequence[str], why: str) -> Round:
    return Round(
        "together",
        list(nodes),
        f"{', '.join(nodes)} {'is' if len(nodes) == 1 else 'are'} restarted at once, because "
        f"{why}: the cluster does not answer for some seconds",
        trial=True,
    )


def _in_turn(
    states: States, here: Sequence[str], down: Sequence[str], due: Sequence[str], count: int
) -> list[Round]:
    """Plan a rolling restart. Stopped nodes start together, then the others restart one by one."""
    reasons = [reason for node in due for reason in states[node]["reasons"]]
    # How many peers must have the same settings before a restarted MinIO node becomes ready: half
    # of the other nodes (see verifyServerSystemConfig in MinIO's source).
    needed = (count - 1) // 2 if compared(reasons) else 0
    waiting = [node for node in here if states[node]["active_state"] == "activating"]
    alike = sum(states[node]["running"] and not states[node]["restart_due"] for node in here)
    alike += len(down)
    ready = not down or alike > needed
    rounds = _start(
        down, "serving" if ready else "joined", [node for node in waiting if node in due]
    )
    if not ready:
        waiting += [node for node in down if node not in waiting]
    # Keep restarted nodes drained while they wait for enough peers with the new settings.
    drained = list(waiting) if not (down and ready) else []
    for place, node in enumerate(due):
        ready = alike >= needed
        drained = [*(other for other in drained if other != node), node]
        rounds.append(
            Round(
                "alone",
                [node],
                drained=drained,
                resumes=ready,
                waiting=list(waiting),
                behind=[other for other in waiting if other in due[place + 1 :]],
                wait_for="serving" if ready else "joined",
            )
        )
        if not ready and node not in waiting:
            waiting.append(node)
        drained = [] if ready else drained
        alike += bool(states[node]["restart_due"])
    return rounds


def _by_sides(
    nodes: Sequence[str],
    added: Collection[str],
    down: Sequence[str],
    due: Sequence[str],
    pools: Sequence[Mapping[str, Any]],
) -> list[Round]:
    """Plan adding or removing a pool: start any new nodes, then restart the others one by one."""
    old_pools = [pool for pool in pools if added and not set(pool["hosts"]) & set(added)]
    nodes = _interleaved(nodes, old_pools)
    due = [node for node in nodes if node in due]
    old = [node for node in nodes if node not in added]
    changed = [node for node in old if node not in due]
    needed = (len(nodes) - 1) // 2
    alike = len(nodes) - len(due)
    # After an interrupted run, the nodes that have restarted may still wait for their peers.
    waiting = [] if alike > needed and _have_quorum(old_pools, changed) else list(changed)
    switched = len(changed) > 0 and len(changed) >= len(old) // 2 and not waiting
    told = False
    # The nodes of a new pool cannot serve requests until the existing nodes know that pool. So wait
    # only until they have joined the cluster.
    rounds = _start([node for node in nodes if node in added and node in down], "joined", nodes)
    for place, node in enumerate(due):
        # This node can serve requests right after its restart if enough nodes have the new list of
        # pools. They must include a write quorum of each existing pool, because a new pool's nodes
        # are not ready until then.
        ready = alike >= needed and _have_quorum(old_pools, [*changed, node])
        rounds.append(
            Round(
                "alone",
                [node],
                # Clients must never see two different lists of pools. So drain the nodes with the
                # new list until half of the nodes can serve with it, and from then on drain the
                # nodes with the old list.
                drained=[name for name in old if name in due[place:]]
                if switched
                else [*changed, node],
                changes_sides=switched and not told,
                waiting=list(waiting),
                # `behind`: the peers whose drives this node need not reach after its restart. Nodes
                # cannot reach all drives until the last one has the new list of pools.
                behind=[name for name in nodes if name != node] if due[place + 1 :] else [],
                pools_differ=bool(changed),
                wait_for="serving" if ready else "joined",
            )
        )
        told = switched
        changed.append(node)
        waiting = [] if ready else [*waiting, node]
        alike += 1
        switched = switched or (ready and len(changed) >= max(len(old) // 2, 1))
    return rounds


def _stopped(nodes: Sequence[str]) -> list[str]:
    """The error message that a pool cannot be added or removed while the given nodes are down."""
    text = f"{', '.join(nodes)} {'does' if len(nodes) == 1 else 'do'} not run"
    return [f"{text}; run start.yml before you add or remove a pool"] if nodes else []


def _interleaved(nodes: Sequence[str], pools: Sequence[Mapping[str, Any]]) -> list[str]:
    """Sort the nodes for restart: the first host of each pool, then the second, and so on.

    Nodes that are in none of `pools` come last.
    This gives every pool a quorum of restarted nodes early.
    """
    place = {host: index for pool in pools for index, host in enumerate(pool["hosts"])}
    return sorted(nodes, key=lambda node: place.get(node, len(nodes)))


def _have_quorum(pools: Sequence[Mapping[str, Any]], nodes: Collection[str]) -> bool:
    """Whether these nodes alone have write quorum in every erasure set."""
    return all(
        sum(place["host"] in nodes for place in layout) >= pool["write_quorum"]
        for pool in pools
        for layout in pool["layout"]
    )
