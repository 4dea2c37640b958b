# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restart one node: smoke test, quorum check, restart, heal.

This is the entry point of the server_restart module.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import control, inspection, process, readiness, redundancy
from .control import NotServing, Order, is_whole


def action(state: str, running: bool) -> str | None:
    """Return what to do with MinIO for the module's `state`: "started", "restarted" or None."""
    if state not in ("started", "restarted"):
        return None
    if not running:
        return "started"
    return "restarted" if state == "restarted" else None


def reach(
    order: Order, action: str | None, unit: process.Unit, params: Mapping[str, Any]
) -> tuple[str, str]:
    """Start or restart MinIO as `action` says, then wait as the module's `state` requires.

    Returns the node's state ("serving", "joined" if it still waits for its peers, or "") and a
    warning or "".

    `params` are the options of the server_restart module.
    """
    state, settle, log_lines = params["state"], params["settle"], params["log_lines"]
    if state in ("spared", "restarted"):
        # The wait after a restart needs the library, so fail while the node still serves.
        inspection.library()
    if state == "spared":
        try:
            waits = params["heal_timeout"] and unit.running and not order.pools_differ
            if waits and readiness.journaled(order) and is_whole(order):
                # Wait for MinIO's pending repairs here, with `heal_timeout`. prepare_for() also
                # waits for them, but a long backlog would exceed its `guard_timeout`.
                readiness.await_repairs(order, params["heal_timeout"])
            control.prepare_for(order, unit, params["guard"], log_lines)
            if not unit.running:
                return "", ""
            return "", readiness.wait_until_healthy(
                order, "", "others", settle, params["heal_timeout"]
            )
        except NotServing as error:
            raise control.RestartRefused(f"{error}. Nothing was restarted") from error
    # Before the restart, note whether the running MinIO lacks our patches. Such a release does not
    # record the writes that drives missed, so a full heal must follow the restart.
    unpatched = action == "restarted" and not redundancy.of_server(order.node.live())
    if action:
        guarded = action == "restarted" and params["guard"]
        control.prepare_for(order, unit, guarded, log_lines)
        control.act(order, "restart" if action == "restarted" else "start", unit)
    reached = control.wait(order, unit.invocation if action == "restarted" else None)
    if state != "serving":
        # Wait even if this run started nothing: systemd may have just started MinIO after a reboot.
        return reached, readiness.wait_until_healthy(
            order, reached, "all", settle, params["heal_timeout"], unpatched
        )
    readiness.wait_until_healthy(order, reached, "own", settle, 0)
    warning = "" if params["allow_down"] else control.check_cluster(order)
    left = control.state(order)["reasons"]
    if left:
        raise NotServing(
            f"{order.node.host} is serving, but still needs a restart for these changes: "
            f"{', '.join(left)}"
        )
    return reached, warning
