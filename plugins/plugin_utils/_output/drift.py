# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn check mode results into a drift report: JSON, Markdown and Prometheus metrics. No I/O."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable

# The task arguments and result keys from which the drift report takes the name of a changed file or
# service, in order of preference.
NAMES = ("path", "dest", "name", "unit")
# Modules whose diffs the drift report can show, because they never contain secrets. Each maps to
# the label that the report uses for a diff without a header.
OWN = {
    "oracle1.minio.host": "host",
    "oracle1.minio.host_refresh": "services",
    "oracle1.minio.lb_drain": "load balancer",
    "oracle1.minio.server_restart": "minio.service",
}
LONGEST = 500
MOST_LINES = 3
NONE, ERROR, DRIFT = 0, 1, 2


@dataclass
class Findings:
    """The configuration drift and the task errors that a playbook run has found so far.

    An entry of `drift` has host, object, task and differences. The differences are
    {name: {before, after}}, or empty if they could contain secrets. `unlisted` has the same
    form, for access that the manifest does not grant and that does not count as drift.
    """

    drift: list[dict[str, Any]] = field(default_factory=list)
    errors: list[dict[str, str]] = field(default_factory=list)
    unlisted: list[dict[str, Any]] = field(default_factory=list)
    hosts: set[str] = field(default_factory=set)

    @property
    def status(self) -> int:
        """The exit code of drift.yml: 0 for no drift, 2 for drift, 1 for an error.

        An error takes precedence over drift, because objects that were not checked may differ too.
        """
        return ERROR if self.errors else DRIFT if self.drift else NONE

    def add(
        self,
        host: str,
        task: str,
        arguments: Mapping[str, Any],
        result: Mapping[str, Any],
        cluster: str = "",
        module: str = "",
    ) -> None:
        """Record a changed task result as configuration drift.

        Unchanged results are ignored. So is a loop's summary, because its items arrive separately.
        """
        if host != "localhost":
            self.hosts.add(cluster or host)
        if module == "oracle1.minio.host_facts":
            self._add_overrides(host, task, result.get("facts", {}).get("overrides", {}))
        for one in result.get("unlisted", ()) if cluster else ():
            differences = {"not in the manifest": {"before": one["access"], "after": None}}
            (self.drift if one["drift"] else self.unlisted).append(
                {
                    "host": cluster,
                    "object": f"{one['kind']} {one['name']}",
                    "task": task,
                    "differences": differences,
                }
            )
        if not result.get("changed") or "results" in result and "counts" not in result:
            return
        manifest = (
            [
                diff
                for diff in result.get("diff") or []
                if diff.get("before_header") == diff.get("after_header")
            ]
            if "counts" in result
            else []
        )
        for diff in manifest:
            self.drift.append(
                {
                    "host": cluster or host,
                    "object": diff["before_header"],
                    "task": task,
                    "differences": _differences(diff),
                }
            )
        # Show diffs only for the modules listed in the constant OWN. Diffs of other modules could
        # contain secrets.
        own = _own_differences(module, result) if module in OWN else {}
        for name in [] if manifest else own or _names(arguments, result) or [task]:
            self.drift.append(
                {"host": host, "object": name, "task": task, "differences": own.get(name, {})}
            )

    def _add_overrides(self, host: str, task: str, overrides: Mapping[str, str]) -> None:
        """Record what overrides our systemd units. It is drift even if site.yml leaves it alone."""
        known = {entry["object"] for entry in self.drift if entry["host"] == host}
        for path in overrides.keys() - known:
            differences = {"systemd": {"before": overrides[path], "after": None}}
            self.drift.append(
                {"host": host, "object": path, "task": task, "differences": differences}
            )

    def fail(self, host: str, task: str, message: Any) -> None:
        self.hosts.add(host)
        self.errors.append({"host": host, "task": task, "message": str(message)[:LONGEST]})


def _names(arguments: Mapping[str, Any], result: Mapping[str, Any]) -> list[str]:
    """The names of the files or services that a task changed, from its arguments and result."""
    if result.get("paths"):
        return list(result["paths"])
    if "censored" in result:
        arguments = {}
    for place in (arguments, result):
        for name in NAMES:
            if isinstance(place.get(name), str) and "{{" not in place[name]:
                return [place[name]]
    return []


