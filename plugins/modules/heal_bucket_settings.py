#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: heal_bucket_settings
short_description: Internal. Repair outdated copies of bucket settings
version_added: 1.2.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - A drive that was offline while a bucket setting changed keeps the old versioning, object lock,
    policy and other settings. Without the integrity patches, a heal does not repair them.
  - Compares the copies on all drives. If they differ, the module rewrites one setting with the
    value that most nodes report. This makes MinIO save all settings of the bucket to all drives.
  - It does the same if a node has started with default settings, because it reached too few drives.
  - All drives must be online. Runs on one node, as root.
requirements:
  - cryptography
author: The oracle1.minio maintainers (@oracle1)
options:
  endpoints:
    description: URLs of all nodes, not of a load balancer.
    type: list
    elements: str
    required: true
  ca_path:
    description: CA bundle on the node. Defaults to the system trust store.
    type: path
  access_key:
    description:
      - Access key of an administrator. Defaults to the root credentials of the running MinIO
        process.
    type: str
  secret_key:
    description: The administrator's secret key.
    type: str
  reset_lost:
    description:
      - Instead, reset the settings files of which no drive has a usable copy, including those of
        the server and of IAM. Uses the first endpoint, and needs the default build.
    type: bool
    default: false
    version_added: 1.3.0
attributes:
  check_mode:
    support: full
    description: Lists the buckets that would be repaired.
  diff_mode:
    support: none
    description: There is nothing to compare.
seealso:
  - module: oracle1.minio.heal
"""

EXAMPLES = r"""
- name: Repair the bucket settings that a drive missed
  oracle1.minio.heal_bucket_settings:
    endpoints: [https://minio1:9001, https://minio2:9001, https://minio3:9001]
    ca_path: /etc/minio/certs/CAs/ca.crt
  run_once: true
"""

RETURN = r"""
repaired:
  description: The buckets whose settings were saved again, or the settings that were reset.
  returned: success
  type: list
  elements: str
problems:
  description: Buckets that could not be compared or repaired, with the reason.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._node import (
    bucket_settings,
    damage,
    process,
)
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "endpoints": {"type": "list", "elements": "str", "required": True},
            "ca_path": {"type": "path"},
            "access_key": {"type": "str", "no_log": False},
            "secret_key": {"type": "str", "no_log": True},
            "reset_lost": {"type": "bool", "default": False},
        },
        required_together=[("access_key", "secret_key")],
        supports_check_mode=True,
    )
    params = module.params
    try:
        given = params["access_key"], params["secret_key"]
        account = given if given[0] else process.account("minio.service")
        nodes = [Node(endpoint, params["ca_path"]) for endpoint in params["endpoints"]]
        if params["reset_lost"]:
            reset = damage.reset_settings(nodes[0], account, act=not module.check_mode)
            module.exit_json(changed=bool(reset), repaired=reset, problems=[])
        repaired, problems = bucket_settings.repair(nodes, account, act=not module.check_mode)
    except Problem as problem:
        module.fail_json(
            msg=f"cannot reset lost settings: {problem}. All nodes must run the default build"
        )
    except (OSError, ValueError) as error:
        module.fail_json(msg=str(error))
    module.exit_json(changed=bool(repaired), repaired=repaired, problems=problems)


if __name__ == "__main__":
    main()
