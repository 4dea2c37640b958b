---
# Migrate a cluster without downtime, by site replication. Clients can use both clusters meanwhile. Safe to run repeatedly.
#   ansible-playbook playbooks/move_live.yml -i inventories/adopted -e minio_move_old_endpoint=https://old.example.com:9000
#     -e minio_move_unlink=true    when no client uses the old cluster any more
- name: Validate the way to the old cluster
  hosts: minio_server
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the old cluster's URL and account
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: move/check_live

- name: Deploy the new cluster
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_needs: all

- name: Replicate the old cluster to the new one
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Set up or remove site replication
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: move_live

# Do not create the old cluster's root user as an ordinary user yet. During site replication, MinIO disables a user who has the
# same name as the other site's root user.
- name: Apply the manifest without the old cluster's root user
  ansible.builtin.import_playbook: configure.yml
  vars:
    minio_configure_manifest_old_root: {}
  when: not minio_move_unlink | default(false) | bool

- name: Apply the manifest
  ansible.builtin.import_playbook: configure.yml
  when: minio_move_unlink | default(false) | bool

- name: Update monitoring and backups
  ansible.builtin.import_playbook: _services.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
