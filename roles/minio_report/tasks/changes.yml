---
- name: changes | Search the change log
  oracle1.minio.change_log_info:
    directory: "{{ __minio_change_log }}"
    object: "{{ minio_diagnose_object }}"
  register: __minio_diagnose_changes
  # The table names a node that was not searched.
  ignore_unreachable: true
  when: __minio.is_server

- name: changes | Find the last change before the deletions
  oracle1.minio.change_log_info:
    directory: "{{ __minio_change_log }}"
    object: "{{ minio_diagnose_object }}"
    before: "{{ __minio.report.first_deletions }}"
  register: __minio_diagnose_earlier
  ignore_unreachable: true
  when:
    - __minio_diagnose_changes.changes | default({}) | length > 0
    - __minio.report.first_deletions | length > 0

- name: changes | Show who has written and deleted
  ansible.builtin.debug:
    msg: "{{ __minio.report.change_lines }}"
  run_once: true
