---
- name: pools | summary | Read the capacity of the pools
  oracle1.minio.cluster_info:
    gather: [cluster, pools]
  register: __minio_topology_capacity
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: pools | summary | Show the capacity and the next step
  ansible.builtin.debug:
    msg: "{{ (__minio_topology_capacity.info | oracle1.minio.pool_room(freed=__minio_topology_freed | default({}))).summary }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
