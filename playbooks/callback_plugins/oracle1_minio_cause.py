# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""End a failed run with its cause and the next command, whichever callback prints the output.

Ansible always loads the callbacks beside a playbook, also in AWX.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ansible import constants
from ansible.plugins.callback import CallbackBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._output.failures import DRIFT, Failures


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    # Stay off beside the callback that prints these lines itself.
    CALLBACK_NEEDS_ENABLED = constants.DEFAULT_STDOUT_CALLBACK == "oracle1.minio.brief"

    def __init__(self) -> None:
        super().__init__()
        self._failures = Failures()

    def v2_playbook_on_start(self, playbook: Any) -> None:
        self.disabled = Path(playbook._file_name).resolve() == DRIFT

    def v2_runner_on_failed(self, result: Any, ignore_errors: bool = False) -> None:
        # An ansible-core that is too old has no `task`.
        if not ignore_errors and hasattr(result, "task"):
            self._failures.add_failed(result)

    def v2_runner_item_on_failed(self, result: Any) -> None:
        if hasattr(result, "task") and result.result.get("unreachable"):
            self._failures.add_unreachable(result)

    def v2_runner_on_unreachable(self, result: Any) -> None:
        self._failures.add_unreachable(result)

    def v2_playbook_on_stats(self, stats: Any) -> None:
        # Standard output may be JSON for a program.
        if lines := self._failures.lines(stats):
            self._display.display("\n".join(lines), color=constants.COLOR_ERROR, stderr=True)
