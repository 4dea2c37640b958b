# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps compare and retrieve. They reach each replica with the account in the manifest."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from functools import partial
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._engine.progress import Lines
from .._operations.versions import LISTED, Bucket, concurrently, served, some
from .._resources.bucket.resource import BUCKET
from . import sites
from .audit import audit
from .conflicts import Copies
from .retrieve import Loss, losses, restore
from .sites import Manifest, present, reach


def _targets(client: Client, manifest: Manifest) -> list[tuple[str, Mapping[str, Any]]]:
    """Return each replicated bucket with each of its targets."""
    found: dict[tuple[str, str], dict[str, Any]] = {}
    for bucket in present(manifest.get("buckets")):
        for rule in present(bucket.get("replication")):
            found.setdefault((bucket["name"], rule["target"]["endpoint"]), {}).update(
                rule["target"]
            )
    for link in present(manifest.get("site_replication")):
        for site in present(link.get("sites")):
            for name in sites.buckets(client) if site["name"] != link["name"] else ():
                found[name, site["name"]] = {**site, "bucket": name}
    if not found:
        raise NotPossible(
            "this manifest replicates no bucket. Use the inventory that has the rules, or set up "
            "a backup site (docs/object_backup.md)"
        )
    return [(name, target) for (name, _place), target in found.items()]


def _copies(
    client: Client, name: str, target: Mapping[str, Any], params: Mapping[str, Any]
) -> Copies:
    if not all(target.get(key) for key in ("endpoint", "access_key", "secret_key")):
        raise NotPossible(
            f"the target of {name} needs its access_key and secret_key in the manifest"
        )
    return Copies(Bucket(client, name), Bucket(reach(client, target, params), target["bucket"]))


def compare(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    lines = Lines(params["progress_path"])
    buckets = [_copies(client, *target, params) for target in _targets(client, manifest)]
    changes = [
        f"primary: copied {conflict}"
        for copies in (buckets if params["keep"] == "primary" and not client.is_read_only else ())
        for conflict in copies.conflicts(lines)
        # Only what the primary has undone. A write on the replica may be from a failover.
        if served(conflict.primary) == served(conflict.last) != "" and conflict.settle("primary")
    ]
    versions, problems = audit(buckets, lines, sites.PATIENCE)
    if problems:
        raise Problem(". ".join(problems), subject="replicas")
    names = sorted({copies.primary.name for copies in buckets})
    others = [name for name in sites.buckets(client) if name not in names]
    report = [
        f"The replicas of {', '.join(names)} are complete: {versions} versions compared.",
        f"Not replicated by the manifest: {', '.join(others) or 'none'}.",
    ]
    return {"buckets": names, "versions": versions, "changes": changes[:LISTED], "report": report}


def _chosen(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> list[Copies]:
    """Return the buckets of the path, once for each of their targets."""
    path, targets = params["path"], _targets(client, manifest)
    known = dict(targets)
    names = sorted(name for name in known if path == "/" or name == path.partition("/")[0])
    if not names:
        raise NotPossible(
            f"minio_retrieve_path is {path!r}; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for "
            f"all. The manifest replicates {', '.join(sorted(known))}"
        )
    if absent := set(names) - set(BUCKET.names(client)):
        raise NotPossible(f"the bucket {min(absent)} does not exist; run configure.yml first")
    return [_copies(client, name, target, params) for name, target in targets if name in names]


def _readable(buckets: list[Copies], path: str) -> tuple[list[Copies], list[str]]:
    """Return the replicas that have the path, and the errors of those that cannot be read."""
    found, errors = [], []
    for copies in buckets:
        try:
            first = next(copies.standby.histories(path), None)
        except Problem as problem:
            errors.append(str(problem))
            continue
        if first and (path[-1:] in ("", "/") or first[0].key == path):
            found.append(copies)
    if not found and not errors:
        raise NotPossible(
            f"minio_retrieve_path names {path or 'all keys'!r}, but no replica has such a key. "
            "End a prefix with a slash"
        )
    return found, errors


def retrieve(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    buckets, keep = _chosen(client, manifest, params), params["keep"]
    path, lines = params["path"].partition("/")[2], Lines(params["progress_path"])
    lines.tell("listing both sites")
    buckets, failed = _readable(buckets, path)
    replaced = [
        f"{copies.primary.name}/{loss.versions[0].key}"
        for copies in (() if keep in ("primary", "standby") else buckets)
        for loss in losses(copies, path)
        if loss.replaces
    ]
    if replaced:
        raise NotPossible(
            f"the replica has a newer change of {some(replaced, len(replaced))}. "
            "Nothing was changed. Set minio_recovery_keep to `standby` to make those current, or "
            "to `primary` to leave these keys out"
        )

    def copy(copies: Copies, loss: Loss) -> tuple[Loss, str]:
        return loss, "" if client.is_read_only else restore(copies, loss)

    versions, hidden = 0, 0
    changes: list[str] = []
    for copies in buckets:
        due = (loss for loss in losses(copies, path) if keep == "standby" or not loss.replaces)
        for loss, error in concurrently(partial(copy, copies), due):
            failed += [error] * bool(error)
            versions, hidden = versions + len(loss.versions), hidden + loss.hidden
            changes += [f"{copies.primary.name}/{loss.versions[0].key}"] * (len(changes) < LISTED)
            lines.tell(f"{versions} versions, now in {copies.primary.name}")
    report = [f"{versions} versions {'would come' if client.is_read_only else 'came'} back."]
    if failed:
        raise Problem(f"{report[0]} These have not: {some(failed, len(failed))}")
    left = Counter(
        loss.replaces
        for copies in (() if client.is_read_only else buckets)
        for loss in losses(copies, path)
    )
    if left[True]:
        report.append(f"{left[True]} keys were left out, and serve what they served.")
    if left[False]:
        report.append(
            f"Versions of {left[False]} keys have expired again. If you need them, set `enabled: "
            "false` on the bucket's lifecycle rules, and repeat this before rewind.yml."
        )
    if hidden:
        report.append(
            f"{hidden} of their keys end with a delete marker. rewind.yml undoes a delete."
        )
    if not versions and not left:
        report = ["This cluster has all these versions. rewind.yml makes an older one current."]
    return {"versions": versions, "changes": changes, "report": report}
