#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: bucket_rewind
short_description: Restore a versioned bucket to an earlier time
version_added: 1.3.0
description:
  - Gives each key the content that it had at O(time). The server copies the old version, with its
    metadata, tags and encryption. A key that did not exist gets a delete marker.
  - Changes only keys that differ, and removes no version, so the restore can be undone. If it is
    interrupted, the next run completes it.
  - If a key cannot be restored, the others still are. The task then fails and names the key. So it
    does for a key that a client has changed meanwhile.
  - It reads only this cluster's versions. The playbook C(rewind.yml) also reads the replicas.
  - Two versions that differ only in their ETag are downloaded up to the first different bytes.
  - The collection's C(docs/restore.md) lists what a restore cannot bring back.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  bucket:
    description: Name of the bucket. Its versioning must be enabled.
    type: str
    required: true
  time:
    description:
      - Date and time with a time zone, such as V(2026-01-31T13:55+01:00) or
        V(2026-01-31T12:55:00.250Z). Changes up to and including this millisecond are kept.
      - A time as C(mc ls) prints it, such as V(2026-01-31 13:55:02 CET), includes its whole second.
    type: str
    required: true
  prefix:
    description: Restore only keys that begin with this prefix. For all keys, leave it out; an empty
      value is rejected.
    type: str
    default: ""
  key:
    description: Restore only this key. It cannot be combined with O(prefix).
    type: str
    default: ""
    version_added: 1.4.0
  allow_empty:
    description: Accept a time at which the bucket had no object.
    type: bool
    default: false
    version_added: 1.4.0
  delete_new:
    description:
      - Whether keys that did not exist at O(time) get a delete marker. They look like keys
        whose older versions have all been removed.
    type: bool
    default: true
  progress_path:
    description: File for progress lines. Without it, a task on the controller displays them.
    type: path
attributes:
  check_mode:
    support: full
    description: Returns the plan. Sends only read requests.
  diff_mode:
    support: none
    description: The result lists the keys.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Restore the invoices to 13:55
  oracle1.minio.bucket_rewind:
    bucket: oracle1-backups
    prefix: invoices/
    time: "2026-01-31T13:55+01:00"
  register: rewound

- name: Undo the restore
  oracle1.minio.bucket_rewind:
    bucket: oracle1-backups
    prefix: invoices/
    time: "{{ rewound.bucket_rewind.undo_time }}"
"""

RETURN = r"""
bucket_rewind:
  description: The changes, or the plan in check mode. Each list has at most 1,000 entries.
  returned: success or failure of keys
  type: dict
  contains:
    time:
      description: O(time) in UTC.
      type: str
    undo_time:
      description:
        - The value of O(time) that brings back the state before this task. It is also displayed
          before the first change.
        - After an interruption, it is that of the first run, from C(~/.cache/oracle1.minio).
      type: str
    prefix:
      description: O(prefix), as the module has received it.
      type: str
      version_added: 1.4.0
    counts:
      description: Number of keys that are C(restored), C(deleted), C(failed) and C(unchanged).
      type: dict
    bytes:
      description: Size of the restored versions, which the bucket grows by.
      type: int
    restored:
      description: Keys that got a copy of their old version.
      type: list
      elements: str
    deleted:
      description: Keys that got a delete marker.
      type: list
      elements: str
    failed:
      description: Keys that cannot be restored, each with the reason.
      type: list
      elements: str
requests:
  description: Number of requests sent to the server.
  returned: success or failure of keys
  type: dict
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._recovery.rewind import SPEC, prepare


def main() -> None:
    perform("bucket_rewind", SPEC, prepare)


if __name__ == "__main__":
    main()
