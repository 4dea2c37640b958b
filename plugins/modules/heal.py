#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: heal
short_description: Heal a cluster, a bucket or a prefix
version_added: 1.0.0
description:
  - Starts a heal and waits for it to finish. A heal checks the shards of every object on all drives
    and rebuilds missing or corrupt ones.
  - Objects that fail to heal, for example because they are locked, are retried twice at intervals
    of five seconds. There are no retries with O(dry_run) or after more than 1,000 failures.
  - On the patched server, the heal pauses while a node or drive is away that was online at its
    start, and continues where it was. On other releases an interruption fails the task.
  - A running heal of the same objects is stopped first, because it may have been abandoned.
  - MinIO heals replaced drives automatically, without this module. O(action=status) shows the
    progress.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  action:
    description:
      - V(start) starts a heal. V(status) returns the background healing status.
      - V(drives) waits until MinIO has brought O(drives) online and rebuilt their data, which it
        does automatically for replaced drives. If objects have failed, it heals all objects once
        more, and fails with the names of those that still cannot be rebuilt.
    type: str
    choices: [start, status, drives]
    default: start
  drives:
    description:
      - Drives to wait for with O(action=drives), as C(host:path), using the host name and path
        known to the cluster. Defaults to all drives.
    type: list
    elements: str
    default: []
  bucket:
    description:
      - Bucket to heal. If omitted, the whole cluster is healed, including its configuration.
      - A heal of the whole cluster also repairs bucket settings on the patched server. For other
        releases use C(playbooks/heal.yml).
    type: str
  prefix:
    description:
      - Only heal objects in O(bucket) whose key starts with this prefix.
      - May contain only letters, digits and C(/ - _ . ~), because MinIO finds no objects under a
        prefix with other characters.
    type: str
  recursive:
    description: Whether to also heal objects under nested prefixes.
    type: bool
    default: true
  scan_mode:
    description:
      - V(normal) checks that every part of an object exists and has the right size.
      - V(deep) reads every part and verifies its checksum, which takes as long as reading all data.
    type: str
    choices: [normal, deep]
    default: normal
  remove_dangling:
    description:
      - Whether to remove dangling parts that no object references.
      - Regardless of this option, MinIO removes objects that have too few shards left to be read.
    type: bool
    default: false
  dry_run:
    description:
      - Whether to scan without repairing. Objects that would be healed are counted as healed, and
        C(changed) is false.
      - Objects that have too few shards left are counted as failed. Servers up to 2.0.0
        remove them even in a dry run. These objects were already unreadable.
    type: bool
    default: false
  wait:
    description:
      - Whether to wait for the heal to finish. If false, starting a heal counts as a change.
      - The server stops healing after 1,000 unread results. To heal more objects in the background,
        keep waiting enabled and run the task with C(async) and C(poll=0).
    type: bool
    default: true
  wait_timeout:
    description:
      - Maximum seconds to wait. After a timeout, the server heals at most 1,000 more objects.
    type: int
    default: 3600
  state_path:
    description:
      - File in which the patched server's position and the results so far are kept until the heal
        ends. A task with the same options continues there.
      - It starts over if the file is older than a day, or if a node has restarted or a drive has
        come online since that heal began.
    type: path
    version_added: 1.3.0
  use_timeout:
    description:
      - Maximum seconds that a drive may stay offline or unformatted with O(action=drives), and that
        an interrupted heal waits for its nodes and drives.
    type: int
    default: 300
  progress_path:
    description:
      - >-
        File to which a progress line is appended every few seconds during O(wait), such as
        C(minio2:/mnt/minio/drive1 is healing: 512 objects, 43 %, 1.2 GiB of 2.8 GiB, 23.1 MiB/s,
        1 min 10 s left).
      - If omitted and the module runs on the controller, the lines are displayed while the task
        runs.
    type: path
attributes:
  check_mode:
    support: partial
    description: Can run in check mode.
    details:
      - Starts nothing and reports no change. Only a heal can tell what needs repair, and the
        dry run of older servers has side effects.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.stall]
"""

EXAMPLES = r"""
- name: Heal the whole cluster
  oracle1.minio.heal:
  register: result

