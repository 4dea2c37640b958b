---
- name: Refuse settings that cannot work
  ansible.builtin.import_tasks: check.yml

- name: Create the account for backups
  ansible.builtin.import_tasks: account.yml

- name: Install the program and its timer
  ansible.builtin.include_tasks: install.yml
  when: inventory_hostname == __minio_backup_host

- name: Remove them from the other nodes
  ansible.builtin.include_tasks: remove.yml
  when: inventory_hostname != __minio_backup_host
