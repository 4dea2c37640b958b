# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action plugin of oracle1.minio.host, which adds templates and package installation to the module.

_model/files.py describes what an entry of `files` may have here.
If the module reports missing packages, the plugin installs them and runs the module again.
"""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._model.files import filled, listed
from ansible_collections.oracle1.minio.plugins.plugin_utils._model.model import Model

PACKAGES = ("packages", "name")


class ActionModule(ActionBase):
    _supports_check_mode = True

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        model, arguments = Model(task_vars or {}, self._templar), dict(self._task.args)
        if "files" in arguments:
            arguments["files"] = [filled(file, model) for file in listed(arguments["files"], model)]
        result.update(self._execute_module(module_args=arguments, task_vars=task_vars))
        if not result.get("missing") or self._task.check_mode or result.get("failed"):
            return result
        task = self._task.copy()
        task.args = {"name": result["missing"], "state": "present", **result["apt"]}
        # Install packages through minio_http_proxy, unless the task's `environment` overrides it.
        proxy = self._templar.template((task_vars or {}).get("__minio_proxy", {}))
        task.environment = [proxy, *(self._task.environment or [])]
        package = self._shared_loader_obj.action_loader.get(
            "ansible.builtin.package",
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
            shared_loader_obj=self._shared_loader_obj,
        ).run(task_vars=task_vars)
        if package.get("failed"):
            return {**result, **package}
        rest = self._execute_module(
            module_args={key: value for key, value in arguments.items() if key not in PACKAGES},
            task_vars=task_vars,
        )
        # Take `changed` from ansible.builtin.package, which alone knows if it installed anything.
        installed = bool(package.get("changed"))
        return {
            **rest,
            "changed": installed or bool(rest.get("changed")),
            "missing": result["missing"],
            "diff": result.get("diff", []) * installed + rest.get("diff", []),
        }
