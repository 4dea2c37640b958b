# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step compare. It reaches each replica with the account in the manifest."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible
from .._engine.progress import Lines
from .._operations.versions import LISTED, served, some
from . import sites
from .audit import compare_all, rules_of
from .conflicts import Copies
from .proof import Findings, Restorable
from .replicas import copies_of, failure, has_path, replicated, to_read
from .sites import Manifest

REPAIR = "run compare.yml with minio_recovery_read=/ and minio_recovery_keep=primary"
UNREPAIRED = "if this cluster cannot read such a version either, upload the object again"


def _settle(copies: Copies, lines: Lines) -> Iterator[str]:
    """Make the replica serve what the primary serves, where the primary has undone a change."""
    for conflict in copies.conflicts(lines):
        # A write on the replica may be from a failover.
        if not conflict.primary or served(conflict.primary) != served(conflict.last):
            continue
        # After a restore, the newer version is one that has not come back.
        if copies.primary.status(conflict.primary[0]) == "REPLICA":
            continue
        if conflict.primary[0].marker and conflict.primary[0].id == "null":
            copies.standby.client.object("DELETE", copies.standby.name, conflict.key)
        elif not conflict.settle("primary"):
            continue
        yield f"primary: copied {conflict}"


def compare(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    lines, found = Lines(params["progress_path"]), Findings()
    buckets = [copies_of(client, *target, params) for target in replicated(client, manifest)]
    names = sorted({copies.primary.name for copies in buckets})
    paths = to_read(params, names)
    pairs = [Restorable(copies, rules_of(copies), found) for copies in buckets]
    # A cluster without the rule, as in a drill, changes no replica.
    repairs = params["keep"] == "primary" and not client.is_read_only
    # The repair of bit rot does not choose between versions: a lost one looks like an undo.
    changes = [
        change
        for copies, pair in zip(buckets, pairs)
        if repairs and pair.rules and not params["read"]
        for change in _settle(copies, lines)
    ]
    for pair in pairs:
        path = paths.get(pair.source.name)
        if path and not has_path(pair.target, path):
            raise NotPossible(
                f"minio_recovery_read names {path!r}, but the replica has no such key. "
                "End a prefix with a slash"
            )
    versions, problems = compare_all(pairs, lines, sites.PATIENCE)
    for pair in pairs:
        pair.read(paths.get(pair.source.name), repairs and bool(pair.rules), lines)
    if found.unreadable:
        problems.append(
            f"the replica cannot read {found.unreadable.count} of {found.read} versions that were "
            f"read: {found.unreadable}. Remedy: {UNREPAIRED if repairs else REPAIR}"
        )
    if found.unversioned:
        problems.append(
            f"{found.unversioned.count} keys have no copy, because versioning_excluded_prefixes "
            f"excludes them: {found.unversioned}. Remedy: remove that option and run resync.yml, "
            "or leave these keys out with the rule's prefix"
        )
    if problems:
        if found.repaired:
            problems.append(f"{found.repaired.count} versions were repaired: {found.repaired}")
        raise failure(". ".join(problems), bool(changes or found.repaired), "replicas")
    others = [name for name in sites.buckets(client) if name not in names]
    verdict = "have all that the rules select" if found.left_out else "are complete"
    remarks = {
        "versions were repaired": found.repaired,
        "keys are left out by the rules, and would not come back as they are": found.left_out,
        "keys are only on a replica, and a restore would bring them back": found.extra,
        "folder markers are only on a replica, and would come back": found.folders,
        "keys have expired here, and would come back without their lifecycle rule": found.expired,
        "keys have SSE-C. They cannot be read, and only rebuild.yml brings them back": found.sealed,
    }
    report = [
        f"The replicas of {', '.join(names)} {verdict}: {versions} versions compared, "
        f"{found.read} read.",
        *(f"{tally.count} {text}: {tally}." for text, tally in remarks.items() if tally),
        *(
            [f"This cluster's state is on top again: {some(changes, len(changes))}."]
            * bool(changes)
        ),
        f"Not replicated by the manifest: {', '.join(others) or 'none'}.",
    ]
    lost = f"A replica cannot read versions that this cluster no longer has: {found.beyond_repair}"
    return {
        "buckets": names,
        "versions": versions,
        "changes": (changes + [f"repaired {name}" for name in found.repaired.names])[:LISTED],
        "report": report,
        "warnings": [lost] if found.beyond_repair else [],
    }
