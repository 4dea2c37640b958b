#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: restore
short_description: Restore a metadata backup to a cluster
version_added: 1.0.0
description:
  - Decrypts a backup made by the role C(minio_backup) and verifies its checksums. Then restores the
    server configuration, the IAM identities with their secret keys, and the buckets with their
    settings. The backup contains no objects.
  - Identities that were disabled at backup time are disabled after the restore, even if an earlier
    restore was interrupted.
  - With O(drill), it restores no replication, and no targets for events, audit records or logs.
  - The archive is decrypted in memory. Its content is never written to disk or returned.
  - Remote tiers are not in the backup, because MinIO never exports their credentials. Apply the
    manifest to recreate them.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  archive:
    description: Path of the archive C(NAME.tar.cms) on the host that runs the module.
    type: path
    required: true
  key:
    description:
      - The recipient's private key in PEM format. If several keys are concatenated, the first one
        that decrypts the archive is used. Either this or O(key_path) is required.
    type: str
  key_path:
    description: Path of the private key on the host that runs the module.
    type: path
  key_passphrase:
    description: Passphrase of the private key.
    type: str
  cluster:
    description: Name of the cluster. Must match the name recorded in the archive.
    type: str
    required: true
  overwrite:
    description:
      - Whether to restore into a cluster that already has buckets, users or groups. Items with the
        same name as in the backup are overwritten. All others are kept.
    type: bool
    default: false
  replication:
    description: Whether to restore the replication rules.
    type: bool
    default: true
    version_added: 1.5.0
attributes:
  check_mode:
    support: full
    description: Decrypts and verifies the archive, and reports what would be restored.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Restore the latest backup to an empty cluster
  oracle1.minio.restore:
    archive: "{{ backup_archive }}"
    key: "{{ lookup('ansible.builtin.file', 'recipient.key') }}"
    cluster: oracle1
  register: result

- name: Check that everything was restored
  ansible.builtin.assert:
    that: result.restore.problems | length == 0
    fail_msg: "{{ result.restore.problems | join('; ') }}"
    quiet: true
"""

RETURN = r"""
restore:
  description: Summary of the backup's content, and the items that could not be restored.
  returned: success
  type: dict
  contains:
    created:
      description: Creation time of the backup, as a Unix timestamp.
      type: int
    buckets:
      description: Buckets in the backup.
      type: list
      elements: str
    replication:
      description: Buckets whose replication is part of the backup.
      type: list
      elements: str
    identities:
      description: Number of IAM items of each kind in the backup.
      type: dict
      contains:
        policies:
          description: Policies, including built-in ones.
          type: int
        users:
          description: Users.
          type: int
        groups:
          description: Groups.
          type: int
        service_accounts:
          description: Service accounts.
          type: int
    problems:
      description:
        - Items that the server rejected, with its error messages. Always empty in check mode.
      type: list
      elements: str
    restart_needed:
      description:
        - Whether settings such as a notification target load only at a restart. Restart the
          servers, and run the module again with O(overwrite).
      type: bool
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

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._operations.restore import SPEC, prepare


def main() -> None:
    one = [("key", "key_path")]
    perform("restore", SPEC, prepare, required_one_of=one, mutually_exclusive=one)


if __name__ == "__main__":
    main()
