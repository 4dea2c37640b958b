# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and restart the services that run a binary or library which an OS update has replaced.

Standard library only.
"""

from __future__ import annotations

import os
import time
from collections.abc import Iterable, Sequence

from .._facts import ownership
from .._facts.system import read_text, runs, unit_of
from . import units

NGINX, KEEPALIVED = "nginx.service", "minio-lb-address.service"
# Units that only this collection installs. MinIO is a static binary, and needs a rolling restart.
OWN = (
    "minio-watchdog.service",
    "minio-healer.service",
    "minio-lb-clients.service",
    "minio-lb-watch.service",
    KEEPALIVED,
)
# Where packages put code. Shared memory and temporary files also appear as deleted.
PACKAGED = ("/usr/", "/lib", "/bin/", "/sbin/", "/opt/")
DELETED = " (deleted)"
# Seconds until a new keepalived can take the VIP: two checks of nginx, and three advertisements.
ELIGIBLE = 8


def deleted(maps: str) -> list[str]:
    """Return the deleted binaries and libraries in the text of /proc/PID/maps."""
    rows = (line.split(None, 5) for line in maps.splitlines() if line.endswith(DELETED))
    return sorted(
        {row[5][: -len(DELETED)] for row in rows if "x" in row[1] and row[5].startswith(PACKAGED)}
    )


def outdated(run: units.Run) -> dict[str, list[str]]:
    """Return the deleted files that each of our services runs, for those that run any."""
    shared = [name for name in ownership.PROGRAMS if name != "minio" and ownership.is_ours(name)]
    names = [*(f"{name}.service" for name in shared), *OWN]
    found = {
        name: deleted(_maps(state["MainPID"])) for name, state in zip(names, units.show(run, names))
    }
    return {name: files for name, files in found.items() if files}


def restart(run: units.Run, names: Sequence[str]) -> list[str]:
    """Restart the units. Return those that do not stay running."""
    if NGINX in names:
        # If the new nginx rejects the configuration, the old one must go on serving.
        run(["nginx", "-t", "-q"])
    for name in names:
        run(["systemctl", "restart", "--", name])
    if KEEPALIVED in names:
        time.sleep(ELIGIBLE)
    return units.settle(run, names)[1] if names else []


def finish_transfers(run: units.Run, timeout: float) -> bool:
    """Wait for nginx's running requests, while it accepts new ones. Return whether they ended.

    After a reload, each old worker exits when its last request has ended.
    """
    workers = _workers(filter(str.isdigit, os.listdir("/proc")))
    if runs(NGINX):
        run(["systemctl", "reload", "--", NGINX])
    deadline = time.monotonic() + timeout
    while (workers := _workers(workers)) and time.monotonic() < deadline:
        time.sleep(0.25)
    return not workers


def _workers(pids: Iterable[str]) -> list[str]:
    return [
        pid
        for pid in pids
        if read_text(f"/proc/{pid}/cmdline").startswith("nginx: worker process")
        and unit_of(read_text(f"/proc/{pid}/cgroup")) == NGINX
    ]


def _maps(pid: str) -> str:
    """Return a process's memory map, or "" without a process. Other errors are raised."""
    try:
        with open(f"/proc/{pid}/maps", encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except (FileNotFoundError, ProcessLookupError):
        return ""
