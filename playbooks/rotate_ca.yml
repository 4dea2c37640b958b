---
# Replace the private CA by its next generation while clients keep working: raise minio_tls_ca_generation in the inventory, then
#   ansible-playbook playbooks/rotate_ca.yml -i inventories/prod                                       every host trusts both
#   ansible-playbook playbooks/rotate_ca.yml -i inventories/prod -e minio_tls_rotation_until=dropped   everything, or the rest of it
# docs/tls.md says what clients outside must be given in between. An interrupted run is finished by the next one.
- name: Reach the hosts, and lock the cluster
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

- name: Let every host trust the new CA, too
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_tls_phase: trust
  when: hostvars[groups['minio_server'][0]].__minio_tls_due.trust

- name: Let the new CA issue every certificate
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
    - name: Wait until every service shows its new certificate
      ansible.builtin.include_role:
        name: oracle1.minio.minio_tls
        tasks_from: served
      when: minio_tls_rotation_until | default('trusted') == 'dropped'

# Always: after a killed run no host has the old CA's file, but servers may not have been restarted since.
- name: Stop trusting the old CA
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_tls_phase: drop
  when: minio_tls_rotation_until | default('trusted') == 'dropped'

- name: Load the new certificates in the monitoring
  ansible.builtin.import_playbook: monitoring.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
