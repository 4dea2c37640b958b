#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: benchmark
short_description: Internal. Measure the network and S3
version_added: 1.4.0
description:
  - Internal. For the roles of this collection, not for your playbooks.
author: The oracle1.minio maintainers (@oracle1)
extends_documentation_fragment:
  - oracle1.minio.connection
options:
  drives:
    description: The result of M(oracle1.minio.drive_speed) for each node.
    type: dict
    default: {}
  probes:
    description: The result of M(oracle1.minio.endpoint_info) with C(timed) for each node.
    type: dict
    default: {}
    version_added: 1.5.0
  usable:
    description: The share of the raw capacity that holds data.
    type: float
    required: true
  confirmed:
    description: Whether a cluster that has objects may be loaded.
    type: bool
    default: false
attributes:
  check_mode:
    support: full
    description: Measures nothing.
  diff_mode:
    support: none
    description: Leaves nothing behind.
"""

EXAMPLES = r"""
- name: Measure the network and S3
  oracle1.minio.benchmark:
    usable: 0.67
  check_mode: true
"""

RETURN = r"""
benchmark:
  description: Its C(table) has the results, the bottleneck and the slow parts, as lines.
  returned: success
  type: dict
requests:
  description: Number of reads and writes that were sent.
  returned: success
  type: dict
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._operations import benchmark


def main() -> None:
    perform("benchmark", benchmark.SPEC, benchmark.prepare)


if __name__ == "__main__":
    main()
