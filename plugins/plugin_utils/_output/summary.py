# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary at the end of a run: changes per host, restarted services and pending work."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from .drift import Findings

# Prefix of task messages about work that is left for a later run, such as updating a host that is
# down. The summary at the end of the run repeats these messages.
PENDING = "Pending: "
MOST = 6
# Modules whose changes the run's summary leaves out, because they are temporary steps of a restart.
PASSING = ("oracle1.minio.lb_drain",)


@dataclass
class Summary:
    """Collects task results, to list changes and restarts at the end of a playbook run."""

    check_mode: bool = False
    changes: Findings = field(default_factory=Findings)
    restarts: dict[str, list[str]] = field(default_factory=dict)
    pending: list[str] = field(default_factory=list)

    def add(self, host: str, task: str, module: str, result: Mapping[str, Any]) -> None:
        said = result.get("msg")
        self.pending += [
            line
            for line in (said if isinstance(said, list) else [said])
            if isinstance(line, str) and line.startswith(PENDING) and line not in self.pending
        ]
        if not result.get("changed"):
            return
        title = task.rpartition(" : ")[2].rpartition(" | ")[2]
        if module == "oracle1.minio.server_restart" and result.get("action") == "restarted":
            self.restarts.setdefault("minio", []).append(host)
        elif module.endswith(".reboot"):
            self.restarts.setdefault("the host", []).append(host)
        elif module.endswith(".systemd_service") and result.get("state") == "started":
            self.restarts.setdefault(str(result["name"]), []).append(host)
        elif module not in PASSING or "Drain" in title:
            cluster = "cluster" if module == "oracle1.minio.apply" else ""
            self.changes.add(cluster or host, title, {}, result, cluster, module)

    def lines(self) -> list[str]:
        changed, restarted = (
            ("Would change", "Would restart or reload")
            if self.check_mode
            else ("Changed", "Restarted or reloaded")
        )
        by_host: dict[str, list[str]] = {}
        for entry in self.changes.drift:
            by_host.setdefault(entry["host"], []).append(entry["object"])
        lines = [f"{changed} on {host}: {_some(names)}" for host, names in sorted(by_host.items())]
        lines += [f"{restarted} {unit}: {_some(hosts)}" for unit, hosts in self.restarts.items()]
        return (lines or [f"{changed} nothing."]) + self.pending


def _some(names: Sequence[str]) -> str:
    unique = list(dict.fromkeys(names))
    more = len(unique) - MOST
    return ", ".join(unique[:MOST]) + (f" and {more} more" if more > 0 else "")
