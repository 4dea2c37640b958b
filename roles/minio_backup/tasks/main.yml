---
- name: Validate the backup settings
  ansible.builtin.import_tasks: check.yml

- name: Create the account for backups
  ansible.builtin.import_tasks: account.yml

- name: Install the backup script and timer
  ansible.builtin.include_tasks: install.yml
  when: inventory_hostname == __minio_backup_host

- name: Remove the backup script and timer from the other nodes
  ansible.builtin.include_tasks: remove.yml
  when: inventory_hostname != __minio_backup_host
