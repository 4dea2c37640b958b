---
# Imported at the end of playbooks that tolerate an unreachable host. Lists the changes that a later run must still make on that host.
- name: Show pending work for unreachable hosts
  hosts: "{{ '!all' if __minio_is_part is defined else 'minio_server:minio_lb:minio_monitoring' }}"
  strategy: linear
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Show pending work for unreachable hosts
      ansible.builtin.debug:
        msg: "{{ __minio_pending }}"
      vars:
        __minio_pending: "{{ __minio_run | oracle1.minio.members_waiting(hostvars) if __minio_run is defined else [] }}"
      run_once: true # noqa: run-once[task] a cluster-wide task, needed only once
      when: __minio_pending | length > 0
      tags: [always]
