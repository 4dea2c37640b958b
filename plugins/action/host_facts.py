# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the module host_facts, and records the controller's time before and after the call.

Preflight's clock skew check needs these two timestamps. If the option `known` already has the
facts, the host is not contacted.
"""

from __future__ import annotations

import time
from typing import Any

from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        known = self._task.args.pop("known", None)
        if known:
            return {**result, "changed": False, "facts": known}
        sent = time.time()
        result.update(self._execute_module(task_vars=task_vars))
        if "facts" in result:
            result["facts"]["time"]["controller"] = {"sent": sent, "received": time.time()}
        return result
