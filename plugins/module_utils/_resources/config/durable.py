# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings that a new notification or audit target gets, so that a restart loses nothing."""

from __future__ import annotations

from collections.abc import Mapping

from ..._engine.model import Wanted

# minio.service may write here. MinIO gives each notification target a folder in `events`.
QUEUES = "/var/lib/minio-queue"
# Without these, RabbitMQ keeps events in memory only, and MinIO does not wait until it has them.
_PERSISTENT = {"delivery_mode": "2", "publisher_confirms": "on"}


def defaults(wanted: Wanted) -> dict[str, str]:
    """Return the settings for a new target, without those that the user has decided."""
    given = wanted.values.get("settings") or {}
    persistent = _PERSISTENT if wanted.name.partition(":")[0] == "notify_amqp" else {}
    return {key: value for key, value in persistent.items() if key not in given} | queue(wanted)


def queue(wanted: Wanted) -> dict[str, str]:
    """Return the settings that give a new target a queue on disk, unless the user decides."""
    subsystem = wanted.name.partition(":")[0]
    given: Mapping[str, str] = wanted.values.get("settings") or {}
    if "queue_dir" in given or not subsystem.startswith(("notify_", "audit_")):
        return {}
    if subsystem.startswith("audit_"):
        # Two Kafka targets would otherwise share a folder, and send each other's entries.
        return {"queue_dir": f"{QUEUES}/{wanted.name.replace(':', '-')}"}
    events = {"queue_dir": f"{QUEUES}/events"}
    if subsystem == "notify_mqtt" and given.get("qos") not in ("1", "2"):
        # MinIO rejects a queue with its default QoS, 0.
        return {} if "qos" in given else {**events, "qos": "1"}
    return events
