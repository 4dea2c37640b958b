# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fails if Ansible is too old, or a variable or tag is misspelt. It connects to no host."""

from __future__ import annotations

import sys
from typing import Any

from ansible.plugins.action import ActionBase

from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight import tags
from ansible_collections.oracle1.minio.plugins.plugin_utils._preflight.names import (
    ACCEPTED,
    problems,
)

# Other hosts of the inventory, such as those of applications, may have any variable.
GROUPS = (
    "minio_server",
    "minio_lb",
    "minio_monitoring",
    "minio_exporters",
    "minio_decommissioned",
)
# The variable in which the role minio_cluster registers this task.
RESULT = "__minio_names"
ADVICE = (
    f"If a variable is your own, or another role's, list its name in {ACCEPTED}. Ours are "
    "listed in docs/reference/variables.md, and the renamed and removed ones in the changelog."
)
TOO_OLD = (
    "Nothing was changed. This is ansible-core {} on Python {}.{}, and the collection needs at "
    "least ansible-core 2.22 on Python 3.15. In the collection's folder, run: python3.15 -m venv "
    "--clear .venv && . .venv/bin/activate && pip install ansible -r requirements.txt"
)


class ActionModule(ActionBase):
    _requires_connection = False

    def run(
        self, tmp: str | None = None, task_vars: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        result = {**super().run(tmp, task_vars), "changed": False}
        variables = task_vars or {}
        version, python = variables["ansible_version"], sys.version_info[:2]
        if (version["major"], version["minor"]) < (2, 22) or python < (3, 15):
            return {**result, "failed": True, "msg": TOO_OLD.format(version["full"], *python)}
        groups, hostvars = variables["groups"], variables["hostvars"]
        members = [host for group in GROUPS for host in groups.get(group, [])]
        hosts = {host: set(hostvars[host]) for host in {*members, *variables["ansible_play_hosts"]}}
        # Reading the playbook again takes time, so only the run's first task checks the tags.
        if all(RESULT not in names for names in (*hosts.values(), hostvars["localhost"])):
            run, skip = variables["ansible_run_tags"], variables["ansible_skip_tags"]
            hooked = any(tags.HOOKS & names for names in hosts.values())
            if refusal := tags.refusal(run, skip, hooked, self._task):
                return {**result, "failed": True, "msg": refusal}
        # hostvars lacks the variables of the play and of the role, which hold for all hosts.
        shared = variables.keys() - set(hostvars[variables["inventory_hostname"]])
        # A play's value holds for all hosts, and a group's value for its own.
        own = self._templar.template(variables.get(ACCEPTED, []))
        lists = [own, *(hostvars[host].get(ACCEPTED, []) for host in hosts)]
        if not all(isinstance(one, list) for one in lists):
            msg = f"Nothing was changed. {ACCEPTED} must be a list of names, in brackets."
            return {**result, "failed": True, "msg": msg}
        accepted = {str(name) for one in lists for name in one}
        found = problems(
            self._task.get_variable_manager().extra_vars.keys() - accepted,
            {host: (names | shared) - accepted for host, names in hosts.items()},
        )
        if not found:
            return result
        lines = ["Nothing was changed. Correct these variables:", *(f"- {one}" for one in found)]
        return {**result, "failed": True, "msg": "\n".join([*lines, ADVICE])}
