# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which units of a host do not run as they should, or run on files that they have not read.

Standard library only.
"""

from __future__ import annotations

import os
import pwd
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Callable

PROPERTIES = (
    "ActiveState",
    "SubState",
    "UnitFileState",
    "NRestarts",
    "ExecMainStartTimestampMonotonic",
    "TriggeredBy",
    "Result",
    "MainPID",
)
# Those for which `systemctl is-enabled` says yes, and which of them `systemctl disable` changes.
ENABLED = {"enabled", "enabled-runtime", "static", "alias", "indirect", "generated"}
DISABLED_BY_COMMAND = {"enabled", "enabled-runtime"}
RUNNING = {"active", "activating", "reloading", "refreshing"}
ENDED = {"inactive", "failed"}
# Seconds for which a process must have run before it is believed to stay; more when systemd has
# restarted it before.
TRIAL, SECOND_TRIAL = 2, 10

State = Mapping[str, str]
Run = Callable[[list[str]], str]


def show(run: Run, names: Sequence[str]) -> list[dict[str, str]]:
    """The properties of each unit, in order. One that systemd cannot find has them, too."""
    text = run(["systemctl", "show", "--property", ",".join(PROPERTIES), "--", *names])
    return [
        dict(line.partition("=")[::2] for line in block.splitlines())
        for block in text.strip().split("\n\n")
    ]


def due(units: Sequence[Mapping[str, Any]], found: Sequence[State]) -> dict[str, list[str]]:
    """Names of the units for which systemctl has something to do, for each of its commands."""
    wish = [(unit["name"], unit["state"], state) for unit, state in zip(units, found)]
    run = [(name, state) for name, wanted, state in wish if wanted == "started"]
    rest = [(name, state) for name, wanted, state in wish if wanted == "stopped"]
    return {
        "enable": [name for name, state in run if state["UnitFileState"] not in ENABLED],
        "start": [name for name, state in run if not _runs(state)],
        "stop": [name for name, state in rest if state["ActiveState"] not in ENDED],
        "disable": [name for name, state in rest if state["UnitFileState"] in DISABLED_BY_COMMAND],
    }


def sockets(units: Sequence[Mapping[str, Any]], found: Sequence[State]) -> list[str]:
    """The sockets of services that are to run and do not.

    systemd hands none over whose unit file has changed since it was opened.
    """
    return [
        name
        for unit, state in zip(units, found)
        if unit["state"] == "started" and not _runs(state)
        for name in state.get("TriggeredBy", "").split()
        if name.endswith(".socket")
    ]


def settle(run: Run, names: Sequence[str]) -> tuple[list[dict[str, str]], list[str]]:
    """Wait until young processes have proved themselves, or one has ended.

    Returns the last properties, and the units that ended.

    systemd calls most services active as soon as their process exists, and starts one that dies
    again and again. A program may end by itself once, to begin again with files that have changed.
    """
    first = found = show(run, names)
    again: set[str] = set()
    while True:
        again |= {name for name, now in zip(names, found) if _begins_again(now)}
        ended = [
            name
            for name, before, now in zip(names, first, found)
            if _restarts(now) - _restarts(before) > (name in again)
            or not (_runs(now) or _begins_again(now))
        ]
        if ended or not any(_is_young(now) or _begins_again(now) for now in found):
            return found, ended
        time.sleep(0.25)
        found = show(run, names)


def log(run: Run, name: str) -> str:
    """The last lines that a unit and systemd wrote about it."""
    return run(["journalctl", "--no-pager", "--output=cat", "--lines=12", f"--unit={name}"]).strip()


def stale(units: Iterable[Mapping[str, Any]], found: Iterable[State]) -> list[dict[str, str]]:
    """What must be done with which unit.

    A file has changed since it was read, or its user has become a member of a group, which only a
    new process is.
    """
    return [
        {"unit": unit["name"], "state": read["state"]}
        for unit, state in zip(units, found)
        for read in unit["reads"]
        if _is_younger(read["files"], read["stamp"], state)
        or (read["state"] == "restarted" and _lacks_group(state))
    ]


def _runs(state: State) -> bool:
    # Between two attempts of a process that dies, systemd calls the unit activating.
    return state["ActiveState"] in RUNNING and state.get("SubState") != "auto-restart"


def _begins_again(state: State) -> bool:
    return state.get("SubState") == "auto-restart" and state.get("Result") == "success"


def _restarts(state: State) -> int:
    return int(state.get("NRestarts") or 0)


def _started(state: State) -> float:
    """When the unit's process was started, on the monotonic clock; 0 for a unit without one."""
    return int(state.get("ExecMainStartTimestampMonotonic") or 0) / 1e6


def _is_young(state: State) -> bool:
    trial = SECOND_TRIAL if _restarts(state) else TRIAL
    return time.monotonic() - _started(state) < trial


def _lacks_group(state: State) -> bool:
    try:
        with open(f"/proc/{state.get('MainPID') or 0}/status", encoding="utf-8") as status:
            found = {
                key: {int(number) for number in numbers.split()}
                for key, numbers in re.findall(r"^(Uid|Gid|Groups):(.*)$", status.read(), re.M)
            }
        user = pwd.getpwuid(max(found["Uid"]))
    except (OSError, KeyError):
        return False
    # systemd gives root no groups, and others those that they have beside the unit's own.
    groups = os.getgrouplist(user.pw_name, max(found["Gid"])) if user.pw_uid else []
    return not found["Gid"] | found["Groups"] >= set(groups)


def _is_younger(files: Iterable[str], stamp: str | None, state: State) -> bool:
    try:
        if stamp:
            read = os.stat(stamp).st_mtime
            return any(os.stat(path).st_mtime > read for path in files)
        # The monotonic clock does not jump when the time is set after a boot. A copy may keep the
        # mtime of its original.
        read = time.time() - time.monotonic() + _started(state)
        return any(os.stat(path).st_ctime > read for path in files)
    except FileNotFoundError:
        return True
