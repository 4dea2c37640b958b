# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks that change a cluster, without Ansible and systemd.

Each is a generator that yields before each step. The checks, the restart plan, the modules and all
messages are the collection's own. molecule/topology runs the playbooks themselves.
"""

from __future__ import annotations

import contextlib
import functools

from ansible_collections.oracle1.minio.plugins.module_utils._node import control, readiness
from ansible_collections.oracle1.minio.plugins.module_utils._node.process import Unit
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import pools as preflight
from ansible_collections.oracle1.minio.plugins.plugin_utils._server import restart_plan
from ansible_collections.oracle1.minio.plugins.plugin_utils._server.node import restart_checks
from ansible_collections.oracle1.minio.plugins.plugin_utils._topology import (
    maintenance,
    pools,
    replacement,
    topology,
)
from tests.modules.growth.hosts import Hosts, as_on_hosts, host, number
from tests.support.endpoint import ACCESS_KEY, SECRET_KEY
from tests.support.waiting import eventually

# Seconds for a wait that has no progress.
PATIENCE = 90
# The drive that replace_drive replaces: node and pool.
REPLACED = (1, 1)


class Refusal(Exception):
    """A playbook has failed with this message."""


def require(problems) -> None:
    if problems:
        raise Refusal("\n".join(problems))


def task(hosts: Hosts, name: str, /, **params) -> dict:
    result = hosts.module(name, **params)
    require([result["msg"]] if result.get("failed") else [])
    return result


def plan_of(hosts: Hosts, listed: list[int]) -> dict:
    return topology.plan(
        [{"hosts": list(map(host, hosts.members[n])), "drives": [f"/d{n}"]} for n in listed]
    )


def begin(hosts: Hosts, allowed: str = "") -> tuple[dict, dict]:
    """Run preflight's check of the pools. Return the inventory's plan and the cluster's state."""
    plan = plan_of(hosts, hosts.inventory)

    def drive(node: int, pool: int) -> dict:
        formatted = (hosts.drive(node, 1, pool) / ".minio.sys/format.json").exists()
        return {"path": f"/d{pool}", "format_json": formatted, "format_error": ""}

    facts = {
        host(node): {
            "pools": preflight.pools(plan_of(hosts, known)) if known else [],
            "drives": [drive(node, n) for n in hosts.inventory if node in hosts.members[n]],
        }
        for node in hosts.hosts_of(hosts.inventory)
        for known in [hosts.configured.get(node)]
    }
    require(preflight.compare(plan, facts, allowed))
    return plan, as_on_hosts(task(hosts, "cluster_info", gather=["cluster", "pools"])["info"])


def server_state(hosts: Hosts, node: int) -> dict:
    """The result of the module server_info."""
    running = node in hosts.processes
    due = running and hosts.loaded[node] != hosts.inventory
    active = "active" if running and hosts.serves(node) else "activating"
    return {
        "running": running,
        "active_state": active if running else "inactive",
        "restart_due": due,
        "reasons": ["environment:MINIO_VOLUMES"] * due,
    }


def change_pools(hosts: Hosts, kind: str, **options):
    plan, info = begin(hosts, kind)
    change = pools.change(plan, info, kind, **options)
    require(change["problems"])
    for arguments in change.get("first", ()):
        task(hosts, "pool", **arguments)
    nodes = hosts.hosts_of(hosts.inventory)
    yield "configure"
    hosts.balanced = [node for node in hosts.balanced if node in nodes]
    for pool in hosts.inventory:
        hosts.prepare(pool)
    hosts.configured.update(dict.fromkeys(nodes, hosts.inventory))
    states = {host(node): server_state(hosts, node) for node in nodes}
    added = None if change["shared"] else change["added"]
    restarts = restart_plan.plan(states, list(states), plan, added)
    require(restarts["problems"])
    for step in restarts["rounds"]:
        yield f"{step['kind']} {' '.join(step['nodes'])}"
        restart(hosts, nodes, step)
    yield "finish"
    for node in nodes:
        wait(hosts, order_for(hosts, nodes, node, {}), "own")
    hosts.balanced, hosts.drained = nodes, []
    hosts.stop(*(node for node in hosts.processes if node not in nodes))
    verify(hosts)


def order_for(hosts: Hosts, nodes: list[int], node: int, step: dict) -> control.Order:
    return control.Order(
        *("minio.service", hosts.url(node), None, "", "", None, PATIENCE, PATIENCE),
        peers=[hosts.url(other) for other in nodes if other != node],
        joined=step.get("wait_for") == "joined",
        access_key=ACCESS_KEY,
        secret_key=SECRET_KEY,
        **{name: step[name] for name in ("waiting", "behind", "pools_differ") if name in step},
    )


