# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start, inspect and cancel MinIO batch jobs, which process many objects on the server.

The options of a job definition use MinIO's own field names.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.module_utils.common.yaml import HAS_YAML, yaml_load

from .._api.client import Client
from .._api.errors import NotPossible, Problem, Rejected
from .._engine.action import Step, until
from .._engine.canonical import located, moment, nanoseconds, size
from .._engine.references import demand
from .._engine.validation import FILLED, UNSPLIT
from .batch_filters import check_filters

TYPES = ("replicate", "expire", "keyrotate")


def _dict(**options: Any) -> dict[str, Any]:
    return {"type": "dict", "options": options, **FILLED}


def _list(**options: Any) -> dict[str, Any]:
    return {"type": "list", "elements": "dict", "options": options, **FILLED}


# The server takes an empty filter for none.
_TEXT: dict[str, Any] = {"type": "str", **FILLED}
_TEXTS: dict[str, Any] = {
    "type": "list",
    "elements": "str",
    "context": FILLED["context"] | UNSPLIT["context"],
}
_VERSION: dict[str, Any] = {"type": "str", "choices": ["v1"], "default": "v1"}
_PAIRS = _list(key={"type": "str", "required": True, "no_log": False}, value={"type": "str"})
_NOTIFY = _dict(endpoint=_TEXT, token={"type": "str", "no_log": True})
_RETRY = _dict(attempts={"type": "int"}, delay=_TEXT)
_FILTER = {
    "newerThan": _TEXT,
    "olderThan": _TEXT,
    "createdAfter": _TEXT,
    "createdBefore": _TEXT,
    "tags": _PAIRS,
    "metadata": _PAIRS,
}
_PLACE: dict[str, Any] = {
    "type": {"type": "str", "choices": ["minio", "s3"], "default": "minio"},
    "bucket": {"type": "str", "required": True},
    "endpoint": _TEXT,
    "path": {"type": "str", "choices": ["on", "off", "auto"]},
    "credentials": _dict(
        accessKey={"type": "str", "no_log": False},
        secretKey={"type": "str", "no_log": True},
        sessionToken={"type": "str", "no_log": True},
    ),
}
_SNOWBALL = _dict(
    disable={"type": "bool"},
    batch={"type": "int"},
    inmemory={"type": "bool"},
    compress={"type": "bool"},
    smallerThan=_TEXT,
    skipErrs={"type": "bool"},
)
SPEC: dict[str, dict[str, Any]] = {
    "action": {"type": "str", "choices": ["start", "status", "cancel", "list"], "default": "start"},
    "id": {"type": "str"},
    "replicate": _dict(
        apiVersion=_VERSION,
        source=_dict(**_PLACE, prefix=_TEXTS, snowball=_SNOWBALL) | {"required": True},
        target=_dict(**_PLACE, prefix=_TEXT) | {"required": True},
        flags=_dict(filter=_dict(**_FILTER), notify=_NOTIFY, retry=_RETRY),
    ),
    "expire": _dict(
        apiVersion=_VERSION,
        bucket={"type": "str", "required": True},
        prefix=_TEXTS,
        notify=_NOTIFY,
        retry=_RETRY,
        rules=_list(
            type={"type": "str", "choices": ["object", "deleted"], "required": True},
            name=_TEXT,
            olderThan=_TEXT,
            createdBefore=_TEXT,
            tags=_PAIRS,
            metadata=_PAIRS,
            size=_dict(lessThan=_TEXT, greaterThan=_TEXT),
            purge=_dict(retainVersions={"type": "int"}),
        )
        | {"required": True},
    ),
    "keyrotate": _dict(
        apiVersion=_VERSION,
        bucket={"type": "str", "required": True},
        prefix=_TEXT,
        encryption=_dict(
            type={"type": "str", "choices": ["sse-s3", "sse-kms"], "required": True},
            key={"type": "str", "no_log": False},
            context={"type": "str"},
        )
        | {"required": True},
        flags=_dict(
            filter=_dict(**_FILTER, kmskey={**_TEXT, "no_log": False}),
            notify=_NOTIFY,
            retry=_RETRY,
        ),
    )
    | {"no_log": False},
    "unless_active": {"type": "bool", "default": True},
    "wait": {"type": "bool", "default": True},
    "wait_timeout": {"type": "int", "default": 3600},
}
RULES: dict[str, Any] = {
    "mutually_exclusive": [TYPES],
    "required_if": [
        ("action", "start", TYPES, True),
        ("action", "status", ["id"]),
        ("action", "cancel", ["id"]),
    ],
}
LIVE = ("queued", "active")
# MinIO's default number of attempts for a replicate job.
ATTEMPTS = 3
UNCOUNTED = -1


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    if params["action"] == "list":
        jobs = [look(client, entry["id"], entry) for entry in listed(client)]
        return Step(False, {"action": "list", "jobs": sorted(jobs, key=lambda job: job["id"])})
    if params["action"] == "start":
        return _start(client, params)
    job = {"action": params["action"], **look(client, params["id"])}
    if params["action"] == "status" or job["state"] not in LIVE:
        return Step(False, job)

    def act() -> tuple[bool, Mapping[str, Any]]:
        client.admin("DELETE", "cancel-job", {"id": params["id"]}, attempt="cancel the job")
        return True, {**job, "state": "canceled"}

    return Step(True, {**job, "state": "canceled"}, act)


