# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the test cluster of a drill gets of the real cluster's settings: none that send data."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

# The name of a receiver that a drill may use, and the folder for a drill's objects in a tier.
OWN = "drill"
FOLDER = "oracle1-drill"


def sends(subsystem: str) -> bool:
    """Whether settings such as notify_webhook:app lead to a system of the real cluster."""
    return bool(re.match("notify_|audit_|logger_|etcd", subsystem)) and (
        subsystem.partition(":")[2] != OWN
    )


def _bucket(bucket: Mapping[str, Any]) -> dict[str, Any]:
    kept = dict(bucket)
    if bucket.get("replication"):
        kept |= {"replication": [], "replication_authoritative": True}
    if isinstance(bucket.get("notification"), list):
        kept["notification"] = [
            rule
            for rule in bucket["notification"]
            if not isinstance(rule, Mapping) or str(rule.get("arn")).split(":")[4:5] == [OWN]
        ]
    return kept


def _tier(tier: Mapping[str, Any]) -> Mapping[str, Any]:
    if tier.get("state") == "absent":
        return tier
    prefix = f"{str(tier.get('prefix') or '').rstrip('/')}/{FOLDER}".lstrip("/")
    # An earlier drill may have left its objects there.
    return {**tier, "prefix": prefix, "force": True}


def isolated(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return the manifest without other sites and receivers, and with its own place in tiers."""
    changed = {
        "buckets": [_bucket(bucket) for bucket in manifest.get("buckets") or ()],
        "tiers": [_tier(tier) for tier in manifest.get("tiers") or ()],
        "config": [one for one in manifest.get("config") or () if not sends(str(one.get("name")))],
    }
    return {
        key: changed.get(key, entries)
        for key, entries in manifest.items()
        if key != "site_replication"
    }
