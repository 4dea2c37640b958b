# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The repairs of resync.yml: replace a replica's unreadable versions, and pass on an undo."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._engine.progress import Lines
from .._operations.key_list import KeyList
from .._operations.reading import Cause, Fault, damage, fault_of, has_lost_metadata, impatient
from .._operations.resync import selected
from .._operations.versions import Version, concurrently, served, side_by_side
from .audit import paused, rules_of
from .conflicts import Conflict, Copies
from .proof import LOST_METADATA, REMEDIES, explaining_keys
from .replicas import copies_of, failure, has_path, is_key, paths_of, replicated
from .sites import Manifest
from .transfer import transfer


class Scope(NamedTuple):
    """`path` is empty, a prefix with a slash at its end, or a key."""

    copies: Copies
    path: str
    rules: list[Any]


class Failed(NamedTuple):
    reason: str
    remedy: str


@dataclass
class Result:
    """In check mode, `changed` has what would change."""

    changed: KeyList = field(default_factory=partial(KeyList, "repaired"))
    failed: KeyList = field(default_factory=partial(KeyList, "unrepaired"))
    remedies: set[str] = field(default_factory=set)
    warnings: list[str] = field(default_factory=list)
    read: int = 0


def _scopes(
    client: Client, manifest: Manifest, params: Mapping[str, Any], option: str
) -> list[Scope]:
    """Return the path of a repair, once for each replica that it selects."""
    variable, targets = f"minio_resync_{option}", replicated(client, manifest)
    paths, scopes = paths_of(variable, params[option], dict(targets)), []
    for name, target in targets:
        if name not in paths:
            continue
        copies, path = copies_of(client, name, target, params), paths[name]
        rules = rules_of(copies)
        if not rules:
            raise NotPossible(
                f"{name} has no rule that replicates to {target['endpoint']}, so this cluster must "
                "not change that replica"
            )
        if option == "undone" and not any(rule["enabled"] for rule in rules):
            raise NotPossible(paused(name, rules[0]))
        is_erased = option == "undone" and is_key(path) and served(copies.standby.history(path))
        if path and not is_erased and not has_path(copies.primary, path):
            raise NotPossible(
                f"{variable} is {params[option]!r}, but this cluster has no such key. "
                "End a prefix with a slash. retrieve.yml brings back a lost key"
            )
        scopes.append(Scope(copies, path, rules))
    return scopes


def _is_undo(conflict: Conflict) -> bool:
    """Whether the replica serves what the primary has removed. A write there is no undo."""
    ours = conflict.primary
    if not ours or served(ours) != served(conflict.last):
        return False
    return _has_null_marker(conflict) or conflict.revives and not conflict.key.endswith("/")


def _has_null_marker(conflict: Conflict) -> bool:
    return conflict.primary[0].marker and conflict.primary[0].id == "null"


def _undos(scopes: list[Scope], lines: Lines) -> Iterator[Conflict]:
    for copies, path, _rules in scopes:
        found = [copies.conflict(path)] if is_key(path) else copies.conflicts(lines, path)
        for conflict in filter(None, found):
            if _is_undo(conflict):
                # The newest versions identify it. Whole histories would fill the memory.
                yield _heads(conflict)


def _heads(conflict: Conflict) -> Conflict:
    return conflict._replace(primary=conflict.primary[:1], standby=conflict.standby[:1], last=[])


def _describe(undo: Conflict) -> str:
    ours, theirs = undo.primary[0], undo.standby[0]
    state = "a delete marker" if ours.marker else f"the version of {ours.modified}"
    return (
        f"{undo.copies.primary.name}/{undo.key}: {state} on top of the replica's "
        f"{'delete marker' if theirs.marker else 'version'} {theirs.id} of {theirs.modified}"
    )


def _code(undos: list[Conflict]) -> str:
    """Name this very list. A version that is lost after the user has read it changes the name."""
    digest = hashlib.sha256()
    for undo in undos:
        digest.update(repr((_describe(undo), undo.primary[0].id)).encode())
    return f"{len(undos)}-keys-{digest.hexdigest()[:8]}"


def _question(undos: list[Conflict]) -> str:
    return (
        "A lost version looks like an undo, so read the whole list, and first run retrieve.yml for "
        "each key that you have not undone on purpose. To accept the list, add "
        f"-e minio_resync_confirm={_code(undos)}"
    )


def _put_on_top(undo: Conflict, result: Result) -> None:
    standby, now = undo.copies.standby, undo.copies.conflict(undo.key)
    if now is None or not _is_undo(now):
        return  # A client has written the key, or it was settled for another replica.
    try:
        if _heads(now) != undo:
            raise NotPossible("the key has changed since it was listed")
        if _has_null_marker(now):  # No rule sends it.
            standby.client.object("DELETE", standby.name, now.key)
        else:
            now.settle("primary")
    except (NotPossible, Rejected) as problem:
        result.failed.add(f"{undo.copies.primary.name}/{undo.key}: {problem.reason}")
        result.remedies.add("upload such a key again, or repeat this run")
    except Problem:
        result.changed.add(f"{_describe(undo)} (unconfirmed: the server did not answer)")
        raise
    else:
        result.changed.add(_describe(undo))


def _pass_on_erasure(scope: Scope, result: Result) -> None:
    """A key without versions looks lost, so only a typed one is deleted on the replica, too."""
    (copies, key, _rules), primary = scope, scope.copies.primary
    if not is_key(key) or primary.history(key) or not served(copies.standby.history(key)):
        return
    if not primary.client.is_read_only:
        answer = primary.client.object("DELETE", primary.name, key)
        if "x-amz-delete-marker" not in answer.headers:
            result.failed.add(f"{primary.name}/{key}: the cluster has written no delete marker")
            result.remedies.add("upload the key, and delete it, with a rule for delete markers")
            return
    result.changed.add(f"{primary.name}/{key}: a delete marker on top of the replica's version")