def wait(hosts: Hosts, order: control.Order, scope: str) -> None:
    node = number(order.node.host)
    if not eventually(
        lambda: hosts.serves(node) or (order.joined and order.node.live().status), PATIENCE
    ):
        raise Refusal(f"{order.node.host} is not serving: {hosts.log(node)[-600:]}")
    readiness.check_use(order, "serving" if hosts.serves(node) else "joined", scope)


def restart(hosts: Hosts, nodes: list[int], step: dict) -> None:
    """One round of the role minio_server."""
    orders = [order_for(hosts, nodes, number(name), step) for name in step["nodes"]]
    before, after = (restart_checks(step, action, False) for action in ("spared", "restarted"))
    if step["kind"] != "start":
        for order in orders if before["guard"] else ():
            control.guard(order, Unit)
            readiness.wait_until_healthy(order, "", "others", 0, PATIENCE * before["heal"])
        hosts.drained = list(map(number, step["drained"]))
    if step["changes_sides"]:
        task(hosts, "heal", recursive=False)
    hosts.restart_nodes(*map(number, step["nodes"]))
    for order in orders:
        wait(hosts, order, "all")
        readiness.wait_until_healthy(order, "", "all", 0, PATIENCE * after["heal"])


def decommission(hosts: Hosts, pool: int = 1, stop: bool = False, recommission: bool = False):
    _plan, info = begin(hosts)
    if stop or recommission:
        action = "recommission" if recommission else "cancel_decommission"
        task(hosts, "pool", action=action, pool=str(pool - 1))
        return
    require(pools.room(info, pool, 85.0)["problems"])
    yield from move(hosts, action="decommission", pool=str(pool - 1))


def rebalance(hosts: Hosts):
    begin(hosts)
    yield from move(hosts, action="rebalance")


def move(hosts: Hosts, **arguments):
    yield "start"
    with hosts.hold_lock(hosts.held) if hosts.held else contextlib.nullcontext():
        task(hosts, "pool", **arguments)
        yield "wait"
    task(hosts, "pool", wait=True, stall_timeout=PATIENCE, **arguments)
    yield "verify"
    verify(hosts)


def replace_drive(hosts: Hosts):
    plan, info = begin(hosts)
    node, pool = REPLACED
    place = hosts.drive(node, 1, pool)
    is_new = (place / ".minio.sys/replaced").exists()
    drive = {
        "path": f"/d{pool}",
        "mounted": is_new,
        "mount": {"number": 1},
        "device": {"block": True, "number": 1, "signature": "", "path": "/dev/new"},
        "format_json": None,
        "format_error": "",
    }
    require(replacement.plan_replacement(drive, host(node), plan, info)["problems"])
    yield "mount"
    if not is_new:
        buckets = task(hosts, "cluster_info", gather=["buckets"])["info"]["buckets"]
        hosts.mount_new_drive(node, pool)
        for name in (*buckets, ".minio.sys/replaced"):
            (place / name).mkdir(parents=True, exist_ok=True)
    yield "wait"
    task(hosts, "heal", action="drives", drives=[f"{host(node)}:{place}"], stall_timeout=PATIENCE)
    yield "verify"
    verify(hosts)


def heal(hosts: Hosts):
    yield "start"
    task(hosts, "heal", scan_mode="deep", wait=False)
    yield "wait"
    result = task(hosts, "heal", scan_mode="deep", stall_timeout=PATIENCE)
    report = maintenance.heal_report([result], [])
    require(report["problems"] and [*report["problems"], report.get("advice", "")])
    yield "verify"
    verify(hosts)


def start(hosts: Hosts):
    """In a change that is half done, the node waits for its peers, so this does not require that it serves."""
    yield "start"
    stopped = [node for node in hosts.balanced if node not in hosts.processes]
    hosts.start(*stopped, wait=False)
    for node in stopped:
        eventually(functools.partial(hosts.serves, node), 15)


def verify(hosts: Hosts) -> None:
    nodes = hosts.hosts_of(hosts.inventory)
    if all(node in hosts.processes for node in nodes):
        eventually(lambda: not any(map(hosts.pending, nodes)), PATIENCE)
    reports = {
        host(node): hosts.module("redundancy_info", node, drives=[str(hosts.directory / "none")])
        for node in nodes
    }
    expected = {"nodes": list(reports), "drives": 3 * len(hosts.inventory), "write_quorum": 2}
    result = hosts.module("verify", **expected, parity=1, release="", redundancy=reports)
    require([c["detail"] for c in result["checks"] if not c["ok"] and c["name"] != "release"])


PLAYBOOKS = {
    "expand": functools.partial(change_pools, kind="append"),
    "remove_pool": functools.partial(change_pools, kind="remove"),
    **{run.__name__: run for run in (decommission, rebalance, replace_drive, heal, start)},
}
