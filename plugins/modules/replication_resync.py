#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: replication_resync
short_description: Resync buckets to their replication targets
version_added: 1.0.0
description:
  - Starts a resync of replicated buckets and waits for it to finish. Use it after a target has lost
    data or was rebuilt. It is not needed after a target outage, because MinIO catches up
    automatically.
  - The rules must replicate existing objects, as those of M(oracle1.minio.bucket) do by default.
  - Then compares each target with its source, as M(oracle1.minio.bucket_compare) does, and fails if
    a version or delete marker that the rules select is missing or different. This needs O(targets).
  - For a target that it cannot reach or may not list, the module warns, and fails only if the
    source has recorded failures.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  buckets:
    description: Buckets to resync. Defaults to all replicated buckets.
    type: list
    elements: str
    default: []
  action:
    description:
      - V(start) starts a resync for every target that has none running.
      - V(complete) skips targets whose last resync has finished, unless they lack objects.
      - V(initial_sync) finishes the initial sync of each replicated site in O(targets), and sends
        no objects. It copies the users and service accounts that the site lacks, also those that
        were deleted only there, and disables the service accounts that are disabled here. Then it
        waits until every bucket replicates in both directions. Added in 1.4.0.
      - V(status) returns the status and changes nothing.
    type: str
    choices: [start, complete, initial_sync, status]
    default: start
  wait:
    description:
      - Whether to wait for the resync to finish. If so, the task fails when objects could not be
        sent.
    type: bool
    default: true
  wait_timeout:
    description: Maximum seconds to wait. After a timeout, the resync continues on the servers.
    type: int
    default: 3600
  targets:
    description: Accounts with which to list the targets. MinIO does not reveal those that it uses.
    type: list
    elements: dict
    default: []
    version_added: 1.3.0
    suboptions:
      endpoint:
        description: URL of the target, as in the replication rule or the list of sites.
        type: str
        required: true
      connect_to:
        description: URLs to use instead, if only the source can reach O(targets[].endpoint).
        type: list
        elements: str
      bucket:
        description: The target's bucket that this account is for. Defaults to all.
        type: str
      access_key:
        description: Access key on the target.
        type: str
        required: true
      secret_key:
        description: Secret key on the target.
        type: str
        required: true
      ca_content:
        description:
          - CA certificates of the target, as PEM text. Defaults to those of the source. An empty
            string selects the system trust store.
        type: str
  progress_path:
    description:
      - File to which progress lines are appended. If it is not set and the module runs on the
        controller, they are displayed.
    type: path
    version_added: 1.3.0
attributes:
  check_mode:
    support: full
    description: Reports whether a resync would be started. Sends only read requests.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Get the status of the last resync
  oracle1.minio.replication_resync:
    action: status

- name: Resync a bucket to the other site
  oracle1.minio.replication_resync:
    buckets: [oracle1-backups]
    wait_timeout: 86400
    targets:
      - endpoint: "{{ offsite_endpoint }}"
        access_key: "{{ offsite_access_key }}"
        secret_key: "{{ offsite_secret_key }}"
"""

RETURN = r"""
replication_resync:
  description: The targets, each with its current or most recent resync.
  returned: success
  type: dict
  contains:
    targets:
      description: One entry per target.
      type: list
      elements: dict
      contains:
        bucket:
          description: The source bucket.
          type: str
        target:
          description: Address and bucket of the target.
          type: str
        arn:
          description: ARN of the target.
          type: str
        state:
          description: V(none), V(pending), V(ongoing), V(completed), V(failed) or V(canceled).
          type: str
        compared:
          description: Whether this task compared the target with its source.
          type: bool
          version_added: 1.3.0
        replicated:
          description: Data that was replicated.
          type: dict
          contains:
            objects:
              description: Number of objects.
              type: int
            bytes:
              description: Number of bytes.
              type: int
        failed:
          description: Data that failed to replicate.
          type: dict
          contains:
            objects:
              description: Number of objects.
              type: int
            bytes:
              description: Number of bytes.
              type: int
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

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._operations.resync import SPEC, prepare


def main() -> None:
    perform("replication_resync", SPEC, prepare)


if __name__ == "__main__":
    main()
