#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: bucket_compare
short_description: Compare buckets with their copies on another server
version_added: 1.3.0
description:
  - Compares the versions, delete markers, sizes and ETags on two MinIO servers. If they differ, the
    task fails and names the differences. O(endpoint) is the source.
  - Versions are matched by ID, which replication keeps. A copy by C(mc mirror) matches only if both
    buckets are unversioned.
  - An object that a server would only fetch from its replication peer counts as missing.
  - Clients may write meanwhile. Keys that differ are read again until the first difference is
    confirmed. After that, the counts can include writes in transit.
  - Without this collection's patches, MinIO does not list C(a/b) while the object C(a) exists. Such
    keys of the source are not compared.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  target:
    description: The server with the copy. O(validate_certs), O(timeout) and O(retries) apply to it.
    type: dict
    required: true
    suboptions:
      endpoint:
        description: URL of the target, or several for failover.
        type: list
        elements: str
        required: true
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
      proxy_command:
        description: Defaults to O(proxy_command). An empty string connects directly.
        type: str
      bucket:
        description: Name of the copy, if it differs. O(buckets) must then have one entry.
        type: str
  buckets:
    description:
      - Buckets to compare. Defaults to all that the account can see on the source, except the test
        bucket C(oracle1-verify).
    type: list
    elements: str
    default: []
  prefix:
    description: Compare only keys that begin with this prefix.
    type: str
    default: ""
  include:
    description:
      - Further checks, which cost requests per version. V(locks) are retention and legal holds.
      - V(content) downloads both sides, also from tiers. Objects with SSE-C are unreadable for it.
    type: list
    elements: str
    choices: [tags, locks, content]
    default: []
  ignore:
    description:
      - V(extra) accepts versions and delete markers that only the target has.
      - V(etag) accepts another ETag if the bytes are equal, and downloads such versions to check.
        Encryption and part sizes change ETags.
    type: list
    elements: str
    choices: [extra, etag]
    default: []
  wait_timeout:
    description: Seconds to wait for replication to remove a difference.
    type: int
    default: 0
  progress_path:
    description:
      - File to which progress lines are appended. If it is not set and the module runs on the
        controller, they are displayed.
    type: path
attributes:
  check_mode:
    support: full
    description: Only reads.
  diff_mode:
    support: none
    description: Changes nothing.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Check that the other site has every version, with its tags and locks
  oracle1.minio.bucket_compare:
    buckets: [oracle1-backups]
    target:
      endpoint: "{{ offsite_endpoint }}"
      access_key: "{{ offsite_access_key }}"
      secret_key: "{{ offsite_secret_key }}"
    include: [tags, locks]
    ignore: [extra]
    wait_timeout: 60
"""

RETURN = r"""
bucket_compare:
  description: The result of the comparison.
  returned: when both sides were listed, even if they differ
  type: dict
  contains:
    equal:
      description: Whether no difference was found.
      type: bool
    buckets:
      description: The buckets that were compared.
      type: list
      elements: str
    versions:
      description: Number of the source's versions and delete markers that were compared.
      type: int
    counts:
      description: Number of differences for each reason that occurred.
      type: dict
    differences:
      description: The first 1,000 differences.
      type: list
      elements: dict
      contains:
        bucket:
          description: The source bucket.
          type: str
        key:
          description: The object's key. Empty if the whole bucket is missing.
          type: str
        version_id:
          description: ID of the version or delete marker.
          type: str
        reason:
          description:
            - V(missing), V(extra), V(size), V(etag), V(locks), V(tags), V(content), V(unreadable),
              or V(order) if the sides disagree on which of their common versions is the newest.
          type: str
        detail:
          description: Both values, the version's time, or the server's error.
          type: str
requests:
  description: Number of requests sent to the source.
  returned: success
  type: dict
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._operations.compare import SPEC, prepare


def main() -> None:
    perform("bucket_compare", SPEC, prepare)


if __name__ == "__main__":
    main()
