# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start or restart the server of one node behind guards, and wait until it serves.

Standard library only.
"""

from __future__ import annotations

import os
import subprocess
import time
from dataclasses import dataclass, field
from typing import Any

from .._common import envfile
from . import process, redundancy, trial
from .health import Answer, Node, judge

# Every failing question for maintenance writes an error with a stack to the server's log, so ask
# slowly.
GUARD_INTERVAL = 3.0
POLL_INTERVAL = 1.0
# A node that waits for its peers counts as joined when its process has lived and answered this
# long.
JOINED_AFTER = 5.0
# systemd restarts a server that exits; the first time may be a passing fault.
RESTARTS_TOLERATED = 1


class RestartRefused(Exception):
    """The guard says no, or something the server needs is missing. Nothing has been touched."""


class NotServing(Exception):
    """The server was started, or was expected to run, and does not serve."""


@dataclass
class Order:
    """What the caller wants; times in seconds."""

    unit: str
    endpoint: str
    ca_path: str | None
    environment_file: str
    binary: str
    certs_dir: str | None
    timeout: int
    guard_timeout: int
    peers: list[str] = field(default_factory=list)
    waiting: list[str] = field(default_factory=list)
    behind: list[str] = field(default_factory=list)
    trial: list[int] = field(default_factory=list)
    joined: bool = False
    allow_down: bool = False
    pools_differ: bool = False
    access_key: str | None = None
    secret_key: str | None = None

    @property
    def node(self) -> Node:
        return Node(self.endpoint, self.ca_path)

    @property
    def nodes(self) -> list[Node]:
        """This node, then its peers."""
        return [Node(endpoint, self.ca_path) for endpoint in (self.endpoint, *self.peers)]

    @property
    def account(self) -> tuple[str, str]:
        """The administrator who asks: the given one, or root where the cluster knows no such."""
        given = self.access_key or "", self.secret_key or ""
        return given if given[0] and self.node.knows(*given) else process.account(self.unit)


def secrets(order: Order, unit: process.Unit) -> list[str]:
    """What must not be shown of the live environment and of the wanted one."""
    live = (process.read_environ(unit.pid) if unit.pid else None) or {}
    wanted = process.wanted_environment(unit, order.environment_file)
    return envfile.secrets_of(live) + envfile.secrets_of(wanted)


def with_log(text: str, order: Order, lines: int) -> str:
    """The text, and below it the unit's last log lines, without secrets and repetitions."""
    title = f"{text}\nThe last log lines of {order.unit}"
    if lines < 1:
        return text
    command = [
        "journalctl",
        "--unit",
        order.unit,
        "--lines",
        str(5 * lines),
        "--output",
        "cat",
        "--no-pager",
        "--quiet",
    ]
    try:
        hidden = secrets(order, process.show(order.unit))
        done = subprocess.run(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            check=False,
        )
    except OSError as error:
        return f"{title} cannot be shown: {error}"
    every = envfile.mask(done.stdout.decode("utf-8", "replace"), hidden).splitlines()
    return "\n".join(
        [
            f"{title}:",
            *[line for line, before in zip(every, ["", *every]) if line != before][-lines:],
        ]
    )


def check_certificates(order: Order) -> None:
    """Raise RestartRefused unless address and certificates match: both with TLS, or neither."""
    if not order.certs_dir:
        return
    present = [
        name
        for name in ("public.crt", "private.key")
        if os.path.isfile(os.path.join(order.certs_dir, name))
    ]
    if order.node.tls and len(present) < 2:
        raise RestartRefused(
            f"{order.endpoint} needs public.crt and private.key in {order.certs_dir}; run the "
            "role oracle1.minio.minio_tls first, or set minio_tls_source: none"
        )
    if not order.node.tls and present:
        raise RestartRefused(
            f"{order.endpoint} is not encrypted, but {order.certs_dir} holds "
            f"{' and '.join(present)}"
        )


