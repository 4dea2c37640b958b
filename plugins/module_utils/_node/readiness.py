# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait until all drives are connected and all objects are healed. Standard library only."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from .._api.errors import Problem
from .._api.heals import Heal, Interrupted, failure, retries
from . import bucket_settings, control, process, redundancy
from .control import GUARD_INTERVAL, POLL_INTERVAL, NotServing, Order, is_whole, unsettled

FORBIDDEN = (401, 403, 404)
# Number of heal attempts before an object is reported as failed.
HEALS = 3
OPTIONS = {"remove": True, "scanMode": 1}
# Heals, each as its path and whether it is recursive: of all objects, and of buckets and settings.
EVERYTHING, SETTINGS = ("", True), ("", False)
# Seconds that a patched MinIO build needs after its start to connect all drives, with a margin.
CONNECTED = 2
# Seconds without progress after which a build without repair-outlook gets a full heal, if a node or
# drive is unavailable. Its pending repairs cannot finish until the node or drive is back.
BRIEFLY = 20


def wait_until_healthy(
    order: Order, reached: str, scope: str, settle: float, heal_timeout: float, full: bool = False
) -> str:
    """Wait until the nodes are connected to all drives, then until all objects are healed.

    `settle` = 0 skips the first step, and `heal_timeout` = 0 skips the second. `full` forces a heal
    of the whole cluster, even if MinIO is patched and repairs itself. Returns a warning or "".
    """
    if settle and check_use(order, reached, scope):
        seconds = min(settle, CONNECTED) if journaled(order) else settle
        time.sleep(unsettled(process.show(order.unit), seconds))
    if not heal_timeout:
        return ""
    if scope == "others" and order.pools_differ and journaled(order):
        # The nodes may all serve, although some cannot reach the drives of a pool.
        return repair_online_drives(order, heal_timeout)
    return restore_redundancy(order, heal_timeout, full)


def restore_redundancy(order: Order, timeout: float, full: bool = False) -> str:
    """Restore full redundancy: wait for a patched MinIO to repair itself, or else run a heal.

    Returns a warning about objects that cannot be repaired, or "".
    """
    if full or not journaled(order):
        return heal_everything(order, timeout)
    if is_whole(order):
        return _unrepairable(await_repairs(order, timeout))
    return repair_online_drives(order, timeout)


def _unrepairable(count: int) -> str:
    return f"{count} objects cannot be repaired; run heal.yml to list them" if count else ""


def _unhealed(left: Sequence[str]) -> str:
    return f"{len(left)} objects cannot be healed: {'; '.join(left[:5])}" if left else ""


def heal_everything(order: Order, timeout: float) -> str:
    began, whole = time.time(), is_whole(order)
    left = heal(order, timeout)
    if not journaled(order):
        left += bucket_settings.repair(order.nodes, order.account)[1]
    if whole and not left:
        redundancy.record_heal(began)
    return _unhealed(left)


def repair_online_drives(order: Order, timeout: float) -> str:
    """Wait until the online drives have all that was written before this call.

    While a node or drive is away, or some nodes do not know a pool, repairs stay pending. So this
    asks each node what it can still do. Returns a warning or "".
    """
    began, patience = time.monotonic(), redundancy.Patience(timeout)
    while True:
        waited, found = int(time.monotonic() - began), control.repairing(order)
        failed = sum(backlog.failed for _node, backlog in found)
        busy = [node for node, backlog in found if backlog.pending]
        if not busy:
            return _unrepairable(failed)
        who = order.account
        answers = [node.admin("GET", f"repair-outlook?age={waited}", who) for node in busy]
        if any(answer.status not in (0, 200, 503) for answer in answers):
            try:
                return _unrepairable(await_repairs(order, min(timeout, BRIEFLY)))
            except NotServing:
                return heal_everything(order, timeout)
        # A node that has just stopped answering may have anything open.
        outlooks: list[Any] = [
            answer.json() if answer.status == 200 else {"open": 1} for answer in answers
        ]
        left = sum(outlook["open"] for outlook in outlooks)
        # A node sees that a drive is back with a delay.
        if not left and waited >= CONNECTED:
            break
        compared = sum(backlog.compared for _node, backlog in found)
        if left and patience.left(left, compared) < POLL_INTERVAL:
            raise _stalled(
                timeout, [f"{node.host}: {one['open']} open" for node, one in zip(busy, outlooks)]
            )
        time.sleep(POLL_INTERVAL)
    # A full journal names only the bucket, and the servers compare buckets only with all drives.
    buckets = {bucket for outlook in outlooks for bucket in outlook["buckets"]}
    if "" in buckets:
        return heal_everything(order, timeout)
    heals = [SETTINGS] * any(outlook["settings"] for outlook in outlooks)
    heals += [(name, True) for name in sorted(buckets) if not _deleted(order, name)]
    failed += sum(outlook["unrepaired"] for outlook in outlooks)
    return _unhealed(heal_paths(order, timeout, heals)) or _unrepairable(failed)


