#!/usr/bin/python
# Copyright: (c) 2026, the oracle1.minio maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_info
short_description: Get a cluster's servers, drives, quorum, capacity, healing and replication status
version_added: 1.0.0
description:
  - Queries the admin API for the state of the cluster. The returned keys are the same for all MinIO
    releases.
  - Requires the permission C(admin:ServerInfo). Values of O(gather) other than V(cluster) require
    further permissions.
author:
  - The oracle1.minio maintainers (@oracle1)
options:
  gather:
    description:
      - Which information to gather. Each value costs at least one request.
      - V(cluster) returns servers, drives, quorum, capacity and total usage (one request).
      - V(pools) returns pools with their decommission and rebalance status (two requests).
      - V(healing) returns the background healing status (one request).
      - V(replication) returns the site and bucket replication backlog (three requests, plus one per
        replicated bucket).
      - V(usage) returns the usage of each bucket (one request).
      - V(tiers) returns the remote tiers and their usage (two requests).
      - V(buckets) returns the names of the buckets that the account can see (one request).
      - V(optional_apis) returns the requests to the APIs that are off by default (one request).
    type: list
    elements: str
    choices: [cluster, pools, healing, replication, usage, tiers, buckets, optional_apis]
    default: [cluster]
attributes:
  check_mode:
    support: full
    description: Can run in check mode. It changes nothing.
  diff_mode:
    support: none
    description: There is nothing to compare.
extends_documentation_fragment: [oracle1.minio.connection]
"""

EXAMPLES = r"""
- name: Get the cluster's state
  oracle1.minio.cluster_info:
  register: cluster

- name: Assert that every erasure set can lose another drive
  ansible.builtin.assert:
    that: cluster.info.sets | map(attribute='may_still_lose') | min >= 1
    fail_msg: One more lost drive stops writes.
    quiet: true

- name: Wait until the site replication queue is empty
  oracle1.minio.cluster_info:
    gather: [replication]
  register: behind
  until: behind.info.replication.queued.objects == 0
  retries: 3
  delay: 10
