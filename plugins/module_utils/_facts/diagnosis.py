# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
# pylint: disable=ansible-bad-function  # run_command needs a module object, and has no timeout.
"""Summarize a host's logs, drives and configuration files for troubleshooting.

Runs on the hosts: standard library only.
"""

from __future__ import annotations

import json
import os
import re
import subprocess
from collections import Counter, deque
from collections.abc import Iterable, Mapping
from typing import Any

HIDDEN = "<hidden>"
# Matches the names of environment variables that hold secrets. Their values are masked in the
# troubleshooting output.
_SECRET = re.compile(
    r"PASS|SECRET|_KEY\b|_KEY_|TOKEN|CRED|AUTH|ROOT_USER|CONNECTION_STRING|DSN|SUBNET|LICENSE",
    re.IGNORECASE,
)
_USERINFO = re.compile(r"(://)[^/@\s]+@")
_NUMBERS = re.compile(r"\b(?:[0-9a-f]{8}-[0-9a-f-]{27}|\d+(?:\.\d+)*(?:ms|s|µs)?)\b")
# Matches one field of an error in MinIO's plain text log, where each error spans several lines.
_FIELD = re.compile(r"^(API|Time|Error|DeploymentID|RequestID|RemoteHost|Host|UserAgent): (.*)$")
# Matches the separators in nginx's $upstream_addr and $upstream_status. Each has one entry per node
# that nginx tried for a request.
_TRIES = re.compile(r", | : ")
SLOW = 20
# Number of lines from the end of each service's log to include in the troubleshooting archive.
KEPT = 400
BAD_LEVELS = ("ERROR", "FATAL", "WARNING")


def entries(lines: Iterable[str]) -> list[dict[str, str]]:
    """Parse MinIO's errors from JSON or plain text log lines into {time, api, message}."""
    found: list[dict[str, str]] = []
    text: dict[str, str] = {}
    for line in lines:
        line = line.strip()
        if line.startswith("{"):
            try:
                entry = json.loads(line)
            except ValueError:
                continue
            if isinstance(entry, dict) and entry.get("level") in BAD_LEVELS:
                error = entry.get("error") or {}
                found.append(
                    {
                        "time": str(entry.get("time", "")),
                        "api": str((entry.get("api") or {}).get("name", "")),
                        "message": str(error.get("message") or entry.get("message") or ""),
                    }
                )
            continue
        field = _FIELD.match(line)
        if field and field[1] == "API":
            text = {"api": field[2].partition("(")[0]}
        elif field and field[1] == "Time":
            text["time"] = field[2]
        elif field and field[1] == "Error":
            found.append(
                {"time": text.get("time", ""), "api": text.get("api", ""), "message": field[2]}
            )
        elif line.startswith(("FATAL ", "ERROR ")):
            found.append({"time": "", "api": "", "message": line.partition(" ")[2]})
    return found


def alike(found: Iterable[Mapping[str, str]]) -> list[dict[str, Any]]:
    """Group errors that differ only in numbers and ids, most frequent first.

    Each group has the keys message, api, count and last.
    """
    groups: dict[tuple[str, str], dict[str, Any]] = {}
    for entry in found:
        key = entry["api"], _NUMBERS.sub("#", entry["message"])
        group = groups.setdefault(
            key, {"api": entry["api"], "message": entry["message"], "count": 0, "last": ""}
        )
        group["count"] += 1
        group["last"] = entry["time"] or group["last"]
    return sorted(groups.values(), key=lambda group: (-group["count"], group["message"]))


def requests(lines: Iterable[str], slow_seconds: float) -> dict[str, Any]:
    """Summarize the load balancer's access log.

    `nodes` counts {answers, failures} by node address. `failed` lists requests that failed on a
    node or on the load balancer. `slow` lists requests that took at least `slow_seconds`. Query
    strings are removed from both lists.
    """
    statuses: Counter[str] = Counter()
    answers: Counter[str] = Counter()
    failures: Counter[str] = Counter()
    failed: list[dict[str, Any]] = []
    slow: list[dict[str, Any]] = []
    total = 0
    for line in lines:
        try:
            entry = json.loads(line)
            status, seconds = str(entry["status"]), float(entry["seconds"])
        except (ValueError, KeyError, TypeError):
            continue
        total += 1
        statuses[status[:1] + "xx"] += 1
        # The address of each node that nginx tried, such as "192.0.2.11:9000, 192.0.2.12:9000".
        nodes = _TRIES.split(str(entry.get("node") or ""))
        # The HTTP status from each node that nginx tried, such as "502, 200".
        node_statuses = _TRIES.split(str(entry.get("node_status") or ""))
        tried = list(zip(nodes, node_statuses))
        bad = [
            node
            for node, answer in tried
            if node and (answer in ("", "-") or answer.startswith("5"))
        ]
        answers.update(node for node, _answer in tried if node)
        failures.update(bad)
        short = {
            "time": entry.get("time", ""),
            "method": entry.get("method", ""),
            "path": str(entry.get("uri", "")).partition("?")[0],
            "status": status,
            "seconds": seconds,
            "nodes": entry.get("node", ""),
            "node_statuses": entry.get("node_status", ""),
        }
        if bad or status.startswith("5"):
            failed.append(short)
        if seconds >= slow_seconds:
            slow.append(short)
    return {
        "requests": total,
        "statuses": dict(sorted(statuses.items())),
        "nodes": {
            node: {"answers": answers[node], "failures": failures[node]} for node in sorted(answers)
        },
        "failed": failed[-SLOW:],
        "failed_total": len(failed),
        "slow": sorted(slow, key=lambda item: -item["seconds"])[:SLOW],
        "slow_total": len(slow),
    }


