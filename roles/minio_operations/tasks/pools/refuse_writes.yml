---
- name: pools | refuse_writes | Require that clients have stopped writing
  ansible.builtin.assert:
    # Check mode needs no confirmation that writes have stopped: it moves no objects, and lets operators preview a decommission or rebalance.
    that: __minio_topology_live | bool or minio_topology_writes_stopped | bool or ansible_check_mode
    quiet: true
    fail_msg: >-
      Nothing was changed. Not all nodes run the default build of MinIO, so a move can undo writes, end multipart uploads, and hide objects from
      listings. Stop all clients that write objects, change buckets and accounts, or mirror a bucket.
      Then confirm with -e minio_topology_writes_stopped=true. Or first update the nodes with upgrade.yml (docs/other_builds.md).
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
