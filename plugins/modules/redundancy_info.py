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
      - Maximum seconds to wait until no repair is pending. Progress is displayed while waiting.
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
    text:
      description: Summary of the pending repairs. Empty if there are none.
      type: str
    failed:
      description: Objects that cannot be repaired.
      type: int
    problems:
      description:
        - Up to 20 unrepairable objects found by the healer. The patched server writes such objects
          to its log instead.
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
            # The module accepts wait_timeout but ignores it. The action plugin does the waiting,
            # because a module cannot print progress.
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
