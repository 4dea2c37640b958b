---
- name: drives | heal | Wait until the drives are healed
  oracle1.minio.heal:
    action: drives
    drives: "{{ __minio_topology_healed }}"
    stall_timeout: "{{ __minio_operations_stall_timeout }}"
  register: __minio_topology_heal
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: drives | heal | Show the heal result
  ansible.builtin.debug:
    msg: >-
      {{ __minio_topology_heal.heal.healed }} objects ({{ __minio_topology_heal.heal.bytes_healed | human_readable }}) were rebuilt.
      The verification names the versions that could not be rebuilt.
  run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
  when: not ansible_check_mode
