# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary at the end of a run: changes per host, restarted services and pending work."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import groupby
from operator import itemgetter
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable

# Prefix of task messages about work that is left for a later run, such as updating a host that is
# down. The summary at the end of the run repeats these messages.
PENDING = "Pending: "
# It also repeats the capacity and the next step after a change of drives or pools, and whose
# credentials were written.
REPEATED = (PENDING, "Capacity: ", "Next: ", "Credentials: ")
MOST = 6
MOST_GRANTS = 30
REMOVED = " (removed)"
# Modules whose changes the run's summary leaves out, because they are steps towards another change.
PASSING = ("oracle1.minio.lb_drain", "community.crypto.x509_certificate_pipe")
# The result keys and task arguments that name what a module changed, in order of preference.
NAMES = ("dest", "path", "dev", "names", "name", "unit", "service")


@dataclass
class Summary:
    """Collects task results, to list changes and restarts at the end of a playbook run."""

    check_mode: bool = False
    changes: dict[str, list[str]] = field(default_factory=dict)
    # The entries that left a list, by a place such as "the policies of user alice".
    removals: dict[str, list[str]] = field(default_factory=dict)
    restarts: dict[str, list[str]] = field(default_factory=dict)
    pending: list[str] = field(default_factory=list)
    rotations: list[str] = field(default_factory=list)
    # The entries of `plan` in the results of the module apply.
    plan: list[Mapping[str, str]] = field(default_factory=list)

    def add(
        self,
        host: str,
        task: str,
        module: str,
        result: Mapping[str, Any],
        arguments: Mapping[str, Any] | None = None,
    ) -> None:
        said = result.get("msg")
        self.pending += [
            line
            for line in (said if isinstance(said, list) else [said])
            if isinstance(line, str) and line.startswith(REPEATED) and line not in self.pending
        ]
        # A loop's items arrive one by one, and then once more as `results`.
        if not result.get("changed") or ("results" in result and "counts" not in result):
            return
        self.plan += result.get("plan", []) if "counts" in result else []
        given = {} if "censored" in result else arguments or {}
        for subject, entries in _removed_entries(module, result, given):
            for option, names in entries.items():
                self.removals.setdefault(f"the {option} of {subject}", []).extend(names)
        title = task.rpartition(" : ")[2].rpartition(" | ")[2]
        self.rotations += _rotations(module, result)
        if restarted := _restarted(module, result):
            for unit in restarted:
                self.restarts.setdefault(unit, []).append(host)
        elif module not in PASSING or "Drain" in title:
            place = "cluster" if "counts" in result or "requests" in result else host
            self.changes.setdefault(place, []).extend(_objects(module, result, given) or [title])

    def lines(self, has_failed: bool = False) -> list[str]:
        changed, removed, restarted = (
            ("Would change", "Would remove", "Would restart or reload")
            if self.check_mode
            else ("Changed", "Removed", "Restarted or reloaded")
        )
        lines = _of_plan(self.plan)
        lines += [
            f"{changed} on {host}: {_some(names)}" for host, names in sorted(self.changes.items())
        ]
        lines += [
            f"{removed} from {place}: {', '.join(dict.fromkeys(names))}"
            for place, names in self.removals.items()
        ]
        lines += [f"{restarted} {unit}: {_some(hosts)}" for unit, hosts in self.restarts.items()]
        rotated = "Would rotate" if self.check_mode else "Rotated"
        lines += [f"{rotated} the secret key of {text}" for text in self.rotations]
        nothing = (
            "The plan is incomplete." if self.check_mode and has_failed else f"{changed} nothing."
        )
        return list(map(printable, (lines or [nothing]) + self.pending))


def _of_plan(plan: Sequence[Mapping[str, str]]) -> list[str]:
    """Every risk, and the first grants. The later lines name the other changes."""
    risks = [one for one in plan if one["type"] not in ("Grant", "Change")]
    grants = [one for one in plan if one["type"] == "Grant"]
    lines = [f"{one['type']}: {one['text']}" for one in risks + grants[:MOST_GRANTS]]
    more = len(grants) - MOST_GRANTS
    return lines + [f"Grant: {more} more, which minio_configure_plan writes into a file"] * (
        more > 0
    )


def markdown(plan: Sequence[Mapping[str, str]], cluster: str) -> str:
    """The whole plan, for a pull request. Nothing in a code block is markup."""
    lines = [f"### Plan for {cluster}", ""]
    for kind, entries in groupby(plan, itemgetter("type")):
        lines += [f"**{kind}**", "", *(f"    {printable(one['text'])}" for one in entries), ""]
    return "\n".join(lines if plan else [*lines, "No changes.", ""])