def _deleted(order: Order, bucket: str) -> bool:
    seen = {node.s3("HEAD", bucket, {}, order.account).status for node in order.nodes}
    return 404 in seen and 200 not in seen


def journaled(order: Order) -> bool:
    """Whether all responding nodes run a patched build, which records missed writes for repair."""
    answers = [answer for answer in (node.live() for node in order.nodes) if answer.status]
    return bool(answers) and all(redundancy.of_server(answer) for answer in answers)


def await_repairs(order: Order, timeout: float) -> int:
    """Wait until no node has pending repairs, and return the number of unrepairable objects.

    Raises NotServing after `timeout` seconds without progress.

    An initializing node is skipped, because it repairs nothing until the next node has restarted.
    """
    patience = redundancy.Patience(timeout)
    while True:
        found = control.repairing(order)
        pending = [f"{node.host}: {backlog.text}" for node, backlog in found if backlog.pending]
        if not pending:
            return sum(backlog.failed for _node, backlog in found)
        left = patience.left(
            sum(backlog.pending for _node, backlog in found),
            sum(backlog.compared for _node, backlog in found),
        )
        if left < POLL_INTERVAL:
            raise _stalled(timeout, pending)
        time.sleep(POLL_INTERVAL)


def _stalled(timeout: float, pending: Sequence[str]) -> NotServing:
    return NotServing(
        f"objects still lack redundancy after {timeout:.0f} s without progress "
        f"({'; '.join(pending)}). The count includes running uploads that lost a drive, for up to "
        "ten minutes. The servers keep repairing; run the playbook again later, or raise "
        "minio_server_heal_timeout"
    )


def check_use(order: Order, reached: str, scope: str = "all") -> str:
    """Wait until the MinIO nodes have connected to all healthy drives in the cluster.

    `scope` is `all` (every responding node), `own` (this node) or `others` (its peers, ignoring
    this node's drives). Returns "", or the reason why the nodes cannot be queried.

    A server connects to its peers' drives in its first second. It retries a missed drive every 15
    s, or every second if patched. Until then it passes all health checks, but does not find
    existing objects and acknowledges deletes without deleting anything.
    """
    deadline = time.monotonic() + order.timeout
    while True:
        wrong, error = unused_by_peers(order) if reached == "joined" else _unused(order, scope)
        if error or not wrong:
            return error
        if time.monotonic() + POLL_INTERVAL > deadline:
            raise NotServing(
                f"{order.node.host} {'is safe to stop' if scope == 'others' else 'is serving'}, "
                f"but {'; '.join(wrong)}. See `journalctl -u {order.unit}` on that node. If MinIO "
                "does not use a drive that is healthy, restart MinIO on that node to reconnect the "
                "drive"
            )
        time.sleep(POLL_INTERVAL)


def _unused(order: Order, scope: str) -> tuple[list[str], str]:
    """Return (a message for each node that is not connected to all drives, request error or "").

    `scope` selects the nodes to check, as in `check_use`.
    """
    who, asked = order.account, order.nodes
    for node in asked:
        good, error = node.present(*who)
        if not error:
            break
    else:
        return [], error
    hosts = {node.host for node in {"all": asked, "own": asked[:1], "others": asked[1:]}[scope]}
    excused = {*order.behind, *(order.waiting if scope == "others" else [])}
    seen: dict[str, set[str]] = {}
    found: list[str] = []
    for node in asked:
        used, answer = node.used(*who)
        if answer.status in FORBIDDEN:
            return [], f"{node.host}: {answer.text}"
        if answer.status == 200 and node.host in order.behind:
            # During a rolling change of the pools, this node runs with a different pool list than
            # its peers. Expect it to use only the drives of its own pool list.
            found += lacking(node.present(*who)[0], {node.host: used}, hosts)
        elif answer.status == 200:
            seen[node.host] = used
        # Report a node that returns an HTTP error. Ignore one that does not respond at all: it is
        # down, so it serves no clients.
        elif answer.status and node.host in hosts - excused:
            found.append(f"{node.host} returns {answer.text}")
    without = order.node.netloc if scope == "others" else ""
    return found + lacking(good, seen, hosts, without), ""


