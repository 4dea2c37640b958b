#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_programs
short_description: Internal. Back up and restore the configuration of pre-existing services
version_added: 1.1.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Backs up the configuration of an already installed service before this collection takes it over.
    Restores the configuration when the cluster is uninstalled.
  - The copies are in C(/var/lib/oracle1-minio/before). Only root can read them.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  names:
    description: The services, by unit name.
    type: list
    elements: str
    choices: [minio, nginx, prometheus, prometheus-alertmanager, prometheus-node-exporter]
    default: [minio, nginx, prometheus, prometheus-alertmanager, prometheus-node-exporter]
  state:
    description:
      - V(kept) backs up the existing configuration once. From then on, this collection manages the
        service.
      - V(returned) restores the backup.
    type: str
    choices: [kept, returned]
    required: true
  used:
    description:
      - Services that may be taken over even though other software uses them. Any other service that
        is in use fails the task.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    description: Reports which services would be taken over or restored.
    support: full
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Back up the configuration of an existing nginx
  oracle1.minio.host_programs:
    names: [nginx]
    state: kept
"""

RETURN = r"""
names:
  description: Services that were taken over or restored, or would be in check mode.
  returned: success
  type: list
  elements: str
  sample: [nginx]
"""

import os
import subprocess

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import ownership


def main() -> None:
    # The programs whose existing configuration this module can back up and restore. Grafana is left
    # out, because the role minio_grafana backs up Grafana's configuration itself.
    names = [name for name in ownership.PROGRAMS if name != "grafana-server"]
    module = AnsibleModule(
        argument_spec={
            "names": {
                "type": "list",
                "elements": "str",
                "choices": names,
                "default": names,
            },
            "used": {"type": "list", "elements": "str", "default": []},
            "state": {"type": "str", "choices": ["kept", "returned"], "required": True},
        },
        supports_check_mode=True,
    )
    # Create files with mode 0600, because backed-up configuration files can contain passwords.
    os.umask(0o077)
    keeps = module.params["state"] == "kept"
    due = (ownership.foreign if keeps else ownership.kept)(module.params["names"])
    for name in set(due) - set(module.params["used"]) if keeps else ():
        by = ownership.used(name)
        if by:
            module.fail_json(
                msg=f"{name} is already in use on this host ({', '.join(by)}), so the collection "
                "did not take it over and nothing was changed. Run playbooks/preflight.yml to see "
                "your options."
            )
    if not module.check_mode:
        for name in due:
            try:
                (ownership.keep if keeps else ownership.put_back)(name)
            except (OSError, subprocess.CalledProcessError) as error:
                module.fail_json(msg=f"{name}: {error}")
    module.exit_json(changed=bool(due), names=due)


if __name__ == "__main__":
    main()
