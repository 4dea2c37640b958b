#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: service
short_description: Restart, freeze and unfreeze all servers of a cluster
version_added: 1.0.0
description:
  - Restarts all servers at once, and waits until every server that was online responds with a newer
    start time. Clients see a few seconds of downtime. For a rolling restart, use
    C(playbooks/restart.yml).
  - Freezes and unfreezes the S3 API. While it is frozen, S3 requests hang and the admin API keeps
    working.
  - There is no stop action, because stopped servers cannot be started through the API.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  action:
    description:
      - V(restart) restarts all servers, in every run.
      - V(freeze) and V(unfreeze) are idempotent.
      - MinIO counts freezes, so a server that was frozen twice must be unfrozen twice. V(unfreeze)
        repeats until S3 requests succeed. A restart also unfreezes.
    type: str
    choices: [restart, freeze, unfreeze]
    required: true
  wait_timeout:
    description: Maximum seconds to wait for the servers after a restart.
    type: int
    default: 300
  probe_timeout:
    description:
      - Seconds after which an unanswered S3 request counts as frozen, provided that the admin API
        responds. MinIO offers no other way to detect a freeze.
    type: float
    default: 5
attributes:
  check_mode:
    support: full
    description: Reports what would be done. Sends only read requests.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Restart all servers at once
  oracle1.minio.service:
    action: restart

- name: Freeze the S3 API
  oracle1.minio.service:
    action: freeze
    probe_timeout: 2

- name: Unfreeze the S3 API
  oracle1.minio.service:
    action: unfreeze
    probe_timeout: 2
"""

RETURN = r"""
service:
  description: The result of the action.
  returned: success
  type: dict
  contains:
    action:
      description: The requested action.
      type: str
    servers:
      description: The servers that were restarted.
      returned: when O(action=restart)
      type: list
      elements: str
    seconds:
      description: Seconds until all servers responded again. 0 in check mode.
      returned: when O(action=restart)
      type: float
    frozen:
      description: Whether S3 requests are frozen now.
      returned: when O(action) is V(freeze) or V(unfreeze)
      type: bool
  sample: {action: restart, seconds: 1.3, servers: ["minio1:9000", "minio2:9000", "minio3:9000"]}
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
from ansible_collections.oracle1.minio.plugins.module_utils._operations.service import SPEC, prepare


def main() -> None:
    perform("service", SPEC, prepare)


if __name__ == "__main__":
    main()
