# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of verify for what a cluster sends to: replicas, sites, tiers and event receivers."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import Problem, Rejected
from .._resources.bucket import replication
from .._resources.bucket.notification import target_arn
from .._resources.site_replication import silent_sites
from .._resources.tier import TIER
from . import backlog
from .verify import check
from .versions import concurrently

# The problems, the detail, and whether the detail has a warning.
Found = tuple[list[str], str, bool]


def checks(client: Client, info: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return a check for each kind of remote that the cluster has."""
    found = []
    for name, look in (
        ("site replication", lambda: _sites(client)),
        ("replication", lambda: _replication(client)),
        ("tiers", lambda: _tiers(client)),
        ("notifications", lambda: _notifications(client, info)),
    ):
        try:
            problems, detail, warns = look()
        except Rejected as error:
            if error.status != 403:
                raise
            problems, detail, warns = [], f"WARNING: not checked: {error}", True
        if problems or detail:
            found.append(check(name, problems, detail, warns))
    return found


def _sites(client: Client) -> Found:
    silent = silent_sites(client)
    if silent:
        return [silent], "", False
    return [], "" if silent is None else "all sites answer", False


def _replication(client: Client) -> Found:
    targets = replication.targets(client, "")
    if not targets:
        return [], "", False
    counted, once = backlog.read(client), client.like(retries=0)
    behind = {item["bucket"] for item in counted if item["versions"]}
    buckets = [
        bucket
        for bucket in sorted({target["sourcebucket"] for target in targets})
        if replication.in_force(replication.FACETS["replication"].read(client, bucket))
    ]

    def refusal(bucket: str) -> str:
        try:
            once.s3("GET", bucket, {"replication-check": ""}, attempt="use its target")
        except Problem as problem:
            # The server tries a write and a delete outside the rules' prefixes. An account may
            # rightly lack these permissions.
            blocks = "s3:ReplicateObject" in problem.reason and bucket in behind
            if blocks or "permissions missing" not in problem.reason:
                # The server calls a target that it cannot reach a missing bucket.
                if cause := re.search(r"dial tcp [^)]*", problem.reason):
                    return f"{bucket}: its target does not answer ({cause[0]})"
                return f"{bucket}: {problem}"
        return ""

    lag = backlog.describe(counted)
    lag = (
        f"not yet replicated: {lag}" if lag else "nothing waits" if counted else "no backlog count"
    )
    # One is enough: each further check of an unreachable target takes many seconds.
    if refused := next(filter(None, concurrently(refusal, buckets)), ""):
        return [f"{refused}. Check the target and its account", lag], "", False
    late = "WARNING: " if any(item["age"] > backlog.LATE for item in counted) else ""
    return [], f"the targets of {len(buckets)} buckets answer; {late}{lag}", bool(late)


def _tiers(client: Client) -> Found:
    names, problems = TIER.names(client), []
    for name in names:
        try:
            client.like(retries=0).admin("GET", f"tier/{name}", attempt="use it")
        except Problem as problem:
            problems.append(f"{name}: {problem}. Check the tier's server and credentials")
    return problems, f"{', '.join(names)}: written, read and deleted" if names else "", False


def _notifications(client: Client, info: Mapping[str, Any]) -> Found:
    loaded = {
        target_arn(f"notify_{kind}:{name}"): seen.get("status")
        for group in (info.get("services") or {}).get("notifications") or []
        for kind, targets in group.items()
        for target in targets
        for name, seen in target.items()
    }
    config = client.admin("GET", "config", decrypted=True, attempt="read the configuration")
    enabled = {
        target_arn(name): settings
        for name, settings in re.findall(r"^(notify_\S+)( .*)", config.body.decode(), re.MULTILINE)
        if " enable=off" not in settings
    }
    problems = [
        f"{arn} is configured, but not loaded: `journalctl -u minio` has the cause"
        for arn in sorted(enabled.keys() - loaded.keys())
    ]
    # An application that receives events is often deployed after the cluster, so only warn.
    warnings = [f"WARNING: {arn} is offline" for arn in sorted(loaded) if loaded[arn] != "online"]
    warnings += [
        f"WARNING: {arn} loses events while it is offline: give it a queue_dir"
        for arn, settings in enabled.items()
        if not re.search(r" queue_dir=\S", settings)
    ]
    warnings += [
        f"WARNING: {arn} loses events when its broker restarts: set {setting}"
        for arn, settings in enabled.items()
        for setting in ("delivery_mode=2", "publisher_confirms=on")
        if arn.endswith(":amqp") and setting not in settings.split()
    ]
    online = f"{len(loaded)} targets online" if loaded else ""
    return problems, "; ".join(warnings) or online, bool(warnings)
