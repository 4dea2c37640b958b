# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the standby module with the manifest and its derived secrets, and displays its progress."""

from __future__ import annotations

from typing import Any

from ansible_collections.oracle1.minio.plugins.action import apply


class ActionModule(apply.ActionModule):
    verbosity = 0
    derives = True
    adapts = False
    guards = False
    serializes = True

    def arguments(self, task_vars: dict[str, Any]) -> dict[str, Any]:
        # A rewind writes no account, so it needs no master secret.
        self.derives = self._task.args.get("action") != "rewind"
        return super().arguments(task_vars)
