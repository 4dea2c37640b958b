# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps retrieve and rewind: plan each bucket, let the cluster copy, and compare with the plan.

They need only the account of the replication rule. An obstacle stops only its own bucket.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem
from .._common.basics import size
from .._engine.progress import Lines
from .._operations.versions import Bucket, served, some
from .earlier import Earlier
from .own_copies import OwnCopies
from .replicas import failure, paths_of
from .retrieve_bucket import Outcome, Retrieval
from .retrieve_job import Run, has_job, room
from .retrieve_key import Remark
from .retrieve_plan import Planner
from .retrieve_request import NEWER, Request, request_of
from .sites import Manifest, buckets

HINT = "For an earlier version of a key, run retrieve.yml for it with -e minio_retrieve_time=TIME"


def retrieve(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    request = request_of(client, manifest, params)
    outcome, errors = Outcome(Lines(params["progress_path"])), request.errors
    with contextlib.ExitStack() as stack:
        copier: Run | OwnCopies = OwnCopies()
        if not request.wish.time or has_job(Bucket(client, min(request.sources))):
            copier = stack.enter_context(Run(client))
        steps = [*_planned(client, request, copier, outcome, params["read"], stack)]
        earlier = Earlier(steps) if request.wish.time and steps else None
        try:
            _check_path(request, steps, earlier, params["allow_empty"])
        except NotPossible as problem:
            raise NotPossible(". ".join([*errors, str(problem), "Nothing was changed"])) from None
        plan, due = _checked(steps, errors, isinstance(copier, Run))
        if not client.is_read_only:
            if any(step.has_work for step in due):
                outcome.lines.announce(" ".join(plan))
                if earlier:
                    earlier.begin(outcome.lines)
            for step in due:
                try:
                    step.run()
                except Problem as problem:
                    errors.append(f"{step.bucket.name} is unfinished: {problem}")
    report = [*plan, *_report(request, steps, outcome, client.is_read_only)]
    changes = [*outcome.restored.names, *outcome.hidden.names]
    if earlier and changes:
        report.append(f"The undo_time is {earlier.undo_time}.")
    if not request.bucket:
        report += _without_backup(client, request, steps)
    if errors := [*errors, *_failures(request, outcome)]:
        changed = bool(changes) and not client.is_read_only
        raise failure(
            " ".join([*report, ". ".join([*errors, _advice(request, outcome, changed)])]), changed
        )
    if earlier and not client.is_read_only:
        earlier.end()
    versions = sum(step.amount.versions for step in steps)
    return {
        "versions": versions if client.is_read_only else outcome.done.versions,
        "changes": changes,
        "report": report,
        "warnings": [*earlier.warnings()] if earlier else [],
    }


def _planned(
    client: Client,
    request: Request,
    copier: Run | OwnCopies,
    outcome: Outcome,
    read: str,
    stack: contextlib.ExitStack,
) -> Iterator[Retrieval]:
    reads, path = paths_of("minio_recovery_read", read, request.sources), request.path
    for name, replicas in request.sources.items():
        bucket, reading = Bucket(client, name), path if request.is_key else reads.get(name)
        planner = Planner(
            bucket, replicas, path, request.is_key, request.wish, reading, copier.is_new
        )
        step = stack.enter_context(contextlib.closing(Retrieval(planner, copier, outcome)))
        try:
            step.plan()
        except Problem as problem:
            request.errors.append(f"{name} cannot be planned: {problem}")
        else:
            yield step


def _check_path(
    request: Request, steps: list[Retrieval], earlier: Earlier | None, allow_empty: bool
) -> None:
    """A path or a time that selects nothing is a slip."""
    wish = request.wish
    if not steps:
        raise NotPossible("No bucket is left")
    key = next((step.last for step in steps if step.last), None)
    if key is None:
        if request.playbook == "recover":
            return
        slash = " End a prefix with a slash." * (request.playbook != "rewind")
        raise NotPossible(
            f"{request.variable('path')} selects {request}, but no site has such a key.{slash} "
            "A site does not list a key whose metadata is damaged"
        )
    is_absent = key.remark is Remark.LATER or not served(key.ours)
    is_due = key.copies or key.expected or key.failures or wish.history
    if request.is_key and is_absent and not is_due:
        state = "has expired" if key.remark is Remark.EXPIRED else "is deleted"
        state = f"was not served at {wish.time}" if wish.time else state
        raise NotPossible(f"{request} {state}. {_times(steps[0])}")
    if earlier:
        earlier.check(allow_empty)
        if not (allow_empty or earlier.is_plausible):
            raise NotPossible(
                f"{request} had no key at {wish.time}. Check {request.variable('time')}"
            )


def _checked(
    steps: list[Retrieval], errors: list[str], knows_room: bool
) -> tuple[list[str], list[Retrieval]]:
    """Return the lines of the plan, and the steps that can run. Adds the others' obstacles."""
    due: list[Retrieval] = []
    lines, needed, pools = [], 0, None
    for step in steps:
        name, found, takes = step.bucket.name, [], 0
        less = ", or leave out the history" * step.planner.wish.history
        hidden = f", and {step.hiding.count} newer keys to hide" * bool(step.hiding.count)
        line = f"Plan for {name}: {step.amount}{hidden}."
        if step.disputed:
            keys = "; ".join(step.disputed.close())
            found.append(f"{step.disputed.count} keys {Remark.DISPUTED.value}: {keys}. {NEWER}")
        if step.amount.keys and knows_room:
            pools, quota, overhead = room(step.bucket)
            takes = step.amount.bytes + step.amount.versions * overhead
            line += (
                " It has no quota." if quota is None else f" Its quota has room for {size(quota)}."
            )
            if quota is not None and step.new_bytes > quota:
                found.append(
                    f"That exceeds the quota of {name}: raise it, give a smaller path{less}"
                )
            if needed + takes > pools:
                found.append(
                    f"{name} does not fit beside the clients' writes: add space "
                    f"(docs/emergencies.md#the-cluster-is-full), give a smaller path{less}"
                )
        found += step.obstacles.found()
        lines += [line] * step.has_work
        if found:
            errors += [f"Nothing of {name} comes back", *found]
        else:
            due.append(step)
            needed += takes
    if pools is not None:
        lines.append(
            f"With metadata, that takes {size(needed)}. The pools have room for {size(pools)}."
        )
    return lines, due


def _times(step: Retrieval) -> str:
    named = [
        f"{one.modified} ({'deleted' if one.marker else size(one.size)})"
        for one in (step.last.history if step.last else ())
    ]
    return f"{HINT}. Its history: {some(named, len(named), 20)}"


def _report(
    request: Request, steps: list[Retrieval], outcome: Outcome, check: bool
) -> Iterator[str]:
    wish = request.wish
    if check:
        yield from outcome.planned.close()
    elif outcome.restored or outcome.hidden:
        names = f" They are {outcome.restored}." * bool(outcome.restored)
        yield f"Came back: {outcome.done}.{names}"
        yield from [f"Hidden: {outcome.hidden.count} keys ({outcome.hidden})."] * bool(
            outcome.hidden
        )
        if not (request.errors or outcome.failed or outcome.changed):
            yield f"{outcome.compared} keys were compared with the plan, and all are as planned."
    if not (request.errors or outcome.failed or any(s.has_work or s.differs for s in steps)):
        yield "Nothing has to come back."
        if request.is_key and not (wish.time or wish.history):
            yield f"{_times(steps[0])}."
        elif any(step.planner.read is None for step in steps):
            yield "The keys were listed, not read. minio_recovery_read=/ also finds damage."
    for remark, tally in outcome.remarks.items():
        yield f"{tally.count} keys ({tally}) {remark.value}{_sequel(request, steps, remark)}."
    if not (request.bucket or wish.history or wish.time) and (left := sum(s.left for s in steps)):
        yield (
            f"{left} older versions stay on the replicas. To bring them back, too, add "
            "-e minio_retrieve_history=true"
        )
    for step in () if wish.erased else (step for step in steps if step.buried):
        yield (
            f"{step.buried} versions of {step.bucket.name} are older than an erasure of their key. "
            f"retrieve.yml returns them with -e minio_retrieve_path={step.bucket.name} "
            "-e minio_retrieve_history=true"
        )


def _sequel(request: Request, steps: list[Retrieval], remark: Remark) -> str:
    if remark is Remark.ERASED:
        commands = (
            f"retrieve.yml -e minio_retrieve_path={step.bucket.name} for {step.erased} keys"
            for step in steps
            if step.erased
        )
        return f". If an attacker or a mistake has erased them, run {', and '.join(commands)}"
    if remark is Remark.LATER:
        return f". To hide them, add -e {request.variable('hide_newer')}=true"
    return ", and were skipped" * (remark is Remark.DISPUTED)


def _without_backup(client: Client, request: Request, steps: list[Retrieval]) -> Iterator[str]:
    if others := [one for one in buckets(client) if one not in request.selected]:
        yield f"Left out, because they have no replica: {', '.join(others)}."
    if empty := [step.bucket.name for step in steps if not step.keys]:
        yield f"No site has a key of {', '.join(empty)}."
    for step in steps:
        if excluded := [prefix.text or "" for prefix in step.bucket.versioning.iter("Prefix")]:
            yield f"{step.bucket.name} has no replica of the unversioned {', '.join(excluded)}."


def _failures(request: Request, outcome: Outcome) -> Iterator[str]:
    if outcome.failed:
        yield f"{outcome.failed.count} have failed: {'; '.join(outcome.failed.close())}"
    if outcome.changed:
        yield (
            f"{outcome.changed.count} keys were changed by clients meanwhile, and stay as the "
            f"clients left them: {'; '.join(outcome.changed.close())}"
        )


def _advice(request: Request, outcome: Outcome, changed: bool) -> str:
    again = f"run {request.playbook}.yml again"
    if outcome.failed or request.errors:
        start = "Remove" if changed else "Nothing was changed. Remove"
        hint = f". {HINT}" * (bool(outcome.failed) and not request.wish.time)
        return f"{start} the cause, and {again}{hint}"
    if request.wish.time:
        return f"To include them, stop those clients, and {again} with the same variables"
    return (
        f"To keep those changes, {again}. To undo them, stop those clients, and run "
        "retrieve.yml for their path with a minio_retrieve_time before this run"
    )
