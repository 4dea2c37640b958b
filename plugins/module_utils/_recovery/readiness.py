# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Would a failover work? Gaps are what the manifest leaves out on purpose. Problems answer no."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._engine.progress import Progress
from .._engine.run import expired
from .._manifest.apply import reconcile
from .._manifest.foreign import Foreign
from .._operations.versions import Bucket, some
from .._resources.bucket.replication import RETURN
from .._resources.user import USER
from .audit import paused
from .sites import Sites, desired, info, present, same_server

ENCRYPTS = "MINIO_KMS_AUTO_ENCRYPTION"
# A bucket's settings that replication does not copy, and that its applications rely on.
SETTINGS = ("object_lock", "default_retention", "access", "policy")


def _replicated(sites: Sites) -> Iterator[tuple[Mapping[str, Any], list[Mapping[str, Any]]]]:
    for bucket in present(sites.manifest.get("buckets")):
        rules = present(bucket.get("replication"))
        yield bucket, [rule for rule in rules if same_server(rule["target"]["endpoint"], sites.url)]


def _selection(rule: Mapping[str, Any]) -> str:
    limits = [f"with the {key} {rule[key]}" for key in ("prefix", "tags") if rule.get(key)]
    return " and ".join(limits + ["newer than the rule"] * (rule.get("existing_objects") is False))


def gaps(sites: Sites) -> Iterator[str]:
    for bucket, rules in _replicated(sites):
        name, selections = bucket["name"], list(map(_selection, rules))
        if rules and all(selections):
            yield f"{name}: the standby has only keys {', or '.join(selections)}"
        if excluded := bucket.get("versioning_excluded_prefixes"):
            yield f"{name}: the standby lacks the unversioned prefixes {excluded}"
        if any(rule.get("delete_markers") is False for rule in rules):
            yield f"{name}: the standby still serves deleted objects"
    yield from expired(desired(sites.manifest))
    if sites.primary_answers:
        listed = {user["name"] for user in sites.manifest.get("users", ())}
        own = ("prometheus", "oracle1-prometheus*", "oracle1-backup", "oracle1-backup-*")
        known = Foreign((*listed, *USER.names(sites.standby), RETURN, *own))
        unknown = [name for name in USER.names(sites.primary) if name not in known]
        if unknown:
            yield f"users outside the manifest cannot log in there: {some(unknown, len(unknown))}"


def _has(site: Client, setting: str) -> bool:
    settings = (server.get("minio_env_vars") or {} for server in info(site)["servers"])
    return any(one.get(setting, "off") != "off" for one in settings)


def problems(sites: Sites) -> Iterator[str]:
    if _has(sites.standby, "MINIO_KEEP_VERSIONS"):
        yield "the standby is a backup site, where the primary's accounts could remove versions"
    encrypts = _has(sites.standby, ENCRYPTS)
    if sites.primary_answers and _has(sites.primary, ENCRYPTS) and not encrypts:
        yield "only the primary encrypts all objects; set minio_server_encryption on the standby"
    for bucket, rules in _replicated(sites):
        yield from (paused(bucket["name"], rule) for rule in rules if rule.get("enabled") is False)
        if not rules:
            continue
        there = Bucket(sites.standby, rules[0]["target"]["bucket"])
        if there.setting("versioning") is None:
            yield f"the standby lacks the bucket {there.name}; create it, and run resync.yml"
            continue
        differing = [
            key for key in SETTINGS if bucket.get(key) and _differs(there, key, bucket[key])
        ]
        # The names of the keys may differ.
        (wanted,) = desired({"buckets": [bucket]})
        if wanted.values.get("encryption") and not (encrypts or there.setting("encryption")):
            differing.append("encryption")
        if differing:
            yield (
                f"{there.name} has another {' and '.join(differing)} on the standby, which applies "
                "during a failover; copy the primary's setting to the standby's manifest"
            )


def _differs(bucket: Bucket, key: str, value: Any) -> bool:
    wanted = desired({"buckets": [{"name": bucket.name, key: value}]})
    (outcome,) = reconcile(bucket.client, wanted, "auto", True, 1, Progress(None))[0]
    return bool(outcome.error or outcome.plan.changed)


def route(sites: Sites) -> Iterator[str]:
    """Say whether the controller's way to the standby may end with the primary."""
    tunnel = sites.standby.connection.proxy_command or ""
    remedy = "set minio_standby.proxy_command to a tunnel outside this site, or to '' for none"
    if used := set(re.findall(r"[\w.-]+", tunnel)) & set(sites.params["hosts"]):
        yield f"the way to the standby leads through {min(used)}; {remedy}"
    elif tunnel and sites.params["standby"]["proxy_command"] is None:
        yield f"the way to the standby is the primary's minio_api_proxy_command; {remedy}"
