# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resync a replication target: send all objects again after data loss or a long outage."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._engine.action import Step, until
from .._engine.references import demand
from .._resources.bucket.replication import targets

SPEC: dict[str, dict[str, Any]] = {
    "buckets": {"type": "list", "elements": "str", "default": [], "aliases": ["bucket"]},
    "action": {"type": "str", "choices": ["start", "complete", "status"], "default": "start"},
    "wait": {"type": "bool", "default": True},
    "wait_timeout": {"type": "int", "default": 3600},
}
RUNNING = ("pending", "ongoing")
# Maximum number of targets to name in a message.
SHOWN = 5


def look(client: Client, buckets: list[str]) -> list[dict[str, Any]]:
    """Return the state of the latest resync of each replication target of the given buckets.

    An empty list of buckets means all buckets.
    """
    listed = [target for bucket in buckets or [""] for target in targets(client, bucket)]
    found = []
    for target in listed:
        seen: Mapping[str, Any] = {}
        try:
            answer = client.s3(
                "GET",
                target["sourcebucket"],
                {"replication-reset-status": "", "arn": target["arn"]},
                attempt="read the resync status",
            ).json()
            seen = next(
                (item for item in answer.get("target") or [] if item["arn"] == target["arn"]), {}
            )
        except Rejected as error:
            # 400 and 404 mean that this bucket has never been resynced.
            if error.status not in (400, 404):
                raise
        found.append(
            {
                "bucket": target["sourcebucket"],
                "target": f"{target['endpoint']}/{target['targetbucket']}",
                "arn": target["arn"],
                "state": (seen.get("resyncStatus") or "none").lower(),
                "replicated": _amount(seen, "replicationCount", "completedReplicationSize"),
                "failed": _amount(seen, "failedReplicationCount", "failedReplicationSize"),
            }
        )
    return sorted(found, key=lambda entry: (entry["bucket"], entry["target"]))


def _amount(seen: Mapping[str, Any], count: str, size: str) -> dict[str, int]:
    return {"objects": seen.get(count) or 0, "bytes": seen.get(size) or 0}


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    buckets = params["buckets"]
    for bucket in buckets:
        demand(client, "bucket", bucket, "read its replication")
    there = look(client, buckets)
    if params["action"] == "status":
        return Step(False, {"targets": there})
    for bucket in sorted(set(buckets) - {entry["bucket"] for entry in there}):
        raise NotPossible(
            "the bucket has no replication target",
            subject=f"bucket {bucket}",
            attempt="start a resync",
        )
    settled = (*RUNNING, "completed") if params["action"] == "complete" else RUNNING
    due = [entry for entry in there if entry["state"] not in settled]
    planned = [{**entry, "state": "pending"} if entry in due else entry for entry in there]

    def act() -> tuple[bool, Mapping[str, Any]]:
        for entry in due:
            # Start the resync. If the response is lost, the client's automatic retry fails, because
            # MinIO rejects a second resync while the first is running.
            client.s3(
                "PUT",
                entry["bucket"],
                {"replication-reset": "", "arn": entry["arn"]},
                attempt=f"start a resync to {entry['target']}",
            )
        now = look(client, buckets)
        if params["wait"]:
            now = until(
                lambda: look(client, buckets),
                lambda seen: all(entry["state"] not in RUNNING for entry in seen),
                params["wait_timeout"],
                "wait for the resync",
                _progress,
            )
            # Fail unless every resync has completed. Also accept "none" (never resynced), the state
            # of a bucket that was created in the meantime.
            if any(entry["state"] not in ("completed", "none") for entry in now):
                raise Problem(_progress(now), attempt="finish the resync")
        return bool(due), {"targets": now}

    return Step(bool(due), {"targets": planned}, act)


def _progress(entries: list[dict[str, Any]]) -> str:
    """Describe the resyncs that are still running or have failed."""
    left = [entry for entry in entries if entry["state"] not in ("completed", "none")]
    lines = [
        f"{entry['target']}: {entry['state']}, {entry['replicated']['objects']} objects sent, "
        f"{entry['failed']['objects']} failed"
        for entry in left[:SHOWN]
    ]
    return "; ".join(lines + [f"and {len(left) - SHOWN} more"] * (len(left) > SHOWN))
