#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: bucket_policy_info
short_description: Internal. Read the bucket policies of a server that ignores their Deny
version_added: 2.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Queries the server that runs on this node's drives, however it was installed, with the root
    credentials of its process.
  - Runs on the node, as root.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  drives:
    description: Mount points of this node's drives.
    type: list
    elements: path
    required: true
  hosts:
    description: Names or addresses of this node, at one of which the server listens.
    type: list
    elements: str
    default: [127.0.0.1]
  access_key:
    description: An administrator's access key, for a cluster in which root is disabled.
    type: str
  secret_key:
    description: The secret key of O(access_key).
    type: str
attributes:
  check_mode:
    description: Only reads.
    support: full
  diff_mode:
    description: There is nothing to show.
    support: none
seealso:
  - module: oracle1.minio.bucket
"""

EXAMPLES = r"""
- name: Read the policies before an update
  oracle1.minio.bucket_policy_info:
    drives: [/mnt/minio/drive1]
  register: found
"""

RETURN = r"""
policies:
  description:
    - The policies by bucket. Empty if no server runs, or if it applies a Deny to accounts.
  returned: always
  type: dict
error:
  description: Why the policies could not be read, or empty.
  returned: always
  type: str
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._api.errors import Problem
from ansible_collections.oracle1.minio.plugins.module_utils._facts import running_servers
from ansible_collections.oracle1.minio.plugins.module_utils._node.bucket_policies import unenforced


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "drives": {"type": "list", "elements": "path", "required": True},
            "hosts": {"type": "list", "elements": "str", "default": ["127.0.0.1"]},
            "access_key": {"type": "str", "no_log": False},
            "secret_key": {"type": "str", "no_log": True},
        },
        required_together=[("access_key", "secret_key")],
        supports_check_mode=True,
    )
    params = module.params
    administrator = (params["access_key"], params["secret_key"]) if params["access_key"] else None
    own = {os.path.realpath(path) for path in params["drives"]}
    policies, error = {}, ""
    for server in running_servers.find():
        if own & {os.path.realpath(drive["directory"] or "/") for drive in server["drives"]}:
            try:
                policies = unenforced(server, params["hosts"], administrator)
            except Problem as problem:
                error = str(problem)
    module.exit_json(changed=False, policies=policies, error=error)


if __name__ == "__main__":
    main()
