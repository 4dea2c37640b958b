---
- name: pools | check_emptied | Find remaining objects on the drives
  ansible.builtin.include_tasks: pools/list_objects.yml
  vars:
    __minio_topology_shares: "{{ [{'drives': __minio_topology_dropped}] if __minio_topology_dropped else [] }}"

- name: pools | check_emptied | Check that no readable object is left in the pool
  ansible.builtin.assert:
    that: not __minio_topology_remains.left
    quiet: true
    success_msg: "{{ __minio_topology_remains.note or 'The pool is empty' }}"
    fail_msg: >-
      The pool was not removed. MinIO reports it as decommissioned, but it is not empty: {{ __minio_topology_remains.text }}. Put the pool back into
      minio_server_pools and its hosts back into the group minio_server, then run decommission.yml again.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    __minio_topology_sources: "{{ ansible_play_hosts_all }}"
