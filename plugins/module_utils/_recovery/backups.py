# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps compare and retrieve. They reach each replica with the account in the manifest."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._engine.progress import Lines
from .._operations.versions import LISTED, Bucket, served, some
from .._resources.bucket.resource import BUCKET
from . import pull, sites
from .audit import compare_all, rules_of
from .conflicts import Copies
from .proof import Findings, Restorable
from .retrieve import Result, Retrieval, is_key
from .sites import Manifest, present, reach

# Number of versions that a failed retrieve names.
NAMED = 200
REPAIR = "run compare.yml with minio_recovery_read=/ and minio_recovery_keep=primary"
UNREPAIRED = "if this cluster cannot read such a version either, upload the object again"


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
            "a backup site (docs/backup.md#back-up-objects)"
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


def _to_read(params: Mapping[str, Any], known: Collection[str]) -> dict[str, str]:
    """Return the path that minio_recovery_read selects in each bucket."""
    name, _slash, path = params["read"].partition("/")
    if params["read"] == "/":
        return dict.fromkeys(known, "")
    if params["read"] and name not in known:
        raise NotPossible(
            f"minio_recovery_read is {params['read']!r}; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, "
            f"or / for all. The buckets are {', '.join(sorted(known))}"
        )
    return {name: path} if name else {}


def _failed(text: str, changed: bool, subject: str = "") -> Problem:
    problem = Problem(text, subject)
    problem.changed = changed
    return problem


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
    buckets = [_copies(client, *target, params) for target in _targets(client, manifest)]
    names = sorted({copies.primary.name for copies in buckets})
    paths = _to_read(params, names)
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
        if path and not _has(pair.target, path):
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
        raise _failed(". ".join(problems), bool(changes or found.repaired), "replicas")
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


def _has(bucket: Bucket, path: str) -> bool:
    first = next(bucket.histories(path), None)
    return bool(first and (not is_key(path) or first[0].key == path))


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
            found += [copies] * _has(copies.standby, path)
        except Problem as problem:
            errors.append(str(problem))
    if not found and not errors:
        raise NotPossible(
            f"minio_retrieve_path names {path or 'all keys'!r}, but no replica has such a key. "
            "End a prefix with a slash. A replica does not list a key whose metadata is damaged"
        )
    return found, errors


def retrieve(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    buckets, keep = _chosen(client, manifest, params), params["keep"]
    path, lines = params["path"].partition("/")[2], Lines(params["progress_path"])
    reads = _to_read(params, {copies.primary.name for copies in buckets})
    lines.tell("listing both sites")
    buckets, errors = _readable(buckets, path)
    for copies in () if client.is_read_only else buckets:
        pull.remove_earlier(copies)
    steps = [
        Retrieval(
            copies,
            path,
            path if is_key(path) else reads.get(copies.primary.name),
            keep == "standby",
            lines,
        )
        for copies in buckets
    ]
    plans = [step.plan() for step in steps]
    if keep != "primary" and (count := sum(plan.replaced.count for plan in plans)):
        replaced = [name for plan in plans for name in plan.replaced.names]
        raise NotPossible(
            f"the replica has a newer change of {some(replaced, count)}. "
            "Nothing was changed. Set minio_recovery_keep to `standby` to make those current, or "
            "to `primary` to leave these keys out. After a failed restore of them, choose `standby`"
        )
    result, filled = Result(), set()
    for step, plan in zip(steps, plans):
        name = step.copies.primary.name
        # From here on, an older version on top is this run's own work.
        step.overrides = not plan.replaced
        try:
            # Another replica of this bucket may have given the versions.
            step.run(step.plan() if name in filled else plan, result)
        except Problem as problem:
            errors.append(f"{name} is unfinished: {problem}. Run retrieve.yml again")
        filled.add(name)
    report = _report(result, client.is_read_only)
    if any(" is unfinished: " in error for error in errors):
        report = []  # Only a finished bucket is counted.
    if result.failed:
        named = some(result.failed.names, result.failed.count, NAMED)
        what = "have not" if report else "versions have not come back"
        errors.append(f"These {result.failed.count} {what}: {named}")
    if errors:
        begun = bool(result.keys) and not client.is_read_only
        raise _failed(" ".join([*report, ". ".join(errors)]), begun)
    if not (result.versions or result.left_out or result.expired):
        report = ["This cluster has all these versions. rewind.yml makes an older one current."]
        if any(step.read is None for step in steps):
            report.append("They were listed, not read. minio_recovery_read=/ also finds damage.")
    return {"versions": result.versions, "changes": result.keys.names, "report": report}


def _report(result: Result, check: bool) -> list[str]:
    report = [f"{result.versions} versions {'would come' if check else 'came'} back."]
    if result.left_out:
        report.append(f"{result.left_out} keys were left out, and serve what they served.")
    if result.expired:
        report.append(
            f"Versions of {result.expired} keys have expired again. If you need them, set "
            "`enabled: false` on the bucket's lifecycle rules, and repeat this before rewind.yml."
        )
    if result.hidden:
        report.append(
            f"{result.hidden} of their keys end with a delete marker. rewind.yml undoes a delete."
        )
    return report + result.notes
