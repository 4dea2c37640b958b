# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hold all S3 requests of an unpatched cluster whose nodes are about to stop together.

The nodes stop a moment apart. Meanwhile the last one answers 404 for objects that exist, and
acknowledges deletes without deleting. The load balancers cannot hold clients that connect to the
nodes directly, but MinIO's service freeze can. A frozen server must end by SIGKILL, because after
SIGTERM it acknowledges all held requests (DATA-63). Standard library only.
"""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Iterable, Mapping
from typing import Any, Callable

from .._api.errors import Problem
from . import process, redundancy
from .health import Node

Account = tuple[str, str]

# Seconds for running requests to reach their commit, and the limit for all commits to end. The
# load balancers hold their clients meanwhile, for a limited time.
GRACE, LONGEST_GRACE = 2.0, 10.0
# Seconds after which a server that nobody has stopped serves again.
EXPIRES = 60.0
INTERVAL = 0.2
UNITS = "/run/systemd/system"
KILL = "[Service]\nKillSignal=SIGKILL\nSuccessExitStatus=SIGKILL\n"


def begin(unit: process.Unit, servers: Iterable[Mapping[str, Any]], planned: Node) -> str:
    """Hold requests until the unit stops, unless its server is patched. Return a warning or "".

    `servers`: this host's running servers, as from running_servers_info.
    `planned`: the node's endpoint in the inventory. The server's port and scheme can differ.
    """
    if not unit.running:
        return ""
    try:
        server = next((item for item in servers if item["pid"] == unit.pid), None)
        if server is None:
            raise Problem(f"the main process of {unit.name} is no MinIO server")
        node, patched = _reach(planned, server["port"])
        if patched:
            return ""
        account = server["root_user"], server["root_password"]
        # Each hold has its own file, because the hold of an interrupted run may still expire.
        drop_in = f"{UNITS}/{unit.name}.d/oracle1-hold-{os.getpid()}.conf"
        _detach(lambda: _clean_up(node, account, unit.pid, drop_in))
        os.makedirs(os.path.dirname(drop_in), exist_ok=True)
        with open(drop_in, "w", encoding="utf-8") as stream:
            stream.write(KILL)
        if process.systemctl("daemon-reload").returncode:
            raise Problem("systemctl daemon-reload failed")
        if not freeze(node, account):
            return (
                f"{planned.host}: writes may still run after {LONGEST_GRACE:.0f} seconds. The stop "
                "ends them without a response, so their clients must retry"
            )
    except Problem as problem:
        return (
            f"{planned.host}: requests could not be held ({problem}). Clients that bypass the load "
            "balancers can get wrong responses while the nodes stop: repeat their deletes"
        )
    return ""


def _reach(planned: Node, port: int) -> tuple[Node, bool]:
    """Return the node at an address that responds, and whether its server is patched."""
    for name in (planned.netloc.rpartition(":")[0], "127.0.0.1"):
        for scheme in ("https", "http"):
            # The server's CA may be replaced already. It is on this host, and gets only signatures.
            node = Node(f"{scheme}://{name}:{port}", timeout=3, verify=False)
            if (live := node.live()).status == 200:
                return node, redundancy.of_server(live) is not None
    raise Problem(f"no response on port {port}")


def freeze(node: Node, account: Account) -> bool:
    """Freeze the S3 API of all nodes, and wait for running writes. Return whether they ended."""
    answer = node.admin("POST", "service?action=freeze&type=2", account)
    if answer.status != 200:
        raise Problem(f"the service freeze returned {answer.text}")
    deadline = time.monotonic() + LONGEST_GRACE
    time.sleep(GRACE)
    while _writes(node, account):
        if time.monotonic() > deadline:
            return False
        time.sleep(INTERVAL)
    return True


def _writes(node: Node, account: Account) -> bool:
    """Whether an object may be locked for writing."""
    try:
        locks = node.admin("GET", "top/locks?count=10000", account).json() or []
    except Problem:
        return True
    return any(
        lock["type"] == "WRITE" and not lock["resource"].startswith(".minio.sys/") for lock in locks
    )


def expire(node: Node, account: Account, pid: int, seconds: float = EXPIRES) -> None:
    """Wait until the server has ended. If it still runs after `seconds`, unfreeze it."""
    deadline = time.monotonic() + seconds
    while os.path.exists(f"/proc/{pid}"):
        # Every node has frozen all nodes, and each freeze needs its own unfreeze.
        if time.monotonic() > deadline:
            node.admin("POST", "service?action=unfreeze&type=2", account)
            if node.s3("GET", "", {}, account).status:
                return
        time.sleep(INTERVAL)


def _clean_up(node: Node, account: Account, pid: int, drop_in: str) -> None:
    expire(node, account, pid)
    with contextlib.suppress(FileNotFoundError):
        os.unlink(drop_in)
    process.systemctl("daemon-reload")


def _detach(work: Callable[[], None]) -> None:
    """Run `work` in a process that outlives this module and its SSH connection."""
    if os.fork():
        return
    try:
        os.setsid()
        null = os.open(os.devnull, os.O_RDWR)
        for stream in (0, 1, 2):
            os.dup2(null, stream)
        os.closerange(3, 1024)
        work()
    finally:
        os._exit(0)
