# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Compare the running MinIO process with its binary, unit and environment file on disk.

All state comes from systemd and /proc. So if a run is interrupted between writing a file and the
restart, the next run still restarts the server. Standard library only.
"""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from .._common.basics import read_file, sha256
from .._common.envfile import parse_systemd

REVISION = "ORACLE1_UNIT_REVISION"
RUNNING = ("active", "activating", "reloading")
PROPERTIES = (
    "LoadState",
    "ActiveState",
    "SubState",
    "MainPID",
    "NRestarts",
    "NeedDaemonReload",
    "FragmentPath",
    "Environment",
    "EnvironmentFiles",
    "UnitFileState",
    "Result",
    "InvocationID",
    "Job",
    "AssertResult",
    "User",
    "Group",
    "ActiveEnterTimestampMonotonic",
)
# Environment variables that are allowed to differ between nodes. At startup, MinIO compares all
# other MINIO_ variables with its peers (skipEnvs in MinIO's cmd/bootstrap-peer-server.go).
NOT_COMPARED = frozenset(
    (
        "MINIO_OPTS",
        "MINIO_CERT_PASSWD",
        "MINIO_SERVER_DEBUG",
        "MINIO_DSYNC_TRACE",
        "MINIO_ROOT_USER",
        "MINIO_ROOT_PASSWORD",
        "MINIO_ACCESS_KEY",
        "MINIO_SECRET_KEY",
        "MINIO_OPERATOR_VERSION",
        "MINIO_VSPHERE_PLUGIN_VERSION",
        "MINIO_CI_CD",
    )
)


def systemctl(*arguments: str) -> subprocess.CompletedProcess[str]:
    """Run systemctl and return its result. The caller checks the exit status."""
    return subprocess.run(
        ["systemctl", *arguments],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
        env={**os.environ, "LC_ALL": "C", "SYSTEMD_PAGER": ""},
    )


@dataclass
class Unit:
    """The current state of a systemd unit."""

    name: str
    load: str = "not-found"
    active: str = "inactive"
    sub: str = "dead"
    pid: int = 0
    restarts: int = 0
    needs_reload: bool = False
    fragment: str = ""
    environment: dict[str, str] = field(default_factory=dict)
    environment_files: list[str] = field(default_factory=list)
    enabled: bool = False
    result: str = ""
    invocation: str = ""
    job: bool = False
    assertion_failed: bool = False
    # When the unit became active, on the time.monotonic() clock. 0 if it never was active.
    active_since: float = 0.0
    user: str = ""
    group: str = ""

    @property
    def running(self) -> bool:
        """Whether the unit has a process that is running or starting.

        A unit that is waiting for its next Restart= attempt is not running.
        """
        return self.active in RUNNING and self.pid > 0


def parse_show(name: str, text: str) -> Unit:
    """Parse the output of `systemctl show` into a Unit."""
    values: dict[str, list[str]] = {}
    for line in text.splitlines():
        key, _separator, value = line.partition("=")
        values.setdefault(key, []).append(value)

    def one(key: str) -> str:
        return values.get(key, [""])[0]

    pairs = [item.partition("=") for item in shlex.split(one("Environment"))]
    files = [
        re.sub(r" \(ignore_errors=(yes|no)\)$", "", value)
        for value in values.get("EnvironmentFiles", [])
        if value
    ]
    return Unit(
        name=name,
        load=one("LoadState") or "not-found",
        active=one("ActiveState") or "inactive",
        sub=one("SubState") or "dead",
        pid=int(one("MainPID") or 0),
        restarts=int(one("NRestarts") or 0),
        needs_reload=one("NeedDaemonReload") == "yes",
        fragment=one("FragmentPath"),
        environment={key: value for key, _separator, value in pairs},
        environment_files=files,
        enabled=one("UnitFileState") == "enabled",
        result=one("Result"),
        invocation=one("InvocationID"),
        job=one("Job") not in ("", "0"),
        assertion_failed=one("AssertResult") == "no",
        active_since=int(one("ActiveEnterTimestampMonotonic") or 0) / 1e6,
        user=one("User"),
        group=one("Group"),
    )


def show(name: str) -> Unit:
    """Return the unit's current state. An unknown unit has the load state "not-found"."""
    done = systemctl("show", name, *(f"--property={item}" for item in PROPERTIES))
    if done.returncode != 0:
        raise OSError(f"systemctl show {name}: {done.stderr.strip() or done.stdout.strip()}")
    return parse_show(name, done.stdout)


def read_environ(pid: int) -> dict[str, str] | None:
    """Return the environment that a process started with, or None if it has exited."""
    try:
        with open(f"/proc/{pid}/environ", "rb") as stream:
            raw = stream.read()
    except (FileNotFoundError, ProcessLookupError):
        return None
    items = (
        item.decode("utf-8", "surrogateescape").partition("=") for item in raw.split(b"\0") if item
    )
    return {key: value for key, _separator, value in items}


def account(name: str) -> tuple[str, str]:
    """Read the root credentials from the environment of the unit's running process."""
    unit = show(name)
    live = (read_environ(unit.pid) if unit.pid else None) or {}
    return live.get("MINIO_ROOT_USER", ""), live.get("MINIO_ROOT_PASSWORD", "")


