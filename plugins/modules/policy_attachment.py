#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: policy_attachment
short_description: Attach policies to a built-in or LDAP user or group
version_added: 1.0.0
description:
  - Attaches policies to one user or group, and detaches them, without managing the user or the
    group itself.
  - Use it for users and groups that are managed elsewhere, by another team or in LDAP. If the
    manifest already contains the user or group, use the option
    O(oracle1.minio.user#module:policies) of M(oracle1.minio.user) or M(oracle1.minio.group)
    instead.
  - Other attached policies are detached unless O(authoritative=false). If a manifest also lists
    policies in the entry of the user or group, the two lists are joined there.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  entity:
    description:
      - The user or group, as V(user:NAME), V(group:NAME), V(ldap_user:DN) or V(ldap_group:DN).
      - LDAP users and groups are identified by DN. Case and spaces after commas are ignored. Escape
        a comma or plus sign inside a value with a backslash.
      - The user or group must exist. Check mode cannot detect a missing LDAP group, because MinIO
        reports it only when a policy is attached.
    type: str
    required: true
  state:
    description:
      - V(present) attaches O(policies).
      - V(absent) detaches O(policies), or all policies if that option is omitted.
    type: str
    choices: [present, absent]
    default: present
  policies:
    description: Names of policies. They must exist, or be in the same manifest. Required unless
      O(state=absent).
    type: list
    elements: str
  authoritative:
    description:
      - Whether policies that are not in O(policies) are detached.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Create a user without policies
  oracle1.minio.user:
    name: attached
    user_secret_key: "{{ edge_secret_key }}"

- name: Attach a policy and keep the other attached policies
  oracle1.minio.policy_attachment:
    entity: user:attached
    policies: [readonly]
    authoritative: false

- name: Attach a policy and detach all others
  oracle1.minio.policy_attachment:
    entity: user:attached
    policies: [writeonly]

- name: Detach all policies
  oracle1.minio.policy_attachment:
    entity: user:attached
    state: absent
"""

RETURN = r"""
policy_attachment:
  description:
    - The attachment's managed fields after the run, in the same format as the options. Empty if the
      attachment does not exist.
  returned: success
  type: dict
  sample: {entity: 'user:edge', policies: [readonly]}
removed_entries:
  description: The names of the entries that the task removes, by option.
  returned: if the task removes entries
  type: dict
  sample: {policies: [consoleAdmin]}
  version_added: 2.0.0
requests:
  description: Number of requests sent to the server.
  returned: success
  type: dict
  contains:
    reads:
      description: Number of read requests.
      type: int
    writes:
      description: Number of write requests. Always 0 in check mode.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.run import run
from ansible_collections.oracle1.minio.plugins.module_utils._resources.policy_attachment import (
    POLICY_ATTACHMENT,
)


def main() -> None:
    run(POLICY_ATTACHMENT)


if __name__ == "__main__":
    main()