def _start(client: Client, params: Mapping[str, Any]) -> Step:
    kind = next(name for name in TYPES if params[name] is not None)
    definition = located(kind, _encoded, kind, params[kind])
    check_filters(client, kind, definition)
    if kind == "replicate":
        local = definition["target" if definition["source"].get("endpoint") else "source"]["bucket"]
    else:
        local = definition["bucket"]
    demand(client, "bucket", local, f"start a job of type {kind}")
    running = _running(client, kind, definition) if params["unless_active"] else None
    # MinIO reports a replicate job as failed after each failed attempt, even if it will retry. So
    # the job has ended only when it has used up this number of attempts.
    attempts = _attempts(definition) if kind == "replicate" else 0
    value = {"action": "start", **(running or _shape("", kind, "", "not started", {}))}

    def has_ended(job: Mapping[str, Any]) -> bool:
        if job["state"] != "failed":
            return job["state"] not in LIVE
        return job["attempts"] >= attempts or job["objects_failed"] == UNCOUNTED

    def act() -> tuple[bool, Mapping[str, Any]]:
        started = (
            running
            or client.admin(
                "POST",
                "start-job",
                body={kind: definition},
                repeatable=False,
                attempt=f"start a job of type {kind}",
            ).json()
        )
        name = started["id"]
        job = look(client, name)
        if params["wait"]:
            job = until(
                lambda: look(client, name),
                has_ended,
                params["wait_timeout"],
                f"wait for job {name}",
                _progress,
            )
            if job["state"] != "complete":
                raise Problem(
                    f"the job ended as {job['state']}: {_progress(job)}", subject=f"job {name}"
                )
        return running is None, {"action": "start", **job}

    return Step(running is None, value, act if running is None or params["wait"] else None)


def _attempts(definition: Mapping[str, Any]) -> int:
    return ((definition.get("flags") or {}).get("retry") or {}).get("attempts") or ATTEMPTS


def _encoded(name: str, value: Any) -> Any:
    """Validate an option of a job, and write it in the one notation that all types of job read.

    The server ignores an age or size that is not positive, and drops the commas of a size.
    """
    if isinstance(value, Mapping):
        given = {key: item for key, item in value.items() if item is not None}
        return {key: located(key, _encoded, key, item) for key, item in given.items()}
    if isinstance(value, list):
        return [located(f"entry {at}", _encoded, name, item) for at, item in enumerate(value, 1)]
    if name in ("newerThan", "olderThan"):
        return f"{_positive(nanoseconds(value), value)}ns"
    if name == "delay":
        return f"{nanoseconds(value)}ns"
    if name in ("lessThan", "greaterThan", "smallerThan"):
        return str(_positive(size(value), value))
    if name in ("createdAfter", "createdBefore"):
        return moment(value)
    if isinstance(value, int) and value < 0:
        raise NotPossible(f"{value} is negative: remove the sign")
    return value


