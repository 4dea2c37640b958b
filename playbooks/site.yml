---
# From bare hosts to a verified cluster. deploy.yml begins with preflight.yml.
- name: Deploy
  ansible.builtin.import_playbook: deploy.yml
  vars:
    __minio_is_part: true

- name: Configure
  ansible.builtin.import_playbook: configure.yml
  vars:
    __minio_is_part: true

- name: Install monitoring
  ansible.builtin.import_playbook: monitoring.yml
  vars:
    __minio_is_part: true

- name: Show what is pending
  ansible.builtin.import_playbook: _end.yml

- name: Verify
  ansible.builtin.import_playbook: verify.yml
