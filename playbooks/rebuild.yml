---
# Install a lost site again, and copy its objects back while the other site serves the applications (docs/replication.md).
- name: Look at both sites before any change
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Check that the standby has the data
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: locate

- name: Deploy the cluster
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_is_part: true

- name: Copy everything back from the standby
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Run the rebuild
      ansible.builtin.import_role:
        name: oracle1.minio.minio_operations
        tasks_from: recovery
      vars:
        __minio_recovery_step: rebuild

- name: Update monitoring and backups
  ansible.builtin.import_playbook: _services.yml
  vars:
    __minio_is_part: true

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
