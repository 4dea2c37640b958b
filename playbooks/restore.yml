---
# Put a backup into an empty cluster: after deploy.yml, before configure.yml. Check mode opens the archive and says what it holds.
#   ansible-playbook playbooks/restore.yml -i inventories/prod -e minio_backup_restore_confirm=<the cluster's name>
#     -e minio_backup_restore_archive=cluster-20261124T023000Z.tar.cms
# With a key of your own: -e "minio_backup_restore_key={{ lookup('file', 'recipient.key') }}"
- name: Reach the hosts, and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: api

- name: Restore the backup
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Restore the backup
      ansible.builtin.include_role:
        name: oracle1.minio.minio_backup
        tasks_from: restore

- name: Verify
  ansible.builtin.import_playbook: verify.yml