def try_out(order: Order, unit: process.Unit, lines: int) -> None:
    """Raise RestartRefused when the server does not start with what the files want.

    Tried only where no process has it yet.
    """
    if unit.running and not process.settings_change(state(order)["reasons"]):
        return
    wanted = process.wanted_environment(unit, order.environment_file)
    try:
        trial.attempt(
            order.binary,
            wanted,
            order.trial,
            unit.user,
            unit.group,
            order.certs_dir,
            order.timeout,
            lines,
        )
    except (trial.TrialFailed, OSError) as error:
        raise RestartRefused(
            f"{order.node.host}: tried on its own before any node was touched, the server "
            f"{envfile.mask(str(error), envfile.secrets_of(wanted))}\n"
            f"{order.environment_file} and {order.binary} are the new ones already, and a node "
            "that restarts by itself takes them: correct them and run again"
        ) from error


def prepare_for(order: Order, unit: process.Unit, guarded: bool, lines: int) -> None:
    """All that can be refused before anything is touched."""
    check_certificates(order)
    if order.trial:
        try_out(order, unit, lines)
    if guarded and (unit.running or not _peers_have_quorum(order)):
        guard(order, unit)


def guard(order: Order, unit: process.Unit) -> None:
    """Wait until the cluster keeps its write quorum without this node, and nothing is being healed.

    Raises RestartRefused when that takes too long.
    """
    deadline = time.monotonic() + order.guard_timeout
    while True:
        answer = order.node.maintenance()
        if answer.status == 200:
            return
        said = f"its own maintenance check answers {answer.text}"
        pending = [f"{host}: {item.text}" for host, item in backlogs(order).items() if item.pending]
        if (
            answer.status == 412
            and _repairs_must_wait(order)
            and order.node.maintenance(ignore_repairs=True).status == 200
        ):
            return
        if order.waiting and not (pending and all_serve(order)):
            wrong = _wrong_elsewhere(order)
            if not wrong:
                return
            said += f"; {'; '.join(wrong)}"
        if time.monotonic() + GUARD_INTERVAL > deadline:
            # The server gives the same answer for both.
            healing = answer.headers.get("x-minio-healing-drives")
            if healing:
                raise RestartRefused(
                    f"{order.node.host} is not restarted while other nodes heal {healing} of their "
                    f"drives: {said}. Run this again when they are healed"
                )
            if pending and all_serve(order):
                raise RestartRefused(
                    f"{order.node.host} is not restarted while objects lack redundancy "
                    f"({'; '.join(pending)}). Run this again when verify.yml is green"
                )
            raise RestartRefused(
                f"restarting {order.node.host} would lose write quorum: {said}. Bring the other "
                "nodes and drives back first"
            )
        time.sleep(GUARD_INTERVAL)


def _peers_have_quorum(order: Order) -> bool:
    """For a server that is stopped already, for example by the operator's own tasks."""
    return any(node.cluster().status == 200 for node in order.nodes[1:])


def backlogs(order: Order) -> dict[str, redundancy.Backlog]:
    """The repair journals of the nodes that have one and are not initializing, by host."""
    found = {}
    for node in order.nodes:
        live = node.live()
        backlog = redundancy.of_server(live)
        if backlog and "x-minio-server-status" not in live.headers:
            found[node.host] = backlog
    return found


def all_serve(order: Order) -> bool:
    return all(node.cluster().status == 200 for node in order.nodes)


def is_whole(order: Order) -> bool:
    """Whether every node serves and every drive is online, so that all repairs can be done."""
    return not order.behind and all_serve(order) and not order.node.drives(*order.account)[0]


def _repairs_must_wait(order: Order) -> bool:
    """Whether pending repairs cannot finish before this restart, and do not forbid it."""
    if not redundancy.of_server(order.node.live()):
        return False
    return (
        order.pools_differ
        or (order.allow_down and not is_whole(order))
        or _only_own_drives_fail(order)
    )


def _only_own_drives_fail(order: Order) -> bool:
    """Whether a drive of this node has failed, while all other nodes and their drives are fine."""
    servers = order.node.info(*order.account)[0].get("servers") or []
    own = [server for server in servers if server.get("endpoint") == order.node.netloc]
    others = [server for server in servers if server not in own]
    healing = any(drive.get("healing") for server in others for drive in server.get("drives") or [])
    return bool(judge({"servers": own})) and not judge({"servers": others}) and not healing


