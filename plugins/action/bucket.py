# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a module with its numbers as the user wrote them.

meta/runtime.yml routes every public module here that has no action plugin of its own.
"""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import normal

from ansible_collections.oracle1.minio.plugins.plugin_utils._manifest.as_written import as_written


class ActionModule(normal.ActionModule):
    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        self._task.args = as_written(self._task.args)
        return super().run(tmp, task_vars)
