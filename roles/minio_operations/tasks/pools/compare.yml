---
- name: pools | compare | Read the cluster state
  ansible.builtin.import_tasks: pools/state.yml

- name: pools | compare | Validate the pool change
  ansible.builtin.assert:
    that: __minio_topology_change.problems | length == 0
    quiet: true
    success_msg: "{{ __minio_topology_change.note }}"
    fail_msg: "{{ (['Nothing was changed.'] + __minio_topology_change.problems) | join('\n- ') }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: pools | compare | Show which pools are added or removed
  ansible.builtin.debug:
    msg: "{{ __minio_topology_change.note }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once

- name: pools | compare | Stop moving objects
  oracle1.minio.pool:
    action: "{{ item.action }}"
    pool: "{{ item.pool | default(omit) }}"
  loop: "{{ __minio_topology_change.first }}"
  loop_control:
    label: "{{ item.action }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
