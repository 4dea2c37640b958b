---
- name: redundancy | Check this node for objects with reduced redundancy
  oracle1.minio.redundancy_info:
    endpoint: "{{ __minio.node_url(inventory_hostname) }}"
    ca_path: "{{ __minio.ca_file if __minio.tls else omit }}"
    wait_timeout: "{{ __minio_report_repair_timeout | default(0) }}"
    drives: "{{ __minio_report_drives | default([]) }}"
    access_key: "{{ __minio_report_account.access_key | default(omit) }}"
    secret_key: "{{ __minio_report_account.secret_key | default(omit) }}"
  register: __minio_report_redundancy
  become: true
  # Ignore an unreachable node: the other nodes report the writes that it has missed.
  ignore_unreachable: true
  any_errors_fatal: false
  when: __minio.is_server
