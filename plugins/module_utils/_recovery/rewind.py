# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module bucket_rewind: the plan of a restore to a time, with only the S3 API of one site."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import Any

from .._api.client import Client
from .._api.errors import NotPossible, about
from .._engine.action import Step
from .._engine.progress import Lines
from .._engine.validation import FILLED
from .._operations.rewind_times import check_time, instant, listed_time
from .._operations.versions import Bucket, Tally, some
from .earlier import Earlier
from .own_copies import OwnCopies
from .retrieve_bucket import Outcome, Retrieval
from .retrieve_plan import Planner, Wish

SPEC: dict[str, dict[str, Any]] = {
    "bucket": {"type": "str", "required": True},
    "time": {"type": "str", "required": True},
    "prefix": {"type": "str", "default": "", **FILLED},
    "key": {"type": "str", "default": "", "no_log": False, **FILLED},
    "allow_empty": {"type": "bool", "default": False},
    "delete_new": {"type": "bool", "default": True},
    "progress_path": {"type": "path"},
}


def check_scope(name: str, prefix: str, key: str) -> None:
    if not name or "/" in name:
        raise NotPossible(f"bucket is {name!r}; give a bucket's name, and put any path in prefix")
    if key and prefix:
        raise NotPossible(f"key is {key!r} and prefix is {prefix!r}; give one")


def _value(step: Retrieval, outcome: Outcome) -> dict[str, Any]:
    def keys(names: list[str]) -> list[str]:
        return [name.partition("/")[2] for name in names]

    changed = [f"{key}: a client has changed it meanwhile" for key in outcome.changed.close()]
    counts = {
        "restored": outcome.restored.count,
        "deleted": outcome.hidden.count,
        "failed": outcome.failed.count + outcome.changed.count,
    }
    return {
        "time": step.planner.wish.time,
        "counts": {**counts, "unchanged": max(step.keys - sum(counts.values()), 0)},
        "bytes": (step.amount if step.bucket.client.is_read_only else outcome.done).bytes,
        "restored": keys(outcome.restored.names),
        "deleted": keys(outcome.hidden.names),
        "failed": keys([*outcome.failed.close(), *changed]),
    }


def _failure(value: Mapping[str, Any]) -> str:
    count = value["counts"]["failed"]
    return f"{count} keys cannot be restored: {some(value['failed'], count)}" if count else ""


def prepare(client: Client, params: Mapping[str, Any]) -> Step:
    """Run the whole restore. In check mode, it ends before its first change."""
    name, prefix, key = params["bucket"], params["prefix"], params["key"]
    when, bucket, copier = instant(params["time"]), Bucket(client, name), OwnCopies()
    check_scope(name, prefix, key)
    wish = Wish(listed_time(when), params["delete_new"])
    planner = Planner(bucket, [], key or prefix, bool(key), wish, None, copier.is_new)
    outcome = Outcome(Lines(params["progress_path"]), Tally(), Tally(), Tally())
    with about(f"bucket {name}"), contextlib.closing(Retrieval(planner, copier, outcome)) as step:
        check_time(bucket, when)
        step.plan()
        earlier = Earlier([step])
        earlier.check(params["allow_empty"])
        if not client.is_read_only:
            earlier.begin(outcome.lines)
            step.run()
            if not (outcome.failed or outcome.changed):
                earlier.end()
    warnings = list(earlier.warnings())
    if not step.keys:
        wanted = repr(key) if key else f"with the prefix {prefix!r}"
        warnings.append(f"Bucket {name} has no key {wanted}.")
    elif not (step.has_work or step.existed):
        warnings.append(f"The selected keys did not exist at {wish.time}. Check the date.")
    value = {**_value(step, outcome), "undo_time": earlier.undo_time, "prefix": prefix}
    return Step(bool(outcome.restored or outcome.hidden), value, None, _failure, warnings)