def _removed_entries(
    module: str, result: Mapping[str, Any], arguments: Mapping[str, Any]
) -> list[tuple[str, Mapping[str, Sequence[str]]]]:
    """Return each object that lost entries of its lists, with these entries by option."""
    if "counts" in result:
        return [
            (f"{one['kind'].replace('_', ' ')} {one['name']}", one["removed_entries"])
            for one in result.get("results", [])
            if "removed_entries" in one
        ]
    if "removed_entries" not in result:
        return []
    kind = module.rpartition(".")[2]
    known = {**arguments, **(result.get(kind) or {})}
    name = known.get("name") or known.get("entity")
    return [(f"{kind.replace('_', ' ')} {name}", result["removed_entries"])]


def _restarted(module: str, result: Mapping[str, Any]) -> list[str]:
    """Name what a task restarted or reloaded, if anything."""
    if module == "oracle1.minio.host_refresh":
        return list(result.get("restarted", []))
    if module == "oracle1.minio.server_restart" and result.get("action") == "restarted":
        return ["minio"]
    if module.endswith(".reboot"):
        return ["the host"]
    if module.endswith(".systemd_service") and result.get("state") == "started":
        return [str(result["name"])]
    command = result.get("cmd") or []
    return [str(command[-1])] if command[:2] == ["systemctl", "restart"] else []


def _rotations(module: str, result: Mapping[str, Any]) -> list[str]:
    """Name each account that got another secret key, and what ends with the old one."""
    kind = module.rpartition(".")[2]
    entries = result.get("results", []) if "counts" in result else []
    if result.get("rotated") and kind in ("user", "service_account"):
        name = result[kind].get("name" if kind == "user" else "access_key")
        entries = [{**result, "kind": kind, "name": name}]
    texts = []
    for one in (one for one in entries if one.get("rotated")):
        text = f"{one['kind'].replace('_', ' ')} {one['name']}"
        text += " to a random one, until the review has passed" * bool(one.get("locked"))
        if keys := one.get("removed_access_keys"):
            text += f"; this removes its access keys {', '.join(keys)}"
        if tokens := one.get("revoked_tokens"):
            text += f"; this revokes its temporary credentials {_some(tokens)}"
        texts.append(text)
    return texts


def _objects(module: str, result: Mapping[str, Any], arguments: Mapping[str, Any]) -> list[str]:
    """Name the buckets, accounts, packages, files and units that a task changed."""
    if "counts" in result:
        return [
            f"{one['kind'].replace('_', ' ')} {one['name']}"
            + REMOVED * (one["action"] == "removed")
            for one in result.get("results", [])
            if one["changed"]
        ]
    if module == "oracle1.minio.host":
        headers = [diff.get("before_header") for diff in result.get("diff", [])]
        return [
            *(f"package {name}" for name in result.get("missing", [])),
            *(header for header in headers if header not in (None, "packages", "units")),
            *(unit for key in ("enabled", "started", "stopped") for unit in result.get(key, [])),
            *(stale["unit"] for stale in result.get("stale", [])),
        ]
    if module == "oracle1.minio.release":
        artifacts = result.get("artifacts", {}).values()
        return [binary["path"] for binaries in artifacts for binary in binaries.values()]
    if module == "oracle1.minio.server_restart":
        return ["minio.service"]
    if module == "oracle1.minio.lb_drain":
        return ["the load balancer's drained nodes"]
    if module.endswith(".debug"):
        # In check mode, a message stands for a change to the files or devices that it names.
        return re.findall(r"(?<!\S)/[^\s,]+", str(result.get("msg")))
    for value in (place.get(key) for key in NAMES for place in (result, arguments)):
        if value and isinstance(value, (str, list)) and "{{" not in str(value):
            return [value] if isinstance(value, str) else [str(one) for one in value]
    # The commands of the roles that change a file or a drive end with its path.
    return [word for word in map(str, arguments.get("argv", [])[1:][-1:]) if word.startswith("/")]


def _some(names: Sequence[str]) -> str:
    """List the first names, and every object that was removed."""
    unique = list(dict.fromkeys(names))
    shown = unique[:MOST] + [name for name in unique[MOST:] if name.endswith(REMOVED)]
    more = len(unique) - len(shown)
    return ", ".join(shown) + (f" and {more} more" if more > 0 else "")
