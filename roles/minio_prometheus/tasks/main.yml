---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_prometheus
  tags: [always]

- name: Check the settings, and provide the programs and credentials
  ansible.builtin.include_tasks: prepare.yml
  when: not __minio.monitoring.only_exports

- name: Configure and start the monitoring services
  ansible.builtin.import_tasks: service.yml
