---
# Rotate the private CA without downtime. Increase minio_tls_ca_generation in the inventory, then run:
#   ansible-playbook playbooks/rotate_ca.yml -i inventories/prod                                       all hosts trust the old and the new CA
#   ansible-playbook playbooks/rotate_ca.yml -i inventories/prod -e minio_tls_rotation_until=dropped   run all remaining steps
# Distribute the new CA to clients between the two runs (docs/tls.md). If a run is interrupted, run it again to finish.
- name: Check connectivity and lock the cluster
  ansible.builtin.import_playbook: _begin.yml
  vars:
    __minio_needs: all

- name: Check which hosts need a new certificate
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check which hosts need a new certificate
      ansible.builtin.import_role:
        name: oracle1.minio.minio_tls
        tasks_from: rotation

- name: Add the new CA to every host's CA bundle
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_tls_phase: trust
  when: hostvars[groups['minio_server'][0]].__minio_tls_due.trust

- name: Reissue every certificate with the new CA
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_tls_phase: issue
  when:
    - minio_tls_rotation_until | default('trusted') == 'dropped'
    - hostvars[groups['minio_server'][0]].__minio_tls_due.issue

- name: Wait for the new certificates
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Wait until every service presents its new certificate
      ansible.builtin.include_role:
        name: oracle1.minio.minio_tls
        tasks_from: served
      when: minio_tls_rotation_until | default('trusted') == 'dropped'

# This step runs even if no host has the old CA's file any more: an interrupted run may have deleted the file without restarting MinIO.
- name: Stop trusting the old CA
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_tls_phase: drop
  when: minio_tls_rotation_until | default('trusted') == 'dropped'

- name: Load the new certificates into the monitoring services
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
