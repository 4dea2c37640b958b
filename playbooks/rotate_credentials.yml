---
# Bring new credentials into force: raise their generation in minio_secret_generations, or set them, then run this (docs/credentials.md).
#   ansible-playbook playbooks/rotate_credentials.yml -i inventories/prod [-e '{"minio_accounts": [{"access_key": "a", "successor": "b"}]}']
# An interrupted run is finished by the next one.
- name: Deploy the new credentials
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_is_part: true

- name: Set the new credentials of users and service accounts
  ansible.builtin.import_playbook: configure.yml
  vars:
    __minio_is_part: true

- name: Use the new credentials in the monitoring
  ansible.builtin.import_playbook: monitoring.yml
  vars:
    __minio_is_part: true

- name: Replace service accounts
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Replace the service accounts that have a successor
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: accounts
      when: minio_accounts | default([]) | length > 0

- name: Show what is pending
  ansible.builtin.import_playbook: _end.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