def lacking(
    good: Collection[str], seen: Mapping[str, set[str]], hosts: Collection[str], without: str = ""
) -> list[str]:
    """Return a message for each node in `hosts` that is not connected to all expected drives.

    good: the drives that one node reports as healthy. All of them are expected.
    seen: the connected drives of each node. These are expected too, because `good` can be
    incomplete: a node that has just started reports its peers' drives as offline.
    without: host:port of a node whose drives are ignored.
    """
    every = {
        drive
        for drive in set(good).union(*seen.values())
        if not (without and drive.startswith(f"{without}/"))
    }
    return [
        f"{host} does not use {', '.join(sorted(every - used))}"
        for host, used in seen.items()
        if host in hosts and every - used
    ]


def unused_by_peers(order: Order) -> tuple[list[str], str]:
    """Return a message for each peer that is not connected to this node's drives.

    This node cannot be queried itself, because it is waiting for its peers.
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
                    continue  # That peer does not know this node's pool yet.
            found.append(f"{node.host} is not connected to the drives of {order.node.host}")
    return found, ""


def heal(order: Order, timeout: float) -> list[str]:
    """Heal all objects, as `heal_paths` does."""
    return heal_paths(order, timeout, [EVERYTHING])


def heal_paths(order: Order, timeout: float, heals: Sequence[tuple[str, bool]]) -> list[str]:
    """Heal the writes and deletes that drives missed while they were offline.

    Returns a message for each object that could not be healed. Raises NotServing if the heal is
    rejected or takes longer than `timeout` seconds.

    MinIO heals these objects eventually. Until then, restarting the next node would leave new
    objects with too few shards and bring deleted objects back. An object in use may fail to heal,
    so failures are retried. An object that fails every time is reported as damaged.
    """
    deadline = time.monotonic() + timeout
    failed: dict[str, str] = {}
    for number in range(HEALS):
        found = {}
        for path, recursive in retries(failed) if number else heals:
            found.update(heal_once(order, path, recursive, deadline, timeout))
        failed = {name: why for name, why in found.items() if not number or name in failed}
        if not failed:
            break
        time.sleep(GUARD_INTERVAL)
    return [f"{name}: {why}" for name, why in sorted(failed.items())]


def heal_once(
    order: Order, path: str, recursive: bool, deadline: float, timeout: float
) -> dict[str, str]:
    """Run one heal. Return the objects that failed, with their errors."""
    asked, who = order.nodes, order.account

    def ask(path: str, query: Mapping[str, str], body: Any) -> Any:
        answer = asked[0].heal(*who, path, query, body)
        while body is not None and answer.status in (0, 503) and asked[1:]:
            # The node is down or not ready (HTTP 503), so ask the next node to start the heal.
            del asked[0]
            answer = asked[0].heal(*who, path, query, body)
        return answer.json()

    while True:
        try:
            return _follow(Heal(ask, path, {**OPTIONS, "recursive": recursive}), deadline, timeout)
        except Interrupted as problem:
            if time.monotonic() > deadline:
                raise NotServing(f"the heal was interrupted and timed out: {problem}") from problem
            time.sleep(POLL_INTERVAL)
        except Problem as problem:
            raise NotServing(f"the heal failed on {asked[0].host}: {problem}") from problem


def _follow(running: Heal, deadline: float, timeout: float) -> dict[str, str]:
    count, failed = 0, {}
    while True:
        items, status = running.read()
        count += len(items)
        failed.update(
            {
                f"{item.get('bucket')}/{item.get('object', '')}": why
                for item in items
                if (why := item.get("detail") or failure(item))
            }
        )
        if status["Summary"] == "finished":
            return failed
        if status["Summary"] == "stopped" or time.monotonic() > deadline:
            raise NotServing(
                f"the heal did not finish within {timeout:.0f} s ({count} objects scanned): "
                f"{status.get('Detail') or status['Summary']}; raise minio_server_heal_timeout in "
                "proportion to the number of stored objects"
            )
        # MinIO pauses a heal while 1,000 results are unread. So sleep only if this poll was empty.
        time.sleep(0 if items else POLL_INTERVAL)
