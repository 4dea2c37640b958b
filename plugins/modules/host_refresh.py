#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: host_refresh
short_description: Internal. Restart the services that run a deleted binary or library
version_added: 1.4.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Restarts each service of this collection whose binary or library an OS update has replaced.
    MinIO is left to the rolling restart.
  - A restart of keepalived hands the virtual IP (VIP) over to another load balancer. On the host
    that holds the VIP, it needs O(hand_over).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  vip:
    description: The VIP. Empty if there is none.
    type: str
    default: ""
  hand_over:
    description: Whether to hand the VIP over if this host holds it, even if keepalived is current.
    type: bool
    default: false
  timeout:
    description: Seconds to wait for running transfers before the VIP is handed over.
    type: float
    default: 60
attributes:
  check_mode:
    description: Reports the services that would be restarted.
    support: full
  diff_mode:
    description: Shows the deleted files of each service.
    support: full
"""

EXAMPLES = r"""
- name: Hand the VIP over, and restart outdated services
  oracle1.minio.host_refresh:
    vip: 192.0.2.10
    hand_over: true
"""

RETURN = r"""
restarted:
  description: Units that were restarted, or would be in check mode.
  returned: success
  type: list
  elements: str
  sample: [nginx.service]
deferred:
  description: Whether keepalived is outdated, and waits for a call with O(hand_over).
  returned: success
  type: bool
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._converge import units, updates
from ansible_collections.oracle1.minio.plugins.module_utils._facts import vip


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "vip": {"type": "str", "default": ""},
            "hand_over": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 60},
        },
        supports_check_mode=True,
    )
    address, timeout = module.params["vip"], module.params["timeout"]

    def run(command: list[str]) -> str:
        code, said, complained = module.run_command(command)
        if code:
            module.fail_json(msg=f"{' '.join(command)}: {(said + complained).strip()}")
        return str(said)

    def holds() -> bool:
        return bool(address) and vip.holder(address, 0) == vip.OURS

    due = updates.outdated(run)
    moves = module.params["hand_over"] and holds()
    deferred = updates.KEEPALIVED in due and not (moves or module.check_mode) and holds()
    if moves:
        due.setdefault(updates.KEEPALIVED, [])
    elif deferred:
        del due[updates.KEEPALIVED]
    if not module.check_mode:
        if moves and not updates.finish_transfers(run, timeout):
            module.warn(
                f"Transfers still ran after {timeout:g} s (minio_lb_drain_timeout). "
                "The handover of the VIP cuts those that need more than 20 s longer."
            )
        for name in updates.restart(run, list(due)):
            log = units.log(run, name)
            module.fail_json(msg=f"systemd unit {name} does not stay running:\n{log}", changed=True)
        if moves and holds():
            module.warn(
                f"No other load balancer took the VIP {address}, so this host has it again."
            )
    diff = [
        {
            "before": {"deleted files in use": files},
            "after": {"deleted files in use": []},
            "before_header": name,
            "after_header": name,
        }
        for name, files in due.items()
    ]
    module.exit_json(changed=bool(due), restarted=list(due), deferred=deferred, diff=diff)


if __name__ == "__main__":
    main()
