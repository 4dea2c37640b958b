#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: pool
short_description: Decommission and rebalance server pools
version_added: 1.0.0
description:
  - Lists the pools of a cluster, decommissions a pool by moving its objects to the other pools, or
    rebalances data across pools.
  - This module does not add or remove pools. That requires changing the command line of all servers
    and restarting them.
  - Starts a decommission or rebalance only if every node is online, and runs a patched build of
    version 1.5.0 or later of this collection. Other servers lose data in a move. Stopping a move
    works on every server.
  - The module cannot tell which patches a custom selection has. C(decommission.yml) and
    C(rebalance.yml) check that, too.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  action:
    description:
      - V(list) returns the pools and changes nothing.
      - V(decommission) moves all objects off O(pool). Changes nothing if the decommission is
        running or complete.
      - V(cancel_decommission) stops a decommission. Moved objects are not moved back, and the pool
        accepts no new objects, even after a restart.
      - V(recommission) also stops a decommission, and the pool accepts new objects again. It needs
        the default build, and fails if the decommission is complete. Added in 1.5.0.
      - V(rebalance) moves objects off pools that are fuller than the cluster average. Changes
        nothing if all pools are within 5 % of the average, which is MinIO's own threshold.
        Fails unless all pools are in the state V(serving).
      - V(stop_rebalance) stops a rebalance.
    type: str
    choices: [list, decommission, cancel_decommission, recommission, rebalance, stop_rebalance]
    default: list
  pool:
    description: The pool's index, or its argument on the servers' command line.
    type: str
  again:
    description: Whether to repeat a completed decommission, to move objects that were left behind.
    type: bool
    default: false
  wait:
    description: Whether to wait for the end of a decommission or rebalance.
    type: bool
    default: false
  wait_timeout:
    description: Maximum seconds to wait. After a timeout, the operation continues on the servers.
    type: int
    default: 3600
  progress_path:
    description:
      - >-
        File to which a progress line is appended every few seconds during O(wait), such as
        C(decommission of pool 2: 812 versions moved: 43 %, 1.2 GiB of 2.8 GiB, 23.1 MiB/s,
        1 min 10 s left).
      - If omitted and the module runs on the controller, the lines are displayed while the task
        runs.
    type: path
attributes:
  check_mode:
    support: full
    description:
      - Reports whether an operation would be started or stopped. Sends only read requests and does
        not wait.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection, oracle1.minio.stall]
"""

EXAMPLES = r"""
- name: List the pools
  oracle1.minio.pool:
  register: result

- name: Decommission the first pool and wait up to a day
  oracle1.minio.pool:
    action: decommission
    pool: "0"
    wait: true
    wait_timeout: 86400
  when: result.pool.pools | length > 1

- name: Rebalance the pools
  oracle1.minio.pool:
    action: rebalance
  when: result.pool.pools | length > 1
"""

RETURN = r"""
pool:
  description: The pools and the rebalance as they are after the run.
  returned: success
  type: dict
  contains:
    uneven:
      description:
        - Whether the pools were unbalanced and no rebalance was running, so that objects were moved
          (or would be, in check mode).
      returned: when O(action=rebalance)
      type: bool
    pools:
      description:
        - The server pools. Empty if the drives are not specified with the V({1...n}) notation,
          because MinIO then reports no pools.
      type: list
      elements: dict
      contains:
        index:
          description: Index of the pool.
          type: int
        name:
          description: The pool's argument on the servers' command line.
          type: str
        state:
          description:
            - V(serving), or the decommission status V(active), V(complete), V(canceled) or
              V(failed).
            - A pool accepts new objects only in the state V(serving).
          type: str
        started:
          description: When the decommission began. Empty when none is active or complete.
          type: str
        total:
          description: Usable capacity in bytes, excluding parity.
          type: int
        free:
          description: Usable free space in bytes, excluding parity.
          type: int
        free_before:
          description: Usable free bytes when the decommission started. 0 if none was started.
          type: int
        moved:
          description: Versions of objects that the decommission has moved.
          type: int
        failed:
          description: Versions that could not be moved.
          type: int
        bytes_moved:
          description: Bytes moved.
          type: int
        bytes_failed:
          description: Bytes that could not be moved.
          type: int
    rebalance:
      description: The current or most recent rebalance.
      type: dict
      contains:
        state:
          description:
            - V(none), V(active), V(complete), V(stopped) or V(failed). Also V(none) if a pool was
              removed after the rebalance.
          type: str
        id:
          description: ID of the rebalance.
          type: str
        objects:
          description: Objects moved.
          type: int
        versions:
          description: Versions moved.
          type: int
        bytes:
          description: Bytes moved, parity included.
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
from ansible_collections.oracle1.minio.plugins.module_utils._operations.pool import (
    RULES,
    SPEC,
    prepare,
)


def main() -> None:
    perform("pool", SPEC, prepare, **RULES)


if __name__ == "__main__":
    main()
