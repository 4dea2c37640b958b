#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: drive_speed
short_description: Internal. Measure all of a host's drives at once
version_added: 1.4.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
author: The oracle1.minio maintainers (@oracle1)
options:
  paths:
    description: The mount points.
    type: list
    elements: path
    required: true
attributes:
  check_mode:
    support: full
    description: Measures nothing.
  diff_mode:
    support: none
    description: Leaves nothing behind.
"""

EXAMPLES = r"""
- name: Measure all of a host's drives at once
  oracle1.minio.drive_speed:
    paths: [/mnt/minio/drive1]
"""

RETURN = r"""
drives:
  description: Each C(path), with the bytes per second of C(write) and C(read).
  returned: success
  type: list
  elements: dict
"""

from concurrent.futures import ThreadPoolExecutor

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts.drive_speed import measure


def main() -> None:
    spec = {"paths": {"type": "list", "elements": "path", "required": True}}
    module = AnsibleModule(spec, supports_check_mode=True)
    paths = [] if module.check_mode else module.params["paths"]
    try:
        with ThreadPoolExecutor(len(paths) or 1) as pool:
            drives = list(pool.map(measure, paths))
    except OSError as error:
        module.fail_json(
            msg=f"cannot measure {error.filename or ', '.join(paths)}: {error.strerror}"
        )
    module.exit_json(changed=False, drives=drives)


if __name__ == "__main__":
    main()
