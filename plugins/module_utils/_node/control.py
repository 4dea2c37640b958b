# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Check that a node is safe to stop, start MinIO through systemd, and wait until it is serving.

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
from .health import Answer, Node, find_problems

# Seconds between checks whether the node can stop safely. Polling is slow because each failed check
# writes a stack trace to MinIO's log.
GUARD_INTERVAL = 3.0
POLL_INTERVAL = 1.0
# Seconds that a restarted MinIO process must have run to count as "joined": it responds to HTTP,
# but does not serve S3 yet, because it waits for its peers to restart with the same settings.
JOINED_AFTER = 5.0
# Number of times that systemd may restart a crashed MinIO before the start counts as failed. One
# crash can be a transient error.
RESTARTS_TOLERATED = 1


class RestartRefused(Exception):
    """A safety check failed or a prerequisite is missing. Nothing was changed."""


class NotServing(Exception):
    """The server should be running, but is not serving requests."""


@dataclass
class Order:
    """The parameters of a start or restart. Timeouts are in seconds."""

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
        """HTTP clients for all nodes of the cluster, with the local node first."""
        return [Node(endpoint, self.ca_path) for endpoint in (self.endpoint, *self.peers)]

    @property
    def account(self) -> tuple[str, str]:
        """The keys for admin requests: the module's keys if MinIO accepts them, else root's."""
        given = self.access_key or "", self.secret_key or ""
        return given if given[0] and self.node.knows(*given) else process.account(self.unit)


def secrets(order: Order, unit: process.Unit) -> list[str]:
    """Return the secrets to mask in logs, from the running MinIO and from its environment file."""
    live = (process.read_environ(unit.pid) if unit.pid else None) or {}
    wanted = process.wanted_environment(unit, order.environment_file)
    return envfile.secrets_of(live) + envfile.secrets_of(wanted)


def with_log(text: str, order: Order, lines: int) -> str:
    """Append the unit's last log lines to the text, with secrets masked and repeats removed."""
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
    """Fail if TLS is on but MinIO's certificate files are missing, or TLS is off but they exist."""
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
            f"{order.endpoint} uses plain HTTP, but {order.certs_dir} contains "
            f"{' and '.join(present)}: remove the TLS files, or enable TLS"
        )


