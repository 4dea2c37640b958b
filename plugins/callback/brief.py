# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's default output, with unchanged tasks hidden and a summary at the end."""

from __future__ import annotations

DOCUMENTATION = r"""
name: brief
type: stdout
short_description: Show changes, failures and messages, and end with a summary
version_added: 1.2.0
description:
  - Hides tasks that were skipped or changed nothing, unless they run for more than two
    seconds. With C(-v), it shows every task as the default callback does.
  - Hides plays without such output, and deprecation warnings about the code of other collections'
    modules that the roles call.
  - Shows an unreachable host once, in one line.
  - Ends with a summary of the changes per host, the restarted services and the pending work, with
    the warnings of preflight that are new, and with the cause of a failure and the next command.
extends_documentation_fragment:
  - ansible.builtin.default_callback
  - ansible.builtin.result_format_callback
requirements:
  - Selected in C(ansible.cfg) as C(stdout_callback = oracle1.minio.brief).
"""

import threading
from pathlib import Path
from typing import Any, Callable

from ansible import constants
from ansible.plugins.callback.default import CallbackModule as Default

from ansible_collections.oracle1.minio.plugins.module_utils._common.basics import printable
from ansible_collections.oracle1.minio.plugins.plugin_utils._output import failures, known_warnings
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.folders import REPORTS
from ansible_collections.oracle1.minio.plugins.plugin_utils._output.summary import Summary

SLOW_SECONDS = 2.0
# Seconds after which the message of a failure no longer waits for the end of the run.
UNTOLD_SECONDS = 10.0
OURS = "oracle1.minio."
STATUS = failures.PLAYBOOKS / "status.yml"


