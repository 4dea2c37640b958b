#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: kms_key
short_description: Create a key in the server's KMS
version_added: 1.0.0
description:
  - Creates a key for bucket encryption in the key management service (KMS) that the server uses.
  - The server checks for a key by encrypting and decrypting with it, so an existing but unusable
    key fails the task.
  - The built-in KMS has only the key in C(MINIO_KMS_SECRET_KEY) and cannot create others. Check
    mode does not test whether the KMS can create keys.
  - Needs the permissions C(admin:KMSKeyStatus) and C(admin:KMSCreateKey).
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description: Name of the key.
    type: str
    required: true
  state:
    description:
      - Whether the key should exist. MinIO cannot delete keys, so V(absent) fails if the key
        exists.
    type: str
    choices: [present, absent]
    default: present
attributes:
  check_mode:
    support: full
    description: Predicts what a run would change. Sends no write requests.
  diff_mode:
    support: full
    description:
      - Shows the key before and after. An empty dictionary means that the key does not exist.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Create a key for bucket encryption
  oracle1.minio.kms_key:
    name: oracle1-models
"""

RETURN = r"""
kms_key:
  description: The key as it is after the run. Empty when it does not exist.
  returned: success
  type: dict
  sample: {name: oracle1-models}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.kms import KMS_KEY


def main() -> None:
    run(KMS_KEY)


if __name__ == "__main__":
    main()
