# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restart a node, and wait until its cluster is whole again: every drive in use, and healed.

Standard library only.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping
from typing import Any

from .._api.errors import Problem
from .._api.heals import Heal, Interrupted
from . import bucket_settings, process, redundancy, restart
from .restart import GUARD_INTERVAL, POLL_INTERVAL, NotServing, Order, is_whole, unsettled

FORBIDDEN = (401, 403, 404)
# How often what could not be healed is tried before it is left as it is.
HEALS = 3
OPTIONS = {"recursive": True, "remove": True, "scanMode": 1}
# Seconds in which the patched server connects all drives, with a margin.
CONNECTED = 2
# Seconds to wait for the servers' own repairs while a node is initializing or a drive is missing.
BRIEFLY = 20


def action(state: str, running: bool) -> str | None:
    """What must be done to the server for this state: started, restarted or nothing."""
    if state not in ("started", "restarted"):
        return None
    if not running:
        return "started"
    return "restarted" if state == "restarted" else None


def reach(
    order: Order, action: str | None, unit: process.Unit, params: Mapping[str, Any]
) -> tuple[str, str]:
    """Do it and wait: what was reached, and a warning. params: the options of server_restart."""
    state, settle, log_lines = params["state"], params["settle"], params["log_lines"]
    if state == "spared":
        try:
            waits = params["heal_timeout"] and unit.running and not order.pools_differ
            if waits and journaled(order) and is_whole(order):
                # The guard would give up on a long backlog.
                await_repairs(order, params["heal_timeout"])
            restart.prepare_for(order, unit, params["guard"], log_lines)
            if not unit.running:
                return "", ""
            return "", make(order, "", "others", settle, params["heal_timeout"], order.pools_differ)
        except NotServing as error:
            raise restart.RestartRefused(f"{error}. Nothing was restarted") from error
    # The journal does not know what drives missed under a release without one.
    unpatched = action == "restarted" and not redundancy.of_server(order.node.live())
    if action:
        guarded = action == "restarted" and params["guard"]
        restart.prepare_for(order, unit, guarded, log_lines)
        restart.act(order, "restart" if action == "restarted" else "start", unit)
    reached = restart.wait(order, unit.invocation if action == "restarted" else None)
    if state != "serving":
        # Also a server that systemd has started: its host was rebooted.
        return reached, make(order, reached, "all", settle, params["heal_timeout"], unpatched)
    make(order, reached, "own", settle, 0)
    warning = "" if params["allow_down"] else restart.check_cluster(order)
    left = restart.state(order)["reasons"]
    if left:
        raise NotServing(
            f"{order.node.host} serves, but not what its files want: {', '.join(left)}"
        )
    return reached, warning


def make(
    order: Order, reached: str, judged: str, settle: float, heal_timeout: float, full: bool = False
) -> str:
    """Wait until drives are in use (`settle`) and healed (`heal_timeout`), where these are not 0.

    full: heal everything, even if all nodes have a repair journal. Returns a warning.
    """
    if settle and check_use(order, reached, judged):
        seconds = min(settle, CONNECTED) if journaled(order) else settle
        time.sleep(unsettled(process.show(order.unit), seconds))
    return restore_redundancy(order, heal_timeout, full) if heal_timeout else ""


def restore_redundancy(order: Order, timeout: float, full: bool = False) -> str:
    """Wait for the servers' own repairs where that is enough, else heal. Returns a warning."""
    if not full and journaled(order):
        whole = is_whole(order)
        try:
            failed = await_repairs(order, timeout if whole else min(timeout, BRIEFLY))
            return f"{failed} objects cannot be repaired; heal.yml names them" if failed else ""
        except NotServing:
            # Repairs for a drive that is missing stay pending, and a heal does what is possible.
            if whole:
                raise
    began, whole = time.time(), is_whole(order)
    left = heal(order, timeout)
    if not journaled(order):
        left += bucket_settings.repair(order.nodes, order.account)[1]
    if whole and not left:
        redundancy.record_heal(began)
    return f"{len(left)} objects cannot be healed: {'; '.join(left[:5])}" if left else ""


def journaled(order: Order) -> bool:
    """Whether all nodes that answer run the patched server, which repairs what drives missed."""
    answers = [answer for answer in (node.live() for node in order.nodes) if answer.status]
    return bool(answers) and all(redundancy.of_server(answer) for answer in answers)


def await_repairs(order: Order, timeout: float) -> int:
    """Wait until no node has pending repairs; returns how many have failed. Raises NotServing.

    An initializing node repairs nothing before the next one has restarted, so it is left out.
    """
    deadline = time.monotonic() + timeout
    while True:
        found = restart.backlogs(order)
        pending = [f"{host}: {backlog.text}" for host, backlog in found.items() if backlog.pending]
        if not pending:
            return sum(backlog.failed for backlog in found.values())
        if time.monotonic() + POLL_INTERVAL > deadline:
            raise NotServing(
                f"objects still lack redundancy after {timeout:.0f} s ({'; '.join(pending)}). The "
                "servers continue; run this again later, or raise minio_server_heal_timeout"
            )
        time.sleep(POLL_INTERVAL)


def check_use(order: Order, reached: str, judged: str = "all") -> str:
    """Wait until the judged nodes use all good drives.

    judged: `all` nodes that answer, the `own` one, or the `others`, then without the own drives.

    A server takes its peers' drives into use in its first second; one that it missed then it looks
    for every 15 s, or every second with the patches. Until then it is healthy by all of its own
    checks, does not find objects that exist, and acknowledges deletes that delete nothing. Returns
    why it cannot be asked, or nothing.
    """
    deadline = time.monotonic() + order.timeout
    while True:
        wrong, error = unused_by_peers(order) if reached == "joined" else _unused(order, judged)
        if error or not wrong:
            return error
        if time.monotonic() + POLL_INTERVAL > deadline:
            raise NotServing(
                f"{order.node.host} {'can be spared' if judged == 'others' else 'serves'}, but "
                f"{'; '.join(wrong)}. `journalctl -u {order.unit}` there may say why. A server "
                "that has lost sight of a good drive finds it again when it is restarted"
            )
        time.sleep(POLL_INTERVAL)


