# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find systemd units that must be started, stopped, enabled, or restarted for changed files.

Standard library only.
"""

from __future__ import annotations

import os
import pwd
import re
import time
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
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
# Values of systemd's UnitFileState for which `systemctl enable` is not needed.
ENABLED = {"enabled", "enabled-runtime", "static", "alias", "indirect", "generated"}
# Values of UnitFileState that `systemctl disable` can change.
DISABLED_BY_COMMAND = {"enabled", "enabled-runtime"}
_ERROR = re.compile(r"(?=\S).*\b(error|fatal|emerg|panic)\b", re.IGNORECASE)
RUNNING = {"active", "activating", "reloading", "refreshing"}
ENDED = {"inactive", "failed"}
# Seconds that a newly started service must keep running before its start counts as successful:
# TRIAL normally, SECOND_TRIAL if systemd has already had to restart the service.
TRIAL, SECOND_TRIAL = 2, 10
# What a daemon-reload reads, and the roles or their packages write.
SOURCES = ("/etc/systemd/system", "/lib/systemd/system", "/etc/fstab")

State = Mapping[str, str]
Run = Callable[[list[str]], str]


def show(run: Run, names: Sequence[str]) -> list[dict[str, str]]:
    """Return the systemd properties of each unit, in order, even for units that do not exist."""
    text = run(["systemctl", "show", "--property", ",".join(PROPERTIES), "--", *names])
    return [
        dict(line.partition("=")[::2] for line in block.splitlines())
        for block in text.strip().split("\n\n")
    ]


def needs_reload(run: Run, sources: Iterable[str] = SOURCES) -> bool:
    """Return whether a unit file may have changed since the last daemon-reload, which is slow.

    The property NeedDaemonReload is no reliable test: it misses a unit's first drop-in file.
    """
    # Old versions of systemd do not report the time of the last reload.
    found = re.search(r"^UnitsLoadTimestampMonotonic=([1-9]\d*)$", run(["systemctl", "show"]), re.M)
    if not found:
        return True
    # Allow for file systems that store whole seconds.
    loaded = time.time() - time.monotonic() + int(found[1]) / 1e6 - 1
    try:
        roots = [Path(source) for source in sources if os.path.exists(source)]
        paths = [*roots, *(path for root in roots if root.is_dir() for path in root.rglob("*"))]
        return any(path.lstat().st_ctime > loaded for path in paths)
    except OSError:
        return True


def due(units: Sequence[Mapping[str, Any]], found: Sequence[State]) -> dict[str, list[str]]:
    """Return the unit names to pass to `systemctl enable`, `start`, `stop` and `disable`."""
    desired = [(unit["name"], unit["state"], state) for unit, state in zip(units, found)]
    run = [(name, state) for name, wanted, state in desired if wanted == "started"]
    rest = [(name, state) for name, wanted, state in desired if wanted == "stopped"]
    return {
        "enable": [name for name, state in run if state["UnitFileState"] not in ENABLED],
        "start": [name for name, state in run if not _runs(state)],
        "stop": [name for name, state in rest if state["ActiveState"] not in ENDED],
        "disable": [name for name, state in rest if state["UnitFileState"] in DISABLED_BY_COMMAND],
    }


def sockets(units: Sequence[Mapping[str, Any]], found: Sequence[State]) -> list[str]:
    """Return the socket units of the services that are about to be started.

    The caller must stop them first: systemd does not hand a service a socket that was opened before
    the unit file changed.
    """
    return [
        name
        for unit, state in zip(units, found)
        if unit["state"] == "started" and not _runs(state)
        for name in state.get("TriggeredBy", "").split()
        if name.endswith(".socket")
    ]


def settle(run: Run, names: Sequence[str]) -> tuple[list[dict[str, str]], list[str]]:
    """Wait until each of the systemd units has kept running for some seconds, or one has failed.

    Returns the latest properties and the names of the failed units.

    systemd reports most services as active as soon as the process exists, and keeps restarting one
    that crashes. One clean exit is tolerated: a service may exit to pick up changed files.
    """
    first = found = show(run, names)
    again: set[str] = set()
    while True:
        again |= {name for name, now in zip(names, found) if _begins_again(now)}
        ended = [
            name
            for name, before, now in zip(names, first, found)
            if _restarts(now) - _restarts(before) > (name in again) or not is_up(now)
        ]
        if ended or not any(_is_young(now) or _begins_again(now) for now in found):
            return found, ended
        time.sleep(0.25)
        found = show(run, names)


def log(run: Run, name: str) -> str:
    """Return the last lines of the unit's journal, after the last errors above them.

    A program that rejects a flag prints the error first, and then pages of indented usage.
    """
    lines = run(["journalctl", "--no-pager", "--output=cat", "--lines=500", f"--unit={name}"])
    head, tail = lines.strip().splitlines()[:-12], lines.strip().splitlines()[-12:]
    errors = [line for line in reversed(head) if _ERROR.match(line) and line not in tail]
    shown = list(dict.fromkeys(errors))[:3][::-1]
    return "\n".join([*shown, *["..."] * bool(shown), *tail])


def stale(units: Iterable[Mapping[str, Any]], found: Iterable[State]) -> list[dict[str, str]]:
    """Return the units that need a reload or a restart.

    A unit is stale if a file changed after the unit read it, or if its user joined a group. Only a
    new process gets the new group.
    """
    return [
        {"unit": read.get("unit") or unit["name"], "state": read["state"]}
        for unit, state in zip(units, found)
        for read in unit["reads"]
        if _is_younger(read["files"], read["stamp"], state)
        or (read["state"] == "restarted" and _lacks_group(state))
    ]


def is_up(state: State) -> bool:
    """Whether the unit runs, or has exited to pick up changed files and is about to restart."""
    return _runs(state) or _begins_again(state)


def _runs(state: State) -> bool:
    # systemd reports a crashing service as "activating" while it waits to restart it.
    return state["ActiveState"] in RUNNING and state.get("SubState") != "auto-restart"


def _begins_again(state: State) -> bool:
    return state.get("SubState") == "auto-restart" and state.get("Result") == "success"


def _restarts(state: State) -> int:
    return int(state.get("NRestarts") or 0)


def _started(state: State) -> float:
    """Return the start time of the unit's process (monotonic clock), or 0 if it has none."""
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
    # Work out the groups that systemd would give the service now: none for root, otherwise the
    # user's supplementary groups plus the unit's Group=.
    groups = os.getgrouplist(user.pw_name, max(found["Gid"])) if user.pw_uid else []
    return not found["Gid"] | found["Groups"] >= set(groups)


def _is_younger(files: Iterable[str], stamp: str | None, state: State) -> bool:
    try:
        if stamp:
            read = os.stat(stamp).st_mtime
            return any(os.stat(path).st_mtime > read for path in files)
        # Check whether a file changed after the service started. The start time comes from the
        # monotonic clock, which does not jump when the time is set. Files are compared by ctime,
        # because a copied file can keep an old mtime.
        read = time.time() - time.monotonic() + _started(state)
        return any(os.stat(path).st_ctime > read for path in files)
    except FileNotFoundError:
        return True
