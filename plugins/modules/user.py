#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: user
short_description: Manage a user in MinIO's built-in identity provider
version_added: 1.0.0
description:
  - Creates, changes and removes one user, its status and the policies that are attached to it.
  - With LDAP enabled, the server has no built-in users and this module fails. Attach policies to
    LDAP users with M(oracle1.minio.policy_attachment).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the user, which is its access key.
    type: str
    required: true
  state:
    description:
      - Whether the user exists.
      - V(absent) also removes the user's access keys, and the policy C(buckets-user-NAME) unless
        another account has it.
    type: str
    choices: [present, absent]
    default: present
  user_secret_key:
    description: Secret key of the user, at least 8 characters. Required to create it.
    type: str
  update_secret:
    description:
      - When to send the secret key. V(when_different) sends it if the account has another one.
        V(on_create) never changes an existing account's key. V(always) sends the key and reports a
        change on every run.
      - Comparing the key of a disabled account requires the permission C(admin:ExportIAM). Without
        it, the key is sent on every run, unless it is known as the last one sent.
      - If the secret key was changed or the account removed since the task last set it,
        the task fails, because that key may have leaked. Only V(always) sets it again. This needs
        the permissions to manage policies and C(admin:ServerInfo).
    type: str
    choices: [on_create, when_different, always]
    default: when_different
  keep_access_keys:
    description:
      - Access keys (service accounts) of the user that survive a new secret key. The others are
        removed and its temporary credentials are revoked, because whoever had the old secret key
        could have made them.
      - In a manifest, the keys that it lists as service accounts also survive, if they have its
        secret key.
    type: list
    elements: str
    version_added: 2.0.0
  status:
    description: Whether the user can log in. New users are enabled by default.
    type: str
    choices: [enabled, disabled]
  policies:
    description:
      - Names of policies that are attached to the user. They must exist, or be in the same
        manifest.
      - To attach a policy to a user that is managed elsewhere, use
        M(oracle1.minio.policy_attachment). If both modules manage the same user in separate tasks,
        set O(policies_authoritative=false) here and C(authoritative=false) there.
      - Changing the policies of a user that stays disabled needs C(admin:ImportIAM).
    type: list
    elements: str
  policies_authoritative:
    description:
      - Whether policies that are not in O(policies) are detached.
      - Set it to V(false) if others also manage this list.
    type: bool
    default: true
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Create a user with read and write access
  oracle1.minio.user:
    name: edge
    user_secret_key: "{{ edge_secret_key }}"
    policies: [readwrite]

- name: Disable the user, and detach all but one policy
  oracle1.minio.user:
    name: edge
    status: disabled
    policies: [readonly]

- name: Remove the user
  oracle1.minio.user:
    name: edge
    state: absent
"""

RETURN = r"""
rotated:
  description: V(true) if an existing secret key is replaced by another one.
  returned: when the secret key is replaced
  type: bool
  version_added: 2.0.0
removed_access_keys:
  description: The access keys that are removed with the old secret key.
  returned: when the secret key is replaced
  type: list
  elements: str
  version_added: 2.0.0
revoked_tokens:
  description: The access keys of the revoked temporary credentials. After a restart, a node lists
    only those that it has seen since.
  returned: when the secret key is replaced
  type: list
  elements: str
  version_added: 2.0.0
user:
  description:
    - The user's managed fields after the run, in the same format as the options. Empty if the user
      does not exist.
  returned: success
  type: dict
  sample: {name: edge, policies: [readonly], status: disabled}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources import generated
from ansible_collections.oracle1.minio.plugins.module_utils._resources.rotation import (
    changing_account,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.user import USER


def main() -> None:
    run(USER, generated.leftovers, changing_account)


if __name__ == "__main__":
    main()
