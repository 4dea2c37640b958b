#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: service_account
short_description: Manage a service account (access key) of a user
version_added: 1.0.0
description:
  - Creates, changes and removes one service account, for the caller or for another user.
  - A service account acts on behalf of its parent user. It has its own credentials, and can have an
    expiry time and a policy that restricts its permissions.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  account_access_key:
    description: Access key that identifies the account, 3 to 20 characters.
    type: str
    required: true
  state:
    description: Whether the account exists.
    type: str
    choices: [present, absent]
    default: present
  account_secret_key:
    description: Secret key of the account, 8 to 40 characters. Required to create it.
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
  user:
    description:
      - The parent user. Defaults to the caller. Can only be set at creation.
      - MinIO treats a disabled user as nonexistent.
      - For an LDAP user, give the login name, not the DN.
    type: str
  name:
    description:
      - Display name, up to 32 letters, digits, underscores and hyphens. MinIO cannot clear it once
        it is set.
    type: str
  description:
    description: Description of the account, up to 256 bytes. MinIO cannot clear it once it is set.
    type: str
  status:
    description: Whether the account can log in. New accounts are enabled by default.
    type: str
    choices: [enabled, disabled]
  policy:
    description:
      - Policy document that restricts the permissions inherited from O(user). An empty dictionary
        removes it, so that the account inherits all permissions.
      - The policy is normalized before comparison. If omitted, the existing policy is kept.
    type: dict
  guard:
    description:
      - Whether to add Deny statements for path traversal into other buckets and for replication to
        O(policy), as M(oracle1.minio.policy) does.
      - Defaults to true if the policy is set and not empty.
    type: bool
  expiration:
    description:
      - Expiry time of the account, such as V(2030-01-31T12:00:00Z). An empty string means no
        expiry.
      - MinIO requires a time between 15 minutes and 365 days from now. A missing account with
        an earlier time is not created, and the task warns.
    type: str
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Give the root user an account that may only read models
  oracle1.minio.service_account:
    account_access_key: models-reader
    account_secret_key: "{{ reader_secret_key }}"
    name: reader
    description: Reads models on the edge
    policy:
      Version: "2012-10-17"
      Statement:
        - Effect: Allow
          Action: s3:GetObject
          Resource: arn:aws:s3:::oracle1-models/*

- name: Disable the service account
  oracle1.minio.service_account:
    account_access_key: models-reader
    status: disabled

- name: Remove the service account
  oracle1.minio.service_account:
    account_access_key: models-reader
    state: absent
"""

RETURN = r"""
rotated:
  description: V(true) if an existing secret key is replaced by another one.
  returned: when the secret key is replaced
  type: bool
  version_added: 2.0.0
service_account:
  description:
    - The service account's managed fields after the run, in the same format as the options. Empty
      if the account does not exist.
  returned: success
  type: dict
  sample: {access_key: models-reader, name: reader, status: enabled}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.rotation import (
    changing_account,
)
from ansible_collections.oracle1.minio.plugins.module_utils._resources.service_account import (
    SERVICE_ACCOUNT,
)


def main() -> None:
    run(SERVICE_ACCOUNT, around=changing_account)


if __name__ == "__main__":
    main()
