# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the list of cluster members stored on this host, and detect which services the host runs.

Standard library only.
"""

from __future__ import annotations

import json
import os
import re
from typing import Any

from . import ownership, system
from .running_servers import expand

RECORD = "/etc/oracle1-minio-members.json"
DRILL = "/etc/oracle1-minio-drill"
DEPLOYED = "/run/oracle1-minio-deployed"
KEEPALIVED = "/etc/keepalived/minio_lb.conf"
BACKUP_HOST = "/etc/oracle1-minio-backup-host"
BACKUP_TIMER = "oracle1-minio-backup.timer"
TEXTFILES = "/var/lib/prometheus/node-exporter"
UNITS = ownership.UNITS
_HOST = re.compile(r"^https?://\[?(.*?)\]?(?::\d+)?/")


def found() -> dict[str, Any]:
    """Return the result of the member_info module: the stored member list and local services."""
    pools = system.pools(
        system.read_text("/etc/default/minio"), system.read_text("/etc/minio/config.yml")
    )
    ours = ownership.is_ours("minio")
    return {
        "record": record(),
        "written": os.stat(RECORD).st_mtime if os.path.exists(RECORD) else 0,
        "nodes": nodes(pools) if ours else [],
        "pools": pools if ours else [],
        "installed": ours and bool(pools),
        "drill": os.path.exists(DRILL),
        "deployed": system.read_text(DEPLOYED).strip(),
        "parts": parts(),
        "vip": vip(system.read_text(KEEPALIVED)),
        "backup": backup(),
    }


def backup() -> dict[str, Any]:
    """Return this host's part of the backup schedule, as the role minio_backup has left it."""
    metrics = os.path.isdir(TEXTFILES)
    return {
        "host": system.read_text(BACKUP_HOST).strip(),
        "timer": os.path.exists(f"{UNITS}/{BACKUP_TIMER}"),
        "metrics": metrics,
        "unreported": metrics and not os.path.exists(f"{TEXTFILES}/oracle1_minio_backup.prom"),
    }


def record() -> dict[str, Any]:
    try:
        return dict(json.loads(system.read_text(RECORD)))
    except (TypeError, ValueError):
        return {}


def nodes(pools: list[list[str]]) -> list[str]:
    """Return the host names in MinIO's volume arguments (MINIO_VOLUMES), in order."""
    matches = (_HOST.match(drive) for pool in pools for item in pool for drive in expand(item))
    return list(dict.fromkeys(match[1] for match in matches if match))


def vip(keepalived: str) -> str:
    """Return the VIP in keepalived's configuration, or ""."""
    match = re.search(r"virtual_ipaddress {\s*([^\s/]+)", keepalived)
    return match[1] if match else ""


def parts() -> list[str]:
    runs = {
        "load_balancer": ownership.is_ours("nginx"),
        "watchdog": os.path.exists(f"{UNITS}/minio-watchdog.service"),
        "monitoring": _is_enabled("prometheus"),
        "exporter": _is_enabled("prometheus-node-exporter"),
        "server": _is_enabled("minio") or os.path.exists(f"{UNITS}/minio-healer.service"),
    }
    return [part for part, there in runs.items() if there]


def _is_enabled(name: str) -> bool:
    return ownership.is_ours(name) and os.path.lexists(
        f"{UNITS}/multi-user.target.wants/{name}.service"
    )
