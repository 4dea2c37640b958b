---
- name: pools | move_objects | Start or cancel the decommission
  oracle1.minio.pool:
    action: "{{ 'recommission' if minio_topology_recommission | bool else 'cancel_decommission' if __minio_topology_stopping else 'decommission' }}"
    pool: "{{ minio_topology_pool | int - 1 }}"
    again: "{{ __minio_topology_again }}"
    wait: true
    stall_timeout: "{{ __minio_operations_stall_timeout }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: pools | move_objects | Find remaining objects on the drives
  ansible.builtin.include_tasks: pools/list_objects.yml
  when:
    - not __minio_topology_stopping
    - not ansible_check_mode

- name: pools | move_objects | Report unreadable leftover objects
  ansible.builtin.debug:
    msg: "{{ __minio_topology_remains.note }}"
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when:
    - not __minio_topology_stopping
    - not ansible_check_mode
    - __minio_topology_remains.note | length > 0
