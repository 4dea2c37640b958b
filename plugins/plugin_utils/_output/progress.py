# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Displays a module's progress while it runs, since a module returns output only at its end."""

from __future__ import annotations

import tempfile
import threading
from pathlib import Path
from typing import Any, Callable

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from .._manifest.as_written import as_written

# Seconds between two reads of the file in which a running module writes its progress.
INTERVAL = 0.5


class Watched(ActionBase):
    """Base class for action plugins that display a module's progress while it runs.

    The module writes lines to a file, which are displayed from the -v level `verbosity` on.
    This works only if the module runs on the controller.
    """

    verbosity = 0
    _supports_async = True

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = self.arguments(task_vars or {})
        detached = bool(self._task.async_val)
        if (
            detached
            or Display().verbosity < self.verbosity
            or self._connection.transport != "local"
            or arguments.get("progress_path")
        ):
            done = self._execute_module(
                module_args=arguments, task_vars=task_vars, wrap_async=detached
            )
            return {**result, **done}
        with tempfile.NamedTemporaryFile("r", prefix="oracle1-progress-") as file:
            if self._play_context.become:
                Path(file.name).chmod(0o666)
            over = threading.Event()
            watcher = threading.Thread(target=_show, args=(file, over, self._say), daemon=True)
            watcher.start()
            try:
                done = self._execute_module(
                    module_args={**arguments, "progress_path": file.name}, task_vars=task_vars
                )
            finally:
                over.set()
                watcher.join()
        return {**result, **done}

    def arguments(self, task_vars: dict[str, Any]) -> dict[str, Any]:
        """Return the module's arguments. A subclass can override this to change them."""
        return as_written(self._task.args)

    def _say(self, line: str) -> None:
        Display().verbose(f"{self._task.action}: {line}", caplevel=self.verbosity - 1)


def _show(file: Any, over: threading.Event, say: Callable[[str], None]) -> None:
    ended = False
    while not ended:
        # Read the progress file once more after the module has ended, to get its last lines.
        ended = over.wait(INTERVAL)
        for line in file.readlines():
            say(line.rstrip())
