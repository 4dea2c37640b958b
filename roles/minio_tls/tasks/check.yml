---
- name: check | Check the certificate files
  ansible.builtin.assert:
    that: __minio_tls_files.problems | length == 0
    fail_msg: "{{ (['Nothing was installed. Correct this first:'] + __minio_tls_files.problems) | join('\n- ') }}"
    success_msg: The certificate can be installed
    quiet: true
  vars:
    __minio_tls_files: "{{ lookup('oracle1.minio.certificate_files') }}"
  when: minio_tls_source == 'files'

- name: check | Check the renewal window
  ansible.builtin.assert:
    that: minio_tls_renew_before_days | int < minio_tls_validity_days | int
    fail_msg: >-
      Certificates cannot be issued for {{ inventory_hostname }}. Set minio_tls_renew_before_days ({{ minio_tls_renew_before_days }}) below
      minio_tls_validity_days ({{ minio_tls_validity_days }}).
    success_msg: The TLS settings are valid
    quiet: true
