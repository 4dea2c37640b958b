# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The step retrieve: plan all buckets, refuse what cannot work, and let the cluster copy.

It needs only the account of the replication rule, and never writes to a replica.
"""

from __future__ import annotations

import contextlib
from collections.abc import Iterator, Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, about
from .._common.basics import size
from .._engine.progress import Lines
from .._operations.rewind import check_time
from .._operations.rewind_times import instant, listed_time
from .._operations.versions import Bucket, served, some
from .._resources.bucket.resource import BUCKET
from .replicas import copies_of, failure, has_path, is_key, paths_of, replicated
from .retrieve_bucket import Outcome, Retrieval
from .retrieve_job import Run, room
from .retrieve_plan import Planner, Remark, Wish
from .sites import Manifest, buckets
from .unfinished import Restore

NEWER = (
    "Add -e minio_retrieve_newer=restore if this cluster has lost those versions, or "
    "-e minio_retrieve_newer=skip if they were removed on purpose, as by `mc undo`"
)
HINT = "To bring back an earlier version, add its time with -e minio_retrieve_time=TIME"


def retrieve(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> dict[str, Any]:
    _check_options(params)
    chosen, errors = _sources(client, manifest, params)
    path, outcome = params["path"].partition("/")[2], Outcome(Lines(params["progress_path"]))
    reads = paths_of("minio_recovery_read", params["read"], chosen)
    time = _time(client, list(chosen), params["time"])
    record = Restore(client, params["path"], time) if time else None
    began = record.began if record else ""
    with Run(client) as run, contextlib.ExitStack() as stack:
        wish, steps = Wish(time, params["history"], params["newer"], began or run.began), []
        for name, replicas in chosen.items():
            read = path if is_key(path) else reads.get(name)
            step = Retrieval(Planner(Bucket(client, name), replicas, path, read, wish), outcome)
            steps.append(stack.enter_context(contextlib.closing(step)))
            step.plan()
        try:
            plan = _checked(steps, outcome, params)
        except NotPossible as problem:
            raise NotPossible(". ".join([*errors, str(problem), "Nothing was changed"])) from None
        if plan and not client.is_read_only:
            if record:
                record.begin(wish.began)
            outcome.lines.announce(" ".join(plan))
            for step in steps:
                try:
                    step.run(run)
                except Problem as problem:
                    errors.append(f"{step.bucket.name} is unfinished: {problem}")
    report = [*plan, *_report(steps, outcome, client.is_read_only)]
    if began:
        report.append(
            f"This continues the restore that began at {began}, so keys changed since then stay."
        )
    if params["path"] == "/" and (others := [one for one in buckets(client) if one not in chosen]):
        report.append(f"Left out, because they have no replica: {', '.join(others)}.")
    if outcome.failed:
        errors.append(f"{outcome.failed.count} have failed: {'; '.join(outcome.failed.close())}")
    if errors:
        again = "Remove the cause, and run retrieve.yml again"
        if outcome.failed:
            again += f". {HINT}"
        raise failure(" ".join([*report, ". ".join([*errors, again])]), bool(outcome.done.keys))
    if record and not client.is_read_only:
        record.end()
    versions = sum(step.amount.versions for step in steps)
    return {
        "versions": versions if client.is_read_only else outcome.done.versions,
        "changes": outcome.restored.names,
        "report": report,
    }


def _check_options(params: Mapping[str, Any]) -> None:
    if params["keep"]:
        raise NotPossible(
            f"minio_recovery_keep is {params['keep']!r}, but retrieve.yml does not take it. "
            f"Remove it. If a replica has newer versions: {NEWER}"
        )
    if params["newer"] not in ("", "restore", "skip"):
        raise NotPossible(f"minio_retrieve_newer is {params['newer']!r}; give restore or skip")
    if params["time"] and params["history"]:
        raise NotPossible(
            f"minio_retrieve_time is {params['time']!r}, and minio_retrieve_history is true. Give "
            "one of them: first bring back the history, and then the state of that time"
        )


def _time(client: Client, names: list[str], written: str) -> str:
    """Check the buckets, too. Return the time in the format of listings, or ""."""
    with about("minio_retrieve_time"):
        time = instant(written) if written else None
    for name in names:
        with about(f"bucket {name}"):
            check_time(Bucket(client, name), time)
    return listed_time(time) if time else ""


def _sources(
    client: Client, manifest: Manifest, params: Mapping[str, Any]
) -> tuple[dict[str, list[Bucket]], list[str]]:
    """Return the replicas of each bucket of the path, and why others were left out."""
    path, existing, targets = params["path"], BUCKET.names(client), []
    name, _slash, below = path.partition("/")
    try:
        targets = replicated(client, manifest)
    except NotPossible:
        if path == "/":  # A named bucket needs no replica.
            raise
    known = {bucket for bucket, _target in targets}
    if path != "/" and name not in known | set(existing):
        raise NotPossible(
            f"minio_retrieve_path is {path!r}; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for "
            f"all replicated buckets. The buckets are {', '.join(sorted(known | set(existing)))}"
        )
    chosen: dict[str, list[Bucket]] = {
        one: [] for one in (sorted(known) if path == "/" else [name])
    }
    if absent := chosen.keys() - set(existing):
        raise NotPossible(f"the bucket {min(absent)} does not exist; run configure.yml first")
    if name and name not in known and not params["time"] and not is_key(below):
        raise NotPossible(
            f"the manifest gives {name} no replica, so only its own old versions can come back. "
            "Say of which time, with -e minio_retrieve_time=2026-01-31T13:55+01:00"
        )
    errors = []
    for bucket, target in targets:
        if bucket in chosen:
            try:
                replica = copies_of(client, bucket, target, params).standby
                has_path(replica, below)
                chosen[bucket].append(replica)
            except Problem as problem:
                errors.append(f"A replica of {bucket} does not answer: {problem}")
    if params["time"] and any(one in known and not chosen[one] for one in chosen):
        raise NotPossible(
            f"{'. '.join(errors)}. Only it may have the version of that time, so nothing was "
            "changed. If you cannot wait for it, rewind.yml uses this cluster's versions alone"
        )
    return chosen, errors


def _checked(steps: list[Retrieval], outcome: Outcome, params: Mapping[str, Any]) -> list[str]:
    """Return the lines of the plan. Raises if it cannot be carried out."""
    _check_path(steps, params)
    if outcome.disputed:
        raise NotPossible(
            f"{outcome.disputed.count} keys {Remark.DISPUTED.value}: "
            f"{'; '.join(outcome.disputed.close())}. {NEWER}"
        )
    steps = [step for step in steps if step.amount.keys]
    lines, obstacles, needed, pools = [], [], 0, 0
    for step in steps:
        name, (pools, quota, overhead) = step.bucket.name, room(step.bucket)
        needed += step.amount.bytes + step.amount.versions * overhead
        limit = "It has no quota" if quota is None else f"Its quota has room for {size(quota)}"
        lines.append(f"Plan for {name}: {step.amount}. {limit}.")
        if quota is not None and step.new_bytes > quota:
            obstacles.append(f"That exceeds the quota of {name}: raise it, or give a smaller path")
        if step.locked and not step.bucket.has_object_lock:
            obstacles.append(
                f"{step.locked.count} keys would lose their locks ({step.locked}), because {name} "
                "has no object lock. If it is empty, remove it with `mc rb`, give it `object_lock: "
                "true` in the manifest, and run configure.yml. Otherwise give a path without these "
                "keys, and copy them from the replica with `mc cp`"
            )
    if steps:
        lines.append(
            f"With metadata, that takes {size(needed)}. The pools have room for {size(pools)}."
        )
    if needed > pools:
        less = ", or leave out the history" * params["history"]
        obstacles.append(
            "That does not fit beside the clients' writes: add space "
            f"(docs/emergencies.md#the-cluster-is-full), give a smaller path{less}"
        )
    if obstacles:
        raise NotPossible(" ".join([*lines, *outcome.planned.close(), ". ".join(obstacles)]))
    return lines


def _check_path(steps: list[Retrieval], params: Mapping[str, Any]) -> None:
    """A path or a time that selects nothing is a slip."""
    path, time = params["path"], steps[0].planner.wish.time
    key = next((step.last for step in steps if step.last), None)
    if key is None:
        raise NotPossible(
            f"minio_retrieve_path is {path!r}, but no site has such a key. End a prefix with a "
            "slash. A site does not list a key whose metadata is damaged"
        )
    is_absent = key.remark is Remark.LATER or not (served(key.ours) or key.remark is Remark.CHANGED)
    if is_key(steps[0].planner.path) and is_absent and not (key.copies or params["history"]):
        state = "has expired" if key.remark is Remark.EXPIRED else "is deleted"
        state = f"was not served at {time}" if time else state
        raise NotPossible(f"{path} {state}. {_times(steps[0])}")
    if time and not any(step.existed for step in steps):
        raise NotPossible(f"{path} had no key at {time}. Check minio_retrieve_time")


def _times(step: Retrieval) -> str:
    named = [
        f"{one.modified} ({'deleted' if one.marker else size(one.size)})"
        for one in (step.last.history if step.last else ())
    ]
    return f"{HINT}. Its history: {some(named, len(named), 20)}"


def _report(steps: list[Retrieval], outcome: Outcome, check: bool) -> Iterator[str]:
    planner = steps[0].planner
    if any(step.amount.keys for step in steps):
        names = f" They are {outcome.restored}." * bool(outcome.restored)
        yield from outcome.planned.close() if check else [f"Came back: {outcome.done}.{names}"]
    elif not outcome.failed:
        yield "Nothing has to come back."
        if is_key(planner.path) and not (planner.wish.time or planner.wish.history):
            yield f"{_times(steps[0])}."
        elif any(step.planner.read is None for step in steps):
            yield "The keys were listed, not read. minio_recovery_read=/ also finds damage."
    for remark, tally in outcome.remarks.items():
        skipped = ", and were skipped" * (remark is Remark.DISPUTED)
        yield f"{tally.count} keys ({tally}) {remark.value}{skipped}."
