---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_tls
  tags: [always]

- name: Validate the TLS settings
  ansible.builtin.import_tasks: check.yml
  when: __minio.tls

- name: End if the host is prepared, and needs no certificate or has it
  ansible.builtin.meta: end_role
  when: __minio_host_state.facts is defined and __minio_tls_is_done

- name: Check the certificate files
  ansible.builtin.import_tasks: check_files.yml
  when: minio_tls_source == 'files'

- name: Prepare the host if this run has not done so
  ansible.builtin.include_role:
    name: oracle1.minio.minio_host
  when: __minio_host_state.facts is not defined

- name: End if the host needs no certificate, or has it
  ansible.builtin.meta: end_role
  when: __minio_tls_is_done

- name: Install the certificate
  ansible.builtin.include_tasks: install.yml
