---
- name: Check the variables
  ansible.builtin.import_tasks: variables.yml

- name: Check the release and its known vulnerabilities
  ansible.builtin.import_tasks: release.yml

- name: Find the reachable hosts and lock the cluster
  ansible.builtin.import_tasks: members.yml

- name: Gather facts about the hosts
  ansible.builtin.import_tasks: facts.yml

- name: Check the hosts
  ansible.builtin.import_tasks: hosts.yml

- name: End if no node is down
  ansible.builtin.meta: end_role
  when: not __minio.is_frozen

- name: Reject changes that are unsafe while a node is down
  ansible.builtin.include_role:
    name: oracle1.minio.minio_server
    tasks_from: degraded
    apply:
      become: true
      tags: [always]
  when:
    - __minio.is_server
    - __minio_preflight_host.facts.pools | length > 0
