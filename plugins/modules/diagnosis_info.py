#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: diagnosis_info
short_description: Gather what a host's logs, drives and configuration say of its part of a cluster
version_added: 1.0.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Reads the journal of the units, the load balancer's log of requests, the kernel's errors,
    mounts, and configurations with their secrets hidden.
  - Changes nothing. M(oracle1.minio.diagnosis_archive) makes one archive of the results of many
    hosts.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  units:
    description: Units whose state and journal are read. One that the host does not have is left
      out.
    type: list
    elements: str
    default: [minio.service, nginx.service]
  access_log:
    description: The load balancer's log of requests, one JSON object a line. Empty for none.
    type: str
    default: /var/log/nginx/minio_access.log
  configurations:
    description: Files to take along. What is assigned to a variable whose name speaks of a secret
      is hidden.
    type: list
    elements: path
    default: [/etc/default/minio, /etc/nginx/nginx.conf]
  commands:
    description: Commands whose output is taken along, such as those that print versions. One that
      is missing is left out.
    type: list
    elements: list
    default: [[/usr/local/bin/minio, --version], [nginx, -v], [uname, -a], [timedatectl]]
  hours:
    description: How far back the journal is read.
    type: int
    default: 24
  lines:
    description: How many lines of each log are read, from its end.
    type: int
    default: 20000
  slow_seconds:
    description: A request that takes this long is slow.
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
- name: Look at the host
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
  description: The server's errors, those that differ in numbers only together, with C(message),
    C(api), C(count) and C(last).
  returned: success
  type: list
  elements: dict
requests:
  description: The load balancer's log in short, with C(requests), C(statuses), C(nodes), C(failed),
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
  description: Texts for the archive by file name.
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
