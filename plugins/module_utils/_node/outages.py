# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which outages this node has to heal, from the admin API's server info. Pure.

For releases without a repair journal. Every heal visits all objects, so an outage is healed by one
node: the node that restarted or lost a drive. If a peer was unreachable and has not restarted, as
in a network partition, the nodes that missed it heal.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

# Seconds without an observation after which a drive may have been offline unnoticed.
BLIND = 180
# Seconds after the end of an outage until every server uses every drive: they retry every 15 s.
QUIET = 17


@dataclass
class Outages:
    """What must survive a restart of the healer. Times are Unix times.

    since: start of the oldest outage that this node has to heal, or 0. ended: the last time at
    which one of them was seen. checked: the last observation. started: the latest time at which
    each server can have started. lost: peers that are unreachable, and since when. degraded: since
    when any node or drive is missing, or 0.
    """

    since: float = 0.0
    ended: float = 0.0
    checked: float = 0.0
    degraded: float = 0.0
    started: dict[str, float] = field(default_factory=dict)
    lost: dict[str, float] = field(default_factory=dict)

    def observe(self, own: str, info: Mapping[str, Any], asked: float, answered: float) -> None:
        """Note the own server's info, empty if it gave none. own: its host:port."""
        if asked - self.checked > BLIND:
            self._owe(asked, asked)
        servers = {server["endpoint"]: server for server in info.get("servers") or []}
        if not _healthy(servers.get(own, {})):
            self._owe(asked, asked)
        for name, server in servers.items():
            if server.get("state") != "online":
                if name != own:
                    self.lost.setdefault(name, asked)
                continue
            uptime = server.get("uptime") or 0
            # The uptime has whole seconds, and was read at some time during the request.
            restarted = asked - uptime - 2 > self.started.get(name, 0)
            self.started[name] = answered - uptime
            lost = self.lost.pop(name, 0)
            if name == own and restarted:
                self._owe(asked, self.started[name])
            elif lost and not restarted:
                self._owe(lost, asked)
        if servers:
            self.lost = {name: since for name, since in self.lost.items() if name in servers}
        whole = bool(servers) and all(_healthy(server) for server in servers.values())
        self.degraded = 0.0 if whole else self.degraded or asked
        self.checked = answered

    def _owe(self, began: float, ended: float) -> None:
        self.since = self.since or min(began, self.checked or began)
        self.ended = max(self.ended, ended)

    def due(self, now: float) -> bool:
        """Whether a heal is needed, and would reach every drive."""
        settled = now - max([self.ended, *self.started.values()]) >= QUIET
        return bool(self.since) and not self.degraded and settled

    def healed(self, began: float) -> None:
        """A heal that began at this time has finished. It covers the outages that ended before."""
        if began >= self.ended:
            self.since = 0.0


def _healthy(server: Mapping[str, Any]) -> bool:
    return server.get("state") == "online" and all(
        drive.get("state") == "ok" and not drive.get("healing")
        for drive in server.get("drives") or []
    )
