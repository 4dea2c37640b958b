#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: standby
short_description: Internal. Fail over to another site, rebuild the lost one, and fail back
version_added: 1.3.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - The connection options name the primary site. A failover works without it.
author: The oracle1.minio maintainers (@oracle1)
extends_documentation_fragment:
  - oracle1.minio.connection
options:
  action:
    description:
      - The step to run. V(locate) only checks that a rebuild has a source.
      - Each step fails if a replica has another source. V(claim) only checks and records that,
        and creates the backup site's buckets.
      - V(survey), V(settings), V(loaded) and V(recover) are the steps of C(recover.yml).
    type: str
    choices: [failover, locate, rebuild, failback, compare, repair, retrieve, claim, rewind,
      survey, settings, loaded, recover]
    required: true
  cluster:
    description: Name of the primary's cluster.
    type: str
    required: true
  manifest:
    description: The primary's manifest. Accounts without a secret key get their derived one.
    type: json
    required: true
  manifest_file:
    description: A file on the controller with more of the manifest.
    type: path
  standby:
    description: The other site. With site replication, only its tunnel is used.
    type: dict
    suboptions:
      endpoint:
        description: Its URL, as in the replication rules.
        type: str
      access_key:
        description: Access key of an administrator there.
        type: str
      secret_key:
        description: The administrator's secret key.
        type: str
      proxy_command:
        description: The tunnel to it.
        type: str
      primary_endpoint:
        description: URL at which the standby reaches the primary. Defaults to O(endpoint).
        type: str
  backup_site:
    description: Internal. The value of C(minio_backup_site).
    type: dict
    version_added: 3.0.0
    suboptions:
      endpoint:
        description: Its URL.
        type: str
      access_key:
        description: The account that replicates.
        type: str
        default: replicator
      secret_key:
        description: That account's secret key.
        type: str
      ca:
        description: Its CA certificate.
        type: str
      exclude:
        description: Buckets that get no copy.
        type: list
        elements: str
        default: []
  keep:
    description: Whose state stays current for keys that the sites serve differently.
    type: str
    choices: [primary, standby, both]
  takeover:
    description: The value of O(cluster), to confirm that it replaces the source of its replicas.
    type: str
    default: ""
    version_added: 2.0.0
  path:
    description: What V(retrieve) brings back.
    type: str
    default: ""
  time:
    description: The time whose versions V(retrieve) brings back. Empty for now.
    type: str
    default: ""
    version_added: 2.0.0
  prefix:
    description: The prefix that V(rewind) restores in the bucket O(path).
    type: str
    default: ""
    version_added: 3.0.0
  key:
    description: The key that V(rewind) restores in the bucket O(path).
    type: str
    default: ""
    version_added: 3.0.0
  hide_newer:
    description: Whether keys that are newer than O(time) get a delete marker.
    type: bool
    default: false
    version_added: 3.0.0
  allow_empty:
    description: Accept a O(time) at which the bucket had no object.
    type: bool
    default: false
    version_added: 3.0.0
  use_replicas:
    description: Whether a restore to O(time) reads the replicas.
    type: bool
    default: true
    version_added: 3.0.0
  archive:
    description: A backup of the settings, in place of the backup site's newest.
    type: path
    default: ""
    version_added: 3.0.0
  archive_key:
    description: The private key that decrypts the backup.
    type: str
    version_added: 3.0.0
  archive_dir:
    description: Where the backup from the backup site is saved.
    type: path
    version_added: 3.0.0
  problems:
    description: What the module M(oracle1.minio.restore) has not restored before V(loaded).
    type: list
    elements: str
    default: []
    version_added: 3.0.0
  history:
    description: Whether V(retrieve) brings back all versions and delete markers.
    type: bool
    default: false
    version_added: 2.0.0
  newer:
    description: V(restore) or V(skip) a replica's version that is newer than the primary's.
    type: str
    default: ""
    version_added: 2.0.0
  read:
    description: What V(compare) downloads from the replica, and V(retrieve) from the primary.
    type: str
    default: ""
    version_added: 1.5.0
  damaged:
    description: The path in which V(repair) replaces the replica's unreadable versions.
    type: str
    default: ""
    version_added: 2.0.0
  undone:
    description: The path in which V(repair) puts the primary's state on top after an undo.
    type: str
    default: ""
    version_added: 2.0.0
  confirm:
    description: The code of the list of keys that O(undone) selects. A single key needs none.
    type: str
    default: ""
    version_added: 2.0.0
  hosts:
    description: Names and addresses of the primary's hosts, which no tunnel may use.
    type: list
    elements: str
    default: []
  wait_timeout:
    description: Seconds to wait for the copy of a rebuild.
    type: int
    default: 3600
  progress_path:
    description: File to which the module appends its progress.
    type: path
attributes:
  check_mode:
    support: partial
    description: Can run in check mode.
    details: Runs the checks of the step. A failover fails unless the standby is ready.
  diff_mode:
    support: none
    description: The result lists the changes.
"""

EXAMPLES = r"""
- name: Create the applications' accounts on the standby
  oracle1.minio.standby:
    action: failover
    cluster: oracle1
    manifest: "{{ minio_configure_manifest }}"
    standby: "{{ minio_standby }}"
"""

RETURN = r"""
standby:
  description: The result of the step.
  returned: success
  type: dict
  contains:
    endpoint:
      description: URL of the standby.
      type: str
    buckets:
      description: The standby's replicated buckets.
      type: list
      elements: str
    missing:
      description: After a failover, the manifest's buckets that the standby cannot serve.
      type: list
      elements: str
    versions:
      description: Number of the standby's versions that were found on the primary.
      type: int
    restart_needed:
      description: Whether a rebuild must be repeated after a restart of the primary.
      type: bool
    archive:
      description: After V(settings), the path of the backup to restore, or empty.
      type: str
      version_added: 3.0.0
    failure:
      description: After V(loaded) and V(recover), what has not come back, or empty.
      type: str
      version_added: 3.0.0
    report:
      description: Lines for the operator.
      type: list
      elements: str
    changes:
      description: A line for each change.
      type: list
      elements: str
requests:
  description: Number of reads and writes that were sent to the primary.
  returned: success
  type: dict
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._recovery import steps


def main() -> None:
    perform("standby", steps.SPEC, steps.prepare)


if __name__ == "__main__":
    main()
