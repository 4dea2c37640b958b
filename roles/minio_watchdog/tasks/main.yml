---
- name: Make the checks that this run has not made
  ansible.builtin.import_role:
    name: oracle1.minio.minio_cluster
    tasks_from: start
    public: false
    rolespec_validate: false
  vars:
    __minio_role: minio_watchdog
  tags: [always]

- name: Install and start the watchdog
  ansible.builtin.import_tasks: install.yml
  when: minio_watchdog_enabled | bool
  tags: [minio_watchdog_install]

- name: End if the watchdog is wanted
  ansible.builtin.meta: end_role
  when: minio_watchdog_enabled | bool
  tags: [minio_watchdog_install]

- name: Remove the watchdog
  ansible.builtin.include_tasks:
    file: remove.yml
    apply:
      tags: [minio_watchdog_install]
  tags: [minio_watchdog_install]
