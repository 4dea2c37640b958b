---
- name: Run preflight if the role runs on its own
  ansible.builtin.include_role:
    name: oracle1.minio.minio_preflight
    tasks_from: alone
  when: __minio.is_alone(needs_addresses=true)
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
