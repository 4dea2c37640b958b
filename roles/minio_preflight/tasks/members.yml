---
# This is the run's first connection to the hosts. A playbook that makes changes sets __minio_needs to say which hosts must be up, such as `all` or `quorum`.
- name: members | Find the reachable hosts and lock the cluster
  when: __minio.preflight.is_due
  block:
    - name: members | Query the hosts
      ansible.builtin.import_tasks: survey.yml

    - name: members | Lock the cluster
      ansible.builtin.import_tasks: lock.yml
      vars:
        # Ansible evaluates the loop of a skipped task, too. With minio_lock false, the hosts may not have been queried.
        __minio_preflight_down: "{{ __minio_preflight_members.down | default([]) }}"
      when:
        - __minio.preflight.changes
        - not __minio_preflight_members.foreign

    - name: members | Query the hosts again after waiting for another run's lock
      ansible.builtin.include_tasks: survey.yml
      when: __minio_locked.results | default([]) | selectattr('waited', 'defined') | selectattr('waited') | length > 0

    - name: members | Fail if a required host is unreachable or cannot be removed safely
      ansible.builtin.fail:
        msg: "{{ (['Nothing was changed.'] + __minio_preflight_members.problems) | join('\n- ') }}"
      run_once: true # noqa: run-once[task] one cluster for all hosts
      when: __minio_preflight_members.problems | length > 0

    - name: members | Continue without the hosts that are down
      # This ping fails on purpose: Ansible then excludes the unreachable host from later plays, and exits with status 4.
      ansible.builtin.ping:
      any_errors_fatal: false
      when:
        - inventory_hostname in __minio_preflight_members.down
        - __minio.preflight.needs != 'api'

    - name: members | Remove the digest of other variables
      oracle1.minio.host:
        files: "{{ __minio_undeployed }}"
      become: true
      delegate_to: "{{ __minio_preflight_member }}"
      loop: "{{ ansible_play_hosts if __minio.preflight.changes and __minio.preflight.needs != 'api' else [] }}"
      loop_control:
        loop_var: __minio_preflight_member
        label: "{{ __minio_preflight_member }}"
      run_once: true # noqa: run-once[task] mostly skipped, and one process is cheaper than one for each host
      changed_when: false
      diff: false
      when: >-
        hostvars[__minio_preflight_member].__minio_member.member.deployed | default('')
        not in ['', hostvars[__minio_preflight_member].__minio_preflight_secrets.options.digest | default('')]

    - name: members | Store the cluster membership for later plays
      ansible.builtin.set_fact:
        # `locked` saves the result of the lock task. Later plays cannot rely on __minio_locked,
        # because Ansible overwrites a registered variable even when it skips the task.
        __minio_run: >-
          {{ __minio_preflight_members | combine({'needs': __minio_needs | default(''), 'hosts': ansible_play_hosts_all,
          'locked': __minio_locked.results | default([]) | selectattr('held', 'defined') | selectattr('held') | length > 0}) }}
      run_once: true # noqa: run-once[task] one cluster for all hosts