- name: Check that everything was repaired
  ansible.builtin.assert:
    that: result.heal.failed == 0
    fail_msg: "{{ result.heal.problems | default([]) | join(', ') }}"
    quiet: true

- name: Verify the checksums of one bucket
  oracle1.minio.heal:
    bucket: oracle1-documents
    scan_mode: deep

- name: Wait until a replaced drive is healed
  oracle1.minio.heal:
    action: drives
    drives: ["{{ replaced_drive }}"]  # minio2:/mnt/minio/drive1
    wait_timeout: 86400

- name: Get the background healing status
  oracle1.minio.heal:
    action: status
"""

RETURN = r"""
heal:
  description: The heal result or, with O(action=status), the background healing status.
  returned: success
  type: dict
  contains:
    action:
      description: The requested action.
      type: str
    bucket:
      description: The bucket, empty for the whole cluster.
      returned: when O(action=start)
      type: str
    prefix:
      description: The prefix.
      returned: when O(action=start)
      type: str
    dry_run:
      description: Whether it was a dry run.
      returned: when O(action=start)
      type: bool
    state:
      description: V(finished), V(running) without O(wait), or V(not started) in check mode.
      returned: when O(action=start)
      type: str
    seconds:
      description: Duration in seconds.
      returned: when O(action=start) or O(action=drives)
      type: float
    scanned:
      description: Number of object versions scanned in the first attempt.
      returned: when O(action=start) or O(action=status)
      type: int
    healed:
      description: Objects, buckets and configuration files that were restored, or would be in a dry
        run.
      returned: when O(action=start) or O(action=drives)
      type: int
    failed:
      description: Number of items that could not be healed in any attempt.
      returned: when O(action=start) or O(action=drives)
      type: int
    removed:
      description:
        - Number of objects that the server removed as unrecoverable. Includes objects that a client
          deleted during the heal.
      returned: when O(action=start)
      type: int
    bytes_healed:
      description: Size of the objects that were restored, in bytes. With O(action=status), since
        the servers' start.
      type: int
    problems:
      description:
        - Up to 20 failed objects, each with its version ID, if any, and the server's error.
      returned: when O(action=start)
      type: list
      elements: str
    buckets:
      description:
        - Results per bucket, with the keys C(bucket), C(scanned), C(healed), C(failed), C(removed),
          C(bytes_healed) and C(problems).
      returned: when O(action=start)
      type: list
      elements: dict
      version_added: 1.2.0
    servers_offline:
      description: Servers that did not respond.
      returned: when O(action=status)
      type: list
      elements: str
    items_healed:
      description: Objects that the servers have healed after incomplete writes since their start.
      returned: when O(action=status)
      type: int
    drives:
      description: Drives that are being healed, or those that O(action=drives) waited for.
      returned: when O(action=status) or O(action=drives)
      type: list
      elements: dict
      contains:
        endpoint:
          description: URL or path by which the cluster identifies the drive.
          type: str
        pool:
          description: Index of its pool.
          type: int
        set:
          description: Index of its erasure set in the pool.
          type: int
        healed:
          description: Items healed.
          type: int
        failed:
          description: Items that could not be healed.
          type: int
        bytes_done:
          description: Bytes healed.
          type: int
        bytes_total:
          description: Bytes to heal, as of the server's last scan.
          type: int
        percent:
          description:
            - Percentage of objects scanned, based on the object count of the server's last scan.
          type: int
        bucket:
          description: The bucket that is being healed.
          type: str
        finished:
          description: Whether healing of the drive has finished.
          type: bool
        name:
          description: The drive as C(host:path).
          returned: when O(action=drives)
          type: str
        state:
          description: V(ok), or the fault that the server reports for the drive.
          returned: when O(action=drives)
          type: str
        used:
          description: Bytes used on the drive.
          returned: when O(action=drives)
          type: int
        used_by_others:
          description: Bytes used on the fullest other drive in the same erasure set.
          returned: when O(action=drives)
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
from ansible_collections.oracle1.minio.plugins.module_utils._operations.heal import (
    RULES,
    SPEC,
    prepare,
)


def main() -> None:
    perform("heal", SPEC, prepare, **RULES)


if __name__ == "__main__":
    main()
