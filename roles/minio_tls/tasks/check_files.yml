---
- name: check_files | Check the certificate files
  ansible.builtin.assert:
    that: __minio_tls_files.problems | length == 0
    fail_msg: "{{ (['Nothing was installed. Correct this first:'] + __minio_tls_files.problems) | join('\n- ') }}"
    success_msg: The certificate can be installed
    quiet: true
  vars:
    __minio_tls_files: "{{ lookup('oracle1.minio.certificate_files') }}"
