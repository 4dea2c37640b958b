---
# Schedule backups of identities and settings, and run one backup now.
#   ansible-playbook playbooks/backup.yml -i inventories/prod
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: quorum

- name: Back up users, policies and settings
  hosts: minio_server
  strategy: linear
  gather_facts: true
  gather_subset: ['!all', min]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the scheduled backups
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
      tags: [backup]

    - name: Run a backup now
      ansible.builtin.import_role:
        name: oracle1.minio.minio_backup
        tasks_from: run
      when: not ansible_check_mode
      tags: [backup]

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
