#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: pool_content_info
short_description: Internal. Find objects that a decommission or rebalance would damage
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Counts objects and incomplete uploads by reading this node's drives directly.
  - With O(endpoint), compares each object with the S3 listing and reports the objects that a
    decommission or rebalance would damage. The damage occurs because MinIO moves a pool's objects
    without checking the other pools.
  - Runs on the node, as root.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  drives:
    description: Mount points of this node's drives. All must belong to the pool to scan.
    type: list
    elements: path
    required: true
  endpoint:
    description:
      - URL of this node's own API, with a host name that matches its certificate. If omitted,
        objects are not compared.
    type: str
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
  unit:
    description: Name of the systemd unit.
    type: str
    default: minio.service
  set_aside:
    description:
      - Whether to move superseded copies to C(.minio.sys/superseded) on their drives, which MinIO
        ignores. Nothing is deleted.
      - Clients must not write during the move.
    type: bool
    default: false
  settings:
    description: Superseded settings to move as well, by their paths in RV(content.settings).
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    description: Scans without moving anything.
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
        - Objects whose key is nested under another object's key in this pool. A server without the
          patches for DATA-7 and DATA-8 deletes them after it moves the parent object.
      type: dict
    superseded:
      description:
        - Null versions that are older than the version that S3 serves. After a move, MinIO would
          serve the old data again.
      type: dict
    stuck:
      description:
        - Superseded copies that cannot be moved, because their directory also contains other
          versions or objects.
      type: dict
    markers:
      description:
        - Delete markers whose object is in another pool. MinIO does not move them, so the deleted
          object would reappear.
      type: dict
    uploads:
      description: Multipart uploads that are neither completed nor aborted.
      type: int
    settings:
      description:
        - Server settings, bucket settings and accounts, by their path on the drive, each with the
          time of the newest copy in milliseconds.
      type: dict
    due:
      description: Number of superseded copies that were moved or need to be moved.
      type: int
    drives:
      description: Number of drives scanned.
      type: int
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import pool_content as pool
from ansible_collections.oracle1.minio.plugins.module_utils._node import process
from ansible_collections.oracle1.minio.plugins.module_utils._node.health import Node


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "drives": {"type": "list", "elements": "path", "required": True},
            "endpoint": {"type": "str"},
            "ca_path": {"type": "path"},
            "access_key": {"type": "str", "no_log": False},
            "secret_key": {"type": "str", "no_log": True},
            "unit": {"type": "str", "default": "minio.service"},
            "set_aside": {"type": "bool", "default": False},
            "settings": {"type": "list", "elements": "str", "default": [], "no_log": False},
        },
        supports_check_mode=True,
    )
    given = module.params
    try:
        account = (
            (given["access_key"], given["secret_key"])
            if given["access_key"]
            else process.account(given["unit"])
        )
        server = (
            pool.Server(Node(given["endpoint"], given["ca_path"]), *account)
            if given["endpoint"]
            else None
        )
        found = pool.survey(
            pool.folders(given["drives"]),
            server,
            given["settings"],
            given["set_aside"] and not module.check_mode,
        )
    except (OSError, ValueError, pool.Unreadable) as error:
        module.fail_json(msg=f"Cannot read the pool's content: {error}")
    module.exit_json(changed=given["set_aside"] and found["due"] > 0, content=found)


if __name__ == "__main__":
    main()
