#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: diagnosis_info
short_description: Internal. Collect a host's logs, mounts and configuration for troubleshooting
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Reads the units' journals, the load balancer's access log, kernel errors, mounts, and
    configuration files with secrets redacted.
  - Changes nothing. M(oracle1.minio.diagnosis_archive) packs the results of all hosts into one
    archive.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  units:
    description:
      - Units whose state and journal to read. Units that do not exist on the host are skipped.
    type: list
    elements: str
    default: [minio.service, nginx.service]
  access_log:
    description: The load balancer's access log, with one JSON object per line. Empty to skip it.
    type: str
    default: /var/log/nginx/minio_access.log
  configurations:
    description:
      - Configuration files to include. Values of variables whose names suggest a secret are
        redacted.
    type: list
    elements: path
    default: [/etc/default/minio, /etc/nginx/nginx.conf]
  commands:
    description:
      - Commands whose output to include, such as version commands. Missing commands are skipped.
    type: list
    elements: list
    default: [[/usr/local/bin/minio, --version], [nginx, -v], [uname, -a], [timedatectl]]
  hours:
    description: Hours of journal history to read.
    type: int
    default: 24
  lines:
    description: Number of lines to read from the end of each log.
    type: int
    default: 20000
  slow_seconds:
    description: Requests that take at least this many seconds count as slow.
    type: float
    default: 5
attributes:
  check_mode:
    support: full
    description: It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Collect the host's diagnostics
  oracle1.minio.diagnosis_info:
    hours: 2
  register: seen
"""

RETURN = r"""
units:
  description: State of each unit that the host has.
  returned: success
  type: dict
errors:
  description:
    - MinIO errors, each with C(message), C(api), C(count) and C(last). Messages that differ only in
      numbers are grouped.
  returned: success
  type: list
  elements: dict
requests:
  description:
    - Summary of the access log, with C(requests), C(statuses), C(nodes), C(failed),
      C(failed_total), C(slow) and C(slow_total).
  returned: success
  type: dict
mounts:
  description: Mounted file systems of drives, with C(path), C(total), C(free), C(inodes_free) and
    C(used_percent).
  returned: success
  type: list
  elements: dict
files:
  description: File contents for the archive, by file name.
  returned: success
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import diagnosis

SPEC = {
    "units": {"type": "list", "elements": "str", "default": ["minio.service", "nginx.service"]},
    "access_log": {"type": "str", "default": "/var/log/nginx/minio_access.log"},
    "configurations": {
        "type": "list",
        "elements": "path",
        "default": ["/etc/default/minio", "/etc/nginx/nginx.conf"],
    },
    "commands": {
        "type": "list",
        "elements": "list",
        "default": [
            ["/usr/local/bin/minio", "--version"],
            ["nginx", "-v"],
            ["uname", "-a"],
            ["timedatectl"],
        ],
    },
    "hours": {"type": "int", "default": 24},
    "lines": {"type": "int", "default": 20000},
    "slow_seconds": {"type": "float", "default": 5},
}


def main() -> None:
    module = AnsibleModule(SPEC, supports_check_mode=True)
    module.exit_json(changed=False, **diagnosis.gather(module.params))


if __name__ == "__main__":
    main()