def _unused(order: Order, judged: str) -> tuple[list[str], str]:
    """Which of the judged nodes do not use which drives, and why that cannot be told."""
    who, asked = order.account, order.nodes
    for node in asked:
        good, error = node.present(*who)
        if not error:
            break
    else:
        return [], error
    hosts = {node.host for node in {"all": asked, "own": asked[:1], "others": asked[1:]}[judged]}
    excused = {*order.behind, *(order.waiting if judged == "others" else [])}
    seen: dict[str, set[str]] = {}
    found: list[str] = []
    for node in asked:
        used, answer = node.used(*who)
        if answer.status in FORBIDDEN:
            return [], f"{node.host}: {answer.text}"
        if answer.status == 200 and node.host in order.behind:
            # A node with another list of pools has fewer drives to use, or more.
            found += lacking(node.present(*who)[0], {node.host: used}, hosts)
        elif answer.status == 200:
            seen[node.host] = used
        # A peer that does not answer at all is down, and its clients go elsewhere.
        elif answer.status and node.host in hosts - excused:
            found.append(f"{node.host} answers {answer.text}")
    without = order.node.netloc if judged == "others" else ""
    return found + lacking(good, seen, hosts, without), ""


def lacking(
    good: Collection[str], seen: Mapping[str, set[str]], judged: Collection[str], without: str = ""
) -> list[str]:
    """Which of the judged nodes do not use which drives.

    Those that count are good, or used by any node. without: a node whose drives do not count.

    `good` alone is not enough: a node that has just started has not heard from its peers, and takes
    them and their drives for offline.
    """
    every = {
        drive
        for drive in set(good).union(*seen.values())
        if not (without and drive.startswith(f"{without}/"))
    }
    return [
        f"{host} does not use {', '.join(sorted(every - used))}"
        for host, used in seen.items()
        if host in judged and every - used
    ]


def unused_by_peers(order: Order) -> tuple[list[str], str]:
    """Which peers do not use the drives of this node.

    The node waits for them, and cannot be asked itself.
    """
    who, found = order.account, []
    for node in order.nodes[1:]:
        used, answer = node.used(*who)
        if answer.status in FORBIDDEN:
            return [], f"{node.host}: {answer.text}"
        if answer.status == 200 and not any(
            drive.startswith(f"{order.node.netloc}/") for drive in used
        ):
            if node.host in order.behind:
                known, error = node.members(*who)
                if not error and order.node.host not in known:
                    continue  # Its list of pools lacks the node.
            found.append(f"{node.host} does not use the drives of {order.node.host}")
    return found, ""


def heal(order: Order, timeout: float) -> list[str]:
    """Bring every drive what was written and take from it what was deleted while it was away.

    Returns what could not be healed, in words.

    The server does that by itself, some time. Until then the restart of the next node leaves too
    few copies of what was written, and brings back what was deleted. What is in use at the moment
    cannot always be healed, so what failed is tried again; what fails each time is damaged for
    longer than this run. Not within `timeout` seconds, or refused: NotServing.
    """
    deadline = time.monotonic() + timeout
    failed: dict[str, str] = {}
    for number in range(HEALS):
        found = heal_once(order, deadline, timeout)
        failed = {name: why for name, why in found.items() if not number or name in failed}
        if not failed:
            break
        time.sleep(GUARD_INTERVAL)
    return [f"{name}: {why}" for name, why in sorted(failed.items())]


def heal_once(order: Order, deadline: float, timeout: float) -> dict[str, str]:
    """Look at everything once: what could not be healed, and why."""
    asked, who = order.nodes, order.account

    def ask(path: str, query: Mapping[str, str], body: Any) -> Any:
        answer = asked[0].heal(*who, path, query, body)
        while body is not None and answer.status in (0, 503) and asked[1:]:
            # Down, or waiting for its peers. Another node can do it.
            del asked[0]
            answer = asked[0].heal(*who, path, query, body)
        return answer.json()

    while True:
        try:
            return _follow(Heal(ask, "", OPTIONS), deadline, timeout)
        except Interrupted as problem:
            if time.monotonic() > deadline:
                raise NotServing(f"the cluster is not healed: {problem}") from problem
            time.sleep(POLL_INTERVAL)
        except Problem as problem:
            raise NotServing(f"{asked[0].host} does not heal: {problem}") from problem


def _follow(running: Heal, deadline: float, timeout: float) -> dict[str, str]:
    count, failed = 0, {}
    while True:
        items, status = running.read()
        count += len(items)
        failed.update(
            {
                f"{item.get('bucket')}/{item.get('object', '')}": item["detail"]
                for item in items
                if item.get("detail")
            }
        )
        if status["Summary"] == "finished":
            return failed
        if status["Summary"] == "stopped" or time.monotonic() > deadline:
            raise NotServing(
                f"the cluster is not healed within {timeout:.0f} s ({count} objects): "
                f"{status.get('Detail') or status['Summary']}; raise "
                "minio_server_heal_timeout, or leave healing to the server with "
                "minio_server_heal_timeout: 0"
            )
        # The server holds a thousand results back; ask at once while there are any.
        time.sleep(0 if items else POLL_INTERVAL)
