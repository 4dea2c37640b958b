# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Drain nodes in nginx by creating flag files, which nginx checks on every request.

Standard library only. The minio_lb role writes these keys to the JSON file SETTINGS:

directory: where the flag files go.
port, addresses: the nodes' port, and each node's address.
groups: the combinations of nodes that nginx is configured to drain.
hold: the systemd unit that pauses all requests while it is active.
stopped: the flag file that makes nginx reject all requests.
"""

from __future__ import annotations

import json
import os
import subprocess
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

SETTINGS = "/etc/nginx/minio_lb.json"
INTERVAL = 0.5
# Maximum seconds to wait for in-flight requests to finish while nginx holds back new requests.
HOLD_WAIT = 10.0


class CannotDrain(Exception):
    """The load balancer cannot drain these nodes. Nothing was changed."""


def read(path: str) -> dict[str, Any] | None:
    """Read the JSON file in which the minio_lb role lists nginx's nodes. None if it is missing."""
    try:
        with open(path, encoding="utf-8") as stream:
            return json.load(stream)
    except FileNotFoundError:
        return None


def drained(settings: Mapping[str, Any]) -> list[str]:
    """Return the nodes that are currently drained."""
    try:
        present = os.listdir(settings["directory"])
    except FileNotFoundError:
        return []
    return [node for node in settings["addresses"] if node in present]


def state(path: str = SETTINGS) -> dict[str, Any] | None:
    """Return which nodes nginx has drained, and whether it is holding back new requests.

    Returns None if this host is not a load balancer.
    """
    settings = read(path)
    return settings and {"drained": drained(settings), "held": held(settings)}


def choose(settings: Mapping[str, Any], nodes: Sequence[str]) -> list[str]:
    """Return as many of the requested nodes as nginx can drain at the same time.

    nginx can drain only the combinations of nodes that are listed in `settings["groups"]`.
    """
    unknown = [node for node in nodes if node not in settings["addresses"]]
    if unknown:
        raise CannotDrain(
            f"{', '.join(unknown)} is not a node of this load balancer; its nodes are "
            f"{', '.join(settings['addresses'])}"
        )
    if nodes and len(set(nodes)) == len(settings["addresses"]):
        raise CannotDrain(f"draining {', '.join(nodes)} would leave no node to serve requests")
    # Find the combinations of nodes that nginx can drain and that contain only requested nodes.
    # Take the largest. On a tie, prefer one with the last requested node, which stops next.
    groups: list[list[str]] = [[], *settings["groups"]]
    fitting = [group for group in groups if set(group) <= set(nodes)]
    return max(fitting, key=lambda group: (len(group), set(nodes[-1:]) <= set(group)))


def switch(settings: Mapping[str, Any], nodes: Sequence[str]) -> None:
    """Drain exactly these nodes and undrain all others. Takes effect with the next request."""
    for node in set(drained(settings)) - set(nodes):
        os.unlink(os.path.join(settings["directory"], node))
    for node in nodes:
        with open(os.path.join(settings["directory"], node), "w", encoding="utf-8"):
            pass


def held(settings: Mapping[str, Any]) -> bool:
    """Return whether nginx is currently holding back new client requests."""
    return bool(settings.get("hold")) and _systemctl("is-active", settings["hold"]) == "active"


def hold(settings: Mapping[str, Any], wanted: bool) -> None:
    """Make nginx hold back all new requests (`wanted` is true), or let them through again.

    If nginx is already holding requests, as after an interrupted run, the hold's timeout restarts.
    """
    if wanted or held(settings):
        _systemctl("restart" if wanted else "stop", settings["hold"], check=True)


def stopped(settings: Mapping[str, Any]) -> bool:
    """Return whether nginx currently rejects all requests."""
    return os.path.exists(settings.get("stopped") or "")


def stop(settings: Mapping[str, Any], wanted: bool) -> None:
    """Make nginx reject all requests, even after a reboot, or accept them again."""
    if wanted:
        with open(settings["stopped"], "w", encoding="utf-8"):
            pass
    elif stopped(settings):
        os.unlink(settings["stopped"])


def _systemctl(verb: str, unit: str, check: bool = False) -> str:
    done = subprocess.run(
        ["systemctl", verb, unit],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if check and done.returncode != 0:
        raise OSError(f"systemctl {verb} {unit}: {done.stderr.strip()}")
    return done.stdout.strip()


def busy(settings: Mapping[str, Any], nodes: Iterable[str]) -> dict[str, int]:
    """Count nginx's open connections to each of these nodes.

    Idle connections count too; nginx closes them after keepalive_timeout.
    """
    found = {}
    for node in nodes:
        done = subprocess.run(
            [
                "ss",
                "-Htnp",
                "state",
                "established",
                "dst",
                f"{settings['addresses'][node]}:{settings['port']}",
            ],
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=False,
        )
        if done.returncode != 0:
            raise OSError(f"ss: {done.stderr.strip()}")
        count = sum('"nginx"' in line for line in done.stdout.splitlines())
        found.update({node: count} if count else {})
    return found


def wait(settings: Mapping[str, Any], nodes: Iterable[str], timeout: float) -> dict[str, int]:
    """Wait until nginx has no connection to these nodes, so that no request is in flight.

    Returns the connections that are still open after `timeout` seconds.
    """
    deadline = time.monotonic() + timeout
    while True:
        left = busy(settings, nodes)
        if not left or time.monotonic() + INTERVAL > deadline:
            return left
        time.sleep(INTERVAL)