def _own_differences(module: str, result: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Summarize a task's diffs by file or service: its changed fields, or its missing lines."""
    diffs = result.get("diff") or []
    found: dict[str, dict[str, Any]] = {}
    for diff in [diffs] if isinstance(diffs, Mapping) else diffs:
        text = isinstance(diff.get("before"), str)
        found.setdefault(diff.get("before_header") or OWN[module], {}).update(
            _lines(diff["before"], diff["after"]) if text else _differences(diff)
        )
    if result.get("action") in ("started", "restarted"):
        state = "not running" if result["action"] == "started" else "runs with old files"
        found[OWN[module]] = {"state": {"before": state, "after": result["action"]}}
    return found


def _lines(before: str, after: str) -> dict[str, Any]:
    """Compare a file's current text (`before`) with its desired text (`after`).

    Missing lines are listed. Extra lines are only counted, because they could contain a secret.
    """
    old, new = before.splitlines(), after.splitlines()
    missing = [line.strip() for line in new if line not in old]
    foreign = sum(line not in new for line in old)
    found: dict[str, Any] = {}
    if missing:
        more = len(missing) - MOST_LINES
        shown = missing[:MOST_LINES] + [f"and {more} more"] * (more > 0)
        found["missing lines"] = {"before": [], "after": shown}
    if foreign:
        found["other lines"] = {"before": foreign, "after": 0}
    return found


def _differences(diff: Mapping[str, Any]) -> dict[str, Any]:
    """Return the fields that differ in a module's diff, whose secrets are already masked."""
    before, after = diff.get("before") or {}, diff.get("after") or {}
    return {
        name: {"before": before.get(name), "after": after.get(name)}
        for name in sorted({*before, *after})
        if before.get(name) != after.get(name)
    }


def document(findings: Findings, playbook: str, began: float, ended: float) -> dict[str, Any]:
    """Build the drift report as JSON data. `began` and `ended` are Unix timestamps."""
    return {
        "playbook": playbook,
        "began": int(began),
        "ended": int(ended),
        "status": {NONE: "none", ERROR: "error", DRIFT: "drift"}[findings.status],
        "hosts": sorted(findings.hosts),
        "drift": sorted(
            findings.drift, key=lambda entry: (entry["host"], entry["object"], entry["task"])
        ),
        "unlisted": findings.unlisted,
        "errors": findings.errors,
    }


def markdown(report: Mapping[str, Any], with_errors: bool = True) -> str:
    def cell(text: str) -> str:
        """A name must not end the cell, or become HTML, a link or an image."""
        line = printable(" ".join(text.split()))
        return re.sub(r"(\\*)([|<]|(?<=\])\()", r"\1\1\\\2", line)

    lines = [
        f"# Drift: {report['status']}"
        + ", with access that the manifest does not grant" * bool(report["unlisted"]),
        "",
        f"{len(report['drift'])} objects differ on {len(report['hosts'])} hosts, "
        f"{len(report['errors'])} errors.",
        "",
    ]
    if report["drift"]:
        lines += ["| host | object | what differs | task |", "|---|---|---|---|"]
        for entry in report["drift"]:
            what = "; ".join(
                f"{name}: {json.dumps(seen['before'])} -> {json.dumps(seen['after'])}"
                for name, seen in entry["differences"].items()
            )
            lines.append(
                f"| {entry['host']} | {cell(entry['object'])} | {cell(what) or '-'} | "
                f"{cell(entry['task'])} |"
            )
        lines.append("")
    if report["unlisted"]:
        lines += ["| object | not in the manifest |", "|---|---|"]
        lines += [
            f"| {cell(entry['object'])} | {cell(seen['before'])} |"
            for entry in report["unlisted"]
            for seen in entry["differences"].values()
        ]
        lines.append("")
    if report["errors"] and with_errors:
        lines += ["| host | error | task |", "|---|---|---|"]
        lines += [
            f"| {entry['host']} | {cell(entry['message'])} | {cell(entry['task'])} |"
            for entry in report["errors"]
        ]
        lines.append("")
    return "\n".join(lines)


def metrics(report: Mapping[str, Any]) -> str:
    """Render the drift report as Prometheus metrics for node_exporter's textfile collector."""
    counts = {host: 0 for host in report["hosts"]}
    for entry in report["drift"]:
        counts[entry["host"]] = counts.get(entry["host"], 0) + 1
    rows = [
        "# HELP oracle1_minio_drift_objects Objects that differ from the inventory.",
        "# TYPE oracle1_minio_drift_objects gauge",
        *(
            f'oracle1_minio_drift_objects{{host="{host}"}} {count}'
            for host, count in sorted(counts.items())
        ),
        "# HELP oracle1_minio_drift_last_run_timestamp_seconds Time of the last drift check.",
        "# TYPE oracle1_minio_drift_last_run_timestamp_seconds gauge",
        f"oracle1_minio_drift_last_run_timestamp_seconds {report['ended']}",
        "# HELP oracle1_minio_drift_failed Whether the last drift check ended with an error.",
        "# TYPE oracle1_minio_drift_failed gauge",
        f"oracle1_minio_drift_failed {int(bool(report['errors']))}",
    ]
    return "\n".join(rows) + "\n"
