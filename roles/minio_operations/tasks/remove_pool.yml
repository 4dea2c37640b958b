---
- name: remove_pool | Compare the inventory's pools with the cluster's
  ansible.builtin.import_tasks: pools/compare.yml

- name: remove_pool | Require the pool's hosts in the inventory
  ansible.builtin.assert:
    that: __minio_topology_left | length == 0
    quiet: true
    success_msg: The pool's hosts are in the group minio_decommissioned
    fail_msg: >-
      The pool was not removed. Its hosts {{ __minio_topology_left | join(', ') }} would keep running MinIO with the old configuration and accept
      requests. Add these hosts to the inventory group minio_decommissioned.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    __minio_topology_left: "{{ __minio_topology_change.removed | difference(__minio.nodes + groups['minio_decommissioned'] | default([])) }}"
