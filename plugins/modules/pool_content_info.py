#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: pool_content_info
short_description: Internal. List what a node's drives hold
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Counts objects and incomplete uploads by reading this node's drives directly.
  - Runs on the node, as root.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  drives:
    description: Mount points of this node's drives. All must belong to the pool to scan.
    type: list
    elements: path
    required: true
attributes:
  check_mode:
    description: Only reads.
    support: full
  diff_mode:
    description: There is nothing to show.
    support: none
seealso:
  - module: oracle1.minio.pool
"""

EXAMPLES = r"""
- name: Look for objects that a decommission has left behind
  oracle1.minio.pool_content_info:
    drives: [/mnt/minio/drive1]
  register: left
  failed_when: left.content.objects.count > 0
"""

RETURN = r"""
content:
  description:
    - The scan result. Each category has a C(count) and the first C(names), as C(bucket/key), once
      per drive.
  returned: success
  type: dict
  contains:
    objects:
      description: Objects in buckets, regardless of their versions.
      type: dict
    nested:
      description:
        - Objects whose key is nested under another object's key in this pool. A server with the
          fault DATA-8 does not list or heal them.
      type: dict
    uploads:
      description: Multipart uploads that are neither completed nor aborted.
      type: int
    settings:
      description:
        - Server settings, bucket settings and accounts, by their path on the drive, each with the
          time of the newest copy in milliseconds.
      type: dict
    drives:
      description: Number of drives scanned.
      type: int
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import pool_content as pool


def main() -> None:
    module = AnsibleModule(
        argument_spec={"drives": {"type": "list", "elements": "path", "required": True}},
        supports_check_mode=True,
    )
    try:
        found = pool.survey(pool.folders(module.params["drives"]))
    except (OSError, pool.Unreadable) as error:
        module.fail_json(msg=f"Cannot read the pool's content: {error}")
    module.exit_json(changed=False, content=found)


if __name__ == "__main__":
    main()
