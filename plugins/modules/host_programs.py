#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_programs
short_description: Keep what others had on a host, and put it back
version_added: 1.1.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Before this collection takes over a program that was on a host already, this module puts aside
    its configuration. When the cluster is removed, it puts everything back.
  - The copies are in C(/var/lib/oracle1-minio/before). Only root can read them.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  names:
    description: The programs, by the names of their units.
    type: list
    elements: str
    choices: [minio, nginx, prometheus, prometheus-alertmanager, prometheus-node-exporter]
    default: [minio, nginx, prometheus, prometheus-alertmanager, prometheus-node-exporter]
  state:
    description:
      - V(kept) puts aside what is there, once. From then on the program is ours.
      - V(returned) puts it back.
    type: str
    choices: [kept, returned]
    required: true
  used:
    description: Programs that may be taken over even if others use them. Others are refused.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    description: Foresees which programs would change hands.
    support: full
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Keep the settings of an nginx that is there already
  oracle1.minio.host_programs:
    names: [nginx]
    state: kept
"""

RETURN = r"""
names:
  description: Programs that changed hands, or would in check mode.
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
    # Grafana's role sees to its own.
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
    # What is put aside may hold passwords.
    os.umask(0o077)
    keeps = module.params["state"] == "kept"
    due = (ownership.foreign if keeps else ownership.kept)(module.params["names"])
    for name in set(due) - set(module.params["used"]) if keeps else ():
        by = ownership.used(name)
        if by:
            module.fail_json(
                msg=f"Others use {name} here ({', '.join(by)}). Nothing was touched; "
                "playbooks/preflight.yml says what you can do."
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
