# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The three steps of the module standby. Each can be repeated after an interruption."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine.action import Step
from .._engine.progress import Lines
from .._engine.validation import from_json
from .._manifest.manifest import read
from .._operations.compare import connect
from .peer import Peer, other_site
from .replica import Replica
from .sites import Manifest, Sites, deployment, desired, present

SPEC: dict[str, dict[str, Any]] = {
    "action": {"type": "str", "choices": ["failover", "rebuild", "failback"], "required": True},
    "cluster": {"type": "str", "required": True},
    "manifest": {"type": "json", "required": True, "no_log": True},
    "manifest_file": {"type": "path"},
    "standby": {
        "type": "dict",
        "apply_defaults": True,
        "options": {
            "endpoint": {"type": "str"},
            "access_key": {"type": "str", "no_log": False},
            "secret_key": {"type": "str", "no_log": True},
            "primary_endpoint": {"type": "str"},
        },
    },
    "wait_timeout": {"type": "int", "default": 3600},
    "progress_path": {"type": "path"},
}
# Sections of the manifest that no replication copies, and that buckets and accounts depend on.
SETTINGS = ("config", "ldap", "openid", "kms_keys", "tiers")


def _without_expiry(rule: Mapping[str, Any]) -> dict[str, Any]:
    kept = {name: value for name, value in rule.items() if "expire" not in name}
    moves = kept.get("transition_tier") or kept.get("noncurrent_transition_tier")
    return kept if moves else {"id": rule["id"], "state": "absent"}


def during_rebuild(manifest: Manifest, copied: list[str]) -> Manifest:
    """Accept the lost cluster's objects in the tiers. Expire nothing before the comparison."""
    buckets = [
        {**bucket, "lifecycle": [_without_expiry(rule) for rule in bucket["lifecycle"]]}
        if bucket.get("lifecycle") and bucket["name"] in copied
        else bucket
        for bucket in manifest.get("buckets", ())
    ]
    tiers = [{**tier, "force": True} for tier in present(manifest.get("tiers"))]
    return {**manifest, "buckets": buckets, "tiers": tiers}


def _rebuild(sites: Sites, standby: Peer | Replica) -> dict[str, Any]:
    manifest = during_rebuild(sites.manifest, list(standby.buckets.values()))
    settings = sites.apply(sites.primary, desired({key: manifest.get(key, ()) for key in SETTINGS}))
    if any(outcome.notes.get("restart_needed") for outcome in settings):
        return {"restart_needed": True}
    standby.join()
    sites.apply(
        sites.primary, desired({key: manifest[key] for key in manifest if key not in SETTINGS})
    )
    standby.open_return()
    sites.resync(standby.buckets, standby.endpoint)
    return {"versions": sites.compare(standby.buckets, ("tags", "locks"))}


def _standby(client: Client, params: Mapping[str, Any]) -> Peer | Replica:
    manifest, problems = read(from_json(params["manifest"]))
    if problems:
        raise NotPossible("; ".join(problems))
    desired(manifest)
    link = next(iter(present(manifest.get("site_replication"))), None)
    account = other_site(link) if link else params["standby"]
    if lacking := [key for key in ("endpoint", "access_key", "secret_key") if not account.get(key)]:
        raise NotPossible(
            f"minio_standby lacks {', '.join(lacking)}; set them to the other site's URL and an "
            "administrator there (docs/replication.md#recover-from-a-lost-site)"
        )
    other = connect(client, {**account, "endpoint": [account["endpoint"]]})
    if params["action"] != "failover" and deployment(other) == deployment(client):
        raise NotPossible(
            f"{client.connection.endpoint[0]} leads to the standby; set minio_api_endpoint to an "
            "address of the primary"
        )
    sites = Sites(client, other, manifest, params, Lines(params["progress_path"]))
    return Peer(sites, link) if link else Replica(sites)


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    standby, action = _standby(client, params), params["action"]
    sites = standby.sites
    value = {
        "endpoint": sites.standby.connection.endpoint[0],
        "buckets": sorted(standby.buckets),
        "missing": standby.check_failover() if action == "failover" else [],
        "versions": 0,
        "restart_needed": False,
        "changes": sites.changes,
    }

    def act() -> tuple[bool, Mapping[str, Any]]:
        if action == "failover":
            standby.fail_over()
        elif action == "rebuild":
            value.update(_rebuild(sites, standby))
        else:
            value["versions"] = standby.fail_back()
        return bool(sites.changes), value

    return Step(True, value, act)
