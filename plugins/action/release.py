# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the release module, and displays the progress of a build or download from its log."""

from __future__ import annotations

import contextlib
import os
import re
import threading
import time
from pathlib import Path
from typing import Any

from ansible.plugins.action.normal import ActionModule as Normal
from ansible.utils.display import Display

from ansible_collections.oracle1.minio.plugins.module_utils._engine.progress import duration
from ansible_collections.oracle1.minio.plugins.module_utils._release.argspec import ARGUMENT_SPEC
from ansible_collections.oracle1.minio.plugins.module_utils._release.artifacts import LOG

# Seconds until the first progress line, and between the others.
FIRST, INTERVAL = 3.0, 15.0
# A step in the log. Go's output follows it. A run that waits shows the step of the run that builds.
STEP = re.compile(r"^\d{4}-\S+Z (?!waiting)(.*)$", re.MULTILINE)


class ActionModule(Normal):
    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        if self._connection.transport != "local" or self._task.no_log:
            return super().run(tmp, task_vars)
        cache = self._task.args.get("cache_dir") or ARGUMENT_SPEC["cache_dir"]["default"]
        log = Path(os.path.expanduser(os.path.expandvars(str(cache))), LOG)
        over = threading.Event()
        watcher = threading.Thread(target=_follow, args=(log, over), daemon=True)
        watcher.start()
        try:
            return super().run(tmp, task_vars)
        finally:
            over.set()
            watcher.join()


def progress(log: str) -> tuple[str, str]:
    """Return the current step of a build log, and how far Go has come. No step means idle."""
    step, output = ["", *STEP.split(log)][-2:]
    lines = [line for line in output.splitlines() if line]
    counts = {
        "modules downloaded": sum(line.startswith("go: downloading") for line in lines),
        "packages compiled": sum(" " not in line for line in lines),
    }
    done = ", ".join(f"{what}: {count}" for what, count in counts.items() if count)
    return "" if step.startswith("ready ") else step, done or "in progress"


def _follow(log: Path, over: threading.Event) -> None:
    began, shown = time.time(), ""
    while not over.wait(INTERVAL if shown else FIRST):
        # The log can be missing, or be left from an earlier run.
        with contextlib.suppress(OSError):
            step, done = progress(log.read_text(encoding="utf-8", errors="replace"))
            if not step or log.stat().st_mtime < began:
                continue
            if step != shown:
                Display().display(step)
                shown = step
            Display().display(f"  {duration(time.time() - began):>11}  {done}")
