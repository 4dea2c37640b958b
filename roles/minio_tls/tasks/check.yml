---
- name: check | Check the renewal window
  ansible.builtin.assert:
    that: minio_tls_renew_before_days | int < minio_tls_validity_days | int
    fail_msg: >-
      Certificates cannot be issued for {{ inventory_hostname }}. Set minio_tls_renew_before_days ({{ minio_tls_renew_before_days }}) below
      minio_tls_validity_days ({{ minio_tls_validity_days }}).
    success_msg: The TLS settings are valid
    quiet: true
