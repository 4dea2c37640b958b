# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the module standby. Each looks at both sites first, and can be repeated."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Unreachable
from .._engine.action import Step
from .._engine.documents import from_json
from .._engine.progress import Lines
from .._manifest import backup_site
from .._manifest.manifest import read
from .._resources.bucket import rebuilt
from . import archives, backups, drill, owners, readiness, recover, repair, retrieve
from . import sites as shared
from .audit import audit
from .peer import Peer, other_site
from .replica import FROM_BACKUP, Replica
from .sites import Manifest, Sites, buckets, deployment, desired, filled, present, reach

SPEC: dict[str, dict[str, Any]] = {
    "action": {
        "type": "str",
        "choices": [
            *("failover", "locate", "rebuild", "failback"),
            *("compare", "repair", "retrieve", "claim", "rewind"),
            *("survey", "settings", "loaded", "recover"),
        ],
        "required": True,
    },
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
            "proxy_command": {"type": "str"},
            "primary_endpoint": {"type": "str"},
        },
    },
    "backup_site": {"type": "dict", "apply_defaults": True, "options": backup_site.OPTIONS},
    "keep": {"type": "str", "choices": ["primary", "standby", "both"]},
    "takeover": {"type": "str", "default": ""},
    "path": {"type": "str", "default": ""},
    "time": {"type": "str", "default": ""},
    "prefix": {"type": "str", "default": ""},
    "key": {"type": "str", "default": "", "no_log": False},
    "hide_newer": {"type": "bool", "default": False},
    "allow_empty": {"type": "bool", "default": False},
    "use_replicas": {"type": "bool", "default": True},
    "archive": {"type": "path", "default": ""},
    "archive_key": {"type": "str", "no_log": True},
    "archive_dir": {"type": "path"},
    "problems": {"type": "list", "elements": "str", "default": []},
    "history": {"type": "bool", "default": False},
    "newer": {"type": "str", "default": ""},
    "read": {"type": "str", "default": ""},
    "damaged": {"type": "str", "default": ""},
    "undone": {"type": "str", "default": ""},
    "confirm": {"type": "str", "default": ""},
    "hosts": {"type": "list", "elements": "str", "default": []},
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


def _failover(sites: Sites, standby: Peer | Replica) -> dict[str, Any]:
    standby.check_source()
    standby.check_accounts()
    there, check = buckets(sites.standby), sites.standby.is_read_only
    names = {bucket["name"] for bucket in present(sites.manifest.get("buckets"))}
    names.update(buckets(sites.primary) if sites.primary_answers else ())
    missing = sorted(
        name for name in names if standby.buckets.get(name) != name or name not in there
    )
    report = [
        f"Buckets that it cannot serve: {', '.join(missing) or 'none'}",
        *readiness.gaps(sites),
    ]
    problems = [*readiness.problems(sites), *readiness.route(sites)]
    if not sites.primary_answers or standby.is_lost():
        report.append("The objects were not compared with the primary")
    elif check:
        problems += audit(standby.copies(), sites.lines, shared.PATIENCE)
        report += [f"A failover will ask, because {keys}" for keys in [standby.disputed()] if keys]
    elif not standby.serves():
        standby.ask()
        standby.settle()
        # After `both`, the standby may rightly serve a write of its own.
        ignore = ("current",) if sites.params["keep"] == "both" else ()
        if behind := audit(standby.copies(), sites.lines, shared.PATIENCE, ignore):
            raise NotPossible(". ".join(behind))
        report.append("The primary still answers: stop its clients first")
    if check and problems:
        raise NotPossible(
            ". ".join(["not ready for a failover", *dict.fromkeys(problems), *report])
        )
    if check:
        return {"missing": missing, "report": [f"{sites.url} is ready for a failover", *report]}
    standby.fail_over()
    first = f"Point the applications to {sites.url}. They keep their keys, and must trust its CA"
    last = "When this site has hosts again, run rebuild.yml, not site.yml"
    return {"missing": missing, "report": [first, *report, last], "warnings": problems}


def _rebuild(sites: Sites, standby: Peer | Replica) -> dict[str, Any]:
    follow = "Run failback.yml to move the applications. Until then, these objects do not expire"
    if isinstance(standby, Peer) and standby.has_lost_standby() and sites.primary_answers:
        standby, follow = standby.turned(), "That site was the lost one. It needs no failback"
        sites = standby.sites
    standby.check_source()
    standby.check_return()
    only_looks = sites.params["action"] == "locate" or sites.primary.is_read_only
    if sites.primary_answers or not only_looks:
        standby.ask()
    if only_looks:
        return {"report": [f"The rebuild copies from {sites.url} to {standby.endpoint}"]}
    manifest = during_rebuild(sites.manifest, list(standby.buckets.values()))
    settings = sites.apply(sites.primary, desired({key: manifest.get(key, ()) for key in SETTINGS}))
    if any(outcome.notes.get("restart_needed") for outcome in settings):
        return {"restart_needed": True}
    sites.lines.announce(f"Until this run ends, do not move applications to {standby.endpoint}")
    standby.join()
    # The lost site of the other inventory has no manifest here, and gets no failback.
    if manifest["buckets"] and standby.buckets:
        rebuilt.begin(sites.primary, standby.buckets.values())
    sites.apply(
        sites.primary, desired({key: manifest[key] for key in manifest if key not in SETTINGS})
    )
    versions = standby.copy_back()
    done = f"{standby.endpoint} has all {versions} versions of {sites.url}, and receives new ones"
    return {"versions": versions, "report": [done, follow]}


