---
- name: adopt | derive | Build the inventory's data
  ansible.builtin.set_fact:
    __minio_adopted: >-
      {{ __minio.operations.foreign_servers | oracle1.minio.adoption(__minio_adopt_hosts, hostvars, __minio_adopt_cluster.manifest | default(none),
      __minio_adopt_state.info.optional_apis | default(none)) }}
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  # The result contains the root credentials.
  no_log: true

- name: adopt | derive | Check that the cluster can be adopted
  ansible.builtin.assert:
    that: __minio_adopted.problems | length == 0
    quiet: true
    success_msg: The cluster can be adopted
    fail_msg: "{{ (['Nothing was written.'] + __minio_adopted.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
