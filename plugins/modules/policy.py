#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: policy
short_description: Manage an IAM policy
version_added: 1.0.0
description:
  - Creates, changes and removes one policy, which can be attached to users and groups by its name.
  - Deleting an attached policy fails, and the error lists the users and groups that have it.
    Built-in policies such as V(readwrite) can be modified but not deleted.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the policy.
    type: str
    required: true
  state:
    description: Whether the policy exists.
    type: str
    choices: [present, absent]
    default: present
  policy:
    description:
      - The policy document. It is normalized before comparison, so order does not matter and a
        single string equals a one-item list.
      - Required to create a policy.
    type: dict
  guard:
    description:
      - Whether to add Deny statements for two dangerous operations that C(s3:*) allows.
      - The first denies keys with a C(..) segment, such as C(../other/key). On unpatched servers, a
        bulk delete can use them to reach other buckets (SN-2026-020).
      - The second denies C(s3:ReplicateObject), unless the policy allows that action explicitly.
        Other clusters need it to replicate to this one, but it also allows overwriting locked
        versions. The Deny names the resources of the wildcard, and there also overrides the
        account's other policies.
      - Defaults to true if O(policy) is set. The returned policy omits these statements.
    type: bool
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.resource]
"""

EXAMPLES = r"""
- name: Let users with this policy read models
  oracle1.minio.policy:
    name: models-read
    policy:
      Version: "2012-10-17"
      Statement:
        - Effect: Allow
          Action: [s3:GetBucketLocation, s3:ListBucket]
          Resource: arn:aws:s3:::oracle1-models
        - Effect: Allow
          Action: s3:GetObject
          Resource: arn:aws:s3:::oracle1-models/*

- name: Remove the policy
  oracle1.minio.policy:
    name: models-read
    state: absent
"""

RETURN = r"""
policy:
  description:
    - The policy's managed fields after the run, in the same format as the options. Empty if the
      policy does not exist.
  returned: success
  type: dict
  sample: {name: models-read, policy: {Version: '2012-10-17', Statement: []}}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.policy import POLICY


def main() -> None:
    run(POLICY)


if __name__ == "__main__":
    main()
