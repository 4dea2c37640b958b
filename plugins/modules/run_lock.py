#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: run_lock
short_description: Internal. Hold a lock on a host until the playbook ends
version_added: 1.2.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
  - Takes a lock that names the user, the playbook and the start time. Waits or fails while another
    run holds it. A run may take its own lock again.
  - A process on the controller renews the lock, and releases it when C(ansible-playbook) ends or is
    killed. If the controller dies, the lock expires within 40 seconds.
  - Warns and continues if the host cannot be reached.
author: The oracle1.minio maintainers (@oracle1)
options:
  path:
    description: The lock file on the host. Its directory is created.
    type: str
    required: true
  timeout:
    description: Seconds to wait for another run.
    type: int
    default: 60
attributes:
  check_mode:
    support: full
    description: Neither takes the lock nor waits for it.
  diff_mode:
    support: none
    description: Nothing is left changed.
"""

EXAMPLES = r"""
- name: Lock the cluster
  oracle1.minio.run_lock:
    path: /run/oracle1-minio/oracle1.lock
  become: true
  run_once: true
"""

RETURN = r"""
held:
  description: Whether this run holds the lock.
  returned: success
  type: bool
waited:
  description: Whether this run had to wait for another run.
  returned: when the lock is held
  type: bool
"""