def without_secrets(text: str) -> str:
    """Mask the secrets in the text of an environment file. Comments are kept."""
    result = []
    for line in text.splitlines():
        name, equals, _value = line.partition("=")
        if equals and not line.lstrip().startswith("#") and _SECRET.search(name):
            line = name + "=" + HIDDEN
        result.append(_USERINFO.sub(r"\1" + HIDDEN + "@", line))
    return "\n".join(result) + "\n"


def table(hosts: Mapping[str, Mapping[str, Any]], info: Mapping[str, Any]) -> list[str]:
    """Return the troubleshooting summary as text lines: cluster state, then problems by host."""
    lines = []
    if info:
        bad = [
            f"{drive['path'] or drive['endpoint']} on {drive['server']} is "
            f"{'healing' if drive['healing'] else drive['state']}"
            for drive in info["drives"]
            if drive["state"] != "ok" or drive["healing"]
        ]
        away = [
            f"{server['endpoint']} is {server['state']}"
            for server in info["servers"]
            if server["state"] != "online"
        ]
        margin = min((item["may_still_lose"] for item in info["sets"]), default=0)
        lines.append(
            f"cluster: {info['servers_online']} of {len(info['servers'])} servers, "
            f"{info['drives_online']} of {len(info['drives'])} drives online, {margin} more may "
            f"fail; MinIO versions: {', '.join(info['versions'])}"
        )
        lines += [f"cluster: {problem}" for problem in away + bad]
    else:
        lines.append("cluster: no response")
    for host, seen in hosts.items():
        if not seen or "units" not in seen:
            lines.append(f"{host}: could not be reached")
            continue
        lines += [
            f"{host}: {unit} is {state}"
            for unit, state in seen["units"].items()
            if state != "active"
        ]
        lines += [
            f"{host}: {mount['path']} is {mount['used_percent']} % full"
            for mount in seen["mounts"]
            if mount["used_percent"] >= 80
        ]
        lines += [
            f"{host}: {group['count']} x {group['message'][:140]} (last {group['last']})"
            for group in seen["errors"][:5]
        ]
        balancer = seen["requests"]
        if balancer["requests"]:
            lines.append(
                f"{host}: {balancer['requests']} requests, {balancer['failed_total']} failed, "
                f"{balancer['slow_total']} slow"
            )
            lines += [
                f"{host}: node {node} failed {count['failures']} of {count['answers']} attempts by "
                "this load balancer to forward a request"
                for node, count in balancer["nodes"].items()
                if count["failures"]
            ]
            lines += [
                f"{host}: {item['seconds']:.1f} s {item['method']} {item['path'][:80]} "
                f"({item['status']})"
                for item in balancer["slow"][:3]
            ]
    return lines


def gather(params: Mapping[str, Any]) -> dict[str, Any]:
    """Collect the result of the diagnosis_info module. `params` are the module's options."""
    since = f"--since=-{params['hours']}h"
    journal = ("journalctl", "--no-pager", since)
    states = {
        unit: _output("systemctl", "is-active", unit).strip()
        for unit in params["units"]
        if _output("systemctl", "cat", unit).startswith("#")
    }
    files = {"kernel.log": _output(*journal, "-k", "-p", "err", "-n", "200")}
    errors = []
    for unit in states:
        log = _output(*journal, "-u", unit, "-n", str(params["lines"]), "-o", "cat").splitlines()
        found = entries(log)
        errors += found
        files[f"{unit}.log"] = "\n".join(log[-KEPT:]) + "\n"
        files[f"{unit}.errors.log"] = "".join(
            f"{entry['time']} {entry['api']} {entry['message']}\n" for entry in found[-KEPT:]
        )
        files[f"{unit}.status"] = _output("systemctl", "show", unit, "-p", _PROPERTIES)
    for path in params["configurations"]:
        text = "".join(_tail(path, 5000))
        if text:
            files[os.path.basename(path)] = without_secrets(text)
    files["versions.txt"] = "".join(
        f"$ {' '.join(command)}\n{_output(*command)}\n" for command in params["commands"]
    )
    access_log = _tail(params["access_log"], params["lines"]) if params["access_log"] else []
    return {
        "units": states,
        "errors": alike(errors),
        "requests": requests(access_log, params["slow_seconds"]),
        "mounts": _mounts(),
        "files": files,
    }


_PROPERTIES = "ActiveEnterTimestamp,NRestarts,ExecMainStatus,MemoryCurrent,TasksCurrent"


def _output(*command: str) -> str:
    """Return a command's output, or "" if the command is missing or times out."""
    try:
        done = subprocess.run(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, timeout=60
        )
    except (OSError, subprocess.TimeoutExpired):
        return ""
    return done.stdout.decode(errors="replace")


def _tail(path: str, lines: int) -> list[str]:
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return list(deque(file, lines))
    except OSError:
        return []


def _mounts() -> list[dict[str, Any]]:
    """Return the size and free space of each file system mounted from a block device."""
    found = []
    for line in _tail("/proc/mounts", 1000):
        device, path, kind = line.split()[:3]
        path = path.replace("\\040", " ")
        if device.startswith("/dev/") and os.path.isdir(path) and kind != "squashfs":
            room = os.statvfs(path)
            found.append(
                {
                    "path": path,
                    "total": room.f_blocks * room.f_frsize,
                    "free": room.f_bavail * room.f_frsize,
                    "inodes_free": room.f_favail,
                    "used_percent": round(100 - 100 * room.f_bavail / max(room.f_blocks, 1)),
                }
            )
    return found
