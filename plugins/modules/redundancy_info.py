#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: redundancy_info
short_description: Show whether objects lack redundancy, and since when
version_added: 1.2.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Returns the repairs that the node it runs on has to do. The cluster has its full redundancy when
    no node has any.
  - The patched server reports its repair journal. For other releases the status of the service
    C(minio-healer) is read.
  - Never fails because of what it finds. M(oracle1.minio.verify) judges.
author: The oracle1.minio maintainers (@oracle1)
options:
  endpoint:
    description: Address of this node's own API, with the name that its certificate holds.
    type: str
    required: true
  ca_path:
    description: File on the node with the CA bundle. The system's store if not given.
    type: path
  wait_timeout:
    description: Most seconds to wait until no repair is pending. The progress is shown meanwhile.
    type: int
    default: 0
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Wait until this node has repaired what drives missed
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
      description: Who tracks them, V(server), V(healer) or V(none).
      type: str
    pending:
      description: Repairs that are not done yet. The healer cannot count them, and says 1.
      type: int
    since:
      description: Unix time of the oldest, or 0.
      type: int
    text:
      description: What is pending, in words. Empty if nothing is.
      type: str
    failed:
      description: Objects that cannot be repaired.
      type: int
    problems:
      description: Up to 20 of them that the healer has found. The server names its own in its log.
      type: list
      elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node
from ansible_collections.oracle1.minio.plugins.module_utils._node.redundancy import of_node


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "endpoint": {"type": "str", "required": True},
            "ca_path": {"type": "path"},
            # The action plugin waits, because a module cannot show progress.
            "wait_timeout": {"type": "int", "default": 0},
        },
        supports_check_mode=True,
    )
    try:
        found = of_node(Node(module.params["endpoint"], module.params["ca_path"]))
    except (OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=False, redundancy=found.as_result())


if __name__ == "__main__":
    main()
