---
- name: pools | state | Read the cluster's drives and pools
  oracle1.minio.cluster_info:
    gather: [cluster, pools, buckets]
  register: __minio_topology_cluster
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: pools | state | Show how many drive failures each erasure set tolerates
  ansible.builtin.debug:
    msg: "{{ __minio.topology | oracle1.minio.set_margins(__minio_topology_cluster.info) | map(attribute='text') | list }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
