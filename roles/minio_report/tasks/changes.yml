---
- name: changes | Search the change log
  oracle1.minio.change_log_info:
    directory: "{{ __minio_change_log }}"
    object: "{{ minio_diagnose_object }}"
  register: __minio_diagnose_changes
  # The table names a node that was not searched.
  ignore_unreachable: true
  when: __minio.is_server

- name: changes | Show who has written and deleted
  ansible.builtin.debug:
    msg: >-
      {{ dict(__minio.servers | zip(__minio.servers | map('extract', hostvars) | map(attribute='__minio_diagnose_changes', default={'unreachable': true})))
      | oracle1.minio.change_table(minio_diagnose_object) }}
  run_once: true
