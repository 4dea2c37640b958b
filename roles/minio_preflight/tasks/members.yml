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

    - name: members | Deal with a wait for the lock, and with hosts that are down or have left
      ansible.builtin.include_tasks: trouble.yml
      when: __minio.preflight.has_waited or __minio_preflight_members.problems | length > 0 or __minio_preflight_members.down | length > 0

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