def _unreadable(scope: Scope, result: Result, lines: Lines) -> Iterator[tuple[Version, Fault]]:
    """Download the replica's versions, and yield those that fail."""
    primary, standby = scope.copies.primary, impatient(scope.copies.standby)

    def read(both: tuple[list[Version], list[Version]]) -> list[tuple[Version, Fault | None]]:
        ours, theirs = both
        if theirs or not ours or not has_lost_metadata(standby, ours[0]):
            return [(copy, fault_of(standby, copy)) for copy in theirs if not copy.marker]
        # Only data replaces the damaged file, so delete markers come last.
        due = (item for item in ours if selected(primary, scope.rules, item))
        return [(item, LOST_METADATA) for item in sorted(due, key=lambda item: item.marker)]

    keys = (
        iter([(primary.history(scope.path), standby.history(scope.path))])
        if is_key(scope.path)
        else side_by_side(primary, standby, scope.path)
    )
    for found in concurrently(read, keys):
        result.read += sum(fault is None for _copy, fault in found)
        lines.tell(f"{result.read} versions read, now in {primary.name}")
        yield from ((copy, fault) for copy, fault in found if fault)


def _replace(copies: Copies, version: Version) -> Failed | None:
    """`copies` is impatient on the primary."""
    try:
        transfer(copies.primary, copies.standby, version)
        reason = "" if version.marker else damage(copies.standby, version)
    except (NotPossible, Rejected, Unreachable) as problem:
        reason = f"its repair has failed: {problem}"
        if not version.marker and (own := damage(copies.primary, version)):
            return Failed(f"this cluster's copy is damaged, too: {own}", "upload the object again")
    return Failed(reason, "check the replica's drives and its log") if reason else None


@explaining_keys()
def _repair_damage(scope: Scope, result: Result, lines: Lines) -> None:
    copies = Copies(impatient(scope.copies.primary), scope.copies.standby)
    lost = KeyList("beyond-repair")
    for copy, fault in _unreadable(scope, result, lines):
        name, failed = f"{copies.primary.name}/{copy.key} (version {copy.id})", None
        if fault.cause in (Cause.GONE, Cause.ARCHIVE):
            continue
        version = next((one for one in copies.primary.history(copy.key) if one.id == copy.id), None)
        # Two null versions can be different objects.
        is_same = version and (version.size, version.modified) == (copy.size, copy.modified)
        if fault.cause in (Cause.DATA, Cause.SSE_C_DATA) and not is_same:
            lost.add(name)
            continue
        if fault.cause is not Cause.DATA or version is None:
            failed = Failed(fault.text, REMEDIES[fault.cause])
        elif not copies.primary.client.is_read_only:
            failed = _replace(copies, version)
        if failed:
            result.failed.add(f"{name}: {failed.reason}")
            result.remedies.add(failed.remedy)
        else:
            result.changed.add(f"{name}: this cluster's copy replaces the unreadable one")
    if lost:
        result.warnings.append(
            f"{lost.count} versions are unreadable, and this cluster has no copy: "
            + "; ".join(lost.close())
        )


def repair(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    """Check all input first. List each change, also in check mode and after a failure."""
    if not params["undone"] and (params["confirm"] or not params["damaged"]):
        raise NotPossible(
            "a repair needs a path in minio_resync_damaged or minio_resync_undone, and "
            "minio_resync_confirm needs the latter"
        )
    lines, result, check = Lines(params["progress_path"]), Result(), client.is_read_only
    damaged, undone = (_scopes(client, manifest, params, name) for name in ("damaged", "undone"))
    undos = list(_undos(undone, lines))
    # A key that the user has typed needs no list.
    asks = undos and not is_key(undone[0].path) and params["confirm"] != _code(undos)
    for undo in undos if check or asks else ():
        result.changed.add(_describe(undo))
    if asks and not check:
        stale = f"minio_resync_confirm is {params['confirm']!r}, which does not name this list. "
        raise NotPossible(
            f"{stale * bool(params['confirm'])}Nothing was changed. The repair would make "
            f"{len(undos)} changes: {'; '.join(result.changed.close())}. {_question(undos)}"
        )
    errors = []
    try:
        for scope in damaged:
            _repair_damage(scope, result, lines)
        for undo in () if check else undos:
            _put_on_top(undo, result)
        for scope in undone:
            _pass_on_erasure(scope, result)
    except Problem as problem:
        errors.append(f"The repair is unfinished: {problem}. Run it again.")
    if result.failed:
        errors.append(
            f"{result.failed.count} cannot be repaired: {'; '.join(result.failed.close())}. "
            f"Remedy: {'; '.join(sorted(result.remedies))}."
        )
    changes = result.changed.close()
    report = [f"{result.changed.count} repairs {'would be' if check else 'were'} made.", *changes]
    report += [f"{result.read} versions were read, and are sound."] * bool(damaged)
    if undone and not undos and not changes:
        report.append(
            f"No key of {params['undone']} was undone. After a write on the replica, "
            "see docs/replication.md#resolve-conflicts."
        )
    report += [_question(undos)] if asks else []
    if errors:
        said = [*errors, report[0], "; ".join(report[1:]), *result.warnings]
        raise failure(" ".join(said), bool(changes) and not check)
    return {"changes": changes, "report": report, "warnings": result.warnings}
