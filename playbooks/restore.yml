---
# Restore a backup into an empty cluster, after deploy.yml and before configure.yml. Check mode decrypts the archive and lists its content.
#   ansible-playbook playbooks/restore.yml -i inventories/prod -e minio_backup_restore_confirm=<the cluster's name>
#     -e minio_backup_restore_archive=cluster-20261124T023000Z.tar.cms
# If the backup was encrypted with your own key: -e "minio_backup_restore_key={{ lookup('file', 'recipient.key') }}"
- name: Check connectivity and lock the cluster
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
    # The backup has the replication rules.
    - name: Check the replication targets
      ansible.builtin.include_role:
        name: oracle1.minio.minio_configure
        tasks_from: claim

    - name: Restore the backup
      ansible.builtin.include_role:
        name: oracle1.minio.minio_backup
        tasks_from: restore

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