def try_out(order: Order, unit: process.Unit, lines: int) -> None:
    """Start a temporary MinIO server with the new binary and settings, to see that they work.

    Raises RestartRefused if they do not.

    Skipped if the running server already uses them.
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
            f"{order.node.host}: no node was restarted, because in a smoke test the server "
            f"{envfile.mask(str(error), envfile.secrets_of(wanted))}\n"
            f"{order.environment_file} and {order.binary} are already updated, and a node that "
            "restarts on its own will use them: correct them and run again"
        ) from error


def prepare_for(order: Order, unit: process.Unit, guarded: bool, lines: int) -> None:
    """Run the checks before a restart: TLS files, a smoke test of new settings, write quorum."""
    check_certificates(order)
    if order.trial:
        try_out(order, unit, lines)
    if guarded and (unit.running or not _peers_have_quorum(order)):
        guard(order, unit)


def guard(order: Order, unit: process.Unit) -> None:
    """Wait until the node can stop without losing write quorum, and no heal is running.

    Raises RestartRefused after `guard_timeout` seconds.
    """
    deadline = time.monotonic() + order.guard_timeout
    while True:
        answer = order.node.maintenance()
        if answer.status == 200:
            return
        said = f"its maintenance check returns {answer.text}"
        pending = [f"{node.host}: {item.text}" for node, item in repairing(order) if item.pending]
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
            # MinIO's maintenance check returns HTTP 412 both if quorum would be lost and if drives
            # are healing. Only this header tells the two cases apart.
            healing = answer.headers.get("x-minio-healing-drives")
            if healing:
                raise RestartRefused(
                    f"cannot restart {order.node.host} while other nodes are healing {healing} of "
                    f"their drives: {said}. Run the playbook again when the heal has finished"
                )
            if pending and all_serve(order):
                raise RestartRefused(
                    f"cannot restart {order.node.host} while objects lack redundancy "
                    f"({'; '.join(pending)}). Run the playbook again when verify.yml passes"
                )
            raise RestartRefused(
                f"restarting {order.node.host} would lose write quorum: {said}. Bring the other "
                "nodes and drives back first"
            )
        time.sleep(GUARD_INTERVAL)


def _peers_have_quorum(order: Order) -> bool:
    """Return whether any other node reports that the cluster has write quorum."""
    return any(node.cluster().status == 200 for node in order.nodes[1:])


def repairing(order: Order) -> list[tuple[Node, redundancy.Backlog]]:
    """Return each node with its pending repairs, unless it is starting or lacks our patches."""
    found = []
    for node in order.nodes:
        live = node.live()
        backlog = redundancy.of_server(live)
        if backlog and "x-minio-server-status" not in live.headers:
            found.append((node, backlog))
    return found


def all_serve(order: Order) -> bool:
    return all(node.cluster().status == 200 for node in order.nodes)


def is_whole(order: Order) -> bool:
    """Return whether all nodes are serving and all drives are online, so repairs can finish."""
    return not order.behind and all_serve(order) and not order.node.drives(*order.account)[0]


def _repairs_must_wait(order: Order) -> bool:
    """Whether pending repairs are blocked, so that the restart must not wait for them."""
    if not redundancy.of_server(order.node.live()):
        return False
    return (
        order.pools_differ
        or (order.allow_down and not is_whole(order))
        or _only_own_drives_fail(order)
    )


def _only_own_drives_fail(order: Order) -> bool:
    """Return whether a drive of this node has failed while all other nodes are healthy."""
    servers = order.node.info(*order.account)[0].get("servers") or []
    own = [server for server in servers if server.get("endpoint") == order.node.netloc]
    others = [server for server in servers if server not in own]
    healing = any(drive.get("healing") for server in others for drive in server.get("drives") or [])
    return (
        bool(find_problems({"servers": own}))
        and not find_problems({"servers": others})
        and not healing
    )


def _wrong_elsewhere(order: Order) -> list[str]:
    """List the cluster's offline nodes and failed drives.

    Nodes that were restarted and are only waiting for their peers are not listed.

    Queries this node first, then its peers until one responds.
    """
    account, errors = order.account, []
    for node in order.nodes:
        wrong, error = node.drives(*account, order.waiting)
        if not error:
            return wrong
        errors.append(f"{node.host}: {error}")
    return errors


def enable(unit: process.Unit) -> None:
    """Enable the unit, so that it starts at boot."""
    if not unit.enabled:
        _systemctl("enable", unit.name)


def prepare(unit: process.Unit) -> None:
    """Reload systemd, enable the unit and clear its failed state."""
    _systemctl("daemon-reload")
    enable(unit)
    # Clear the unit's failed state and its restart counter. Ignore errors, because the command
    # fails for a unit that systemd has never loaded.
    process.systemctl("reset-failed", unit.name)


def _systemctl(*arguments: str) -> None:
    done = process.systemctl(*arguments)
    if done.returncode != 0:
        raise NotServing(
            f"systemctl {' '.join(arguments)}: {done.stderr.strip() or done.stdout.strip()}"
        )


def act(order: Order, verb: str, unit: process.Unit) -> None:
    """Queue the start or restart without waiting for it.

    The first nodes of a cluster become ready only after the others have started.
    """
    prepare(unit)
    _systemctl(verb, "--no-block", order.unit)


def wait(order: Order, before: str | None) -> str:
    """Wait until the node is serving, and return "serving".

    If `order.joined` is set, a node that is waiting for its peers is enough: return "joined".
    `before` is the systemd invocation id of the old process, which must have ended.
    """
    deadline = time.monotonic() + order.timeout
    restarts = process.show(order.unit).restarts
    lived: tuple[int, float] = (0, 0.0)
    answer = Answer(error="not queried yet")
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
                f"{order.node.host} is not serving after {order.timeout} s: the unit is "
                f"{unit.active} ({unit.sub}), and its cluster health check returns {answer.text}"
            )
        time.sleep(POLL_INTERVAL)


def ended(unit: process.Unit, restarts: int) -> str:
    """Return why MinIO's systemd unit has failed to start, or "" if it can still come up.

    `restarts` is the number of automatic restarts since the wait began.
    """
    if unit.load == "not-found":
        return f"{unit.name} does not exist"
    if restarts > RESTARTS_TOLERATED:
        return f"the server keeps exiting; systemd has restarted it {restarts} times"
    if unit.active in ("inactive", "failed") and not unit.job:
        if unit.assertion_failed:
            return (
                f"{unit.name} cannot start: an assertion in the unit failed (the MinIO binary is "
                "missing)"
            )
        return f"the unit is {unit.active} (result: {unit.result})"
    return ""


def check_cluster(order: Order) -> str:
    """Wait until this node sees every node and drive online. Return a warning or ""."""
    deadline = time.monotonic() + order.timeout
    while True:
        wrong, error = order.node.drives(*order.account)
        if error.endswith("HTTP 403") and not order.access_key:
            return (
                f"{order.node.host}: the drives were not checked, because root has no API access. "
                "Set minio_api_access_key and minio_api_secret_key to another administrator's keys"
            )
        if not wrong and not error:
            return ""
        if time.monotonic() + GUARD_INTERVAL > deadline:
            raise NotServing(
                f"{order.node.host} is serving, but the cluster is not healthy: "
                f"{error or '; '.join(wrong)}"
            )
        time.sleep(GUARD_INTERVAL)


def unsettled(unit: process.Unit, settle: float) -> float:
    """Return the seconds left until the server has been active for `settle` seconds."""
    return (
        max(0.0, unit.active_since + settle - time.monotonic())
        if unit.active == "active"
        else settle
    )


def state(order: Order) -> dict[str, Any]:
    return process.observe(order.unit, order.environment_file, order.binary)
