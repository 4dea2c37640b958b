---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio.is_alone()
  tags: [always]

- name: Validate the TLS settings
  ansible.builtin.import_tasks: check.yml
  when: __minio.tls

- name: Prepare the host if this run has not done so
  ansible.builtin.include_role:
    name: oracle1.minio.minio_host
  when: __minio_host_state.facts is not defined

- name: End if the host needs no certificate, or has it
  ansible.builtin.meta: end_role
  when: minio_tls_source == 'none' or (minio_tls_source == 'private_ca' and __minio_tls_status.up_to_date)

- name: Install the certificate
  ansible.builtin.include_tasks: install.yml