class CallbackModule(Default):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "oracle1.minio.brief"

    def __init__(self) -> None:
        super().__init__()
        self._summary = Summary()
        self._failures = failures.Failures()
        # The messages of failures, which are shown here only if the run goes on.
        self._untold: list[str] = []
        self._away: set[str] = set()
        self._warnings: list[str] = []
        self._reports: Path | None = None
        self._playbook = Path()
        self._timer: threading.Timer | None = None
        self._lock = threading.RLock()
        self._waiting_play: Any = None

    @property
    def _brief(self) -> bool:
        return not self._display.verbosity

    @property
    def _is_one_screen(self) -> bool:
        """The status has no progress and no recap, which would grow with the number of hosts."""
        return self._brief and self._playbook == STATUS

    def get_option(self, k: str, hostvars: Any = None) -> Any:
        if k == "display_skipped_hosts" and self._brief:
            return False
        return super().get_option(k)

    def _end_task(self) -> None:
        with self._lock:
            if self._timer:
                self._timer.cancel()
            self._timer = None

    def _show_slow(self, task: Any) -> None:
        with self._lock:
            if self._timer is threading.current_thread():
                self._print_task_banner(task)

    def _tell(self) -> None:
        with self._lock:
            untold, self._untold = self._untold, []
        for text in dict.fromkeys(untold):
            self._display.display(text, color=constants.COLOR_ERROR)

    def _print_task_banner(self, task: Any) -> None:
        with self._lock:
            if self._waiting_play:
                super().v2_playbook_on_play_start(self._waiting_play)
                self._waiting_play = None
            if self._last_task_banner != task._uuid or not self._brief:
                super()._print_task_banner(task)

    def _task_start(self, task: Any, prefix: str | None = None) -> None:
        self._end_task()
        self._tell()
        super()._task_start(task, prefix)
        # A meta task has no result that could follow its banner.
        if self._brief and not self._is_one_screen and task.action != "ansible.builtin.meta":
            self._timer = threading.Timer(SLOW_SECONDS, self._show_slow, [task])
            self._timer.daemon = True
            self._timer.start()

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self._playbook = Path(playbook._file_name).resolve()
        super().v2_playbook_on_start(playbook)

    def v2_playbook_on_play_start(self, play: Any) -> None:
        self._end_task()
        self._summary.check_mode |= bool(play.check_mode)
        if self._brief:
            # Print the PLAY banner only with the first task that is shown, no play is empty.
            self._play = self._waiting_play = play
        else:
            super().v2_playbook_on_play_start(play)

    def v2_playbook_on_no_hosts_matched(self) -> None:
        if not self._brief:
            super().v2_playbook_on_no_hosts_matched()

    def v2_playbook_on_include(self, included_file: Any) -> None:
        if not self._brief:
            super().v2_playbook_on_include(included_file)

    def _record(self, result: Any) -> None:
        task = result.task
        preflight = result.result.get("ansible_facts", {}).get("__minio_preflight_result")
        if preflight and (inventory := result.host.vars.get("inventory_dir")):
            self._warnings, self._reports = preflight["warnings"], Path(inventory, REPORTS)
        if task.check_mode and not self._summary.check_mode:
            return
        host = "the controller" if task.delegate_to == "localhost" else result.host.get_name()
        self._summary.add(host, task.get_name(), task.action, result.result, task.args)

    def _is_shown(self, result: Any) -> bool:
        task = result.task
        self._record(result)
        is_foreign = not task.action.startswith((OURS, "ansible.builtin."))
        if self._brief and is_foreign and task.get_name().startswith(OURS):
            # Only the module's authors can act on these, as with ansible.posix.mount.
            result.result.pop("deprecations", None)
        action = task.action.rpartition(".")[2]
        is_message = action == "debug" or (
            action == "assert" and "success_msg" in task.args and not task.args.get("quiet")
        )
        # A slow task's banner is already there, and needs an outcome.
        is_announced = self._last_task_banner == task._uuid
        if not self._brief or result.result.get("changed") or is_message or is_announced:
            return True
        self._handle_warnings_and_exception(result)
        return False

    def v2_runner_on_ok(self, result: Any) -> None:
        if not self._is_shown(result):
            return
        lines = result.result.get("msg") if result.task.action == "ansible.builtin.debug" else None
        if not isinstance(lines, list) or not all(isinstance(line, str) for line in lines):
            super().v2_runner_on_ok(result)
            return
        # Roles print a table as a list of lines. YAML's quotes would shift its columns.
        if self._last_task_banner != result.task._uuid:
            self._print_task_banner(result.task)
        self._handle_warnings_and_exception(result)
        status = "changed" if result.result.get("changed") else "ok"
        text = "\n    ".join([f"{status}: [{self.host_label(result)}]", *map(printable, lines)])
        self._display.display(text, color=constants.COLOR_OK)

    def _is_worded(self, result: Any) -> bool:
        """Whether one of our tasks has failed with a message that needs no source excerpt."""
        said = str(result.result.get("msg", failures.UNEXPECTED))
        is_ours = result.task.get_name().startswith(OURS)
        return self._brief and is_ours and not said.startswith(failures.UNEXPECTED)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        # An ansible-core that is too old has no `task`, and must still show the failure of the
        # version check.
        if not hasattr(result, "task"):
            super().v2_runner_on_failed(result, ignore_errors)
            return
        # A manifest or a list of files can fail after some of its changes.
        if result.task.action.startswith(OURS):
            self._record(result)
        failure = None if ignore_errors else self._failures.add_failed(result)
        if not failure or not self._is_worded(result):
            super().v2_runner_on_failed(result, ignore_errors)
            return
        self._print_task_banner(result.task)
        self._handle_warnings(result.result)
        self._display.display(f"failed: [{self.host_label(result)}]", color=constants.COLOR_ERROR)
        self._untold.append("\n".join(f"    {line}" for line in failure.lines))
        timer = threading.Timer(UNTOLD_SECONDS, self._tell)
        timer.daemon = True
        timer.start()

    def v2_runner_item_on_failed(self, result: Any) -> None:
        if result.result.get("unreachable"):
            self._unreachable(result, super().v2_runner_item_on_failed)
        elif result.task.ignore_errors or not self._is_worded(result):
            super().v2_runner_item_on_failed(result)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._unreachable(result, super().v2_runner_on_unreachable)

    def _unreachable(self, result: Any, show_all: Callable[[Any], None]) -> None:
        self._failures.add_unreachable(result)
        host = failures.target(result)
        if not self._brief:
            show_all(result)
        elif host not in self._away and "results" not in result.result:
            self._away.add(host)
            line = f"unreachable: [{host}] {failures.connection_error(result)}"
            self._display.display(line, color=constants.COLOR_UNREACHABLE)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        if self._is_shown(result):
            super().v2_runner_item_on_ok(result)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._end_task()
        self._untold = []
        ending = self._failures.lines(stats)
        if not self._is_one_screen:
            super().v2_playbook_on_stats(stats)
            self._display.display("\n".join(self._summary.lines(bool(stats.failures))))
        if self._reports:
            for warning in known_warnings.new(self._reports, self._warnings):
                self._display.display(f"New warning: {warning}", color=constants.COLOR_WARN)
            if not ending and not self._summary.check_mode:
                known_warnings.remember(self._reports, self._warnings)
        if ending and self._playbook != failures.DRIFT:
            self._display.display("\n".join(["", *ending]), color=constants.COLOR_ERROR)
