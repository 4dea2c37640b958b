# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of the scenario's nodes and load balancers."""

from __future__ import annotations

import json
import re
import time
from typing import Callable

from tests.support.scenario.hosts import API, GROUPS, NODES, PATIENCE, ssh


def drained() -> set[str]:
    """Return the nodes that are marked as drained on any load balancer."""
    folders = [
        ssh(balancer, "ls", "/etc/nginx/minio_lb_drained") for balancer in GROUPS["minio_lb"]
    ]
    assert not any(folder.returncode for folder in folders), folders
    return {name for folder in folders for name in folder.stdout.split()}


def journal(node: str) -> int | None:
    """Return how many repairs of missed writes the node has queued. Return None if it is down, or if its MinIO build keeps no repair journal."""
    url = f"https://{node}:{API}/minio/health/live"
    head = ssh(node, "curl", "-si", "--cacert", "/etc/minio/certs/CAs/ca.crt", url).stdout
    found = re.search(r"(?im)^x-minio-repair-pending: (\d+)", head)
    return int(found[1]) if found else None


def repaired() -> bool:
    """Return whether all nodes have finished their repairs.

    If a node's MinIO does not report pending repairs, read the status of its service minio-healer.
    """
    status = "/var/lib/minio-healer/status.json"
    return not any(
        json.loads(ssh(node, "cat", status).stdout)["since"] if pending is None else pending
        for node, pending in zip(NODES, map(journal, NODES))
    )


def settled(node: str) -> bool:
    """Return whether MinIO on the node has been ready for long enough to have connected to the other nodes' drives."""
    seconds = 17 if journal(node) is None else 2
    shown = ssh(
        node,
        "systemctl",
        "show",
        "minio",
        "-p",
        "ActiveState",
        "-p",
        "ActiveEnterTimestampMonotonic",
        "--value",
    ).stdout.split()
    uptime = float(ssh(node, "cat", "/proc/uptime").stdout.split()[0])
    return (
        "active" in shown
        and uptime - int(next(word for word in shown if word.isdigit())) / 1e6 >= seconds
    )


def healthy(node: str) -> bool:
    done = ssh(
        node,
        "curl",
        "-sS",
        "-o",
        "/dev/null",
        "-w",
        "%{http_code}",
        "--cacert",
        "/etc/minio/certs/CAs/ca.crt",
        f"https://{node}:{API}/minio/health/cluster",
    )
    return done.stdout == "200"


def whole() -> bool:
    """Return whether every node is healthy and uses all drives.

    MinIO's health check alone is not enough: it passes before a node has reconnected to its peers' drives.
    """
    return all(healthy(node) and settled(node) for node in NODES)


def wait_until(what: str, condition: Callable[[], bool], seconds: float = 90 * PATIENCE) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"timed out after {seconds} s waiting until {what}"
        time.sleep(1)


def invocation(node: str) -> str:
    """Return systemd's ID of the node's running MinIO. Each start gets a new ID."""
    done = ssh(node, "systemctl", "show", "minio", "-p", "InvocationID", "--value")
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()
