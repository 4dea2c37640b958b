# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bring back the versions that a bucket lacks. The cluster pulls them, and the controller the rest.

It needs only the account of the replication rule, and never writes to the replica.
"""

from __future__ import annotations

import itertools
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any, NamedTuple

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, Unreachable
from .._engine.progress import Lines, Pace
from .._operations.reading import damage, impatient
from .._operations.versions import Tally, Version, concurrently, joined, served, side_by_side, some
from .._resources.bucket.resource import BUCKET
from . import pull
from .conflicts import Copies
from .expiry import Expiry
from .replicas import copies_of, failure, has_path, is_key, replicated, to_read
from .sites import Manifest
from .transfer import transfer

# A batch job looks at every key. It is worth that for one missing version in this many, or for
# this many bytes.
JOB_SHARE = 50
JOB_BYTES = 1 << 30
NAMED = 200


class Loss(NamedTuple):
    """A key's history on the primary, and the replica's versions that it lacks or cannot read."""

    ours: list[Version]
    theirs: list[Version]
    versions: list[Version]

    @property
    def key(self) -> str:
        return self.theirs[0].key

    @property
    def after(self) -> list[Version]:
        return joined(self.ours, self.theirs)

    @property
    def replaces(self) -> bool:
        """Whether the copy changes what the primary serves for a key that it has."""
        return bool(self.ours) and served(self.ours) != served(self.after)


@dataclass
class Plan:
    """What the listings show. `listed` counts all versions of the replica."""

    listed: int = 0
    versions: int = 0
    size: int = 0
    hidden: int = 0
    keys: Tally = field(default_factory=Tally)
    replaced: Tally = field(default_factory=Tally)


@dataclass
class Result:
    """`versions` counts those that the primary has listed afterwards."""

    versions: int = 0
    hidden: int = 0
    expired: int = 0
    left_out: int = 0
    keys: Tally = field(default_factory=Tally)
    failed: Tally = field(default_factory=Tally)
    notes: list[str] = field(default_factory=list)


@dataclass
class Retrieval:
    """`path` and `read` are empty, a prefix with a slash at its end, or a key.

    read: the primary's versions to download, to find damage. None for none.
    overrides: whether a newer change on the replica may replace what the primary serves.
    """

    copies: Copies
    path: str
    read: str | None
    overrides: bool
    lines: Lines

    def _both(self) -> Iterator[tuple[list[Version], list[Version]]]:
        primary, standby = self.copies.primary, self.copies.standby
        if is_key(self.path):
            return iter([(primary.history(self.path), standby.history(self.path))])
        return side_by_side(primary, standby, self.path)

    def _name(self, key: str) -> str:
        return f"{self.copies.primary.name}/{key}"

    def _is_disputed(self, loss: Loss) -> bool:
        if self.overrides or not (loss.versions and loss.replaces):
            return False
        # An earlier run may have brought back the older versions, and failed at the newest.
        restored = self.copies.primary.status(loss.ours[0]) == "REPLICA"
        newest = loss.theirs[0]
        return not (restored and not newest.marker and damage(self._impatient.standby, newest))

    def plan(self) -> Plan:
        plan = Plan()
        for ours, theirs in self._both():
            plan.listed += len(theirs)
            self.lines.tell(f"{self.copies.primary.name}: {plan.listed} versions listed")
            loss = _loss(ours, theirs)
            if self._is_disputed(loss):
                plan.replaced.add(self._name(loss.key))
            elif loss.versions:
                plan.versions += len(loss.versions)
                plan.size += sum(version.size for version in loss.versions)
                plan.hidden += not served(loss.after)
                plan.keys.add(self._name(loss.key))
        return plan

    def run(self, plan: Plan, result: Result) -> None:
        """Copy, and compare afterwards. In check mode, only count."""
        result.left_out += plan.replaced.count
        result.hidden += plan.hidden
        for name in plan.keys.names:
            result.keys.add(name)
        if not plan.versions and self.read is None:
            return
        check = self.copies.primary.client.is_read_only
        worthwhile = plan.versions * JOB_SHARE >= plan.listed or plan.size >= JOB_BYTES
        # A job can leave out no key.
        by_job = (
            plan.versions > 0 and worthwhile and not (check or plan.replaced or is_key(self.path))
        )
        obstacle = (
            pull.pull(self.copies, self.path, plan.listed, self.lines) if by_job else "no job"
        )
        pulled, copied, done = plan.versions if by_job else 0, 0, 0
        pace = Pace(unit=lambda count: f"{count:.0f} versions")

        def finish(loss: Loss) -> tuple[Loss, int, list[str], int]:
            """Return the loss with its damage, its unlisted versions, errors, and arrivals."""
            absent = len(loss.versions)
            if not obstacle and absent and self._has_expired(loss):
                return loss, absent, [], 0
            loss = self._with_damage(loss)
            return loss, absent, *(([], len(loss.versions)) if check else self._restore(loss))

        for loss, absent, errors, arrived in concurrently(finish, self._due()):
            pulled, copied, done = pulled - absent, copied + arrived, done + len(loss.versions)
            result.expired += not errors and arrived < len(loss.versions)
            for error in errors:
                result.failed.add(error)
            if arrived and not absent:
                result.keys.add(self._name(loss.key))
            total = 0 if by_job else plan.versions
            self.lines.tell(f"{self._name(loss.key)}, by the controller: {pace.text(done, total)}")
        result.versions += max(pulled, 0) + copied
        if by_job and obstacle and copied:
            result.notes.append(f"The controller has copied {copied} versions, because {obstacle}.")

    def _due(self) -> Iterator[Loss]:
        for loss in itertools.starmap(_loss, self._both()):
            if loss.theirs and (loss.versions or self._reads(loss.key)):
                if not self._is_disputed(loss):
                    yield loss
                elif self._reads(loss.key):
                    yield loss._replace(versions=[])

    def _reads(self, key: str) -> bool:
        if self.read is None:
            return False
        return key == self.read if is_key(self.read) else key.startswith(self.read)

    @cached_property
    def _impatient(self) -> Copies:
        return Copies(impatient(self.copies.primary), impatient(self.copies.standby))

    def _with_damage(self, loss: Loss) -> Loss:
        ours = {item.id: item for item in loss.ours if not item.marker}
        versions = [
            item
            for item in loss.theirs
            if item in loss.versions
            or self._reads(loss.key)
            and item.id in ours
            # Two null versions can be different objects.
            and (item.size, item.modified) == (ours[item.id].size, ours[item.id].modified)
            and damage(self._impatient.primary, ours[item.id])
        ]
        return loss._replace(versions=versions)

    @cached_property
    def _expiry(self) -> Expiry:
        return Expiry(self.copies.primary)

    def _has_expired(self, loss: Loss) -> bool:
        """Whether the lifecycle rules explain why versions that a job has copied are gone."""
        return self._expiry.covers(loss.key) and (
            served(loss.ours) == served(loss.theirs)
            or not loss.theirs[0].marker
            and self._expiry.hides(loss.theirs[0], self.copies.standby)
        )

    @cached_property
    def _encrypts(self) -> bool:
        try:
            self.copies.primary.client.kms("status", attempt="read the status of the KMS")
        except Rejected as error:
            return error.status != 501
        return True

    def _restore(self, loss: Loss) -> tuple[list[str], int]:
        """Copy a key, newest version first. Return the errors, and how many versions arrived."""
        if not loss.versions:
            return [], 0
        primary, errors, blocked = self.copies.primary, {}, ""
        listed, dated = {item.id for item in loss.ours}, _in_order(loss.theirs)
        lonely = loss.theirs[0] if loss.theirs[0].marker and not loss.ours else None
        for version in loss.versions:
            if error := blocked or self._copy(dated[version.id], version.id in listed):
                errors[version.id] = error
                blocked = blocked or "its delete marker has not come back" * version.marker
            elif lonely and not version.marker:
                # A lifecycle rule can remove a delete marker while it has no version below it.
                if served(primary.history(loss.key)):
                    blocked = self._copy(dated[lonely.id], False)
                lonely = None
        now = primary.history(loss.key)
        missing = {item.id for item in loss.versions} - {item.id for item in now}
        # A version that is new in the listing has arrived, if not by this copy then by the job's.
        errors = {one: why for one, why in errors.items() if one in missing or one in listed}
        if not self._expiry.covers(loss.key):
            errors = dict.fromkeys(missing, "the cluster does not list it after the copy") | errors
        if loss.theirs[0].id in errors and served(now) not in ("", loss.theirs[0].id):
            errors[loss.theirs[0].id] += ", so the key serves another version"
        messages = [f"{self._name(loss.key)} (version {one}): {errors[one]}" for one in errors]
        return messages, len(loss.versions) - len(missing | errors.keys())

    def _copy(self, version: Version, replace: bool) -> str:
        """Return the error, or "". Raises if a site no longer answers."""
        source, target = self._impatient.standby, self.copies.primary
        try:
            try:
                transfer(source, target, version, replace, self._encrypts)
            except Rejected as error:
                # The primary waits for the replica to remove the version, or has lost its metadata.
                if replace or error.status != 405 and error.status < 500:
                    raise
                transfer(source, target, version, True, self._encrypts)
        except (NotPossible, Rejected) as problem:
            return str(problem)
        except Unreachable as problem:
            target.history(version.key)
            return damage(source, version) or f"{problem.reason} (is the cluster full?)"
        return ""


def _loss(ours: list[Version], theirs: list[Version]) -> Loss:
    listed = {item.id for item in ours}
    # Delete markers alone would hide nothing.
    worthless = all(item.marker for item in (*ours, *theirs))
    return Loss(ours, theirs, [item for item in theirs if not (worthless or item.id in listed)])


def _in_order(history: list[Version]) -> dict[str, Version]:
    """Date each version after the one below it. A listing has only milliseconds."""
    dated = {}
    for _time, group in itertools.groupby(reversed(history), lambda item: item.modified):
        for number, item in enumerate(group):
            later = f"{item.modified[:-1]}999{min(number, 999):03}Z"
            dated[item.id] = item._replace(modified=later) if number else item
    return dated


def _chosen(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> list[Copies]:
    """Return the buckets of the path, once for each of their targets."""
    path, targets = params["path"], replicated(client, manifest)
    known = dict(targets)
    names = sorted(name for name in known if path == "/" or name == path.partition("/")[0])
    if not names:
        raise NotPossible(
            f"minio_retrieve_path is {path!r}; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for "
            f"all. The manifest replicates {', '.join(sorted(known))}"
        )
    if absent := set(names) - set(BUCKET.names(client)):
        raise NotPossible(f"the bucket {min(absent)} does not exist; run configure.yml first")
    return [copies_of(client, name, target, params) for name, target in targets if name in names]


def _readable(buckets: list[Copies], path: str) -> tuple[list[Copies], list[str]]:
    """Return the replicas that have the path, and the errors of those that cannot be read."""
    found, errors = [], []
    for copies in buckets:
        try:
            found += [copies] * has_path(copies.standby, path)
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
    reads = to_read(params, {copies.primary.name for copies in buckets})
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
        raise failure(" ".join([*report, ". ".join(errors)]), begun)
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