def _failback(sites: Sites, standby: Peer | Replica) -> dict[str, Any]:
    standby.check_source()
    standby.check_failback()
    if sites.primary.is_read_only:
        return {"report": ["A failback can start. Check mode compares no older versions"]}
    versions = standby.fail_back()
    rebuilt.end(sites.primary)
    return {"versions": versions, "report": ["Point the applications back to this site"]}


STEPS = {"failover": _failover, "locate": _rebuild, "rebuild": _rebuild, "failback": _failback}
# These need no administrator of the other site.
BACKUP_STEPS = {
    "compare": backups.compare,
    "repair": repair.repair,
    "retrieve": retrieve.retrieve,
    "rewind": retrieve.retrieve,
    "survey": recover.settings,
    "settings": recover.settings,
    "loaded": recover.loaded,
    "recover": recover.objects,
}


def _standby(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> Peer | Replica:
    link = next(iter(present(manifest.get("site_replication"))), None)
    account = other_site(link) if link else params["standby"]
    if lacking := [key for key in ("endpoint", "access_key", "secret_key") if not account.get(key)]:
        raise NotPossible(
            f"minio_standby lacks {', '.join(lacking)}. Whichever site is lost, use the inventory "
            "whose manifest has the replication rules or site_replication. With rules, set them "
            "there to the other site's URL and an administrator "
            f"(docs/replication.md#recover-from-a-lost-site). {FROM_BACKUP}"
        )
    sites = Sites(
        client, reach(client, account, params), manifest, params, Lines(params["progress_path"])
    )
    try:
        other = deployment(sites.standby)
    except Problem as problem:
        place = "site_replication" if link else "minio_standby"
        usable = sites.primary_answers and filled(client, buckets(client))
        raise Problem(
            f"{problem}. Check {place}, with the access_key {account['access_key']}: root is "
            "CLUSTER_NAME-root by default. Nothing was changed"
            + (". The primary answers, with the objects that it has received" if usable else "")
        ) from None
    # With this answer, a primary that works only in part cannot hold up the failover.
    if (params["action"], params["keep"]) == ("failover", "standby"):
        sites.primary_answers = False
    if sites.primary_answers and other == deployment(client):
        if params["action"] != "failover" or client.is_read_only:
            raise NotPossible(
                f"{client.connection.endpoint[0]} and {sites.url} lead to the same cluster; set "
                "minio_api_endpoint to an address of the primary"
            )
        sites.primary_answers = False  # Its name already points to the standby.
    return Peer(sites, link) if link else Replica(sites)


def _recover(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    standby = _standby(client, manifest, params)
    sites = standby.sites
    try:
        result = STEPS[params["action"]](sites, standby)
    except Problem as problem:
        advice = ["No site is ready for the applications until failover.yml has passed"]
        with contextlib.suppress(Problem):
            if site := standby.fall_back():
                url = sites.url if site == "standby" else standby.endpoint
                advice = [f"The applications can use the {site}, {url}"]
        if params["action"] == "failover" and sites.primary_answers and not client.is_read_only:
            advice.append("minio_recovery_keep=standby fails over without a look at the primary")
        raise Problem(". ".join([str(problem), *advice]), subject=params["action"]) from None
    return {
        "endpoint": sites.url,
        "buckets": sorted(standby.buckets),
        "changes": sites.changes,
        **result,
    }


def _with_backup_site(
    client: Client, manifest: Manifest, params: Mapping[str, Any]
) -> tuple[Manifest, list[str] | None]:
    """Add the rules of minio_backup_site. For a claim, also return the buckets that go there."""
    site, action = backup_site.BackupSite(**params["backup_site"]), params["action"]
    if not site or action in (*owners.RECOVERING, "survey", "settings"):
        return manifest, None
    try:
        names = site.buckets(client, manifest)
    except Unreachable:
        if action != "claim" or not client.is_read_only:
            raise
        return manifest, None  # The cluster is not installed yet.
    creates = action == "claim" and not client.connection.drill
    # The successor of a lost cluster does not have its unlisted buckets yet.
    if creates and not params["takeover"]:
        site.check_exclude(client, manifest)
    return site.with_rules(manifest, names), names if creates else None


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    """Run the whole step. In check mode, it ends before its first change."""
    written, problems = read(from_json(params["manifest"], limited=False))
    if problems:
        raise NotPossible("; ".join(problems))
    desired(written)
    if params["action"] == "compare":
        client = backups.reader(client, params)
    manifest, copied = _with_backup_site(client, written, params)
    recorded = owners.check(client, manifest, params)
    created = archives.create_buckets(client, copied, params) if copied is not None else []
    step = BACKUP_STEPS.get(params["action"], _recover)
    if client.connection.drill and params["action"] == "compare":
        step = drill.compare
    value: dict[str, Any] = {"missing": [], "versions": 0, "restart_needed": False, "changes": []}
    value |= {"archive": "", "failure": ""}
    if params["action"] != "claim":
        value |= step(client, manifest, params)
    value["changes"] = [*recorded, *created, *value["changes"]]
    warnings = [
        *value.pop("warnings", ()),
        *[owners.FORMER] * bool(recorded and params["takeover"]),
    ]
    return Step(bool(value["changes"]), value, warnings=warnings)
