#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: controller_info
short_description: Internal. Gather the facts about the controller that the preflight checks need
version_added: 1.5.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Imports the libraries that the other modules need, and opens one TCP connection to each URL.
  - Changes nothing. Requires only the Python standard library.
author: The oracle1.minio maintainers (@oracle1)
options:
  endpoints:
    description: URLs of the cluster's API.
    type: list
    elements: str
    default: []
  neighbours:
    description: URLs of hosts in the subnet of the virtual IP (VIP), which may not exist yet.
    type: list
    elements: str
    default: []
  addresses:
    description: IP addresses that may be the controller's own.
    type: list
    elements: str
    default: []
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
"""

EXAMPLES = r"""
- name: Check the controller's way to the cluster
  oracle1.minio.controller_info:
    endpoints: ["https://192.0.2.10:9000"]
  delegate_to: localhost
  register: seen
"""

RETURN = r"""
controller:
  description: The gathered facts.
  returned: always
  type: dict
  contains:
    python:
      description: The Python interpreter that runs modules on the controller.
      type: str
    library_error:
      description: Why a library cannot be imported. Empty if all are there.
      type: str
    endpoints:
      description:
        - For each of O(endpoints), its C(place) as host and port, its C(host) and IP C(address),
          the controller's C(source) address, and the C(error) of DNS or routing.
        - C(answers) is true if the connection was accepted or refused, and so not dropped.
      type: list
      elements: dict
    neighbours:
      description: The same for O(neighbours).
      type: list
      elements: dict
    own:
      description: Those of O(addresses) that the controller has.
      type: list
      elements: str
"""

import sys

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.secrets import register_secrets

from ansible_collections.oracle1.minio.plugins.module_utils._facts import controller


def main() -> None:
    names = {"type": "list", "elements": "str", "default": []}
    module = AnsibleModule(
        argument_spec={"endpoints": names, "neighbours": names, "addresses": names},
        supports_check_mode=True,
    )
    endpoints = module.params["endpoints"]
    # A URL with a password is invalid, but the result must not show that password.
    register_secrets(url.rpartition("@")[0] for url in endpoints if "@" in url)
    ways = controller.ways([*endpoints, *module.params["neighbours"]])
    found = {
        "python": sys.executable,
        "library_error": controller.library_error(),
        "endpoints": ways[: len(endpoints)],
        "neighbours": ways[len(endpoints) :],
        "own": [address for address in module.params["addresses"] if controller.is_own(address)],
    }
    module.exit_json(changed=False, controller=found)


if __name__ == "__main__":
    main()
