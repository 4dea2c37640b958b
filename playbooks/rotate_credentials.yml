---
# Rotate credentials. First increase their key version in minio_secret_generations, or set new values (docs/credentials.md).
#   ansible-playbook playbooks/rotate_credentials.yml -i inventories/prod [-e '{"minio_accounts": [{"access_key": "a", "successor": "b"}]}']
# If a run is interrupted, run it again to finish.
- name: Find out whether the hosts need new credentials
  hosts: minio_server:minio_lb:minio_monitoring
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  vars:
    __minio_needs: api
  tasks:
    - name: Compare the variables with those of the last whole run
      ansible.builtin.import_role:
        name: oracle1.minio.minio_preflight
        tasks_from: deployed
        # Skip Ansible's argument validation task to save time: deployed.yml of the role takes no arguments.
        rolespec_validate: false

- name: Check the key versions
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  vars: &unless_deployed
    __minio_skips_play: "{{ hostvars[groups['minio_server'][0]].__minio_deployed | default({'skipped': true}) is not skipped }}"
  tasks:
    - name: Check the names in minio_secret_generations
      ansible.builtin.import_role:
        name: oracle1.minio.minio_configure
        tasks_from: generations
      tags: [always]

- name: Deploy the new credentials
  ansible.builtin.import_playbook: deploy.yml
  vars:
    <<: *unless_deployed
    __minio_is_part: true
    __minio_is_site: true

- name: Set the new credentials of users and service accounts
  ansible.builtin.import_playbook: configure.yml
  vars:
    __minio_is_part: true

- name: Update the credentials of the monitoring services and of the backups
  ansible.builtin.import_playbook: _services.yml
  vars:
    <<: *unless_deployed
    __minio_is_part: true

- name: Rotate service accounts
  hosts: minio_server
  strategy: linear
  gather_facts: false
  become: false
  any_errors_fatal: true
  tasks:
    - name: Rotate the service accounts in minio_accounts
      ansible.builtin.include_role:
        name: oracle1.minio.minio_operations
        tasks_from: accounts
      when: minio_accounts | default([]) | length > 0

- name: Show pending work for unreachable hosts
  ansible.builtin.import_playbook: _end.yml
  vars:
    __minio_deploys_all: true

- name: Verify the cluster
  ansible.builtin.import_playbook: verify.yml
  vars: *unless_deployed