def _positive(count: int, written: str) -> int:
    if not count:
        raise NotPossible(
            f"the server ignores {written}: give more than 0, or leave the option out"
        )
    return count


def _progress(job: Mapping[str, Any]) -> str:
    failed = "an unknown number" if job["objects_failed"] == UNCOUNTED else job["objects_failed"]
    return f"{job['objects']} objects done, {failed} failed"


def listed(client: Client) -> list[dict[str, Any]]:
    """List the server's queued, active and finished jobs. It does not list cancelled jobs."""
    return client.admin("GET", "list-jobs", attempt="list the jobs").json().get("jobs") or []


def look(client: Client, name: str, entry: Mapping[str, Any] | None = None) -> dict[str, Any]:
    """Return the state and the object counts of the batch job with the id `name`.

    `entry` is the job's item in the server's job list. It is looked up if not given.
    """
    entry = entry or next((item for item in listed(client) if item["id"] == name), None)
    kind = name.partition("-")[0]
    try:
        answer = client.admin("GET", "status-job", {"jobId": name}, attempt="read the job status")
    except Rejected as error:
        if error.code != "XMinioAdminNoSuchJob":
            raise
        if entry is None:
            raise NotPossible("there is no such job", subject=f"job {name}") from None
        return _shape(name, kind, entry["started"], "queued", {})
    metric = answer.json()["LastMetric"]
    counts: dict[str, Any] = {}
    for key in ("replicate", "rotation", "expired"):
        counts = counts or metric.get(key) or {}
    uncounted = (counts.get("objectsFailed") or 0) < 0
    failed = metric.get("failed") or uncounted
    if metric.get("complete"):
        state = "complete"
    elif failed:
        state = "failed"
    else:
        state = "active" if entry else "canceled"
    job = _shape(
        name, kind, metric["startTime"], state, {**counts, "attempts": metric.get("retryAttempts")}
    )
    return {**job, "objects_failed": UNCOUNTED} if uncounted else job


def _shape(
    name: str, kind: str, started: str, state: str, counts: Mapping[str, Any]
) -> dict[str, Any]:
    keys = {
        "objects": "objects",
        "objects_failed": "objectsFailed",
        "delete_markers": "deleteMarkers",
        "delete_markers_failed": "deleteMarkersFailed",
        "bytes": "bytesTransferred",
        "bytes_failed": "bytesFailed",
        "attempts": "attempts",
    }
    return {
        "id": name,
        "type": kind,
        "started": started,
        "state": state,
        **{ours: counts.get(theirs) or 0 for ours, theirs in keys.items()},
    }


def _running(client: Client, kind: str, definition: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return a queued or active job of the same type, endpoints, buckets and prefixes, if any."""
    for entry in listed(client):
        if entry["type"] != kind:
            continue
        job = look(client, entry["id"], entry)
        if job["state"] in LIVE:
            other = _described(client, entry["id"])[kind]
            if _places(kind, other) == _places(kind, definition):
                return job
    return None


def _described(client: Client, name: str) -> Mapping[str, Any]:
    if not HAS_YAML:
        raise NotPossible(
            "PyYAML is needed to compare the job with running jobs: install PyYAML, or set "
            "unless_active: false",
            attempt="start a job",
        )
    query, attempt = {"jobId": name}, "read the definition of a job"
    return yaml_load(client.admin("GET", "describe-job", query, attempt=attempt).body)


def _places(kind: str, definition: Mapping[str, Any]) -> list[Any]:
    parts = [definition["source"], definition["target"]] if kind == "replicate" else [definition]
    return [
        [part.get("endpoint") or "", part["bucket"], _prefixes(part.get("prefix"))]
        for part in parts
    ]


def _prefixes(value: Any) -> list[str]:
    return sorted(item for item in (value if isinstance(value, list) else [value]) if item)
