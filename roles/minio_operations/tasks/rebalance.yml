---
- name: rebalance | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: rebalance | Require servers that move objects safely
  ansible.builtin.include_tasks: pools/require_patches.yml
  when: not minio_topology_stop | bool

- name: rebalance | Start or stop the rebalance
  oracle1.minio.pool:
    action: "{{ 'stop_rebalance' if minio_topology_stop | bool else 'rebalance' }}"
    wait: true
    stall_timeout: "{{ __minio_operations_stall_timeout }}"
  register: __minio_topology_rebalance
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: rebalance | Show the rebalance result
  ansible.builtin.debug:
    msg: >-
      {{ 'The pools are unevenly filled, so objects would move.' if ansible_check_mode and __minio_topology_rebalance.pool.uneven | default(false)
      else __minio_topology_rebalance.pool.rebalance.state ~ ': ' ~ __minio_topology_rebalance.pool.rebalance.versions ~ ' versions moved ('
      ~ (__minio_topology_rebalance.pool.rebalance.bytes | human_readable) ~ ')' }}
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
