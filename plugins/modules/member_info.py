#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: member_info
short_description: Internal. Read a host's cluster membership record and installed components
version_added: 1.2.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Changes nothing. Requires root, and only the Python standard library on the host.
author: The oracle1.minio maintainers (@oracle1)
options: {}
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Read the host's cluster membership
  oracle1.minio.member_info:
  become: true
  register: seen
"""

RETURN = r"""
member:
  description: The host's membership information.
  returned: always
  type: dict
  contains:
    record:
      description: The cluster's members as the last run recorded them here. Empty without a record.
      type: dict
    written:
      description: When the record was written, in seconds since 1970.
      type: float
    nodes:
      description: The nodes in the order of this host's volume list.
      type: list
      elements: str
    pools:
      description: This host's volume list, as the volume arguments of each pool.
      type: list
      elements: list
      version_added: 1.5.0
    installed:
      description: Whether this collection has configured a MinIO server here.
      type: bool
    drill:
      description: Whether the host is marked as one of a drill's test cluster.
      type: bool
      version_added: 2.0.0
    deployed:
      description: The digest of the variables that were last deployed here, or an empty string.
      type: str
      version_added: 2.0.0
    parts:
      description:
        - Components that the host runs, out of V(load_balancer), V(watchdog), V(monitoring),
          V(exporter) and V(server).
      type: list
      elements: str
    vip:
      description: The VIP that the host's keepalived is configured with, or an empty string.
      type: str
      version_added: 1.5.0
    backup:
      description:
        - C(host) is the backup host as recorded here, or an empty string. C(timer) says whether
          this host has the backup timer.
        - C(metrics) says whether it has the node exporter's textfile directory, and C(unreported)
          whether that directory lacks the result of a backup.
      type: dict
      version_added: 1.5.0
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.oracle1.minio.plugins.module_utils._facts import membership


def main() -> None:
    module = AnsibleModule(argument_spec={}, supports_check_mode=True)
    module.exit_json(changed=False, member=membership.found())


if __name__ == "__main__":
    main()
