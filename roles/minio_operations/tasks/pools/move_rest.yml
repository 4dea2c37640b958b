---
# Decommissions the pool a second time, to move objects that arrived during the first pass. An upload that began before a
# decommission can end up in that pool.
- name: pools | move_rest | Move the remaining objects
  ansible.builtin.include_tasks: pools/move_objects.yml
  vars:
    __minio_topology_again: true

- name: pools | move_rest | Check that the pool is empty
  ansible.builtin.assert:
    that: not __minio_topology_remains.left
    quiet: true
    fail_msg: >-
      Pool {{ minio_topology_pool }} was decommissioned twice, but is still not empty: {{ __minio_topology_remains.text }}.
      Do not remove the pool. If verify.yml names these objects as unreadable, bring them back or delete them, as it says.
      Otherwise stop the clients that still write. Then run decommission.yml again.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
