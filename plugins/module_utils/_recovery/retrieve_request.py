# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator has asked a restore for, and the sites that it reads."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected, about
from .._operations.rewind_times import check_time, instant, listed_time
from .._operations.versions import Bucket
from .._resources.bucket.resource import BUCKET
from .replicas import copies_of, has_path, is_key, replicated
from .retrieve_plan import Wish
from .rewind import check_scope
from .sites import Manifest

NEWER = (
    "Add -e minio_retrieve_newer=restore if this cluster has lost those versions, or "
    "-e minio_retrieve_newer=skip if they were removed on purpose, as by `mc undo`"
)


@dataclass
class Request:
    """`bucket` is empty for all. `path` is a prefix in it, or with `is_key` one key.

    sources: the replicas of each of the `selected` buckets that can be planned.
    errors: why others cannot.
    """

    playbook: str
    bucket: str
    path: str
    is_key: bool
    wish: Wish
    selected: list[str] = field(default_factory=list)
    sources: dict[str, list[Bucket]] = field(default_factory=dict)
    errors: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        return f"{self.bucket}/{self.path}" if self.path or not self.bucket else self.bucket

    def variable(self, name: str) -> str:
        """Name the playbook's variable for the path, the time, or for hiding newer keys."""
        if self.playbook != "rewind":
            return f"minio_retrieve_{name}"
        path = "key" if self.is_key else "prefix" if self.path else "bucket"
        return "minio_rewind_" + {"path": path, "time": "time", "hide_newer": "delete_new"}[name]


def request_of(client: Client, manifest: Manifest, params: Mapping[str, Any]) -> Request:
    _check_options(params)
    name, _slash, path = params["path"].partition("/")
    one = is_key(path)
    if params["action"] == "rewind":
        check_scope(params["path"], params["prefix"], params["key"])
        path, one = params["key"] or params["prefix"], bool(params["key"])
    wish = Wish("", params["hide_newer"], params["history"], params["newer"], erased=bool(name))
    request = Request(params["action"], name, path, one, wish)
    with about(request.variable("time")):
        when = instant(params["time"]) if params["time"] else None
    request.wish = wish._replace(time=listed_time(when) if when else "")
    existing = BUCKET.names(client)
    for bucket, targets in _targets(request, client, manifest, params, existing).items():
        request.selected.append(bucket)
        try:
            if bucket not in existing:
                raise NotPossible(f"the bucket {bucket} does not exist; run configure.yml first")
            with about(f"bucket {bucket}"):
                check_time(Bucket(client, bucket), when)
            request.sources[bucket] = _replicas(request, client, bucket, targets, params)
        except Problem as problem:
            request.errors.append(str(problem))
    if not request.sources:
        raise NotPossible(". ".join([*request.errors, "Nothing was changed"]))
    return request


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
    if not params["time"] and (params["hide_newer"] or not params["use_replicas"]):
        given = "hide_newer is true" if params["hide_newer"] else "use_replicas is false"
        raise NotPossible(
            f"minio_retrieve_{given}, which needs a time. "
            "Add -e minio_retrieve_time=2026-01-31T13:55+01:00"
        )


def _targets(
    request: Request,
    client: Client,
    manifest: Manifest,
    params: Mapping[str, Any],
    existing: list[str],
) -> dict[str, list[Mapping[str, Any]]]:
    """Return the replication targets of each bucket of the path."""
    name, targets = request.bucket, []
    try:
        targets = replicated(client, manifest)
    except NotPossible:
        if params["path"] == "/":  # A named bucket needs no replica.
            raise
    known = {bucket for bucket, _target in targets}
    if params["path"] != "/" and name not in known | set(existing):
        forms = "; give BUCKET, BUCKET/PREFIX/, BUCKET/KEY, or / for all replicated buckets"
        given = f"minio_retrieve_path is {params['path']!r}{forms}"
        if request.playbook == "rewind":
            given = f"minio_rewind_bucket is {name!r}"
        raise NotPossible(
            f"{given}. The buckets are {', '.join(sorted(known | set(existing)))}. If it was "
            "removed, first list it in the manifest with `versioning: enabled`, and run "
            "configure.yml"
        )
    if name and name not in known and not request.wish.time and not request.is_key:
        raise NotPossible(
            f"the manifest gives {name} no replica, so only its own old versions can come back. "
            "Say of which time, with -e minio_retrieve_time=2026-01-31T13:55+01:00"
        )
    return {
        one: [target for bucket, target in targets if bucket == one and params["use_replicas"]]
        for one in ([name] if name else sorted(known))
    }


def _replicas(
    request: Request,
    client: Client,
    bucket: str,
    targets: list[Mapping[str, Any]],
    params: Mapping[str, Any],
) -> list[Bucket]:
    found, errors = [], []
    for target in targets:
        try:
            replica = copies_of(client, bucket, target, params).standby
            has_path(replica, request.path)
            found.append(replica)
        except Problem as problem:
            # A bucket that is new has no replica until configure.yml has run.
            is_new = isinstance(problem, Rejected) and problem.code == "NoSuchBucket"
            if not (is_new and request.wish.time):
                errors.append(f"A replica of {bucket} does not answer: {problem}")
    if errors and request.wish.time:
        raise NotPossible(
            f"{'. '.join(errors)}. Only it may have the version of that time. If you cannot wait "
            "for it, and no version was removed here, add -e minio_retrieve_use_replicas=false"
        )
    request.errors += errors
    return found
