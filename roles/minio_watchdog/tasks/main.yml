---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio_is_alone or __minio_lacks_addresses
  tags: [always]

- name: Install and start the watchdog
  ansible.builtin.import_tasks: install.yml
  when: minio_watchdog_enabled | bool
  tags: [minio_watchdog_install]

- name: Remove the watchdog
  ansible.builtin.include_tasks:
    file: remove.yml
    apply:
      tags: [minio_watchdog_install]
  when: not minio_watchdog_enabled | bool
  tags: [minio_watchdog_install]
