---
# Part of other playbooks: hosts give up the roles that the inventory no longer gives them. Before any firewall shuts them out.
- name: Find roles that the inventory no longer has
  hosts: "{{ '!all' if groups['minio_leaving'] is defined else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Note the hosts that give up a role
      ansible.builtin.include_role:
        name: oracle1.minio.minio_preflight
        tasks_from: leavers
        apply:
          tags: [always]
      when: __minio_run.leaving | default({}) | length > 0
      tags: [always]

- name: Remove roles that the inventory no longer has
  hosts: "{{ groups['minio_leaving'] | default('!all') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove the roles
      ansible.builtin.include_role:
        name: oracle1.minio.minio_host
        tasks_from: leave
        apply:
          tags: [always]
      when:
        - __minio_leaver is not defined
        # As in prepare.yml.
        - ansible_run_tags | difference(['preflight', 'release', 'configure', 'verify']) | length > 0
      tags: [always]
