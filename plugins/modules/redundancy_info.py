#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: redundancy_info
short_description: Internal. Show whether objects lack redundancy, and since when
version_added: 1.2.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns this node's pending repairs. The cluster has full redundancy when no node has any.
  - The patched server reports its repair journal. For other releases the status of the service
    C(minio-healer) is read.
  - Pending repairs do not fail the task. M(oracle1.minio.verify) evaluates the results.
author: The oracle1.minio maintainers (@oracle1)
options:
  endpoint:
    description: URL of this node's own API, with a host name that matches its certificate.
    type: str
    required: true
  ca_path:
    description: CA bundle on the node. Defaults to the system trust store.
    type: path
  wait_timeout:
    description:
      - Wait until no repair is pending, or until the repairs have made no progress for this many
        seconds. Progress is displayed while waiting.
    type: int
    default: 0
  drives:
    description: Paths of this node's drives. If given, the module also returns RV(damage).
    type: list
    elements: path
    default: []
    version_added: 1.3.0
  access_key:
    description: An administrator, for RV(damage). Defaults to root of the running MinIO process.
    type: str
    version_added: 1.3.0
  secret_key:
    description: The secret key for O(access_key).
    type: str
    version_added: 1.3.0
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Wait until this node has no pending repairs
  oracle1.minio.redundancy_info:
    endpoint: "https://{{ inventory_hostname }}:9001"
    ca_path: /etc/minio/certs/CAs/ca.crt
    wait_timeout: 600
  register: node
  failed_when: node.redundancy.pending > 0
"""

RETURN = r"""
redundancy:
  description: The repairs of this node.
  returned: success
  type: dict
  contains:
    source:
      description: Component that tracks the repairs, V(server), V(healer) or V(none).
      type: str
    pending:
      description:
        - Number of pending repairs. The healer cannot count them and reports 1 for any number.
      type: int
    since:
      description: Unix time of the oldest pending repair, or 0.
      type: int
    compared:
      description: Objects that the server has compared since its start, while repairs are pending.
      type: int
      version_added: 1.3.0
    text:
      description: Summary of the pending repairs. Empty if there are none.
      type: str
    failed:
      description: Objects that cannot be repaired.
      type: int
    problems:
      description:
        - Up to 20 unrepairable objects found by the healer. Those of the patched server are in
          RV(damage).
      type: list
      elements: str
damage:
  description:
    - Findings that need an operator. C(lost_settings) and C(unreadable_accounts) have files, and
      C(failures) has objects with their drives. Each is null if the server does not report it.
    - C(lost_versions) has, for each new drive, the versions that its heal could not rebuild.
    - C(offline_drives) is present while repairs are pending. They end the wait.
    - C(unanswered) has the requests for these findings that failed, timed out or were denied.
    - C(stray) has directories that belong to no bucket. C(set_aside) counts set-aside versions.
    - Empty without O(drives), or if the node is down.
  returned: success
  type: dict
  version_added: 1.3.0
"""

import contextlib

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import damage, process
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.module_utils._node.redundancy import of_node


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "endpoint": {"type": "str", "required": True},
            "ca_path": {"type": "path"},
            # The module accepts wait_timeout but ignores it. The action plugin does the waiting,
            # because a module cannot print progress.
            "wait_timeout": {"type": "int", "default": 0},
            "drives": {"type": "list", "elements": "path", "default": []},
            "access_key": {"type": "str", "no_log": False},
            "secret_key": {"type": "str", "no_log": True},
        },
        required_together=[("access_key", "secret_key")],
        supports_check_mode=True,
    )
    params, damaged = module.params, {}
    try:
        node = Node(params["endpoint"], params["ca_path"])
        account = params["access_key"] or "", params["secret_key"] or ""
        if params["drives"]:
            # Without keys, the node still reports what its health check shows.
            with contextlib.suppress(OSError):
                account = account if account[0] else process.account("minio.service")
            damaged = damage.find(node, account, params["drives"])
        # Afterwards, because the server retries its failed repairs when it lists them.
        found = of_node(node)
        if "stray" in damaged and found.pending:
            damaged["offline_drives"] = damage.offline_drives(node, account)
    except (OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, redundancy=found.as_result(), damage=damaged)


if __name__ == "__main__":
    main()
