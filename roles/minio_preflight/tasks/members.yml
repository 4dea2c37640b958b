---
# The first contact with the hosts, once in a run. A playbook that changes something says in __minio_needs which hosts it cannot do without.
- name: members | Find out which hosts answer, and lock the cluster
  when:
    - __minio_preflight_is_due
    - minio_lock | bool or __minio_preflight_needs != 'api'
  block:
    - name: members | Check the version of Ansible
      ansible.builtin.import_tasks: version.yml

    - name: members | Ask the hosts
      ansible.builtin.import_tasks: survey.yml

    - name: members | Lock the cluster
      ansible.builtin.import_tasks: lock.yml
      vars:
        __minio_down: "{{ __minio_preflight_members.down }}"
      when: __minio_preflight_changes

    - name: members | Ask them again if another run came first
      ansible.builtin.include_tasks: survey.yml
      when: __minio_locked.results | default([]) | selectattr('waited', 'defined') | selectattr('waited') | length > 0

    - name: members | Refuse hosts that cannot be used
      ansible.builtin.fail:
        msg: "{{ (['Nothing was changed.'] + __minio_preflight_members.problems) | join('\n- ') }}"
      run_once: true # noqa: run-once[task] one cluster for all hosts
      when: __minio_preflight_members.problems | length > 0

    - name: members | Continue without the hosts that are down
      # Ansible leaves an unreachable host out of all later plays, and ends with status 4.
      ansible.builtin.ping:
      any_errors_fatal: false
      when:
        - inventory_hostname in __minio_preflight_members.down
        - __minio_preflight_needs != 'api'

    - name: members | Keep the result for all plays
      ansible.builtin.set_fact:
        __minio_run: "{{ __minio_preflight_members | combine({'needs': __minio_needs | default('')}) }}"
      run_once: true # noqa: run-once[task] one cluster for all hosts
