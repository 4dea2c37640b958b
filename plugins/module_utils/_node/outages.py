# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from polls of MinIO's server info whether this node must start a heal after an outage.

Needed for releases without our patches, which do not record the writes that a drive missed. Every
heal scans all objects, so only the node that restarted or lost a drive starts one. If a peer was
unreachable but did not restart, as in a network partition, each node that lost contact with that
peer starts a heal. No I/O.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

# Longest tolerated gap between polls, in seconds. After a longer gap, assume that a drive was
# offline unnoticed.
BLIND = 180
# Seconds to wait after an outage before healing, so that every server has reconnected to every
# drive. MinIO retries the connections every 15 s.
QUIET = 17


@dataclass
class Outages:
    """The outages that minio-healer has seen, saved across its restarts. Times are Unix times.

    since: start of the oldest outage that this node must heal, or 0.
    ended: when such an outage was last seen.
    checked: time of the last poll.
    degraded: since when any node or drive has been offline, or 0.
    started: the latest possible start time of each server.
    lost: the unreachable peers, and since when.
    """

    since: float = 0.0
    ended: float = 0.0
    checked: float = 0.0
    degraded: float = 0.0
    started: dict[str, float] = field(default_factory=dict)
    lost: dict[str, float] = field(default_factory=dict)

    def observe(self, own: str, info: Mapping[str, Any], asked: float, answered: float) -> None:
        """Detect outages from one poll of MinIO's server info. `info` is empty if the poll failed.

        `own` is this node's host:port. `asked` and `answered` are the times of request and
        response.
        """
        if asked - self.checked > BLIND:
            self._record_outage(asked, asked)
        servers = {server["endpoint"]: server for server in info.get("servers") or []}
        if not _healthy(servers.get(own, {})):
            self._record_outage(asked, asked)
        for name, server in servers.items():
            if server.get("state") != "online":
                if name != own:
                    self.lost.setdefault(name, asked)
                continue
            uptime = server.get("uptime") or 0
            # The server has restarted if its start time (now minus uptime) is later than at the
            # last poll. Allow 2 s of error, because MinIO reports the uptime in whole seconds.
            restarted = asked - uptime - 2 > self.started.get(name, 0)
            self.started[name] = answered - uptime
            lost = self.lost.pop(name, 0)
            if name == own and restarted:
                self._record_outage(asked, self.started[name])
            elif lost and not restarted:
                self._record_outage(lost, asked)
        if servers:
            self.lost = {name: since for name, since in self.lost.items() if name in servers}
        whole = bool(servers) and all(_healthy(server) for server in servers.values())
        self.degraded = 0.0 if whole else self.degraded or asked
        self.checked = answered

    def _record_outage(self, began: float, ended: float) -> None:
        self.since = self.since or min(began, self.checked or began)
        self.ended = max(self.ended, ended)

    def due(self, now: float) -> bool:
        """Return whether a heal is needed and all drives are connected again."""
        settled = now - max([self.ended, *self.started.values()]) >= QUIET
        return bool(self.since) and not self.degraded and settled

    def healed(self, began: float) -> None:
        """Mark the outages as healed, unless one lasted beyond `began`, the start of the heal."""
        if began >= self.ended:
            self.since = 0.0


def _healthy(server: Mapping[str, Any]) -> bool:
    return server.get("state") == "online" and all(
        drive.get("state") == "ok" and not drive.get("healing")
        for drive in server.get("drives") or []
    )
