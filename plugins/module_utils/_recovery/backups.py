# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step compare. It reaches each replica with the account in the manifest, and only reads."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._engine.progress import Lines
from .._operations.reading import Cause
from . import sites
from .archives import Archives
from .audit import compare_all, rules_of
from .proof import REMEDIES, Findings, Restorable, explaining_keys
from .replicas import copies_of, has_path, paths_of, replicated
from .sites import Manifest

READS_ONLY = (
    "minio_recovery_keep is {!r}, but compare.yml only reads. Remove that variable. To replace "
    "unreadable copies, run resync.yml with minio_resync_damaged=PATH. To put this cluster's state "
    "on top after an undo, run resync.yml with minio_resync_undone=PATH"
)


def reader(client: Client, params: Mapping[str, Any]) -> Client:
    """Return the client of a comparison. It can write to neither site."""
    if params["keep"]:
        raise NotPossible(READS_ONLY.format(params["keep"]))
    return client.read_only()


@explaining_keys()
def compare(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    lines, found = Lines(params["progress_path"]), Findings()
    targets, existing = replicated(client, manifest), sites.buckets(client)
    buckets = [copies_of(client, *target, params) for target in targets if target[0] in existing]
    names = sorted({copies.primary.name for copies in buckets})
    paths = paths_of("minio_recovery_read", params["read"], names)
    pairs = [Restorable(copies, rules_of(copies), found) for copies in buckets]
    for pair in pairs:
        path = paths.get(pair.source.name)
        if path and not has_path(pair.target, path):
            raise NotPossible(
                f"minio_recovery_read names {path!r}, but the replica has no such key. "
                "End a prefix with a slash"
            )
    versions, problems = compare_all(pairs, lines, sites.PATIENCE)
    for pair in pairs:
        pair.read(paths.get(pair.source.name), lines)
    problems += _problems(found)
    problems += [
        f"the bucket {name} does not exist: run configure.yml, and then retrieve.yml if it was lost"
        for name in sorted({name for name, _target in targets} - {*existing})
    ]
    if stops := [obstacle for pair in pairs for obstacle in pair.obstacles()]:
        problems.append(f"A restore would fail: {'. '.join(stops)}")
    gaps, settings = list(_gaps(found)), []
    if params["backup_site"]["endpoint"]:
        site = Archives(client, params)
        if removed := ", ".join(sorted(site.sources().keys() - {*existing})):
            settings.append(f"Removed here, and still on the backup site: {removed}.")
        try:
            time = site.checked(sites.deployment(client))
            settings.append(f"The newest backup of the settings is of {time}.")
        except NotPossible as problem:
            problems.append(str(problem))
    if problems:
        raise Problem(" ".join([". ".join(problems) + ".", *gaps]), "replicas")
    others = [name for name in existing if name not in names]
    verdict = "have all that the rules select" if found.left_out else "are complete"
    report = [
        f"The replicas of {', '.join(names)} {'have gaps' if gaps else verdict}: "
        f"{versions} versions compared, {found.read} read.",
        *settings,
        *gaps,
        *_remarks(found),
        f"Buckets without a replica: {', '.join(others) or 'none'}.",
    ]
    return {
        "buckets": names,
        "versions": versions,
        "changes": [],
        "report": report,
        "warnings": gaps,
    }


def _problems(found: Findings) -> Iterator[str]:
    for cause, tally in found.unreadable.items():
        yield (
            f"the replica cannot read {tally.count} of {found.tried} versions that were tried: "
            f"{tally}. Remedy: {REMEDIES[cause]}"
        )
    if tally := found.beyond_repair:
        yield (
            f"{tally.count} versions are unreadable, and this cluster has no copy: {tally}. They "
            "are lost. Remedy: accept that, and delete them as the replica's administrator"
        )
    if found.unversioned:
        yield (
            f"{found.unversioned.count} keys have no copy, because versioning_excluded_prefixes "
            f"excludes them: {found.unversioned}. Remedy: remove that option and run resync.yml, "
            "or leave these keys out with the rule's prefix"
        )


def _gaps(found: Findings) -> Iterator[str]:
    """What does not fail the comparison, because it can be intended."""
    if tally := found.outlived:
        yield (
            f"{tally.count} versions that this cluster keeps have expired on a replica: {tally}. "
            "Remedy: let the replica's lifecycle rule keep at least as much as this cluster's "
            "(noncurrent_expire_days and noncurrent_expire_newer_versions), and run resync.yml."
        )
    if tally := found.archived:
        yield (
            f"{tally.count} versions are in an archive class, and were not read: {tally}. "
            f"To read or retrieve them, {REMEDIES[Cause.ARCHIVE]}."
        )


def _remarks(found: Findings) -> Iterator[str]:
    remarks = {
        "keys are left out by the rules, and would not come back as they are": found.left_out,
        "keys are only on a replica, and retrieve.yml would bring them back": found.extra,
        "keys were erased, and retrieve.yml for their bucket returns them until they expire": (
            found.erased
        ),
        "folder markers are only on a replica, and would come back": found.folders,
        "keys have expired only here, and would come back without their lifecycle rule": (
            found.expired
        ),
    }
    return (f"{tally.count} {text}: {tally}." for text, tally in remarks.items() if tally)
