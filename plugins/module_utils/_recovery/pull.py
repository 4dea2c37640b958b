# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the cluster copy the versions that it lacks from a replica, with a batch job."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import Rejected, Unfinished
from .._engine.action import until
from .._engine.progress import Lines, Pace
from .._operations import batch
from .conflicts import Copies

# Only builds with the patch pull-by-key accept it. The job of other builds serves deleted keys.
API_VERSION = "v1-missing"
# A job saves its status every five seconds. After this many without, its node has restarted.
SILENCE = 60
STARTS = 3


def pull(copies: Copies, prefix: str, total: int, lines: Lines) -> str:
    """Return "" if the job reports no failure, or else what has happened. `total`: its versions."""
    client, there = copies.primary.client, copies.standby.client.connection
    source = {
        "type": "minio",
        "endpoint": there.endpoint[0],
        "bucket": copies.standby.name,
        "prefix": [prefix],
        "credentials": {"accessKey": there.access_key, "secretKey": there.secret_key},
    }
    job = {
        "apiVersion": API_VERSION,
        "source": source,
        "target": {"type": "minio", "bucket": copies.primary.name},
        "flags": {"retry": {"attempts": 1, "delay": "1ms"}},
    }
    for _start in range(STARTS):
        try:
            begun = client.admin("POST", "start-job", body={"replicate": job}, repeatable=False)
        except Rejected as error:
            return f"the cluster rejects the batch job: {error}"
        name = begun.json()["id"]
        try:
            with contextlib.suppress(Unfinished):
                ended = _wait(client, name, copies.primary.name, total, lines)
                return "" if ended.get("complete") else "the batch job has not copied them"
        finally:
            _remove(client, name)
    return f"{STARTS} batch jobs have stopped without a result"


def remove_earlier(copies: Copies) -> None:
    """End the jobs of interrupted runs. A restarted node would resume its job hours later."""
    client = copies.primary.client
    with contextlib.suppress(Rejected):  # An account that may not list jobs has started none.
        for entry in batch.listed(client):
            if entry["type"] == "replicate":
                job = batch.described(client, entry["id"])["replicate"]
                if (job["apiVersion"], job["target"]["bucket"]) == (
                    API_VERSION,
                    copies.primary.name,
                ):
                    _remove(client, entry["id"])


def _wait(client: Client, name: str, bucket: str, total: int, lines: Lines) -> Mapping[str, Any]:
    pace = Pace(unit=lambda count: f"{count:.0f} versions")

    def look() -> Mapping[str, Any]:
        try:
            return client.admin("GET", "status-job", {"jobId": name}).json()["LastMetric"]
        except Rejected as error:
            if error.code != "XMinioAdminNoSuchJob":
                raise
        return {}

    def show(status: Mapping[str, Any]) -> str:
        counts = status.get("replicate") or {}
        done = sum(counts.get(kind) or 0 for kind in ("objects", "deleteMarkers"))
        return f"{bucket}: {pace.text(done, total)}"

    return until(
        look,
        lambda status: bool(status.get("complete") or status.get("failed")),
        SILENCE,
        "wait for the batch job",
        show,
        lines.tell,
        lambda status: status.get("lastUpdate"),
    )


def _remove(client: Client, name: str) -> None:
    """The stored job has the replica's secret key. If its node is down, the next run removes it."""
    with contextlib.suppress(Rejected):
        client.admin("DELETE", "cancel-job", {"id": name}, attempt="remove the batch job")
