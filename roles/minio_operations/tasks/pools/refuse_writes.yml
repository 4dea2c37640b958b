---
- name: pools | refuse_writes | Require that clients have stopped writing
  ansible.builtin.assert:
    # Check mode needs no confirmation that writes have stopped: it moves no objects, and lets operators preview a decommission or rebalance.
    that: minio_topology_writes_stopped | bool or ansible_check_mode
    quiet: true
    fail_msg: >-
      Nothing was changed. While MinIO moves objects, it can undo concurrent writes: an overwritten object may get its old content back,
      a deleted object may reappear, and multipart uploads fail with NoSuchUpload. Stop all clients that write objects or change buckets
      and accounts. Reads can continue. Then confirm with -e minio_topology_writes_stopped=true
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
