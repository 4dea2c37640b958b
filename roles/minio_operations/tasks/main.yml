---
- name: Read the cluster state
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  block:
    - name: Read the status of healing, replication and tiers
      oracle1.minio.cluster_info:
        gather: [healing, replication, tiers]
      register: __minio_status_info

    - name: Show healing, replication and tiers
      ansible.builtin.debug:
        var: __minio_status_info.info

- name: Check the nodes for pending repairs
  ansible.builtin.import_role:
    name: oracle1.minio.minio_report
    tasks_from: redundancy

- name: Check that no object has reduced redundancy
  ansible.builtin.assert:
    that: __minio_status_repairs.pending + __minio_status_repairs.failed == 0
    success_msg: "{{ 'Repairs are not tracked' if __minio_status_repairs.source == 'none' else 'No repair is pending' }}"
    fail_msg: >-
      {{ __minio_status_repairs.text ~ '. Repairs need all nodes and drives; verify.yml shows which are offline' if __minio_status_repairs.text
      else __minio_status_repairs.failed ~ ' objects cannot be repaired; run heal.yml to list them' }}
  vars:
    __minio_status_repairs: "{{ __minio_report_redundancy.redundancy }}"
  when: __minio_report_redundancy.redundancy is defined
