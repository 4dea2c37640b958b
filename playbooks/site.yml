---
# Install, configure and verify the cluster, starting from bare hosts. deploy.yml runs preflight.yml first.
- name: Deploy the cluster
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_is_part: true
    __minio_is_site: true

- name: Apply the manifest
  ansible.builtin.import_playbook: configure.yml
  vars:
    __minio_is_part: true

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
