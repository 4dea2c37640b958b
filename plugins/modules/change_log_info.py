#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: change_log_info
short_description: Internal. Search a node's log of writes and deletes
version_added: 2.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Changes nothing. Requires root, and only the Python standard library on the host.
author: The oracle1.minio maintainers (@oracle1)
options:
  directory:
    description: The directory of the log.
    type: path
    required: true
  object:
    description: V(BUCKET/KEY), V(BUCKET/PREFIX/) or V(BUCKET).
    type: str
    required: true
  before:
    description: Times in the log's format. With them, the module returns only RV(earlier).
    type: list
    elements: str
    version_added: 3.0.0
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Find the changes of an object
  oracle1.minio.change_log_info:
    directory: /var/log/minio-changes
    object: reports/q1.pdf
  become: true
"""

RETURN = r"""
changes:
  description:
    - C(entries) has the newest 100 entries that match.
    - C(groups) has the C(count) and the C(first) and C(last) time of all, for each C(account) and
      C(event).
    - Empty if the node has no log.
  returned: without O(before)
  type: dict
earlier:
  description: For each time of O(before), that of the last earlier entry, or an empty string.
  returned: with O(before)
  type: dict
  version_added: 3.0.0
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._node import change_log

SPEC = {
    "directory": {"type": "path", "required": True},
    "object": {"type": "str", "required": True},
    "before": {"type": "list", "elements": "str"},
}


def main() -> None:
    module = AnsibleModule(SPEC, supports_check_mode=True)
    folder, path = Path(module.params["directory"]), module.params["object"]
    if times := module.params["before"]:
        module.exit_json(changed=False, earlier=change_log.latest_before(folder, path, times))
    found = change_log.search(folder, path) if folder.is_dir() else {}
    module.exit_json(changed=False, changes=found)


if __name__ == "__main__":
    main()
