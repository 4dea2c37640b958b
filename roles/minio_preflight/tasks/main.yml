---
- name: Check the variables
  ansible.builtin.import_tasks: variables.yml

- name: Check the release and its known flaws
  ansible.builtin.import_tasks: release.yml

- name: Reach the hosts
  ansible.builtin.import_tasks: members.yml

- name: Gather facts about the hosts
  ansible.builtin.import_tasks: facts.yml

- name: Check the hosts
  ansible.builtin.import_tasks: hosts.yml

- name: Check what can change while a node is down
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: degraded
    apply:
      become: true
      tags: [always]
  when:
    - __minio_is_frozen
    - __minio_is_server
    - __minio_preflight_host.facts.pools | length > 0