def _wrong_elsewhere(order: Order) -> list[str]:
    """What is wrong with the nodes that do not wait for their peers.

    This node is asked, or else another.
    """
    account, errors = order.account, []
    for node in order.nodes:
        wrong, error = node.drives(*account, order.waiting)
        if not error:
            return wrong
        errors.append(f"{node.host}: {error}")
    return errors


def enable(unit: process.Unit) -> None:
    """Let systemd start the unit at boot."""
    if not unit.enabled:
        _systemctl("enable", unit.name)


def prepare(unit: process.Unit) -> None:
    """Let systemd read the unit as it is on disk, and start it at boot."""
    _systemctl("daemon-reload")
    enable(unit)
    # Also sets the count of restarts to zero; a unit that was never loaded has nothing to reset.
    process.systemctl("reset-failed", unit.name)


def _systemctl(*arguments: str) -> None:
    done = process.systemctl(*arguments)
    if done.returncode != 0:
        raise NotServing(
            f"systemctl {' '.join(arguments)}: {done.stderr.strip() or done.stdout.strip()}"
        )


def act(order: Order, verb: str, unit: process.Unit) -> None:
    """Queue the job and return.

    The first nodes of a cluster become ready only when others are there.
    """
    prepare(unit)
    _systemctl(verb, "--no-block", order.unit)


def wait(order: Order, before: str | None) -> str:
    """Until the node serves (`serving`), or waits for its peers where that is enough (`joined`).

    `before` is the invocation that must have ended first.
    """
    deadline = time.monotonic() + order.timeout
    restarts = process.show(order.unit).restarts
    lived: tuple[int, float] = (0, 0.0)
    answer = Answer(error="not asked yet")
    while True:
        unit = process.show(order.unit)
        fault = ended(unit, unit.restarts - restarts)
        if fault:
            raise NotServing(f"{order.node.host}: {fault}")
        if unit.running and unit.invocation != before:
            now = time.monotonic()
            if unit.pid != lived[0]:
                lived = (unit.pid, now)
            answer = order.node.cluster()
            if answer.status == 200 and unit.active == "active":
                return "serving"
            if order.joined and answer.status and now - lived[1] >= JOINED_AFTER:
                return "joined"
        if time.monotonic() + POLL_INTERVAL > deadline:
            raise NotServing(
                f"{order.node.host} does not serve within {order.timeout} s: the unit is "
                f"{unit.active} ({unit.sub}), its cluster health answers {answer.text}"
            )
        time.sleep(POLL_INTERVAL)


def ended(unit: process.Unit, restarts: int) -> str:
    """Why waiting is in vain; empty when it is not.

    restarts: how often systemd has restarted the server while we waited.
    """
    if unit.load == "not-found":
        return f"{unit.name} does not exist"
    if restarts > RESTARTS_TOLERATED:
        return f"the server exits again and again, systemd has restarted it {restarts} times"
    if unit.active in ("inactive", "failed") and not unit.job:
        if unit.assertion_failed:
            return (
                f"{unit.name} may not start: an assertion of the unit failed (the program is "
                "missing)"
            )
        return f"the unit is {unit.active} (result: {unit.result})"
    return ""


def check_cluster(order: Order) -> str:
    """Every node and drive online as this node sees it, and nothing left to restart.

    Returns a warning or nothing.
    """
    deadline = time.monotonic() + order.timeout
    while True:
        wrong, error = order.node.drives(*order.account)
        if error.endswith("HTTP 403") and not order.access_key:
            return (
                f"{order.node.host}: the drives were not checked, because root has no access. Name "
                "another administrator in minio_api_access_key and minio_api_secret_key"
            )
        if not wrong and not error:
            return ""
        if time.monotonic() + GUARD_INTERVAL > deadline:
            raise NotServing(
                f"{order.node.host} serves, but the cluster is not whole: "
                f"{error or '; '.join(wrong)}"
            )
        time.sleep(GUARD_INTERVAL)


def unsettled(unit: process.Unit, settle: float) -> float:
    """Seconds until the server has been ready for `settle` seconds."""
    return (
        max(0.0, unit.active_since + settle - time.monotonic())
        if unit.active == "active"
        else settle
    )


def state(order: Order) -> dict[str, Any]:
    return process.observe(order.unit, order.environment_file, order.binary)
