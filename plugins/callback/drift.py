# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the drift report of playbooks/drift.yml from the changes that check mode predicts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: drift
type: aggregate
short_description: Write the configuration drift report of drift.yml
version_added: 1.0.0
description:
  - Active only in the playbook C(drift.yml). Collects the objects that differ from the inventory
    on each host, writes C(drift.json) and C(drift.md), prints C(drift.md), and writes metrics for
    node_exporter.
  - Both files are written to O(directory). A copy goes to C(.reports) in the inventory directory,
    where a run for another cluster does not overwrite it.
  - Ends with the cause of an error, and with the next command.
  - The exit code is 0 without drift, 2 with drift, and 1 if an error left the comparison
    incomplete.
  - Manifest objects are compared field by field, without credentials. For files, the report shows
    the first missing lines and the number of unexpected lines.
  - The playbook loads this callback itself, so it need not be in C(callbacks_enabled).
options:
  directory:
    description: Directory for the report. It is created if it does not exist.
    type: path
    default: drift
    env:
      - name: ORACLE1_MINIO_DRIFT_DIR
    ini:
      - section: callback_oracle1_minio_drift
        key: directory
  metrics_dir:
    description: Directory of node_exporter's textfile collector. No metrics are written if it does
      not exist.
    type: path
    default: /var/lib/prometheus/node-exporter
    env:
      - name: ORACLE1_MINIO_DRIFT_METRICS_DIR
    ini:
      - section: callback_oracle1_minio_drift
        key: metrics_dir
"""

import contextlib
import json
import os
import time
from pathlib import Path
from typing import Any

from ansible import constants, context
from ansible.plugins.callback import CallbackBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._output import drift, failures, folders

# The two names under which a task can call the module `apply`, which manages buckets and users. The
# drift report lists that module's changes under "cluster" instead of a host name.
CLUSTER = ("oracle1.minio.apply", "apply")
FILES = {"drift.json", "drift.md"}
# The next step for each exit code, if no task has ended the run.
STEPS = {
    drift.DRIFT: "write these changes into the inventory, or undo them: run site.yml",
    drift.ERROR: "correct these errors, and run the same command again.",
}


class CallbackModule(CallbackBase):
    """Collects the results of a check mode run, and writes the drift report at its end."""

    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "oracle1.minio.drift"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self) -> None:
        super().__init__()
        self._findings = drift.Findings()
        self._failures = failures.Failures()
        self._playbook = ""
        self._began = time.time()
        self._inventory = ""

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self._playbook = Path(playbook._file_name).name
        # This callback is loaded for all playbooks, but only drift.yml needs it.
        self.disabled = self._playbook != "drift.yml"

    def v2_runner_on_ok(self, result: Any) -> None:
        self._take(result)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        self._take(result)

    def _take(self, result: Any) -> None:
        task = result.task
        self._inventory = result.host.vars.get("inventory_dir") or self._inventory
        cluster = "cluster" if task.action in CLUSTER else ""
        self._findings.add(
            result.host.get_name(),
            task.get_name(),
            task.args or {},
            result.result,
            cluster,
            task.action,
        )

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        if result.task.action in CLUSTER:
            self._take(result)  # One object has failed, and the others were compared.
        if not ignore_errors:
            self._failures.add_failed(result)
            self._findings.fail(
                result.host.get_name(),
                result.task.get_name(),
                result.result.get("msg") or "failed",
            )

    def v2_runner_item_on_failed(self, result: Any) -> None:
        if result.result.get("unreachable"):
            self._failures.add_unreachable(result)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._failures.add_unreachable(result)
        self._findings.fail(
            result.host.get_name(),
            result.task.get_name(),
            result.result.get("msg") or "unreachable",
        )

    def v2_playbook_on_stats(self, stats: Any) -> None:
        report = drift.document(self._findings, self._playbook, self._began, time.time())
        directory, text = Path(self.get_option("directory")), drift.markdown(report)
        _save(directory, report, text)
        # Even the default folder can be one of the user's, with other files.
        if directory.resolve() == Path.cwd() / "drift" and set(os.listdir(directory)) == FILES:
            folders.ignored_folder(directory)
        if self._inventory:
            # Ignore a permission error: this user might have no write access to the inventory
            # directory.
            with contextlib.suppress(PermissionError):
                _save(folders.ignored_folder(Path(self._inventory, folders.REPORTS)), report, text)
        metrics = Path(self.get_option("metrics_dir"))
        if metrics.is_dir():
            _write(metrics / "oracle1_minio_drift.prom", drift.metrics(report))
        ending = self._failures.lines(stats)
        # The last lines name each error once.
        shown = drift.markdown(report, with_errors=not ending)
        self._display.display(f"\n{shown}\n{directory / 'drift.json'}")
        if not ending and (step := STEPS.get(self._findings.status)):
            ending = [failures.with_command(failures.NEXT + step, context.CLIARGS)]
        if ending:
            self._display.display("\n".join(["", *ending]), color=constants.COLOR_ERROR)
        # Override the exit code: ansible-playbook returns 2 for a failed host and 0 for changes,
        # so its own code cannot signal drift.
        raise SystemExit(self._findings.status)


def _save(directory: Path, report: dict[str, Any], text: str) -> None:
    directory.mkdir(parents=True, exist_ok=True)
    _write(directory / "drift.json", json.dumps(report, indent=2, default=str) + "\n")
    _write(directory / "drift.md", text)


def _write(path: Path, text: str) -> None:
    draft = path.with_name(f".{path.name}.part")
    draft.write_text(text, encoding="utf-8")
    os.replace(draft, path)
