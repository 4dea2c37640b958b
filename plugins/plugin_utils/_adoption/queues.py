# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moves the queues of an existing cluster's targets to the folder that minio.service may write.

With one queue that it cannot write, MinIO loads no notification target at all. So a stored
queue_dir is overridden by an environment variable, which holds from the first start.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._resources.config.durable import QUEUES


def _is_elsewhere(folder: str) -> bool:
    return bool(folder) and not folder.startswith(f"{QUEUES}/")


def _must_move(entry: Mapping[str, Any]) -> bool:
    return _is_elsewhere(entry.get("settings", {}).get("queue_dir", ""))


def _stored(manifest: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """Return the entries whose queue must move, by the variable that overrides it."""
    entries = {}
    for entry in filter(_must_move, manifest.get("config", ())):
        subsystem, colon, target = entry["name"].partition(":")
        entries[f"MINIO_{subsystem.upper()}_QUEUE_DIR{'_' * len(colon)}{target}"] = entry
    return entries


def problems(manifest: Mapping[str, Any]) -> list[str]:
    """Name the targets that systemd can give no environment variable."""
    return [
        f"the new server could not write the queue_dir {entry['settings']['queue_dir']} of "
        f"{entry['name']}, and would send no events; create {QUEUES} for MinIO's user on the old "
        f"servers, run `mc admin config set ALIAS {entry['name']} queue_dir={QUEUES}/NAME`, and "
        "restart them"
        for variable, entry in _stored(manifest).items()
        if not re.fullmatch(r"\w+", variable, re.ASCII)
    ]


def settings(environment: Mapping[str, str], manifest: Mapping[str, Any]) -> dict[str, str]:
    """Return the environment variables that replace each queue in another place."""
    given = [name for name in environment if "_QUEUE_DIR" in name]
    return {
        name: f"{QUEUES}/{name.removeprefix('MINIO_').replace('_QUEUE_DIR', '').lower()}"
        for name in (
            *(name for name in given if _is_elsewhere(environment[name])),
            *_stored(manifest),
        )
    }


def without_moved(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return the manifest without the queues that `settings` overrides."""
    entries = [
        {**entry, "settings": {k: v for k, v in entry["settings"].items() if k != "queue_dir"}}
        if _must_move(entry)
        else entry
        for entry in manifest.get("config", ())
    ]
    return {**manifest, "config": entries} if entries else dict(manifest)
