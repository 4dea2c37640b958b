---
# Bring a lost cluster back on new hosts, from the inventory, the vault and the backup site (docs/restore.md). After an interruption, run it again.
#   ansible-playbook playbooks/recover.yml -i inventories/prod -e minio_takeover_confirm=<the cluster's name>
- name: Check the inventory
  ansible.builtin.import_playbook: _inventory.yml

- name: Look at the backup before any change
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Refuse the variables of rewind.yml
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: other_variables
      vars:
        __minio_other_playbook: rewind

    - name: Check that the backup of the settings opens
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
        tasks_from: choose
      vars:
        __minio_backup_step: survey

- name: Deploy the cluster
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_is_part: true
    __minio_is_site: true

- name: Restore the accounts and settings
  hosts: "{{ '!all' if ansible_check_mode else 'minio_server' }}"
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Restore the newest backup, unless an earlier run has
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
        tasks_from: recover

- name: Apply the manifest
  ansible.builtin.import_playbook: configure.yml
  vars:
    __minio_is_part: true
    minio_server_allow_outage: true

- name: Bring back the objects
  hosts: "{{ '!all' if ansible_check_mode else 'minio_server' }}"
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Restore each bucket, and compare it with its plan
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: recover

- name: Update monitoring and backups
  ansible.builtin.import_playbook: _services.yml
  vars:
    __minio_is_part: true

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
  vars:
    __minio_deploys_all: true

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml

- name: Say what is back
  hosts: "{{ '!all' if ansible_check_mode else 'minio_server' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Show what is back, and what had no backup
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovered
