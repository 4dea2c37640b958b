#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: tier
short_description: Manage a remote tier
version_added: 1.0.0
description:
  - Adds and removes a remote tier, to which lifecycle rules of buckets can move objects, and sets
    its credential.
  - Before it accepts a tier or new credentials, MinIO writes, reads and deletes a test object in
    the remote bucket. An unreachable backend, a missing bucket or wrong credentials fail the task
    with the server's error.
  - Only the credentials can be changed after creation.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  name:
    description:
      - Name of the tier, in upper case. V(STANDARD) and V(REDUCED_REDUNDANCY) are reserved.
    type: str
    required: true
  state:
    description: Whether the tier should exist. MinIO does not remove a tier that contains objects.
    type: str
    choices: [present, absent]
    default: present
  type:
    description: Type of the remote storage. Required to create a tier.
    type: str
    choices: [minio, s3, azure, gcs]
  tier_endpoint:
    description:
      - Address of the remote service, V(http://host:port) or V(https://host:port).
      - Required for V(minio). Defaults to the public cloud endpoint for V(s3) and V(azure). Not
        used for V(gcs).
    type: str
  bucket:
    description: Existing remote bucket or container. Required to create a tier.
    type: str
  prefix:
    description: Key prefix for the objects in the remote bucket.
    type: str
  tier_region:
    description: Region of the remote bucket.
    type: str
  storage_class:
    description: Remote storage class, for V(s3), V(azure) and V(gcs).
    type: str
  tier_access_key:
    description: Access key, for V(minio) and V(s3). It changes only together with
      O(tier_secret_key).
    type: str
  account_name:
    description: Name of the storage account, for V(azure).
    type: str
  tenant_id:
    description: Tenant ID of a service principal to use instead of the account key, for V(azure).
    type: str
  client_id:
    description: Client ID of the service principal, for V(azure).
    type: str
  tier_secret_key:
    description:
      - The secret for the remote storage. Required to create a tier. For V(minio) and V(s3), this
        is the secret key. For V(azure), it is the account key or, with O(client_id), the client
        secret. For V(gcs), it is the content of C(credentials.json).
    type: jsonarg
    aliases: [account_key, client_secret, credentials]
  update_secret:
    description:
      - When to send the secret. V(when_different) sends a changed secret. V(on_create) keeps an
        existing one. V(always) sends it and reports a change on every run.
      - The server does not reveal a tier's secret. So the module stores a fingerprint in a policy
        C(oracle1-state-tier-*), and sends the secret if that is missing or differs, or if the
        calling account has another secret key than last time. It does not notice a change by other
        tools.
      - The fingerprint requires the permissions C(admin:ServerInfo), C(admin:ListUserPolicies),
        C(admin:CreatePolicy) and C(admin:DeletePolicy). Without them, every run sends the secret.
    type: str
    choices: [on_create, when_different, always]
    default: when_different
  force:
    description:
      - On creation, whether to accept a remote bucket and prefix that already contain data.
      - On removal, whether to remove a tier that contains objects or is unreachable. Its objects
        are then lost.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description:
      - Predicts what a run would change. Sends no write requests and does not contact the remote
        service.
  diff_mode:
    support: full
    description:
      - Shows the managed fields before and after. An empty dictionary means that the object does
        not exist.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Create a tier on another MinIO cluster
  oracle1.minio.tier:
    name: ARCHIVE
    type: minio
    tier_endpoint: "{{ cold_endpoint }}"
    bucket: cold
    prefix: edge
    tier_access_key: "{{ cold_access_key }}"
    tier_secret_key: "{{ cold_secret_key }}"

- name: Set the tier's credentials, if they have changed
  oracle1.minio.tier:
    name: ARCHIVE
    tier_access_key: "{{ cold_access_key }}"
    tier_secret_key: "{{ cold_secret_key }}"

- name: Remove the tier
  oracle1.minio.tier:
    name: ARCHIVE
    state: absent
"""

RETURN = r"""
tier:
  description:
    - The tier's managed fields after the run, without credentials. Empty if the tier does not
      exist.
  returned: success
  type: dict
  sample: {name: ARCHIVE, type: minio, endpoint: "https://minio.example.com:9000", bucket: cold}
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
from ansible_collections.oracle1.minio.plugins.module_utils._resources.tier import TIER


def main() -> None:
    run(TIER)


if __name__ == "__main__":
    main()
