#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: group
short_description: Manage a group in MinIO's built-in identity provider
version_added: 1.0.0
description:
  - Creates, changes and removes one group, its members, its status and the policies that are
    attached to it.
  - A group may be empty. When a user is removed, the server takes it out of its groups.
  - With LDAP enabled, the server has no built-in groups and this module fails. Attach policies to
    LDAP groups with M(oracle1.minio.policy_attachment).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the group. Must not contain an equals sign or a comma.
    type: str
    required: true
  state:
    description:
      - Whether the group exists.
      - V(absent) also removes the policy C(buckets-group-NAME) unless
        another account has it.
    type: str
    choices: [present, absent]
    default: present
  status:
    description:
      - Whether the group is enabled. New groups are enabled by default.
      - Members of a disabled group lose all permissions, including their own and those from other
        groups.
    type: str
    choices: [enabled, disabled]
  members:
    description:
      - Names of users that are members. They must exist, or be in the same manifest.
      - Neither the root user nor a service account can be a member.
    type: list
    elements: str
  members_authoritative:
    description:
      - Whether to remove members that are not in O(members).
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  policies:
    description:
      - Names of policies that are attached to the group. They must exist, or be in the same
        manifest.
      - To attach a policy to a group that is managed elsewhere, use
        M(oracle1.minio.policy_attachment). If both modules manage the same group in separate tasks,
        set O(policies_authoritative=false) here and C(authoritative=false) there.
      - Changing the policies of a group that stays disabled needs C(admin:ImportIAM).
    type: list
    elements: str
  policies_authoritative:
    description:
      - Whether policies that are not in O(policies) are detached.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
  force:
    description:
      - Whether to delete a group that still has members. The members are removed from the group
        first.
    type: bool
    default: false
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Create a user
  oracle1.minio.user:
    name: grouped
    user_secret_key: "{{ edge_secret_key }}"

- name: Create a read-only group and add the user to it
  oracle1.minio.group:
    name: readers
    members: [grouped]
    policies: [readonly]

- name: Remove all other members
  oracle1.minio.group:
    name: readers
    members: [grouped]

- name: Remove the group, although it has members
  oracle1.minio.group:
    name: readers
    state: absent
    force: true
"""

RETURN = r"""
group:
  description:
    - The group's managed fields after the run, in the same format as the options. Empty if the
      group does not exist.
  returned: success
  type: dict
  sample: {members: [edge], name: readers, policies: [readonly], status: enabled}
removed_entries:
  description: The names of the entries that the task removes, by option.
  returned: if the task removes entries
  type: dict
  sample: {members: [edge]}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources import generated
from ansible_collections.oracle1.minio.plugins.module_utils._resources.group import GROUP


def main() -> None:
    run(GROUP, generated.leftovers)


if __name__ == "__main__":
    main()
