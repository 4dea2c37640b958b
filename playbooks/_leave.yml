---
# Part of other playbooks: hosts give up the roles that the inventory no longer gives them. Before any firewall shuts them out.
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
