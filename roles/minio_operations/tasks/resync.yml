---
- name: resync | Replicate all objects again
  oracle1.minio.replication_resync:
    buckets: "{{ lookup('oracle1.minio.preflight_options', answer='minio_resync_buckets') | oracle1.minio.split_names }}"
    targets: "{{ __minio_resync_targets }}"
    wait_timeout: "{{ __minio_operations_timeout }}"
  module_defaults:
    group/oracle1.minio.minio: "{{ __minio_api }}"
  delegate_to: localhost
  run_once: true
  vars:
    ansible_become: false
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  register: __minio_resync

- name: resync | Show the result for each replication target
  ansible.builtin.debug:
    msg: "{{ __minio_resync.replication_resync.targets }}"
  run_once: true