"""

RETURN = r"""
info:
  description: The cluster's state, as reported by the server.
  returned: success
  type: dict
  contains:
    mode:
      description: V(online), or V(initializing) while a server starts.
      type: str
    deployment_id:
      description: Deployment ID of the cluster.
      type: str
    versions:
      description:
        - The distinct MinIO versions that the servers run. A healthy cluster has exactly one.
      type: list
      elements: str
    uptime:
      description: Uptime in seconds of the most recently started server.
      type: int
    servers:
      description: The servers, in the order of pools.
      type: list
      elements: dict
      contains:
        endpoint:
          description: Host and port.
          type: str
        state:
          description: V(online), V(offline) or V(initializing).
          type: str
        version:
          description: MinIO version of the server.
          type: str
        commit:
          description: Source commit of that version.
          type: str
        uptime:
          description: Uptime in seconds.
          type: int
        pool:
          description: Index of its first pool.
          type: int
        drives:
          description: Number of drives in the server.
          type: int
    servers_online:
      description: Servers in state online.
      type: int
    drives:
      description: The drives, in the order of pools and sets.
      type: list
      elements: dict
      contains:
        endpoint:
          description: URL or path by which the cluster identifies the drive.
          type: str
        server:
          description: Address of its server.
          type: str
        path:
          description: Path on its server.
          type: str
        state:
          description: V(ok), or a fault such as V(offline), V(unformatted) or V(corrupt).
          type: str
        healing:
          description: Whether the drive is being healed.
          type: bool
        uuid:
          description: UUID of the drive.
          type: str
        pool:
          description: Index of its pool.
          type: int
        set:
          description: Index of its erasure set in the pool.
          type: int
        index:
          description: Index of the drive in the set.
          type: int
        total:
          description: Size in bytes.
          type: int
        used:
          description: Used bytes.
          type: int
        available:
          description: Free bytes.
          type: int
    drives_online:
      description: Drives in state ok.
      type: int
    drives_healing:
      description: Drives that are being healed.
      type: int
    backend:
      description: The storage backend and its erasure coding settings.
      type: dict
      contains:
        type:
          description: V(Erasure), or V(FS) for the legacy single-drive backend.
          type: str
        standard_parity:
          description: Parity drives of the standard storage class.
          type: int
        reduced_parity:
          description: Parity drives of the reduced redundancy class.
          type: int
    sets:
      description: The erasure sets.
      type: list
      elements: dict
      contains:
        pool:
          description: Index of the pool.
          type: int
        set:
          description: Index of the set in the pool.
          type: int
        drives:
          description: Drives in the set.
          type: int
        online:
          description: Drives in state ok.
          type: int
        healing:
          description: Drives that are being healed.
          type: int
        parity:
          description: Parity drives of the standard storage class.
          type: int
        data:
          description: Data drives.
          type: int
        read_quorum:
          description: Number of drives required for reads.
          type: int
        write_quorum:
          description: Number of drives required for writes.
          type: int
        write_quorum_met:
          description: Whether enough drives are online for writes.
          type: bool
        may_still_lose:
          description: Number of additional drives that can fail before writes stop.
          type: int
    write_quorum:
      description: Whether every set has enough drives for writes.
      type: bool
    capacity:
      description: Raw and usable capacity.
      type: dict
      contains:
        raw_total:
          description: Bytes of all drives.
          type: int
        raw_free:
          description: Bytes free on all drives.
          type: int
        usable_total:
          description: Usable capacity in bytes, excluding parity.
          type: int
        usable_free:
          description: Usable free space in bytes, excluding parity.
          type: int
    usage:
      description: Total usage as of the server's last scan, which may be minutes old.
      type: dict
      contains:
        buckets:
          description: Number of buckets.
          type: int
        objects:
          description: Number of objects.
          type: int
        versions:
          description: Number of versions.
          type: int
        delete_markers:
          description: Number of delete markers.
          type: int
        size:
          description: Bytes of objects.
          type: int
    pools:
      description:
        - The server pools. Empty if the drives are not specified with the V({1...n}) notation,
          because MinIO then reports no pools.
      returned: when O(gather) has V(pools)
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
      returned: when O(gather) has V(pools)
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
    healing:
      description: Background healing status.
      returned: when O(gather) has V(healing)
      type: dict
      contains:
        servers_offline:
          description: Servers that did not respond.
          type: list
          elements: str
        scanned:
          description: Number of items scanned by background healing.
          type: int
        items_healed:
          description: Objects healed after incomplete writes since the servers' start.
          type: int
        bytes_healed:
          description: Total size of these objects in bytes.
          type: int
        drives:
          description: Drives that are being healed.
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
                - Percentage of objects scanned, based on the object count of the server's last
                  scan.
              type: int
            bucket:
              description: The bucket that is being healed.
              type: str
            finished:
              description: Whether healing of the drive has finished.
              type: bool
    replication:
      description:
        - Replication backlog and statistics, as counted by the responding server since it started.
      returned: when O(gather) has V(replication)
      type: dict
      contains:
        backlog:
          description:
            - The changes that have not reached a replica, for each replicated bucket. Unlike the
              other figures, these survive a restart, and cover all nodes that are online.
            - Empty if the server's build does not count them, or if the account lacks the
              permission C(admin:Prometheus).
          type: list
          elements: dict
          version_added: 1.3.0
          contains:
            bucket:
              description: Name of the bucket.
              type: str
            versions:
              description: Number of versions and delete markers.
              type: int
            age:
              description: Age of the oldest change in seconds.
              type: int
        replicated:
          description: The buckets that have replication rules.
          type: list
          elements: str
          version_added: 2.0.0
        unprotected:
          description: The buckets that no rule replicates as a whole, each with the reason.
          type: dict
          version_added: 1.4.0
        linked:
          description: Whether site replication is enabled.
          type: bool
        sites:
          description: The sites.
          type: list
          elements: dict
          contains:
            name:
              description: Name of the site.
              type: str
            endpoint:
              description: URL at which the other sites reach this site.
              type: str
            deployment_id:
              description: Deployment ID of the site.
              type: str
            self:
              description: Whether this is the queried site.
              type: bool
            online:
              description:
                - Whether the queried site can reach this site. Null until data has been sent to it.
              type: bool
            latency:
              description: Latency to this site in milliseconds.
              type: float
            replicated:
              description: Data replicated so far.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
            failed:
              description: Failed replication attempts.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
            failed_last_hour:
              description: Failed replication attempts in the last hour.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
        differences:
          description: Number of items of each kind that are out of sync between the sites.
          type: dict
          contains:
            buckets:
              description: Buckets.
              type: int
            policies:
              description: Policies.
              type: int
            users:
              description: Users.
              type: int
            groups:
              description: Groups.
              type: int
        queued:
          description: Data queued for site replication.
          type: dict
          contains:
            objects:
              description: Number of object versions.
              type: int
            bytes:
              description: Total size in bytes.
              type: int
        buckets:
          description:
            - Statistics per bucket and target, for both site replication and bucket replication.
          type: list
          elements: dict
          contains:
            bucket:
              description: Name of the bucket.
              type: str
            target:
              description: ARN of the target.
              type: str
            queued:
              description: Data queued for all targets of the bucket.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
            replicated:
              description: Data replicated so far.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
            failed:
              description: Failed replication attempts.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
            failed_last_hour:
              description: Failed replication attempts in the last hour.
              type: dict
              contains:
                objects:
                  description: Number of object versions.
                  type: int
                bytes:
                  description: Total size in bytes.
                  type: int
    buckets:
      description: Names of the buckets, sorted.
      returned: when O(gather) has V(buckets)
      type: list
      elements: str
    optional_apis:
      description:
        - Requests since the servers' start, for each of C(select), C(fanout) and C(zip) that has
          any. Only the default build counts the last two.
        - Null if the account lacks the permission C(admin:Prometheus).
      returned: when O(gather) has V(optional_apis)
      type: dict
      version_added: 3.0.0
    bucket_usage:
      description: Usage per bucket as of the server's last scan, which may be minutes old.
      returned: when O(gather) has V(usage)
      type: dict
      contains:
        updated:
          description: When the scan ended. Empty before the first one.
          type: str
        buckets:
          description: The buckets that the scan has seen.
          type: list
          elements: dict
          contains:
            bucket:
              description: Name of the bucket.
              type: str
            objects:
              description: Number of objects.
              type: int
            versions:
              description: Number of versions.
              type: int
            delete_markers:
              description: Number of delete markers.
              type: int
            size:
              description: Size in bytes.
              type: int
    tiers:
      description: The remote tiers.
      returned: when O(gather) has V(tiers)
      type: list
      elements: dict
      contains:
        name:
          description: Name of the tier.
          type: str
        type:
          description: V(minio), V(s3), V(azure) or V(gcs).
          type: str
        endpoint:
          description: URL of the remote service.
          type: str
        bucket:
          description: Remote bucket.
          type: str
        prefix:
          description: Prefix in the remote bucket.
          type: str
        objects:
          description: Number of objects in the tier, as of the last scan.
          type: int
        versions:
          description: Number of versions in the tier.
          type: int
        size:
          description: Total size in bytes.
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
      description: Number of write requests. Always 0.
      type: int
"""

from ansible_collections.oracle1.minio.plugins.module_utils._engine.action import perform
from ansible_collections.oracle1.minio.plugins.module_utils._operations.cluster_info import (
    SPEC,
    prepare,
)


def main() -> None:
    perform("info", SPEC, prepare)


if __name__ == "__main__":
    main()
