# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the module redundancy_info until MinIO has no objects left to heal, and shows progress."""

from __future__ import annotations

import time
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ansible_collections.oracle1.minio.plugins.module_utils._node.redundancy import Patience

# Seconds between two runs of the module redundancy_info.
INTERVAL = 3.0
# So many runs must find a drive offline. After a restart, the nodes need some seconds to connect.
OFFLINE_RUNS = 5


class ActionModule(ActionBase):
    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        patience = Patience(int(self._task.args.get("wait_timeout", 0)))
        host = (task_vars or {}).get("inventory_hostname")
        offline = 0
        while True:
            found = self._execute_module(task_vars=task_vars)
            if not found.get("redundancy", {}).get("pending"):
                return {**result, **found}
            left = patience.left(found["redundancy"]["pending"], found["redundancy"]["compared"])
            damage = found.get("damage", {})
            offline = offline + 1 if damage.get("offline_drives") else 0
            # Repairs cannot finish while settings are lost, or a drive is dead.
            if left <= 0 or damage.get("lost_settings") or offline == OFFLINE_RUNS:
                return {**result, **found}
            Display().display(f"{host}: {found['redundancy']['text']}; waiting up to {left:.0f} s")
            time.sleep(min(INTERVAL, left))
