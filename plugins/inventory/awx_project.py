# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Inventory plugin that makes AWX jobs read the inventory from Git instead of AWX's database."""

from __future__ import annotations

DOCUMENTATION = r"""
name: awx_project
short_description: Let jobs in AWX read the inventory files of their project
version_added: 1.2.0
description:
  - AWX gives a job a copy of the inventory from its database. That copy keeps variables that were
    deleted from C(group_vars/all), loses the order of hosts, and has a different C(inventory_dir).
  - This plugin replaces the copy with the files of the project. C(awx.yml) stores their
    path in AWX, as the variable C(minio_awx_inventory) of the empty group C(awx_project).
  - It does nothing outside of AWX, or for an inventory without that group.
  - Hosts, groups and inventory variables that exist only in AWX do not reach the job. Job slicing
    does not divide the hosts.
requirements:
  - The first entry of C(enable_plugins) in the section C(inventory) of C(ansible.cfg).
author:
  - The oracle1.minio maintainers (@oracle1)
"""

EXAMPLES = r"""
# In ansible.cfg:
#   [inventory]
#   enable_plugins = oracle1.minio.awx_project, host_list, script, auto, yaml, ini, toml
"""

import json
import os
import subprocess
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError, AnsibleParserError
from ansible.inventory.manager import InventoryManager
from ansible.plugins.inventory import BaseInventoryPlugin


class InventoryModule(BaseInventoryPlugin):
    NAME = "oracle1.minio.awx_project"

    def verify_file(self, path: str) -> bool:
        """Whether the path is the inventory script that AWX generates for a job."""
        return (
            {"JOB_ID", "INVENTORY_ID"} <= os.environ.keys()
            and Path(path).match("inventory/hosts")
            and os.access(path, os.X_OK)
        )

    def parse(self, inventory: Any, loader: Any, path: str, cache: bool = True) -> None:
        super().parse(inventory, loader, path, cache)
        copy = json.loads(subprocess.run([path, "--list"], check=True, capture_output=True).stdout)
        source = copy.get("awx_project", {}).get("vars", {}).get("minio_awx_inventory")
        if not source:
            raise AnsibleParserError("The inventory has no group awx_project")
        try:
            # The inventory path is relative to the Git project's root, where an AWX job starts.
            self._read(Path.cwd() / source, Path(path).parent)
        except (AnsibleError, OSError) as error:
            # Raise SystemExit. After any other exception Ansible would try the next inventory
            # plugin, and the job would run with AWX's own copy of the inventory.
            raise SystemExit(
                f"Cannot read the inventory {source} (minio_awx_inventory): {error}. "
                "Push the inventory, or run awx.yml again if it has moved."
            ) from error

    def _read(self, source: Path, script_dir: Path) -> None:
        files = InventoryManager(self.loader, sources=[str(source)])
        if not files.hosts:
            raise AnsibleError("it has no hosts")
        for host in files.hosts.values():
            self.inventory.add_host(host.name)
        for group in files.groups.values():
            self.inventory.add_group(group.name)
            self.inventory.groups[group.name].set_priority(group.priority)
        for group in files.groups.values():
            for host in group.hosts:
                self.inventory.add_host(host.name, group.name)
            for child in group.child_groups:
                self.inventory.add_child(group.name, child.name)
        for entity in (*files.groups.values(), *files.hosts.values()):
            for name, value in entity.vars.items():
                self.inventory.set_variable(entity.name, name, value)
        # Ansible looks for group_vars and host_vars next to AWX's inventory script. Symlink the
        # project's folders there, which preserves variable precedence.
        for name in ("group_vars", "host_vars"):
            folder = (source if source.is_dir() else source.parent) / name
            if folder.is_dir() and not (script_dir / name).is_symlink():
                (script_dir / name).symlink_to(folder)
