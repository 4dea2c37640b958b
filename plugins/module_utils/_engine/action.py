# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared code for Ansible modules that run a one-time operation, such as a heal."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Callable

from .._api.client import Client
from .._api.errors import Problem, Unfinished
from .run import connect, start


@dataclass(frozen=True)
class Step:
    """An operation, such as a heal, that has been checked and planned but not yet started.

    changed, value: the module's result in check mode, or if there is nothing to do.
    act: runs the operation and returns the actual (changed, value). None if there is nothing to do.
    failure: returns the error for a value, or "". A module that fails so still returns the value.
    warnings: read after `act`, which may add to them.
    """

    changed: bool
    value: Mapping[str, Any]
    act: Callable[[], tuple[bool, Mapping[str, Any]]] | None = None
    failure: Callable[[Mapping[str, Any]], str] | None = None
    warnings: Sequence[str] = ()


def until(
    look: Callable[[], Any],
    done: Callable[[Any], bool],
    seconds: float,
    attempt: str,
    show: Callable[[Any], str],
    tell: Callable[[str], None] | None = None,
    progress: Callable[[Any], Any] | None = None,
) -> Any:
    """Poll look() until done(result) is true, and return the result. Raises Unfinished on timeout.

    show: formats a result as progress text, which also appears in the timeout error.
    tell: receives the progress text after each poll while the operation is running.
    progress: returns how far a result has come. With it, `seconds` count from the last change.
    """
    deadline, pause, reached = time.monotonic() + seconds, 0.1, None
    while True:
        seen = look()
        if done(seen):
            return seen
        if tell is not None:
            tell(show(seen))
        if progress is not None and progress(seen) != reached:
            deadline, reached = time.monotonic() + seconds, progress(seen)
        if time.monotonic() >= deadline:
            how = "no progress for" if progress else "timed out after"
            raise Unfinished(
                f"{how} {seconds:g} seconds, and the operation is still running: {show(seen)}",
                attempt=attempt,
            )
        time.sleep(min(pause, max(deadline - time.monotonic(), 0)))
        pause = min(pause * 1.5, 2)


def perform(
    kind: str,
    spec: Mapping[str, Any],
    prepare: Callable[[Client, Mapping[str, Any]], Step],
    **rules: Any,
) -> None:
    """Run an Ansible module for a one-time operation, such as a heal, and exit with its result.

    rules: keyword arguments for AnsibleModule.
    """
    module = start(spec, **rules)
    try:
        client = connect(module)
        step = prepare(client, module.params)
        changed, value = step.changed, step.value
        if step.act is not None and not module.check_mode:
            changed, value = step.act()
    except Problem as problem:
        problem.subject = problem.subject or kind
        module.fail_json(msg=str(problem), changed=problem.changed)
    for warning in step.warnings:
        module.warn(warning)
    result = {"changed": changed, kind: value, "requests": client.requests}
    if step.failure and (message := step.failure(value)):
        module.fail_json(msg=message, **result)
    module.exit_json(**result)
