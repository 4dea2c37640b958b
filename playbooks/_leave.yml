---
# Imported by other playbooks: uninstall services from hosts that left an inventory group, before a firewall change blocks these hosts.
- name: Find hosts that were removed from an inventory group
  hosts: "{{ '!all' if groups['minio_leaving'] is defined and __minio_members_changed is not defined else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Collect the hosts that left a group
      ansible.builtin.include_role:
        name: oracle1.minio.minio_preflight
        tasks_from: leavers
        apply:
          when: __minio_prepares
          tags: [always]
      run_once: true # noqa: run-once[task] one inventory for all hosts
      when: __minio_run.leaving | default({}) | length > 0
      tags: [always]

- name: Uninstall services from hosts that left a group
  hosts: "{{ groups['minio_leaving'] | default('!all') }}"
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Uninstall the services of the host's former groups
      ansible.builtin.include_role:
        name: oracle1.minio.minio_host
        tasks_from: leave
        apply:
          tags: [always]
      when: __minio_leaver is not defined or __minio_members_changed is defined
      tags: [always]
