---
# Move a cluster without an interruption: the new one gets everything by replication, and clients may use both. Run it as often as you like.
#   ansible-playbook playbooks/move_live.yml -i inventories/adopted -e minio_move_old_endpoint=http://old.example.com:9000
#     -e minio_move_unlink=true    when no client uses the old cluster any more
- name: Deploy the new cluster
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_needs: all

- name: Replicate
  hosts: minio_server:minio_lb
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Link both clusters
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: move_live

# While the clusters are linked, the server disables a user who has the name of the other's root.
- name: Configure all but the old root
  ansible.builtin.import_playbook: configure.yml
  vars:
    minio_configure_manifest_old_root: {}
  when: not minio_move_unlink | default(false) | bool

- name: Configure
  ansible.builtin.import_playbook: configure.yml
  when: minio_move_unlink | default(false) | bool

- name: Install monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