def same_executable(pid: int, binary: str) -> bool:
    """Return whether the process runs the binary that the path currently points to."""
    running = f"/proc/{pid}/exe"
    try:
        live, wanted, program = (
            os.stat(running),
            os.stat(binary),
            os.path.basename(os.readlink(running)),
        )
    except (FileNotFoundError, ProcessLookupError):
        return False
    if program.startswith("qemu-"):
        # Under emulation, /proc/PID/exe is QEMU, so look for the binary in the memory map.
        return mapped(read_file(f"/proc/{pid}/maps"), os.path.realpath(binary))
    if (live.st_dev, live.st_ino) == (wanted.st_dev, wanted.st_ino):
        return True
    return live.st_size == wanted.st_size and sha256(running) == sha256(binary)


def mapped(maps: str, path: str) -> bool:
    """Return whether a process has this file mapped. A replaced or deleted file does not count."""
    return any(line.split(None, 5)[5:] == [path] for line in maps.splitlines())


def release_of(binary: str) -> str | None:
    """Return the installed release: the directory name of the `binary` symlink's target."""
    target = os.path.realpath(binary)
    return os.path.basename(os.path.dirname(target)) if os.path.isfile(target) else None


def intact_binary(link: str) -> str:
    """Return sha256sum's line for the symlink's target if the stored line is the same, else ""."""
    try:
        target = os.readlink(link)
        with open(f"{target}.sha256", encoding="utf-8", errors="replace") as stream:
            stored = stream.read().strip()
        return stored if stored == f"{sha256(target)}  {target}" else ""
    except OSError:
        return ""


def running_release(pid: int) -> str | None:
    """Return the release of a running process: the name of its executable's directory.

    Returns None if the executable cannot be determined.
    """
    try:
        # The kernel appends " (deleted)" if the executable has been replaced.
        return os.path.basename(
            os.path.dirname(os.readlink(f"/proc/{pid}/exe").replace(" (deleted)", ""))
        )
    except OSError:
        return None


def wanted_environment(
    unit: Unit, environment_file: str, content: str | None = None
) -> dict[str, str]:
    """Return the environment that the unit would get if it were started now.

    If `content` is given, it stands in for the environment file, which has not been written yet.
    """
    wanted = dict(unit.environment)
    files = [file.lstrip("-") for file in unit.environment_files]
    # A unit that does not list `environment_file` comes from another installer. Our unit replaces
    # it before the next start, so read `environment_file` instead of that unit's files.
    for path in files if environment_file in files else [environment_file]:
        is_coming = content is not None and path == environment_file
        wanted.update(parse_systemd((content or "") if is_coming else read_file(path)))
    return wanted


def revision_on_disk(unit: Unit) -> str | None:
    """Read ORACLE1_UNIT_REVISION from the unit file on disk. A new value requires a restart."""
    found = (
        re.findall(rf'^Environment="?{REVISION}=(\w+)', read_file(unit.fragment), re.MULTILINE)
        if unit.fragment
        else []
    )
    return found[-1] if found else None


def differences(live: Mapping[str, str], wanted: Mapping[str, str]) -> list[str]:
    """Return the names of the environment variables that a restart of MinIO would change.

    Removed variables are reported only if they start with "MINIO_", because the running process
    also has variables that systemd adds.
    """
    names = {name for name, value in wanted.items() if live.get(name) != value}
    names.update(name for name in live if name.startswith("MINIO_") and name not in wanted)
    return sorted(names - {REVISION})


def reasons(
    live: Mapping[str, str],
    wanted: Mapping[str, str],
    same_binary: bool,
    revision: str | None,
    needs_reload: bool,
) -> list[str]:
    """List what has changed since MinIO started: `binary`, `unit` or `environment:NAME`.

    The values of environment variables are left out, because they can be secrets.
    """
    found = [] if same_binary else ["binary"]
    if needs_reload or (revision is not None and live.get(REVISION) != revision):
        found.append("unit")
    return found + [f"environment:{name}" for name in differences(live, wanted)]


def settings_change(why: Iterable[str]) -> bool:
    """Return whether the restart reasons include a new MinIO binary or a changed environment."""
    return any(reason == "binary" or reason.startswith("environment") for reason in why)


def observe(
    name: str,
    environment_file: str,
    binary: str,
    pending: Iterable[str] = (),
    content: str | None = None,
) -> dict[str, Any]:
    """Return the state of MinIO's systemd unit, and whether and why it needs a restart.

    `pending` lists restart reasons for changes that the caller is about to make. `content` is the
    future text of the environment file.
    """
    unit = show(name)
    live = read_environ(unit.pid) if unit.pid else None
    why: list[str] = []
    if live is not None:
        why = reasons(
            live,
            wanted_environment(unit, environment_file, content),
            same_executable(unit.pid, binary),
            revision_on_disk(unit),
            unit.needs_reload,
        )
    if unit.running:
        why += [item for item in pending if item not in why]
    return {
        "running": unit.running,
        "active_state": unit.active,
        "sub_state": unit.sub,
        "enabled": unit.enabled,
        "main_pid": unit.pid,
        "restart_due": bool(why),
        "reasons": why,
        "release": release_of(binary),
        "running_release": running_release(unit.pid) if unit.running else None,
    }
