# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alertmanager silences for nodes that are stopped for maintenance."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta, timezone
from typing import Any

AUTHOR = "playbooks/stop.yml"
STOPPED = "Stopped: "
# Cluster-wide alerts that are silenced while a node is stopped for maintenance, because the stop
# causes them. MinioWriteQuorumLost is not among them: the other nodes must keep write quorum.
FOLLOWING = (
    "MinioClusterMetricsMissing",
    "MinioQuorumMarginGone",
    "MinioSplitView",
)
# How long a stopped node's alerts stay silenced after it has started again. Prometheus needs that
# time to see the node recover.
LINGER = timedelta(minutes=5)


def due(
    asked: Iterable[Mapping[str, Any]],
    cluster: str,
    nodes: Sequence[str],
    whole: bool,
    hours: float,
    now: datetime | None = None,
) -> list[dict[str, Any]]:
    """List the Alertmanager silences to create, extend or end when nodes stop or start.

    Each item is a dict with `monitor`, the host to send it to, and `silence`.
    asked: the uri results with each monitoring host's current silences. `__minio_power_monitor`
    is the host. A result without `json` means that the host runs no Alertmanager.
    whole: whether the whole cluster is stopped.
    hours: duration of the silences, or 0 to end them because the nodes have started.
    """
    now = now or datetime.now(timezone.utc)
    found = []
    for answer in asked:
        own = [silence for silence in answer.get("json") or [] if _is_own(silence, cluster)]
        if hours:
            silences = [
                _silence(matchers, nodes, own, now, now + timedelta(hours=hours))
                for matchers in _matchers(cluster, nodes, whole)
            ]
        else:
            # Joined Alertmanagers hold equal silences, one from each. All of them must end.
            silences = [
                _silence(silence["matchers"], _stopped(silence), [silence], now, now + LINGER)
                for silence in own
                if set(nodes) & set(_stopped(silence))
            ]
        found += [
            {"monitor": answer["__minio_power_monitor"], "silence": silence}
            for silence in silences
            if "json" in answer
        ]
    return found


def _matchers(cluster: str, nodes: Sequence[str], whole: bool) -> list[list[dict[str, Any]]]:
    """Build the label matchers of the silences for stopped nodes, one list for each silence."""
    about = _matcher("cluster", [cluster])
    if whole:
        return [[about]]
    labels = {"node": nodes, "upstream": nodes, "alertname": FOLLOWING}
    return [[about, _matcher(name, values)] for name, values in labels.items()]


def _matcher(name: str, values: Sequence[str]) -> dict[str, Any]:
    value = "|".join(map(re.escape, values))
    return {"name": name, "value": value, "isRegex": True, "isEqual": True}


def _silence(
    matchers: list[dict[str, Any]],
    nodes: Iterable[str],
    own: Iterable[Mapping[str, Any]],
    now: datetime,
    end: datetime,
) -> dict[str, Any]:
    """Build an Alertmanager silence. If an equal one exists, only its end time changes."""
    comment = STOPPED + ", ".join(nodes)
    same = [one for one in own if (one["matchers"], one["comment"]) == (matchers, comment)]
    known = {key: same[0][key] for key in ("id", "startsAt")} if same else {}
    return {
        "startsAt": now.isoformat(),
        **known,
        "endsAt": end.isoformat(),
        "matchers": matchers,
        "createdBy": AUTHOR,
        "comment": comment,
    }


def _is_own(silence: Mapping[str, Any], cluster: str) -> bool:
    return (
        silence["createdBy"] == AUTHOR
        and silence["status"]["state"] == "active"
        and _matcher("cluster", [cluster]) in silence["matchers"]
    )


def _stopped(silence: Mapping[str, Any]) -> list[str]:
    return str(silence["comment"]).removeprefix(STOPPED).split(", ")
