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
  - Ends with a summary of the changes per host, the restarted services and the pending work.
extends_documentation_fragment:
  - ansible.builtin.default_callback
  - ansible.builtin.result_format_callback
requirements:
  - Selected in C(ansible.cfg) as C(stdout_callback = oracle1.minio.brief).
"""

import threading
from typing import Any

from ansible import constants
from ansible.plugins.callback.default import CallbackModule as Default

from ansible_collections.oracle1.minio.plugins.plugin_utils._output.summary import Summary

SLOW_SECONDS = 2.0
OURS = "oracle1.minio."


class CallbackModule(Default):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "stdout"
    CALLBACK_NAME = "oracle1.minio.brief"

    def __init__(self) -> None:
        super().__init__()
        self._summary = Summary()
        self._timer: threading.Timer | None = None
        self._lock = threading.RLock()
        self._waiting_play: Any = None

    @property
    def _brief(self) -> bool:
        return not self._display.verbosity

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

    def _print_task_banner(self, task: Any) -> None:
        with self._lock:
            if self._waiting_play:
                super().v2_playbook_on_play_start(self._waiting_play)
                self._waiting_play = None
            if self._last_task_banner != task._uuid or not self._brief:
                super()._print_task_banner(task)

    def _task_start(self, task: Any, prefix: str | None = None) -> None:
        self._end_task()
        super()._task_start(task, prefix)
        if self._brief:
            self._timer = threading.Timer(SLOW_SECONDS, self._show_slow, [task])
            self._timer.daemon = True
            self._timer.start()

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
        text = "\n    ".join([f"{status}: [{self.host_label(result)}]", *lines])
        self._display.display(text, color=constants.COLOR_OK)

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        # A manifest or a list of files can fail after some of its changes. An ansible-core that is
        # too old has no `task`, and must still show the failure of the version check.
        if hasattr(result, "task") and result.task.action.startswith(OURS):
            self._record(result)
        super().v2_runner_on_failed(result, ignore_errors)

    def v2_runner_item_on_ok(self, result: Any) -> None:
        if self._is_shown(result):
            super().v2_runner_item_on_ok(result)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        self._end_task()
        super().v2_playbook_on_stats(stats)
        self._display.display("\n".join(self._summary.lines()))
